//! Snapshots: the read-only state of the world at one moment. Viewers and checkers see no other state.

mod nodes;

use crate::history::links::{self, LinkState, Links};
use crate::model::act::Matcher;
use crate::model::capacity::Capacity;
use crate::model::references::MessageId;
use crate::model::setup::Network;
use crate::support::clock::Clock;
use crate::support::delay::Delays;
use crate::support::growing::Growing;
use ringside_core::merkle::Tree;
use ringside_core::node::hints::Hints;
use ringside_core::node::sloppy_quorum::Slot;
use ringside_core::node::store::Store;
use ringside_core::node::transfer::{Owed, Transfers};
use ringside_core::{
    Actor, Config, Disk, FailureDetector, Key, Members, Membership, NodeId, Plan, Pulse, RequestId, Ring,
    Siblings, Span, Status, Time, Wake,
};
use std::collections::BTreeMap;
use std::sync::Arc;

pub use nodes::{Iter, Nodes};

/// The world at one moment. Cheap: the stores are shared, not copied.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The simulated time.
    pub at: Time,
    /// How many events had happened.
    pub position: u64,
    /// The settings in force.
    pub config: Config,
    /// The capacity in force.
    pub capacity: Capacity,
    /// The nodes, by [`NodeId`].
    pub nodes: Nodes,
    /// Whether the run is over here: it is quiet, or has come to its end.
    pub over: bool,
    /// The newest membership plan that any node follows: the ring in use, and the pending change.
    pub plan: Arc<Plan>,
    /// The messages that are in flight, held, or waiting at a paused or busy node, in the order of sending.
    pub under_way: Vec<MessageId>,
    /// The network settings in force.
    pub network: Network,
    /// The number of running workloads.
    pub loads: usize,
    /// The state of the network between nodes.
    pub(crate) links: Links,
    /// The acknowledged writes that were on no disk when their key was written again.
    pub(crate) lost_writes: Growing<LostWrite>,
}

/// One node at one moment.
#[derive(Clone, Debug)]
pub struct NodeSnapshot {
    /// Its number.
    pub id: NodeId,
    /// Its name.
    pub name: String,
    /// Its actual state, whatever other nodes believe.
    pub state: NodeState,
    /// Whether it is a former member that is down, although every disk that recorded its departure is lost.
    pub(crate) is_retired: bool,
    /// Its wall clock.
    pub(crate) clock: Clock,
    /// The drift of its wall clock, in millionths; negative if it runs slow.
    pub drift: i32,
    /// The factor by which its messages are slowed down.
    pub slow: u32,
    /// The number of messages and requests that wait for it to be resumed.
    pub waiting: u32,
    /// The work in its queue, the next unit first.
    pub queue: Vec<Work>,
    /// The actor it mints dots as; while it is down, the last one.
    pub actor: Actor,
    /// How many dots it has minted as this actor.
    pub minted: u64,
    /// The keys that it stores; while it is up, including what it has not synced yet.
    pub store: Store,
    /// The hints that it keeps for others.
    pub hints: Hints,
    /// The disk that a crash at this moment would leave; while it is down, the disk as it is.
    pub durable: Disk,
    /// The members that it knows of, as recorded on its disk.
    pub members: Members,
    /// The keys that it still has to hand over to other nodes.
    pub owed: Owed,
    /// The ring as it sees it; `None` while it is down.
    pub ring: Option<Arc<Ring>>,
    /// Its view of the other nodes; `None` while it is down, since this state is not durable.
    pub mind: Option<Mind>,
    /// The requests it coordinates, in the order of their numbers.
    pub coordinating: Vec<Coordinating>,
    /// The time and reason of its next timer; `None` while it is down or paused, or has no timer.
    pub wake: Option<(Time, Wake)>,
    /// Its Merkle tree for each peer that it shares keys with; a missing tree is empty. `None` while it keeps no trees: when it
    /// is down and, without anti-entropy, until an exchange is requested.
    pub trees: Option<BTreeMap<NodeId, Tree>>,
}

/// A unit of work in a node's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Work {
    /// A message from another node.
    Message(MessageId),
    /// A client's request.
    Request(RequestId),
}

/// A running node's in-memory view of the other nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mind {
    /// The heartbeats that it knows of.
    pub membership: Membership,
    /// Its failure detector.
    pub detector: FailureDetector,
    /// The ranges that it receives or hands over.
    pub transfers: Transfers,
}

/// What one node believes about a member at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Belief {
    /// The member.
    pub member: NodeId,
    /// Its membership status.
    pub status: Status,
    /// The epoch of the plan that it follows.
    pub epoch: u32,
    /// The latest heartbeat received.
    pub pulse: Pulse,
    /// Whether it is believed up.
    pub up: bool,
    /// The time since its last new heartbeat, and the time after which it is suspected. `None` for the node itself, and if all
    /// nodes count as up.
    pub silence: Option<(Span, Span)>,
    /// Phi of that silence, in thousandths.
    pub phi_thousandths: Option<u64>,
}

