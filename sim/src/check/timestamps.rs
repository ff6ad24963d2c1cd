//! The timestamps that order writes under last-write-wins, and the ways in which they can contradict the real order of the writes.

use super::history::{History, grouped};
use super::words::name;
use crate::history::staleness::Misorder;
use crate::history::trace::{Op, Stamp};
use ringside_core::order::by_number;
use ringside_core::{Key, Siblings, Time};

impl Misorder {
    /// Why `winner` won over `loser`. `None` unless versioning is last-write-wins, and `winner` outranks `loser` without
    /// superseding it.
    pub(super) fn of(history: &History<'_>, loser: &Op, winner: &Op) -> Option<Self> {
        if !history.outranks(winner, loser) || history.supersedes(winner, loser) {
            return None;
        }
        let lost = Stamped::of(history, loser)?;
        let won = Stamped::of(history, winner)?;
        let is_tie = won.stamp.timestamp == lost.stamp.timestamp;
        if won.with_right_clock() < lost.with_right_clock()
            || (won.with_right_clock() == lost.with_right_clock() && !is_tie)
        {
            let blamed = if won.stamp.skew > lost.stamp.skew.saturating_neg() { winner } else { loser };
            return Some(Self::WrongClock(blamed.request));
        }
        if is_tie || won.collides_with(&lost) {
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
    stamp: Stamp,
    /// The true simulated time at which the write got its timestamp.
    time: Time,
}

impl<'a> Stamped<'a> {
    fn of(history: &History<'_>, op: &'a Op) -> Option<Self> {
        let stamp = **op.stamp.as_ref()?;
        Some(Self { op, stamp, time: history.trace.time_of(stamp.position) })
    }

    /// The timestamp that a right clock would have given, in µs. That is the true time, or a few µs more if a client has kept the
    /// timestamps of simultaneous writes apart.
    const fn with_right_clock(&self) -> i64 {
        self.stamp.timestamp.0.saturating_sub(self.stamp.skew)
    }

    /// Whether even right clocks could not order this write before `later`, which another node has stamped.
    fn collides_with(&self, later: &Self) -> bool {
        self.stamp.node != later.stamp.node
            && self.time <= later.time
            && later.time.as_signed_micros() <= self.with_right_clock()
    }

    /// Whether the write got its timestamp only after its request had ended, that is, timed out.
    fn is_late(&self) -> bool {
        !self.op.is_preloaded() && self.op.end_by(self.stamp.position - 1).is_some()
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
    let write = stamped(history, filter).into_iter().find(|write| write.stamp.skew != 0)?;
    Some(from_wrong_clock(history, write.op))
}

pub(super) fn late_write(history: &History<'_>, filter: WriteFilter<'_>) -> Option<String> {
    Some(after_timeout(history, stamped(history, filter).into_iter().find(Stamped::is_late)?.op))
}

pub(super) fn tie(history: &History<'_>, filter: WriteFilter<'_>) -> Option<String> {
    let by_key = grouped(stamped(history, filter).into_iter(), |write| &write.op.key);
    // Equal timestamps matter only between different nodes, since one node orders its own writes by its counter.
    let mut pairs = by_key.values().flat_map(|writes| writes.windows(2));
    let tie = pairs.find(|pair| pair[0].collides_with(&pair[1]))?;
    Some(same_timestamp(tie[0].op, tie[1].op))
}

fn from_wrong_clock(history: &History<'_>, write: &Op) -> String {
    let node = history.setup.name(write.stamp.as_ref().map_or(write.via, |stamp| stamp.node));
    format!("the last write wins, and {} got its timestamp from the wrong clock of {node}", name(write))
}

fn after_timeout(history: &History<'_>, write: &Op) -> String {
    let at = write.dot.map_or(write.start, |(_, position)| history.trace.time_of(position));
    format!("the last write wins, and {} got its timestamp at {at}, after it had timed out", write.id)
}

fn same_timestamp(one: &Op, other: &Op) -> String {
    let (first, second) = if one.request < other.request { (one, other) } else { (other, one) };
    let were_kept_apart = |write: &Op| write.stamp.as_ref().is_some_and(|stamp| stamp.skew == 0);
    let timestamp = |write: &Op| write.stamp.as_ref().map(|stamp| stamp.timestamp);
    let differ = timestamp(first) != timestamp(second);
    let how = if differ && were_kept_apart(first) && were_kept_apart(second) {
        "were sent within microseconds of each other"
    } else {
        "have the same timestamp"
    };
    format!("the last write wins, and {} and {} {how}", name(first), name(second))
}

/// The writes that `filter` selects and that have a timestamp, in the order in which they got it.
fn stamped<'a>(history: &History<'a>, filter: WriteFilter<'_>) -> Vec<Stamped<'a>> {
    let writes = history.writes().filter(|op| filter.key.is_none_or(|key| op.key == *key));
    let mut stamped: Vec<Stamped<'a>> = writes.filter_map(|op| Stamped::of(history, op)).collect();
    stamped.retain(|write| write.op.dot.is_some_and(|(_, minted)| minted <= filter.position));
    by_number(&mut stamped, |write| write.stamp.position);
    stamped
}
