//! The work of nodes that have a capacity. A free node does a unit at once, and is then busy for a while. Further work waits in
//! its queue, or is shed if that is full.

use super::host::Waiting;
use super::{Draft, Due, Rank, World};
use crate::history::snapshot::{Work, replicas_under};
use crate::history::trace::{Failure, Loss, Trace, What, WorkFact, WorkRecord};
use crate::model::capacity::Capacity;
use crate::model::references::OpOutcome;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::node::transfer::Transfer;
use ringside_core::{Key, Message, NodeId, RequestId, Span, Time};
use std::collections::VecDeque;
use std::sync::Arc;

const NANOS_PER_MICRO: u64 = 1_000;

/// The work that waits for a node. A crash loses it.
#[derive(Clone, Debug, Default)]
pub(super) struct WorkQueue {
    /// Each unit, with the time at which it joined the queue.
    units: VecDeque<(Waiting, Time)>,
    /// When the node is done with its current unit, in nanoseconds. Whole microseconds would distort a high capacity.
    free_at: u64,
    /// Since when the queue has not been empty; `None` while it is.
    queued_since: Option<Time>,
}

impl WorkQueue {
    pub(super) fn iter(&self) -> impl Iterator<Item = &Waiting> {
        self.units.iter().map(|(unit, _)| unit)
    }

    pub(super) fn len(&self) -> usize {
        self.units.len()
    }

    pub(super) fn snapshot(&self) -> Vec<Work> {
        let work = |unit: &Waiting| match unit {
            Waiting::Message(id, _) => Work::Message(*id),
            Waiting::Asked(request, _) => Work::Request(request.id),
        };
        self.iter().map(work).collect()
    }

    /// Empties the queue, and returns its units in order.
    pub(super) fn clear(&mut self) -> impl Iterator<Item = Waiting> + use<> {
        std::mem::take(self).units.into_iter().map(|(unit, _)| unit)
    }

    /// The first moment at which the node is free.
    const fn next_turn(&self) -> Time {
        Time::from_micros(self.free_at.div_ceil(NANOS_PER_MICRO))
    }
}

impl World {
    pub(super) fn capacity(&self) -> Capacity {
        self.capacity.at(self.now)
    }

    /// Whether handling a message takes a unit of its receiver's capacity.
    pub(super) fn is_work(&self, message: &Message) -> bool {
        self.capacity() != Capacity::Unlimited
            && match message {
                Message::Write { .. }
                | Message::Forward { .. }
                | Message::Repair { .. }
                | Message::Hint { .. }
                | Message::Transfer(Transfer::Batch { .. } | Transfer::Owed { .. }) => true,
                // The read of a put is a probe, which only asks whether its receiver is up.
                Message::Read { request, .. } => !self.clients.is_write(*request),
                Message::Merkle { comparison, .. } => {
                    matches!(comparison, Comparison::Versions { versions, .. } if !versions.is_empty())
                }
                Message::Transfer(Transfer::Ask { .. })
                | Message::WriteAck { .. }
                | Message::ReadReply { .. }
                | Message::RepairAck { .. }
                | Message::HintAck { .. }
                | Message::TransferAck { .. }
                | Message::NotServed { .. }
                | Message::Gossip(_)
                | Message::Collect { .. }
                | Message::CollectAck { .. } => false,
            }
    }

    /// Whether a client's request for a key takes a unit of a node's capacity. It does at a replica, which reads or writes its copy.
    pub(super) fn is_work_at(&self, id: NodeId, key: &Key) -> bool {
        self.capacity() != Capacity::Unlimited
            && self.direct.is_none()
            && self
                .node(id)
                .map(|node| node.membership().plan())
                .is_some_and(|plan| plan.ring().owns(id, key, replicas_under(&self.config, plan)))
    }

    /// Whether work that reaches a node now has to wait.
    pub(super) fn is_busy(&self, id: NodeId) -> bool {
        let queue = &self.hosts[id.index()].work;
        !queue.units.is_empty() || self.now < queue.next_turn()
    }

    /// Makes a free node busy with a unit that has not waited.
    pub(super) fn begin_work(&mut self, id: NodeId, log: Option<&mut Trace>) {
        let nanos = self.capacity().nanos_per_unit();
        self.queue_of(id).free_at = nanos_of(self.now).saturating_add(nanos.into());
        self.record_work(id, WorkFact::Done { waited: Span::ZERO, nanos }, log);
    }

