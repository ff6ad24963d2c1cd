//! Detects when a run is quiet, and so over: only periodic background messages remain.
//!
//! This uses the actual state of all nodes at once, which no single node knows.

use super::World;
use crate::history::links;
use ringside_core::merkle::Tree;
use ringside_core::node::claimant::{claimant, grantable};
use ringside_core::node::transfer::Receiving;
use ringside_core::{Kind, Message, Node, NodeId, Span, Tombstones};
use std::collections::BTreeSet;

/// A grace period up to this length ends well within the hour that a run goes on after its last step.
const SHORT_GRACE: Span = Span::from_secs(60);
/// A run does not wait for anti-entropy that is rarer than this.
const RAREST_EXCHANGE: Span = Span::from_secs(86_400);

/// Why a run cannot progress without an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standstill {
    /// Messages are held, and only a release delivers them.
    Held,
    /// A membership change waits for nodes that are down or cut off.
    Down,
}

/// Whether this is periodic background traffic. An exchange that an operator requested is not: a run waits for its end.
pub(super) const fn background(message: &Message) -> bool {
    match message {
        Message::Write { .. }
        | Message::WriteAck { .. }
        | Message::Read { .. }
        | Message::ReadReply { .. }
        | Message::Forward { .. }
        | Message::Repair { .. }
        | Message::RepairAck { .. }
        | Message::Hint { .. }
        | Message::HintAck { .. }
        | Message::NotServed { .. }
        | Message::Transfer(_)
        | Message::TransferAck { .. }
        | Message::Collect { .. }
        | Message::CollectAck { .. } => false,
        Message::Gossip(_) => true,
        Message::Merkle { exchange, .. } => !exchange.asked,
    }
}

impl World {
    /// Whether the run is quiet: every step is done, every operation has ended and is no longer coordinated, nothing is held,
    /// no hint waits for an owner that is up and reachable, and only background messages are in flight. With gossip on, nodes
    /// that can reach each other must also know the same members, and no range may be moving. With anti-entropy on, they must
    /// hold the same data.
    #[must_use]
    pub fn quiet(&self) -> bool {
        self.nothing_waits()
            && !self.coordinating()
            && !self.hints_wait()
            && self.in_flight().all(background)
            && self.views_agree()
            && !self.ranges_move()
            && self.replicas_agree()
    }

    /// Whether every step and request has finished, and only background messages are in flight.
    pub(crate) fn requests_settled(&self) -> bool {
        self.nothing_waits() && !self.coordinating() && self.in_flight().all(background)
    }

    /// Why the run cannot become quiet without an action; `None` if it is quiet or still makes progress.
    pub(crate) fn standstill(&self) -> Option<Standstill> {
        if self.coordinating() || !self.in_flight().all(background) {
            return None;
        }
        if self.only_held_wait() {
            return Some(Standstill::Held);
        }
        let stalled = self.stalled()
            && self.nothing_waits()
            && !self.hints_wait()
            && self.views_agree()
            && self.replicas_agree()
            && !self.up().any(|(id, node)| self.moves(id, node)[2..].contains(&true));
        stalled.then_some(Standstill::Down)
    }

    /// Whether only periodic background work goes on: the run is at a standstill, and the handoffs, repairs and transfers that no
    /// held message blocks are done. A run with held messages but no such work does not count, since it soon ends by itself.
    pub(crate) fn waits_for_ever(&self) -> bool {
        // This is asked after every event, so the cheap conditions come first.
        if !self.only_held_wait() {
            return self.nothing_waits() && self.standstill().is_some();
        }
        let held =
            |kinds: &[Kind]| self.held.iter().any(|held| kinds.contains(&held.envelope.message.kind()));
        let hints = || self.up().any(|(_, node)| node.disk().hints.owners().next().is_some());
        (self.config().gossip.is_some() || self.config().anti_entropy.is_some() || hints())
            && self.standstill().is_some()
            && (!self.hints_wait() || held(&[Kind::Hint, Kind::HintAck]))
            && (self.replicas_agree() || held(&[Kind::Merkle]))
            && (self.views_agree() && (!self.ranges_move() || self.stalled())
                || held(&[Kind::Gossip, Kind::Transfer, Kind::TransferAck]))
    }

