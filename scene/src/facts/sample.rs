//! The one request that stands for many: for a bar of the timeline, or for the requests that a caption is about.

use super::grid::Grid;
use super::load::shown_since;
use super::series::RequestKind;
use super::succeeded;
use crate::View;
use ringside_core::Span;
use ringside_sim::{Act, Op};

/// The request for a bar: in the row of one `kind` the slowest of that kind, and otherwise the [worst](worst). `None` if the bar has
/// no such request that has ended.
pub(crate) fn of_bar<'a>(view: &View<'a>, grid: Grid, bar: u64, kind: Option<RequestKind>) -> Option<&'a Op> {
    let begun = view.begun();
    let [from, to] = [bar, bar + 1].map(|edge| begun.partition_point(|op| op.start < grid.edge(edge)));
    let ops = begun.range(from..to).iter();
    match kind {
        Some(kind) => slowest(view, ops.filter(|op| op.kind.is_write() == (kind == RequestKind::Puts))),
        None => worst(view, ops),
    }
}

/// The worst of the requests since an `action`, or of all counted requests if there is no action. After a crash or a partition, those that
/// were in flight count too. If none of them has ended yet, the choice is among the requests of the last second.
pub(crate) fn since<'a>(view: &View<'a>, action: Option<(u64, &Act)>) -> Option<&'a Op> {
    let counted = shown_since(view);
    let of_workloads = || view.begun().iter().filter(|op| op.start_at > counted && op.is_of_workload());
    let met = action.and_then(|(position, act)| {
        let interrupts = act.stops().is_some() || matches!(act, Act::Partition(_));
        let has_met = |op: &&Op| op.start_at > position || interrupts && op.end_by(position).is_none();
        let is_recent = |op: &&Op| view.now < op.start + Span::from_secs(1);
        worst(view, of_workloads().filter(has_met)).or_else(|| worst(view, of_workloads().filter(is_recent)))
    });
    met.or_else(|| worst(view, of_workloads()))
}

/// The latest request that has failed, or else the latest stale get, or else the slowest request. Of those that have failed or were
/// stale, one that was in flight at a change of settings comes last, since the new settings would seem to have failed it.
fn worst<'a>(view: &View<'a>, ops: impl DoubleEndedIterator<Item = &'a Op> + Clone) -> Option<&'a Op> {
    let ended = ops.filter(|op| op.end_by(view.position).is_some());
    let acts = view.trace().acts();
    let changes = acts.filter(|(_, event)| matches!(event.act(), Some(Act::Set(_))));
    let changes: Vec<u64> = changes.map(|(position, _)| position).collect();
    let has_steady_settings =
        |op: &&Op| !changes.iter().any(|change| op.start_at < *change && op.end_by(*change).is_none());
    let latest = |is_harmed: &dyn Fn(&Op) -> bool| {
        let mut harmed = ended.clone().rev().filter(|op| is_harmed(op)).peekable();
        let last = *harmed.peek()?;
        harmed.find(has_steady_settings).or(Some(last))
    };
    latest(&|op| !succeeded(op, view.position))
        .or_else(|| latest(&|op| view.recording.is_stale(op)))
        .or_else(|| slowest(view, ended.clone()))
}

/// The slowest of the requests that have succeeded, which are those that the latencies count.
fn slowest<'a>(view: &View<'a>, ops: impl Iterator<Item = &'a Op>) -> Option<&'a Op> {
    let answered = ops.filter(|op| succeeded(op, view.position));
    answered.max_by_key(|op| op.end.as_ref().map(|end| end.at.since(op.start)))
}
