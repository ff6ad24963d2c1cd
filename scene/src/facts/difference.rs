//! What each of the two nodes of an anti-entropy exchange holds of a key in which they differ.

use super::replicas::Replicas;
use crate::View;
use ringside_core::{Key, Rules, Siblings};

#[derive(Debug)]
pub(crate) struct Difference<'a> {
    pub(crate) key: &'a Key,
    /// How many other keys differ in the same leaf of the Merkle tree.
    pub(crate) others: usize,
    /// This node's versions of the key, after the repair if there was one.
    pub(crate) held: Siblings,
    /// This node's versions before the repair; `None` if they have not changed.
    pub(crate) replaced: Option<Siblings>,
    /// Whether `held` is up to date, so that merging the other node's versions would not change it.
    pub(crate) is_current: bool,
}

impl<'a> Difference<'a> {
    /// The first differing key in a leaf of the Merkle tree, as each of the two nodes holds it. `None` if no key of the leaf
    /// differs.
    pub(crate) fn in_leaf(view: &View<'_>, replicas: &'a Replicas, leaf: u32) -> Option<[Self; 2]> {
        let mut differing = replicas.keys_of(leaf).filter(|key| replicas.differs(key));
        let key = differing.next()?;
        let others = differing.count();
        Some([0, 1].map(|side| {
            let held = replicas.latest_versions(side, key);
            let compared = replicas.versions(side, key).cloned().unwrap_or_default();
            let mut merged = held.clone();
            Rules::of(&view.snapshot.config).merge(&mut merged, &replicas.latest_versions(1 - side, key));
            Self {
                key,
                others,
                is_current: merged == held,
                replaced: Some(compared).filter(|compared| *compared != held),
                held,
            }
        }))
    }
}
