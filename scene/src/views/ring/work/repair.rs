//! An anti-entropy exchange on the ring: the ranges that its two nodes share, narrowed level by level.

use super::tree::Tree;
use super::{MOST_ROWS, PLAIN, SMALL};
use crate::View;
use crate::draw::mark::Ink;
use crate::facts::delivery::{carried, was_lost};
use crate::facts::descent::{Descent, complement, intersection, shared_spans};
use crate::facts::exchange::Exchange;
use crate::facts::replicas::Replicas;
use crate::facts::sharing::Sharing;
use crate::narration::text::{self, grouped};
use crate::narration::{label, shortfalls};
use crate::story::Scene;
use crate::story::detail::Detail;
use crate::views::common::course::Link;
use crate::views::common::panel::Heading;
use crate::views::common::panel::place::Place;
use crate::views::common::row::Row;
use crate::views::ring::belt::{Belt, Dot, FAINT, STRONG, Tint};
use ringside_core::{Key, NodeId};
use ringside_sim::MessageId;
use std::rc::Rc;

/// On a ring with more tokens, a range is thinner than a pixel.
const MOST_TOKENS: usize = 4_096;
/// The most peers that are named. More are only counted.
const MOST_PEERS: usize = 4;

pub(in crate::views::ring) struct Repair {
    exchange: Exchange,
    replicas: Rc<Replicas>,
    /// The exchanges that the same repair has begun with other peers.
    others: Vec<Exchange>,
    /// Whether the exchange has discarded or resurrected a write.
    does_harm: bool,
    has_positions: bool,
}

impl Repair {
    pub(super) fn of(scene: &Scene<'_>, exchange: Exchange) -> Self {
        Self {
            replicas: scene.replicas(&exchange),
            others: exchange.companions(scene.view.trace()),
            exchange,
            does_harm: scene.harm().is_some(),
            has_positions: !scene.presentation.hidden.has(Detail::Positions),
        }
    }

    /// The exchange's messages. Of the other exchanges, only a loss or a change of the scene's key is worth a bold line.
    pub(super) fn messages(&self, view: &View<'_>) -> Vec<MessageId> {
        let mut messages = self.exchange.messages.clone();
        for other in &self.others {
            let mended = view.key().filter(|key| other.repaired.iter().any(|(_, own)| own == *key));
            messages.extend(other.messages.iter().filter(|id| {
                let message = view.trace().message(**id);
                was_lost(message)
                    || mended.is_some_and(|key| carried(&message.envelope.message, key).is_some())
            }));
        }
        messages
    }

    pub(super) fn other_links(&self) -> Vec<Link> {
        self.others.iter().take(MOST_ROWS).map(|it| Link::new(it.between[0], it.between[1])).collect()
    }

    pub(super) fn belt(&self, view: &View<'_>) -> Belt {
        let Self { exchange, replicas, .. } = self;
        let descent = Descent::of(exchange, replicas);
        let ring = view.snapshot.plan.ring();
        let keys: Vec<&Key> = replicas.shared.iter().map(|(_, key)| key).collect();
        let dot = |key: &Key| if descent.skips(ring.leaf(key).into()) { Dot::Faded } else { Dot::Strong };
        let belt = Belt::of_filler(view).with_keys(view, &keys, dot);
        if ring.tokens().len() > MOST_TOKENS {
            return belt;
        }
        let sharing = Sharing::of(view.snapshot, exchange.between);
        let shared = shared_spans(sharing.ring, sharing.replicas, exchange.between);
        let tint = |spans, opacity, label| Tint { spans, ink: Ink::Text, opacity, word: view.word(label) };
        // The leaves of the default trees are not ranges of the ring, so their descent rules out only keys.
        let tints = if ring.options().merkle().is_none() || exchange.levels.is_empty() {
            vec![tint(shared.clone(), STRONG / 2.0, "shared")]
        } else {
            let open = descent.open_spans();
            // Writes and other exchanges may have changed the two nodes since their hashes were compared.
            let (in_skipped, in_open): (Vec<&Key>, Vec<&Key>) =
                exchange.differing_keys(view.snapshot).partition(|key| descent.skips(ring.leaf(key).into()));
            // A verb alone would seem to be about the node beside it.
            let differs = if in_open.is_empty() { "range differed" } else { "range differs" };
            let matches = if in_skipped.is_empty() { "range matches" } else { "range matched" };
            vec![
                tint(intersection(&shared, &open), STRONG, differs),
                tint(intersection(&shared, &complement(open.iter().cloned())), FAINT, matches),
            ]
        };
        Belt { concerned: shared, tints, ..belt }
    }

    pub(super) fn heading(&self, view: &View<'_>, usual: Heading) -> Heading {
        /// Longer names would not fit on the heading's line.
        const LONGEST_NAME: usize = 3;
        let [one, other] = self.exchange.between.map(|it| view.name(it));
        if self.does_harm || text::cells(one).max(text::cells(other)) > LONGEST_NAME {
            return usual;
        }
        Heading {
            wordings: vec![label::joined([view.word("Anti-entropy"), label::list(view, [one, other])], ": ")],
            is_alarm: false,
            cause: String::new(),
        }
    }

