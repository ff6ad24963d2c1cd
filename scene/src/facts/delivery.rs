//! Where the messages of a request went, and which nodes discarded its write.

use super::event;
use super::writes::{Defeat, has};
use crate::View;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Key, Kind, Message, NodeId, Note, RequestId, Siblings, Transfer};
use ringside_sim::{Event, MessageRecord, Op, Recording, Trace, What};

/// A node dropped a write on arrival, since it held one that wins under last-write-wins.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Discard<'a> {
    pub(crate) node: NodeId,
    pub(crate) position: u64,
    pub(crate) defeat: Defeat,
    /// If the node is a coordinator that sends the write that it kept instead of the discarded one, that write.
    pub(crate) kept: Option<&'a Op>,
}

/// The messages of one kind that were sent for a request up to the view's position.
pub(crate) fn sent<'a>(
    view: &View<'a>,
    op: &'a Op,
    kind: Kind,
) -> impl Iterator<Item = &'a MessageRecord> + use<'a> {
    let (trace, position) = (view.trace(), view.position);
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

/// Whether a request is a get that asks only as many replicas as it needs.
pub(crate) fn asks_only_needed(view: &View<'_>, op: &Op) -> bool {
    !op.kind.is_write() && view.recording.ring().reads_only_needed()
}

/// The nodes that are sent a read in an event.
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

/// Whether the coordinator of a request read or wrote a copy of its own as it began: as a replica, a fallback or a pending owner.
pub(crate) fn has_own_copy(trace: &Trace, op: &Op) -> bool {
    let is_own_response = |note: &Note| matches!(note, Note::Counted { request, .. } | Note::NotCounted { request, .. } | Note::ExtraAck { request, .. } if *request == op.request);
    op.coordinator
        .and_then(|(_, since)| event(trace, since))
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

/// The discards of a write in the whole run as simulated so far, ordered by position.
pub(crate) fn discards<'a>(recording: &'a Recording, op: &'a Op) -> Vec<Discard<'a>> {
    let (trace, order) = (recording.trace(), recording.write_order());
    let Some((dot, minted)) = op.dot.filter(|_| order.timestamp(op).is_some()) else { return Vec::new() };
    let messages = || op.sent.iter().map(|id| trace.message(*id));
    let writes = || messages().filter_map(|sent| Some((sent, carried(&sent.envelope.message, &op.key)?)));
    let written =
        writes().map(|(_, versions)| versions).chain(op.end.iter().flat_map(|end| &end.returned)).next();
    let rivals = |position| {
        let earlier = super::before(trace, &op.key, position);
        earlier.filter(move |other| other.dot.is_some_and(|(_, since)| since < position))
    };
    if written.map_or_else(|| changed_nothing(trace, minted), |versions| !has(versions, op)) {
        let sent = written.and_then(|versions| trace.op(versions.versions().first()?.request));
        let defeat = sent.into_iter().chain(rivals(minted)).find_map(|winner| Defeat::of(&order, op, winner));
        let discard = |defeat| Discard { node: dot.actor.node, position: minted, defeat, kept: sent };
        return defeat.map(discard).into_iter().collect();
    }
    let arrivals = writes().filter_map(|(sent, _)| {
        Some((sent.envelope.to, sent.fate.filter(|fate| fate.lost.is_none())?.position))
    });
    let discard = |(node, position): (NodeId, u64)| {
        if !changed_nothing(trace, position)
            || (minted..position).any(|earlier| brings(trace, earlier, op, node))
        {
            return None;
        }
        let defeats = || rivals(position).filter_map(|winner| Defeat::of(&order, op, winner));
        let defeat =
            defeats().find(|defeat| *defeat == Defeat::OlderTimestamp).or_else(|| defeats().next())?;
        Some(Discard { node, position, defeat, kept: None })
    };
    let mut all: Vec<Discard<'a>> =
        [(dot.actor.node, minted)].into_iter().chain(arrivals).filter_map(discard).collect();
    ringside_core::order::by_number(&mut all, |discard| discard.position);
    all
}

/// The replicas that a get's read repair updates, each with the position at which it does. The coordinator repairs its own
/// copy without a message.
pub(crate) fn repairs(trace: &Trace, op: &Op) -> Vec<(NodeId, u64)> {
    /// The most events that are searched: a coordinator that crashes never finishes.
    const SEARCHED: u64 = 2_000;
    let Some((coordinator, since)) = op.coordinator.filter(|_| !op.kind.is_write()) else {
        return Vec::new();
    };
    let events = (since..since + SEARCHED).map_while(|position| Some((position, event(trace, position)?)));
    let notes = events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)));
    let open = notes
        .take_while(|(_, note)| !matches!(note, Note::Finished { request, .. } if *request == op.request));
    let own = open.filter(|(_, note)| matches!(note, Note::Repairs { request, to, .. } if (*request, *to) == (op.request, coordinator)));
    let sent = op
        .sent
        .iter()
        .map(|id| trace.message(*id))
        .filter(|sent| sent.envelope.message.kind() == Kind::Repair);
    let others = sent
        .filter_map(|sent| Some((sent.envelope.to, sent.fate.filter(|fate| fate.lost.is_none())?.position)));
    own.map(|(position, _)| (coordinator, position)).chain(others).collect()
}

