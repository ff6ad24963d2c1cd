//! Anti-entropy: two replicas compare Merkle trees and copy only the keys that differ (Dynamo §4.7).
//!
//! A node keeps one tree per peer, over the keys that both own. In an *exchange*, the two nodes take turns comparing: first the
//! roots, then the children of differing nodes level by level, then the keys of differing buckets. Finally they send the
//! versions of differing keys to whichever side lacks them, possibly both.
//!
//! Exchanges are stateless: the receiver compares each message with its current data. A lost message ends the exchange early,
//! and duplicated, delayed or reordered messages are harmless.
//!
//! Trees are maintained while periodic anti-entropy is on. Otherwise they are built when the first exchange is requested, and
//! maintained from then on.

mod exchange;
mod tree_cache;

pub(super) use tree_cache::Ownership;

use super::message::Kind;
use super::note::{Ignored, Note};
use super::store::Store;
use super::{Turn, Wake};
use crate::config::Config;
use crate::id::{Actor, Key, NodeId};
use crate::merkle::{Children, Tree};
use crate::mutant::Health;
use crate::random::Random;
use crate::time::{Span, Time};
use crate::version::{Siblings, VersionVector};
use alloc::borrow::Cow;
use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use exchange::Conversation;
use tree_cache::{TreeCache, Trees};

/// Identifies an anti-entropy exchange for observers. The protocol does not depend on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ExchangeId {
    /// The actor that began it.
    pub by: Actor,
    /// Its number among the exchanges that this actor has begun, from 1 on.
    pub number: u64,
    /// Whether an operator requested it, with [`Input::Repair`](crate::Input::Repair).
    pub asked: bool,
}

/// One step of an exchange.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Comparison {
    /// The root hash of the sender's tree for the receiver.
    Root(u128),
    /// The children of at most [`MAX_NODES`] inner nodes that differ.
    Children {
        /// The level of the inner nodes, 0 for the root.
        level: u32,
        /// Each inner node's index within its level, and the hashes of its children.
        nodes: Vec<(u32, Children)>,
    },
    /// The keys in buckets that differ.
    Keys {
        /// The buckets; `keys` has all of their keys.
        buckets: Vec<u16>,
        /// Each key, with its [`entry`](crate::merkle::entry) hash and its clock. The clock usually shows which side is stale.
        keys: Vec<(Key, u128, VersionVector)>,
    },
    /// Versions of keys that differ, to be merged.
    Versions {
        /// At most [`MAX_KEYS_SENT`] keys, with values of up to about [`MAX_VALUE_BYTES`] in total.
        versions: Vec<(Key, Siblings)>,
        /// The keys that the sender requests in return.
        wanted: Vec<Key>,
        /// Whether this replies to another `Versions` message. A reply ends the exchange.
        back: bool,
    },
}

/// The maximum number of inner nodes in one message. Each takes 256 bytes.
pub const MAX_NODES: usize = 64;
/// The maximum number of keys in a [`Comparison::Keys`], unless a single bucket has more.
pub const MAX_KEYS: usize = 256;
/// The maximum number of keys in a [`Comparison::Versions`].
pub const MAX_KEYS_SENT: usize = 64;
/// No more keys are added to a message once its values reach this many bytes.
pub const MAX_VALUE_BYTES: usize = 65_536;

/// One in this many exchanges picks its peer without regard to the failure detector.
const ASK_DEAD: u64 = 10;

/// A node's anti-entropy state: its Merkle trees, and the time of its next exchange.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AntiEntropy {
    next: Option<Time>,
    begun: u64,
    cache: Option<TreeCache>,
}

/// The node state that a step of an exchange needs, besides the turn.
pub(super) struct LocalReplica<'a> {
    pub(super) place: Ownership<'a>,
    pub(super) store: &'a mut Store,
    /// The actor that this node mints dots as, and how many it has minted.
    pub(super) me: (Actor, u64),
}

impl AntiEntropy {
    pub(super) fn new(
        now: Time,
        config: &Config,
        place: Ownership<'_>,
        store: &Store,
        random: &mut Random,
    ) -> Self {
        let mut new = Self::default();
        new.configure(now, None, config, place, store, random);
        new
    }

    /// The Merkle tree for each peer; a missing entry means an empty tree. `None` while no trees are maintained.
    #[must_use]
    pub fn trees(&self) -> Option<&BTreeMap<NodeId, Tree>> {
        self.cache.as_ref().map(|cache| &cache.trees().by_peer)
    }

    /// The time of the next periodic exchange; `None` if they are off.
    #[must_use]
    pub const fn next(&self) -> Option<Time> {
        self.next
    }

    pub(super) fn next_wake(&self) -> Option<(Time, Wake)> {
        self.next.map(|at| (at, Wake::AntiEntropy))
    }

