//! A simple reading of where keys belong, and of what the latest membership change does to them.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use ringside_core::{Change, Key, Message, Move, NodeId, Note, Ring, Transfer, hash};
use ringside_sim::{Setup, Snapshot, Trace};

use crate::pictures::reading::Reading;

/// The distinct nodes, clockwise from a position.
pub(crate) fn clockwise(ring: &Ring, position: u64) -> Vec<NodeId> {
    let mut tokens = ring.tokens().to_vec();
    tokens.sort_by_key(|token| token.position.wrapping_sub(position));
    let mut met = BTreeSet::new();
    tokens.into_iter().map(|token| token.node).filter(|node| met.insert(*node)).collect()
}

/// In each datacenter, the first node of each rack and then the others, as far as it has copies.
pub(crate) fn replicas(setup: &Setup, ring: &Ring, position: u64, n: u32) -> BTreeSet<NodeId> {
    let choose = |nodes: Vec<NodeId>, copies: u32| {
        let mut racks = BTreeSet::new();
        let (first, others): (Vec<_>, Vec<_>) =
            nodes.into_iter().partition(|node| racks.insert(setup.zone(*node)));
        first.into_iter().chain(others).take(copies as usize)
    };
    let nodes = clockwise(ring, position);
    if setup.centres.is_empty() {
        return choose(nodes, n).collect();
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
    /// N before and after the change.
    pub(crate) n: [u32; 2],
    pub(crate) is_done: bool,
    /// The cluster when the change took effect or, until then, when it began.
    basis: Snapshot,
    /// The copies that transfers have brought since it began, up to its end.
    delivered: BTreeSet<(&'a Key, NodeId)>,
}

impl<'a> Rebalance<'a> {
    pub(crate) fn latest(reading: &Reading<'a>) -> Option<Self> {
        Self::latest_of(reading, |change| !matches!(change, Change::Replicas(_)))
    }

    /// The latest change of the members or of N that `counts`.
    pub(crate) fn latest_of(reading: &Reading<'a>, counts: impl Fn(&Change) -> bool) -> Option<Self> {
        let notes =
            || reading.events().flat_map(|(at, event)| event.notes.iter().map(move |note| (at, note)));
        let (begun, Note::ChangeBegun { change, moves, epoch }) = notes()
            .filter(|(_, note)| matches!(note, Note::ChangeBegun { change, .. } if counts(change)))
            .last()?
        else {
            return None;
        };
        let (run, then) = (reading.run, Reading::at(reading.run, begun));
        let plan = &then.now.plan;
        let (old, new) = match plan.next_ring() {
            Some(next) => (Ring::clone(plan.ring()), Ring::clone(next)),
            None => {
                // The event may have completed the change before, too.
                let before = run.snapshot(begun - 1).plan;
                let completed = before.next_ring().filter(|_| before.epoch() + 2 == *epoch);
                (Ring::clone(completed.unwrap_or(before.ring())), Ring::clone(plan.ring()))
            }
        };
        let stores = old.members().iter().map(|node| &then.now.nodes[node.index()].store);
        let mut keys: BTreeSet<Key> =
            stores.flat_map(|store| store.iter().map(|(key, _)| key.clone())).collect();
        let survives = |key: &&Key| {
            let mut living = run.setup().nodes().filter(|node| !change.dead().contains(node));
            living.any(|node| then.counts(node, key) && !then.kept(node, key).is_empty())
        };
        let stranded = keys.iter().filter(|key| !survives(key)).cloned().collect();
        if run.trace().ops().iter().all(|op| !op.kind.is_write()) {
            keys.extend(old.options().keys().map(|(key, _)| key.clone()));
        }
        let earlier = plan.log()[..*epoch as usize - 1].to_vec();
        let switched = Note::Switched { epoch: *epoch, change: change.clone() };
        let end = notes().find(|(at, note)| *at >= begun && **note == switched).map(|(at, _)| at);
        let basis = run.snapshot(end.unwrap_or(begun));
        let stores = old.members().iter().map(|node| &basis.nodes[node.index()].store);
        keys.extend(stores.flat_map(|store| store.iter().map(|(key, _)| key.clone())));
        let delivered = delivered(run.trace(), begun..=end.unwrap_or(reading.now.position));
        let n = [plan.replicas(), if let Change::Replicas(n) = change { *n } else { plan.replicas() }];
        let is_done = end.is_some();
        Some(Self {
            setup: run.setup(),
            change,
            begun,
            planned: moves,
            old,
            new,
            earlier,
            keys,
            stranded,
            n,
            is_done,
            basis,
            delivered,
        })
    }

    /// The replicas of a position on the old and on the new ring.
    pub(crate) fn replicas(&self, position: u64) -> [BTreeSet<NodeId>; 2] {
        [
            replicas(self.setup, &self.old, position, self.n[0]),
            replicas(self.setup, &self.new, position, self.n[1]),
        ]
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

    /// The copies that have moved or, while the change is pending, that a previous owner has to move. In a story without data, keys
    /// are only placed, and all move.
    pub(crate) fn moving(&self) -> Vec<(&Key, NodeId)> {
        let has_source = |key: &Key, to: NodeId| {
            let mut own = self.planned.iter().filter(|it| it.to == to && it.contains(self.old.position(key)));
            own.any(|it| {
                it.from
                    .map_or(it.owners.to_vec(), |from| vec![from])
                    .iter()
                    .any(|node| stores(&self.basis, *node, key))
            })
        };
        let moves = |(key, to): &(&Key, NodeId)| {
            self.is_only_placed()
                || if self.is_done { self.has_arrived(&self.basis, key, *to) } else { has_source(key, *to) }
        };
        self.reassigned().into_iter().filter(moves).collect()
    }

    fn is_only_placed(&self) -> bool {
        self.basis.nodes.iter().all(|node| node.store.is_empty())
    }

    fn has_arrived(&self, now: &Snapshot, key: &Key, node: NodeId) -> bool {
        self.delivered.contains(&(key, node)) && stores(now, node, key)
    }

    /// Those of the [moving](Self::moving) copies that have been delivered.
    pub(crate) fn arrived(&self, now: &Snapshot) -> Vec<(&Key, NodeId)> {
        self.moving()
            .into_iter()
            .filter(|(key, node)| self.is_done || self.has_arrived(now, key, *node))
            .collect()
    }

    /// Each copy that the new ring calls for.
    fn due(&self) -> impl Iterator<Item = (&Key, NodeId)> {
        self.keys.iter().flat_map(|key| {
            self.replicas(self.old.position(key))[1].clone().into_iter().map(move |node| (key, node))
        })
    }

    /// The copies whose node owns them before and after the change, and held them.
    pub(crate) fn stayed(&self) -> Vec<(&Key, NodeId)> {
        let reassigned = BTreeSet::from_iter(self.reassigned());
        let is_held = |(key, node): &(&Key, NodeId)| self.is_only_placed() || stores(&self.basis, *node, key);
        self.due().filter(|copy| !reassigned.contains(copy)).filter(is_held).collect()
    }

    /// The copies that an owner has lacked from the end of the change until `now`, other than those of stranded keys.
    pub(crate) fn missing(&self, now: &Snapshot) -> Vec<(&Key, NodeId)> {
        let lacks = |(key, node): &(&Key, NodeId)| {
            now.owners(key).contains(node) && !stores(&self.basis, *node, key) && !stores(now, *node, key)
        };
        self.due()
            .filter(|(key, _)| self.is_done && !self.is_only_placed() && !self.stranded.contains(*key))
            .filter(lacks)
            .collect()
    }

    /// The number of copies after the change.
    pub(crate) fn total(&self) -> usize {
        self.due().count()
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
            (first..first + self.n[0] as usize).map(|slot| slots[slot % slots.len()]).collect()
        };
        let moved = self.keys.iter().map(|key| nodes(&slots, key).difference(&nodes(&before, key)).count());
        percent(moved.sum(), self.keys.iter().map(|key| nodes(&slots, key).len()).sum())
    }
}

pub(crate) fn stores(then: &Snapshot, node: NodeId, key: &Key) -> bool {
    then.nodes[node.index()].store.get(key).is_some()
}

/// The keys of the transfers that arrived at these positions and were not ignored, each with its receiver.
fn delivered(trace: &Trace, positions: RangeInclusive<u64>) -> BTreeSet<(&Key, NodeId)> {
    let mut copies = BTreeSet::new();
    for message in trace.messages() {
        let Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) =
            &message.envelope.message
        else {
            continue;
        };
        let arrival = message.fate.filter(|fate| fate.lost.is_none() && positions.contains(&fate.position));
        let event = arrival.and_then(|fate| trace.event(fate.position));
        if event.is_some_and(|event| !event.notes.iter().any(|note| matches!(note, Note::Ignored { .. }))) {
            copies.extend(keys.iter().map(|(key, _)| (key, message.envelope.to)));
        }
    }
    copies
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
