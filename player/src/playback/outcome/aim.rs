//! Choosing the outcome of an action, playing to it, and arriving there.

use super::{Outcome, recovers};
use crate::playback::state::LastStep;
use crate::playback::transport::NOTICED;
use crate::playback::{Motion, Playback, To};
use crate::run::{AT_ONCE, FARTHEST, Run};
use crate::status::Status;
use ringside_core::{Kind, Note, RequestId, Time};
use ringside_scene::absence::Backlog;
use ringside_sim::lesson::{Deed, Spot};
use ringside_sim::recording::Effect;
use ringside_sim::{Act, What};

/// The outcome that the clock plays to.
#[derive(Clone, Debug)]
pub(in crate::playback) struct Aim {
    pub(in crate::playback) outcome: Outcome,
    /// The status that the action left, which is shown again at the outcome.
    pub(in crate::playback) said: Status,
    /// The actions of a task that are due at the outcome.
    then: Vec<Deed>,
}

/// How far playback follows an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// To the client's answer, as in the workbench.
    Answer,
    /// Also through late replies and repairs, as in a lesson, whose next stop may come before the hints.
    LateReplies,
    /// Also until hints are stored or delivered, as in the playground and in embeds.
    End,
}

impl Playback {
    /// Plays to the outcome of the action that leads to `position`.
    pub(crate) fn follow_action(&mut self, run: &mut Run, position: u64, extent: Extent, motion: Motion) {
        let is_on_one_message = matches!(run.action_at(position), Some(Act::ToMessage { .. }));
        let outcome = self.outcome_of_action(run, position, extent);
        self.play_to(run, outcome, motion);
        // The story does not cover actions on single messages, so narrate the event itself.
        self.last_step = is_on_one_message.then(|| LastStep::Event(run.position()));
    }

    pub(in crate::playback) fn outcome_of_action(
        &mut self,
        run: &mut Run,
        position: u64,
        extent: Extent,
    ) -> Outcome {
        let act = run.action_at(position);
        let changes_members =
            matches!(act, Some(Act::Join(_) | Act::Leave(_) | Act::Replace { .. } | Act::Remove(_)));
        let awaited = if changes_members && run.lesson().is_none() {
            end_of_rebalancing(run, position).map(Outcome::Rebalanced)
        } else if extent == Extent::End {
            self.recovery(run, position)
        } else {
            self.catching_up(run, position)
        };
        let outcome = awaited.unwrap_or_else(|| Outcome::of(run.recording(), position));
        let Outcome::Answered(request) = outcome else { return outcome };
        // Playback goes past the answer only if that is fresh, since read repair would hide the cause of a stale one.
        let is_fresh = || {
            run.recording().trace().op(request).is_some_and(|op| run.recording().missed_write(op).is_none())
        };
        match extent {
            Extent::LateReplies if is_fresh() => Outcome::Settled(request),
            Extent::End if is_fresh() => {
                end_of_request(run, request, position).unwrap_or(Outcome::Settled(request))
            }
            Extent::Answer | Extent::LateReplies | Extent::End => outcome,
        }
    }

    /// The outcome of an action that brings nodes back: their hints are delivered and the others trust them again, or they have caught
    /// up in another way, if that is later.
    fn recovery(&mut self, run: &mut Run, from: u64) -> Option<Outcome> {
        let caught_up = self.catching_up(run, from);
        if !run.action_at(from).is_some_and(recovers) {
            return caught_up;
        }
        let handed_off = end_of_handoffs(run, from, from);
        // The reader of an embed has no use for the wait, since its author has chosen what it is about.
        let trusted = if run.is_scripted() { None } else { run.end_of_distrust(handed_off) };
        let outcome = match trusted.filter(|trusted| *trusted > handed_off) {
            Some(trusted) => Some(Outcome::Recovered(end_of_handoffs(run, from, trusted))),
            None => (handed_off > from).then_some(Outcome::HandedOff(handed_off)),
        };
        let end = |outcome: &Outcome| outcome.position(run.recording());
        outcome.filter(|own| caught_up.as_ref().and_then(end) <= end(own)).or(caught_up)
    }

    /// The outcome of an action that brings back nodes which have missed writes. `None` if they do not catch up soon, and in
    /// a lesson, whose own steps narrate that.
    fn catching_up(&mut self, run: &mut Run, from: u64) -> Option<Outcome> {
        if run.lesson().is_some() {
            return None;
        }
        let backlog = Backlog::of(run.recording(), from)?;
        let to = backlog.cleared(run.recording()).or_else(|| {
            self.run_a_slice(run);
            backlog.cleared(run.recording())
        })?;
        self.say(backlog.words(run.recording()));
        Some(Outcome::CaughtUp { from, to })
    }

    /// Plays to an outcome and pauses there. The clock jumps if no simulated time lies before the outcome.
    pub(crate) fn play_to(&mut self, run: &mut Run, outcome: Outcome, motion: Motion) {
        let position = outcome.position(run.recording());
        let is_now = position.is_some_and(|to| outcome.time(run.recording(), to) <= run.time());
        self.aim_at(outcome, Vec::new());
        if is_now || motion == Motion::Jumps {
            self.jump_to_aim(run);
        }
    }

