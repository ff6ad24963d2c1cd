//! Rules for verdicts that are not about the scene's own request: the worst case of the settings, an exchange of Merkle roots,
//! and the answers in a diagram.

use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Key, Level, Message, NodeId};
use ringside_sim::{Op, OpOutcome, Verdict, Versus};

use super::reading::{Reading, client_of};
use super::statement::{Rule, Subject};

pub(crate) const RULES: &[Rule] = &[
    ("A read can be stale: {}. Written: {}. Read: {}. {}", |s, said| {
        let (written, read) = (nodes(s, said[1])?, nodes(s, said[2])?);
        let config = &s.reading.now.config;
        let meets = |nodes: &[NodeId], level: Level| {
            level.is_local() || level == Level::EachQuorum || nodes.len() == level.of(config.n) as usize
        };
        let are_disjoint = written.iter().all(|node| !read.contains(node));
        Some(are_disjoint && meets(&written, config.writes()) && meets(&read, config.reads()))
    }),
    ("Requests fail: the key has only {} replica{}", |s, said| {
        let (replicas, config) = (s.reading.replicas(&Key::new("any")).len(), &s.reading.now.config);
        let is_too_few = |level: Level| level.is_local() || level.of(config.n) as usize > replicas;
        Some(said[0].parse() == Ok(replicas) && (is_too_few(config.reads()) || is_too_few(config.writes())))
    }),
    ("The root hashes of {} and {} match.", |s, said| Some(comparisons(s, said)?.contains(&true))),
    ("Nodes {} and {} share no key.", |s, said| {
        Some(
            of_shared_keys(s, said, |sent, received| sent.is_empty() && received.is_empty())?.contains(&true),
        )
    }),
    ("The roots of {} and {} differ.", |s, said| Some(comparisons(s, said)?.contains(&false))),
    ("{} to {}: {}✕ stale.", |s, said| {
        Some(
            answered(s, said[1], OpOutcome::Ok)
                .any(|op| !op.kind.is_write() && !s.reading.missed(op).is_empty()),
        )
    }),
    ("{} to {}: ✕ failed.", |s, said| Some(answered(s, said[1], OpOutcome::Failed).next().is_some())),
    ("{}, {}: ✕ failed.", |s, said| Some(answered(s, said[0], OpOutcome::Failed).next().is_some())),
    ("It is violated with {}, but not with {}.", |s, said| {
        let violated = |side: &Reading<'_>| {
            let verdicts = side.run.judge(side.now.position).into_iter();
            verdicts.filter(|it| it.verdict == Verdict::Broken).map(|it| it.claim).collect::<Vec<_>>()
        };
        let is_named = |side: &Reading<'_>| {
            let settings = said[0].replace("read repair", "read_repair");
            // Settings that are named in prose fit either side.
            Versus::parse(&settings, side.run.file(), &side.now.config)
                .ok()
                .is_none_or(|it| it.keys().next().is_none())
        };
        let only =
            |side, other| is_named(side) && violated(side).iter().any(|it| !violated(other).contains(it));
        Some(only(s.reading, s.other?) || only(s.other?, s.reading))
    }),
];

fn nodes(s: &Subject<'_>, list: &str) -> Option<Vec<NodeId>> {
    list.split(", ").flat_map(|names| names.split(" and ")).map(|name| s.node(name)).collect()
}

/// The requests of a client that have ended in this way.
fn answered<'a>(s: &Subject<'a>, client: &str, outcome: OpOutcome) -> impl Iterator<Item = &'a Op> {
    let requests = s.reading.run.trace().requests().iter();
    requests.filter(move |op| {
        client_of(op).eq_ignore_ascii_case(client)
            && op.end.as_ref().is_some_and(|end| end.outcome == outcome)
    })
}

/// For each root hash that has passed between two nodes, whether they held the same versions of the keys that they shared.
fn comparisons(s: &Subject<'_>, names: &[&str]) -> Option<Vec<bool>> {
    of_shared_keys(s, names, |sent, received| sent == received)
}

/// For each root hash that has passed between two nodes, whether `holds` for the writes that they stored of each key that they shared.
fn of_shared_keys(s: &Subject<'_>, names: &[&str], holds: fn(&[&Op], &[&Op]) -> bool) -> Option<Vec<bool>> {
    let (run, pair) = (s.reading.run, [s.node(names[0])?, s.node(names[1])?]);
    let mut results = Vec::new();
    for sent in run.trace().messages() {
        let (from, to) = (sent.envelope.from, sent.envelope.to);
        let is_root =
            matches!(sent.envelope.message, Message::Merkle { comparison: Comparison::Root { .. }, .. });
        let arrival = sent.fate.filter(|fate| fate.lost.is_none() && fate.position <= s.reading.now.position);
        let Some(arrival) = arrival.filter(|_| is_root && pair.contains(&from) && pair.contains(&to)) else {
            continue;
        };
        let (sender, receiver) = (Reading::at(run, sent.sent_at), Reading::at(run, arrival.position));
        let keys = run.trace().ops().iter().map(|op| &op.key);
        let mut shared = keys.filter(|key| super::reading::share(&receiver.now, pair, key));
        results.push(shared.all(|key| holds(&sender.stored(from, key), &receiver.stored(to, key))));
    }
    Some(results)
}
