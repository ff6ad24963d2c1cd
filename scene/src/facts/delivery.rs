//! Where the messages of a request went, and which nodes discarded its write.

use super::writes::{Defeat, has};
use crate::View;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Key, Kind, Message, NodeId, Note, RequestId, Siblings, Transfer, Wake};
use ringside_sim::trace::Loss;
use ringside_sim::{Event, MessageRecord, Op, Recording, Trace, What};

/// A write that a node dropped on arrival, since the node held another write that wins under last-write-wins.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Discard<'a> {
    pub(crate) node: NodeId,
    pub(crate) position: u64,
    pub(crate) defeat: Defeat,
    /// The write that the node kept, if the node is the coordinator and sends that write to the replicas instead of the discarded
    /// one.
    pub(crate) kept: Option<&'a Op>,
}

/// The messages of one kind that were sent for a request up to the view's position.
pub(crate) fn sent<'a>(
    view: &View<'a>,
    op: &'a Op,
    kind: Kind,
) -> impl Iterator<Item = &'a MessageRecord> + use<'a> {
    let trace = view.trace();
    let position = view.position;
    let all = op.sent.iter().map(|id| trace.message(*id));
    all.filter(move |sent| sent.sent_at <= position && sent.envelope.message.kind() == kind)
}

/// The receivers of messages, each once.
pub(crate) fn receivers<'a>(messages: impl Iterator<Item = &'a MessageRecord>) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for message in messages {
        if !nodes.contains(&message.envelope.to) {
            nodes.push(message.envelope.to);
        }
    }
    nodes
}

/// Whether a message was sent because its get was slower than most reads.
pub(crate) fn is_speculative(trace: &Trace, message: &MessageRecord) -> bool {
    trace.event(message.sent_at).is_some_and(|event| matches!(event.what, What::Woke(_, Wake::SlowRead(_))))
}

/// Whether its receiver discards a message, at any time in the run, because it is older than the timeout.
pub(crate) fn expires(message: &MessageRecord) -> bool {
    message.fate.is_some_and(|fate| fate.lost == Some(Loss::Expired))
}

/// Whether a request is a get that asks only as many replicas as it needs.
pub(crate) fn asks_only_needed(view: &View<'_>, op: &Op) -> bool {
    !op.kind.is_write() && view.setup().config.reads_only_needed()
}

/// The nodes to which an event sends a read message for `op`.
pub(crate) fn asked_in(trace: &Trace, event: &Event, op: &Op) -> Vec<NodeId> {
    let sent = event.sent.iter().map(|id| trace.message(*id));
    receivers(sent.filter(
        |sent| matches!(sent.envelope.message, Message::Read { request, .. } if request == op.request),
    ))
}

/// The other nodes that the coordinator contacted when it began the request: replicas, fallbacks and joining nodes.
pub(crate) fn fan_out(view: &View<'_>, op: &Op) -> Vec<NodeId> {
    let Some((_, position)) = op.coordinator else { return Vec::new() };
    receivers(sent(
        &View { position, ..*view },
        op,
        if op.kind.is_write() { Kind::Write } else { Kind::Read },
    ))
}

/// Whether the coordinator read or wrote its own copy of the key when it began the request: as a replica, a fallback or a pending
/// owner.
pub(crate) fn has_own_copy(trace: &Trace, op: &Op) -> bool {
    let is_own_response = |note: &Note| matches!(note, Note::Counted { request, .. } | Note::NotCounted { request, .. } | Note::ExtraAck { request, .. } if *request == op.request);
    op.coordinator
        .and_then(|(_, since)| trace.event(since))
        .is_some_and(|event| event.notes.iter().any(is_own_response))
}

/// The versions of a key that a message brings to another node; `None` if it brings none.
pub(crate) fn carried<'m>(message: &'m Message, key: &Key) -> Option<&'m Siblings> {
    if let Message::Write { key: of, versions, .. } | Message::Repair { key: of, versions, .. } = message {
        return (of == key).then_some(versions);
    }
    let (Message::Hint { hints: keys, .. }
    | Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. })
    | Message::Merkle { comparison: Comparison::Versions { versions: keys, .. }, .. }) = message
    else {
        return None;
    };
    keys.iter().find(|(of, _)| of == key).map(|(_, versions)| versions)
}

/// Whether a message brings a value to another node: a write, a forwarded request, a reply, a repair, hints, or keys that are
/// synchronised or transferred.
pub(crate) const fn carries_value(message: &Message) -> bool {
    matches!(
        message,
        Message::Write { .. }
            | Message::Forward { .. }
            | Message::ReadReply { .. }
            | Message::Repair { .. }
            | Message::Hint { .. }
            | Message::Transfer(Transfer::Batch { .. } | Transfer::Owed { .. })
            | Message::Merkle { comparison: Comparison::Versions { .. }, .. }
    )
}

