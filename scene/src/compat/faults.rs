//! Deprecated: whether a moment follows a fault.

use crate::compare::ran_during;
use crate::facts::faults::fault_spans;
use crate::story::Performed;
use ringside_sim::Recording;

/// Whether a fault is in force at a position, or was during the last request before that position. A fault is a node that is down
/// or paused, a partition or a changed link. Links that an experiment slows down to time a race do not count.
#[deprecated(note = "use `compare::has_trouble`")]
#[must_use]
pub fn is_after_fault(run: &Recording, position: u64) -> bool {
    let last = run.trace().requests().iter().rfind(|op| op.start_at <= position);
    fault_spans(run).into_iter().any(|(from, to)| {
        let lasted = to.is_none_or(|to| to > position || last.is_some_and(|op| ran_during(op, from, to)));
        from <= position && lasted && Performed::race_until(run, from).is_none()
    })
}
