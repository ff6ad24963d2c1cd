//! Takes snapshots of the world.

use super::host::{Host, Waiting};
use super::{Due, World};
use crate::history::snapshot::{NodeSnapshot, Snapshot};
use crate::model::references::MessageId;
use ringside_core::order::by_number;
use std::sync::Arc;

/// The last snapshot of each node, with the host that it was taken of.
#[derive(Clone, Debug, Default)]
pub(crate) struct SnapshotCache {
    last: Vec<(Arc<Host>, Arc<NodeSnapshot>)>,
    lacks_trees: bool,
}

impl SnapshotCache {
    /// For snapshots without Merkle trees. A node updates those only when they are asked for, which takes long with many keys.
    pub(crate) const fn without_trees() -> Self {
        Self { last: Vec::new(), lacks_trees: true }
    }
}

impl World {
    /// A snapshot of the current state.
    #[must_use]
    pub(crate) fn snapshot(&self) -> Snapshot {
        self.snapshot_after(&mut SnapshotCache::default())
    }

    /// As [`World::snapshot`], but reuses the last snapshots of nodes that have not changed since.
    pub(crate) fn snapshot_after(&self, cache: &mut SnapshotCache) -> Snapshot {
        let SnapshotCache { last, lacks_trees } = cache;
        let setup = &self.scenario.setup;
        // With a sync interval, what a crash would leave depends on the time: then no snapshot is reused.
        last.truncate(if setup.sync.is_none() { self.hosts.len() } else { 0 });
        let plan = self.plan();
        for (at, (host, id)) in self.hosts.iter().zip(setup.nodes()).enumerate() {
            let (slow, state) = (self.links.slowness(id), host.state(id, plan));
            let unchanged = |node: &NodeSnapshot| node.slow == slow && node.state == state;
            if last.get(at).is_some_and(|(of, node)| Arc::ptr_eq(of, host) && unchanged(node)) {
                continue;
            }
            let running = host.node.as_ref().filter(|_| !*lacks_trees);
            let trees = running.and_then(|node| node.hash_trees().trees()).cloned();
            let node = Arc::new(NodeSnapshot { slow, trees, ..host.snapshot(id, state, setup, self.now) });
            let pictured = (Arc::clone(host), node);
            match last.get_mut(at) {
                Some(place) => *place = pictured,
                None => last.push(pictured),
            }
        }
        Snapshot {
            at: self.now,
            position: self.position,
            config: self.config.clone(),
            capacity: self.capacity(),
            nodes: last.iter().map(|(_, node)| Arc::clone(node)).collect(),
            over: self.quiet(),
            plan: Arc::clone(plan),
            under_way: self.between_nodes(),
            network: self.network.clone(),
            loads: self.queue.iter().filter(|due| matches!(due, Due::Load(_))).count(),
            links: self.links.clone(),
            lost_writes: self.lost_writes.found.clone(),
        }
    }

    /// The numbers of all messages that are neither delivered nor lost yet, in order.
    fn between_nodes(&self) -> Vec<MessageId> {
        let waiting = |waiting: &Waiting| match waiting {
            Waiting::Message(id, _) => Some(*id),
            Waiting::Asked(..) => None,
        };
        let queued = self.queue.iter().filter_map(|due| match due {
            Due::Arrival(id, ..) => Some(*id),
            Due::Waited(_, message) => waiting(message),
            Due::Turn(_) | Due::Step(_) | Due::Load(_) | Due::SecondPass(_) => None,
        });
        let inboxes =
            self.hosts.iter().flat_map(|host| host.inbox.iter().chain(host.work.iter()).filter_map(waiting));
        let mut all: Vec<MessageId> =
            queued.chain(inboxes).chain(self.held.iter().map(|held| held.id)).collect();
        by_number(&mut all, |id| u64::from(id.0));
        all
    }
}
