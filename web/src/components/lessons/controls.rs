//! The controls that the task of a lesson's step needs, and no others.

use crate::components::widgets::controls::Slider;
use crate::components::workbench::levels;
use crate::components::workbench::mechanisms;
use crate::hooks::{Page, use_page};
use crate::state::UiAction;
use ringside_core::Span;
use ringside_player::{LessonStep, Quorum, Session};
use ringside_sim::lesson::{Deed, Way};
use ringside_sim::{Act, ConfigChange};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TaskControlsProps {
    /// The number of the lesson's stop.
    pub(crate) number: usize,
    /// What is to be done.
    pub(crate) way: Way,
}

#[function_component]
pub(crate) fn TaskControls(props: &TaskControlsProps) -> Html {
    let page = use_page();
    let acts: Vec<&Act> = match &props.way {
        Way::Deeds(deeds) => deeds.iter().map(|deed| &deed.act).collect(),
        Way::Vnodes(_) => return html! { <div class="by-hand">{ vnodes(&page, props.number) }</div> },
        Way::Select(_) => return Html::default(),
    };
    let control =
        |act: &&Act| if let Act::Set(change) = act { setting(&page, change) } else { button(&page, act) };
    let distinct = acts.iter().enumerate().filter(|(at, act)| !acts[..*at].contains(act)).map(|(_, act)| act);
    html! { <div class="by-hand" role="group" aria-label="Controls for this task">{ for distinct.map(control) }</div> }
}

/// The button that performs one action of the task.
fn button(page: &Page, act: &Act) -> Html {
    let label = page.session().task_button(act);
    let deed = Deed { plus: Span::ZERO, act: act.clone() };
    let onclick = page.does(move |session| session.act(deed.act(session.recording())));
    html! { <button type="button" class="primary" {onclick}>{ label }</button> }
}

/// The controls for the settings in this change.
fn setting(page: &Page, change: &ConfigChange) -> Html {
    let config = page.session().snapshot().config.clone();
    let slider = |which: Quorum| {
        let (handle, [value, max]) =
            (page.handle.clone(), which.slider(&config, page.session().recording().setup()));
        let commit =
            Callback::from(move |to: i32| handle.act(move |session| session.set_quorum(which, number(to))));
        html! { <Slider name={which.name()} min=1 max={max as i32} value={value as i32} {commit}/> }
    };
    html! {
        <>
            if change.read_level.is_some() { { levels::list(page, true) } }
            if change.write_level.is_some() { { levels::list(page, false) } }
            { for Quorum::ALL.into_iter().filter(|which| which.is_set_by(change)).map(slider) }
            { mechanisms::lists_for(page, change) }
        </>
    }
}

/// The slider for the number of tokens per node.
fn vnodes(page: &Page, stop: usize) -> Html {
    let value = page.session().recording().setup().vnodes as i32;
    let commit = {
        let page = page.clone();
        Callback::from(move |to: i32| {
            page.dispatch(UiAction::NewRun);
            // On the new ring the lesson goes on where it was.
            let change = move |session: &mut Session| session.set_vnodes_at(stop, number(to));
            page.handle.change_after_notice("Busy: laying out a ring …", Box::new(change));
        })
    };
    html! { <Slider name="Virtual nodes" patient=true min=1 max={value.max(LessonStep::MOST_VNODES as i32)} {value} {commit}/> }
}

/// A slider's value; no slider goes below one.
fn number(value: i32) -> u32 {
    u32::try_from(value).unwrap_or(1)
}
