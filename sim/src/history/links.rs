//! The state of the network: partition, links, slow nodes, holds, and pending message faults.

use crate::model::act::{LinkChange, Matcher};
use crate::model::setup;
use crate::support::delay::Delay;
use crate::support::ratio::Ratio;
use ringside_core::few::Few;
use ringside_core::{Kind, NodeId};

/// The state of the network between nodes at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Links {
    /// The group of each node named in the partition; all others form one more group.
    groups: Few<NodeId, u32>,
    changes: Few<(NodeId, NodeId), LinkState>,
    holds: Vec<Matcher>,
    /// The pending message faults, each with its matcher and the number of messages that it still applies to.
    next: Vec<(MessageFault, Matcher, u32)>,
    /// The slowdown factor of each node that has ever been given one.
    slow: Few<NodeId, u32>,
}

/// Whether gossip gets from one node to the other, directly or by way of others. `reachable` says whether two nodes can
/// talk to each other.
pub(crate) fn hears(
    (one, other): (NodeId, NodeId),
    nodes: impl Iterator<Item = NodeId>,
    reachable: impl Fn(NodeId, NodeId) -> bool,
) -> bool {
    let mut left: Vec<NodeId> = nodes.collect();
    let mut heard = vec![one];
    while let Some(from) = heard.pop() {
        if from == other || reachable(from, other) {
            return true;
        }
        heard.extend(left.extract_if(.., |to| reachable(from, *to)));
    }
    false
}

/// A fault that applies to the next matching message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MessageFault {
    Drop,
    Duplicate,
    Corrupt,
}

/// The changed settings of a link, in one direction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LinkState {
    /// How long messages take on it; `None` if the network's delay applies.
    pub delay: Option<Delay>,
    /// The share of messages lost on it; `None` if the network's loss applies.
    pub loss: Option<Ratio>,
    /// Whether the link drops all messages.
    pub cut: bool,
}

impl Links {
    pub(crate) fn partition(&mut self, groups: &[Vec<NodeId>]) {
        self.groups.clear();
        for (group, nodes) in (1..).zip(groups) {
            for node in nodes {
                *self.groups.entry(*node, group) = group;
            }
        }
    }

    pub(crate) fn change(&mut self, change: &LinkChange) {
        let link = self.changes.entry((change.from, change.to), LinkState::default());
        link.delay = change.delay.or(link.delay);
        link.loss = change.loss.or(link.loss);
        link.cut = change.cut.unwrap_or(link.cut);
    }

    pub(crate) fn heal(&mut self) {
        self.groups.clear();
        self.changes.clear();
    }

    /// The group of a node in the partition; 0 if the partition does not name it.
    pub(crate) fn group(&self, node: NodeId) -> u32 {
        self.groups.get(&node).copied().unwrap_or(0)
    }

    /// The sides of the partition that have any of these `nodes`: its groups in order, and then the nodes that it does not name.
    pub(crate) fn sides(&self, nodes: impl Iterator<Item = NodeId>) -> Vec<Vec<NodeId>> {
        let mut sides = vec![Vec::new(); self.groups.values().max().map_or(1, |last| *last as usize + 1)];
        nodes.for_each(|node| sides[self.group(node) as usize].push(node));
        sides.rotate_left(1);
        sides.retain(|side| !side.is_empty());
        sides
    }

    pub(crate) fn link(&self, from: NodeId, to: NodeId) -> LinkState {
        self.changes.get(&(from, to)).copied().unwrap_or_default()
    }

    /// The changed links, by their ends.
    pub(crate) fn changed(&self) -> impl Iterator<Item = &((NodeId, NodeId), LinkState)> {
        self.changes.iter().filter(|(_, link)| *link != LinkState::default())
    }

    /// Whether a partition or a cut link blocks all messages from `from` to `to`.
    pub(crate) fn cut(&self, from: NodeId, to: NodeId) -> bool {
        self.group(from) != self.group(to) || self.changes.get(&(from, to)).is_some_and(|link| link.cut)
    }

    /// The delay of a message: that of its link if one is set, else `between`, else the network's. `between` is the delay between
    /// datacenters, if it applies to these two nodes.
    pub(crate) fn delay(
        &self,
        network: &setup::Network,
        between: Option<Delay>,
        (kind, from, to): (Kind, NodeId, NodeId),
    ) -> Delay {
        let changed = self.changes.get(&(from, to)).and_then(|link| link.delay);
        changed.or(between).unwrap_or_else(|| network.delay.of(kind))
    }

    pub(crate) fn loss(&self, network: &setup::Network, from: NodeId, to: NodeId) -> Ratio {
        let changed = self.changes.get(&(from, to)).and_then(|link| link.loss);
        changed.unwrap_or(network.loss)
    }

    pub(crate) fn hold(&mut self, matcher: Matcher) {
        if !self.holds.contains(&matcher) {
            self.holds.push(matcher);
        }
    }

    pub(crate) fn release(&mut self, matcher: Matcher) {
        self.holds.retain(|hold| !matcher.covers(hold));
    }

    /// The holds that no release has ended yet.
    pub(crate) fn in_force(&self) -> &[Matcher] {
        &self.holds
    }

    pub(crate) fn holds(&self, kind: Kind, from: NodeId, to: NodeId) -> bool {
        self.holds.iter().any(|hold| hold.matches(kind, from, to))
    }

    pub(crate) fn inject(&mut self, fault: MessageFault, matcher: Matcher, count: u32) {
        if count > 0 {
            self.next.push((fault, matcher, count));
        }
    }

    /// Whether this fault applies to this message. If so, its remaining count is decremented.
    pub(crate) fn takes(&mut self, fault: MessageFault, kind: Kind, from: NodeId, to: NodeId) -> bool {
        let meant = |(wanted, matcher, _): &(MessageFault, Matcher, u32)| {
            *wanted == fault && matcher.matches(kind, from, to)
        };
        let Some(at) = self.next.iter().position(meant) else { return false };
        self.next[at].2 -= 1;
        if self.next[at].2 == 0 {
            self.next.remove(at);
        }
        true
    }

    /// Whether a hold is in force, or more than `most` messages are still to be dropped or corrupted on purpose.
    pub(crate) fn has_message_faults(&self, most: u32) -> bool {
        let losses = self.next.iter().filter(|(fault, ..)| *fault != MessageFault::Duplicate);
        let spoilt = losses.fold(0_u32, |sum, (.., count)| sum.saturating_add(*count));
        !self.holds.is_empty() || spoilt > most
    }

    pub(crate) fn slow(&mut self, node: NodeId, factor: u32) {
        *self.slow.entry(node, factor) = factor;
    }

    /// The slowdown factor of this link: the product of those of its two nodes.
    pub(crate) fn factor(&self, from: NodeId, to: NodeId) -> u64 {
        u64::from(self.slowness(from)) * u64::from(self.slowness(to))
    }

    pub(crate) fn slowness(&self, node: NodeId) -> u32 {
        self.slow.get(&node).copied().unwrap_or(1)
    }
}
