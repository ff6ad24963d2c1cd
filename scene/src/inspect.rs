//! The inspector's cards for a request, a node, a key and a message, as rows of text without layout.

mod beliefs;
pub mod bitmap;
mod matrix;
pub mod suspicion;
pub mod table;

pub use beliefs::{BeliefRow, beliefs};
pub use matrix::{Cell, MOST_IN_MATRIX, Matrix, Word, matrix};

use crate::View;
use crate::facts::delivery::asks_only_needed;
use crate::facts::progress::{Answered, Progress, Slot};
use crate::facts::transit::Stand;
use crate::narration::{narrate, text};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Context, Key, NodeId, RequestId, Siblings, Span, Time};
use ringside_sim::trace::OpKind;
use ringside_sim::{MessageId, NodeSnapshot, NodeState, Op, OpOutcome};
use std::sync::Arc;

/// A request.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestCard {
    /// Its number.
    pub request: RequestId,
    /// Its name in the scenario.
    pub id: String,
    /// The request as the client made it: `put cart = milk`.
    pub title: String,
    /// The client, and the node it asked.
    pub client: String,
    /// How it ended; `None` while it is pending.
    pub outcome: Option<OpOutcome>,
    /// The outcome in words, such as `ok after 6 ms`.
    pub told: String,
    /// The error that the client received.
    pub error: Option<String>,
    /// For a put or delete, the name of its version.
    pub version: Option<String>,
    /// For a put or delete, the versions that its context covers; `none` if the context is empty.
    pub context: Option<String>,
    /// For a get, the values that it returned, with their versions.
    pub returned: Option<String>,
    /// The replicas in the order of the preference list.
    pub rows: Vec<ReplicaRow>,
}

/// A replica's part in a request.
#[derive(Clone, Debug, PartialEq)]
pub struct ReplicaRow {
    /// The replica.
    pub node: NodeId,
    /// Its place in the preference list, from 1.
    pub rank: u32,
    /// Its answer in words.
    pub answer: String,
    /// When the answer came, from the start of the request.
    pub after: Option<String>,
    /// Whether the answer counted.
    pub counted: bool,
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeCard {
    /// Its id.
    pub node: NodeId,
    /// Its name.
    pub name: String,
    /// Up or down.
    pub state: NodeState,
    /// The last version that it made, in words.
    pub versions: String,
    /// How many keys it holds.
    pub keys: usize,
    /// The keys it holds, the first [`MOST_KEYS`] of them, with their values.
    pub stored: Vec<(Key, String)>,
    /// The first [`MOST_KEYS`] of its hints: the owner, the key, and the values.
    pub hints: Vec<(NodeId, Key, String)>,
    /// The requests it coordinates, in words.
    pub coordinating: Vec<String>,
    /// Other unusual facts about it, in whole sentences.
    pub remarks: Vec<String>,
}

/// The most keys that [`NodeCard::stored`] names.
pub const MOST_KEYS: usize = 100;

/// A key.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyCard {
    /// The key itself.
    pub key: Key,
    /// The key's position on the ring: a number on a ring with a size, otherwise 16 hexadecimal digits.
    pub position: String,
    /// Its replicas in the order of the preference list, then other nodes that hold it.
    pub rows: Vec<KeyRow>,
}

/// The versions of a key on one node.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyRow {
    /// The node.
    pub node: NodeId,
    /// Its place in the preference list, from 1; `None` for others.
    pub rank: Option<u32>,
    /// The replica for which the node keeps these versions, if they are a hint.
    pub hint_for: Option<NodeId>,
    /// Whether the node is up.
    pub up: bool,
    /// The concurrent versions it holds.
    pub versions: Vec<VersionCells>,
}