    /// Whether a membership change waits for nodes that are down or cut off: for the claimant, for the receivers of ranges, or
    /// for the sources of these ranges. [`Waits`](crate::waits::Waits) says for which, by the same rules.
    pub(super) fn stalled(&self) -> bool {
        let rank = |(_, node): &(NodeId, &Node)| node.disk().members.plan().map(|plan| plan.rank());
        let Some((newest, node)) = self.up().filter(|_| self.config().gossip.is_some()).max_by_key(rank)
        else {
            return false;
        };
        let members = &node.disk().members;
        let Some(plan) = members.plan() else { return false };
        let change = plan.pending().is_some();
        let is_wished = || self.up().any(|(id, node)| grantable(&node.disk().members, id));
        if !change && (!is_wished() || self.up().any(|(id, node)| self.will_begin_change(id, node))) {
            return false;
        }
        let heard = |node: NodeId| self.node(node).is_some() && self.hears(node, newest);
        let incomplete = |node: &NodeId| members.get(*node).is_none_or(|it| it.complete != Some(plan.rank()));
        let receivers: Vec<NodeId> = plan.receivers().into_iter().filter(incomplete).collect();
        let can_ask = |claimant: NodeId| {
            let mut asking = self.up().filter(|(id, node)| grantable(&node.disk().members, *id));
            let knows = |id| self.node(claimant).is_some_and(|node| grantable(&node.disk().members, id));
            change || asking.any(|(id, _)| self.hears(id, claimant) || knows(id))
        };
        if !change || receivers.is_empty() {
            return !claimant(members).is_some_and(|claimant| heard(claimant) && can_ask(claimant));
        }
        let blocked = |receiver: NodeId| {
            let Some(node) = self.node(receiver).filter(|_| heard(receiver)) else { return true };
            let sources = node.transfers().receiving().into_iter().flat_map(Receiving::sources);
            let mut left = sources.filter(|(_, source)| !source.done).peekable();
            left.peek().is_some() && left.all(|(source, _)| !self.reachable(receiver, source))
        };
        receivers.into_iter().all(blocked)
    }

