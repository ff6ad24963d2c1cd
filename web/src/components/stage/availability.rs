//! "What does it survive?": the availability and ownership tables of the Datacenters view.

use crate::components::widgets::dialog::Dialog;
use crate::hooks::use_page;
use crate::state::{OpenDialog, UiAction};
use ringside_scene::View;
use ringside_scene::text::capital;
use ringside_sim::availability::{Availability, Outage, Scope};
use ringside_sim::import::{assumed_replication, ownership_error};
use yew::prelude::*;

const TITLE: &str = "What does it survive?";

/// The button and its dialog. The tables are computed once, when it opens.
#[function_component]
pub(super) fn Survival() -> Html {
    let page = use_page();
    let is_open = page.ui.dialog == Some(OpenDialog::Survival);
    let content = use_memo(is_open, |is_open| is_open.then(|| page.with_view(tables)));
    let ui = page.ui.dispatcher();
    let closed = Callback::from(move |()| ui.dispatch(UiAction::Close(OpenDialog::Survival)));
    {
        // The dialog ends with its view. Otherwise it would open again when the stage returns to that view.
        let closed = closed.clone();
        use_effect_with((), move |()| move || closed.emit(()));
    }
    let onclick = move |_| page.dispatch(UiAction::Show(OpenDialog::Survival));
    html! {
        <>
            <button type="button" class="survival" aria-haspopup="dialog" {onclick}>{ TITLE }</button>
            if let Some(content) = (*content).clone() {
                <Dialog class="availability" name={TITLE} title={TITLE} {closed}>{ content }</Dialog>
            }
        </>
    }
}

fn tables(view: &View<'_>) -> Html {
    let setup = view.setup();
    let scenario = view.recording.scenario();
    let table = Availability::during(scenario, view.snapshot);
    let caveats = [assumed_replication(scenario), ownership_error(scenario)].into_iter().flatten();
    let degraded = table.is_degraded();
    let scopes = || table.scopes.iter().map(|scope| heading(&capital(scope.name())));
    let levels = table.rows.iter().map(|row| {
        html! { <tr><th scope="row">{ row.title() }</th>{ for row.now.iter().chain(&row.worst).map(outage) }</tr> }
    });
    let nodes = table.ownership.iter().map(|(node, share)| {
        html! {
            <tr>
                <th scope="row">{ setup.name(*node) }</th>
                if table.scopes.contains(&Scope::Rack) { <td>{ setup.zone(*node).unwrap_or("–") }</td> }
                if let Some(datacenter) = setup.centre(*node) { <td>{ datacenter }</td> }
                <td>{ share.marked() }</td>
                if degraded { <td>{ table.state(*node).name() }</td> }
            </tr>
        }
    });
    let caption = if degraded {
        "Keys available now, and after the worst further failure"
    } else {
        "Keys still available after the worst failure"
    };
    html! {
        <div class="availability-tables" role="group" aria-label="Availability and ownership" tabindex="0">
            { for caveats.map(|caveat| html! { <p><b>{ caveat }</b></p> }) }
            <table>
                <caption>{ caption }</caption>
                <thead><tr>{ heading("Level") }if degraded { { heading("Now") } }{ for scopes() }</tr></thead>
                <tbody>{ for levels }</tbody>
            </table>
            <p class="quiet">{ table.assumptions.join(" ") }</p>
            <table>
                <caption>{ "Ownership, counting every replica" }</caption>
                <thead><tr>{ for scopes() }{ heading("Owns") }if degraded { { heading("State") } }</tr></thead>
                <tbody>{ for nodes }</tbody>
            </table>
        </div>
    }
}

fn heading(name: &str) -> Html {
    html! { <th scope="col">{ name }</th> }
}

fn outage(Outage { available, lost, .. }: &Outage) -> Html {
    html! {
        <td>
            if available.fraction() < 1.0 { <strong>{ available.marked() }</strong> } else { { available.marked() } }
            if let Some(lost) = lost { <small class="quiet">{ format!(" without {lost}") }</small> }
        </td>
    }
}
