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

/// Checks that every write up to a position got its timestamp from a correct clock while its client waited, and that no two
/// of a key are equal. Then a write always wins over those that it supersedes.
pub(super) fn in_order(history: &History<'_>, position: u64) -> Result<(), String> {
    let stamped = history.writes().filter_map(|op| {
        let (dot, at) = op.dot.filter(|(_, at)| *at <= position)?;
        Some((op, dot.actor.node, at))
    });
    let mut stamped: Vec<(&Op, NodeId, u64)> = stamped.collect();
    by_number(&mut stamped, |(.., at)| *at);
    let time = |at: u64| history.trace.time_of(at);
    for &(op, node, at) in &stamped {
        if history.clocks.rank(history.trace, op).is_some_and(|(stamp, _)| stamp != time(at)) {
            let name = history.setup.name(node);
            return Err(format!(
                "the last write wins, and {} got its timestamp from the wrong clock of {name}",
                op.id
            ));
        }
        if !op.is_preloaded() && op.end_by(at - 1).is_some() {
            return Err(format!(
                "the last write wins, and {} got its timestamp at {}, after it had timed out",
                op.id,
                time(at)
            ));
        }
    }
    for writes in grouped(stamped.into_iter(), |(op, ..)| &op.key).values() {
        // One node orders its own writes by its counter.
        if let Some(tie) =
            writes.windows(2).find(|two| time(two[0].2) == time(two[1].2) && two[0].1 != two[1].1)
        {
            return Err(format!(
                "the last write wins, and {} and {} have the same timestamp",
                tie[0].0.id, tie[1].0.id
            ));
        }
    }
    Ok(())
}
