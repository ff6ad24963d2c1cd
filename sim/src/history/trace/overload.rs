//! Whether overload made a request fail.

use super::{Failure, Fate, Loss, MessageRecord, Op, OpEnd, Trace, Travel, Wait, What};
use crate::model::references::MessageId;
use crate::model::setup::Setup;
use ringside_core::{Kind, Level, Message, NodeId, Note, Span};

/// The nodes whose lack of capacity made a request fail.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Overload {
    /// The nodes that shed the request, or one of its messages.
    pub shed: Vec<NodeId>,
    /// The waits without which a response would have come in time.
    pub late: Vec<Wait>,
}

impl Overload {
    /// The nodes that shed work, and then those that responded too late.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.shed.iter().copied().chain(self.late.iter().map(|wait| wait.node))
    }
}

impl Trace {
    /// How overload made a request fail, judging by the events up to its end. `None` if it has not failed, or lacked more
    /// responses than were shed or late.
    #[must_use]
    pub fn overload(&self, setup: &Setup, op: &Op) -> Option<Overload> {
        let end = op.end.as_ref().filter(|_| self.work.len() > 0)?;
        let (overload, missing) = match end.failure? {
            Failure::Overloaded => (Overload { shed: vec![op.via], late: Vec::new() }, 1),
            Failure::Unanswered(_) if op.coordinator.is_none() => {
                (self.unanswered(op, end, |ask| ask.envelope.message.kind() == Kind::Forward), 1)
            }
            Failure::NotRepaired { have, need } => {
                let is_repair = |ask: &MessageRecord| ask.envelope.message.kind() == Kind::Repair;
                (self.unanswered(op, end, is_repair), need.saturating_sub(have))
            }
            Failure::TooFew { have, need } => {
                (self.short_of_quorum(setup, op, end)?, need.saturating_sub(have))
            }
            Failure::Unanswered(_) | Failure::NodeDown | Failure::NobodyReplied(_) | Failure::Refused(_) => {
                return None;
            }
        };
        (overload.nodes().count() >= missing.max(1) as usize).then_some(overload)
    }

    /// The overloaded nodes whose responses would have counted towards a quorum. `None` if some datacenter would have lacked its
    /// own quorum even with them.
    fn short_of_quorum(&self, setup: &Setup, op: &Op, end: &OpEnd) -> Option<Overload> {
        let level = self.level(setup, op);
        let sent = op.sent.iter().map(|id| self.message(*id));
        let counted: Vec<NodeId> =
            sent.filter(|it| end.replies.contains(&it.envelope.to)).map(replica).collect();
        let overload = self.unanswered(op, end, |ask| {
            matches!(ask.envelope.message.kind(), Kind::Read | Kind::Write)
                && !counted.contains(&replica(ask))
                && (!level.is_local() || setup.centre(ask.envelope.to) == setup.centre(op.via))
                && !self.is_mere_hint(ask)
        });
        let has_quorums = level != Level::EachQuorum
            || setup.centres.iter().filter(|datacenter| datacenter.copies > 0).all(|datacenter| {
                let all = end.replies.iter().copied().chain(overload.nodes());
                all.filter(|node| datacenter.nodes.contains(node)).count()
                    >= level.of(datacenter.copies) as usize
            });
        has_quorums.then_some(overload)
    }

    /// Whether a write goes to a fallback whose ack does not count.
    fn is_mere_hint(&self, write: &MessageRecord) -> bool {
        let mut notes = self.event(write.sent_at).into_iter().flat_map(|event| &event.notes);
        notes.any(|note| {
            matches!(note, Note::StandsIn { fallback, counts: false, .. } if *fallback == write.envelope.to)
        })
    }

    /// The nodes that shed the `wanted` messages of a request, or kept them waiting for too long. A replica and its fallback count
    /// as one.
    fn unanswered(&self, op: &Op, end: &OpEnd, wanted: impl Fn(&MessageRecord) -> bool) -> Overload {
        let mut overload = Overload::default();
        let mut replicas = Vec::new();
        for (id, ask) in op.sent.iter().map(|id| (*id, self.message(*id))) {
            if !wanted(ask) || replicas.contains(&replica(ask)) {
                continue;
            }
            let known = overload.nodes().count();
            match ask.fate.filter(|fate| fate.position <= end.position) {
                Some(Fate { lost: Some(Loss::Shed), .. }) => overload.shed.push(ask.envelope.to),
                Some(Fate { lost: Some(_), .. }) => {}
                Some(Fate { position, .. }) => overload.late.extend(self.decisive_wait(position, end)),
                None => overload.late.extend(self.unfinished_wait(id, end)),
            }
            replicas.extend((overload.nodes().count() > known).then(|| replica(ask)));
        }
        overload
    }

    /// The wait of the work at a position, if without it the response would have arrived by a request's `end`.
    fn decisive_wait(&self, position: u64, end: &OpEnd) -> Option<Wait> {
        let wait = self.wait_before(position)?;
        let response = self.message(*self.event(position)?.sent.first()?);
        let lateness = response.way(position)?.due.since(end.at);
        (Span::ZERO < lateness && lateness <= wait.span).then_some(wait)
    }

    /// The wait of a message that is still in a queue at a request's `end`, if a response as quick as that message would have
    /// arrived meanwhile.
    fn unfinished_wait(&self, id: MessageId, end: &OpEnd) -> Option<Wait> {
        let message = self.message(id);
        let Travel { from, due, .. } = message.way(end.position)?;
        let events = self.events_between(message.sent_at, end.position);
        let mut at_arrival =
            events.range(events.partition_point(|it| it.at < due)..).iter().take_while(|it| it.at == due);
        let span = end.at.since(due);
        (span > due.since(from) && at_arrival.any(|event| event.what == What::Queued(id)))
            .then_some(Wait { node: message.envelope.to, span })
    }
}

/// The replica that a message's receiver answers for: itself, unless it is a fallback for a write.
const fn replica(ask: &MessageRecord) -> NodeId {
    if let Message::Write { hint_for: Some(owner), .. } = ask.envelope.message {
        owner
    } else {
        ask.envelope.to
    }
}
