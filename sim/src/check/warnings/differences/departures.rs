//! Warns where Cassandra moves other data than we do when a node leaves, is removed or is replaced.

use crate::check::noted::noted;
use crate::check::reached::carried;
use crate::check::words::quoted;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{HintFact, What};
use crate::recording::{Cursor, Recording};
use ringside_core::version::Rules;
use ringside_core::{Change, Key, NodeId, Note, Siblings};

/// The most departures that are examined. Each takes two snapshots.
const EXAMINED: usize = 16;

/// A membership change that has taken a node out of the ring.
struct Departure<'r> {
    change: &'r Change,
    /// The position at which the change began.
    begun: u64,
    /// The position at which the first node switched to the new ring.
    switched: u64,
}

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> [Option<String>; 3] {
    let all = departures(recording, snapshot.position);
    [
        all.iter().find_map(|departure| kept_hint(recording, departure, snapshot)),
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
        let departs = matches!(change, Change::Leave(_) | Change::Remove(_) | Change::Replace { .. });
        departs.then_some(Departure { change, begun, switched: at })
    });
    all.take(EXAMINED).collect()
}

/// Warns of a hint that a node took along when it left, if its owner lacked the data and runs now. It makes no difference if the
/// node delivered the hint before it was shut down.
fn kept_hint(recording: &Recording, departure: &Departure<'_>, now: &Snapshot) -> Option<String> {
    let Change::Leave(leaver) = *departure.change else { return None };
    let trace = recording.trace();
    let stops = |what: &What| matches!(what, What::Act { act, .. } if act.stops() == Some(leaver));
    let stopped = trace.acts().find(|(at, event)| *at > departure.switched && stops(&event.what));
    let running = departure.switched..=stopped.map_or(now.position, |(at, _)| at.min(now.position));
    let is_delivered = |owner: NodeId, key: &Key| {
        let mut merged = trace
            .hints()
            .iter()
            .filter(|hint| hint.fact == HintFact::Merged && running.contains(&hint.position));
        merged.any(|hint| (hint.holder, hint.owner, &hint.key) == (leaver, owner, key))
    };
    let then = recording.snapshot(departure.switched);
    let (owner, ..) = then.nodes[leaver.index()].hints.iter().find(|(owner, key, hint)| {
        now.plan.has(*owner)
            && now.nodes[owner.index()].runs()
            && lacks(&then, *owner, key, &hint.versions)
            && !is_delivered(*owner, key)
    })?;
    let [leaver, owner] = [leaver, owner].map(|node| recording.setup().name(node));
    Some(format!(
        "{leaver} left with an undelivered hint for {owner}. Cassandra's decommission hands hints to another node, so {owner} may \
         get the write there."
    ))
}

/// Warns if a dead node's successor got a version that one of its sources lacked. It asks all of them, whatever `stream_from` says.
fn stale_source(recording: &Recording, departure: &Departure<'_>) -> Option<String> {
    if matches!(departure.change, Change::Leave(_)) {
        return None;
    }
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
