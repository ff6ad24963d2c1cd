//! The causes of an answer. Each is given only if the run shows it.

use super::answer::{reflect, reflects, writers};
use super::delivery::discards;
use super::progress::{Answered, Progress, Slot};
use super::writes::{Defeat, has};
use super::{before, event, succeeded};
use crate::View;
use ringside_core::{Level, NodeId, Note};
use ringside_sim::check::lost_disks;
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, Event, Op, Snapshot, What};

/// Why a get missed a write.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Staleness<'a> {
    /// Under last-write-wins, the write lost to this one.
    Outranked(&'a Op, Defeat),
    /// A reply had the write, and merging the replies dropped it.
    Merged,
    /// The write is a delete. A replica that replied had collected its tombstone, and the get returned the deleted data.
    Collected,
    /// This replica acked the write, and its disk was wiped afterwards.
    Wiped(NodeId),
    /// This replica acked the write, and replied without it.
    NotKept(NodeId),
    /// One slot of the preference list counted for both requests, but this fallback filled it for the write.
    FallbackWrote(NodeId),
    /// One slot of the preference list counted for both requests, but this fallback filled it for the get.
    FallbackRead(NodeId),
    /// The same replicas were asked, and none counted for both.
    NoOverlap,
    /// The get asked a node that was no replica when the write was made.
    ReplicasChanged,
}

impl<'a> Staleness<'a> {
    /// `None` if none of the causes holds.
    pub(crate) fn of(view: &View<'a>, write: &'a Op, get: &'a Op) -> Option<Self> {
        let (order, end) = (view.recording.write_order(), get.end.as_ref()?);
        let kept = discards(view.recording, write).first().and_then(|discard| discard.kept);
        let mut winners = writers(view.trace(), end).chain(kept);
        if let Some((winner, defeat)) =
            winners.find_map(|winner| Some((winner, Defeat::of(&order, write, winner)?)))
        {
            return Some(Self::Outranked(winner, defeat));
        }
        let read = Progress::of(view, get)?;
        let replies = || read.slots.iter().filter(|slot| counts(slot));
        if replies().any(|slot| slot.versions.as_ref().is_some_and(|versions| has(versions, write))) {
            return Some(Self::Merged);
        }
        let is_deleted = |found: &Op| found.kind != OpKind::Delete && order.supersedes(write, found);
        if write.kind == OpKind::Delete
            && writers(view.trace(), end).any(is_deleted)
            && collectors(view, write, end.position).any(|node| counted(get).contains(&node))
        {
            return Some(Self::Collected);
        }
        let acked = acked_before(view, write, get);
        let written = Progress::outline(view, write).filter(|_| !write.is_preloaded());
        let slots = written.as_ref().map_or(&[][..], |written| &written.slots);
        let is_replica = |node| {
            if write.is_preloaded() {
                acked.contains(&node)
            } else {
                slots.iter().any(|slot| slot.node == node)
            }
        };
        if let Some(both) =
            replies().map(Slot::answerer).find(|node| acked.contains(node) && is_replica(*node))
        {
            let wipes = |(position, event): (u64, &Event)| {
                let acked_at = write.end.as_ref().map_or(0, |end| end.position);
                (acked_at..get.start_at).contains(&position)
                    && matches!(event.what, What::Act { act: Act::Wipe(node), .. } if node == both)
            };
            let is_wiped = counted(write).contains(&both) && view.trace().acts().any(wipes);
            return Some(if is_wiped { Self::Wiped(both) } else { Self::NotKept(both) });
        }
        let fallback = replies().find_map(|reply| {
            let ack = slots.iter().find(|slot| slot.node == reply.node && counts(slot));
            let is_shared = ack.is_some() || write.is_preloaded() && is_replica(reply.node);
            ack.and_then(|ack| ack.fallback)
                .map(Self::FallbackWrote)
                .or(reply.fallback.filter(|_| is_shared).map(Self::FallbackRead))
        });
        let is_disjoint = replies().all(|reply| !acked.contains(&reply.answerer()));
        let same = replies().all(|reply| is_replica(reply.node));
        fallback.or(is_disjoint.then_some(if same { Self::NoOverlap } else { Self::ReplicasChanged }))
    }
}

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
    /// See [`intact_overlap`].
    Overlap(Vec<NodeId>),
}

impl<'a> Freshness<'a> {
    /// `None` if none of these holds, or the get has not ended.
    pub(crate) fn of(view: &View<'a>, write: &'a Op, get: &'a Op) -> Option<Self> {
        let (order, end) = (view.recording.write_order(), get.end_by(view.position)?);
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

/// The nodes that had collected the tombstone of a delete at a position.
fn collectors<'v>(view: &'v View<'_>, delete: &'v Op, until: u64) -> impl Iterator<Item = NodeId> + 'v {
    let collects = |note: &Note| matches!(note, Note::Collected { versions, .. } if has(versions, delete));
    let events = (delete.start_at..=until).filter_map(|position| event(view.trace(), position));
    events.filter(move |event| event.notes.iter().any(collects)).filter_map(|event| {
        if let What::Delivered(id) = event.what {
            return Some(view.trace().message(id).envelope.to);
        }
        if let What::Woke(node, _) = event.what { Some(node) } else { None }
    })
}

const fn counts(slot: &Slot) -> bool {
    matches!(slot.answer, Answered::Counted(..))
}

/// The nodes that had acked a write when a get began, even too late to count.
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

/// The nodes that counted for both a write and a get.
pub(crate) fn overlap(write: &Op, get: &Op) -> Vec<NodeId> {
    counted(get).iter().copied().filter(|node| counted(write).contains(node)).collect()
}

/// The nodes of the [`overlap`] that explain why a get saw a write: the write had succeeded before the get began, and they
/// lost no data from their disks meanwhile, and replied with it.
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

/// The fallbacks that counted for a request.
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
    /// `then` is a snapshot taken during the request. `None` for a level that counts by datacenter.
    pub(crate) fn of(then: &Snapshot, op: &Op, level: Level) -> Option<Self> {
        if level.is_local() || level == Level::EachQuorum {
            return None;
        }
        let (owners, from) = (then.owners(&op.key), op.coordinator.map_or(op.via, |(node, _)| node));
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
