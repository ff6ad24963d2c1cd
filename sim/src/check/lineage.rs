//! Exposes how the checkers relate the writes of one key (superseded, missed, lost), so that views and reports agree with the
//! verdicts.

use super::history::{Due, Get, History};
use super::no_lost_writes;
use crate::history::snapshot::Snapshot;
use crate::history::trace::Op;
use crate::recording::Recording;
use crate::support::clock::Timestamp;
use ringside_core::Key;

/// The writes of one key up to a position, with the checkers' rules for which of them a get missed and which are lost.
#[derive(Debug)]
pub struct Lineage<'a> {
    key: &'a Key,
    history: History<'a>,
}

/// How the checkers order the writes of a key. It is cheaper to create than a [`Lineage`], which searches the run's events.
#[derive(Debug)]
pub struct WriteOrder<'a>(History<'a>);

impl Recording {
    /// How the checkers order the writes of this run.
    #[must_use]
    pub fn write_order(&self) -> WriteOrder<'_> {
        WriteOrder(History::of_some(self.setup(), self.trace(), self.len(), Vec::new()))
    }

    /// The writes of `key` that had begun after `position` events.
    #[must_use]
    pub fn lineage<'a>(&'a self, key: &'a Key, position: u64) -> Lineage<'a> {
        let begun = self.trace().ops().iter().take_while(|op| op.start_at <= position);
        let writes = begun.filter(|op| op.kind.is_write() && op.key == *key).collect();
        Lineage { key, history: History::of_some(self.setup(), self.trace(), position, writes) }
    }

    /// The writes of all keys that violate `no-lost-writes` in a snapshot of this run, in the order in which they were found missing.
    #[must_use]
    pub fn lost_writes<'a>(&'a self, snapshot: &'a Snapshot) -> Vec<&'a Op> {
        let history = History::of(self.setup(), self.trace(), snapshot.position);
        no_lost_writes::lost(&history, snapshot).into_iter().map(|lost| lost.op).collect()
    }

    /// A write that was acknowledged before `get` began, and that `get` missed. `None` unless the get is a stale read.
    #[must_use]
    pub fn missed_write<'a>(&'a self, get: &'a Op) -> Option<&'a Op> {
        let end = get.end.as_ref().filter(|_| !get.kind.is_write())?;
        let lineage = self.lineage(&get.key, end.position);
        lineage.first_missed(get, lineage.writes())
    }
}

impl WriteOrder<'_> {
    /// Whether `later` saw `earlier` or, under last-write-wins, began after `earlier` had been acknowledged.
    #[must_use]
    pub fn supersedes(&self, later: &Op, earlier: &Op) -> bool {
        self.0.supersedes(later, earlier)
    }

    /// The timestamp of a write; `None` unless versioning is last-write-wins.
    #[must_use]
    pub fn timestamp(&self, write: &Op) -> Option<Timestamp> {
        write.stamp.as_ref().map(|stamp| stamp.timestamp)
    }

    /// Whether versioning is last-write-wins and a replica that receives both writes keeps `one`.
    #[must_use]
    pub fn outranks(&self, one: &Op, other: &Op) -> bool {
        self.0.outranks(one, other)
    }
}

impl<'a> Lineage<'a> {
    /// The puts and deletes that have made a version, in the order of invocation.
    pub fn writes(&self) -> impl Iterator<Item = &'a Op> {
        self.history.writes()
    }

    /// Whether this is a delete whose tombstone has been collected.
    #[must_use]
    pub fn is_collected(&self, delete: &Op) -> bool {
        self.history.is_collected(delete)
    }

    /// Whether a get violates `fresh-reads` by missing this write.
    #[must_use]
    pub fn misses(&self, get: &'a Op, write: &'a Op) -> bool {
        self.first_missed(get, std::iter::once(write)).is_some()
    }

    /// The lost writes of the key, which violate `no-lost-writes`. `snapshot` must be taken at the position of this lineage.
    #[must_use]
    pub fn lost(&self, snapshot: &'a Snapshot) -> Vec<&'a Op> {
        let lost = no_lost_writes::lost_of(&self.history, snapshot, Some(self.key));
        lost.into_iter().map(|lost| lost.op).collect()
    }

    fn first_missed(&self, get: &'a Op, writes: impl Iterator<Item = &'a Op>) -> Option<&'a Op> {
        let succeeded = |op| self.history.successful_end(op);
        let end = succeeded(get)?;
        let dues = writes.filter_map(|op| Some(Due { write: op, by: op, since: succeeded(op)?.position }));
        Some(self.history.first_missed(dues.collect(), vec![Get { op: get, end }])?.due.write)
    }
}
