//! New nodes: they join, or replace a dead one.

use super::request::field;
use crate::hooks::use_page;
use ringside_core::NodeId;
use ringside_player::Action;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The form that lets a new node join, under a name of the visitor's choice.
#[function_component]
pub(crate) fn Join() -> Html {
    let page = use_page();
    let typed = use_state_eq(|| None::<String>);
    let refused = use_state_eq(|| None::<String>);
    let generation = page.session().generation();
    let usual = use_memo(generation, |_| page.session().next_name());
    let name = (*typed).clone().unwrap_or_else(|| (*usual).clone());
    let oninput = {
        let typed = typed.clone();
        Callback::from(move |event: InputEvent| {
            typed.set(Some(event.target_unchecked_into::<HtmlInputElement>().value()));
        })
    };
    let onsubmit = {
        let (page, typed, refused, name) = (page.clone(), typed, refused.clone(), name.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let (typed, refused, name) = (typed.clone(), refused.clone(), name.clone());
            page.handle.send_then(
                Action::Join(name.trim().to_owned(), None).into(),
                Box::new(move |result| match result {
                    Ok(()) => {
                        typed.set(None);
                        refused.set(None);
                    }
                    Err(refusal) => refused.set(Some(refusal.to_string())),
                }),
            );
        })
    };
    html! {
        <form class="join" aria-label="New node" {onsubmit}>
            { field("New node", "new-node", name, (*refused).clone(), oninput) }
            <button type="submit">{ "Join" }</button>
        </form>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ReplaceProps {
    /// The node that is dead.
    pub(crate) dead: NodeId,
}

/// The button that replaces the selected node, which is down, by a new one.
#[function_component]
pub(crate) fn Replace(props: &ReplaceProps) -> Html {
    let page = use_page();
    let (dead, name) = (props.dead, page.session().next_name());
    let verb = format!("Replace with {name}");
    let onclick = page.on(Action::Join(name, Some(dead)));
    html! { <button type="button" {onclick}>{ verb }</button> }
}
