//! Playback that may change more than the clock: a comparison plays on the stage, and the actions of a task come due on the way.

use super::Deck;
use crate::playback::outcome::{Extent, Outcome, end_of_rebalancing};
use crate::playback::{Advance, Departure, Motion};
use crate::run::verdicts::Verdicts;
use crate::stage::Picture;
use ringside_core::Span;
use ringside_scene::StageView;
use ringside_sim::Act;
use ringside_sim::lesson::{Deed, Spot};

impl Deck {
    /// Moves the running clock on by a frame.
    pub(crate) fn advance(&mut self, verdicts: &Verdicts, frame_ms: f64) {
        let loops = self.playback.loops(&self.run);
        if let Some(compared) = self.stage.compared_mut() {
            if compared.advance(&mut self.run, frame_ms) {
                self.playback.halt();
                self.playback.say("");
            }
        } else if self.playback.advance(&mut self.run, verdicts, frame_ms) == Advance::ReachesOutcome {
            let before = self.run.position();
            let has_raised_n = matches!(self.playback.aim(), Some(Outcome::Raised(_)));
            self.arrive();
            // The visitor may have turned to another tab during the transfer.
            if has_raised_n
                && self.stage.shows_run()
                && self.stage.view().is_none_or(|view| view == StageView::RING)
            {
                self.stage.show(Picture::WorstCase);
            }
            if let Some(violation) = verdicts.violation_between(&self.run, before, self.run.position()) {
                self.playback.prepend_status(violation);
            }
        }
        if loops && !self.playback.playing() {
            self.playback.begin_rest();
        }
    }

    /// The glide of a step forward, unless another picture stands in for the run.
    pub(crate) fn gliding(&self) -> Option<(&Departure, Spot)> {
        self.playback.gliding(&self.run).filter(|_| self.stage.shows_run())
    }

    /// Jumps to the awaited outcome, and performs the actions of a task that are due there.
    pub(crate) fn arrive(&mut self) {
        let due = self.playback.arrive(&mut self.run);
        if !due.is_empty() {
            self.perform(due);
        }
    }

    /// Jumps to the awaited outcome, before another control takes effect. A workload keeps playing, so that the next action happens during
    /// it. While nodes catch up or keys move, the clock pauses where it is, so that a get can still find a stale replica.
    pub(crate) fn skip_to_outcome(&mut self) {
        if matches!(
            self.playback.aim(),
            Some(Outcome::CaughtUp { .. } | Outcome::Rebalanced(_) | Outcome::Noticed(_))
        ) {
            self.playback.give_up_aim();
        }
        while self.playback.playing() && !matches!(self.playback.aim(), None | Some(Outcome::Served { .. })) {
            self.arrive();
        }
    }

    /// Performs the actions of a task in order, playing through the delay before each. Then it plays until the last action's request is
    /// settled or, if that action is not a request or the task checks a later one, to the next stop.
    pub(crate) fn perform(&mut self, mut deeds: Vec<Deed>) {
        self.run.take_acted();
        while let Some(next) = deeds.first_mut() {
            let wait = std::mem::take(&mut next.plus);
            if wait > Span::ZERO {
                return self.playback.play_until_due(self.run.time() + wait, deeds);
            }
            let act = deeds.remove(0).act(self.run.recording());
            self.act_or_say(act);
        }
        let outcome = self.run.take_acted().map(|position| Outcome::of(self.run.recording(), position));
        if let Some(Outcome::Answered(request)) = outcome.filter(|_| !self.run.checks_later_request()) {
            self.playback.play_to(&mut self.run, Outcome::Settled(request), Motion::Plays);
        } else {
            self.playback.play_to_next_stop(&mut self.run);
        }
    }

    /// Plays to the answer of the action that was just performed, unless the clock runs already. If a lesson's task has asked for that
    /// request, playback goes on to `extent`.
    pub(crate) fn play_to_answer(&mut self, extent: Extent, motion: Motion) {
        if let Some(position) = self.run.take_acted().filter(|_| !self.playback.playing()) {
            let extent = if self.run.asks_for_request() { extent } else { Extent::Answer };
            self.playback.follow_action(&mut self.run, position, extent, motion);
        }
    }

    /// Plays out the action that was just performed.
    pub(crate) fn play_out(&mut self, extent: Extent, motion: Motion) {
        // A visitor's run is simulated ahead of the clock already, but a scripted run is not.
        if self.run.is_scripted() {
            self.playback.run_a_slice(&mut self.run);
        }
        self.playback.halt();
        if let Some(position) = self.run.take_acted() {
            self.play_out_from(position, extent, motion);
        }
    }

    /// Plays out the action that leads to `position`. After a change of N, the clock skips to where the new N is in effect.
    pub(crate) fn play_out_from(&mut self, position: u64, extent: Extent, motion: Motion) {
        let changes_n = matches!(self.run.action_at(position), Some(Act::Set(change)) if change.n.is_some());
        if !changes_n {
            if !self.playback.playing() {
                self.playback.follow_action(&mut self.run, position, extent, motion);
            }
        } else if let Some(to) = end_of_rebalancing(&self.run, position) {
            self.playback.go_to(&mut self.run, to);
        } else if let Some(why) = self.stage.awaited_replicas(&self.run) {
            self.playback.warn(format!("N is not {} yet. {why}", self.run.snapshot().config.n));
        }
    }

    /// Goes to the scenario's last step and plays it out.
    pub(crate) fn play_last_step(&mut self, extent: Extent, motion: Motion) {
        self.run.run_to_end();
        if let Some(position) = self.run.last_step() {
            self.playback.go_to(&mut self.run, position);
            self.play_out_from(position, extent, motion);
        }
    }
}
