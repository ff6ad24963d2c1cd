//! One anti-entropy exchange: the messages of its two nodes, and the data that they held.

use super::writes;
use crate::View;
use ringside_core::merkle::{self, Shape, Tree};
use ringside_core::node::anti_entropy::{Comparison, ExchangeId};
use ringside_core::node::store::Store;
use ringside_core::order::by_number;
use ringside_core::{Envelope, Key, Message, NodeId, Note, Ring, Siblings};
use ringside_sim::{Event, MessageId, Op, Recording, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// An exchange up to a position, found by following its messages.
#[derive(Debug)]
pub(crate) struct Exchange {
    /// The first message, which carries the root hash.
    pub(crate) root: MessageId,
    /// The node that began the exchange, and its peer. A *side* is an index into this array.
    pub(crate) between: [NodeId; 2],
    pub(crate) messages: Vec<MessageId>,
    pub(crate) in_flight: Vec<MessageId>,
    pub(crate) lost: bool,
    /// The position at which the root hashes were compared; until then, the position at which the first message was sent.
    pub(crate) compared_at: u64,
    /// The levels compared so far, from the root down.
    pub(crate) levels: Vec<Level>,
    /// The keys that were sent, each with the side that sent it first and its versions.
    pub(crate) sent: BTreeMap<Key, (usize, Siblings)>,
    /// The keys that the exchange changed, each with the side whose copy changed.
    pub(crate) repaired: Vec<(usize, Key)>,
    /// The position of the latest change in `repaired`.
    pub(crate) repaired_at: Option<u64>,
    both_send: bool,
}

/// The comparison of one level of the trees.
#[derive(Clone, Debug, Default)]
pub(crate) struct Level {
    pub(crate) compared: usize,
    pub(crate) different: usize,
    /// The indices of the hashes that differ, counted from the left of the whole level.
    pub(crate) places: BTreeSet<u32>,
}

/// The data and Merkle trees of two nodes at the moment when an exchange compared their roots, or just before a write.
#[derive(Debug)]
pub(crate) struct Replicas {
    pub(crate) shape: Shape,
    pub(crate) roots: [u128; 2],
    pub(crate) trees: [Tree; 2],
    pub(crate) stores: [Store; 2],
    /// How many of the shared keys each side holds.
    pub(crate) keys: [usize; 2],
    /// The keys that both nodes own and at least one holds, each with its leaf, in ring order.
    pub(crate) shared: Vec<(u32, Key)>,
    /// The same two nodes just after the exchange's latest repair, or after the write. Other exchanges may have changed them too.
    later: Option<Box<Self>>,
    /// The written key, if this shows the nodes before and after a write; `None` if it shows an exchange.
    pub(crate) written: Option<Key>,
}

/// One hash of one side's tree.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hash {
    pub(crate) side: usize,
    /// 0 for the root.
    pub(crate) depth: u32,
    /// The index within its level, from the left.
    pub(crate) index: u32,
}

/// The first and the last ring position that a Merkle leaf covers, numbered as in the scenario file. `None` unless the file sets
/// both the ring's size and the tree's shape, or if the leaf covers no position.
pub(crate) fn range_of(ring: &Ring, leaf: u32) -> Option<[String; 2]> {
    let options = ring.options();
    let leaves = u64::from(options.merkle()?.leaves());
    let size = options.size()?;
    let [first, next] = [leaf, leaf + 1].map(|leaf| (u64::from(leaf) * size).div_ceil(leaves));
    (first < next).then(|| [first, next - 1].map(|position| options.number(position)))
}

/// The exchange that a message belongs to.
pub(crate) fn exchange_of(trace: &Trace, id: MessageId) -> Option<ExchangeId> {
    if let Message::Merkle { exchange, .. } = trace.message(id).envelope.message {
        Some(exchange)
    } else {
        None
    }
}

fn is_root(trace: &Trace, id: MessageId) -> bool {
    let message = trace.message(id);
    message.copy_of.is_none()
        && matches!(message.envelope.message, Message::Merkle { comparison: Comparison::Root(_), .. })
}

