//! The episodes of a story: a request, a handoff, an anti-entropy exchange, the transfers of a membership change, or a loss of data.

use super::arrows::{self, Arrow, Labeller, Wording};
use super::folded;
use crate::View;
use crate::facts::delivery::{carried, hint_changed};
use crate::facts::event;
use crate::facts::exchange::Exchange;
use crate::narration::label;
use crate::story::{Beat, Subject};
use ringside_core::order::by_number;
use ringside_core::{Change, Key, Kind, NodeId, Note, RequestId};
use ringside_sim::{Event, MessageId, Op, Trace, What};
use std::cell::OnceCell;

/// The most episodes on each side of a position. No diagram has room for more.
const NEAR: usize = 12;
/// The most messages of an episode that are drawn.
const MESSAGES: usize = 48;
/// How many actions, beats or messages are searched on each side of a position, however long the run is.
const SEARCHED: usize = 256;

/// The owner of a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Party<'a> {
    Client(&'a str),
    Node(NodeId),
}

/// A point in the order of events. Each position has several ticks, so that an arrow can begin and end within one event, and
/// callouts can begin between two events.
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
    /// The event at this position, in which a node loses data without any message.
    Loss(u64),
}

pub(super) struct Episode<'a> {
    pub(super) topic: Topic,
    /// The position at which it begins.
    pub(super) start: u64,
    messages: Vec<MessageId>,
    arrows: OnceCell<Vec<Arrow<'a>>>,
    folded: OnceCell<Vec<Arrow<'a>>>,
}

impl Tick {
    const PER_POSITION: u64 = 64;

    pub(super) const fn at(position: u64) -> Self {
        Self(position * Self::PER_POSITION)
    }

    /// The `nth` moment between a position and the next one.
    pub(super) fn after(position: u64, nth: usize) -> Self {
        Self(Self::at(position).0 + (nth as u64 + 2).min(Self::PER_POSITION - 1))
    }

    /// The end of an arrow that begins at `start`.
    pub(super) fn ending(position: u64, start: u64) -> Self {
        Self(Self::at(position).0.max(Self::at(start).0 + 1))
    }

    pub(super) const fn position(self) -> u64 {
        self.0 / Self::PER_POSITION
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
            Self::Rebalance(position) | Self::Loss(position) => position,
        }
    }

    fn messages(self, trace: &Trace) -> Vec<MessageId> {
        match self {
            Self::Request(request) => trace.op(request).map(|op| op.sent.clone()).unwrap_or_default(),
            Self::Exchange(root) => Exchange::of(trace, root, u64::MAX).messages,
            Self::Rebalance(begun) => {
                let first = trace.messages.partition_point(|message| message.sent_at < begun);
                let later = (first..trace.messages.len()).take(8 * SEARCHED).map(|at| MessageId(at as u32));
                let mut transfers: Vec<_> =
                    later.filter(|id| Subject::Rebalance(begun).follows(trace, *id)).collect();
                let last = transfers.last().map_or(begun, |id| trace.message(*id).sent_at);
                let next = (begun + 1..=last).find(|at| event(trace, *at).and_then(change_begun).is_some());
                transfers.retain(|id| next.is_none_or(|next| trace.message(*id).sent_at < next));
                transfers
            }
            Self::Loss(_) => Vec::new(),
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

/// The episodes around a position, in order. The `wanted` ones are among them, however far they are. Workload requests are omitted as
/// background traffic, unless the view's request belongs to a workload.
pub(super) fn near<'a>(view: &View<'a>, beats: &[Beat], position: u64, wanted: &[Topic]) -> Vec<Episode<'a>> {
    let trace = view.trace();
    let mut topics: Vec<Topic> = wanted.to_vec();
    let acts = around(&trace.acts, trace.acts.partition_point(|act| *act <= position), SEARCHED);
    for act in acts {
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
    let positions = acts.iter().copied().chain(beats.iter().map(|beat| beat.position));
    topics.extend(positions.filter(|at| arrows::loss(view, *at).is_some()).map(Topic::Loss));
    let background = beats.iter().filter(|beat| !matches!(beat.subject, Subject::Request(_)));
    topics.extend(background.filter_map(|beat| Topic::of(beat.subject)));
    topics.extend(handoffs(view, position).map(|id| Topic::of_message(trace, id)));
    if topics.iter().all(|topic| topic.start(trace) > position) && trace.requests().is_empty() {
        topics.extend(last_message(view).map(|id| Topic::of_message(trace, id)));
    }
    by_number(&mut topics, |topic| topic.start(trace));
    topics.dedup();
    let mut episodes: Vec<Episode<'a>> = Vec::new();
    let near = around(&topics, topics.partition_point(|topic| topic.start(trace) <= position), NEAR);
    for topic in topics.iter().filter(|topic| near.contains(topic) || wanted.contains(topic)) {
        if episodes.iter().all(|episode| episode.topic != *topic) {
            let (start, mut messages) = (topic.start(trace), topic.messages(trace));
            // One handoff's chain of replies may lead into the next handoff, so drop messages that an earlier episode already has.
            messages.retain(|id| episodes.iter().all(|earlier| !earlier.messages.contains(id)));
            episodes.push(Episode {
                topic: *topic,
                start,
                messages,
                arrows: OnceCell::new(),
                folded: OnceCell::new(),
            });
        }
    }
    episodes.retain(|episode| {
        matches!(episode.topic, Topic::Request(_) | Topic::Loss(_)) || !episode.messages.is_empty()
    });
    episodes
}

/// The handoffs around a position that changed a copy of the view's key. The story narrates only the first few.
fn handoffs<'v>(view: &'v View<'_>, position: u64) -> impl Iterator<Item = MessageId> + 'v {
    let (trace, key) = (view.trace(), view.key());
    let messages = &trace.messages;
    let middle = messages.partition_point(|message| message.sent_at <= position);
    let near = middle.saturating_sub(SEARCHED)..(middle + SEARCHED).min(messages.len());
    near.map(|at| MessageId(at as u32))
        .filter(move |id| key.is_some_and(|key| hint_changed(trace, trace.message(*id), key) == Some(true)))
}

const fn change_name(change: &Change) -> &'static str {
    match change {
        Change::Join(_) => "join",
        Change::Leave(_) => "leave",
        Change::Remove(_) => "removal",
        Change::Replace { .. } => "replacement",
        Change::Replicas(_) => "new N",
    }
}

