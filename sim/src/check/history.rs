//! An index that the checkers share: the operations up to a position, what each of them saw, and what each get returned and
//! superseded.
//!
//! Causality comes from the simulator's own record, never from what nodes say. Writes are identified by their
//! `WriteId`, since dots repeat under unsafe rules.

use super::Evidence;
use super::timestamps::Clocks;
use crate::causality::{WriteId, Writes};
use crate::setup::Setup;
use crate::trace::{Op, OpEnd, OpKind, OpOutcome, Trace};
use ringside_core::order::by_number;
use ringside_core::{Key, Note, RequestId, Siblings, Version, Versions};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// An index over the operations that had begun at the position of the evidence.
#[derive(Debug)]
pub(super) struct History<'a> {
    pub(super) setup: &'a Setup,
    pub(super) position: u64,
    /// In the order of invocation.
    pub(super) ops: Vec<&'a Op>,
    pub(super) trace: &'a Trace,
    /// Empty unless the last write wins.
    pub(super) clocks: Clocks,
    /// Whether a get asks only the replicas that it needs. Only [`History::new`] knows; it affects reasons, not verdicts.
    pub(super) reads_only_needed: bool,
    /// The deletes whose tombstones were collected, each with the position at which the first node forgot it.
    collected: BTreeMap<&'a Key, BTreeMap<RequestId, (u64, &'a Op)>>,
}

/// The writes of a key that some operations supersede. B supersedes A if B saw A or, under last-write-wins, if B began
/// after A had been acknowledged.
#[derive(Clone, Debug, Default)]
pub(super) struct Superseded {
    seen: Writes,
    /// Under last-write-wins, the position at which the last of the operations began. Writes that ended before are
    /// superseded.
    began: u64,
}

/// The writes that are due, indexed so that a missed one is found without checking each.
#[derive(Debug, Default)]
struct Dues<'a> {
    by_write: BTreeMap<WriteId, Due<'a>>,
    /// Used instead under last-write-wins, keyed by the position at which the write ended.
    by_end: BTreeMap<(u64, WriteId), Due<'a>>,
}

/// A get that has its answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Get<'a> {
    pub(super) op: &'a Op,
    pub(super) end: &'a OpEnd,
}

/// A write that a later get must return, unless it returns one that superseded it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Due<'a> {
    /// The write.
    pub(super) write: &'a Op,
    /// The operation that made it due: the write itself, or the get that returned it.
    pub(super) by: &'a Op,
    /// The position at which `by` ended; gets that begin later must not miss the write.
    pub(super) since: u64,
}

/// A get that missed a write which was due.
#[derive(Clone, Copy, Debug)]
pub(super) struct Missed<'a> {
    pub(super) get: Get<'a>,
    pub(super) due: Due<'a>,
}

impl<'a> History<'a> {
    pub(super) fn new(evidence: Evidence<'a>) -> Self {
        let reads_only_needed = evidence.snapshot.plan.ring().reads_only_needed();
        Self { reads_only_needed, ..Self::of(evidence.setup, evidence.trace, evidence.position) }
    }

    pub(super) fn of(setup: &'a Setup, trace: &'a Trace, position: u64) -> Self {
        let begun = |op: &&Op| op.start_at <= position;
        Self::of_some(setup, trace, position, trace.ops.iter().filter(begun).collect())
    }

    /// For some of the operations that had begun, with all deletes of their keys.
    pub(super) fn of_some(setup: &'a Setup, trace: &'a Trace, position: u64, ops: Vec<&'a Op>) -> Self {
        let mut collected: BTreeMap<&Key, BTreeMap<RequestId, (u64, &Op)>> = BTreeMap::new();
        let searched = if ops.iter().any(|op| op.kind == OpKind::Delete) { position } else { 0 };
        for (at, key, versions) in collections_in(trace, searched) {
            let deletes = versions.versions().iter().filter_map(|version| trace.op(version.request));
            for delete in deletes {
                collected.entry(key).or_default().entry(delete.request).or_insert((at, delete));
            }
        }
        let clocks = if setup.config.versions == Versions::LastWriteWins {
            Clocks::of(trace)
        } else {
            Clocks::default()
        };
        Self { setup, position, ops, trace, clocks, reads_only_needed: false, collected }
    }