    /// Applies new settings; `before` is `None` at startup. The first exchange is at a random time within the first interval,
    /// to stagger the nodes.
    pub(super) fn configure(
        &mut self,
        now: Time,
        before: Option<&Config>,
        config: &Config,
        place: Ownership<'_>,
        store: &Store,
        random: &mut Random,
    ) {
        let interval = |config: &Config| config.anti_entropy;
        if before.and_then(interval) != config.anti_entropy {
            let offset = |interval: Span| random.below(interval.as_micros().max(1));
            let first = config.anti_entropy.map(offset).map(Span::from_micros);
            self.next = first.map(|first| now + first);
        }
        if config.anti_entropy.is_some() {
            self.cache.get_or_insert_with(|| TreeCache::build(place, store));
        } else if before.and_then(interval).is_some() {
            self.cache = None;
        }
    }

    /// Updates the trees after a change to these keys, or to the ranges that the node owns.
    pub(super) fn follow(&mut self, place: Ownership<'_>, store: &Store, changed: &[Key], health: Health) {
        if let Some(cache) = &mut self.cache {
            cache.follow(place, store, changed, health);
        }
    }

    /// Starts an exchange, if one is due, with a random peer that is believed up. The failure detector can be wrong for a long
    /// time, so one time in [`ASK_DEAD`], and whenever no peer is believed up, all peers are candidates.
    pub(super) fn on_woke(&mut self, turn: &mut Turn<'_>, local: &LocalReplica<'_>, random: &mut Random) {
        let (Some(due), Some(interval)) = (self.next, turn.config.anti_entropy) else { return };
        let now = turn.now.mono;
        if due > now {
            return;
        }
        self.next = Some((due + interval).max(now + Span::from_micros(1)));
        let mut peers = self.peers(local.place).into_owned();
        let any = random.below(ASK_DEAD) == 0 || !peers.iter().any(|peer| turn.up(*peer));
        peers.retain(|peer| any || turn.up(*peer));
        let drawn = random.below(peers.len() as u64);
        if let Some(peer) = usize::try_from(drawn).ok().and_then(|at| peers.get(at)) {
            self.begin(turn, local, *peer, false);
        }
    }

    /// Starts an exchange with every peer, at an operator's request.
    pub(super) fn on_repair(&mut self, turn: &mut Turn<'_>, local: &LocalReplica<'_>) {
        for peer in self.peers(local.place).into_owned() {
            self.begin(turn, local, peer, true);
        }
    }

    fn peers(&self, place: Ownership<'_>) -> Cow<'_, [NodeId]> {
        let peers = || place.ring.peers(place.me, place.n).into();
        self.cache.as_ref().map_or_else(peers, |cache| cache.peers().into())
    }

    fn begin(&mut self, turn: &mut Turn<'_>, local: &LocalReplica<'_>, peer: NodeId, asked: bool) {
        self.begun += 1;
        let exchange = ExchangeId { by: local.me.0, number: self.begun, asked };
        turn.out.note(Note::ExchangeBegins { exchange, with: peer });
        let root = self.current_trees(local).by_peer.get(&peer).map_or(0, Tree::root);
        Conversation { peer, exchange }.send(turn, Comparison::Root(root));
    }

    fn current_trees(&mut self, local: &LocalReplica<'_>) -> &Trees {
        self.cache.get_or_insert_with(|| TreeCache::build(local.place, local.store)).flush()
    }

    pub(super) fn on_message(
        &mut self,
        turn: &mut Turn<'_>,
        local: &mut LocalReplica<'_>,
        peer: NodeId,
        exchange: ExchangeId,
        comparison: Comparison,
    ) {
        let with = Conversation { peer, exchange };
        if !self.peers(local.place).contains(&peer) {
            // One of the two has an outdated plan: according to this node's, they share no key.
            let why = Ignored::NotAnOwner;
            return turn.out.note(Note::Ignored { kind: Kind::Merkle, from: peer, request: None, why });
        }
        let trees = self.current_trees(local);
        match comparison {
            Comparison::Root(theirs) => {
                let tree = trees.by_peer.get(&peer);
                let same = tree.map_or(0, Tree::root) == theirs;
                if with.compared(turn, 0, u32::from(same), u32::from(!same)) {
                    let children =
                        tree.map_or([0; 16], |tree| local.place.ring.merkle().children(tree, 0, 0));
                    with.send(turn, Comparison::Children { level: 0, nodes: vec![(0, children)] });
                }
            }
            Comparison::Children { level, nodes } => {
                with.on_children(turn, trees, local, level, &nodes);
            }
            Comparison::Keys { buckets, keys } => with.on_keys(turn, trees, local, &buckets, &keys),
            Comparison::Versions { versions, wanted, back } => {
                with.on_versions(turn, local, versions, wanted, back);
            }
        }
    }
}
