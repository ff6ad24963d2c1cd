//! Warns where last-write-wins picks another winner in Cassandra. Our coordinator stamps a write, and node ids break ties. In
//! Cassandra the node that the client contacted stamps the write, and the content breaks ties.

use crate::check::Clocks;
use crate::history::trace::{Op, OpKind, Trace, What};
use crate::recording::Recording;
use ringside_core::{Dot, Key, Kind, Time, Versions};
use std::collections::BTreeMap;

/// Three warnings, each about the first write that wins here but would lose in Cassandra: because another node's clock would stamp
/// the write, because a tie would be broken differently, and because a client would stamp it before it waits at a paused node.
pub(super) fn warnings(recording: &Recording, position: u64) -> [Option<String>; 3] {
    let (mut by_clock, mut by_tie) = (None, None);
    let mut by_pause = None;
    if recording.setup().config.versions != Versions::LastWriteWins {
        return [None, None, None];
    }
    let trace = recording.trace();
    let clocks = Clocks::of(trace);
    let ops = trace.ops().iter().take_while(|op| op.start_at <= position);
    // For each key, the write that wins here and the one that would win in Cassandra.
    let mut winners: BTreeMap<&Key, [Write<'_>; 2]> = BTreeMap::new();
    for write in ops.filter_map(|op| Write::of(op, trace, &clocks, position)) {
        let [ours, theirs] = winners.entry(&write.op.key).or_insert([write; 2]);
        if write.rank() > ours.rank() {
            *ours = write;
        } else if ours.has_waited_for(write.op, trace) && ours.op.kind != write.op.kind {
            by_pause.get_or_insert([ours.op, write.op]);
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
             client or the node that was asked sets it, as with coordinator = \"any\"; by the clocks of the nodes that were asked, the {theirs} wins."
        )
    });
    let by_tie = by_tie.map(named).map(|[ours, theirs]| {
        format!(
            "The {ours} wins over the {theirs}, which has the same timestamp, because ties go by coordinator. In Cassandra a \
             delete wins a tie, then the larger value, so the {theirs} wins."
        )
    });
    let by_pause = by_pause.map(named).map(|[ours, theirs]| {
        format!(
            "The {ours} wins over the later {theirs}, because it waited at a paused node and got its timestamp only then. In \
             Cassandra, clients can set the timestamps as they send their requests, and then the {theirs} wins."
        )
    });
    [by_clock, by_tie, by_pause]
}

/// A put or delete that a coordinator has stamped.
#[derive(Clone, Copy)]
struct Write<'r> {
    op: &'r Op,
    dot: Dot,
    /// Its timestamp, by the clock of its coordinator.
    stamp: Time,
    /// The timestamp that the write would have got from the node that the client contacted.
    asked: Time,
}

impl<'r> Write<'r> {
    fn of(op: &'r Op, trace: &Trace, clocks: &Clocks, position: u64) -> Option<Self> {
        op.dot.filter(|(_, at)| *at <= position)?;
        let (stamp, dot) = clocks.rank(trace, op)?;
        let mut sent = op.sent.iter().map(|id| trace.message(*id));
        let forward = sent.find(|sent| sent.envelope.message.kind() == Kind::Forward);
        let asked = forward.map_or(stamp, |forward| clocks.shows(trace, op.via, forward.sent_at));
        Some(Self { op, dot, stamp, asked })
    }

    /// Whether it began before a `later` write, but was stamped only after that had begun, when a paused node resumed.
    fn has_waited_for(&self, later: &Op, trace: &Trace) -> bool {
        let stamped = self.op.dot.map(|(_, position)| position).filter(|position| *position > later.start_at);
        self.op.start < later.start
            && stamped
                .and_then(|position| trace.event(position))
                .is_some_and(|it| matches!(it.what, What::Took(..)))
    }

    const fn rank(&self) -> (Time, Dot) {
        (self.stamp, self.dot)
    }

    /// The key by which Cassandra orders writes: the timestamp, then whether the write is a delete, then the bytes of the value.
    fn cassandra_rank(&self) -> (Time, bool, &str) {
        match &self.op.kind {
            OpKind::Put(value) => (self.asked, false, value.as_str()),
            OpKind::Delete | OpKind::Get => (self.asked, true, ""),
        }
    }
}
