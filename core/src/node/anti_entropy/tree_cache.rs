//! A node's Merkle trees: one per peer, over the keys that both own.
//!
//! Most changes are overwritten before the next exchange, so they are queued and applied when the trees are read. Invariant:
//! between inputs, [`TreeCache::trees`] equals what [`TreeCache::build`] would produce from the store, the ring and N.

use crate::few::Few;
use crate::id::{Key, NodeId};
use crate::merkle::{self, Tree};
use crate::mutant::{Health, Mutant};
use crate::node::store::Store;
use crate::ring::Ring;
use crate::version::Siblings;
use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use once_cell::race::OnceBox;
use rpds::RedBlackTreeMapSync;

/// Determines which keys this node shares with each peer.
#[derive(Clone, Copy, Debug)]
pub(in crate::node) struct Ownership<'a> {
    pub(in crate::node) me: NodeId,
    pub(in crate::node) ring: &'a Arc<Ring>,
    pub(in crate::node) n: u32,
}

/// The trees, and the changes not yet applied to them.
#[derive(Clone, Debug)]
pub(super) struct TreeCache {
    /// The node, the ring and N that it was built for.
    me: NodeId,
    ring: Arc<Ring>,
    n: u32,
    health: Health,
    /// The nodes that share keys with this one, computed on first use. Clones share the result, so a replay does not compute it again.
    peers: Arc<OnceBox<Vec<NodeId>>>,
    /// The trees before the changes.
    before: Trees,
    /// The keys that changed since, each with its current versions.
    changed: Few<Key, Option<Siblings>>,
    /// The trees after the changes, computed on first use.
    after: OnceBox<Trees>,
}

/// The trees as derived from the store at one moment.
#[derive(Clone, Debug, Default)]
pub(super) struct Trees {
    /// The entry hash of each key that this node owns, by leaf.
    entries: RedBlackTreeMapSync<(u16, Key), u128>,
    /// The trees by peer; none for a peer that shares no stored key.
    pub(super) by_peer: BTreeMap<NodeId, Tree>,
}

/// Queued changes are applied once there are this many, which keeps clones small.
const MAX_QUEUED: usize = 1_024;

impl PartialEq for TreeCache {
    /// Always equal: this is derived from the store and the plan, which are compared.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for TreeCache {}

impl Hash for TreeCache {
    /// Hashes nothing: this is derived from the store and the plan, which are hashed.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Ownership<'_> {
    /// The owners of a key, if this node is one of them.
    pub(super) fn owners(&self, key: &Key) -> Option<Vec<NodeId>> {
        Some(self.ring.preference(key, self.n)).filter(|owners| owners.contains(&self.me))
    }

    /// Whether both this node and the peer own the key.
    pub(super) fn shares(&self, key: &Key, peer: NodeId) -> bool {
        self.owners(key).is_some_and(|owners| owners.contains(&peer))
    }
}

impl TreeCache {
    /// Builds everything from scratch.
    pub(super) fn build(place: Ownership<'_>, store: &Store) -> Self {
        let mut trees = Trees::default();
        let mut parts: BTreeMap<NodeId, Vec<(u16, u128)>> = BTreeMap::new();
        for (key, versions) in store.iter() {
            let Some(owners) = place.owners(key) else { continue };
            let (leaf, entry) = (place.ring.leaf(key), merkle::entry(key, versions));
            trees.entries.insert_mut((leaf, key.clone()), entry);
            let bucket = place.ring.merkle().bucket(leaf);
            for peer in owners.into_iter().filter(|peer| *peer != place.me) {
                parts.entry(peer).or_default().push((bucket, entry));
            }
        }
        let tree = |(peer, part): (NodeId, Vec<(u16, u128)>)| (peer, Tree::build(part.into_iter()));
        trees.by_peer = crate::order::inserted(parts.into_iter().map(tree));
        let Ownership { me, ring, n } = place;
        let (ring, health, changed) = (Arc::clone(ring), Health::SOUND, Few::default());
        Self { me, ring, n, health, peers: Arc::default(), before: trees, changed, after: OnceBox::new() }
    }

