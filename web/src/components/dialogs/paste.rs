//! The dialog that turns the output of `nodetool status` into a running cluster.

use crate::components::opening;
use crate::components::widgets::dialog::Dialog;
use crate::hooks::{Page, STILL, media, use_page};
use crate::state::{OpenDialog, UiAction};
use ringside_player::{Intent, Seek};
use ringside_scene::StageView;
use ringside_sim::import::Import;
use ringside_sim::{ScenarioError, ScenarioFile};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

const EXAMPLE: &str = include_str!("../../../../docs/nodetool-status.txt");

/// Up to this many nodes, the run is simulated at once to reach its put. A larger cluster plays from the start.
const SIMULATED_AHEAD: usize = 100;

/// The dialog, on the page only while it is open.
#[function_component]
pub(crate) fn Paste() -> Html {
    let page = use_page();
    let (text, area) = (use_state_eq(String::new), use_node_ref());
    // An empty field is a mistake only once it has been run.
    let was_run = use_state_eq(|| false);
    let read = use_memo(((*text).clone(), *was_run), |(text, was_run)| {
        (*was_run || !text.trim().is_empty()).then(|| Import::read(text.as_bytes(), None))
    });
    {
        let area = area.clone();
        use_effect_with((), move |()| focus(&area));
    }
    let set_text = {
        let text = text.setter();
        Callback::from(move |typed: String| text.set(typed))
    };
    let oninput =
        set_text.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let closed = {
        let page = page.clone();
        Callback::from(move |()| page.dispatch(UiAction::Close(OpenDialog::Paste)))
    };
    let run = {
        let (area, closed) = (area.clone(), closed.clone());
        Callback::from(move |_: MouseEvent| {
            // Read the field itself: it may have changed since the last render.
            let text = area.cast::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default();
            was_run.set(true);
            // An error is shown below the field.
            let Ok(import) = Import::read(text.as_bytes(), None) else {
                return focus(&area);
            };
            closed.emit(());
            open(&page, import.file);
        })
    };
    html! {
        <Dialog class="paste" name="Paste a cluster" title="Paste a cluster" {closed}>
            <p class="quiet">
                { "Paste the output of nodetool status from Cassandra or ScyllaDB. Add a CREATE KEYSPACE statement for your replication factors. Nothing leaves your browser." }
            </p>
            <textarea ref={area} class="editor-text" aria-label="Output of nodetool status" spellcheck="false" wrap="off"
                aria-invalid={matches!(*read, Some(Err(_))).then_some("true")} value={(*text).clone()} {oninput}/>
            <div role="alert">{ for (*read).as_ref().map(outcome) }</div>
            <div class="buttons">
                <button type="button" class="primary" onclick={run}>{ "Run this cluster" }</button>
                <button type="button" onclick={set_text.reform(|_| EXAMPLE.to_owned())}>{ "Use an example" }</button>
            </div>
        </Dialog>
    }
}

fn focus(area: &NodeRef) {
    if let Some(area) = area.cast::<HtmlElement>() {
        // Focusing an element on the page never fails.
        let _ = area.focus();
    }
}

fn outcome(read: &Result<Import, ScenarioError>) -> Html {
    let list = |heading: &str, sentences: &[String]| {
        html! { <><h3>{ heading }</h3><ul>{ for sentences.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul></> }
    };
    match read {
        Ok(import) => {
            let warnings =
                import.warnings.iter().map(|it| html! { <p class="said warning">{ it }</p> }).collect();
            [warnings, list("Found", &import.summary), list("Assumed", &import.assumptions)]
                .into_iter()
                .collect()
        }
        Err(ScenarioError { place, message }) => {
            let line = place.map(|(line, _)| format!("Line {line}: ")).unwrap_or_default();
            html! { <p class="said warning">{ line + message }</p> }
        }
    }
}

/// Opens an imported cluster in the Datacenters view, and plays its put.
pub(crate) fn open(page: &Page, scenario: ScenarioFile) {
    let is_small = scenario.setup().names.len() <= SIMULATED_AHEAD;
    opening::open_file(page, scenario);
    page.send(Intent::View(Some(StageView::DATACENTERS)));
    if is_small {
        page.send(Seek::LastStep);
    }
    // Play past the put's outcome, until remote replicas have the value too.
    page.send(if media(STILL) { Seek::TowardsEnd } else { Seek::Play });
    crate::components::scrolling::show_picture();
}
