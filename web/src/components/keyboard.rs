//! What the page does for a visitor who moves by the keyboard's focus.

use super::elements::find;
use crate::hooks::{Page, use_window_keys};
use crate::paint::after_layout;
use crate::state::{Mode, Screen};
use ringside_player::{Intent, Seek};
use wasm_bindgen::JsCast;
use web_sys::{FocusOptions, HtmlElement};
use yew::prelude::*;

/// Gives the focus to the heading of each new screen, lesson or challenge.
#[hook]
pub(super) fn use_focus_on_heading(page: &Page) {
    let place = (page.mode(), page.scenario());
    let shown = use_mut_ref(|| place.clone());
    use_effect_with(place, move |place| {
        let before = shown.replace(place.clone());
        // The button that has led to the next lesson also leads through it, so it keeps the focus.
        let goes_on = before.0 == place.0 && find("[data-leads-on]:focus").is_some();
        if let Some(selector) = heading(place.0).filter(|_| before != *place && !goes_on) {
            after_layout(move || focus_in_place(selector));
        }
    });
}

const fn heading(mode: Mode) -> Option<&'static str> {
    match mode {
        Mode::Screen(Screen::Lessons | Screen::Recap) => Some("main h2"),
        Mode::Lesson => Some(".lesson h2"),
        Mode::Challenge => Some(".challenge h2"),
        Mode::Screen(Screen::Editor) | Mode::Playground | Mode::Workbench | Mode::Lecture => None,
    }
}

fn focus_in_place(selector: &str) {
    if let Some(heading) = find(selector).map(JsCast::unchecked_into::<HtmlElement>) {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        heading.set_tab_index(-1);
        // Focusing an element on the page never fails.
        let _ = heading.focus_with_options(&options);
    }
}

/// Lets the first press of Tab pause the opening, which would otherwise talk over the names of the controls.
#[hook]
pub(super) fn use_pause_on_first_tab(page: &Page) {
    let handle = page.handle.clone();
    let has_tabbed = use_mut_ref(|| false);
    use_window_keys((), move |(), key| {
        let pauses = key == "Tab" && !has_tabbed.replace(true) && handle.read().is_touring();
        if pauses {
            handle.send(Seek::Pause);
            handle.send(Intent::Say("Paused.".to_owned()));
        }
        false
    });
}
