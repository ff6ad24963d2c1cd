//! The sentences of the Versions view, and what makes each true.

use ringside_core::{Dot, NodeId, VersionVector};
use ringside_scene::text::client_first;
use ringside_sim::Op;
use ringside_sim::check::words;

use super::number;
use crate::pictures::reading::client_of;
use crate::pictures::reading::shows;
use crate::pictures::reading::{short_form, succeeded, value};
use crate::pictures::ring::siblings::true_reason;
use crate::pictures::statement::{Rule, Subject};

pub(super) const RULES: &[Rule] = &[
    ("{} has seen [{}].", |s, said| {
        Some(waiting(s, said[1])?.iter().any(|write| client_first(&client_of(write)) == said[0]))
    }),
    ("has seen [{}]", |s, said| Some(!waiting(s, said[0])?.is_empty())),
    ("with [{}]", |s, said| Some(is_clock(s, s.op?.carried.as_ref()?.vector(), said[0]))),
    ("{} has not seen {}, so {} will not replace {}.", |s, said| {
        Some(forks(s)?.iter().any(|fork| misses(s, fork, &said[..2]) && has_values(fork, &said[2..])))
    }),
    ("{} has not seen {}", |s, said| Some(forks(s)?.iter().any(|fork| misses(s, fork, said)))),
    ("so {} will not replace {}", |s, said| Some(forks(s)?.iter().any(|fork| has_values(fork, said)))),
    ("{} has {} concurrent versions{}", |s, said| Some(are_current(s, said[1])? && !has_false_sibling(s)?)),
    ("{} has {} siblings{}", |s, said| Some(are_current(s, said[1])? && has_false_sibling(s)?)),
    ("{} has {} current version{}", |s, said| are_current(s, said[1])),
    ("{} has {} lost write{}", |s, said| {
        Some(s.reading.reported_lost().is_some() && (1..=dropped(s)?.len()).contains(&number(said[1])?))
    }),
    ("their writers did not see each other", |s, _| Some(!has_false_sibling(s)?)),
    ("the replicas cannot tell which write saw which", |s, _| has_false_sibling(s)),
    ("acknowledged, but discarded: older timestamp", |s, _| {
        let writes = s.reading.writes(s.key?);
        let is_outranked = |write: &&Op| writes.iter().any(|other| s.reading.outranks(other, write));
        Some(dropped(s)?.iter().any(is_outranked))
    }),
    ("acknowledged, but then on no disk", |s, _| {
        let (writes, kept) = (s.reading.writes(s.key?), kept(s)?);
        let is_outranked = |write: &Op| {
            writes.iter().any(|other| s.reading.outranks(other, write) && !s.reading.supersedes(other, write))
        };
        Some(dropped(s)?.iter().any(|write| !kept.contains(write) && !is_outranked(write)))
    }),
    ("the latest timestamp wins", |s, _| Some(s.reading.last_write_wins())),
    ("a write supersedes the versions that it saw", |s, _| {
        Some(!s.reading.last_write_wins() && !is_any_current_superseded(s)?)
    }),
    ("it was deleted, but the tombstone was collected", |s, _| {
        Some(is_any_current_superseded(s)? && kept(s)?.iter().all(|write| value(write).is_some()))
    }),
    ("its tombstone was collected", |s, _| {
        Some(kept(s)?.is_empty() && value(s.reading.writes(s.key?).last()?).is_none())
    }),
    ("No counter is lower: {} supersedes {}.", |s, said| {
        let writes = s.reading.writes(s.key?);
        let named = |name| writes.iter().filter(move |write| goes_by(s, write, name));
        Some(named(said[0]).any(|later| named(said[1]).any(|earlier| s.reading.supersedes(later, earlier))))
    }),
    ("{}, via {}", |s, said| {
        let node = s.node(said[1])?;
        Some(s.reading.writes(s.key?).iter().any(|write| client_of(write) == said[0] && is_via(write, node)))
    }),
    ("via {}", |s, said| {
        let node = s.node(said[0].split(',').next()?)?;
        Some(s.reading.writes(s.key?).iter().any(|write| is_via(write, node)))
    }),
    ("Each is ahead somewhere: keep both.", |s, _| {
        let [.., earlier, later] = current(s).map(sorted)?[..] else { return None };
        Some(!s.reading.supersedes(later, earlier) && !s.reading.supersedes(earlier, later))
    }),
    ("Struck out: seen, but the replicas cannot tell.", |s, _| {
        let (reading, key) = (s.reading, s.key?);
        let forgets = |node: NodeId, write: &Op| {
            let Some(held) = reading.now.nodes[node.index()].store.get(key) else { return false };
            let is_sibling = |seen| held.versions().iter().any(|version| version.dot == seen);
            let mut seen = write.carried.iter().flat_map(|context| context.vector().iter());
            seen.any(|seen| is_sibling(seen) || !held.clock().covers(seen))
        };
        let mut nodes = reading.run.setup().nodes();
        Some(nodes.any(|node| reading.stored(node, key).iter().any(|write| forgets(node, write))))
    }),
    ("+ {}: {}.", |s, said| {
        let writes = s.reading.writes(s.key?);
        let lacks = |write: &&Op, dot: Dot| {
            let own = writes.iter().filter_map(|other| other.dot).map(|(other, _)| other);
            let previous = own.filter(|other| other.actor == dot.actor && other.counter < dot.counter).max();
            previous.is_some_and(|previous| !covers(write, previous))
        };
        true_reason(s.reading, s.key?, said[1])?;
        Some(writes.iter().any(|write| dot_named(s, write, said[0]).is_some_and(|dot| lacks(write, dot))))
    }),
    ("{} is {}’s write no. {} since a restart, counting all keys.", |s, said| {
        let dot = s.reading.writes(s.key?).into_iter().find_map(|write| dot_named(s, write, said[0]))?;
        Some(dot.actor.boot > 0 && number(said[2])? == writes_up_to(s, dot, |other| other.actor == dot.actor))
    }),
    ("{} is {}’s write no. {}, counting all keys.", |s, said| {
        let dot = s.reading.writes(s.key?).into_iter().find_map(|write| dot_named(s, write, said[0]))?;
        Some(number(said[2])? == writes_up_to(s, dot, |other| other.actor.node == dot.actor.node))
    }),
];

