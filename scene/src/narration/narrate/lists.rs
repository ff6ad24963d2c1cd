//! Text alternatives of the drawings, as lists of sentences: for screen readers, and for layouts too small for a drawing.

use crate::View;
use crate::facts::transit::{Stand, under_way as moving};
use crate::narration::text;
use ringside_core::Kind;
use ringside_sim::MessageId;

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
