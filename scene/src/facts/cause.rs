//! Why a request got its answer. A cause is given only if the run shows it. The cause of a stale read is in
//! [`Recording::staleness`](ringside_sim::Recording::staleness), which reports use too.

use super::answer::{reflect, reflects, writers};
use super::progress::{Answered, Progress, Slot};
use super::writes::{Defeat, has};
use super::{before, succeeded};
use crate::View;
use ringside_core::{Level, NodeId};
use ringside_sim::check::lost_disks;
use ringside_sim::{Op, Snapshot};

/// How a get that is not stale relates to the write that it is compared with.
#[derive(Clone, Debug)]
pub(crate) enum Freshness<'a> {
    /// The write was still in flight when the get began.
    Concurrent,
    /// The write had timed out, and the get returned it.
    TookEffect,
    /// Under last-write-wins, the get returned this concurrent write instead.
    Displaced(&'a Op, Defeat),
    /// This later write was in flight during the get.
    NewerInFlight(&'a Op),
    /// These nodes were in both quorums, and returned the write to the get; see [`intact_overlap`].
    Overlap(Vec<NodeId>),
}

impl<'a> Freshness<'a> {
    /// `None` if no variant applies, or the get has not ended.
    pub(crate) fn of(view: &View<'a>, write: &'a Op, get: &'a Op) -> Option<Self> {
        let order = view.recording.write_order();
        let end = get.end_by(view.position)?;
        if write.end_by(get.start_at).is_none() {
            return Some(Self::Concurrent);
        }
        if !succeeded(write, get.start_at) {
            let is_returned = end.returned.as_ref().is_some_and(|found| has(found, write));
            return is_returned.then_some(Self::TookEffect);
        }
        if !reflects(view.recording, end, write) {
            let displaces = |winner| Some(Self::Displaced(winner, Defeat::of(&order, write, winner)?));
            return writers(view.trace(), end).find_map(displaces);
        }
        let is_newer = |op: &&Op| {
            op.kind.is_write() && op.start_at > write.start_at && op.end_by(get.start_at).is_none()
        };
        if let Some(newer) = before(view.trace(), &get.key, end.position).find(is_newer) {
            return Some(Self::NewerInFlight(newer));
        }
        let both = intact_overlap(view, write, get);
        (!both.is_empty()).then_some(Self::Overlap(both))
    }
}

const fn counts(slot: &Slot) -> bool {
    matches!(slot.answer, Answered::Counted(..))
}

/// The nodes that had acked `write` when `get` began, including those whose acks came too late to count towards W.
pub(crate) fn acked_before(view: &View<'_>, write: &Op, get: &Op) -> Vec<NodeId> {
    if write.is_preloaded() {
        return counted(write).to_vec();
    }
    let slots =
        Progress::outline(&View { position: get.start_at, ..*view }, write).map(|progress| progress.slots);
    let came = |slot: &&Slot| matches!(slot.answer, Answered::Counted(..) | Answered::Late(_));
    slots.iter().flatten().filter(came).map(Slot::answerer).collect()
}

/// The nodes whose responses counted towards the quorum of a request that has ended.
pub(crate) fn counted(op: &Op) -> &[NodeId] {
    op.end.as_ref().map_or(&[], |end| &end.replies)
}

/// The nodes that were in both the write's quorum and the get's quorum.
pub(crate) fn overlap(write: &Op, get: &Op) -> Vec<NodeId> {
    counted(get).iter().copied().filter(|node| counted(write).contains(node)).collect()
}

/// The nodes in both quorums that explain why `get` saw `write`: they lost no data from their disks in between, and their replies
/// included the write. Empty unless the write had succeeded before the get began.
pub(crate) fn intact_overlap(view: &View<'_>, write: &Op, get: &Op) -> Vec<NodeId> {
    let Some(end) = get.end.as_ref().filter(|end| reflects(view.recording, end, write)) else {
        return Vec::new();
    };
    let Some(read) = Progress::of(view, get).filter(|_| succeeded(write, get.start_at)) else {
        return Vec::new();
    };
    let meanwhile = write.start_at..end.position;
    let is_intact = |node: &NodeId| {
        !lost_disks(view.recording).any(|(position, of)| of == *node && meanwhile.contains(&position))
    };
    let replied_with_it = |node: &NodeId| {
        let slot = read.slots.iter().find(|slot| slot.answerer() == *node);
        slot.and_then(|slot| slot.versions.as_ref())
            .is_some_and(|reply| reflect(view.recording, reply, write))
    };
    overlap(write, get).into_iter().filter(is_intact).filter(replied_with_it).collect()
}

/// The fallback nodes whose responses counted towards a request's quorum.
pub(crate) fn fallbacks(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let slots = Progress::outline(view, op).map(|progress| progress.slots).unwrap_or_default();
    slots.iter().filter(|slot| counts(slot)).filter_map(|slot| slot.fallback).collect()
}

/// Whether the replicas alone could have given a request its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    Enough,
    /// Enough replicas are running, but the coordinator cannot reach enough of them.
    CutOff,
    /// Too few replicas run.
    Down,
}

impl Reach {
    /// Whether the coordinator of `op` could reach enough replicas for `level` in the snapshot `then`, which is taken during the
    /// request. `None` for a consistency level that counts by datacenter.
    pub(crate) fn of(then: &Snapshot, op: &Op, level: Level) -> Option<Self> {
        if level.is_local() || level == Level::EachQuorum {
            return None;
        }
        let owners = then.owners(&op.key);
        let from = op.coordinator.map_or(op.via, |(node, _)| node);
        let enough = |usable: &dyn Fn(NodeId) -> bool| {
            owners.iter().filter(|node| usable(**node)).count() >= level.of(then.replicas()) as usize
        };
        Some(match (enough(&|node| then.reachable(from, node)), enough(&|node| then.reachable(node, node))) {
            (true, _) => Self::Enough,
            (false, true) => Self::CutOff,
            (false, false) => Self::Down,
        })
    }
}
