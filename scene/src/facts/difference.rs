//! What one side of an anti-entropy exchange holds of a key in which the two differ.

use super::exchange::Replicas;
use crate::View;
use ringside_core::{Key, Rules, Siblings};

#[derive(Debug)]
pub(crate) struct Difference<'a> {
    pub(crate) key: &'a Key,
    /// How many other keys of its leaf differ.
    pub(crate) others: usize,
    /// The side's versions, after the repair if there was one.
    pub(crate) held: Siblings,
    /// Its versions before the repair; `None` unless they have changed.
    pub(crate) replaced: Option<Siblings>,
    /// Whether `held` has all that the other side knows.
    pub(crate) is_current: bool,
}

impl<'a> Difference<'a> {
    /// That of the first differing key of a leaf, on both sides.
    pub(crate) fn in_leaf(view: &View<'_>, replicas: &'a Replicas, leaf: u32) -> Option<[Self; 2]> {
        let mut differing = replicas.keys_of(leaf).filter(|key| replicas.differs(key));
        let key = differing.next()?;
        let others = differing.count();
        Some([0, 1].map(|side| {
            let held = replicas.latest_versions(side, key);
            let compared = replicas.stores[side].get(key).cloned().unwrap_or_default();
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
