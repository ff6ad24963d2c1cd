//! The labels of the Rebalancing view, and what makes each true. `balance/rebalancing.rs` has its sentences.

use ringside_core::ring::Placement;
use ringside_core::{Key, Message, NodeId, Ring, Transfer};

use super::gossip::is_in_condition;
use super::{Rule, Shown, count, number};
use crate::pictures::balance::placement::{Rebalance, stores};
use crate::pictures::balance::rebalancing::{is_done, is_percent, share};

pub(super) const RULES: [&[Rule]; 4] = [BARS, RING, KEYS, REST];

pub(super) const PLAIN: &[&str] = &[
    "Keys per node",
    "Share of the ring",
    "Share as first replica",
    "Largest share{}",
    "First replica",
    "fair share",
    "tokens per node",
    "line: a typical hashed ring",
    "band: 80 % of them",
    "this ring",
    "on the ring",
    "hash",
    "hash mod nodes",
    "Large dots {}",
    "Each dot is a key, in the colour of its first replica",
    "Not labelled: {}",
];

const BARS: &[Rule] = &[
    ("{} holds {}", |s, said| {
        let node = s.node(said[0])?;
        let is_true = |part: &str| match part.strip_suffix(" before") {
            Some(before) => keys_before(s, node) == number(before),
            None if part == "but is no longer a member" => !s.reading().now.plan.has(node),
            None if let Some(newer) = part.strip_prefix("and ") => {
                count(newer, "newer key") == Some(newer_keys(s, node))
            }
            None => count(part, "key") == Some(keys_now(s, node)),
        };
        Some(said[1].split(", ").all(is_true))
    }),
    ("{} → {} %", |s, said| {
        let node = of_bar(s)?;
        Some(is_percent(said[0], share(&change(s)?.old, node)) && is_percent(said[1], share(ring(s), node)))
    }),
    ("{} %", |s, said| Some(is_percent(said[0], share(ring(s), of_bar(s)?)))),
    ("{} → {}", |s, said| {
        let node = of_bar(s)?;
        Some([number(said[0])?, number(said[1])?] == [keys_before(s, node)?, keys_now(s, node)])
    }),
    ("{}", |s, said| Some(number(said[0])? == keys_now(s, of_bar(s)?))),
    ("Keys{}, with {}", |s, said| {
        let change = change(s)?;
        let then = s.reading().run.snapshot(change.begun);
        let is_new = |key: &Key| !change.old.members().iter().any(|member| stores(&then, *member, key));
        Some(count(said[1], "new one")? == change.moving().iter().filter(|(key, _)| is_new(key)).count())
    }),
    ("Keys{}, without newer ones", |s, _| {
        Some(s.reading().run.setup().nodes().any(|node| newer_keys(s, node) > 0))
    }),
    ("unused{}", |s, _| {
        let node = of_bar(s)?;
        Some(!s.reading().now.plan.has(node) && !s.state(node).store.is_empty())
    }),
];

