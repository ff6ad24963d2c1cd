//! When a get with a [reserve](crate::node::reserve) asks other nodes: as it begins, when one declines, and when half of its
//! remaining time has passed. Without a reserve, none of this has any effect.

use super::{Coordinator, Due};
use crate::id::{NodeId, RequestId};
use crate::node::Turn;
use crate::node::message::Message;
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
        let drawn = reserve.draw(turn.ring, &pending.need, &done);
        for candidate in &drawn {
            pending.slots.ask(turn, request, *candidate);
            turn.out.send(turn.me, candidate.node, Message::Read { request, key: pending.key.clone() });
        }
        if pending.half_time.is_none() && reserve.is_waiting() && !reserve.is_empty() {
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
        if pending.reserve.as_mut().is_some_and(|reserve| reserve.give_up_on(from)) {
            self.ask_reserve(turn, request);
        }
    }
}
