//! Cluster settings.

pub(crate) mod level;
mod routing;
#[cfg(feature = "serde")]
mod wire;

pub use level::Level;
pub use routing::{Coordination, HintHolder, ReadFanout};

use crate::mutant::Health;
use crate::time::Span;
use core::fmt;

/// The settings shared by all nodes of a cluster. `versions`, `counters`, `read_fanout`, `coordinator`, `hint_holder` and `rules`
/// are fixed. The others can be changed at runtime, with [`Input::Configured`](crate::Input::Configured).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The replication factor, 1 to [`Config::MAX_N`]. Default 3 (Dynamo §4.3).
    pub n: u32,
    /// Replies a get waits for, 1 to N. Default 2.
    pub r: u32,
    /// Acknowledgements a put waits for, 1 to N. Default 2.
    pub w: u32,
    /// The consistency level of gets. Default `None`, which uses `r`.
    pub read_level: Option<Level>,
    /// The consistency level of puts and deletes. Default `None`, which uses `w`.
    pub write_level: Option<Level>,
    /// Whether fallback nodes count towards R and W. Default [`Quorum::Sloppy`].
    pub quorum: Quorum,
    /// How versions are compared. Default [`Versions::Dotted`].
    pub versions: Versions,
    /// The maximum number of entries in a version vector (Dynamo §4.4, "clock truncation"). Default 0, which means no limit.
    pub clock_limit: u32,
    /// Whether write counters are per actor or per key. Default [`Counters::PerActor`].
    pub counters: Counters,
    /// How a get repairs stale replicas. Default [`ReadRepair::Async`].
    pub read_repair: ReadRepair,
    /// Whether another node stores a hint for a replica that is believed down (Dynamo §4.6). Default `true`.
    pub hinted_handoff: bool,
    /// How long a hint is kept or, under [`RuleSet::Cassandra`], for how long an outage gets hints. Default 3 h.
    pub hint_window: Span,
    /// How often a node compares Merkle trees with a peer (Dynamo §4.7); `None` turns this off. Default 10 s.
    pub anti_entropy: Option<Span>,
    /// How often a node gossips (Dynamo §4.8); `None` turns gossip off. Default 1 s.
    pub gossip: Option<Span>,
    /// How many live members a node gossips with per round, 1 to [`Config::MAX_FANOUT`]. Default 1.
    pub gossip_fanout: u32,
    /// The failure detector. Default phi accrual with a threshold of 8.
    pub failure_detector: Detector,
    /// When tombstones are collected. Default [`Tombstones::Keep`].
    pub tombstones: Tombstones,
    /// Whether acknowledgements from pending owners count towards W. Default [`PendingAcks::Extra`].
    pub pending_acks: PendingAcks,
    /// Which replica a new owner streams a range from. Default [`StreamFrom::Giver`].
    pub stream_from: StreamFrom,
    /// The request timeout: how long a coordinator waits for responses. Default 250 ms.
    pub timeout: Span,
    /// Which replicas a get asks. Default [`ReadFanout::All`].
    pub read_fanout: ReadFanout,
    /// Which node coordinates a request. Default [`Coordination::Replica`].
    pub coordinator: Coordination,
    /// Which node keeps the hint for a replica that misses a write. Default [`HintHolder::Fallback`].
    pub hint_holder: HintHolder,
    /// Whose rules apply where no other setting decides. Default [`RuleSet::Dynamo`].
    pub rules: RuleSet,
    /// [`Health::SOUND`], except in tests that inject bugs. Never serialised.
    pub health: Health,
}

/// Whose rules apply where Dynamo and Cassandra differ, and no other setting decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum RuleSet {
    /// Those of the Dynamo paper.
    #[default]
    Dynamo,
    /// Cassandra's:
    ///
    /// - Under [`ReadFanout::Needed`], a get makes a [speculative retry](crate::node::speculation), and prefers the replicas that
    ///   answer fast.
    /// - The hint window limits [the outage that gets hints](crate::node::hints::HintWindow::Outage).
    /// - Under [`Versions::LastWriteWins`], the grace period counts from the delete's timestamp, and
    ///   [content breaks ties](crate::version::Ties::ByContent).
    /// - A new N [takes effect at once](Config::changes_n_at_once).
    ///
    /// The other rules are up to the host:
    ///
    /// - Pass the client's timestamp as [`Now::wall`](crate::Now::wall).
    /// - Discard requests that are older than the timeout.
    /// - Begin a [repair](crate::Input::Repair) only if the node reaches all its peers, and repeat it once its exchanges have ended.
    /// - Without failure detection, [name the long outages](crate::Node::assume_long_outages).
    /// - Make a ring with datacenters [with these rules](crate::ring::RingOptions::with_rules).
    Cassandra,
}

