//! What gossip spreads about one member: which nodes know it, and which messages informed them.

use super::actions;
use super::delivery::{delivered, delivered_at};
use crate::View;
use ringside_core::{Exchange, Kind, Message, NodeId, Note, Pulse, Status};
use ringside_sim::trace::MessageRecord;
use ringside_sim::{Act, NodeSnapshot, Recording, Slice, Snapshot, Trace};

/// The most messages that are searched for those that informed a node. That is enough, since only small clusters draw them.
const SEARCHED: usize = 600;

/// A member's request to change the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum News {
    /// A request to join, made at this position of the run.
    Join(u64),
    /// A request to leave, made at this position of the run.
    Leave(u64),
}

/// A gossip message with information about the member that is being followed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Report<'a> {
    pub(crate) message: &'a MessageRecord,
    /// The member's heartbeat counter in the message; `None` if the message is shown for a request to join or leave.
    pub(crate) counter: Option<Pulse>,
    /// Whether the information is new to the receiver.
    pub(crate) is_news: bool,
}

/// How many random peers a node gossips with in a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fanout {
    Exactly(u32),
    /// The configured fanout, which some node cannot reach because it considers too few peers up.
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
        // A fanout of 1 is always exact, since a node that considers no peer up still tries one.
        if fanout <= 1 || view.snapshot.nodes.iter().filter(|node| view.is_up(node.id)).all(has_enough) {
            Self::Exactly(fanout)
        } else {
            Self::UpTo(fanout)
        }
    }
}

impl News {
    pub(crate) fn is_known(self, member: NodeId, by: &NodeSnapshot) -> bool {
        match self {
            Self::Join(_) => matches!(by.members.status(member), Status::Joining | Status::Up),
            Self::Leave(_) => matches!(by.members.status(member), Status::Leaving | Status::Left),
        }
    }

    /// The gossip message that first brought this news about `member` to each node, up to `position`, in the order of arrival.
    pub(crate) fn told(self, trace: &Trace, member: NodeId, position: u64) -> Vec<&MessageRecord> {
        let (Self::Join(asked) | Self::Leave(asked)) = self;
        let sent = sent_by(trace, position);
        let since = sent.iter().skip(sent_by(trace, asked.saturating_sub(1)).len()).take(SEARCHED);
        let delivered = since.filter(|message| asks_to_join_or_leave(message, member));
        let mut all: Vec<_> =
            delivered.filter_map(|message| Some((arrival(message, position)?, message))).collect();
        ringside_core::order::by_number(&mut all, |(position, _)| *position);
        let mut told: Vec<&MessageRecord> = Vec::new();
        for (_, message) in all {
            let to = message.envelope.to;
            if to != member && told.iter().all(|earlier| earlier.envelope.to != to) {
                told.push(message);
            }
        }
        told
    }
}

impl<'a> Report<'a> {
    /// The messages that have brought `news` to a node, followed by those in flight to a node that lacks it.
    pub(crate) fn of_news(view: &View<'a>, member: NodeId, news: News) -> Vec<Self> {
        let trace = view.trace();
        let is_awaited = |message: &&MessageRecord| {
            let receiver = &view.snapshot.nodes[message.envelope.to.index()];
            asks_to_join_or_leave(message, member)
                && receiver.id != member
                && !news.is_known(member, receiver)
        };
        let in_flight = view.in_flight().map(|id| trace.message(*id)).filter(is_awaited);
        let all = news.told(trace, member, view.position).into_iter().chain(in_flight);
        all.map(|message| Self { message, counter: None, is_news: true }).collect()
    }