    /// The end of an operation, if it had ended.
    pub(super) fn end(&self, op: &'a Op) -> Option<&'a OpEnd> {
        op.end_by(self.position)
    }

    /// The identity of the write that a put or delete made, once it has made one.
    pub(super) fn write(&self, op: &Op) -> Option<WriteId> {
        op.dot.filter(|dot| dot.1 <= self.position).and(op.write)
    }

    /// The put or delete that made a version.
    pub(super) fn writer(&self, version: &Version) -> Option<&'a Op> {
        self.trace.op(version.request).filter(|op| self.write(op).is_some())
    }

    /// Every put and delete that has made a write, in the order of invocation.
    pub(super) fn writes(&self) -> impl Iterator<Item = &'a Op> {
        self.ops.iter().copied().filter(|op| self.write(op).is_some())
    }

    /// Every acknowledged put and delete.
    pub(super) fn acknowledged(&self) -> impl Iterator<Item = (&'a Op, &'a OpEnd)> {
        self.writes().filter_map(|op| {
            let end = self.end(op).filter(|end| end.outcome == OpOutcome::Ok)?;
            Some((op, end))
        })
    }

    /// Every get that ended `ok`, in the order of invocation.
    pub(super) fn gets(&self) -> impl Iterator<Item = Get<'a>> {
        self.ops.iter().filter(|op| !op.kind.is_write()).filter_map(|op| {
            let end = self.end(op).filter(|end| end.outcome == OpOutcome::Ok)?;
            Some(Get { op, end })
        })
    }

    /// The writes that any of `ops` supersedes. All must be of one key.
    pub(super) fn superseded_by<'b>(&self, ops: impl Iterator<Item = &'b Op>) -> Superseded {
        let mut superseded = Superseded::default();
        for op in ops {
            superseded.seen.join(&op.saw);
            if self.latest_wins() {
                superseded.began = superseded.began.max(op.start_at);
            }
        }
        superseded
    }

    /// Whether a write is superseded. `by` must be of the same key.
    pub(super) fn is_superseded(&self, write: &Op, by: &Superseded) -> bool {
        self.write(write).is_some_and(|id| by.seen.contains(id)) || self.ended(write) < by.began
    }

    /// The writes that a get returned, tombstones included, in the order of their dots.
    pub(super) fn returned(&self, get: Get<'a>) -> impl Iterator<Item = &'a Op> {
        get.versions().iter().filter_map(|version| self.writer(version))
    }

    /// Whether the tombstone of this delete was collected, so that it is gone on purpose.
    pub(super) fn is_collected(&self, delete: &Op) -> bool {
        self.collected.get(&delete.key).is_some_and(|deletes| deletes.contains_key(&delete.request))
    }

    /// The deletes that an answer reflects without a tombstone. Nobody can return a collected tombstone, so an answer
    /// without anything that the delete had seen counts as returning the delete.
    pub(super) fn left_out(&self, get: Get<'a>) -> impl Iterator<Item = &'a Op> {
        let deletes = self.collected.get(&get.op.key).into_iter().flat_map(BTreeMap::values);
        let before = deletes.filter(move |(collected, _)| *collected < get.end.position);
        before.map(|(_, delete)| *delete).filter(move |delete| {
            let deleted = self.superseded_by(std::iter::once(*delete));
            !self.returned(get).any(|write| self.is_superseded(write, &deleted))
        })
    }

    /// Whether, under last-write-wins, a write wins over another one that does not supersede it.
    fn wins(&self, write: &Op, over: &Op) -> bool {
        self.clocks.rank(self.trace, write) > self.clocks.rank(self.trace, over)
            && !self.is_superseded(write, &self.superseded_by(std::iter::once(over)))
    }

    pub(super) fn latest_wins(&self) -> bool {
        self.setup.config.versions == Versions::LastWriteWins
    }

    /// The position at which a write was acknowledged, or `u64::MAX`. One that timed out has not ended: it may take effect at
    /// any later time.
    fn ended(&self, write: &'_ Op) -> u64 {
        let end = write.end_by(self.position).filter(|end| end.outcome == OpOutcome::Ok);
        end.map_or(u64::MAX, |end| end.position)
    }

    /// The first get to end of those that missed a write which was due when they began. All dues and gets are of one key (and,
    /// for session guarantees, of one client).
    pub(super) fn first_missed(&self, mut dues: Vec<Due<'a>>, mut gets: Vec<Get<'a>>) -> Option<Missed<'a>> {
        by_number(&mut dues, |due| due.since);
        by_number(&mut gets, |get| get.op.start_at);
        let mut waiting = dues.into_iter().peekable();
        let mut due_now = Dues::default();
        let mut first: Option<Missed<'a>> = None;
        for get in gets {
            while let Some(due) = waiting.next_if(|due| due.since < get.op.start_at) {
                self.add_due(&mut due_now, due);
            }
            if first.is_some_and(|missed| missed.get.end.position <= get.end.position) {
                continue;
            }
            if let Some(due) = self.missing(&due_now, get) {
                first = Some(Missed { get, due });
            }
        }
        first
    }

    fn add_due(&self, dues: &mut Dues<'a>, due: Due<'a>) {
        let Some(write) = self.write(due.write) else { return };
        if self.latest_wins() {
            dues.by_end.entry((self.ended(due.write), write)).or_insert(due);
        } else {
            dues.by_write.entry(write).or_insert(due);
        }
    }

    /// A due write that `get` neither returned nor superseded, preferably one that was due early. Under last-write-wins, a
    /// concurrent write that has won over it is as good.
    fn missing(&self, dues: &Dues<'a>, get: Get<'a>) -> Option<Due<'a>> {
        let left_out: Vec<&Op> = self.left_out(get).collect();
        let mut returned = BTreeSet::new();
        returned.extend(get.versions().iter().map(|version| version.request));
        returned.extend(left_out.iter().map(|delete| delete.request));
        let answer = || self.returned(get).chain(left_out.iter().copied());
        let superseded = self.superseded_by(answer());
        let missed = |due: &&Due<'a>| !returned.contains::<RequestId>(&due.write.request);
        let unseen = superseded.seen.outside(&dues.by_write).filter_map(|mut dues| dues.find(missed));
        let late = dues.by_end.range((superseded.began, WriteId::FIRST)..).map(|(_, due)| due);
        let late = late.filter(missed).find(|due| {
            !self.is_superseded(due.write, &superseded) && !answer().any(|write| self.wins(write, due.write))
        });
        unseen.chain(late).min_by_key(|due| due.since).copied()
    }
}

