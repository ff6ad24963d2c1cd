//! The keys of the stage. Letters work while the focus is in the ring or in the sequence diagram; Space and the arrows also outside.

use crate::components::shortcuts;
use crate::hooks::Page;
use crate::state::{Mode, OpenDialog, UiAction};
use gloo_events::{EventListener, EventListenerOptions};
use ringside_player::{Action, Intent, Seek};
use ringside_scene::{Thing, messages, narrate};
use ringside_sim::Deed;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The `keydown` listener that handles shortcuts in the stage or the sequence diagram.
pub(crate) fn listener(page: &Page) -> Callback<KeyboardEvent> {
    let page = page.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() || event.default_prevented() {
            return;
        }
        let target: Option<Element> = event.target_dyn_into();
        let tag = target.map(|element| element.tag_name()).unwrap_or_default();
        let native = matches!(tag.as_str(), "BUTTON" | "SUMMARY" | "INPUT" | "SELECT");
        let key = event.key();
        if native && (matches!(tag.as_str(), "INPUT" | "SELECT") || key == " " || key == "Enter") {
            return;
        }
        if act(&page, &key, event.shift_key()) {
            event.prevent_default();
        }
    })
}

/// Lets Space and the left and right arrows move the run while the focus is on nothing that has its own use for them. Escape
/// then leaves a close-up.
#[hook]
pub(crate) fn use_transport_keys(page: &Page) {
    let latest = use_mut_ref(|| page.clone());
    latest.replace(page.clone());
    use_effect_with((), move |()| {
        let pressed = move |event: &Event| {
            let page = latest.borrow().clone();
            let is_close_up = page.session().is_close_up();
            let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|it| is_for_transport(it, is_close_up))
            else {
                return;
            };
            if page.ui.screen.is_none()
                && !page.session().shows_guarantees()
                && act(&page, &event.key(), event.shift_key())
            {
                event.prevent_default();
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        let listening = web_sys::window()
            .map(|window| EventListener::new_with_options(&window, "keydown", options, pressed));
        move || drop(listening)
    });
}

fn is_for_transport(event: &KeyboardEvent, is_close_up: bool) -> bool {
    let free = match event.key().as_str() {
        " " => "body, h2, .narration",
        "Escape" if is_close_up => {
            "body, .narration, :is(.narration, .transport, .trail, .request, .moves) button"
        }
        "ArrowLeft" | "ArrowRight" => "body, h2, .narration, :is(button, a, summary):not(dialog *, .menu *)",
        _ => return false,
    };
    let is_modified = event.ctrl_key() || event.meta_key() || event.alt_key();
    let target: Option<Element> = event.target_dyn_into();
    !is_modified
        && !event.default_prevented()
        && target.is_some_and(|target| target.matches(free) == Ok(true))
}

/// Carries out the command of a key. Returns whether it has one.
fn act(page: &Page, key: &str, shift: bool) -> bool {
    if !page.ui.letters && key.chars().count() == 1 && key != " " {
        return false;
    }
    let key = &key.to_ascii_lowercase();
    if page.mode() == Mode::Lesson && !matches!(key.as_str(), "?" | "escape") {
        return act_in_lesson(page, key);
    }
    match key.as_str() {
        " " => page.play_or_pause(),
        "arrowright" => page.step(true, shift),
        "arrowleft" => page.step(false, shift),
        "home" => page.send(Seek::Start),
        "end" => page.send(Seek::End),
        "arrowdown" => select_message(page, true),
        "arrowup" => select_message(page, false),
        "p" if page.mode() == Mode::Workbench => shortcuts::partition(page),
        "?" => page.dispatch(UiAction::Show(OpenDialog::Help)),
        "escape" if page.session().is_close_up() && page.ui.selection.node.is_none() => {
            shortcuts::leave_close_up(page);
        }
        "escape" if page.mode() != Mode::Lecture => {
            page.send(Intent::Touch(None));
            page.dispatch(UiAction::Clear);
        }
        "w" | "r" => shortcuts::ask_by_key(page, key),
        "k" => match page.ui.selection.node {
            Some(node) => shortcuts::crash_or_restart(page, node),
            None => page.say("Select a node first: K crashes or restarts it."),
        },
        "b" => page.send(Action::CopyBranch),
        "d" | "h" => to_message(page, key == "d"),
        _ => return false,
    }
    true
}

/// A lesson goes from stop to stop, and only its tasks change its run.
fn act_in_lesson(page: &Page, key: &str) -> bool {
    let stops = page.session().lesson().map_or(1, |lesson| lesson.stops.len());
    let is_playing = page.session().playing();
    match key {
        " " if is_playing => page.send(Seek::Pause),
        " " | "arrowright" => page.send(Intent::NextInLesson),
        "arrowleft" => page.send(Seek::PreviousStop),
        "home" => page.send(Seek::Stop(0)),
        "end" => page.send(Seek::Stop(stops - 1)),
        _ => return false,
    }
    true
}

/// With `drop`, drops the selected message; otherwise holds it, or releases it if it is held.
fn to_message(page: &Page, drop: bool) {
    let chosen = page.selection().message;
    let there = chosen.and_then(|id| Some((id, page.session().hold_or_release(id)?)));
    match there {
        Some((id, hold)) => page.send(Action::OnMessage(id, if drop { Deed::Drop } else { hold })),
        None => page.say("Select a message that is in flight first: D drops it, H holds or releases it."),
    }
}

/// Selects the next or the previous message in flight, and wraps around.
fn select_message(page: &Page, next: bool) {
    let chosen = page.with_view(|view| {
        let under_way = messages::under_way(view);
        let at = under_way.iter().position(|(id, _)| Some(*id) == view.selection.message);
        let last = under_way.len().checked_sub(1)?;
        let to = match (at, next) {
            (Some(at), true) if at < last => at + 1,
            (Some(at), false) if at > 0 => at - 1,
            (_, true) => 0,
            (_, false) => last,
        };
        let id = under_way.get(to)?.0;
        let told = narrate::under_way(view, under_way.len()).0.into_iter().find(|(told, _)| *told == id);
        Some((id, told.map(|(_, told)| told).unwrap_or_default()))
    });
    match chosen {
        Some((id, told)) => {
            page.select(Thing::Message(id));
            page.say(format!("Selected: {told}"));
        }
        None => page.say("No message is in flight."),
    }
}
