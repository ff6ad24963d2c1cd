//! Client requests and responses, and the outbox that collects a node's output.

use super::message::{Envelope, Message};
use super::note::Note;
use crate::config::{Config, Level};
use crate::id::{Key, NodeId, RequestId, Value};
use crate::version::{Context, Siblings};
use alloc::vec::Vec;

/// A client's request, as it reaches a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Request {
    /// Its id. A retry must use a new one.
    pub id: RequestId,
    /// The key.
    pub key: Key,
    /// The operation.
    pub ask: Ask,
}

/// A client operation on a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Ask {
    /// Read the key's versions.
    Get,
    /// Store this value.
    Put {
        /// The value.
        value: Value,
        /// The causal context from an earlier response. With `None`, the write is concurrent with all existing versions.
        context: Option<Context>,
    },
    /// Store a tombstone.
    Delete {
        /// The causal context. The delete supersedes only the versions that it covers.
        context: Option<Context>,
    },
    /// Like [`Ask::Get`], with an explicit consistency level.
    GetAt(Level),
    /// Like [`Ask::Put`], with an explicit consistency level.
    PutAt {
        /// The level.
        level: Level,
        /// The value.
        value: Value,
        /// The causal context from an earlier response.
        context: Option<Context>,
    },
    /// Like [`Ask::Delete`], with an explicit consistency level.
    DeleteAt {
        /// The level.
        level: Level,
        /// The causal context from an earlier response.
        context: Option<Context>,
    },
}

impl Ask {
    /// Whether it is a put or a delete.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self, Self::Get | Self::GetAt(_))
    }

    /// The same operation at this consistency level, overriding the configured one.
    ///
    /// ```
    /// use ringside_core::{Ask, Level};
    /// assert_eq!(Ask::Get.at(Level::Quorum).level(), Some(Level::Quorum));
    /// ```
    #[must_use]
    pub fn at(self, level: Level) -> Self {
        match self {
            Self::Get | Self::GetAt(_) => Self::GetAt(level),
            Self::Put { value, context } | Self::PutAt { value, context, .. } => {
                Self::PutAt { level, value, context }
            }
            Self::Delete { context } | Self::DeleteAt { context, .. } => Self::DeleteAt { level, context },
        }
    }

    /// The effective consistency level under these settings.
    pub(crate) const fn level_in(&self, config: &Config) -> Level {
        match self.level() {
            Some(level) => level,
            None if self.is_write() => config.writes(),
            None => config.reads(),
        }
    }

    /// Its explicit consistency level; `None` if the configured one applies.
    #[must_use]
    pub const fn level(&self) -> Option<Level> {
        match self {
            Self::GetAt(level) | Self::PutAt { level, .. } | Self::DeleteAt { level, .. } => Some(*level),
            Self::Get | Self::Put { .. } | Self::Delete { .. } => None,
        }
    }
}

/// The response to a client request, whether it succeeded or failed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Answer {
    /// The result.
    pub outcome: Outcome,
    /// The nodes whose responses counted, in arrival order.
    pub replies: Vec<NodeId>,
}

/// The result of a client request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Outcome {
    /// A put or delete received W acknowledgements. Holds the resulting versions.
    Stored(Siblings),
    /// A get received R replies. Holds their merged versions, which are empty if the key was not found.
    Found(Siblings),
    /// The request was rejected before anything was stored.
    Refused(Refusal),
    /// The request timed out. A put or delete may still take effect.
    TimedOut {
        /// The number of responses that counted.
        have: u32,
        /// The number of responses required.
        need: u32,
    },
    /// Blocking read repair timed out before enough replicas held the get's result.
    NotRepaired {
        /// The number of replicas known to hold it.
        have: u32,
        /// The number required: N − R + 1, or R under [`ReadFanout::Needed`](crate::ReadFanout::Needed).
        need: u32,
    },
}

/// Why a request was refused. Nothing was stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Refusal {
    /// Too few nodes are available to meet the consistency level, like Cassandra's `Unavailable` error.
    TooFewNodes {
        /// The number of available nodes whose responses would count.
        have: u32,
        /// The number of responses required.
        need: u32,
    },
    /// The context belongs to another key.
    ContextOfAnotherKey,
    /// The context covers writes that this coordinator never made.
    ContextFromNowhere,
    /// Too few nodes are available in one datacenter to meet the consistency level.
    TooFewThere {
        /// The datacenter, as an index into [`Ring::centres`](crate::Ring::centres).
        centre: u32,
        /// The number of available nodes there whose responses would count.
        have: u32,
        /// The number of responses required from there.
        need: u32,
    },
}

/// Collects the output of [`crate::Node::handle`], in order. A note precedes the message that it explains.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outbox {
    items: Vec<Out>,
    epoch: u32,
}

/// One output of a node, for the host to process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Out {
    /// Deliver this message to another node.
    Send(Envelope),
    /// Send this response to the client that made the request.
    Reply(RequestId, Answer),
    /// An event for observers. It can be ignored.
    Note(Note),
}

impl Outbox {
    /// An empty outbox.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the epoch of subsequent messages.
    pub(crate) const fn set_epoch(&mut self, epoch: u32) {
        self.epoch = epoch;
    }

    /// Appends a message for the host to deliver.
    pub fn send(&mut self, from: NodeId, to: NodeId, message: Message) {
        let epoch = self.epoch;
        self.items.push(Out::Send(Envelope { from, to, epoch, message }));
    }

    /// Appends a response to a client.
    pub fn reply(&mut self, request: RequestId, answer: Answer) {
        self.items.push(Out::Reply(request, answer));
    }

    /// Appends a note.
    pub fn note(&mut self, note: Note) {
        self.items.push(Out::Note(note));
    }

    /// What has been pushed so far.
    #[must_use]
    pub fn items(&self) -> &[Out] {
        &self.items
    }

    /// Removes and returns all items, in order.
    pub fn drain(&mut self) -> impl Iterator<Item = Out> + '_ {
        self.items.drain(..)
    }
}
