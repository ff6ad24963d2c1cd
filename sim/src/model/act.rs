//! Actions: everything that can be done to a [`World`](crate::World). Scenario steps and manual actions use the same type.

mod nodes;

use crate::model::references::MessageId;
use crate::model::workload::Workload;
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::{Key, Kind, Level, NodeId, Value};
use std::hash::{Hash, Hasher};

use crate::model::vocabulary::ConfigChange;

/// An action: a client request, a fault, an admin command or a change of settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Act {
    /// A client sends a request to a node.
    Operation(Operation),
    /// The node stops and loses everything that is not on its disk.
    Crash(NodeId),
    /// The node starts again on its disk, as a new actor. Does nothing to a node that is running.
    Restart(NodeId),
    /// The node starts again on an empty disk, as a new actor; if it runs, it crashes first.
    Wipe(NodeId),
    /// The node restarts, as a new actor, on the disk contents that it last started with. A running node crashes first.
    RestartOld(NodeId),
    /// Splits the network: only nodes of the same group reach each other. Nodes in no group form one more group.
    /// Replaces an earlier partition.
    Partition(Vec<Vec<NodeId>>),
    /// Changes a link in one direction.
    Link(LinkChange),
    /// Ends the partition and every link change; holds stay.
    Heal,
    /// Messages that match are held from now on, until a release that covers them.
    Hold(Matcher),
    /// Ends the holds that this matcher covers and sends their messages in order, each with a fresh delay.
    Release(Matcher),
    /// The next `count` messages that match are lost.
    Drop {
        /// Which messages.
        matcher: Matcher,
        /// How many.
        count: u32,
    },
    /// The next `count` messages that match are sent twice.
    Duplicate {
        /// Which messages.
        matcher: Matcher,
        /// How many.
        count: u32,
    },
    /// The latest `count` messages that match are sent again, in the order in which they were sent.
    Replay {
        /// Which messages.
        matcher: Matcher,
        /// How many, at most `Act::MAX_REPLAYED`.
        count: u32,
    },
    /// The next `count` messages that match arrive with a wrong checksum: their receiver notices and discards them.
    Corrupt {
        /// Which messages.
        matcher: Matcher,
        /// How many.
        count: u32,
    },
    /// Suspends the node until it is resumed. Its incoming messages, requests and timers wait.
    Pause(NodeId),
    /// Resumes the node. It first processes the inputs that arrived during the pause.
    Resume(NodeId),
    /// Messages from and to this node are slowed down by a factor from now on.
    Slow {
        /// The node.
        node: NodeId,
        /// The multiplier of their delays, at least 1. A factor of 1 ends the slowdown.
        factor: u32,
    },
    /// The node's wall clock jumps.
    Skew {
        /// The node.
        node: NodeId,
        /// By how many µs: ahead, or back if negative.
        by: i64,
    },
    /// From now on the node's wall clock runs at another rate.
    Drift {
        /// The node.
        node: NodeId,
        /// How many millionths faster; slower if negative. At most a million either way.
        millionths: i32,
    },
    /// Starts a workload: clients send requests for a period of time.
    Workload(Workload),
    /// Changes settings of every node.
    Set(ConfigChange),
    /// The node starts an anti-entropy exchange with every peer now.
    Repair(NodeId),
    /// The node starts if it is not running, and receives the admin command to join the cluster.
    Join(NodeId),
    /// The node hands over its keys and stops being a member.
    Leave(NodeId),
    /// Aborts the pending membership change of this node: its join, leave, replacement or removal.
    Abort(NodeId),
    /// The node takes the place of a member that is dead.
    Replace {
        /// The dead member.
        dead: NodeId,
        /// The node that takes its place.
        new: NodeId,
    },
    /// A dead member stops being a member, and no node takes its place.
    Remove(NodeId),
    /// Changes nothing: the step only narrates.
    Note,
    /// Changes what the network does to every message.
    Network(NetworkChange),
    /// Stops all running workloads. They send no further requests.
    StopWorkloads,
    /// Applies to one message that is in flight or held. Has no effect once the message was delivered or lost.
    ToMessage {
        /// The message. Numbers follow the order of sending, so the same run gives the same numbers.
        message: MessageId,
        /// What is done to it.
        deed: Deed,
    },
}

