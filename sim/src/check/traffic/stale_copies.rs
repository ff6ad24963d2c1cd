//! Samples the stale copies and the hints of a run. A sample checks only the keys that were stale in the sample before it, or may
//! have changed since.

use super::ledger::Ledger;
use super::losses::{changed_key, may_change_any_key};
use crate::check::history::History;
use crate::check::no_lost_writes::is_abandoned;
use crate::history::snapshot::{NodeSnapshot, Snapshot};
use crate::history::trace::{Op, OpKind, Trace};
use crate::recording::{Cursor, Derivation, Recording};
use ringside_core::{Key, Kind, NodeId, RequestId, Siblings, Span, Time};
use std::collections::{BTreeMap, BTreeSet};

/// For how long a write may be in flight before its receiver counts as stale. A timeout in its place would hide a backlog of a minute.
const GRACE: Span = Span::from_millis(250);

/// The stale copies and the hints of a cluster at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CopySample {
    /// The number of replicas of all keys, down or not, that lack an acknowledged write and hold no write that replaces it. Preloaded
    /// data counts as such a write. A write that [is on its way](Recording::is_on_its_way) to a replica is not missing there.
    pub stale: usize,
    /// The number of hints on all nodes, except those of a former member that is down.
    pub hints: usize,
}

impl Recording {
    /// The stale copies and the hints after all events up to each of these times, which should ascend. A sample replays the run
    /// from the sample before it or from a checkpoint, so the run and its branches keep it.
    #[must_use]
    pub fn copy_samples(&self, times: &[Time]) -> Vec<CopySample> {
        self.derived(|CopySamples(samples): &mut CopySamples| {
            let sample = |time: &Time| {
                let position = self.position_at(*time);
                let take = || self.sample_copies(&self.snapshot_for_sample(position), *time);
                *samples.entry((position, *time)).or_insert_with(take)
            };
            times.iter().map(sample).collect()
        })
    }

    fn snapshot_for_sample(&self, position: u64) -> Snapshot {
        self.derived(|SampleCursor(cursor): &mut SampleCursor| self.snapshot_from(cursor, position))
    }

    fn sample_copies(&self, snapshot: &Snapshot, now: Time) -> CopySample {
        let due = now.as_micros().checked_sub(GRACE.as_micros() + 1);
        let due = due.map_or(0, |micros| self.position_at(Time::from_micros(micros)));
        let stale = self.derived(|watch: &mut Option<Watch>| {
            watch.take_if(|it| it.position > snapshot.position || it.due > due);
            let watch = watch.get_or_insert_with(|| Watch::new(self.trace()));
            Ledger::of(self, snapshot.position, |ledger| {
                let history = ledger.history(self, snapshot.position);
                watch.enter_due_writes(&history, ledger, due);
                let is_excused = |write: &Op, node| self.is_on_its_way(write, node, snapshot.position, now);
                watch.count(&history, ledger, snapshot, &is_excused)
            })
        });
        let holders = snapshot.nodes.iter().filter(|node| !is_abandoned(snapshot, node));
        CopySample { stale, hints: holders.map(|node| node.hints.len()).sum() }
    }

    /// Whether a write is in flight to a node at this position and time, and has been for at most 250 ms.
    #[must_use]
    pub fn is_on_its_way(&self, write: &Op, node: NodeId, position: u64, now: Time) -> bool {
        write.sent.iter().map(|id| self.trace().message(*id)).any(|message| {
            message.envelope.to == node
                && message.envelope.message.kind() == Kind::Write
                && message.sent_at <= position
                && message.fate.is_none_or(|fate| fate.position > position)
                && now <= message.sent + GRACE
        })
    }
}

/// The samples that have been taken of a run, by their position and time.
#[derive(Clone, Default)]
struct CopySamples(BTreeMap<(u64, Time), CopySample>);

impl Derivation for CopySamples {
    fn rewind(&mut self, _: &Recording, position: u64) {
        self.0.retain(|(sampled, _), _| *sampled <= position);
    }
}

/// The world of the last sample. A large cluster has few checkpoints, and a replay from one of those would stall a frame.
#[derive(Clone)]
struct SampleCursor(Cursor);

impl Derivation for SampleCursor {
    fn rewind(&mut self, branch: &Recording, position: u64) {
        self.0.rewind(branch, position);
    }
}

impl Default for SampleCursor {
    fn default() -> Self {
        Self(Cursor::without_trees())
    }
}

