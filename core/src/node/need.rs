//! Counts responses towards R or W.
//!
//! Keeps one tally for each [quota](Quota) of the consistency level. Invariant: a quota tied to a datacenter never counts a
//! response from another.

use super::Turn;
use super::outbox::Refusal;
use super::sloppy_quorum::Slots;
use crate::config::Level;
use crate::config::level::Quota;
use crate::id::NodeId;
use crate::mutant::Mutant;
use crate::ring::Ring;
use smallvec::SmallVec;

/// The answers that a request waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Need {
    level: Level,
    parts: SmallVec<Tally, 2>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Tally {
    quota: Quota,
    /// The owners of the slots that can satisfy the quota, as the request began.
    owners: SmallVec<NodeId, 4>,
    /// How many answers have counted.
    have: u32,
}

impl Tally {
    /// An owner that has left since the request began is in no datacenter of the ring, but its response still counts.
    fn accepts(&self, ring: &Ring, node: NodeId) -> bool {
        self.quota.accepts(ring, node) || self.owners.contains(&node)
    }
}

impl Need {
    /// The answers that a request at this level needs, where its coordinator is in the datacenter `home`.
    pub(super) fn new(turn: &Turn<'_>, level: Level, home: Option<u32>, slots: &Slots) -> Self {
        let quotas = level.quotas(turn.ring, turn.config.n, home);
        let part = |quota: Quota| {
            let owners = slots.owners().filter(|owner| quota.accepts(turn.ring, *owner)).collect();
            Tally { quota, owners, have: 0 }
        };
        Self { level, parts: quotas.into_iter().map(part).collect() }
    }

    pub(super) const fn level(&self) -> Level {
        self.level
    }

    /// The number of answers needed, over all datacenters.
    pub(super) fn total(&self) -> u32 {
        self.parts.iter().map(|part| part.quota.count).sum()
    }

    /// The quotas of the level. No node satisfies two of them.
    pub(super) fn quotas(&self) -> impl Iterator<Item = Quota> + '_ {
        self.parts.iter().map(|part| part.quota)
    }

    /// The number of responses counted.
    pub(super) fn have(&self) -> u32 {
        self.parts.iter().map(|part| part.have).sum()
    }

    pub(super) fn enough(&self) -> bool {
        self.parts.iter().all(|part| part.have >= part.quota.count)
    }

    /// Whether a response of this node would count.
    pub(super) fn lacks(&self, ring: &Ring, node: NodeId) -> bool {
        self.parts.iter().any(|part| part.have < part.quota.count && part.accepts(ring, node))
    }

    /// Whether the responses of two nodes count towards the same quota, or both towards none.
    pub(super) fn counts_alike(&self, ring: &Ring, one: NodeId, other: NodeId) -> bool {
        self.parts.iter().all(|part| part.accepts(ring, one) == part.accepts(ring, other))
    }

    /// Records a response. Returns whether it counts, which it does not if no more are needed from its datacenter.
    pub(super) fn take(&mut self, turn: &Turn<'_>, from: NodeId) -> bool {
        let anywhere = turn.config.health.is(Mutant::CountsRemoteAcks);
        let open =
            |part: &&mut Tally| part.have < part.quota.count && (anywhere || part.accepts(turn.ring, from));
        let part = self.parts.iter_mut().find(open);
        part.map(|part| part.have += 1).is_some()
    }

    /// The refusal to return if too few nodes are available.
    pub(super) fn refusal(&self, ring: &Ring, slots: &Slots) -> Option<Refusal> {
        self.parts.iter().find_map(|Tally { quota, .. }| {
            let (have, need) = (slots.candidates(|owner| quota.accepts(ring, owner)), quota.count);
            let refusal = match quota.datacenter {
                Some(centre) => Refusal::TooFewThere { centre, have, need },
                None => Refusal::TooFewNodes { have, need },
            };
            (have < need).then_some(refusal)
        })
    }

    /// How many nodes hold a get's result, and how many must: any R of the N slots overlap any N − R + 1. The same applies
    /// within each datacenter that the level requires. A get that asks only R replicas can repair no more than those.
    pub(super) fn holders(
        &self,
        turn: &Turn<'_>,
        holders: impl Fn(&dyn Fn(NodeId) -> bool) -> u32,
    ) -> (u32, u32) {
        let parts = self.parts.iter().map(|part| {
            let (quota, slots) = (part.quota, u32::try_from(part.owners.len()).unwrap_or(u32::MAX));
            let need = if turn.config.reads_only_needed() { quota.count } else { slots + 1 - quota.count };
            (need.min(holders(&|node| part.accepts(turn.ring, node))), need)
        });
        parts.fold((0, 0), |sum, part| (sum.0 + part.0, sum.1 + part.1))
    }

    /// Requires one response fewer, but at least one. Used only by a mutant.
    pub(super) fn lower(&mut self) {
        if let Some(Tally { quota, .. }) = self.parts.first_mut() {
            quota.count = quota.count.saturating_sub(1).max(1);
        }
    }
}
