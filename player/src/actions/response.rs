//! What a changed setting does to the run and the stage. The rule: what the controls show is what the next request uses.

use super::checkpoint::Checkpoint;
use super::settings::{Change, Setting};
use super::turn::{self, Turn};
use super::{clock, guide, lesson, views};
use crate::activity::Activity;
use crate::deck::Deck;
use crate::playback::Motion;
use crate::playback::outcome::Outcome;
use crate::refusal::Refusal;
use crate::scenes::Scenes;
use crate::stage::sliders::Quorum;
use ringside_scene::StageView;
use ringside_scene::compare::has_trouble;
use ringside_sim::{Act, ConfigChange};

/// How the stage shows the effect of a changed setting.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Response {
    /// The setting applies, and the stage stays as it is. The playground's caption tells what it would have changed.
    Stay,
    /// The setting applies, and the stage shows its worst case.
    WorstCase,
    /// Only the right side of the open comparison changes. The run takes the setting with the next action.
    RightSide,
}

impl Response {
    fn of(deck: &Deck, activity: &Activity) -> Self {
        let Deck { run, stage, .. } = deck;
        let keeps_run = || {
            if activity.keeps_tab(run) {
                return stage.view().is_some_and(|view| view != StageView::RING);
            }
            // The worst case would replace a picture with a fault, or with a request that failed or was stale. A visitor who is looking at the
            // worst case already asks about the settings, and not about that run.
            activity.is_playground(run)
                && !Scenes::of(deck, activity).shows_worst_case()
                && has_trouble(run.recording(), run.position())
        };
        if stage.comparison().is_some() {
            Self::RightSide
        } else if stage.shows_guarantees()
            || stage.view() == Some(StageView::QUORUM)
            || !activity.plays_out(run)
            || activity.has_traffic(deck)
            || keeps_run()
        {
            Self::Stay
        } else {
            Self::WorstCase
        }
    }
}

/// Follows a slider during its drag, where that is quick to draw. The run does not change.
pub(crate) fn slide(deck: &mut Deck, activity: &mut Activity, slider: Option<(Quorum, u32)>) {
    if slider.is_some() && Response::of(deck, activity) == Response::WorstCase {
        clock::pause_at_outcome(deck, activity);
        views::show_worst_case(deck, activity);
    }
    // The sliders of an embed or a lesson show the session's value, so the session always previews the dragged value for them.
    let has_own_sliders = activity.is_playground(&deck.run) || activity.is_workbench();
    let follows = Scenes::of(deck, activity).shows_worst_case() || !has_own_sliders;
    deck.stage.preview_slider(&deck.run, slider.filter(|_| follows));
}

/// Changes a setting. The playground replaces a `continued` move of the same control, so that its timeline gets one chapter.
pub(super) fn change_setting(
    deck: &mut Deck,
    activity: &mut Activity,
    setting: &Setting,
    motion: Motion,
    continued: Option<&Checkpoint>,
) -> Result<(), Refusal> {
    lesson::return_to_task(deck, activity);
    let response = Response::of(deck, activity);
    let mut change = Change::of(deck, setting);
    let shown = deck.stage.tuned_config(&deck.run);
    let wanted = change.change.apply(&shown);
    let capacity = change.change.capacity.filter(|it| *it != deck.stage.tuned_capacity(&deck.run));
    if wanted != shown || capacity.is_some() {
        if response == Response::RightSide {
            return deck.change_right_side(&change.change);
        }
        let is_playground = activity.is_playground(&deck.run);
        if let Some(before) = continued.filter(|_| is_playground) {
            before.rewind(deck, activity)?;
        }
        guide::leave_balance(deck, activity);
        turn::wait_for(deck, activity, &Turn::Setting);
        // The clock has moved, so other settings than the shown ones may be in force.
        let now = deck.run.snapshot().config.clone();
        let replaces_attempt = deck.run.attempted_config().is_some();
        if (is_playground || replaces_attempt) && change.change.apply(&now) != wanted {
            change.change = ConfigChange { capacity, ..ConfigChange::between(&now, &wanted) };
        }
        if change.change.apply(&now) == now && capacity.is_none() && !replaces_attempt {
            deck.playback.say(change.sentence());
        } else {
            let before = deck.run.position();
            let replicas = deck.run.snapshot().replicas();
            turn::act_and_play(deck, activity, motion, |deck, _| change.make(deck))?;
            if response == Response::WorstCase
                && motion == Motion::Plays
                && activity.keeps_tab(&deck.run)
                && deck.run.snapshot().replicas() > replicas
                && deck.run.position() > before + 1
            {
                replay_transfer(deck, before + 1);
                return Ok(());
            }
        }
    }
    if response == Response::WorstCase {
        views::show_worst_case(deck, activity);
    }
    Ok(())
}

/// Plays the transfer for a higher N, which the clock has skipped since position `from`, so that the new copies are seen to travel.
fn replay_transfer(deck: &mut Deck, from: u64) {
    let to = deck.run.position();
    deck.playback.go_to(&mut deck.run, from);
    deck.playback.play_to(&mut deck.run, Outcome::Raised(to), Motion::Plays);
}

/// Ends a comparison before an action. The controls show the right side's settings, so the run takes those.
pub(super) fn adopt_right_side(deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
    let Some(shown) = deck.stage.right_config() else { return Ok(()) };
    let capacity = deck.stage.right_capacity();
    turn::wait_for(deck, activity, &Turn::Setting);
    let now = deck.run.snapshot();
    let capacity = capacity.filter(|capacity| *capacity != now.capacity);
    let change = ConfigChange { capacity, ..ConfigChange::between(&now.config, &shown) };
    if change.apply(&now.config) != now.config || capacity.is_some() {
        deck.act(Act::Set(change))?;
        if !activity.has_traffic(deck) {
            deck.play_out(activity.extent(&deck.run), Motion::Jumps);
        }
    }
    Ok(())
}
