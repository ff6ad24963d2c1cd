//! The sentences of the Rebalancing view, and what makes each true.

use std::collections::BTreeSet;

use ringside_core::ring::Placement;
use ringside_core::{Change, Key, NodeId, Note, Ring};

use super::number;
use super::placement::{Rebalance, clockwise, percent, stores};
use crate::pictures::reading::value;
use crate::pictures::statement::{Rule, Subject, parts};

pub(super) const CHANGES: &[Rule] = &[
    ("{}, and {} % of the data moved.", |s, said| Some(is_done(s, said[0])? && moves_share(s, said[1])?)),
    ("{}, and no key moved.", |s, said| Some(is_done(s, said[0])? && latest(s)?.moving().is_empty())),
    ("{}, and {} moved{}.", |s, said| {
        let names = said[1].trim_start_matches("copies of ").trim_start_matches("a copy of ");
        let is_counted = [" copies", " copy", " keys", " key"].iter().any(|noun| names.ends_with(noun));
        let what = if is_counted { counts_moved(s, said[1])? } else { names_moved(s, names, said[2])? };
        Some(is_done(s, said[0])? && what)
    }),
    ("The other {} stayed.", |s, said| {
        let change = latest(s)?;
        Some(number(said[0])? == change.stayed().len())
    }),
    ("{} took over {} from {}.", |s, said| {
        let change = latest(s)?;
        let key = Key::new(said[1].trim_start_matches("key "));
        let [old, new] = change.replicas(change.old.position(&key));
        Some(change.moving().contains(&(&key, s.node(said[0])?)) && (&old - &new).contains(&s.node(said[2])?))
    }),
    ("{}: {} moved.", |s, said| {
        if is_done(s, said[0])? { counts_moved(s, said[1]) } else { counts_arrived(s, said[1]) }
    }),
    ("{} cop{} moved", |s, said| is_moved_count(s, &format!("{} cop{}", said[0], said[1]))),
    ("{} key{} moved", |s, said| is_moved_count(s, &format!("{} key{}", said[0], said[1]))),
    ("{} range{} will move to {}.", |s, said| {
        let change = latest(s)?;
        let ranges: BTreeSet<u64> = change.planned.iter().map(|moved| moved.end).collect();
        let gainers = change.boundaries().flat_map(|position| {
            let [old, new] = change.replicas(position);
            &new - &old
        });
        let gainers = Vec::from_iter(gainers.collect::<BTreeSet<_>>());
        Some(number(said[0])? == ranges.len() && s.are(said[2], &gainers)?)
    }),
    ("More of the ring now belongs to {}.", |s, said| {
        let Rebalance { old, new, .. } = latest(s)?;
        let gainers =
            new.members().iter().copied().filter(|node| share(&new, *node) > share(&old, *node) + 1e-12);
        s.are(said[0], &gainers.collect::<Vec<_>>())
    }),
    ("No other range moves.", |s, _| {
        let change = latest(s)?;
        let mut others =
            change.boundaries().filter(|at| !change.planned.iter().any(|moved| moved.contains(*at)));
        Some(others.all(|position| matches!(change.replicas(position), [old, new] if new.is_subset(&old))))
    }),
    ("{} lies outside {}’s ranges, and stays on {}.", |s, said| {
        let replicas = s.reading.replicas(s.key?);
        Some(
            latest(s)?.moving().is_empty()
                && !replicas.contains(&s.node(said[1])?)
                && s.are(said[2], &replicas)?,
        )
    }),
    ("All other keys stay where they are.", |s, _| {
        let change = latest(s)?;
        let moved: BTreeSet<&Key> = change.moving().into_iter().map(|(key, _)| key).collect();
        let others: Vec<&Key> = change.keys.iter().filter(|key| !moved.contains(key)).collect();
        let stays =
            |key: &&Key| matches!(change.replicas(change.old.position(key)), [old, new] if old == new);
        Some(!others.is_empty() && others.iter().all(stays))
    }),
    ("Even spacing also move{} tokens of other nodes{}", |s, _| {
        let Rebalance { old, new, .. } = latest(s)?;
        Some(
            old.tokens()
                .iter()
                .any(|token| new.members().contains(&token.node) && !new.tokens().contains(token)),
        )
    }),
    ("No other node had a copy of {}.", |s, said| {
        let stranded = latest(s)?.stranded;
        Some(match said[0].strip_suffix(" keys") {
            Some(count) => number(count)? == stranded.len(),
            None => stranded == BTreeSet::from([Key::new(said[0])]),
        })
    }),
    ("The previous owners stream {} to {}.", |s, said| {
        let change = latest(s)?;
        let arrived = change.arrived(&s.reading.now);
        let can_come = |(key, to): &(&Key, NodeId)| {
            let [owners, _] = change.replicas(change.old.position(key));
            owners
                .iter()
                .any(|owner| stores(&s.reading.now, *owner, key) && s.reading.now.reachable(*owner, *to))
        };
        let moving = change.moving();
        let is_open = moving.iter().filter(|copy| !arrived.contains(copy)).all(can_come);
        Some(is_open && number(said[0])? == moving.len() && are_receivers(s, said[1], &moving)?)
    }),
    ("{} received {} cop{}.", received),
    ("{} received {} key{}.", received),
    ("{} moves to {}.", |s, said| {
        let change = latest(s)?;
        let moves = change.moving().into_iter().filter(|(key, _)| key.as_str() == said[0]);
        s.are(said[1], &moves.map(|(_, node)| node).collect::<Vec<_>>())
    }),
    ("Keys per node, before cleanup", |s, _| {
        let change = latest(s)?;
        let is_left_over = |key: &Key| {
            let [old, new] = change.replicas(change.old.position(key));
            old.difference(&new)
                .any(|node| s.reading.now.plan.has(*node) && !s.reading.stored(*node, key).is_empty())
        };
        Some(change.keys.iter().any(is_left_over))
    }),
    ("The ring has not switched yet.", |s, _| Some(s.reading.now.plan.pending().is_some())),
    ("The change was aborted.", |s, _| {
        let (change, plan) = (latest(s)?, &s.reading.now.plan);
        Some(plan.pending().is_none() && plan.members().len() == change.old.members().len())
    }),
    ("{} is at {}, deleted.", |s, said| {
        let key = Key::new(said[0]);
        let nodes = || s.reading.run.setup().nodes().filter(|node| s.reading.counts(*node, &key));
        let kept: Vec<_> = nodes().flat_map(|node| s.reading.kept(node, &key)).collect();
        let mut values = kept.iter().filter(|write| value(write).is_some());
        Some(values.all(|write| kept.iter().any(|other| s.reading.beats(other, write))))
    }),
    ("{} is at {}, a hint at {}.", |s, said| {
        let (key, reading) = (Key::new(said[0]), s.reading);
        let has_value = |writes: Vec<_>| writes.into_iter().any(|write| value(write).is_some());
        s.all(said[2], |node| has_value(reading.kept(node, &key)) && !has_value(reading.stored(node, &key)))
    }),
];

