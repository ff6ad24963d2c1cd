//! The steps of the playground. It plays each action until it *rests*: its last message has arrived. So that picture is a step too,
//! and from there a visitor can return to the action's first step.

use super::waypoints::NEAR;
use super::{Experiment, Performed, Story, Subject, Waypoint};
use ringside_core::Kind;
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, Op, Recording};
use std::mem::discriminant;

impl Story {
    /// The moments near `position` at which actions rest, as further stops for [`Story::step`]. Only actions that begin after the
    /// position `since` count.
    #[must_use]
    pub fn rests_near(&self, recording: &Recording, position: u64, since: u64) -> Vec<Spot> {
        let trace = recording.trace();
        let (before, after) = self.around(position);
        let near = before.iter().rev().take(NEAR).chain(after.iter().take(NEAR));
        let actions = near.filter(|beat| {
            beat.position > since && (trace.act_at(beat.position).is_some() || beat.sends_request(trace))
        });
        let rests =
            actions.filter_map(|beat| match (experiment_at(recording, beat.position), beat.subject) {
                (Some(experiment), _) => experiment.is_one_action().then_some(experiment.ends),
                (None, Subject::Request(request)) => self.rest_of(recording, trace.op(request)?),
                (None, _) => None,
            });
        let simulated = rests.filter(|rest| *rest <= self.read);
        simulated.map(|position| Spot { position, at: trace.time_of(position) }).collect()
    }

    /// The position at which the last message of a request arrives or is lost. `None` if that is before the answer, or if the story
    /// has turned to something else by then.
    fn rest_of(&self, recording: &Recording, op: &Op) -> Option<u64> {
        let sent = op.sent.iter().map(|id| recording.trace().message(*id));
        // The ring draws the ack of a read repair only if it is lost.
        let fates = sent.filter_map(|message| {
            message
                .fate
                .filter(|fate| message.envelope.message.kind() != Kind::RepairAck || fate.lost.is_some())
        });
        let last = fates.map(|fate| fate.position).filter(|at| *at <= self.read).max()?;
        (last > op.end.as_ref()?.position && self.at(last).subject == Subject::Request(op.request))
            .then_some(last)
    }

    /// Whether the waypoint `here` has the same picture as the `step` before it: both show a request that has come to rest.
    #[must_use]
    pub fn repeats(&self, recording: &Recording, step: Waypoint, here: Waypoint) -> bool {
        let [from, to] = [step, here].map(|it| it.spot().position);
        let Subject::Request(request) = self.at(to).subject else { return false };
        let has_rested = |op: &Op| {
            op.end_by(from).is_some() && self.rest_of(recording, op).is_none_or(|rest| rest <= from)
        };
        here.phase.is_none()
            && step.shows_outcome()
            && self.at(from) == self.at(to)
            && experiment_at(recording, to).is_none()
            && recording.trace().op(request).is_some_and(has_rested)
    }

    /// The first step of the manual request, repair or change of the members that rests at `here`; `None` if there is no such action. `next` is the
    /// step after `here`.
    #[must_use]
    pub fn first_step_of_action(
        &self,
        recording: &Recording,
        here: Waypoint,
        next: Option<Waypoint>,
    ) -> Option<Waypoint> {
        let trace = recording.trace();
        let (beats, _) = self.around(here.begun());
        let (begun, act) = beats
            .iter()
            .rev()
            .take(NEAR)
            .find_map(|it| Some((it, trace.act_at(it.position).filter(|act| **act != Act::Note)?)))?;
        let shown = beats.last()?;
        let is_own = recording.own_acts().iter().any(|placed| placed.after + 1 == begun.position)
            && experiment_at(recording, begun.position).is_none_or(|it| it.is_one_action());
        let goes_on = next.map(|next| self.at(next.begun())).is_some_and(|next| {
            let is_action = next != *shown && trace.act_at(next.position).is_some();
            !is_action && discriminant(&next.subject) == discriminant(&shown.subject)
        });
        let start = Waypoint::at(Spot { position: begun.position, at: trace.time_of(begun.position) });
        let first = match (act, begun.subject, shown.subject) {
            (Act::Operation(_), Subject::Request(request), Subject::Request(_) | Subject::Handoff(_)) => {
                let op = trace.op(request)?;
                // Playback rests at a stale answer, since the read repair would hide its cause.
                let is_at_stale_answer = here.phase.is_none()
                    && op.end_by(here.spot().position)?.position == here.spot().position
                    && recording.missed_write(op).is_some();
                Waypoint::of_path(recording, op).first().copied().filter(|_| !goes_on || is_at_stale_answer)
            }
            (Act::Repair(_), _, Subject::Exchange(_))
            | (Act::Join(_) | Act::Leave(_) | Act::Remove(_), _, Subject::Rebalance(_)) => {
                (!goes_on).then_some(start)
            }
            _ => None,
        };
        first.filter(|first| is_own && *first != here)
    }
}

impl Performed {
    /// Whether the experiment is a single put or change of the members, which a visitor steps through as any other.
    #[must_use]
    pub const fn is_one_action(&self) -> bool {
        matches!(self.kind, Experiment::MissWrite | Experiment::AddNode | Experiment::RemoveNode)
    }
}

/// The experiment to which the event at this position belongs.
fn experiment_at(recording: &Recording, position: u64) -> Option<Performed> {
    Performed::latest(recording, position).filter(|latest| position <= latest.ends)
}