const RING: &[Rule] = &[
    ("{} node{}", |s, said| {
        matches!(said[1], "" | "s").then_some(number(said[0])? == ring(s).members().len())
    }),
    ("{} tokens", |s, said| Some(number(said[0])? == ring(s).tokens().len())),
    ("1 node: {} tokens", |s, said| {
        Some(ring(s).members().len() == 1 && number(said[0])? == ring(s).tokens().len())
    }),
    ("{} {} token{} each", |s, said| {
        let is_right = has_tokens(s, number(said[0])?) && is_placed(s) == (said[1] == "placed");
        matches!(said[1], "placed" | "hashed").then_some(is_right)
    }),
    ("With one hashed position (token) each, the loads are luck", |s, _| {
        Some(has_tokens(s, 1) && is_hashed(s))
    }),
    ("With {} tokens each (virtual nodes), luck tends to average out", |s, said| {
        Some(has_tokens(s, number(said[0])?) && is_hashed(s))
    }),
    ("placed{}", |s, _| Some(is_placed(s))),
    ("Consistent hashing", |s, _| Some(ring(s).placement() != Placement::Even)),
    ("Even spacing", |s, _| Some(ring(s).placement() == Placement::Even)),
    ("The ring has {} positions, with {}", |s, said| {
        let is_token = |words: &str| {
            let (node, at) = words.split_once(" at ")?;
            Some(ring(s).tokens_of(s.node(node)?).any(|token| is_position(s, at, token.position)))
        };
        let are_tokens =
            said[1].replace(" and ", ", ").split(", ").all(|token| is_token(token) == Some(true));
        Some(number(said[0])? as u64 == ring(s).options().size()? && are_tokens)
    }),
    ("Change aborted", |s, _| Some(*ring(s) == change(s)?.old && s.reading().now.plan.pending().is_none())),
    ("The ring stays as it was", |s, _| Some(*ring(s) == change(s)?.old)),
    ("hash mod {} → mod {}", |s, said| {
        let Rebalance { old, new, .. } = change(s)?;
        Some([number(said[0])?, number(said[1])?] == [old, new].map(|ring| ring.members().len()))
    }),
];

const KEYS: &[Rule] = &[
    ("{} is at {}, maps to {}", |s, said| s.subject.are(said[2], &s.reading().replicas(&Key::new(said[0])))),
    ("{} at {}", |s, said| {
        number(said[1])?;
        Some(is_position(s, said[1], ring(s).position(&Key::new(said[0]))))
    }),
    ("maps to {}", |s, said| s.subject.are(said[0], &s.reading().replicas(&key_above(s)?))),
    ("on {}", |s, said| {
        let key = key_above(s)?;
        let reading = s.reading();
        s.subject.all(&said[0].replace('/', ", "), |node| {
            if reading.run.trace().ops().is_empty() {
                reading.replicas(&key).contains(&node)
            } else {
                !reading.stored(node, &key).is_empty()
            }
        })
    }),
    ("a hint at {}", |s, said| {
        let key = key_above(s)?;
        s.subject.all(said[0], |node| s.state(node).hints.of_key(&key).next().is_some())
    }),
    ("deleted", |s, _| as_sentence(s, &format!("{} is at 0, deleted.", key_above(s)?))),
    ("lost", |s, _| as_sentence(s, &format!("{} is at 0, lost.", key_above(s)?))),
    ("{} Its {} copies are {} dots", |s, said| {
        Some(said[1] == said[2] && number(said[1])? * change(s)?.keys.len() == change(s)?.total())
    }),
    // A batch in flight.
    ("{}", |s, said| {
        let size = count(said[0], "key")?;
        let mut in_flight =
            s.reading().now.under_way.iter().map(|id| &s.reading().run.trace().message(*id).envelope.message);
        Some(
            in_flight.any(
                |it| matches!(it, Message::Transfer(Transfer::Batch { keys, .. }) if keys.len() == size),
            ),
        )
    }),
    ("{}→ {}", |s, said| {
        let planned = change(s)?.planned;
        let is_planned = |way: &str| {
            let (from, to) = way.split_once("→ ").unwrap_or(("", way));
            let to = s.node(to)?;
            Some(planned.iter().any(|it| it.to == to && (from.is_empty() || it.from == s.node(from.trim()))))
        };
        said.join("→ ").split(", ").try_fold(true, |all, way| Some(is_planned(way)? && all))
    }),
    ("stays", |s, _| {
        let at = s.at?;
        let change = change(s)?;
        let key = s
            .texts
            .iter()
            .filter(|(_, other)| (other.y - at.y).abs() < 1.0)
            .find_map(|(text, _)| change.keys.get(&Key::new(text)))?;
        let headings = s.texts.iter().filter(|(text, _)| ["on the ring", "hash mod nodes"].contains(text));
        Some(match headings.min_by_key(|(_, other)| (other.x - at.x).abs() as u32) {
            Some(("on the ring", _)) => change.moving().iter().all(|(moved, _)| *moved != key),
            _ => change.moved_by_position()?.iter().all(|(moved, _)| moved != key),
        })
    }),
];