/// What one sample hands on to the next.
#[derive(Clone)]
struct Watch {
    position: u64,
    /// The writes that were acknowledged up to this position are *due*: they are too old to be on their way.
    due: u64,
    /// By key, the due writes that no other due write supersedes.
    newest: BTreeMap<Key, Vec<RequestId>>,
    /// The keys that the next sample must check, even if no event changes their copies.
    suspects: BTreeSet<Key>,
}

impl Derivation for Option<Watch> {
    fn rewind(&mut self, _: &Recording, position: u64) {
        self.take_if(|watch| watch.position > position);
    }
}

impl Watch {
    fn new(trace: &Trace) -> Self {
        let mut watch = Self { position: 0, due: 0, newest: BTreeMap::new(), suspects: BTreeSet::new() };
        for write in trace.preloaded() {
            watch.newest.entry(write.key.clone()).or_default().push(write.request);
            watch.suspects.insert(write.key.clone());
        }
        watch
    }

    fn enter_due_writes(&mut self, history: &History<'_>, ledger: &Ledger, due: u64) {
        let op = |request: &RequestId| history.trace.op(*request);
        for write in acknowledged(history, ledger, self.due, due) {
            let newest = self.newest.entry(write.key.clone()).or_default();
            if !newest.iter().filter_map(op).any(|other| history.supersedes(other, write)) {
                newest.retain(|other| !op(other).is_some_and(|other| history.supersedes(write, other)));
                newest.push(write.request);
            }
            self.suspects.insert(write.key.clone());
        }
        self.due = due;
    }

    fn count(
        &mut self,
        history: &History<'_>,
        ledger: &Ledger,
        snapshot: &Snapshot,
        is_excused: &dyn Fn(&Op, NodeId) -> bool,
    ) -> usize {
        let trace = history.trace;
        let mut recent: BTreeMap<&Key, Vec<&Op>> = BTreeMap::new();
        for write in acknowledged(history, ledger, self.due, snapshot.position) {
            recent.entry(&write.key).or_default().push(write);
        }
        let suspects = std::mem::take(&mut self.suspects);
        let mut keys: BTreeSet<&Key> = BTreeSet::new();
        keys.extend(recent.keys());
        let events = (self.position + 1..=snapshot.position).filter_map(|at| trace.event(at));
        if events.clone().any(|event| may_change_any_key(trace, event)) {
            keys.extend(self.newest.keys());
        } else {
            keys.extend(events.flat_map(|event| &event.notes).filter_map(changed_key).chain(&suspects));
        }
        let mut stale = 0;
        for key in keys {
            let is_stale = |node: &&NodeSnapshot| {
                let lacks = |write: &Op| lacks(history, node.store.get(key), write);
                let mut due = self.newest.get(key).into_iter().flatten().filter_map(|write| trace.op(*write));
                let mut recent = recent.get(key).into_iter().flatten();
                due.any(lacks) || recent.any(|write| lacks(write) && !is_excused(write, node.id))
            };
            let owners = snapshot.owners(key);
            let lacking =
                owners.iter().filter_map(|node| snapshot.nodes.get(node.index())).filter(is_stale).count();
            if lacking > 0 {
                self.suspects.insert(key.clone());
            }
            stale += lacking;
        }
        self.position = snapshot.position;
        stale
    }
}

/// The writes that were acknowledged after one position, and up to another.
fn acknowledged<'a>(
    history: &History<'a>,
    ledger: &Ledger,
    after: u64,
    until: u64,
) -> impl Iterator<Item = &'a Op> {
    let ended = ledger.between(after, until).iter().filter_map(|it| history.trace.op(it.request));
    ended.filter(|op| op.kind.is_write() && history.successful_end(op).is_some())
}

/// Whether a copy lacks a write, and has no write that replaces it. Once the tombstone of a delete has been collected, it
/// is enough that the copy has none of the deleted values.
fn lacks(history: &History<'_>, copy: Option<&Siblings>, write: &Op) -> bool {
    let versions = copy.map_or(&[][..], Siblings::versions);
    let held = || versions.iter().filter_map(|version| history.writer(version));
    let has_applied =
        |delete: &&Op| !held().any(|it| it.kind != OpKind::Delete && history.supersedes(delete, it));
    let covers = |other: &Op| other.request == write.request || history.replaces(other, write);
    !held().any(covers) && !history.collected_deletes(&write.key).filter(has_applied).any(covers)
}
