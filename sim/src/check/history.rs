//! An index that the checkers share: the operations up to a position, what each of them saw, and what each get returned and
//! superseded.
//!
//! Causality comes from the simulator's own record, never from what nodes say. An operation *saw* a write if the context that it
//! carried covers that write. Writes are identified by their `WriteId`, since dots can repeat under unsafe versioning rules.

use super::Evidence;
use super::noted::notes_until;
use crate::history::causality::{WriteId, Writes};
use crate::history::trace::{Op, OpEnd, OpKind, Trace};
use crate::model::references::OpOutcome;
use crate::model::setup::Setup;
use ringside_core::order::by_number;
use ringside_core::version::Ties;
use ringside_core::{Key, Note, RequestId, Siblings, Version, Versions};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// An index over the operations that had begun by `position`.
#[derive(Debug)]
pub(super) struct History<'a> {
    pub(super) setup: &'a Setup,
    pub(super) position: u64,
    /// The operations that had begun, in the order of invocation.
    pub(super) ops: Vec<&'a Op>,
    pub(super) trace: &'a Trace,
    /// Whether a get asks only as many replicas as it needs, rather than all. Only [`History::new`] sets this field; it affects
    /// the explanation of a violation, not the verdict.
    pub(super) reads_only_needed: bool,
    /// By key, the deletes whose tombstones were collected, each with the position at which the first node collected the
    /// tombstone.
    collected: BTreeMap<&'a Key, BTreeMap<RequestId, (u64, &'a Op)>>,
}

/// The writes of one key that a set of operations supersedes. Operation B supersedes write A if B saw A or, under last-write-wins,
/// if B began after A had been acknowledged.
#[derive(Clone, Debug, Default)]
pub(super) struct Superseded {
    /// The writes that any of the operations saw.
    seen: Writes,
    /// Under last-write-wins, the position at which the last of the operations began; otherwise 0. Writes that were acknowledged
    /// before this position are superseded.
    began: u64,
}

/// The writes that a get must not miss, indexed so that a missed one is found without checking each.
#[derive(Clone, Debug, Default)]
pub(super) struct Dues {
    by_write: BTreeMap<WriteId, DueEntry>,
    /// Replaces `by_write` under last-write-wins. Keyed by the position at which the write was acknowledged.
    by_end: BTreeMap<(u64, WriteId), DueEntry>,
}

/// A [`Due`] that does not borrow the trace, so that it can be kept while the run grows.
#[derive(Clone, Copy, Debug)]
struct DueEntry {
    write: RequestId,
    by: RequestId,
    since: u64,
}

/// A get that has ended, with its result.
#[derive(Clone, Copy, Debug)]
pub(super) struct Get<'a> {
    pub(super) op: &'a Op,
    pub(super) end: &'a OpEnd,
}

/// A write that is *due*: a later get must return either this write or one that supersedes it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Due<'a> {
    pub(super) write: &'a Op,
    /// The operation because of which later gets must return `write`: the write itself, or an earlier get that returned the write.
    pub(super) by: &'a Op,
    /// The position at which `by` ended; gets that begin later must not miss the write.
    pub(super) since: u64,
}

/// A get that missed a write, although it had to return that write or a superseding one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Missed<'a> {
    pub(super) get: Get<'a>,
    pub(super) due: Due<'a>,
}

impl<'a> History<'a> {
    pub(super) fn new(evidence: Evidence<'a>) -> Self {
        let reads_only_needed = evidence.snapshot.config.reads_only_needed();
        Self { reads_only_needed, ..Self::of(evidence.setup, evidence.trace, evidence.position) }
    }

    pub(super) fn of(setup: &'a Setup, trace: &'a Trace, position: u64) -> Self {
        let begun = |op: &&Op| op.start_at <= position;
        Self::of_some(setup, trace, position, trace.ops().iter().filter(begun).collect())
    }

    /// A history of only the given `ops`, all of which had begun by `position`. If `ops` has no delete, the trace is not searched
    /// for collected tombstones, so `ops` must include all deletes of the keys that the caller asks about.
    pub(super) fn of_some(setup: &'a Setup, trace: &'a Trace, position: u64, ops: Vec<&'a Op>) -> Self {
        let searched = if ops.iter().any(|op| op.kind == OpKind::Delete) { position } else { 0 };
        Self { ops, ..Self::of_notes(setup, trace, position, &mut notes_until(trace, searched)) }
    }