impl<'a> Get<'a> {
    /// The versions that it returned, tombstones included.
    pub(super) fn versions(self) -> &'a [Arc<Version>] {
        self.end.returned.as_ref().map_or(&[], Siblings::versions)
    }
}

/// Every collection of a tombstone by the position of the evidence: its position, the key and the tombstone.
pub(super) fn collections(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Key, &Siblings)> {
    collections_in(evidence.trace, evidence.position)
}

fn collections_in(trace: &Trace, position: u64) -> impl Iterator<Item = (u64, &Key, &Siblings)> {
    let happened = usize::try_from(position).unwrap_or(usize::MAX);
    let events = (1..).zip(trace.events.iter().take(happened));
    let notes = events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)));
    notes.filter_map(|(position, note)| {
        let Note::Collected { key, versions } = note else { return None };
        Some((position, key, versions))
    })
}

/// Splits operations into groups, in the order of the groups' keys.
pub(super) fn grouped<K: Ord, T>(
    items: impl Iterator<Item = T>,
    key: impl Fn(&T) -> K,
) -> BTreeMap<K, Vec<T>> {
    let mut groups: BTreeMap<K, Vec<T>> = BTreeMap::new();
    for item in items {
        groups.entry(key(&item)).or_default().push(item);
    }
    groups
}

#[cfg(test)]
mod tests;
