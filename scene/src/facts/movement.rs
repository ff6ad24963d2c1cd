//! The keys that one membership change moves, counted when it begins.

use super::event;
use crate::View;
use ringside_core::order::by_number;
use ringside_core::ring::Placement;
use ringside_core::{Change, Key, Message, Move, NodeId, Note, Ring, Transfer};
use ringside_sim::{Act, NodeSnapshot, OperationKind, Recording};
use std::collections::BTreeSet;

/// The most keys that are drawn as dots. Beyond that the dots are a sample.
pub(crate) const DOTS: usize = 340;
/// The most keys whose copies are drawn.
const SAMPLES: u64 = 60;
/// The most keys that are named one by one.
pub(crate) const NAMED: usize = 12;
/// With fewer keys than this, the share that moves is mostly chance, and is not compared with `hash mod nodes`.
const ENOUGH_TO_COMPARE: usize = 50;

#[derive(Debug, Default)]
pub(crate) struct Movement {
    /// The position at which the change begins.
    pub(crate) begun: u64,
    pub(crate) change: Option<Change>,
    epoch: u32,
    pub(crate) ranges: Vec<Move>,
    pub(crate) receivers: Vec<NodeId>,
    /// The number of keys on each node when the change begins, by node index; 0 for a non-member.
    pub(crate) before: Vec<usize>,
    /// Each copy that moves, with its new owner.
    pub(crate) copies: Vec<(Key, NodeId)>,
    /// Each copy that a remaining member drops some time after the change.
    released: Vec<(Key, NodeId)>,
    /// The keys of which only removed nodes have copies.
    pub(crate) stranded: Vec<Key>,
    /// The number of all copies.
    pub(crate) total: usize,
    /// The copies that would move if a key lived on node `hash mod nodes` and the nodes after it.
    modulo: usize,
    /// The number of keys. In a story without writes, the placed keys count.
    pub(crate) keys: usize,
    /// Whether any key is stored.
    pub(crate) has_data: bool,
    /// The moves of the placed keys, and of all others if they are few.
    pub(crate) named: Vec<(Key, Vec<Move>)>,
    /// Whether the tokens are evenly spaced, and so all laid out again for the new number of members.
    pub(crate) respaces: bool,
    /// The number of members before and after the change.
    pub(crate) members: [usize; 2],
    /// Keys that are spread evenly around the ring, in ring order.
    pub(crate) samples: Vec<Sample>,
}

/// The copies of one key after the change, in the order of its preference list: each with its node if it moves there.
#[derive(Debug)]
pub(crate) struct Sample {
    pub(crate) key: Key,
    pub(crate) ring: Vec<Option<NodeId>>,
    /// The same under `hash mod nodes`.
    pub(crate) modulo: Vec<Option<NodeId>>,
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
        let mut movement = Self { begun, ..Self::default() };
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
        let dead = match &movement.change {
            Some(Change::Remove(nodes)) => nodes.clone(),
            Some(Change::Replace { dead, .. }) => vec![*dead],
            Some(Change::Join(_) | Change::Leave(_) | Change::Replicas(_)) | None => Vec::new(),
        };
        // What remains on the disk of a former member is no part of the cluster.
        let is_member = |node: &&NodeSnapshot| plan.has(node.id) || dead.contains(&node.id);
        let members = snapshot.nodes.iter().filter(is_member);
        movement.before =
            snapshot.nodes.iter().map(|node| if is_member(&node) { node.store.len() } else { 0 }).collect();
        let mut keys: BTreeSet<&Key> =
            ringside_core::order::inserted(members.flat_map(|node| node.store.iter().map(|(key, _)| key)));
        let placed = || old.options().keys().map(|(key, _)| key);
        movement.has_data = !keys.is_empty();
        keys.extend(placed().filter(|_| is_without_writes(recording)));
        let is_stranded =
            |key: &&Key| movement.has_data && snapshot.copies(key).all(|(node, ..)| dead.contains(&node));
        movement.stranded =
            keys.iter().copied().filter(|key| !dead.is_empty() && is_stranded(key)).cloned().collect();
        let moving = |key: &Key| {
            if keys.contains(key) && movement.stranded.binary_search(key).is_err() {
                plan.moving(key)
            } else {
                &[]
            }
        };
        movement.keys = keys.len();
        let few =
            keys.iter().copied().filter(|key| keys.len() <= NAMED && placed().all(|placed| placed != *key));
        movement.named = placed().chain(few).map(|key| (key.clone(), moving(key).to_vec())).collect();
        movement.members = [old, new].map(|ring| ring.members().len());
        let moves: Vec<_> = keys.iter().map(|key| (*key, moving(key))).collect();
        movement.count(moves, [old, new], n);
        movement
    }

    /// Counts the copies of these keys, each with its moves, and samples them.
    fn count(&mut self, keys: Vec<(&Key, &[Move])>, [old, new]: [&Ring; 2], n: u32) {
        let slot = u64::MAX / SAMPLES + 1;
        // For each slot of the ring, the key that is nearest to its middle, with that distance.
        let mut nearest: Vec<Option<(u64, Sample)>> = (0..SAMPLES).map(|_| None).collect();
        for (key, moves) in keys {
            let position = old.position(key);
            self.copies.extend(moves.iter().map(|moved| (key.clone(), moved.to)));
            let replicas = new.preference_at(position, n);
            let givers = moves.iter().filter_map(|moved| moved.from);
            let released = givers.filter(|node| new.members().contains(node) && !replicas.contains(node));
            self.released.extend(released.map(|node| (key.clone(), node)));
            self.total += replicas.len();
            let is_new = |node: &NodeId| !by_modulo(old, position, n).any(|had| had == *node);
            let modulo = || by_modulo(new, position, n).map(|node| Some(node).filter(is_new));
            self.modulo += modulo().flatten().count();
            let (best, off) =
                (&mut nearest[(position / slot) as usize], (position % slot).abs_diff(slot / 2));
            if best.as_ref().is_none_or(|(known, _)| off < *known) {
                let ring =
                    replicas.iter().map(|node| moves.iter().any(|moved| moved.to == *node).then_some(*node));
                *best = Some((
                    off,
                    Sample { key: key.clone(), ring: ring.collect(), modulo: modulo().collect() },
                ));
            }
        }
        self.samples = nearest.into_iter().flatten().map(|(_, sample)| sample).collect();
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

    /// Whether a previous owner still has a copy that it is no replica of any more.
    pub(crate) fn awaits_cleanup(&self, view: &View<'_>) -> bool {
        self.released.iter().any(|(key, node)| holds(view, *node, key))
    }

    /// The new owners that get at least one copy. The others get only empty ranges.
    pub(crate) fn receivers_of_copies(&self) -> Vec<NodeId> {
        self.receivers.iter().copied().filter(|node| self.copies.iter().any(|(_, to)| to == node)).collect()
    }

    /// The keys of which a copy moves.
    pub(crate) fn moved(&self) -> Vec<&Key> {
        let mut keys: Vec<&Key> = self.copies.iter().map(|(key, _)| key).collect();
        keys.dedup();
        keys
    }

    /// The name of the token placement method, for captions.
    pub(crate) const fn method(&self) -> &'static str {
        if self.respaces { "even spacing" } else { "consistent hashing" }
    }

    /// The percentage of all copies that moves: on the ring, and with `hash mod nodes`. `None` for too few keys.
    pub(crate) fn shares(&self) -> Option<[usize; 2]> {
        let share = |moved: usize| (moved * 100 + self.total / 2) / self.total.max(1);
        (self.keys >= ENOUGH_TO_COMPARE).then(|| [self.copies.len(), self.modulo].map(share))
    }
}

