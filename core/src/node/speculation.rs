//! Speculative retry: when a get under [`ReadFanout::Needed`](crate::ReadFanout::Needed) asks a further replica, and which
//! replicas it asks first.
//!
//! Under [`RuleSet::Cassandra`], a coordinator times the reads that it sends to other nodes, and uses these times in two ways:
//!
//! - A get asks one further replica once it is slower than the 99th percentile of recent reads, as with Cassandra's default
//!   `speculative_retry`. Only replies that a get waited for count as recent reads. Otherwise the late replies of one slow replica
//!   would raise the percentile until every get waited for that replica.
//! - A get prefers replicas that answer fast, as with Cassandra's dynamic snitch. Late replies and timeouts count here.

use crate::config::{Config, Level, RuleSet};
use crate::few::Few;
use crate::id::NodeId;
use crate::order;
use crate::time::{Span, Time};
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// How many reads count as recent. A further one exceeds the second slowest of them with a probability of 2 in 200.
const RECENT_READS: usize = 199;
/// How many of a peer's latest reads give its latency. That is their median, so one lost message does not make a peer slow.
const READS_OF_PEER: usize = 5;
/// How long a peer's latency is remembered without a further read, as with Cassandra's `dynamic_snitch_reset_interval`.
const MEMORY: Span = Span::from_secs(600);

/// The times within which the network carries 99 % of the reads and their replies; see
/// [`Node::expect_round_trips`](crate::Node::expect_round_trips).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RoundTrips {
    /// Within a datacenter, or in a cluster without datacenters.
    pub local: Span,
    /// Between two datacenters.
    pub remote: Span,
}

/// When a get asks a further replica in place of a silent one. One that declines is replaced at once under every policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Retry {
    /// For each silent replica, whenever half of the remaining time has passed.
    AtHalfTime,
    /// Once for its reads and once for each blocking repair, when they are slower than 99 % of recent reads.
    Speculative,
    Never,
}

impl Retry {
    pub(super) const fn of(config: &Config, level: Level) -> Self {
        match (config.rules, level) {
            (RuleSet::Dynamo, _) => Self::AtHalfTime,
            (RuleSet::Cassandra, Level::EachQuorum) => Self::Never,
            (RuleSet::Cassandra, _) => Self::Speculative,
        }
    }

    /// Whether reads are timed. If not, all replicas count as equally fast.
    pub(super) const fn times_reads(self) -> bool {
        !matches!(self, Self::AtHalfTime)
    }
}

impl Config {
    /// Whether coordinators time their reads for a [speculative retry](self), and so can use
    /// [`Node::expect_round_trips`](crate::Node::expect_round_trips).
    #[must_use]
    pub fn times_reads(&self) -> bool {
        self.reads_only_needed() && Retry::of(self, self.reads()).times_reads()
    }
}

/// How long a coordinator's reads have taken. Copies of a node share the times until they change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Latencies {
    pub(super) expected: Option<RoundTrips>,
    /// The reads that gets have waited for, the oldest first.
    recent: Arc<VecDeque<Span>>,
    peers: Arc<Few<NodeId, Peer>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Peer {
    /// Its latest reads, the oldest first.
    reads: VecDeque<Span>,
    /// The median of `reads`.
    latency: Span,
    forgotten_at: Time,
}

impl Latencies {
    /// Records a read that a get has waited for.
    pub(super) fn record_awaited(&mut self, took: Span) {
        push_latest(Arc::make_mut(&mut self.recent), took, RECENT_READS);
    }

    /// Records any read of a peer: its round trip, or how long it has been unanswered at the timeout.
    pub(super) fn record_peer(&mut self, now: Time, node: NodeId, took: Span) {
        let peer = Arc::make_mut(&mut self.peers).entry_with(node, Peer::default);
        if peer.forgotten_at <= now {
            peer.reads.clear();
        }
        push_latest(&mut peer.reads, took, READS_OF_PEER);
        let mut sorted: Vec<Span> = peer.reads.iter().copied().collect();
        order::by_number(&mut sorted, |read| read.as_micros());
        peer.latency = sorted[sorted.len() / 2];
        peer.forgotten_at = now + MEMORY;
    }

    /// The 99th percentile of recent reads. Those that are still missing count as the network's round trip or, if the host has not
    /// given that, as half the timeout.
    pub(super) fn percentile(&self, config: &Config, crosses_datacenters: bool) -> Span {
        let assumed = match self.expected {
            Some(expected) if crosses_datacenters => expected.remote,
            Some(expected) => expected.local,
            None => Span::from_micros(config.timeout.as_micros() / 2),
        };
        let missing = core::iter::repeat_n(assumed, (RECENT_READS - self.recent.len()).min(2));
        let (mut slowest, mut second) = (Span::ZERO, Span::ZERO);
        for read in self.recent.iter().copied().chain(missing) {
            second = second.max(read.min(slowest));
            slowest = slowest.max(read);
        }
        second
    }

    /// The latency of a peer; `None` if it has not been read lately.
    pub(super) fn of_peer(&self, now: Time, node: NodeId) -> Option<Span> {
        self.peers.get(&node).filter(|peer| now < peer.forgotten_at).map(|peer| peer.latency)
    }
}

/// How often `fastest` can be doubled without exceeding `latency`. So replicas within a factor of two count as equally fast, as
/// with Cassandra's default `dynamic_snitch_badness_threshold`.
pub(super) fn slowness(latency: Span, fastest: Span) -> u32 {
    (latency.as_micros() / fastest.as_micros().max(1)).max(1).ilog2()
}

fn push_latest(reads: &mut VecDeque<Span>, took: Span, most: usize) {
    if reads.len() == most {
        reads.pop_front();
    }
    reads.push_back(took);
}
