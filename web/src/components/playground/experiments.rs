//! The buttons of the experiments.

use crate::components::stage;
use crate::components::workbench::request::sentence;
use crate::handle::BeginExperiment;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_core::Key;
use ringside_player::Session;
use ringside_scene::{Experiment, StageView};
use ringside_sim::recording::check_key;
use yew::prelude::*;

#[function_component]
pub(crate) fn Experiments() -> Html {
    let page = use_page();
    // Only the playground has a Next to go from stop to stop.
    let begin = if page.mode() == Mode::Playground { Session::begin_experiment } else { Session::experiment };
    let is_midway = page.session().experiment_progress().is_some_and(|(reached, all)| reached < all);
    let button = |experiment: Experiment| {
        let class =
            (matches!(experiment, Experiment::Restart | Experiment::Heal) && !is_midway).then_some("primary");
        // The workbench also has a plain Restart and a plain Heal, below the stage.
        let label = match (page.mode(), experiment) {
            (Mode::Workbench, Experiment::Restart) => "Restart and replay hints",
            (Mode::Workbench, Experiment::Heal) => "Heal and get",
            _ => experiment.label(),
        };
        // The style sheet shows the title after the label.
        html! {
            <button type="button" {class} aria-label={label} title={experiment.mechanisms()} onclick={start(&page, begin, experiment)}>
                { label }
            </button>
        }
    };
    // In the order of the course.
    let [crash, split, repair, add] = page.session().experiments();
    let balance = (page.mode() == Mode::Playground).then_some(Experiment::Balance);
    let offered = [add].into_iter().chain(balance).chain([
        Experiment::Race,
        Experiment::ReadRepair,
        crash,
        split,
        repair,
    ]);
    html! { <div class="experiments">{ for offered.map(button) }</div> }
}

/// Plays an experiment through to its outcome.
pub(crate) fn run(page: &Page, experiment: Experiment) -> Callback<MouseEvent> {
    start(page, Session::watch_experiment, experiment)
}

/// Runs an experiment with the typed key. Most pass through several views, so the stage follows the story again.
fn start(page: &Page, begin: BeginExperiment, experiment: Experiment) -> Callback<MouseEvent> {
    let page = page.clone();
    Callback::from(move |_| {
        let key = page.key();
        if let Err(why) = check_key(&key) {
            return page.handle.change(|session| session.warn(&sentence(&why)));
        }
        page.dispatch(UiAction::Clear);
        if experiment != Experiment::Put {
            page.dispatch(UiAction::View(
                (experiment == Experiment::Balance).then_some(StageView::REBALANCING),
            ));
        }
        page.handle.experiment(begin, experiment, Key::new(&key));
        stage::bring_into_view();
    })
}
