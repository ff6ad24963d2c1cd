//! Chooses the nodes for a request (Dynamo §4.6). Each owner on the preference list has a *slot*, which the owner or a
//! *fallback* fills.
//!
//! - Under [`Quorum::Sloppy`], a request goes to the first N nodes of the ring walk that are believed up and responsive.
//!   Fallbacks stand in for the missing owners in walk order, and a fallback's response counts as its owner's.
//! - Under [`Quorum::Strict`], only responses from the preference list count. With hinted handoff, a fallback still stores the
//!   write for an owner that is believed down, but its acknowledgement counts only at [`Level::Any`].
//! - A fallback is in its owner's datacenter. If none is available there, a node elsewhere stores the hint. If there is no
//!   spare node at all, the coordinator stores it. Neither counts as an acknowledgement. Until half the timeout has passed,
//!   such a hint takes no spare node that the level may still need as a fallback in that node's own datacenter.
//! - Under [`HintHolder::Coordinator`](crate::HintHolder::Coordinator), a strict quorum asks no fallback. At [`Level::Any`], the
//!   coordinator itself stands in for an owner, in whichever datacenter.
//! - An owner whose outage is [longer than the hint window](crate::Config::withholds_late_hints) gets neither a fallback nor a hint.
//! - An owner that is avoided but believed up is asked only if the request would otherwise be refused, or is a strict write
//!   whose coordinator holds the hints.
//!
//! Invariants: a node is asked for at most one slot at a time, and a slot counts once, whether its owner or a fallback responds
//! first.

mod reassigning;

pub(super) use reassigning::Refill;

use super::Turn;
use super::hints::Hints;
use super::note::Note;
use super::outbox::Ask;
use crate::config::level::Quota;
use crate::config::{Level, PendingAcks, Quorum};
use crate::id::{Key, NodeId, RequestId};
use crate::mutant::Mutant;
use alloc::vec::Vec;

/// The slots of a request, in the order of the preference list.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slots {
    slots: Vec<Slot>,
    /// Whether the answers of fallbacks count.
    sloppy: bool,
    /// Whether a hint on the coordinator counts.
    own_hint_counts: bool,
    /// Fallbacks outside their owner's datacenter. They store hints, but do not count.
    far: Vec<NodeId>,
    /// Owners for which no node could be asked, and whose hints were thus up to the coordinator.
    hinted_here: Vec<NodeId>,
    /// Owners that get no hint, since their outage was longer than the hint window as the write began.
    past_window: Vec<NodeId>,
    /// Pending owners of the key, and whether each has responded. They get the write, but have no slot.
    extra: Vec<(NodeId, bool)>,
    /// Whether their acknowledgements count anyway ([`PendingAcks::Count`]).
    extra_counts: bool,
}

/// One position in a request's preference list. It contributes at most one response towards R or W.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The intended owner.
    pub owner: NodeId,
    /// The nodes asked, in order: the owner, or a fallback for it; later perhaps another fallback.
    pub asked: Vec<NodeId>,
    /// Those of them that have answered, in order.
    pub heard: Vec<NodeId>,
    /// The node whose answer counts for it.
    pub counted: Option<NodeId>,
}

/// A node that can fill a slot: its owner, or a fallback.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Candidate {
    pub(super) node: NodeId,
    /// The owner of the slot.
    pub(super) owner: NodeId,
}

/// How a response counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Credit {
    /// It counts for its slot.
    Counts,
    /// It is from a pending owner, and does not count towards W.
    Extra,
    /// It does not count, but shows what the node holds.
    Nothing {
        /// The owner of its slot.
        owner: NodeId,
    },
    /// The node was not asked, or has answered before.
    NotAwaited,
}

