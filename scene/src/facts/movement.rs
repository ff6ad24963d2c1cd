//! The keys that one membership change moves, counted when it begins.

use super::modulo::{Reassignment, Slots};
use super::walk::Strategy;
use super::writes;
use crate::View;
use ringside_core::config::StreamFrom;
use ringside_core::node::plan::Plan;
use ringside_core::order::by_number;
use ringside_core::ring::Placement;
use ringside_core::{Change, Content, Key, Message, Move, NodeId, Note, Ring, Siblings, Transfer};
use ringside_sim::{Act, NodeSnapshot, OperationKind, Recording};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The most keys that are drawn as dots. With more keys, the dots show a sample.
pub(crate) const DOTS: usize = 340;
/// The most keys in [`Movement::samples`], whose individual copies are drawn.
const SAMPLES: u64 = 60;
/// The most keys that are named one by one.
pub(crate) const NAMED: usize = 12;
/// With fewer keys than this, the share that moves is mostly chance, and is not compared with `hash mod nodes`.
const ENOUGH_TO_COMPARE: usize = 50;
/// With fewer keys than this, no table compares each key's node on the ring with its node under `hash mod nodes`.
const ENOUGH_TO_LIST: usize = 6;

/// The keys and copies that one membership change moves. A *copy* is one key on one replica.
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
    /// Each copy that a node which stays in the cluster gives away, and deletes some time after the change.
    pub(crate) released: Vec<(Key, NodeId)>,
    /// The keys of which only removed nodes have copies.
    pub(crate) stranded: Vec<Key>,
    /// The number of copies of all keys after the change.
    pub(crate) total: usize,
    /// The number of copies that are assigned to a new node. That includes the copies of `stranded` keys, although no data moves
    /// for them.
    reassigned: usize,
    pub(crate) modulo: Modulo,
    baseline: Baseline,
    /// The number of keys. In a scenario without writes, the keys that its file places on the ring are counted instead.
    pub(crate) keys: usize,
    /// Whether any key is stored.
    pub(crate) has_data: bool,
    /// The keys that are shown by name, each with its moves: those that the scenario file places, and all others if there are
    /// few.
    pub(crate) named: Vec<(Key, Vec<Move>)>,
    /// Each key's node on the ring and under `hash mod nodes`, if there are few keys and each has one replica. Otherwise empty.
    pub(crate) listed: Vec<Reassignment>,
    /// Each member's part of the ring when the change begins.
    pub(crate) parts_before: Vec<(NodeId, u128)>,
    placement: Placement,
    /// The replication strategy of the ring after the change.
    pub(crate) strategy: Strategy,
    /// Whether the change also shifts tokens of the remaining members, to keep the tokens evenly spaced.
    pub(crate) respaces: bool,
    /// Keys that are spread evenly around the ring, in ring order.
    pub(crate) samples: Vec<Sample>,
}

/// Whether a change is compared with `hash mod nodes`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Baseline {
    #[default]
    Shown,
    Hidden,
}

/// The copies that a membership change would move if keys were placed by `hash mod nodes`.
#[derive(Debug, Default)]
pub(crate) struct Modulo {
    pub(crate) before: Slots,
    pub(crate) after: Slots,
    /// The replication factor.
    pub(crate) n: u32,
    /// The number of all copies.
    total: usize,
    /// The copies that get a new node.
    reassigned: usize,
}

/// The percentage of all copies that get a new node, on the ring and under `hash mod nodes`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Shares {
    pub(crate) ring: usize,
    pub(crate) modulo: usize,
}

/// The replicas of one key after the change, in preference order: `Some` for a node that is new for the key, `None` for one that
/// already was a replica.
#[derive(Debug)]
pub(crate) struct Sample {
    pub(crate) key: Key,
    pub(crate) ring: Vec<Option<NodeId>>,
    /// The key's replicas under `hash mod nodes`, in the same form as `ring`.
    pub(crate) modulo: Vec<Option<NodeId>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Pending,
    Done,
    Aborted,
}