/// Whether a node merged versions in the event that leads to a position, and its store stayed as it was.
pub(crate) fn changed_nothing(trace: &Trace, position: u64) -> bool {
    let notes = event(trace, position).map_or(&[][..], |event| &event.notes);
    notes.iter().any(|note| matches!(note, Note::Stored { changed: false, .. }))
}

/// Whether the event that leads to a position delivers a write's version to a node.
fn brings(trace: &Trace, position: u64, write: &Op, node: NodeId) -> bool {
    let Some(What::Delivered(id)) = event(trace, position).map(|event| &event.what) else { return false };
    let envelope = &trace.message(*id).envelope;
    envelope.to == node && carried(&envelope.message, &write.key).is_some_and(|versions| has(versions, write))
}

/// Whether a handoff changed its receiver's versions of a key; `None` if the message brought it no hint for that key.
pub(crate) fn hint_changed(trace: &Trace, message: &MessageRecord, key: &Key) -> Option<bool> {
    let arrival = message.fate.filter(|_| message.envelope.message.kind() == Kind::Hint)?;
    event(trace, arrival.position)?.notes.iter().find_map(|note| {
        if let Note::HintMerged { key: merged, changed, .. } = note {
            (merged == key).then_some(*changed)
        } else {
            None
        }
    })
}

/// Whether a message is a response that counts towards its request's quorum when it arrives.
pub(crate) fn counts(trace: &Trace, message: &MessageRecord) -> bool {
    let arrival = message.fate.filter(|fate| fate.lost.is_none());
    let request = message.envelope.message.request();
    arrival
        .zip(request)
        .is_some_and(|(arrival, request)| is_counted(trace, arrival.position, request, message.envelope.from))
}

/// Whether the event that leads to a position counts a node's response to a request.
pub(crate) fn is_counted(trace: &Trace, position: u64, request: RequestId, node: NodeId) -> bool {
    let counts = |note: &Note| matches!(*note, Note::Counted { request: of, from, .. } if (of, from) == (request, node));
    event(trace, position).is_some_and(|event| event.notes.iter().any(counts))
}

/// Whether a message is a response that arrives after its client has the answer.
pub(crate) fn is_late(trace: &Trace, message: &MessageRecord) -> bool {
    let content = &message.envelope.message;
    let end = content.request().and_then(|request| trace.op(request)?.end.as_ref());
    let arrival = message.fate.filter(|fate| fate.lost.is_none());
    matches!(content.kind(), Kind::WriteAck | Kind::ReadReply | Kind::RepairAck)
        && arrival.zip(end).is_some_and(|(arrival, end)| arrival.position > end.position)
}