pub(super) const MODULO: &[Rule] = &[
    ("last join: {} %", |s, said| moves_share(s, said[0])),
    ("{} % moves", |s, said| moves_share(s, said[0])),
    ("{} % reassigned", |s, said| reassigns_share(s, said[0])),
    ("{} % would move", |s, said| Some(latest(s)?.stranded.is_empty() && modulo_share(s, said[0])?)),
    ("{} % would be", |s, said| modulo_share(s, said[0])),
    ("With hash mod nodes, {} % would have moved.", |s, said| modulo_share(s, said[0])),
    ("With hash mod nodes, {} of {} keys would have moved.", |s, said| {
        let change = latest(s)?;
        Some(number(said[0])? == change.moved_by_position()?.len() && number(said[1])? == change.keys.len())
    }),
    ("With hash mod nodes, {} would go from {} to {}.", |s, said| {
        let way = (Key::new(said[0]), [s.node(said[1])?, s.node(said[2])?]);
        Some(latest(s)?.moved_by_position()?.contains(&way))
    }),
    ("{} would move", |s, said| Some(said[0].parse() == Ok(latest(s)?.moved_by_position()?.len()))),
    ("{} move", |s, said| Some(said[0].parse() == Ok(latest(s)?.moving().len()))),
    ("1 moves", |s, _| Some(latest(s)?.moving().len() == 1)),
    ("{} moves {} % of the copies; hash mod nodes would move {} %.", |s, said| {
        let is_even = latest(s)?.old.placement() == Placement::Even;
        Some(is_even == (said[0] == "Even spacing") && moves_share(s, said[1])? && modulo_share(s, said[2])?)
    }),
    ("{} reassigns {} % of the copies; hash mod nodes would reassign {} %.", |s, said| {
        Some(reassigns_share(s, said[1])? && modulo_share(s, said[2])?)
    }),
    ("After {} joins, {} % of the copies are on other nodes.", |s, said| {
        let (joins, _, moved) = growth(s)?;
        Some(number(said[0])? == joins && number(said[1])? == moved)
    }),
    ("{} → {} nodes: {} % moved", |s, said| {
        let (joins, members, moved) = growth(s)?;
        Some([number(said[0])?, number(said[1])?, number(said[2])?] == [members, members + joins, moved])
    }),
    ("{} % moved", |s, said| moves_share(s, said[0])),
    ("mod {} → mod {}", |s, said| {
        let Rebalance { old, new, .. } = latest(s)?;
        Some(number(said[0])? == old.members().len() && number(said[1])? == new.members().len())
    }),
    ("{} takes the slot of {}", |s, said| {
        let Change::Replace { dead, new } = latest(s)?.change else { return None };
        Some(s.node(said[0])? == new.node && s.node(said[1])? == *dead)
    }),
    ("all nodes store all keys", |s, _| {
        Some(latest(s)?.new.members().len() <= s.reading.now.config.n as usize)
    }),
    ("all keys are assigned again", |s, _| {
        let change = latest(s)?;
        Some(change.old.members().len() != change.new.members().len() && change.modulo() > 0)
    }),
    ("{} dots are its copies, on the next {} distinct nodes clockwise.", |s, said| {
        are_successors(s, said[1])
    }),
    ("{} dots are its copies, on the next {} nodes clockwise.", |s, said| {
        let ring = latest(s)?.new;
        Some(ring.tokens().len() == ring.members().len() && are_successors(s, said[1])?)
    }),
    ("{} Its {} dots are its copies, on the owners of the next partitions.", |s, said| {
        Some(matches!(latest(s)?.new.placement(), Placement::Partitions(_)) && are_successors(s, said[1])?)
    }),
    ("{} Its {} dots are its copies, spread over the racks.", |s, said| {
        let change = latest(s)?;
        let racks: BTreeSet<_> = change.new.members().iter().map(|node| change.setup.zone(*node)).collect();
        Some(racks.len() > 1 && has_copies(s, said[1])?)
    }),
    ("{} Its {} dots are its copies, placed per datacenter.", |s, said| {
        Some(s.reading.run.setup().centres.len() > 1 && has_copies(s, said[1])?)
    }),
    ("{} Dots show 5 of its {} copies.", |s, said| has_copies(s, said[1])),
    ("A dot is a key, at the position of its hash.", |s, _| has_copies(s, "1")),
];

