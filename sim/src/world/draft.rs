//! Builds the current event and records it in the trace.

use super::detail::{Detail, UNRECORDED};
use super::{Due, Rank, World};
use crate::history::causality::WriteId;
use crate::history::trace::{Event, Failure, Loss, OpEnd, Stamp, Trace, What};
use crate::model::act::Operation;
use crate::model::references::{MessageId, OpOutcome};
use ringside_core::node::outbox::{Answer, Out};
use ringside_core::{Dot, NodeId, Note, RequestId, Siblings, Time};
use smallvec::SmallVec;
use std::hash::{Hash, Hasher};
use std::mem::discriminant;
use std::sync::Arc;

/// The output of the current event so far, and the trace that it goes into.
pub(super) struct Draft<'a> {
    at: Time,
    pub(super) what: What,
    notes: Vec<Note>,
    pub(super) sent: SmallVec<MessageId, 4>,
    pub(super) answers: Vec<(RequestId, Answer)>,
    pub(super) log: Option<&'a mut Trace>,
    /// The operation of a [`What::Asked`]. It is part of the digest, but the trace has it only as an `Op`.
    pub(super) asked: Option<Arc<Operation>>,
    /// The operations that ended in this event and that some step is waiting for.
    ended: Vec<Arc<Operation>>,
}

impl<'a> Draft<'a> {
    pub(super) const fn new(at: Time, what: What, log: Option<&'a mut Trace>) -> Self {
        Self {
            at,
            what,
            notes: Vec::new(),
            sent: SmallVec::new(),
            answers: Vec::new(),
            log,
            asked: None,
            ended: Vec::new(),
        }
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
        self.notes.reserve_exact(notes);
        self.sent.reserve_exact(sent);
        self.answers.reserve_exact(answers);
    }

    /// Whether the event is a timer that has had no effect.
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.what, What::Woke(..))
            && self.notes.is_empty()
            && self.sent.is_empty()
            && self.answers.is_empty()
    }

    /// Records that a message was delivered or lost.
    pub(super) fn arrived(&mut self, id: MessageId, position: u64, lost: Option<Loss>) {
        if id != UNRECORDED
            && let Some(log) = &mut self.log
        {
            log.arrived(id, self.at, position, lost);
        }
    }

    pub(super) fn wrote(&mut self, request: RequestId, dot: Dot, write: WriteId, stamp: Option<Stamp>) {
        if let Some(log) = &mut self.log {
            log.wrote(request, dot, write, stamp);
        }
    }

    pub(super) fn note(&mut self, node: NodeId, note: Note, position: u64) {
        if let Some(log) = &mut self.log {
            log.noted(node, &note, position);
            if matches!(self.what, What::Act { .. }) {
                log.reported(position, node);
            }
        }
        self.notes.push(note);
    }

    pub(super) fn end(
        &mut self,
        request: RequestId,
        outcome: OpOutcome,
        returned: Option<Siblings>,
        replies: &[NodeId],
        failure: Option<Failure>,
        position: u64,
    ) {
        if let Some(log) = &mut self.log {
            let end = OpEnd { at: self.at, position, outcome, returned, replies: replies.into(), failure };
            log.ended(request, end);
        }
    }
}

impl Hash for Draft<'_> {
    /// Hashes the event. For a workload's request, the whole operation takes the place of its node.
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self { at, what, notes, sent, answers, .. } = self;
        at.hash(state);
        if let (What::Asked(_, request), Some(operation)) = (what, &self.asked) {
            (discriminant(what), operation, request).hash(state);
        } else {
            what.hash(state);
        }
        (notes, sent.as_slice(), answers).hash(state);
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
        if draft.is_idle() && !self.detail.numbers_idle_timers() {
            return;
        }
        self.position += 1;
        if self.detail == Detail::Full {
            draft.hash(&mut self.digest);
        }
        for ended in &draft.ended {
            for &(index, plus) in self.followers.get(&ended.id).into_iter().flatten() {
                let at = self.now + plus;
                self.queue.insert(at, Rank::Step, u64::from(index), Due::Step(index));
                self.last_step = self.last_step.max(at);
            }
        }
        self.schedule_second_passes();
        self.schedule_untimed();
        if let Draft { at, what, notes, sent, answers, log: Some(log), .. } = draft {
            log.happened(Event { at, what, notes: notes.into(), sent, answers: answers.into() });
        }
    }
}
