//! Truncates a trace to a position, from which a branch continues.

use super::{MessageRecord, Op, Trace};
use crate::model::references::MessageId;
use ringside_core::order::inserted;

impl Trace {
    /// The trace as it was after `position` events. It shares the blocks of records that have not changed since.
    pub(crate) fn until(&self, position: u64) -> Self {
        let sent = self.messages().partition_point(|message| message.sent_at <= position);
        let events = self.events_between(0, position).len();
        let mut messages = self.messages.first(sent);
        messages.change_where(
            self.message_edits.oldest_since(events),
            |message| message.changes_after(position),
            |message| message.rewind(position),
        );
        let mut ops = self.ops.first(self.ops().partition_point(|op| op.start_at <= position));
        ops.change_where(
            self.op_edits.oldest_since(events),
            |op| op.changes_after(position, sent),
            |op| op.rewind(position, sent),
        );
        let was_lost = |id: &MessageId| self.message(*id).fate.is_some_and(|fate| fate.position <= position);
        let repeated = self.repeated.first(self.repeated.all().partition_point(|it| it.position <= position));
        Self {
            events: self.events.first(events),
            messages,
            ops,
            message_edits: self.message_edits.until(events),
            op_edits: self.op_edits.until(events),
            preloaded: self.preloaded,
            again: inserted(repeated.all().iter().map(|it| ((it.request, it.dot), it.write))),
            repeated,
            hints: self.hints.first(self.hints().partition_point(|hint| hint.position <= position)),
            acted: inserted(self.acted.range(..=position).map(|(at, nodes)| (*at, nodes.clone()))),
            lost: self.lost.first(self.lost().partition_point(was_lost)),
            work: self.work.first(self.work_between(0, position).len()),
            acts: self.acts[..self.acts.partition_point(|act| *act <= position)].to_vec(),
        }
    }
}

impl MessageRecord {
    /// Whether the record may have changed after a position. Once a message has been delivered or lost, it does not.
    fn changes_after(&self, position: u64) -> bool {
        self.fate.is_none_or(|fate| fate.position > position)
    }

    fn rewind(&mut self, position: u64) {
        let ended = self.earlier.partition_point(|(_, until)| *until <= position);
        let travel = self.earlier.get(ended).map(|(travel, _)| *travel).or(self.travel);
        self.travel = travel.filter(|travel| travel.from_at <= position);
        self.earlier = self.earlier[..ended].into();
        self.fate = None;
    }
}

impl Op {
    /// Whether the record has changed after a position, by which `sent` messages had been sent.
    fn changes_after(&self, position: u64, sent: usize) -> bool {
        let changes = [
            self.end.as_ref().map(|end| end.position),
            self.hinted.last().map(|(_, at)| *at),
            self.unhinted.last().map(|(_, at)| *at),
            self.coordinator.map(|(_, at)| at),
            self.dot.map(|(_, at)| at),
        ];
        changes.iter().any(|at| *at > Some(position))
            || self.sent.last().is_some_and(|id| id.0 as usize >= sent)
    }

    fn rewind(&mut self, position: u64, sent: usize) {
        self.end.take_if(|end| end.position > position);
        self.sent.truncate(self.sent.partition_point(|id| (id.0 as usize) < sent));
        self.hinted = self.hinted.iter().copied().filter(|(_, at)| *at <= position).collect();
        self.unhinted = self.unhinted.iter().copied().filter(|(_, at)| *at <= position).collect();
        // `own` is recorded together with `coordinator`, and `write` and `stamp` together with `dot`.
        if self.coordinator.take_if(|(_, at)| *at > position).is_some() {
            self.own = None;
        }
        if self.dot.take_if(|(_, at)| *at > position).is_some() {
            self.write = None;
            self.stamp = None;
        }
    }
}
