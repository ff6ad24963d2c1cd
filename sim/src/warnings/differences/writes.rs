//! Where a put or delete differs from Cassandra's: in the acks that it waits for, and in the version that it sends.

use super::requests::Request;
use crate::trace::{MessageRecord, OpOutcome};
use ringside_core::{Kind, Level, Message, NodeId, Versions};

/// Cassandra waits for one more ack for each pending owner of the key. Warns if a write succeeded without so many.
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

/// The nodes that were sent the write although they are neither replicas nor fallbacks.
fn pending_owners(request: &Request<'_>, preference: &[NodeId]) -> Vec<NodeId> {
    let mut owners = Vec::new();
    for MessageRecord { envelope, .. } in request.messages(Kind::Write) {
        let is_hint = matches!(envelope.message, Message::Write { hint_for: Some(_), .. });
        if !is_hint && !preference.contains(&envelope.to) && !owners.contains(&envelope.to) {
            owners.push(envelope.to);
        }
    }
    owners
}

/// Our coordinator sends the version that wins on its own disk, and Cassandra's the new one. Warns if a replica stored it.
pub(super) fn kept_version(request: &Request<'_>) -> Option<String> {
    let Request { recording, config, op, .. } = *request;
    if config.versions != Versions::LastWriteWins {
        return None;
    }
    request.messages(Kind::Write).find_map(|sent| {
        let Message::Write { versions, .. } = &sent.envelope.message else { return None };
        let sent_instead = versions.versions().first().filter(|version| version.request != op.request)?;
        let kept = recording.trace().op(sent_instead.request).filter(|_| request.has_changed_a_copy(sent))?;
        let (coordinator, replica) = (request.name(sent.envelope.from), request.name(sent.envelope.to));
        Some(format!(
            "{} lost to {} at its coordinator {coordinator}, which sent that version instead, and {replica} stored it. \
             Cassandra sends the new write to every replica, so {replica} would get {} and still lack {}.",
            request.subject(),
            kept.id,
            op.id,
            kept.id
        ))
    })
}
