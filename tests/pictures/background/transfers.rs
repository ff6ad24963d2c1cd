//! The texts about a transfer in the ring's panel and its caption, and what makes each true.

use std::collections::BTreeSet;

use ringside_core::{Change, Key, NodeId};

use super::{Rule, Shown, number};
use crate::pictures::balance::placement::{Rebalance, stores};

pub(super) const COUNTS: &[Rule] = &[
    ("{} cop{} stayed, {} {}", |s, said| has_counts(s, [said[0], said[2], "0"])),
    ("{} cop{} staying, {} to be {}", |s, said| has_counts(s, [said[0], "0", said[2]])),
    ("{} cop{} staying, {} {}, {} to go", |s, said| has_counts(s, [said[0], said[2], said[4]])),
    ("keeps {}", |s, said| is_row(s, &format!("keeps {}", said[0]))),
    ("g{}s {}", |s, said| is_row(s, &format!("g{}s {}", said[0], said[1]))),
    ("to g{}", |s, said| is_row(s, &format!("to g{}", said[0]))),
    ("N is now {}", |s, said| Some(number(said[0])? == s.reading().now.plan.replicas() as usize)),
    ("N is {} to {}", |s, said| {
        Some(s.reading().now.plan.pending() == Some(&Change::Replicas(number(said[1])? as u32)))
    }),
    ("The new replicas fetch their copies first", |s, _| Some(!change(s)?.reassigned().is_empty())),
    ("The new replicas have received their copies", |s, _| {
        let change = change(s)?;
        Some(!change.moving().is_empty() && change.missing(&s.reading().now).is_empty())
    }),
];

/// The texts about a transfer that has not gone as planned.
pub(super) const SHORTFALLS: &[Rule] = &[
    ("The key {} is a copy short: {} has none", |s, said| {
        Some(change(s)?.missing(&s.reading().now) == [(&Key::new(said[0]), s.node(said[1])?)])
    }),
    ("The key {} is {} copies short", |s, said| {
        let change = change(s)?;
        let missing = change.missing(&s.reading().now);
        Some(missing.len() == number(said[1])? && missing.iter().all(|(key, _)| key.as_str() == said[0]))
    }),
    ("{} keys are {}a copy short", |s, said| {
        let change = change(s)?;
        let missing = change.missing(&s.reading().now);
        let keys = BTreeSet::from_iter(missing.iter().map(|(key, _)| key)).len();
        Some(keys == number(said[0])? && said[1].is_empty() == (keys == missing.len()))
    }),
    ("✕ {} {}short", |s, said| Some(change(s)?.missing(&s.reading().now).len() == number(said[0])?)),
    ("Of {} {} to be moved, none has arrived", |s, said| {
        let change = change(s)?;
        Some(change.moving().len() == number(said[0])? && change.arrived(&s.reading().now).is_empty())
    }),
    ("A previous owner has lost its copy", |s, _| {
        let change = change(s)?;
        let is_lost = |key: &Key| {
            change.replicas(change.old.position(key))[0]
                .iter()
                .any(|owner| !stores(&s.reading().now, *owner, key))
        };
        Some(change.moving().iter().any(|(key, _)| is_lost(key)))
    }),
    ("No key had to be copied", |s, _| Some(change(s)?.moving().is_empty())),
    ("No node is left to become a further replica", |s, _| {
        let change = change(s)?;
        Some(change.new.members().len() < change.n[1] as usize)
    }),
];

/// The change that a picture is about. Only the ring shows a change of N.
pub(super) fn change<'a>(s: &Shown<'a>) -> Option<Rebalance<'a>> {
    let is_of_n = s.lines.iter().any(|line| line.starts_with("N is "));
    Rebalance::latest_of(s.reading(), |change| matches!(change, Change::Replicas(_)) == is_of_n)
}

/// The node of each copy that is still owned and held.
fn keepers(s: &Shown<'_>, change: &Rebalance<'_>) -> Vec<NodeId> {
    change
        .stayed()
        .into_iter()
        .filter(|(key, node)| stores(&s.reading().now, *node, key))
        .map(|(_, node)| node)
        .collect()
}

/// `said` has the numbers of the copies that stay, have arrived, and are awaited.
fn has_counts(s: &Shown<'_>, said: [&str; 3]) -> Option<bool> {
    let change = change(s)?;
    let arrived = change.arrived(&s.reading().now).len();
    Some(said.map(number) == [keepers(s, &change).len(), arrived, change.moving().len() - arrived].map(Some))
}

/// The words beside a node's bar, such as `keeps 45, gives 3 of 14`.
fn is_row(s: &Shown<'_>, row: &str) -> Option<bool> {
    let node = s.beside?;
    let change = change(s)?;
    let lists = [change.arrived(&s.reading().now), change.moving()];
    let words = |verb: &str, counts: &dyn Fn(&Key, NodeId) -> bool| match lists
        .each_ref()
        .map(|copies| copies.iter().filter(|(key, to)| counts(key, *to)).count())
    {
        [_, 0] => None,
        [0, all] => Some(format!("to {verb} {all}")),
        [some, all] if some < all => Some(format!("{verb}s {some} of {all}")),
        [all, _] => Some(format!("{verb}s {all}")),
    };
    let gives = |key: &Key, _| matches!(change.replicas(change.old.position(key)), [old, new] if (&old - &new).contains(&node));
    let kept = keepers(s, &change).into_iter().filter(|keeper| *keeper == node).count();
    let expected = [
        (kept > 0).then(|| format!("keeps {kept}")),
        words("give", &gives),
        words("get", &|_, to| to == node),
    ];
    Some(row.split(", ").eq(expected.iter().flatten()))
}
