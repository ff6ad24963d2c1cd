//! The timestamps that decide under last-write-wins, and whether they follow the real order of the writes.

use super::history::{History, grouped};
use crate::act::Act;
use crate::clock::Clock;
use crate::trace::{Op, Trace, What};
use ringside_core::order::by_number;
use ringside_core::{Dot, NodeId, Time};
use std::collections::BTreeMap;

/// The wall clocks that were ever wrong, each with its state from a position on.
#[derive(Debug, Default)]
pub(crate) struct Clocks(BTreeMap<NodeId, Vec<(u64, Clock)>>);

impl Clocks {
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut clocks = Self::default();
        for (position, event) in trace.acts() {
            let What::Act { act: act @ (Act::Skew { node, .. } | Act::Drift { node, .. }), .. } = &event.what
            else {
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

    /// What the clock of a node showed in the event that leads to a position.
    pub(crate) fn shows(&self, trace: &Trace, node: NodeId, position: u64) -> Time {
        let states = self.0.get(&node).map_or(&[][..], Vec::as_slice);
        let before = &states[..states.partition_point(|(since, _)| *since < position)];
        before.last().map(|(_, clock)| *clock).unwrap_or_default().shows(trace.time_of(position))
    }

    /// Of two writes, the one with the higher rank wins, as in `core/src/version/last_write_wins.rs`.
    pub(crate) fn rank(&self, trace: &Trace, write: &Op) -> Option<(Time, Dot)> {
        write.dot.map(|(dot, position)| (self.shows(trace, dot.actor.node, position), dot))
    }
}

/// A write with the node and the position at which it got its timestamp.
struct Stamped<'a> {
    op: &'a Op,
    node: NodeId,
    position: u64,
}

/// The first thing up to a position that can make a write lose to one that it follows, as a clause.
pub(super) fn disorder(history: &History<'_>, position: u64) -> Option<String> {
    wrong_clock(history, position)
        .or_else(|| late_write(history, position))
        .or_else(|| tie(history, position))
}

pub(super) fn wrong_clock(history: &History<'_>, position: u64) -> Option<String> {
    let is_wrong = |write: &Stamped<'_>| {
        let now = history.trace.time_of(write.position);
        history.clocks.rank(history.trace, write.op).is_some_and(|(stamp, _)| stamp != now)
    };
    let Stamped { op, node, .. } = stamped(history, position).into_iter().find(is_wrong)?;
    let name = history.setup.name(node);
    Some(format!("the last write wins, and {} got its timestamp from the wrong clock of {name}", op.id))
}

pub(super) fn late_write(history: &History<'_>, position: u64) -> Option<String> {
    let is_late =
        |write: &Stamped<'_>| !write.op.is_preloaded() && write.op.end_by(write.position - 1).is_some();
    let write = stamped(history, position).into_iter().find(is_late)?;
    let at = history.trace.time_of(write.position);
    Some(format!(
        "the last write wins, and {} got its timestamp at {at}, after it had timed out",
        write.op.id
    ))
}

pub(super) fn tie(history: &History<'_>, position: u64) -> Option<String> {
    let time = |write: &Stamped<'_>| history.trace.time_of(write.position);
    let by_key = grouped(stamped(history, position).into_iter(), |write| &write.op.key);
    // One node orders its own writes by its counter.
    let mut pairs = by_key.values().flat_map(|writes| writes.windows(2));
    let tie = pairs.find(|pair| time(&pair[0]) == time(&pair[1]) && pair[0].node != pair[1].node)?;
    Some(format!("the last write wins, and {} and {} have the same timestamp", tie[0].op.id, tie[1].op.id))
}

/// The writes that have a timestamp at a position, in the order in which they got it.
fn stamped<'a>(history: &History<'a>, position: u64) -> Vec<Stamped<'a>> {
    let stamped = history.writes().filter_map(|op| {
        let (dot, at) = op.dot.filter(|(_, at)| *at <= position)?;
        Some(Stamped { op, node: dot.actor.node, position: at })
    });
    let mut stamped: Vec<Stamped<'a>> = stamped.collect();
    by_number(&mut stamped, |write| write.position);
    stamped
}