    /// Plays to a later moment, at which [`Playback::arrive`] returns these actions of a task.
    pub(crate) fn play_until_due(&mut self, at: Time, deeds: Vec<Deed>) {
        self.aim_at(Outcome::Due(at), deeds);
    }

    /// Starts the clock towards an outcome, however near that is.
    pub(in crate::playback) fn aim_at(&mut self, outcome: Outcome, then: Vec<Deed>) {
        let said = self.take_status();
        self.status = if said.text().is_empty() { Status::plain(outcome.awaited()) } else { said.clone() };
        self.resume();
        self.aim = Some(Aim { outcome, said, then });
        self.hurry_up();
        self.restart_pace();
    }

    /// The outcome that the clock plays to.
    pub(crate) fn aim(&self) -> Option<&Outcome> {
        self.aim.as_ref().map(|aim| &aim.outcome)
    }

    /// Stops the clock where it is, and forgets its outcome.
    pub(crate) fn give_up_aim(&mut self) {
        self.aim = None;
        self.halt();
    }

    /// The spot of the awaited outcome; `None` if there is none, or it is not simulated yet.
    pub(in crate::playback) fn outcome_ahead(&self, run: &Run) -> Option<Spot> {
        let outcome = self.aim()?;
        let position = outcome.position(run.recording())?;
        Some(Spot { position, at: outcome.time(run.recording(), position) })
    }

    /// Jumps to the awaited outcome. Returns the actions of a task that are due there, which the caller must perform.
    #[must_use]
    pub(crate) fn arrive(&mut self, run: &mut Run) -> Vec<Deed> {
        let due = self.aim.as_mut().map(|aim| std::mem::take(&mut aim.then)).unwrap_or_default();
        if self.jump_to_aim(run) { due } else { Vec::new() }
    }

    /// Goes to the awaited outcome and pauses. Returns false if there is none, or if a stop of a lesson comes first, where the clock
    /// then pauses instead.
    pub(in crate::playback) fn jump_to_aim(&mut self, run: &mut Run) -> bool {
        let Some(outcome) = self.aim().cloned() else { return false };
        while outcome.position(run.recording()).is_none()
            && run.last_position() < run.position() + FARTHEST
            && self.run_on(run, AT_ONCE)
        {}
        let here = run.position();
        // A workload that is too long to jump over is counted as far as it is simulated.
        let partly = matches!(outcome, Outcome::Served { .. }).then(|| run.last_position());
        let to = outcome.position(run.recording()).or(partly).map_or(here, |to| to.max(here));
        let at = outcome.time(run.recording(), to);
        let stop = self.stop_on_the_way(run, at.as_micros() as f64).filter(|_| at > run.time());
        let said = self.aim.take().map(|aim| aim.said).unwrap_or_default();
        if let Some((number, spot)) = stop {
            self.pause_at(run, number, spot);
            self.status = self.take_status().followed_by(said);
            return false;
        }
        let report = outcome.report(run.recording(), to);
        if let Outcome::Due(at) = outcome {
            self.head_for(run, To::Time(at));
        } else if to > here {
            self.go_to(run, to);
        }
        self.halt();
        self.status = Status::plain(report.unwrap_or_default()).followed_by(said);
        // Nodes come to trust a peer again without a caption.
        if matches!(outcome, Outcome::Noticed(_)) && run.is_noticed_since_last_beat() {
            self.notify(NOTICED);
        }
        true
    }
}

/// The outcome at which the request that begins at position `from` has finished; `None` if that is not soon.
fn end_of_request(run: &mut Run, request: RequestId, from: u64) -> Option<Outcome> {
    let end = run.end_of(Effect::Request(request), from)?;
    Some(Outcome::Finished { request, to: after_hints_in_flight(run, from, end) })
}

/// The first position from `earliest` on at which the hints are delivered that the action at `from` has made deliverable.
fn end_of_handoffs(run: &mut Run, from: u64, earliest: u64) -> u64 {
    let end = run.end_of(Effect::Handoffs, earliest).unwrap_or(earliest);
    after_hints_in_flight(run, from, end)
}

/// The first position from `end` on at which the hints that were replayed since `from`, and their acks, have arrived or are lost.
/// A node tries to deliver a new hint at once, so playback would otherwise rest with that hint halfway.
fn after_hints_in_flight(run: &Run, from: u64, end: u64) -> u64 {
    let messages = run.recording().trace().messages();
    let sent = |position| messages.partition_point(|message| message.sent_at <= position);
    [Kind::Hint, Kind::HintAck].into_iter().fold(end, |end, kind| {
        let of_kind =
            messages.range(sent(from)..sent(end)).iter().filter(|it| it.envelope.message.kind() == kind);
        of_kind.filter_map(|message| message.fate).map(|fate| fate.position).fold(end, u64::max)
    })
}

/// The position of the last ring switch or range drop between the action at `from` and the next action; `None` if there is none.
pub(crate) fn end_of_rebalancing(run: &Run, from: u64) -> Option<u64> {
    let events = (from + 1..).zip(run.recording().trace().events_between(from, u64::MAX));
    let undisturbed = events.take_while(|(_, event)| !matches!(event.what, What::Act { .. }));
    let is_an_end = |note: &Note| matches!(note, Note::Switched { .. } | Note::RangeDropped { .. });
    undisturbed.filter(|(_, event)| event.notes.iter().any(is_an_end)).last().map(|(position, _)| position)
}
