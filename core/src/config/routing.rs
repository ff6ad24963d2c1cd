//! Which nodes take part in a request: its coordinator, the replicas that a get asks, and the holders of hints.

use super::{Config, Versions};

/// Which replicas a get asks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum ReadFanout {
    /// All N, of which the first R replies count (Dynamo §4.5).
    #[default]
    All,
    /// As many as R or the level needs, as in Cassandra: the coordinator's own copy, then its datacenter, then in the order of
    /// the preference list. A further replica is asked for each that is silent for half of the time left, or declines.
    /// [`RuleSet::Cassandra`](crate::RuleSet::Cassandra) changes that order and that time.
    ///
    /// Only replicas that were read are repaired. [Blocking](crate::ReadRepair::Blocking) read repair waits for R of them, so
    /// it makes reads monotonic only if 2R > N.
    Needed,
}

/// Which node coordinates a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum Coordination {
    /// A replica of the key, or a fallback. Any other node forwards the request to the first that it believes up, and the request
    /// times out if that one is down.
    #[default]
    Replica,
    /// The node that was asked (Dynamo §6.4). Unless it is a replica, a fallback or a pending owner, it stores nothing and does
    /// not count. Under last-write-wins, every replica gets the write itself, and the answer has only that version.
    ///
    /// With vector clocks, a write needs a node that holds the key. Any other sends the replicas a read, and forwards the write
    /// to the first that replies.
    Any,
}

/// Which node keeps the hint for a replica that misses a write.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum HintHolder {
    /// The next node beyond the preference list (Dynamo §4.6), or the coordinator if there is none.
    #[default]
    Fallback,
    /// The coordinator, as in Cassandra: at once for a replica that it suspects, and at the timeout for a silent one.
    /// Its hint counts at [`Level::Any`](crate::Level::Any). A sloppy quorum still asks fallbacks.
    Coordinator,
}

impl Config {
    /// Whether a get asks only the replicas that it needs ([`ReadFanout::Needed`]).
    #[must_use]
    pub fn reads_only_needed(&self) -> bool {
        self.read_fanout == ReadFanout::Needed
    }

    /// Whether a node that is no replica coordinates requests, too ([`Coordination::Any`]).
    #[must_use]
    pub fn any_node_coordinates(&self) -> bool {
        self.coordinator == Coordination::Any
    }

    /// Whether a write is made from its timestamp alone, and so needs no copy of its key.
    pub(crate) fn writes_need_no_copy(&self) -> bool {
        self.any_node_coordinates() && self.versions == Versions::LastWriteWins
    }

    /// Whether a coordinator keeps hints itself ([`HintHolder::Coordinator`]).
    #[must_use]
    pub fn coordinator_holds_hints(&self) -> bool {
        self.hint_holder == HintHolder::Coordinator
    }

    /// These settings with the read fan-out, the coordinator, the hint holder and the rules of `other`.
    #[must_use]
    pub const fn with_routing_of(self, other: &Self) -> Self {
        let Self { read_fanout, coordinator, hint_holder, rules, .. } = *other;
        Self { read_fanout, coordinator, hint_holder, rules, ..self }
    }
}