/// One version with its clock.
#[derive(Clone, Debug, PartialEq)]
pub struct VersionCells {
    /// Its name.
    pub name: String,
    /// The value, or `deleted`.
    pub value: String,
    /// Whether it is a tombstone.
    pub deleted: bool,
    /// The versions that it supersedes: the highest counter of each actor, in node order.
    pub seen: Vec<String>,
}

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageCard {
    /// Its number.
    pub message: MessageId,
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

/// The card of a request.
#[must_use]
pub fn request(view: &View<'_>, op: &Op) -> RequestCard {
    let end = op.end_by(view.position);
    let told = match end {
        None => "in flight".to_owned(),
        Some(end) => format!("{} after {}", end.outcome.name(), end.at.since(op.start)),
    };
    let dot = op.dot.filter(|(_, since)| *since <= view.position);
    let context = || op.carried.as_ref().map_or("none".to_owned(), |carried| covers(view, carried));
    let progress = Progress::of(view, op);
    let rows = progress.map(|progress| {
        (1..).zip(&progress.slots).map(|(rank, slot)| row(view, op, &progress, rank, slot)).collect()
    });
    RequestCard {
        request: op.request,
        id: op.id.clone(),
        title: title(op),
        client: format!("{}, through {}", op.client, view.name(op.via)),
        outcome: end.map(|end| end.outcome),
        told,
        error: end.and_then(|end| end.error.clone()),
        version: dot.map(|(dot, _)| text::dot(view, dot)),
        context: op.kind.is_write().then(context),
        returned: end
            .filter(|_| !op.kind.is_write())
            .and_then(|end| Some(text::values(view, end.returned.as_ref()?))),
        rows: rows.unwrap_or_default(),
    }
}

fn covers(view: &View<'_>, context: &Context) -> String {
    let dots: Vec<String> = context.vector().iter().map(|dot| text::dot(view, dot)).collect();
    if dots.is_empty() { "none".to_owned() } else { dots.join(", ") }
}

fn row(view: &View<'_>, op: &Op, progress: &Progress, rank: u32, slot: &Slot) -> ReplicaRow {
    let itself = slot.answerer() == progress.coordinator;
    let since = |at: Time| Some(at.since(op.start).to_string());
    let place = match slot.fallback {
        Some(fallback) if !itself => format!("{} for {}: ", view.name(fallback), view.name(slot.node)),
        Some(_) | None => String::new(),
    };
    let holds = |word: &str| match slot.versions.as_ref().filter(|_| !op.kind.is_write()) {
        Some(versions) => text::dots(view, versions),
        None => word.to_owned(),
    };
    let (answer, after) = match slot.answer {
        Answered::Counted(_, at) if itself && op.kind.is_write() => {
            ("stored, coordinates".to_owned(), since(at))
        }
        Answered::Counted(_, at) if itself => (format!("{}, coordinates", holds("answered")), since(at)),
        Answered::Counted(_, at) => (holds("ack"), since(at)),
        Answered::Late(at) => (format!("{}, late", holds("ack")), since(at)),
        Answered::Silent => ("timeout".to_owned(), None),
        Answered::Waiting if slot.is_in_reserve() => ("not asked".to_owned(), None),
        Answered::Waiting if progress.crashed => ("no longer awaited".to_owned(), None),
        Answered::Waiting if !view.is_up(slot.answerer()) => {
            (view.state(slot.answerer()).name().to_owned(), None)
        }
        Answered::Waiting => ("pending".to_owned(), None),
    };
    let answer = format!("{place}{answer}");
    ReplicaRow { node: slot.node, rank, answer, after, counted: matches!(slot.answer, Answered::Counted(..)) }
}

/// The card of a node; `None` if there is no such node.
#[must_use]
pub fn node(view: &View<'_>, node: NodeId) -> Option<NodeCard> {
    let now = view.snapshot.nodes.get(node.index())?;
    let dot = ringside_core::Dot { actor: now.actor, counter: now.minted };
    let stored = now.store.iter().take(MOST_KEYS);
    let coordinating = now.coordinating.iter().filter(|_| now.state != NodeState::Down).map(|pending| {
        let op = view.trace().op(pending.request).map_or_else(String::new, title);
        let heard = pending.slots.iter().filter(|slot| slot.counted.is_some()).count().to_string();
        let has_reserve = view.trace().op(pending.request).is_some_and(|op| asks_only_needed(view, op));
        let asked = pending.slots.iter().filter(|slot| !has_reserve || !slot.asked.is_empty()).count();
        format!("{op}: {heard} of {asked} have answered")
    });
    Some(NodeCard {
        node,
        name: now.name.clone(),
        state: now.state,
        versions: if now.minted == 0 {
            "none yet".to_owned()
        } else {
            format!("up to {}", text::dot(view, dot))
        },
        keys: now.store.len(),
        stored: stored.map(|(key, versions)| (key.clone(), text::values(view, versions))).collect(),
        hints: now
            .hints
            .iter()
            .take(MOST_KEYS)
            .map(|(owner, key, hint)| (owner, key.clone(), text::values(view, &hint.versions)))
            .collect(),
        coordinating: coordinating.collect(),
        remarks: remarks(view, now),
    })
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
    if node.slow > 1 {
        remarks.push(format!("Its messages take {} times as long.", node.slow));
    }
    let wall = node.wall(view.snapshot.at);
    let now = view.snapshot.at;
    let ahead = wall.since(now);
    let behind = now.since(wall);
    if ahead > Span::ZERO {
        remarks.push(format!("Its wall clock is {ahead} ahead."));
    }
    if behind > Span::ZERO {
        remarks.push(format!("Its wall clock is {behind} behind."));
    }
    remarks
}

/// The card of a key.
#[must_use]
pub fn key(view: &View<'_>, key: &Key) -> KeyCard {
    let preference = view.snapshot.owners(key);
    let holds = |node: NodeId| view.snapshot.nodes.get(node.index()).and_then(|node| node.store.get(key));
    let row = |node: NodeId, rank: Option<u32>| KeyRow {
        node,
        rank,
        hint_for: None,
        up: view.is_up(node),
        versions: holds(node).map(|versions| cells(view, versions)).unwrap_or_default(),
    };
    let mut rows: Vec<KeyRow> = (1..).zip(&preference).map(|(rank, node)| row(*node, Some(rank))).collect();
    let others = view.setup().nodes().filter(|node| !preference.contains(node) && holds(*node).is_some());
    rows.extend(others.map(|node| row(node, None)));
    for holder in &view.snapshot.nodes {
        rows.extend(holder.hints.of_key(key).map(|(owner, hint)| KeyRow {
            hint_for: Some(owner),
            versions: cells(view, &hint.versions),
            ..row(holder.id, None)
        }));
    }
    KeyCard { key: key.clone(), position: view.position_name(key), rows }
}

fn cells(view: &View<'_>, siblings: &Siblings) -> Vec<VersionCells> {
    let version = |version: &Arc<ringside_core::Version>| VersionCells {
        name: text::dot(view, version.dot),
        value: text::content(&version.content).to_owned(),
        deleted: version.content == ringside_core::Content::Tombstone,
        seen: version.seen.iter().map(|dot| text::dot(view, dot)).collect(),
    };
    siblings.versions().iter().map(version).collect()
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
    let record = view.trace().messages.get(id.0 as usize).filter(|record| record.sent_at <= view.position)?;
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
    Some(MessageCard { message: id, title, carries, told, request: envelope.message.request() })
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
