//! The controls of a [`Tuning`]: a reader's choices in an embed, or at the last stop of a lesson.

use super::clock;
use crate::activity::{Activity, Mode};
use crate::deck::Deck;
use crate::refusal::Refusal;
use crate::stage::Picture;
use crate::stage::compared::Compared;
use crate::stage::sketch::Drag;
use crate::stage::tuning::{LastStop, Retold, Tuning};
use ringside_scene::Movable;
use ringside_sim::tuning::{Cases, Choices, Pick, Tune};
use std::rc::Rc;

/// Lets the reader of an embed change these parts of its story as it stands.
pub(crate) fn begin(deck: &mut Deck, activity: &mut Activity, tune: Tune) -> Result<(), Refusal> {
    deck.stage.tune_figure(new_tuning(deck, activity, tune)?);
    activity.begin(Mode::Figure);
    Ok(())
}

/// Adds cases to what the reader may change, and shows the first of them.
pub(crate) fn begin_cases(deck: &mut Deck, activity: &mut Activity, cases: Cases) -> Result<(), Refusal> {
    let tuning = match deck.stage.tuning_of_figure() {
        Some(tuning) => tuning.with_cases(cases),
        None => new_tuning(deck, activity, Tune::default())?.with_cases(cases),
    };
    deck.stage.tune_figure(tuning.map_err(Refusal::new)?);
    activity.begin(Mode::Figure);
    reset(deck, activity)
}

fn new_tuning(deck: &Deck, activity: &Activity, tune: Tune) -> Result<Tuning, Refusal> {
    if !deck.run.is_scripted() || activity.challenge().is_some() {
        return Err(Refusal::new("a lesson or a challenge has controls of its own; choose other controls"));
    }
    let versus = deck.stage.comparison().map(|comparison| comparison.versus().clone());
    Tuning::of_figure(deck.run.recording(), tune, versus).map_err(Refusal::new)
}

/// Adds picks to the choices so far. A program may choose in an embed that offers its reader nothing.
pub(crate) fn choose(deck: &mut Deck, activity: &mut Activity, picks: Vec<Pick>) -> Result<(), Refusal> {
    let Some(tuning) = deck.stage.tuning() else {
        deck.stage.tune_figure(new_tuning(deck, activity, Tune::default())?);
        choose(deck, activity, picks).inspect_err(|_| deck.stage.end_tuning_of_figure())?;
        activity.begin(Mode::Figure);
        return Ok(());
    };
    let choices = tuning.choices_with(picks).map_err(Refusal::new)?;
    retell(deck, activity, choices)
}

/// Returns to the choices with which the figure opened.
pub(crate) fn reset(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    let opening = deck.stage.tuning().map(|tuning| tuning.tuner().opening()).unwrap_or_default();
    retell(deck, activity, opening)
}

/// In a figure, a drag shows its result at once. `None` returns to the choices from before the drag. After a release,
/// the host then sends the move as an action, which reaches [`move_to`].
pub(crate) fn drag(deck: &mut Deck, activity: &mut Activity, drag: Option<Drag>) -> Result<(), Refusal> {
    match drag {
        Some(Drag::Move(what, position)) => {
            deck.stage.begin_drag();
            move_to(deck, activity, what, position)
        }
        Some(Drag::Cut(_)) | None => {
            deck.stage.end_drag().map_or(Ok(()), |before| retell(deck, activity, before))
        }
    }
}

pub(crate) fn move_to(
    deck: &mut Deck,
    activity: &mut Activity,
    what: Movable,
    position: u64,
) -> Result<(), Refusal> {
    let pick = match what {
        Movable::Key(key) => Pick::Key(key, position),
        Movable::Node(node) => Pick::Token(node, position),
    };
    choose(deck, activity, vec![pick])
}

/// Repeats the story under these choices, and shows the corresponding moment.
fn retell(deck: &mut Deck, activity: &mut Activity, choices: Choices) -> Result<(), Refusal> {
    let Some(tuning) = deck.stage.tuning().filter(|tuning| *tuning.choices() != choices) else {
        return Ok(());
    };
    if let Some(stop) = deck.stage.last_stop() {
        let stop = stop.under(choices.clone()).map_err(Refusal::new)?;
        // A drag is no choice until it is released, and the page writes each choice into its URL.
        if !tuning.is_dragged() {
            activity.keep_choices(choices);
        }
        deck.stage.show_last_stop(Rc::new(stop));
        return Ok(());
    }
    let retold = tuning.retell(choices, &deck.run, deck.stage.still()).map_err(Refusal::new)?;
    let was_playing = deck.playback.playing();
    show_retold(deck, retold);
    if was_playing {
        clock::play(deck, activity);
    }
    Ok(())
}

/// Replaces an embed's run by its story under new choices. If the stage showed a comparison or the embed's first picture, it still does.
fn show_retold(deck: &mut Deck, retold: Retold) {
    let Retold { tuning, recording, comparison, spot } = retold;
    let still = deck.stage.still();
    let shows_point_of_comparison =
        deck.stage.compared().is_some_and(|compared| compared.is_at_its_point(&deck.run));
    deck.replace_recording(recording);
    deck.playback.stop();
    if let Some(comparison) = comparison {
        deck.open_comparison(Compared::new(comparison, spot));
    } else if let Some(still) = still {
        deck.stage.show(Picture::Still(still));
    }
    if !shows_point_of_comparison {
        deck.run.move_to_spot(spot);
    }
    deck.stage.tune_figure(tuning.shown_at(deck.run.spot()));
}

/// Shows the lesson's figure if the clock stands at its last stop, and the run again if the clock has left. The workbench has controls
/// of its own, so the figure is not shown there.
pub(crate) fn offer_at_last_stop(deck: &mut Deck, activity: &Activity) {
    let last = deck.run.lesson().map(|lesson| lesson.stops.len() - 1);
    let is_offered = !deck.run.file().lesson_tune().is_empty()
        && last.is_some()
        && deck.run.stop_here() == last
        && !deck.playback.playing()
        && !activity.is_workbench();
    if !is_offered && deck.stage.last_stop().is_some() {
        deck.stage.show(Picture::Run);
    } else if is_offered && deck.stage.shows_run() {
        let kept = activity.kept_choices();
        let stop = LastStop::of(deck.run.file());
        match stop.and_then(|stop| if kept.is_empty() { Ok(stop) } else { stop.under(kept) }) {
            Ok(stop) => deck.stage.show_last_stop(Rc::new(stop)),
            Err(why) => deck.playback.warn(format!("This step has nothing to try: {why}.")),
        }
    }
}
