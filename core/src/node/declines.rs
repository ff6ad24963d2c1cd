//! The nodes that have declined a request during a ring change, under [`Coordination::Any`](crate::Coordination::Any).
//!
//! A node answers `NotServed` if its ring differs from the sender's. Whichever of the two is behind then fetches the other's
//! plan. This module says when it is worth sending the request again: once this node knows the ring of the node that declined.

use super::message::Unserved;
use crate::id::{NodeId, RequestId};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// How often a node that is not ready is asked again at once. It fetches the plan within a round trip, but does not report that.
/// After these attempts it is asked only when gossip comes from it, so a node that stays behind is not flooded.
const PROMPT_RETRIES: u32 = 4;

/// The declines of the requests that still wait for an answer here.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Declines(BTreeMap<(RequestId, NodeId), Decline>);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Decline {
    /// The epoch of the node that declined; `None` once the request has been sent again.
    epoch: Option<u32>,
    why: Unserved,
    retries: u32,
}

impl Declines {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn add(&mut self, request: RequestId, from: NodeId, epoch: u32, why: Unserved) {
        let retries = self.0.get(&(request, from)).map_or(0, |earlier| earlier.retries);
        self.0.insert((request, from), Decline { epoch: Some(epoch), why, retries });
    }

    /// Forgets the requests that no longer wait.
    pub(super) fn retain(&mut self, waits: impl Fn(RequestId) -> bool) {
        self.0.retain(|(request, _), _| waits(*request));
    }

    /// The requests to send again at this node's `epoch`, each with the node that declined it. `gossiper` has just sent gossip.
    pub(super) fn take_due(&mut self, epoch: u32, gossiper: Option<NodeId>) -> Vec<(RequestId, NodeId)> {
        let mut due = Vec::new();
        for ((request, node), decline) in &mut self.0 {
            let knows_its_ring = decline.epoch.is_some_and(|its| its <= epoch);
            let may_be_ready =
                decline.why == Unserved::Moved || decline.retries < PROMPT_RETRIES || gossiper == Some(*node);
            if knows_its_ring && may_be_ready {
                decline.epoch = None;
                decline.retries += 1;
                due.push((*request, *node));
            }
        }
        due
    }
}
