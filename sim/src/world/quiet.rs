//! Detects when a run is quiet, and so over: only periodic background messages remain.
//!
//! This uses the actual state of all nodes at once, which no single node knows.

use super::{Due, Packet, World};
use crate::history::links;
use crate::history::prospect::{ClusterState, Prospect, Running};
use ringside_core::merkle::Tree;
use ringside_core::node::claimant::grantable;
use ringside_core::node::gossip::Exchange;
use ringside_core::node::membership::Fact;
use ringside_core::order::inserted;
use ringside_core::{Config, Detector, Disk, Envelope, Kind, Message, Node, NodeId, Span, Tombstones};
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
    pub(crate) fn quiet(&self) -> bool {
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
        let stalled = self.nothing_waits()
            && self.ranges_move()
            && !self.hints_wait()
            && self.views_agree()
            && self.stalled()
            && self.replicas_agree()
            && !self.has_handovers()
            && !self.has_cleanup();
        stalled.then_some(Standstill::Down)
    }

    /// Whether only periodic background work goes on: the run is at a standstill, and the handoffs, repairs and transfers that no
    /// held message blocks are done. A run with held messages but no such work does not count, since it soon ends by itself.
    pub(crate) fn waits_for_ever(&self) -> bool {
        // This is asked after every event, so the cheap conditions come first.
        if !self.only_held_wait() {
            return self.nothing_waits() && self.standstill().is_some();
        }
        let held = |kinds: &[Kind]| {
            self.held.iter().any(|held| kinds.contains(&held.packet.envelope.message.kind()))
        };
        let hints = || self.up().any(|(_, node)| node.disk().hints.owners().next().is_some());
        (self.config().gossip.is_some() || self.config().anti_entropy.is_some() || hints())
            && self.standstill().is_some()
            && (!self.hints_wait() || held(&[Kind::Hint, Kind::HintAck]))
            && (self.replicas_agree() || held(&[Kind::Merkle]))
            && (self.views_agree() && (!self.ranges_move() || self.stalled())
                || held(&[Kind::Gossip, Kind::Transfer, Kind::TransferAck]))
    }

    /// Whether a membership change keeps the run from being quiet, and cannot advance.
    pub(super) fn stalled(&self) -> bool {
        self.config().gossip.is_some()
            && (self.has_pending_change() || self.has_own_request())
            && !Prospect::all(self).iter().any(|prospect| prospect.advances)
    }

    /// What keeps the run from being quiet, as a clause without a full stop; `None` if it is quiet.
    pub(crate) fn unrest(&self) -> Option<&'static str> {
        let gossips = self.config().gossip.is_some();
        let has_no = |has_work: fn(&Self) -> bool| !gossips || !has_work(self);
        let settled = [
            (self.nothing_waits(), "a step or a client still waits, or a message is held"),
            (!self.coordinating(), "a request is still coordinated"),
            (!self.hints_wait(), "a hint still waits for an owner that is up and reachable"),
            (self.views_agree(), "nodes that reach each other still know different members"),
            (has_no(Self::has_pending_change), "a membership change is still pending"),
            (has_no(Self::has_requested_change), "a requested membership change has yet to begin"),
            (has_no(Self::has_handovers), "a node still has keys to transfer"),
            (has_no(Self::has_cleanup), "a node still holds keys that it does not own"),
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

    fn has_pending_change(&self) -> bool {
        self.up().any(|(_, node)| node.membership().plan().pending().is_some())
    }

    /// Whether a running node asks to join or to leave, and that is feasible.
    fn has_own_request(&self) -> bool {
        self.up().any(|(id, node)| grantable(&node.disk().members, id))
    }

    /// Whether a change has yet to begin. A removal or another N counts only if the claimant can act on it.
    fn has_requested_change(&self) -> bool {
        self.has_own_request() || Prospect::all(self).iter().any(Prospect::will_decide)
    }

    /// Whether a node has keys to hand over to one that it can reach.
    fn has_handovers(&self) -> bool {
        self.up().any(|(id, node)| node.disk().owed.creditors().any(|to| self.reachable(id, to)))
    }

    /// Whether a member is going to drop keys that it has handed over. Without a failure detector, a silent member prevents that.
    fn has_cleanup(&self) -> bool {
        self.up().any(|(id, node)| {
            let Disk { members, owed, .. } = node.disk();
            let unowned = node.transfers().strange();
            let is_blocked = || {
                self.config().failure_detector == Detector::Off
                    && members.lagging().any(|member| !self.hears(member, id))
            };
            unowned > 0
                && node.membership().plan().has(id)
                && unowned > inserted::<_, BTreeSet<_>>(owed.iter().map(|(_, key)| key)).len()
                && !is_blocked()
        })
    }

    pub(super) fn ranges_move(&self) -> bool {
        self.config().gossip.is_some()
            && (self.has_pending_change()
                || self.has_handovers()
                || self.has_cleanup()
                || self.has_requested_change())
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
        self.config().gossip.is_none() || (all_equal() || self.up().all(agrees)) && !self.has_news_in_flight()
    }

    /// Whether gossip is about to bring a node a newer plan or request. Its sender may have stopped, or lost its disk.
    fn has_news_in_flight(&self) -> bool {
        self.queue.iter().any(|due| {
            let Due::Arrival(
                _,
                Packet { envelope: Envelope { from, to, message: Message::Gossip(exchange), .. }, .. },
                None,
            ) = due
            else {
                return false;
            };
            let (Exchange::Answer { facts, plan, .. } | Exchange::Update { facts, plan }) = exchange else {
                return false;
            };
            let Some(node) = self.node(*to).filter(|_| !self.cut(*from, *to)) else { return false };
            let is_request = |fact: &Fact| {
                let (sent, known) = (fact.member.as_deref(), node.disk().members.get(fact.node));
                sent > known && sent.and_then(|it| it.wish) != known.and_then(|it| it.wish)
            };
            plan.as_ref().is_some_and(|plan| plan.rank() > node.membership().plan().rank())
                || facts.iter().any(is_request)
        })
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
    pub(crate) fn reachable(&self, one: NodeId, other: NodeId) -> bool {
        let up = |id: NodeId| self.node(id).is_some();
        up(one) && up(other) && !self.cut(one, other) && !self.cut(other, one)
    }

    /// Whether gossip gets from one node to the other, directly or by way of others.
    fn hears(&self, one: NodeId, other: NodeId) -> bool {
        let nodes = self.up().map(|(id, _)| id);
        links::hears((one, other), nodes, |one, other| self.reachable(one, other))
    }
}

impl ClusterState for World {
    fn settings(&self) -> &Config {
        &self.config
    }

    fn machines(&self) -> usize {
        self.hosts.len()
    }

    fn running(&self, id: NodeId) -> Option<Running<'_>> {
        let node = self.node(id)?;
        Some(Running {
            id,
            members: &node.disk().members,
            membership: node.membership(),
            transfers: node.transfers(),
        })
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cut(from, to)
    }
}
