//! Statistics of the latest anti-entropy exchange, for programs that use this crate. The Merkle trees view may show another
//! exchange: the one that the story's captions describe.

use crate::draw::canvas::Canvas;
use crate::draw::mark::Mark;
use crate::facts::exchange::Exchange;
use crate::facts::replicas::Replicas;
use crate::story::Presentation;
use crate::views::merkle;
use crate::{Size, View};
use ringside_core::node::anti_entropy::{Comparison, ExchangeId};
use ringside_core::{Key, Message, NodeId, Note, Ring};
use std::collections::{BTreeMap, BTreeSet};

/// A limit on the differing buckets (leaves) that a caller draws; the rest are only counted. This crate's own
/// drawing does not use it.
pub const MOST_BUCKETS: usize = 6;

/// The progress of an exchange at the view's position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compared {
    /// The node that began the exchange, and its peer.
    pub between: [NodeId; 2],
    /// Whether the exchange has ended.
    pub ended: bool,
    /// How many hashes have been compared.
    pub hashes: u32,
    /// How many hashes were equal and how many differed, for each level from the root on.
    pub levels: Vec<(u32, u32)>,
    /// How many keys have been compared.
    pub keys_compared: u32,
    /// Keys whose versions were sent, either way.
    pub sent: BTreeSet<Key>,
    /// The deepest level exchanged so far, and the indices of the tree nodes that differ on it.
    pub differing: (u32, BTreeSet<u32>),
    /// The buckets (leaves) that differ, each with its keys that the exchange's messages have named.
    pub buckets: BTreeMap<u32, BTreeSet<Key>>,
    /// How many keys the two nodes share. Without Merkle trees, all of these would have to be compared.
    pub shared: usize,
}