/// Which nodes' responses count towards R and W.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Quorum {
    /// Only the nodes on the preference list.
    Strict,
    /// The first N nodes on the [ring walk](crate::Ring::walk) that are believed up, including fallbacks (Dynamo §4.6).
    Sloppy,
}

/// How the versions of a key are tracked and conflicts are detected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Versions {
    /// Dotted version vector sets: each sibling has its own [`Dot`](crate::Dot) (Preguiça, Baquero and others, 2012).
    Dotted,
    /// One version vector for all siblings, as in Dynamo §4.4. It cannot distinguish siblings, so obsolete ones accumulate.
    Plain,
    /// Keeps only the version with the highest timestamp, taken from its coordinator's wall clock. See [`Ties`](crate::version::Ties).
    LastWriteWins,
}

/// The scope of the counter in a [`Dot`](crate::Dot).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Counters {
    /// One counter per actor, across all keys. No dot is issued twice.
    PerActor,
    /// One counter per actor and key. Unsafe: the counter restarts once the key's tombstone is collected.
    PerKey,
}

/// When a node marks a peer down. Each node decides independently, from gossiped heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Detector {
    /// Phi accrual (Hayashibara and others, 2004) with an exponential model: a peer is down once phi reaches the threshold.
    Phi {
        /// The threshold, in thousandths: 8,000 means phi 8.
        thousandths: u32,
    },
    /// A peer is down after this long without a heartbeat.
    Timeout(Span),
    /// Never: every member counts as up.
    Off,
}

/// When the tombstone of a deleted key is collected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Tombstones {
    /// Never.
    Keep,
    /// After this grace period, on each node independently, like Cassandra's `gc_grace_seconds`. A replica that was down for
    /// longer can resurrect the deleted value.
    Grace(Span),
    /// Once every owner has confirmed it and no member holds a hint for the key.
    AllReplicas,
}

/// Whether the acknowledgement of a pending owner, a node that is still receiving the key's range, counts towards W.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum PendingAcks {
    /// It does not count: W acknowledgements must come from other nodes.
    Extra,
    /// It counts. Unsafe: fewer than W of the current owners may have the write.
    Count,
}

/// Which replica a new owner streams a range from during a membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum StreamFrom {
    /// The previous owner, which loses the range.
    Giver,
    /// Any replica. Unsafe: it may lack writes that the previous owner acknowledged.
    Any,
}

/// How a get repairs the stale replicas that it finds (Dynamo §5, "read repair").
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadRepair {
    /// Repair them after responding to the client.
    Async,
    /// Respond only once N − R + 1 replicas hold the result, so that no later get can miss it.
    Blocking,
    /// Do not repair them.
    Off,
}

/// A setting outside its bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// N is zero or above [`Config::MAX_N`].
    N(u32),
    /// R is zero or above N.
    R {
        /// The rejected R.
        r: u32,
        /// The N it must not exceed.
        n: u32,
    },
    /// W is zero or above N.
    W {
        /// The rejected W.
        w: u32,
        /// The N it must not exceed.
        n: u32,
    },
    /// A sloppy quorum is configured without hinted handoff, which it requires.
    Handoff,
    /// The timeout is zero, which would fail every request immediately.
    Timeout,
}

impl Config {
    /// The maximum replication factor.
    pub const MAX_N: u32 = 16;
    /// The maximum [`Config::gossip_fanout`].
    pub const MAX_FANOUT: u32 = 16;

    /// The defaults with strict quorums and no background activity: no hints, anti-entropy, gossip or failure detector. Only
    /// client requests cause messages.
    #[must_use]
    pub fn bare() -> Self {
        Self {
            quorum: Quorum::Strict,
            hinted_handoff: false,
            anti_entropy: None,
            gossip: None,
            failure_detector: Detector::Off,
            ..Self::default()
        }
    }

    /// The consistency level of gets: `read_level` if set, otherwise `r`.
    #[must_use]
    pub const fn reads(&self) -> Level {
        if let Some(level) = self.read_level { level } else { Level::Count(self.r) }
    }

