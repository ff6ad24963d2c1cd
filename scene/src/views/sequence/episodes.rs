//! Groups the events of a run into *episodes*, which a diagram shows or leaves out as a whole. An episode is a request, a hinted
//! handoff, an anti-entropy exchange, the transfers of a membership change, or a loss of data.

use super::arrows::{self, Arrow, Labeller, Wording};
use super::folded;
use crate::View;
use crate::facts::delivery::{carried, delivered_at, hint_changed, repairs};
use crate::facts::exchange::Exchange;
use crate::facts::small;
use crate::narration::label;
use crate::story::{Beat, Subject};
use ringside_core::order::by_number;
use ringside_core::{Change, Key, Kind, NodeId, Note, RequestId};
use ringside_sim::{Event, MessageId, Op, Trace, What};
use std::cell::OnceCell;

/// The most episodes that are collected before, and after, the current trace position. No diagram has space for more.
const NEAR: usize = 12;
/// The most messages of an episode that are drawn.
const MESSAGES: usize = 48;
/// How many actions, captions or messages are searched before, and after, a trace position. The limit bounds the work on a long run.
const SEARCHED: usize = 256;
/// How many messages after the start of a membership change are searched for its transfers, which are mixed with other traffic.
const SEARCHED_FOR_TRANSFERS: usize = 8 * SEARCHED;
/// The most causes that are followed back from a message to find the first message of its round.
const MOST_CAUSES: usize = 12;

/// The client or node that a lane of the diagram belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Party<'a> {
    Client(&'a str),
    Node(NodeId),
}

/// A point in the order of events, finer than a trace position. Each position has several ticks, so that an arrow can begin and end
/// within one event, and a callout can appear between two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tick(pub(super) u64);

/// What an episode is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    Request(RequestId),
    /// The anti-entropy exchange that begins with this message.
    Exchange(MessageId),
    /// The transfers of the membership change that begins at this trace position.
    Rebalance(u64),
    /// A message and the chain of replies to it, such as a hint and its ack, or a round of gossip.
    Round(MessageId),
    /// The event at this trace position, in which a node loses data without any message.
    Loss(u64),
}

pub(super) struct Episode<'a> {
    pub(super) topic: Topic,
    /// The trace position at which the episode begins.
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

    /// The `nth` spare tick between the event at `position` and the next event. The first two ticks of a position
    /// are reserved for arrows.
    pub(super) fn after(position: u64, nth: usize) -> Self {
        Self(Self::at(position).0 + (nth as u64 + 2).min(Self::PER_POSITION - 1))
    }

    /// The tick at which an arrow ends, given the trace positions of its end and its `start`. It is always later
    /// than the starting tick.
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
            Subject::Cluster | Subject::Workload | Subject::Suspicion(_) | Subject::Recovery(_) => None,
        }
    }

    pub(super) fn of_message(trace: &Trace, id: MessageId) -> Self {
        let kind = |id: &MessageId| trace.message(*id).envelope.message.kind();
        // Gossip may trigger a handoff or a transfer. That is a separate episode, so the chain of causes stops
        // between gossip and other messages.
        let related = |other: &MessageId| (kind(other) == Kind::Gossip) == (kind(&id) == Kind::Gossip);
        let cause = |id: &MessageId| delivered(trace, trace.message(*id).sent_at).filter(related);
        match trace.message(id).envelope.message.request() {
            Some(request) => Self::Request(request),
            None => Exchange::root_of(trace, id).map_or_else(
                || Self::Round(std::iter::successors(Some(id), cause).take(MOST_CAUSES).last().unwrap_or(id)),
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
            Self::Request(request) => trace.op(request).map(|op| op.sent.to_vec()).unwrap_or_default(),
            Self::Exchange(root) => Exchange::of(trace, root, u64::MAX).messages,
            Self::Rebalance(begun) => {
                let first = trace.messages().partition_point(|message| message.sent_at < begun);
                let later = (first..trace.messages().len())
                    .take(SEARCHED_FOR_TRANSFERS)
                    .map(|at| MessageId(at as u32));
                let mut transfers: Vec<_> =
                    later.filter(|id| Subject::Rebalance(begun).follows(trace, *id)).collect();
                let last = transfers.last().map_or(begun, |id| trace.message(*id).sent_at);
                let next = (begun + 1..=last).find(|at| trace.event(*at).and_then(change_begun).is_some());
                transfers.retain(|id| next.is_none_or(|next| trace.message(*id).sent_at < next));
                transfers
            }
            Self::Loss(_) => Vec::new(),
            Self::Round(first) => {
                let answer = |id: &MessageId| {
                    let message = trace.message(*id);
                    let sent = &trace.event(message.fate.filter(|fate| fate.lost.is_none())?.position)?.sent;
                    sent.iter().copied().find(|id| trace.message(*id).envelope.to == message.envelope.from)
                };
                std::iter::successors(Some(first), answer).take(MESSAGES).collect()
            }
        }
    }
}

