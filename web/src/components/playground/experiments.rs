//! The buttons of the experiments.

use crate::components::scrolling;
use crate::hooks::{Page, use_page};
use crate::state::{Mode, UiAction};
use ringside_player::{Action, Intent, Session, Until};
use ringside_scene::{Experiment, Selection};
use ringside_sim::recording::check_key;
use yew::prelude::*;

#[function_component]
pub(crate) fn Experiments() -> Html {
    let page = use_page();
    let is_midway = page.session().experiment_progress().is_some_and(|(reached, all)| reached < all);
    let button = |experiment: Experiment| {
        let class =
            (matches!(experiment, Experiment::Restart | Experiment::Heal) && !is_midway).then_some("primary");
        // The workbench has plain Restart and Heal buttons below the stage, so these two experiments need longer labels there.
        let label = match (page.mode(), experiment) {
            (Mode::Workbench, Experiment::Restart) => "Restart and replay hints",
            (Mode::Workbench, Experiment::Heal) => "Heal and get",
            _ => experiment.label(),
        };
        // The style sheet shows the title after the label.
        html! {
            <button type="button" {class} disabled={page.session().is_close_up()} aria-label={label} title={experiment.mechanisms()} onclick={start(&page, Until::FirstStop, experiment)}>
                { label }
            </button>
        }
    };
    let offered = offered(&page.session(), page.mode());
    html! { <div class="experiments">{ for offered.into_iter().map(button) }</div> }
}

/// The experiments, ordered as the course teaches their mechanisms.
fn offered(session: &Session, mode: Mode) -> Vec<Experiment> {
    let [crash, split, repair, add] = session.experiments();
    let balance = (mode == Mode::Playground && session.has_balance()).then_some(Experiment::Balance);
    [add]
        .into_iter()
        .chain(balance)
        .chain([Experiment::Race, Experiment::ReadRepair, crash, split, repair])
        .collect()
}

/// Plays an experiment through to its outcome.
pub(crate) fn run(page: &Page, experiment: Experiment) -> Callback<MouseEvent> {
    start(page, Until::Outcome, experiment)
}

/// Runs an experiment with the typed key.
fn start(page: &Page, until: Until, experiment: Experiment) -> Callback<MouseEvent> {
    let page = page.clone();
    Callback::from(move |_| {
        page.dispatch(UiAction::Clear);
        let replacement = replacement_key(&page.session());
        if let Some(key) = replacement {
            page.send(Intent::TypeKey(key));
        }
        page.send(Action::Experiment(experiment, page.key(), until));
        scrolling::show_picture();
    })
}

/// The key to use if the typed key is invalid: the one that the picture shows. `None` if the typed key is valid.
/// An experiment's button is far from the key field, so it acts on the picture rather than report an error there.
fn replacement_key(session: &Session) -> Option<String> {
    check_key(session.key()).err()?;
    let selection = session.selection(&Selection::default());
    let shown = session.scene(&selection, |scene| scene.view().key().map(|key| key.as_str().to_owned()));
    Some(shown.unwrap_or_else(|| session.first_key().to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::route::Route;
    use ringside_player::{Past, Request, Seek};
    use ringside_sim::import::Import;

    #[test]
    fn every_experiment_that_the_imported_sample_offers_runs() {
        let sample = include_bytes!("../../../../docs/nodetool-status.txt");
        let file = Import::read(sample, None).unwrap().file;
        let open = || {
            let mut session = Session::open(file.clone(), Vec::new());
            session.reduce_motion(true);
            session.handle(Seek::End).unwrap();
            session
        };
        for experiment in offered(&open(), Mode::Playground) {
            let mut session = open();
            let outcome = session.handle(Action::Experiment(experiment, "cart".into(), Until::Outcome));
            assert!(outcome.is_ok(), "{experiment:?}: {outcome:?}");
            if experiment == Experiment::Race {
                session.handle(Seek::End).unwrap();
                let caption = session.scene(&Selection::default(), |scene| scene.caption().whole());
                assert!(caption.contains("Only later did"), "{caption}");
            }
        }
    }

    #[test]
    fn an_invalid_key_gives_way_to_that_of_the_picture() {
        let (bookmark, _) = Route::parse("").bookmark();
        let mut session = Session::of_bookmark(&bookmark, Past::default());
        session.reduce_motion(true);
        session.handle(Intent::Resume(Box::new(bookmark))).unwrap();
        session.handle(Action::Ask(Request::put("dog", "bone"))).unwrap();
        for (typed, replacement) in [("", Some("dog")), (&"k".repeat(5_000), Some("dog")), ("cat", None)] {
            session.handle(Intent::TypeKey(typed.to_owned())).unwrap();
            assert_eq!(replacement_key(&session).as_deref(), replacement);
        }
    }
}
