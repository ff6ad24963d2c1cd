//! A node's durable state.

use super::forwarded::Forwarded;
use super::hints::Hints;
use super::membership::Members;
use super::quorums::Quorums;
use super::store::Store;
use super::transfer::Owed;
use crate::id::{Actor, Key};
use crate::version::{Rules, Siblings};

/// Everything that must survive a node's restart. The host persists it after each [`Node::handle`](crate::Node::handle), before
/// sending the output. Cloning is cheap, because the tables are shared until modified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Disk {
    /// Versions by key.
    pub keys: Store,
    /// Forwarded requests that this node must not run again.
    pub forwarded: Forwarded,
    /// This node's view of the cluster's membership.
    pub members: Members,
    /// The hints that it stores for other nodes.
    pub hints: Hints,
    /// Keys that it must still send to their owners.
    pub owed: Owed,
    /// The effective N, R and W while an increase of N is pending; `None` if the configured values apply.
    pub quorums: Option<Quorums>,
    /// The last start recorded by [`Cluster::start`](crate::Cluster::start). [`Node::new`](crate::Node::new) does not set it.
    pub started: Option<Actor>,
}

impl Disk {
    /// All versions of `key` on this disk: the replica's own data merged with any hints, under `rules`.
    #[must_use]
    pub fn held(&self, rules: Rules, key: &Key) -> Siblings {
        let mut held = self.keys.get(key).cloned().unwrap_or_default();
        for (_, hint) in self.hints.of_key(key) {
            rules.merge(&mut held, &hint.versions);
        }
        held
    }
}
