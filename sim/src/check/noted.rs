//! Iterates over the notes of a run. A [`Note`] is a node's report of something that it did while handling an event.

use crate::history::trace::{Event, Trace, What};
use ringside_core::{NodeId, Note};

/// The notes in the events after `since` and up to `until`, each with the position after its event and the node that
/// made it.
pub(crate) fn noted(trace: &Trace, since: u64, until: u64) -> impl Iterator<Item = (u64, NodeId, &Note)> {
    let at = |position: u64| usize::try_from(position).unwrap_or(usize::MAX).min(trace.events().len());
    let events = (since + 1..).zip(trace.events().range(at(since)..at(until).max(at(since))));
    events.flat_map(move |(position, event)| {
        let acted = trace.reporters(position);
        let node = node(trace, event);
        let each = event.notes.iter().enumerate();
        each.map(move |(index, note)| {
            (position, acted.and_then(|nodes| nodes.get(index)).copied().unwrap_or(node), note)
        })
    })
}

/// The notes in the first `until` events, each with the position after its event. Unlike [`noted`], this does not look up nodes.
pub(super) fn notes_until(trace: &Trace, until: u64) -> impl Iterator<Item = (u64, &Note)> {
    let happened = usize::try_from(until).unwrap_or(usize::MAX);
    let events = (1..).zip(trace.events().iter().take(happened));
    events.flat_map(|(position, event)| event.notes.iter().map(move |note| (position, note)))
}

/// The node at which an event happened. An action may affect several nodes; [`Trace::reporters`] then has the node of each note.
fn node(trace: &Trace, event: &Event) -> NodeId {
    match &event.what {
        What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
            trace.message(*id).envelope.to
        }
        What::Asked(via, _) => *via,
        What::Woke(node, _) | What::Took(node, _) | What::Expired(node, _) => *node,
        What::RequestQueued(node, _) | What::RequestShed(node, _) => *node,
        What::Act { request: Some(request), .. } | What::GaveUp(request) => {
            trace.op(*request).map_or(NodeId::default(), |op| op.via)
        }
        What::Act { request: None, .. } => NodeId::default(),
    }
}
