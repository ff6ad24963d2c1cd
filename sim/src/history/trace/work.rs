//! The work of nodes that have a capacity: what they did, what waited, and what they shed.

use super::{Op, Trace, What};
use crate::model::capacity::{Capacity, CapacityInForce};
use crate::model::setup::Setup;
use crate::support::growing::Slice;
use ringside_core::{NodeId, Span};

/// What became of a unit of work in an event. An event has at most one such record, and none while there is no capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorkRecord {
    /// The position just after the event.
    pub position: u64,
    /// The node that was to do the work.
    pub node: NodeId,
    /// What the node did with it.
    pub fact: WorkFact,
    /// How many units its queue held afterwards.
    pub queued: u32,
    /// Whether the node was *overloaded*: it shed this unit, or its queue had not emptied for the time [`Self::BACKLOG`].
    pub is_overloaded: bool,
}

impl WorkRecord {
    /// A node whose queue has not emptied for this long is overloaded.
    pub const BACKLOG: Span = Span::from_secs(1);
}

/// What a node did with a unit of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkFact {
    /// It did the work.
    Done {
        /// How long the work had been in the node's queue.
        waited: Span,
        /// How long the node is busy with it, in nanoseconds.
        nanos: u32,
    },
    /// It put the work into its queue.
    Queued,
    /// It refused the work, since its queue was full.
    Shed,
}

/// The time that a request or one of its messages spent in a node's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// The node.
    pub node: NodeId,
    /// How long it waited.
    pub span: Span,
}

impl Trace {
    /// The records of the events that lead from one position to another.
    #[must_use]
    pub fn work_between(&self, from: u64, to: u64) -> Slice<'_, WorkRecord> {
        let all = self.work.all();
        let index = |position| all.partition_point(|record| record.position <= position);
        all.range(index(from.min(to))..index(to))
    }

    /// The capacity in force at a position.
    #[must_use]
    pub fn capacity_at(&self, setup: &Setup, position: u64) -> Capacity {
        self.capacity_in_force(setup, position).at(self.time_of(position))
    }

    /// The capacity as the actions up to a position have left it.
    #[must_use]
    pub fn capacity_in_force(&self, setup: &Setup, position: u64) -> CapacityInForce {
        let mut capacity = CapacityInForce::new(setup.capacity);
        for (_, event) in self.acts().take_while(|(at, _)| *at <= position) {
            event.act().into_iter().for_each(|act| capacity.apply(event.at, act));
        }
        capacity
    }

    /// The capacities in force from one position to another, in order and without consecutive duplicates; never empty.
    #[must_use]
    pub fn capacities(&self, setup: &Setup, from: u64, to: u64) -> Vec<Capacity> {
        let mut capacity = self.capacity_in_force(setup, from);
        let mut all = vec![capacity.at(self.time_of(from))];
        for (_, event) in self.acts().filter(|(at, _)| from < *at && *at <= to) {
            all.push(capacity.at(event.at));
            event.act().into_iter().for_each(|act| capacity.apply(event.at, act));
            all.push(capacity.at(event.at));
        }
        all.push(capacity.at(self.time_of(to.max(from))));
        all.dedup();
        all
    }

    /// How long the work of the event that leads to a position had been in a queue; `None` if it had not.
    #[must_use]
    pub fn wait_before(&self, position: u64) -> Option<Wait> {
        let record = self.work_between(position.checked_sub(1)?, position).iter().next()?;
        let WorkFact::Done { waited, .. } = record.fact else { return None };
        (waited > Span::ZERO).then_some(Wait { node: record.node, span: waited })
    }

    /// The waits that a successful request's latency includes: at the node that its client asked, at the one that it was
    /// forwarded to, and at the one whose response completed it.
    #[must_use]
    pub fn waits(&self, op: &Op) -> Vec<Wait> {
        let Some(end) = &op.end else { return Vec::new() };
        let began = op.coordinator.map(|(_, position)| position);
        let first_sent = op.sent.first().map(|id| self.message(*id).sent_at);
        let taken = first_sent.into_iter().chain(began).min().unwrap_or(end.position);
        let last_served = self.event(end.position).and_then(|event| {
            let What::Delivered(response) = event.what else { return None };
            Some(self.message(response).sent_at)
        });
        let mut positions: Vec<u64> = [Some(taken), began, last_served].into_iter().flatten().collect();
        positions.sort_unstable();
        positions.dedup();
        positions.into_iter().filter_map(|position| self.wait_before(position)).collect()
    }
}
