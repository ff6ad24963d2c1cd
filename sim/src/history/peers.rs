//! The peers that a repair needs: the nodes that share a range with the repairing node.

use super::prospect::ClusterState;
use super::snapshot::replicas_under;
use ringside_core::NodeId;

/// The peers of a running node, by its own ring, that are down, paused, or cut off from it in either direction.
pub(crate) fn unreachable_peers(cluster: &impl ClusterState, id: NodeId) -> Vec<NodeId> {
    let Some(node) = cluster.running(id) else { return Vec::new() };
    let plan = node.membership.plan();
    let is_unreachable = |peer: &NodeId| {
        cluster.running(*peer).is_none() || cluster.is_cut(id, *peer) || cluster.is_cut(*peer, id)
    };
    // With racks, finding the peers takes a walk from every token.
    if !plan.members().iter().any(is_unreachable) {
        return Vec::new();
    }
    let peers = plan.ring().peers(id, replicas_under(cluster.settings(), plan));
    peers.into_iter().filter(is_unreachable).collect()
}
