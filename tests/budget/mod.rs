//! The download size of a visit: everything that the browser requests, compressed as a host would send it.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use ringside_tests::browser::{Browser, Site, dist, gzip};

/// Bytes of all that a visit fetches, as gzip. The budgets guard against accidents, such as a large dependency.
const VISIT: usize = 2_600_000;
/// Bytes of the Editor and its exports, which load on demand.
const ON_DEMAND: usize = 280_000;
/// Bytes that a first visit waits for until it sees the figure.
const FIGURE: usize = 60_000;

#[test]
#[ignore = "needs the release build and Chromium: cargo xtask test"]
fn a_visit_is_within_the_budget() {
    let folder = dist();
    let site = Site::start(&folder, &[]);
    let page = Browser::start();
    page.open(&site.url(""));
    // The playground starts no worker; a lesson does.
    page.get("link", "Quorums").click();
    page.wait_until("judged", "document.querySelector('.lesson[data-judged=true]')");
    let asked = site.asked();
    let all: BTreeSet<&str> = asked.iter().map(String::as_str).collect();
    for name in ["index.html", "boot.js", "worker.js"] {
        assert!(all.contains(name), "the browser asked for {asked:?}");
    }
    let wasm = asked.iter().filter(|name| name.ends_with(".wasm")).count();
    assert_eq!(wasm, 1, "page and worker share one wasm: {asked:?}");
    let figure = all
        .iter()
        .copied()
        .filter(|name| ["index.html", "first.js"].contains(name) || name.ends_with(".css"));
    let figure = budget(&folder, "the figure", figure, FIGURE);
    assert!(budget(&folder, "a whole visit", all, VISIT) && figure, "see above");
}

#[test]
#[ignore = "needs the release build and Chromium: cargo xtask test"]
fn the_editor_and_its_exports_are_within_their_budget() {
    let folder = dist();
    let site = Site::start(&folder, &[]);
    let page = Browser::start();
    page.open(&site.url("#s=stale-read&stage=story"));
    page.wait_until("judged", "document.querySelector('.lesson[data-judged=true]')");
    let before = site.asked();
    page.button("Editor").click();
    page.wait_until("CodeMirror is there", "document.querySelector('.source')?.shadowRoot");
    for format in ["GIF", "HTML file"] {
        page.button("Examples").click();
        page.button("A node joins").click();
        page.button("Export").click();
        page.button(format).click();
        page.button("Save").click();
        page.status().wait_text("Saved");
    }
    let asked = site.asked();
    let more: BTreeSet<&str> =
        asked.iter().filter(|name| !before.contains(name)).map(String::as_str).collect();
    assert!(more.contains("editor/codemirror.js"), "the browser asked for {asked:?}");
    assert!(budget(&folder, "on demand", more, ON_DEMAND), "see above");
}

/// Whether files are together within a budget; prints by how much.
fn budget<'a>(folder: &Path, what: &str, names: impl IntoIterator<Item = &'a str>, allowed: usize) -> bool {
    let mut sum = 0;
    for name in names {
        let bytes = fs::read(folder.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        let size = gzip(&folder.join(name)).len();
        println!("{size:>9}  of {:>9}  {name}", bytes.len());
        sum += size;
    }
    println!("{sum:>9}  of {allowed:>9}  {what}, gzip");
    if sum > allowed {
        println!("{:>9}  too many", sum - allowed);
    }
    sum <= allowed
}
