//! Rules for the sentences of *Why?* about a request.

use ringside_core::{Kind, NodeId, Note};
use ringside_sim::{Fate, MessageRecord, Op, OpOutcome};

use super::reading::{Reading, replies, succeeded, value};
use super::statement::{Rule, Subject, parts};
use super::verdicts::{are_concurrent, displaces, fails, prefers_another, wins};

pub(crate) const RULES: [&[Rule]; 3] = [OUTCOMES, MISSED, ABSENCES];

const OUTCOMES: &[Rule] = &[
    ("{}: {} decided, as the coordinator. It needed {} {}, and had {} from {}.", |s, said| {
        let op = s.op?;
        let is_coordinator = op.coordinator?.0 == s.node(said[1])?;
        let is_enough = succeeded(op, s.reading.now.position) && said[2].parse() == Ok(replies(op).len());
        Some(is_coordinator && is_enough && s.are(&said[5].replace(" itself", ""), &replies(op))?)
    }),
    ("{}: {} needed {} {}, and had {} when its timeout of {} expired.", |s, said| {
        fails(s, &format!("{} of {} {}", said[4], said[2], said[3]))
    }),
    ("{}: {} refused it at once, since it could count on {}.", |s, said| {
        let (op, end) = (s.op?, s.op?.end.as_ref()?);
        Some(end.outcome == OpOutcome::Failed && op.coordinator? == (s.node(said[1])?, end.position))
    }),
    ("{} coordinated the request, but {}.", |s, said| fails(s, said[1])),
    ("{} was down, so the request had no coordinator.", |s, said| {
        fails(s, &format!("node {} is down", said[0]))
    }),
    ("The outcome is unknown, not failed: {}.", |s, said| {
        let (put, end) = (s.op?, s.op?.end.as_ref()?);
        let had_it = |node| (put.start_at..=end.position).any(|at| holds(s.reading, at, node, put));
        let stored = parts("the write is on {}, and is not rolled back", said[0]);
        Some(end.outcome == OpOutcome::Unknown && stored.map_or(Some(true), |said| s.all(said[0], had_it))?)
    }),
    ("None of the nodes that answered held anything for the key.", |s, _| {
        Some(s.reading.returned(s.op?).is_empty())
    }),
    ("The answers that counted were empty, but one that did not count had {} ({}).", |s, said| {
        let (get, write) = (s.op?, s.write(said[0])?);
        let then = Reading::at(s.reading.run, get.start_at);
        let are_empty = replies(get).iter().all(|node| then.kept(*node, &get.key).is_empty());
        Some(are_empty && s.reading.returned(get).contains(&write))
    }),
    ("W = any: {} had no ack by its timeout, and acknowledged the write all the same.", |s, said| {
        Some(
            s.op?.coordinator?.0 == s.node(said[0])?
                && replies(s.op?).is_empty()
                && succeeded(s.op?, u64::MAX),
        )
    }),
    ("{} held {} ({}): that is the answer.", |s, said| is_the_answer(s, said[0], said[1])),
    ("The newest version that {} held is {} ({}).", |s, said| {
        Some(!s.reading.last_write_wins() && is_the_answer(s, said[0], said[1])?)
    }),
    ("Of the versions that {} held, {} ({}) wins by its timestamp.", |s, said| {
        Some(s.reading.last_write_wins() && is_the_answer(s, said[0], said[1])?)
    }),
    ("It returns siblings, {}: their puts were concurrent.", |s, _| {
        let returned = s.reading.returned(s.op?);
        Some(returned.len() > 1 && are_concurrent(s.reading, &returned))
    }),
];

