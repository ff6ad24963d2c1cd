//! The texts of the Merkle view, and what makes each true.

use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Counters, Key};
use ringside_scene::Point;
use ringside_sim::Snapshot;

use super::exchange::{Exchange, step};
use super::hashes::{is_hash, shows};
use super::{Rule, Shown, count, number};
use crate::pictures::reading::{self, value};

pub(super) const RULES: [&[Rule]; 5] = [PROGRESS, KEYS, COST, HASHES, LABELS];

pub(super) const PLAIN: &[&str] = &["Roots"];

const BOTH: &[usize] = &[0, 1];

const PROGRESS: &[Rule] = &[
    ("Anti-entropy: {} sends {} its root hash", |s, said| {
        Some(are_its_nodes(s, said)? && s.exchange?.moments.len() == 1)
    }),
    ("The root hashes of {} and {} match{}", |s, said| {
        Some(
            are_its_nodes(s, &said[..2])?
                && s.exchange?.matches((0, 0))
                && (said[2] == "ed") == (is_past(s)? || differ_now(s)?),
        )
    }),
    ("The roots of {} and {} differ", |s, said| {
        Some(are_its_nodes(s, said)? && s.exchange?.level(0) == [1, 1])
    }),
    ("One hash shows that all their shared keys were equal", |s, _| {
        let exchange = s.exchange?;
        let held = |side: usize| {
            let then = exchange.moments.values().nth(side)?;
            Some(
                exchange
                    .keys(&exchange.as_known_to(then, side), side)
                    .into_iter()
                    .map(|key| (key.clone(), stored(s, then, side, key)))
                    .collect::<Vec<_>>(),
            )
        };
        Some(held(0)? == held(1)?)
    }),
    ("With per-key counters, two different writes can have the same hash", |s, _| {
        Some(s.reading().now.config.counters == Counters::PerKey)
    }),
    ("Nodes {} and {} share no key", |s, said| {
        Some(are_its_nodes(s, said)? && s.exchange?.hashes[&(0, 0)] == [0, 0])
    }),
    ("There is nothing to repair between them", |s, _| Some(s.exchange?.matches((0, 0)))),
    ("Only those are opened", |s, _| opens_what_differs(s, |it| matches!(it, Comparison::Children { .. }))),
    ("Their keys are compared", |s, _| opens_what_differs(s, |it| matches!(it, Comparison::Keys { .. }))),
    ("Subtrees with equal hashes were never opened", |s, _| {
        let exchange = s.exchange?;
        Some(
            exchange.hashes.values().any(|[one, other]| one == other && *one != 0)
                && opens_what_differs(s, |_| true)?,
        )
    }),
    ("The exchange between {} and {} broke off", |s, said| {
        Some(are_its_nodes(s, said)? && s.exchange?.lost().is_some())
    }),
    ("A message was lost", |s, _| Some(s.exchange?.lost().is_some())),
    ("{} ignores the exchange", |s, said| {
        Some(s.node(said[0])? == s.exchange?.between[1] && s.exchange?.is_ignored())
    }),
    ("It shares no range with the sender", |s, _| Some(s.exchange?.is_ignored())),
    ("{} and {} found no key to send", |s, said| {
        Some(are_its_nodes(s, said)? && sent(s)? == 0 && is_over(s)?)
    }),
    ("Their data changed during the exchange", |s, _| {
        let exchange = s.exchange?;
        let roots = |then| [0, 1].map(|side| exchange.hash(then, side, (0, 0)));
        Some(exchange.moments.values().any(|then| roots(then) != roots(exchange.last())))
    }),
    ("The repair {}", |s, said| {
        let stuck = s.exchange?.of_same_repair().into_iter().filter(|part| part.obstacle().is_some());
        let (over, waiting): (Vec<_>, Vec<_>) =
            stuck.partition(|part| part.lost().is_some() || part.is_ignored());
        let verb = match (over.len(), waiting.len()) {
            (1.., _) if s.reading().run.setup().config.rules == ringside_core::RuleSet::Cassandra => {
                "failed for "
            }
            (_, 0) => "missed ",
            (0, _) => "waits for ",
            _ => "is incomplete for ",
        };
        said[0].strip_prefix(verb).map_or(Some(false), |peers| missed(s, &[peers]))
    }),
    ("The roots matched, but the data differs now", |s, _| Some(is_verdict(s, "matched")? && differ_now(s)?)),
    ("Their data still differs", |s, _| Some(is_over(s)? && s.exchange?.has_repaired() && differ_now(s)?)),
    ("{} past exchange, before the latest write", |s, _| is_past(s)),
];