/// Whether a message acknowledges a write, a repair or a handoff.
pub(crate) fn is_ack(message: &MessageRecord) -> bool {
    matches!(message.envelope.message.kind(), Kind::WriteAck | Kind::RepairAck | Kind::HintAck)
}

/// The nodes that discard a write under last-write-wins, in the order in which they do. All simulated events are searched.
pub(crate) fn discards<'a>(recording: &'a Recording, op: &'a Op) -> Vec<Discard<'a>> {
    let trace = recording.trace();
    let order = recording.write_order();
    let Some((dot, minted)) = op.dot.filter(|_| order.timestamp(op).is_some()) else { return Vec::new() };
    let coordinator = dot.actor.node;
    let messages = || op.sent.iter().map(|id| trace.message(*id));
    let writes = || messages().filter_map(|sent| Some((sent, carried(&sent.envelope.message, &op.key)?)));
    let written =
        writes().map(|(_, versions)| versions).chain(op.end.iter().flat_map(|end| &end.returned)).next();
    // If the coordinator discards the write, no other node receives it.
    if written.map_or_else(|| changed_nothing(trace, minted), |versions| !has(versions, op)) {
        let kept = written.and_then(|versions| trace.op(versions.versions().first()?.request));
        let mut winners = kept.into_iter().chain(written_before(trace, &op.key, minted));
        let defeat = winners.find_map(|winner| Defeat::of(&order, op, winner));
        let discard = |defeat| Discard { node: coordinator, position: minted, defeat, kept };
        return defeat.map(discard).into_iter().collect();
    }
    let arrivals = writes().filter_map(|(sent, _)| Some((sent.envelope.to, delivered_at(sent)?)));
    let mut all = Vec::new();
    for (node, position) in [(coordinator, minted)].into_iter().chain(arrivals) {
        let is_repeated = || (minted..position).any(|earlier| brings(trace, earlier, op, node));
        if changed_nothing(trace, position)
            && !is_repeated()
            && let Some(defeat) = defeat_at(recording, op, position)
        {
            all.push(Discard { node, position, defeat, kept: None });
        }
    }
    ringside_core::order::by_number(&mut all, |discard| discard.position);
    all
}

/// Whether a node had a write right after it had coordinated or received it. Unlike [`discards`], this replays the run, and so also
/// finds a loss that no event notes, as within a hint.
pub(crate) fn has_stored(view: &View<'_>, op: &Op, node: NodeId) -> bool {
    let minted = op.dot.filter(|(dot, _)| dot.actor.node == node).map(|(_, position)| position);
    let writes = op.sent.iter().map(|id| view.trace().message(*id)).filter(|sent| sent.envelope.to == node);
    let mut arrivals = minted.into_iter().chain(writes.filter_map(delivered_at));
    // A write that supersedes this one does not count: the node has then discarded this one.
    arrivals.any(|position| {
        super::writes::copies(&view.recording.snapshot(position), node, &op.key).any(|copy| has(copy, op))
    })
}

/// The latest writes of a key that made their versions before a position, the latest first.
fn written_before<'a>(trace: &'a Trace, key: &'a Key, position: u64) -> impl Iterator<Item = &'a Op> {
    super::before(trace, key, position)
        .filter(move |other| other.dot.is_some_and(|(_, since)| since < position))
}

/// How `write` loses to a write that was made before `position`. An older timestamp is preferred to a tie as the reason.
fn defeat_at(recording: &Recording, write: &Op, position: u64) -> Option<Defeat> {
    let order = recording.write_order();
    let rivals = || written_before(recording.trace(), &write.key, position);
    let defeats = || rivals().filter_map(|winner| Defeat::of(&order, write, winner));
    defeats().find(|defeat| *defeat == Defeat::OlderTimestamp).or_else(|| defeats().next())
}

