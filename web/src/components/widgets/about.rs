//! The description of a scenario: paragraphs with inline Markdown.

use super::markdown::authored;
use crate::hooks::{Page, use_page};
use ringside_sim::import::current_about;
use yew::prelude::*;

#[function_component]
pub(crate) fn About() -> Html {
    let page = use_page();
    let session = page.session();
    paragraphs(&page, &current_about(session.recording().scenario()))
}

pub(crate) fn paragraphs(page: &Page, text: &str) -> Html {
    text.split("\n\n").map(|text| paragraph(page, text)).collect()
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

fn paragraph(page: &Page, text: &str) -> Html {
    if text.trim().is_empty() {
        return Html::default();
    }
    html! { <p>{ authored(page, text.trim()) }</p> }
}
