//! Close-ups: copies of a run that single out a few of its many requests.
//!
//! A close-up has the same events at the same positions, and so the same snapshots. Only its trace is labelled differently: the
//! chosen requests read as a scenario's steps, and all others as those of a workload. So whatever can follow a scripted request can
//! follow these too.

use super::Recording;
use crate::history::trace::{Op, Trace};
use crate::model::references::MessageId;
use ringside_core::{RequestId, Time};

/// What a close-up is about. See [`Recording::single_out`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CloseUp {
    subject: RequestId,
    name: String,
    earlier: Option<RequestId>,
}

impl CloseUp {
    /// The request with which the close-up ends.
    #[must_use]
    pub const fn subject(&self) -> RequestId {
        self.subject
    }

    /// The name of that request in the whole run.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The request with which the close-up begins: an earlier one if it has two, and otherwise its subject.
    #[must_use]
    pub fn first(&self) -> RequestId {
        self.earlier.unwrap_or(self.subject)
    }

    /// Whether a request is one of the close-up's own.
    #[must_use]
    pub fn has(&self, request: RequestId) -> bool {
        request == self.subject || request == self.first()
    }

    /// Whether a message belongs to a request that the close-up leaves out.
    pub(super) fn hides(&self, trace: &Trace, id: MessageId) -> bool {
        trace.message(id).envelope.message.request().is_some_and(|request| !self.has(request))
    }
}

impl Recording {
    /// What this run singles out; `None` unless it is a close-up.
    #[must_use]
    pub const fn close_up(&self) -> Option<&CloseUp> {
        self.close_up.as_ref()
    }

    /// A close-up of a request, and of an `earlier` one that explains it. `None` unless the request has ended.
    ///
    /// The close-up ends with the last message of its subject that is delivered or lost by the [horizon](Recording::horizon_of), and
    /// cannot be simulated further. Its snapshots have no messages of other requests, and it is never under load. The clients of
    /// workloads are called `client 1`, `client 2` and so on.
    #[must_use]
    pub fn single_out(&self, subject: RequestId, earlier: Option<RequestId>) -> Option<Self> {
        let op = self.trace.op(subject).filter(|op| !op.is_preloaded())?;
        let answered = op.end.as_ref()?.position;
        let horizon = self.horizon_of(op);
        let fates = op.sent.iter().filter_map(|id| self.trace.message(*id).fate);
        let positions = fates.map(|fate| fate.position).chain(op.hinted.iter().map(|(_, stored)| *stored));
        let end = positions.filter(|it| self.trace.time_of(*it) <= horizon).fold(answered, u64::max);
        let precedes = |other: &Op| !other.is_preloaded() && other.start_at < op.start_at;
        let earlier = earlier.filter(|earlier| self.trace.op(*earlier).is_some_and(precedes));
        let close_up = CloseUp { subject, name: op.id.clone(), earlier };

        let mut run = self.with_other_acts(self.acts.clone(), end, end);
        run.trace.relabel(&|request| close_up.has(request));
        run.finished = true;
        run.close_up = Some(close_up);
        Some(run)
    }

    /// The time up to which a close-up follows a request, which is when its client would give up. By then its hints are stored. A
    /// close-up does not depend on how far beyond that time the run is simulated.
    #[must_use]
    pub fn horizon_of(&self, op: &Op) -> Time {
        op.start + self.snapshot(op.start_at).config.timeout.times(2)
    }
}
