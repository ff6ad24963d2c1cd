//! The arrows of a story, in episodes: a request, a handoff, an anti-entropy exchange or the transfers of a membership change.

use crate::facts::event;
use crate::facts::exchange::Exchange;
use crate::facts::movement::keys_in;
use crate::mark::Thing;
use crate::story::{Subject, requests};
use crate::values::Holding;
use crate::{Beat, View, text};
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::order::by_number;
use ringside_core::version::Rules;
use ringside_core::{Kind, Message, NodeId, RequestId, Siblings};
use ringside_sim::trace::OpKind;
use ringside_sim::{MessageId, MessageRecord, Op, OpOutcome, Trace, What};
use std::cell::OnceCell;

/// The most episodes on each side of a position. No diagram has room for more.
const NEAR: usize = 12;
/// The most messages of an episode that are drawn.
const MESSAGES: usize = 48;
/// How many actions, beats or messages are searched on each side of a position, however long the run is.
const SEARCHED: usize = 256;
/// The lane that the clients of all workloads share.
pub(super) const WORKLOAD: &str = "workload";

/// The owner of a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Party<'a> {
    Client(&'a str),
    Node(NodeId),
}

/// A place in the order of events. An arrow that ends in the event that begins it ends at a later tick of that position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tick(pub(super) u64);

/// What an episode is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    Request(RequestId),
    Exchange(MessageId),
    Rebalance(u64),
    /// This message and the chain of its answers, such as a hint and its ack or a round of gossip.
    Round(MessageId),
}

pub(super) struct Episode<'a> {
    pub(super) topic: Topic,
    /// The position at which it begins.
    pub(super) start: u64,
    messages: Vec<MessageId>,
    arrows: OnceCell<Vec<Arrow<'a>>>,
}

#[derive(Clone)]
pub(super) struct Arrow<'a> {
    pub(super) thing: Thing,
    pub(super) role: Role<'a>,
    pub(super) from: Party<'a>,
    pub(super) to: Party<'a>,
    pub(super) start: Tick,
    pub(super) end: Tick,
    /// Its chips; it may have none.
    pub(super) values: Holding,
    /// Its words, beside the chips; they may be empty.
    pub(super) words: String,
}