    /// The gossip exchanges of the last round that carried the member's heartbeat counter to another node, the earliest first.
    /// Each exchange is represented by its last message with the counter, which comes from the node with the higher value.
    pub(crate) fn of_last_round(view: &View<'a>, member: NodeId) -> Vec<Self> {
        let Some(interval) = view.snapshot.config.gossip else { return Vec::new() };
        let latest = sent_by(view.trace(), view.position).iter().rev().take(SEARCHED);
        let mut pairs = Vec::new();
        let mut reports = Vec::new();
        for message in latest.take_while(|message| view.now.since(message.sent) < interval) {
            let from = message.envelope.from;
            let to = message.envelope.to;
            let pair = [from.min(to), from.max(to)];
            let counter = counter_in(message, member).filter(|_| to != member && !pairs.contains(&pair));
            let Some(counter) = counter else { continue };
            pairs.push(pair);
            let is_news = match arrival(message, view.position) {
                Some(_) if !is_digest(message) => raises(view.trace(), message, member),
                _ => counter_at(&view.snapshot.nodes[to.index()], member).is_some_and(|own| own < counter),
            };
            reports.push(Self { message, counter: Some(counter), is_news });
        }
        reports.reverse();
        reports
    }
}

/// For each node that has the member's latest heartbeat to have spread, the message that first brought it.
pub(crate) fn path_of_heartbeat<'a>(view: &View<'a>, member: NodeId) -> Vec<&'a MessageRecord> {
    let trace = view.trace();
    let others = || view.snapshot.nodes.iter().filter(|node| node.id != member && view.is_up(node.id));
    let highest = others().filter_map(|node| counter_at(node, member)).max();
    let bringer = |node: &NodeSnapshot| {
        sent_by(trace, view.position).iter().rev().take(SEARCHED).find(|message| {
            message.envelope.to == node.id
                && counter_in(message, member) == highest
                && arrival(message, view.position).is_some()
                && raises(trace, message, member)
        })
    };
    others().filter(|node| counter_at(node, member) == highest).filter_map(bringer).collect()
}

/// The first position up to `end` at which the most nodes have the member's latest heartbeat to have spread.
pub(crate) fn widest_spread(trace: &Trace, member: NodeId, end: u64) -> Option<u64> {
    let mut latest = None;
    let mut reached = 0;
    let mut best = None;
    for position in 1..=end {
        let Some(message) = delivered(trace, position).filter(|it| raises(trace, it, member)) else {
            continue;
        };
        let counter = counter_in(message, member);
        if counter > latest {
            latest = counter;
            reached = 0;
        }
        reached += usize::from(counter == latest);
        if best.is_none_or(|(_, most)| reached > most) {
            best = Some((position, reached));
        }
    }
    best.map(|(position, _)| position)
}

/// The nodes that a member's heartbeats cannot reach, not even through other nodes. A node adopts counters only from an answer to its
/// own message, so gossip needs both directions of a link.
pub(crate) fn out_of_reach(snapshot: &Snapshot, member: NodeId) -> Vec<NodeId> {
    let is_blocked = |from: NodeId, to: NodeId| {
        let link = snapshot.changed_links().find(|(ends, _)| *ends == (from, to));
        let loss = link.and_then(|(_, link)| link.loss).unwrap_or(snapshot.network.loss);
        loss.numerator >= loss.denominator
            || snapshot.holds().iter().any(|hold| hold.matches(Kind::Gossip, from, to))
    };
    let mut unreached: Vec<NodeId> =
        snapshot.nodes.iter().map(|node| node.id).filter(|node| *node != member).collect();
    let mut reached = vec![member];
    while let Some(from) = reached.pop() {
        let can_gossip = |to: &mut NodeId| {
            snapshot.reachable(from, *to) && !is_blocked(from, *to) && !is_blocked(*to, from)
        };
        reached.extend(unreached.extract_if(.., can_gossip));
    }
    unreached
}

/// The highest heartbeat counter of a member that a node knows; `None` if the node has crashed.
pub(crate) fn counter_at(node: &NodeSnapshot, member: NodeId) -> Option<Pulse> {
    Some(node.mind.as_ref()?.membership.pulse(member))
}

