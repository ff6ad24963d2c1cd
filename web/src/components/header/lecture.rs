//! Lecture mode: ring and narration alone, in large type, driven by the two keys of a presenter's remote control.

use crate::components::widgets::markdown::authored;
use crate::handle::Handle;
use crate::hooks::{use_page, use_window_keys};
use crate::state::UiAction;
use ringside_player::{Intent, Seek, Session};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Replaces the header during a lecture. Its keys work wherever the focus is.
#[function_component]
pub(crate) fn Lecture() -> Html {
    let page = use_page();

    let leave = {
        let page = page.clone();
        Callback::from(move |()| page.dispatch(UiAction::Lecture(false)))
    };
    {
        let (handle, leave) = (page.handle.clone(), leave.clone());
        use_window_keys((), move |(), key| {
            match key {
                "PageDown" => go(&handle, forward),
                "PageUp" => go(&handle, back),
                "Escape" => leave.emit(()),
                _ => return false,
            }
            true
        });
    }
    {
        let handle = page.handle.clone();
        use_effect_with((), move |()| {
            handle.send(Intent::Say(
                "Lecture mode: Page Down goes on, Page Up goes back, Esc leaves.".to_owned(),
            ));
            large(true);
            focus_ring();
            move || {
                large(false);
                focus_ring();
            }
        });
    }
    let goes = |way| {
        let handle = page.handle.clone();
        move |_: MouseEvent| go(&handle, way)
    };
    let is_over = is_over(&page.session()).then_some("true");
    let title = page.session().recording().scenario().title.clone();
    html! {
        <header class="header">
            <h1>{ authored(&page, if title.is_empty() { "Ringside" } else { &title }) }</h1>
            <span class="space"/>
            <button type="button" onclick={goes(back)}>{ "Back" }</button>
            <button type="button" aria-disabled={is_over} onclick={goes(forward)}>{ if page.session().playing() { "Skip" } else { "Next" } }</button>
            <button type="button" onclick={leave.reform(|_: MouseEvent| ())}>{ "Leave lecture mode" }</button>
        </header>
    }
}

fn go(handle: &Handle, way: fn(&Session) -> Intent) {
    let intent = way(&handle.read());
    handle.send(intent);
}

fn forward(session: &Session) -> Intent {
    if is_over(session) {
        return Intent::Say("This is the end. Esc leaves lecture mode.".to_owned());
    }
    if has_texts(session) { Seek::NextSlide } else { Seek::Next }.into()
}

fn back(session: &Session) -> Intent {
    if has_texts(session) { Seek::PreviousSlide } else { Seek::Back(None) }.into()
}

/// Whether the author has written texts to go by. Otherwise a lecture takes the steps of the story.
fn has_texts(session: &Session) -> bool {
    session.lesson().is_some() || session.recording().scenario().steps.iter().any(|step| step.say.is_some())
}

fn is_over(session: &Session) -> bool {
    if session.lesson().is_some() {
        !session.has_next_slide()
    } else {
        !session.playing() && !session.has_next()
    }
}

/// Switches large type, by attributes of the root element.
fn large(large: bool) {
    let root =
        web_sys::window().and_then(|window| window.document()).and_then(|page| page.document_element());
    if let Some(root) = root {
        // Toggling an attribute fails only for a malformed name.
        let _ = root.toggle_attribute_with_force("data-zooms", large && measures_zoom(&root) == Some(true));
        let _ = root.toggle_attribute_with_force("data-lecture", large);
    }
}

/// Whether `getBoundingClientRect` includes the CSS `zoom`, as pointer input assumes. It does not in Chrome before 128 and in older
/// WebKit. `None` if the browser refuses the probe.
fn measures_zoom(root: &Element) -> Option<bool> {
    let probe: HtmlElement = root.owner_document()?.create_element("div").ok()?.unchecked_into();
    probe.style().set_css_text("position: absolute; width: 10px; zoom: 2");
    root.append_child(&probe).ok()?;
    let width = probe.get_bounding_client_rect().width();
    probe.remove();
    Some(width > 15.0)
}

/// Moves the focus to the ring, where keys keep working: the element that had it may be gone.
fn focus_ring() {
    let ring = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|page| page.query_selector(".ring").ok().flatten())
        .and_then(|ring| ring.dyn_into::<HtmlElement>().ok());
    if let Some(ring) = ring {
        // Focusing an element on the page never fails.
        let _ = ring.focus();
    }
}