impl Movement {
    pub(crate) fn of(recording: &Recording, begun: u64, baseline: Baseline) -> Self {
        let snapshot = recording.snapshot(begun);
        let mut movement = Self { begun, baseline, ..Self::default() };
        for note in recording.trace().event(begun).into_iter().flat_map(|event| &event.notes) {
            if let Note::ChangeBegun { epoch, change, moves } = note {
                movement.epoch = *epoch;
                movement.change = Some(change.clone());
                movement.ranges = moves.clone();
            }
        }
        let plan = &snapshot.plan;
        let n = snapshot.plan.replicas();
        movement.receivers = plan.receivers();
        let old = &*ring_before(recording, begun, plan, movement.epoch);
        let new = plan.next_ring().unwrap_or(plan.ring());
        movement.placement = old.placement();
        movement.strategy = Strategy::of(new);
        movement.respaces = respaces(old, new);
        let earlier = plan.log().get(..movement.epoch.saturating_sub(1) as usize).unwrap_or(plan.log());
        let before = Slots::of(recording.setup(), earlier);
        let after = movement.change.iter().fold(before.clone(), Slots::after);
        let dead = match &movement.change {
            Some(Change::Remove(nodes)) => nodes.clone(),
            Some(Change::Replace { dead, .. }) => vec![*dead],
            Some(Change::Join(_) | Change::Leave(_) | Change::Replicas(_)) | None => Vec::new(),
        };
        // Keys that remain on the disk of a former member are not counted.
        let is_member = |node: &&NodeSnapshot| plan.has(node.id) || before.members().contains(&node.id);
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
        // Among filler keys, the author's own have room for their names only without the baseline's ring.
        let data =
            Some(recording.file().data()).filter(|data| baseline == Baseline::Hidden && data.len() <= NAMED);
        let is_named =
            |key: &Key| keys.len() <= NAMED || data.into_iter().flatten().any(|(own, _)| own == key);
        let few = keys.iter().copied().filter(|key| is_named(key) && placed().all(|placed| placed != *key));
        movement.named = placed().chain(few).map(|key| (key.clone(), moving(key).to_vec())).collect();
        movement.modulo = Modulo { before, after, n, ..Modulo::default() };
        let moves: Vec<_> = keys.iter().map(|key| (*key, moving(key))).collect();
        movement.count(moves, [old, new], n);
        movement.listed = movement.list([old, new]).unwrap_or_default();
        movement.parts_before = old.balance().shares().to_vec();
        movement
    }

    fn list(&self, rings: [&Ring; 2]) -> Option<Vec<Reassignment>> {
        let Modulo { before, after, n, .. } = &self.modulo;
        let suits = (ENOUGH_TO_LIST..=NAMED).contains(&self.keys)
            && [self.named.len(), self.total] == [self.keys; 2]
            && *n == 1
            && self.baseline == Baseline::Shown
            && self.stranded.is_empty();
        suits.then(|| Reassignment::of_all(self.named.iter().map(|(key, _)| key), rings, [before, after]))?
    }