pub(super) const SHARES: &[Rule] = &[
    ("{} is the first replica for {} % of the ring; a fair share is {} %.{}", |s, said| {
        let ring = s.reading.now.plan.ring();
        let own = share(ring, s.node(said[0])?);
        Some(
            ring.members().iter().all(|node| share(ring, *node) <= own + 1e-9)
                && is_percent(said[1], own)
                && is_percent(said[2], 1.0 / ring.members().len() as f64)
                && (!said[3].contains("Copies even it out") || fullest_share(s)? < own),
        )
    }),
    ("The largest share of the ring is {}’s, {} %; a fair share is {} %.{}", |s, said| {
        let ring = s.reading.now.plan.ring();
        let own = share(ring, s.node(said[0])?);
        Some(
            s.reading.now.config.n == 1
                && ring.members().iter().all(|node| share(ring, *node) <= own + 1e-9)
                && is_percent(said[1], own)
                && is_percent(said[2], 1.0 / ring.members().len() as f64),
        )
    }),
    ("{} is the first replica for {} % of the ring, {} % before.", |s, said| {
        let node = s.node(said[0])?;
        Some(
            is_percent(said[1], share(s.reading.now.plan.ring(), node))
                && is_percent(said[2], share(&latest(s)?.old, node)),
        )
    }),
    ("{} is the first replica for {} % of the ring.", |s, said| {
        Some(is_percent(said[1], share(s.reading.now.plan.ring(), s.node(said[0])?)))
    }),
    ("Each node has {} {} token{}.", |s, said| {
        let ring = s.reading.now.plan.ring();
        let is_placed = ring.options().tokens().next().is_some();
        let has = |node: &NodeId| Some(ring.tokens_of(*node).count()) == number(said[0]);
        Some(ring.members().iter().all(has) && said[1] == if is_placed { "placed" } else { "hashed" })
    }),
    ("Copies even it out further.", |s, _| {
        let (ring, fullest) = (s.reading.now.plan.ring(), fullest_share(s)?);
        Some(ring.members().iter().any(|node| share(ring, *node) > fullest))
    }),
    ("With {} each, a largest share of {} % is typical.", |s, said| {
        let times = said[1].parse::<f64>().ok()? / 100.0 * s.reading.now.plan.ring().members().len() as f64;
        is_typical(s, said[0], &times.to_string())
    }),
    ("These tokens were placed by hand.", |s, _| {
        let ring = s.reading.now.plan.ring();
        Some(ring.options().tokens().count() >= ring.tokens().len())
    }),
    ("{} nodes: {} token{}.", |s, said| {
        let ring = s.reading.now.plan.ring();
        let each = if said[2].ends_with("each") { ring.members().len() } else { 1 };
        Some(number(said[0])? == ring.members().len() && number(said[1])? * each == ring.tokens().len())
    }),
    ("Every node holds {}.", |s, said| Some(loads(s) == BTreeSet::from([number(said[0])?]))),
    ("The nodes hold between {} and {}.", |s, said| {
        Some(loads(s).first() == Some(&number(said[0])?) && loads(s).last() == Some(&number(said[1])?))
    }),
    ("Keys per node, max/min {}", |s, said| {
        let now = &s.reading.now;
        let keys = || now.plan.members().iter().map(|node| now.nodes[node.index()].store.len());
        let ratio = keys().max()? as f64 / keys().min()? as f64;
        Some((said[0].parse::<f64>().ok()? - ratio).abs() < 0.0501)
    }),
    ("{} holds {} key{}", |s, said| {
        let (node, now) = (s.node(said[0])?, &s.reading.now);
        Some(number(said[1])? == now.nodes[node.index()].store.len())
    }),
];

