//! Finds why a get missed a write. The causes are tried in a fixed order: first, that the write would have been discarded wherever
//! it was stored; then, that a replica in both quorums lost the write; and last, the reasons why the quorums have no replica in
//! common.

use super::{EndedRequest, only_datacenter};
use crate::check::copies::synced;
use crate::check::history::{Get, History};
use crate::check::noted::noted;
use crate::check::settings::loses_disk;
use crate::history::staleness::{Misorder, Removal, Staleness};
use crate::history::trace::{Op, OpKind, What};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use ringside_core::{Change, Level, Message, NodeId, Note, Siblings, Transfer};

/// Why a get missed a write regardless of which replicas the write had reached: another write outranked it, merging the replies
/// dropped it, or it is a delete whose tombstone was collected.
pub(in crate::check) fn discarded<'a>(
    history: &History<'a>,
    write: &'a Op,
    get: &EndedRequest<'a>,
) -> Option<Staleness> {
    let is_in_a_reply =
        || get.replied_with(history, write.request).iter().any(|(node, _)| get.end.replies.contains(node));
    outranked(history, write, get)
        .or_else(|| is_in_a_reply().then_some(Staleness::Merged))
        .or_else(|| resurrected(history, write, get))
}

/// Why no replica in the quorum of a get had `write`. `None` unless the write was acknowledged before the get began.
pub(in crate::check) fn of_acknowledged<'a>(
    history: &History<'a>,
    write: &'a Op,
    get: &EndedRequest<'a>,
) -> Option<Staleness> {
    let write = EndedRequest::of(history, write)?;
    if write.end.outcome != OpOutcome::Ok || write.end.position >= get.op.start_at {
        return None;
    }
    not_kept(history, &write, get)
        .or_else(|| write.op.is_acknowledged_by_nobody().then_some(Staleness::NoHint))
        .or_else(|| hint_ack(history, &write))
        .or_else(|| fallback_in_shared_slot(&write, get))
        .or_else(|| no_overlap(history, &write, get))
        .or_else(|| pending_owner(&write))
        .or_else(|| lost_by_new_owner(history, &write, get))
        .or_else(|| moved(history, &write, get))
}

/// Finds a write that won over `write` under last-write-wins, among the writes that the get returned and those that the
/// coordinator of `write` kept.
fn outranked<'a>(history: &History<'a>, write: &'a Op, get: &EndedRequest<'a>) -> Option<Staleness> {
    let mut sent = write.sent.iter().filter_map(|id| {
        let Message::Write { versions, .. } = &history.trace.message(*id).envelope.message else {
            return None;
        };
        Some(versions)
    });
    let written = sent.next().or_else(|| history.end(write)?.returned.as_ref());
    let kept = written.into_iter().flat_map(Siblings::versions).filter_map(|version| history.writer(version));
    history
        .returned(Get { op: get.op, end: get.end })
        .chain(kept)
        .find_map(|winner| outranked_by(history, write, winner))
}

fn outranked_by(history: &History<'_>, write: &Op, winner: &Op) -> Option<Staleness> {
    Some(Staleness::Outranked { winner: winner.request, why: Misorder::of(history, write, winner)? })
}

/// Diagnoses a get that returned a deleted value after one of the nodes that replied had collected the tombstone.
fn resurrected<'a>(history: &History<'a>, delete: &'a Op, get: &EndedRequest<'a>) -> Option<Staleness> {
    if delete.kind != OpKind::Delete
        || !history.returns_deleted_value(Get { op: get.op, end: get.end }, delete)
    {
        return None;
    }
    noted(history.trace, delete.start_at, get.end.position).find_map(|(position, node, note)| {
        let Note::Collected { versions, .. } = note else { return None };
        let is_its_tombstone = versions.versions().iter().any(|version| version.request == delete.request);
        (is_its_tombstone && get.end.replies.contains(&node))
            .then_some(Staleness::Resurrected { node, position })
    })
}

/// Finds a replica that acknowledged the write and was in the get's quorum, and so should have returned the write. Prefers a
/// replica for which the trace shows how it lost the write.
fn not_kept(history: &History<'_>, write: &EndedRequest<'_>, get: &EndedRequest<'_>) -> Option<Staleness> {
    let acked = write.owners_acked_before(history, get.op.start_at);
    let shared: Vec<NodeId> = get.end.replies.iter().copied().filter(|node| acked.contains(node)).collect();
    let has_lost = |node: &NodeId| lost_at(history, write.op, (*node, write.reached(history, *node)), get);
    shared
        .iter()
        .find_map(has_lost)
        .or_else(|| Some(Staleness::NotKept { node: *shared.first()?, loss: None }))
}