    /// Puts a unit into the queue of a busy node, or sheds it, in an event of its own.
    pub(super) fn queue_or_shed(&mut self, id: NodeId, unit: Waiting, log: Option<&mut Trace>) {
        let now = self.now;
        if self.hosts[id.index()].work.len() >= self.capacity().queue_length(self.config.timeout) {
            return self.shed(id, &unit, log);
        }
        let what = match &unit {
            Waiting::Message(message, _) => What::Queued(*message),
            Waiting::Asked(request, _) => What::RequestQueued(id, request.id),
        };
        let queue = self.queue_of(id);
        queue.units.push_back((unit, now));
        if queue.len() == 1 {
            queue.queued_since = Some(now);
            self.schedule_turn(id);
        }
        let mut draft = Draft::new(now, what, log);
        self.record_work(id, WorkFact::Queued, draft.log.as_deref_mut());
        self.finish(draft);
    }

    /// A node has become free, and takes the first unit of its queue. Discarding an expired one takes no time.
    pub(super) fn take_turn(&mut self, id: NodeId, mut log: Option<&mut Trace>) {
        let now = self.now;
        let queue = self.queue_of(id);
        let (unit, since) = queue.units.pop_front().expect("only a queue with work has a turn");
        queue.queued_since.take_if(|_| queue.units.is_empty());
        if self.capacity() != Capacity::Unlimited && !self.has_unit_expired(&unit) {
            let nanos = self.capacity().nanos_per_unit();
            let queue = self.queue_of(id);
            // After a pause, the node has been free for a while, and cannot make up for that time.
            let begins = if queue.next_turn() < now { nanos_of(now) } else { queue.free_at };
            queue.free_at = begins.saturating_add(nanos.into());
            self.record_work(id, WorkFact::Done { waited: now.since(since), nanos }, log.as_deref_mut());
        }
        self.schedule_turn(id);
        self.process(id, unit, log);
    }

    /// Schedules the moment at which a running node takes the first unit of its queue, if it has one.
    pub(super) fn schedule_turn(&mut self, id: NodeId) {
        let queue = &self.hosts[id.index()].work;
        if !queue.units.is_empty() {
            let at = queue.next_turn().max(self.now);
            self.sequence += 1;
            self.queue.insert(at, Rank::Message, self.sequence, Due::Turn(id));
        }
    }

    /// Keeps a node that is paused or has crashed from taking work.
    pub(super) fn cancel_turn(&mut self, id: NodeId) {
        if self.hosts[id.index()].work.len() > 0 {
            self.queue.take_out(|due| matches!(due, Due::Turn(node) if *node == id));
        }
    }

    fn shed(&mut self, id: NodeId, unit: &Waiting, log: Option<&mut Trace>) {
        let what = match unit {
            Waiting::Message(message, _) => What::Lost(*message, Loss::Shed),
            Waiting::Asked(request, _) => What::RequestShed(id, request.id),
        };
        let mut draft = Draft::new(self.now, what, log);
        match unit {
            Waiting::Message(message, _) => draft.arrived(*message, self.position + 1, Some(Loss::Shed)),
            Waiting::Asked(request, _) => self.refuse(request.id, &mut draft),
        }
        self.record_work(id, WorkFact::Shed, draft.log.as_deref_mut());
        self.finish(draft);
    }

    /// Tells a client that its node is overloaded, unless it has given up.
    fn refuse(&mut self, request: RequestId, draft: &mut Draft<'_>) {
        let Some(waiting) = self.clients.stop(request) else { return };
        self.request_ended(request, &waiting.operation, OpOutcome::Failed);
        draft.end(request, OpOutcome::Failed, None, &[], Some(Failure::Overloaded), self.position + 1);
        self.ended(waiting.operation, draft);
    }

    fn record_work(&self, node: NodeId, fact: WorkFact, log: Option<&mut Trace>) {
        let Some(log) = log else { return };
        let queue = &self.hosts[node.index()].work;
        let queued = u32::try_from(queue.len()).unwrap_or(u32::MAX);
        let since = queue.queued_since;
        let is_backed_up = since.is_some_and(|since| self.now.since(since) >= WorkRecord::BACKLOG);
        let is_overloaded = is_backed_up || fact == WorkFact::Shed;
        log.worked(WorkRecord { position: self.position + 1, node, fact, queued, is_overloaded });
    }

    fn queue_of(&mut self, id: NodeId) -> &mut WorkQueue {
        &mut Arc::make_mut(&mut self.hosts[id.index()]).work
    }
}

const fn nanos_of(time: Time) -> u64 {
    time.as_micros().saturating_mul(NANOS_PER_MICRO)
}