impl Compared {
    /// The latest exchange that has begun. If the selected node has taken part in any, it is the latest of those.
    #[must_use]
    pub fn of(view: &View<'_>) -> Option<Self> {
        let happened = usize::try_from(view.position).unwrap_or(usize::MAX);
        let events = &view.trace().events[..happened.min(view.trace().events.len())];
        let begins = |note: &Note| {
            if let Note::ExchangeBegins { exchange, with } = note { Some((*exchange, *with)) } else { None }
        };
        let begun = || {
            let events = events.iter().enumerate().rev();
            events
                .flat_map(|(at, event)| event.notes.iter().rev().filter_map(begins).map(move |one| (at, one)))
        };
        let selected = view.selection.node;
        let of_node = |(_, (exchange, with)): &(usize, (ExchangeId, NodeId))| {
            selected.is_some_and(|node| exchange.by.node == node || *with == node)
        };
        let (at, (exchange, with)) = begun().find(of_node).or_else(|| begun().next())?;
        let mut compared = Self {
            between: [exchange.by.node, with],
            ended: false,
            hashes: 0,
            levels: Vec::new(),
            keys_compared: 0,
            sent: BTreeSet::new(),
            differing: (0, BTreeSet::from([0])),
            buckets: BTreeMap::new(),
            shared: shared(view, [exchange.by.node, with]),
        };
        // Start at the exchange's first event: earlier events say nothing about it, and a long run has many.
        for note in events[at..].iter().flat_map(|event| &event.notes) {
            compared.note(exchange, note);
        }
        let messages = &view.trace().messages;
        let before = messages.partition_point(|message| message.sent_at <= at as u64);
        let sent = messages.partition_point(|message| message.sent_at <= view.position);
        for message in &messages[before..sent] {
            if let Message::Merkle { exchange: of, comparison } = &message.envelope.message
                && *of == exchange
            {
                compared.message(view.snapshot.plan.ring(), comparison);
            }
        }
        Some(compared)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "no other note is about an exchange")]
    fn note(&mut self, exchange: ExchangeId, note: &Note) {
        match note {
            Note::HashesCompared { exchange: of, level, equal, different, .. } if *of == exchange => {
                let level = *level as usize;
                self.levels.resize(self.levels.len().max(level + 1), (0, 0));
                let counts = &mut self.levels[level];
                *counts = (counts.0 + equal, counts.1 + different);
                self.hashes += equal + different;
            }
            Note::KeysCompared { exchange: of, equal, different, .. } if *of == exchange => {
                self.keys_compared += equal + different;
            }
            Note::KeysSent { exchange: of, keys, .. } if *of == exchange => {
                self.sent.extend(keys.iter().cloned());
            }
            Note::ExchangeEnded { exchange: of, .. } if *of == exchange => self.ended = true,
            _ => {}
        }
    }

    fn message(&mut self, ring: &Ring, comparison: &Comparison) {
        if let Comparison::Children { level, nodes } = comparison {
            if *level > self.differing.0 {
                self.differing = (*level, BTreeSet::new());
            }
            if *level == self.differing.0 {
                self.differing.1.extend(nodes.iter().map(|(place, _)| *place));
            }
        }
        if let Comparison::Keys { buckets, keys } = comparison {
            for bucket in buckets {
                self.buckets.entry(u32::from(*bucket)).or_default();
            }
            self.name(ring, keys.iter().map(|(key, ..)| key));
        }
        if let Comparison::Versions { versions, wanted, .. } = comparison {
            self.name(ring, versions.iter().map(|(key, _)| key).chain(wanted));
        }
    }

    /// Records each of these keys in its bucket.
    fn name<'a>(&mut self, ring: &Ring, keys: impl Iterator<Item = &'a Key>) {
        for key in keys {
            self.buckets.entry(u32::from(ring.leaf(key))).or_default().insert(key.clone());
        }
    }

    /// Sentences that name the two nodes, and say how many hashes and keys the exchange has compared and copied.
    #[must_use]
    pub fn told(&self, view: &View<'_>) -> Vec<String> {
        let [one, other] = self.between.map(|node| view.name(node));
        let mut words = vec![format!("{one} compares what it holds with {other}.")];
        let count = |number: u64, what: &str| {
            format!("{} {what}{}", number.to_string().as_str(), if number == 1 { "" } else { "s" })
        };
        let hashes = self.hashes;
        words.push(match (self.ended, self.sent.len() as u64) {
            (true, 0) if self.hashes <= 1 => {
                "The roots are equal, so everything below is: one hash was enough.".to_owned()
            }
            (ended, sent) => format!(
                "{}{} and {}, and copied {}. Without the trees, {} would have had to be compared.",
                if ended { "It compared " } else { "So far it compared " },
                if hashes == 1 { "1 hash".to_owned() } else { format!("{} hashes", self.hashes) },
                count(self.keys_compared.into(), "key"),
                count(sent, "key"),
                count(self.shared as u64, "key")
            ),
        });
        words
    }
}

/// How many keys both nodes own. A key counts even if only one of them holds it.
fn shared(view: &View<'_>, between: [NodeId; 2]) -> usize {
    let nodes = between.iter().filter_map(|node| view.snapshot.nodes.get(node.index()));
    let keys: BTreeSet<&Key> = nodes.flat_map(|node| node.store.iter().map(|(key, _)| key)).collect();
    let both = |key: &&&Key| {
        let owners = view.snapshot.owners(key);
        between.iter().all(|node| owners.contains(node))
    };
    keys.iter().filter(both).count()
}