    /// The consistency level of puts and deletes: `write_level` if set, otherwise `w`.
    #[must_use]
    pub const fn writes(&self) -> Level {
        if let Some(level) = self.write_level { level } else { Level::Count(self.w) }
    }

    /// Checks N, R, W, hinted handoff and the timeout. A [`Cluster`](crate::Cluster) checks all other settings, too.
    ///
    /// # Errors
    /// The first setting that is out of bounds, in the order N, R, W, hinted handoff, timeout.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let Self { n, r, w, .. } = *self;
        if n == 0 || n > Self::MAX_N {
            return Err(ConfigError::N(n));
        }
        if r == 0 || r > n {
            return Err(ConfigError::R { r, n });
        }
        if w == 0 || w > n {
            return Err(ConfigError::W { w, n });
        }
        if self.quorum == Quorum::Sloppy && !self.hinted_handoff {
            return Err(ConfigError::Handoff);
        }
        if self.timeout == Span::ZERO {
            return Err(ConfigError::Timeout);
        }
        Ok(())
    }
}

impl Default for Config {
    /// The documented defaults: every mechanism is on.
    fn default() -> Self {
        Self {
            n: 3,
            r: 2,
            w: 2,
            read_level: None,
            write_level: None,
            quorum: Quorum::Sloppy,
            versions: Versions::Dotted,
            clock_limit: 0,
            counters: Counters::PerActor,
            read_repair: ReadRepair::Async,
            hinted_handoff: true,
            hint_window: Span::from_secs(3 * 3_600),
            anti_entropy: Some(Span::from_secs(10)),
            gossip: Some(Span::from_secs(1)),
            gossip_fanout: 1,
            failure_detector: Detector::Phi { thousandths: 8_000 },
            tombstones: Tombstones::Keep,
            pending_acks: PendingAcks::Extra,
            stream_from: StreamFrom::Giver,
            timeout: Span::from_millis(250),
            read_fanout: ReadFanout::All,
            coordinator: Coordination::Replica,
            hint_holder: HintHolder::Fallback,
            rules: RuleSet::Dynamo,
            health: Health::SOUND,
        }
    }
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::N(n) => write!(f, "n = {n} is not from 1 to {}", Config::MAX_N),
            Self::R { r, n } => write!(f, "r = {r} is not from 1 to n = {n}"),
            Self::W { w, n } => write!(f, "w = {w} is not from 1 to n = {n}"),
            Self::Handoff => f.write_str(
                "hinted_handoff = false does not go with quorum = \"sloppy\": a fallback's answer counts only \
                 because the fallback keeps the write for the replica it stands in for",
            ),
            Self::Timeout => f.write_str("timeout is zero; a coordinator needs some time, such as \"250ms\""),
        }
    }
}

impl core::error::Error for ConfigError {}

/// Nearly as in scenario files: `phi 8`, `timeout 500 ms`, `off`.
impl fmt::Display for Detector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Phi { thousandths } if thousandths % 1_000 == 0 => write!(f, "phi {}", thousandths / 1_000),
            Self::Phi { thousandths } => write!(f, "phi {}.{:03}", thousandths / 1_000, thousandths % 1_000),
            Self::Timeout(limit) => write!(f, "timeout {limit}"),
            Self::Off => f.write_str("off"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_is_valid_and_each_bound_is_held() {
        let good = Config::default();
        assert_eq!(good.validate(), Ok(()));
        assert_eq!(Config { n: 0, ..good.clone() }.validate(), Err(ConfigError::N(0)));
        assert_eq!(Config { n: 17, ..good.clone() }.validate(), Err(ConfigError::N(17)));
        assert_eq!(Config { r: 4, ..good.clone() }.validate(), Err(ConfigError::R { r: 4, n: 3 }));
        assert_eq!(Config { w: 0, ..good.clone() }.validate(), Err(ConfigError::W { w: 0, n: 3 }));
        let hintless = Config { hinted_handoff: false, ..good.clone() };
        assert_eq!(hintless.validate(), Err(ConfigError::Handoff));
        assert_eq!(Config { quorum: Quorum::Strict, ..hintless }.validate(), Ok(()));
        assert_eq!(Config::bare().validate(), Ok(()));
        assert_eq!(Config { timeout: Span::ZERO, ..good }.validate(), Err(ConfigError::Timeout));
    }
}
