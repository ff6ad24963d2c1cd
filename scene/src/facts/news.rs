//! News about one member that gossip spreads: which nodes have it, and who told whom.

use crate::View;
use ringside_core::{Exchange, Message, NodeId, Pulse, Status};
use ringside_sim::NodeSnapshot;
use ringside_sim::trace::MessageRecord;

/// The most messages that are searched for who told whom. Only small clusters draw that.
const SEARCHED: usize = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum News {
    /// The member's request to join, made at this position.
    Join(u64),
    /// Likewise, to leave.
    Leave(u64),
    Heartbeat(Pulse),
}

/// How many random peers a node gossips with in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fanout {
    Exactly(u32),
    /// Some node considers fewer peers than this up.
    UpTo(u32),
}

impl Fanout {
    pub(crate) fn of(view: &View<'_>) -> Self {
        let fanout = view.snapshot.config.gossip_fanout;
        let has_enough = |node: &NodeSnapshot| {
            let peers =
                node.beliefs(view.now).filter(|peer| peer.member != node.id && peer.status != Status::Left);
            peers.filter(|peer| peer.up).nth(fanout as usize - 1).is_some()
        };
        // A node that considers no peer up still tries one.
        if fanout <= 1 || view.snapshot.nodes.iter().filter(|node| view.is_up(node.id)).all(has_enough) {
            Self::Exactly(fanout)
        } else {
            Self::UpTo(fanout)
        }
    }
}

impl News {
    /// A recent heartbeat of a member. It stays the same for enough rounds to reach most nodes; `None` before the first.
    pub(crate) fn heartbeat(view: &View<'_>, member: NodeId) -> Option<Self> {
        let own = view.snapshot.nodes.get(member.index())?.mind.as_ref()?.membership.pulse(member);
        let rounds = 4 + view.snapshot.nodes.len().ilog2();
        Some(Self::Heartbeat(Pulse {
            heartbeat: own.heartbeat - own.heartbeat.checked_sub(1)? % rounds,
            ..own
        }))
    }

    pub(crate) fn is_known(self, member: NodeId, by: &NodeSnapshot) -> bool {
        match self {
            Self::Join(_) => matches!(by.members.status(member), Status::Joining | Status::Up),
            Self::Leave(_) => matches!(by.members.status(member), Status::Leaving | Status::Left),
            Self::Heartbeat(pulse) => {
                by.mind.as_ref().is_some_and(|mind| mind.membership.pulse(member) >= pulse)
            }
        }
    }

    /// For each node that gossip has told so far, the sender of the first such message and that node.
    pub(crate) fn told(self, view: &View<'_>, member: NodeId) -> Vec<(NodeId, NodeId)> {
        let messages = &view.trace().messages;
        let sent = |position: u64| messages.partition_point(|message| message.sent_at <= position);
        let end = sent(view.position);
        let begin = match self {
            Self::Join(at) | Self::Leave(at) => sent(at - 1),
            Self::Heartbeat(_) => end.saturating_sub(SEARCHED),
        };
        let delivered = |message: &MessageRecord| {
            let fate = message.fate.filter(|fate| fate.lost.is_none() && fate.position <= view.position)?;
            self.is_in(&message.envelope.message, member).then_some((
                fate.position,
                message.envelope.from,
                message.envelope.to,
            ))
        };
        let mut all: Vec<_> =
            messages[begin.min(end)..end].iter().take(SEARCHED).filter_map(delivered).collect();
        ringside_core::order::by_number(&mut all, |(position, ..)| *position);
        let mut told: Vec<(NodeId, NodeId)> = Vec::new();
        for (_, from, to) in all {
            if to != member && told.iter().all(|(_, known)| *known != to) {
                told.push((from, to));
            }
        }
        told
    }

    fn is_in(self, message: &Message, member: NodeId) -> bool {
        let Message::Gossip(Exchange::Answer { facts, .. } | Exchange::Update { facts, .. }) = message else {
            return false;
        };
        facts.iter().filter(|fact| fact.node == member).any(|fact| match self {
            Self::Join(_) | Self::Leave(_) => fact.member.as_ref().is_some_and(|entry| entry.wish.is_some()),
            Self::Heartbeat(pulse) => fact.pulse >= pulse,
        })
    }
}
