//! The inspector's texts about a message and a node, without layout.

mod beliefs;
pub mod bitmap;
mod matrix;
pub mod suspicion;
pub(crate) mod table;

pub use beliefs::{BeliefRow, beliefs};
pub use matrix::{Cell, Matrix, Word, matrix};

use crate::View;
use crate::facts::transit::Stand;
use crate::narration::{narrate, text};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{RequestId, Span};
use ringside_sim::trace::OpKind;
use ringside_sim::{MessageId, NodeSnapshot, Op};

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageCard {
    /// `write from A to C`.
    pub title: String,
    /// Its content in words.
    pub carries: Option<String>,
    /// Where it is: `in flight, arrives at 7.2 ms`.
    pub told: String,
    /// The request it belongs to.
    pub request: Option<RequestId>,
}

/// A request as a title: `put cart = milk`.
#[must_use]
pub fn title(op: &Op) -> String {
    let key = text::typed(op.key.as_str());
    match &op.kind {
        OpKind::Put(value) => format!("put {key} = {}", text::typed(value.as_str())),
        OpKind::Get | OpKind::Delete => format!("{} {key}", op.kind.name()),
    }
}

/// Unusual facts about a node besides its state, in whole sentences.
#[must_use]
pub fn remarks(view: &View<'_>, node: &NodeSnapshot) -> Vec<String> {
    let mut remarks = Vec::from_iter(narrate::waits(view, node));
    let unsynced = node.unsynced();
    if unsynced > 0 {
        let every = view.setup().sync.map_or_else(String::new, |every| every.to_string());
        let keys = if unsynced == 1 { "1 key has" } else { &format!("{unsynced} keys have") };
        remarks.push(format!(
            "{keys} changed since the last sync, and a crash would undo that. It syncs every {every}."
        ));
    }
    if node.waiting > 0 {
        let inputs = if node.waiting == 1 {
            "1 input is queued"
        } else {
            &format!("{} inputs are queued", node.waiting)
        };
        remarks.push(format!("It is paused, and {inputs} for it."));
    }
    if !node.queue.is_empty() {
        remarks.push(format!("Its queue holds {} of work.", text::counted(node.queue.len(), "unit")));
    }
    if node.slow > 1 {
        remarks.push(format!("Its messages take {} times as long.", node.slow));
    }
    let skew = node.skew(view.snapshot.at);
    if skew != 0 {
        let way = if skew > 0 { "ahead" } else { "behind" };
        remarks.push(format!("Its wall clock is {} {way}.", Span::from_micros(skew.unsigned_abs())));
    }
    remarks
}

/// A number as 16 hexadecimal digits.
fn hex(number: u64) -> String {
    number
        .to_be_bytes()
        .iter()
        .flat_map(|byte| [byte >> 4, byte & 15])
        .map(|digit| char::from(b"0123456789abcdef"[usize::from(digit)]))
        .collect()
}

/// The card of a message; `None` before it was sent.
#[must_use]
pub fn message(view: &View<'_>, id: MessageId) -> Option<MessageCard> {
    use ringside_core::{Message, Transfer, Unserved};
    let record =
        view.trace().messages().get(id.0 as usize).filter(|record| record.sent_at <= view.position)?;
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let carries = match &envelope.message {
        Message::Write { versions, .. }
        | Message::ReadReply { versions, .. }
        | Message::Repair { versions, .. } => Some(text::values(view, versions)),
        Message::Gossip(exchange) => Some(text::exchange(view, exchange)),
        Message::Hint { hints, .. } => {
            let keys: Vec<String> = hints
                .iter()
                .map(|(key, versions)| format!("{} = {}", key.as_str(), text::values(view, versions)))
                .collect();
            Some(text::list(keys))
        }
        Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) => {
            let keys: Vec<&str> = keys.iter().map(|(key, _)| key.as_str()).collect();
            Some(if keys.is_empty() { "no keys".to_owned() } else { keys.join(", ") })
        }
        Message::NotServed { why: Unserved::NotReady, .. } => Some("not ready".to_owned()),
        Message::NotServed { why: Unserved::Moved, .. } => Some("moved".to_owned()),
        Message::Transfer(Transfer::Ask { .. })
        | Message::TransferAck { .. }
        | Message::WriteAck { .. }
        | Message::HintAck { .. }
        | Message::Read { .. }
        | Message::Forward { .. }
        | Message::RepairAck { .. } => None,
        Message::Merkle { comparison, .. } => Some(compared(comparison)),
        Message::Collect { tombstone } | Message::CollectAck { tombstone, .. } => {
            Some(format!("of {}", tombstone.key.as_str()))
        }
    };
    let told = match (Stand::of(view, record), record.fate.filter(|fate| fate.position <= view.position)) {
        (_, Some(fate)) if fate.lost.is_some() => format!("lost at {}", fate.at),
        (_, Some(fate)) => format!("arrived at {}", fate.at),
        (Stand::Held, None) => "held back at its sender".to_owned(),
        (_, None) => record
            .way(view.position)
            .map_or("in flight".to_owned(), |travel| format!("in flight, arrives at {}", travel.due)),
    };
    let title = format!("{} from {from} to {to}", text::message(view.trace(), &envelope.message));
    Some(MessageCard { title, carries, told, request: envelope.message.request() })
}

/// The content of one message of an anti-entropy exchange, in words.
fn compared(comparison: &Comparison) -> String {
    match comparison {
        Comparison::Root(hash) => format!("the root of a Merkle tree, {}…", hex((hash >> 64) as u64)),
        Comparison::Children { nodes, .. } => {
            format!("the hashes below {} of a Merkle tree", narrate::count(nodes.len() as u32, "tree node"))
        }
        Comparison::Keys { keys, buckets } => format!(
            "{} of {}",
            narrate::count(keys.len() as u32, "key"),
            narrate::count(buckets.len() as u32, "bucket")
        ),
        Comparison::Versions { versions, wanted, .. } => {
            let sent = format!("the versions of {}", narrate::count(versions.len() as u32, "key"));
            match wanted.len() {
                0 => sent,
                more => format!("{sent}, and asks for those of {}", narrate::count(more as u32, "key")),
            }
        }
    }
}

#[cfg(test)]
mod tests;
