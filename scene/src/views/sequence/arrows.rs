//! The arrows of an episode, with the values and words on them.

use super::episodes::{Party, Tick};
use crate::View;
use crate::draw::mark::Thing;
use crate::facts::answer::{Reply, last_write};
use crate::facts::delivery::{carried, discards, hint_changed, is_counted, repairs};
use crate::facts::event;
use crate::facts::movement::keys_in;
use crate::facts::probe;
use crate::facts::writes::Defeat;
use crate::narration::{label, shorten, text};
use crate::story::detail::{Detail, Hidden};
use crate::views::ring::values::Holding;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::order::by_number;
use ringside_core::version::Rules;
use ringside_core::{Content, Message, NodeId, Note, Siblings};
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, MessageId, MessageRecord, Op, What};

/// The lane that the clients of all workloads share.
pub(super) const WORKLOAD: &str = "workload";

#[derive(Clone)]
pub(super) struct Arrow<'a> {
    pub(super) thing: Thing,
    pub(super) role: Role<'a>,
    pub(super) from: Party<'a>,
    pub(super) to: Party<'a>,
    pub(super) start: Tick,
    pub(super) end: Tick,
    pub(super) label: Label,
    /// Whether it stands for a whole exchange, handoff or transfer.
    pub(super) is_folded: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Role<'a> {
    Request,
    Answer(&'a Op),
    Message(&'a MessageRecord),
    /// What a node does to its own copy. It has a label, but no line.
    Local,
    /// The coordinator counts its own copy towards the quorum.
    Counted,
}

/// What is written on an arrow.
#[derive(Clone, Default)]
pub(super) struct Label {
    /// Its chips; it may have none.
    pub(super) values: Holding,
    /// The timestamp of its one chip, under last-write-wins.
    pub(super) timestamp: Option<String>,
    /// Its words, beside the chips; they may be empty.
    pub(super) words: String,
    /// Fewer words, for when the usual ones would cover an arrow.
    pub(super) terse: Option<String>,
    pub(super) tone: Tone,
    /// The text of the one chip that stands for more than two siblings.
    pub(super) crowd: Option<String>,
}

/// The kind of text in a label, which decides its style.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Tone {
    #[default]
    Plain,
    Ack,
    /// The name of a mechanism.
    Mechanism,
    /// Why the replicas will drop the chip's version.
    Behind,
    /// Why a write is lost.
    Alarm,
}

/// The most letters of a value or key.
#[derive(Clone, Copy)]
pub(super) struct Letters {
    /// In the requests and answers of clients.
    pub(super) clients: usize,
    /// On the chips between the nodes.
    pub(super) nodes: usize,
}

/// How much the labels say.
#[derive(Clone, Copy)]
pub(super) struct Wording {
    pub(super) letters: Letters,
    pub(super) hidden: Hidden,
}

/// Makes the labels of one episode.
pub(super) struct Labeller<'v, 'a> {
    view: &'v View<'a>,
    letters: Letters,
    hidden: Hidden,
    /// The newest versions, against which the replies to a get are checked for staleness.
    newest: Option<Siblings>,
}

/// The arrows of some messages, and of the request that they belong to.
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
    // Show each version's timestamp only once, which keeps the diagram narrow.
    let (mut stamped, mut chips): (_, Vec<_>) =
        (Vec::new(), arrows.iter_mut().filter(|arrow| arrow.label.timestamp.is_some()).collect());
    by_number(&mut chips, |arrow| arrow.start.0);
    for Arrow { label, role, .. } in chips {
        if matches!(role, Role::Message(message) if !arrives(message)) {
            label.timestamp = None;
            continue;
        }
        let chip = (label.values.versions[0].0.clone(), label.timestamp.clone());
        label.timestamp.take_if(|_| stamped.contains(&chip));
        stamped.push(chip);
    }
    for Arrow { label, .. } in &mut arrows {
        let siblings = label.values.versions.len();
        label.crowd = (siblings > 2).then(|| view.say_number("{n} siblings", siblings));
    }
    arrows
}

/// The label for the event at a position, if it wipes a disk, restores an old snapshot, expires hints or collects the tombstone
/// of the view's key.
pub(super) fn loss<'a>(view: &View<'a>, position: u64) -> Option<Arrow<'a>> {
    let event = event(view.trace(), position)?;
    let expired = event.notes.iter().filter(|note| matches!(note, Note::HintExpired { .. })).count();
    let (node, words) = if let What::Act { act: Act::Wipe(node), .. } = event.what {
        (node, view.word("disk wiped"))
    } else if let What::Act { act: Act::RestartOld(node), .. } = event.what {
        (node, view.word("old snapshot restored"))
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

/// The coordinator's own ack or reply, if that counts.
fn own_response<'a>(view: &View<'a>, op: &Op) -> Option<Arrow<'a>> {
    let (node, since) = op.coordinator?;
    // A coordinator that is no replica may become a fallback later.
    let mut moments = [since].into_iter().chain(op.hinted.iter().map(|(_, stored)| *stored));
    let counted = moments.find(|position| is_counted(view.trace(), *position, op.request, node))?;
    Some(Arrow {
        role: Role::Counted,
        ..Arrow::local(Thing::Request(op.request), node, counted, Label::default())
    })
}

