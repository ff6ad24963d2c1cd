//! Client operations: the request, the client, and the outcome.

use super::Failure;
use crate::history::causality::{WriteId, Writes};
use crate::model::references::{Hinted, MessageId, OpOutcome};
use crate::model::setup::Setup;
use crate::support::clock::Timestamp;
use ringside_core::version::Ties;
use ringside_core::{Content, Context, Dot, Key, Level, NodeId, RequestId, Siblings, Time, Value};
use smallvec::SmallVec;
use std::sync::Arc;

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Op {
    /// Its number, in the order of invocation from 0.
    pub request: RequestId,
    /// What made it.
    pub origin: Origin,
    /// Its name.
    pub id: String,
    /// The client that sent it.
    pub client: String,
    /// The key.
    pub key: Key,
    /// The kind of request.
    pub kind: OpKind,
    /// Its own consistency level; `None` if the configured one applied.
    pub level: Option<Level>,
    /// The node that the client sent it to.
    pub via: NodeId,
    /// The context that a put or delete carried.
    pub carried: Option<Context>,
    /// The writes of its key that this context truly covers, by the simulator's own record.
    pub saw: Arc<Writes>,
    /// When it was invoked.
    pub start: Time,
    /// The position in the run just after the event that invoked the operation.
    pub start_at: u64,
    /// The node that coordinated it, and the position at which it began to.
    pub coordinator: Option<(NodeId, u64)>,
    /// The dot of a put or delete, and the position at which it was minted.
    pub dot: Option<(Dot, u64)>,
    /// The identifier of the write that has this dot.
    pub write: Option<WriteId>,
    /// The timestamp of that write; `None` unless versioning is last-write-wins. It is boxed, since most operations have none.
    pub stamp: Option<Box<Stamp>>,
    /// The versions that the coordinator of a get held itself when it began to coordinate; `None` if it is neither a replica nor
    /// a fallback.
    pub own: Option<Siblings>,
    /// The messages that were sent on behalf of it, in order.
    pub sent: SmallVec<MessageId, 6>,
    /// The hints that were stored for it, each with the position at which it was stored.
    pub hinted: Box<[(Hinted, u64)]>,
    /// The replicas that got no hint for it since their outage was longer than the hint window, each with the position of that decision.
    pub unhinted: Box<[(NodeId, u64)]>,
    /// How it ended; `None` while it is pending.
    pub end: Option<OpEnd>,
}

/// A write's timestamp, and where it came from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stamp {
    /// The timestamp.
    pub timestamp: Timestamp,
    /// The node whose clock gave it.
    pub node: NodeId,
    /// The position at which it was taken.
    pub position: u64,
    /// By how many µs a wrong clock has put it ahead; negative if behind.
    pub skew: i64,
}

/// What made an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// It is the write of a key of `data` or `filler`. It has ended at position 0, without events, messages or a client.
    Preloaded,
    /// A step of the scenario.
    Scripted,
    /// One of the recording's [manual actions](crate::Recording::acts).
    Manual,
    /// It is one of the many requests of a workload.
    Workload,
}

/// The kind of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OpKind {
    /// A get.
    Get,
    /// A put of this value.
    Put(Value),
    /// A delete.
    Delete,
}

/// How an operation ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpEnd {
    /// The simulated time.
    pub at: Time,
    /// The position in the run from which the operation counts as ended.
    pub position: u64,
    /// The outcome.
    pub outcome: OpOutcome,
    /// The versions it returned: those a get read, or those a put or delete resulted in.
    pub returned: Option<Siblings>,
    /// The nodes whose answers counted, in the order they came.
    pub replies: SmallVec<NodeId, 4>,
    /// The cause, if the outcome is not `ok`.
    pub failure: Option<Failure>,
}

impl OpEnd {
    /// Whether the request was [refused as unavailable](Failure::is_unavailable).
    #[must_use]
    pub fn is_unavailable(&self) -> bool {
        self.failure.is_some_and(Failure::is_unavailable)
    }
}

impl Op {
    /// Whether its origin is [`Origin::Preloaded`].
    #[must_use]
    pub const fn is_preloaded(&self) -> bool {
        matches!(self.origin, Origin::Preloaded)
    }

    /// Whether its origin is [`Origin::Workload`].
    #[must_use]
    pub const fn is_of_workload(&self) -> bool {
        matches!(self.origin, Origin::Workload)
    }

    /// The rank of a write under last-write-wins. Of two writes, the higher one wins, as in `core/src/version/last_write_wins.rs`.
    pub(crate) fn rank(&self, ties: Ties) -> Option<(Timestamp, Option<Content>, Dot)> {
        let content = (ties == Ties::ByContent).then(|| match &self.kind {
            OpKind::Put(value) => Content::Value(value.clone()),
            OpKind::Delete | OpKind::Get => Content::Tombstone,
        });
        Some((self.stamp.as_ref()?.timestamp, content, self.dot?.0))
    }

    /// The [`unhinted`](Self::unhinted) replicas as of a position.
    #[must_use]
    pub fn unhinted_by(&self, position: u64) -> Vec<NodeId> {
        self.unhinted.iter().filter(|(_, since)| *since <= position).map(|(owner, _)| *owner).collect()
    }

    /// Whether it is a write at the level `any` that was acknowledged although no node had answered, or stored a hint.
    #[must_use]
    pub fn is_acknowledged_by_nobody(&self) -> bool {
        let is_unbacked = |end: &OpEnd| end.outcome == OpOutcome::Ok && end.replies.is_empty();
        !self.unhinted.is_empty() && self.end.as_ref().is_some_and(is_unbacked)
    }

    /// Why it did not succeed; `None` if it did, or has not ended.
    #[must_use]
    pub fn failure(&self) -> Option<Failure> {
        self.end.as_ref()?.failure
    }

    /// The error that its client had received by a position.
    #[must_use]
    pub fn error_by(&self, position: u64, setup: &Setup) -> Option<String> {
        Some(self.end_by(position)?.failure?.message(self, setup))
    }

    /// Whether it had succeeded before a position.
    pub(crate) fn was_acknowledged_before(&self, position: u64) -> bool {
        self.end.as_ref().is_some_and(|end| end.outcome == OpOutcome::Ok && end.position < position)
    }

    /// How it had ended at `position`; `None` if it was still pending.
    #[must_use]
    pub fn end_by(&self, position: u64) -> Option<&OpEnd> {
        self.end.as_ref().filter(|end| end.position <= position)
    }
}

impl OpKind {
    /// The word that JSON and the page use.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Get => "get",
            Self::Put(_) => "put",
            Self::Delete => "delete",
        }
    }

    /// Whether it is a put or a delete.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self, Self::Get)
    }
}