/// An action on a single message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Deed {
    /// The message arrives now, before any other event, even if the network would have lost it at random.
    Deliver,
    /// It is lost.
    Drop,
    /// The message is held until it is released, individually or with others.
    Hold,
    /// The held message is sent on with a fresh delay.
    Release,
    /// A copy of it is sent.
    Duplicate,
}

impl Deed {
    /// Every action on a single message.
    pub(crate) const ALL: [Self; 5] = [Self::Deliver, Self::Drop, Self::Hold, Self::Release, Self::Duplicate];

    /// Its key in a step of a scenario.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Deliver => "deliver",
            Self::Drop => "drop",
            Self::Hold => "hold",
            Self::Release => "release",
            Self::Duplicate => "duplicate",
        }
    }
}

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its name in the scenario, unique in a run.
    pub id: String,
    /// The client's name.
    pub client: String,
    /// The node that the client sends the request to.
    pub via: NodeId,
    /// Whether the client chooses the node when it sends the request, as for a step without `via`. Until then, `via` is the key's
    /// first replica on the initial ring. The trace has the node that was chosen.
    pub chooses_node: bool,
    /// The key.
    pub key: Key,
    /// The kind of request, with its arguments.
    pub kind: OperationKind,
}

impl Hash for Operation {
    /// Hashes the node that is asked, but not how it was chosen.
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { id, client, via, chooses_node: _, key, kind } = self;
        (id, client, via, key, kind).hash(state);
    }
}

/// The kinds of client request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum OperationKind {
    /// Read the key.
    Get,
    /// Store a value.
    Put {
        /// The value.
        value: Value,
        /// The context it carries.
        context: Carried,
    },
    /// Store a tombstone.
    Delete {
        /// The context it carries.
        context: Carried,
    },
    /// As [`OperationKind::Get`], with its own consistency level.
    GetAt {
        /// The level.
        level: Level,
    },
    /// As [`OperationKind::Put`], with its own consistency level.
    PutAt {
        /// The level.
        level: Level,
        /// The value.
        value: Value,
        /// The context it carries.
        context: Carried,
    },
    /// As [`OperationKind::Delete`], with its own consistency level.
    DeleteAt {
        /// The level.
        level: Level,
        /// The context it carries.
        context: Carried,
    },
}

impl OperationKind {
    /// The same operation at this consistency level, which overrides the settings.
    #[must_use]
    pub fn at(self, level: Level) -> Self {
        match self {
            Self::Get | Self::GetAt { .. } => Self::GetAt { level },
            Self::Put { value, context } | Self::PutAt { value, context, .. } => {
                Self::PutAt { level, value, context }
            }
            Self::Delete { context } | Self::DeleteAt { context, .. } => Self::DeleteAt { level, context },
        }
    }

    /// Its key in a step of a scenario.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Get | Self::GetAt { .. } => "get",
            Self::Put { .. } | Self::PutAt { .. } => "put",
            Self::Delete { .. } | Self::DeleteAt { .. } => "delete",
        }
    }

    /// Its own consistency level; `None` if the configured one applies.
    #[must_use]
    pub const fn level(&self) -> Option<Level> {
        match self {
            Self::GetAt { level } | Self::PutAt { level, .. } | Self::DeleteAt { level, .. } => Some(*level),
            Self::Get | Self::Put { .. } | Self::Delete { .. } => None,
        }
    }

    /// Whether it is a put or a delete.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self, Self::Get | Self::GetAt { .. })
    }

    /// The context of a put or delete.
    #[must_use]
    pub const fn context(&self) -> Option<&Carried> {
        match self {
            Self::Put { context, .. }
            | Self::PutAt { context, .. }
            | Self::Delete { context }
            | Self::DeleteAt { context, .. } => Some(context),
            Self::Get | Self::GetAt { .. } => None,
        }
    }

    /// A mutable reference to the context of a put or delete.
    pub const fn context_mut(&mut self) -> Option<&mut Carried> {
        match self {
            Self::Put { context, .. }
            | Self::PutAt { context, .. }
            | Self::Delete { context }
            | Self::DeleteAt { context, .. } => Some(context),
            Self::Get | Self::GetAt { .. } => None,
        }
    }

    /// The value of a put.
    #[must_use]
    pub const fn value(&self) -> Option<&Value> {
        match self {
            Self::Put { value, .. } | Self::PutAt { value, .. } => Some(value),
            Self::Get | Self::GetAt { .. } | Self::Delete { .. } | Self::DeleteAt { .. } => None,
        }
    }
}

