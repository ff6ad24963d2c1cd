//! Where a put or delete differs from Cassandra's: in the acks that it waits for, and in who keeps its hints.

use super::requests::Request;
use crate::check::noted::noted;
use crate::history::trace::{HintFact, MessageRecord, Trace};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use ringside_core::node::plan::Move;
use ringside_core::{Change, Kind, Level, NodeId, Note, Quorum};
use std::ops::Range;

/// Cassandra waits for one more ack for each pending owner of the key. Warns if a write succeeded with fewer acks than that.
pub(super) fn pending_owner(request: &Request<'_>) -> Option<String> {
    let Request { recording, position, config, op, end, level, .. } = *request;
    let is_end = position == recording.len() && recording.story_is_over() && !recording.is_cut_short();
    let has_timed_out = recording.trace().time_of(position) >= op.start + config.timeout;
    let is_over = is_end || has_timed_out;
    if !op.kind.is_write() || end.outcome != OpOutcome::Ok || level == Level::Any || !is_over {
        return None;
    }
    let (setup, (coordinator, began), preference) =
        (recording.setup(), op.coordinator?, request.preference()?);
    // In Cassandra, a higher replication factor has no pending owners.
    if config.n > setup.config.n && config.n as usize > preference.len() {
        return None;
    }
    let pending = pending_owners(request, began, preference);
    let has_acked = |node: &&NodeId| {
        let is_its_ack = |ack: &MessageRecord| ack.envelope.from == **node && request.arrival(ack).is_some();
        // An `until` can end the run before the timeout, while a message to or from the node is still in flight.
        let is_in_flight = |sent: &MessageRecord| {
            sent.fate.is_none() && [sent.envelope.from, sent.envelope.to].contains(node)
        };
        let may_ack = || {
            !has_timed_out
                && [Kind::Write, Kind::WriteAck]
                    .into_iter()
                    .any(|kind| request.messages(kind).any(is_in_flight))
        };
        **node == coordinator || request.messages(Kind::WriteAck).any(is_its_ack) || may_ack()
    };
    pending.iter().find_map(|owner| {
        let is_by_datacenter = level.is_local() || level == Level::EachQuorum;
        let counts = |node: &&NodeId| !is_by_datacenter || setup.centre(**node) == setup.centre(*owner);
        let usual = end.replies.iter().filter(counts).count();
        let needed = usual + pending.iter().filter(counts).count();
        let acks = preference.iter().chain(&pending).filter(counts).filter(has_acked).count();
        // A datacenter from which the level needs no ack does not need one for its pending owners either.
        (usual > 0 && acks < needed).then(|| {
            format!(
                "{} succeeded while {} was becoming an owner of its key. Cassandra then waits for one more ack for each such \
                 node, {needed} in all, and only {acks} came in time, so the {} would fail there.",
                request.subject(),
                request.name(*owner),
                op.kind.name()
            )
        })
    })
}

/// The nodes that were becoming owners of the key. A coordinator does not send the write to one that it suspects.
fn pending_owners(request: &Request<'_>, began: u64, preference: &[NodeId]) -> Vec<NodeId> {
    let Some(change) = request.changes.iter().find(|it| it.positions.contains(&began)) else {
        return Vec::new();
    };
    let position = request.recording.ring().position(&request.op.key);
    let moves = change.moves.iter().filter(|moved| moved.contains(position));
    moves.map(|moved| moved.to).filter(|node| !preference.contains(node)).collect()
}

/// A membership change, from its beginning until the first node has switched to it or aborted it.
pub(super) struct PendingChange<'r> {
    positions: Range<u64>,
    moves: &'r [Move],
}

impl<'r> PendingChange<'r> {
    /// Those that have begun by a position.
    pub(super) fn all(trace: &'r Trace, position: u64) -> Vec<Self> {
        let mut all = Vec::new();
        let mut pending: Option<(&Change, Self)> = None;
        for (at, _, note) in noted(trace, 0, position) {
            let ended = if let Note::ChangeBegun { change, moves, .. } = note {
                pending.replace((change, Self { positions: at..u64::MAX, moves }))
            } else if let Note::Switched { change, .. } | Note::ChangeAborted { change } = note {
                pending.take_if(|(awaited, _)| *awaited == change)
            } else {
                None
            };
            all.extend(ended.map(|(_, it)| Self { positions: it.positions.start..at, ..it }));
        }
        all.extend(pending.map(|(_, it)| it));
        all
    }
}

/// Warns if a fallback's hint has acknowledged a write, and was undelivered when the coordinator stopped. Cassandra keeps that hint
/// on the coordinator.
pub(super) fn hint_on_fallback(request: &Request<'_>) -> Option<String> {
    let Request { recording, position, config, op, end, .. } = *request;
    let trace = recording.trace();
    let (coordinator, _) = op.coordinator.filter(|_| config.quorum == Quorum::Strict)?;
    let (hint, stored) = op
        .hinted
        .iter()
        .find(|(hint, _)| hint.holder != coordinator && end.replies.contains(&hint.holder))?;
    let mut later = trace.acts().filter(|(at, _)| (*stored..=position).contains(at));
    let (fault, _) = later.find(|(_, event)| event.act().and_then(Act::stops) == Some(coordinator))?;
    let since = trace.hints().range(trace.hints().partition_point(|record| record.position < *stored)..);
    let was_delivered = since.iter().take_while(|record| record.position < fault).any(|record| {
        (record.fact, record.holder, record.owner, &record.key)
            == (HintFact::Merged, hint.holder, hint.owner, &op.key)
    });
    (!was_delivered).then(|| {
        format!(
            "{} left its hint for {} on {}. Cassandra keeps it on the coordinator, {}, as hint_holder = \"coordinator\" does, \
             and replays it only while that node is up and in reach.",
            request.subject(),
            request.name(hint.owner),
            request.name(hint.holder),
            request.name(coordinator)
        )
    })
}
