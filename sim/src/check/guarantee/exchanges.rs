//! Whether every pair of nodes is practically certain to complete a gossip or anti-entropy exchange before a run ends.
//!
//! A run lasts at most an hour after its last step. If exchanges are rare, or few of them complete, two replicas may by chance
//! never have compared all they hold within that hour. The expected number of completed exchanges follows from the interval,
//! the number of peers and the share of messages that arrive.

use crate::model::setup::{Network, Setup};
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::node::batch::LONGEST_WAIT;
use ringside_core::{NodeId, Ring, Span};

/// How long a run goes on after its last step, at most.
pub(crate) const FINAL_HOUR: Span = Span::from_secs(3_600);
/// The least expected number of completed exchanges between two nodes. Then at least one completes with a probability
/// above 1 - exp(-12).
const ENOUGH: u64 = 12;
/// The number of messages in a full Merkle tree exchange: the root, four levels of children, keys, and versions both ways.
const MERKLE_MESSAGES: u64 = 8;
/// The number of messages in a gossip round: the initiator's digest, the peer's answer, and the initiator's update.
const GOSSIP_MESSAGES: u64 = 3;
/// A probability of 1. Probabilities in this module are in millionths.
const ALL: u64 = 1_000_000;

/// The delay distributions and loss rates that occur on the network's links. Estimates assume the worst of each.
pub(crate) struct Links {
    pub(crate) delays: Vec<Delay>,
    pub(crate) losses: Vec<Ratio>,
    /// The factor by which the slowest node multiplies the delays of its messages.
    pub(crate) slowest: u32,
}

impl Links {
    pub(crate) fn of(setup: &Setup, network: &Network) -> Self {
        let delays = setup.between.into_iter().chain([network.delay.other]).collect();
        Self { delays, losses: vec![network.loss], slowest: 1 }
    }

    /// Whether every pair of members is practically certain to gossip within the time `left`, at the gossip interval `every`.
    pub(crate) fn spread_gossip(&self, left: Span, every: Span, ring: &Ring) -> bool {
        self.exchanges(left, every, GOSSIP_MESSAGES) / others(ring.members().len()) >= ENOUGH
    }

    /// Whether every pair of replicas is practically certain to compare Merkle trees within the time `left`.
    pub(crate) fn compare_replicas(&self, left: Span, every: Span, ring: &Ring, n: u32) -> bool {
        let exchanges = self.exchanges(left, every, MERKLE_MESSAGES);
        // A node picks a random peer among those that share keys with it. Counting those peers is slow on a large ring, so the
        // test first assumes that all other members are peers.
        let peers = |node: &NodeId| ring.peers(*node, n).len() as u64;
        exchanges / others(ring.members().len()) >= ENOUGH
            || ring.members().iter().all(|node| exchanges / peers(node).max(1) >= ENOUGH)
    }

    /// The exchanges that a node can expect to complete, whether it or its peer began them.
    fn exchanges(&self, left: Span, every: Span, messages: u64) -> u64 {
        // Exchanges begin in the first seven eighths of the time. The last eighth is for the last one to complete.
        let arrive = self.arrive(Span::from_micros(left.as_micros() / 8 / messages), messages).unwrap_or(0);
        let rounds = left.as_micros() / 8 * 7 / every.as_micros().max(1);
        rounds.saturating_mul(2 * arrive) / ALL
    }

    /// How many of a million exchanges complete if each of their messages must arrive within `way`. `None` if too many
    /// messages may come too late.
    fn arrive(&self, way: Span, messages: u64) -> Option<u64> {
        let factor = u64::from(self.slowest).pow(2).max(1);
        let way = Span::from_micros(way.as_micros() / factor);
        let late = self.delays.iter().try_fold(0, |most, delay| Some(late(*delay, way)?.max(most)))?;
        let lost = self.losses.iter().copied().map(millionths).max().unwrap_or(0);
        let arrives = (ALL - lost) * (ALL - late) / ALL;
        Some((0..messages).fold(ALL, |all, _| all * arrives / ALL))
    }
}

/// Whether a hint may outlast the final hour although its owner is in reach: the timeout paces its retries.
pub(crate) fn retries_are_slow(timeout: Span) -> bool {
    timeout.times(LONGEST_WAIT * ENOUGH) > FINAL_HOUR
}

/// Whether a node may suspect another one for the whole final hour. Only gossip ends a suspicion.
pub(crate) fn suspicions_last(gossip: Span, members: usize) -> bool {
    gossip.times(ENOUGH * others(members)) > FINAL_HOUR
}

/// How many other members a node has, at least 1.
fn others(members: usize) -> u64 {
    members.saturating_sub(1).max(1) as u64
}

fn millionths(loss: Ratio) -> u64 {
    (u64::from(loss.numerator) * ALL / u64::from(loss.denominator).max(1)).min(ALL)
}

/// How many of a million messages take longer than `way`. `None` if the share of late messages may be too large.
fn late(delay: Delay, way: Span) -> Option<u64> {
    let (way, micros) = (way.as_micros(), |span: Span| span.as_micros());
    match delay {
        Delay::Fixed(span) | Delay::Uniform { high: span, .. } => (micros(span) <= way).then_some(0),
        // Two in a billion take longer than 20 times the mean.
        Delay::Exponential { mean } => (micros(mean).saturating_mul(20) <= way).then_some(1),
        // The share that takes longer than 100 times the minimum is 1 in 10 for an alpha of 1/2, 1 in 100 for 1, and so
        // on.
        Delay::Pareto { min, alpha_thousandths } => {
            let rare = if alpha_thousandths >= 1_000 { ALL / 100 } else { ALL / 10 };
            (alpha_thousandths >= 500 && micros(min).saturating_mul(100) <= way).then_some(rare)
        }
        Delay::Preset(_) => (way >= micros(Span::from_secs(10))).then_some(ALL / 1_000),
    }
}
