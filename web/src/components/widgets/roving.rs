//! Lists of buttons that are one tab stop.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Left and right go from button to button, up and down from row to row: rows begin at the buttons with `data-row`. In a
/// list with `data-columns`, all rows have this many buttons, and up and down stay in the column.
pub(crate) fn rove(list: &NodeRef, event: &KeyboardEvent) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    let buttons = list.get_elements_by_tag_name("button");
    let focused = web_sys::window().and_then(|window| window.document()?.active_element());
    let here = (0..buttons.length()).find(|at| buttons.item(*at) == focused);
    let is_row = |at: &u32| buttons.item(*at).is_some_and(|button| button.has_attribute("data-row"));
    let (before, after) = (0..here.unwrap_or(0), here.map_or(0, |here| here + 1)..buttons.length());
    let columns = list.get_attribute("data-columns").and_then(|columns| columns.parse::<u32>().ok());
    let to = match event.key().as_str() {
        "ArrowRight" => after.clone().next(),
        "ArrowDown" if columns.is_some() => here.zip(columns).map(|(here, columns)| here + columns),
        "ArrowUp" if columns.is_some() => {
            here.zip(columns).and_then(|(here, columns)| here.checked_sub(columns))
        }
        "ArrowLeft" => before.clone().next_back(),
        "ArrowDown" => after.clone().find(is_row).or_else(|| after.clone().last()),
        "ArrowUp" => before.clone().rev().find(is_row),
        "Home" => Some(0),
        "End" => buttons.length().checked_sub(1),
        _ => return,
    };
    event.prevent_default();
    focus(to.and_then(|to| buttons.item(to)));
}

fn focus(button: Option<Element>) {
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        // Focusing an element on the page never fails.
        let _ = button.focus();
    }
}
