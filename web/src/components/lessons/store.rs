//! Keeps the visitor's progress in local storage. If storage is denied or full, progress lasts only until the page is closed.

use crate::state::progress::{Progress, Reached};
use gloo_events::EventListener;
use std::cell::RefCell;
use web_sys::Storage;

const KEY: &str = "ringside-progress";

thread_local! {
    /// The progress, if writing it to storage failed.
    static UNSTORED: RefCell<Option<Progress>> = RefCell::default();
}

fn storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// Reads the storage each time, since another tab may have written to it.
pub(super) fn load() -> Progress {
    let stored = || Some(Progress::read(&storage()?.get_item(KEY).ok()??));
    UNSTORED.with_borrow(Clone::clone).or_else(stored).unwrap_or_default()
}

/// Calls `changed` whenever another tab writes to the storage, until the listener is dropped.
pub(super) fn on_change(changed: impl Fn() + 'static) -> Option<EventListener> {
    Some(EventListener::new(&web_sys::window()?.into(), "storage", move |_| changed()))
}

/// Whether the progress will outlast the page.
pub(super) fn is_stored() -> bool {
    UNSTORED.with_borrow(Option::is_none)
}

pub(super) fn note(name: &str, reached: Reached) {
    let mut progress = load();
    progress.note(name, reached);
    let stored = storage().is_some_and(|storage| storage.set_item(KEY, &progress.to_string()).is_ok());
    UNSTORED.set((!stored).then_some(progress));
}

pub(super) fn reset() {
    let removed = storage().is_some_and(|storage| storage.remove_item(KEY).is_ok());
    UNSTORED.set((!removed).then(Progress::default));
}