/// The last joins in a row, the members before them, and the percentage of the copies that they have put on other nodes.
fn growth(s: &Subject<'_>) -> Option<(usize, usize, usize)> {
    let log = s.reading.now.plan.log();
    let joins = log.iter().rev().take_while(|change| matches!(change, Change::Join(_))).count();
    let first = u32::try_from(log.len() - joins + 1).ok()?;
    let begins = |note: &Note| matches!(note, Note::ChangeBegun { epoch, .. } if *epoch == first);
    let ends = |note: &Note| matches!(note, Note::Switched { epoch, .. } if *epoch as usize == log.len());
    let (begun, _) = s.reading.events().filter(|(_, event)| event.notes.iter().any(begins)).last()?;
    let (ended, _) = s.reading.events().find(|(_, event)| event.notes.iter().any(ends))?;
    let [before, after] = [begun - 1, ended].map(|position| s.reading.run.snapshot(position));
    let members = before.nodes.iter().filter(|node| before.plan.has(node.id));
    let keys: BTreeSet<&Key> = members.flat_map(|node| node.store.iter().map(|(key, _)| key)).collect();
    let held = |key: &&Key| {
        let holders = after.owners(key).into_iter().filter(|node| stores(&after, *node, key));
        holders.map(|node| !before.owners(key).contains(&node)).collect::<Vec<_>>()
    };
    let are_new: Vec<bool> = keys.iter().flat_map(held).collect();
    let moved = percent(are_new.iter().filter(|is_new| **is_new).count(), are_new.len());
    Some((joins, before.plan.members().len(), moved))
}

