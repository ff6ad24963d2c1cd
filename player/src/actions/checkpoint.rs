//! The state before an action, to which Undo returns. A further move of the same control may return there too, to replace the last move.

use crate::activity::{Activity, Progress};
use crate::deck::Deck;
use crate::refusal::Refusal;
use crate::run::Mark;
use ringside_scene::Waypoint;
use ringside_sim::lesson::Spot;

/// The part of the state before an action that a bookmark does not hold.
#[derive(Clone, Debug)]
pub(crate) struct Checkpoint {
    /// The branch that the action renames or removes, if any, and then the current one.
    branches: Vec<Mark>,
    /// Where the clock stood or, in a comparison, where it would have returned to.
    spot: Spot,
    /// The step of the story that was being narrated, if any.
    step: Option<Waypoint>,
    progress: Progress,
}

impl Checkpoint {
    /// `other` is the number of the branch that the action renames or removes.
    pub(crate) fn of(deck: &Deck, activity: &Activity, other: Option<u32>) -> Self {
        let run = &deck.run;
        let other = run.branches().iter().filter(|branch| Some(branch.id) == other);
        Self {
            branches: other.chain([run.branch()]).map(|branch| run.mark(branch)).collect(),
            spot: deck.stage.own_spot(run),
            step: deck.playback.narrated_step(run),
            progress: activity.progress(deck),
        }
    }

    /// Returns the run and the activity to this state.
    pub(crate) fn rewind(&self, deck: &mut Deck, activity: &mut Activity) -> Result<(), Refusal> {
        deck.end_comparison();
        deck.stage.return_to_run();
        deck.playback.stop();
        deck.change_run(|run| self.branches.iter().for_each(|branch| run.restore(branch)));
        deck.run.move_to_spot(self.spot);
        if let Some(step) = self.step {
            deck.playback.narrate_step(step);
        }
        activity.return_to(deck, self.progress.clone())?;
        activity.end_tour(deck);
        Ok(())
    }
}
