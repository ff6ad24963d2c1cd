//! How the page handles failures: missing files, browser APIs that refuse, and its own panics.

use std::fs;

use ringside_tests::browser::{Browser, Site, dist};
use serde_json::{Value, json};

use super::visit::Visit;

/// The content of `release.json`.
fn release() -> Value {
    let text = fs::read_to_string(dist().join("release.json")).expect("a build has its release.json");
    serde_json::from_str(&text).expect("it is JSON")
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_from_a_cache_goes_on_with_the_files_of_the_present_release() {
    let mut old = fs::read_to_string(dist().join("index.html")).expect("there is a page");
    let release = release();
    let styles = release["styles"].as_array().expect("a list").iter();
    for name in styles.chain([&release["glue"], &release["wasm"]]).filter_map(Value::as_str) {
        assert!(old.contains(name), "the page names {name}");
        old = old.replace(name, &format!("old-{name}"));
    }
    let site = Site::start(&dist(), &[("index.html", &old)]);
    let page = Browser::start();
    page.open(&site.url("#s=sandbox"));
    page.button("Put").click();
    page.wait_until(
        "it has its styles",
        "getComputedStyle(document.querySelector('.main')).display === 'grid'",
    );
    assert!(!page.all("alert").exists(), "nothing is wrong");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_whose_wasm_does_not_come_says_so_and_can_be_loaded_again() {
    let site = Site::start(&dist(), &[]);
    site.withhold(".wasm", 3);
    let page = Browser::start();
    page.open_raw(&site.url(""));
    page.all("alert").wait_text("Ringside could not start here");
    site.withhold(".wasm", 0);
    page.button("Reload").click();
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn after_a_panic_the_page_gives_the_run_away() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.type_request("basket", "bread");
    visit.ask("Put");
    visit.at_rest();
    page.button("Share").click();
    let field = page.get("dialog", "Share").get("textbox", "Link");
    field.wait();
    let link = field.value();
    // What a panic throws reaches the window like this.
    let panic = "const error = new WebAssembly.RuntimeError('unreachable');
        dispatchEvent(new ErrorEvent('error', { error }));";
    page.execute(panic, &[]);
    page.all("alert").wait_text("has crashed");
    let given = page.get("link", "Open this run in a new tab").eval("return this.href");
    assert_eq!(given, json!(link));
    assert!(page.button("Reload").exists());
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn where_no_page_may_copy_the_link_is_selected() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    // As on a page that comes over plain http.
    page.execute("Object.defineProperty(navigator, 'clipboard', { value: undefined })", &[]);
    page.button("Share").click();
    let dialog = page.get("dialog", "Share");
    dialog.get("button", "Copy link").click();
    dialog.all("alert").wait_text("copy it with your keyboard");
    let selected = dialog
        .get("textbox", "Link")
        .eval("return this.selectionEnd - this.selectionStart === this.value.length");
    assert_eq!(selected, json!(true));
    dialog.get("button", "Close").click();
    dialog.wait_gone();
    visit.ask("Put");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn canvases_that_a_browser_gives_back_empty_are_painted_again() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    // Canvases with anything on them.
    let painted = "[...document.querySelectorAll('canvas')].filter((canvas) => canvas.getContext('2d')
        .getImageData(0, 0, canvas.width, canvas.height).data.some((byte) => byte > 0)).length";
    page.wait_until("the ring is painted", &format!("{painted} > 0"));
    let before = page.execute(&format!("return {painted}"), &[]);
    page.execute(
        "document.querySelectorAll('canvas').forEach((canvas) => canvas.getContext('2d').reset())",
        &[],
    );
    page.next_frame();
    page.next_frame();
    assert_eq!(page.execute(&format!("return {painted}"), &[]), json!(0), "nothing else paints them");
    let restored = "document.querySelectorAll('canvas')
        .forEach((canvas) => canvas.dispatchEvent(new Event('contextrestored')))";
    page.execute(restored, &[]);
    page.wait_until("all is painted again", &format!("{painted} >= {before}"));
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_sandboxed_frame_has_the_styles_and_the_checkers() {
    let outer = "<!doctype html><title>Outer</title>
        <iframe sandbox='allow-scripts' width='1200' height='800' src='index.html#s=stale-read'></iframe>";
    let site = Site::start(&dist(), &[("outer.html", outer)]);
    let page = Browser::start();
    page.open_raw(&site.url("outer.html"));
    page.enter_frame();
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
    assert_eq!(page.execute("return origin", &[]), json!("null"));
    page.wait_until(
        "it has its styles",
        "getComputedStyle(document.querySelector('.main')).display === 'grid'",
    );
    page.wait_until("judged", "document.querySelector('.lesson[data-judged=true]')");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_press_before_the_wasm_is_acknowledged_at_once_and_done_later() {
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    // The document becomes interactive before its modules run.
    let early = "document.addEventListener('readystatechange', () => {
        document.querySelector('#first .legend button').click();
        window.told = document.querySelector('#first progress').checkVisibility();
      }, { once: true })";
    page.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": early }));
    page.open(&site.url(""));
    assert_eq!(page.execute("return window.told", &[]), true);
    page.get("group", "Marks of the ring").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_missing_script_is_reported_on_the_page_and_in_a_frame() {
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    site.withhold("boot.js", usize::MAX);
    page.open_raw(&site.url(""));
    page.all("alert").wait_text("a script did not load");
    page.button("Reload").wait();
    site.withhold("ringside.js", usize::MAX);
    page.open_raw(&site.url("embed.html"));
    page.get("link", "open Ringside").wait();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_page_whose_relative_urls_all_miss_asks_for_the_trailing_slash() {
    let html = fs::read_to_string(dist().join("index.html")).expect("there is a page");
    let site = Site::start(&dist(), &[("elsewhere/page.html", &html)]);
    site.withhold(".wasm", 3);
    let page = Browser::start();
    for (path, is_shown) in [("elsewhere/page.html", true), ("", false)] {
        page.open_raw(&site.url(path));
        page.wait_until("it has loaded", "document.readyState === 'complete'");
        assert_eq!(page.execute("return document.body.innerText.includes('Add a slash')", &[]), is_shown);
    }
}