#[derive(Clone, Copy)]
pub(super) enum Role<'a> {
    Request,
    Answer(&'a Op),
    Message(&'a MessageRecord),
    /// What a coordinator does to its own replica. It has a label, but no line.
    Local,
}

impl Tick {
    pub(super) const fn at(position: u64) -> Self {
        Self(position * 2)
    }

    /// The end of an arrow that begins at `start`.
    fn ending(position: u64, start: u64) -> Self {
        Self(Self::at(position).0.max(Self::at(start).0 + 1))
    }

    pub(super) const fn position(self) -> u64 {
        self.0 / 2
    }
}

impl Topic {
    pub(super) const fn of(subject: Subject) -> Option<Self> {
        match subject {
            Subject::Request(request) => Some(Self::Request(request)),
            Subject::Handoff(hint) => Some(Self::Round(hint)),
            Subject::Exchange(root) => Some(Self::Exchange(root)),
            Subject::Rebalance(begun) => Some(Self::Rebalance(begun)),
            Subject::Cluster | Subject::Workload | Subject::Suspicion(_) => None,
        }
    }

    pub(super) fn of_message(trace: &Trace, id: MessageId) -> Self {
        let kind = |id: &MessageId| trace.message(*id).envelope.message.kind();
        // Gossip may set off a handoff or a transfer, which is a round of its own.
        let related = |other: &MessageId| (kind(other) == Kind::Gossip) == (kind(&id) == Kind::Gossip);
        let cause = |id: &MessageId| delivered(trace, trace.message(*id).sent_at).filter(related);
        match trace.message(id).envelope.message.request() {
            Some(request) => Self::Request(request),
            None => Exchange::root_of(trace, id).map_or_else(
                || Self::Round(std::iter::successors(Some(id), cause).take(NEAR).last().unwrap_or(id)),
                Self::Exchange,
            ),
        }
    }

    pub(super) fn start(self, trace: &Trace) -> u64 {
        match self {
            Self::Request(request) => trace.op(request).map_or(0, |op| op.start_at),
            Self::Exchange(id) | Self::Round(id) => trace.message(id).sent_at,
            Self::Rebalance(begun) => begun,
        }
    }

    fn messages(self, trace: &Trace) -> Vec<MessageId> {
        match self {
            Self::Request(request) => trace.op(request).map(|op| op.sent.clone()).unwrap_or_default(),
            Self::Exchange(root) => Exchange::of(trace, root, u64::MAX).messages,
            Self::Rebalance(begun) => {
                let first = trace.messages.partition_point(|message| message.sent_at < begun);
                let later = (first..trace.messages.len()).take(8 * SEARCHED).map(|at| MessageId(at as u32));
                later.filter(|id| Subject::Rebalance(begun).follows(trace, *id)).collect()
            }
            Self::Round(first) => {
                let answer = |id: &MessageId| {
                    let message = trace.message(*id);
                    let sent = &event(trace, message.fate.filter(|fate| fate.lost.is_none())?.position)?.sent;
                    sent.iter().copied().find(|id| trace.message(*id).envelope.to == message.envelope.from)
                };
                std::iter::successors(Some(first), answer).take(MESSAGES).collect()
            }
        }
    }
}

fn delivered(trace: &Trace, position: u64) -> Option<MessageId> {
    if let What::Delivered(id) = event(trace, position)?.what { Some(id) } else { None }
}

/// The message that the last event delivered, or else the last that was sent.
pub(super) fn last_message(view: &View<'_>) -> Option<MessageId> {
    let sent = view.trace().messages.partition_point(|message| message.sent_at <= view.position) as u32;
    delivered(view.trace(), view.position).or(sent.checked_sub(1).map(MessageId))
}

/// At most `most` items on each side of an index.
pub(super) fn around<T>(items: &[T], index: usize, most: usize) -> &[T] {
    &items[index.saturating_sub(most)..(index + most).min(items.len())]
}

/// The episodes around a position, in order. `wanted` is among them if it is near. A workload is background traffic,
/// unless the view's request is one of its own.
pub(super) fn near<'a>(
    view: &View<'a>,
    beats: &[Beat],
    position: u64,
    wanted: Option<Topic>,
) -> Vec<Episode<'a>> {
    let trace = view.trace();
    let mut topics: Vec<Topic> = wanted.into_iter().collect();
    for act in around(&trace.acts, trace.acts.partition_point(|act| *act <= position), SEARCHED) {
        if let Some(What::Act { request, .. }) = event(trace, *act).map(|event| &event.what) {
            topics.extend(request.map(Topic::Request));
        }
    }
    if view.op().is_some_and(Op::is_of_workload) {
        let ops =
            around(trace.requests(), trace.requests().partition_point(|op| op.start_at <= position), NEAR);
        topics.extend(ops.iter().map(|op| Topic::Request(op.request)));
    }
    let beats = around(beats, beats.partition_point(|beat| beat.position <= position), SEARCHED);
    let background = beats.iter().filter(|beat| !matches!(beat.subject, Subject::Request(_)));
    topics.extend(background.filter_map(|beat| Topic::of(beat.subject)));
    if topics.iter().all(|topic| topic.start(trace) > position) && trace.requests().is_empty() {
        topics.extend(last_message(view).map(|id| Topic::of_message(trace, id)));
    }
    by_number(&mut topics, |topic| topic.start(trace));
    topics.dedup();
    let mut episodes: Vec<Episode<'a>> = Vec::new();
    for topic in around(&topics, topics.partition_point(|topic| topic.start(trace) <= position), NEAR) {
        if episodes.iter().all(|episode| episode.topic != *topic) {
            let (start, messages) = (topic.start(trace), topic.messages(trace));
            episodes.push(Episode { topic: *topic, start, messages, arrows: OnceCell::new() });
        }
    }
    episodes.retain(|episode| matches!(episode.topic, Topic::Request(_)) || !episode.messages.is_empty());
    episodes
}

impl<'a> Episode<'a> {
    /// Its arrows. They are made on demand, since most episodes near a position do not fit.
    pub(super) fn arrows(&self, view: &View<'a>) -> &[Arrow<'a>] {
        self.arrows.get_or_init(|| {
            let op = if let Topic::Request(request) = self.topic { view.trace().op(request) } else { None };
            let newest = op.filter(|op| !op.kind.is_write()).map(|get| newest(view, get));
            let mut arrows: Vec<Arrow<'a>> = op.map(request).into_iter().collect();
            arrows.extend(self.messages.iter().take(MESSAGES).map(|id| message(view, *id, newest.as_ref())));
            if let Some(op) = op {
                arrows.extend(local(view, op, newest.as_ref()));
                arrows.extend(answer(view, op));
            }
            arrows
        })
    }

