//! Read access to the parts of a node.

use super::Node;
use super::anti_entropy::AntiEntropy;
use super::coordinator::Coordinator;
use super::disk::Disk;
use super::failure_detector::FailureDetector;
use super::gossip::Gossip;
use super::membership::Membership;
use super::outbox::Request;
use super::store::Store;
use super::tombstones::Collection;
use super::transfer::Transfers;
use crate::config::Config;
use crate::id::{Actor, NodeId};
use crate::ring::Ring;
use crate::time::Time;
use alloc::sync::Arc;

impl Node {
    /// Whether this node would believe `peer` up at `now`, assuming no input since the last one. It always believes itself up.
    #[must_use]
    pub fn believes_up(&self, now: Time, peer: NodeId) -> bool {
        peer == self.actor.node || self.detector.believes_up(now, peer)
    }

    /// Its in-memory membership state: heartbeats and the current plan.
    #[must_use]
    pub const fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Its incoming and outgoing range transfers.
    #[must_use]
    pub const fn transfers(&self) -> &Transfers {
        &self.transfers
    }

    /// Its gossip state.
    #[must_use]
    pub const fn gossip(&self) -> &Gossip {
        &self.gossip
    }

    /// Its failure detector.
    #[must_use]
    pub const fn failure_detector(&self) -> &FailureDetector {
        &self.detector
    }

    /// Its id.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.actor.node
    }

    /// Its current incarnation, which appears in the dots of its writes.
    #[must_use]
    pub const fn actor(&self) -> Actor {
        self.actor
    }

    /// How many dots it has minted since it started.
    #[must_use]
    pub const fn minted(&self) -> u64 {
        self.minted
    }

    /// The keys that it stores as a replica, excluding hints.
    #[must_use]
    pub const fn store(&self) -> &Store {
        &self.disk.keys
    }

    /// Its durable state, which the host must persist.
    #[must_use]
    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The requests that it coordinates.
    #[must_use]
    pub const fn coordinator(&self) -> &Coordinator {
        &self.coordinator
    }

    /// Its anti-entropy state: Merkle trees, and the time of the next exchange.
    #[must_use]
    pub const fn hash_trees(&self) -> &AntiEntropy {
        &self.anti_entropy
    }

    /// Its tombstone collection state.
    #[must_use]
    pub const fn collection(&self) -> &Collection {
        &self.collection
    }

    /// The ring as this node sees it.
    #[must_use]
    pub fn ring(&self) -> &Arc<Ring> {
        self.membership.ring()
    }

    /// Whether `config` is what this node was last configured with, even if an increase of N has yet to take effect.
    #[must_use]
    pub fn is_configured(&self, config: &Config) -> bool {
        let mut asked = self.config.clone();
        self.wanted.apply(&mut asked);
        asked == *config
    }

    /// Its effective settings. While an increase of N is pending, N, R and W keep their interim values.
    #[must_use]
    pub const fn config(&self) -> &Config {
        &self.config
    }

    /// The puts and deletes that it will pass on as soon as a replica replies; see [`Coordination::Any`](crate::Coordination::Any).
    pub fn unforwarded(&self) -> impl Iterator<Item = &Request> {
        self.probes.requests()
    }
}
