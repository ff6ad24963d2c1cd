//! Which nodes share keys with each other.

use super::Ring;
use crate::id::NodeId;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

impl Ring {
    /// The nodes that share keys with `node` when a key has `n` replicas: some preference list has both in it. Sorted,
    /// without `node`.
    ///
    /// Goes back from each token of the node while the preference lists there contain the node. So the cost depends on its own
    /// tokens and N, not on the number of nodes. With several zones or datacenters a list in between may skip the node, so all
    /// lists are searched.
    ///
    /// ```
    /// use ringside_core::ring::{Placement, Ring};
    /// use ringside_core::NodeId;
    /// let members = [(NodeId(0), "A"), (NodeId(1), "B"), (NodeId(2), "C"), (NodeId(3), "D")];
    /// let ring = Ring::new(Placement::Even, 1, 0, &members);
    /// assert_eq!(ring.peers(NodeId(0), 2), [NodeId(1), NodeId(3)]);
    /// ```
    #[must_use]
    pub fn peers(&self, node: NodeId, n: u32) -> Vec<NodeId> {
        if self.zone_count > 1 || !self.centres().is_empty() {
            return self.peers_in_any_list(node, n);
        }
        let mut peers = BTreeSet::new();
        let count = self.tokens.len();
        let Ok(rank) = self.members.binary_search(&node) else { return Vec::new() };
        for at in self.index.places(rank) {
            let at = *at as usize;
            for back in 0..count {
                let position = self.tokens[(at + count - back) % count].position;
                let list = self.preference_at(position, n);
                if !list.contains(&node) {
                    break;
                }
                peers.extend(list.into_iter().filter(|other| *other != node));
            }
            // With many tokens, the first few meet every other member.
            if peers.len() + 1 == self.members.len() {
                break;
            }
        }
        peers.into_iter().collect()
    }

    fn peers_in_any_list(&self, node: NodeId, n: u32) -> Vec<NodeId> {
        let mut peers = BTreeSet::new();
        for token in &self.tokens {
            let list = || self.walk(token.position).take(self.replicas(n) as usize).map(|token| token.node);
            if list().any(|other| other == node) {
                peers.extend(list().filter(|other| *other != node));
            }
            if peers.len() + 1 == self.members.len() {
                break;
            }
        }
        peers.into_iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ring::Placement;
    use alloc::format;
    use alloc::string::String;

    #[test]
    fn peers_are_those_of_every_list_that_has_the_node_in_it() {
        for (vnodes, count, n) in [(1, 2, 3), (1, 9, 3), (4, 7, 2), (8, 30, 3), (3, 5, 1)] {
            let names: Vec<(NodeId, String)> = (0..count).map(|at| (NodeId(at), format!("n{at}"))).collect();
            let members: Vec<(NodeId, &str)> = names.iter().map(|(id, name)| (*id, name.as_str())).collect();
            let ring = Ring::new(Placement::Random, vnodes, 5, &members);
            for (node, _) in &members {
                let slowly = ring.peers_in_any_list(*node, n);
                assert!(slowly.into_iter().eq(ring.peers(*node, n)), "{vnodes} {count} {n} {node:?}");
            }
        }
    }
}
