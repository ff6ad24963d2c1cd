//! A tab list: one tab stop, arrow keys between the tabs.

use crate::components::scrolling::scroll_into_view;
use crate::hooks::use_size;
use crate::paint::{after_a_frame, after_layout};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The name that stands for a list's panel in [`id`].
pub(crate) const PANEL: &str = "panel";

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
    /// What the open tab shows. A [`TabList`] has none.
    #[prop_or_default]
    pub(crate) children: Children,
}

/// A tab list and the panel of its open tab.
#[function_component]
pub(crate) fn Tabs(props: &TabsProps) -> Html {
    let TabsProps { label, names, open, choose, children } = props;
    let open = *open;
    let shown = use_node_ref();
    // Choosing a tab scrolls its panel into view; a tab that opens by itself scrolls nothing.
    let asked = use_mut_ref(|| false);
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
    let choose = {
        let (choose, shown) = (choose.clone(), shown.clone());
        Callback::from(move |to: usize| {
            *asked.borrow_mut() = to != open;
            if to == open {
                scroll_into_view(&shown);
            }
            choose.emit(to);
        })
    };
    html! {
        <>
            <TabList label={*label} names={names.clone()} {open} {choose}/>
            <div class="tab-panel" id={id(label, PANEL)} role="tabpanel" aria-labelledby={id(label, names[open])} tabindex="0" ref={shown}>
                { children.clone() }
            </div>
        </>
    }
}

/// The id of a tab of the list with this `label`, or of its [`PANEL`].
pub(crate) fn id(label: &str, name: &str) -> String {
    format!("{label}-{name}").to_ascii_lowercase().replace(' ', "-")
}

/// The tabs alone, for a panel that is elsewhere in the document.
#[function_component]
pub(crate) fn TabList(props: &TabsProps) -> Html {
    let TabsProps { label, names, open, choose, .. } = props;
    let open = *open;
    let count = names.len();
    let list = use_node_ref();
    {
        // A button that appears beside the list makes it narrower, which could cut the open tab.
        let (width, list) = (use_size(&list).width, list.clone());
        use_effect_with((open, width), move |_| after_layout(move || centre(&list, open)));
    }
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
            <button key={*name} type="button" role="tab" id={id(label, name)} aria-controls={id(label, PANEL)}
                aria-selected={(at == open).to_string()} tabindex={if at == open { "0" } else { "-1" }} {onclick}>
                { name }
            </button>
        }
    });
    html! { <div class="tabs" role="tablist" aria-label={*label} ref={list} {onkeydown}>{ for tabs }</div> }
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
