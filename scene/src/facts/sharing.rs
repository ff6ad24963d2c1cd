//! Which keys two nodes both own, and so compare in anti-entropy.

use ringside_core::{Key, NodeId, Ring};
use ringside_sim::Snapshot;

/// The ring and the N that two nodes go by: those of the plan that both know, or else those of the latest.
#[derive(Clone, Copy)]
pub(crate) struct Sharing<'a> {
    pub(crate) ring: &'a Ring,
    pub(crate) replicas: u32,
    between: [NodeId; 2],
}

impl<'a> Sharing<'a> {
    pub(crate) fn of(snapshot: &'a Snapshot, between: [NodeId; 2]) -> Self {
        let [one, other] = between.map(|node| snapshot.nodes[node.index()].members.plan());
        let plan = one.filter(|_| one == other).unwrap_or(&snapshot.plan);
        Self { ring: plan.ring(), replicas: snapshot.replicas_under(plan), between }
    }

    pub(crate) fn has(&self, key: &Key) -> bool {
        self.between.iter().all(|node| self.ring.owns(*node, key, self.replicas))
    }
}
