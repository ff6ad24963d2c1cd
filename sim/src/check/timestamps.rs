//! The timestamps that order writes under last-write-wins, and the ways in which they can contradict the real order of the writes.

use super::history::{History, grouped};
use super::words::name;
use crate::history::staleness::Misorder;
use crate::history::trace::{Op, Trace};
use crate::model::act::Act;
use crate::support::clock::Clock;
use ringside_core::order::by_number;
use ringside_core::{Dot, Key, NodeId, Siblings, Time};
use std::collections::BTreeMap;

/// The wall clocks of the nodes that were given a skew or drift. Each node has a list of clock states, each with the position from
/// which it applies.
#[derive(Debug, Default)]
pub(crate) struct Clocks(BTreeMap<NodeId, Vec<(u64, Clock)>>);

impl Clocks {
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut clocks = Self::default();
        for (position, event) in trace.acts() {
            let Some(act @ (Act::Skew { node, .. } | Act::Drift { node, .. })) = event.act() else {
                continue;
            };
            let states = clocks.0.entry(*node).or_default();
            let mut clock = states.last().map(|(_, clock)| *clock).unwrap_or_default();
            if let Act::Skew { by, .. } = act {
                clock.skew(event.at, *by);
            } else if let Act::Drift { millionths, .. } = act {
                clock.drift(event.at, *millionths);
            }
            states.push((position, clock));
        }
        clocks
    }

    /// The time that a node's wall clock showed during the last event before `position`.
    pub(crate) fn shows(&self, trace: &Trace, node: NodeId, position: u64) -> Time {
        self.before(node, position).shows(trace.time_of(position))
    }

    /// By how many µs the clock that stamped a write was ahead; negative if it was behind. `None` if the write has no dot.
    pub(crate) fn skew(&self, trace: &Trace, write: &Op) -> Option<i64> {
        write.dot.map(|(dot, position)| self.before(dot.actor.node, position).ahead(trace.time_of(position)))
    }

    fn before(&self, node: NodeId, position: u64) -> Clock {
        let states = self.0.get(&node).map_or(&[][..], Vec::as_slice);
        let before = &states[..states.partition_point(|(since, _)| *since < position)];
        before.last().map(|(_, clock)| *clock).unwrap_or_default()
    }

    /// The timestamp and dot of a write, or `None` if it has no dot. Of two writes, the one with the higher pair wins, as in
    /// `core/src/version/last_write_wins.rs`.
    pub(crate) fn rank(&self, trace: &Trace, write: &Op) -> Option<(Time, Dot)> {
        write.dot.map(|(dot, position)| (self.shows(trace, dot.actor.node, position), dot))
    }
}

impl Misorder {
    /// Why `winner` won over `loser`. `None` unless versioning is last-write-wins, and `winner` outranks `loser` without
    /// superseding it.
    pub(super) fn of(history: &History<'_>, loser: &Op, winner: &Op) -> Option<Self> {
        let rank = |write| history.clocks.rank(history.trace, write).filter(|_| history.is_last_write_wins());
        if rank(winner)? <= rank(loser)? || history.supersedes(winner, loser) {
            return None;
        }
        let lost = Stamped::of(history, loser)?;
        let won = Stamped::of(history, winner)?;
        let with_right_clocks = |write: &Stamped<'_>| (write.time, write.dot);
        let is_tie = won.timestamp == lost.timestamp;
        if with_right_clocks(&won) < with_right_clocks(&lost) || (won.time == lost.time && !is_tie) {
            let blamed = if won.clock_error() > -lost.clock_error() { winner } else { loser };
            return Some(Self::WrongClock(blamed.request));
        }
        if is_tie {
            return Some(Self::Tie);
        }
        if won.is_late() {
            return Some(Self::LateWrite);
        }
        winner.end_by(loser.start_at.saturating_sub(1)).is_none().then_some(Self::Concurrent)
    }

    pub(super) fn clause(self, history: &History<'_>, loser: &Op, winner: &Op) -> String {
        match self {
            Self::WrongClock(write) => {
                from_wrong_clock(history, if write == loser.request { loser } else { winner })
            }
            Self::LateWrite => after_timeout(history, winner),
            Self::Tie => same_timestamp(loser, winner),
            Self::Concurrent => format!(
                "the last write wins, and {} was concurrent with {} and got the later timestamp",
                name(winner),
                name(loser)
            ),
        }
    }
}

