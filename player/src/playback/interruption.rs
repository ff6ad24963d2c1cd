//! An action during a request: the request waits while a node is selected, and plays on after the action.

use super::outcome::{Extent, Outcome};
use super::state::State;
use super::{Motion, Playback};
use crate::run::Run;
use ringside_sim::Op;

impl Playback {
    /// Pauses a request that is playing to its end, until [`Playback::release_request`].
    pub(crate) fn hold_request(&mut self) {
        let is_request =
            matches!(self.aim(), Some(Outcome::Answered(_) | Outcome::Settled(_) | Outcome::Finished { .. }));
        if let Some(playing) = self.state.playing().filter(|_| is_request) {
            self.state = State::Held(playing);
        }
    }

    pub(crate) const fn holds_request(&self) -> bool {
        matches!(self.state, State::Held(_))
    }

    /// Lets a held request go on. Returns whether there was one.
    pub(crate) fn release_request(&mut self) -> bool {
        let State::Held(playing) = self.state else { return false };
        self.state = State::Playing(playing);
        true
    }

    /// Plays to the end of a request that the visitor's last action has interrupted. Returns whether that end is still ahead.
    pub(crate) fn finish_interrupted(&mut self, run: &mut Run, motion: Motion) -> bool {
        let last =
            run.recording().acts().last().map(|last| last.after + 1).filter(|last| *last <= run.position());
        let Some(begun) = last.and_then(|last| request_before(run, last)).map(|op| op.start_at) else {
            return false;
        };
        let outcome = self.outcome_of_action(run, begun, Extent::End);
        let is_ahead = outcome.position(run.recording()).is_some_and(|end| end > run.position());
        if is_ahead {
            self.play_to(run, outcome, motion);
        }
        is_ahead
    }
}

/// The latest request, if the event at this position is another action than that request.
pub(super) fn request_before(run: &Run, position: u64) -> Option<&Op> {
    run.action_at(position)?;
    let requests = run.recording().trace().requests();
    let latest = requests.range(..requests.partition_point(|op| op.start_at <= position)).last()?;
    (latest.start_at < position && run.shows(latest)).then_some(latest)
}