/// Finds a node in the get's quorum that had received the write with a range, and has lost it since. The change of the ring is then
/// not to blame.
fn lost_by_new_owner(
    history: &History<'_>,
    write: &EndedRequest<'_>,
    get: &EndedRequest<'_>,
) -> Option<Staleness> {
    (write.op.start_at..get.op.start_at).find_map(|position| {
        let event = history.trace.event(position)?;
        let What::Delivered(id) = event.what else { return None };
        let envelope = &history.trace.message(id).envelope;
        let Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) = &envelope.message
        else {
            return None;
        };
        let is_accepted =
            |note: &Note| matches!(note, Note::BatchReceived { .. } | Note::OwedReceived { .. });
        let has_received = get.end.replies.contains(&envelope.to)
            && event.notes.iter().any(is_accepted)
            && keys.iter().flat_map(|(_, held)| held.versions()).any(|it| it.request == write.op.request);
        has_received.then(|| lost_at(history, write.op, (envelope.to, position), get))?
    })
}

/// Finds a replica in the get's quorum that acknowledged a write and then lost it, even if the write as a whole timed out.
pub(in crate::check) fn lost_after_ack<'a>(
    history: &History<'a>,
    write: &'a Op,
    get: &EndedRequest<'a>,
) -> Option<Staleness> {
    not_kept(history, &EndedRequest::of(history, write)?, get)
        .filter(|cause| !matches!(cause, Staleness::NotKept { loss: None, .. }))
}

/// Finds how `node` lost a write between the position `since`, at which it had the write, and the end of the get.
pub(in crate::check) fn lost_at(
    history: &History<'_>,
    write: &Op,
    (node, since): (NodeId, u64),
    get: &EndedRequest<'_>,
) -> Option<Staleness> {
    let setup = history.setup;
    let trace = history.trace;
    let until = get.end.position;
    let came = trace.time_of(since);
    let mut acts = trace.acts().filter(|(position, _)| since < *position && *position <= until);
    let of_disk = acts.find_map(|(position, event)| {
        let act = event.act()?;
        // Preloaded data is already on the disk when a node first starts, so only a wipe removes it.
        let is_kept = if write.is_preloaded() {
            !matches!(act, Act::Wipe(_))
        } else {
            matches!(act, Act::Crash(_)) && setup.sync.is_some_and(|every| synced(every, came, event.at))
        };
        let loss =
            if matches!(act, Act::Wipe(_)) { Removal::Wiped(position) } else { Removal::Reverted(position) };
        (loses_disk(setup, act) == Some(node) && !is_kept).then_some((position, loss))
    });
    // A lost disk is not to blame if the node had already forgotten the key.
    let until = of_disk.map_or(until, |(position, _)| position);
    let mut there = noted(trace, since, until).filter(|(_, at, _)| *at == node);
    let not_kept = |loss| Staleness::NotKept { node, loss: Some(loss) };
    let forgotten = there.find_map(|(position, _, note)| {
        if let Note::Collected { key, versions, .. } = note
            && *key == write.key
        {
            // A tombstone with a later timestamp had discarded the write, whether it was collected or not.
            let mut deletes = versions.versions().iter().filter_map(|version| history.writer(version));
            let outranked = deletes.find_map(|delete| outranked_by(history, write, delete));
            return Some(outranked.unwrap_or(not_kept(Removal::Collected(position))));
        }
        matches!(note, Note::RangeDropped { keys, .. } if keys.contains(&write.key))
            .then_some(not_kept(Removal::Dropped(position)))
    });
    forgotten.or(of_disk.map(|(_, loss)| not_kept(loss)))
}

fn hint_ack(history: &History<'_>, write: &EndedRequest<'_>) -> Option<Staleness> {
    let (holder, owner) = write.counted_fallbacks().next()?;
    (history.trace.level(history.setup, write.op) == Level::Any)
        .then_some(Staleness::HintAck { holder, owner })
}

