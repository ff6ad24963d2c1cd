//! Keys that work wherever the focus is.

use super::listening::Listening;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, KeyboardEvent};
use yew::prelude::*;

/// Calls `pressed(of, key)` for each key press without modifiers anywhere in the window, while the component is mounted.
/// If it returns true, the default action is prevented. Keys in a `<textarea>` are ignored, since there they move the caret, and so
/// is a key that a control has used.
#[hook]
pub(crate) fn use_window_keys<T: Copy + PartialEq + 'static>(
    of: T,
    pressed: impl Fn(T, &str) -> bool + 'static,
) {
    use_effect_with(of, move |of| {
        let of = *of;
        let listening = listen(move |key| pressed(of, key));
        move || drop(listening)
    });
}

fn listen(pressed: impl Fn(&str) -> bool + 'static) -> Option<Listening<KeyboardEvent>> {
    let closure = Closure::new(move |event: KeyboardEvent| {
        let modified = event.ctrl_key() || event.meta_key() || event.alt_key() || event.shift_key();
        let target: Option<Element> = event.target_dyn_into();
        let writes = target.is_some_and(|target| target.tag_name() == "TEXTAREA");
        if !modified && !writes && !event.default_prevented() && pressed(&event.key()) {
            event.prevent_default();
        }
    });
    Listening::to(web_sys::window()?.into(), "keydown", closure)
}
