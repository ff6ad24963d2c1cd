//! Whether membership changes can advance without a further action, and whom they wait for.
//!
//! The core says whom a node awaits. This module adds what no node knows: whether that answer can come. Nodes that gossip with each
//! other end up with the same knowledge, so each such group is asked as one. The end of a run, untimed steps, warnings and captions all
//! follow from the result.

use super::snapshot::Snapshot;
use ringside_core::node::claimant::{Awaited, awaited, claimant, unconfirmed};
use ringside_core::node::plan::Rank;
use ringside_core::node::transfer::Transfers;
use ringside_core::{Config, Detector, Members, Membership, NodeId};

/// A cluster at one moment: the world, or a snapshot of it.
pub(crate) trait ClusterState {
    fn settings(&self) -> &Config;

    /// The number of machines, including those on which no node runs.
    fn machines(&self) -> usize;

    /// A node, unless it is down or paused.
    fn running(&self, id: NodeId) -> Option<Running<'_>>;

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool;
}

/// The state of a running node that membership changes depend on.
#[derive(Clone, Copy)]
pub(crate) struct Running<'a> {
    pub(crate) id: NodeId,
    pub(crate) members: &'a Members,
    pub(crate) membership: &'a Membership,
    pub(crate) transfers: &'a Transfers,
}

/// A node whose answer is needed, and cannot come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Blocker {
    pub(crate) node: NodeId,
    pub(crate) role: Role,
    /// The node that the answer cannot reach.
    pub(crate) listener: NodeId,
}

/// Why a node is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Claimant,
    /// It must confirm the plan of the listener, which is a restarted claimant.
    Witness,
    Receiver,
    /// It has a range for the listener.
    Source,
}

/// What becomes of the changes that one group of gossiping nodes knows of.
pub(crate) struct Prospect {
    /// The group's node with the newest plan; the last of several.
    pub(crate) newest: NodeId,
    pub(crate) rank: Rank,
    /// What the group's nodes know together.
    pub(crate) members: Members,
    pub(crate) awaited: Awaited,
    pub(crate) blocker: Option<Blocker>,
    /// Whether anything still advances. Ranges may go on moving although their change is blocked.
    pub(crate) advances: bool,
}

impl Prospect {
    /// The prospect of each group; none if no change is known, or gossip is off.
    pub(crate) fn all(cluster: &impl ClusterState) -> Vec<Self> {
        let config = cluster.settings();
        if config.gossip.is_none() || running(cluster).all(|node| node.membership.is_settled(config.n)) {
            return Vec::new();
        }
        Self::of_groups(cluster)
    }

    /// As [`Prospect::all`], but also while the nodes know different plans. A node that has not heard of its removal does not count
    /// its request to join as a change.
    pub(crate) fn with_unheard(cluster: &Snapshot) -> Vec<Self> {
        let is_behind = |node: Running<'_>| node.rank() < cluster.plan.rank();
        if cluster.config.gossip.is_some() && running(cluster).any(is_behind) {
            Self::of_groups(cluster)
        } else {
            Self::all(cluster)
        }
    }

    fn of_groups(cluster: &dyn ClusterState) -> Vec<Self> {
        Group::all(cluster).iter().filter_map(Group::prospect).collect()
    }

    /// Whether the claimant is going to begin, abort or complete a change.
    pub(crate) fn will_decide(&self) -> bool {
        self.awaited == Awaited::Nothing && self.blocker.is_none()
    }
}

/// Running nodes that gossip with each other, directly or through others.
struct Group<'a> {
    cluster: &'a dyn ClusterState,
    /// By node index, whether the node belongs to the group.
    has: Vec<bool>,
}

impl<'a> Group<'a> {
    fn all(cluster: &'a dyn ClusterState) -> Vec<Self> {
        let mut left: Vec<NodeId> = running(cluster).map(|node| node.id).collect();
        let mut groups = Vec::new();
        while let Some(first) = left.pop() {
            let mut group = Self { cluster, has: vec![false; cluster.machines()] };
            let mut found = vec![first];
            while let Some(node) = found.pop() {
                group.has[node.index()] = true;
                found.extend(left.extract_if(.., |other| group.are_linked(node, *other)));
            }
            groups.push(group);
        }
        groups
    }

    fn prospect(&self) -> Option<Prospect> {
        let newest = self.nodes().max_by_key(Running::rank)?;
        let members = self.knowledge(newest);
        let awaited = awaited(&members, self.cluster.settings().n);
        let of_transfer = |receiver: &NodeId| self.blocker_of_transfer(*receiver, newest);
        let (blocker, advances) = if awaited == Awaited::Request {
            (None, self.nodes().any(|node| node.rank() < newest.rank()))
        } else {
            let of_claimant = self.blocker_of_claimant(&members, newest);
            // A transfer lasts until the report of its end has spread.
            let streams = newest.members.incomplete_receivers().iter().any(|to| of_transfer(to).is_none());
            if let Awaited::Receivers(receivers) = &awaited {
                (
                    of_claimant.or_else(|| receivers.iter().find_map(of_transfer)),
                    streams || self.may_abort(&members),
                )
            } else {
                (of_claimant, streams || of_claimant.is_none())
            }
        };
        Some(Prospect { newest: newest.id, rank: newest.rank(), members, awaited, blocker, advances })
    }

