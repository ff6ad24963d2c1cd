//! Under last-write-wins, our coordinator stamps a write, and ties go by node. In Cassandra the node that was asked stamps
//! it, and ties go by content.

use crate::act::Act;
use crate::clock::Clock;
use crate::recording::Recording;
use crate::trace::{Op, OpKind, Trace, What};
use ringside_core::{Dot, Key, Kind, NodeId, Time, Versions};
use std::collections::BTreeMap;

/// The warnings about the first write that wins here and would lose in Cassandra: by another clock, and in a tie.
pub(super) fn warnings(recording: &Recording, position: u64) -> [Option<String>; 2] {
    let (mut by_clock, mut by_tie) = (None, None);
    if recording.setup().config.versions != Versions::LastWriteWins {
        return [None, None];
    }
    let clocks = Clocks::of(recording);
    let ops = recording.trace().ops.iter().take_while(|op| op.start_at <= position);
    // For each key, the write that wins here and the one that would win in Cassandra.
    let mut winners: BTreeMap<&Key, [Write<'_>; 2]> = BTreeMap::new();
    for write in ops.filter_map(|op| Write::of(op, &clocks, position)) {
        let [ours, theirs] = winners.entry(&write.op.key).or_insert([write; 2]);
        if write.rank() > ours.rank() {
            *ours = write;
        }
        if write.cassandra_rank() > theirs.cassandra_rank() {
            *theirs = write;
        }
        if ours.op.kind != theirs.op.kind {
            let is_tie = (ours.stamp, ours.asked) == (theirs.stamp, theirs.asked);
            if is_tie { &mut by_tie } else { &mut by_clock }.get_or_insert([ours.op, theirs.op]);
        }
    }
    let named = |ops: [&Op; 2]| ops.map(|op| format!("{} {}", op.kind.name(), op.id));
    let by_clock = by_clock.map(named).map(|[ours, theirs]| {
        format!(
            "The {ours} wins over the {theirs}, because a forwarded write gets its timestamp from a replica. In Cassandra the \
             client or the node that was asked sets it; by the clocks of the nodes that were asked, the {theirs} wins."
        )
    });
    let by_tie = by_tie.map(named).map(|[ours, theirs]| {
        format!(
            "The {ours} wins over the {theirs}, which has the same timestamp, because ties go by coordinator. In Cassandra a \
             delete wins a tie, then the larger value, so the {theirs} wins."
        )
    });
    [by_clock, by_tie]
}

/// A put or delete that a coordinator has stamped.
#[derive(Clone, Copy)]
struct Write<'r> {
    op: &'r Op,
    dot: Dot,
    /// Its timestamp, by the clock of its coordinator.
    stamp: Time,
    /// The timestamp that the node that was asked would have given it.
    asked: Time,
}

impl<'r> Write<'r> {
    fn of(op: &'r Op, clocks: &Clocks<'_>, position: u64) -> Option<Self> {
        let (dot, stamped_at) = op.dot.filter(|(_, at)| *at <= position)?;
        let stamp = clocks.shows(dot.actor.node, stamped_at);
        let mut sent = op.sent.iter().map(|id| clocks.trace.message(*id));
        let forward = sent.find(|sent| sent.envelope.message.kind() == Kind::Forward);
        let asked = forward.map_or(stamp, |forward| clocks.shows(op.via, forward.sent_at));
        Some(Self { op, dot, stamp, asked })
    }

    /// The order of `core/src/version/last_write_wins.rs`.
    const fn rank(&self) -> (Time, Dot) {
        (self.stamp, self.dot)
    }

    /// The timestamp, whether it is a delete, and the bytes of the value.
    fn cassandra_rank(&self) -> (Time, bool, &str) {
        match &self.op.kind {
            OpKind::Put(value) => (self.asked, false, value.as_str()),
            OpKind::Delete | OpKind::Get => (self.asked, true, ""),
        }
    }
}

/// The wall clocks of all nodes throughout a run.
struct Clocks<'r> {
    trace: &'r Trace,
    /// For each node, its clock after each change, with the position of that change.
    changes: Vec<Vec<(u64, Clock)>>,
}

impl<'r> Clocks<'r> {
    fn of(recording: &'r Recording) -> Self {
        let changes = vec![Vec::new(); recording.setup().names.len()];
        let mut clocks = Self { trace: recording.trace(), changes };
        for (position, event) in recording.trace().acts() {
            let What::Act { act: act @ (Act::Skew { node, .. } | Act::Drift { node, .. }), .. } = &event.what
            else {
                continue;
            };
            let mut clock = clocks.at(*node, position);
            if let Act::Skew { by, .. } = act {
                clock.skew(event.at, *by);
            } else if let Act::Drift { millionths, .. } = act {
                clock.drift(event.at, *millionths);
            }
            clocks.changes[node.index()].push((position, clock));
        }
        clocks
    }

    fn at(&self, node: NodeId, position: u64) -> Clock {
        let changes = &self.changes[node.index()];
        let so_far = &changes[..changes.partition_point(|(at, _)| *at <= position)];
        so_far.last().map_or_else(Clock::default, |(_, clock)| *clock)
    }

    fn shows(&self, node: NodeId, position: u64) -> Time {
        self.at(node, position).shows(self.trace.time_of(position))
    }
}