/// The writes of the key that have made no version yet.
fn to_come<'a>(s: &Subject<'a>) -> Option<Vec<&'a Op>> {
    let key = s.key?;
    let is_ahead = |op: &&Op| op.key == *key && op.dot.is_some_and(|(_, made)| made > s.reading.now.position);
    Some(s.reading.run.trace().ops().iter().filter(is_ahead).collect())
}

/// The writes to come that will carry these entries, and whose clients have received them already.
fn waiting<'a>(s: &Subject<'a>, entries: &str) -> Option<Vec<&'a Op>> {
    let has_received = |write: &Op| {
        let own =
            s.reading.run.trace().ops().iter().filter(|op| op.client == write.client && op.key == write.key);
        let mut answers = own.filter_map(|op| op.end_by(s.reading.now.position)?.returned.as_ref());
        answers.any(|answer| is_clock(s, answer.clock(), entries))
    };
    let mut writes = to_come(s)?;
    writes.retain(|write| {
        has_received(write) && write.carried.as_ref().is_some_and(|it| is_clock(s, it.vector(), entries))
    });
    Some(writes)
}

fn is_clock(s: &Subject<'_>, clock: &VersionVector, entries: &str) -> bool {
    clock.iter().map(|dot| short_name(s, dot)).eq(entries.split(", "))
}

/// Each write to come, with each current version that it does not cover and that its answer will still have.
fn forks<'a>(s: &Subject<'a>) -> Option<Vec<[&'a Op; 2]>> {
    let current = current(s)?;
    let pairs = to_come(s)?.into_iter().flat_map(|write| current.iter().map(move |other| [write, *other]));
    let stays = |[write, other]: &[&Op; 2]| {
        other.dot.is_some_and(|(dot, _)| !covers(write, dot)) && s.reading.returned(write).contains(other)
    };
    Some(pairs.filter(stays).collect())
}

/// Whether a fork is that of the client and the dot in `said`.
fn misses(s: &Subject<'_>, [write, other]: &[&Op; 2], said: &[&str]) -> bool {
    client_first(&client_of(write)) == said[0] && dot_named(s, other, said[1]).is_some()
}

