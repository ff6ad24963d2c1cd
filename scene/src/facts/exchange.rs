//! One anti-entropy exchange: the messages of its two nodes, and what they found.

use super::sharing::Sharing;
use crate::View;
use ringside_core::node::anti_entropy::{Comparison, ExchangeId};
use ringside_core::node::store::Store;
use ringside_core::{Envelope, Key, Message, NodeId, Note, Ring, merkle};
use ringside_sim::warnings::IncompleteRepair;
use ringside_sim::{Event, MessageId, Snapshot, Trace};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// An exchange up to a position, found by following its messages.
#[derive(Debug)]
pub(crate) struct Exchange {
    /// The first message, which carries the root hash.
    pub(crate) root: MessageId,
    /// The node that began the exchange, and its peer. A *side* is an index into this array.
    pub(crate) between: [NodeId; 2],
    pub(crate) messages: Vec<MessageId>,
    pub(crate) in_flight: Vec<MessageId>,
    pub(crate) lost: bool,
    /// The position at which a message of the exchange last arrived; until then, the position at which the first was sent.
    pub(crate) latest: u64,
    /// The levels compared so far, from the root down.
    pub(crate) levels: Vec<Level>,
    /// How many keys have been found to differ.
    pub(crate) differing: usize,
    /// The keys that were sent, and whether each side has sent them.
    pub(crate) sent: BTreeMap<Key, [bool; 2]>,
    /// The keys that the exchange changed, each with the side whose copy changed.
    pub(crate) repaired: Vec<(usize, Key)>,
    /// Whether some comparison found no difference at all.
    found_equal: bool,
}

/// The comparison of one level of the trees.
#[derive(Clone, Debug, Default)]
pub(crate) struct Level {
    pub(crate) compared: usize,
    pub(crate) different: usize,
    /// The indices of the hashes that differ, counted from the left of the whole level.
    pub(crate) places: BTreeSet<u32>,
}

/// The first and the last ring position that these Merkle leaves cover, numbered as in the scenario file. `None` unless the file sets
/// both the ring's size and the tree's shape, or if the leaves cover no position.
pub(crate) fn range_of(ring: &Ring, covered: Range<u32>) -> Option<[String; 2]> {
    let options = ring.options();
    let leaves = u64::from(options.merkle()?.leaves());
    let size = options.size()?;
    let [first, next] = [covered.start, covered.end].map(|leaf| (u64::from(leaf) * size).div_ceil(leaves));
    (first < next).then(|| [first, next - 1].map(|position| options.number(position)))
}

/// The exchange that a message belongs to.
pub(crate) fn exchange_of(trace: &Trace, id: MessageId) -> Option<ExchangeId> {
    if let Message::Merkle { exchange, .. } = trace.message(id).envelope.message {
        Some(exchange)
    } else {
        None
    }
}

fn is_root(trace: &Trace, id: MessageId) -> bool {
    let message = trace.message(id);
    message.copy_of.is_none()
        && matches!(message.envelope.message, Message::Merkle { comparison: Comparison::Root(_), .. })
}

/// The messages with which an event answers a message of an exchange, without their duplicates.
fn responses<'a>(trace: &'a Trace, event: &'a Event, to: MessageId) -> impl Iterator<Item = MessageId> + 'a {
    let originals = event.sent.iter().copied().filter(|id| trace.message(*id).copy_of.is_none());
    originals.filter(move |id| exchange_of(trace, *id) == exchange_of(trace, to))
}

/// The duplicates that the network has made of a message of this event.
fn duplicates<'a>(trace: &'a Trace, event: &'a Event, of: MessageId) -> impl Iterator<Item = MessageId> + 'a {
    event.sent.iter().copied().filter(move |id| trace.message(*id).copy_of == Some(of))
}

/// The message that an exchange is followed along: the original, unless only a duplicate has got through so far. Following both
/// would make every hash below them count twice.
fn carrier(trace: &Trace, event: &Event, original: MessageId, position: u64) -> MessageId {
    let duplicate = duplicates(trace, event, original).find(|id| !breaks_off(trace, *id, position));
    duplicate.filter(|_| breaks_off(trace, original, position)).unwrap_or(original)
}