/// Which context a put or delete carries.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Carried {
    /// The join of all contexts that this client has received for the key.
    #[default]
    Session,
    /// None: the write is concurrent with everything.
    Nothing,
    /// The context that the operation of that name returned; none if it has returned nothing.
    Of(String),
}

/// A change of one link in one direction. Fields that are `None` change nothing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LinkChange {
    /// The sending node.
    pub from: NodeId,
    /// The receiving node.
    pub to: NodeId,
    /// How long messages take on it.
    pub delay: Option<Delay>,
    /// The share of messages lost on it.
    pub loss: Option<Ratio>,
    /// Whether the link drops all messages.
    pub cut: Option<bool>,
}

/// A change of the network as a whole. Fields that are `None` change nothing. Links that were changed one by one keep
/// their changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NetworkChange {
    /// How long messages of every kind take.
    pub delay: Option<Delay>,
    /// The share of messages lost.
    pub loss: Option<Ratio>,
    /// The share of messages that arrive twice.
    pub duplicate: Option<Ratio>,
}

/// A pattern for messages. Fields that are `None` match anything.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Matcher {
    /// Of this kind.
    pub kind: Option<Kind>,
    /// From this node.
    pub from: Option<NodeId>,
    /// To this node.
    pub to: Option<NodeId>,
}

impl Act {
    /// The most messages that one [`Act::Replay`] sends again.
    pub(crate) const MAX_REPLAYED: u32 = 1_000;

    /// Its key in a step of a scenario.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Operation(operation) => operation.kind.name(),
            Self::Crash(_) => "crash",
            Self::Restart(_) | Self::RestartOld(_) => "restart",
            Self::Wipe(_) => "wipe",
            Self::Partition(_) => "partition",
            Self::Link(_) => "link",
            Self::Heal => "heal",
            Self::Hold(_) => "hold",
            Self::Release(_) => "release",
            Self::Drop { .. } => "drop",
            Self::Duplicate { .. } => "duplicate",
            Self::Replay { .. } => "replay",
            Self::Corrupt { .. } => "corrupt",
            Self::Pause(_) => "pause",
            Self::Resume(_) => "resume",
            Self::Slow { .. } => "slow",
            Self::Skew { .. } => "skew",
            Self::Drift { .. } => "drift",
            Self::Workload(_) | Self::StopWorkloads => "workload",
            Self::Network(_) => "network",
            Self::Set(_) => "set",
            Self::Repair(_) => "repair",
            Self::Join(_) => "join",
            Self::Leave(_) => "leave",
            Self::Abort(_) => "abort",
            Self::Replace { .. } => "replace",
            Self::Remove(_) => "remove",
            Self::Note => "note",
            Self::ToMessage { deed, .. } => deed.name(),
        }
    }

    /// The node that this action stops, even if it restarts at once. The node's pending requests are lost.
    #[must_use]
    pub const fn stops(&self) -> Option<NodeId> {
        if let Self::Crash(node) | Self::Wipe(node) | Self::RestartOld(node) = self {
            Some(*node)
        } else {
            None
        }
    }

    /// The node that this action restarts, whether on its current disk, an empty one or an old snapshot.
    #[must_use]
    pub const fn starts(&self) -> Option<NodeId> {
        if let Self::Restart(node) | Self::Wipe(node) | Self::RestartOld(node) = self {
            Some(*node)
        } else {
            None
        }
    }
}

impl Matcher {
    /// Whether it matches a message of this kind on this link.
    #[must_use]
    pub fn matches(&self, kind: Kind, from: NodeId, to: NodeId) -> bool {
        self.kind.is_none_or(|wanted| wanted == kind)
            && self.from.is_none_or(|wanted| wanted == from)
            && self.to.is_none_or(|wanted| wanted == to)
    }

    /// Whether it matches everything that `other` matches.
    #[must_use]
    pub(crate) fn covers(&self, other: &Self) -> bool {
        (self.kind.is_none() || self.kind == other.kind)
            && (self.from.is_none() || self.from == other.from)
            && (self.to.is_none() || self.to == other.to)
    }
}
