//! The panel of a design challenge: its requirements, the reader's settings, and the button to the next challenge.

use super::offer::Because;
use super::store;
use crate::components::layout::{Width, use_width};
use crate::components::widgets::about::paragraphs;
use crate::components::widgets::design;
use crate::components::widgets::markdown::authored;
use crate::components::{opening, scrolling};
use crate::hooks::{Page, use_page};
use crate::scenarios::CHALLENGES;
use crate::state::progress::Reached;
use crate::state::{Depth, Screen};
use ringside_player::{Action, ChallengeState, Intent};
use ringside_scene::Requirement;
use ringside_scene::markdown::plain;
use yew::prelude::*;

#[function_component]
pub(crate) fn Challenge() -> Html {
    let page = use_page();
    let width = use_width();
    let session = page.session();
    let (state, scenario) = (session.challenge(), session.opened());
    let number = CHALLENGES.iter().position(|name| session.name() == Some(name));
    use_progress(number, state.as_ref());
    let Some(ChallengeState { requirements, controls, verdict, is_done, .. }) = state else {
        return Html::default();
    };
    let place = number.map(|at| format!(" {} of {}", at + 1, CHALLENGES.len())).unwrap_or_default();
    let choose = does(&page, |(tunable, value)| Action::Tune(tunable, value).into());
    // Reasons change their length with the settings, and must not move a slider. So a narrow window has the settings above the
    // requirements, and a wide one at the foot of their column.
    let settings = html! {
        <div class="design" role="group" aria-label="Your settings">
            <h3 aria-hidden="true">{ "Your settings" }</h3>
            { design::controls(&controls, &choose) }
        </div>
    };
    html! {
        <section class="challenge" aria-label="Challenge">
            <div class="challenge-body" role="group" aria-label="The task" tabindex="0" key={scenario.title.clone()}>
                <div class="challenge-told">
                    <p class="quiet">{ "Design challenge" }{ place }</p>
                    if !scenario.title.is_empty() { <h2>{ authored(&page, &scenario.title) }</h2> }
                    { paragraphs(&page, &scenario.about) }
                </div>
                if width == Width::Narrow { { settings.clone() } }
                <ul class="requirements" aria-label="Requirements">
                    { for requirements.iter().enumerate().map(|(index, one)| requirement(&page, index, one)) }
                </ul>
                if let Some([lead, because]) = verdict {
                    <Because key={lead} verdict={lead.to_owned()} because={because.to_owned()}/>
                }
            </div>
            if width != Width::Narrow { { settings } }
            <div class="challenge-ways">
                if !is_done {
                    <button type="button" onclick={does(&page, |_| Intent::Impossible)}>{ "It cannot be done" }</button>
                    <button type="button" onclick={does(&page, |_| Action::ShowSolution.into())}>{ "Show a solution" }</button>
                } else if let Some(number) = number {
                    { onward(number) }
                }
            </div>
        </section>
    }
}

/// Notes the reader's progress in the course's challenge with this index. It is done once the reader has solved it: neither a solution
/// that was shown counts, nor one with which it has opened.
#[hook]
fn use_progress(number: Option<usize>, state: Option<&ChallengeState<'_>>) {
    let is_done = state.is_some_and(|state| state.is_done);
    let has_given_up = state.is_some_and(|state| state.has_given_up);
    let last = use_mut_ref(|| None);
    use_effect_with((number, is_done), move |&(number, is_done)| {
        let was_open = last.replace(Some((number, is_done))) == Some((number, false));
        let is_solved = is_done && was_open && !has_given_up;
        if let Some(number) = number {
            store::note(CHALLENGES[number], if is_solved { Reached::Done } else { Reached::Step(1) });
        }
    });
}

/// A callback that clears the selection and sends an intent for the challenge. A refusal is shown as a warning.
fn does<E: 'static>(page: &Page, intent: impl Fn(E) -> Intent + 'static) -> Callback<E> {
    let page = page.clone();
    Callback::from(move |event| page.switch_run(intent(event)))
}

fn requirement(page: &Page, index: usize, requirement: &Requirement) -> Html {
    let (class, sign, word) =
        if requirement.is_met { ("met", "✓", "met") } else { ("unmet", "✕", "not met") };
    let watch = does(page, move |()| Intent::Watch(index)).reform(|_| scrolling::show_picture());
    html! {
        <li {class}>
            <span class="sign" aria-hidden="true">{ sign }</span>
            <b data-spoken="">{ authored(page, &requirement.text) }<span class="off-screen">{ ": " }{ word }{ ". " }</span></b>
            <span class="quiet">
                { &requirement.why }{ " " }
                if requirement.can_be_watched {
                    <button type="button" class="link" aria-description={plain(&requirement.text)} onclick={watch}>{ "Watch" }</button>
                }
            </span>
        </li>
    }
}

/// The button that leads to the next challenge, or from the last to the recap.
fn onward(number: usize) -> Html {
    let next = CHALLENGES.get(number + 1);
    let onclick =
        move |_| next.map_or_else(|| opening::show(Screen::Recap), |name| opening::go_to(name, Depth::Story));
    html! { <button type="button" class="primary" data-leads-on="" {onclick}>{ if next.is_some() { "Next challenge" } else { "Recap" } }</button> }
}