/// Whether a message has been lost by `position`, or one of its responses with all its duplicates.
fn breaks_off(trace: &Trace, id: MessageId, position: u64) -> bool {
    let Some(fate) = trace.message(id).fate.filter(|fate| fate.position <= position) else { return false };
    let Some(event) = trace.event(fate.position).filter(|_| fate.lost.is_none()) else { return true };
    responses(trace, event, id).any(|response| {
        duplicates(trace, event, response).chain([response]).all(|id| breaks_off(trace, id, position))
    })
}

impl Exchange {
    pub(crate) fn of(trace: &Trace, root: MessageId, position: u64) -> Self {
        let first = trace.message(root);
        let mut exchange = Self {
            root,
            between: [first.envelope.from, first.envelope.to],
            messages: vec![
                trace.event(first.sent_at).map_or(root, |event| carrier(trace, event, root, position)),
            ],
            in_flight: Vec::new(),
            lost: false,
            latest: first.sent_at,
            levels: Vec::new(),
            sent: BTreeMap::new(),
            repaired: Vec::new(),
            differing: 0,
            found_equal: false,
        };
        let mut next = 0;
        while let Some(&id) = exchange.messages.get(next) {
            next += 1;
            let message = trace.message(id);
            let side = usize::from(message.envelope.from != first.envelope.from);
            exchange.record_message(side, &message.envelope.message);
            match message.fate.filter(|fate| fate.position <= position) {
                None => exchange.in_flight.push(id),
                Some(fate) if fate.lost.is_some() => exchange.lost = true,
                Some(fate) => {
                    let Some(event) = trace.event(fate.position) else { continue };
                    event.notes.iter().for_each(|note| exchange.record_note(1 - side, note));
                    exchange.latest = exchange.latest.max(fate.position);
                    let responses = responses(trace, event, id);
                    exchange.messages.extend(responses.map(|id| carrier(trace, event, id, position)));
                }
            }
        }
        exchange
    }

    /// The exchanges that an event begins, each with all its messages that have been simulated.
    pub(crate) fn begun_by(trace: &Trace, event: &Event) -> impl Iterator<Item = Self> {
        event.sent.iter().filter(|id| is_root(trace, **id)).map(|root| Self::of(trace, *root, u64::MAX))
    }

    /// The first message of the exchange that a message belongs to.
    pub(crate) fn root_of(trace: &Trace, id: MessageId) -> Option<MessageId> {
        let exchange = exchange_of(trace, id)?;
        (0..=id.0)
            .rev()
            .map(MessageId)
            .find(|root| is_root(trace, *root) && exchange_of(trace, *root) == Some(exchange))
    }

    /// The latest message that opens an exchange and that `wanted` accepts. Only the last `recent` messages are searched.
    pub(crate) fn last_root(
        view: &View<'_>,
        recent: usize,
        wanted: impl Fn(&Envelope) -> bool,
    ) -> Option<MessageId> {
        let trace = view.trace();
        let sent = trace.messages().partition_point(|message| message.sent_at <= view.position) as u32;
        (0..sent)
            .rev()
            .take(recent)
            .map(MessageId)
            .find(|id| is_root(trace, *id) && wanted(&trace.message(*id).envelope))
    }

    /// The position at which the exchange's last message arrives or is lost; `None` while a message is in flight.
    pub(crate) fn end(&self, trace: &Trace) -> Option<u64> {
        self.messages.iter().try_fold(0, |last, id| Some(trace.message(*id).fate?.position.max(last)))
    }

    /// The number of pairs of hashes that have been compared.
    pub(crate) fn hashes(&self) -> usize {
        self.levels.iter().map(|level| level.compared).sum()
    }

    pub(crate) fn have_equal_roots(&self) -> bool {
        self.levels.first().is_some_and(|root| root.different == 0)
    }

    /// The other exchanges of the same repair, each with all its messages that have been simulated.
    pub(crate) fn companions(&self, trace: &Trace) -> Vec<Self> {
        let begun = trace.event(trace.message(self.root).sent_at).into_iter();
        begun.flat_map(|event| Self::begun_by(trace, event)).filter(|other| other.root != self.root).collect()
    }

