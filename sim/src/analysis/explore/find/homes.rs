//! Keeps each client of a plan in one datacenter that has replicas, under [local routing](crate::ClientRouting::Local).

use super::lab::Lab;
use super::plan::Move;
use crate::model::act::Act;
use ringside_core::NodeId;
use std::collections::BTreeMap;

impl Lab {
    /// The plan with each client in the datacenter of its first request. A request through another datacenter goes to a node that
    /// has the same role at home: a replica, or a spare node.
    pub(super) fn with_clients_at_home(&self, mut plan: Vec<Move>) -> Vec<Move> {
        let Some(first_replica) = self.replicas.first() else { return plan };
        let mut homes = BTreeMap::new();
        for step in &mut plan {
            let Act::Operation(request) = &mut step.act else { continue };
            let datacenter = self.setup.datacenter_index(request.via);
            let has_replicas =
                self.replicas.iter().any(|replica| self.setup.datacenter_index(*replica) == datacenter);
            let first = if has_replicas { datacenter } else { self.setup.datacenter_index(*first_replica) };
            let home = *homes.entry(request.client.clone()).or_insert(first);
            if datacenter != home {
                request.via = self.counterpart(request.via, home);
            }
        }
        plan
    }

    fn counterpart(&self, node: NodeId, home: Option<usize>) -> NodeId {
        let is_replica = |node: &NodeId| self.replicas.contains(node);
        let at_home = self.setup.nodes().filter(|other| self.setup.datacenter_index(*other) == home);
        let (replicas, spare): (Vec<NodeId>, Vec<NodeId>) = at_home.partition(is_replica);
        let peers = if is_replica(&node) || spare.is_empty() { replicas } else { spare };
        peers[node.index() % peers.len()]
    }
}
