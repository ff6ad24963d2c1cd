//! A node's key-value store.
//!
//! This is the node's only large table. It is a persistent map, so cloning it for a checkpoint takes constant time.

use crate::id::Key;
use crate::version::{Rules, Siblings};
use alloc::vec::Vec;
use rpds::RedBlackTreeMapSync;

/// Versions by key, in the order of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Store {
    keys: RedBlackTreeMapSync<Key, Siblings>,
    /// Keys that changed since [`Store::take_changed`], for mechanisms that derive something from the store; empty
    /// between two inputs of a node.
    #[cfg_attr(feature = "serde", serde(skip))]
    changed: Vec<Key>,
}

impl Store {
    /// The versions of `key`; `None` if it is not stored.
    #[must_use]
    pub fn get(&self, key: &Key) -> Option<&Siblings> {
        self.keys.get(key)
    }

    /// Merges `versions` into those of `key`, under `rules`. Returns whether anything changed.
    pub fn merge(&mut self, rules: Rules, key: &Key, versions: &Siblings) -> bool {
        match self.keys.get_mut(key) {
            Some(kept) if rules.descends(kept, versions) => return false,
            None if versions.is_empty() => return false,
            Some(kept) => rules.merge(kept, versions),
            None => {
                let mut merged = Siblings::new();
                rules.merge(&mut merged, versions);
                self.keys.insert_mut(key.clone(), merged);
            }
        }
        self.changed.push(key.clone());
        true
    }

    /// Replaces the versions of `key`.
    pub fn replace(&mut self, key: Key, versions: Siblings) {
        self.changed.push(key.clone());
        match self.keys.get_mut(&key) {
            Some(kept) => *kept = versions,
            None => self.keys.insert_mut(key, versions),
        }
    }

    /// Removes `key` without leaving a tombstone, and returns its versions.
    pub fn remove(&mut self, key: &Key) -> Option<Siblings> {
        let kept = self.keys.get(key).cloned()?;
        self.keys.remove_mut(key);
        self.changed.push(key.clone());
        Some(kept)
    }

    /// The keys that changed since the last call, once per change.
    pub(crate) fn take_changed(&mut self) -> Vec<Key> {
        core::mem::take(&mut self.changed)
    }

    /// All keys with their versions, in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&Key, &Siblings)> {
        self.keys.iter()
    }

    /// How many keys it holds, deleted ones included.
    #[must_use]
    pub fn len(&self) -> usize {
        self.keys.size()
    }

    /// Whether it holds no key.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }
}
