//! The nodes that a get has not asked yet, under [`ReadFanout::Needed`](crate::ReadFanout::Needed).
//!
//! A get has the same [slots](Slots) as if it asked all of them, so it is refused and forwarded by the same rules, and never
//! asks a replica that is believed down. It only fills them later, or not at all.
//!
//! Invariant: a node is asked only while its datacenter lacks a reply for the get's level.

use super::Turn;
use super::need::Need;
use super::sloppy_quorum::{Candidate, Refill, Slots};
use super::speculation::{Latencies, Retry, slowness};
use crate::id::NodeId;
use crate::time::{Span, Time};
use alloc::vec::Vec;

/// The nodes that a get can still ask, and those that it relies on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reserve {
    /// In the order in which they will be asked.
    unasked: Vec<Candidate>,
    /// The nodes that were asked, and have neither declined nor been silent for too long.
    relied_on: Vec<NodeId>,
    pub(super) retry: Retry,
    /// Whether a speculative retry has made the get rely on one node more than it needs.
    is_speculating: bool,
    /// The reads that are timed and unanswered, each with the time at which it was sent.
    timed: Vec<(NodeId, Time)>,
}

impl Reserve {
    /// Takes every node but the coordinator out of `slots`.
    pub(super) fn hold_back(turn: &Turn<'_>, slots: &mut Slots, need: &Need, latencies: &Latencies) -> Self {
        let ring = turn.ring;
        let is_useful =
            |candidate: &Candidate| need.quotas().any(|quota| quota.accepts(ring, candidate.node));
        let candidates: Vec<Candidate> =
            slots.withdraw_all_but(turn.me).into_iter().filter(is_useful).collect();
        let measured = |node| latencies.of_peer(turn.now.mono, node);
        let fastest = candidates.iter().filter_map(|candidate| measured(candidate.node)).min();
        // A fallback has at most a hint, and an avoided replica is unlikely to reply, so even a distant replica is better.
        let rank = |Candidate { node, owner }: Candidate| {
            let is_distant = turn.is_distant(node);
            let assumed = latencies.expected.filter(|_| is_distant).map(|expected| expected.remote);
            let latency = measured(node).or(assumed).unwrap_or(Span::ZERO);
            let slowness = fastest.map_or(0, |fastest| slowness(latency, fastest));
            (!turn.answers(node), node != owner, slowness, is_distant)
        };
        let mut unasked: Vec<Candidate> = Vec::new();
        for candidate in candidates {
            unasked.insert(unasked.partition_point(|other| rank(*other) <= rank(candidate)), candidate);
        }
        let retry = Retry::of(turn.config, need.level());
        Self { unasked, relied_on: Vec::new(), retry, is_speculating: false, timed: Vec::new() }
    }

    /// Whether no further node can be asked.
    pub(super) const fn is_empty(&self) -> bool {
        self.unasked.is_empty()
    }

    /// Whether a node that was asked may still reply in time.
    pub(super) const fn is_waiting(&self) -> bool {
        !self.relied_on.is_empty()
    }

    /// Adapts the unasked nodes to a slot that has been refilled.
    pub(super) fn follow(&mut self, refill: &Refill) {
        self.unasked.retain(|other| ![refill.candidate.node, refill.previous_owner].contains(&other.node));
        for fallback in self.unasked.iter_mut().filter(|other| other.owner == refill.previous_owner) {
            fallback.owner = refill.candidate.owner;
        }
    }

    /// Makes this the next node to ask.
    pub(super) fn put_first(&mut self, candidate: Candidate) {
        self.unasked.insert(0, candidate);
    }

    /// Stops relying on the nodes asked so far. Their replies still count if they arrive.
    pub(super) fn give_up_on_all(&mut self) {
        self.relied_on.clear();
        self.is_speculating = false;
    }

    /// Makes the next [draw](Self::draw) take one node more than the get needs.
    pub(super) const fn speculate(&mut self) {
        self.is_speculating = true;
    }

    /// When an unanswered read was sent to this node, if it is timed. It then counts as answered.
    pub(super) fn stop_timing(&mut self, node: NodeId) -> Option<Time> {
        let at = self.timed.iter().position(|(other, _)| *other == node)?;
        Some(self.timed.remove(at).1)
    }

    /// The reads that are timed and unanswered, each with the time at which it was sent.
    pub(super) fn unanswered(&self) -> &[(NodeId, Time)] {
        &self.timed
    }

    /// Stops relying on one node. Returns whether the get relied on it.
    pub(super) fn give_up_on(&mut self, node: NodeId) -> bool {
        let was_relied_on = self.relied_on.contains(&node);
        self.relied_on.retain(|other| *other != node);
        was_relied_on
    }

    /// Takes the nodes to ask now: enough to meet `need` together with those that are `done` or relied on.
    pub(super) fn draw(&mut self, turn: &Turn<'_>, need: &Need, done: &[NodeId]) -> Vec<Candidate> {
        let ring = turn.ring;
        self.relied_on.retain(|node| !done.contains(node));
        let mut drawn = Vec::new();
        for quota in need.quotas() {
            let expected = done.iter().chain(&self.relied_on).filter(|node| quota.accepts(ring, **node));
            let wanted = quota.count as usize + usize::from(self.is_speculating);
            let lacking = wanted.saturating_sub(expected.count());
            let suitable = self.unasked.iter().filter(|candidate| quota.accepts(ring, candidate.node));
            drawn.extend(suitable.take(lacking));
        }
        self.unasked.retain(|candidate| !drawn.contains(candidate));
        self.relied_on.extend(drawn.iter().map(|candidate| candidate.node));
        if self.retry.times_reads() {
            self.timed.extend(drawn.iter().map(|candidate| (candidate.node, turn.now.mono)));
        }
        drawn
    }
}