fn latest<'a>(s: &Subject<'a>) -> Option<Rebalance<'a>> {
    Rebalance::latest(s.reading)
}

/// Whether a heading says that the change has taken effect; `None` if the heading is wrong.
pub(crate) fn is_done(s: &Subject<'_>, heading: &str) -> Option<bool> {
    let (change, plan) = (latest(s)?, &s.reading.now.plan);
    let name = |node: &NodeId| change.setup.name(*node);
    let [pending, done] = match change.change {
        Change::Join(new) => ["is joining", "has joined"].map(|verb| format!("{} {verb}", new.name)),
        Change::Leave(node) => ["is leaving", "has left"].map(|verb| format!("{} {verb}", name(node))),
        Change::Remove(dead) => ["being removed", "removed"].map(|verb| format!("{} {verb}", name(&dead[0]))),
        Change::Replace { dead, new } => {
            ["replaces", "has replaced"].map(|verb| format!("{} {verb} {}", new.name, name(dead)))
        }
        Change::Replicas(_) => return None,
    };
    let has_switched = plan.ring().members() == change.new.members();
    (heading == if has_switched { done } else { pending }).then_some(has_switched)
}

/// `6 copies`, or `6 of 39 copies`.
/// The count below the ring's heading: of all moves, or of those that have arrived.
fn is_moved_count(s: &Subject<'_>, count: &str) -> Option<bool> {
    Some(counts_moved(s, count)? || counts_arrived(s, count)?)
}

fn counts_moved(s: &Subject<'_>, count: &str) -> Option<bool> {
    let change = latest(s)?;
    let is_total_right =
        count.split_once(" of ").is_none_or(|(_, total)| number(total) == Some(change.total()));
    Some(number(count)? == change.moving().len() && is_total_right)
}

/// `2 of 6 copies`, or `6 copies` if all have arrived.
fn counts_arrived(s: &Subject<'_>, count: &str) -> Option<bool> {
    let change = latest(s)?;
    let moving = change.moving();
    let arrived = change.arrived(&s.reading.now).len();
    Some(number(count)? == arrived && number(count.rsplit(" of ").next()?)? == moving.len())
}

/// `a and b`, with `, from C to E` or nothing.
fn names_moved(s: &Subject<'_>, keys: &str, way: &str) -> Option<bool> {
    let change = latest(s)?;
    let moving = change.moving();
    let named =
        keys.split(", ").flat_map(|keys| keys.split(" and ")).map(|key| key.trim_start_matches("key "));
    let are_named = named.collect::<BTreeSet<_>>() == moving.iter().map(|(key, _)| key.as_str()).collect();
    let Some(ends) = parts(", from {} to {}", way) else { return Some(are_named) };
    let (from, to) = (s.node(ends[0])?, s.node(ends[1])?);
    let goes_that_way = |(key, node): &(&Key, NodeId)| {
        let [old, new] = change.replicas(change.old.position(key));
        *node == to && old.contains(&from) && !new.contains(&from)
    };
    Some(are_named && moving.iter().all(goes_that_way))
}

