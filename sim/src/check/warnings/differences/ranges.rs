//! Our nodes stream keys when N is raised, and drop the keys that they no longer own. Cassandra leaves both to the operator.

use crate::check::noted::noted;
use crate::check::words;
use crate::history::snapshot::Snapshot;
use crate::model::act::Act;
use crate::recording::Recording;
use ringside_core::node::plan::Change;
use ringside_core::{NodeId, Note};
use std::collections::BTreeSet;

/// Two warnings: about the first keys that were streamed because N was raised, and about the first keys that a member dropped.
pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> [Option<String>; 2] {
    let setup = recording.setup();
    let (mut dropped, mut raised_to) = (None, None);
    let mut streamed: Option<(u32, BTreeSet<NodeId>)> = None;
    // Snapshots from just before the ring or N changed. They show whether a node once owned the keys that it drops later.
    let mut earlier: Vec<Snapshot> =
        lowered_at(recording).map(|at| recording.snapshot(at - 1)).into_iter().collect();
    for (position, node, note) in noted(recording.trace(), 0, snapshot.position) {
        if let Note::ChangeBegun { change, .. } = note {
            raised_to = if let Change::Replicas(n) = change { Some(*n) } else { None };
            earlier.extend(
                (dropped.is_none() && matches!(change, Change::Join(_)))
                    .then(|| recording.snapshot(position)),
            );
        } else if let (Note::BatchReceived { keys: 1.., .. }, Some(n)) = (note, raised_to) {
            let (first_raise, receivers) = streamed.get_or_insert_with(|| (n, BTreeSet::new()));
            receivers.extend((*first_raise == n).then_some(node));
        } else if let (Note::RangeDropped { keys, .. }, None) = (note, dropped) {
            // A node also passes on and drops writes that came before it learned of a change, and whose keys it never owned.
            let was_owner = keys.iter().any(|key| {
                recording.ring().owns(node, key, setup.config.n)
                    || earlier.iter().any(|then| then.position < position && then.owners(key).contains(&node))
            });
            // Ignore a node that has left the cluster: the keys that it would keep in Cassandra are never read.
            if was_owner && snapshot.plan.has(node) {
                dropped = Some(node);
            }
        }
    }
    let streamed = streamed.map(|(n, receivers)| {
        let replicas = if receivers.len() == 1 { "replica" } else { "replicas" };
        format!(
            "Raising N to {n} streamed existing keys to the new {replicas} {}. In Cassandra new replicas are empty until a full \
             repair, and reads can miss the data until then.",
            words::nodes(setup, &Vec::from_iter(receivers))
        )
    });
    let dropped = dropped.map(|node| {
        format!(
            "{} dropped keys that it no longer owned. Cassandra keeps them until nodetool cleanup, so deleted data can return \
             if the node owns them again.",
            setup.name(node)
        )
    });
    [streamed, dropped]
}

/// The position at which N was first lowered.
fn lowered_at(recording: &Recording) -> Option<u64> {
    let mut n = recording.setup().config.n;
    recording.trace().acts().find_map(|(position, event)| {
        let Some(Act::Set(change)) = event.act() else { return None };
        let before = std::mem::replace(&mut n, change.n?);
        (n < before).then_some(position)
    })
}