/// Draws the two trees, `width` pixels wide together.
#[must_use]
pub fn trees(view: &View<'_>, compared: &Compared, width: f64) -> (Vec<Mark>, Size) {
    let size = Size { width, height: 340.0 };
    let root =
        Exchange::last_root(view, usize::MAX, |envelope| [envelope.from, envelope.to] == compared.between);
    let draw = |root| {
        let exchange = Exchange::of(view.trace(), root, view.position);
        let replicas = Replicas::of(view.recording, &exchange);
        Canvas::layer_of(size, |canvas| {
            merkle::draw_trees(view, &exchange, &replicas, Presentation::default(), size, canvas);
        })
        .marks
    };
    (root.map(draw).unwrap_or_default(), size)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::{Ink, Shape};
    use crate::testing::{Run, any, key, put, setup, walk};
    use ringside_core::{Config, Kind};
    use ringside_sim::{Act, Setup};

    fn run(lost: u32) -> Run {
        let walk = walk();
        let config = Config { w: 1, r: 1, ..Config::bare() };
        let mut acts = vec![(1, put("w1", walk[0], "milk")), (500, Act::Repair(walk[0]))];
        if lost > 0 {
            acts.insert(0, (0, Act::Drop { matcher: any(Kind::Write), count: lost }));
        }
        Run::of(Setup { config, ..setup() }, acts)
    }

    #[test]
    fn equal_trees_need_only_the_root_hash() {
        let run = run(0);
        run.at(run.end(), |view| {
            let compared = Compared::of(view).unwrap();
            assert_eq!((compared.hashes, compared.ended, compared.sent.len()), (1, true, 0));
            assert!(compared.told(view)[1].contains("one hash was enough"));
            let (marks, _) = trees(view, &compared, 320.0);
            let equal = |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "match");
            assert!(marks.iter().any(equal));
        });
    }

    #[test]
    fn a_key_that_differs_is_found_by_one_path_and_copied() {
        let mut run = run(2);
        // The repair compares with every peer; select the stale one.
        run.selection.node = Some(walk()[1]);
        run.at(run.end(), |view| {
            let compared = Compared::of(view).unwrap();
            assert_eq!(compared.levels, [(0, 1), (15, 1), (15, 1), (15, 1), (15, 1)]);
            assert_eq!((compared.hashes, compared.keys_compared, compared.shared), (65, 1, 1));
            assert_eq!(compared.sent, BTreeSet::from([key()]));
            assert_eq!(compared.buckets.values().flatten().count(), 1);
            assert!(compared.told(view)[1].starts_with("It compared 65 hashes and 1 key, and copied 1 key."));
            let (marks, _) = trees(view, &compared, 320.0);
            let thick = |mark: &&Mark| mark.stroke.is_some_and(|stroke| stroke.width > 1.7);
            assert_eq!(marks.iter().filter(thick).count(), 8, "four steps down, on both sides");
        });
        let first = run
            .recording
            .trace()
            .events
            .iter()
            .position(|event| event.notes.iter().any(|note| matches!(note, Note::ExchangeBegins { .. })));
        run.at(first.unwrap() as u64, |view| assert_eq!(Compared::of(view), None));
        run.at(first.unwrap() as u64 + 1, |view| {
            let compared = Compared::of(view).unwrap();
            assert_eq!((compared.hashes, compared.ended), (0, false));
        });
    }

    #[test]
    fn on_the_way_down_as_many_branches_are_drawn_as_are_said_to_differ() {
        let file = ringside_sim::scenario::builtin("merkle-trees").expect("it is built in");
        let mut recording =
            ringside_sim::Recording::new(ringside_sim::Scenario::parse(file).expect("it is right"));
        recording.run_to_end();
        let run = Run { recording, selection: crate::Selection::default() };
        let mut seen = BTreeSet::new();
        for position in run.end() - 60..run.end() {
            run.at(position, |view| {
                let Some(compared) = Compared::of(view) else { return };
                let (level, nodes) = &compared.differing;
                let Some((_, different)) = compared.levels.get(*level as usize) else { return };
                assert_eq!(nodes.len() as u32, *different, "at {position}, level {level}");
                let (marks, _) = trees(view, &compared, 320.0);
                let boxes = marks
                    .iter()
                    .filter(|mark| matches!(mark.fill, Some(Ink::Node(_) | Ink::Answer(_))))
                    .count();
                assert!(boxes >= nodes.len() * 2, "at {position}");
                seen.insert((*level, nodes.len()));
            });
        }
        assert!(seen.contains(&(1, 3)), "three branches below the root: {seen:?}");
    }
}
