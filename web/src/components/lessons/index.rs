//! The index of lessons: the essential lessons with thumbnails, the challenges and the recap, then the other lessons by subject.

use super::store;
use crate::components::dialogs::help::GlossaryLink;
use crate::components::opening;
use crate::scenarios::{self, CHALLENGES, DEEPER, ESSENTIALS};
use crate::state::progress::{Progress, Reached};
use crate::state::{Depth, Screen};
use yew::prelude::*;

#[function_component]
pub(crate) fn Index() -> Html {
    let (progress, update) = (store::load(), use_force_update());
    let on_change = update.clone();
    use_effect_with((), move |()| {
        let listener = store::on_change(move || on_change.force_update());
        move || drop(listener)
    });
    let reset = Callback::from(move |_: MouseEvent| {
        store::reset();
        update.force_update();
    });
    let done = ESSENTIALS.iter().filter(|name| progress.of(name) == Some(Reached::Done)).count();
    let summary = match done {
        0 => "Twelve lessons, about 30 minutes: what a design interview or a first course asks.".to_owned(),
        done => format!("{done} of {} done.", ESSENTIALS.len()),
    };
    let (href, onward) = match progress.next() {
        Some(name) => {
            let word = if progress.is_empty() { "Start" } else { "Continue" };
            (link(name, &progress), format!("{word}: {}", scenarios::title(name)))
        }
        None => (Screen::Recap.fragment().to_owned(), "Read the recap".to_owned()),
    };
    let challenge = |name| {
        let class = (progress.next() == Some(name)).then_some("next");
        html! { <li><a {class} href={link(name, &progress)}><b>{ scenarios::title(name) }</b>{ " " }{ state(name, &progress) }</a></li> }
    };
    let group = |(subject, names): (&'static str, &[&'static str])| {
        let entry = |name: &&'static str| {
            let title = scenarios::title(name).trim_start_matches("Puzzle: ");
            html! { <li><a href={link(name, &progress)}>{ ringside_scene::text::capital(title) }{ " " }{ state(name, &progress) }</a></li> }
        };
        html! { <div><h3>{ subject }</h3><ul>{ for names.iter().map(entry) }</ul></div> }
    };
    html! {
        <main class="course" aria-label="Lessons">
            <div class="course-head">
                <h2>{ "The essentials" }</h2>
                <p class="quiet">{ summary }</p>
                <a class="primary" {href}>{ onward }</a>
            </div>
            <ol class="essentials" aria-label="Essentials">{ for ESSENTIALS.map(|name| card(name, &progress)) }</ol>
            <h2>{ "Design challenges" }</h2>
            <p class="quiet">{ "Given these requirements, which settings, and at what cost?" }</p>
            <ol class="essentials challenges" aria-label="Design challenges">{ for CHALLENGES.map(challenge) }</ol>
            <p class="to-recap"><a href={Screen::Recap.fragment()}>{ "Recap" }</a>{ ": the whole design on two sheets, to read or print. The " }<GlossaryLink/>{ " has all terms." }</p>
            <h2>{ "Going deeper" }</h2>
            <div class="deeper">{ for DEEPER.map(group) }</div>
            if !progress.is_empty() {
                <p class="quiet">
                    { if store::is_stored() { "Your progress is kept in this browser. " } else { "This browser does not let the page store your progress, so a reload forgets it. " } }
                    <button type="button" class="link" onclick={reset}>{ "Reset progress" }</button>
                </p>
            }
        </main>
    }
}

fn card(name: &'static str, progress: &Progress) -> Html {
    let class = (progress.next() == Some(name)).then_some("next");
    html! {
        <li>
            <a {class} href={link(name, progress)}>
                <img src={format!("figures/cards/{name}.svg")} alt="" width="160" height="112"/>
                <span><b>{ scenarios::title(name) }</b>{ " " }{ state(name, progress) }</span>
            </a>
        </li>
    }
}

/// The fragment that opens a lesson where the visitor left it.
fn link(name: &str, progress: &Progress) -> String {
    let lesson = opening::link(name, Depth::Story);
    match progress.of(name) {
        Some(Reached::Step(step)) if !CHALLENGES.contains(&name) => format!("{lesson}&stop={step}"),
        Some(_) | None => lesson,
    }
}

fn state(name: &str, progress: &Progress) -> Html {
    let stops = scenarios::stops(name);
    let text = match progress.of(name) {
        Some(Reached::Done) => "✓ done".to_owned(),
        Some(Reached::Step(_)) if CHALLENGES.contains(&name) => "begun".to_owned(),
        Some(Reached::Step(step)) => format!("step {} of {stops}", step.min(stops)),
        None if ESSENTIALS.contains(&name) => format!("{stops} steps"),
        None => return Html::default(),
    };
    html! { <small>{ text }</small> }
}