const MISSED: &[Rule] = &[
    ("{} was acknowledged at {}, but when the get began no node held it.", |s, said| {
        Some(named(s, said[0])?.iter().any(|write| holders(s, write).is_empty()))
    }),
    ("{} was acknowledged at {}, but was {}on {} when the get began.", |s, said| {
        Some(named(s, said[0])?.iter().any(|write| s.are(said[3], &holders(s, write)) == Some(true)))
    }),
    ("The {} was acknowledged, but a concurrent write displaced it: {}.", |s, said| {
        let get = s.op?;
        let winner = *s.reading.returned(get).first()?;
        let losers = s.writes(said[0].strip_prefix("put of ").unwrap_or("the delete"));
        Some(losers.iter().any(|loser| displaces(s.reading, get, winner, loser) && wins(s, said[1], loser)))
    }),
    ("{} did not have it any more (at {}).", |s, said| {
        let (get, node) = (s.op?, s.node(said[0])?);
        lacks(s, node, |write| (0..get.start_at).any(|at| holds(s.reading, at, node, write)))
    }),
    ("{} did not have it: its own version {}, so it dropped this write.", |s, said| {
        let node = s.node(said[0])?;
        lacks(s, node, |write| prefers_another(s.reading, node, write))
    }),
    ("{} did not have it: the coordinator {} had discarded it.", |s, said| {
        let coordinator = s.node(said[1])?;
        lacks(s, s.node(said[0])?, |write| {
            write.coordinator.is_some_and(|(node, _)| node == coordinator)
                && prefers_another(s.reading, coordinator, write)
        })
    }),
    ("{} did not have it: the {}.", |s, said| {
        let began = s.op?.start_at;
        lacks(s, s.node(said[0])?, |write| is_as_said(s, write, began, said[1]) == Some(true))
    }),
    ("{} {} asked, too, but {} came sooner, and that was enough.", |s, said| {
        let get = s.op?;
        // The verb has no fixed words before it, so the list of nodes ends at the last space.
        let subject = format!("{} {}", said[0], said[1]);
        let is_slower = |node| !replies(get).contains(&node) && was_asked(s.reading, get, node);
        s.all(subject.rsplit_once(' ')?.0, is_slower)
    }),
    ("R + W = {} + {} is not more than N = {}: a get may miss every node that has it.", |s, said| {
        let (get, reading) = (s.op?, s.reading);
        let [r, w, n] = [said[0], said[1], said[2]].map(str::parse::<usize>);
        let (r, w, n) = (r.ok()?, w.ok()?, n.ok()?);
        let is_disjoint = |write: &&Op| {
            replies(write).len() == w && replies(write).iter().all(|node| !replies(get).contains(node))
        };
        let is_counted = r == replies(get).len() && n == reading.preference(get).len();
        Some(r + w <= n && is_counted && reading.missed(get).iter().any(is_disjoint))
    }),
];

const ABSENCES: &[Rule] = &[
    ("The {}, so {} could not answer.", |s, said| is_as_said(s, s.op?, moment(s)?, said[0])),
    ("{} was asked, but the {}.", |s, said| is_as_said(s, s.op?, moment(s)?, said[1])),
    ("{} forwarded the request, but the {}.", |s, said| is_as_said(s, s.op?, moment(s)?, said[1])),
    ("{} answered, but that did not count.", |s, said| {
        let (op, node) = (s.op?, s.node(said[0])?);
        Some(!replies(op).contains(&node) && was_asked(s.reading, op, node))
    }),
    ("{} was not asked.", |s, said| {
        Some(!was_asked(&Reading::at(s.reading.run, moment(s)?), s.op?, s.node(said[0])?))
    }),
    ("{} not waited for.", |s, said| {
        let counted = replies(s.op?);
        s.all(said[0].rsplit_once(' ')?.0, |node| !counted.contains(&node))
    }),
    ("{} was chosen to keep a hint for {}, which does not count towards W.", |s, said| {
        let (put, holder) = (s.op?, s.node(said[0])?);
        let stated = (put.request, holder, s.node(said[1])?);
        let is_stated = |note: &Note| matches!(note, Note::StandsIn { request, fallback, owner, .. } if (*request, *fallback, *owner) == stated);
        let is_chosen = s.reading.events().any(|(_, event)| event.notes.iter().any(is_stated));
        Some(is_chosen && put.kind.is_write() && !s.reading.fallbacks(put).contains(&holder))
    }),
    ("{} did not know yet that {} was unreachable, and chose it as the fallback for {}.", |s, said| {
        let (coordinator, chosen) = (s.node(said[0])?, s.node(said[1])?);
        let stated = (s.op?.request, chosen, s.node(said[2])?);
        let is_stated = |note: &Note| matches!(note, Note::StandsIn { request, fallback, owner, .. } if (*request, *fallback, *owner) == stated);
        let (position, _) = s.reading.events().find(|(_, event)| event.notes.iter().any(is_stated))?;
        let then = s.reading.run.snapshot(position);
        let is_trusted =
            then.nodes[coordinator.index()].beliefs(then.at).all(|it| it.member != chosen || it.up);
        Some(s.op?.coordinator?.0 == coordinator && is_trusted && !then.reachable(coordinator, chosen))
    }),
    ("{} stood in for {}: {}.", |s, said| {
        let stated = (s.op?.request, s.node(said[0])?, s.node(said[1])?, !said[2].ends_with("was suspected"));
        let is_stated = |note: &Note| {
            matches!(note, Note::StandsIn { request, fallback, owner, believed_up, .. }
                if (*request, *fallback, *owner, *believed_up) == stated)
        };
        Some(s.reading.events().any(|(_, event)| event.notes.iter().any(is_stated)))
    }),
];

