//! The answer that a client received, and what is wrong with that answer. All views, captions and comparisons use this module, so
//! that they agree.

use super::writes::includes;
use super::{before, succeeded};
use crate::View;
use ringside_core::{Content, Kind, NodeId, Siblings, Value, Version};
use ringside_sim::Failure;
use ringside_sim::trace::{OpEnd, OpKind};
use ringside_sim::{Op, OpOutcome, Recording, Trace};
use std::sync::Arc;

/// How many of the requests before a stale get are checked for further writes that it missed. The limit keeps a frame fast.
const MISS_CANDIDATES: usize = 16;

/// What a client received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reply<'a> {
    Failed,
    TimedOut,
    /// A put or delete succeeded. Holds the values of the other writes in the answer: the write's siblings, or the write that won
    /// over it. The client's next put supersedes these values.
    Written(Vec<&'a Value>),
    Found(Vec<&'a Value>),
}

/// What is wrong with an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flaw {
    Failed,
    TimedOut,
    /// A get violates `fresh-reads`: it missed a write that had succeeded before it began.
    Stale,
    /// Like `Stale`, but the latest writes that the get missed are deletes, and it still returned the expected values.
    MissedTombstone,
    /// A get missed a write that the previous get had returned.
    Older,
}

impl<'a> Reply<'a> {
    /// `None` if the request has not ended.
    pub(crate) fn of(op: &'a Op) -> Option<Self> {
        let end = op.end.as_ref()?;
        let others = versions(end).iter().filter(|version| version.request != op.request);
        let values = others
            .filter_map(
                |version| if let Content::Value(value) = &version.content { Some(value) } else { None },
            )
            .collect();
        Some(match end.outcome {
            OpOutcome::Failed => Self::Failed,
            OpOutcome::Unknown => Self::TimedOut,
            OpOutcome::Ok if op.kind.is_write() => Self::Written(values),
            OpOutcome::Ok => Self::Found(values),
        })
    }

    /// Whether two replies differ for a client. The order of siblings, and the siblings in the answer to a put, are ignored.
    pub(crate) fn differs(&self, other: &Self) -> bool {
        let (Self::Found(one), Self::Found(other)) = (self, other) else {
            return std::mem::discriminant(self) != std::mem::discriminant(other);
        };
        let count = |values: &[&Value], value| values.iter().filter(|other| **other == value).count();
        one.len() != other.len() || one.iter().any(|value| count(one, *value) != count(other, *value))
    }
}

impl Flaw {
    /// `None` if the answer is correct, or the request has not ended.
    pub(crate) fn of(recording: &Recording, op: &Op) -> Option<Self> {
        let end = op.end.as_ref()?;
        match end.outcome {
            OpOutcome::Failed => return Some(Self::Failed),
            OpOutcome::Unknown => return Some(Self::TimedOut),
            OpOutcome::Ok if op.kind.is_write() => return None,
            OpOutcome::Ok => {}
        }
        let missed = missed(recording, op);
        if missed.is_empty() {
            return goes_back(recording, op).then_some(Self::Older);
        }
        let is_harmless = missed.iter().all(|write| changes_nothing(recording, write, end));
        Some(if is_harmless { Self::MissedTombstone } else { Self::Stale })
    }

    /// Whether an answer with this flaw is drawn in red.
    pub(crate) fn is_alarm(self) -> bool {
        self != Self::MissedTombstone
    }

    pub(crate) const fn is_failure(self) -> bool {
        matches!(self, Self::Failed | Self::TimedOut)
    }
}

