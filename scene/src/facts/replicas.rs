//! The data and Merkle trees that the two nodes of an anti-entropy exchange compared.
//!
//! An exchange takes time, and a node answers each message from its current data. So no single moment has all the hashes that were
//! compared: each part of the trees is taken from the last comparison that covered it.

use super::exchange::Exchange;
use super::sharing::Sharing;
use super::writes;
use crate::View;
use ringside_core::merkle::{self, Shape, Tree};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::node::store::Store;
use ringside_core::order::{by_number, inserted};
use ringside_core::{Key, Message, NodeId, Note, Ring, Siblings};
use ringside_sim::{Cursor, Op, Recording, Snapshot};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

/// What two nodes held when an exchange compared it, or just before a write. A *side* is 0 for the node that began the exchange,
/// and 1 for its peer.
#[derive(Debug)]
pub(crate) struct Replicas {
    pub(crate) shape: Shape,
    /// The two sides as their roots were compared.
    first: Pair,
    /// By the depth and index of a hash: the two sides as its children were compared, or its keys if it is a leaf's.
    opened: BTreeMap<(u32, u32), Pair>,
    /// The two sides after the exchange's repairs so far, or after the write. Other messages may have changed them too.
    later: Option<Pair>,
    /// How many of the shared keys each side's root covers.
    pub(crate) keys: [usize; 2],
    /// How many of the shared keys each side holds, as last compared or repaired.
    pub(crate) latest_keys: [usize; 2],
    /// The keys that both nodes own and at least one holds, each with its leaf, in ring order.
    pub(crate) shared: Vec<(u32, Key)>,
    ring: Arc<Ring>,
    /// The written key, if this shows the nodes before and after a write; `None` if it shows an exchange.
    pub(crate) written: Option<Key>,
}

/// One node's data at one moment, with its tree for the other node.
#[derive(Debug)]
struct Held {
    tree: Tree,
    store: Store,
}

type Pair = [Rc<Held>; 2];

/// One hash of one side's tree.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hash {
    pub(crate) side: usize,
    /// 0 for the root.
    pub(crate) depth: u32,
    /// The index within its level, from the left.
    pub(crate) index: u32,
}

/// Why the trees of a finished exchange do not show what its two nodes hold now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outdated {
    /// A client has written since.
    LaterWrite,
    /// The exchange found or made the roots equal, and the data differs now. A write may have been in flight, or a disk wiped.
    Diverged,
    /// The repair has missed a write, and the data differs now.
    StillDifferent,
}

impl Replicas {
    pub(crate) fn of(recording: &Recording, exchange: &Exchange) -> Self {
        let trace = recording.trace();
        let began = trace.message(exchange.root).sent_at;
        let compared = exchange.messages.iter().filter_map(|id| {
            let message = trace.message(*id);
            let fate = message.fate.filter(|fate| fate.lost.is_none() && fate.position <= exchange.latest)?;
            let Message::Merkle { comparison, .. } = &message.envelope.message else { return None };
            let compares =
                |note: &Note| matches!(note, Note::HashesCompared { .. } | Note::KeysCompared { .. });
            trace.event(fate.position)?.notes.iter().any(compares).then_some((
                message,
                comparison,
                fate.position,
            ))
        });
        // Each message but the first is sent when another arrives, so these positions include those of all senders.
        let positions: BTreeSet<u64> =
            inserted(compared.clone().map(|(.., at)| at).chain([began, exchange.latest]));
        let mut cursor = Cursor::default();
        let start = recording.snapshot_from(&mut cursor, began);
        let held = |at| (at, pair(&recording.snapshot_from(&mut cursor, at), exchange.between));
        let held: BTreeMap<u64, Pair> = inserted(positions.into_iter().map(held));

        let mut replicas = Self::new(&start, held[&began].clone());
        for (message, comparison, arrived) in compared {
            let both = [0, 1].map(|side| {
                let at =
                    if exchange.between[side] == message.envelope.from { message.sent_at } else { arrived };
                Rc::clone(&held[&at][side])
            });
            replicas.record(comparison, both);
        }
        let last = &held[&exchange.latest];
        replicas.later = (!exchange.repaired.is_empty()).then(|| last.clone());
        let mut shared = shared_keys(&start, exchange.between, replicas.first.iter().chain(last));
        let keys = count_held(&shared, &replicas.first);
        shared.retain(|(_, key)| (0..2).any(|side| replicas.versions(side, key).is_some()));
        let latest_keys = [0, 1].map(|side| {
            shared.iter().filter(|(_, key)| !replicas.latest_versions(side, key).is_empty()).count()
        });
        Self { keys, latest_keys, shared, ..replicas }
    }

    /// The two nodes of `exchange` just before `write` and at the view's position, to show how the write changes their trees. The
    /// exchange has not begun yet.
    pub(crate) fn around(view: &View<'_>, exchange: &Exchange, write: &Op) -> Self {
        let before = view.recording.snapshot(write.start_at.saturating_sub(1));
        let now = pair(view.snapshot, exchange.between);
        // Take the keys from after the write, which may have added a key.
        let shared = shared_keys(view.snapshot, exchange.between, now.iter());
        Self {
            keys: count_held(&shared, &now),
            latest_keys: count_held(&shared, &now),
            shared,
            later: Some(now),
            written: Some(write.key.clone()),
            ..Self::new(&before, pair(&before, exchange.between))
        }
    }

