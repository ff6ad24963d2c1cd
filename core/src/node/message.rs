//! The messages between nodes.

use super::anti_entropy::{Comparison, ExchangeId};
use super::gossip::Exchange;
use super::outbox::Request;
use super::tombstones::Tombstone;
use super::transfer::Transfer;
use crate::id::{Key, NodeId, RequestId};
use crate::version::Siblings;
use alloc::boxed::Box;
use alloc::vec::Vec;

/// A message with its sender and receiver. The host delivers it to `to` as [`Input::Delivered`](crate::Input::Delivered).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Envelope {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The epoch of the sender's [`Plan`](crate::Plan).
    pub epoch: u32,
    /// The payload.
    pub message: Message,
}

/// A message between nodes. Data is always sent as **resulting versions**, never as a bare value, so replicas merge and never
/// overwrite.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Message {
    /// Coordinator to replica: merge these versions and acknowledge.
    Write {
        /// The put or delete it belongs to.
        request: RequestId,
        /// The key.
        key: Key,
        /// What the coordinator holds after its own write; only the new version under last-write-wins with
        /// [`Coordination::Any`](crate::Coordination::Any).
        versions: Siblings,
        /// The owner for which the receiver is to keep them as a hint; `None` if it is itself a replica of the key.
        hint_for: Option<NodeId>,
    },
    /// Replica to coordinator: merged.
    WriteAck {
        /// The put or delete it belongs to.
        request: RequestId,
    },
    /// Coordinator to replica: return the versions of this key. Under [`Coordination::Any`](crate::Coordination::Any), also a
    /// *probe* by a node that must forward a put or delete, to find a replica that is up.
    Read {
        /// The get it belongs to.
        request: RequestId,
        /// The key.
        key: Key,
    },
    /// Replica to coordinator: the versions that it holds. An empty set also counts as a reply.
    ReadReply {
        /// The get it belongs to.
        request: RequestId,
        /// What the replica holds.
        versions: Siblings,
    },
    /// A node that cannot coordinate a request forwards it to one that can. A request is forwarded at most once.
    Forward {
        /// The request as the client made it.
        request: Request,
    },
    /// Coordinator to a stale replica: merge these versions (read repair).
    Repair {
        /// The get that found the replica stale.
        request: RequestId,
        /// The key.
        key: Key,
        /// What the get found.
        versions: Siblings,
    },
    /// Replica to coordinator: repaired.
    RepairAck {
        /// The get it belongs to.
        request: RequestId,
    },
    /// Hint holder to owner: merge these hints and acknowledge.
    Hint {
        /// The number of the batch. The holder never uses it for other hints, even after a restart.
        batch: u64,
        /// The hints, at most [`super::batch::MAX_BATCH`].
        hints: Vec<(Key, Siblings)>,
    },
    /// Owner to holder: merged.
    HintAck {
        /// The number of the batch.
        batch: u64,
        /// The keys of the hints that the owner refused.
        refused: Vec<Key>,
    },
    /// One of the three messages of a gossip exchange.
    Gossip(Exchange),
    /// Between two replicas: one step of an anti-entropy exchange.
    Merkle {
        /// The exchange it belongs to.
        exchange: ExchangeId,
        /// The step.
        comparison: Comparison,
    },
    /// First owner of a deleted key to a member: confirm that the tombstone can be collected, or drop it.
    Collect {
        /// Which tombstone. It is boxed, since it would double the size of every message.
        tombstone: Box<Tombstone>,
    },
    /// Member to first owner: the response to [`Message::Collect`].
    CollectAck {
        /// The request being answered.
        tombstone: Box<Tombstone>,
        /// Whether this member agrees to the collection.
        confirmed: bool,
    },
    /// Replica to coordinator, instead of a reply or acknowledgement: this node does not serve the key. Does not count towards
    /// R or W.
    NotServed {
        /// The request.
        request: RequestId,
        /// Whether it was a read. If it was a write, the replica has still merged it.
        read: bool,
        /// Why.
        why: Unserved,
    },
    /// One step of a range transfer.
    Transfer(Transfer),
    /// The acknowledgement of a [`Transfer::Owed`] batch.
    TransferAck {
        /// The number of the batch.
        batch: u64,
    },
}

