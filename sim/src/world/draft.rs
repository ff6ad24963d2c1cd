//! Builds the current event and records it in the trace.

use super::detail::{Detail, UNRECORDED};
use super::{Due, Rank, World};
use crate::history::causality::WriteId;
use crate::history::trace::{Event, Failure, Loss, OpEnd, Trace, What};
use crate::model::act::Operation;
use crate::model::references::{MessageId, OpOutcome};
use ringside_core::node::outbox::Out;
use ringside_core::{Dot, NodeId, Note, RequestId, Siblings, Time};
use std::hash::Hash;
use std::sync::Arc;

/// The output of the current event so far, and the trace that it goes into.
pub(super) struct Draft<'a> {
    pub(super) event: Event,
    pub(super) log: Option<&'a mut Trace>,
    /// The operations that ended in this event and that some step is waiting for.
    ended: Vec<Arc<Operation>>,
}

impl<'a> Draft<'a> {
    pub(super) const fn new(at: Time, what: What, log: Option<&'a mut Trace>) -> Self {
        let event = Event { at, what, notes: Vec::new(), sent: Vec::new(), answers: Vec::new() };
        Self { event, log, ended: Vec::new() }
    }

    /// Reserves capacity for a node's output. An event's lists live as long as its trace, so they reserve no more than they
    /// need.
    pub(super) fn expect(&mut self, items: &[Out]) {
        let (mut notes, mut sent, mut answers) = (0, 0, 0);
        for item in items {
            match item {
                Out::Note(_) => notes += 1,
                Out::Send(_) => sent += 1,
                Out::Reply(..) => answers += 1,
            }
        }
        self.event.notes.reserve_exact(notes);
        self.event.sent.reserve_exact(sent);
        self.event.answers.reserve_exact(answers);
    }

    /// Records that a message was delivered or lost.
    pub(super) fn arrived(&mut self, id: MessageId, position: u64, lost: Option<Loss>) {
        if id != UNRECORDED
            && let Some(log) = &mut self.log
        {
            log.arrived(id, self.event.at, position, lost);
        }
    }

    pub(super) fn wrote(&mut self, request: RequestId, dot: Dot, write: WriteId) {
        if let Some(log) = &mut self.log {
            log.wrote(request, dot, write);
        }
    }

    pub(super) fn note(&mut self, node: NodeId, note: Note, position: u64) {
        if let Some(log) = &mut self.log {
            log.noted(node, &note, position);
            if matches!(self.event.what, What::Act { .. }) {
                log.reported(position, node);
            }
        }
        self.event.notes.push(note);
    }

    pub(super) fn end(
        &mut self,
        request: RequestId,
        outcome: OpOutcome,
        returned: Option<Siblings>,
        replies: Vec<NodeId>,
        failure: Option<Failure>,
        position: u64,
    ) {
        if let Some(log) = &mut self.log {
            let end = OpEnd { at: self.event.at, position, outcome, returned, replies, failure };
            log.ended(request, end);
        }
    }
}

impl World {
    /// Records that an operation has ended, if a step waits for that.
    pub(super) fn ended(&self, operation: Arc<Operation>, draft: &mut Draft<'_>) {
        if self.followers.contains_key(&operation.id) {
            draft.ended.push(operation);
        }
    }

    /// Ends the event: counts it, adds it to the digest, records it, and schedules the steps that waited for it.
    pub(super) fn finish(&mut self, draft: Draft<'_>) {
        if !self.detail.numbers_event(&draft.event) {
            return;
        }
        self.position += 1;
        if self.detail == Detail::Full {
            draft.event.hash(&mut self.digest);
        }
        for ended in &draft.ended {
            for &(index, plus) in self.followers.get(&ended.id).into_iter().flatten() {
                let at = self.now + plus;
                self.queue.insert(at, Rank::Step, u64::from(index), Due::Step(index));
                self.last_step = self.last_step.max(at);
            }
        }
        self.schedule_untimed();
        if let Some(log) = draft.log {
            log.happened(draft.event);
        }
    }
}
