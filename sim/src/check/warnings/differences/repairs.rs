//! Our `repair` compares one node with each of its peers, at the same time. Cassandra's compares all pairs of replicas.

use crate::check::noted::noted;
use crate::model::act::Act;
use crate::recording::Recording;
use ringside_core::version::Rules;
use ringside_core::{NodeId, Note};

/// The maximum number of repairs to examine, since each needs a pass over the run.
const EXAMINED: usize = 8;

/// Warns of the first repair in which the repairing node received a version that another participating replica still lacks
/// afterwards.
pub(super) fn warning(recording: &Recording, position: u64) -> Option<String> {
    let acts = recording.trace().acts().take_while(|(at, _)| *at <= position);
    let repairs = acts.filter_map(|(at, event)| {
        let Some(&Act::Repair(node)) = event.act() else { return None };
        Some((node, at))
    });
    repairs.take(EXAMINED).find_map(|(node, began)| left_stale(recording, node, began, position))
}

fn left_stale(recording: &Recording, node: NodeId, began: u64, position: u64) -> Option<String> {
    let mut exchanges = Vec::new();
    let mut gained = Vec::new();
    let mut peers = Vec::new();
    let mut ended = began;
    for (at, by, note) in noted(recording.trace(), began - 1, position) {
        if let Note::ExchangeBegins { exchange, .. } = note
            && at == began
        {
            exchanges.push(exchange);
        } else if let Note::Synchronised { exchange, key, changed: true, .. } = note
            && by == node
            && exchanges.contains(&exchange)
        {
            gained.push(key);
        } else if let Note::ExchangeEnded { exchange, with, .. } = note
            && exchanges.contains(&exchange)
        {
            peers.push(if by == node { *with } else { by });
            ended = at;
        }
    }
    let after = (!gained.is_empty()).then(|| recording.snapshot(ended))?;
    gained.into_iter().find_map(|key| {
        let held = |node: NodeId| after.nodes[node.index()].store.get(key).cloned().unwrap_or_default();
        let is_stale = |peer: &NodeId| peers.contains(peer) && !Rules::of(&after.config).descends(&held(*peer), &held(node));
        let stale = after.owners(key).into_iter().find(is_stale)?;
        let [node, stale] = [node, stale].map(|node| recording.setup().name(node));
        Some(format!(
            "The repair of {node} left {stale} stale: it compares only {node} with each peer, and {node} was stale itself. \
             Cassandra compares all pairs of replicas; here that takes a second repair."
        ))
    })
}
