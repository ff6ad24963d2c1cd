//! The nodes that a get has not asked yet, under [`ReadFanout::Needed`](crate::ReadFanout::Needed).
//!
//! A get has the same [slots](Slots) as if it asked all of them, so it is refused and forwarded by the same rules, and never
//! asks a replica that is believed down. It only fills them later, or not at all.
//!
//! Invariant: a node is asked only while its datacenter lacks a reply for the get's level.

use super::Turn;
use super::need::Need;
use super::sloppy_quorum::{Candidate, Refill, Slots};
use crate::id::NodeId;
use crate::ring::Ring;
use alloc::vec::Vec;

/// The nodes that a get can still ask, and those that it relies on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Reserve {
    /// In the order in which they will be asked.
    unasked: Vec<Candidate>,
    /// The nodes that were asked, and have neither declined nor been silent for too long.
    relied_on: Vec<NodeId>,
}

impl Reserve {
    /// Takes every node but the coordinator out of `slots`.
    pub(super) fn hold_back(turn: &Turn<'_>, slots: &mut Slots, need: &Need) -> Self {
        let ring = turn.ring;
        // A fallback has at most a hint, and an avoided replica is unlikely to reply, so even a distant replica is better.
        let rank = |Candidate { node, owner }: Candidate| {
            (!turn.answers(node), node != owner, ring.centre(node) != ring.centre(turn.me))
        };
        let mut unasked: Vec<Candidate> = Vec::new();
        for candidate in slots.withdraw_all_but(turn.me) {
            if need.quotas().any(|quota| quota.accepts(ring, candidate.node)) {
                unasked.insert(unasked.partition_point(|other| rank(*other) <= rank(candidate)), candidate);
            }
        }
        Self { unasked, relied_on: Vec::new() }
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
    }

    /// The same of one node. Returns whether the get relied on it.
    pub(super) fn give_up_on(&mut self, node: NodeId) -> bool {
        let was_relied_on = self.relied_on.contains(&node);
        self.relied_on.retain(|other| *other != node);
        was_relied_on
    }

    /// Takes the nodes to ask now: enough to meet `need` together with those that are `done` or relied on.
    pub(super) fn draw(&mut self, ring: &Ring, need: &Need, done: &[NodeId]) -> Vec<Candidate> {
        self.relied_on.retain(|node| !done.contains(node));
        let mut drawn = Vec::new();
        for quota in need.quotas() {
            let expected = done.iter().chain(&self.relied_on).filter(|node| quota.accepts(ring, **node));
            let lacking = (quota.count as usize).saturating_sub(expected.count());
            let suitable = self.unasked.iter().filter(|candidate| quota.accepts(ring, candidate.node));
            drawn.extend(suitable.take(lacking));
        }
        self.unasked.retain(|candidate| !drawn.contains(candidate));
        self.relied_on.extend(drawn.iter().map(|candidate| candidate.node));
        drawn
    }
}