const KEYS: &[Rule] = &[
    ("{} sent {} {} that differed", |s, said| Some(is_over(s)? && sends_one_way(s, said)?)),
    ("{} sends {} {} that differed", |s, said| Some(!is_over(s)? && sends_one_way(s, said)?)),
    ("{} and {} exchange {} that differed", |s, said| {
        let exchange = s.exchange?;
        let both_send = exchange.between.iter().all(|node| !exchange.sent_by(&[*node]).is_empty());
        Some(are_its_nodes(s, said)? && both_send && counts_sent(s, said[2])?)
    }),
    ("{} sent {}", |s, said| {
        let exchange = s.exchange?;
        let senders = exchange
            .between
            .into_iter()
            .filter(|node| exchange.sent_by(&[*node]).contains(&Key::new(said[1])));
        s.subject.are(said[0], &senders.collect::<Vec<_>>())
    }),
    ("Leaf {} has {}", |s, said| {
        let exchange = s.exchange?;
        let leaf = (exchange.shape.depth(), number(said[0])? as u32 - 1);
        let is_there = |key: &Key| exchange.above(key, leaf.0) == leaf;
        let named: Vec<Key> = said[1].replace(" and ", ", ").split(", ").map(Key::new).collect();
        Some(match count(said[1], "key") {
            Some(keys) => exchange.has_keys(keys, BOTH, is_there),
            None => named.iter().all(is_there) && exchange.has_keys(named.len(), BOTH, is_there),
        })
    }),
];

const COST: &[Rule] = &[
    ("{} compared so far", |s, said| {
        Some(count(said[0], "hash")? == s.exchange?.hashes.len() && !is_over(s)?)
    }),
    ("{} compared and {} sent{}", |s, said| {
        let is_spent =
            count(said[0], "hash")? == s.exchange?.hashes.len() && count(said[1], "key")? == sent(s)?;
        Some(is_spent && is_over(s)? && (said[2].is_empty() || is_saving(s, &said[2][2..])?))
    }),
    ("instead of {}", |s, said| {
        let shared = count(said[0], "key")?;
        Some(s.exchange?.has_keys(shared, BOTH, |_| true) && s.exchange?.hashes.len() + sent(s)? < shared)
    }),
    // The number of keys is to blame only if not even a single difference would be found more cheaply, and most keys are equal.
    ("no saving with only {}", |s, said| {
        let exchange = s.exchange?;
        let shared = count(said[0], "key")?;
        let are_few = shared <= (exchange.shape.width() * exchange.shape.depth()) as usize;
        Some(saves_nothing(exchange, shared) && are_few && exchange.differing_keys() <= (shared / 2).max(1))
    }),
    ("no saving, as {} of {} differed", |s, said| {
        let differing = s.exchange?.differing_keys();
        Some(
            saves_nothing(s.exchange?, count(said[1], "key")?)
                && number(said[0])? == differing
                && differing > 1,
        )
    }),
];

