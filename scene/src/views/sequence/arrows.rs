//! The arrows of an episode and their labels. A label has words and *chips*, which are small boxes that each show one value.

use super::episodes::{Party, Tick};
use super::replies::{merged_by, newest};
use crate::View;
use crate::draw::mark::Thing;
use crate::facts::answer::Reply;
use crate::facts::delivery::{carried, discards, hint_changed, is_counted, repairs};
use crate::facts::delivery::{is_speculative, was_lost};
use crate::facts::movement::keys_in;
use crate::facts::probe;
use crate::facts::writes::Defeat;
use crate::narration::{label, shorten, text};
use crate::story::detail::{Detail, Hidden};
use crate::views::common::chips::{content_text, is_label};
use crate::views::common::values::Holding;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::order::by_number;
use ringside_core::{Content, Kind, Message, NodeId, Note, Siblings};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, MessageId, MessageRecord, Op, What};

/// The name of the lane that the clients of all workloads share.
pub(super) const WORKLOAD: &str = "workload";
/// The most value chips in a label. More siblings would make the arrow too long, so they are only counted.
const MOST_CHIPS: usize = 2;

#[derive(Clone)]
pub(super) struct Arrow<'a> {
    pub(super) thing: Thing,
    pub(super) role: Role<'a>,
    pub(super) from: Party<'a>,
    pub(super) to: Party<'a>,
    pub(super) start: Tick,
    pub(super) end: Tick,
    pub(super) label: Label,
    /// Whether the arrow summarises the messages of an anti-entropy exchange, a handoff or a transfer.
    pub(super) is_folded: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Role<'a> {
    Request,
    Answer(&'a Op),
    Message(&'a MessageRecord),
    /// An event within one node, such as a discarded write or a wiped disk. It is drawn as a label without a line.
    Local,
    /// The coordinator counts its own copy towards the quorum.
    Counted,
}

/// What is written on an arrow.
#[derive(Clone, Default)]
pub(super) struct Label {
    /// The values that are drawn as chips; there may be none.
    pub(super) values: Holding,
    /// The texts of those chips if none were shortened. They are drawn instead where there is room.
    pub(super) uncut: Vec<String>,
    /// The words of a request, if its key or its value is shortened in `words`.
    pub(super) uncut_words: Option<String>,
    /// The timestamp of the label's only value, under last-write-wins.
    pub(super) timestamp: Option<String>,
    /// The text beside the value chips; it may be empty.
    pub(super) words: String,
    /// A shorter text, used if `words` would cover an arrow.
    pub(super) terse: Option<String>,
    pub(super) tone: Tone,
    /// The text of the single chip, such as `3 siblings`, that replaces the value chips if there are more than two.
    pub(super) sibling_count: Option<String>,
}

/// The kind of text in a label, which decides its style.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Tone {
    #[default]
    Plain,
    Ack,
    /// The name of a mechanism, such as `read repair`.
    Mechanism,
    /// The reason why a version is stale or will be discarded.
    Stale,
    /// The reason why a write is lost, which is drawn as an alarm.
    Alarm,
}

/// The number of characters to which values and keys are shortened.
#[derive(Clone, Copy)]
pub(super) struct CharLimits {
    /// The limit in the requests and answers of clients.
    pub(super) clients: usize,
    /// The limit on the value chips of messages between nodes.
    pub(super) nodes: usize,
}

/// The level of detail of labels: how long values may be, and which details the figure hides.
#[derive(Clone, Copy)]
pub(super) struct Wording {
    pub(super) max_chars: CharLimits,
    pub(super) hidden: Hidden,
}

/// Makes the labels of one episode.
pub(super) struct Labeller<'v, 'a> {
    view: &'v View<'a>,
    max_chars: CharLimits,
    hidden: Hidden,
    /// The newest versions, against which the replies to a get are checked for staleness.
    newest: Option<Siblings>,
}

