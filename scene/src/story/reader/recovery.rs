//! Follows the gossip that ends the suspicions after a visitor's restart or heal. An author's story keeps to the author's steps.

use super::Reader;
use crate::facts::delivery::is_lost_by;
use crate::facts::is_manual;
use crate::facts::recovery::{MOST_NODES, Tiding};
use crate::story::{Performed, Subject};
use ringside_sim::{Act, Event, Recording, Setup, What};

impl Reader {
    /// Notes an action whose gossip is to be followed. Lessons and experiments have explanations of their own.
    pub(super) fn note_recovery(&mut self, recording: &Recording, act: &Act) {
        if act.starts().is_some() && !matches!(act, Act::Join(_)) || matches!(act, Act::Resume(_) | Act::Heal)
        {
            let is_followed = self.scripted
                && is_manual(recording, self.position)
                && self.is_small
                && !self.is_in_experiment(recording);
            self.recovery = is_followed.then_some(self.position);
        }
    }

    /// The recovery as the subject, if the event ends a suspicion while the story has nothing else in flight.
    pub(super) fn end_of_suspicion(&self, recording: &Recording, event: &Event) -> Option<Subject> {
        let trace = recording.trace();
        let begun = self.recovery?;
        let What::Delivered(id) = event.what else { return None };
        Tiding::of(trace, id)?;
        let is_free = !self.is_occupied(trace, event)
            && !self.follows_workload_request(event)
            && !self.awaits_timeout(recording, event)
            && !self.is_in_experiment(recording);
        (is_free && Tiding::between(trace, begun, self.position).any(|tiding| tiding.id == id))
            .then_some(Subject::Recovery(begun))
    }

    /// Whether the subject is a request that has lost a message, and so goes on until its timeout.
    fn awaits_timeout(&self, recording: &Recording, event: &Event) -> bool {
        let trace = recording.trace();
        let Subject::Request(request) = self.last.subject else { return false };
        trace.op(request).is_some_and(|op| {
            event.at <= op.start + recording.setup().config.timeout
                && op.sent.iter().any(|id| is_lost_by(trace.message(*id), self.position))
        })
    }

    fn is_in_experiment(&self, recording: &Recording) -> bool {
        Performed::latest(recording, self.position).is_some_and(|latest| self.position <= latest.ends)
    }
}

/// Whether a cluster is small enough for its gossip to be followed.
pub(super) fn is_small(setup: &Setup) -> bool {
    setup.names.len() <= MOST_NODES
}