const REST: &[Rule] = &[
    // The heading of a change.
    ("{} {}", |s, said| is_done(s.subject, &said.join(" ")).map(|_| true)),
    ("{}", |s, said| is_in_condition(s, s.beside?, said[0])),
    // One line of a wrapped headline.
    ("{}", |s, _| {
        let pairs = s
            .texts
            .windows(2)
            .filter(|pair| pair[0].1.x == pair[1].1.x && pair.iter().any(|(_, at)| Some(*at) == s.at));
        let mut joined = pairs.map(|pair| format!("{} {}", pair[0].0, pair[1].0));
        as_sentence(
            s,
            &joined.find(|whole| whole.starts_with("all ") || whole.split(' ').nth(1) == Some("takes"))?,
        )
    }),
    // Away from the bars, a mere number is a position on the ring or on an axis, or a remainder in the table.
    ("{}", |_, said| number(said[0].trim_end_matches(" %")).map(|_| true)),
];

fn ring<'a>(s: &Shown<'a>) -> &'a Ring {
    s.reading().now.plan.ring()
}

fn change<'a>(s: &Shown<'a>) -> Option<Rebalance<'a>> {
    Rebalance::latest(s.reading())
}

fn keys_before(s: &Shown<'_>, node: NodeId) -> Option<usize> {
    Some(s.reading().run.snapshot(change(s)?.begun).nodes[node.index()].store.len())
}

fn keys_now(s: &Shown<'_>, node: NodeId) -> usize {
    s.state(node).store.len() - newer_keys(s, node)
}

/// The keys on a node that no member had when the change began, and that the change has not moved there.
fn newer_keys(s: &Shown<'_>, node: NodeId) -> usize {
    let Some(change) = change(s).filter(|_| s.lines[0] != "Change aborted.") else { return 0 };
    let then = s.reading().run.snapshot(change.begun);
    let moving = change.moving();
    let is_newer = |key: &Key| {
        !change.old.members().iter().any(|member| stores(&then, *member, key))
            && !moving.contains(&(key, node))
    };
    s.state(node).store.iter().filter(|(key, _)| is_newer(key)).count()
}

/// The node whose bar a label belongs to: it is named to the left of the label, below the chart's title.
fn of_bar(s: &Shown<'_>) -> Option<NodeId> {
    let at = s.at?;
    let (_, title) =
        s.texts.iter().find(|(text, _)| text.starts_with("Keys") || text.starts_with("Share"))?;
    let row = s
        .texts
        .iter()
        .filter(|(_, other)| (other.y - at.y).abs() < 1.0 && other.y > title.y && other.x < at.x);
    row.filter(|(_, other)| (title.x..title.x + 30.0).contains(&other.x) && at.x < other.x + 150.0)
        .find_map(|(text, _)| s.node(text))
}

fn has_tokens(s: &Shown<'_>, tokens: usize) -> bool {
    ring(s).members().iter().all(|node| ring(s).tokens_of(*node).count() == tokens)
}

fn is_placed(s: &Shown<'_>) -> bool {
    ring(s).options().tokens().next().is_some()
}

fn is_hashed(s: &Shown<'_>) -> bool {
    !is_placed(s) && ring(s).placement() == Placement::Random
}

fn is_position(s: &Shown<'_>, shown: &str, position: u64) -> bool {
    shown.parse() == Ok(ring(s).options().to_whole(position))
}

/// The key whose name is drawn last before a label.
fn key_above(s: &Shown<'_>) -> Option<Key> {
    let own = s.texts.iter().position(|(_, at)| Some(*at) == s.at)?;
    s.texts[..own].last()?.0.split(' ').next().map(Key::new)
}

/// Checks a label by the rule for a sentence that says the same.
fn as_sentence(s: &Shown<'_>, sentence: &str) -> Option<bool> {
    crate::pictures::verdict(sentence, s.subject).map(|(_, is_true)| is_true)
}
