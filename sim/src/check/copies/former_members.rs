//! Excuses for lost writes whose copies were on nodes that are no longer members or owners: nodes that were replaced or removed,
//! that left the ring, or that forgot a membership change.

use super::{Copies, Excuse};
use crate::check::no_lost_writes::{Lost, is_abandoned, serves};
use crate::history::snapshot::{NodeSnapshot, NodeState};
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId, RequestId, Siblings};
use std::collections::BTreeSet;

impl Copies<'_> {
    /// Excuses each lost write that had reached a node which was replaced or removed, since that node may have had the only copy.
    pub(super) fn excuse_replaced_nodes(&mut self) {
        for (dead, began) in std::mem::take(&mut self.replaced) {
            let name = self.evidence.setup.name(dead);
            let excuse = Excuse {
                fault: format!("{name}, {began}"),
                consequence: Some(" and which may have had the only copy"),
            };
            self.record_fault(dead, |_, _| true, &excuse);
        }
    }

    /// Excuses each lost write that is still on the disk of a removed or replaced node. Whatever W is, a write is lost once all
    /// nodes that hold it have been removed.
    pub(super) fn excuse_abandoned_disks(&mut self) {
        let snapshot = self.evidence.snapshot;
        for node in snapshot.nodes.iter().filter(|node| is_abandoned(snapshot, node)) {
            let Some(began) = self.replaced.get(&node.id) else { continue };
            for request in self.lost_writes_on(node, |_| true) {
                self.excuses.entry(request).or_default().push(Excuse::of(format!("{}, {began}", node.name)));
            }
        }
    }

    /// Excuses each write that was found missing during the run while former members that were down still held it. What became of
    /// those nodes afterwards does not matter.
    pub(super) fn excuse_earlier_abandoned_disks(&mut self, lost: &[Lost<'_>]) {
        for lost in lost.iter().filter_map(|lost| lost.earlier) {
            for node in &lost.abandoned {
                let name = self.evidence.setup.name(*node);
                let replaced = self.replaced.get(node).map(|began| Excuse::of(format!("{name}, {began}")));
                let excuse = replaced.or_else(|| self.departure(*node));
                self.excuses.entry(lost.request).or_default().extend(excuse);
            }
        }
        self.excuses.retain(|_, excuses| !excuses.is_empty());
    }

    /// Excuses each lost write that is stranded on a node which left the ring and then went down. Such a node still has its hints,
    /// and the keys that reached it late and that it had yet to hand over.
    pub(super) fn excuse_departed_nodes(&mut self) {
        let snapshot = self.evidence.snapshot;
        for node in snapshot.nodes.iter().filter(|node| is_abandoned(snapshot, node)) {
            let Some(excuse) = self.departure(node.id) else { continue };
            for request in self.lost_writes_on(node, |key| serves(node, key)) {
                self.excuses.entry(request).or_default().push(excuse.clone());
            }
        }
    }

    /// The excuse that a node left the ring and went down before handing a write over; `None` if the node never left.
    fn departure(&self, node: NodeId) -> Option<Excuse> {
        let name = self.evidence.setup.name(node);
        let (_, at) = self.departed.get(&node)?;
        Some(Excuse {
            fault: format!(
                "{name}, which left the ring at {at} and went down before it had passed the write on"
            ),
            consequence: Some(": that is a lost disk"),
        })
    }

    /// Excuses each lost write that had reached a node which lost data and has dropped the key or left. Such a node may have
    /// forgotten that it is no longer an owner, accepted the write, and then dropped it on the assumption that the owners have it.
    pub(super) fn excuse_forgotten_membership(&mut self) {
        for (node, fault) in std::mem::take(&mut self.forgetful) {
            let dropped = std::mem::take(&mut self.dropped);
            let gone = self.has_left(node);
            let excuse = Excuse { fault, consequence: Some(", and so may have lost its membership state") };
            self.record_fault(node, |key, _| gone || dropped.contains(&(node, key)), &excuse);
            self.dropped = dropped;
        }
    }

    /// Whether a node has left the ring, or is a former member that is down.
    pub(super) fn has_left(&self, node: NodeId) -> bool {
        let snapshot = self.evidence.snapshot.nodes.get(node.index());
        snapshot
            .is_none_or(|node| node.state == NodeState::Left || is_abandoned(self.evidence.snapshot, node))
    }

    /// The lost writes of which a node has a copy: in a hint, or in its store under a key that satisfies `counts`.
    fn lost_writes_on(&self, node: &NodeSnapshot, counts: impl Fn(&Key) -> bool) -> BTreeSet<RequestId> {
        let hinted = node.hints.iter().map(|(_, _, hint)| &hint.versions);
        let stored = node.store.iter().filter(|(key, _)| counts(key)).map(|(_, kept)| kept);
        let held = hinted.chain(stored).flat_map(Siblings::versions);
        let lost = held.filter_map(|version| self.copy_of.get(&version.request)).flatten();
        inserted(lost.copied())
    }
}