    /// The two nodes of `exchange` at a moment before it begins.
    pub(crate) fn at(snapshot: &Snapshot, exchange: &Exchange) -> Self {
        let now = pair(snapshot, exchange.between);
        let shared = shared_keys(snapshot, exchange.between, now.iter());
        let keys = count_held(&shared, &now);
        Self { keys, latest_keys: keys, shared, ..Self::new(snapshot, now) }
    }

    fn new(snapshot: &Snapshot, first: Pair) -> Self {
        let ring = Arc::clone(snapshot.plan.ring());
        Self {
            shape: ring.merkle(),
            first,
            opened: BTreeMap::new(),
            later: None,
            keys: [0; 2],
            latest_keys: [0; 2],
            shared: Vec::new(),
            ring,
            written: None,
        }
    }

    fn record(&mut self, comparison: &Comparison, both: Pair) {
        match comparison {
            Comparison::Root(_) => self.first = both,
            Comparison::Children { level, nodes } => {
                self.opened.extend(nodes.iter().map(|(index, _)| ((*level, *index), both.clone())));
            }
            Comparison::Keys { buckets, .. } => {
                let depth = self.shape.depth();
                self.opened.extend(buckets.iter().map(|leaf| ((depth, u32::from(*leaf)), both.clone())));
            }
            Comparison::Versions { .. } => {}
        }
    }

    /// The two sides at the last comparison of all that lies below a hash.
    fn below(&self, depth: u32, index: u32) -> &Pair {
        let mut upwards = (0..=depth).map(|up| (depth - up, index / self.shape.width().pow(up)));
        upwards.find_map(|place| self.opened.get(&place)).unwrap_or(&self.first)
    }

    /// The value of a hash when the exchange compared it or the nearest hash above it, or before the write.
    pub(crate) fn hash(&self, hash: Hash) -> u128 {
        let parent = hash.depth.checked_sub(1);
        self.value(
            parent.map_or(&self.first, |depth| self.below(depth, hash.index / self.shape.width())),
            hash,
        )
    }

    /// The indices of a level's hashes whose children have been compared, or whose keys if they are leaves.
    pub(crate) fn opened_at(&self, depth: u32) -> impl Iterator<Item = u32> {
        self.opened.keys().filter(move |(of, _)| *of == depth).map(|(_, index)| *index)
    }

    /// Whether the exchange has handled fewer hashes and keys than the two nodes share keys.
    pub(crate) fn has_saving(&self, exchange: &Exchange) -> bool {
        exchange.hashes() + exchange.sent.len() < self.shared.len()
    }

    pub(crate) fn root(&self, side: usize) -> u128 {
        self.first[side].tree.root()
    }

    /// One of the hashes from which a side's [`Self::root`] was computed.
    pub(crate) fn child_of_root(&self, side: usize, index: u32) -> u128 {
        self.value(&self.first, Hash { side, depth: 1, index })
    }

    /// The value of a hash after the exchange's repairs so far, or after the write. A hash that the exchange has not opened stays as
    /// it was compared, since only something else can have changed it.
    pub(crate) fn latest(&self, hash: Hash) -> u128 {
        let is_followed = self.written.is_some() || self.opened.contains_key(&(hash.depth, hash.index));
        self.later
            .as_ref()
            .filter(|_| is_followed)
            .map_or_else(|| self.hash(hash), |later| self.value(later, hash))
    }

    pub(crate) fn has_changed(&self, hash: Hash) -> bool {
        self.hash(hash) != self.latest(hash)
    }

    /// The sides whose root has changed.
    pub(crate) fn changed_sides(&self) -> impl Iterator<Item = usize> {
        (0..2).filter(|side| self.has_changed(Hash { side: *side, depth: 0, index: 0 }))
    }

    /// Whether `write` has changed at least one of the two trees, and accounts for every changed leaf in both.
    pub(crate) fn are_changed_only_by(&self, write: &Op, ring: &Ring) -> bool {
        let own = u32::from(ring.leaf(&write.key));
        let is_explained = |side: usize| {
            let leaf = |index| Hash { side, depth: self.shape.depth(), index };
            (0..self.shape.leaves()).filter(|index| self.has_changed(leaf(*index))).eq([own])
                && writes::has(&self.latest_versions(side, &write.key), write)
        };
        self.changed_sides().next().is_some() && self.changed_sides().all(is_explained)
    }

    /// One side's versions of a key at the last comparison that covered the key, or before the write.
    pub(crate) fn versions(&self, side: usize, key: &Key) -> Option<&Siblings> {
        self.below(self.shape.depth(), self.ring.leaf(key).into())[side].store.get(key)
    }

