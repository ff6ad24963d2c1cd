//! A simple reading of one anti-entropy exchange: what each message carried, and what its receiver held when it arrived.

use std::collections::{BTreeMap, BTreeSet};

use ringside_core::merkle::{Shape, Tree, entry};
use ringside_core::node::anti_entropy::{Comparison, ExchangeId};
use ringside_core::node::note::Ignored;
use ringside_core::{Key, Message, NodeId, Note};
use ringside_scene::Story;
use ringside_sim::{Cursor, Loss, MessageId, MessageRecord, NodeState, Snapshot, What};

use crate::pictures::reading::Reading;

/// The depth of a hash, and its index within that level.
pub(super) type Place = (u32, u32);

pub(super) struct Exchange<'a> {
    reading: &'a Reading<'a>,
    pub(super) id: ExchangeId,
    pub(super) between: [NodeId; 2],
    pub(super) shape: Shape,
    /// The messages so far, without duplicates and the answers to those, unless a duplicate stands in for its original.
    pub(super) messages: Vec<&'a MessageRecord>,
    /// The cluster when the first message was sent, and after each arrival, by position.
    pub(super) moments: BTreeMap<u64, Snapshot>,
    /// The two values of each hash that has been compared.
    pub(super) hashes: BTreeMap<Place, [u128; 2]>,
}

pub(super) const fn step(message: &MessageRecord) -> Option<(ExchangeId, &Comparison)> {
    match &message.envelope.message {
        Message::Merkle { exchange, comparison } => Some((*exchange, comparison)),
        _ => None,
    }
}

fn roots<'a>(reading: &Reading<'a>) -> Vec<(MessageId, &'a MessageRecord)> {
    let all = (0..).map(MessageId).zip(reading.run.trace().messages());
    let sent =
        all.filter(|(_, message)| message.sent_at <= reading.now.position && message.copy_of.is_none());
    sent.filter(|(_, message)| matches!(step(message), Some((_, Comparison::Root(_))))).collect()
}

/// The message itself, unless the exchange has broken off after it and not after one of its duplicates.
fn carrier<'a>(reading: &Reading<'a>, original: &'a MessageRecord) -> &'a MessageRecord {
    let trace = reading.run.trace();
    let together =
        trace.event(original.sent_at).into_iter().flat_map(|event| &event.sent).map(|id| trace.message(*id));
    let duplicates =
        together.filter(|copy| copy.copy_of.is_some_and(|id| std::ptr::eq(trace.message(id), original)));
    [original].into_iter().chain(duplicates).find(|it| gets_through(reading, it)).unwrap_or(original)
}

fn gets_through(reading: &Reading<'_>, message: &MessageRecord) -> bool {
    let trace = reading.run.trace();
    let Some(fate) = message.fate.filter(|fate| fate.position <= reading.now.position) else { return true };
    let sent = &trace.event(fate.position).expect("it has happened").sent;
    let first = |id: &MessageId| trace.message(*id).copy_of.unwrap_or(*id);
    let answers = || sent.iter().filter(|id| step(trace.message(**id)).is_some());
    let through: Vec<_> =
        answers().filter(|id| gets_through(reading, trace.message(**id))).map(first).collect();
    fate.lost.is_none() && answers().all(|id| through.contains(&first(id)))
}

impl<'a> Exchange<'a> {
    /// The last exchange that the story has told of, or else the last of all.
    pub(super) fn shown(story: &Story, reading: &'a Reading<'a>) -> Option<Self> {
        let roots = roots(reading);
        let mut beats = story.around(reading.now.position).0.iter().rev();
        let told = beats.find_map(|beat| roots.iter().find(|(id, _)| beat.follows(reading.run.trace(), *id)));
        Some(Self::of(reading, told.or(roots.last())?.1))
    }

    /// All exchanges of the repair that this one belongs to; none if it is periodic.
    pub(super) fn of_same_repair(&self) -> Vec<Self> {
        let together = roots(self.reading)
            .into_iter()
            .filter(|(_, root)| self.id.asked && root.sent_at == self.messages[0].sent_at);
        together.map(|(_, root)| Self::of(self.reading, root)).collect()
    }