    /// Whether a client has written since the exchange ended, so that its trees may no longer be those of the nodes.
    pub(crate) fn is_past(&self, view: &View<'_>) -> bool {
        let since = view.begun().iter().rev().take_while(|op| op.start_at > self.latest);
        self.in_flight.is_empty() && since.take(super::SEARCHED).any(|op| op.kind.is_write())
    }

    pub(crate) fn has_begun(&self, view: &View<'_>) -> bool {
        view.trace().message(self.root).sent_at <= view.position
    }

    /// The side that has sent keys, if exactly one has.
    pub(crate) fn sender(&self) -> Option<usize> {
        let mut senders = (0..2).filter(|side| self.sent.values().any(|by| by[*side]));
        senders.next().filter(|_| senders.next().is_none())
    }

    /// Whether the roots differed, but the difference was gone before a key was sent. The nodes' data has changed meanwhile.
    pub(crate) fn has_lost_its_difference(&self) -> bool {
        self.found_equal && self.differs(0, 0) && self.sent.is_empty()
    }

    /// Whether what made the roots differ has been repaired at least in part, or is gone.
    pub(crate) fn has_outdated_roots(&self) -> bool {
        !self.repaired.is_empty() || self.has_lost_its_difference()
    }

    /// The keys that both nodes own, and of which they store different versions in a snapshot. A key may occur twice.
    pub(crate) fn differing_keys<'s>(&self, snapshot: &'s Snapshot) -> impl Iterator<Item = &'s Key> {
        let [one, other] = self.between.map(|node| &snapshot.nodes[node.index()].store);
        let hash = |store: &Store, key: &Key| store.get(key).map(|held| merkle::entry(key, held));
        let keys = one.iter().chain(other.iter()).map(|(key, _)| key);
        let sharing = Sharing::of(snapshot, self.between);
        keys.filter(move |key| {
            one.get(key) != other.get(key) && sharing.has(key) && hash(one, key) != hash(other, key)
        })
    }

    /// The repair that this exchange is a part of, if that has missed a peer.
    pub(crate) fn incomplete_repair(&self, view: &View<'_>) -> Option<IncompleteRepair> {
        IncompleteRepair::of(view.recording, view.trace().message(self.root).sent_at, view.snapshot)
    }

    /// The keys that the exchange has changed on one side.
    pub(crate) fn repaired_on(&self, side: usize) -> impl Iterator<Item = &Key> {
        self.repaired.iter().filter(move |(on, _)| *on == side).map(|(_, key)| key)
    }

    /// Whether the hash at `index` of level `depth` has been found to differ.
    pub(crate) fn differs(&self, depth: u32, index: u32) -> bool {
        self.levels.get(depth as usize).is_some_and(|level| level.places.contains(&index))
    }

    fn level(&mut self, depth: u32) -> &mut Level {
        self.levels.resize(self.levels.len().max(depth as usize + 1), Level::default());
        &mut self.levels[depth as usize]
    }

    fn record_message(&mut self, side: usize, message: &Message) {
        let Message::Merkle { comparison, .. } = message else { return };
        match comparison {
            Comparison::Root(_) => {}
            Comparison::Children { level, nodes } => {
                self.level(*level).places.extend(nodes.iter().map(|(place, _)| *place));
            }
            Comparison::Keys { buckets, .. } => {
                // Keys are sent once the leaves have been compared, which is the lowest level.
                let leaves = self.levels.len().saturating_sub(1) as u32;
                self.level(leaves).places.extend(buckets.iter().copied().map(u32::from));
            }
            Comparison::Versions { versions, .. } => {
                for (key, _) in versions {
                    self.sent.entry(key.clone()).or_default()[side] = true;
                }
            }
        }
    }

    fn record_note(&mut self, side: usize, note: &Note) {
        if let Note::HashesCompared { level, equal, different, .. } = note {
            let level = self.level(*level);
            level.compared += (equal + different) as usize;
            level.different += *different as usize;
        } else if let Note::Synchronised { key, changed: true, .. } = note {
            self.repaired.push((side, key.clone()));
        } else if let Note::KeysCompared { different, .. } = note {
            self.differing += *different as usize;
        } else if let Note::ExchangeEnded { alike: true, .. } = note {
            self.found_equal = true;
        }
    }
}

impl Level {
    pub(crate) const fn verb(&self) -> &'static str {
        if self.different == 1 { "differs" } else { "differ" }
    }
}
