//! A simple reading of where keys belong, and of what the latest membership change does to them.

use std::collections::BTreeSet;

use ringside_core::{Change, Key, Move, NodeId, Note, Ring, hash};
use ringside_sim::Setup;

use crate::pictures::reading::Reading;

/// The distinct nodes, clockwise from a position.
pub(crate) fn clockwise(ring: &Ring, position: u64) -> Vec<NodeId> {
    let mut tokens = ring.tokens().to_vec();
    tokens.sort_by_key(|token| token.position.wrapping_sub(position));
    let mut met = BTreeSet::new();
    tokens.into_iter().map(|token| token.node).filter(|node| met.insert(*node)).collect()
}

/// In each datacenter, the first node of each rack and then the others, as far as it has copies.
pub(crate) fn replicas(setup: &Setup, ring: &Ring, position: u64) -> BTreeSet<NodeId> {
    let choose = |nodes: Vec<NodeId>, copies: u32| {
        let mut racks = BTreeSet::new();
        let (first, others): (Vec<_>, Vec<_>) =
            nodes.into_iter().partition(|node| racks.insert(setup.zone(*node)));
        first.into_iter().chain(others).take(copies as usize)
    };
    let nodes = clockwise(ring, position);
    if setup.centres.is_empty() {
        return choose(nodes, setup.config.n).collect();
    }
    let local = |members: &[NodeId]| nodes.iter().copied().filter(|node| members.contains(node)).collect();
    setup.centres.iter().flat_map(|centre| choose(local(&centre.nodes), centre.copies)).collect()
}

pub(crate) fn percent(part: usize, total: usize) -> usize {
    (100.0 * part as f64 / total as f64).round() as usize
}

/// The latest membership change.
pub(crate) struct Rebalance<'a> {
    pub(crate) setup: &'a Setup,
    pub(crate) change: &'a Change,
    /// The position at which it began.
    pub(crate) begun: u64,
    /// The moves that the cluster has planned.
    pub(crate) planned: &'a [Move],
    pub(crate) old: Ring,
    pub(crate) new: Ring,
    /// The changes before it.
    earlier: Vec<Change>,
    pub(crate) keys: BTreeSet<Key>,
    /// The keys that only dead nodes have.
    pub(crate) stranded: BTreeSet<Key>,
}

impl<'a> Rebalance<'a> {
    pub(crate) fn latest(reading: &Reading<'a>) -> Option<Self> {
        let notes = reading.events().flat_map(|(at, event)| event.notes.iter().map(move |note| (at, note)));
        let (begun, Note::ChangeBegun { change, moves, epoch }) =
            notes.filter(|(_, note)| matches!(note, Note::ChangeBegun { .. })).last()?
        else {
            return None;
        };
        let (run, then) = (reading.run, Reading::at(reading.run, begun));
        let plan = &then.now.plan;
        let (old, new) = match plan.next_ring() {
            Some(next) => (Ring::clone(plan.ring()), Ring::clone(next)),
            None => (Ring::clone(run.snapshot(begun - 1).plan.ring()), Ring::clone(plan.ring())),
        };
        let stores = old.members().iter().map(|node| &then.now.nodes[node.index()].store);
        let mut keys: BTreeSet<Key> =
            stores.flat_map(|store| store.iter().map(|(key, _)| key.clone())).collect();
        let survives = |key: &&Key| {
            let mut living = run.setup().nodes().filter(|node| !change.dead().contains(node));
            living.any(|node| then.counts(node, key) && !then.kept(node, key).is_empty())
        };
        let stranded = keys.iter().filter(|key| !survives(key)).cloned().collect();
        if run.trace().ops.iter().all(|op| !op.kind.is_write()) {
            keys.extend(old.options().keys().map(|(key, _)| key.clone()));
        }
        let earlier = plan.log()[..*epoch as usize - 1].to_vec();
        Some(Self { setup: run.setup(), change, begun, planned: moves, old, new, earlier, keys, stranded })
    }

    /// The replicas of a position on the old and on the new ring.
    pub(crate) fn replicas(&self, position: u64) -> [BTreeSet<NodeId>; 2] {
        [&self.old, &self.new].map(|ring| replicas(self.setup, ring, position))
    }

    /// The positions at which the replicas of either ring may change.
    pub(crate) fn boundaries(&self) -> impl Iterator<Item = u64> {
        self.old.tokens().iter().chain(self.new.tokens()).map(|token| token.position)
    }

    /// Each copy that gets a new node, with that node.
    pub(crate) fn reassigned(&self) -> Vec<(&Key, NodeId)> {
        let mut copies = Vec::new();
        for key in &self.keys {
            let [old, new] = self.replicas(self.old.position(key));
            copies.extend(new.difference(&old).map(|node| (key, *node)));
        }
        copies
    }

    pub(crate) fn moving(&self) -> Vec<(&Key, NodeId)> {
        self.reassigned().into_iter().filter(|(key, _)| !self.stranded.contains(*key)).collect()
    }

    /// The number of copies after the change.
    pub(crate) fn total(&self) -> usize {
        self.keys.iter().map(|key| replicas(self.setup, &self.new, self.new.position(key)).len()).sum()
    }

    /// The members by their remainders, before and after the change.
    fn slots(&self) -> [Vec<NodeId>; 2] {
        let mut slots: Vec<NodeId> = self.setup.founding().collect();
        self.earlier.iter().for_each(|change| apply(change, &mut slots));
        let before = slots.clone();
        apply(self.change, &mut slots);
        [before, slots]
    }

    /// The keys that get another node if their positions are divided by the number of nodes, each with both nodes. `None` unless
    /// keys have positions, and one copy each.
    pub(crate) fn moved_by_position(&self) -> Option<Vec<(Key, [NodeId; 2])>> {
        let options = self.old.options();
        options.size().filter(|_| self.total() == self.keys.len())?;
        let way = |key: &Key| {
            let position: usize = options.number(options.to_whole(self.old.position(key))).parse().ok()?;
            Some((key.clone(), self.slots().map(|slots| slots[position % slots.len()])))
        };
        let ways: Vec<_> = self.keys.iter().map(way).collect::<Option<_>>()?;
        Some(ways.into_iter().filter(|(_, [from, to])| from != to).collect())
    }

    /// The percentage of copies that `hash mod nodes` gives a new node.
    pub(crate) fn modulo(&self) -> usize {
        let [before, slots] = self.slots();
        let nodes = |slots: &[NodeId], key: &Key| -> BTreeSet<NodeId> {
            let first = (hash::position(key) % slots.len() as u64) as usize;
            (first..first + self.setup.config.n as usize).map(|slot| slots[slot % slots.len()]).collect()
        };
        let moved = self.keys.iter().map(|key| nodes(&slots, key).difference(&nodes(&before, key)).count());
        percent(moved.sum(), self.keys.iter().map(|key| nodes(&slots, key).len()).sum())
    }
}

fn apply(change: &Change, slots: &mut Vec<NodeId>) {
    match change {
        Change::Join(new) => slots.push(new.node),
        Change::Replace { dead, new } => {
            let slot = slots.iter().position(|node| node == dead).expect("it was a member");
            slots[slot] = new.node;
        }
        _ => slots.retain(|node| !change.concerns(*node) && !change.dead().contains(node)),
    }
}