/// The message that the event at a trace position delivers, if any.
fn delivered(trace: &Trace, position: u64) -> Option<MessageId> {
    if let What::Delivered(id) = trace.event(position)?.what { Some(id) } else { None }
}

/// The message that the view's current event delivered, or else the latest message sent so far.
pub(super) fn last_message(view: &View<'_>) -> Option<MessageId> {
    let sent = view.trace().messages().partition_point(|message| message.sent_at <= view.position) as u32;
    delivered(view.trace(), view.position).or(sent.checked_sub(1).map(MessageId))
}

/// At most `most` items on each side of an index.
pub(super) fn around<T>(items: &[T], index: usize, most: usize) -> &[T] {
    &items[index.saturating_sub(most)..(index + most).min(items.len())]
}

/// The episodes near a trace position, in chronological order. The `wanted` episodes are included however far away they are.
/// Workload requests are left out as background traffic, unless the view's own request belongs to a workload.
pub(super) fn near<'a>(view: &View<'a>, beats: &[Beat], position: u64, wanted: &[Topic]) -> Vec<Episode<'a>> {
    let trace = view.trace();
    let mut topics: Vec<Topic> = wanted.to_vec();
    let acts = trace.act_positions();
    let acts = &acts[..acts.partition_point(|act| *act <= view.end().position)];
    let acts = around(acts, acts.partition_point(|act| *act <= position), SEARCHED);
    if let Some(close_up) = view.close_up() {
        topics.extend(close_up.requests().map(Topic::Request));
    } else {
        for act in acts {
            if let Some(What::Act { request, .. }) = trace.event(*act).map(|event| &event.what) {
                topics.extend(request.map(Topic::Request));
            }
        }
    }
    if view.op().is_some_and(|op| !view.shows(op)) {
        let begun = trace.requests().partition_point(|op| op.start_at <= position);
        let ops =
            trace.requests().range(begun.saturating_sub(NEAR)..(begun + NEAR).min(trace.requests().len()));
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
    topics.retain(|topic| topic.start(trace) <= view.end().position);
    by_number(&mut topics, |topic| topic.start(trace));
    topics.dedup();
    let near = around(&topics, topics.partition_point(|topic| topic.start(trace) <= position), NEAR);
    of_topics(view, topics.iter().filter(|topic| near.contains(topic) || wanted.contains(topic)))
}

/// The episodes of a whole small story, in chronological order: its requests, its losses of data, the background work that its
/// steps begin, and all other background work that changes a replica of one of its keys.
pub(super) fn of_story<'a>(view: &View<'a>, beats: &[Beat]) -> Vec<Episode<'a>> {
    let trace = view.trace();
    let keys = small::keys(view.recording);
    let mut topics: Vec<Topic> = trace.requests().iter().map(|op| Topic::Request(op.request)).collect();
    for beat in beats {
        topics.extend(arrows::loss(view, beat.position).map(|_| Topic::Loss(beat.position)));
        let is_told =
            matches!(beat.subject, Subject::Rebalance(_)) || trace.act_positions().contains(&beat.position);
        topics.extend(Topic::of(beat.subject).filter(|_| is_told));
    }
    let changes_a_key = |note: &Note| matches!(note, Note::HintMerged { key, changed: true, .. } | Note::Synchronised { key, changed: true, .. } if keys.contains(&key));
    for event in trace.events().iter().filter(|event| event.notes.iter().any(changes_a_key)) {
        topics.extend(if let What::Delivered(id) = event.what {
            Some(Topic::of_message(trace, id))
        } else {
            None
        });
    }
    by_number(&mut topics, |topic| topic.start(trace));
    of_topics(view, topics.iter())
}