    /// The nodes that share keys with this one, in order.
    pub(super) fn peers(&self) -> &[NodeId] {
        self.peers.get_or_init(|| Box::new(self.ring.peers(self.me, self.n)))
    }

    /// Queues changes to these keys, or rebuilds the trees if ownership has changed.
    pub(super) fn follow(&mut self, place: Ownership<'_>, store: &Store, changed: &[Key], health: Health) {
        let moved = || !Arc::ptr_eq(&self.ring, place.ring) && self.ring != *place.ring;
        if self.n != place.n || moved() {
            *self = Self::build(place, store);
            return;
        }
        if changed.is_empty() {
            return;
        }
        if self.after.get().is_some() || self.changed.len() >= MAX_QUEUED {
            self.flush();
        }
        self.health = health;
        for key in changed {
            self.changed.insert(key.clone(), store.get(key).cloned());
        }
        if health.is(Mutant::HashesInOrderOfArrival) {
            self.flush();
        }
    }

    /// The current trees.
    pub(super) fn trees(&self) -> &Trees {
        if self.changed.is_empty() {
            return &self.before;
        }
        self.after.get_or_init(|| {
            let mut trees = self.before.clone();
            trees.follow(self.place(), &self.changed, self.health);
            Box::new(trees)
        })
    }

    /// Like [`TreeCache::trees`], but applies the queued changes in place.
    pub(super) fn flush(&mut self) -> &Trees {
        let changed = core::mem::take(&mut self.changed);
        match core::mem::take(&mut self.after).get() {
            Some(after) => self.before = after.clone(),
            None => {
                let place = Ownership { me: self.me, ring: &self.ring, n: self.n };
                self.before.follow(place, &changed, self.health);
            }
        }
        &self.before
    }

    const fn place(&self) -> Ownership<'_> {
        Ownership { me: self.me, ring: &self.ring, n: self.n }
    }
}

impl Trees {
    fn follow(&mut self, place: Ownership<'_>, changed: &Few<Key, Option<Siblings>>, health: Health) {
        for (key, versions) in changed.iter() {
            self.update(place, key, versions.as_ref(), health);
        }
    }

    fn update(&mut self, place: Ownership<'_>, key: &Key, versions: Option<&Siblings>, health: Health) {
        let Some(owners) = place.owners(key) else { return };
        let at = (place.ring.leaf(key), key.clone());
        let before = self.entries.get(&at).copied();
        // The order of arrival must not matter. A mutant adds the number of keys that came before.
        let order = if health.is(Mutant::HashesInOrderOfArrival) { self.entries.size() as u128 } else { 0 };
        let after = versions.map(|versions| merkle::entry(key, versions).wrapping_add(order));
        if before == after {
            return;
        }
        let bucket = place.ring.merkle().bucket(at.0);
        match after {
            Some(entry) => self.entries.insert_mut(at, entry),
            None => {
                self.entries.remove_mut(&at);
            }
        }
        for peer in owners.into_iter().filter(|peer| *peer != place.me) {
            let tree = self.by_peer.entry(peer).or_default();
            tree.change(bucket, before, after);
            if tree.is_empty() {
                self.by_peer.remove(&peer);
            }
        }
    }

    /// The keys of a bucket that this node shares with the peer, in their order, with their entries.
    pub(super) fn keys(&self, place: Ownership<'_>, peer: NodeId, bucket: u16) -> Vec<(Key, u128)> {
        let from = (bucket, Key::new(""));
        let of_bucket = self.entries.range(from..).take_while(|((of, _), _)| *of == bucket);
        let shared = of_bucket.filter(|((_, key), _)| place.shares(key, peer));
        shared.map(|((_, key), entry)| (key.clone(), *entry)).collect()
    }
}