    /// One side's versions of a key after the exchange's repairs so far, or after the write.
    pub(crate) fn latest_versions(&self, side: usize, key: &Key) -> Siblings {
        let held =
            self.later.as_ref().map_or_else(|| self.versions(side, key), |later| later[side].store.get(key));
        held.cloned().unwrap_or_default()
    }

    /// Whether the repairs have made the roots equal.
    pub(crate) fn have_converged(&self) -> bool {
        self.later.as_ref().is_some_and(|[one, other]| one.tree.root() == other.tree.root())
    }

    /// A later write comes first, because it stays true. Under a workload, the nodes differ and agree again with each put.
    pub(crate) fn outdated(&self, exchange: &Exchange, view: &View<'_>) -> Option<Outdated> {
        if exchange.is_past(view) {
            return Some(Outdated::LaterWrite);
        }
        let were_equal =
            exchange.levels.first().is_some_and(|roots| roots.compared > 0 && roots.different == 0);
        let reason = if were_equal || self.have_converged() {
            Some(Outdated::Diverged)
        } else {
            self.have_missed_a_write(exchange).then_some(Outdated::StillDifferent)
        };
        reason.filter(|_| exchange.differing_keys(view.snapshot).next().is_some())
    }

    /// Whether the exchange has repaired all that it found, and has still left different roots: a write came after the comparison.
    pub(crate) fn have_missed_a_write(&self, exchange: &Exchange) -> bool {
        let is_done =
            exchange.in_flight.is_empty() && !exchange.lost && exchange.sent.len() >= exchange.differing;
        is_done && !exchange.repaired.is_empty() && !self.have_converged()
    }

    fn value(&self, both: &Pair, Hash { side, depth, index }: Hash) -> u128 {
        let width = self.shape.width();
        match depth {
            0 => both[side].tree.root(),
            _ => self.shape.children(&both[side].tree, depth - 1, index / width)[(index % width) as usize],
        }
    }

    /// How many keys lie below a hash.
    pub(crate) fn keys_below(&self, Hash { depth, index, .. }: Hash) -> usize {
        let leaves = self.shape.width().pow(self.shape.depth() - depth);
        self.shared.iter().filter(|(leaf, _)| leaf / leaves == index).count()
    }

    pub(crate) fn keys_of(&self, leaf: u32) -> impl Iterator<Item = &Key> {
        self.shared.iter().filter(move |(of, _)| *of == leaf).map(|(_, key)| key)
    }

    /// Whether the two nodes held different versions of a key. The key of the write that is shown always counts as differing.
    pub(crate) fn differs(&self, key: &Key) -> bool {
        self.written.as_ref() == Some(key) || self.versions(0, key) != self.versions(1, key)
    }

    /// How many keys the exchange skips at level `depth`, because they lie below hashes that were found equal at that level. The
    /// root is level 0.
    pub(crate) fn skipped(&self, exchange: &Exchange, depth: usize) -> usize {
        let depth = depth as u32;
        let width = self.shape.width();
        let is_equal = |index: &u32| {
            let is_compared = depth == 0 || self.opened.contains_key(&(depth - 1, index / width));
            is_compared && !exchange.differs(depth, *index)
        };
        self.shared
            .iter()
            .map(|(leaf, _)| leaf / width.pow(self.shape.depth() - depth))
            .filter(is_equal)
            .count()
    }
}

fn pair(snapshot: &Snapshot, between: [NodeId; 2]) -> Pair {
    let ring = snapshot.plan.ring();
    [0, 1].map(|side| {
        let node = &snapshot.nodes[between[side].index()];
        let tree = match &node.trees {
            Some(trees) => trees.get(&between[1 - side]).cloned().unwrap_or_default(),
            // Without periodic anti-entropy a node keeps no trees. It builds the same tree as this when the first root hash
            // arrives.
            None => {
                let sharing = Sharing::of(snapshot, between);
                let shared = node.store.iter().filter(|(key, _)| sharing.has(key));
                Tree::build(
                    shared
                        .map(|(key, held)| (ring.merkle().bucket(ring.leaf(key)), merkle::entry(key, held))),
                )
            }
        };
        Rc::new(Held { tree, store: node.store.clone() })
    })
}

/// The keys of these stores that both nodes own, each with its leaf, in ring order.
fn shared_keys<'a>(
    snapshot: &Snapshot,
    between: [NodeId; 2],
    held: impl Iterator<Item = &'a Rc<Held>>,
) -> Vec<(u32, Key)> {
    let ring = snapshot.plan.ring();
    let all: BTreeSet<&Key> = inserted(held.flat_map(|held| held.store.iter().map(|(key, _)| key)));
    let sharing = Sharing::of(snapshot, between);
    let owned = all.into_iter().filter(|key| sharing.has(key));
    let mut shared: Vec<(u32, Key)> = owned.map(|key| (ring.leaf(key).into(), key.clone())).collect();
    by_number(&mut shared, |(_, key)| ring.position(key));
    shared
}

fn count_held(shared: &[(u32, Key)], both: &Pair) -> [usize; 2] {
    both.each_ref().map(|held| shared.iter().filter(|(_, key)| held.store.get(key).is_some()).count())
}