/// Why a replica does not serve a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Unserved {
    /// It is becoming an owner of the key, but does not have all the data yet.
    NotReady,
    /// It no longer owns the key.
    Moved,
}

/// The kind of a [`Message`], without its payload. Each variant shows its [name](Kind::name).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// `write`
    Write,
    /// `write-ack`
    WriteAck,
    /// `read`
    Read,
    /// `read-reply`
    ReadReply,
    /// `forward`
    Forward,
    /// `repair`
    Repair,
    /// `repair-ack`
    RepairAck,
    /// `hint`: replay to the owner. The message that stores a hint is a `write`.
    Hint,
    /// `hint-ack`
    HintAck,
    /// `gossip`
    Gossip,
    /// `merkle`
    Merkle,
    /// `collect`
    Collect,
    /// `collect-ack`
    CollectAck,
    /// `transfer`
    Transfer,
    /// `transfer-ack`
    TransferAck,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Self; 15] = [
        Self::Write,
        Self::WriteAck,
        Self::Read,
        Self::ReadReply,
        Self::Forward,
        Self::Repair,
        Self::RepairAck,
        Self::Hint,
        Self::HintAck,
        Self::Gossip,
        Self::Merkle,
        Self::Collect,
        Self::CollectAck,
        Self::Transfer,
        Self::TransferAck,
    ];

    /// Its name in scenarios, traces and metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::WriteAck => "write-ack",
            Self::Read => "read",
            Self::ReadReply => "read-reply",
            Self::Forward => "forward",
            Self::Repair => "repair",
            Self::RepairAck => "repair-ack",
            Self::Hint => "hint",
            Self::HintAck => "hint-ack",
            Self::Gossip => "gossip",
            Self::Merkle => "merkle",
            Self::Collect => "collect",
            Self::CollectAck => "collect-ack",
            Self::Transfer => "transfer",
            Self::TransferAck => "transfer-ack",
        }
    }
}

impl Message {
    /// Its kind.
    #[must_use]
    pub const fn kind(&self) -> Kind {
        match self {
            Self::Write { .. } => Kind::Write,
            Self::WriteAck { .. } => Kind::WriteAck,
            Self::Read { .. } => Kind::Read,
            Self::ReadReply { .. } => Kind::ReadReply,
            Self::Forward { .. } => Kind::Forward,
            Self::Repair { .. } => Kind::Repair,
            Self::RepairAck { .. } => Kind::RepairAck,
            Self::Hint { .. } => Kind::Hint,
            Self::HintAck { .. } => Kind::HintAck,
            Self::Gossip(_) => Kind::Gossip,
            Self::Merkle { .. } => Kind::Merkle,
            Self::Collect { .. } => Kind::Collect,
            Self::CollectAck { .. } => Kind::CollectAck,
            Self::NotServed { read: true, .. } => Kind::ReadReply,
            Self::NotServed { read: false, .. } => Kind::WriteAck,
            Self::Transfer(_) => Kind::Transfer,
            Self::TransferAck { .. } => Kind::TransferAck,
        }
    }

    /// The client request that it belongs to; `None` for background traffic.
    #[must_use]
    pub const fn request(&self) -> Option<RequestId> {
        match self {
            Self::Write { request, .. }
            | Self::WriteAck { request }
            | Self::Read { request, .. }
            | Self::ReadReply { request, .. }
            | Self::Repair { request, .. }
            | Self::RepairAck { request }
            | Self::NotServed { request, .. } => Some(*request),
            Self::Forward { request } => Some(request.id),
            Self::Hint { .. } | Self::HintAck { .. } => None,
            Self::Gossip(_)
            | Self::Merkle { .. }
            | Self::Collect { .. }
            | Self::CollectAck { .. }
            | Self::Transfer(_)
            | Self::TransferAck { .. } => None,
        }
    }
}
