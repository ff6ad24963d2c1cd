//! Where a put or delete differs from Cassandra's: in the acks that it waits for, and in who keeps its hints.

use super::requests::Request;
use crate::history::trace::{HintFact, MessageRecord};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use ringside_core::{Kind, Level, Message, NodeId, Note, Quorum};

/// Cassandra waits for one more ack for each pending owner of the key. Warns if a write succeeded with fewer acks than that.
pub(super) fn pending_owner(request: &Request<'_>) -> Option<String> {
    let Request { recording, position, config, op, end, level } = *request;
    let is_over = recording.trace().time_of(position) >= op.start + config.timeout;
    if !op.kind.is_write() || end.outcome != OpOutcome::Ok || level == Level::Any || !is_over {
        return None;
    }
    let (setup, coordinator, preference) = (recording.setup(), op.coordinator?.0, request.preference()?);
    // In Cassandra, a higher replication factor has no pending owners.
    if config.n > setup.config.n && config.n as usize > preference.len() {
        return None;
    }
    let pending = pending_owners(request, preference);
    let has_acked = |node: &&NodeId| {
        let is_its_ack = |ack: &MessageRecord| ack.envelope.from == **node && request.arrival(ack).is_some();
        **node == coordinator || request.messages(Kind::WriteAck).any(is_its_ack)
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

/// The nodes that got the write although they are neither replicas nor fallbacks.
fn pending_owners(request: &Request<'_>, preference: &[NodeId]) -> Vec<NodeId> {
    let is_extra = |(_, since): &(NodeId, u64)| {
        request
            .event(*since)
            .is_some_and(|event| event.notes.iter().any(|note| matches!(note, Note::ExtraAck { .. })))
    };
    let mut owners = Vec::from_iter(request.op.coordinator.filter(is_extra).map(|(node, _)| node));
    for MessageRecord { envelope, .. } in request.messages(Kind::Write) {
        let is_hint = matches!(envelope.message, Message::Write { hint_for: Some(_), .. });
        if !is_hint && !preference.contains(&envelope.to) && !owners.contains(&envelope.to) {
            owners.push(envelope.to);
        }
    }
    owners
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