fn change_begun(event: &Event) -> Option<&Change> {
    event
        .notes
        .iter()
        .find_map(|note| if let Note::ChangeBegun { change, .. } = note { Some(change) } else { None })
}

impl<'a> Episode<'a> {
    /// Its arrows. They are made once, on demand, since most episodes near a position do not fit.
    pub(super) fn arrows(&self, view: &View<'a>, wording: Wording) -> &[Arrow<'a>] {
        self.arrows.get_or_init(|| {
            if let Topic::Loss(position) = self.topic {
                return arrows::loss(view, position).into_iter().collect();
            }
            let messages = &self.messages[..self.messages.len().min(MESSAGES)];
            self.named(view, arrows::of(view, self.op(view), messages, wording))
        })
    }

    /// Its arrows where room is short. Those of a request stay as they are.
    pub(super) fn folded(&self, view: &View<'a>, wording: Wording) -> &[Arrow<'a>] {
        if !self.is_folded(view) {
            return self.arrows(view, wording);
        }
        self.folded.get_or_init(|| {
            let all = arrows::of(view, None, &self.messages, wording);
            self.named(view, folded::fold(view, &Labeller::new(view, wording), &all))
        })
    }

    /// Whether it can be folded. A selected message must stay visible, and gossip carries no keys.
    pub(super) fn is_folded(&self, view: &View<'_>) -> bool {
        self.is_background(view) && view.selection.message.is_none_or(|id| !self.messages.contains(&id))
    }

    /// Whether it is a handoff, an exchange or a transfer.
    pub(super) fn is_background(&self, view: &View<'_>) -> bool {
        let first = self.messages.first().map(|id| view.trace().message(*id).envelope.message.kind());
        matches!(first, Some(Kind::Hint | Kind::Merkle | Kind::Transfer))
    }

    /// The arrows, of which the first names the membership change that they belong to.
    fn named(&self, view: &View<'a>, mut arrows: Vec<Arrow<'a>>) -> Vec<Arrow<'a>> {
        if let (Topic::Rebalance(begun), Some(first)) = (self.topic, arrows.first_mut())
            && let Some(change) = event(view.trace(), begun).and_then(change_begun)
        {
            first.label.words =
                label::joined([view.word(change_name(change)), first.label.words.clone()], ": ");
        }
        arrows
    }

    pub(super) fn op(&self, view: &View<'a>) -> Option<&'a Op> {
        if let Topic::Request(request) = self.topic { view.trace().op(request) } else { None }
    }

    /// Whether it loses data, or carries versions of this key.
    pub(super) fn concerns(&self, view: &View<'_>, key: &Key) -> bool {
        let carries = |id: &MessageId| carried(&view.trace().message(*id).envelope.message, key).is_some();
        matches!(self.topic, Topic::Loss(_)) || self.messages.iter().any(carries)
    }

    pub(super) fn concerns_key(&self, view: &View<'_>) -> bool {
        view.key().is_none_or(|key| self.concerns(view, key))
    }

    /// Whether nothing of it is still to come.
    pub(super) fn has_ended(&self, view: &View<'a>) -> bool {
        let has_arrived =
            |id: &MessageId| view.trace().message(*id).fate.is_none_or(|fate| fate.position <= view.position);
        self.op(view).is_none_or(|op| op.end_by(view.position).is_some())
            && self.messages.iter().all(has_arrived)
    }

    /// How many of its messages have no arrow.
    pub(super) const fn omitted(&self) -> usize {
        self.messages.len().saturating_sub(MESSAGES)
    }
}
