//! The keys that one membership change moves. While it is pending, that is its plan. Once it has taken effect, a copy has *moved*
//! only if a transfer delivered it, and has *stayed* only if its node held it then.

mod deliveries;
pub(crate) mod growth;

use super::loss::Loss;
use super::modulo::{Reassignment, Slots};
use super::walk::Strategy;
use super::writes;
use crate::View;
use deliveries::Deliveries;
use ringside_core::config::StreamFrom;
use ringside_core::node::plan::Plan;
use ringside_core::order::inserted;
use ringside_core::ring::Placement;
use ringside_core::{Change, Key, Message, Move, NodeId, Note, Ring, Transfer};
use ringside_sim::{Act, Op, OperationKind, Recording, Snapshot};
use std::cell::RefCell;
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
    /// The keys that members store when the change begins, in order.
    original: Vec<Key>,
    /// Each copy that is to move or has moved, ordered by key.
    pub(crate) copies: Vec<MovingCopy>,
    /// Each copy whose node is a replica both before and after the change, and holds it.
    kept: Vec<(Key, NodeId)>,
    /// Each copy that its replica lacked when the change took effect, other than those of `stranded` keys.
    missing: Vec<(Key, NodeId)>,
    /// The position at which the change took effect; `None` in a plan.
    end: Option<u64>,
    deliveries: RefCell<Deliveries>,
    /// The keys of which only removed nodes have copies.
    pub(crate) stranded: Vec<Key>,
    /// All lost writes, once the change has taken effect, if only a removed node had one of them.
    pub(crate) loss: Option<Loss>,
    /// The number of copies of all keys after the change.
    pub(crate) total: usize,
    /// The number of copies that are assigned to a new node. That includes those for which no data moves, since their source
    /// lacks them.
    reassigned: usize,
    /// Whether a key has fewer replicas after the change, as when a datacenter is left with too few nodes.
    pub(crate) drops_replicas: bool,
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

/// A copy on its way to a new owner.
#[derive(Debug)]
pub(crate) struct MovingCopy {
    pub(crate) key: Key,
    pub(crate) to: NodeId,
    /// The previous owner, if it stays in the cluster and deletes its copy some time after the change.
    pub(crate) released_by: Option<NodeId>,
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
    /// The plan of the change that begins at a position, or its outcome if `end` is the position at which it took effect.
    pub(crate) fn of(recording: &Recording, begun: u64, end: Option<u64>, baseline: Baseline) -> Self {
        let snapshot = recording.snapshot(begun);
        let mut movement = Self { begun, end, baseline, ..Self::default() };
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
        movement.modulo = Modulo { before, after, n, ..Modulo::default() };
        movement.deliveries = RefCell::new(Deliveries::since(begun, movement.epoch));
        movement.deliveries.get_mut().read_to(recording.trace(), end.unwrap_or(begun));

        let at_end = end.map(|end| recording.snapshot(end));
        let latest = at_end.as_ref().unwrap_or(&snapshot);
        let mut keys = movement.find_keys(&snapshot, latest);
        let placed = || old.options().keys().map(|(key, _)| key);
        keys.extend(placed().filter(|_| is_without_writes(recording)));
        movement.keys = keys.len();
        let moves: Vec<_> = keys.iter().map(|key| (*key, movement.moves_of(key, plan, latest))).collect();
        // Among filler keys, the author's own have room for their names only without the baseline's ring.
        let data =
            Some(recording.file().data()).filter(|data| baseline == Baseline::Hidden && data.len() <= NAMED);
        let is_named =
            |key: &Key| keys.len() <= NAMED || data.into_iter().flatten().any(|(own, _)| own == key);
        let few = keys.iter().copied().filter(|key| is_named(key) && placed().all(|placed| placed != *key));
        let moving =
            |key: &Key| moves.binary_search_by_key(&key, |(key, _)| key).map_or(&[][..], |at| &moves[at].1);
        let with_moves = |key: &Key| (key.clone(), moving(key).iter().copied().cloned().collect());
        movement.named = placed().chain(few).map(with_moves).collect();
        movement.count(moves, [old, new], latest);
        movement.loss = at_end.as_ref().and_then(|end| movement.loss_with_dead(recording, end));
        movement.listed = movement.list([old, new]).unwrap_or_default();
        movement.parts_before = old.balance().shares().to_vec();
        movement
    }

