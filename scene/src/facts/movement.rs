//! The keys that one membership change moves, counted when it begins.

use super::event;
use crate::View;
use ringside_core::ring::Placement;
use ringside_core::{Change, Key, Message, Move, NodeId, Note, Ring, Transfer};
use ringside_sim::Recording;
use std::collections::BTreeSet;

/// The most keys that are drawn as dots. Beyond that the dots are a sample.
pub(crate) const DOTS: usize = 340;
/// The most keys that are named one by one.
pub(crate) const NAMED: usize = 12;

#[derive(Debug, Default)]
pub(crate) struct Movement {
    /// The position at which it begins.
    pub(crate) begun: u64,
    pub(crate) change: Option<Change>,
    epoch: u32,
    pub(crate) ranges: Vec<Move>,
    pub(crate) receivers: Vec<NodeId>,
    /// The number of keys on each node.
    pub(crate) before: Vec<usize>,
    /// Each copy that moves, with its new owner.
    pub(crate) copies: Vec<(Key, NodeId)>,
    /// The number of all copies.
    pub(crate) total: usize,
    /// The copies that would move if a key lived on node `hash mod nodes` and the nodes after it.
    modulo: usize,
    /// The number of keys. Where nothing is stored, the placed keys count.
    pub(crate) keys: usize,
    /// Whether any key is stored.
    pub(crate) has_data: bool,
    /// The moves of the placed keys, and of all others if they are few.
    pub(crate) named: Vec<(Key, Vec<Move>)>,
    /// Whether the tokens are evenly spaced, and so all laid out again for the new number of members.
    pub(crate) respaces: bool,
    /// A sample of the keys: each with its first or previous owner and, if it moves, its new one.
    pub(crate) dots: Vec<(Key, NodeId, Option<NodeId>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Pending,
    Done,
    Aborted,
}

impl Movement {
    pub(crate) fn of(recording: &Recording, begun: u64) -> Self {
        let snapshot = recording.snapshot(begun);
        let mut movement = Self {
            begun,
            before: snapshot.nodes.iter().map(|node| node.store.len()).collect(),
            ..Self::default()
        };
        for note in event(recording.trace(), begun).into_iter().flat_map(|event| &event.notes) {
            if let Note::ChangeBegun { epoch, change, moves } = note {
                (movement.epoch, movement.change, movement.ranges) =
                    (*epoch, Some(change.clone()), moves.clone());
            }
        }
        let (plan, n) = (&snapshot.plan, snapshot.plan.replicas());
        movement.receivers = plan.receivers();
        let (old, new) = (plan.ring(), plan.next_ring().unwrap_or(plan.ring()));
        movement.respaces = old.placement() == Placement::Even && old.members().len() != new.members().len();
        let mut keys: BTreeSet<&Key> = ringside_core::order::inserted(
            snapshot.nodes.iter().flat_map(|node| node.store.iter().map(|(key, _)| key)),
        );
        let placed = || old.options().keys().map(|(key, _)| key);
        movement.has_data = !keys.is_empty();
        keys.extend(placed().filter(|_| !movement.has_data));
        movement.keys = keys.len();
        let few =
            keys.iter().copied().filter(|key| keys.len() <= NAMED && placed().all(|placed| placed != *key));
        movement.named = placed().chain(few).map(|key| (key.clone(), plan.moving(key).to_vec())).collect();
        for (number, key) in keys.iter().copied().enumerate() {
            let (position, moves) = (old.position(key), plan.moving(key));
            movement.copies.extend(moves.iter().map(|moved| (key.clone(), moved.to)));
            movement.total += new.preference_at(position, n).len();
            movement.modulo += by_modulo(new, position, n)
                .filter(|node| !by_modulo(old, position, n).any(|had| had == *node))
                .count();
            let owner = moves.first().and_then(|moved| moved.from).or(old.owner(position));
            if let Some(owner) = owner.filter(|_| number.is_multiple_of(keys.len().div_ceil(DOTS))) {
                movement.dots.push((key.clone(), owner, moves.first().map(|moved| moved.to)));
            }
        }
        movement
    }

    pub(crate) fn phase(&self, view: &View<'_>) -> Phase {
        let plan = &view.snapshot.plan;
        if plan.log().get(self.epoch.saturating_sub(1) as usize) == self.change.as_ref() {
            Phase::Done
        } else if plan.pending() == self.change.as_ref() {
            Phase::Pending
        } else {
            Phase::Aborted
        }
    }

    /// How many of the moving copies are at their new owners.
    pub(crate) fn arrived(&self, view: &View<'_>) -> usize {
        self.copies.iter().filter(|(key, to)| holds(view, *to, key)).count()
    }

    /// The keys of which a copy moves.
    pub(crate) fn moved(&self) -> Vec<&Key> {
        let mut keys: Vec<&Key> = self.copies.iter().map(|(key, _)| key).collect();
        keys.dedup();
        keys
    }

    /// How the tokens are chosen, in a reader's words.
    pub(crate) const fn method(&self) -> &'static str {
        if self.respaces { "even spacing" } else { "consistent hashing" }
    }

    /// The percentage of all copies that moves: on the ring, and with `hash mod nodes`.
    pub(crate) fn shares(&self) -> [usize; 2] {
        [self.copies.len(), self.modulo].map(|moved| (moved * 100 + self.total / 2) / self.total.max(1))
    }
}

pub(crate) fn holds(view: &View<'_>, node: NodeId, key: &Key) -> bool {
    view.snapshot.nodes.get(node.index()).is_some_and(|node| node.store.get(key).is_some())
}

fn by_modulo(ring: &Ring, position: u64, n: u32) -> impl Iterator<Item = NodeId> {
    let members = ring.members();
    let first = (ring.options().to_whole(position) % members.len().max(1) as u64) as usize;
    (0..members.len().min(n as usize)).map(move |next| members[(first + next) % members.len()])
}

/// How many keys a message streams to a new owner.
pub(crate) const fn keys_in(message: &Message) -> usize {
    if let Message::Transfer(Transfer::Batch { keys, .. }) = message { keys.len() } else { 0 }
}
