//! The stage: the current view, its caption, and what can be pressed on it.

mod actions;
mod availability;
mod bar;
pub(super) mod datacenters;
mod gestures;
mod handles;
mod holdings;
mod knobs;
pub(super) mod legend;
pub(super) mod narration;
pub(super) mod nodes;
mod placing;
pub(super) mod pointer;
pub(super) mod request_path;
pub(super) mod views;
pub(super) mod why;

/// Scrolls to the picture in a window that is too low to show it beside the controls (static/sizes.css).
pub(super) fn bring_into_view() {
    let document = web_sys::window()
        .filter(|_| crate::hooks::media("(max-width: 34.99em) and (max-height: 34.99em)"))
        .and_then(|window| window.document());
    if let Some(stage) = document.and_then(|document| document.query_selector(".ring .stage").ok()?) {
        stage.scroll_into_view();
    }
}