/// The node that crashed while it had an [unanswered](Failure::Unanswered) request: its coordinator, or else the node that had yet
/// to forward it.
pub(crate) fn crashed_handler(trace: &Trace, op: &Op) -> Option<NodeId> {
    let end = op.end.as_ref().filter(|_| matches!(op.failure(), Some(Failure::Unanswered(_))))?;
    let is_forwarded = op.sent.iter().any(|id| trace.message(*id).envelope.message.kind() == Kind::Forward);
    let (node, since) = op.coordinator.or((!is_forwarded).then_some((op.via, op.start_at)))?;
    let mut during = trace.acts().filter(|(position, _)| (since..end.position).contains(position));
    during.any(|(_, event)| matches!(event.act(), Some(act) if act.stops() == Some(node))).then_some(node)
}

fn versions(end: &OpEnd) -> &[Arc<Version>] {
    end.returned.as_ref().map_or(&[], Siblings::versions)
}

/// The puts and deletes whose versions are in an answer.
pub(crate) fn writers<'a>(trace: &'a Trace, end: &'a OpEnd) -> impl Iterator<Item = &'a Op> + Clone {
    versions(end).iter().filter_map(|version| trace.op(version.request))
}

/// Whether `write` is a delete that would remove no value from the answer `end`.
fn changes_nothing(recording: &Recording, write: &Op, end: &OpEnd) -> bool {
    let order = recording.write_order();
    let replaces = |found: &Op| order.supersedes(write, found) || order.outranks(write, found);
    write.kind == OpKind::Delete
        && !writers(recording.trace(), end).any(|found| found.kind != OpKind::Delete && replaces(found))
}

/// The acknowledged writes that a stale get missed, the last to succeed first. Deletes that would not have changed its answer come
/// at the end. A write is left out if another write in the list supersedes it.
pub(crate) fn missed<'a>(recording: &'a Recording, get: &'a Op) -> Vec<&'a Op> {
    let Some(end) = get.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok) else { return Vec::new() };
    if !recording.is_stale(get) {
        return Vec::new();
    }
    let Some(first) = recording.missed_write(get) else { return Vec::new() };
    let lineage = recording.lineage(&get.key, end.position);
    let order = recording.write_order();
    let mut missed: Vec<&Op> = Vec::new();
    for write in before(recording.trace(), &get.key, get.start_at).take(MISS_CANDIDATES).chain([first]) {
        let is_known = |later: &&Op| later.request == write.request || order.supersedes(later, write);
        if write.kind.is_write() && !missed.iter().any(is_known) && lineage.misses(get, write) {
            missed.push(write);
        }
    }
    ringside_core::order::by_number(&mut missed, |write| !write.end.as_ref().map_or(0, |end| end.position));
    let (harmless, decisive): (Vec<&Op>, Vec<&Op>) =
        missed.into_iter().partition(|write| changes_nothing(recording, write, end));
    [decisive, harmless].concat()
}

/// The last write of a get's key to succeed before the get began.
pub(crate) fn last_write<'a>(trace: &'a Trace, get: &'a Op) -> Option<&'a Op> {
    let succeeded = |op: &'a Op| {
        let end = op.end_by(get.start_at).filter(|end| op.kind.is_write() && end.outcome == OpOutcome::Ok)?;
        Some((end.position, op))
    };
    let (_, last) = before(trace, &get.key, get.start_at).filter_map(succeeded).max_by_key(|(at, _)| *at)?;
    Some(last)
}

/// The write that a get is compared with. The get's verdict, its explanation and the drawing of the two quorums all refer to this
/// write.
pub(crate) fn counterpart<'a>(view: &View<'a>, get: &'a Op) -> Option<&'a Op> {
    let last = last_write(view.trace(), get);
    if get.end_by(view.position).is_some() {
        let missed = missed(view.recording, get).first().copied();
        if let Some(write) = missed.or_else(|| returned_unacknowledged(view.recording, get, last)) {
            return Some(write);
        }
    }
    let latest = before(view.trace(), &get.key, get.start_at).find(|op| op.kind.is_write());
    let failed =
        latest.filter(|write| write.end_by(view.position).is_some() && !succeeded(write, view.position));
    // A failed write is chosen only if the get's verdict does not refer to the last successful write.
    let verdict_needs_last = || {
        last.is_some_and(|last| !last.is_preloaded())
            && matches!(Flaw::of(view.recording, get), None | Some(Flaw::Stale | Flaw::MissedTombstone))
    };
    failed.filter(|_| !verdict_needs_last()).or(last)
}

