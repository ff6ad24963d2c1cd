//! A listener for an event outside the virtual DOM.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::EventTarget;

/// Listens until it is dropped.
pub(super) struct Listening<E: 'static> {
    target: EventTarget,
    event: &'static str,
    closure: Closure<dyn FnMut(E)>,
}

impl<E> Listening<E> {
    pub(super) fn to(
        target: EventTarget,
        event: &'static str,
        closure: Closure<dyn FnMut(E)>,
    ) -> Option<Self> {
        target.add_event_listener_with_callback(event, closure.as_ref().unchecked_ref()).ok()?;
        Some(Self { target, event, closure })
    }
}

impl<E> Drop for Listening<E> {
    fn drop(&mut self) {
        // Removing a listener that was added cannot fail.
        let _ = self
            .target
            .remove_event_listener_with_callback(self.event, self.closure.as_ref().unchecked_ref());
    }
}
