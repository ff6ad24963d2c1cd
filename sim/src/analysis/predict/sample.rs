//! Draws the random delays of one trial (a write, and a read some time after it), and computes the trial's timings.

use super::{Coordinator, Model, NEVER};
use crate::support::delay::Delay;
use crate::support::rng::Rng;

/// The timings that one trial contributes to a prediction, in µs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sample {
    /// How long after the write was acknowledged a read must begin to be fresh.
    pub(super) wait: u64,
    /// How long the read took.
    pub(super) read: u64,
    /// How long the write took until it was acknowledged.
    pub(super) commit: u64,
}

/// The most replicas of a model.
const MOST: usize = Model::MAX_N as usize;

/// Numbers with the replica that each belongs to, in ascending order. Equal numbers keep the order in which they came.
struct Sorted {
    items: [(u64, usize); MOST],
    count: usize,
}

/// The delays drawn for one trial. It does not depend on R and W, so it serves all of them.
pub(super) struct Drawn {
    /// When each replica has the write, counted from its beginning.
    arrivals: [u64; MOST],
    /// When the acknowledgements come.
    acks: Sorted,
    /// When each replica is asked, counted from the beginning of the read.
    asked: [u64; MOST],
    /// When the replies come.
    replies: Sorted,
    /// Write delays are capped at this value, so the real arrival time of a write that takes this long is unknown.
    cut: u64,
}

impl Model {
    /// Draws the delays of one trial, and computes its timings for the model's R and W.
    pub(super) fn sample(&self, rng: &mut Rng) -> Sample {
        let drawn = self.draw(rng);
        let commit = drawn.commit(self.w);
        Sample { wait: drawn.wait(self.r, commit), read: drawn.read(self.r), commit }
    }

    /// Draws one trial. All coordinators and presets take the same number of random draws, so that models with the same seed
    /// differ only by their parameters.
    pub(super) fn draw(&self, rng: &mut Rng) -> Drawn {
        let (near_write, near_read) = (self.replica(rng), self.replica(rng));
        let (mut acks, mut arrivals) = (Sorted::new(), [0; MOST]);
        for (replica, arrival) in arrivals.iter_mut().enumerate().take(self.n as usize) {
            let legs = [(self.latency.write, true), (self.latency.ack, false)];
            let [write, ack] = self.legs(replica == near_write, legs, rng);
            *arrival = write;
            acks.insert(write + ack, replica);
        }
        let (mut replies, mut asked) = (Sorted::new(), [0; MOST]);
        for (replica, asked) in asked.iter_mut().enumerate().take(self.n as usize) {
            let legs = [(self.latency.read, false), (self.latency.reply, false)];
            let [read, reply] = self.legs(replica == near_read, legs, rng);
            *asked = read;
            // A coordinator that is a replica asks itself first.
            let own = self.coordinator == Coordinator::Replica && replica == near_read;
            if own {
                replies.insert_first(replica);
            } else {
                replies.insert(read + reply, replica);
            }
        }
        let cut = if self.latency.write.has_tail() { Delay::LONGEST.as_micros() } else { u64::MAX };
        Drawn { arrivals, acks, asked, replies, cut }
    }

    fn replica(&self, rng: &mut Rng) -> usize {
        usize::try_from(rng.below(u64::from(self.n))).unwrap_or(0)
    }

    /// Draws the way to one replica and the way back. `near`: the replica is the coordinator itself or, if that is outside, in
    /// the same datacenter.
    fn legs(&self, near: bool, legs: [(Delay, bool); 2], rng: &mut Rng) -> [u64; 2] {
        let far = if near { 0 } else { self.latency.far.as_micros() };
        let drawn = legs.map(|(delay, write)| delay.sample(write, rng).as_micros() + far);
        if near && self.coordinator == Coordinator::Replica { [0, 0] } else { drawn }
    }
}

impl Drawn {
    /// How long the write takes that waits for `w` acknowledgements, 1 to N.
    pub(super) const fn commit(&self, w: u32) -> u64 {
        self.acks.items[w as usize - 1].0
    }

    /// How long the read takes that waits for `r` replies, 1 to N.
    pub(super) const fn read(&self, r: u32) -> u64 {
        self.replies.items[r as usize - 1].0
    }

    /// How many stale replies arrive before the first fresh one, if the read begins as the write is acknowledged, at `commit`. A
    /// read whose R is at most this number misses the write.
    pub(super) fn stale_replies(&self, commit: u64) -> usize {
        let replies = self.replies.items[..self.replies.count].iter();
        replies.take_while(|(_, replica)| self.wait_for(*replica, commit) > 0).count()
    }

    /// How long after the acknowledgement a read of `r` replies must begin to be fresh.
    fn wait(&self, r: u32, commit: u64) -> u64 {
        let first = self.replies.items[..r as usize].iter();
        first.map(|(_, replica)| self.wait_for(*replica, commit)).min().unwrap_or(NEVER)
    }

    /// How long a read must wait for a replica to have the write when asked.
    fn wait_for(&self, replica: usize, commit: u64) -> u64 {
        let arrival = self.arrivals[replica];
        match arrival.saturating_sub(commit + self.asked[replica]) {
            0 => 0,
            _ if arrival >= self.cut => NEVER,
            wait => wait,
        }
    }
}

impl Sorted {
    const fn new() -> Self {
        Self { items: [(0, 0); MOST], count: 0 }
    }

    fn insert(&mut self, number: u64, of: usize) {
        let at = self.items[..self.count].iter().take_while(|item| item.0 <= number).count();
        self.insert_at(at, (number, of));
    }

    /// Inserts a replica before all others, with the time 0.
    fn insert_first(&mut self, of: usize) {
        self.insert_at(0, (0, of));
    }

    fn insert_at(&mut self, at: usize, item: (u64, usize)) {
        self.items.copy_within(at..self.count, at + 1);
        self.items[at] = item;
        self.count += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_sorted_and_equal_ones_keep_their_order() {
        let mut sorted = Sorted::new();
        for (of, number) in [5, 3, 9, 3, 0, 9].into_iter().enumerate() {
            sorted.insert(number, of);
        }
        sorted.insert_first(6);
        assert_eq!(sorted.items[..7], [(0, 6), (0, 4), (3, 1), (3, 3), (5, 0), (9, 2), (9, 5)]);
    }
}