/// Whether a message raises the member's heartbeat counter at its receiver. False if its arrival has not been simulated.
pub(crate) fn raises(trace: &Trace, message: &MessageRecord, member: NodeId) -> bool {
    let learns = |note: &Note| matches!(note, Note::Learned { advanced, .. } if advanced.contains(&member));
    let delivery = delivered_at(message).and_then(|position| trace.event(position));
    delivery.is_some_and(|event| event.notes.iter().any(learns))
}

/// The first action of a scenario that is only about gossip: it has no keys, and its nodes only stop, return, join or leave.
/// `None` for any other scenario.
pub(crate) fn only_gossip(recording: &Recording) -> Option<&Act> {
    let file = recording.file();
    let has_keys =
        !file.data().is_empty() || file.filler() > 0 || file.ring_options().keys().next().is_some();
    if has_keys || recording.scenario().steps.is_empty() || recording.setup().config.gossip.is_none() {
        return None;
    }
    let mut acts = actions(recording).filter(|act| **act != Act::Note).peekable();
    let first = acts.peek().copied()?;
    acts.all(|act| member_of(act).is_some()).then_some(first)
}

/// The position of the first fault, in a scenario that is only about gossip and begins with a crash or a pause. Before that
/// position the narration explains how heartbeats spread, and after it how failures are detected.
pub(crate) fn first_fault(recording: &Recording) -> Option<u64> {
    only_gossip(recording).filter(|act| matches!(act, Act::Crash(_) | Act::Pause(_)))?;
    let trace = recording.trace();
    let is_fault =
        |position: &u64| trace.event(*position).is_some_and(|event| !matches!(event.act(), Some(Act::Note)));
    Some(trace.act_positions().iter().copied().find(is_fault).unwrap_or(u64::MAX))
}

/// The node whose liveness or membership an action changes, which gossip then spreads.
pub(crate) const fn member_of(act: &Act) -> Option<NodeId> {
    if let Act::Crash(node)
    | Act::Pause(node)
    | Act::Resume(node)
    | Act::Restart(node)
    | Act::Join(node)
    | Act::Leave(node)
    | Act::Abort(node) = act
    {
        Some(*node)
    } else {
        None
    }
}

/// The messages that have been sent by a position.
pub(crate) fn sent_by(trace: &Trace, position: u64) -> Slice<'_, MessageRecord> {
    trace.messages().range(..trace.messages().partition_point(|message| message.sent_at <= position))
}

/// The member's heartbeat counter in a gossip message. The receiver of a digest only compares its counters, and does not adopt
/// them.
pub(crate) fn counter_in(message: &MessageRecord, member: NodeId) -> Option<Pulse> {
    let Message::Gossip(exchange) = &message.envelope.message else { return None };
    match exchange {
        Exchange::Digest { lines, .. } => {
            lines.iter().find(|line| line.node == member).map(|line| line.pulse)
        }
        Exchange::Answer { facts, .. } | Exchange::Update { facts, .. } => {
            facts.iter().find(|fact| fact.node == member).map(|fact| fact.pulse)
        }
    }
}

pub(crate) const fn is_digest(message: &MessageRecord) -> bool {
    matches!(message.envelope.message, Message::Gossip(Exchange::Digest { .. }))
}

/// The position at which a message was delivered, if that is no later than `position`.
pub(super) fn arrival(message: &MessageRecord, position: u64) -> Option<u64> {
    delivered_at(message).filter(|at| *at <= position)
}

/// Whether a message carries a member's request to join or leave.
fn asks_to_join_or_leave(message: &MessageRecord, member: NodeId) -> bool {
    let Message::Gossip(Exchange::Answer { facts, .. } | Exchange::Update { facts, .. }) =
        &message.envelope.message
    else {
        return false;
    };
    let mut entries = facts.iter().filter(|fact| fact.node == member).filter_map(|fact| fact.member.as_ref());
    entries.any(|entry| entry.wish.is_some())
}