    pub(super) fn diagrams(&self, view: &View<'_>, width: f64, place: Place) -> Vec<Row> {
        let Self { exchange, replicas, has_positions, .. } = self;
        let descent = &Descent::of(exchange, replicas);
        let tree = Tree { view, exchange, replicas, descent, has_positions: *has_positions, width };
        let line = |words: &str| Row::paragraph(words, PLAIN.bold(), Ink::Text, width);
        let note = |words: &str| Row::paragraph(words, SMALL, Ink::Muted, width);
        let count = line(&self.count(view, descent));
        let faults: Vec<Row> = self.fault(view).iter().map(|fault| line(fault)).collect();
        let rule = (!exchange.have_equal_roots()).then(|| view.word("Each parent is a hash of its children"));
        let notes = self.keys(view).into_iter().chain(rule).chain(self.other_peers(view));
        let notes: Vec<Row> = notes.map(|words| note(&words)).collect();
        let with = |levels: Row, notes: &[Row], gap| {
            Row::stacked([&[levels, count.clone()], &faults[..], notes].concat(), gap)
        };
        let mut forms = Vec::new();
        if place == Place::Beside {
            forms.extend([&notes[..], &[]].map(|notes| with(tree.branching(), notes, 5.0)));
        }
        forms.extend([with(tree.in_lines(), &[], 2.0), with(Row::default(), &[], 2.0)]);
        forms
    }

    /// The keys that have been skipped and sent.
    fn count(&self, view: &View<'_>, descent: &Descent) -> String {
        let shared = view.count(self.replicas.shared.len(), label::KEYS);
        let some = view.say("{n} of {all}", &[&grouped(descent.skipped_keys()), &shared]);
        let skipped = view.say("{keys} skipped", &[&some]);
        match self.exchange.sent.len() {
            0 if descent.skipped_keys() == 0 => view.say("They share {keys}", &[&shared]),
            0 => skipped,
            sent => label::joined([skipped, view.say_number("{n} sent", sent)], ", "),
        }
    }

    /// The keys that have been compared one by one, with the one that differed if it is the scene's key.
    fn keys(&self, view: &View<'_>) -> Option<String> {
        let Self { exchange, replicas, .. } = self;
        let leaves: Vec<u32> = replicas.opened_at(replicas.shape.depth()).collect();
        let compared = replicas.shared.iter().filter(|(leaf, _)| leaves.binary_search(leaf).is_ok()).count();
        let named = view.key().filter(|key| exchange.differing == 1 && exchange.sent.contains_key(*key));
        let differing = named.map_or_else(|| grouped(exchange.differing), |key| text::brief(key.as_str()));
        (compared > 0).then(|| {
            view.say("{keys} compared: {which} differed", &[&view.count(compared, label::KEYS), &differing])
        })
    }

    /// What would make the tree alone mislead.
    fn fault(&self, view: &View<'_>) -> Option<String> {
        let missed = self.exchange.incomplete_repair(view);
        let missed =
            missed.map(|repair| shortfalls::of_repair(view, &repair, &text::few(view, &repair.peers())));
        missed.or_else(|| self.exchange.lost.then(|| view.word("The exchange broke off")))
    }

    /// The repair's other exchanges that are in flight, or else those that have come to their end.
    fn other_peers(&self, view: &View<'_>) -> Option<String> {
        let missed = self.exchange.incomplete_repair(view).map(|repair| repair.peers()).unwrap_or_default();
        let others = self.others.iter().filter(|it| !missed.contains(&it.between[1]));
        let (ended, in_flight): (Vec<Exchange>, Vec<Exchange>) = others
            .map(|it| Exchange::of(view.trace(), it.root, view.position))
            .partition(|it| it.in_flight.is_empty());
        let (words, named) = if in_flight.is_empty() {
            ("{node} also compared with {nodes}", ended)
        } else {
            ("{node} also compares with {nodes}", in_flight)
        };
        let peers: Vec<NodeId> = named.iter().map(|it| it.between[1]).collect();
        let node = view.name(self.exchange.between[0]);
        let names = if peers.len() > MOST_PEERS {
            view.count(peers.len(), label::NODES)
        } else {
            label::nodes(view, &peers)
        };
        (!peers.is_empty()).then(|| view.say(words, &[node, &names]))
    }

    pub(super) fn describe(&self, view: &View<'_>) -> Vec<String> {
        let levels = self.exchange.levels.iter().enumerate().skip(1).map(|(depth, level)| {
            format!("Level {depth}: {} of {} hashes {}", level.different, level.compared, level.verb())
        });
        let count = self.count(view, &Descent::of(&self.exchange, &self.replicas));
        let lines = levels.chain([count]).chain(self.keys(view)).chain(self.fault(view));
        lines.map(|line| line + ".").collect()
    }
}