impl Slots {
    /// The slots of a request for `key`, according to the failure detector's current state. Its coordinator is in the datacenter
    /// `home`, and holds `hints`.
    pub(super) fn new(turn: &Turn<'_>, hints: &Hints, key: &Key, ask: &Ask, home: Option<u32>) -> Self {
        let level = ask.level_in(turn.config);
        let hinted = ask.is_write() && turn.config.hinted_handoff;
        let any = hinted && level == Level::Any;
        let sloppy = turn.config.quorum == Quorum::Sloppy || any;
        let slot = |owner| {
            let asked = if turn.answers(owner) { Vec::from([owner]) } else { Vec::new() };
            Slot { owner, asked, heard: Vec::new(), counted: None }
        };
        let slots: Vec<Slot> = preference_list(turn, key).map(slot).collect();
        let broken = turn.config.health.is(Mutant::CountsPendingOwners);
        let extra_counts = broken || turn.config.pending_acks == PendingAcks::Count;
        let own_hint_counts = any && turn.config.coordinator_holds_hints();
        let withholds = hinted && turn.config.withholds_late_hints(level);
        let owners = slots.iter().map(|slot| slot.owner);
        let past_window = owners.filter(|owner| withholds && hints.is_past_window(turn, *owner)).collect();
        let mut slots = Self {
            slots,
            sloppy,
            own_hint_counts,
            far: Vec::new(),
            hinted_here: Vec::new(),
            past_window,
            extra: Vec::new(),
            extra_counts,
        };
        if (sloppy || hinted) && turn.asks_fallbacks() {
            let may_be_needed = |node| {
                let counts = |quota: &Quota| quota.accepts(turn.ring, node);
                sloppy
                    && !own_hint_counts
                    && turn.ring.has_copies(turn.ring.centre(node))
                    && level.quotas(turn.ring, turn.config.n, home).iter().any(counts)
            };
            slots.fill(turn, key, |node| hinted && !may_be_needed(node), |slot| slot.asked.is_empty());
        }
        if own_hint_counts
            && !slots.is_asked(turn.me)
            && let Some(slot) =
                slots.within_window().find(|slot| slot.asked.is_empty() && !turn.up(slot.owner))
        {
            slot.asked.push(turn.me);
        }
        slots
    }

    /// The slots whose owners can get a hint.
    fn within_window(&mut self) -> impl Iterator<Item = &mut Slot> {
        self.slots.iter_mut().filter(|slot| !self.past_window.contains(&slot.owner))
    }

    /// Whether this owner gets no hint, since its outage is longer than the hint window.
    pub(super) fn is_past_window(&self, owner: NodeId) -> bool {
        self.past_window.contains(&owner)
    }

    /// Whether the write is acknowledged at its timeout in any case: a hint would count, but no owner can get one.
    pub(super) fn succeeds_without_hint(&self) -> bool {
        self.own_hint_counts && !self.is_empty() && self.owners().all(|owner| self.is_past_window(owner))
    }

    /// The same slots with the avoided owners asked, too, wherever no other node's response would count.
    pub(super) fn with_avoided(&self, turn: &Turn<'_>) -> Self {
        let mut all = self.clone();
        for slot in &mut all.slots {
            if turn.up(slot.owner) && !slot.asked.iter().any(|node| self.would_count(slot, *node)) {
                slot.asked.insert(0, slot.owner);
            }
        }
        all
    }

    /// Assigns each selected slot the next free fallback in its owner's datacenter. A second pass gives the remaining slots a
    /// node elsewhere, among those that `may_be_far`; that way a failed datacenter cannot take fallbacks that another one needs.
    /// Returns pairs of fallback and owner.
    fn fill(
        &mut self,
        turn: &Turn<'_>,
        key: &Key,
        may_be_far: impl Fn(NodeId) -> bool,
        which: impl Fn(&Slot) -> bool,
    ) -> Vec<(NodeId, NodeId)> {
        let mut filled = Vec::new();
        let is_selected = |slot: &Slot| which(slot) && !self.is_past_window(slot.owner);
        let mut empty: Vec<usize> =
            (0..self.slots.len()).filter(|at| is_selected(&self.slots[*at])).collect();
        for anywhere in [false, true] {
            empty.retain(|at| {
                let owner = self.slots[*at].owner;
                let is_near = |node| turn.ring.centre(node) == turn.ring.centre(owner);
                let suits = |node: &NodeId| if anywhere { may_be_far(*node) } else { is_near(*node) };
                let Some(fallback) = self.spare_nodes(turn, key).find(suits) else { return true };
                if anywhere && !(self.own_hint_counts && fallback == turn.me) {
                    self.far.push(fallback);
                }
                self.slots[*at].asked.push(fallback);
                filled.push((fallback, owner));
                false
            });
        }
        filled
    }

    /// The responsive nodes beyond the preference list that are not yet involved in this request, in walk order.
    fn spare_nodes(&self, turn: &Turn<'_>, key: &Key) -> impl Iterator<Item = NodeId> {
        let beyond = turn.ring.walk(turn.ring.position(key)).map(|token| token.node).skip(self.slots.len());
        beyond.filter(|node| turn.answers(*node) && !self.involves(*node))
    }

    /// Adds the key's pending owners. They also get the write, if they are believed up and have no slot.
    pub(super) fn add_extra(&mut self, turn: &Turn<'_>, receivers: impl Iterator<Item = NodeId>) {
        for node in
            receivers.filter(|node| (*node != turn.me || turn.config.writes_need_no_copy()) && turn.up(*node))
        {
            if !self.owns(node) && !self.is_asked(node) {
                self.extra.push((node, false));
            }
        }
    }