/// The arrows of `messages` and, if they belong to the request `op`, of that request, its local events and its answer.
pub(super) fn of<'a>(
    view: &View<'a>,
    op: Option<&'a Op>,
    messages: &[MessageId],
    wording: Wording,
) -> Vec<Arrow<'a>> {
    let newest = op.filter(|op| !op.kind.is_write()).map(|get| newest(view, get));
    let labeller = Labeller { newest, ..Labeller::new(view, wording) };
    let mut arrows: Vec<Arrow<'a>> = op.map(|op| labeller.request(op)).into_iter().collect();
    let is_shown = |id: &&MessageId| !wording.hidden.hides(view.trace(), view.trace().message(**id));
    arrows.extend(messages.iter().filter(is_shown).map(|id| labeller.message(*id)));
    if let Some(op) = op {
        arrows.extend(own_response(view, op));
        arrows.extend(labeller.local(op));
        arrows.extend(labeller.answer(op));
    }
    remove_repeated_timestamps(&mut arrows);
    for Arrow { label, .. } in &mut arrows {
        let siblings = label.values.versions.len();
        label.sibling_count = (siblings > MOST_CHIPS).then(|| view.say_number("{n} siblings", siblings));
    }
    arrows
}

/// Keeps each version's timestamp only on the first arrow that shows the version and is not lost. This keeps the diagram narrow.
fn remove_repeated_timestamps(arrows: &mut [Arrow<'_>]) {
    let mut with_timestamp: Vec<_> =
        arrows.iter_mut().filter(|arrow| arrow.label.timestamp.is_some()).collect();
    by_number(&mut with_timestamp, |arrow| arrow.start.0);
    let mut seen = Vec::new();
    for Arrow { label, role, .. } in with_timestamp {
        if matches!(role, Role::Message(message) if was_lost(message)) {
            label.timestamp = None;
            continue;
        }
        let chip = (label.values.versions[0].0.clone(), label.timestamp.clone());
        label.timestamp.take_if(|_| seen.contains(&chip));
        seen.push(chip);
    }
}

/// The label for the event at a trace position, if that event wipes a disk, restores an old snapshot, expires hints, collects the
/// tombstone of the view's key, or is a repair that does not run.
pub(super) fn loss<'a>(view: &View<'a>, position: u64) -> Option<Arrow<'a>> {
    let event = view.trace().event(position)?;
    let expired = event.notes.iter().filter(|note| matches!(note, Note::HintExpired { .. })).count();
    let (node, words) = if let Some(&Act::Wipe(node)) = event.act() {
        (node, view.word("disk wiped"))
    } else if let Some(&Act::RestartOld(node)) = event.act() {
        (node, view.word("old snapshot restored"))
    } else if let Some(&Act::Repair(node)) = event.act()
        && event.sent.is_empty()
    {
        (node, view.word("repair did not run"))
    } else if let What::Woke(node, _) = event.what
        && expired > 0
    {
        (node, view.count(expired, ["1 hint expired", "{n} hints expired"]))
    } else if let What::Woke(node, _) = event.what
        && event
            .notes
            .iter()
            .any(|note| matches!(note, Note::Collected { key, .. } if view.key() == Some(key)))
    {
        (node, view.word("tombstone collected"))
    } else {
        return None;
    };
    Some(Arrow::local(Thing::Node(node), node, position, Label::words(words, Tone::Mechanism)))
}

/// The marker for the coordinator's own ack or reply, if that counts towards the quorum.
fn own_response<'a>(view: &View<'a>, op: &Op) -> Option<Arrow<'a>> {
    let (node, since) = view.coordinator(op)?;
    // A coordinator that is not a replica may still count later, when it stores a hint as a fallback node.
    let usual = [since].into_iter().chain(op.hinted.iter().map(|(_, stored)| *stored));
    // It may also become a replica during the request, when the ring changes.
    let later = op.end.iter().filter(|end| end.replies.contains(&node)).flat_map(|end| since..=end.position);
    let mut moments = usual.chain(later);
    let counted = moments.find(|position| is_counted(view.trace(), *position, op.request, node))?;
    Some(Arrow {
        role: Role::Counted,
        ..Arrow::local(Thing::Request(op.request), node, counted, Label::default())
    })
}