/// A fault if *Why?* names a missed write although the get is not stale, or names none although it is.
pub(crate) fn misjudged(why: &[String], subject: &Subject<'_>) -> Option<String> {
    let get = subject.op.filter(|op| !op.kind.is_write() && succeeded(op, subject.reading.now.position))?;
    let names_one = why.iter().any(|sentence| sentence.contains(" was acknowledged at "));
    let is_stale = !subject.reading.missed(get).is_empty();
    (names_one != is_stale).then(|| format!("{why:?} disagrees with the checker on whether the get is stale"))
}

/// The position that *Why?* speaks of: the end of the request, or else the present.
fn moment(s: &Subject<'_>) -> Option<u64> {
    let now = s.reading.now.position;
    Some(s.op?.end_by(now).map_or(now, |end| end.position))
}

fn holds(reading: &Reading<'_>, position: u64, node: NodeId, write: &Op) -> bool {
    let kept = Reading::at(reading.run, position).kept(node, &write.key);
    kept.iter().any(|kept| *kept == write || reading.supersedes(kept, write))
}

/// The nodes that had a write when the get began.
fn holders(s: &Subject<'_>, write: &Op) -> Vec<NodeId> {
    let began = s.op.map_or(0, |get| get.start_at);
    s.reading.run.setup().nodes().filter(|node| holds(s.reading, began, *node, write)).collect()
}

/// The missed writes that fit a name such as `The put of milk, a newer write,`.
fn named<'a>(s: &Subject<'a>, words: &str) -> Option<Vec<&'a Op>> {
    let get = s.op?;
    let newer = words.strip_suffix(", a newer write,");
    let name = newer.unwrap_or(words).strip_prefix("The put of ").unwrap_or("the delete");
    let is_newer =
        |write: &Op| s.reading.returned(get).iter().any(|found| s.reading.supersedes(write, found));
    let mut missed = s.reading.missed(get);
    missed.retain(|write| s.writes(name).contains(write) && (newer.is_none() || is_newer(write)));
    Some(missed)
}

/// Whether a node that counted for the get lacked a missed write for which `cause` holds.
fn lacks(s: &Subject<'_>, node: NodeId, cause: impl Fn(&Op) -> bool) -> Option<bool> {
    let get = s.op?;
    let is_true = |write: &&Op| !holds(s.reading, get.start_at, node, write) && cause(write);
    Some(replies(get).contains(&node) && s.reading.missed(get).iter().any(is_true))
}

fn was_asked(reading: &Reading<'_>, op: &Op, node: NodeId) -> bool {
    let asks = reading.messages(op, if op.kind.is_write() { Kind::Write } else { Kind::Read });
    asks.iter().any(|sent| sent.envelope.to == node && sent.sent_at <= reading.now.position)
}

/// Whether words such as `write from A to B was lost (at 2 ms: B crashes)` are true of a request's message at a position.
fn is_as_said(s: &Subject<'_>, op: &Op, position: u64, words: &str) -> Option<bool> {
    let said = parts("{} from {} to {} was {}", words)?;
    let (from, to) = (s.node(said[1])?, s.node(said[2])?);
    let is_true = |sent: &MessageRecord| match sent.fate.filter(|fate| fate.position <= position) {
        None => said[3] == "still in flight",
        Some(Fate { lost: None, .. }) => false,
        Some(Fate { lost: Some(_), position, .. }) => {
            let then = Reading::at(s.reading.run, position).now;
            let has_cause = if said[3].contains("The network splits") {
                // A message that was sent into a partition is lost even if that heals before it is due.
                [then, Reading::at(s.reading.run, sent.sent_at).now]
                    .iter()
                    .any(|then| then.side(from) != then.side(to))
            } else {
                !said[3].contains(" crashes") || !then.nodes[to.index()].runs()
            };
            said[3].starts_with("lost") && has_cause
        }
    };
    let messages = op.sent.iter().map(|id| s.reading.run.trace().message(*id));
    Some(messages.filter(|sent| (sent.envelope.from, sent.envelope.to) == (from, to)).any(is_true))
}

/// Whether the get returned just this version, and these nodes counted for it.
fn is_the_answer(s: &Subject<'_>, nodes: &str, version: &str) -> Option<bool> {
    let get = s.op?;
    let [found] = s.reading.returned(get)[..] else { return Some(false) };
    let is_named =
        if version == "a tombstone" { value(found).is_none() } else { s.writes(version).contains(&found) };
    Some(is_named && s.all(nodes, |node| replies(get).contains(&node))?)
}
