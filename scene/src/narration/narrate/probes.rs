//! Sentences about the probes with which a node finds a coordinator for a write.

use super::Sentence;
use super::requests::{client_result, named, taken};
use crate::View;
use crate::facts::delivery::asked_in;
use crate::facts::probe;
use crate::narration::text;
use ringside_core::node::note::Ignored;
use ringside_core::{Kind, Message, NodeId, Note, RequestId};
use ringside_sim::{Event, MessageRecord, Op};

/// The sentence for a node that has just received a write and probes the replicas for a coordinator. `None` if it sends no
/// probes.
pub(super) fn sent(view: &View<'_>, event: &Event, op: &Op) -> Option<String> {
    let probed = asked_in(view.trace(), event, op);
    (op.kind.is_write() && !probed.is_empty()).then(|| {
        let key = text::typed(op.key.as_str());
        format!(
            "{} is not a replica of {key}, so it probes {} for a coordinator.",
            view.name(op.via),
            text::nodes(view, &probed)
        )
    })
}

/// Narrates the arrival of a probe or of its reply. `None` for any other message, and for a reply that refuses to serve the key.
pub(super) fn delivered(view: &View<'_>, event: &Event, record: &MessageRecord) -> Option<Sentence> {
    let content = &record.envelope.message;
    let write = named(
        probe::write_of(view.trace(), content).filter(|_| !matches!(content, Message::NotServed { .. }))?,
    );
    let from = view.name(record.envelope.from);
    let to = view.name(record.envelope.to);
    Some(if content.kind() == Kind::Read {
        Sentence::new(format!("{to} replies to the probe from {from}."), "")
    } else if event.notes.iter().any(|note| matches!(note, Note::Forwards { .. })) {
        Sentence::new(
            format!("{to} forwards {write} to {from}."),
            format!("{from} was the first to reply to its probe."),
        )
    } else if event.notes.iter().any(|note| matches!(note, Note::Ignored { why: Ignored::Moved, .. })) {
        Sentence::new(
            format!("{to} ignores the reply from {from}."),
            format!("{from} no longer owns the key, and cannot coordinate {write}."),
        )
    } else {
        Sentence::new(
            format!("{to} ignores the reply from {from}."),
            format!("It is no longer looking for a node to coordinate {write}."),
        )
    })
}

/// Narrates a request's timer at a node that is still waiting for a reply to its probes. `None` if the request already had a
/// coordinator.
pub(super) fn unanswered(
    view: &View<'_>,
    event: &Event,
    node: NodeId,
    request: RequestId,
) -> Option<Sentence> {
    let write = view.trace().op(request)?;
    let coordinates_since = write.coordinator.map_or(u64::MAX, |(_, since)| since);
    let rest = if coordinates_since < view.position {
        return None;
    } else if coordinates_since == view.position {
        taken(view, event, node, write)
    } else {
        let further =
            || format!("It now also probes {}.", text::nodes(view, &asked_in(view.trace(), event, write)));
        client_result(view, event, write).unwrap_or_else(further)
    };
    Some(Sentence::new(
        format!("{} has found no replica to coordinate {}.", view.name(node), named(write)),
        rest,
    ))
}