fn client<'a>(view: &View<'_>, op: &'a Op) -> Party<'a> {
    Party::Client(if view.shows(op) { &op.client } else { WORKLOAD })
}

impl Arrow<'_> {
    /// An arrow of zero length: only a label on a node's lane.
    const fn local(thing: Thing, node: NodeId, position: u64, label: Label) -> Self {
        let lane = Party::Node(node);
        let at = Tick::at(position);
        Self { thing, role: Role::Local, from: lane, to: lane, start: at, end: at, label, is_folded: false }
    }

    /// The request that the arrow begins or answers, or that one of its local events belongs to.
    pub(super) fn op<'a>(&self, view: &View<'a>) -> Option<&'a Op> {
        if let Thing::Request(request) = self.thing { view.trace().op(request) } else { None }
    }

    /// Whether the arrow is the label of a data loss; see [`loss`].
    pub(super) const fn is_loss(&self) -> bool {
        matches!(self.thing, Thing::Node(_))
    }
}

impl Label {
    fn words(words: impl Into<String>, tone: Tone) -> Self {
        Self::default().with(words, tone)
    }

    pub(super) fn with(self, words: impl Into<String>, tone: Tone) -> Self {
        Self { words: words.into(), tone, ..self }
    }

    pub(super) fn without_chips(self) -> Self {
        Self { values: Holding::default(), timestamp: None, sibling_count: None, ..self }
    }

    /// The label with its key and values whole; `None` unless one of them is shortened.
    pub(super) fn whole(&self) -> Option<Self> {
        let is_shortened =
            self.values.versions.iter().zip(&self.uncut).any(|((shown, _), uncut)| shown != uncut);
        let mut whole = (is_shortened || self.uncut_words.is_some()).then(|| self.clone())?;
        whole.words = whole.uncut_words.take().unwrap_or(whole.words);
        whole
            .values
            .versions
            .iter_mut()
            .zip(&self.uncut)
            .for_each(|((shown, _), uncut)| shown.clone_from(uncut));
        Some(whole)
    }

    pub(super) const fn has_chips(&self) -> bool {
        !self.values.versions.is_empty()
    }
}

impl<'v, 'a> Labeller<'v, 'a> {
    pub(super) const fn new(view: &'v View<'a>, Wording { max_chars, hidden }: Wording) -> Self {
        Self { view, max_chars, hidden, newest: None }
    }

    fn timestamp(&self, write: &Op) -> Option<String> {
        text::timestamp(self.view.recording, write).filter(|_| !self.hidden.has(Detail::Timestamps))
    }

    fn value(&self, value: &str, max_chars: usize) -> String {
        text::visible(&shorten::value(self.view.trace(), value, max_chars))
    }

