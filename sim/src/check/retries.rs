//! The reads that a get sends because a replica is silent. Ringside sends them after half the timeout, and Cassandra much sooner.

use crate::history::trace::{MessageRecord, Op, Trace, What};
use crate::model::preset::Store;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::{Kind, Level, NodeId};

/// The retries of a request, up to a position.
#[derive(Clone, Copy)]
pub(super) struct Retries<'a> {
    pub(super) trace: &'a Trace,
    pub(super) op: &'a Op,
    pub(super) position: u64,
}

impl Retries<'_> {
    /// The further replicas that were asked in place of silent ones, in order.
    pub(super) fn asked(self) -> impl Iterator<Item = NodeId> {
        let Self { trace, op, position } = self;
        let is_retry = move |sent: &&MessageRecord| {
            sent.sent_at <= position
                && sent.copy_of.is_none()
                && sent.envelope.message.kind() == Kind::Read
                && trace.event(sent.sent_at).is_some_and(|event| matches!(event.what, What::Woke(..)))
        };
        let sent = op.sent.iter().filter(|_| !op.kind.is_write()).map(|id| trace.message(*id));
        sent.filter(is_retry).map(|sent| sent.envelope.to)
    }

    /// A replica whose reply counted for a get at this level, and which was asked in its second or a later retry.
    pub(super) fn second(self, level: Level) -> Option<NodeId> {
        let end =
            self.op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok && level != Level::EachQuorum)?;
        self.asked().skip(1).find(|node| end.replies.contains(node))
    }

    /// The replica that Cassandra would have asked sooner. Where a second retry decided the get, that would not have helped.
    pub(super) fn late(self, level: Level) -> Option<NodeId> {
        self.asked().next().filter(|_| level != Level::EachQuorum && self.second(level).is_none())
    }
}

impl Recording {
    /// Whether a get has succeeded only after a retry that Cassandra would have sent sooner, in a run with the `cassandra` preset.
    /// Its latency is then Ringside's, and not that store's. False in a lesson, and at `EACH_QUORUM`, where Cassandra never retries.
    #[must_use]
    pub fn has_late_retry(&self, get: &Op) -> bool {
        let Some(end) = get.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok) else { return false };
        let retries = Retries { trace: self.trace(), op: get, position: end.position };
        !get.kind.is_write()
            && self.scenario().lesson.is_none()
            && Store::of(self.setup()) == Some(Store::Cassandra)
            && retries.asked().any(|node| end.replies.contains(&node))
            && self.trace().level(self.setup(), get) != Level::EachQuorum
    }
}
