//! Appends to a trace as the run proceeds.

use super::{
    Event, Failure, Fate, HintFact, HintRecord, Loss, MessageRecord, Op, OpEnd, OpKind, Origin,
    RepeatedWrite, Stamp, Trace, Travel, What, WorkRecord,
};
use crate::history::causality::{WriteId, Writes};
use crate::model::act::Operation;
use crate::model::references::{Hinted, MessageId};
use ringside_core::node::outbox::Ask;
use ringside_core::{Dot, Envelope, Key, NodeId, Note, RequestId, Siblings, Time};
use smallvec::SmallVec;
use std::sync::Arc;

/// Writing to a trace, which only the world does.
impl Trace {
    pub(crate) fn sent(&mut self, envelope: &Envelope, copy_of: Option<MessageId>, at: Time, position: u64) {
        let envelope = envelope.clone();
        let id = u32::try_from(self.messages.len()).expect("messages are numbered by 32 bits");
        if let Some(op) = envelope.message.request().and_then(|request| self.edit_op(request)) {
            op.sent.push(MessageId(id));
        }
        self.messages.push(MessageRecord {
            envelope,
            sent: at,
            sent_at: position,
            copy_of,
            travel: None,
            earlier: Box::default(),
            fate: None,
        });
    }

    pub(crate) fn departed(&mut self, id: MessageId, travel: Travel) {
        self.message_mut(id).travel = Some(travel);
    }

    /// Records that a message is delivered manually: it arrives at once.
    pub(crate) fn delivered_manually(&mut self, id: MessageId, travel: Travel) {
        let began = self.message(id).travel.map(|earlier| earlier.from);
        self.halted(id, travel.from_at);
        self.departed(id, Travel { from: began.unwrap_or(travel.from), ..travel });
    }

    /// Records that the transit of a message ended before its arrival.
    pub(crate) fn halted(&mut self, id: MessageId, position: u64) {
        let record = self.message_mut(id);
        let ended = record.travel.take().map(|travel| (travel, position));
        record.earlier = record.earlier.iter().copied().chain(ended).collect();
    }

    pub(crate) fn arrived(&mut self, id: MessageId, at: Time, position: u64, lost: Option<Loss>) {
        self.message_mut(id).fate = Some(Fate { at, position, lost });
        if lost.is_some() {
            self.lost.push(id);
        }
    }

    pub(crate) fn worked(&mut self, record: WorkRecord) {
        self.work.push(record);
    }

    pub(crate) fn invoked(
        &mut self,
        operation: &Operation,
        origin: Origin,
        ask: &Ask,
        saw: Arc<Writes>,
        at: Time,
        position: u64,
    ) {
        let (kind, carried) = match ask {
            Ask::Get | Ask::GetAt(_) => (OpKind::Get, None),
            Ask::Put { value, context } | Ask::PutAt { value, context, .. } => {
                (OpKind::Put(value.clone()), context.clone())
            }
            Ask::Delete { context } | Ask::DeleteAt { context, .. } => (OpKind::Delete, context.clone()),
        };
        self.ops.push(Op {
            request: RequestId(self.ops.len() as u64),
            origin,
            id: operation.id.clone(),
            client: operation.client.clone(),
            key: operation.key.clone(),
            kind,
            level: ask.level(),
            via: operation.via,
            carried,
            saw,
            start: at,
            start_at: position,
            coordinator: None,
            dot: None,
            write: None,
            stamp: None,
            own: None,
            sent: SmallVec::new(),
            hinted: Box::default(),
            unhinted: Box::default(),
            end: None,
        });
    }

    /// Turns the last operation into one that all its replicas had acknowledged before the first event.
    pub(crate) fn mark_preloaded(&mut self, replicas: Vec<NodeId>) {
        self.acted.clear();
        self.preloaded += 1;
        let op = self.ops.last_mut().expect("it has been invoked");
        let end = op.end.as_mut().expect("its coordinator's own copy is enough");
        (end.position, end.replies, op.start_at, op.level) = (0, replicas.into(), 0, None);
        op.coordinator = op.coordinator.map(|(node, _)| (node, 0));
        op.dot = op.dot.map(|(dot, _)| (dot, 0));
        if let Some(stamp) = &mut op.stamp {
            stamp.position = 0;
        }
    }

    /// Records what the coordinator of a get holds itself when it takes charge.
    pub(crate) fn holds(&mut self, request: RequestId, own: impl FnOnce() -> Siblings) {
        if let Some(op) = self.edit_op(request).filter(|op| !op.kind.is_write()) {
            op.own.get_or_insert_with(own);
        }
    }

    /// Records the identifier and the timestamp of a write. Call this before recording the node's `Note` about that write.
    pub(crate) fn wrote(&mut self, request: RequestId, dot: Dot, write: WriteId, stamp: Option<Stamp>) {
        let op = self.op_mut(request);
        if op.write.is_none() {
            op.write = Some(write);
            op.stamp = stamp.map(Box::new);
        } else {
            self.again.insert((request, dot), write);
            self.repeated.push(RepeatedWrite { request, dot, write, position: self.events.len() as u64 + 1 });
        }
    }

