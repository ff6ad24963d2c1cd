//! Which of the messages in flight a picture shows, and how far.

use crate::View;
use crate::draw::mark::Thing;
use crate::facts::transit::{Stand, under_way};
use ringside_core::{Kind, Message};
use ringside_sim::trace::Loss;
use ringside_sim::{MessageId, MessageRecord};

/// The messages [in flight](under_way), except those that would [seem to have decided the request](is_confusing).
pub(crate) fn visible(view: &View<'_>) -> Vec<(MessageId, Stand)> {
    let mut all = without_retries(view);
    all.retain(|(id, stand)| !is_confusing(view, *id, *stand));
    all
}

/// The messages [in flight](under_way), with only the first of the equal hints that wait at a paused node.
pub(crate) fn without_retries(view: &View<'_>) -> Vec<(MessageId, Stand)> {
    let mut waiting = Vec::new();
    let mut all = under_way(view);
    all.retain(|(id, stand)| {
        let envelope = &view.trace().message(*id).envelope;
        let (Message::Hint { hints, .. }, true) = (&envelope.message, *stand == Stand::Moving(1.0)) else {
            return true;
        };
        let batch = (envelope.from, envelope.to, hints);
        let is_first = !waiting.contains(&batch);
        waiting.extend(is_first.then_some(batch));
        is_first || is_selected_or_hovered(view, *id)
    });
    all
}

/// Whether a message is a response, or a lost message of another request, that reaches the end of its path at the very moment when
/// the selected request ends. A figure stops at that moment, so the message would seem to have decided the request.
pub(crate) fn is_confusing(view: &View<'_>, id: MessageId, stand: Stand) -> bool {
    if stand != Stand::Moving(1.0) || is_selected_or_hovered(view, id) {
        return false;
    }
    let ends_now = |op: &&ringside_sim::Op| op.end_by(view.position).is_some_and(|end| end.at == view.now);
    view.op().filter(ends_now).is_some_and(|op| {
        let MessageRecord { envelope, fate, .. } = view.trace().message(id);
        let is_futile =
            envelope.message.request() != Some(op.request) && fate.is_some_and(|fate| fate.lost.is_some());
        is_futile || matches!(envelope.message.kind(), Kind::WriteAck | Kind::ReadReply)
    })
}

/// Whether a message is the ack of a write, and is drawn on its way back. The line of that write is pale meanwhile.
pub(crate) fn is_returning_ack(view: &View<'_>, id: MessageId) -> bool {
    let message = view.trace().message(id);
    let stand = Stand::of(view, message);
    message.envelope.message.kind() == Kind::WriteAck
        && matches!(stand, Stand::Held | Stand::Moving(_))
        && !is_confusing(view, id, stand)
}

pub(crate) fn is_selected_or_hovered(view: &View<'_>, id: MessageId) -> bool {
    view.selection.message == Some(id) || view.selection.hover == Some(Thing::Message(id))
}

/// Whether a network partition stops a message. If the run has not been simulated as far as the message's arrival, the partition is
/// assumed to last until then.
pub(crate) fn is_blocked(view: &View<'_>, message: &MessageRecord) -> bool {
    view.snapshot.side(message.envelope.from) != view.snapshot.side(message.envelope.to)
        && message.fate.is_none_or(|fate| fate.lost == Some(Loss::Cut))
}
