//! Which node a client asks: for a step without `via`, and in a workload.
//!
//! A client notices a crash by its closed connection, but cannot tell that a node is paused or cut off.

use super::World;
use crate::history::snapshot::replicas_under;
use crate::model::act::Act;
use crate::model::setup::Centre;
use ringside_core::{Key, NodeId, Ring};
use std::borrow::Cow;
use std::sync::Arc;

/// The nodes that the clients of workloads choose from. Each list is sorted.
#[derive(Debug)]
pub(super) struct Targets {
    /// For a client without a datacenter of its own.
    pub(super) anywhere: Vec<NodeId>,
    /// For the clients of each datacenter, by its index.
    pub(super) by_datacenter: Vec<Vec<NodeId>>,
    /// The ring and N, if clients ask the replicas of their keys.
    pub(super) placement: Option<(Arc<Ring>, u32)>,
}

impl Targets {
    /// The nodes that a client in the datacenter `home` may ask for a key.
    pub(super) fn of(&self, home: Option<usize>, key: &Key) -> Cow<'_, [NodeId]> {
        let nodes = home.map_or(&self.anywhere, |home| &self.by_datacenter[home]);
        let Some((ring, n)) = &self.placement else { return nodes.into() };
        let mut replicas = ring.preference(key, *n);
        replicas.retain(|replica| nodes.binary_search(replica).is_ok());
        if replicas.is_empty() { nodes.into() } else { replicas.into() }
    }
}

impl World {
    /// Chooses the node for a request whose client [does that itself](crate::Operation::chooses_node). The client is in the
    /// datacenter of the key's first replica on the initial ring. It asks the first live member there in the key's preference order
    /// or, if none is alive, the first member.
    pub(crate) fn choose_node(&self, act: &mut Act) {
        let Act::Operation(request) = act else { return };
        if !std::mem::take(&mut request.chooses_node) {
            return;
        }
        let setup = &self.scenario.setup;
        let initial = preference_order(self.ring(), &request.key).next().unwrap_or(request.via);
        let home = setup.datacenter_index(initial);
        let near = || {
            preference_order(self.plan().ring(), &request.key)
                .filter(|node| setup.datacenter_index(*node) == home)
        };
        request.via = near().find(|node| self.is_alive(*node)).or_else(|| near().next()).unwrap_or(initial);
    }

    pub(super) fn find_targets(&self) -> Targets {
        let setup = &self.scenario.setup;
        let plan = self.plan();
        let members = plan.ring().members();
        let in_datacenter = |datacenter: &Centre| {
            let nodes = datacenter.nodes.iter().copied();
            let own: Vec<NodeId> = nodes.clone().filter(|id| members.binary_search(id).is_ok()).collect();
            // The clients of a datacenter that has lost all its members keep asking the former ones.
            self.connectable(if own.is_empty() {
                nodes.filter(|id| self.hosts[id.index()].used).collect()
            } else {
                own
            })
        };
        let placement = || (Arc::clone(plan.ring()), replicas_under(&self.config, plan));
        Targets {
            anywhere: self.connectable(members.to_vec()),
            by_datacenter: setup.centres.iter().map(in_datacenter).collect(),
            placement: setup.clients_ask_replicas().then(placement),
        }
    }

    /// Those of the `nodes` that have not crashed, or all of them if every one has.
    fn connectable(&self, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        if nodes.iter().any(|id| self.is_alive(*id)) {
            nodes.retain(|id| self.is_alive(*id));
        }
        nodes
    }

    fn is_alive(&self, id: NodeId) -> bool {
        self.hosts[id.index()].node.is_some()
    }
}

/// The members of a ring: first the replicas of a key, and then its fallbacks.
fn preference_order<'r>(ring: &'r Ring, key: &Key) -> impl Iterator<Item = NodeId> + use<'r> {
    ring.walk(ring.position(key)).map(|token| token.node)
}
