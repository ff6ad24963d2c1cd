//! When a get with a [reserve](crate::node::reserve) asks other nodes: as it begins, when one declines, and when its
//! [retry policy](Retry) says that one has been silent for too long. Without a reserve, none of this has any effect.

use super::{Coordinator, Due};
use crate::id::{NodeId, RequestId};
use crate::node::Turn;
use crate::node::message::Message;
use crate::node::speculation::Retry;
use crate::time::Span;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Coordinator {
    /// Sends a read to as many nodes as a get lacks, and sets the time at which it gives up on them.
    pub(super) fn ask_reserve(&mut self, turn: &mut Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let time_left = pending.deadline.since(turn.now.mono);
        if pending.reserve.is_none() || pending.answered || time_left == Span::ZERO {
            return;
        }
        let done: Vec<NodeId> =
            pending.heard.iter().copied().filter(|node| pending.is_done_with(turn, *node)).collect();
        let Some(reserve) = &mut pending.reserve else { return };
        let drawn = reserve.draw(turn, &pending.need, &done);
        for candidate in &drawn {
            pending.slots.ask(turn, request, *candidate);
            turn.out.send(turn.me, candidate.node, Message::Read { request, key: pending.key.clone() });
        }
        if reserve.retry == Retry::AtHalfTime
            && pending.half_time.is_none()
            && reserve.is_waiting()
            && !reserve.is_empty()
        {
            let half_time = turn.now.mono + Span::from_micros(time_left.as_micros() / 2);
            pending.half_time = Some(half_time);
            self.wakes.insert((half_time, request, Due::HalfTime));
        }
    }

    /// Asks a further node for each one whose reply, or whose acknowledgement of a blocking repair, is still missing.
    pub(super) fn replace_silent(&mut self, turn: &mut Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Some(reserve) = &mut pending.reserve else { return };
        reserve.give_up_on_all();
        pending.half_time = None;
        self.ask_reserve(turn, request);
    }

    /// Asks a further node at once for one that does not serve the key, because its range is moving or has moved.
    pub(in crate::node) fn on_declined(&mut self, turn: &mut Turn<'_>, from: NodeId, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Some(reserve) = &mut pending.reserve else { return };
        reserve.stop_timing(from);
        if reserve.give_up_on(from) {
            self.ask_reserve(turn, request);
        }
    }

    /// Sets the time of a speculative retry for the reads, or the blocking repairs, that a get has just sent.
    pub(super) fn plan_speculation(&mut self, turn: &Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Some(reserve) = &pending.reserve else { return };
        if reserve.retry != Retry::Speculative || reserve.is_empty() || pending.answered {
            return;
        }
        let crosses_datacenters = pending.slots.asked().any(|(node, _)| turn.is_distant(node));
        // A read that takes exactly as long as the percentile is not slow. With fixed delays, every read does.
        let slow_at = turn.now.mono
            + self.latencies.percentile(turn.config, crosses_datacenters)
            + Span::from_micros(1);
        if let Some(earlier) = pending.slow_at.take() {
            self.wakes.remove(&(earlier, request, Due::SlowRead));
        }
        if slow_at < pending.deadline {
            pending.slow_at = Some(slow_at);
            self.wakes.insert((slow_at, request, Due::SlowRead));
        }
    }

    /// Asks one further node or, during a blocking repair, one for each node that has not acknowledged it.
    pub(super) fn speculate(&mut self, turn: &mut Turn<'_>, request: RequestId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        pending.slow_at = None;
        if pending.has_result() {
            self.replace_silent(turn, request);
        } else if let Some(reserve) = &mut pending.reserve {
            reserve.speculate();
            self.ask_reserve(turn, request);
        }
    }

    /// Records how long a read has taken whose reply has just arrived.
    pub(super) fn time_reply(&mut self, turn: &Turn<'_>, request: RequestId, from: NodeId) {
        let Some(pending) = self.pending.get_mut(&request).map(Arc::make_mut) else { return };
        let Some(sent) = pending.reserve.as_mut().and_then(|reserve| reserve.stop_timing(from)) else {
            return;
        };
        let took = turn.now.mono.since(sent);
        self.latencies.record_peer(turn.now.mono, from, took);
        if !pending.has_result() {
            self.latencies.record_awaited(took);
        }
    }

    /// Records the reads of a get that are still unanswered at its timeout.
    pub(super) fn time_unanswered_reads(&mut self, turn: &Turn<'_>, request: RequestId) {
        let Some(reserve) = self.pending.get(&request).and_then(|pending| pending.reserve.as_ref()) else {
            return;
        };
        for (node, sent) in reserve.unanswered() {
            self.latencies.record_peer(turn.now.mono, *node, turn.now.mono.since(*sent));
        }
    }
}