    pub(crate) fn noted(&mut self, node: NodeId, note: &Note, position: u64) {
        match note {
            Note::Coordinates { request, .. } => {
                self.op_mut(*request).coordinator.get_or_insert((node, position));
            }
            Note::Minted { request, dot, .. } => {
                self.op_mut(*request).dot.get_or_insert((*dot, position));
            }
            Note::HintStored { request, owner, key, superseded } => {
                if let Some(request) = request {
                    append(
                        &mut self.op_mut(*request).hinted,
                        (Hinted { holder: node, owner: *owner }, position),
                    );
                }
                let fact = HintFact::Stored { superseding: *superseded };
                self.hint(position, node, *owner, key, fact);
            }
            Note::HintWithheld { request, owner, .. } => {
                append(&mut self.op_mut(*request).unhinted, (*owner, position));
            }
            Note::HintDelivered { owner, key } => {
                self.hint(position, node, *owner, key, HintFact::Delivered);
            }
            Note::HintExpired { owner, key } => self.hint(position, node, *owner, key, HintFact::Expired),
            Note::HintPassedOn { owner, key } => self.hint(position, node, *owner, key, HintFact::PassedOn),
            Note::HintLost { owner, key } => self.hint(position, node, *owner, key, HintFact::Lost),
            Note::HintReturned { owner, key } => self.hint(position, node, *owner, key, HintFact::Returned),
            Note::HintMerged { from, key, .. } => self.hint(position, *from, node, key, HintFact::Merged),
            Note::Forwards { .. }
            | Note::StandsIn { .. }
            | Note::NotCounted { .. }
            | Note::ExtraAck { .. }
            | Note::HintsSent { .. }
            | Note::Stored { .. }
            | Note::Counted { .. }
            | Note::Answered { .. }
            | Note::CountedLate { .. }
            | Note::Repairs { .. }
            | Note::Repaired { .. }
            | Note::Finished { .. }
            | Note::Learned { .. }
            | Note::Suspects { .. }
            | Note::Trusts { .. }
            | Note::Avoids { .. }
            | Note::HeardAgain { .. }
            | Note::ExchangeBegins { .. }
            | Note::HashesCompared { .. }
            | Note::KeysCompared { .. }
            | Note::KeysSent { .. }
            | Note::Synchronised { .. }
            | Note::ExchangeEnded { .. }
            | Note::CollectionBegins { .. }
            | Note::CollectionRefused { .. }
            | Note::Collected { .. }
            | Note::Wished { .. }
            | Note::Refused { .. }
            | Note::ChangeBegun { .. }
            | Note::ChangeHeard { .. }
            | Note::ChangeAborted { .. }
            | Note::Switched { .. }
            | Note::BatchReceived { .. }
            | Note::Complete { .. }
            | Note::OwedSent { .. }
            | Note::OwedReceived { .. }
            | Note::RangeDropped { .. }
            | Note::Ignored { .. } => {}
        }
    }

    fn hint(&mut self, position: u64, holder: NodeId, owner: NodeId, key: &Key, fact: HintFact) {
        self.hints.push(HintRecord { position, holder, owner, key: key.clone(), fact });
    }

    pub(crate) fn ended(&mut self, request: RequestId, mut end: OpEnd) {
        let op = self.op_mut(request);
        // Only probes are sent for a request that has no coordinator.
        if let Some(Failure::Refused(refusal)) = end.failure
            && op.coordinator.is_none()
            && !op.sent.is_empty()
        {
            end.failure = Some(Failure::NobodyReplied(refusal));
        }
        op.end = Some(end);
    }

    /// Records the node that has reported the next note of the action that leads to a position.
    pub(crate) fn reported(&mut self, position: u64, node: NodeId) {
        self.acted.entry(position).or_default().push(node);
    }

    /// Appends an event.
    pub(crate) fn happened(&mut self, event: Event) {
        if matches!(event.what, What::Act { .. }) {
            self.acts.push(self.events.len() as u64 + 1);
        }
        self.events.push(event);
    }

    pub(crate) fn op_mut(&mut self, request: RequestId) -> &mut Op {
        self.edit_op(request).expect("the operation has been invoked")
    }

    fn edit_op(&mut self, request: RequestId) -> Option<&mut Op> {
        self.op_edits.note(self.events.len(), usize::try_from(request.0).ok()?);
        self.ops.get_mut(request.0)
    }

    fn message_mut(&mut self, id: MessageId) -> &mut MessageRecord {
        self.message_edits.note(self.events.len(), id.0 as usize);
        self.messages.get_mut(id.0.into()).expect("the message has been sent")
    }
}

/// Grows a list that is boxed since it is nearly always empty.
fn append<T: Copy>(list: &mut Box<[T]>, item: T) {
    *list = list.iter().copied().chain([item]).collect();
}

/// The lists of a trace, for tests that make up a history.
#[cfg(test)]
pub(crate) struct Records<'a> {
    pub(crate) events: &'a mut crate::support::growing::Growing<Event>,
    pub(crate) ops: &'a mut crate::support::growing::Growing<Op>,
    pub(crate) hints: &'a mut crate::support::growing::Growing<HintRecord>,
    pub(crate) acts: &'a mut Vec<u64>,
}

#[cfg(test)]
impl Trace {
    pub(crate) const fn records(&mut self) -> Records<'_> {
        Records { events: &mut self.events, ops: &mut self.ops, hints: &mut self.hints, acts: &mut self.acts }
    }
}