/// An acknowledged write that was lost: no disk held it, nor any write that supersedes it.
#[derive(Clone, Debug)]
pub(crate) struct LostWrite {
    pub(crate) request: RequestId,
    /// A position in the run at which the write was on no disk.
    pub(crate) position: u64,
    /// What all disks held of its key then, merged.
    pub(crate) remains: Siblings,
    /// The former members that were down at that position, and still had the write. They may have run again since.
    pub(crate) abandoned: Vec<NodeId>,
    /// The nodes that were not members then, and whose data did not count. They may have joined since.
    pub(crate) outsiders: Vec<NodeId>,
}

impl Snapshot {
    /// The number of replicas per key that requests use. While N is being raised, this is the earlier N until the new replicas
    /// have their copies.
    #[must_use]
    pub fn replicas(&self) -> u32 {
        self.replicas_under(&self.plan)
    }

    /// As [`Self::replicas`], for a node that goes by this plan, which need not be the latest.
    #[must_use]
    pub fn replicas_under(&self, plan: &Plan) -> u32 {
        replicas_under(&self.config, plan)
    }

    /// The replicas of a key that requests use, in the order of the preference list.
    #[must_use]
    pub fn owners(&self, key: &Key) -> Vec<NodeId> {
        self.plan.ring().preference(key, self.replicas())
    }

    /// The node to send a request for a key to, among those that `wanted` accepts: the key's first running replica or, if there
    /// is none, the next running node on the ring.
    #[must_use]
    pub fn first_up(&self, key: &Key, wanted: impl Fn(NodeId) -> bool) -> Option<NodeId> {
        let ring = self.plan.ring();
        let serves =
            |node: &NodeId| self.nodes.get(node.index()).is_some_and(NodeSnapshot::runs) && wanted(*node);
        let all = u32::try_from(ring.members().len()).unwrap_or(u32::MAX);
        // Walking the whole ring is slow in a large cluster, and rarely needed.
        [self.replicas(), all]
            .into_iter()
            .find_map(|count| ring.preference(key, count).into_iter().find(serves))
    }

    /// Whether all nodes know the same members, or will learn of them by gossip. Otherwise they may never agree on
    /// where a key belongs.
    #[must_use]
    pub(crate) fn members_become_known(&self) -> bool {
        let mut rings = self.nodes.iter().filter_map(|node| node.ring.as_ref());
        let first = rings.next();
        self.config.gossip.is_some() || rings.all(|ring| Some(ring) == first)
    }

    /// Whether messages can pass between these two in both directions: both are up, and no partition or cut link separates
    /// them.
    #[must_use]
    pub fn reachable(&self, one: NodeId, other: NodeId) -> bool {
        let up = |id: NodeId| self.nodes.get(id.index()).is_some_and(NodeSnapshot::runs);
        up(one) && up(other) && !self.links.cut(one, other) && !self.links.cut(other, one)
    }

    /// Whether gossip can get from one node to the other, directly or through other nodes.
    #[must_use]
    pub fn hears(&self, one: NodeId, other: NodeId) -> bool {
        let nodes = self.nodes.iter().map(|node| node.id);
        links::hears((one, other), nodes, |one, other| self.reachable(one, other))
    }

    /// Whether neither the partition nor a cut link stops messages from one to the other.
    #[must_use]
    pub fn passes(&self, from: NodeId, to: NodeId) -> bool {
        !self.links.cut(from, to)
    }

    /// Whether the node was removed or replaced as dead, and has not been a member since.
    #[must_use]
    pub fn is_removed(&self, node: NodeId) -> bool {
        is_evicted(&self.plan, node)
    }

    /// The side of the partition that a node is on: nodes of one side have the same number.
    #[must_use]
    pub fn side(&self, node: NodeId) -> u32 {
        self.links.group(node)
    }

    /// The links that differ from the network's settings, sorted by sender and receiver.
    pub fn changed_links(&self) -> impl Iterator<Item = &((NodeId, NodeId), LinkState)> {
        let network = &self.network;
        let differs = move |link: &LinkState| {
            link.cut
                || link.loss.is_some_and(|loss| loss != network.loss)
                || link.delay.is_some_and(|delay| Delays::all(delay) != network.delay)
        };
        self.links.changed().filter(move |(_, link)| differs(link))
    }

    /// The links that have their own delay, by sender and receiver. It takes precedence over the delay between datacenters.
    pub fn link_delays(&self) -> impl Iterator<Item = ((NodeId, NodeId), crate::support::delay::Delay)> {
        self.links.changed().filter_map(|(ends, link)| Some((*ends, link.delay?)))
    }

    /// The holds in force: which messages are held when they are sent.
    #[must_use]
    pub fn holds(&self) -> &[Matcher] {
        self.links.in_force()
    }

