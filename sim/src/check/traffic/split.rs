//! Counts the keys that both sides of a split have written, and what became of them at the heal.
//!
//! Two acknowledged writes of a key are a *split brain* if neither's coordinator could reach any node that acknowledged the other,
//! from the start of the first until the ack of the last.

use super::cuts::Cuts;
use super::ledger::Ledger;
use super::recent::{Count, Recent};
use crate::check::no_lost_writes::remains;
use crate::history::trace::{Op, OpEnd, Trace};
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::order::sort;
use ringside_core::{Key, NodeId, Siblings, Versions};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The numbers of keys with a split brain: two acknowledged writes, of which neither's coordinator could reach any node that
/// acknowledged the other. A key counts once, however often that happened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SplitBrain {
    /// All such keys.
    pub keys: usize,
    /// Those after whose split brain the network was whole again. A partition that only changes its sides has not healed.
    pub healed: usize,
    /// The healed keys whose copies, when merged at the heal, have a version of each side.
    pub siblings: usize,
    /// The keys that keep only one side's value once their copies meet: all under last-write-wins, and otherwise none.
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
            SplitBrain { keys, healed, siblings, overwritten: if keeps_one { keys } else { 0 } }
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
    /// The keys with a split brain since the last heal, and the position of the latest.
    open: BTreeSet<Key>,
    latest: u64,
    written: Entered,
    healed: Entered,
    siblings: Entered,
}

/// The latest write of a key with this coordinator and these acks.
#[derive(Clone)]
struct Writer {
    coordinator: NodeId,
    /// Sorted. A write at the level `any` may have no ack, and then its coordinator holds the hint.
    acks: Vec<NodeId>,
    start_at: u64,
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
        let Some(own) = self.cuts.heal_after(end.position).and_then(|_| Writer::of(write)) else { return };
        let writers = self.writers.entry(write.key.clone()).or_default();
        if !self.open.contains(&write.key)
            && writers.iter().any(|other| own.is_split_from(other, end.position, &mut self.cuts))
        {
            self.written.enter(&write.key, end.position);
            self.open.insert(write.key.clone());
            self.latest = end.position;
        }
        match writers.iter_mut().find(|it| it.coordinator == own.coordinator && it.acks == own.acks) {
            Some(known) => known.start_at = known.start_at.max(own.start_at),
            None => writers.push(own),
        }
    }

    /// Ends the open split if it has healed by a position.
    fn heal(&mut self, recording: &Recording, position: u64) {
        let heal =
            self.cuts.heal_after(self.latest).filter(|heal| *heal <= position && !self.open.is_empty());
        let Some(heal) = heal else { return };
        let snapshot = recording.snapshot(heal);
        for key in std::mem::take(&mut self.open) {
            self.healed.enter(&key, heal);
            if self.has_both_sides(recording.trace(), &remains(&snapshot, &key), heal) {
                self.siblings.enter(&key, heal);
            }
        }
    }

    /// Whether two of these versions are from writes that were a split brain before the position `heal`.
    fn has_both_sides(&mut self, trace: &Trace, versions: &Siblings, heal: u64) -> bool {
        let acknowledged = |op: &Op| {
            let end = op.end_by(heal).filter(|end| end.outcome == OpOutcome::Ok)?;
            Some((Writer::of(op)?, end.position))
        };
        let writes: Vec<(Writer, u64)> = versions
            .versions()
            .iter()
            .filter_map(|version| acknowledged(trace.op(version.request)?))
            .collect();
        writes.iter().enumerate().any(|(index, (one, first))| {
            writes[..index]
                .iter()
                .any(|(other, second)| one.is_split_from(other, *first.max(second), &mut self.cuts))
        })
    }
}

impl Writer {
    fn of(write: &Op) -> Option<Self> {
        let (coordinator, _) = write.coordinator?;
        let mut acks = write.end.as_ref()?.replies.to_vec();
        if acks.is_empty() {
            acks.push(coordinator);
        }
        sort(&mut acks);
        Some(Self { coordinator, acks, start_at: write.start_at })
    }

    /// Whether two writes are a split brain. Both have been acknowledged by the position `last_ack`.
    fn is_split_from(&self, other: &Self, last_ack: u64, cuts: &mut Cuts) -> bool {
        let positions = self.start_at.min(other.start_at)..=last_ack;
        [(self, other), (other, self)].into_iter().all(|(sender, opposite)| {
            opposite.acks.iter().all(|node| cuts.is_cut_throughout(sender.coordinator, *node, &positions))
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
