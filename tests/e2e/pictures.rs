//! Pictures of a moment, saved from the page.

use super::visit::{Visit, text};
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
        ("Space-time diagram", "merkle-trees-24ms-spacetime"),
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
    dialog.wait_text("no two hash trees have been compared yet");
    dialog.get("button", "Save SVG").wait_gone();
    page.assert_no_errors();
}
