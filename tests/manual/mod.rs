//! The built manual: its links, its figures and its search, under a path prefix.

mod links;

use ringside_sim::ScenarioFile;
use ringside_tests::browser::{Browser, Site, dist, keys, root};
use std::fs;
use std::path::{Path, PathBuf};

/// The files below a folder that have this extension.
fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let entries =
        fs::read_dir(folder).expect("the manual is built").map(|entry| entry.expect("it is listed").path());
    let inside = |path: PathBuf| if path.is_dir() { files(&path, extension) } else { vec![path] };
    entries.flat_map(inside).filter(|path| path.extension().is_some_and(|end| end == extension)).collect()
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).expect("it is text").replace('\r', "")
}

fn open(site: &Site, path: &str) -> Browser {
    let page = Browser::start();
    page.open_raw(&site.url(path));
    page
}

/// Scrolls to each player in turn, and waits until the simulator has drawn it.
fn visit_players(page: &Browser, count: usize) {
    page.wait_until(
        "it has its players",
        &format!("document.querySelectorAll('ringside-player').length === {count}"),
    );
    for number in 0..count {
        let player = format!("document.querySelectorAll('ringside-player')[{number}]");
        let script = format!(
            "const done = arguments[0]; {player}.scrollIntoView();
             customElements.whenDefined('ringside-player').then(() => {player}.state()).then(() => done(null), ({{ message }}) => done(message));"
        );
        assert!(page.execute_async(&script, &[]).is_null(), "player {number} of {}", page.url());
        let problem =
            page.execute(&format!("return {player}.shadowRoot.querySelector('.problem').textContent"), &[]);
        assert_eq!(problem, "", "player {number} of {}", page.url());
    }
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn the_article_works_at_both_widths_and_in_both_themes() {
    let site = Site::start(&dist(), &[]);
    for (width, height, scheme) in [(1366, 641, "light"), (390, 664, "dark")] {
        let page = Browser::start();
        page.resize(width, height);
        page.emulate_media(&[("prefers-color-scheme", scheme)]);
        page.open_raw(&site.url("manual/how-it-works.html"));
        visit_players(&page, 13);
        let quorums = "document.querySelector('[scenario=quorum-overlap]')";
        page.execute(&format!("{quorums}.scrollIntoView()"), &[]);
        let slider = format!("{quorums}.shadowRoot.querySelector('.knobs input')");
        page.wait_until("it has its slider", &slider);
        page.execute(&format!("{slider}.focus()"), &[]);
        page.press(keys::RIGHT);
        page.wait_until("R is 2", &format!("{slider}.value === '2'"));
        assert!(page.url().ends_with("how-it-works.html"), "the arrow key has turned the page");
        assert_eq!(page.execute("return document.documentElement.scrollWidth <= innerWidth", &[]), true);
        assert_eq!(page.accessibility_violations(), [""; 0], "{width} pixels");
        page.execute("scrollTo(0, 0)", &[]);
        for name in ["Playground", "Lessons"] {
            page.all("banner").get("link", name).wait();
        }
        assert!(!page.get("link", "Traces").exists(), "the manual's contents are beside it");
        page.all("banner").get("link", "Manual").click();
        page.button("Toggle Table of Contents").press(keys::ENTER);
        let is_open = "document.documentElement.classList.contains('sidebar-visible')";
        page.wait_until("the sidebar has toggled", &format!("{is_open} === {}", width < 1_000));
        assert_eq!(
            page.all("banner").get("link", "Playground").eval("return this.href"),
            site.url("index.html")
        );
        page.assert_no_errors();
    }
    assert!(!site.asked().iter().any(|path| path.starts_with("missing")), "{:?}", site.asked());
}

#[test]
fn each_section_of_the_article_with_a_figure_ends_with_a_link_to_its_lesson() {
    let article = read(&root().join("docs/how-it-works.md"));
    let sections =
        article.split("\n## ").filter_map(|section| Some((section, section.split_once(" scenario=\"")?.1)));
    let ends_with_link = |(section, rest): (&str, &str)| {
        // The figure of gossip is from an earlier edition of its lesson.
        let name = rest.split('"').next().unwrap().replace("gossip", "gossip-spreads");
        section.trim_end().ends_with(&format!("(../index.html#topic={name})"))
    };
    assert_eq!(sections.map(ends_with_link).collect::<Vec<_>>(), [true; 10]);
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn every_fence_becomes_a_figure() {
    let site = Site::start(&dist(), &[]);
    let mut all = 0;
    for file in files(&dist().join("manual"), "html") {
        let fences = read(&file).matches("<pre class=\"ringside\"").count();
        if fences > 0 {
            let page = open(&site, &file.strip_prefix(dist()).unwrap().to_string_lossy());
            visit_players(&page, fences);
            page.assert_no_errors();
        }
        all += fences;
    }
    assert!(all > 16, "{all}");
}

#[test]
fn every_scenario_that_is_shown_as_code_is_valid() {
    let mut all = 0;
    for file in files(&root().join("docs"), "md") {
        let page = read(&file);
        let blocks = page.split("```toml\n").skip(1).filter_map(|part| Some(part.split_once("```")?.0));
        for block in blocks.filter(|block| block.lines().any(|line| line.starts_with("ringside = "))) {
            assert_eq!(ScenarioFile::parse(block).err(), None, "{}", file.display());
            all += 1;
        }
    }
    assert!(all > 1, "{all}");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_web_page_of_the_tutorial_has_a_slider_that_makes_the_read_fresh() {
    let tutorial = read(&root().join("docs/start/tutorial.md"));
    let (html, _) = tutorial.split_once("```html\n").unwrap().1.split_once("```").unwrap();
    let site = Site::start(&dist(), &[]);
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("cart.html");
    fs::write(&file, html.replace("http://127.0.0.1:8080/", &site.url(""))).unwrap();
    let page = Browser::start();
    page.open_raw(&format!("file://{}", file.display()));
    let says = |text| {
        format!("document.querySelector('ringside-player')?.shadowRoot?.textContent.includes('{text}')")
    };
    page.wait_until("the read is stale", &says("Stale read"));
    page.slider("R").press(keys::RIGHT);
    page.wait_until("the read is fresh", &says("Fresh read"));
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn the_page_links_to_the_manual_and_its_search_finds_a_setting() {
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    page.open(&site.url(""));
    page.button("More").click();
    page.get("link", "Manual").wait();
    assert_eq!(page.execute("return document.querySelector('.menu-links a').href", &[]), site.url("manual/"));
    page.open_raw(&site.url("manual/index.html?search=hint_holder"));
    page.wait_until(
        "it is found",
        "document.querySelector('#mdbook-searchresults a[href*=scenario-format]')",
    );
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn a_fence_shows_without_the_wasm_and_the_controls_of_a_tall_one_stay_in_view() {
    let site = Site::start(&dist(), &[]);
    site.withhold(".wasm", usize::MAX);
    let page = open(&site, "manual/tour/traffic.html");
    page.resize(390, 500);
    let parts = "[...document.querySelectorAll('ringside-player')].map((it) => it.shadowRoot.querySelector('.still.tall'))";
    page.wait_until("a still is taller than the window", &format!("(window.tall = {parts}.find(Boolean))"));
    page.wait_until(
        "its caption is in view",
        "(tall.scrollIntoView(), scrollBy(0, -150), tall.querySelector('.words').getBoundingClientRect().bottom <= innerHeight)",
    );
}

#[test]
#[ignore = "needs the manual and Chromium: cargo xtask test"]
fn the_article_prints_in_light_colours_whatever_its_theme() {
    let site = Site::start(&dist(), &[]);
    let page = open(&site, "manual/how-it-works.html");
    let ink = || page.execute("return getComputedStyle(document.body).color", &[]);
    let light = ink();
    page.execute("document.documentElement.dataset.theme = 'dark'", &[]);
    assert_ne!(ink(), light);
    page.cdp("Emulation.setEmulatedMedia", &serde_json::json!({ "media": "print" }));
    assert_eq!(ink(), light);
}
