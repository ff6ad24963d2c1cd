//! Panels that are updated in turns while the clock runs: all in one frame would take longer than the frame.

use crate::hooks::{Page, use_page};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct StaggeredProps {
    /// The turn in which the children are updated; less than [`crate::handle::TURNS`].
    pub(crate) turn: usize,
    pub(crate) children: Html,
}

/// Passes a new session revision to its children only in their turn. Every other change of the page context reaches them at once.
#[function_component]
pub(crate) fn Staggered(props: &StaggeredProps) -> Html {
    let page = use_page();
    let heard = use_mut_ref(|| page.clone());
    let mut heard = heard.borrow_mut();
    let same = Page { revisions: heard.revisions, ..page.clone() } == *heard;
    if !same || page.revisions[props.turn] != heard.revisions[props.turn] {
        *heard = page;
    }
    html! { <ContextProvider<Page> context={heard.clone()}>{ props.children.clone() }</ContextProvider<Page>> }
}