    /// Merges what each node says of itself and of those outside the group. Merging whole maps would take quadratic time.
    fn knowledge(&self, newest: Running<'_>) -> Members {
        let outsiders: Vec<NodeId> = machines(self.cluster).filter(|node| !self.has[node.index()]).collect();
        let mut members = newest.members.clone();
        for node in self.nodes() {
            for subject in outsiders.iter().chain([&node.id]) {
                members.merge_entry(*subject, node.members);
            }
        }
        members
    }

    fn blocker_of_claimant(&self, members: &Members, newest: Running<'_>) -> Option<Blocker> {
        let id = claimant(members)?;
        let Some(claimant) = self.node(id) else {
            return Some(Blocker { node: id, role: Role::Claimant, listener: newest.id });
        };
        // The first message of an exchange is enough, so one direction of a link is too.
        let will_report = |node: &Running<'_>| {
            node.id != id && !self.cluster.is_cut(node.id, id) && node.rank() <= newest.rank()
        };
        let expected: Vec<NodeId> = running(self.cluster).filter(will_report).map(|node| node.id).collect();
        let node =
            unconfirmed(id, claimant.membership, members.plan()?, &expected, &|it| self.will_trust(it))?;
        Some(Blocker { node, role: Role::Witness, listener: id })
    }

    /// Whether the claimant aborts the pending change if the requests reach it before the receivers' reports do.
    fn may_abort(&self, members: &Members) -> bool {
        claimant(members).and_then(|id| self.node(id)).is_some_and(|claimant| {
            let mut known = claimant.members.clone();
            for node in members.ids().filter(|node| members.wish(*node).is_some()) {
                known.merge_entry(node, members);
            }
            known != *claimant.members && awaited(&known, self.cluster.settings().n) == Awaited::Nothing
        })
    }

    fn blocker_of_transfer(&self, to: NodeId, newest: Running<'_>) -> Option<Blocker> {
        let Some(receiver) = self.node(to) else {
            return Some(Blocker { node: to, role: Role::Receiver, listener: newest.id });
        };
        // Until a receiver learns of the plan, its sources are those of an aborted change.
        let receiving = receiver.transfers.receiving().filter(|_| receiver.rank() == newest.rank())?;
        let sources = receiving.awaited(&|source| self.will_trust(source));
        // Keys go directly, so one cut link stops them.
        let is_silent = |source: &NodeId| !self.has[source.index()] || !self.are_linked(to, *source);
        let node = *sources.first().filter(|_| sources.iter().all(is_silent))?;
        Some(Blocker { node, role: Role::Source, listener: to })
    }

    /// Whether the group's nodes believe this one up in the long run.
    fn will_trust(&self, node: NodeId) -> bool {
        self.has[node.index()] || self.cluster.settings().failure_detector == Detector::Off
    }

    fn are_linked(&self, one: NodeId, other: NodeId) -> bool {
        !self.cluster.is_cut(one, other) && !self.cluster.is_cut(other, one)
    }

    fn node(&self, id: NodeId) -> Option<Running<'a>> {
        self.cluster.running(id).filter(|_| self.has[id.index()])
    }

    fn nodes(&self) -> impl Iterator<Item = Running<'a>> {
        machines(self.cluster).filter_map(|id| self.node(id))
    }
}

impl Running<'_> {
    fn rank(&self) -> Rank {
        self.membership.plan().rank()
    }
}

fn machines(cluster: &(impl ClusterState + ?Sized)) -> impl Iterator<Item = NodeId> {
    (0..).map(NodeId).take(cluster.machines())
}

fn running(cluster: &(impl ClusterState + ?Sized)) -> impl Iterator<Item = Running<'_>> {
    machines(cluster).filter_map(|id| cluster.running(id))
}

impl ClusterState for Snapshot {
    fn settings(&self) -> &Config {
        &self.config
    }

    fn machines(&self) -> usize {
        self.nodes.len()
    }

    fn running(&self, id: NodeId) -> Option<Running<'_>> {
        let node = self.nodes.get(id.index()).filter(|node| node.runs())?;
        let mind = node.mind.as_ref()?;
        Some(Running { id, members: &node.members, membership: &mind.membership, transfers: &mind.transfers })
    }

    fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        !self.passes(from, to)
    }
}
