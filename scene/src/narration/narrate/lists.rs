//! Text alternatives of the drawings, as lists of sentences: for screen readers, and where there is no room for a drawing.

use crate::View;
use crate::facts::transit::{Stand, under_way as moving};
use crate::narration::text;
use ringside_core::{Kind, NodeId};
use ringside_sim::{MessageId, Op};

/// One sentence for each node, in their order: its state, its keys, what it coordinates.
#[must_use]
pub fn nodes(view: &View<'_>) -> Vec<(NodeId, String)> {
    let sentences = |node: &ringside_sim::NodeSnapshot| {
        let keys = super::count(node.store.len(), "key");
        let mut sentences = format!("{} is {} and holds {keys}", node.name, view.condition(node.id));
        let hints = node.hints.len() as u32;
        if hints > 0 {
            sentences.push_str(", and keeps ");
            sentences.push_str(&super::count(hints, "hint"));
            sentences.push_str(" for others");
        }
        let busy = node.coordinating.len() as u32;
        if busy > 0 && node.runs() {
            sentences.push_str("; it coordinates ");
            sentences.push_str(&super::count(busy, "request"));
        }
        sentences.push('.');
        (node.id, sentences)
    };
    view.snapshot.nodes.iter().map(sentences).collect()
}

/// One sentence for each operation that has begun, in the order of invocation.
#[must_use]
pub fn requests(view: &View<'_>) -> Vec<String> {
    view.begun().iter().map(|op| request(view, op)).collect()
}

fn request(view: &View<'_>, op: &Op) -> String {
    let mut sentences = format!(
        "{}: {} asked {} for {}",
        op.id,
        text::client(&op.client),
        view.name(op.via),
        super::requests::named(op)
    );
    match op.end_by(view.position) {
        None => sentences.push_str(", in flight."),
        Some(end) => {
            sentences.push_str(", ");
            sentences.push_str(end.outcome.name());
            sentences.push_str(" after ");
            sentences.push_str(&end.at.since(op.start).to_string());
            sentences.push('.');
        }
    }
    sentences
}

/// One sentence for each message that is in flight or held, at most `most` of them, in the order of sending; and their total
/// number.
#[must_use]
pub fn under_way(view: &View<'_>, most: usize) -> (Vec<(MessageId, String)>, usize) {
    let moving: Vec<(MessageId, Stand)> =
        moving(view).into_iter().filter(|(_, stand)| !matches!(stand, Stand::Lost(..))).collect();
    let sentences = |(id, stand): &(MessageId, Stand)| {
        let message = view.trace().message(*id);
        let (from, to) = (view.name(message.envelope.from), view.name(message.envelope.to));
        let kind = text::message(view.trace(), &message.envelope.message);
        let how = match stand {
            Stand::Held => ", held back".to_owned(),
            Stand::Moving(_) | Stand::Lost(..) | Stand::Absent => message
                .way(view.position)
                .map(|travel| format!(", arrives in {}", travel.due.since(view.now)))
                .unwrap_or_default(),
        };
        let article = if message.envelope.message.kind() == Kind::WriteAck { "An" } else { "A" };
        (*id, format!("{article} {kind} from {from} to {to}{how}."))
    };
    (moving.iter().take(most).map(sentences).collect(), moving.len())
}