const HASHES: &[Rule] =
    &[
        ("The tree of {} covers {} and has the root hash {}", |s, said| {
            let exchange = s.exchange?;
            let side = exchange.between.iter().position(|node| Some(*node) == s.node(said[0]))?;
            let then = exchange.moments.values().nth(side.min(exchange.hashes.len()))?;
            Some(
                count(said[1], "shared key")? == exchange.keys(then, side).len()
                    && shows(said[2], exchange.hash(then, side, (0, 0))),
            )
        }),
        ("Each parent is a hash of its {} children{}", |s, said| {
            Some(number(said[0])? == s.exchange?.shape.width() as usize)
        }),
        ("Level {}: {} of {} hashes differ{}", |s, said| {
            let depth = number(said[0])? as u32;
            let skipped = said[3].split_once(", ").and_then(|(_, keys)| keys.strip_suffix(" skipped"));
            Some(
                s.exchange?.level(depth) == [number(said[1])?, number(said[2])?]
                    && skipped.is_none_or(|keys| skips(s, depth, keys) == Some(true)),
            )
        }),
        ("After the repair, the root hashes match", |s, _| is_verdict(s, "match now")),
        ("Roots {}", |s, said| is_verdict(s, said[0])),
        ("not opened", |s, _| Some(s.exchange?.level(0)[0] == 0)),
        ("now {}", is_new_root),
        ("→ {}", is_new_root),
        ("was {}", |s, said| {
            let mut differing = s.exchange?.hashes.values().filter(|[one, other]| one != other).flatten();
            is_hash(said[0]).then(|| differing.any(|hash| shows(said[0], *hash)))
        }),
        ("match: {} skipped", |s, said| {
            let exchange = s.exchange?;
            let keys = count(said[0], "key")?;
            let beside = hash_beside(s)?;
            let mut equal = exchange
                .hashes
                .iter()
                .filter(|(place, both)| exchange.matches(**place) && shows(beside, both[0]));
            Some(equal.any(|(place, _)| {
                exchange.has_keys(keys, BOTH, |key| exchange.above(key, place.0) == *place)
            }))
        }),
        ("match", |s, _| {
            let beside = hash_beside(s)?;
            Some(s.exchange?.hashes.values().any(|[one, other]| one == other && shows(beside, *one)))
        }),
        ("{} skipped", |s, said| skips(s, level_at(s)?, said[0])),
        ("{} of {}", |s, said| {
            Some(s.exchange?.level(level_at(s)?) == [number(said[0])?, number(said[1].split(' ').next()?)?])
        }),
        // On a narrow picture, the verb has a line of its own.
        ("differ{}", |s, said| {
            if level_at(s)? == 0 {
                is_verdict(s, &format!("differ{}", said[0]))
            } else {
                Some((s.exchange?.level(level_at(s)?)[0] == 1) == (said[0] == "s"))
            }
        }),
        ("match{}", |s, said| is_verdict(s, &format!("match{}", said[0]))),
    ];

const LABELS: &[Rule] = &[
    ("{} → {}", |s, said| {
        Some(
            s.exchange?.in_flight().any(|it| Some(it.envelope.to) == s.node(said[1]))
                && is_in_flight(s, said[0])?,
        )
    }),
    ("{}", |s, said| is_in_flight(s, said[0]).filter(|is_it| *is_it)),
    ("{} shared key{}", |s, said| {
        let exchange = s.exchange?;
        Some(exchange.has_keys(number(said[0])?, &[side_at(s)?], |_| true))
    }),
    // The keys of a node or of a leaf, or those that were sent.
    ("{} key{}", |s, said| {
        let keys = number(said[0])?;
        Some(
            keys == sent(s)?
                || s.exchange?.has_keys(keys, &[side_at(s)?], |_| true)
                || fills_a_leaf(s, keys)?,
        )
    }),
    // The keys of a leaf, or the children of the root, that are not named.
    ("+{}", |s, said| {
        let more = number(said[0])?;
        Some(
            more + 3 == s.exchange?.shape.width() as usize
                || (more + 1..more + 16).any(|keys| fills_a_leaf(s, keys) == Some(true)),
        )
    }),
    ("{}–{}", |s, said| {
        let leaf = |position: usize| Some(position * s.exchange?.shape.leaves() as usize / 100);
        let last = number(said[1])?;
        Some(leaf(number(said[0])?) == leaf(last) && leaf(last) != leaf(last + 1))
    }),
    // `hashes.rs` checks that each hash is in its place.
    ("{}", |s, said| {
        let exchange = s.exchange.filter(|_| is_hash(said[0]))?;
        let upper = (0..exchange.shape.width()).map(|index| (1, index)).chain([(0, 0)]);
        let leaves = exchange.hashes.values().flatten().copied();
        let mut known = upper
            .flat_map(|place| {
                exchange
                    .moments
                    .values()
                    .take(2)
                    .flat_map(move |then| [0, 1].map(|side| exchange.hash(then, side, place)))
            })
            .chain(leaves);
        Some(exchange.shape.leaves() <= 16 || said[0].len() < 4 || known.any(|hash| shows(said[0], hash)))
    }),
    ("{}", |s, said| fills_a_leaf(s, number(said[0])?)),
    ("had none", |s, _| has_held(s, "missing", false)),
    ("was {}", |s, said| has_held(s, said[0], false)),
    ("{}", |s, said| has_held(s, said[0].split(" +").next()?, s.exchange?.has_repaired())),
];

/// A fault if the exchange's repair has missed a peer, and the caption or the picture is silent about that.
pub(super) fn untold(exchange: &Exchange<'_>, caption: &str, texts: &[(&str, Point)]) -> Option<String> {
    let is_told =
        caption.contains("The repair ") && texts.iter().any(|(text, _)| text.starts_with("The repair "));
    (!is_told && exchange.of_same_repair().iter().any(|part| part.obstacle().is_some()))
        .then(|| "a missed peer is not named".to_owned())
}

