//! The keys that running members should hold, and do not.

use ringside_core::order::inserted;
use ringside_core::{Key, NodeId};
use ringside_sim::Snapshot;
use std::collections::BTreeSet;

/// The keys that a node lacks, although it is their replica and another replica holds a value.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lack {
    pub(crate) node: NodeId,
    pub(crate) keys: usize,
    /// How many of them a replica holds that it can reach.
    pub(crate) repairable: usize,
}

impl Lack {
    /// One for each node to which a repair would bring a key. This scans all stores.
    pub(crate) fn all(now: &Snapshot) -> Vec<Self> {
        let mut all: Vec<Self> =
            now.nodes.iter().map(|node| Self { node: node.id, keys: 0, repairable: 0 }).collect();
        let keys: BTreeSet<&Key> =
            inserted(now.nodes.iter().flat_map(|node| node.store.iter().map(|(key, _)| key)));
        for key in keys {
            let owners = now.owners(key);
            let copy = |node: &NodeId| now.nodes[node.index()].store.get(key);
            // A missing tombstone may have been collected.
            let holders =
                || owners.iter().filter(|node| copy(node).is_some_and(|it| it.values().next().is_some()));
            for node in owners.iter().filter(|node| copy(node).is_none() && holders().next().is_some()) {
                let lack = &mut all[node.index()];
                lack.keys += 1;
                lack.repairable += usize::from(holders().any(|holder| now.reachable(*node, *holder)));
            }
        }
        all.retain(|lack| lack.repairable > 0);
        all
    }
}
