//! The differences from Cassandra and Riak that show in a single request.

use super::writes;
use crate::history::trace::{Event, MessageRecord, Op, OpEnd};
use crate::model::references::OpOutcome;
use crate::model::vocabulary::level_name;
use crate::recording::Recording;
use ringside_core::node::outbox::{Answer, Outcome, Refusal};
use ringside_core::{Config, Kind, Level, NodeId, Quorum, Time};
use std::cell::OnceCell;

/// A request that has ended by `position`, with the configuration that was in force when it began.
pub(super) struct Request<'r> {
    pub(super) recording: &'r Recording,
    pub(super) position: u64,
    pub(super) config: &'r Config,
    pub(super) op: &'r Op,
    pub(super) end: &'r OpEnd,
    pub(super) level: Level,
    /// Shared by all requests, and filled only if a rule needs it, since that reads the whole trace.
    pub(super) pending: &'r OnceCell<Vec<Vec<writes::PendingMoves>>>,
}

/// Returns a warning if the rule affected the request.
type Rule = fn(&Request<'_>) -> Option<String>;

pub(super) const CASSANDRA_RULES: &[Rule] =
    &[counted_fallback, writes::hint_on_fallback, writes::pending_owner];
pub(super) const RIAK_RULES: &[Rule] = &[distinct_nodes, tombstone_sibling];

impl Request<'_> {
    pub(super) fn name(&self, node: NodeId) -> &str {
        self.recording.setup().name(node)
    }

    /// Names the request at the start of a sentence: `The get r1 at level local-quorum`.
    pub(super) fn subject(&self) -> String {
        format!("The {} {} at level {}", self.op.kind.name(), self.op.id, level_name(self.level))
    }

    pub(super) fn event(&self, position: u64) -> Option<&Event> {
        self.recording.trace().event(position)
    }

    fn answer(&self) -> Option<&Answer> {
        let answers = &self.event(self.end.position)?.answers;
        answers.iter().find(|(id, _)| *id == self.op.request).map(|(_, answer)| answer)
    }

    pub(super) fn messages(&self, kind: Kind) -> impl Iterator<Item = &MessageRecord> {
        let all = self.op.sent.iter().map(|id| self.recording.trace().message(*id));
        all.filter(move |sent| sent.sent_at <= self.position && sent.envelope.message.kind() == kind)
    }

    /// When a message arrived, if that was within the coordinator's timeout.
    pub(super) fn arrival(&self, sent: &MessageRecord) -> Option<Time> {
        let fate = sent.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.position)?;
        (fate.at <= self.op.start + self.config.timeout).then_some(fate.at)
    }

    /// The preference list, as the coordinator knew it.
    pub(super) fn preference(&self) -> Option<&[NodeId]> {
        self.recording.trace().preference(self.op, self.position)
    }
}

fn counted_fallback(request: &Request<'_>) -> Option<String> {
    let Request { config, end, level, .. } = request;
    if config.quorum != Quorum::Sloppy
        || end.outcome != OpOutcome::Ok
        || matches!(level, Level::Count(_) | Level::Any)
    {
        return None;
    }
    let preference = request.preference()?;
    let fallback = end.replies.iter().find(|node| !preference.contains(node))?;
    Some(format!(
        "{} counted the fallback {}: the quorum is sloppy, so reads and writes need not overlap. Cassandra counts only \
         replicas, as quorum = \"strict\" does.",
        request.subject(),
        request.name(*fallback)
    ))
}

fn distinct_nodes(request: &Request<'_>) -> Option<String> {
    let Outcome::Refused(Refusal::TooFewNodes { have: have @ 1.., need }) = request.answer()?.outcome else {
        return None;
    };
    // A strict quorum corresponds to Riak's `pr` and `pw`. With those, a node that is down fails the request in Riak too.
    let is_everyone = have as usize >= request.recording.ring().members().len();
    // Riak refuses an R or W above N too.
    let is_valid = need <= request.config.n;
    (is_valid && (request.config.quorum == Quorum::Sloppy || is_everyone)).then(|| {
        format!(
            "The {} {} failed because it needs {need} distinct nodes and had {have}. Riak counts vnodes, and one node can run \
             all vnodes of a key, so it succeeds there.",
            request.op.kind.name(),
            request.op.id
        )
    })
}

fn tombstone_sibling(request: &Request<'_>) -> Option<String> {
    let found = request.end.returned.as_ref().filter(|_| !request.op.kind.is_write())?;
    (1..found.versions().len()).contains(&found.values().count()).then(|| {
        format!(
            "The get {} found a tombstone concurrent with a value, and returned only values. Riak also returns the \
             tombstone, as a sibling that is marked as deleted.",
            request.op.id
        )
    })
}