/// `C (down) and D (cut off)`, or only the peers.
fn missed(s: &Shown<'_>, said: &[&str]) -> Option<bool> {
    let all: Vec<_> = s
        .exchange?
        .of_same_repair()
        .iter()
        .filter_map(|part| Some((part.between[1], part.obstacle()?)))
        .collect();
    let with = |cause: &str| {
        all.iter().filter(|(_, own)| own.starts_with(cause)).map(|(peer, _)| *peer).collect::<Vec<_>>()
    };
    let mut named = 0;
    for group in said[0].split_terminator(')') {
        let group = group.trim_start_matches(", ").trim_start_matches(" and ");
        let (peers, cause) = group.split_once(" (").unwrap_or((group, ""));
        if !s.subject.are(peers, &with(cause))? {
            return Some(false);
        }
        named += with(cause).len();
    }
    Some(named == all.len())
}

fn are_its_nodes(s: &Shown<'_>, said: &[&str]) -> Option<bool> {
    Some([s.node(said[0])?, s.node(said[1])?] == s.exchange?.between)
}

fn is_over(s: &Shown<'_>) -> Option<bool> {
    Some(s.exchange?.in_flight().next().is_none() && s.exchange?.lost().is_none())
}

/// Whether the two nodes differ in a shared key at the moment shown.
fn differ_now(s: &Shown<'_>) -> Option<bool> {
    Some(super::work::differs_now(s, true)? || super::work::differs_now(s, false)?)
}

fn is_past(s: &Shown<'_>) -> Option<bool> {
    let since = s.exchange?.last().position + 1..=s.reading().now.position;
    let has_write =
        s.reading().run.trace().ops().iter().any(|op| op.kind.is_write() && since.contains(&op.start_at));
    Some(has_write && s.exchange?.in_flight().next().is_none())
}

fn sent(s: &Shown<'_>) -> Option<usize> {
    Some(s.exchange?.sent_by(&s.exchange?.between).len())
}

/// Whether a message of some kind has been sent, and no message has opened a hash that matched.
fn opens_what_differs(s: &Shown<'_>, is_of_kind: fn(&Comparison) -> bool) -> Option<bool> {
    let exchange = s.exchange?;
    let steps = || exchange.messages.iter().filter_map(|message| Some(step(message)?.1));
    let opens_a_match = |step: &Comparison| match step {
        Comparison::Children { level, nodes } => {
            nodes.iter().any(|(index, _)| exchange.matches((*level, *index)))
        }
        Comparison::Keys { buckets, .. } => {
            buckets.iter().any(|leaf| exchange.matches((exchange.shape.depth(), (*leaf).into())))
        }
        _ => false,
    };
    Some(steps().any(is_of_kind) && !steps().any(opens_a_match))
}

/// `said` has the sender, the receiver and the keys.
fn sends_one_way(s: &Shown<'_>, said: &[&str]) -> Option<bool> {
    let exchange = s.exchange?;
    let side = exchange.between.iter().position(|node| Some(*node) == s.node(said[0]))?;
    let receiver = s.node(said[1])?;
    let has_more = exchange.moments.values().any(|then| Some(exchange.keys(then, side).len()) > sent(s));
    Some(
        exchange.between[1 - side] == receiver
            && exchange.sent_by(&[receiver]).is_empty()
            && (has_more || !said[2].starts_with("only"))
            && counts_sent(s, said[2].trim_start_matches("only "))?,
    )
}

/// `the 3 keys`, or `1 of the 3 keys`.
fn counts_sent(s: &Shown<'_>, keys: &str) -> Option<bool> {
    let (part, all) = keys.split_once("the ")?;
    let all = count(all, "key")?;
    Some(
        all == s.exchange?.differing_keys()
            && part.strip_suffix(" of ").map_or(Some(all), number)? == sent(s)?,
    )
}

fn is_saving(s: &Shown<'_>, clause: &str) -> Option<bool> {
    COST.iter().find_map(|(pattern, rule)| rule(s, &crate::pictures::statement::parts(pattern, clause)?))
}

fn saves_nothing(exchange: &Exchange<'_>, shared: usize) -> bool {
    exchange.has_keys(shared, BOTH, |_| true) && exchange.hashes.len() > shared
}

fn skips(s: &Shown<'_>, depth: u32, keys: &str) -> Option<bool> {
    let exchange = s.exchange?;
    Some(exchange.has_keys(count(keys, "key")?, BOTH, |key| exchange.matches(exchange.above(key, depth))))
}

