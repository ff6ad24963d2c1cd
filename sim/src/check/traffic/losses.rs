//! Counts the writes that violate `no-lost-writes` at a position. Only the keys that have changed since the last count are checked
//! again.

use super::ledger::Ledger;
use super::recent::{Count, Recent};
use crate::check::history::History;
use crate::check::no_lost_writes::{Kept, has_lost_race, remains};
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Event, Op, Trace, What};
use crate::model::act::Act;
use crate::recording::Recording;
use ringside_core::{Key, Kind, Note, RequestId, Siblings};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The numbers of acknowledged writes that violate `no-lost-writes`. Each counts in exactly one field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Losses {
    /// The writes that last-write-wins discarded for a concurrent write, as it does without any fault.
    pub discarded: usize,
    /// The writes that were lost in any other way.
    pub lost: usize,
}

impl Recording {
    /// The numbers of the [lost writes](Recording::lost_writes) in a snapshot of this run. This is quick enough for every frame.
    #[must_use]
    pub fn losses(&self, snapshot: &Snapshot) -> Losses {
        self.derived(|recent: &mut Recent<Watch>| {
            let known = recent.take(|it| it.position <= snapshot.position);
            let mut watch = known.unwrap_or_else(|| Arc::new(Watch::new(self.trace())));
            Ledger::of(self, snapshot.position, |ledger| {
                Arc::make_mut(&mut watch).advance(&ledger.history(self, snapshot.position), ledger, snapshot);
            });
            let losses = Losses { discarded: watch.gone.discarded.len(), lost: watch.gone.lost.len() };
            recent.keep(watch);
            losses
        })
    }
}

#[derive(Clone, Default)]
struct Watch {
    position: u64,
    /// By key, the acknowledged writes that no acknowledged write supersedes.
    latest: BTreeMap<Key, Vec<RequestId>>,
    /// The writes that the simulator found missing when their key was written again. They stay lost.
    recorded: BTreeSet<RequestId>,
    /// The number of the simulator's records that have been read.
    records: u64,
    gone: Gone,
}

#[derive(Clone, Default)]
struct Gone {
    discarded: BTreeSet<RequestId>,
    lost: BTreeSet<RequestId>,
}

impl Count for Watch {
    fn position(&self) -> u64 {
        self.position
    }
}

impl Watch {
    fn new(trace: &Trace) -> Self {
        let mut watch = Self::default();
        for write in trace.preloaded() {
            watch.latest.entry(write.key.clone()).or_default().push(write.request);
        }
        watch
    }

    fn advance(&mut self, history: &History<'_>, ledger: &Ledger, snapshot: &Snapshot) {
        let trace = history.trace;
        while let Some(record) = snapshot.lost_writes.get(self.records) {
            self.records += 1;
            self.recorded.insert(record.request);
            if let Some(write) = trace.op(record.request) {
                self.gone.insert(history, write, &record.remains);
            }
        }
        let mut changed: BTreeSet<&Key> = BTreeSet::new();
        let ended =
            ledger.between(self.position, snapshot.position).iter().filter_map(|it| trace.op(it.request));
        for write in ended.filter(|op| op.kind.is_write() && history.successful_end(op).is_some()) {
            self.acknowledge(history, write);
            changed.insert(&write.key);
        }
        let events = (self.position + 1..=snapshot.position).filter_map(|at| trace.event(at));
        if events.clone().any(|event| may_change_any_key(trace, event)) {
            changed.extend(self.latest.keys());
        } else {
            changed.extend(events.flat_map(|event| &event.notes).filter_map(changed_key));
        }
        for (key, latest) in changed.into_iter().filter_map(|key| self.latest.get_key_value(key)) {
            let kept = Kept::of(history, snapshot, key);
            for write in latest.iter().filter(|it| !self.recorded.contains(it)).filter_map(|it| trace.op(*it))
            {
                if kept.covers(history, write) {
                    self.gone.remove(write.request);
                } else {
                    self.gone.insert(history, write, &remains(snapshot, key));
                }
            }
        }
        self.position = snapshot.position;
    }

    fn acknowledge(&mut self, history: &History<'_>, write: &Op) {
        let latest = self.latest.entry(write.key.clone()).or_default();
        let op = |request: &RequestId| history.trace.op(*request);
        let is_superseded = latest.iter().filter_map(op).any(|other| history.supersedes(other, write));
        let superseded =
            latest.extract_if(.., |it| op(it).is_some_and(|other| history.supersedes(write, other)));
        for request in superseded.filter(|it| !self.recorded.contains(it)) {
            self.gone.remove(request);
        }
        if !is_superseded {
            latest.push(write.request);
        }
    }
}

impl Gone {
    /// Counts a write of whose key only the versions in `remains` are left.
    fn insert(&mut self, history: &History<'_>, write: &Op, remains: &Siblings) {
        self.remove(write.request);
        let set = if has_lost_race(history, write, remains) { &mut self.discarded } else { &mut self.lost };
        set.insert(write.request);
    }

    fn remove(&mut self, write: RequestId) {
        self.discarded.remove(&write);
        self.lost.remove(&write);
    }
}

/// Whether an event may change copies without naming their keys: a fault, or a step of a membership change.
pub(super) fn may_change_any_key(trace: &Trace, event: &Event) -> bool {
    let changes_members = |note: &Note| {
        matches!(
            note,
            Note::ChangeBegun { .. }
                | Note::ChangeHeard { .. }
                | Note::ChangeAborted { .. }
                | Note::Switched { .. }
                | Note::RangeDropped { .. }
        )
    };
    let is_transfer =
        |id| matches!(trace.message(id).envelope.message.kind(), Kind::Transfer | Kind::TransferAck);
    matches!(event.act(), Some(act) if !matches!(act, Act::Operation(_)))
        || matches!(event.what, What::Delivered(id) if is_transfer(id))
        || event.notes.iter().any(changes_members)
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other notes report no change to a copy of one key")]
pub(super) const fn changed_key(note: &Note) -> Option<&Key> {
    match note {
        Note::Minted { key, .. }
        | Note::Stored { key, .. }
        | Note::Repairs { key, .. }
        | Note::Synchronised { key, .. }
        | Note::Collected { key, .. }
        | Note::HintStored { key, .. }
        | Note::HintDelivered { key, .. }
        | Note::HintExpired { key, .. }
        | Note::HintPassedOn { key, .. }
        | Note::HintLost { key, .. }
        | Note::HintReturned { key, .. }
        | Note::HintMerged { key, .. } => Some(key),
        _ => None,
    }
}
