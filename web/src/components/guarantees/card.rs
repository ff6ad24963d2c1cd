//! What the chosen cell means: its rule, its search, or its counterexample and the remedy.

use super::table::first_violated;
use super::{Watched, count, list, property, word};
use ringside_report::find::effect;
use ringside_sim::Claim;
use ringside_sim::explore::find::Fault;
use serde_json::Value as Json;
use yew::prelude::*;

pub(super) fn meaning(row: &Json) -> &'static str {
    Claim::ALL.into_iter().find(|claim| row["property"] == claim.name()).map_or("", Claim::meaning)
}

pub(super) fn card(row: &Json, column: usize, watch: &Callback<Watched>) -> Html {
    let (cell, name) = (&row["cells"][column], property(row));
    let (why, runs) = (word(&cell["why"]), count(&cell["runs"]));
    let plain = |title: String, text: String| html! { <><h3>{ title }</h3><p>{ text }</p></> };
    let body = match word(&cell["result"]) {
        "counterexample" => counterexample(&row["counterexample"], first_violated(row).unwrap_or(0), watch),
        "guaranteed" => plain(
            "Guaranteed".to_owned(),
            format!(
                "This follows from the settings, not from a search: {why}. Members and settings stay as they are."
            ),
        ),
        "none-found" => plain(
            format!("No violation found in {runs} runs"),
            format!("It is not guaranteed: {why}. {}", word(&row["not_searched"])),
        ),
        "not-searched" => plain(
            "Not searched".to_owned(),
            format!("It is not guaranteed: {why}. {}", word(&row["not_searched"])),
        ),
        _ => plain("Not searched yet".to_owned(), format!("It is not guaranteed: {why}.")),
    };
    html! {
        <div class="finding" role="group" aria-label="Finding">
            <p class="quiet">{ format!("{name}: {}.", meaning(row)) }</p>
            { body }
        </div>
    }
}

fn counterexample(found: &Json, column: usize, watch: &Callback<Watched>) -> Html {
    let remedy = &found["remedy"];
    let plays = |compares| {
        let (link, remedy) = (word(&found["link"]).to_owned(), remedy["setting"].as_str().map(str::to_owned));
        watch.reform(move |_: MouseEvent| Watched { link: link.clone(), remedy: remedy.clone(), compares })
    };
    let class = Fault::ALL[column].title().to_lowercase();
    let effect = match found.get("remedy") {
        Some(remedy) => effect(remedy, &format!("with faults up to “{class}”")),
        None => "The search for a remedy comes last.".to_owned(),
    };
    html! {
        <>
            <h3>{ word(&found["title"]) }</h3>
            <p>{ list(&found["story"]).iter().map(word).collect::<Vec<_>>().join(" ") }</p>
            if let Some(difference) = found["difference"].as_str() { <p class="explanation">{ difference }</p> }
            <div class="remedy">
                <button type="button" class="primary" onclick={plays(false)}>{ "Watch it" }</button>
                if !remedy.is_null() {
                    <button type="button" onclick={plays(true)}>{ format!("Compare with {}", word(&remedy["setting"]).replace('"', "").replace('_', " ")) }</button>
                }
                <p>{ effect }if let Some(cost) = remedy["cost"].as_str() { <b>{ " Cost: " }</b>{ cost } }</p>
            </div>
        </>
    }
}