fn is_verdict(s: &Shown<'_>, verdict: &str) -> Option<bool> {
    let exchange = s.exchange?;
    let [one, other] = [0, 1].map(|side| exchange.hash(exchange.last(), side, (0, 0)));
    let has_converged = exchange.has_repaired() && one == other;
    match verdict {
        "match" => Some(exchange.matches((0, 0)) && !differ_now(s)?),
        "differ" => Some(exchange.level(0) == [1, 1] && !exchange.has_repaired()),
        "differed" => Some(exchange.level(0) == [1, 1]),
        "matched" => Some((exchange.matches((0, 0)) || has_converged) && (is_past(s)? || differ_now(s)?)),
        "match now" => Some(has_converged && !differ_now(s)? && (s.at.is_none() || !is_past(s)?)),
        _ => None,
    }
}

fn is_new_root(s: &Shown<'_>, said: &[&str]) -> Option<bool> {
    Some(shows(said[0], s.exchange?.hash(s.exchange?.last(), side_at(s)?, (0, 0))))
}

/// The hash that is nearest to a label, on about its line.
fn hash_beside<'a>(s: &Shown<'a>) -> Option<&'a str> {
    let at = s.at?;
    let hashes = s.texts.iter().filter(|(text, other)| is_hash(text) && (other.y - at.y).abs() < 12.0);
    hashes.min_by_key(|(_, other)| other.distance(at) as u32).map(|(text, _)| *text)
}

/// The level of a label between two large trees: each level below the root begins with a count.
fn level_at(s: &Shown<'_>) -> Option<u32> {
    let at = s.at?;
    let is_count = |text: &str| text.split_once(" of ").is_some_and(|(part, _)| number(part).is_some());
    Some(s.texts.iter().filter(|(text, other)| is_count(text) && other.y <= at.y).count() as u32)
}

/// The side whose node is named nearest to a label.
fn side_at(s: &Shown<'_>) -> Option<usize> {
    let at = s.at?;
    let side = |name: &str| s.exchange?.between.iter().position(|node| Some(*node) == s.node(name));
    s.texts
        .iter()
        .filter_map(|(text, other)| Some((other.distance(at) as u32, side(text)?)))
        .min()
        .map(|(_, side)| side)
}

fn fills_a_leaf(s: &Shown<'_>, keys: usize) -> Option<bool> {
    let exchange = s.exchange?;
    let depth = exchange.shape.depth();
    Some(
        (0..exchange.shape.leaves().min(16))
            .any(|leaf| exchange.has_keys(keys, BOTH, |key| exchange.above(key, depth).1 == leaf)),
    )
}

fn is_in_flight(s: &Shown<'_>, words: &str) -> Option<bool> {
    let width = s.exchange?.shape.width() as usize;
    Some(s.exchange?.in_flight().filter_map(step).any(|(_, step)| match step {
        Comparison::Root(hash) => shows(words, *hash),
        Comparison::Children { nodes, .. } => count(words, "hash") == Some(nodes.len() * width),
        Comparison::Keys { .. } => words == "key list",
        Comparison::Versions { versions, .. } if versions.is_empty() => words == "request",
        Comparison::Versions { versions, .. } => count(words, "key") == Some(versions.len()),
    }))
}

/// What one side stores of a key, as a chip would say it.
fn stored(s: &Shown<'_>, then: &Snapshot, side: usize, key: &Key) -> Option<String> {
    Some(match s.reading().writers(then.nodes[s.exchange?.between[side].index()].store.get(key))[..] {
        [] => "missing".to_owned(),
        [write] => value(write).unwrap_or("deleted").to_owned(),
        ref siblings => format!("{} siblings", siblings.len()),
    })
}

/// Whether the node beside a label held this of a key that no match has skipped: during the exchange or, if `still`, at its end.
fn has_held(s: &Shown<'_>, words: &str, still: bool) -> Option<bool> {
    let exchange = s.exchange?;
    let side = side_at(s)?;
    let keys = s.reading().run.trace().ops().iter().map(|op| &op.key);
    let mut open = keys.filter(|key| {
        !(0..=exchange.shape.depth()).any(|depth| exchange.matches(exchange.above(key, depth)))
    });
    Some(open.any(|key| {
        let mut moments = exchange.moments.values().rev().take(if still { 1 } else { usize::MAX });
        moments.any(|then| stored(s, then, side, key).is_some_and(|held| reading::shows(words, &held)))
    }))
}
