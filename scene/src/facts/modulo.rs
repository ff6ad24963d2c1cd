//! Modulo placement, with which consistent hashing is compared: a key is on node number `hash mod nodes` and on the nodes after
//! it.

use ringside_core::order::by_number;
use ringside_core::{Change, Key, NodeId, Ring, hash};
use ringside_sim::Setup;

/// The members in the order that modulo placement uses. A member's index is its *slot*.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slots(Vec<NodeId>);

/// The node that holds a key with one replica, on the ring and under modulo placement. Each pair is before and after a membership
/// change.
#[derive(Debug)]
pub(crate) struct Reassignment {
    pub(crate) key: Key,
    /// The key's ring position as the picture shows it, so that a reader can check the remainders.
    pub(crate) hash: u64,
    pub(crate) ring: [NodeId; 2],
    /// The remainders of `hash` divided by the number of members. `modulo` has the nodes with those numbers.
    pub(crate) remainders: [usize; 2],
    pub(crate) modulo: [NodeId; 2],
}

impl Reassignment {
    /// The reassignments of these keys, in ring order. `None` unless the ring has a size and every key's position is a whole
    /// number.
    pub(super) fn of_all<'k>(
        keys: impl Iterator<Item = &'k Key>,
        [old, new]: [&Ring; 2],
        [before, after]: [&Slots; 2],
    ) -> Option<Vec<Self>> {
        let options = old.options();
        options.size()?;
        let of = |key: &Key| {
            let position = old.position(key);
            let whole =
                Some(options.to_whole(position)).filter(|whole| whole.is_multiple_of(options.unit()))?;
            let hash = whole / options.unit();
            let remainder = |slots: &Slots| Some(hash.checked_rem(slots.0.len() as u64)? as usize);
            let replica = |ring: &Ring| ring.preference_at(position, 1).first().copied();
            let remainders = [remainder(before)?, remainder(after)?];
            let modulo = [before.0[remainders[0]], after.0[remainders[1]]];
            Some(Self { key: key.clone(), hash, ring: [replica(old)?, replica(new)?], remainders, modulo })
        };
        let mut all: Vec<Self> = keys.map(of).collect::<Option<_>>()?;
        by_number(&mut all, |one| one.hash);
        Some(all)
    }

    pub(crate) fn moves_on_the_ring(&self) -> bool {
        self.ring[0] != self.ring[1]
    }

    pub(crate) fn moves_by_modulo(&self) -> bool {
        self.modulo[0] != self.modulo[1]
    }
}

impl Slots {
    /// The order of the members once the membership changes in `log` have taken effect.
    pub(crate) fn of(setup: &Setup, log: &[Change]) -> Self {
        log.iter().fold(Self(setup.founding().collect()), Self::after)
    }

    /// The order after one membership change. A new node is appended, a replacement takes the dead node's index, and the nodes
    /// behind a removed one move up.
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

    /// The `n` replicas of a key under modulo placement. It uses the key's 64-bit hash, since a small ring has too few positions
    /// to spread keys evenly.
    pub(crate) fn replicas(&self, key: &Key, n: u32) -> impl Iterator<Item = NodeId> {
        let slots = self.0.len();
        let first = (hash::position(key) % slots.max(1) as u64) as usize;
        self.0.iter().copied().cycle().skip(first).take(slots.min(n as usize))
    }
}