/// An episode for each distinct topic that has something to draw. The topics must be in chronological order.
fn of_topics<'a, 't>(view: &View<'a>, topics: impl Iterator<Item = &'t Topic>) -> Vec<Episode<'a>> {
    let trace = view.trace();
    let mut episodes: Vec<Episode<'a>> = Vec::new();
    for topic in topics.flat_map(|topic| [*topic].into_iter().chain(lost_beside(trace, *topic))) {
        if episodes.iter().all(|episode| episode.topic != topic) {
            let start = topic.start(trace);
            let mut messages = topic.messages(trace);
            messages.retain(|id| trace.message(*id).sent_at <= view.end().position);
            // One handoff's chain of replies may lead into the next handoff, so drop messages that an earlier episode already has.
            messages.retain(|id| episodes.iter().all(|earlier| !earlier.messages.contains(id)));
            episodes.push(Episode {
                topic,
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

/// The exchanges that began together with this one, and lost a message. Without them, a repair that missed a peer would look complete.
fn lost_beside(trace: &Trace, topic: Topic) -> impl Iterator<Item = Topic> {
    let began = trace.event(topic.start(trace)).filter(|_| matches!(topic, Topic::Exchange(_)));
    let sent = began.into_iter().flat_map(|event| &event.sent).copied();
    sent.filter(|id| Exchange::root_of(trace, *id) == Some(*id) && Exchange::of(trace, *id, u64::MAX).lost)
        .take(NEAR)
        .map(Topic::Exchange)
}

/// The hint messages near a trace position that changed a replica of the view's key. They are searched separately because only the
/// first few handoffs get a caption.
fn handoffs<'v>(view: &'v View<'_>, position: u64) -> impl Iterator<Item = MessageId> + 'v {
    let trace = view.trace();
    let key = view.key();
    let messages = trace.messages();
    let middle = messages.partition_point(|message| message.sent_at <= position);
    let near = middle.saturating_sub(SEARCHED)..(middle + SEARCHED).min(messages.len());
    let end = view.end().position;
    near.map(|at| MessageId(at as u32))
        .filter(move |id| trace.message(*id).fate.is_some_and(|fate| fate.position <= end))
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
    /// The episode's arrows. They are built on first use and cached, since most episodes near a position are never drawn.
    pub(super) fn arrows(&self, view: &View<'a>, wording: Wording) -> &[Arrow<'a>] {
        self.arrows.get_or_init(|| {
            if let Topic::Loss(position) = self.topic {
                return arrows::loss(view, position).into_iter().collect();
            }
            let messages = &self.messages[..self.messages.len().min(MESSAGES)];
            self.named(view, arrows::of(view, self.op(view), messages, wording))
        })
    }

    /// The episode's arrows for a crowded diagram: background traffic is reduced to one arrow per pair of nodes.
    /// Other episodes keep all arrows.
    pub(super) fn folded(&self, view: &View<'a>, wording: Wording) -> &[Arrow<'a>] {
        if !self.is_folded(view) {
            return self.arrows(view, wording);
        }
        self.folded.get_or_init(|| {
            let all = arrows::of(view, None, &self.messages, wording);
            self.named(view, folded::fold(view, &Labeller::new(view, wording), &all))
        })
    }

    /// Whether a crowded diagram may reduce the episode to fewer arrows. Only background traffic is reduced, and not if the user has
    /// selected one of its messages.
    pub(super) fn is_folded(&self, view: &View<'_>) -> bool {
        self.is_background(view) && view.selection.message.is_none_or(|id| !self.messages.contains(&id))
    }

    /// Whether the episode is a hinted handoff, an anti-entropy exchange or a transfer.
    pub(super) fn is_background(&self, view: &View<'_>) -> bool {
        let first = self.messages.first().map(|id| view.trace().message(*id).envelope.message.kind());
        matches!(first, Some(Kind::Hint | Kind::Merkle | Kind::Transfer))
    }

    /// If the episode is a membership change, prefixes the label of the first arrow with the kind of change, such as `join`.
    fn named(&self, view: &View<'a>, mut arrows: Vec<Arrow<'a>>) -> Vec<Arrow<'a>> {
        if let Topic::Rebalance(begun) = self.topic
            && let Some(first) = arrows.first_mut()
            && let Some(change) = view.trace().event(begun).and_then(change_begun)
        {
            first.label.words =
                label::joined([view.word(change_name(change)), first.label.words.clone()], ": ");
        }
        arrows
    }

    pub(super) fn op(&self, view: &View<'a>) -> Option<&'a Op> {
        if let Topic::Request(request) = self.topic { view.trace().op(request) } else { None }
    }

    /// Whether the episode is a loss of data, or one of its messages carries versions of `key`.
    pub(super) fn concerns(&self, view: &View<'_>, key: &Key) -> bool {
        let carries = |id: &MessageId| carried(&view.trace().message(*id).envelope.message, key).is_some();
        matches!(self.topic, Topic::Loss(_)) || self.messages.iter().any(carries)
    }

    /// Whether the episode is a read repair, a handoff, an exchange or a transfer that brought versions of `key` to `node` before the
    /// position `until`.
    pub(super) fn repairs(&self, view: &View<'a>, key: &Key, node: NodeId, until: u64) -> bool {
        let trace = view.trace();
        if let Some(op) = self.op(view) {
            return op.key == *key && repairs(trace, op).iter().any(|(to, at)| *to == node && *at < until);
        }
        self.messages.iter().map(|id| trace.message(*id)).any(|sent| {
            sent.envelope.to == node
                && carried(&sent.envelope.message, key).is_some()
                && delivered_at(sent).is_some_and(|at| at < until)
        })
    }

    pub(super) fn concerns_key(&self, view: &View<'_>) -> bool {
        view.key().is_none_or(|key| self.concerns(view, key))
    }

    /// Whether the episode's request has ended by the view's position, and none of its messages is recorded to
    /// arrive or be lost later.
    pub(super) fn has_ended(&self, view: &View<'a>) -> bool {
        let has_arrived =
            |id: &MessageId| view.trace().message(*id).fate.is_none_or(|fate| fate.position <= view.position);
        self.op(view).is_none_or(|op| op.end_by(view.position).is_some())
            && self.messages.iter().all(has_arrived)
    }

    /// How many of the episode's messages exceed the limit [`MESSAGES`], and so get no arrow.
    pub(super) const fn omitted(&self) -> usize {
        self.messages.len().saturating_sub(MESSAGES)
    }
}
