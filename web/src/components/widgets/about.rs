//! The description of a scenario: paragraphs with inline Markdown.

use super::markdown::markdown;
use crate::hooks::use_page;
use yew::prelude::*;

#[function_component]
pub(crate) fn About() -> Html {
    let page = use_page();
    let session = page.session();
    paragraphs(&session.recording().scenario().about)
}

pub(crate) fn paragraphs(text: &str) -> Html {
    text.split("\n\n").map(paragraph).collect()
}

/// The description, folded away, once there is a request for the inspector to show.
#[function_component]
pub(crate) fn FoldedAbout() -> Html {
    let page = use_page();
    let session = page.session();
    if session.recording().scenario().about.is_empty() || page.with_view(|view| view.op().is_none()) {
        return Html::default();
    }
    html! {
        <details class="about">
            <summary>{ "About this scenario" }</summary>
            <About/>
        </details>
    }
}

fn paragraph(text: &str) -> Html {
    if text.trim().is_empty() {
        return Html::default();
    }
    html! { <p>{ markdown(text.trim()) }</p> }
}
