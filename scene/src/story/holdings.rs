//! What one node holds, as a list.

use super::Scene;
use crate::facts::filler;
use crate::facts::writes::newest;
use crate::narration::{text, wording};
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId, Siblings, Value};
use std::collections::BTreeSet;

/// The most keys that are listed.
const MOST: usize = 50;

/// The keys and hints on a node's disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holdings {
    /// A heading such as `B holds 3 of 4 keys`. The total counts the keys that any node holds, in its store or as a hint.
    pub title: String,
    /// The node's hints, then its keys in order. Filler is not listed.
    pub listed: Vec<Held>,
    /// The number of further hints and keys, which are not listed.
    pub more: usize,
}

/// A node's copy of one key, or a hint that it keeps for another node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Held {
    /// The key.
    pub key: String,
    /// The stored value, the siblings, or `deleted`.
    pub value: String,
    /// A remark on the copy: `stale`, `hint for C`, or empty.
    pub note: String,
    /// Whether the copy has a version that no stored write supersedes.
    pub is_current: bool,
}

impl Scene<'_> {
    /// What a node holds at this moment; `None` if the cluster has no such node.
    #[must_use]
    pub fn holdings(&self, node: NodeId) -> Option<Holdings> {
        let view = &self.view;
        let own = view.snapshot.nodes.get(node.index())?;
        let hints = own.hints.iter().map(|(owner, key, hint)| (key, &hint.versions, Some(owner)));
        let copies = own
            .store
            .iter()
            .filter(|(_, copy)| !filler::is_untouched(view.recording, copy))
            .map(|(key, copy)| (key, copy, None));
        let listed: Vec<Held> = hints
            .chain(copies)
            .take(MOST)
            .map(|(key, versions, owner)| self.held(node, key, versions, owner))
            .collect();
        let stored = view.snapshot.nodes.iter().flat_map(|node| {
            node.store.iter().map(|(key, _)| key).chain(node.hints.iter().map(|(_, key, _)| key))
        });
        let all: BTreeSet<&Key> = inserted(stored);
        Some(Holdings {
            title: format!(
                "{} holds {} of {}",
                view.name(node),
                own.store.len(),
                text::counted(all.len(), "key")
            ),
            more: own.store.len() + own.hints.len() - listed.len(),
            listed,
        })
    }

    /// The list entry for one key. `owner` is the node that the versions are a hint for, or `None` for a node's own copy.
    fn held(&self, node: NodeId, key: &Key, versions: &Siblings, owner: Option<NodeId>) -> Held {
        let view = &self.view;
        let newest = newest(view.snapshot, key);
        let is_current = versions
            .versions()
            .iter()
            .any(|own| newest.versions().iter().any(|new| new.request == own.request));
        let values: Vec<&Value> = versions.values().collect();
        Held {
            key: text::brief(key.as_str()),
            value: if values.is_empty() {
                view.word("deleted")
            } else {
                wording::values(view.trace(), &values)
            },
            note: match owner {
                Some(owner) => view.say("hint for {node}", &[view.name(owner)]),
                None if is_current || view.has_left(node) => String::new(),
                None => view.word("stale"),
            },
            is_current,
        }
    }
}
