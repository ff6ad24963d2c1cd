//! How the copies of a key have changed between two moments, and by which mechanism.

use super::delivery::{carried, delivered};
use super::writes::{has, made};
use crate::View;
use ringside_core::{Key, Kind, NodeId, RequestId};
use ringside_sim::trace::OpKind;
use ringside_sim::{NodeSnapshot, Op, Snapshot};

/// What has changed a node's copy of a key, or its hints for that key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Update {
    Put(RequestId),
    Delete,
    ReadRepair,
    Handoff,
    AntiEntropy,
    Transfer,
    /// The node has lost a version, and gained none.
    Removal,
    HintStored,
    HintGone,
}

/// The updates of a key from an `earlier` snapshot to the view's, in the order of the nodes.
pub(crate) fn since(view: &View<'_>, earlier: &Snapshot, key: &Key) -> Vec<(Update, NodeId)> {
    let mut updates = Vec::new();
    for (old, new) in earlier.nodes.iter().zip(&view.snapshot.nodes) {
        let [had, holds] = [old, new].map(|node| node.store.get(key));
        if had.map(|it| it.versions()) != holds.map(|it| it.versions()) {
            let mut writes = holds.into_iter().flat_map(|held| made(view.trace(), held));
            let gained = writes.find(|write| had.is_none_or(|had| !has(had, write)));
            let update =
                gained.map_or(Update::Removal, |write| way_of(view, earlier.position, write, new.id));
            updates.push((update, new.id));
        }
        updates.extend(of_hints(old, new, key).map(|update| (update, new.id)));
    }
    updates
}

fn of_hints(old: &NodeSnapshot, new: &NodeSnapshot, key: &Key) -> Option<Update> {
    let [had, holds] = [old, new]
        .map(|node| Vec::from_iter(node.hints.of_key(key).map(|(owner, hint)| (owner, &hint.versions))));
    if holds.iter().any(|hint| !had.contains(hint)) {
        Some(Update::HintStored)
    } else {
        (holds.len() < had.len()).then_some(Update::HintGone)
    }
}

/// The way by which a write has first come to a node after the position `since`.
#[expect(clippy::wildcard_enum_match_arm, reason = "of the other messages, only a write carries versions")]
fn way_of(view: &View<'_>, since: u64, write: &Op, node: NodeId) -> Update {
    let direct = if write.kind == OpKind::Delete { Update::Delete } else { Update::Put(write.request) };
    if write.coordinator.is_some_and(|(coordinator, position)| coordinator == node && position > since) {
        return direct;
    }
    let arrivals = (since + 1..=view.position).filter_map(|position| delivered(view.trace(), position));
    let mut messages = arrivals.filter(|sent| sent.envelope.to == node).map(|sent| &sent.envelope.message);
    let bearer =
        messages.find(|message| carried(message, &write.key).is_some_and(|versions| has(versions, write)));
    // The coordinator of a get repairs its own copy without a message.
    match bearer.map_or(Kind::Repair, |message| message.kind()) {
        Kind::Repair => Update::ReadRepair,
        Kind::Hint => Update::Handoff,
        Kind::Merkle => Update::AntiEntropy,
        Kind::Transfer => Update::Transfer,
        _ => direct,
    }
}