    /// A history that lists no operations, and knows the collected tombstones among these notes, each with its position.
    pub(super) fn of_notes(
        setup: &'a Setup,
        trace: &'a Trace,
        position: u64,
        notes: &mut dyn Iterator<Item = (u64, &'a Note)>,
    ) -> Self {
        let mut collected: BTreeMap<&Key, BTreeMap<RequestId, (u64, &Op)>> = BTreeMap::new();
        for (at, key, versions) in notes.filter_map(collection) {
            let deletes = versions.versions().iter().filter_map(|version| trace.op(version.request));
            for delete in deletes {
                collected.entry(key).or_default().entry(delete.request).or_insert((at, delete));
            }
        }
        Self { setup, position, ops: Vec::new(), trace, reads_only_needed: false, collected }
    }

    /// The end of an operation, if it had ended by this history's position.
    pub(super) fn end(&self, op: &'a Op) -> Option<&'a OpEnd> {
        op.end_by(self.position)
    }

    /// The end of an operation, if it had ended `ok` by this history's position.
    pub(super) fn successful_end<'b>(&self, op: &'b Op) -> Option<&'b OpEnd> {
        op.end_by(self.position).filter(|end| end.outcome == OpOutcome::Ok)
    }

    /// The id of the write that a put or delete made; `None` until its coordinator has given it a dot.
    pub(super) fn write(&self, op: &Op) -> Option<WriteId> {
        op.dot.filter(|dot| dot.1 <= self.position).and(op.write)
    }