    /// Adds up the copies of these keys, each given with its moves, and picks the `samples` from among them.
    fn count(&mut self, keys: Vec<(&Key, &[Move])>, [old, new]: [&Ring; 2], n: u32) {
        let next_n = if let Some(Change::Replicas(next)) = self.change { next } else { n };
        let slot = u64::MAX / SAMPLES + 1;
        // The ring is divided into equal slots. Each slot's sample is the key nearest to its middle, kept with that distance.
        let mut nearest: Vec<Option<(u64, Sample)>> = (0..SAMPLES).map(|_| None).collect();
        for (key, moves) in keys {
            let position = old.position(key);
            self.copies.extend(moves.iter().map(|moved| (key.clone(), moved.to)));
            let previous = old.preference_at(position, n);
            let replicas = new.preference_at(position, next_n);
            let ring: Vec<_> =
                replicas.iter().map(|node| (!previous.contains(node)).then_some(*node)).collect();
            self.reassigned += ring.iter().flatten().count();
            let givers = moves.iter().filter_map(|moved| moved.from);
            let released = givers.filter(|node| new.members().contains(node) && !replicas.contains(node));
            self.released.extend(released.map(|node| (key.clone(), node)));
            self.total += replicas.len();
            let modulo = self.modulo.count(key);
            let best = &mut nearest[(position / slot) as usize];
            let off = (position % slot).abs_diff(slot / 2);
            if best.as_ref().is_none_or(|(known, _)| off < *known) {
                *best = Some((off, Sample { key: key.clone(), ring, modulo }));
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

    /// How many copies keep their node.
    pub(crate) const fn staying(&self) -> usize {
        self.total - self.reassigned
    }

    /// How many of the moving copies are at their new owners.
    pub(crate) fn arrived(&self, view: &View<'_>) -> usize {
        self.copies.iter().filter(|(key, to)| holds(view, *to, key)).count()
    }

    /// Whether some copy that has yet to move can reach its new owner.
    pub(crate) fn can_stream(&self, view: &View<'_>) -> bool {
        let snapshot = view.snapshot;
        let is_open = |moved: &Move| match (snapshot.config.stream_from, moved.from) {
            (StreamFrom::Giver, Some(from)) => snapshot.reachable(from, moved.to),
            _ => moved.owners.iter().any(|owner| snapshot.reachable(*owner, moved.to)),
        };
        let mut outstanding = self.copies.iter().filter(|(key, to)| !holds(view, *to, key));
        outstanding
            .any(|(key, to)| snapshot.plan.moving(key).iter().any(|moved| moved.to == *to && is_open(moved)))
    }

    /// Whether a previous owner still stores a key for which it has ceased to be a replica.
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
        match self.placement {
            Placement::Even => "even spacing",
            Placement::Random | Placement::Partitions(_) => "consistent hashing",
        }
    }

    /// How many of the keys in `listed` would move under `hash mod nodes`.
    pub(crate) fn listed_moves_by_modulo(&self) -> usize {
        self.listed.iter().filter(|key| key.moves_by_modulo()).count()
    }

    /// The members that are the first replica for more of `ring` than before the change.
    pub(crate) fn gainers(&self, ring: &Ring) -> Vec<NodeId> {
        let gains = |(node, part): &&(NodeId, u128)| *part > self.part_before(*node);
        ring.balance().shares().iter().filter(gains).map(|(node, _)| *node).collect()
    }

    pub(crate) fn part_before(&self, node: NodeId) -> u128 {
        self.parts_before.iter().find(|(member, _)| *member == node).map_or(0, |(_, part)| *part)
    }

    /// The percentages of copies that get a new node; `None` without the baseline, or with too few keys for a meaningful comparison.
    pub(crate) fn shares(&self) -> Option<Shares> {
        let percent = |part: usize, total: usize| (part * 100 + total / 2) / total.max(1);
        (self.baseline == Baseline::Shown && self.keys >= ENOUGH_TO_COMPARE).then(|| Shares {
            ring: percent(self.reassigned, self.total),
            modulo: percent(self.modulo.reassigned, self.modulo.total),
        })
    }
}

impl Modulo {
    /// Adds the copies of a key to the totals. Returns its replicas after the change: `Some` for a new node, `None` for one that
    /// had the key.
    fn count(&mut self, key: &Key) -> Vec<Option<NodeId>> {
        let is_new = |node: &NodeId| self.before.replicas(key, self.n).all(|had| had != *node);
        let copies: Vec<_> = self.after.replicas(key, self.n).map(|node| Some(node).filter(is_new)).collect();
        self.total += copies.len();
        self.reassigned += copies.iter().flatten().count();
        copies
    }
}

/// The ring before the membership change that leads to `epoch`. The change begins at position `begun`, and `plan` is the plan at
/// that position.
fn ring_before(recording: &Recording, begun: u64, plan: &Plan, epoch: u32) -> Arc<Ring> {
    if plan.epoch() < epoch {
        return Arc::clone(plan.ring());
    }
    // The change has already taken effect, since it had nothing to stream. The same event may have completed the previous change
    // too.
    let earlier = recording.snapshot(begun.saturating_sub(1)).plan;
    let completed = earlier.next_ring().filter(|_| earlier.epoch() + 1 < epoch);
    Arc::clone(completed.unwrap_or(earlier.ring()))
}

fn respaces(old: &Ring, new: &Ring) -> bool {
    let is_shifted =
        |node: &NodeId| new.members().contains(node) && old.tokens_of(*node).ne(new.tokens_of(*node));
    old.placement() == Placement::Even && old.members().iter().any(is_shifted)
}

/// The number of token ranges in `moves`. A range has one move for each of its new owners.
pub(crate) fn ranges_in(moves: &[Move]) -> usize {
    moves.chunk_by(|one, next| one.end == next.end).count()
}

/// Where a key is.
#[derive(Debug)]
pub(crate) enum Whereabouts {
    /// These nodes store a value of the key, replicas first. In a scenario without writes, they are the key's replicas.
    On(Vec<NodeId>),
    /// No node stores a value, but these nodes hold a hint with a current value.
    Hinted(Vec<NodeId>),
    /// The key is not stored, and these nodes are its replicas.
    MapsTo(Vec<NodeId>),
    Deleted,
    Lost,
}

impl Whereabouts {
    pub(crate) fn of(view: &View<'_>, key: &Key) -> Self {
        let owners = view.snapshot.owners(key);
        let holders = |counts: &dyn Fn(Option<NodeId>, &Siblings) -> bool| {
            let copies = view.snapshot.copies(key).filter(|(_, hint_for, kept)| counts(*hint_for, kept));
            let mut nodes: Vec<NodeId> = copies.map(|(node, ..)| node).collect();
            nodes.dedup();
            by_number(&mut nodes, |node| {
                owners.iter().position(|owner| owner == node).unwrap_or(owners.len()) as u64
            });
            nodes
        };
        let storing = holders(&|hint_for, kept| hint_for.is_none() && kept.values().next().is_some());
        if !storing.is_empty() {
            return Self::On(storing);
        }
        let newest = writes::newest(view.snapshot, key);
        let hinting = holders(&|_, kept| {
            let mut values = kept.versions().iter().filter(|version| version.content != Content::Tombstone);
            values.any(|version| newest.versions().contains(version))
        });
        if !hinting.is_empty() {
            return Self::Hinted(hinting);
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

/// Whether a scenario has no data and no writes, and so only illustrates placement. The keys that it places are then treated as
/// stored.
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

/// How many keys a message streams to a new owner.
pub(crate) const fn keys_in(message: &Message) -> usize {
    if let Message::Transfer(Transfer::Batch { keys, .. }) = message { keys.len() } else { 0 }
}