    /// Whether there is a partition with nodes on more than one side.
    #[must_use]
    pub fn is_split(&self) -> bool {
        let first = self.nodes.first().map(|node| self.side(node.id));
        self.nodes.iter().any(|node| Some(self.side(node.id)) != first)
    }

    /// Whether a higher N would wait for a membership change: its own, or one that is pending.
    #[must_use]
    pub fn delays_higher_n(&self) -> bool {
        delays_higher_n(&self.config, &self.plan)
    }

    /// Whether there is anything that a heal would end.
    #[must_use]
    pub fn needs_healing(&self) -> bool {
        self.is_split() || self.changed_links().next().is_some()
    }
}

/// Whether requests go on with the plan's N when a higher one is set. Without gossip no plan spreads, so a new N applies at once.
pub(crate) const fn delays_higher_n(config: &Config, plan: &Plan) -> bool {
    config.gossip.is_some() && (!config.changes_n_at_once() || plan.pending().is_some())
}

/// How many replicas of a key requests use, on a node with these settings and this plan.
pub(crate) fn replicas_under(config: &Config, plan: &Plan) -> u32 {
    let n = if delays_higher_n(config, plan) { config.n.min(plan.replicas()) } else { config.n };
    let ring = plan.ring();
    // A datacenter may have fewer nodes than its replication factor.
    if ring.centres().is_empty() { n } else { ring.replicas(n) }
}

impl NodeSnapshot {
    /// By how many µs its wall clock is ahead at `now`; negative if it is behind.
    #[must_use]
    pub fn skew(&self, now: Time) -> i64 {
        self.clock.ahead(now)
    }

    /// Whether it runs and takes messages. A node that has left may go on running.
    #[must_use]
    pub const fn runs(&self) -> bool {
        match self.state {
            NodeState::Up | NodeState::Joining | NodeState::Leaving => true,
            NodeState::Left => self.mind.is_some(),
            NodeState::Down | NodeState::Paused => false,
        }
    }

    /// What it believes about each member at `now`, in their order, itself included; empty while it is down.
    pub fn beliefs(&self, now: Time) -> impl Iterator<Item = Belief> + '_ {
        self.mind.iter().flat_map(move |mind| {
            self.members.iter().map(move |(member, facts)| Belief {
                member,
                status: self.members.status(member),
                epoch: facts.epoch,
                pulse: mind.membership.pulse(member),
                up: mind.detector.believes_up(now, member),
                silence: mind
                    .detector
                    .heard(member)
                    .zip(mind.detector.limit(member))
                    .map(|(heard, limit)| (now.since(heard), limit)),
                phi_thousandths: mind.detector.phi_thousandths(now, member),
            })
        })
    }

    /// How many keys a crash at this moment would lose or set back to an earlier state.
    #[must_use]
    pub fn unsynced(&self) -> u64 {
        if self.store == self.durable.keys {
            return 0;
        }
        let differs = |(key, kept): &(&Key, &Siblings)| self.durable.keys.get(key) != Some(*kept);
        self.store.iter().filter(differs).count() as u64
    }
}

/// Whether the node was removed or replaced as dead, and has not been a member since.
pub(crate) fn is_evicted(plan: &Plan, node: NodeId) -> bool {
    let last = plan.log().iter().rfind(|change| change.concerns(node) || change.dead().contains(&node));
    last.is_some_and(|change| change.dead().contains(&node))
}

/// Whether the node has left, or was removed or replaced, and has not been a member since.
pub(crate) fn is_former_member(plan: &Plan, node: NodeId) -> bool {
    !plan.has(node) && plan.log().iter().any(|change| change.concerns(node) || change.dead().contains(&node))
}

/// A request that a node coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coordinating {
    /// The request.
    pub request: RequestId,
    /// Its key.
    pub key: Key,
    /// One slot for each position in the preference list, in order, with the nodes that were asked and have answered for it.
    pub slots: Vec<Slot>,
    /// The number of responses required.
    pub need: u32,
    /// The nodes that have responded, in order of arrival, each with its versions if the request is a get.
    pub heard: Vec<(NodeId, Option<Siblings>)>,
    /// Whether the client has been answered.
    pub answered: bool,
    /// When the coordinator times out.
    pub deadline: Time,
}

/// The actual state of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeState {
    /// Running.
    Up,
    /// Crashed.
    Down,
    /// Running, but doing nothing until it is resumed.
    Paused,
    /// Running, and joining the cluster.
    Joining,
    /// Running, and about to hand over its data and leave.
    Leaving,
    /// Not a member: it has left, was removed or replaced, or has not joined yet. It may still run.
    Left,
}

impl NodeState {
    /// Whether it is joining or leaving.
    #[must_use]
    pub const fn is_moving(self) -> bool {
        matches!(self, Self::Joining | Self::Leaving)
    }

    /// The word that JSON and the page use.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Down => "down",
            Self::Paused => "paused",
            Self::Joining => "joining",
            Self::Leaving => "leaving",
            Self::Left => "left",
        }
    }
}
