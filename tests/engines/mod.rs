//! A smoke test in Firefox and WebKit: playing a put. Everything else is tested in Chromium.

use crate::e2e::export::{FENCE, PLAY, SAVE, file_url};
use ringside_tests::browser::{Engine, Site, dist};
use serde_json::json;

/// What the visitor types. No built-in scenario has it.
const KEY: &str = "basket";
const VALUE: &str = "bread and butter";
/// Records errors from now on, since these drivers do not expose the console.
const LISTEN: &str = "window.wrong = [];
    addEventListener('error', (event) => window.wrong.push(event.message));
    addEventListener('unhandledrejection', (event) => window.wrong.push(String(event.reason)));";
/// Every pixel of the ring, as a text.
const PICTURE: &str =
    "return [...document.querySelectorAll('[aria-label=Ring] canvas')].map((c) => c.toDataURL()).join()";

/// A document with a player. `RINGSIDE/` stands for the page's URL.
const DOCUMENT: &str = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>A document</title>
    <script type=\"module\" src=\"RINGSIDE/ringside.js\"></script>
    <ringside-player scenario=\"stale-read\"></ringside-player>";

#[test]
#[ignore = "needs dist/, Firefox and geckodriver: see docs/contributing/testing.md"]
fn firefox() {
    let firefox = Engine::firefox();
    a_put_is_played(&firefox);
    a_put_is_played_in_a_document(&firefox);
    a_put_is_played_in_an_exported_file(&firefox);
}

#[test]
#[ignore = "needs dist/, WebKitGTK's driver and Xvfb: see docs/contributing/testing.md"]
fn webkit() {
    let webkit = Engine::webkit();
    a_put_is_played(&webkit);
    a_put_is_played_in_a_document(&webkit);
}

fn a_put_is_played(page: &Engine) {
    let site = Site::start(&dist(), &[]);
    page.open(&site.url("#s=sandbox"));
    page.wait_until("the page runs", "document.documentElement.dataset.state === 'running'");
    page.execute(LISTEN);
    let before = page.execute(PICTURE);
    assert!(before.as_str().is_some_and(|picture| picture.starts_with("data:image/png")), "{before}");

    page.fill("input", "Key", KEY);
    page.fill("input", "Value", VALUE);
    page.click("button", "Put");
    page.wait_until(
        "the put is acknowledged",
        "document.querySelector('[role=status]').textContent.includes('ok')",
    );
    page.wait_until("the page says what was put", &format!("document.body.innerText.includes({VALUE:?})"));
    assert_ne!(page.execute(PICTURE), before, "the ring shows it");
    assert_eq!(page.execute("return window.wrong"), json!([]));
}

/// The same in a player, in a document of another origin.
fn a_put_is_played_in_a_document(page: &Engine) {
    let ringside = Site::start(&dist(), &[]);
    let document = DOCUMENT.replace("RINGSIDE/", &ringside.url(""));
    let site = Site::start(&dist(), &[("document.html", &document)]);
    page.open(&site.url("document.html"));
    page.execute(LISTEN);
    let player = "document.querySelector('ringside-player')";
    page.wait_until("the figure stands", &format!("{player}.shadowRoot?.querySelector('.drawing svg')"));
    page.execute(&format!(
        "const player = {player};
         window.ops = [];
         player.put({KEY:?}, {VALUE:?}).then(() => player.play())
           .catch((error) => window.wrong.push(String(error)));
         (async function look() {{
           window.ops = await player.ops();
           requestAnimationFrame(look);
         }})();"
    ));
    let last = "window.ops.at(-1)";
    page.wait_until(
        "the put is acknowledged",
        &format!("{last}?.value === {VALUE:?} && {last}.outcome === 'ok'"),
    );
    assert_eq!(page.execute("return window.wrong"), json!([]));
}

/// The same from `file:`, after the server has gone.
fn a_put_is_played_in_an_exported_file(page: &Engine) {
    let site = Site::start(&dist(), &[]);
    page.open(&site.url(""));
    let html =
        page.execute(&format!("{SAVE} return save('html', {}).then((file) => file.text())", json!(FENCE)));
    drop(site);
    page.open(&file_url("firefox.html", &html));
    page.execute(PLAY);
    page.wait_until("the put is played", "window.outcome === 'ok'");
    assert_eq!(page.execute("return player.text"), json!(FENCE));
}
