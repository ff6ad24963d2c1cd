//! The *Why?* button, and its list of causes from the first one to the outcome.

use crate::hooks::use_page;
use ringside_core::RequestId;
use ringside_scene::{View, why};
use ringside_sim::Claim;
use ringside_sim::warnings::{compared_store, differences};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The thing whose causes are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Of {
    /// The event that just happened.
    Event,
    /// The answer to a request.
    Answer(RequestId),
    /// A violated property.
    Property(Claim),
    /// Results that Cassandra or Riak would not have.
    Differences,
}

impl Of {
    /// The list's id, for `aria-controls`, and its accessible name. For `Differences`, the caller appends the store's name.
    const fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Event => ("why-event", "Why this happened"),
            Self::Answer(_) => ("why-answer", "Why this answer"),
            Self::Property(_) => ("why-property", "Why this property is violated"),
            Self::Differences => ("why-differences", "Differences from"),
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct WhyProps {
    pub(crate) of: Of,
}

/// The *Why?* button and the list of causes that it toggles. Esc also closes the list.
#[function_component]
pub(crate) fn Why(props: &WhyProps) -> Html {
    let page = use_page();
    let open = use_state_eq(|| false);
    let button = use_node_ref();
    let (id, name) = props.of.names();
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let onkeydown = {
        let (open, button) = (open.clone(), button.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && *open {
                open.set(false);
                event.stop_propagation();
                if let Some(button) = button.cast::<HtmlElement>() {
                    // Focusing an element on the page never fails.
                    let _ = button.focus();
                }
            }
        })
    };
    let told = if *open { causes(&page, props.of) } else { Vec::new() };
    let (class, label, name) = if props.of == Of::Differences {
        let store = compared_store(page.session().recording().setup());
        ("why differences", format!("Differs from {store}"), format!("{name} {store}"))
    } else {
        ("why", "Why?".to_owned(), name.to_owned())
    };
    html! {
        <div class={classes!(class, open.then_some("open"))} {onkeydown}>
            <button ref={button} type="button" aria-expanded={open.to_string()}
                aria-controls={open.then_some(id)} onclick={toggle}>{ label }</button>
            if *open {
                <ol {id} aria-label={name} tabindex="0">
                    { for told.into_iter().map(|said| html! { <li>{ said }</li> }) }
                </ol>
            }
        </div>
    }
}

fn causes(page: &crate::hooks::Page, of: Of) -> Vec<String> {
    page.with_view(|view| match of {
        Of::Event => {
            why::event(&View { position: page.with_scene(|scene| scene.beat().position()), ..*view })
        }
        Of::Answer(request) => view.trace().op(request).map(|op| why::answer(view, op)).unwrap_or_default(),
        Of::Differences => differences(view.recording, view.snapshot),
        Of::Property(claim) => {
            let session = page.session();
            let (judged, _) = session.judgements();
            let judgement = judged.iter().find(|judgement| judgement.claim == claim);
            judgement.map(|judgement| why::property(view, judgement)).unwrap_or_default()
        }
    })
}
