//! Counts answers towards R or W: the number that a request needs, and the number that has come.
//!
//! State: for each [share](Share) of the level how many answers have counted. Invariant: an answer from another data
//! centre never counts towards a share that is tied to one.

use super::Turn;
use super::outbox::Refusal;
use super::sloppy_quorum::Slots;
use crate::config::Level;
use crate::config::level::Share;
use crate::id::NodeId;
use crate::mutant::Mutant;
use crate::ring::Ring;
use smallvec::SmallVec;

/// The answers that a request waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Need {
    parts: SmallVec<[Tally; 2]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Tally {
    share: Share,
    /// How many slots there are for it.
    slots: u32,
    /// How many answers have counted.
    have: u32,
}

impl Need {
    /// The answers that a request at this level needs, where its coordinator is in the data centre `home`.
    pub(super) fn new(turn: &Turn<'_>, level: Level, home: Option<u32>, slots: &Slots) -> Self {
        let shares = level.shares(turn.ring, turn.config.n, home);
        let part = |share: Share| {
            let slots = slots.owners().filter(|owner| share.takes(turn.ring, *owner)).count();
            Tally { share, slots: u32::try_from(slots).unwrap_or(u32::MAX), have: 0 }
        };
        Self { parts: shares.into_iter().map(part).collect() }
    }

    /// The number of answers needed, over all data centres.
    pub(super) fn total(&self) -> u32 {
        self.parts.iter().map(|part| part.share.count).sum()
    }

    /// How many of them have come.
    pub(super) fn have(&self) -> u32 {
        self.parts.iter().map(|part| part.have).sum()
    }

    pub(super) fn enough(&self) -> bool {
        self.parts.iter().all(|part| part.have >= part.share.count)
    }

    /// Takes in an answer. Returns whether it counts: another one from its data centre may not be needed.
    pub(super) fn take(&mut self, turn: &Turn<'_>, from: NodeId) -> bool {
        let anywhere = turn.config.health.is(Mutant::CountsRemoteAcks);
        let open = |part: &&mut Tally| {
            part.have < part.share.count && (anywhere || part.share.takes(turn.ring, from))
        };
        let part = self.parts.iter_mut().find(open);
        part.map(|part| part.have += 1).is_some()
    }

    /// The refusal if there are too few candidates for it.
    pub(super) fn refusal(&self, ring: &Ring, slots: &Slots) -> Option<Refusal> {
        self.parts.iter().find_map(|Tally { share, .. }| {
            let (have, need) = (slots.candidates(|owner| share.takes(ring, owner)), share.count);
            let refusal = match share.centre {
                Some(centre) => Refusal::TooFewThere { centre, have, need },
                None => Refusal::TooFewNodes { have, need },
            };
            (have < need).then_some(refusal)
        })
    }

    /// How many nodes hold what a get found, and how many must: R slots of a later get out of N always include one of
    /// N − R + 1. The same holds in each data centre whose answers the level asks for.
    pub(super) fn holders(
        &self,
        ring: &Ring,
        holders: impl Fn(&dyn Fn(NodeId) -> bool) -> u32,
    ) -> (u32, u32) {
        let parts = self.parts.iter().map(|Tally { share, slots, .. }| {
            let need = slots + 1 - share.count;
            (need.min(holders(&|node| share.takes(ring, node))), need)
        });
        parts.fold((0, 0), |sum, part| (sum.0 + part.0, sum.1 + part.1))
    }

    /// One answer fewer, but at least one.
    pub(super) fn lower(&mut self) {
        if let Some(Tally { share, .. }) = self.parts.first_mut() {
            share.count = share.count.saturating_sub(1).max(1);
        }
    }
}
