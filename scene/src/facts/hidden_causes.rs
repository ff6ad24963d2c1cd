//! The causes of a request's outcome that its close-up does not show, since they lie before it or among the hidden requests.

use super::answer::missed;
use super::cause::Reach;
use super::delivery::receivers;
use super::writes::{has, includes, made, newest};
use crate::View;
use ringside_core::{Key, Kind, NodeId, Quorum, Refusal};
use ringside_sim::Failure;
use ringside_sim::faults::Fault;
use ringside_sim::{Fate, Loss, Op, OpEnd, OpOutcome, Recording, Trace};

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

/// Whether a request has lacked a quorum that a sloppy one would have made up: when it failed, its coordinator could reach too few
/// replicas, but enough other nodes.
pub(crate) fn lacked_fallbacks(view: &View<'_>, op: &Op) -> bool {
    let lacks_quorum =
        matches!(op.failure(), Some(Failure::TooFew { .. } | Failure::Refused(Refusal::TooFewNodes { .. })));
    let Some(end) = op.end.as_ref().filter(|_| lacks_quorum) else { return false };
    let level = view.trace().level(view.setup(), op);
    let (handler, since) = op.coordinator.unwrap_or((op.via, op.start_at));
    let [first, last] = [since, end.position].map(|position| view.recording.snapshot(position));
    let reached = last.plan.members().iter().filter(|node| last.reachable(handler, **node)).count();
    first.config.quorum == Quorum::Strict
        && view.setup().centres.is_empty()
        && Reach::of(&last, op, level).is_some_and(|reach| reach != Reach::Enough)
        && reached >= level.of(last.replicas()) as usize
}

/// Whether the nodes have a later write that has superseded this one.
pub(crate) fn is_superseded(view: &View<'_>, write: &Op) -> bool {
    let current = newest(view.snapshot, &write.key);
    write.dot.is_some() && !has(&current, write) && includes(view.recording, &current, write)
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