    /// How many of its messages have no arrow.
    pub(super) const fn omitted(&self) -> usize {
        self.messages.len().saturating_sub(MESSAGES)
    }
}

fn client(op: &Op) -> Party<'_> {
    Party::Client(if op.is_of_workload() { WORKLOAD } else { &op.client })
}

fn request(op: &Op) -> Arrow<'_> {
    let brief = |words: &str| text::typed(&text::clipped(words, 16));
    let mut words = format!("{} {}", op.kind.name(), brief(op.key.as_str()));
    if let OpKind::Put(value) = &op.kind {
        words = format!("{words} = {}", brief(value.as_str()));
    }
    let (thing, at, values) = (Thing::Request(op.request), Tick::at(op.start_at), Holding::default());
    let (from, to) = (client(op), Party::Node(op.via));
    Arrow { thing, role: Role::Request, from, to, start: at, end: at, values, words }
}

fn answer<'a>(view: &View<'a>, op: &'a Op) -> Option<Arrow<'a>> {
    let end = op.end.as_ref()?;
    let found = end.returned.as_ref().filter(|_| end.outcome == OpOutcome::Ok && !op.kind.is_write());
    let versions = found.iter().flat_map(|found| found.values());
    let versions: Vec<_> =
        versions.map(|value| (text::brief(value.as_str()), !view.selection.quiz)).collect();
    let words = match end.outcome {
        OpOutcome::Ok if !versions.is_empty() => "",
        OpOutcome::Ok if !op.kind.is_write() => "not found",
        OpOutcome::Ok | OpOutcome::Failed => end.outcome.name(),
        OpOutcome::Unknown => "timeout",
    };
    // A client that gives up, or whose node is down, receives no answer.
    let heard = event(view.trace(), end.position)?.answers.iter().any(|(request, _)| *request == op.request);
    let from = if heard { Party::Node(op.coordinator.map_or(op.via, |(node, _)| node)) } else { client(op) };
    let at = Tick::ending(end.position, op.start_at);
    let values = Holding { versions, behind: view.selection.quiz, ..Holding::default() };
    let (thing, role) = (Thing::Request(op.request), Role::Answer(op));
    Some(Arrow { thing, role, from, to: client(op), start: at, end: at, values, words: words.to_owned() })
}

/// What the replies to a get are compared with: all of them, merged with the last write that succeeded before it.
fn newest(view: &View<'_>, get: &Op) -> Siblings {
    let trace = view.trace();
    let earlier = trace.ops[..trace.ops.partition_point(|op| op.start_at < get.start_at)].iter().rev();
    let writes = earlier.take(SEARCHED).filter(|op| op.kind.is_write() && op.key == get.key);
    let written = writes.filter_map(|op| op.end_by(get.start_at)).find(|end| end.outcome == OpOutcome::Ok);
    let replies = get.sent.iter().filter_map(|id| {
        let Message::ReadReply { versions, .. } = &trace.message(*id).envelope.message else { return None };
        Some(versions)
    });
    let (rules, mut newest) = (Rules::of(&view.snapshot.config), Siblings::new());
    for versions in replies.chain(&get.own).chain(written.and_then(|end| end.returned.as_ref())) {
        rules.merge(&mut newest, versions);
    }
    newest
}

/// The chips of versions that are written.
fn written(versions: &Siblings) -> Holding {
    let chip = |content| (text::brief(text::content(content)), true);
    let versions = versions.versions().iter().map(|version| chip(&version.content)).collect();
    Holding { versions, ..Holding::default() }
}

