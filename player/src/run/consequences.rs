//! What a cluster still does by itself once its story is over: gossip shows the nodes a fault, or its end.

use super::Run;
use super::facts::{has_distrust, has_unnoticed_change};
use ringside_sim::recording::Effect;
use ringside_sim::{NodeSnapshot, Snapshot};

/// The most events that are simulated for that, as a multiple of [`Run::at_once`]. Under heavy loss, nodes may never agree.
const MOST_SLICES: u64 = 2;
/// The number of events between two looks at the nodes' beliefs.
const STRIDE: u64 = 16;

impl Run {
    /// Simulates until the nodes have noticed every change. Returns the position after which nothing worth showing happens, or `None`
    /// if that is too far away.
    pub(crate) fn last_consequence(&mut self) -> Option<u64> {
        let limit = self.position() + self.at_once() * MOST_SLICES;
        let mut end = self.position();
        while end <= limit && self.is_complete_after(limit) {
            end = end
                .max(self.story().at(u64::MAX).position())
                .max(self.recording().trace().act_positions().last().copied().unwrap_or(0));
            // Late acks and the deletion of a hint come after their captions.
            for effect in [Effect::Requests, Effect::Handoffs] {
                end = self.end_of(effect, end).unwrap_or(end);
            }
            if !has_unnoticed_change(&self.snapshot_at(end)) {
                return Some(end);
            }
            if end == self.recording().len() && !self.go_beyond(STRIDE) {
                return Some(end);
            }
            end = (end + STRIDE).min(self.recording().len());
        }
        None
    }

    /// The first position from `from` on at which no node suspects or avoids one that it can reach, or follows an older ring
    /// than such a node; `None` if that is too far away.
    pub(crate) fn end_of_distrust(&mut self, from: u64) -> Option<u64> {
        let limit = from + self.at_once() * MOST_SLICES;
        let is_over = |run: &Self, position: u64| {
            let now = run.snapshot_at(position);
            !has_distrust(&now) && !has_outdated_ring(&now)
        };
        let mut last = from;
        let mut end = from;
        while !is_over(self, end) {
            if end > limit || end == self.recording().len() && !self.run_on(STRIDE) && !self.go_beyond(STRIDE)
            {
                return None;
            }
            last = end;
            end = (end + STRIDE).min(self.recording().len());
        }
        (last..=end).find(|position| is_over(self, *position))
    }

    /// Whether the nodes have noticed everything by now, but had not when the caption last changed.
    pub(crate) fn is_noticed_since_last_beat(&self) -> bool {
        let beat = self.story().at(self.position()).position();
        self.has_noticed_everything() && has_unnoticed_change(&self.snapshot_at(beat))
    }

    /// Simulates the story to its end, but not past position `limit`. Returns whether it has ended.
    fn is_complete_after(&mut self, limit: u64) -> bool {
        self.run_on(limit.saturating_sub(self.recording().len()));
        self.is_complete()
    }
}

/// Whether gossip has yet to tell a member of a change of the ring. A node with an empty disk begins with the cluster's first ring.
fn has_outdated_ring(now: &Snapshot) -> bool {
    let is_current =
        |node: &NodeSnapshot| node.members.plan().is_some_and(|plan| plan.epoch() == now.plan.epoch());
    let members = || now.nodes.iter().filter(|node| now.plan.has(node.id));
    let can_learn =
        |node: &NodeSnapshot| members().any(|peer| is_current(peer) && now.reachable(node.id, peer.id));
    now.config.gossip.is_some() && members().any(|node| !is_current(node) && can_learn(node))
}
