//! The page of Ringside: a session that owns the run, a frame loop that paints it, and Yew components around both.
//!
//! `handle` shares the session of `ringside-player` with the page. `paint` draws the marks of `ringside-scene` on
//! canvases. `components` has one visible panel per file. `state` is the page's own state. `judges` checks the run in a
//! worker.
//!
//! The wasm does nothing by itself: its host calls what it exports.

pub mod cluster;
mod components;
mod editor;
mod handle;
mod hooks;
pub mod judges;
mod keys;
mod names;
#[doc(hidden)]
pub mod package;
mod paint;
mod scenarios;
mod search;
mod state;

use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::Element;

/// Puts the page into `root`, in place of what is there. `mountPage(root)` in JavaScript.
#[wasm_bindgen(js_name = mountPage)]
pub fn mount(root: Element) {
    root.set_inner_html("");
    yew::Renderer::<components::App>::with_root(root).render();
}

/// The URL fragment that opens the run the page last showed; `None` if it has shown no run. It works after a panic, too.
/// `linkOfRun()` in JavaScript.
#[wasm_bindgen(js_name = linkOfRun)]
#[must_use]
pub fn link_of_run() -> Option<String> {
    state::share::last_shown()
}

/// The keys, values and names of the run on the page, one in each line. `namesOfRun()` in JavaScript.
#[doc(hidden)]
#[wasm_bindgen(js_name = namesOfRun)]
#[must_use]
pub fn names_of_run() -> String {
    names::on_page()
}