    fn request(&self, op: &'a Op) -> Arrow<'a> {
        let view = self.view;
        let words = |max_chars: usize| {
            let key = text::visible(&text::clipped(op.key.as_str(), max_chars));
            let mut words = match &op.kind {
                OpKind::Put(value) => {
                    view.say("put {key} = {value}", &[&key, &self.value(value.as_str(), max_chars)])
                }
                OpKind::Get => view.say("get {key}", &[&key]),
                OpKind::Delete => view.say("delete {key}", &[&key]),
            };
            words.extend(label::own_level(view, op).map(|level| format!(" ({level})")));
            words
        };
        let [words, uncut] = [self.max_chars.clients, text::LONGEST].map(words);
        let thing = Thing::Request(op.request);
        let at = Tick::at(op.start_at);
        let label =
            Label { uncut_words: (uncut != words).then_some(uncut), ..Label::words(words, Tone::Plain) };
        Arrow {
            thing,
            role: Role::Request,
            from: client(view, op),
            to: Party::Node(op.via),
            start: at,
            end: at,
            label,
            is_folded: false,
        }
    }

    fn answer(&self, op: &'a Op) -> Option<Arrow<'a>> {
        let view = self.view;
        let end = op.end.as_ref()?;
        let (values, words) = match Reply::of(op)? {
            Reply::Failed => (Vec::new(), Some("failed")),
            Reply::TimedOut => (Vec::new(), Some("timeout")),
            // A figure's author can hide the "ok, returns" label to depict a store whose puts return nothing. The
            // answer is then a plain "ok".
            Reply::Written(others)
                if others.is_empty() || view.say("ok, returns {value}", &[""]).is_empty() =>
            {
                (Vec::new(), Some("ok"))
            }
            Reply::Written(_) => (end.returned.iter().flat_map(Siblings::values).collect(), Some("ok")),
            Reply::Found(found) if found.is_empty() => (found, Some("not found")),
            Reply::Found(found) => (found, None),
        };
        let words = words.map(|label| view.word(label)).unwrap_or_default();
        let uncut = values.iter().map(|value| self.value(value.as_str(), text::LONGEST)).collect();
        let versions = values
            .iter()
            .map(|value| (self.value(value.as_str(), self.max_chars.clients), !view.selection.quiz))
            .collect();
        let values = Holding { versions, behind: view.selection.quiz, ..Holding::default() };
        // A client that gives up, or whose node is down, receives no answer.
        let heard =
            view.trace().event(end.position)?.answers.iter().any(|(request, _)| *request == op.request);
        let from = if heard {
            Party::Node(op.coordinator.map_or(op.via, |(node, _)| node))
        } else {
            client(view, op)
        };
        let at = Tick::ending(end.position, op.start_at);
        let label = Label { values, uncut, ..Label::words(words, Tone::Plain) };
        Some(Arrow {
            thing: Thing::Request(op.request),
            role: Role::Answer(op),
            from,
            to: client(view, op),
            start: at,
            end: at,
            label,
            is_folded: false,
        })
    }

    /// A label with one value chip for each version, all drawn as up to date.
    pub(super) fn written(&self, versions: &Siblings) -> Label {
        let chips = |max_chars: usize| {
            versions.versions().iter().map(move |version| match &version.content {
                Content::Value(value) if !is_label(self.view, value.as_str()) => {
                    self.value(value.as_str(), max_chars)
                }
                Content::Value(_) | Content::Tombstone => content_text(self.view, &version.content),
            })
        };
        let first = versions.versions().first().and_then(|version| self.view.trace().op(version.request));
        let uncut = chips(text::LONGEST).collect();
        let versions = chips(self.max_chars.nodes).map(|chip| (chip, true)).collect();
        let timestamp = first.and_then(|write| self.timestamp(write));
        Label { values: Holding { versions, ..Holding::default() }, uncut, timestamp, ..Label::default() }
    }

    /// A label with the value chip of one write. The chip is drawn as stale unless `is_kept`.
    fn own(&self, write: &Op, is_kept: bool) -> Label {
        let value = |max_chars| {
            if let OpKind::Put(value) = &write.kind {
                self.value(value.as_str(), max_chars)
            } else {
                self.view.word("deleted")
            }
        };
        let values = Holding {
            versions: vec![(value(self.max_chars.nodes), is_kept)],
            behind: !is_kept,
            ..Holding::default()
        };
        Label {
            values,
            uncut: vec![value(text::LONGEST)],
            timestamp: self.timestamp(write),
            ..Label::default()
        }
    }

    /// A label with the versions that a replica returns to a get. If none of them is among the newest versions, the label adds
    /// "stale" or the reason why they lost.
    fn read(&self, held: &Siblings) -> Label {
        let view = self.view;
        let newest = self.newest.as_ref().unwrap_or(held);
        let mut label = self.written(held);
        for ((_, fresh), version) in label.values.versions.iter_mut().zip(held.versions()) {
            *fresh = newest.versions().iter().any(|other| other.request == version.request)
                && !view.selection.quiz;
        }
        label.values.behind = !label.values.versions.iter().any(|(_, fresh)| *fresh);
        // A replica that holds nothing for a deleted key is not stale.
        let lacks = newest.values().next().is_some() || held.values().next().is_some();
        if held.versions().is_empty() && !lacks {
            return label.with(view.word("nothing"), Tone::Plain);
        }
        if held.versions().is_empty() {
            label.values.versions.push((view.word("nothing"), false));
        }
        if !label.values.behind || !lacks || view.selection.quiz {
            return label;
        }
        // An empty reply gets no word "stale", because together with its chip that would read "nothing stale".
        if held.versions().is_empty() {
            return label.with(String::new(), Tone::Stale);
        }
        let [loser, winner] =
            [held, newest].map(|versions| view.trace().op(versions.versions().first()?.request));
        let defeat = loser
            .zip(winner)
            .and_then(|(loser, winner)| Defeat::undeserved(&view.recording.write_order(), loser, winner));
        label.with(view.word(defeat.map_or("stale", Defeat::words)), Tone::Stale)
    }

    /// Labels for events without a message: the coordinator's own stale copy, its repair and its hints, and writes that nodes discard.
    fn local(&self, op: &'a Op) -> Vec<Arrow<'a>> {
        let view = self.view;
        let Some((coordinator, since)) = op.coordinator else { return Vec::new() };
        let at = |node, position, label| Arrow::local(Thing::Request(op.request), node, position, label);
        let mut arrows = Vec::new();
        if let Some(own) = op.own.as_ref().map(|own| self.read(own)).filter(|own| own.tone == Tone::Stale) {
            let is_empty = op.own.as_ref().is_some_and(Siblings::is_empty);
            let words = if own.timestamp.is_some() || is_empty { "own copy" } else { "stale copy" };
            arrows.push(at(coordinator, since, own.with(view.word(words), Tone::Stale)));
            let repair = repairs(view.trace(), op).into_iter().find(|(repaired, _)| *repaired == coordinator);
            arrows.extend(repair.map(|(_, position)| {
                // The replies have the same value, so a shortened form of it is not worth its room.
                let stored = Some(self.written(&merged_by(view, op, position)));
                let label = stored.filter(|label| label.whole().is_none()).unwrap_or_default();
                at(coordinator, position, label.with(view.word("read repair"), Tone::Mechanism))
            }));
        }
        let hints: Vec<_> = op.hinted.iter().filter(|(hint, _)| hint.holder == coordinator).collect();
        for together in hints.chunk_by(|one, next| one.1 == next.1) {
            let words = if let [(hint, _)] = together {
                self.hint_for(hint.owner)
            } else {
                view.count(together.len(), label::HINTS)
            };
            arrows.push(at(coordinator, together[0].1, Label::words(words, Tone::Mechanism)));
        }
        for together in op.unhinted.chunk_by(|one, next| one.1 == next.1) {
            let owners: Vec<NodeId> = together.iter().map(|(owner, _)| *owner).collect();
            let words = view.say("no hint for {nodes}", &[&text::few(view, &owners)]);
            arrows.push(at(coordinator, together[0].1, Label::words(words, Tone::Stale)));
        }
        let discards = if view.selection.quiz { Vec::new() } else { discards(view.recording, op) };
        let is_lost = || {
            view.recording
                .lineage(&op.key, view.position)
                .lost(view.snapshot)
                .iter()
                .any(|lost| lost.request == op.request)
        };
        let (sign, tone) =
            if !discards.is_empty() && is_lost() { ("✕ ", Tone::Alarm) } else { ("", Tone::Stale) };
        for (index, discard) in discards.iter().enumerate() {
            let chip = if discard.node == coordinator { self.own(op, false) } else { Label::default() };
            let said = |reason: &str| sign.to_owned() + &view.say("discarded: {reason}", &[reason]);
            // Only later discards may be shortened, so the reason appears at least once.
            let terse = (index > 0).then(|| said(""));
            let label = Label { terse, ..chip.with(said(&view.word(discard.defeat.words())), tone) };
            arrows.push(at(discard.node, discard.position, label));
        }
        // If no message shows the write's timestamp, show it on the coordinator's lane.
        let mut sent = op.sent.iter().map(|id| view.trace().message(*id));
        let is_sent = sent.any(|sent| {
            // A figure may end at the answer, so a later write to a fallback does not count.
            let is_drawn_write = op.end_by(sent.sent_at).is_none()
                && sent.envelope.message.kind() == Kind::Write
                && !self.hidden.hides(view.trace(), sent);
            (sent.sent_at == since || is_drawn_write)
                && !was_lost(sent)
                && carried(&sent.envelope.message, &op.key).is_some()
        });
        if !is_sent && discards.is_empty() {
            arrows.extend(
                Some(self.own(op, true))
                    .filter(|own| own.timestamp.is_some())
                    .map(|own| at(coordinator, since, own)),
            );
        }
        arrows
    }

    fn hint_for(&self, owner: NodeId) -> String {
        self.view.say("hint for {node}", &[self.view.name(owner)])
    }

    fn message(&self, id: MessageId) -> Arrow<'a> {
        let view = self.view;
        let record = self.view.trace().message(id);
        let content = &record.envelope.message;
        let plain = |label| Label::words(view.word(label), Tone::Plain);
        let count = |number, noun| Label::words(view.count(number, noun), Tone::Plain);
        let label = match content {
            Message::Write { versions, hint_for: None, .. } => self.written(versions),
            Message::Write { versions, hint_for: Some(owner), .. } => {
                let mut label = self.written(versions).with(self.hint_for(*owner), Tone::Mechanism);
                label.values.hint_for.push(*owner);
                label
            }
            // A write's probes are sent together, so only the first one is labelled.
            _ if let Some(write) = probe::write_of(view.trace(), content) => {
                if write.sent.first() == Some(&id) { plain("probe") } else { Label::default() }
            }
            Message::ReadReply { versions, .. } => self.read(versions),
            Message::Repair { versions, .. } => {
                self.written(versions).with(view.word("read repair"), Tone::Mechanism)
            }
            Message::Hint { hints, .. } => match &hints[..] {
                [(key, versions)] if hint_changed(self.view.trace(), record, key) == Some(false) => {
                    self.written(versions).with(view.word("hint, no change"), Tone::Plain)
                }
                [(_, versions)] => self.written(versions).with(view.word("hinted handoff"), Tone::Mechanism),
                many => count(many.len(), label::HINTS),
            },
            Message::Merkle { comparison, .. } => match comparison {
                Comparison::Root(_) => Label::words(view.word("anti-entropy"), Tone::Mechanism),
                Comparison::Children { .. } => plain("hashes"),
                Comparison::Keys { .. } => plain("keys"),
                Comparison::Versions { versions, .. } => match &versions[..] {
                    [] => plain("fetch"),
                    [(_, versions)] => self.written(versions),
                    many => Label::words(view.say_number("{n} values", many.len()), Tone::Plain),
                },
            },
            Message::Transfer(_) => count(keys_in(content), label::KEYS),
            Message::WriteAck { .. }
            | Message::RepairAck { .. }
            | Message::HintAck { .. }
            | Message::TransferAck { .. } => Label::words(view.word("ack"), Tone::Ack),
            Message::Forward { .. } => plain("forward"),
            Message::NotServed { .. } => plain("not served"),
            Message::Gossip(_) => plain("gossip"),
            Message::Read { .. } if is_speculative(view.trace(), record) => {
                Label::words(view.word("speculative retry"), Tone::Mechanism)
            }
            Message::Read { .. } | Message::Collect { .. } | Message::CollectAck { .. } => {
                plain(text::kind(content.kind()))
            }
        };
        let from = Party::Node(record.envelope.from);
        let to = Party::Node(record.envelope.to);
        let start = Tick::at(record.sent_at);
        let fate = record.fate.filter(|fate| fate.position <= self.view.end().position);
        let end = Tick::ending(fate.map_or(0, |fate| fate.position), record.sent_at);
        Arrow {
            thing: Thing::Message(id),
            role: Role::Message(record),
            from,
            to,
            start,
            end,
            label,
            is_folded: false,
        }
    }
}