    fn of(reading: &'a Reading<'a>, root: &'a MessageRecord) -> Self {
        let trace = reading.run.trace();
        let mut cursor = Cursor::default();
        let mut exchange = Self {
            reading,
            id: step(root).expect("it is a root").0,
            between: [root.envelope.from, root.envelope.to],
            shape: reading.now.plan.ring().merkle(),
            messages: vec![carrier(reading, root)],
            moments: [(root.sent_at, reading.run.snapshot_from(&mut cursor, root.sent_at))].into(),
            hashes: BTreeMap::new(),
        };
        for (position, event) in reading.events() {
            let What::Delivered(id) = event.what else { continue };
            if exchange.messages.iter().any(|known| std::ptr::eq(*known, trace.message(id))) {
                let answers = event.sent.iter().map(|id| trace.message(*id));
                exchange.messages.extend(
                    answers
                        .filter(|it| it.copy_of.is_none() && step(it).is_some())
                        .map(|it| carrier(reading, it)),
                );
                exchange.moments.insert(position, reading.run.snapshot_from(&mut cursor, position));
                if event.notes.iter().any(|note| matches!(note, Note::HashesCompared { .. })) {
                    exchange.compare(trace.message(id), position);
                }
            }
        }
        exchange
    }

    fn compare(&mut self, message: &MessageRecord, arrived: u64) {
        let width = self.shape.width();
        let carried: Vec<(Place, u128)> = match step(message) {
            Some((_, Comparison::Root(hash))) => vec![((0, 0), *hash)],
            Some((_, Comparison::Children { level, nodes })) => {
                let places = |parent: u32| (0..width).map(move |child| (level + 1, parent * width + child));
                nodes.iter().flat_map(|(parent, children)| places(*parent).zip(*children)).collect()
            }
            _ => Vec::new(),
        };
        let receiver = usize::from(message.envelope.to == self.between[1]);
        for (place, sent) in carried {
            let mut both = [sent; 2];
            both[receiver] = self.hash(&self.moments[&arrived], receiver, place);
            self.hashes.insert(place, both);
        }
    }

    /// A hash of one side's tree.
    pub(super) fn hash(&self, then: &Snapshot, side: usize, (depth, index): Place) -> u128 {
        let node = &then.nodes[self.between[side].index()];
        let from_store = || {
            let own = self.as_known_to(then, side);
            let entries = node.store.iter().filter(|(key, _)| self.is_shared(&own, key));
            Tree::build(
                entries.map(|(key, held)| (self.shape.bucket(then.plan.ring().leaf(key)), entry(key, held))),
            )
        };
        let tree = node
            .trees
            .as_ref()
            .and_then(|trees| trees.get(&self.between[1 - side]).cloned())
            .unwrap_or_else(from_store);
        let width = self.shape.width();
        if depth == 0 {
            tree.root()
        } else {
            self.shape.children(&tree, depth - 1, index / width)[(index % width) as usize]
        }
    }

    /// A moment with the plan of one side. A node hashes the keys that are shared by its own plan, which may lag behind.
    pub(super) fn as_known_to(&self, then: &Snapshot, side: usize) -> Snapshot {
        let mut own = then.clone();
        own.plan = then.nodes[self.between[side].index()].members.plan().unwrap_or(&then.plan).clone();
        own
    }

    fn is_shared(&self, then: &Snapshot, key: &Key) -> bool {
        crate::pictures::reading::share(then, self.between, key)
    }

    pub(super) fn last(&self) -> &Snapshot {
        self.moments.values().next_back().expect("it has begun")
    }

