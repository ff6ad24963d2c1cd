//! Warns where Cassandra moves other data than we do when a node gives up its ranges.

use crate::check::noted::noted;
use crate::check::reached::carried;
use crate::check::words::quoted;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{HintFact, HintRecord, OpKind, What};
use crate::recording::{Cursor, Recording};
use ringside_core::order::inserted;
use ringside_core::version::Rules;
use ringside_core::{Change, Key, NodeId, Note, Siblings};
use std::collections::BTreeMap;

/// The most departures that are examined. Each takes two snapshots.
const EXAMINED: usize = 16;

/// A membership change that has taken a dead node out of the ring.
struct Departure<'r> {
    change: &'r Change,
    /// The position at which the change began.
    begun: u64,
    /// The position at which the first node switched to the new ring.
    switched: u64,
}

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> [Option<String>; 4] {
    let all = departures(recording, snapshot.position);
    [
        hint_outlives_owner(recording, snapshot),
        returned_range(recording, snapshot),
        all.iter().find_map(|departure| stale_source(recording, departure)),
        handover_by_removed_node(recording, &all, snapshot.position),
    ]
}

fn departures(recording: &Recording, position: u64) -> Vec<Departure<'_>> {
    let mut pending = None;
    let all = noted(recording.trace(), 0, position).filter_map(|(at, _, note)| {
        if let Note::ChangeBegun { epoch, .. } = note {
            pending = Some((epoch, at));
        }
        let Note::Switched { epoch, change } = note else { return None };
        let (_, begun) = pending.take_if(|(awaited, _)| *awaited == epoch)?;
        let departs = matches!(change, Change::Remove(_) | Change::Replace { .. });
        departs.then_some(Departure { change, begun, switched: at })
    });
    all.take(EXAMINED).collect()
}

/// Warns of the first hint that was passed on to the key's current owners because its intended owner had left or been removed.
fn hint_outlives_owner(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let hints = recording.trace().hints().iter().take_while(|hint| hint.position <= snapshot.position);
    let departure = |hint: &HintRecord| {
        snapshot.plan.log().iter().find_map(|change| match change {
            Change::Remove(dead) => dead.contains(&hint.owner).then_some("been removed"),
            Change::Leave(node) => (*node == hint.owner).then_some("left"),
            Change::Join(_) | Change::Replace { .. } | Change::Replicas(_) => None,
        })
    };
    let (hint, gone) = hints
        .filter(|hint| hint.fact == HintFact::PassedOn)
        .find_map(|hint| Some((hint, departure(hint)?)))?;
    let [holder, owner] = [hint.holder, hint.owner].map(|node| recording.setup().name(node));
    Some(format!(
        "{holder} passed its hint for {owner} on to the key's owners, since {owner} had {gone}. Cassandra deletes the hints \
         for such a node, so a write that only a hint held is lost there."
    ))
}

/// Warns of a member that has dropped a value, and now owns its key again, which has been deleted.
fn returned_range(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let trace = recording.trace();
    let deletes = trace.requests().iter().take_while(|op| op.start_at <= snapshot.position);
    let last_deletes: BTreeMap<&Key, u64> =
        inserted(deletes.filter(|op| op.kind == OpKind::Delete).map(|op| (&op.key, op.start_at)));
    let until = last_deletes.values().copied().max()?;
    let (node, key) = noted(trace, 0, until).find_map(|(position, node, note)| {
        let Note::RangeDropped { keys, .. } = note else { return None };
        let is_at_risk = |key: &&Key| {
            last_deletes.get(key).is_some_and(|deleted| *deleted > position)
                && snapshot.owners(key).contains(&node)
        };
        Some((node, keys.iter().find(is_at_risk)?))
    })?;
    Some(format!(
        "{} dropped {} before its delete, and owns it again. Cassandra keeps such a copy until nodetool cleanup, so the deleted \
         data can return there.",
        recording.setup().name(node),
        quoted(key.as_str())
    ))
}

/// Warns if a dead node's successor got a version that one of its sources lacked. It asks all of them, whatever `stream_from` says.
fn stale_source(recording: &Recording, departure: &Departure<'_>) -> Option<String> {
    let before = recording.snapshot(departure.begun);
    let after = recording.snapshot(departure.switched);
    let setup = recording.setup();
    let mut copies =
        before.nodes.iter().flat_map(|node| node.store.iter().map(|(key, held)| (node.id, key, held)));
    copies.find_map(|(holder, key, held)| {
        let mut moves = before.plan.moving(key).iter();
        let moved = moves.find(|it| it.from.is_none() && it.owners.contains(&holder) && !lacks(&after, it.to, key, held))?;
        let is_stale = |source: &&NodeId| after.nodes[source.index()].runs() && lacks(&before, **source, key, held);
        let stale = moved.owners.iter().find(is_stale)?;
        let [receiver, stale] = [moved.to, *stale].map(|node| setup.name(node));
        Some(format!(
            "{receiver} asked all surviving replicas for {}, and got a write that {stale} lacked. Cassandra streams each range from \
             one replica, which may be {stale}, so reads can be stale until a repair.",
            quoted(key.as_str())
        ))
    })
}

/// Warns of the first key that changed on a member because a removed or replaced node handed it over.
fn handover_by_removed_node(
    recording: &Recording,
    departures: &[Departure<'_>],
    position: u64,
) -> Option<String> {
    let trace = recording.trace();
    let was_removed = |node: &NodeId, at: u64| {
        departures.iter().filter(|departure| departure.switched < at).any(|departure| {
            match departure.change {
                Change::Remove(dead) => dead.contains(node),
                Change::Replace { dead, .. } => dead == node,
                Change::Join(_) | Change::Leave(_) | Change::Replicas(_) => false,
            }
        })
    };
    let mut handovers = noted(trace, departures.first()?.switched, position)
        .filter(|(at, _, note)| matches!(note, Note::OwedReceived { from, .. } if was_removed(from, *at)));
    let mut cursor = Cursor::default();
    handovers.find_map(|(at, ..)| {
        let What::Delivered(id) = trace.event(at)?.what else { return None };
        let envelope = &trace.message(id).envelope;
        let before = Some(recording.snapshot_from(&mut cursor, at - 1)).filter(|it| it.is_removed(envelope.from))?;
        let (key, _) = carried(&envelope.message).into_iter().find(|(key, sent)| lacks(&before, envelope.to, key, sent))?;
        let [sender, receiver] = [envelope.from, envelope.to].map(|node| recording.setup().name(node));
        Some(format!(
            "{sender} came back after its removal, and handed {} to {receiver}. In Cassandra only the remaining replicas stream, so \
             nothing returns from a removed node's disk.",
            quoted(key.as_str())
        ))
    })
}

/// Whether merging `versions` would give a node another value for a key.
fn lacks(snapshot: &Snapshot, node: NodeId, key: &Key, versions: &Siblings) -> bool {
    let held = snapshot.nodes[node.index()].store.get(key).cloned().unwrap_or_default();
    let mut merged = held.clone();
    Rules::of(&snapshot.config).merge(&mut merged, versions);
    merged.versions() != held.versions()
}
