//! The inputs of a node, and what a mechanism sees while it handles one.

use super::failure_detector::FailureDetector;
use super::membership::Want;
use super::message::{Envelope, Kind};
use super::note::{Ignored, Note};
use super::outbox::{Outbox, Request};
use crate::config::Config;
use crate::id::{NodeId, RequestId};
use crate::ring::Ring;
use crate::time::{Now, Time};
use crate::version::Rules;

/// One start of one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Start {
    /// The node.
    pub id: NodeId,
    /// How many times it had started before: higher than at every earlier start of this node.
    pub boot: u32,
    /// The seed of its randomness; another one at every start.
    pub seed: u64,
    /// When it starts, on the monotonic clock.
    pub at: Time,
}

/// Everything that can happen to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// A message arrived.
    Delivered(Envelope),
    /// A client asks for something.
    Asked(Request),
    /// Time has passed; harmless when nothing is due.
    Woke,
    /// An operator changed the settings. Requests under way keep those they began with. The node does not check the
    /// settings: take them from a [`Cluster`](crate::Cluster), which does.
    Configured(Config),
    /// An operator wants its replicas compared with those of every peer now.
    Repair,
    /// An operator tells this node what part it is to have in the cluster.
    Admin(Admin),
}

/// What an operator tells a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Admin {
    /// What it is to do: join, leave, or replace a dead member.
    Wish(Want),
    /// Its wish is withdrawn: a change under way for it is given up.
    Abort,
    /// Told to the claimant: this node is down, and its wish is void.
    GiveUp(NodeId),
    /// Told to any other member: this member is dead, and is to be removed.
    Remove(NodeId),
}

/// Why a node wants to be woken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wake {
    /// Half the time limit of a put or delete that this node coordinates.
    HalfTime(RequestId),
    /// The time limit of a request that this node coordinates.
    TimeLimit(RequestId),
    /// The next round of gossip.
    Gossip,
    /// Another node has been silent for so long that it is no longer believed up.
    Silence,
    /// This node has not reacted to a request: it is pinged after half the time limit, and avoided after all of it.
    Unanswered(NodeId),
    /// It is time to send this owner its hints.
    Handoff(NodeId),
    /// The window of a hint ends.
    HintExpiry,
    /// The next comparison of its replicas with those of a peer.
    AntiEntropy,
    /// A tombstone may be collected, or members must be asked about one again.
    Collection,
    /// Keys on their way to another owner are asked for, or sent, once more.
    Transfer,
}

/// What a mechanism may look at and push into while it handles one input.
pub(crate) struct Turn<'a> {
    pub(crate) me: NodeId,
    pub(crate) now: Now,
    pub(crate) config: &'a Config,
    pub(crate) ring: &'a Ring,
    pub(crate) detector: &'a FailureDetector,
    pub(crate) out: &'a mut Outbox,
}

impl Turn<'_> {
    /// Whether `node` is believed up. A node always believes itself up. Without failure detection it believes everybody
    /// up.
    pub(crate) fn up(&self, node: NodeId) -> bool {
        node == self.me || self.detector.up(node)
    }

    /// Whether requests may go to `node`: it is believed up and has left none unanswered.
    pub(crate) fn answers(&self, node: NodeId) -> bool {
        self.up(node) && !self.detector.avoids(node)
    }

    /// How versions are made, merged and compared at the moment.
    pub(crate) const fn rules(&self) -> Rules {
        Rules::of(self.config)
    }

    pub(crate) fn ignore(&mut self, kind: Kind, from: NodeId, request: RequestId, why: Ignored) {
        self.out.note(Note::Ignored { kind, from, request: Some(request), why });
    }
}
