//! The coordinator's state for one request: which responses have arrived, and whether they are enough.

use super::Turn;
use super::need::Need;
use super::note::Note;
use super::outbox::{Answer, Outcome};
use super::read_repair::ReadReplies;
use super::reserve::Reserve;
use super::sloppy_quorum::{Credit, Slot, Slots};
use crate::config::ReadRepair;
use crate::id::{Key, NodeId, RequestId};
use crate::mutant::Mutant;
use crate::time::Time;
use crate::version::Siblings;
use alloc::vec::Vec;
use smallvec::SmallVec;

/// A request in flight at its coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pending {
    pub(super) key: Key,
    pub(super) slots: Slots,
    pub(super) need: Need,
    /// The time at which other nodes replace silent replicas: fallbacks for a put, the reserve for a get.
    pub(super) half_time: Option<Time>,
    /// The time at which a get makes a [speculative retry](super::speculation).
    pub(super) slow_at: Option<Time>,
    pub(super) keeps_hints: bool,
    pub(super) deadline: Time,
    pub(super) answered: bool,
    pub(super) read_repair: ReadRepair,
    /// The nodes whose responses counted before the client got its response.
    pub(super) counted: SmallVec<NodeId, 4>,
    /// All nodes that have responded.
    pub(super) heard: SmallVec<NodeId, 4>,
    pub(super) work: Work,
    /// `None` unless this is a get that asks only the replicas that it needs.
    pub(super) reserve: Option<Reserve>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Work {
    /// The versions that the coordinator sends.
    Put(Siblings),
    Get(ReadReplies),
}

impl Pending {
    /// The key.
    #[must_use]
    pub const fn key(&self) -> &Key {
        &self.key
    }

    /// Its slots, in the order of the preference list.
    #[must_use]
    pub const fn slots(&self) -> &Slots {
        &self.slots
    }

    /// The number of responses required.
    #[must_use]
    pub fn need(&self) -> u32 {
        self.need.total()
    }

    /// The nodes that have responded, in arrival order.
    #[must_use]
    pub fn heard(&self) -> &[NodeId] {
        &self.heard
    }

    /// When the request times out.
    #[must_use]
    pub const fn deadline(&self) -> Time {
        self.deadline
    }

    /// Whether this is a write that stores hints for unresponsive replicas.
    #[must_use]
    pub const fn keeps_hints(&self) -> bool {
        self.keeps_hints
    }

    /// Whether the client has been sent its response.
    #[must_use]
    pub const fn answered(&self) -> bool {
        self.answered
    }

    /// The versions that `node` returned; `None` if it has not replied or this is not a get.
    #[must_use]
    pub fn reply_of(&self, node: NodeId) -> Option<&Siblings> {
        match &self.work {
            Work::Put(_) => None,
            Work::Get(reads) => reads.replies().get(&node),
        }
    }

    /// Records a response, early or late. Returns false if it was unexpected.
    pub(super) fn count(&mut self, turn: &mut Turn<'_>, request: RequestId, from: NodeId) -> bool {
        let mut credit = self.slots.record_response(from);
        let fallback = matches!(credit, Credit::Nothing { .. });
        let again = credit == Credit::NotAwaited && self.heard.contains(&from);
        let broken = |mutant| turn.rules().broken(mutant);
        if (fallback && broken(Mutant::CountsFallbacks)) || (again && broken(Mutant::CountsAnswersTwice)) {
            credit = Credit::Counts;
        }
        match credit {
            Credit::NotAwaited => return false,
            Credit::Extra => turn.out.note(Note::ExtraAck { request, from }),
            Credit::Nothing { owner } => turn.out.note(Note::NotCounted { request, from, owner }),
            Credit::Counts if self.answered || self.counted_enough() => {
                turn.out.note(Note::CountedLate { request, from });
            }
            Credit::Counts => self.credit(turn, request, from),
        }
        self.heard.push(from);
        true
    }

    /// Counts the response that has filled a slot, unless the level needs no more from its datacenter.
    pub(super) fn credit(&mut self, turn: &mut Turn<'_>, request: RequestId, from: NodeId) {
        if self.need.take(turn, from) {
            self.counted.push(from);
            turn.out.note(Note::Counted { request, from, have: self.need.have(), need: self.need() });
        } else {
            turn.out.note(Note::NotCounted { request, from, owner: from });
        }
    }

    /// Whether this is a get that has its result, although it may still wait for a blocking repair.
    pub(super) const fn has_result(&self) -> bool {
        matches!(&self.work, Work::Get(reads) if reads.returned.is_some())
    }

    pub(super) fn counted_enough(&self) -> bool {
        self.need.enough()
    }

    pub(super) fn answer(&mut self, turn: &mut Turn<'_>, request: RequestId, outcome: Outcome) {
        self.answered = true;
        turn.out.note(Note::Answered { request, outcome: outcome.clone() });
        turn.out.reply(request, Answer { outcome, replies: self.counted.to_vec() });
    }

    pub(super) fn timeout_outcome(&self, turn: &Turn<'_>) -> Outcome {
        match &self.work {
            Work::Get(reads) if reads.returned.is_some() => {
                let (have, need) = self.holders(turn);
                Outcome::NotRepaired { have, need }
            }
            Work::Get(_) | Work::Put(_) => Outcome::TimedOut { have: self.need.have(), need: self.need() },
        }
    }

    /// How many nodes hold what a get returns, and how many must.
    pub(super) fn holders(&self, turn: &Turn<'_>) -> (u32, u32) {
        self.need.holders(turn, |counts| {
            if turn.rules().broken(Mutant::DoesNotWaitForRepair) {
                return u32::MAX;
            }
            self.heard.iter().map(|node| u32::from(counts(*node) && self.is_done_with(turn, *node))).sum()
        })
    }

    /// Whether a get needs nothing more of a node that has replied. Once it has its result, that means holding the result.
    pub(super) fn is_done_with(&self, turn: &Turn<'_>, node: NodeId) -> bool {
        let Work::Get(reads) = &self.work else { return true };
        let is_exempt = self.reserve.is_some() && !self.slots.owns(node);
        reads.returned.is_none() || is_exempt || reads.holds(turn.rules(), node)
    }

    /// The owners of the slots without an answer that counted, in ring order. A get with a reserve misses only those it asked.
    pub(super) fn silent(&self) -> Vec<NodeId> {
        let is_missed = |slot: &&Slot| self.reserve.is_none() || !slot.asked.is_empty();
        self.slots.unanswered().filter(is_missed).map(|slot| slot.owner).collect()
    }

    pub(super) fn complete(&self) -> bool {
        self.answered && self.slots.complete()
    }
}