/// Finds a fallback that answered one request in place of a replica which, itself or through a fallback, also counted for the
/// other request. Had that replica answered both, the get would have found the write. If the replica's range moved between the two
/// requests, the node on the other end of that move counts as the same replica.
fn fallback_in_shared_slot(write: &EndedRequest<'_>, get: &EndedRequest<'_>) -> Option<Staleness> {
    let shared = |own: &EndedRequest<'_>, other: &EndedRequest<'_>| {
        own.fallback(|owner| {
            let has_moved = !other.preference.contains(&owner);
            let mut slots = other.end.replies.iter().filter_map(|node| other.slot_of(*node));
            slots.any(|slot| slot == owner || has_moved && !own.preference.contains(&slot))
        })
    };
    shared(write, get).or_else(|| shared(get, write))
}

/// Diagnoses a stale read whose quorums did not have to overlap, because R + W ≤ N.
fn no_overlap(history: &History<'_>, write: &EndedRequest<'_>, get: &EndedRequest<'_>) -> Option<Staleness> {
    // If both requests waited for the same datacenter, only its replicas matter for their overlap.
    let here =
        only_datacenter(history, write.op).filter(|here| only_datacenter(history, get.op) == Some(here));
    let there = here.and_then(|here| history.setup.centres.iter().find(|centre| centre.name == here));
    let are_few =
        |of: &EndedRequest<'_>| write.need + get.need <= there.map_or(of.n(), |centre| centre.copies);
    if !are_few(write) || !are_few(get) {
        return None;
    }
    // A node can be in both quorums and still lack the write: it was a fallback for one of the requests, and may have handed its
    // hint off in between.
    let is_shared = |node: NodeId| write.end.replies.contains(&node) && get.end.replies.contains(&node);
    let shared = [write, get].into_iter().find_map(|request| {
        let (fallback, owner) = request.counted_fallbacks().find(|(fallback, _)| is_shared(*fallback))?;
        Some(Staleness::Fallback { request: request.op.request, fallback, owner })
    });
    let is_disjoint = !write.end.replies.iter().any(|node| is_shared(*node));
    shared.or(is_disjoint.then_some(Staleness::NoOverlap { n: get.n(), r: get.need, w: write.need }))
}

fn pending_owner(write: &EndedRequest<'_>) -> Option<Staleness> {
    let node = write.end.replies.iter().find(|node| write.slot_of(**node).is_none())?;
    Some(Staleness::PendingOwner { node: *node })
}

/// Why the preference list of a get differs from that of the earlier request `before`: N or the membership changed. `None` if the
/// lists have the same nodes.
pub(in crate::check) fn moved(
    history: &History<'_>,
    before: &EndedRequest<'_>,
    get: &EndedRequest<'_>,
) -> Option<Staleness> {
    let only_in = |one: &EndedRequest<'_>, other: &EndedRequest<'_>| -> Vec<NodeId> {
        one.preference.iter().copied().filter(|node| !other.preference.contains(node)).collect()
    };
    let differing = [only_in(before, get), only_in(get, before)].concat();
    if differing.is_empty() {
        return None;
    }
    changed_n(history, before, get).or_else(|| changed_members(history, &differing, get.end.position))
}

fn changed_n(history: &History<'_>, before: &EndedRequest<'_>, get: &EndedRequest<'_>) -> Option<Staleness> {
    let acts = history.trace.acts().take_while(|(position, _)| *position <= get.end.position);
    let sets = acts.filter_map(|(position, event)| {
        let Some(Act::Set(change)) = event.act() else { return None };
        change.n.map(|n| (n, position))
    });
    // The configured N may exceed the get's number of replicas, since the cluster may have fewer than N nodes.
    let fits = |(n, _): &(u32, u64)| get.n() != before.n() && *n >= get.n();
    let (to, position) = sets.filter(fits).min_by_key(|(n, position)| (*n, std::cmp::Reverse(*position)))?;
    Some(Staleness::ChangedN { from: before.n(), to, position })
}

/// The last membership change up to `until` that involves one of `nodes`, or else the last membership change of all. Fixed
/// partitions and racks can move keys between nodes that a change does not involve.
fn changed_members(history: &History<'_>, nodes: &[NodeId], until: u64) -> Option<Staleness> {
    let mut last = None;
    let mut last_of_these = None;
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
