//! The one request that stands for many: for a bar of the timeline, or for the requests that a caption is about. Also
//! what the other requests, which its close-up hides, have to do with it.

use super::answer::missed;
use super::delivery::receivers;
use super::grid::Grid;
use super::series::RequestKind;
use super::succeeded;
use super::writes::{made, newest};
use crate::View;
use ringside_core::{Key, Kind, NodeId, Span};
use ringside_sim::faults::Fault;
use ringside_sim::{Act, Fate, Loss, Op, OpEnd, OpOutcome, Recording, Trace};

/// The request for a bar: in the row of one `kind` the slowest of that kind, and otherwise the [worst](worst). `None` if the bar has
/// no such request that has ended.
pub(crate) fn of_bar<'a>(view: &View<'a>, grid: Grid, bar: u64, kind: Option<RequestKind>) -> Option<&'a Op> {
    let begun = view.begun();
    let [from, to] = [bar, bar + 1].map(|edge| begun.partition_point(|op| op.start < grid.edge(edge)));
    let ops = begun[from..to].iter();
    match kind {
        Some(kind) => slowest(view, ops.filter(|op| op.kind.is_write() == (kind == RequestKind::Puts))),
        None => worst(view, ops),
    }
}

/// The worst of the requests since an `action`, or of all requests if there is no action. After a crash or a partition, those that
/// were in flight count too. If none of them has ended yet, the choice is among the requests of the last second.
pub(crate) fn since<'a>(view: &View<'a>, action: Option<(u64, &Act)>) -> Option<&'a Op> {
    let of_workloads = || view.begun().iter().filter(|op| op.is_of_workload());
    let met = action.and_then(|(position, act)| {
        let interrupts = act.stops().is_some() || matches!(act, Act::Partition(_));
        let has_met = |op: &&Op| op.start_at > position || interrupts && op.end_by(position).is_none();
        let is_recent = |op: &&Op| view.now < op.start + Span::from_secs(1);
        worst(view, of_workloads().filter(has_met)).or_else(|| worst(view, of_workloads().filter(is_recent)))
    });
    met.or_else(|| worst(view, of_workloads()))
}

/// The latest request that has failed, or else the latest stale get, or else the slowest request.
fn worst<'a>(view: &View<'a>, ops: impl DoubleEndedIterator<Item = &'a Op> + Clone) -> Option<&'a Op> {
    let ended = ops.filter(|op| op.end_by(view.position).is_some());
    let failed = ended.clone().rfind(|op| !succeeded(op, view.position));
    failed.or_else(|| ended.clone().rfind(|op| view.recording.is_stale(op))).or_else(|| slowest(view, ended))
}

/// The slowest of the requests that have succeeded, which are those that the latencies count.
fn slowest<'a>(view: &View<'a>, ops: impl Iterator<Item = &'a Op>) -> Option<&'a Op> {
    let answered = ops.filter(|op| succeeded(op, view.position));
    answered.max_by_key(|op| op.end.as_ref().map(|end| end.at.since(op.start)))
}

/// The write that the verdict on a stale get names; `None` for any other request.
pub(crate) fn missed_write<'a>(recording: &'a Recording, get: &'a Op) -> Option<&'a Op> {
    missed(recording, get).first().copied()
}

/// Whether every node whose reply counted for a get was down from the beginning of a write to its end.
pub(crate) fn has_heard_only_absent(recording: &Recording, get: &OpEnd, write: &Op) -> bool {
    let span = [write.start_at, write.end.as_ref().map_or(write.start_at, |end| end.position)];
    let periods = recording.faults().all().iter().filter(|period| span.iter().all(|at| period.covers(*at)));
    get.replies.iter().all(|node| periods.clone().any(|period| period.fault == Fault::Down(*node)))
}

/// The nodes at which the coordinator's reads or writes were lost before a request ended, because they were down.
pub(crate) fn found_down(trace: &Trace, op: &Op) -> Vec<NodeId> {
    let Some(end) = &op.end else { return Vec::new() };
    let is_lost = |fate: Fate| fate.lost == Some(Loss::Down) && fate.position <= end.position;
    let sent = op.sent.iter().map(|id| trace.message(*id));
    let asks = if op.kind.is_write() { Kind::Write } else { Kind::Read };
    receivers(sent.filter(|it| it.envelope.message.kind() == asks && it.fate.is_some_and(is_lost)))
}

/// Whether a key has several siblings, most of which are puts that have timed out. Their clients got no context from them, so no
/// later put has superseded them.
pub(crate) fn has_piled_up(view: &View<'_>, key: &Key) -> bool {
    let siblings = newest(view.snapshot, key);
    let has_timed_out =
        |op: &&Op| op.end_by(view.position).is_some_and(|end| end.outcome == OpOutcome::Unknown);
    let unknown = made(view.trace(), &siblings).filter(has_timed_out).count();
    unknown > 1 && unknown * 2 > siblings.versions().len()
}

/// The node to which a request was forwarded although it was down, if the request has therefore had no coordinator.
pub(crate) fn forwarded_in_vain(trace: &Trace, op: &Op) -> Option<NodeId> {
    let mut sent = op.sent.iter().map(|id| trace.message(*id));
    let forward = sent.find(|it| it.envelope.message.kind() == Kind::Forward)?;
    (op.coordinator.is_none() && forward.fate?.lost == Some(Loss::Down)).then_some(forward.envelope.to)
}
