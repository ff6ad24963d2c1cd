//! Counts the keys that both sides of a split have written, and what became of them at the heal.
//!
//! Two acknowledged writes of a key are a *split brain* if their coordinators were cut off from each other from the start of the first
//! until the ack of the last, and no node acknowledged both. The latter matters only for cut links, which a quorum can bridge.

use super::cuts::Cuts;
use super::ledger::Ledger;
use super::recent::{Count, Recent};
use crate::check::no_lost_writes::remains;
use crate::history::trace::{Op, OpEnd, Trace};
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::order::{by_number, sort};
use ringside_core::{Key, NodeId, Siblings, Versions};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The numbers of keys with writes that began and were acknowledged while their coordinators were cut off from each other. A key
/// counts once, however often that happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SplitBrain {
    /// All such keys.
    pub keys: usize,
    /// Those whose coordinators are connected again.
    pub healed: usize,
    /// The healed keys whose copies, when merged at the heal, have a version of each side.
    pub siblings: usize,
    /// The healed keys of which last-write-wins keeps only one side's value.
    pub overwritten: usize,
}

impl Recording {
    /// The keys that both sides of a split have written by a position. This is quick enough for every frame.
    #[must_use]
    pub fn split_brain(&self, position: u64) -> SplitBrain {
        self.split_brain_between(0, position)
    }

    /// As [`Recording::split_brain`], without the writes that had begun by the position `since`.
    #[must_use]
    pub fn split_brain_between(&self, since: u64, position: u64) -> SplitBrain {
        let position = position.min(self.len());
        self.derived(|recent: &mut Recent<Watch>| {
            let known = recent.take(|it| it.since == since);
            let mut watch = known.unwrap_or_else(|| Arc::new(Watch { since, ..Watch::default() }));
            if watch.position < position {
                Arc::make_mut(&mut watch).advance(self, position);
            }
            let [keys, healed, siblings] =
                [&watch.written, &watch.healed, &watch.siblings].map(|keys| keys.count_at(position));
            recent.keep(watch);
            let keeps_one = self.setup().config.versions == Versions::LastWriteWins;
            SplitBrain { keys, healed, siblings, overwritten: if keeps_one { healed } else { 0 } }
        })
    }
}

#[derive(Clone, Default)]
struct Watch {
    /// Only the writes that begin after this position count.
    since: u64,
    /// The number of events that have been read.
    position: u64,
    cuts: Cuts,
    /// The number of actions that `cuts` knows. Only an action begins or ends a cut.
    acts: Option<usize>,
    /// By key, the writes that were acknowledged during some cut.
    writers: BTreeMap<Key, Vec<Writer>>,
    /// The splits that have not healed.
    open: Vec<Split>,
    written: Entered,
    healed: Entered,
    siblings: Entered,
}

/// The latest write of a key with this coordinator and these acks.
#[derive(Clone)]
struct Writer {
    coordinator: NodeId,
    /// Sorted.
    acks: Vec<NodeId>,
    start_at: u64,
}

/// Two coordinators that are cut off from each other, with the keys that both have written since.
#[derive(Clone)]
struct Split {
    nodes: [NodeId; 2],
    /// The positions at which the cut begins and, as far as is known, ends.
    since: u64,
    until: u64,
    keys: BTreeSet<Key>,
}

/// A set of keys that only grows, and can tell its earlier sizes.
#[derive(Clone, Default)]
struct Entered {
    keys: BTreeSet<Key>,
    /// The position at which each key entered, ascending.
    positions: Vec<u64>,
}

impl Count for Watch {
    fn position(&self) -> u64 {
        self.position
    }

    fn forget_future(watch: &mut Arc<Self>) {
        Arc::make_mut(watch).acts = None;
    }
}