fn are_receivers(s: &Subject<'_>, nodes: &str, copies: &[(&Key, NodeId)]) -> Option<bool> {
    let receivers: BTreeSet<NodeId> = copies.iter().map(|(_, node)| *node).collect();
    s.are(nodes, &Vec::from_iter(receivers))
}

fn received(s: &Subject<'_>, said: &[&str]) -> Option<bool> {
    Some(are_receivers(s, said[0], &latest(s)?.arrived(&s.reading.now))? && counts_arrived(s, said[1])?)
}

fn moves_share(s: &Subject<'_>, share: &str) -> Option<bool> {
    let change = latest(s)?;
    Some(number(share)? == percent(change.moving().len(), change.total()))
}

fn reassigns_share(s: &Subject<'_>, share: &str) -> Option<bool> {
    let change = latest(s)?;
    Some(number(share)? == percent(change.reassigned().len(), change.total()))
}

fn modulo_share(s: &Subject<'_>, share: &str) -> Option<bool> {
    Some(number(share)? == latest(s)?.modulo())
}

fn has_copies(s: &Subject<'_>, n: &str) -> Option<bool> {
    let change = latest(s)?;
    Some(number(n)? * change.keys.len() == change.total())
}

/// Whether the replicas of every range are the next `n` distinct nodes.
fn are_successors(s: &Subject<'_>, n: &str) -> Option<bool> {
    let (change, n) = (latest(s)?, number(n)?);
    let follow = |position| {
        let next: BTreeSet<NodeId> = clockwise(&change.new, position).into_iter().take(n).collect();
        next.len() == n && next == change.replicas(position)[1]
    };
    Some(change.boundaries().all(follow))
}

/// The part of the ring, from 0 to 1, that ends at a node's tokens.
pub(crate) fn share(ring: &Ring, node: NodeId) -> f64 {
    let tokens = ring.tokens();
    if matches!(tokens, [only] if only.node == node) {
        return 1.0;
    }
    let ranges = tokens.iter().zip(tokens.iter().cycle().skip(1)).filter(|(_, end)| end.node == node);
    ranges.map(|(start, end)| end.position.wrapping_sub(start.position) as f64 / 2_f64.powi(64)).sum()
}

/// Whether a number is a part from 0 to 1, in whole per cent.
pub(crate) fn is_percent(shown: &str, part: f64) -> bool {
    shown.parse().is_ok_and(|shown: f64| (shown - part * 100.0).abs() <= 0.501)
}

/// The part of all copies, from 0 to 1, that the fullest member stores.
fn fullest_share(s: &Subject<'_>) -> Option<f64> {
    let now = &s.reading.now;
    let copies = || now.plan.members().iter().map(|node| now.nodes[node.index()].store.len());
    Some(copies().max()? as f64 / copies().sum::<usize>() as f64)
}

/// Whether a ratio is in the middle third of those that really hashed rings have.
fn is_typical(s: &Subject<'_>, tokens: &str, ratio: &str) -> Option<bool> {
    const RINGS: usize = 300;
    let (setup, members) = (s.reading.run.setup(), s.reading.now.plan.members());
    let named: Vec<(NodeId, &str)> = members.iter().map(|node| (*node, setup.name(*node))).collect();
    let (tokens, ratio) = (number(tokens)? as u32, ratio.parse::<f64>().ok()?);
    let largest = |salt| Ring::new(Placement::Random, tokens, salt, &named).balance().max_over_mean();
    let mut all: Vec<u64> = (0..RINGS as u64).map(largest).collect();
    all.sort_unstable();
    let [low, high] = [all[RINGS / 3], all[RINGS * 2 / 3]].map(|millionths| millionths as f64 / 1e6);
    Some((low - 0.05..=high + 0.05).contains(&ratio))
}

/// The numbers of keys that the members store.
fn loads(s: &Subject<'_>) -> BTreeSet<usize> {
    let now = &s.reading.now;
    now.nodes.iter().filter(|node| now.plan.has(node.id)).map(|node| node.store.len()).collect()
}
