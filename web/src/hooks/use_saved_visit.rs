//! Saves the visit in session storage, so that a reload restores it. Each tab has a store of
//! its own. If that is missing or full, nothing is saved.

use super::Page;
use crate::state::lesson_link;
use crate::state::visit::{self, Visit};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use ringside_player::Session;
use std::rc::Rc;
use web_sys::{Storage, Window};
use yew::prelude::*;

/// The session storage key, which static/first.js also reads. The same string marks a history entry, as its `history.state`.
const NAME: &str = "ringside-visit";
/// The key of the run that the visitor has left for the current one, such as the playground for a lesson.
const LEFT: &str = "ringside-left-visit";
/// The visit is saved once no further action has followed for this many milliseconds.
const SOON: u32 = 500;

/// The window and its session storage; `None` in a frame, which would share the storage of the page around it.
fn place() -> Option<(Window, Storage)> {
    let window = web_sys::window()?;
    let store = window.session_storage().ok()??;
    let framed = window.parent().ok()?.as_ref() != Some(&window);
    (!framed).then_some((window, store))
}

/// Whether this history entry has shown the page before. A reload keeps the entry; following a link creates a new one.
fn is_marked(window: &Window) -> bool {
    let state = window.history().and_then(|history| history.state());
    state.is_ok_and(|state| state.as_string().as_deref() == Some(NAME))
}

/// Whether Back or Forward has led to the current history entry.
pub(crate) fn is_revisited() -> bool {
    web_sys::window().is_some_and(|window| is_marked(&window))
}

/// Marks this history entry, so that a reload resumes the saved visit.
fn mark(window: &Window) {
    if !is_marked(window)
        && let Ok(history) = window.history()
    {
        // If marking fails, the visit is resumed only for a URL without a fragment.
        let _ = history.replace_state(&NAME.into(), "");
    }
}

/// The saved visit, if the page should resume it, and the run that was left for it. They are removed from storage, so that a run
/// that crashes the page does so only once.
pub(crate) fn saved_visit() -> Option<(Visit, Option<Visit>)> {
    let (window, store) = place()?;
    let [visit, left] = [NAME, LEFT].map(|name| {
        let text = store.get_item(name).ok()??;
        // Storage that was just read does not refuse a removal.
        let _ = store.remove_item(name);
        Some(Visit::read(&text))
    });
    let address = window.location().hash().ok()?;
    let visit = visit.filter(|visit| visit.goes_on(&address, is_marked(&window)))?;
    // A lesson has a URL of its own, so the page's bare URL leads to the run before it.
    let has_left_lesson = lesson_link::is_asked(&visit.address) && address != visit.address;
    Some(match left {
        Some(left) if has_left_lesson => (left, Some(visit)),
        left => (visit, left),
    })
}

/// Saves the current visit.
fn keep(page: &Page) {
    let Some((window, store)) = place() else { return };
    let root = window.document().and_then(|document| document.document_element());
    let crashed = root.and_then(|root| root.get_attribute("data-state")).as_deref() == Some("failed");
    let kept = !crashed
        && window.location().hash().is_ok_and(|address| {
            // Save the visitor's own run rather than a counterexample, which can be found again.
            let write = |it: &Session| visit::write(it.set_aside().unwrap_or(it), &page.ui, &address);
            let is_saved = store.set_item(NAME, &write(&page.session())).is_ok();
            if page.handle.with_left_run(write).is_none_or(|left| store.set_item(LEFT, &left).is_err()) {
                // An older one must not stand in for it. A removal is never refused.
                let _ = store.remove_item(LEFT);
            }
            is_saved
        });
    if kept {
        mark(&window);
    } else {
        // Nothing was saved, so remove the older visit: a reload must not restore it.
        let _ = store.remove_item(NAME);
    }
}

/// Saves the visit after each action, and when the page is hidden or left.
#[hook]
pub(crate) fn use_saved_visit(page: &Page) {
    let latest = use_mut_ref(|| page.clone());
    latest.replace(page.clone());
    {
        let latest = Rc::clone(&latest);
        use_effect_with((), move |()| {
            let listening = place().map(|(window, _)| {
                mark(&window);
                ["visibilitychange", "pagehide"].map(|event| {
                    let latest = Rc::clone(&latest);
                    EventListener::new(&window, event, move |_| keep(&latest.borrow()))
                })
            });
            move || drop(listening)
        });
    }
    let run = (page.session().generation(), page.depth(), page.ui.screen);
    use_effect_with(run, move |_| {
        // Mark the history entry now: while the page unloads, it is too late for a reload.
        if let Some((window, _)) = place() {
            mark(&window);
        }
        let waiting = Timeout::new(SOON, move || keep(&latest.borrow()));
        move || drop(waiting)
    });
}
