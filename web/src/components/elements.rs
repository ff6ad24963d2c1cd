//! The elements of other components, by their selectors.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

pub(super) fn find(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

pub(super) fn find_all(selector: &str) -> Vec<Element> {
    let found = web_sys::window().and_then(|window| window.document()?.query_selector_all(selector).ok());
    found
        .iter()
        .flat_map(|list| (0..list.length()).filter_map(|at| list.item(at)))
        .map(JsCast::unchecked_into)
        .collect()
}

/// Gives an element the focus, if the page has it.
pub(super) fn focus(selector: &str) {
    if let Some(element) = find(selector) {
        // Focusing an element on the page never fails.
        let _ = element.unchecked_into::<HtmlElement>().focus();
    }
}
