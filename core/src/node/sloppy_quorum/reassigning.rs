//! Changes who fills a slot while a request is in flight: a coordinator that stood in needlessly takes another slot, and a new
//! owner takes the slot of one that has declined.

use super::{Candidate, Slot, Slots, preference_list};
use crate::id::{Key, NodeId};
use crate::node::Turn;
use crate::node::need::Need;
use alloc::vec::Vec;

/// How the slot of a node that has declined is to be filled.
pub(in crate::node) struct Refill {
    /// The node to ask, which is not in the slot yet.
    pub(in crate::node) candidate: Candidate,
    /// The owner of the slot until now.
    pub(in crate::node) previous_owner: NodeId,
}

impl Slots {
    /// A node that has acknowledged for the slot in which this node counts as a fallback, and could count there instead.
    pub(in crate::node) fn relief(&self, me: NodeId) -> Option<NodeId> {
        let slot = self.slots.iter().find(|slot| slot.counted == Some(me) && slot.owner != me)?;
        slot.heard.iter().copied().find(|node| *node != me && self.would_count(slot, *node))
    }

    /// Leaves this node's slot to its [`relief`](Self::relief), and counts this node for an open slot of its datacenter. Returns
    /// the owner of that slot, for which it must store a hint; `None` if no slot is open, and nothing has changed.
    pub(in crate::node) fn move_stand_in(&mut self, turn: &Turn<'_>, relief: NodeId) -> Option<NodeId> {
        let me = turn.me;
        let is_open =
            |slot: &Slot| slot.counted.is_none() && turn.ring.centre(slot.owner) == turn.ring.centre(me);
        let has_fallback =
            |slot: &Slot| slot.asked.iter().any(|node| *node != slot.owner && self.would_count(slot, *node));
        let open = (0..self.slots.len()).filter(|at| is_open(&self.slots[*at]));
        let to = open.min_by_key(|at| has_fallback(&self.slots[*at]))?;

        let left = self.slots.iter_mut().find(|slot| slot.counted == Some(me))?;
        left.asked.retain(|node| *node != me);
        left.heard.retain(|node| *node != me);
        left.counted = Some(relief);

        let taken = &mut self.slots[to];
        taken.asked.push(me);
        taken.heard.push(me);
        taken.counted = Some(me);
        Some(taken.owner)
    }

    /// Takes a node that has declined out of its slot, and says whom to ask on the current ring: the same node if the slot's
    /// owner still owns the key, and else a new owner, which gets the slot. `None` if the slot has counted, or nobody is left.
    pub(in crate::node) fn refill(
        &mut self,
        turn: &Turn<'_>,
        key: &Key,
        need: &Need,
        declined: NodeId,
    ) -> Option<Refill> {
        let awaits_it = |slot: &Slot| {
            slot.counted.is_none() && slot.asked.contains(&declined) && !slot.heard.contains(&declined)
        };
        let at = self.slots.iter().position(awaits_it)?;
        let previous_owner = self.slots[at].owner;
        let owners: Vec<NodeId> = preference_list(turn, key).collect();
        let candidate = if owners.contains(&previous_owner) {
            let is_member = turn.ring.members().contains(&declined);
            is_member.then_some(Candidate { node: declined, owner: previous_owner })?
        } else {
            // An ack does not say which write it is for, so a node that already has this one, in another role, cannot take the slot.
            let may_count = |node| self.is_asked(node) || (self.extra_counts && self.involves(node));
            let mut successors =
                owners.into_iter().filter(|node| need.counts_alike(turn.ring, previous_owner, *node));
            let new = successors.find(|node| !self.owns(*node) && !may_count(*node))?;
            self.extra.retain(|(node, _)| *node != new);
            self.slots[at].asked.retain(|node| *node != previous_owner);
            Candidate { node: new, owner: new }
        };
        self.slots[at].owner = candidate.owner;
        self.slots[at].asked.retain(|node| *node != declined);
        Some(Refill { candidate, previous_owner })
    }
}
