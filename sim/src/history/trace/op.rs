//! Client operations: the request, the client, and the outcome.

use crate::history::causality::{WriteId, Writes};
use crate::model::references::{Hinted, MessageId, OpOutcome};
use ringside_core::{Context, Dot, Key, Level, NodeId, RequestId, Siblings, Time, Value};
use std::sync::Arc;

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Op {
    /// Its number, in the order of invocation from 0.
    pub request: RequestId,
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
    /// The versions that the coordinator of a get held itself when it began to coordinate; `None` if it is neither a replica nor
    /// a fallback.
    pub own: Option<Siblings>,
    /// The messages that were sent on behalf of it, in order.
    pub sent: Vec<MessageId>,
    /// The hints that were stored for it, each with the position at which it was stored.
    pub hinted: Vec<(Hinted, u64)>,
    /// How it ended; `None` while it is pending.
    pub end: Option<OpEnd>,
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
    pub replies: Vec<NodeId>,
    /// The error that the client receives if the outcome is not `ok`.
    pub error: Option<String>,
}

impl OpEnd {
    /// If the request was refused as unavailable before it began, the responses that were available: `0 of 2 acks from west`.
    #[must_use]
    pub fn refused(&self) -> Option<&str> {
        self.error.as_deref()?.strip_prefix("unavailable: ")
    }
}

impl Op {
    /// Whether it is the write of a key of `data` or `filler`. It has ended at position 0, without events, messages or a client.
    #[must_use]
    pub const fn is_preloaded(&self) -> bool {
        self.start_at == 0 && self.client.is_empty()
    }

    /// Whether it is one of the many requests of a workload.
    #[must_use]
    pub fn is_of_workload(&self) -> bool {
        crate::model::workload::parse_name(&self.id).is_some()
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