/// The chips of what a replica holds, and the word `stale` if none of it is among the newest versions.
fn read(view: &View<'_>, held: &Siblings, newest: &Siblings) -> (Holding, String) {
    let mut values = written(held);
    for ((_, fresh), version) in values.versions.iter_mut().zip(held.versions()) {
        *fresh = newest.versions().iter().any(|other| other.dot == version.dot) && !view.selection.quiz;
    }
    values.behind = !values.versions.iter().any(|(_, fresh)| *fresh);
    // To hold nothing of a deleted key is not stale.
    let lacks = newest.values().next().is_some() || held.values().next().is_some();
    if held.versions().is_empty() && !lacks {
        return (values, "nothing".to_owned());
    }
    if held.versions().is_empty() {
        values.versions.push(("nothing".to_owned(), false));
    }
    let stale = values.behind && lacks && !view.selection.quiz;
    (values, if stale { "stale" } else { "" }.to_owned())
}

/// A coordinator's own stale copy, its repair, and the hints that it stores itself.
fn local<'a>(view: &View<'a>, op: &'a Op, newest: Option<&Siblings>) -> Vec<Arrow<'a>> {
    let Some((node, since)) = op.coordinator else { return Vec::new() };
    let at = |position, (values, words)| {
        let (lane, at) = (Party::Node(node), Tick::at(position));
        let thing = Thing::Request(op.request);
        Arrow { thing, role: Role::Local, from: lane, to: lane, start: at, end: at, values, words }
    };
    let mut arrows = Vec::new();
    let own = op.own.as_ref().zip(newest).map(|(own, newest)| read(view, own, newest));
    if let Some((own, _)) = own.filter(|(_, words)| words == "stale") {
        arrows.push(at(since, (own, "stale copy".to_owned())));
        let repair = requests::repairs(view.trace(), op).into_iter().find(|(repaired, _)| *repaired == node);
        arrows
            .extend(repair.map(|(_, position)| at(position, (Holding::default(), "read repair".to_owned()))));
    }
    for (hint, position) in op.hinted.iter().filter(|(hint, _)| hint.holder == node) {
        arrows.push(at(*position, (Holding::default(), hint_for(view, hint.owner))));
    }
    arrows
}

fn hint_for(view: &View<'_>, owner: NodeId) -> String {
    format!("hint for {}", view.name_within(owner, 12))
}

fn message<'a>(view: &View<'a>, id: MessageId, newest: Option<&Siblings>) -> Arrow<'a> {
    let record = view.trace().message(id);
    let content = &record.envelope.message;
    let plain = |words: &str| (Holding::default(), words.to_owned());
    let (values, words) = match content {
        Message::Write { versions, hint_for: None, .. } => (written(versions), String::new()),
        Message::Write { versions, hint_for: Some(owner), .. } => {
            (Holding { hint_for: vec![*owner], ..written(versions) }, hint_for(view, *owner))
        }
        Message::ReadReply { versions, .. } => read(view, versions, newest.unwrap_or(versions)),
        Message::Repair { versions, .. } => (written(versions), "read repair".to_owned()),
        Message::Hint { hints, .. } => match &hints[..] {
            [(_, versions)] => (written(versions), "hinted handoff".to_owned()),
            many => plain(&text::counted(many.len(), "hint")),
        },
        Message::Merkle { comparison, .. } => match comparison {
            Comparison::Root(_) => plain("anti-entropy"),
            Comparison::Children { .. } => plain("hashes"),
            Comparison::Keys { .. } => plain("keys"),
            Comparison::Versions { versions, .. } => match &versions[..] {
                [] => plain("fetch"),
                [(_, versions)] => (written(versions), String::new()),
                many => plain(&text::counted(many.len(), "value")),
            },
        },
        Message::Transfer(_) => plain(&text::counted(keys_in(content), "key")),
        Message::WriteAck { .. }
        | Message::RepairAck { .. }
        | Message::HintAck { .. }
        | Message::TransferAck { .. } => plain("ack"),
        Message::Forward { .. } => plain("forward"),
        Message::NotServed { .. } => plain("not served"),
        Message::Gossip(_) => plain("gossip"),
        Message::Read { .. } | Message::Collect { .. } | Message::CollectAck { .. } => {
            plain(text::kind(content.kind()))
        }
    };
    let (from, to) = (Party::Node(record.envelope.from), Party::Node(record.envelope.to));
    let start = Tick::at(record.sent_at);
    let end = Tick::ending(record.fate.map_or(0, |fate| fate.position), record.sent_at);
    Arrow { thing: Thing::Message(id), role: Role::Message(record), from, to, start, end, values, words }
}