    /// Makes this node the fallback of an owner that is believed up but silent, if its response would then count. Returns that
    /// owner. A node that is off the ring is no fallback.
    pub(super) fn stand_in(&mut self, turn: &Turn<'_>) -> Option<NodeId> {
        let would_count = self.own_hint_counts || (self.sloppy && turn.ring.members().contains(&turn.me));
        if !would_count || self.is_asked(turn.me) {
            return None;
        }
        let anywhere = self.own_hint_counts;
        let is_near =
            |slot: &&mut Slot| anywhere || turn.ring.centre(slot.owner) == turn.ring.centre(turn.me);
        // A slot counts once, so one that has no fallback yet comes first.
        let slot = self.within_window().filter(is_near).min_by_key(|slot| slot.asked != [slot.owner])?;
        slot.asked.push(turn.me);
        Some(slot.owner)
    }

    /// Whether a hint on the coordinator counts.
    pub(super) const fn own_hint_counts(&self) -> bool {
        self.own_hint_counts
    }

    /// The nodes that would count for a write if every owner were silent.
    pub(super) fn all_fallbacks(mut self, turn: &Turn<'_>, key: &Key) -> Vec<NodeId> {
        if self.own_hint_counts {
            return Vec::from([turn.me]);
        }
        self.fill(turn, key, |_| false, |slot| slot.asked.iter().all(|node| *node == slot.owner));
        self.coordinators().filter(|node| !self.owns(*node)).collect()
    }

    /// The nodes that [may coordinate](Self::may_coordinate).
    pub(super) fn coordinators(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.asked().map(|(node, _)| node).filter(|node| self.may_coordinate(*node))
    }

    /// Whether a node is asked for a slot, as its owner or a fallback.
    pub(super) fn is_asked(&self, node: NodeId) -> bool {
        self.slots.iter().any(|slot| slot.asked.contains(&node))
    }

    /// Whether a node gets the request: for a slot, or as a pending owner.
    pub(super) fn involves(&self, node: NodeId) -> bool {
        self.is_asked(node) || self.extra().any(|extra| extra == node)
    }

    /// Takes every node but `kept` out of its slot, as not yet asked. Returns them in the order of the preference list.
    pub(super) fn withdraw_all_but(&mut self, kept: NodeId) -> Vec<Candidate> {
        let mut withdrawn = Vec::new();
        for Slot { owner, asked, .. } in &mut self.slots {
            let others = asked.iter().filter(|node| **node != kept);
            withdrawn.extend(others.map(|node| Candidate { node: *node, owner: *owner }));
            asked.retain(|node| *node == kept);
        }
        withdrawn
    }

    /// Puts a withdrawn node back into its slot, and emits a note if it is a fallback.
    pub(super) fn ask(&mut self, turn: &mut Turn<'_>, request: RequestId, candidate: Candidate) {
        let Candidate { node, owner } = candidate;
        if let Some(slot) = self.slots.iter_mut().find(|slot| slot.owner == owner) {
            slot.asked.push(node);
        }
        if node != owner {
            // The fallback was chosen when the get began, and only a sloppy quorum gives a get fallbacks.
            turn.out.note(Note::StandsIn {
                request,
                fallback: node,
                owner,
                believed_up: false,
                counts: true,
            });
        }
    }

    /// The nodes that get the write without having a slot.
    pub(super) fn extra(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.extra.iter().map(|(node, _)| *node)
    }

    /// The slots, in the order of the preference list.
    #[must_use]
    pub fn as_slice(&self) -> &[Slot] {
        &self.slots
    }

    /// The preference list.
    pub fn owners(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.slots.iter().map(|slot| slot.owner)
    }

    /// Whether this node is on the preference list.
    #[must_use]
    pub fn owns(&self, node: NodeId) -> bool {
        self.slots.iter().any(|slot| slot.owner == node)
    }