fn arrives(message: &MessageRecord) -> bool {
    message.fate.is_none_or(|fate| fate.lost.is_none())
}

fn client(op: &Op) -> Party<'_> {
    Party::Client(if op.is_of_workload() { WORKLOAD } else { &op.client })
}

/// All replies to a get, merged with the last write that succeeded before it.
fn newest(view: &View<'_>, get: &Op) -> Siblings {
    let trace = view.trace();
    let written = last_write(trace, get).and_then(|write| write.end.as_ref()?.returned.as_ref());
    let replies = get.sent.iter().filter_map(|id| {
        let Message::ReadReply { versions, .. } = &trace.message(*id).envelope.message else { return None };
        Some(versions)
    });
    let (rules, mut newest) = (Rules::of(&view.snapshot.config), Siblings::new());
    for versions in replies.chain(&get.own).chain(written) {
        rules.merge(&mut newest, versions);
    }
    newest
}

impl Arrow<'_> {
    /// A label on a node's lane.
    const fn local(thing: Thing, node: NodeId, position: u64, label: Label) -> Self {
        let (lane, at) = (Party::Node(node), Tick::at(position));
        Self { thing, role: Role::Local, from: lane, to: lane, start: at, end: at, label, is_folded: false }
    }

    /// Whether it is the label of a [`loss`].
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

    pub(super) const fn has_chips(&self) -> bool {
        !self.values.versions.is_empty()
    }
}

impl<'v, 'a> Labeller<'v, 'a> {
    pub(super) const fn new(view: &'v View<'a>, Wording { letters, hidden }: Wording) -> Self {
        Self { view, letters, hidden, newest: None }
    }

    fn timestamp(&self, write: &Op) -> Option<String> {
        text::timestamp(self.view.recording, write).filter(|_| !self.hidden.has(Detail::Timestamps))
    }

    fn value(&self, value: &str, letters: usize) -> String {
        text::visible(&shorten::value(self.view.trace(), value, letters))
    }

