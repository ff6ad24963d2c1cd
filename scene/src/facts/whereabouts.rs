//! The nodes that have a key, or why none has it.

use super::movement::is_without_writes;
use super::writes;
use crate::View;
use ringside_core::order::by_number;
use ringside_core::{Content, Key, NodeId, Siblings};

/// Where a key is.
#[derive(Debug)]
pub(crate) enum Whereabouts {
    /// These nodes store a value of the key, replicas first. In a scenario without writes, they are the key's replicas.
    On(Vec<NodeId>),
    /// No node stores a value, but these nodes hold a hint with a current value.
    Hinted(Vec<NodeId>),
    /// The key is not stored, and these nodes are its replicas.
    MapsTo(Vec<NodeId>),
    Deleted,
    Lost,
}

impl Whereabouts {
    pub(crate) fn of(view: &View<'_>, key: &Key) -> Self {
        let owners = view.snapshot.owners(key);
        let holders = |counts: &dyn Fn(Option<NodeId>, &Siblings) -> bool| {
            let copies = view.snapshot.copies(key).filter(|(_, hint_for, kept)| counts(*hint_for, kept));
            let mut nodes: Vec<NodeId> = copies.map(|(node, ..)| node).collect();
            nodes.dedup();
            by_number(&mut nodes, |node| {
                owners.iter().position(|owner| owner == node).unwrap_or(owners.len()) as u64
            });
            nodes
        };
        let mut storing = holders(&|hint_for, kept| hint_for.is_none() && kept.values().next().is_some());
        // No request reads from a node that has left, so its copy is worth naming only if it is the last.
        if !storing.iter().all(|node| view.has_left(*node)) {
            storing.retain(|node| !view.has_left(*node));
        }
        if !storing.is_empty() {
            return Self::On(storing);
        }
        let newest = writes::newest(view.snapshot, key);
        let hinting = holders(&|_, kept| {
            let mut values = kept.versions().iter().filter(|version| version.content != Content::Tombstone);
            values.any(|version| newest.versions().contains(version))
        });
        if !hinting.is_empty() {
            return Self::Hinted(hinting);
        }
        let lineage = view.recording.lineage(key, view.position);
        if view.snapshot.copies(key).next().is_some()
            || lineage.writes().last().is_some_and(|last| lineage.is_collected(last))
        {
            Self::Deleted
        } else if !lineage.lost(view.snapshot).is_empty() {
            Self::Lost
        } else if is_without_writes(view.recording) {
            Self::On(owners)
        } else {
            Self::MapsTo(owners)
        }
    }
}