/// The replicas that a get's read repair updates, each with the position of that update. The coordinator repairs its own copy
/// without a message.
pub(crate) fn repairs(trace: &Trace, op: &Op) -> Vec<(NodeId, u64)> {
    /// The most events that are searched for the end of the get. Without a limit, the search would go through the whole run if
    /// the coordinator has crashed.
    const SEARCHED: u64 = 2_000;
    let Some((coordinator, since)) = op.coordinator.filter(|_| !op.kind.is_write()) else {
        return Vec::new();
    };
    let events = (since..since + SEARCHED).map_while(|position| Some((position, trace.event(position)?)));
    let notes = events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)));
    let open = notes
        .take_while(|(_, note)| !matches!(note, Note::Finished { request, .. } if *request == op.request));
    let own = open.filter(|(_, note)| matches!(note, Note::Repairs { request, to, .. } if (*request, *to) == (op.request, coordinator)));
    let sent = op
        .sent
        .iter()
        .map(|id| trace.message(*id))
        .filter(|sent| sent.envelope.message.kind() == Kind::Repair);
    let others = sent.filter_map(|sent| Some((sent.envelope.to, delivered_at(sent)?)));
    own.map(|(position, _)| (coordinator, position)).chain(others).collect()
}

/// Whether the event at a position merged versions into a node's store without changing the store.
pub(crate) fn changed_nothing(trace: &Trace, position: u64) -> bool {
    let notes = trace.event(position).map_or(&[][..], |event| &event.notes);
    notes.iter().any(|note| matches!(note, Note::Stored { changed: false, .. }))
}

/// The message that the event at a position delivers.
pub(super) fn delivered(trace: &Trace, position: u64) -> Option<&MessageRecord> {
    let What::Delivered(id) = trace.event(position)?.what else { return None };
    Some(trace.message(id))
}

/// The position at which a message is delivered; `None` if it is lost, or its arrival has not been simulated.
pub(crate) fn delivered_at(message: &MessageRecord) -> Option<u64> {
    Some(message.fate.filter(|fate| fate.lost.is_none())?.position)
}

/// Whether the event at a position delivers a write's version to a node.
fn brings(trace: &Trace, position: u64, write: &Op, node: NodeId) -> bool {
    let Some(MessageRecord { envelope, .. }) = delivered(trace, position) else { return false };
    envelope.to == node && carried(&envelope.message, &write.key).is_some_and(|versions| has(versions, write))
}

/// Whether a hinted handoff changed its receiver's versions of a key; `None` if the message delivered no hint for that key.
pub(crate) fn hint_changed(trace: &Trace, message: &MessageRecord, key: &Key) -> Option<bool> {
    let arrival = message.fate.filter(|_| message.envelope.message.kind() == Kind::Hint)?;
    trace.event(arrival.position)?.notes.iter().find_map(|note| {
        if let Note::HintMerged { key: merged, changed, .. } = note {
            (merged == key).then_some(*changed)
        } else {
            None
        }
    })
}

/// Whether a message is a response that counts towards its request's quorum when it arrives.
pub(crate) fn counts(trace: &Trace, message: &MessageRecord) -> bool {
    let request = message.envelope.message.request();
    delivered_at(message)
        .zip(request)
        .is_some_and(|(arrival, request)| is_counted(trace, arrival, request, message.envelope.from))
}

/// Whether the event that leads to a position counts a node's response to a request.
pub(crate) fn is_counted(trace: &Trace, position: u64, request: RequestId, node: NodeId) -> bool {
    let counts = |note: &Note| matches!(*note, Note::Counted { request: of, from, .. } if (of, from) == (request, node));
    trace.event(position).is_some_and(|event| event.notes.iter().any(counts))
}

/// Whether a message is a response that arrives after its client has the answer.
pub(crate) fn is_late(trace: &Trace, message: &MessageRecord) -> bool {
    let content = &message.envelope.message;
    let end = content.request().and_then(|request| trace.op(request)?.end.as_ref());
    matches!(content.kind(), Kind::WriteAck | Kind::ReadReply | Kind::RepairAck)
        && delivered_at(message).zip(end).is_some_and(|(arrival, end)| arrival > end.position)
}

/// Whether a message is lost anywhere in the recorded run, even after the moment that is shown.
pub(crate) fn was_lost(message: &MessageRecord) -> bool {
    is_lost_by(message, u64::MAX)
}

/// Whether a message has been lost by the time that `position` events have happened.
pub(crate) fn is_lost_by(message: &MessageRecord, position: u64) -> bool {
    message.fate.is_some_and(|fate| fate.lost.is_some() && fate.position <= position)
}

/// Whether a response reached the coordinator before the request ended, but did not count towards its level.
pub(crate) fn has_uncounted_response(trace: &Trace, op: &Op) -> bool {
    let arrivals = op.sent.iter().filter_map(|id| delivered_at(trace.message(*id)));
    let in_time = arrivals.filter(|at| op.end.as_ref().is_none_or(|end| *at <= end.position));
    in_time
        .filter_map(|at| trace.event(at))
        .flat_map(|event| &event.notes)
        .any(|note| matches!(note, Note::NotCounted { .. }))
}
