//! Finds why a get missed a write. The causes are tried in one order: a write that would have been discarded anyway, then a
//! replica that both requests share, and only then the reasons why they share none.

use super::{Part, Removal, Staleness, only_datacenter};
use crate::act::Act;
use crate::check::copies::synced;
use crate::check::history::{Get, History};
use crate::check::noted::noted;
use crate::check::settings::loses_disk;
use crate::check::timestamps::Misorder;
use crate::trace::{Op, OpKind, OpOutcome, What};
use ringside_core::{Change, Level, Message, NodeId, Note, Siblings};

/// The causes that do not depend on which nodes the write has reached.
pub(in crate::check) fn discarded<'a>(
    history: &History<'a>,
    write: &'a Op,
    get: &Part<'a>,
) -> Option<Staleness> {
    let is_in_a_reply =
        || get.replied_with(history, write.request).iter().any(|(node, _)| get.end.replies.contains(node));
    outranked(history, write, get)
        .or_else(|| is_in_a_reply().then_some(Staleness::Merged))
        .or_else(|| resurrected(history, write, get))
}

/// Why the quorum of a get did not have a write; `None` unless that was acknowledged before the get began.
pub(in crate::check) fn of_acknowledged<'a>(
    history: &History<'a>,
    write: &'a Op,
    get: &Part<'a>,
) -> Option<Staleness> {
    let write = Part::of(history, write)?;
    if write.end.outcome != OpOutcome::Ok || write.end.position >= get.op.start_at {
        return None;
    }
    not_kept(history, &write, get)
        .or_else(|| hint_ack(history, &write))
        .or_else(|| fallback_in_shared_slot(&write, get))
        .or_else(|| no_overlap(history, &write, get))
        .or_else(|| pending_owner(&write))
        .or_else(|| moved(history, &write, get))
}

/// A write that won over this one: among those that the get returned, or at the coordinator of the write.
fn outranked<'a>(history: &History<'a>, write: &'a Op, get: &Part<'a>) -> Option<Staleness> {
    let mut sent = write.sent.iter().filter_map(|id| {
        let Message::Write { versions, .. } = &history.trace.message(*id).envelope.message else {
            return None;
        };
        Some(versions)
    });
    let written = sent.next().or_else(|| history.end(write)?.returned.as_ref());
    let kept = written.into_iter().flat_map(Siblings::versions).filter_map(|version| history.writer(version));
    history.returned(Get { op: get.op, end: get.end }).chain(kept).find_map(|winner| {
        Some(Staleness::Outranked { winner: winner.request, why: Misorder::of(history, write, winner)? })
    })
}

fn resurrected<'a>(history: &History<'a>, delete: &'a Op, get: &Part<'a>) -> Option<Staleness> {
    let deleted = history.superseded_by(std::iter::once(delete));
    let is_deleted = |found: &Op| found.kind != OpKind::Delete && history.is_superseded(found, &deleted);
    if delete.kind != OpKind::Delete || !history.returned(Get { op: get.op, end: get.end }).any(is_deleted) {
        return None;
    }
    noted(history.trace, delete.start_at, get.end.position).find_map(|(position, node, note)| {
        let Note::Collected { versions, .. } = note else { return None };
        let is_its_tombstone = versions.versions().iter().any(|version| version.request == delete.request);
        (is_its_tombstone && get.end.replies.contains(&node))
            .then_some(Staleness::Resurrected { node, position })
    })
}

/// An owner that acked the write and counted for the get. One whose loss the run shows comes first.
fn not_kept(history: &History<'_>, write: &Part<'_>, get: &Part<'_>) -> Option<Staleness> {
    let acked = write.owners_acked_before(history, get.op.start_at);
    let shared: Vec<NodeId> = get.end.replies.iter().copied().filter(|node| acked.contains(node)).collect();
    let has_lost = |node: &NodeId| lost_at(history, write.op, (*node, write.reached(history, *node)), get);
    shared
        .iter()
        .find_map(has_lost)
        .or_else(|| Some(Staleness::NotKept { node: *shared.first()?, loss: None }))
}

/// What took a write from a node between `since`, when the node had it, and the end of the get.
pub(in crate::check) fn lost_at(
    history: &History<'_>,
    write: &Op,
    (node, since): (NodeId, u64),
    get: &Part<'_>,
) -> Option<Staleness> {
    let (setup, trace, until) = (history.setup, history.trace, get.end.position);
    let came = trace.time_of(since);
    let mut acts = trace.acts().filter(|(position, _)| since < *position && *position <= until);
    let of_disk = acts.find_map(|(position, event)| {
        let What::Act { act, .. } = &event.what else { return None };
        // Preloaded data is on the disk that a node starts on.
        let is_kept = if write.is_preloaded() {
            !matches!(act, Act::Wipe(_))
        } else {
            matches!(act, Act::Crash(_)) && setup.sync.is_some_and(|every| synced(every, came, event.at))
        };
        let loss =
            if matches!(act, Act::Wipe(_)) { Removal::Wiped(position) } else { Removal::Reverted(position) };
        (loses_disk(setup, act) == Some(node) && !is_kept).then_some(loss)
    });
    let loss = of_disk.or_else(|| {
        let mut there = noted(trace, since, until).filter(|(_, at, _)| *at == node);
        there.find_map(|(position, _, note)| {
            if matches!(note, Note::Collected { key, .. } if *key == write.key) {
                return Some(Removal::Collected(position));
            }
            matches!(note, Note::RangeDropped { keys, .. } if keys.contains(&write.key))
                .then_some(Removal::Dropped(position))
        })
    })?;
    Some(Staleness::NotKept { node, loss: Some(loss) })
}

