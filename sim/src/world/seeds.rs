//! Names seeds to a node that cannot find the cluster through the founders. All other runs stay as they are without seeds.

use super::World;
use ringside_core::{Node, NodeId};
use std::sync::Arc;

/// For how many rounds of gossip after its start a node tries only the founders, while one of them runs but is cut off.
const PATIENCE: u32 = 20;

impl World {
    /// Updates the seeds of a node that is about to wake.
    pub(super) fn name_seeds(&mut self, id: NodeId) {
        // Founders have the lowest ids, and every node knows them.
        let founders = self.founders.ring().members().len();
        let Some(node) = self.node(id).filter(|_| id.index() >= founders) else { return };
        let later = self.scenario.setup.nodes().skip(founders).filter_map(|other| self.node(other));
        let seeds: Vec<NodeId> =
            later.filter(|other| self.needs_as_seed(node, other)).map(Node::id).collect();
        if let Some(node) = &mut Arc::make_mut(&mut self.hosts[id.index()]).node {
            node.set_seeds(&seeds);
        }
    }

    /// Whether `other` is a member or knows a later ring, and gossip would not bring the two together although they can reach each other.
    fn needs_as_seed(&self, node: &Node, other: &Node) -> bool {
        let [id, peer] = [node.id(), other.id()];
        let [own, theirs] = [node, other].map(|it| &it.disk().members);
        let may_introduce = |founder: &NodeId| {
            self.reachable(id, *founder) && self.reachable(peer, *founder)
                || self.node(*founder).is_some() && node.membership().pulse(id).heartbeat < PATIENCE
        };
        own.get(peer).is_none()
            && theirs.get(id).is_none()
            && self.reachable(id, peer)
            && !self.founders.ring().members().iter().any(may_introduce)
            && (theirs.epoch() > own.epoch() || self.plan().has(peer))
    }
}