    /// What keeps the run from being quiet, as a clause without a full stop; `None` if it is quiet.
    pub(crate) fn unrest(&self) -> Option<&'static str> {
        let gossips = self.config().gossip.is_some();
        let still = |which: usize| !gossips || !self.up().any(|(id, node)| self.moves(id, node)[which]);
        let settled = [
            (self.nothing_waits(), "a step or a client still waits, or a message is held"),
            (!self.coordinating(), "a request is still coordinated"),
            (!self.hints_wait(), "a hint still waits for an owner that is up and reachable"),
            (self.views_agree(), "nodes that reach each other still know different members"),
            (still(0), "a membership change is still pending"),
            (still(1), "a requested membership change has yet to begin"),
            (still(2), "a node still has keys to transfer"),
            (still(3), "a node still holds keys that it does not own"),
            (self.replicas_agree() || self.awaits_purge(), "replicas that reach each other still differ"),
            (self.in_flight().all(background), "a message other than background traffic is still in flight"),
        ];
        settled.into_iter().find(|(settled, _)| !settled).map(|(_, what)| what)
    }

    /// Whether all owners that can reach each other hold the same data; always true without anti-entropy. Comparing the roots
    /// of their Merkle trees is enough, since these always equal trees built from scratch.
    fn replicas_agree(&self) -> bool {
        if self.config().anti_entropy.is_none_or(|every| every > RAREST_EXCHANGE) {
            return true;
        }
        let root = |of: NodeId, peer: NodeId| {
            let trees = self.node(of).and_then(|node| node.hash_trees().trees());
            trees.and_then(|trees| trees.get(&peer)).map_or(0, Tree::root)
        };
        let agrees = |one: NodeId, other: NodeId, tree: &Tree| {
            !self.reachable(one, other) || tree.root() == root(other, one)
        };
        self.up().all(|(one, node)| {
            let trees = node.hash_trees().trees().into_iter().flatten();
            trees.into_iter().all(|(other, tree)| agrees(one, *other, tree))
        })
    }

    /// Whether a replica holds a tombstone that another one has purged. Their Merkle trees then differ for the rest of a
    /// long grace period, by design.
    fn awaits_purge(&self) -> bool {
        let config = self.config();
        let lingers = |(_, node): (NodeId, &Node)| {
            let mut deleted = node.disk().keys.iter().filter(|(_, kept)| kept.values().next().is_none());
            deleted.any(|(key, _)| {
                let mut owners = self.plan().owners(key, config.n).into_iter().filter_map(|id| self.node(id));
                owners.any(|owner| owner.disk().keys.get(key).is_none())
            })
        };
        matches!(config.tombstones, Tombstones::Grace(grace) if grace > SHORT_GRACE) && self.up().any(lingers)
    }

    /// Whether a node has work left, of four kinds: a pending membership change, a requested change that could be granted, keys
    /// to hand over to reachable nodes, and keys that it holds but neither owns nor has to hand over.
    fn moves(&self, id: NodeId, node: &Node) -> [bool; 4] {
        let members = &node.disk().members;
        let changes = members.plan().is_some_and(|plan| plan.pending().is_some());
        let wished = grantable(members, id) || self.will_begin_change(id, node);
        let owes = node.disk().owed.creditors().any(|to| self.reachable(id, to));
        let owed = || {
            ringside_core::order::inserted::<_, BTreeSet<_>>(node.disk().owed.iter().map(|(_, key)| key))
                .len()
        };
        let held = node.transfers().strange();
        let strange = held > 0 && members.plan().is_some_and(|plan| plan.has(id)) && held > owed();
        [changes, wished, owes, strange]
    }

    /// Whether a node is the claimant, and will act on a request or on another N. After a restart, it first has to gossip with each
    /// member that it believes up, and with at least one.
    fn will_begin_change(&self, id: NodeId, node: &Node) -> bool {
        let members = &node.disk().members;
        let Some(plan) = members.plan().filter(|plan| plan.pending().is_none()) else { return false };
        let has_request =
            || self.config().n != plan.replicas() || members.iter().any(|(of, _)| grantable(members, of));
        let peers = || plan.members().iter().copied().filter(|peer| *peer != id);
        let is_only_heard_of = |peer: NodeId| !self.reachable(id, peer) && self.hears(peer, id);
        claimant(members) == Some(id)
            && has_request()
            && (peers().next().is_none() || peers().any(|peer| self.reachable(id, peer)))
            && !peers().any(is_only_heard_of)
    }

    pub(super) fn ranges_move(&self) -> bool {
        let moves = |(id, node): (NodeId, &Node)| self.moves(id, node).contains(&true);
        self.config().gossip.is_some() && self.up().any(moves)
    }

    /// Whether nodes that can reach each other know the same members; always true without gossip. Heartbeats do not
    /// count: they always differ.
    pub(super) fn views_agree(&self) -> bool {
        let members = |node: NodeId| self.node(node).map(|node| &node.disk().members);
        let Some(first) = self.up().find_map(|(id, _)| members(id)) else { return true };
        let all_equal = || self.up().all(|(_, node)| node.disk().members == *first);
        let agrees = |(one, node): (NodeId, &Node)| {
            let differs = |(other, theirs): (NodeId, &Node)| {
                node.disk().members != theirs.disk().members && self.reachable(one, other)
            };
            !self.up().any(differs)
        };
        self.config().gossip.is_none() || all_equal() || self.up().all(agrees)
    }

    fn coordinating(&self) -> bool {
        self.up().any(|(_, node)| node.coordinator().pending().next().is_some())
    }

    /// Whether a node holds a hint for an owner that it can reach.
    pub(crate) fn hints_wait(&self) -> bool {
        self.up().any(|(holder, node)| node.disk().hints.owners().any(|owner| self.reachable(holder, owner)))
    }

    /// Whether messages can pass between these two, both ways: both are up, and nothing cuts them off from each other.
    #[must_use]
    pub fn reachable(&self, one: NodeId, other: NodeId) -> bool {
        let up = |id: NodeId| self.node(id).is_some();
        up(one) && up(other) && !self.cut(one, other) && !self.cut(other, one)
    }

    /// Whether gossip gets from one node to the other, directly or by way of others.
    fn hears(&self, one: NodeId, other: NodeId) -> bool {
        let nodes = self.up().map(|(id, _)| id);
        links::hears((one, other), nodes, |one, other| self.reachable(one, other))
    }
}
