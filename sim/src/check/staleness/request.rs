//! A request as its coordinator saw it: which nodes it asked, whose responses counted towards the quorum, and which nodes had the
//! write.

use crate::check::history::History;
use crate::check::noted::noted;
use crate::history::staleness::Staleness;
use crate::history::trace::{Op, OpEnd};
use ringside_core::{Message, NodeId, Note, RequestId, Siblings};

/// A request that has ended, with what its coordinator knew about the replicas and the quorum.
pub(in crate::check) struct EndedRequest<'a> {
    pub(in crate::check) op: &'a Op,
    pub(in crate::check) end: &'a OpEnd,
    /// The preference list of the request's key, as the coordinator knew it.
    pub(in crate::check) preference: &'a [NodeId],
    /// How many responses the request waited for: its R or W.
    pub(in crate::check) need: u32,
    /// The fallback nodes that were asked, each with the last owner that it stood in for.
    stand_ins: Vec<(NodeId, NodeId)>,
    /// The replicas that read repair updated before the get ended, each with the position at which the coordinator learned of the
    /// update.
    repaired: Vec<(NodeId, u64)>,
}

impl<'a> EndedRequest<'a> {
    /// Reads from the trace how `op` was coordinated. `None` if the request had not ended, or if no node coordinated it. A
    /// preloaded write counts as acknowledged by all its replicas.
    pub(in crate::check) fn of(history: &History<'a>, op: &'a Op) -> Option<Self> {
        let end = history.end(op)?;
        let need = u32::try_from(end.replies.len()).ok()?;
        let mut ended =
            Self { op, end, preference: &end.replies, need, stand_ins: Vec::new(), repaired: Vec::new() };
        if op.is_preloaded() {
            return Some(ended);
        }
        let mut is_coordinated = false;
        for (position, _, note) in noted(history.trace, op.start_at.saturating_sub(1), end.position) {
            let is_own = |request: &RequestId| *request == op.request;
            if let Note::Coordinates { request, preference, need, .. } = note
                && is_own(request)
            {
                ended.preference = preference;
                ended.need = *need;
                is_coordinated = true;
            } else if let Note::StandsIn { request, fallback, owner, .. } = note
                && is_own(request)
            {
                ended.stand_ins.retain(|(other, _)| other != fallback);
                ended.stand_ins.push((*fallback, *owner));
            } else if let Note::Repaired { request, from } = note
                && is_own(request)
            {
                ended.repaired.push((*from, position));
            }
        }
        is_coordinated.then_some(ended)
    }

    pub(in crate::check) fn n(&self) -> u32 {
        u32::try_from(self.preference.len()).unwrap_or(u32::MAX)
    }

    /// The replica in the preference list for which `node` was asked: the node itself, or the owner that it stood in for as a
    /// fallback. `None` for a pending owner, which is not yet in the list.
    pub(in crate::check) fn slot_of(&self, node: NodeId) -> Option<NodeId> {
        let as_owner = self.preference.contains(&node).then_some(node);
        as_owner.or_else(|| {
            self.stand_ins.iter().find(|(fallback, _)| *fallback == node).map(|(_, owner)| *owner)
        })
    }

    /// The fallback nodes whose responses counted towards the quorum, each with the owner that it stood in for.
    pub(in crate::check) fn counted_fallbacks(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let slots = self.end.replies.iter().filter_map(|node| Some((*node, self.slot_of(*node)?)));
        slots.filter(|(node, owner)| node != owner)
    }

    /// The diagnosis that blames the first fallback in the quorum that stood in for an owner for which `matters` is true.
    pub(in crate::check) fn fallback(&self, matters: impl Fn(NodeId) -> bool) -> Option<Staleness> {
        let (fallback, owner) = self.counted_fallbacks().find(|(_, owner)| matters(*owner))?;
        Some(Staleness::Fallback { request: self.op.request, fallback, owner })
    }

    /// The owners whose acks of this write had arrived before `position`, including acks that came too late to count towards the
    /// quorum.
    pub(super) fn owners_acked_before(&self, history: &History<'_>, position: u64) -> Vec<NodeId> {
        let acks = self.op.sent.iter().filter_map(|id| {
            let message = history.trace.message(*id);
            let has_arrived =
                message.fate.is_some_and(|fate| fate.lost.is_none() && fate.position < position);
            (has_arrived && matches!(message.envelope.message, Message::WriteAck { .. }))
                .then_some(message.envelope.from)
        });
        self.end.replies.iter().copied().chain(acks).filter(|node| self.preference.contains(node)).collect()
    }

    /// The position at which this put or delete first reached `node`. If no message brought it there, the position at which the
    /// coordinator made the write.
    pub(super) fn reached(&self, history: &History<'_>, node: NodeId) -> u64 {
        let brought = self.op.sent.iter().filter_map(|id| {
            let message = history.trace.message(*id);
            let is_write = matches!(message.envelope.message, Message::Write { .. });
            let fate = message.fate.filter(|fate| fate.lost.is_none())?;
            (is_write && message.envelope.to == node).then_some(fate.position)
        });
        brought.min().or(self.op.dot.map(|dot| dot.1)).unwrap_or(self.op.start_at)
    }

    /// The nodes whose replies to this get contained `write`, each with the position at which it replied.
    pub(super) fn replied_with(&self, history: &History<'_>, write: RequestId) -> Vec<(NodeId, u64)> {
        let has = |held: &Siblings| held.versions().iter().any(|version| version.request == write);
        let own = self.op.coordinator.filter(|_| self.op.own.as_ref().is_some_and(has));
        let mut heard = Vec::new();
        let mut replies: Vec<_> = self.op.sent.iter().map(|id| history.trace.message(*id)).collect();
        ringside_core::order::by_number(&mut replies, |message| message.fate.map_or(0, |fate| fate.position));
        let first_replies = replies.into_iter().filter_map(|message| {
            let Message::ReadReply { versions, .. } = &message.envelope.message else { return None };
            message.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.end.position)?;
            // A duplicated read message gets several replies from one node, and the coordinator uses only the first.
            let from = message.envelope.from;
            let is_first = !heard.contains(&from);
            heard.push(from);
            (is_first && has(versions)).then_some((from, message.sent_at))
        });
        own.into_iter().chain(first_replies).collect()
    }

    /// The nodes that, as far as the coordinator knew, had `write` when this get ended. Each comes with a position at which it
    /// certainly had the write.
    pub(in crate::check) fn holders(&self, history: &History<'_>, write: RequestId) -> Vec<(NodeId, u64)> {
        [self.replied_with(history, write), self.repaired.clone()].concat()
    }
}