    /// The keys that members store in the `first` or the `latest` snapshot of the change. Also counts each member's keys, and finds the
    /// stranded ones.
    fn find_keys<'s>(&mut self, first: &'s Snapshot, latest: &'s Snapshot) -> BTreeSet<&'s Key> {
        // Keys that remain on the disk of a former member are not counted.
        let is_member = |node: NodeId| first.plan.has(node) || self.modulo.before.members().contains(&node);
        let stored = |snapshot: &'s Snapshot| {
            let members = snapshot.nodes.iter().filter(|node| is_member(node.id));
            members.flat_map(|node| node.store.iter().map(|(key, _)| key))
        };
        let mut keys: BTreeSet<&Key> = inserted(stored(first));
        let dead = self.change.as_ref().map(Change::dead).unwrap_or_default();
        let is_stranded =
            |key: &&Key| !dead.is_empty() && first.copies(key).all(|(node, ..)| dead.contains(&node));
        self.stranded = keys.iter().copied().filter(is_stranded).cloned().collect();
        self.original = keys.iter().copied().cloned().collect();
        keys.extend(stored(latest));
        self.before =
            first.nodes.iter().map(|node| if is_member(node.id) { node.store.len() } else { 0 }).collect();
        self.has_data = !keys.is_empty();
        keys
    }

    /// The writes that are lost at the `end` of the change, if one lies on the disk of a node that it has removed. A lesson tells that itself.
    fn loss_with_dead(&self, recording: &Recording, end: &Snapshot) -> Option<Loss> {
        let dead = self.change.as_ref().map(Change::dead).unwrap_or_default();
        if dead.is_empty() || recording.is_of_lesson() {
            return None;
        }
        let is_on_dead = |write: &&Op| {
            dead.iter().map(|node| &end.nodes[node.index()]).any(|node| {
                let hints = node.hints.of_key(&write.key).map(|(_, hint)| &hint.versions);
                hints.chain(node.store.get(&write.key)).any(|held| writes::has(held, write))
            })
        };
        let lost = recording.reported_losses(end);
        Loss::of(&lost).filter(|_| lost.iter().any(is_on_dead))
    }

    /// The change's [loss](Self::loss), unless a removed node has come back and handed its writes over by the view's moment.
    pub(crate) fn lasting_loss(&self, view: &View<'_>) -> Option<&Loss> {
        self.loss.as_ref().filter(|loss| loss.lasts(view.recording, view.snapshot))
    }

    /// The planned moves of a key that have delivered a copy or, before the end, whose source has one.
    fn moves_of<'p>(&self, key: &Key, plan: &'p Plan, latest: &Snapshot) -> Vec<&'p Move> {
        let has_copy = |moved: &&Move| match self.end {
            _ if !self.has_data => true,
            Some(end) => self.deliveries.borrow().has(key, moved.to, end) && stores(latest, moved.to, key),
            None => sources_with(latest, moved, key).next().is_some(),
        };
        plan.moving(key).iter().filter(has_copy).collect()
    }

    fn list(&self, rings: [&Ring; 2]) -> Option<Vec<Reassignment>> {
        let Modulo { before, after, n, .. } = &self.modulo;
        let suits = (ENOUGH_TO_LIST..=NAMED).contains(&self.keys)
            && [self.named.len(), self.total] == [self.keys; 2]
            && *n == 1
            && self.baseline == Baseline::Shown
            && self.copies.len() == self.reassigned;
        suits.then(|| Reassignment::of_all(self.named.iter().map(|(key, _)| key), rings, [before, after]))?
    }

    /// Adds up the copies of these keys, each given with its moves, and picks the `samples` from among them.
    fn count(&mut self, keys: Vec<(&Key, Vec<&Move>)>, [old, new]: [&Ring; 2], latest: &Snapshot) {
        let n = self.modulo.n;
        let next_n = if let Some(Change::Replicas(next)) = self.change { next } else { n };
        let slot = u64::MAX / SAMPLES + 1;
        // The ring is divided into equal slots. Each slot's sample is the key nearest to its middle, kept with that distance.
        let mut nearest: Vec<Option<(u64, Sample)>> = (0..SAMPLES).map(|_| None).collect();
        for (key, moves) in keys {
            let position = old.position(key);
            let previous = old.preference_at(position, n);
            let replicas = new.preference_at(position, next_n);
            let ring: Vec<_> =
                replicas.iter().map(|node| (!previous.contains(node)).then_some(*node)).collect();
            self.reassigned += ring.iter().flatten().count();
            let releases = |node: &NodeId| new.members().contains(node) && !replicas.contains(node);
            for moved in moves {
                self.copies.push(MovingCopy {
                    key: key.clone(),
                    to: moved.to,
                    released_by: moved.from.filter(releases),
                });
            }
            for node in &replicas {
                if !self.has_data || stores(latest, *node, key) {
                    self.kept.extend(previous.contains(node).then(|| (key.clone(), *node)));
                } else if self.end.is_some() && self.stranded.binary_search(key).is_err() {
                    self.missing.push((key.clone(), *node));
                }
            }
            self.total += replicas.len();
            self.drops_replicas |= replicas.len() < previous.len();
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

    /// The position at which the change has taken effect, if it has by the view's.
    pub(crate) fn switched_at(&self, view: &View<'_>) -> Option<u64> {
        let mut deliveries = self.deliveries.borrow_mut();
        deliveries.read_to(view.trace(), view.position);
        deliveries.switched_at.filter(|end| *end <= view.position && self.phase(view) == Phase::Done)
    }

    /// How many keys a node holds that did not exist when the change began, and that the change has not brought it.
    pub(crate) fn newer_keys(&self, view: &View<'_>, node: NodeId) -> usize {
        let is_brought = |key: &Key| {
            let copies = &self.copies[self.copies.partition_point(|copy| copy.key < *key)..];
            copies.iter().take_while(|copy| copy.key == *key).any(|copy| copy.to == node)
        };
        if view.begun().last().is_none_or(|op| op.end_by(self.begun).is_some()) {
            return 0;
        }
        let held = view.snapshot.nodes[node.index()].store.iter();
        held.filter(|(key, _)| self.original.binary_search(key).is_err() && !is_brought(key)).count()
    }

    /// How many of the copies that have arrived are of keys that did not exist when the change began.
    pub(crate) fn newer_arrivals(&self, view: &View<'_>) -> usize {
        let is_newer = |copy: &&MovingCopy| self.has_data && self.original.binary_search(&copy.key).is_err();
        self.copies.iter().filter(is_newer).filter(|copy| self.has_arrived(view, copy)).count()
    }

    /// How many copies had stayed on their node when the change took effect.
    pub(crate) const fn stayed(&self) -> usize {
        self.kept.len()
    }

    /// The node of each copy that stays, and that is still there.
    pub(crate) fn keepers(&self, view: &View<'_>) -> Vec<NodeId> {
        self.kept.iter().filter(|(key, node)| holds(view, *node, key)).map(|(_, node)| *node).collect()
    }

    /// The copies that their replicas lacked when the change took effect, and still lack.
    pub(crate) fn missing(&self, view: &View<'_>) -> impl Iterator<Item = &(Key, NodeId)> {
        self.missing
            .iter()
            .filter(|(key, node)| !holds(view, *node, key) && view.snapshot.owners(key).contains(node))
    }

    /// Whether a transfer has delivered one of the `copies`, and a wipe has not undone that before the switch.
    pub(crate) fn has_arrived(&self, view: &View<'_>, MovingCopy { key, to, .. }: &MovingCopy) -> bool {
        let mut deliveries = self.deliveries.borrow_mut();
        deliveries.read_to(view.trace(), view.position);
        self.end.is_some() || deliveries.has(key, *to, view.position) && holds(view, *to, key)
    }

    /// The copies that [have arrived](Self::has_arrived).
    pub(crate) fn arrived(&self, view: &View<'_>) -> Vec<&MovingCopy> {
        self.copies.iter().filter(|copy| self.has_arrived(view, copy)).collect()
    }

    /// Whether a copy has yet to move that its source no longer has.
    pub(crate) fn lacks_a_source(&self, view: &View<'_>) -> bool {
        self.copies.iter().filter(|copy| !self.has_arrived(view, copy)).any(
            |MovingCopy { key, to, .. }| {
                let moved = view.snapshot.plan.moving(key).iter().find(|moved| moved.to == *to);
                moved.is_some_and(|moved| sources_with(view.snapshot, moved, key).next().is_none())
            },
        )
    }

    /// Whether a previous owner still stores a key for which it has ceased to be a replica.
    pub(crate) fn awaits_cleanup(&self, view: &View<'_>) -> bool {
        self.copies.iter().any(|copy| copy.released_by.is_some_and(|node| holds(view, node, &copy.key)))
    }

    /// The new owners of these copies.
    pub(crate) fn receivers_of<'c>(copies: impl IntoIterator<Item = &'c MovingCopy>) -> Vec<NodeId> {
        let receivers: BTreeSet<NodeId> = inserted(copies.into_iter().map(|copy| copy.to));
        receivers.into_iter().collect()
    }

    /// Whether the share of the copies that get a new node, in whole per cent, is also the share that moves.
    pub(crate) fn moves_its_share(&self) -> bool {
        self.stranded.is_empty()
            && percent(self.copies.len(), self.total) == percent(self.reassigned, self.total)
    }

    /// The keys of which a copy moves.
    pub(crate) fn moved(&self) -> Vec<&Key> {
        let mut keys: Vec<&Key> = self.copies.iter().map(|copy| &copy.key).collect();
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

/// Whether a scenario has no data and no writes, and so only illustrates placement. The keys that it places are then treated as
/// stored.
pub(super) fn is_without_writes(recording: &Recording) -> bool {
    let writes = |act: &Act| {
        matches!(act, Act::Workload(_))
            || matches!(act, Act::Operation(operation) if !matches!(operation.kind, OperationKind::Get | OperationKind::GetAt { .. }))
    };
    recording.file().data().is_empty()
        && recording.file().filler() == 0
        && !super::actions(recording).any(writes)
}

pub(crate) fn holds(view: &View<'_>, node: NodeId, key: &Key) -> bool {
    stores(view.snapshot, node, key)
}

fn stores(snapshot: &Snapshot, node: NodeId, key: &Key) -> bool {
    snapshot.nodes.get(node.index()).is_some_and(|node| node.store.get(key).is_some())
}

/// The nodes from which a range may be streamed, and that store this key of it.
fn sources_with(snapshot: &Snapshot, moved: &Move, key: &Key) -> impl Iterator<Item = NodeId> {
    let only = moved.from.filter(|_| snapshot.config.stream_from == StreamFrom::Giver);
    let others = moved.owners.iter().copied().filter(move |_| only.is_none());
    only.into_iter().chain(others).filter(|node| stores(snapshot, *node, key))
}

fn percent(part: usize, total: usize) -> usize {
    (part * 100 + total / 2) / total.max(1)
}

/// How many keys a message streams to a new owner.
pub(crate) const fn keys_in(message: &Message) -> usize {
    if let Message::Transfer(Transfer::Batch { keys, .. }) = message { keys.len() } else { 0 }
}
