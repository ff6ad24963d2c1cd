//! The warning about a write whose timestamp would lie before the beginning of the run.

use crate::history::snapshot::Snapshot;
use crate::model::act::Act;
use crate::recording::Recording;
use ringside_core::Span;

/// A clock shows no time before 0, so clocks that are behind by different amounts can give equal timestamps.
pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let trace = recording.trace();
    if !trace.acts().any(|(_, event)| matches!(event.act(), Some(Act::Skew { by: ..0, .. }))) {
        return Vec::new();
    }
    let order = recording.write_order();
    let stopped = trace.requests().iter().filter_map(|write| {
        let (dot, position) = write.dot.filter(|(_, position)| *position <= snapshot.position)?;
        let behind = order.skew(write).filter(|skew| *skew < 0)?.unsigned_abs();
        (behind > trace.time_of(position).as_micros()).then_some((Span::from_micros(behind), dot.actor.node))
    });
    Vec::from_iter(stopped.max().map(|(behind, node)| {
        format!(
            "The clock of {} is {behind} behind, but clocks stop at 0, so it gave a write the timestamp 0. That can change which write \
             wins. Begin the writes after {behind}, or set the other clocks ahead instead.",
            recording.setup().name(node)
        )
    }))
}
