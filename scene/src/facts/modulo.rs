//! The baseline of a membership change: each key on node `hash mod nodes` and the nodes after it.

use ringside_core::{Change, Key, NodeId, hash};
use ringside_sim::Setup;

/// The members, numbered from 0.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slots(Vec<NodeId>);

impl Slots {
    /// The slots once the changes of a log have taken effect.
    pub(crate) fn of(setup: &Setup, log: &[Change]) -> Self {
        log.iter().fold(Self(setup.founding().collect()), Self::after)
    }

    /// A new node gets a further slot, a replacement gets that of the dead node, and a gap closes.
    pub(crate) fn after(mut self, change: &Change) -> Self {
        match change {
            Change::Join(new) => self.0.push(new.node),
            Change::Leave(gone) => self.0.retain(|node| node != gone),
            Change::Remove(dead) => self.0.retain(|node| !dead.contains(node)),
            Change::Replace { dead, new } => {
                self.0.iter_mut().filter(|node| *node == dead).for_each(|node| *node = new.node);
            }
            Change::Replicas(_) => {}
        }
        self
    }

    pub(crate) fn members(&self) -> &[NodeId] {
        &self.0
    }

    /// The nodes of a key. They follow from its whole hash: a small ring has too few positions to spread keys over the slots.
    pub(crate) fn replicas(&self, key: &Key, n: u32) -> impl Iterator<Item = NodeId> {
        let slots = self.0.len();
        let first = (hash::position(key) % slots.max(1) as u64) as usize;
        self.0.iter().copied().cycle().skip(first).take(slots.min(n as usize))
    }
}