    /// How many slots there are.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32::try_from(self.slots.len()).expect("a preference list has at most N nodes")
    }

    /// Whether there are none. This happens only on an empty ring.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// The number of slots whose owner satisfies `matters` and that have a node whose response would count.
    pub(super) fn candidates(&self, matters: impl Fn(NodeId) -> bool) -> u32 {
        self.slots
            .iter()
            .filter(|slot| matters(slot.owner))
            .map(|slot| u32::from(slot.asked.iter().any(|node| self.would_count(slot, *node))))
            .sum()
    }

    /// Whether this node may coordinate: it has a slot, and its answer would count.
    pub(super) fn may_coordinate(&self, node: NodeId) -> bool {
        self.slots.iter().any(|slot| slot.asked.contains(&node) && self.would_count(slot, node))
    }

    /// The first node of the walk that may coordinate, among the owners that satisfy `matters` and their fallbacks.
    pub(super) fn first(&self, matters: impl Fn(NodeId) -> bool) -> Option<NodeId> {
        let slots = || self.slots.iter().filter(|slot| matters(slot.owner));
        let owner = slots().find(|slot| slot.asked.contains(&slot.owner)).map(|slot| slot.owner);
        let counts = |slot: &Slot| slot.asked.iter().copied().find(|node| self.would_count(slot, *node));
        owner.or_else(|| slots().find_map(counts))
    }

    /// All nodes that have been asked, each with the owner that it stands in for, if any.
    pub(super) fn asked(&self) -> impl Iterator<Item = (NodeId, Option<NodeId>)> + '_ {
        self.slots.iter().flat_map(|slot| {
            slot.asked.iter().map(|node| (*node, (*node != slot.owner).then_some(slot.owner)))
        })
    }

    /// The owner that this node stands in for, if any.
    pub(super) fn stands_in_for(&self, node: NodeId) -> Option<NodeId> {
        self.asked().find(|(asked, _)| *asked == node).and_then(|(_, owner)| owner)
    }

    /// Emits a note for each fallback.
    pub(super) fn note_fallbacks(&self, turn: &mut Turn<'_>, request: RequestId) {
        for (fallback, owner) in self.asked() {
            if let Some(owner) = owner {
                self.note_fallback(turn, request, fallback, owner);
            }
        }
    }

    pub(super) fn note_fallback(
        &self,
        turn: &mut Turn<'_>,
        request: RequestId,
        fallback: NodeId,
        owner: NodeId,
    ) {
        let believed_up = turn.answers(owner);
        let counts = self.sloppy && !self.far.contains(&fallback);
        turn.out.note(Note::StandsIn { request, fallback, owner, believed_up, counts });
    }

    /// Records a response.
    pub(super) fn record_response(&mut self, from: NodeId) -> Credit {
        if let Some((_, heard)) = self.extra.iter_mut().find(|(node, heard)| *node == from && !heard) {
            *heard = true;
            return if self.extra_counts { Credit::Counts } else { Credit::Extra };
        }
        let asked = |slot: &&mut Slot| slot.asked.contains(&from) && !slot.heard.contains(&from);
        let Some(slot) = self.slots.iter_mut().find(asked) else { return Credit::NotAwaited };
        slot.heard.push(from);
        let counts = from == slot.owner || (self.sloppy && !self.far.contains(&from));
        if slot.counted.is_some() || !counts {
            return Credit::Nothing { owner: slot.owner };
        }
        slot.counted = Some(from);
        Credit::Counts
    }

    /// Passes each slot without any answer on to the next fallback. Returns these fallbacks, each with its owner.
    pub(super) fn retry_on_fallbacks(
        &mut self,
        turn: &mut Turn<'_>,
        key: &Key,
        request: RequestId,
    ) -> Vec<(NodeId, NodeId)> {
        let hinted = self.hinted_here.clone();
        let handed =
            self.fill(turn, key, |_| true, |slot| slot.heard.is_empty() && !hinted.contains(&slot.owner));
        for (fallback, owner) in &handed {
            self.note_fallback(turn, request, *fallback, *owner);
        }
        handed
    }

    /// The owners for which no node could be asked. The coordinator stores their hints as the write begins.
    pub(super) fn hint_unasked(&mut self) -> Vec<NodeId> {
        let unasked = self.slots.iter().filter(|slot| slot.asked.is_empty());
        self.hinted_here = unasked.map(|slot| slot.owner).collect();
        self.hinted_here.clone()
    }

    /// The owners for which no node has acknowledged the write. The coordinator stores their hints at the timeout.
    pub(super) fn unacknowledged(&self) -> Vec<NodeId> {
        let silent = self.slots.iter().filter(|slot| slot.heard.is_empty());
        silent.map(|slot| slot.owner).filter(|owner| !self.hinted_here.contains(owner)).collect()
    }

    /// Whether no further answer is needed: each slot has counted or has all its answers, and all future owners have
    /// answered.
    pub(super) fn complete(&self) -> bool {
        let settled = |slot: &Slot| slot.counted.is_some() || slot.asked.len() == slot.heard.len();
        self.slots.iter().all(settled) && self.extra.iter().all(|(_, heard)| *heard)
    }

    /// The slots without an answer that counted, in ring order.
    pub(super) fn unanswered(&self) -> impl Iterator<Item = &Slot> {
        self.slots.iter().filter(|slot| slot.counted.is_none())
    }

    fn would_count(&self, slot: &Slot, node: NodeId) -> bool {
        node == slot.owner || (self.sloppy && !self.far.contains(&node))
    }
}

/// The owners of a key on the ring that this node knows.
fn preference_list(turn: &Turn<'_>, key: &Key) -> impl Iterator<Item = NodeId> {
    let walk = turn.ring.walk(turn.ring.position(key)).map(|token| token.node);
    walk.take(turn.ring.replicas(turn.config.n) as usize)
}
