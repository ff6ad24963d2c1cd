//! Where a put or delete differs from Cassandra's: in the acks that it waits for, and in who keeps its hints.

use super::requests::Request;
use crate::check::noted::noted;
use crate::history::trace::{HintFact, MessageRecord};
use crate::model::act::Act;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::node::plan::Move;
use ringside_core::{Change, Kind, Level, NodeId, Note, Quorum};
use std::rc::Rc;

/// Cassandra waits for one more ack for each pending owner of the key. Warns if a write succeeded with fewer acks than that.
pub(super) fn pending_owner(request: &Request<'_>) -> Option<String> {
    let Request { recording, position, config, op, end, level, .. } = *request;
    let has_timed_out = recording.trace().time_of(position) >= op.start + config.timeout;
    let is_over = recording.ends_at(position) || has_timed_out;
    if !op.kind.is_write() || end.outcome != OpOutcome::Ok || level == Level::Any || !is_over {
        return None;
    }
    let (setup, (coordinator, began), preference) =
        (recording.setup(), op.coordinator?, request.preference()?);
    // In Cassandra, a higher replication factor has no pending owners.
    if config.n > setup.config.n && config.n as usize > preference.len() {
        return None;
    }
    let pending = pending_owners(request, coordinator, began, preference);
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

/// The nodes that were becoming owners of the key, as far as the coordinator knew at the position `began`. It does not send the write
/// to one that it suspects.
fn pending_owners(
    request: &Request<'_>,
    coordinator: NodeId,
    began: u64,
    preference: &[NodeId],
) -> Vec<NodeId> {
    let Request { recording, position, op, .. } = *request;
    let all = request.pending.get_or_init(|| PendingMoves::of_each_node(recording, position));
    let Some(known) = all[coordinator.index()].iter().rfind(|it| it.since <= began) else {
        return Vec::new();
    };
    let token = recording.ring().position(&op.key);
    let moves = known.moves.iter().filter(|moved| moved.contains(token));
    moves.map(|moved| moved.to).filter(|node| !preference.contains(node)).collect()
}

/// The moves of the membership change that a node takes for pending, from a position on. There are none between changes.
#[derive(Clone)]
pub(super) struct PendingMoves {
    since: u64,
    moves: Rc<[Move]>,
}

impl PendingMoves {
    /// What each node has known up to a position, indexed by [`NodeId`] and in the order of time.
    fn of_each_node(recording: &Recording, position: u64) -> Vec<Vec<Self>> {
        let mut all = vec![Vec::new(); recording.setup().names.len()];
        // Only the claimant's note has the moves.
        let mut begun: Vec<(u32, &Change, Rc<[Move]>)> = Vec::new();
        for (since, node, note) in noted(recording.trace(), 0, position) {
            if let Note::ChangeBegun { epoch, change, moves } = note {
                begun.push((*epoch, change, moves[..].into()));
            }
            if let Note::ChangeBegun { epoch, change, .. } | Note::ChangeHeard { epoch, change } = note {
                let heard = begun.iter().rfind(|it| (it.0, it.1) == (*epoch, change));
                all[node.index()].extend(heard.map(|(.., moves)| Self { since, moves: Rc::clone(moves) }));
            } else if matches!(note, Note::Switched { .. } | Note::ChangeAborted { .. }) {
                all[node.index()].push(Self { since, moves: Rc::default() });
            }
        }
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