/// Why one of the versions in `kept` won over `loser` under last-write-wins, as a clause for the report.
pub(super) fn lost_to<'a>(history: &History<'a>, loser: &Op, kept: &Siblings) -> Option<String> {
    let mut winners = kept.versions().iter().filter_map(|version| history.writer(version));
    winners.find_map(|winner| Some(Misorder::of(history, loser, winner)?.clause(history, loser, winner)))
}

/// A write that has got its timestamp.
struct Stamped<'a> {
    op: &'a Op,
    dot: Dot,
    position: u64,
    /// The true simulated time at which the write got its timestamp.
    time: Time,
    timestamp: Time,
}

impl<'a> Stamped<'a> {
    fn of(history: &History<'_>, op: &'a Op) -> Option<Self> {
        let ((dot, position), (timestamp, _)) = op.dot.zip(history.clocks.rank(history.trace, op))?;
        Some(Self { op, dot, position, time: history.trace.time_of(position), timestamp })
    }

    /// How far the coordinator's clock was ahead of the true time when it stamped the write, in µs.
    fn clock_error(&self) -> i128 {
        i128::from(self.timestamp.as_micros()) - i128::from(self.time.as_micros())
    }

    /// Whether the write got its timestamp only after its request had ended, that is, timed out.
    fn is_late(&self) -> bool {
        !self.op.is_preloaded() && self.op.end_by(self.position - 1).is_some()
    }
}

/// Selects the writes that may explain a violation: those stamped up to `position`, on `key` or, if that is `None`, on any key.
#[derive(Clone, Copy)]
pub(super) struct WriteFilter<'a> {
    pub(super) key: Option<&'a Key>,
    pub(super) position: u64,
}

/// A cause, up to `position`, that can make a later write of `key` lose to an earlier one: a wrong clock, a write stamped after
/// its timeout, or equal timestamps. The result is a clause for the report.
pub(super) fn disorder(history: &History<'_>, key: &Key, position: u64) -> Option<String> {
    let filter = WriteFilter { key: Some(key), position };
    wrong_clock(history, filter).or_else(|| late_write(history, filter)).or_else(|| tie(history, filter))
}

pub(super) fn wrong_clock(history: &History<'_>, filter: WriteFilter<'_>) -> Option<String> {
    let write = stamped(history, filter).into_iter().find(|write| write.clock_error() != 0)?;
    Some(from_wrong_clock(history, write.op))
}

pub(super) fn late_write(history: &History<'_>, filter: WriteFilter<'_>) -> Option<String> {
    Some(after_timeout(history, stamped(history, filter).into_iter().find(Stamped::is_late)?.op))
}

pub(super) fn tie(history: &History<'_>, filter: WriteFilter<'_>) -> Option<String> {
    let by_key = grouped(stamped(history, filter).into_iter(), |write| &write.op.key);
    // Equal timestamps matter only between different nodes, since one node orders its own writes by its counter.
    let mut pairs = by_key.values().flat_map(|writes| writes.windows(2));
    let tie = pairs
        .find(|pair| pair[0].time == pair[1].time && pair[0].dot.actor.node != pair[1].dot.actor.node)?;
    Some(same_timestamp(tie[0].op, tie[1].op))
}

fn from_wrong_clock(history: &History<'_>, write: &Op) -> String {
    let node = history.setup.name(write.dot.map_or(write.via, |(dot, _)| dot.actor.node));
    format!("the last write wins, and {} got its timestamp from the wrong clock of {node}", name(write))
}

fn after_timeout(history: &History<'_>, write: &Op) -> String {
    let at = write.dot.map_or(write.start, |(_, position)| history.trace.time_of(position));
    format!("the last write wins, and {} got its timestamp at {at}, after it had timed out", write.id)
}

fn same_timestamp(one: &Op, other: &Op) -> String {
    let (first, second) = if one.request < other.request { (one, other) } else { (other, one) };
    format!("the last write wins, and {} and {} have the same timestamp", name(first), name(second))
}

/// The writes that `filter` selects and that have a timestamp, in the order in which they got it.
fn stamped<'a>(history: &History<'a>, filter: WriteFilter<'_>) -> Vec<Stamped<'a>> {
    let writes = history.writes().filter(|op| filter.key.is_none_or(|key| op.key == *key));
    let mut stamped: Vec<Stamped<'a>> = writes.filter_map(|op| Stamped::of(history, op)).collect();
    stamped.retain(|write| write.position <= filter.position);
    by_number(&mut stamped, |write| write.position);
    stamped
}
