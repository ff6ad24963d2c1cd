//! A tab list: one tab stop, arrow keys between the tabs.

use crate::hooks::use_size;
use crate::paint::{after_a_frame, after_layout};
use std::rc::Rc;
use web_sys::{HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

/// A tab list and the panel of its open tab.
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct TabsProps {
    /// The list's accessible name; in lower case it is the prefix of its parts' ids.
    pub(crate) label: &'static str,
    /// The tabs' names.
    pub(crate) names: Vec<&'static str>,
    /// The number of the open tab.
    pub(crate) open: usize,
    /// Called with the number of a tab that is to be opened.
    pub(crate) choose: Callback<usize>,
    /// Whether the panel takes the focus. It need not if its content does.
    #[prop_or(true)]
    pub(crate) focusable: bool,
    /// What the open tab shows.
    pub(crate) children: Children,
}

/// Scrolls a panel into view, as little as that takes.
pub(crate) fn scroll_into_view(panel: &NodeRef) {
    if let Some(panel) = panel.cast::<HtmlElement>() {
        let options = ScrollIntoViewOptions::new();
        options.set_block(ScrollLogicalPosition::Nearest);
        panel.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

#[function_component]
pub(crate) fn Tabs(props: &TabsProps) -> Html {
    let TabsProps { label, names, open, choose, focusable, children } = props;
    let (open, count) = (*open, names.len());
    let (list, shown) = (use_node_ref(), use_node_ref());
    // Choosing a tab scrolls its panel into view; a tab that opens by itself scrolls nothing.
    let asked = use_mut_ref(|| false);
    {
        // A button that appears beside the list makes it narrower, which could cut the open tab.
        let (width, list) = (use_size(&list).width, list.clone());
        use_effect_with((open, width), move |_| after_layout(move || centre(&list, open)));
    }
    {
        let (asked, shown) = (Rc::clone(&asked), shown.clone());
        use_effect_with(open, move |_| {
            if asked.replace(false) {
                scroll_into_view(&shown);
                // Drawings get their height only after measuring their container, so scroll again two frames later.
                after_a_frame(move || after_a_frame(move || scroll_into_view(&shown)));
            }
        });
    }
    let choose = &{
        let (choose, shown) = (choose.clone(), shown.clone());
        Callback::from(move |to: usize| {
            *asked.borrow_mut() = to != open;
            if to == open {
                scroll_into_view(&shown);
            }
            choose.emit(to);
        })
    };
    let prefix = label.to_ascii_lowercase();
    let id = |at: usize| format!("{prefix}-{}", names[at].to_ascii_lowercase().replace(' ', "-"));
    let panel = format!("{prefix}-panel");
    let onkeydown = {
        let (choose, list) = (choose.clone(), list.clone());
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowRight" => (open + 1) % count,
                "ArrowLeft" => (open + count - 1) % count,
                "Home" => 0,
                "End" => count - 1,
                _ => return,
            };
            event.prevent_default();
            choose.emit(to);
            let tabs = list.cast::<HtmlElement>().map(|list| list.children());
            let tab = tabs.and_then(|tabs| tabs.item(u32::try_from(to).unwrap_or(0)));
            if let Some(tab) = tab.and_then(|tab| wasm_bindgen::JsCast::dyn_into::<HtmlElement>(tab).ok()) {
                // Focusing an element on the page never fails.
                let _ = tab.focus();
            }
        })
    };
    let tabs = names.iter().enumerate().map(|(at, name)| {
        let choose = choose.clone();
        let onclick = Callback::from(move |_: MouseEvent| choose.emit(at));
        html! {
            <button key={*name} type="button" role="tab" id={id(at)} aria-controls={panel.clone()}
                aria-selected={(at == open).to_string()} tabindex={if at == open { "0" } else { "-1" }} {onclick}>
                { name }
            </button>
        }
    });
    html! {
        <>
            <div class="tabs" role="tablist" aria-label={*label} ref={list} {onkeydown}>{ for tabs }</div>
            <div class="tab-panel" id={panel.clone()} role="tabpanel" aria-labelledby={id(open)}
                tabindex={focusable.then_some("0")} ref={shown}>
                { children.clone() }
            </div>
        </>
    }
}

/// Scrolls an overflowing tab list so that the open tab is in the middle.
fn centre(list: &NodeRef, open: usize) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    if let Some(tab) =
        list.children().item(open as u32).map(wasm_bindgen::JsCast::unchecked_into::<HtmlElement>)
    {
        list.set_scroll_left(tab.offset_left() - (list.client_width() - tab.offset_width()) / 2);
    }
}
