//! The properties, each with its verdict. Until the run is over, a property is either violated or "not violated so far".

use crate::components::stage::why::{Of, Why};
use crate::hooks::use_page;
use ringside_scene::text;
use ringside_sim::guarantee::Guarantee;
use ringside_sim::{Claim, Judgement, Verdict};
use yew::prelude::*;

#[function_component]
pub(crate) fn Properties() -> Html {
    let page = use_page();
    let handle = page.handle.clone();
    let session = page.session();
    let (judged, over) = session.judgements();
    let snapshot = session.snapshot();
    let settings = session.recording().settings(&snapshot);
    let property = |claim| {
        property(&settings.guarantee(claim), judged.iter().find(|judgement| judgement.claim == claim), over)
    };
    html! {
        <div class="properties" aria-busy={(!session.is_judged()).then_some("true")}>
            <h2>{ if page.compares() { "Properties of the left side" } else { "Properties so far" } }</h2>
            if let Some(why) = session.unjudged() {
                <p>{ "The properties cannot be checked: " }{ why.to_owned() }{ ". Everything else still works." }</p>
                <div class="buttons">
                    <button type="button" onclick={move |_| handle.check_again()}>{ "Retry" }</button>
                </div>
            }
            <ul>{ for Claim::ALL.into_iter().map(property) }</ul>
        </div>
    }
}

fn property(guarantee: &Guarantee, judgement: Option<&Judgement>, over: bool) -> Html {
    let claim = guarantee.property();
    let words = text::property(claim);
    let (verdict, alarm) = match judgement.map(|judgement| judgement.verdict) {
        Some(verdict @ Verdict::Broken) => (verdict.word(), true),
        Some(verdict) if over => (verdict.word(), false),
        Some(Verdict::Holds | Verdict::NotApplicable) | None => ("not violated so far", false),
    };
    let why = judgement.map_or("Not checked yet.", |judgement| &judgement.why);
    html! {
        <li key={claim.name()}>
            <details>
                <summary>
                    <span>{ words }</span>
                    <span class={classes!("verdict", alarm.then_some("alarm"))}>{ verdict }</span>
                </summary>
                <p>{ why }</p>
                if alarm { <Why of={Of::Property(claim)}/> }
                // Omitted for a violated property, whose explanation already says whether the settings guarantee it.
                if !alarm { <p class="quiet">{ format!("With these settings, it is {guarantee}.") }</p> }
            </details>
        </li>
    }
}
