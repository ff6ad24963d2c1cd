//! Pictures of a moment, saved from the page.

use super::visit::{Visit, text};
use ringside_tests::browser::{Site, dist};
use ringside_tests::own_cluster;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn every_view_is_saved_as_svg_and_png_under_the_name_of_its_scenario() {
    let visit = Visit::to("#s=merkle-trees&at=24ms");
    let page = &visit.page;
    page.execute(
        "HTMLAnchorElement.prototype.click = function () { window.saved = [this.download, this.href]; }",
        &[],
    );
    page.button("More").click();
    page.button("Save picture").click();
    let dialog = page.get("dialog", "Save picture");
    dialog.get("combobox", "View").wait();
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    let saved = |button: &str| {
        page.execute("window.saved = undefined", &[]);
        dialog.get("button", button).click();
        page.wait_until("it is saved", "window.saved");
        [0, 1].map(|part| text(&page.execute("return window.saved[arguments[0]]", &[json!(part)])))
    };
    for (view, file) in [
        ("Ring", "merkle-trees-24ms"),
        ("Sequence", "merkle-trees-24ms-sequence"),
        ("Charts", "merkle-trees-24ms-charts"),
    ] {
        dialog.get("combobox", "View").choose(view);
        let [name, svg] = saved("Save SVG");
        assert_eq!(name, format!("{file}.svg"));
        assert!(svg.starts_with("data:image/svg+xml") && svg.contains("%3Csvg"), "{svg:.80}");
        let [name, png] = saved("Save PNG");
        assert_eq!(name, format!("{file}.png"));
        assert!(png.starts_with("data:image/png;base64,") && png.len() > 10_000, "{png:.80}");
    }
    // Nothing has been compared at this moment.
    dialog.get("combobox", "View").choose("Merkle trees");
    dialog.wait_text("no Merkle trees have been compared yet");
    dialog.get("button", "Save SVG").wait_gone();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_figure_that_embed_saves_is_of_the_chosen_view_and_stands_in_a_player() {
    let visit = Visit::to("#s=stale-read&at=25ms");
    let page = &visit.page;
    page.execute("HTMLAnchorElement.prototype.click = function () { window.saved = this.href; }", &[]);
    page.button("Embed").click();
    page.get("dialog", "Embed").get("combobox", "View").choose("Charts");
    page.button("Save stale-read-25ms.svg").click();
    let figure = text(&page.execute("return decodeURIComponent(saved.slice(saved.indexOf(',') + 1))", &[]));
    let document = r#"<!doctype html><script type="module" src="ringside.js"></script>
        <ringside-player scenario="stale-read" view="charts" figure="own.svg"></ringside-player>"#;
    let site = Site::start(&dist(), &[("own.svg", &figure), ("own.html", document)]);
    page.open_raw(&site.url("own.html"));
    let shown =
        "document.querySelector('ringside-player').shadowRoot.textContent.includes('Puts answered within')";
    page.wait_until("the charts stand there", shown);
    assert!(!site.asked().iter().any(|name| name.ends_with(".wasm")));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_view_on_the_stage_is_the_one_that_is_saved() {
    let visit = Visit::to(&own_cluster());
    let page = &visit.page;
    page.execute("HTMLAnchorElement.prototype.click = function () { window.saved = [this.download, decodeURIComponent(this.href)]; }", &[]);
    for experiment in ["Repair a stale replica", "Add a node"] {
        visit.ask(experiment);
    }
    for (view, name) in [
        ("Merkle trees", "merkle"),
        ("Gossip", "gossip"),
        ("Rebalancing", "rebalancing"),
        ("Versions", "versions"),
    ] {
        let described = visit.pick(view).text();
        page.button("More").click();
        page.button("Save picture").click();
        let dialog = page.get("dialog", "Save picture");
        dialog.get("combobox", "View").wait_chosen(view);
        let saved = |button: &str, extension: &str| {
            dialog.get("button", button).click();
            page.wait_until("it is saved", &format!("saved[0].endsWith('-{name}.{extension}')"));
            text(&page.execute("return saved[1]", &[]))
        };
        let svg = saved("Save SVG", "svg");
        assert!(
            !described.is_empty() && described.lines().all(|line| svg.contains(line)),
            "{described}: {svg:.900}"
        );
        assert!(saved("Save PNG", "png").len() > 10_000, "{view} is not blank");
        dialog.get("button", "Close").click();
        dialog.wait_gone();
    }
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_worst_case_on_the_ring_is_saved_and_embedded_as_that_picture() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.slider("R").set_value("1");
    visit.picture("Ring").wait_text("can be stale");
    page.button("More").click();
    page.button("Save picture").click();
    page.get("dialog", "Save picture").get("combobox", "View").wait_chosen("What if");
    page.button("Close").click();

    page.button("Embed").click();
    page.get("dialog", "Embed").get("combobox", "View").wait_chosen("What if");
    let element = page.textbox("Element").value().replace(&visit.site.url(""), "./");
    let site = Site::start(&dist(), &[("own.html", &format!("<!doctype html>{element}"))]);
    page.open_raw(&site.url("own.html"));
    let shown = "document.querySelector('ringside-player').shadowRoot?.textContent.includes('What if: the worst order')";
    page.wait_until("the worst case is on the ring", shown);
}
