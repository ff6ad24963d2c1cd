//! The elements of other components, by their selectors.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

pub(super) fn find(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

/// Gives an element the focus, if the page has it.
pub(super) fn focus(selector: &str) {
    if let Some(element) = find(selector) {
        // Focusing an element on the page never fails.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}