fn has_values(fork: &[&Op; 2], said: &[&str]) -> bool {
    let is_named =
        |(write, name): (&&Op, &&str)| value(write).map_or(*name == "the delete", |it| shows(name, it));
    // The client's own write does not exist yet, so it has no name.
    said[0] == "this client" && (said[1] == "that version" || is_named((&fork[1], &said[1])))
}

/// The writes of the key that some node has, each once.
fn kept<'a>(s: &Subject<'a>) -> Option<Vec<&'a Op>> {
    let (reading, key) = (s.reading, s.key?);
    let nodes = || reading.run.setup().nodes().filter(|node| reading.counts(*node, key));
    let mut writes = reading.writes(key);
    writes.retain(|write| nodes().any(|node| reading.kept(node, key).contains(write)));
    Some(writes)
}

/// The writes that remain once all copies of the key are merged. Imprecise clocks have their say, so the core merges them.
fn current<'a>(s: &Subject<'a>) -> Option<Vec<&'a Op>> {
    let (now, mut merged) = (&s.reading.now, ringside_core::Siblings::new());
    let rules = ringside_core::version::Rules::of(&now.config);
    now.copies(s.key?).for_each(|(.., versions)| rules.merge(&mut merged, versions));
    Some(s.reading.writers(Some(&merged)))
}

fn sorted(mut writes: Vec<&Op>) -> Vec<&Op> {
    writes.sort_by_key(|write| write.request);
    writes
}

fn are_current(s: &Subject<'_>, count: &str) -> Option<bool> {
    Some(number(count)? == current(s)?.len())
}

/// The acknowledged writes that are not current.
fn dropped<'a>(s: &Subject<'a>) -> Option<Vec<&'a Op>> {
    let (current, mut writes) = (current(s)?, s.reading.writes(s.key?));
    writes.retain(|write| succeeded(write, s.reading.now.position) && !current.contains(write));
    Some(writes)
}

fn has_false_sibling(s: &Subject<'_>) -> Option<bool> {
    let current = current(s)?;
    Some(current.iter().any(|later| current.iter().any(|earlier| s.reading.supersedes(later, earlier))))
}

/// Whether a current version is one that a delete had superseded.
fn is_any_current_superseded(s: &Subject<'_>) -> Option<bool> {
    let current = current(s)?;
    let mut deletes = s.reading.writes(s.key?).into_iter().filter(|write| value(write).is_none());
    Some(deletes.any(|delete| current.iter().any(|write| s.reading.supersedes(delete, write))))
}

/// Whether a name is a write's value, its writer or its dot.
fn goes_by(s: &Subject<'_>, write: &Op, name: &str) -> bool {
    value(write).unwrap_or("deleted") == name.trim_matches(['“', '”'])
        || value(write).and_then(short_form).is_some_and(|short| short == name)
        || name.strip_suffix("’s") == Some(&client_of(write))
        || dot_named(s, write, name).is_some()
}

fn is_via(write: &Op, node: NodeId) -> bool {
    write.coordinator.map_or(write.via, |(coordinator, _)| coordinator) == node
}

/// The dot of a write, if it has this name.
fn dot_named(s: &Subject<'_>, write: &Op, name: &str) -> Option<Dot> {
    let (dot, _) = write.dot?;
    (short_name(s, dot) == name).then_some(dot)
}

fn short_name(s: &Subject<'_>, dot: Dot) -> String {
    let recording = s.reading.run;
    let full = words::dot(recording.setup(), dot);
    full.replacen(recording.setup().name(dot.actor.node), recording.labels().get(dot.actor.node), 1)
}

fn covers(write: &Op, dot: Dot) -> bool {
    write.carried.as_ref().is_some_and(|context| context.vector().covers(dot))
}

/// How many writes of any key were made up to a dot, with a dot that `counts`.
fn writes_up_to(s: &Subject<'_>, last: Dot, counts: impl Fn(Dot) -> bool) -> usize {
    let dots = s.reading.run.trace().ops().iter().filter_map(|op| op.dot);
    dots.filter(|(dot, _)| counts(*dot) && (dot.actor.boot, dot.counter) <= (last.actor.boot, last.counter))
        .count()
}
