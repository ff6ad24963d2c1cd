//! The event queue: future events in the order in which they happen.
//!
//! The heap holds small entries, so that moving them is cheap. The events are stored beside it and never move.

use super::Packet;
use super::host::Waiting;
use crate::history::trace::Loss;
use crate::model::references::MessageId;
use ringside_core::{NodeId, Time};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A future event.
#[derive(Clone, Debug)]
pub(super) enum Due {
    Step(u32),
    /// The next request of the workload with this index among the workloads of the [`super::World`].
    Load(u32),
    Arrival(MessageId, Packet, Option<Loss>),
    /// A message or request that waited while a node was paused, or a request that has just reached a busy node.
    Waited(NodeId, Waiting),
    /// This node becomes free for the first unit in its queue of work.
    Turn(NodeId),
    /// The second pass of this node's repair.
    SecondPass(NodeId),
}

/// The order of events at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A manually delivered message, the second pass of a repair, or a request at a busy node. These come first.
    Manual,
    Step,
    Load,
    Message,
}

/// The future events, ordered by time, rank and sequence number.
#[derive(Clone, Debug, Default)]
pub(super) struct Queue {
    /// The heap of events by time, rank and sequence number. The last field is the event's index in `dues`.
    order: BinaryHeap<Reverse<(Time, Rank, u64, u32)>>,
    dues: Vec<Option<Due>>,
    /// The empty places in `dues`.
    free: Vec<u32>,
    /// The number of entries that are not messages in flight.
    others: usize,
}

impl Due {
    const fn is_arrival(&self) -> bool {
        matches!(self, Self::Arrival(..))
    }
}

impl Queue {
    pub(super) fn insert(&mut self, at: Time, rank: Rank, number: u64, due: Due) {
        self.others += usize::from(!due.is_arrival());
        let place = self.free.pop().unwrap_or_else(|| {
            self.dues.push(None);
            u32::try_from(self.dues.len() - 1).expect("messages are numbered by 32 bits")
        });
        self.dues[place as usize] = Some(due);
        self.order.push(Reverse((at, rank, number, place)));
    }

    /// The time of the next event.
    pub(super) fn first_at(&self) -> Option<Time> {
        self.order.peek().map(|Reverse((at, ..))| *at)
    }

    /// Removes and returns the next event.
    pub(super) fn pop(&mut self) -> Option<Due> {
        let Reverse((.., place)) = self.order.pop()?;
        self.take(place)
    }

    /// Removes and returns all entries that match, in order.
    pub(super) fn take_out(&mut self, meant: impl Fn(&Due) -> bool) -> Vec<Due> {
        let is_meant = |Reverse((.., place)): &Reverse<(_, _, _, u32)>| {
            self.dues[*place as usize].as_ref().is_some_and(&meant)
        };
        let (mut out, stay): (Vec<_>, Vec<_>) = self.order.drain().partition(is_meant);
        self.order = stay.into();
        out.sort_unstable_by_key(|Reverse(entry)| *entry);
        out.into_iter().filter_map(|Reverse((.., place))| self.take(place)).collect()
    }

    /// All queued events, in no particular order.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Due> {
        self.dues.iter().flatten()
    }

    pub(super) fn len(&self) -> usize {
        self.order.len()
    }

    /// Whether the queue holds anything other than messages in flight.
    pub(super) const fn has_others(&self) -> bool {
        self.others > 0
    }

    fn take(&mut self, place: u32) -> Option<Due> {
        let due = self.dues[place as usize].take()?;
        self.others -= usize::from(!due.is_arrival());
        self.free.push(place);
        Some(due)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_comes_first_then_rank_then_number() {
        let mut queue = Queue::default();
        let at = Time::from_micros;
        let all = [
            (2, Rank::Manual, 0),
            (1, Rank::Load, 0),
            (1, Rank::Step, 7),
            (1, Rank::Step, 3),
            (2, Rank::Step, 0),
        ];
        for (number, (time, rank, order)) in (0..).zip(all) {
            queue.insert(at(time), rank, order, Due::Step(number));
        }
        let step = |due: &Due| if let Due::Step(number) = due { *number } else { u32::MAX };
        assert_eq!(queue.take_out(|due| step(due) % 2 == 0).iter().map(step).collect::<Vec<_>>(), [2, 0, 4]);
        queue.insert(at(0), Rank::Message, 0, Due::Load(9));
        assert_eq!((queue.first_at(), queue.len()), (Some(at(0)), 3));
        let mut left = std::iter::from_fn(|| queue.pop());
        assert!(matches!(left.next(), Some(Due::Load(9))));
        assert_eq!(left.map(|due| step(&due)).collect::<Vec<_>>(), [3, 1]);
        assert!(!queue.has_others() && queue.len() == 0);
    }
}
