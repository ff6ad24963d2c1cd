//! Finds a live coordinator for a write with vector clocks, under [`Coordination::Any`](crate::Coordination::Any).
//!
//! A forward cannot be retried: if the first had arrived, the write would get two dots. So the node that was asked first sends
//! the replicas a *probe*, an ordinary read whose result it ignores, and forwards the write to the first that replies. After
//! half the timeout it turns to the fallbacks that would count. At the timeout the write fails, and is stored nowhere. If a
//! replica [declines](super::declines), the replicas of the new ring are probed.
//!
//! Invariant: a write leaves here once.

use super::coordinator::refuse;
use super::message::Message;
use super::note::Note;
use super::outbox::{Refusal, Request};
use super::{Turn, Wake};
use crate::id::{NodeId, RequestId};
use crate::time::Time;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The writes for which a node is looking for a coordinator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Probes {
    waiting: BTreeMap<RequestId, Waiting>,
    /// The next timer of each, earliest first.
    wakes: BTreeSet<(Time, RequestId)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    request: Request,
    /// The fallbacks that have not been tried yet.
    fallbacks: Vec<NodeId>,
    /// The number of acks that the write needs.
    need: u32,
    half_time: Time,
    deadline: Time,
}

/// The nodes that could coordinate a write.
pub(super) struct Candidates {
    /// Those to probe at once.
    pub(super) first: Vec<NodeId>,
    /// Those to try if none of the first replies. This node may be among them.
    pub(super) fallbacks: Vec<NodeId>,
}

impl Probes {
    pub(super) fn requests(&self) -> impl Iterator<Item = &Request> {
        self.waiting.values().map(|waiting| &waiting.request)
    }

    /// The write of this id, if it is waiting here.
    pub(super) fn request(&self, request: RequestId) -> Option<&Request> {
        self.waiting.get(&request).map(|waiting| &waiting.request)
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        let &(at, request) = self.wakes.first()?;
        let is_last = self.waiting.get(&request)?.fallbacks.is_empty();
        Some((at, if is_last { Wake::TimeLimit(request) } else { Wake::HalfTime(request) }))
    }

    pub(super) fn begin(&mut self, turn: &mut Turn<'_>, request: Request, candidates: Candidates, need: u32) {
        probe(turn, &request, &candidates.first);
        let deadline = turn.now.mono + turn.config.timeout;
        self.wait(Waiting {
            request,
            fallbacks: candidates.fallbacks,
            need,
            half_time: turn.half_time(),
            deadline,
        });
    }

    /// Probes the candidates of another ring. The write keeps its timeout.
    pub(super) fn probe_again(&mut self, turn: &mut Turn<'_>, request: RequestId, candidates: Candidates) {
        let Some(mut waiting) = self.take(request) else { return };
        probe(turn, &waiting.request, &candidates.first);
        // If half the timeout has passed, these are due at once.
        waiting.half_time = waiting.half_time.max(turn.now.mono);
        waiting.fallbacks = candidates.fallbacks;
        self.wait(waiting);
    }

    /// Sets the timer of a write that this node can now coordinate itself to the present, so that [`Self::on_woke`] returns it.
    pub(super) fn coordinate_next(&mut self, turn: &Turn<'_>, request: RequestId) {
        let Some(waiting) = self.take(request) else { return };
        self.wait(Waiting { fallbacks: Vec::from([turn.me]), half_time: turn.now.mono, ..waiting });
    }

    /// Forwards a write to a node that has replied. Returns false if no such write waits here.
    pub(super) fn on_reply(&mut self, turn: &mut Turn<'_>, from: NodeId, request: RequestId) -> bool {
        let Some(waiting) = self.take(request) else { return false };
        forward(turn, waiting.request, from);
        true
    }

    /// Handles expired timers. Stops at a write that this node is to coordinate itself, as a fallback, and returns it: one input
    /// makes at most one version, so that a host can observe the disk between any two.
    pub(super) fn on_woke(&mut self, turn: &mut Turn<'_>) -> Option<Request> {
        while let Some(&(at, request)) = self.wakes.first()
            && at <= turn.now.mono
        {
            self.wakes.pop_first();
            let Some(mut waiting) = self.waiting.remove(&request) else { continue };
            let fallbacks = core::mem::take(&mut waiting.fallbacks);
            if waiting.deadline <= turn.now.mono {
                refuse(turn, request, Refusal::TooFewNodes { have: 0, need: waiting.need });
            } else if fallbacks.contains(&turn.me) {
                return Some(waiting.request);
            } else {
                probe(turn, &waiting.request, &fallbacks);
                self.wait(waiting);
            }
        }
        None
    }

    fn take(&mut self, request: RequestId) -> Option<Waiting> {
        let waiting = self.waiting.remove(&request)?;
        self.wakes.remove(&(waiting.due(), request));
        Some(waiting)
    }

    fn wait(&mut self, waiting: Waiting) {
        self.wakes.insert((waiting.due(), waiting.request.id));
        self.waiting.insert(waiting.request.id, waiting);
    }
}

impl Waiting {
    const fn due(&self) -> Time {
        if self.fallbacks.is_empty() { self.deadline } else { self.half_time }
    }
}

/// Passes a request to the node that is to coordinate it.
pub(super) fn forward(turn: &mut Turn<'_>, request: Request, to: NodeId) {
    turn.out.note(Note::Forwards { request: request.id, to });
    turn.out.send(turn.me, to, Message::Forward { request });
}

fn probe(turn: &mut Turn<'_>, request: &Request, nodes: &[NodeId]) {
    for node in nodes {
        turn.out.send(turn.me, *node, Message::Read { request: request.id, key: request.key.clone() });
    }
}
