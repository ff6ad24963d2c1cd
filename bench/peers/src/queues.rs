//! The event queue with a constant number of pending events: the first is taken, and one is added at a random later time.

use crate::gossip::next;
use crate::table::{Row, Unit, each, number};
use ours::{Due, Queue, Rank};
use ringside_core::Time;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

// The queue is private to the simulator, so its file is compiled here once more.
#[allow(dead_code, reason = "only adding and taking are measured")]
#[path = "../../../sim/src/world/queue.rs"]
mod ours;

/// A message on its way, and when it was sent.
type Packet = (ringside_core::Envelope, Time);

mod host {
    /// The largest thing that waits at a paused node.
    pub(super) type Waiting = ringside_core::Envelope;
}

/// An event is due within this many µs.
const AHEAD: u64 = 16_384;
const CALLS: usize = 200_000;

/// Events by time, then in the order of adding.
trait Events: Default {
    fn add(&mut self, at: u64, event: u32);
    fn take(&mut self) -> Option<(u64, u32)>;
}

impl Events for Queue {
    fn add(&mut self, at: u64, event: u32) {
        self.insert(Time::from_micros(at), Rank::Step, event.into(), Due::Step(event));
    }

    fn take(&mut self) -> Option<(u64, u32)> {
        let (at, Due::Step(event)) = (self.first_at()?, self.pop()?) else { return None };
        Some((at.as_micros(), event))
    }
}

type Heap = BinaryHeap<Reverse<(u64, u32)>>;

impl Events for Heap {
    fn add(&mut self, at: u64, event: u32) {
        self.push(Reverse((at, event)));
    }

    fn take(&mut self) -> Option<(u64, u32)> {
        self.pop().map(|Reverse(first)| first)
    }
}

/// The baseline: a timing wheel with a list for each µs.
struct Wheel {
    now: u64,
    lists: Vec<VecDeque<u32>>,
}

impl Default for Wheel {
    fn default() -> Self {
        Self { now: 0, lists: vec![VecDeque::new(); AHEAD as usize] }
    }
}

impl Events for Wheel {
    fn add(&mut self, at: u64, event: u32) {
        self.lists[(at % AHEAD) as usize].push_back(event);
    }

    fn take(&mut self) -> Option<(u64, u32)> {
        let first = |at| Some((at, self.lists[(at % AHEAD) as usize].pop_front()?));
        (self.now..self.now + AHEAD).find_map(first).inspect(|(at, _)| self.now = *at)
    }
}

/// The seconds of one exchange, and a hash of the order in which the events came.
fn exchange<Q: Events>(pending: u32) -> (f64, u64) {
    let (mut queue, mut random, mut last, mut order) = (Q::default(), 1, pending, 0_u64);
    (0..pending).for_each(|event| queue.add(next(&mut random) % AHEAD, event));
    let took = each(CALLS, |_| {
        let (now, event) = queue.take().expect("one is added for each that is taken");
        order = order.wrapping_mul(31).wrapping_add(event.into());
        last += 1;
        queue.add(now + next(&mut random) % AHEAD, last);
    });
    (took, order)
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    for pending in [1_000, 10_000, 100_000] {
        let (ours, heap, wheel) =
            (exchange::<Queue>(pending), exchange::<Heap>(pending), exchange::<Wheel>(pending));
        assert!(ours.1 == heap.1 && ours.1 == wheel.1, "all three keep the same order");
        rows.push(Row {
            what: format!("next event of {} pending", number(pending.into())),
            unit: Unit::Seconds,
            ours: ours.0,
            peer: Some(("BinaryHeap, no payload", heap.0)),
            baseline: Some(wheel.0),
        });
    }
}