    /// The shared keys that one side stores.
    pub(super) fn keys<'s>(&self, then: &'s Snapshot, side: usize) -> BTreeSet<&'s Key> {
        let stored = then.nodes[self.between[side].index()].store.iter().map(|(key, _)| key);
        stored.filter(|key| self.is_shared(then, key)).collect()
    }

    /// Whether a number can be that of the keys which `counts` accepts and one of `sides` stores. It must be exact unless those keys
    /// changed during the exchange.
    pub(super) fn has_keys(&self, number: usize, sides: &[usize], counts: impl Fn(&Key) -> bool) -> bool {
        let held =
            |then| sides.iter().flat_map(|side| self.keys(then, *side)).filter(|key| counts(key)).collect();
        let all: Vec<BTreeSet<&Key>> = self.moments.values().map(held).collect();
        let ever: BTreeSet<_> = all.iter().flatten().collect();
        // The two sides are compared at different moments, so only a key that stays on one side has to be counted.
        let kept_by = |side: &usize| {
            let held = self.moments.values().map(|then| BTreeSet::from_iter(self.keys(then, *side)));
            held.reduce(|kept, then| &kept & &then).unwrap_or_default()
        };
        let always = sides.iter().flat_map(kept_by).filter(|key| counts(key)).collect::<BTreeSet<_>>().len();
        (always..=ever.len()).contains(&number)
    }

    /// The hash at `depth` that covers a key.
    pub(super) fn above(&self, key: &Key, depth: u32) -> Place {
        (
            depth,
            u32::from(self.last().plan.ring().leaf(key)) / self.shape.width().pow(self.shape.depth() - depth),
        )
    }

    /// Whether a hash was compared, and equal.
    pub(super) fn matches(&self, place: Place) -> bool {
        self.hashes.get(&place).is_some_and(|[one, other]| one == other)
    }

    /// How many hashes of a level differed, and how many were compared.
    pub(super) fn level(&self, depth: u32) -> [usize; 2] {
        let places = || self.hashes.keys().filter(|place| place.0 == depth);
        [places().filter(|place| !self.matches(**place)).count(), places().count()]
    }

    pub(super) fn notes(&self) -> impl Iterator<Item = &'a Note> {
        self.moments
            .keys()
            .skip(1)
            .filter_map(|at| self.reading.run.trace().event(*at))
            .flat_map(|event| &event.notes)
    }

    pub(super) fn differing_keys(&self) -> usize {
        let differing = |note: &Note| {
            if let Note::KeysCompared { different, .. } = note { *different as usize } else { 0 }
        };
        self.notes().map(differing).sum()
    }

    pub(super) fn has_repaired(&self) -> bool {
        self.notes().any(|note| matches!(note, Note::Synchronised { changed: true, .. }))
    }

    /// The keys that any of these nodes has sent.
    pub(super) fn sent_by(&self, senders: &[NodeId]) -> BTreeSet<&'a Key> {
        let sent = |note: &'a Note| match note {
            Note::KeysSent { to, keys, .. } if senders.iter().any(|sender| sender != to) => &keys[..],
            _ => &[],
        };
        self.notes().flat_map(sent).collect()
    }

    pub(super) fn in_flight(&self) -> impl Iterator<Item = &'a MessageRecord> {
        self.messages
            .iter()
            .copied()
            .filter(|it| it.fate.is_none_or(|fate| fate.position > self.reading.now.position))
    }

    pub(super) fn lost(&self) -> Option<(&'a MessageRecord, Loss)> {
        self.messages.iter().find_map(|it| {
            Some((*it, it.fate.filter(|fate| fate.position <= self.reading.now.position)?.lost?))
        })
    }

    /// Why the exchange has not come to its end, in the words of the picture. `None` if it has, or is merely in flight.
    pub(super) fn obstacle(&self) -> Option<String> {
        let now = &self.reading.now;
        let stopped = |message: &MessageRecord, state: &str| match message.envelope.to {
            own if own == self.between[0] => format!("{} stopped", self.reading.run.setup().name(own)),
            _ => state.to_owned(),
        };
        let waiting =
            self.in_flight().find(|it| now.nodes[it.envelope.to.index()].state == NodeState::Paused);
        Some(match (self.lost(), waiting) {
            (Some((message, Loss::Down)), _) => stopped(message, "down"),
            (Some((_, Loss::Cut)), _) => "cut off".to_owned(),
            (Some(_), _) => "a message was lost".to_owned(),
            (None, Some(message)) => stopped(message, "paused"),
            _ if self.in_flight().any(|it| it.way(now.position).is_none()) => "a message is held".to_owned(),
            _ if self.is_ignored() => "the ring was changing".to_owned(),
            _ => return None,
        })
    }

    pub(super) fn is_ignored(&self) -> bool {
        self.notes().any(|note| matches!(note, Note::Ignored { why: Ignored::NotAnOwner, .. }))
    }
}