/// Where a key is.
#[derive(Debug)]
pub(crate) enum Whereabouts {
    /// These nodes store a value of the key, replicas first. If no node stores one, these hold it as a hint.
    /// In a story without writes, they are the key's replicas.
    On(Vec<NodeId>),
    /// The key is not stored, and these nodes are its replicas.
    MapsTo(Vec<NodeId>),
    Deleted,
    Lost,
}

impl Whereabouts {
    pub(crate) fn of(view: &View<'_>, key: &Key) -> Self {
        let owners = view.snapshot.owners(key);
        let with_values = || view.snapshot.copies(key).filter(|(.., kept)| kept.values().next().is_some());
        let only_hints = with_values().all(|(_, hint_for, _)| hint_for.is_some());
        let counted = with_values().filter(|(_, hint_for, _)| hint_for.is_some() == only_hints);
        let mut holders: Vec<NodeId> = counted.map(|(node, ..)| node).collect();
        holders.dedup();
        by_number(&mut holders, |node| {
            owners.iter().position(|owner| owner == node).unwrap_or(owners.len()) as u64
        });
        if !holders.is_empty() {
            return Self::On(holders);
        }
        let lineage = view.recording.lineage(key, view.position);
        if view.snapshot.copies(key).next().is_some()
            || lineage.writes().last().is_some_and(|last| lineage.is_collected(last))
        {
            Self::Deleted
        } else if !lineage.lost(view.snapshot).is_empty() {
            Self::Lost
        } else if is_without_writes(view.recording) {
            Self::On(owners)
        } else {
            Self::MapsTo(owners)
        }
    }
}

/// Whether a story only illustrates placement. Its placed keys then stand for stored ones.
fn is_without_writes(recording: &Recording) -> bool {
    let writes = |act: &Act| {
        matches!(act, Act::Workload(_))
            || matches!(act, Act::Operation(operation) if !matches!(operation.kind, OperationKind::Get | OperationKind::GetAt { .. }))
    };
    recording.file().data().is_empty()
        && recording.file().filler() == 0
        && !super::actions(recording).any(writes)
}

pub(crate) fn holds(view: &View<'_>, node: NodeId, key: &Key) -> bool {
    view.snapshot.nodes.get(node.index()).is_some_and(|node| node.store.get(key).is_some())
}

fn by_modulo(ring: &Ring, position: u64, n: u32) -> impl Iterator<Item = NodeId> {
    let members = ring.members();
    let first =
        (ring.options().to_whole(position) / ring.options().unit() % members.len().max(1) as u64) as usize;
    (0..members.len().min(n as usize)).map(move |next| members[(first + next) % members.len()])
}

/// How many keys a message streams to a new owner.
pub(crate) const fn keys_in(message: &Message) -> usize {
    if let Message::Transfer(Transfer::Batch { keys, .. }) = message { keys.len() } else { 0 }
}
