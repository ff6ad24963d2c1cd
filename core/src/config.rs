//! The settings of a cluster. Each field states its unit, its default and what it changes.

pub(crate) mod level;
#[cfg(feature = "serde")]
mod wire;

pub use level::Level;

use crate::mutant::Health;
use crate::time::Span;
use core::fmt;

/// Settings that every node of a cluster shares. All but `versions` and `counters` may change while it runs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(remote = "Self"))]
pub struct Config {
    /// Replicas of a key, 1 to [`Config::MAX_N`]. Default 3 (Dynamo §4.3).
    pub n: u32,
    /// Replies a get waits for, 1 to N. Default 2.
    pub r: u32,
    /// Acknowledgements a put waits for, 1 to N. Default 2.
    pub w: u32,
    /// The level of gets. Default none: R counts.
    #[cfg_attr(feature = "serde", serde(default))]
    pub read_level: Option<Level>,
    /// The level of puts and deletes. Default none: W counts.
    #[cfg_attr(feature = "serde", serde(default))]
    pub write_level: Option<Level>,
    /// Which nodes' answers count. Default [`Quorum::Sloppy`].
    pub quorum: Quorum,
    /// How versions are compared. Default [`Versions::Dotted`].
    pub versions: Versions,
    /// Entries kept in a version vector; 0, the default, keeps all (Dynamo §4.4, "clock truncation").
    pub clock_limit: u32,
    /// What a dot's counter counts. Default [`Counters::PerActor`].
    pub counters: Counters,
    /// What a get does about replicas that lag behind its answer. Default [`ReadRepair::Async`].
    pub read_repair: ReadRepair,
    /// Whether another node keeps a hint of a write for a replica that is believed down (Dynamo §4.6). Default yes.
    pub hinted_handoff: bool,
    /// How long a hint is kept before it expires. Default 3 h.
    pub hint_window: Span,
    /// How often a node compares its replicas with those of a peer (Dynamo §4.7); none: never. Default 10 s.
    pub anti_entropy: Option<Span>,
    /// How often a node gossips (Dynamo §4.8); none: never. Default 1 s.
    pub gossip: Option<Span>,
    /// Members believed up that a node gossips with each time, 1 to [`Config::MAX_FANOUT`]. Default 1.
    pub gossip_fanout: u32,
    /// When a node believes another one down. Default a phi of 8.
    pub failure_detector: Detector,
    /// When tombstones are collected. Default [`Tombstones::Keep`].
    pub tombstones: Tombstones,
    /// What the acknowledgement of a node counts for while it still receives its range. Default [`PendingAcks::Extra`].
    pub pending_acks: PendingAcks,
    /// Which replica a range on the move is copied from. Default [`StreamFrom::Giver`].
    pub stream_from: StreamFrom,
    /// How long a coordinator collects answers before it gives up. Default 250 ms.
    pub timeout: Span,
    /// Sound, except in tests that break nodes on purpose. It is never serialised.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub health: Health,
}

/// Which nodes' answers count towards R and W.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Quorum {
    /// Only those of the preference list.
    Strict,
    /// Those of the first N nodes on the walk that are believed up (Dynamo §4.6).
    Sloppy,
}

/// How the versions of a key are told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Versions {
    /// Each sibling with its own dot (Preguiça, Baquero and others, 2012).
    Dotted,
    /// One version vector for all siblings, as Dynamo §4.4 has it: it cannot tell them apart.
    Plain,
    /// Only the version with the highest wall-clock time of its coordinator stays; ties go by actor.
    LastWriteWins,
}

/// What the counter of a dot counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Counters {
    /// All writes of an actor: a dot is never minted twice.
    PerActor,
    /// The actor's writes of one key. Unsafe: once the key's tombstone is collected, the count starts again.
    PerKey,
}

/// When a node believes another one down. Each node judges for itself, by heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Detector {
    /// Phi accrual (Hayashibara and others, 2004), exponential model: down once phi exceeds this many thousandths.
    Phi {
        /// The limit, in thousandths: 8,000 stands for phi 8.
        thousandths: u32,
    },
    /// No heartbeat for this long.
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
    /// After this time, on each node by itself: a replica that was away for longer brings the old value back.
    Grace(Span),
    /// Once every owner has confirmed it and no member holds a hint for the key.
    AllReplicas,
}

/// What the acknowledgement of a node counts for while it still receives its range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum PendingAcks {
    /// Nothing: it does not count towards W.
    Extra,
    /// One of the W. Unsafe: fewer than W of the present owners may have the write.
    Count,
}

/// Which replica a range on the move is copied from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum StreamFrom {
    /// The one that gives it up.
    Giver,
    /// Any. Unsafe: it may lack writes that the giver has acknowledged.
    Any,
}

/// What a get does about replicas that lag behind what it returns (Dynamo §5, "read repair").
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum ReadRepair {
    /// Repair them after the client has its answer.
    Async,
    /// Answer once N − R + 1 replicas hold what is returned, so that no later get can miss it.
    Blocking,
    /// Leave them.
    Off,
}

/// A setting outside its bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// N is zero or above [`Config::MAX_N`].
    N(u32),
    /// R is zero or above N.
    R {
        /// The refused R.
        r: u32,
        /// The N it must not exceed.
        n: u32,
    },
    /// W is zero or above N.
    W {
        /// The refused W.
        w: u32,
        /// The N it must not exceed.
        n: u32,
    },
    /// A sloppy quorum without hinted handoff.
    Handoff,
    /// A time limit of zero would fail every request at once.
    Timeout,
}

impl Config {
    /// The most replicas a key can have.
    pub const MAX_N: u32 = 16;
    /// The most members that a node gossips with at a time.
    pub const MAX_FANOUT: u32 = 16;

    /// The defaults without what acts in the background: strict quorums, no hints, no anti-entropy, no gossip, no
    /// failure detector. Nothing happens but what requests cause.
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

    /// The level at which a get is answered.
    #[must_use]
    pub const fn reads(&self) -> Level {
        if let Some(level) = self.read_level { level } else { Level::Count(self.r) }
    }

    /// The level at which a put or delete is acknowledged.
    #[must_use]
    pub const fn writes(&self) -> Level {
        if let Some(level) = self.write_level { level } else { Level::Count(self.w) }
    }

    /// Checks N, R, W, hinted handoff and the time limit. A [`Cluster`](crate::Cluster) checks all other settings, too.
    ///
    /// # Errors
    /// The first setting that is out of bounds, in the order N, R, W, hinted handoff, time limit.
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
