//! What the chosen cell means: its rule, its search, or its counterexample and the remedy.

use super::table::first_violated;
use super::{Watched, property};
use ringside_report::find::{Counterexample, Row, Status};
use ringside_scene::text::grouped;
use ringside_sim::guarantee::Fault;
use ringside_sim::preset::Store;
use yew::prelude::*;

pub(super) fn card(row: &Row, column: usize, store: Option<Store>, watch: &Callback<Watched>) -> Html {
    let (cell, name) = (&row.cells[column], property(row));
    let (why, runs) = (&cell.why, grouped(cell.runs as usize));
    let not_searched = row.not_searched.as_deref().unwrap_or_default();
    let plain = |title: String, text: String| html! { <><h3>{ title }</h3><p>{ text }</p></> };
    let body = match (cell.result, &row.counterexample) {
        (Status::Violated, Some(found)) => {
            counterexample(found, first_violated(row).unwrap_or(0), store, watch)
        }
        (Status::Guaranteed, _) => plain(
            "Guaranteed".to_owned(),
            format!(
                "This follows from the settings, not from a search: {why}. Members and settings stay as they are."
            ),
        ),
        (Status::NoneFound, _) => plain(
            format!("No violation found in {runs} runs"),
            format!("It is not guaranteed: {why}. {not_searched}"),
        ),
        (Status::NotSearched, _) => {
            plain("Not searched".to_owned(), format!("It is not guaranteed: {why}. {not_searched}"))
        }
        _ => plain("Not searched yet".to_owned(), format!("It is not guaranteed: {why}.")),
    };
    html! {
        <div class="finding" role="group" aria-label="Finding">
            <p class="quiet">{ format!("{name}: {}.", row.property.meaning()) }</p>
            { body }
        </div>
    }
}

fn counterexample(
    found: &Counterexample,
    column: usize,
    store: Option<Store>,
    watch: &Callback<Watched>,
) -> Html {
    let remedy = found.remedy.found();
    let plays = |compares| {
        let (link, remedy) = (found.link.clone(), remedy.map(|remedy| remedy.setting.clone()));
        watch.reform(move |_: MouseEvent| Watched { link: link.clone(), remedy: remedy.clone(), compares })
    };
    let class = Fault::ALL[column].title().to_ascii_lowercase();
    let effect = found.remedy_effect(&format!("with faults up to “{class}”"), store);
    html! {
        <>
            <h3>{ found.title.as_str() }</h3>
            <p>{ found.story.join(" ") }</p>
            if let Some(difference) = found.difference.as_deref() { <p class="explanation">{ difference }</p> }
            <div class="remedy">
                <button type="button" class="primary" onclick={plays(false)}>{ "Watch it" }</button>
                if let Some(remedy) = remedy {
                    <button type="button" onclick={plays(true)}>{ format!("Compare with {}", remedy.setting.replace('"', "").replace('_', " ")) }</button>
                }
                <p>{ effect }if let Some(remedy) = remedy { <b>{ " Cost: " }</b>{ remedy.cost.as_str() } }</p>
            </div>
        </>
    }
}
