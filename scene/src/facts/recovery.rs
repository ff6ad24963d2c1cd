//! How nodes learn that another one is back: who still distrusts it, and which gossip has ended a suspicion.

use super::delivery::delivered_at;
use super::news::sent_by;
use crate::View;
use ringside_core::{NodeId, Note};
use ringside_sim::{MessageId, Trace};

/// The largest cluster in which single suspicions are followed.
pub(crate) const MOST_NODES: usize = 12;
/// How many messages after a restart or a heal are searched, which bounds the work of a frame.
const SEARCHED: usize = 2_000;
/// The most messages that are followed. Under heavy loss, suspicions begin and end for ever.
const MOST_TIDINGS: usize = 24;

/// A gossip message that ends suspicions of its receiver.
#[derive(Clone, Debug)]
pub(crate) struct Tiding {
    pub(crate) id: MessageId,
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    /// The nodes that the receiver ceases to suspect.
    pub(crate) about: Vec<NodeId>,
    /// The position at which it is delivered.
    pub(crate) arrival: u64,
}

/// The members that one node leaves out of its requests, although they are running and it can reach them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Distrust {
    pub(crate) suspected: Vec<NodeId>,
    pub(crate) avoided: Vec<NodeId>,
}

impl Tiding {
    /// `None` if the message ends no suspicion, or its arrival has not been simulated.
    pub(crate) fn of(trace: &Trace, id: MessageId) -> Option<Self> {
        let message = trace.message(id);
        let arrival = delivered_at(message)?;
        let trusted = |note: &Note| if let Note::Trusts { member, .. } = note { Some(*member) } else { None };
        let about: Vec<NodeId> = trace.event(arrival)?.notes.iter().filter_map(trusted).collect();
        (!about.is_empty()).then_some(Self {
            id,
            from: message.envelope.from,
            to: message.envelope.to,
            about,
            arrival,
        })
    }

    /// The tidings that are sent in the events from position `since` to position `until`, in that order.
    pub(crate) fn between(trace: &Trace, since: u64, until: u64) -> impl Iterator<Item = Self> {
        let [first, next] =
            [since.saturating_sub(1), until].map(|position| sent_by(trace, position).len() as u32);
        (first..next).take(SEARCHED).filter_map(|id| Self::of(trace, MessageId(id))).take(MOST_TIDINGS)
    }

    /// Whether a fault has parted the two nodes since, or the receiver suspects one of the same nodes again.
    pub(crate) fn is_outdated(&self, view: &View<'_>) -> bool {
        self.arrival <= view.position
            && (!view.snapshot.reachable(self.from, self.to)
                || self.about.iter().any(|member| suspects(view, self.to, *member)))
    }
}

impl Distrust {
    pub(crate) fn of(view: &View<'_>, node: NodeId) -> Self {
        let snapshot = view.snapshot;
        let Some(mind) = snapshot.nodes[node.index()].mind.as_ref().filter(|_| view.is_up(node)) else {
            return Self::default();
        };
        let peers = snapshot.plan.members().iter().copied();
        let (mut avoided, suspected): (Vec<NodeId>, Vec<NodeId>) = peers
            .filter(|peer| *peer != node && snapshot.reachable(node, *peer))
            .partition(|peer| mind.detector.up(*peer));
        avoided.retain(|peer| mind.detector.avoids(*peer));
        Self { suspected, avoided }
    }
}

/// Whether a running node suspects a member.
pub(crate) fn suspects(view: &View<'_>, node: NodeId, member: NodeId) -> bool {
    let mind = view.snapshot.nodes[node.index()].mind.as_ref();
    node != member && view.is_up(node) && mind.is_some_and(|mind| !mind.detector.up(member))
}
