//! The controls of branches: start over, choose, rename, copy and remove.

use super::seek::{self, Seek};
use super::{challenge, guide, restarts};
use crate::activity::Activity;
use crate::activity::answers::Answer;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::refusal::Refusal;
use crate::run::Run;
use crate::stage::Picture;

/// Goes back to the beginning of the scenario as it was opened. Runs with manual actions are kept.
pub(crate) fn start_over(deck: &mut Deck) {
    deck.playback.halt();
    deck.change_run(Run::start_over);
    deck.playback.say("Started over: nothing has happened yet.");
}

/// As [`start_over`], and also resets the activity, the stage and the controls. The playground returns to its opening.
pub(super) fn reset(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    deck.end_comparison();
    // The file of a shared link has the ring and the added nodes of whoever shared it, so the built-in file replaces it.
    if let Some(original) = deck.run.playgrounds_file() {
        deck.run.set_file(original);
    }
    start_over(deck);
    deck.stage.show(Picture::Run);
    deck.stage.set_view(None);
    deck.stage.release_slider();
    // The workbench keeps all input fields of the next request, including the key.
    if !activity.is_workbench() {
        deck.stage.set_key_text(None);
    }
    activity.record(Answer::Reset);
    if let Some(challenge) = activity.challenge_mut() {
        challenge.start_over().map_err(Refusal::failed)?;
    }
    if deck.run.is_preloaded() && activity.is_playground(&deck.run) {
        guide::begin_opening(deck, activity, Motion::Jumps);
    } else if deck.run.is_preloaded() {
        deck.play_last_step(activity.extent(&deck.run), Motion::Jumps);
    } else if let Some(challenge) = activity.challenge().filter(|_| !activity.is_workbench()) {
        challenge::show_attempt(deck, challenge);
    }
    restarts::pass_imported_crashes(deck);
    Ok(())
}

/// Whether the playground shows the first step of its opening as it was built, so that [`reset`] would change nothing.
pub(crate) fn is_reset(deck: &Deck, activity: &Activity) -> bool {
    let Deck { run, stage, .. } = deck;
    activity.is_opening(deck)
        && activity.is_playground(run)
        && run.recording().acts().is_empty()
        && stage.shows_run()
        && stage.view().is_none()
        && stage.key_text(run) == run.first_key()
        && !seek::has_effect(deck, activity, Seek::Back(None))
        && run.playgrounds_file().as_ref() == Some(run.recording().file())
}

/// Switches to another branch, at the position where it was left.
pub(crate) fn choose(deck: &mut Deck, id: u32) {
    if let Some(said) = deck.change_run(|run| run.choose(id)) {
        deck.playback.stop();
        deck.playback.notify(said);
    }
}

pub(crate) fn rename(deck: &mut Deck, id: u32, name: &str) {
    if let Some(said) = deck.run.rename(id, name) {
        deck.playback.notify(said);
    }
}

/// Removes a branch, unless it is the only one. If it was the current branch, its parent becomes current, or else the first branch.
pub(crate) fn remove(deck: &mut Deck, id: u32) {
    let before = deck.run.generation();
    if let Some(said) = deck.change_run(|run| run.remove(id)) {
        deck.playback.notify(said);
    }
    if deck.run.generation() != before {
        deck.playback.stop();
    }
}

/// Switches to a copy of the current branch, at the same position.
pub(crate) fn copy(deck: &mut Deck) {
    let said = deck.change_run(Run::copy);
    deck.playback.notify(said);
}