impl Exchange {
    pub(crate) fn of(trace: &Trace, root: MessageId, position: u64) -> Self {
        let first = trace.message(root);
        let mut exchange = Self {
            root,
            between: [first.envelope.from, first.envelope.to],
            messages: vec![root],
            in_flight: Vec::new(),
            lost: false,
            compared_at: first
                .fate
                .map(|fate| fate.position)
                .filter(|at| *at <= position)
                .unwrap_or(first.sent_at),
            levels: Vec::new(),
            sent: BTreeMap::new(),
            repaired: Vec::new(),
            repaired_at: None,
            both_send: false,
        };
        let mut next = 0;
        while let Some(&id) = exchange.messages.get(next) {
            next += 1;
            let message = trace.message(id);
            let side = usize::from(message.envelope.from != first.envelope.from);
            exchange.record_message(side, &message.envelope.message);
            match message.fate.filter(|fate| fate.position <= position) {
                None => exchange.in_flight.push(id),
                Some(fate) if fate.lost.is_some() => exchange.lost = true,
                Some(fate) => {
                    let Some(event) = trace.event(fate.position) else { continue };
                    event.notes.iter().for_each(|note| exchange.record_note(1 - side, note, fate.position));
                    // Follow the responses, but not duplicated messages, which would make every hash below them count twice.
                    let answers = |id: &&MessageId| {
                        exchange_of(trace, **id) == exchange_of(trace, root)
                            && trace.message(**id).copy_of.is_none()
                    };
                    exchange.messages.extend(event.sent.iter().filter(answers));
                }
            }
        }
        exchange
    }

    /// The exchanges that an event begins, each with all its messages that have been simulated.
    pub(crate) fn begun_by(trace: &Trace, event: &Event) -> impl Iterator<Item = Self> {
        event.sent.iter().filter(|id| is_root(trace, **id)).map(|root| Self::of(trace, *root, u64::MAX))
    }

    /// The first message of the exchange that a message belongs to.
    pub(crate) fn root_of(trace: &Trace, id: MessageId) -> Option<MessageId> {
        let exchange = exchange_of(trace, id)?;
        (0..=id.0)
            .rev()
            .map(MessageId)
            .find(|root| is_root(trace, *root) && exchange_of(trace, *root) == Some(exchange))
    }

    /// The latest message that opens an exchange and that `wanted` accepts. Only the last `recent` messages are searched.
    pub(crate) fn last_root(
        view: &View<'_>,
        recent: usize,
        wanted: impl Fn(&Envelope) -> bool,
    ) -> Option<MessageId> {
        let trace = view.trace();
        let sent = trace.messages.partition_point(|message| message.sent_at <= view.position) as u32;
        (0..sent)
            .rev()
            .take(recent)
            .map(MessageId)
            .find(|id| is_root(trace, *id) && wanted(&trace.message(*id).envelope))
    }

    /// The position at which the exchange's last message arrives or is lost; `None` while a message is in flight.
    pub(crate) fn end(&self, trace: &Trace) -> Option<u64> {
        self.messages.iter().try_fold(0, |last, id| Some(trace.message(*id).fate?.position.max(last)))
    }

    /// The side that has sent keys, if exactly one has.
    pub(crate) fn sender(&self) -> Option<usize> {
        self.sent.values().next().map(|(side, _)| *side).filter(|_| !self.both_send)
    }

    /// The keys that the exchange has changed on one side.
    pub(crate) fn repaired_on(&self, side: usize) -> impl Iterator<Item = &Key> {
        self.repaired.iter().filter(move |(on, _)| *on == side).map(|(_, key)| key)
    }

    /// Whether the hash at `index` of level `depth` has been found to differ.
    pub(crate) fn differs(&self, depth: u32, index: u32) -> bool {
        self.levels.get(depth as usize).is_some_and(|level| level.places.contains(&index))
    }

    fn level(&mut self, depth: u32) -> &mut Level {
        self.levels.resize(self.levels.len().max(depth as usize + 1), Level::default());
        &mut self.levels[depth as usize]
    }

    fn record_message(&mut self, side: usize, message: &Message) {
        let Message::Merkle { comparison, .. } = message else { return };
        match comparison {
            Comparison::Root(_) => {}
            Comparison::Children { level, nodes } => {
                self.level(*level).places.extend(nodes.iter().map(|(place, _)| *place));
            }
            Comparison::Keys { buckets, .. } => {
                // Keys are sent once the leaves have been compared, which is the lowest level.
                let leaves = self.levels.len().saturating_sub(1) as u32;
                self.level(leaves).places.extend(buckets.iter().copied().map(u32::from));
            }
            Comparison::Versions { versions, .. } => {
                for (key, versions) in versions {
                    self.both_send |= self.sender() == Some(1 - side);
                    self.sent.entry(key.clone()).or_insert_with(|| (side, versions.clone()));
                }
            }
        }
    }

    fn record_note(&mut self, side: usize, note: &Note, position: u64) {
        if let Note::HashesCompared { level, equal, different, .. } = note {
            let level = self.level(*level);
            level.compared += (equal + different) as usize;
            level.different += *different as usize;
        } else if let Note::Synchronised { key, changed: true, .. } = note {
            self.repaired.push((side, key.clone()));
            self.repaired_at = self.repaired_at.max(Some(position));
        }
    }
}

impl Level {
    pub(crate) const fn verb(&self) -> &'static str {
        if self.different == 1 { "differs" } else { "differ" }
    }
}