    fn request(&self, op: &'a Op) -> Arrow<'a> {
        let (view, letters) = (self.view, self.letters.clients);
        let key = text::visible(&text::clipped(op.key.as_str(), letters));
        let mut words = match &op.kind {
            OpKind::Put(value) => {
                view.say("put {key} = {value}", &[&key, &self.value(value.as_str(), letters)])
            }
            OpKind::Get => view.say("get {key}", &[&key]),
            OpKind::Delete => view.say("delete {key}", &[&key]),
        };
        words.extend(label::own_level(view, op).map(|level| format!(" ({level})")));
        let (thing, at, label) =
            (Thing::Request(op.request), Tick::at(op.start_at), Label::words(words, Tone::Plain));
        Arrow {
            thing,
            role: Role::Request,
            from: client(op),
            to: Party::Node(op.via),
            start: at,
            end: at,
            label,
            is_folded: false,
        }
    }

    fn answer(&self, op: &'a Op) -> Option<Arrow<'a>> {
        let (view, end) = (self.view, op.end.as_ref()?);
        let (values, words) = match Reply::of(op)? {
            Reply::Failed => (Vec::new(), Some("failed")),
            Reply::TimedOut => (Vec::new(), Some("timeout")),
            // An author can hide that label, for a store whose puts return nothing.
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
        let versions = values
            .iter()
            .map(|value| (self.value(value.as_str(), self.letters.clients), !view.selection.quiz))
            .collect();
        let values = Holding { versions, behind: view.selection.quiz, ..Holding::default() };
        // A client that gives up, or whose node is down, receives no answer.
        let heard =
            event(view.trace(), end.position)?.answers.iter().any(|(request, _)| *request == op.request);
        let from =
            if heard { Party::Node(op.coordinator.map_or(op.via, |(node, _)| node)) } else { client(op) };
        let (at, label) =
            (Tick::ending(end.position, op.start_at), Label { values, ..Label::words(words, Tone::Plain) });
        Some(Arrow {
            thing: Thing::Request(op.request),
            role: Role::Answer(op),
            from,
            to: client(op),
            start: at,
            end: at,
            label,
            is_folded: false,
        })
    }

    /// The chips of versions that are written.
    pub(super) fn written(&self, versions: &Siblings) -> Label {
        let chip = |content: &Content| match content {
            Content::Value(value) => (self.value(value.as_str(), self.letters.nodes), true),
            Content::Tombstone => (self.view.word("deleted"), true),
        };
        let first = versions.versions().first().and_then(|version| self.view.trace().op(version.request));
        let versions = versions.versions().iter().map(|version| chip(&version.content)).collect();
        let timestamp = first.and_then(|write| self.timestamp(write));
        Label { values: Holding { versions, ..Holding::default() }, timestamp, ..Label::default() }
    }

    /// The chip of one write.
    fn own(&self, write: &Op, is_kept: bool) -> Label {
        let value = if let OpKind::Put(value) = &write.kind {
            self.value(value.as_str(), self.letters.nodes)
        } else {
            self.view.word("deleted")
        };
        let values = Holding { versions: vec![(value, is_kept)], behind: !is_kept, ..Holding::default() };
        Label { values, timestamp: self.timestamp(write), ..Label::default() }
    }

    /// The chips of what a replica holds, with a word if none of it is among the newest versions.
    fn read(&self, held: &Siblings) -> Label {
        let (view, newest, mut label) = (self.view, self.newest.as_ref().unwrap_or(held), self.written(held));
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
        // After the chip "nothing", the word would read as "nothing stale".
        if held.versions().is_empty() {
            return label.with(String::new(), Tone::Behind);
        }
        let [loser, winner] =
            [held, newest].map(|versions| view.trace().op(versions.versions().first()?.request));
        let defeat = loser
            .zip(winner)
            .and_then(|(loser, winner)| Defeat::undeserved(&view.recording.write_order(), loser, winner));
        label.with(view.word(defeat.map_or("stale", Defeat::words)), Tone::Behind)
    }

    /// Labels for events without a message: the coordinator's own stale copy, its repair and its hints, and writes that nodes discard.
    fn local(&self, op: &'a Op) -> Vec<Arrow<'a>> {
        let (view, Some((coordinator, since))) = (self.view, op.coordinator) else { return Vec::new() };
        let at = |node, position, label| Arrow::local(Thing::Request(op.request), node, position, label);
        let mut arrows = Vec::new();
        if let Some(own) = op.own.as_ref().map(|own| self.read(own)).filter(|own| own.tone == Tone::Behind) {
            let is_empty = op.own.as_ref().is_some_and(Siblings::is_empty);
            let words = if own.timestamp.is_some() || is_empty { "own copy" } else { "stale copy" };
            arrows.push(at(coordinator, since, own.with(view.word(words), Tone::Behind)));
            let repair = repairs(view.trace(), op).into_iter().find(|(repaired, _)| *repaired == coordinator);
            arrows.extend(repair.map(|(_, position)| {
                at(coordinator, position, Label::words(view.word("read repair"), Tone::Mechanism))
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
        let discards = if view.selection.quiz { Vec::new() } else { discards(view.recording, op) };
        let is_lost = || {
            view.recording
                .lineage(&op.key, view.position)
                .lost(view.snapshot)
                .iter()
                .any(|lost| lost.request == op.request)
        };
        let (sign, tone) =
            if !discards.is_empty() && is_lost() { ("✕ ", Tone::Alarm) } else { ("", Tone::Behind) };
        for (index, discard) in discards.iter().enumerate() {
            let chip = if discard.node == coordinator { self.own(op, false) } else { Label::default() };
            let said = |reason: &str| sign.to_owned() + &view.say("discarded: {reason}", &[reason]);
            // The first discard always gives the reason.
            let terse = (index > 0).then(|| said(""));
            let label = Label { terse, ..chip.with(said(&view.word(discard.defeat.words())), tone) };
            arrows.push(at(discard.node, discard.position, label));
        }
        let mut sent = op.sent.iter().map(|id| view.trace().message(*id));
        let is_sent = sent.any(|sent| {
            sent.sent_at == since && arrives(sent) && carried(&sent.envelope.message, &op.key).is_some()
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
        self.view.say("hint for {node}", &[self.view.name_within(owner, 12)])
    }

    fn message(&self, id: MessageId) -> Arrow<'a> {
        let (view, record) = (self.view, self.view.trace().message(id));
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
            // One word names the whole fan of probes.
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
            Message::Read { .. } | Message::Collect { .. } | Message::CollectAck { .. } => {
                plain(text::kind(content.kind()))
            }
        };
        let (from, to) = (Party::Node(record.envelope.from), Party::Node(record.envelope.to));
        let start = Tick::at(record.sent_at);
        let end = Tick::ending(record.fate.map_or(0, |fate| fate.position), record.sent_at);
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
