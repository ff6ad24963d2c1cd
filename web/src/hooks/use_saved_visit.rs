//! Saves the visit in session storage, so that a reload restores it. Each tab has a store of
//! its own. If that is missing or full, nothing is saved.

use super::Page;
use crate::state::Ui;
use crate::state::visit::{self, Visit};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use web_sys::{Storage, Window};
use yew::prelude::*;

/// The name in the store, where static/first.js looks, too, and the mark of an entry in the tab's history.
const NAME: &str = "ringside-visit";
/// An action is kept when no other has followed it for this many milliseconds.
const SOON: u32 = 500;

/// The window and its store. There is none for a page in a frame: that would share the store of the page around it.
fn place() -> Option<(Window, Storage)> {
    let window = web_sys::window()?;
    let store = window.session_storage().ok()??;
    let framed = window.parent().ok()?.as_ref() != Some(&window);
    (!framed).then_some((window, store))
}

/// Whether this entry of the history had the page before: a reload keeps the entry, and a link that is followed makes a new
/// one.
fn is_marked(window: &Window) -> bool {
    let state = window.history().and_then(|history| history.state());
    state.is_ok_and(|state| state.as_string().as_deref() == Some(NAME))
}

/// Marks this entry of the history as one of a page whose visit is kept.
fn mark(window: &Window) {
    if !is_marked(window)
        && let Ok(history) = window.history()
    {
        // Without the mark only a URL that asks for nothing goes on with the visit.
        let _ = history.replace_state(&NAME.into(), "");
    }
}

/// The kept visit, if the page is to go on with it. It is taken out of the store, so that a run that crashes the page does
/// so only once.
pub(crate) fn saved_visit() -> Option<Visit> {
    let (window, store) = place()?;
    let visit = Visit::read(&store.get_item(NAME).ok()??);
    // The store that has just given it does not refuse this.
    let _ = store.remove_item(NAME);
    visit.goes_on(&window.location().hash().ok()?, is_marked(&window)).then_some(visit)
}

/// Keeps what is on the page.
fn keep(page: &Page) {
    let Some((window, store)) = place() else { return };
    let root = window.document().and_then(|document| document.document_element());
    let crashed = root.and_then(|root| root.get_attribute("data-state")).as_deref() == Some("failed");
    let kept = !crashed
        && window.location().hash().is_ok_and(|address| {
            // A counterexample can be found again; the visitor's own run cannot.
            let text = match &*page.handle.set_aside() {
                Some((name, own)) => {
                    visit::write(own, &Ui { scenario: name.clone(), ..(*page.ui).clone() }, &address)
                }
                None => visit::write(&page.session(), &page.ui, &address),
            };
            store.set_item(NAME, &text).is_ok()
        });
    if kept {
        mark(&window);
    } else {
        // An older run must not come back in its place.
        let _ = store.remove_item(NAME);
    }
}

/// Keeps the visit after each action, and when the page is hidden or left.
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
    let run = (page.session().generation(), page.ui.depth, page.ui.screen);
    use_effect_with(run, move |_| {
        // A mark that is made only while the page unloads comes too late for a reload.
        if let Some((window, _)) = place() {
            mark(&window);
        }
        let waiting = Timeout::new(SOON, move || keep(&latest.borrow()));
        move || drop(waiting)
    });
}
