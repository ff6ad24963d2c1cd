//! Text alternatives of the drawings, as lists of sentences: for screen readers, and for layouts too small for a drawing.

use crate::View;
use crate::facts::transit::{Stand, under_way as moving};
use crate::narration::text;
use ringside_core::{Kind, NodeId};
use ringside_sim::{MessageId, Op};

/// One sentence for each node, in the order of their ids: its state, its keys and hints, and the requests that it coordinates.
#[must_use]
pub fn nodes(view: &View<'_>) -> Vec<(NodeId, String)> {
    let describe = |node: &ringside_sim::NodeSnapshot| {
        let keys = super::count(node.store.len(), "key");
        let mut sentence = format!("{} is {} and holds {keys}", node.name, view.condition(node.id));
        let hints = node.hints.len() as u32;
        if hints > 0 {
            sentence.push_str(", and keeps ");
            sentence.push_str(&super::count(hints, "hint"));
            sentence.push_str(" for others");
        }
        let busy = node.coordinating.len() as u32;
        if busy > 0 && node.runs() {
            sentence.push_str("; it coordinates ");
            sentence.push_str(&super::count(busy, "request"));
        }
        sentence.push('.');
        (node.id, sentence)
    };
    view.snapshot.nodes.iter().map(describe).collect()
}

/// One sentence for each operation that has begun, in the order of invocation.
#[must_use]
pub fn requests(view: &View<'_>) -> Vec<String> {
    view.begun().iter().map(|op| request(view, op)).collect()
}

fn request(view: &View<'_>, op: &Op) -> String {
    let mut sentence = format!(
        "{}: {} asked {} for {}",
        op.id,
        text::client(&op.client),
        view.name(op.via),
        super::requests::named(op)
    );
    match op.end_by(view.position) {
        None => sentence.push_str(", in flight."),
        Some(end) => {
            sentence.push_str(", ");
            sentence.push_str(end.outcome.name());
            sentence.push_str(" after ");
            sentence.push_str(&end.at.since(op.start).to_string());
            sentence.push('.');
        }
    }
    sentence
}

/// One sentence for each message that is in flight or held, at most `most` of them, in the order of sending; and their total
/// number.
#[must_use]
pub fn under_way(view: &View<'_>, most: usize) -> (Vec<(MessageId, String)>, usize) {
    let moving: Vec<(MessageId, Stand)> =
        moving(view).into_iter().filter(|(_, stand)| !matches!(stand, Stand::Lost(..))).collect();
    let sentence = |(id, stand): &(MessageId, Stand)| {
        let message = view.trace().message(*id);
        let from = view.name(message.envelope.from);
        let to = view.name(message.envelope.to);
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
    (moving.iter().take(most).map(sentence).collect(), moving.len())
}
