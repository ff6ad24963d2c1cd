//! The inputs of a node.

use super::failure_detector::FailureDetector;
use super::membership::Want;
use super::message::{Envelope, Kind};
use super::note::{Ignored, Note};
use super::outbox::{Outbox, Request};
use crate::config::{Config, Quorum};
use crate::id::{NodeId, RequestId};
use crate::ring::Ring;
use crate::time::{Now, Span, Time};
use crate::version::Rules;

/// The parameters for starting a node; see [`Cluster::start`](crate::Cluster::start).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Start {
    /// The node.
    pub id: NodeId,
    /// The boot number, such as a count of earlier starts. Must be higher than at every earlier start of this node.
    pub boot: u32,
    /// The seed for its random number generator. Use a different one at every start.
    pub seed: u64,
    /// When it starts, on the monotonic clock.
    pub at: Time,
}

/// An input to [`Node::handle`](crate::Node::handle).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// A message arrived from another node.
    Delivered(Envelope),
    /// A client request arrived.
    Asked(Request),
    /// The time from [`Node::next_wake`](crate::Node::next_wake) has come. An early or repeated wake-up is harmless.
    Woke,
    /// An operator changed the settings. Requests in flight keep the settings they started with. The node does not validate
    /// them, so take them from a [`Cluster`](crate::Cluster), which does.
    Configured(Config),
    /// An operator requests anti-entropy with every peer now, like `nodetool repair`.
    Repair,
    /// An operator requests a membership change.
    Admin(Admin),
}

/// An operator's membership command to a node. Changes take effect only while gossip is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Admin {
    /// Asks this node to join, leave, or replace a dead member.
    Wish(Want),
    /// Withdraws this node's request, and aborts its change if that is pending.
    Abort,
    /// Cancels the request of the given node, which is down. Must be sent to the [claimant](super::claimant).
    GiveUp(NodeId),
    /// Declares the given member dead and requests its removal. Can be sent to any other member.
    Remove(NodeId),
}

/// The timer that is due next; see [`Node::next_wake`](crate::Node::next_wake).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Wake {
    /// Half the timeout of a put or delete that this node coordinates or must forward. Fallbacks are then tried for silent replicas.
    /// Under [`ReadFanout::Needed`](crate::ReadFanout::Needed), also half of the time that a get had left; it then asks further
    /// replicas. It also comes at once when a ring change lets this node coordinate a write that it was about to forward.
    HalfTime(RequestId),
    /// The timeout of a request that this node coordinates or must forward.
    TimeLimit(RequestId),
    /// The next round of gossip.
    Gossip,
    /// The failure detector is due to suspect a silent member.
    Silence,
    /// The given node has not responded to a request. It is pinged after half the timeout, and avoided after the full timeout.
    Unanswered(NodeId),
    /// Hints are due to be sent to this owner.
    Handoff(NodeId),
    /// A hint expires.
    HintExpiry,
    /// The next anti-entropy exchange.
    AntiEntropy,
    /// A tombstone is due for collection, or a collection round is retried.
    Collection,
    /// A request or batch of a range transfer is retried.
    Transfer,
    /// A get that this node coordinates has been slower than 99 % of recent reads, and makes a
    /// [speculative retry](super::speculation).
    SlowRead(RequestId),
    /// The second pass of a repair under [`RuleSet::Cassandra`](crate::RuleSet::Cassandra). No node sets this timer: the host
    /// sees when the first pass has ended.
    SecondPass,
}

/// The context that mechanisms borrow while the node handles one input.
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

    /// Whether `node` is in another datacenter.
    pub(crate) fn is_distant(&self, node: NodeId) -> bool {
        self.ring.centre(node) != self.ring.centre(self.me)
    }

    /// Whether hints go to fallbacks, where there are any.
    pub(crate) fn asks_fallbacks(&self) -> bool {
        self.config.quorum == Quorum::Sloppy
            || (self.config.hinted_handoff && !self.config.coordinator_holds_hints())
    }

    /// When half the timeout of a request that begins now has passed.
    pub(crate) fn half_time(&self) -> Time {
        self.now.mono + Span::from_micros(self.config.timeout.as_micros() / 2)
    }

    /// The current versioning rules.
    pub(crate) const fn rules(&self) -> Rules {
        Rules::of(self.config)
    }

    pub(crate) fn ignore(&mut self, kind: Kind, from: NodeId, request: RequestId, why: Ignored) {
        self.out.note(Note::Ignored { kind, from, request: Some(request), why });
    }
}