/// The latest write in a get's answer, if that write had not been acknowledged when the get began. A write that had already
/// failed or timed out must also supersede `last`, the last write that had succeeded.
fn returned_unacknowledged<'a>(recording: &'a Recording, get: &'a Op, last: Option<&Op>) -> Option<&'a Op> {
    let write = writers(recording.trace(), get.end.as_ref()?).max_by_key(|write| write.request)?;
    let is_pending = write.start_at < get.start_at && write.end_by(get.start_at).is_none();
    let has_timed_out = write.end_by(get.start_at).is_some() && !succeeded(write, get.start_at);
    let is_newer = last.is_none_or(|last| recording.write_order().supersedes(write, last));
    (is_pending || has_timed_out && is_newer).then_some(write)
}

/// Whether `versions` include `write`, or a write that supersedes it. An empty set of versions counts as including a delete.
pub(crate) fn reflect(recording: &Recording, versions: &Siblings, write: &Op) -> bool {
    write.kind == OpKind::Delete && versions.is_empty() || includes(recording, versions, write)
}

/// Whether an answer's versions [`reflect`] a write.
pub(crate) fn reflects(recording: &Recording, end: &OpEnd, write: &Op) -> bool {
    reflect(recording, end.returned.as_ref().unwrap_or(&Siblings::new()), write)
}

/// For a get with the flaw [`Flaw::Older`]: the previous get of its key, and the latest write that this has returned.
pub(crate) fn missed_since_last_get<'a>(recording: &'a Recording, get: &'a Op) -> Option<(&'a Op, &'a Op)> {
    let trace = recording.trace();
    let mut earlier = before(trace, &get.key, get.start_at);
    let previous = earlier.find(|op| !op.kind.is_write() && succeeded(op, get.start_at - 1))?;
    let write = writers(trace, previous.end.as_ref()?).last()?;
    (Flaw::of(recording, get) == Some(Flaw::Older)).then_some((previous, write))
}

/// Whether a get has begun while a write of its key was pending that came after `write`.
pub(crate) fn races_with_later_write(view: &View<'_>, get: &Op, write: &Op) -> bool {
    let mut later =
        before(view.trace(), &get.key, get.start_at).take_while(|op| op.start_at > write.start_at);
    later.any(|op| op.kind.is_write() && view.shows(op) && op.end_by(get.start_at).is_none())
}

/// Whether `get` misses a write that the previous get of its key had returned, even if that write has not been acknowledged.
fn goes_back(recording: &Recording, get: &Op) -> bool {
    let trace = recording.trace();
    let order = recording.write_order();
    let mut gets = before(trace, &get.key, get.start_at).filter(|op| !op.kind.is_write());
    let previous = gets.find_map(|op| op.end_by(get.start_at - 1).filter(|end| end.outcome == OpOutcome::Ok));
    let (Some(previous), Some(end)) = (previous, &get.end) else { return false };
    let deletes = before(trace, &get.key, end.position).filter(|op| op.kind == OpKind::Delete);
    writers(trace, previous).any(|write| {
        let has_lost = |found: &Op| order.outranks(found, write) && !order.supersedes(write, found);
        // A collected tombstone appears in no answer, so look for the delete among the requests.
        let is_deleted =
            deletes.clone().any(|delete| order.supersedes(delete, write) && reflects(recording, end, delete));
        let has_values =
            write.kind != OpKind::Delete || writers(trace, end).any(|found| order.supersedes(write, found));
        has_values && !reflects(recording, end, write) && !writers(trace, end).any(has_lost) && !is_deleted
    })
}