    /// The put or delete that made a version.
    pub(super) fn writer(&self, version: &Version) -> Option<&'a Op> {
        self.trace.op(version.request).filter(|op| self.write(op).is_some())
    }

    /// Every put and delete that has been given a dot, in the order of invocation.
    pub(super) fn writes(&self) -> impl Iterator<Item = &'a Op> {
        self.ops.iter().copied().filter(|op| self.write(op).is_some())
    }

    /// Every acknowledged put and delete.
    pub(super) fn acknowledged(&self) -> impl Iterator<Item = (&'a Op, &'a OpEnd)> {
        self.writes().filter_map(|op| {
            let end = self.successful_end(op)?;
            Some((op, end))
        })
    }

    /// Every get that ended `ok`, in the order of invocation.
    pub(super) fn gets(&self) -> impl Iterator<Item = Get<'a>> {
        self.ops.iter().filter(|op| !op.kind.is_write()).filter_map(|op| {
            let end = self.successful_end(op)?;
            Some(Get { op, end })
        })
    }

    /// The writes that any of `ops` supersedes. All `ops` must be on one key.
    pub(super) fn superseded_by<'b>(&self, ops: impl Iterator<Item = &'b Op>) -> Superseded {
        let mut superseded = Superseded::default();
        for op in ops {
            superseded.seen.join(&op.saw);
            if self.is_last_write_wins() {
                superseded.began = superseded.began.max(op.start_at);
            }
        }
        superseded
    }

    /// Whether `write` is in the set of superseded writes `by`, which must have been computed for the same key.
    pub(super) fn is_superseded(&self, write: &Op, by: &Superseded) -> bool {
        self.write(write).is_some_and(|id| by.seen.contains(id)) || self.acknowledged_at(write) < by.began
    }

    /// Whether `later` saw `earlier` or, under last-write-wins, began after `earlier` was acknowledged. Both must be on one key.
    pub(super) fn supersedes(&self, later: &Op, earlier: &Op) -> bool {
        self.saw(later, earlier)
            || self.is_last_write_wins() && self.acknowledged_at(earlier) < later.start_at
    }

    /// Whether the context that `op` carried covers `write`.
    pub(super) fn saw(&self, op: &Op, write: &Op) -> bool {
        self.write(write).is_some_and(|id| op.saw.contains(id))
    }

    /// Whether a get returned a value that `delete` supersedes.
    pub(super) fn returns_deleted_value(&self, get: Get<'a>, delete: &Op) -> bool {
        let deleted = self.superseded_by(std::iter::once(delete));
        self.returned(get).any(|write| write.kind != OpKind::Delete && self.is_superseded(write, &deleted))
    }

    /// The writes that a get returned, tombstones included, in the order of their dots.
    pub(super) fn returned(&self, get: Get<'a>) -> impl Iterator<Item = &'a Op> {
        get.versions().iter().filter_map(|version| self.writer(version))
    }

    /// Whether some node has garbage-collected the tombstone of this delete. If so, the tombstone's absence is not data loss.
    pub(super) fn is_collected(&self, delete: &Op) -> bool {
        self.collected.get(&delete.key).is_some_and(|deletes| deletes.contains_key(&delete.request))
    }

    /// The deletes of a key whose tombstones have been collected.
    pub(super) fn collected_deletes(&self, key: &Key) -> impl Iterator<Item = &'a Op> {
        self.collected.get(key).into_iter().flat_map(BTreeMap::values).map(|(_, delete)| *delete)
    }

    /// The deletes that a get counts as having returned, although their tombstones had been collected. No node can return a
    /// collected tombstone, so it is enough that the get returned nothing that the delete supersedes.
    pub(super) fn implied_deletes(&self, get: Get<'a>) -> impl Iterator<Item = &'a Op> {
        let deletes = self.collected.get(&get.op.key).into_iter().flat_map(BTreeMap::values);
        let before = deletes.filter(move |(collected, _)| *collected < get.end.position);
        before.map(|(_, delete)| *delete).filter(move |delete| {
            let deleted = self.superseded_by(std::iter::once(*delete));
            !self.returned(get).any(|write| self.is_superseded(write, &deleted))
        })
    }

    /// Whether, under last-write-wins, `write` outranks `over` by timestamp and is not superseded by `over`.
    fn wins(&self, write: &Op, over: &Op) -> bool {
        self.outranks(write, over) && !self.supersedes(over, write)
    }

    /// Whether versioning is last-write-wins, and a replica that receives both writes keeps `one`.
    pub(super) fn outranks(&self, one: &Op, other: &Op) -> bool {
        let ties = Ties::of(&self.setup.config);
        one.rank(ties) > other.rank(ties)
    }

    /// Whether a replica that has `earlier` drops it for `later`: by superseding it or, under last-write-wins, by its timestamp.
    pub(super) fn replaces(&self, later: &Op, earlier: &Op) -> bool {
        self.supersedes(later, earlier) || self.is_last_write_wins() && self.wins(later, earlier)
    }

    pub(super) fn is_last_write_wins(&self) -> bool {
        self.setup.config.versions == Versions::LastWriteWins
    }

    /// The position at which a write was acknowledged, or `u64::MAX` if it was not. A write that timed out counts as not having
    /// ended, since it may take effect at any later time.
    fn acknowledged_at(&self, write: &'_ Op) -> u64 {
        self.successful_end(write).map_or(u64::MAX, |end| end.position)
    }

    /// Finds the gets that missed a write which they had to return (one of `dues`, due before the get began), and returns the get
    /// that ended first. All `dues` and `gets` must be of one key and, for session guarantees, of one client.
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

    pub(super) fn add_due(&self, dues: &mut Dues, due: Due<'a>) {
        let Some(write) = self.write(due.write) else { return };
        let entry = DueEntry { write: due.write.request, by: due.by.request, since: due.since };
        if self.is_last_write_wins() {
            dues.by_end.entry((self.acknowledged_at(due.write), write)).or_insert(entry);
        } else {
            dues.by_write.entry(write).or_insert(entry);
        }
    }

    /// A write among `dues` that `get` missed: the get returned neither that write nor one that supersedes it. Writes that became
    /// due early are preferred. Under last-write-wins, returning a concurrent write with a higher timestamp is not a miss.
    /// `dues` may have writes that became due after the get began.
    pub(super) fn missing(&self, dues: &Dues, get: Get<'a>) -> Option<Due<'a>> {
        let implied_deletes: Vec<&Op> = self.implied_deletes(get).collect();
        let mut returned = BTreeSet::new();
        returned.extend(get.versions().iter().map(|version| version.request));
        returned.extend(implied_deletes.iter().map(|delete| delete.request));
        let answer = || self.returned(get).chain(implied_deletes.iter().copied());
        let missed = |due: &DueEntry| {
            let DueEntry { write, by, since } = *due;
            let is_missed = since < get.op.start_at && !returned.contains(&write);
            is_missed.then(|| Some(Due { write: self.trace.op(write)?, by: self.trace.op(by)?, since }))?
        };
        if self.is_last_write_wins() {
            let began = answer().map(|write| write.start_at).max().unwrap_or(0);
            let mut late = dues.by_end.range((began, WriteId::FIRST)..).filter_map(|(_, due)| missed(due));
            return late.find(|due| !answer().any(|write| self.replaces(write, due.write)));
        }
        let seen = self.superseded_by(answer()).seen;
        seen.outside(&dues.by_write).filter_map(|mut dues| dues.find_map(missed)).min_by_key(|due| due.since)
    }
}

impl Dues {
    /// Removes the writes that became due after a position.
    pub(super) fn forget_after(&mut self, position: u64) {
        self.by_write.retain(|_, due| due.since <= position);
        self.by_end.retain(|_, due| due.since <= position);
    }
}

impl<'a> Get<'a> {
    /// The versions that the get returned, tombstones included.
    pub(super) fn versions(self) -> &'a [Arc<Version>] {
        self.end.returned.as_ref().map_or(&[], Siblings::versions)
    }
}

/// Every garbage collection of a tombstone up to `evidence.position`, as its position, the key and the collected versions.
pub(super) fn collections(evidence: Evidence<'_>) -> impl Iterator<Item = (u64, &Key, &Siblings)> {
    notes_until(evidence.trace, evidence.position).filter_map(collection)
}

const fn collection((position, note): (u64, &Note)) -> Option<(u64, &Key, &Siblings)> {
    let Note::Collected { key, versions } = note else { return None };
    Some((position, key, versions))
}

/// Groups items by `key`. Each group keeps its items in their original order.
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
