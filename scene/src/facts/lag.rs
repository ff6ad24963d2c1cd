//! How long a successful request has taken, and whom it has waited for.

use super::progress::Progress;
use crate::View;
use ringside_core::{Kind, NodeId, Span};
use ringside_sim::faults::Fault;
use ringside_sim::{Act, Op, OpOutcome, Trace, What};

/// Without a slow node, shorter durations differ by chance, and would suggest that a larger quorum can be faster.
const LEAST_NOTABLE: Span = Span::from_millis(20);

/// The duration of a successful request, with its cause.
#[derive(Clone, Debug)]
pub(crate) struct Lag {
    pub(crate) took: Span,
    pub(crate) coordinator: NodeId,
    /// `None` if something else than a response has ended the request, such as the ack of a blocking read repair.
    pub(crate) awaited: Option<Awaited>,
    /// Whether a member was slow when the request ended.
    pub(crate) has_slow_node: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum Awaited {
    /// The coordinator's own copy was enough.
    Nobody,
    /// The quorum was met without these slow replicas.
    NotSlow(Vec<NodeId>),
    /// The node that the client asked, or the coordinator, is slow. So every message of the request is.
    SlowHub(NodeId),
    /// The request spent most of its time queued at this paused node: the one that the client asked, or the coordinator.
    PausedHub(NodeId),
    /// This node's response completed the quorum.
    Node(NodeId),
    /// The coordinator gave up on a replica, and the response of its fallback, or of a further replica, completed the quorum.
    Silent { replica: NodeId, fallback: NodeId },
}

impl Lag {
    /// `None` unless the request has succeeded by the view's position.
    pub(crate) fn of(view: &View<'_>, op: &Op) -> Option<Self> {
        let end = op.end_by(view.position).filter(|end| end.outcome == OpOutcome::Ok)?;
        let slow = slow_members(view, end.position);
        Some(Self {
            took: end.at.since(op.start),
            coordinator: op.coordinator?.0,
            awaited: awaited(&View { position: end.position, ..*view }, op, &slow),
            has_slow_node: !slow.is_empty(),
        })
    }

    /// Whether the duration has a cause, and is not only luck.
    pub(crate) fn is_notable(&self) -> bool {
        self.has_slow_node
            || self.took >= LEAST_NOTABLE
            || matches!(self.awaited, Some(Awaited::Silent { .. }))
    }
}

/// The view is at the request's answer.
fn awaited(view: &View<'_>, op: &Op, slow: &[NodeId]) -> Option<Awaited> {
    let trace = view.trace();
    let (coordinator, since) = op.coordinator?;
    if view.position == op.start_at {
        return Some(Awaited::Nobody);
    }
    if let Some(node) = paused_hub(view, op) {
        return Some(Awaited::PausedHub(node));
    }
    let hub = [coordinator, op.via]
        .into_iter()
        .find(|node| is_slow(trace, *node, op.start_at))
        .map(Awaited::SlowHub);
    let What::Delivered(last) = trace.event(view.position)?.what else { return None };
    let response = &trace.message(last).envelope;
    if !matches!(response.message.kind(), Kind::WriteAck | Kind::ReadReply) {
        return hub;
    }
    let slots = Progress::outline(view, op)?.slots;
    let mut sent = op.sent.iter().map(|id| trace.message(*id));
    let was_asked_at_once = sent.any(|it| it.sent_at == since && it.envelope.to == response.from);
    if let Some(slot) = slots.iter().find(|slot| slot.fallback == Some(response.from) && !was_asked_at_once) {
        return Some(Awaited::Silent { replica: slot.node, fallback: response.from });
    }
    let counted = &op.end.as_ref()?.replies;
    if let Some(replica) = replaced_when_silent(trace, op, response.from) {
        return hub.or(Some(Awaited::Silent { replica, fallback: response.from }));
    }
    let spared: Vec<NodeId> = slots.iter().map(|slot| slot.node).filter(|node| slow.contains(node)).collect();
    let is_spared = !spared.is_empty() && !slow.iter().any(|node| counted.contains(node));
    hub.or(Some(if is_spared { Awaited::NotSlow(spared) } else { Awaited::Node(response.from) }))
}

/// The node whose pause has held a request up for at least half of its duration. The view is at the request's answer.
fn paused_hub(view: &View<'_>, op: &Op) -> Option<NodeId> {
    let (coordinator, since) = op.coordinator?;
    let [begun, answered] = [since, view.position].map(|position| view.trace().time_of(position));
    view.recording.faults().all().iter().find_map(|period| {
        let Fault::Paused(node) = period.fault else { return None };
        let resumed = period.to.filter(|to| (op.start_at..=view.position).contains(&to.position))?.at;
        // The request itself, its forward or its last response must have been in the node's queue.
        let was_queued = node == op.via && period.covers(op.start_at)
            || node == coordinator && [begun, answered].contains(&resumed);
        let is_long = resumed.since(period.from.at.max(op.start)).times(2) >= answered.since(op.start);
        (was_queued && is_long).then_some(node)
    })
}

/// If a timer made a get ask a `further` replica: the first one that it had asked before, and whose reply has not counted.
fn replaced_when_silent(trace: &Trace, get: &Op, further: NodeId) -> Option<NodeId> {
    let reads =
        || get.sent.iter().map(|id| trace.message(*id)).filter(|it| it.envelope.message.kind() == Kind::Read);
    let retry = reads().find(|read| read.envelope.to == further)?.sent_at;
    let is_timed = !get.kind.is_write() && matches!(trace.event(retry)?.what, What::Woke(..));
    let counted = &get.end.as_ref().filter(|_| is_timed)?.replies;
    reads()
        .take_while(|read| read.sent_at < retry)
        .map(|read| read.envelope.to)
        .find(|node| !counted.contains(node))
}

/// The members that are slow at a position.
fn slow_members(view: &View<'_>, position: u64) -> Vec<NodeId> {
    let mut slow = Vec::new();
    for (node, factor) in slowdowns(view.trace(), position) {
        slow.retain(|other| *other != node);
        slow.extend((factor > 1 && view.snapshot.plan.has(node)).then_some(node));
    }
    slow
}

fn is_slow(trace: &Trace, node: NodeId, position: u64) -> bool {
    slowdowns(trace, position).filter(|(of, _)| *of == node).last().is_some_and(|(_, factor)| factor > 1)
}

/// The nodes and the factors of the `slow` actions up to a position.
fn slowdowns(trace: &Trace, position: u64) -> impl Iterator<Item = (NodeId, u32)> {
    trace.acts().take_while(move |(at, _)| *at <= position).filter_map(|(_, event)| {
        if let Some(&Act::Slow { node, factor }) = event.act() { Some((node, factor)) } else { None }
    })
}
