//! The buttons of the experiments.

use crate::components::stage;
use crate::components::workbench::request::sentence;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_core::Key;
use ringside_scene::Experiment;
use ringside_sim::recording::check_key;
use yew::prelude::*;

#[function_component]
pub(crate) fn Experiments() -> Html {
    let page = use_page();
    let button = |experiment: Experiment| {
        let class = matches!(experiment, Experiment::Restart | Experiment::Heal).then_some("primary");
        // The workbench also has a plain Restart and a plain Heal, below the stage.
        let label = match (page.mode(), experiment) {
            (Mode::Workbench, Experiment::Restart) => "Restart and replay hints",
            (Mode::Workbench, Experiment::Heal) => "Heal and get",
            _ => experiment.label(),
        };
        // The style sheet shows the title as a second line.
        html! {
            <button type="button" {class} aria-label={label} title={experiment.mechanisms()} onclick={run(&page, experiment)}>
                { label }
            </button>
        }
    };
    let offered = [Experiment::Race, Experiment::ReadRepair].into_iter().chain(page.session().experiments());
    html! { <div class="experiments">{ for offered.map(button) }</div> }
}

/// Runs an experiment with the typed key. Most pass through several views, so the stage follows the story again.
pub(crate) fn run(page: &Page, experiment: Experiment) -> Callback<MouseEvent> {
    let page = page.clone();
    Callback::from(move |_| {
        let key = page.key();
        if let Err(why) = check_key(&key) {
            return page.handle.change(|session| session.warn(&sentence(&why)));
        }
        page.dispatch(UiAction::Clear);
        if experiment != Experiment::Put {
            page.dispatch(UiAction::View(None));
        }
        page.handle.experiment(experiment, Key::new(&key));
        stage::bring_into_view();
    })
}
