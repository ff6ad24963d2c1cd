//! The controls that the task of a lesson's step needs, and no others.

use crate::components::widgets::controls::Slider;
use crate::components::workbench::levels;
use crate::components::workbench::mechanisms;
use crate::hooks::Page;
use ringside_player::{Action, LessonStep, Quorum, Restart, Setting, TaskState};
use ringside_sim::lesson::Way;
use ringside_sim::{Act, ConfigChange};
use yew::prelude::*;

/// The controls for a task.
pub(super) fn of_task(page: &Page, task: &TaskState<'_>) -> Html {
    let control = |(act, label): &(&Act, String)| {
        // A capacity has no list of values to choose from, so its task gets a button.
        if let Act::Set(change) = act
            && change.capacity.is_none()
        {
            return setting(page, change);
        }
        let act = Act::clone(act);
        html! { <button type="button" class="primary" onclick={page.on(Action::ForTask(act))}>{ label }</button> }
    };
    match task.way {
        Way::Deeds(_) => html! {
            <div class="by-hand" role="group" aria-label="Controls for this task">{ for task.actions.iter().map(control) }</div>
        },
        Way::Vnodes(_) => html! { <div class="by-hand">{ vnodes(page) }</div> },
        Way::Select(_) => Html::default(),
    }
}

/// The controls for the settings in this change.
fn setting(page: &Page, change: &ConfigChange) -> Html {
    let config = page.session().tuned_config();
    let slider = |which: Quorum| {
        let (handle, [value, max]) =
            (page.handle.clone(), which.slider(&config, page.session().recording().setup()));
        let commit =
            Callback::from(move |to: i32| handle.send(Action::Set(Setting::Quorum(which, number(to)))));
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
fn vnodes(page: &Page) -> Html {
    let value = page.session().recording().setup().vnodes as i32;
    let commit = {
        let page = page.clone();
        Callback::from(move |to: i32| {
            page.switch_run(Action::Restart(Restart::TokensAtStop(number(to))));
        })
    };
    html! { <Slider name="Virtual nodes" patient=true min=1 max={value.max(LessonStep::MOST_VNODES as i32)} {value} {commit}/> }
}

/// A slider's value; no slider goes below one.
fn number(value: i32) -> u32 {
    u32::try_from(value).unwrap_or(1)
}