fn hint_ack(history: &History<'_>, write: &Part<'_>) -> Option<Staleness> {
    let (holder, owner) = write.counted_fallbacks().next()?;
    (history.trace.level(history.setup, write.op) == Level::Any)
        .then_some(Staleness::HintAck { holder, owner })
}

/// A fallback that filled a slot which counted for both requests. The owner in its place would have had the write.
fn fallback_in_shared_slot(write: &Part<'_>, get: &Part<'_>) -> Option<Staleness> {
    let counts_for =
        |part: &Part<'_>, owner| part.end.replies.iter().any(|node| part.slot_of(*node) == Some(owner));
    write.fallback(|owner| counts_for(get, owner)).or_else(|| get.fallback(|owner| counts_for(write, owner)))
}

fn no_overlap(history: &History<'_>, write: &Part<'_>, get: &Part<'_>) -> Option<Staleness> {
    // If both requests waited for the same datacenter, only its replicas matter for their overlap.
    let here =
        only_datacenter(history, write.op).filter(|here| only_datacenter(history, get.op) == Some(here));
    let there = here.and_then(|here| history.setup.centres.iter().find(|centre| centre.name == here));
    let are_few = |of: &Part<'_>| write.need + get.need <= there.map_or(of.n(), |centre| centre.copies);
    if !are_few(write) || !are_few(get) {
        return None;
    }
    // A node can count for both in different roles, and have handed its hint on meanwhile.
    let is_shared = |node: NodeId| write.end.replies.contains(&node) && get.end.replies.contains(&node);
    let shared = [write, get].into_iter().find_map(|part| {
        let (fallback, owner) = part.counted_fallbacks().find(|(fallback, _)| is_shared(*fallback))?;
        Some(Staleness::Fallback { request: part.op.request, fallback, owner })
    });
    let is_disjoint = !write.end.replies.iter().any(|node| is_shared(*node));
    shared.or(is_disjoint.then_some(Staleness::NoOverlap { n: get.n(), r: get.need, w: write.need }))
}

fn pending_owner(write: &Part<'_>) -> Option<Staleness> {
    let node = write.end.replies.iter().find(|node| write.slot_of(**node).is_none())?;
    Some(Staleness::PendingOwner { node: *node })
}

/// Why a get had other replicas than the request before it.
pub(in crate::check) fn moved(history: &History<'_>, before: &Part<'_>, get: &Part<'_>) -> Option<Staleness> {
    let only_in = |one: &Part<'_>, other: &Part<'_>| -> Vec<NodeId> {
        one.preference.iter().copied().filter(|node| !other.preference.contains(node)).collect()
    };
    let differing = [only_in(before, get), only_in(get, before)].concat();
    if differing.is_empty() {
        return None;
    }
    changed_n(history, before, get).or_else(|| changed_members(history, &differing, get.end.position))
}

fn changed_n(history: &History<'_>, before: &Part<'_>, get: &Part<'_>) -> Option<Staleness> {
    let acts = history.trace.acts().take_while(|(position, _)| *position <= get.end.position);
    let sets = acts.filter_map(|(position, event)| {
        let What::Act { act: Act::Set(change), .. } = &event.what else { return None };
        change.n.map(|n| (n, position))
    });
    // With fewer than N nodes, a get has fewer than N replicas.
    let fits = |(n, _): &(u32, u64)| get.n() != before.n() && *n >= get.n();
    let (to, position) = sets.filter(fits).min_by_key(|(n, position)| (*n, std::cmp::Reverse(*position)))?;
    Some(Staleness::ChangedN { from: before.n(), to, position })
}

/// The last change of members that concerns one of these nodes. Fixed partitions and racks also move keys between other nodes, so
/// if there is none, it is the last change of all.
fn changed_members(history: &History<'_>, nodes: &[NodeId], until: u64) -> Option<Staleness> {
    let (mut last, mut last_of_these) = (None, None);
    let mut latest_epoch = 0;
    for (position, _, note) in noted(history.trace, 0, until) {
        let Note::Switched { epoch, change } = note else { continue };
        if *epoch <= latest_epoch || matches!(change, Change::Replicas(_)) {
            continue;
        }
        latest_epoch = *epoch;
        last = Some(Staleness::ChangedMembers { epoch: *epoch, position });
        if nodes.iter().any(|node| change.concerns(*node) || change.dead().contains(node)) {
            last_of_these = last;
        }
    }
    last_of_these.or(last)
}
