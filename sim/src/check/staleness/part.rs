//! A request as its coordinator saw it: whom it asked, whose responses counted, and who had the write.

use super::Staleness;
use crate::check::history::History;
use crate::check::noted::noted;
use crate::trace::{Op, OpEnd};
use ringside_core::{Message, NodeId, Note, RequestId, Siblings};

/// A request that has ended.
pub(in crate::check) struct Part<'a> {
    pub(in crate::check) op: &'a Op,
    pub(in crate::check) end: &'a OpEnd,
    /// The preference list of its key, as the coordinator knew it.
    pub(in crate::check) preference: &'a [NodeId],
    /// How many responses it waited for: its R or W.
    pub(in crate::check) need: u32,
    /// The fallbacks that were asked, each with the owner that it stood in for last.
    stand_ins: Vec<(NodeId, NodeId)>,
    /// The replicas that read repair had updated before the get ended, with the positions at which it had.
    repaired: Vec<(NodeId, u64)>,
}

impl<'a> Part<'a> {
    /// `None` if the request had not ended, or if no node coordinated it. All replicas count for preloaded data.
    pub(in crate::check) fn of(history: &History<'a>, op: &'a Op) -> Option<Self> {
        let end = history.end(op)?;
        let need = u32::try_from(end.replies.len()).ok()?;
        let mut part =
            Self { op, end, preference: &end.replies, need, stand_ins: Vec::new(), repaired: Vec::new() };
        if op.is_preloaded() {
            return Some(part);
        }
        let mut is_coordinated = false;
        for (position, _, note) in noted(history.trace, op.start_at.saturating_sub(1), end.position) {
            let is_own = |request: &RequestId| *request == op.request;
            if let Note::Coordinates { request, preference, need, .. } = note
                && is_own(request)
            {
                (part.preference, part.need, is_coordinated) = (preference, *need, true);
            } else if let Note::StandsIn { request, fallback, owner, .. } = note
                && is_own(request)
            {
                part.stand_ins.retain(|(other, _)| other != fallback);
                part.stand_ins.push((*fallback, *owner));
            } else if let Note::Repaired { request, from } = note
                && is_own(request)
            {
                part.repaired.push((*from, position));
            }
        }
        is_coordinated.then_some(part)
    }

    pub(in crate::check) fn n(&self) -> u32 {
        u32::try_from(self.preference.len()).unwrap_or(u32::MAX)
    }

    /// The owner of the slot that a node was asked for; `None` for a pending owner, which has no slot.
    pub(in crate::check) fn slot_of(&self, node: NodeId) -> Option<NodeId> {
        let as_owner = self.preference.contains(&node).then_some(node);
        as_owner.or_else(|| {
            self.stand_ins.iter().find(|(fallback, _)| *fallback == node).map(|(_, owner)| *owner)
        })
    }

    /// The fallbacks whose responses counted, each with its owner.
    pub(in crate::check) fn counted_fallbacks(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let slots = self.end.replies.iter().filter_map(|node| Some((*node, self.slot_of(*node)?)));
        slots.filter(|(node, owner)| node != owner)
    }

    /// The first fallback that counted for a slot that `matters`.
    pub(in crate::check) fn fallback(&self, matters: impl Fn(NodeId) -> bool) -> Option<Staleness> {
        let (fallback, owner) = self.counted_fallbacks().find(|(_, owner)| matters(*owner))?;
        Some(Staleness::Fallback { request: self.op.request, fallback, owner })
    }

    /// The owners that had acked this write before a position, even too late to count.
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

    /// The position since which a node had what this put or delete wrote.
    pub(super) fn reached(&self, history: &History<'_>, node: NodeId) -> u64 {
        let brought = self.op.sent.iter().filter_map(|id| {
            let message = history.trace.message(*id);
            let is_write = matches!(message.envelope.message, Message::Write { .. });
            let fate = message.fate.filter(|fate| fate.lost.is_none())?;
            (is_write && message.envelope.to == node).then_some(fate.position)
        });
        brought.min().or(self.op.dot.map(|dot| dot.1)).unwrap_or(self.op.start_at)
    }

    /// The nodes whose replies to this get had a write, each with the position at which it replied.
    pub(super) fn replied_with(&self, history: &History<'_>, write: RequestId) -> Vec<(NodeId, u64)> {
        let has = |held: &Siblings| held.versions().iter().any(|version| version.request == write);
        let own = self.op.coordinator.filter(|_| self.op.own.as_ref().is_some_and(has));
        let mut heard = Vec::new();
        let mut replies: Vec<_> = self.op.sent.iter().map(|id| history.trace.message(*id)).collect();
        replies.sort_by_key(|message| message.fate.map(|fate| fate.position));
        let first_replies = replies.into_iter().filter_map(|message| {
            let Message::ReadReply { versions, .. } = &message.envelope.message else { return None };
            message.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.end.position)?;
            // A read that was duplicated has several replies, and only the first is taken.
            let from = message.envelope.from;
            let is_first = !heard.contains(&from);
            heard.push(from);
            (is_first && has(versions)).then_some((from, message.sent_at))
        });
        own.into_iter().chain(first_replies).collect()
    }

    /// The nodes that had a write when this get ended, as far as its coordinator knew, each with a position since which it
    /// certainly had it.
    pub(in crate::check) fn holders(&self, history: &History<'_>, write: RequestId) -> Vec<(NodeId, u64)> {
        [self.replied_with(history, write), self.repaired.clone()].concat()
    }
}
