//! Lists the requests of a run in the order in which they ended, and applies the rule of `fresh-reads` to every get.

use crate::check::history::{Due, Dues, Get, History};
use crate::history::trace::{Op, OpKind};
use crate::recording::{Derivation, Recording};
use ringside_core::order::by_number;
use ringside_core::{Key, Note, RequestId, Span};
use std::collections::BTreeMap;

/// A request that has ended.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ended {
    pub(super) request: RequestId,
    position: u64,
    pub(super) is_stale: bool,
    /// For a get that succeeded, the time from the last acknowledged write of its key to its start.
    pub(super) gap: Option<Span>,
}

#[derive(Clone, Default)]
pub(super) struct Ledger {
    /// The number of events that have been read.
    position: u64,
    /// The number of operations that had begun by then.
    begun: usize,
    pending: Vec<RequestId>,
    ended: Vec<Ended>,
    keys: BTreeMap<Key, Acknowledged>,
    has_deletes: bool,
    /// The positions at which tombstones were collected.
    collections: Vec<u64>,
}

/// The acknowledged writes of one key.
#[derive(Clone, Default)]
struct Acknowledged {
    dues: Dues,
    /// The positions of the acks, ascending.
    positions: Vec<u64>,
}

impl Derivation for Ledger {
    fn rewind(&mut self, branch: &Recording, position: u64) {
        if self.position <= position {
            return;
        }
        self.position = position;
        self.begun = branch.trace().ops().partition_point(|op| op.start_at <= position);
        let later = self.ended.split_off(self.ended.partition_point(|it| it.position <= position));
        self.pending.extend(later.iter().map(|it| it.request));
        self.pending.retain(|request| request.0 < self.begun as u64);
        by_number(&mut self.pending, |request| request.0);
        self.collections.retain(|at| *at <= position);
        for writes in self.keys.values_mut().filter(|it| it.positions.last() > Some(&position)) {
            writes.positions.retain(|ack| *ack <= position);
            writes.dues.forget_after(position);
        }
    }
}

impl Ledger {
    /// Calls `look` with the ledger of a run, which has been read at least up to `position`.
    pub(super) fn of<T>(recording: &Recording, position: u64, look: impl FnOnce(&Self) -> T) -> T {
        recording.derived(|ledger: &mut Self| {
            let position = position.min(recording.len());
            if ledger.position < position {
                ledger.read(recording, position);
            }
            look(ledger)
        })
    }

    /// The requests that ended after one position, and up to another.
    pub(super) fn between(&self, after: u64, until: u64) -> &[Ended] {
        let ended = |position| self.ended.partition_point(|it| it.position <= position);
        &self.ended[ended(after)..ended(until)]
    }

    /// The checkers' rules at a position, without a search of the run.
    pub(super) fn history<'a>(&self, recording: &'a Recording, position: u64) -> History<'a> {
        let trace = recording.trace();
        let collections = self.collections.iter().take_while(|at| **at <= position);
        let events = collections.filter_map(|at| Some((*at, trace.event(*at)?)));
        let mut notes = events.flat_map(|(at, event)| event.notes.iter().map(move |note| (at, note)));
        History::of_notes(recording.setup(), trace, position, &mut notes)
    }

    fn read(&mut self, recording: &Recording, position: u64) {
        let trace = recording.trace();
        for op in trace.ops().range(self.begun..).iter().take_while(|op| op.start_at <= position) {
            self.begun += 1;
            self.pending.push(op.request);
            self.has_deletes |= op.kind == OpKind::Delete;
        }
        if self.has_deletes {
            let is_collection = |note: &Note| matches!(note, Note::Collected { .. });
            let collects =
                |at: &u64| trace.event(*at).is_some_and(|event| event.notes.iter().any(is_collection));
            self.collections.extend((self.position + 1..=position).filter(collects));
        }
        let mut ended: Vec<(u64, &Op)> = Vec::new();
        self.pending.retain(|request| {
            let end = trace.op(*request).and_then(|op| Some((op.end_by(position)?.position, op)));
            ended.extend(end);
            end.is_none()
        });
        by_number(&mut ended, |(position, _)| *position);
        let history = self.history(recording, position);
        for (position, op) in ended {
            self.enter(&history, op, position);
        }
        self.position = position;
    }

    fn enter<'a>(&mut self, history: &History<'a>, op: &'a Op, position: u64) {
        let mut ended = Ended { request: op.request, position, is_stale: false, gap: None };
        if let Some(end) = history.successful_end(op) {
            if op.kind.is_write() {
                let writes = self.keys.entry(op.key.clone()).or_default();
                history.add_due(&mut writes.dues, Due { write: op, by: op, since: position });
                writes.positions.push(position);
            } else if let Some(writes) = self.keys.get(&op.key) {
                ended.is_stale = history.missing(&writes.dues, Get { op, end }).is_some();
                let last = writes.positions.iter().rfind(|ack| **ack < op.start_at);
                ended.gap = last.map(|ack| op.start.since(history.trace.time_of(*ack)));
            }
        }
        self.ended.push(ended);
    }
}