impl Replicas {
    pub(crate) fn of(recording: &Recording, exchange: &Exchange) -> Self {
        let later = exchange.repaired_at.map(|position| Box::new(Self::at(recording, exchange, position)));
        let mut replicas = Self { later, ..Self::at(recording, exchange, exchange.compared_at) };
        if let Message::Merkle { comparison: Comparison::Root(sent), .. } =
            recording.trace().message(exchange.root).envelope.message
        {
            replicas.roots[0] = sent;
        }
        replicas
    }

    /// The two nodes of `exchange` just before `write` and at the view's position, to show how the write changes their trees. The
    /// exchange has not begun yet.
    pub(crate) fn around(view: &View<'_>, exchange: &Exchange, write: &Op) -> Self {
        let now = Self::at(view.recording, exchange, view.position);
        Self {
            // Take the keys from after the write, which may have added a key.
            keys: now.keys,
            shared: now.shared.clone(),
            later: Some(Box::new(now)),
            written: Some(write.key.clone()),
            ..Self::at(view.recording, exchange, write.start_at.saturating_sub(1))
        }
    }

    fn at(recording: &Recording, exchange: &Exchange, position: u64) -> Self {
        let snapshot = recording.snapshot(position);
        let node = |side: usize| snapshot.nodes.get(exchange.between[side].index());
        let stores = [0, 1].map(|side| node(side).map(|node| node.store.clone()).unwrap_or_default());
        let only_second = stores[1].iter().filter(|(key, _)| stores[0].get(key).is_none());
        let owned = |key: &&Key| {
            exchange.between.iter().all(|node| snapshot.plan.ring().owns(*node, key, snapshot.replicas()))
        };
        let keys = stores[0].iter().chain(only_second).map(|(key, _)| key).filter(owned);
        let ring = snapshot.plan.ring();
        let shape = snapshot.plan.ring().merkle();
        let mut shared: Vec<(u32, Key)> = keys.map(|key| (ring.leaf(key).into(), key.clone())).collect();
        by_number(&mut shared, |(_, key)| ring.position(key));
        let held = |side: usize| {
            let store = &stores[side];
            shared.iter().filter_map(move |(_, key)| Some((key, store.get(key)?)))
        };
        let trees = [0, 1].map(|side| match node(side).and_then(|node| node.trees.as_ref()) {
            Some(trees) => trees.get(&exchange.between[1 - side]).cloned().unwrap_or_default(),
            // Without periodic anti-entropy a node keeps no trees. It builds the same tree as this when the first root hash
            // arrives.
            None => Tree::build(
                held(side)
                    .map(|(key, versions)| (shape.bucket(ring.leaf(key)), merkle::entry(key, versions))),
            ),
        });
        let roots = trees.each_ref().map(Tree::root);
        let keys = [0, 1].map(|side| held(side).count());
        Self { shape, roots, trees, stores, keys, shared, later: None, written: None }
    }

    /// The value of a tree's hash when the exchange compared the roots, or before the write.
    pub(crate) fn hash(&self, hash: Hash) -> u128 {
        if hash.depth == 0 { self.roots[hash.side] } else { self.in_tree(hash) }
    }

    /// The value of a tree's hash after the exchange's repairs so far, or after the write.
    pub(crate) fn latest(&self, hash: Hash) -> u128 {
        self.later.as_ref().map_or_else(|| self.hash(hash), |later| later.in_tree(hash))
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

    /// One side's versions of a key after the exchange's repairs so far, or after the write.
    pub(crate) fn latest_versions(&self, side: usize, key: &Key) -> Siblings {
        self.later.as_deref().unwrap_or(self).stores[side].get(key).cloned().unwrap_or_default()
    }

    /// Whether the repairs have made the roots equal.
    pub(crate) fn have_converged(&self) -> bool {
        self.later.as_ref().is_some_and(|later| later.trees[0].root() == later.trees[1].root())
    }

    fn in_tree(&self, Hash { side, depth, index }: Hash) -> u128 {
        let width = self.shape.width();
        match depth {
            0 => self.trees[side].root(),
            _ => self.shape.children(&self.trees[side], depth - 1, index / width)[(index % width) as usize],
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
        self.written.as_ref() == Some(key) || self.stores[0].get(key) != self.stores[1].get(key)
    }

    /// How many keys the exchange skips at level `depth`, because they lie below hashes that were found equal at that level. The
    /// root is level 0.
    pub(crate) fn skipped(&self, exchange: &Exchange, depth: usize) -> usize {
        let differs = |leaf: u32, depth: usize| {
            exchange.differs(depth as u32, leaf / self.shape.width().pow(self.shape.depth() - depth as u32))
        };
        self.shared
            .iter()
            .filter(|(bucket, _)| (depth == 0 || differs(*bucket, depth - 1)) && !differs(*bucket, depth))
            .count()
    }
}