impl Watch {
    fn advance(&mut self, recording: &Recording, position: u64) {
        let trace = recording.trace();
        if self.acts != Some(trace.act_positions().len()) {
            self.acts = Some(trace.act_positions().len());
            self.cuts = Cuts::of(recording.faults());
            for split in &mut self.open {
                split.until = self.cuts.around(split.nodes, split.since).map_or(split.until, |cut| cut.end);
            }
        }
        if !self.cuts.is_empty() {
            Ledger::of(recording, position, |ledger| {
                let ended =
                    ledger.between(self.position, position).iter().filter_map(|it| trace.op(it.request));
                for (op, end) in ended.filter_map(|op| Some((op, op.end.as_ref()?))) {
                    if op.kind.is_write() && end.outcome == OpOutcome::Ok && op.start_at > self.since {
                        self.heal(recording, end.position);
                        self.acknowledge(op, end);
                    }
                }
            });
            self.heal(recording, position);
        }
        self.position = position;
    }

    fn acknowledge(&mut self, write: &Op, end: &OpEnd) {
        let Some((coordinator, _)) = write.coordinator.filter(|_| self.cuts.has_any_at(end.position)) else {
            return;
        };
        let mut acks = end.replies.to_vec();
        sort(&mut acks);
        let writers = self.writers.entry(write.key.clone()).or_default();
        let is_apart = |other: &&Writer| other.acks.iter().all(|node| acks.binary_search(node).is_err());
        for other in writers.iter().filter(is_apart) {
            let nodes = [coordinator.min(other.coordinator), coordinator.max(other.coordinator)];
            let cut = self.cuts.around(nodes, end.position);
            let Some(cut) = cut.filter(|cut| cut.start <= write.start_at.min(other.start_at)) else {
                continue;
            };
            self.written.enter(&write.key, end.position);
            if !self.open.iter().any(|split| split.nodes == nodes) {
                self.open.push(Split { nodes, since: cut.start, until: cut.end, keys: BTreeSet::new() });
            }
            for split in self.open.iter_mut().filter(|split| split.nodes == nodes) {
                split.keys.insert(write.key.clone());
            }
        }
        match writers.iter_mut().find(|it| it.coordinator == coordinator && it.acks == acks) {
            Some(known) => known.start_at = known.start_at.max(write.start_at),
            None => writers.push(Writer { coordinator, acks, start_at: write.start_at }),
        }
    }

    /// Ends the splits that have healed by a position.
    fn heal(&mut self, recording: &Recording, position: u64) {
        let mut ended: Vec<Split> = self.open.extract_if(.., |split| split.until <= position).collect();
        by_number(&mut ended, |split| split.until);
        for together in ended.chunk_by(|one, other| one.until == other.until) {
            let until = together[0].until;
            let snapshot = recording.snapshot(until);
            for key in together.iter().flat_map(|split| &split.keys).collect::<BTreeSet<_>>() {
                self.healed.enter(key, until);
                if self.has_both_sides(recording.trace(), &remains(&snapshot, key), until) {
                    self.siblings.enter(key, until);
                }
            }
        }
    }

    /// Whether two of these versions were written on opposite sides of a cut that lasted until the position `heal`.
    fn has_both_sides(&self, trace: &Trace, versions: &Siblings, heal: u64) -> bool {
        let writes = versions.versions().iter().filter_map(|version| trace.op(version.request));
        let writes: Vec<(NodeId, u64)> =
            writes.filter_map(|op| Some((op.coordinator?.0, op.start_at))).collect();
        writes.iter().any(|(one, first)| {
            writes.iter().filter(|(other, _)| one < other).any(|(other, second)| {
                self.cuts.around([*one, *other], heal - 1).is_some_and(|cut| cut.start <= *first.min(second))
            })
        })
    }
}

impl Entered {
    fn enter(&mut self, key: &Key, position: u64) {
        if self.keys.insert(key.clone()) {
            self.positions.push(position);
        }
    }

    fn count_at(&self, position: u64) -> usize {
        self.positions.partition_point(|entered| *entered <= position)
    }
}
