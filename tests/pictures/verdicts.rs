//! Rules for the verdict on a request, and for the causes that go with it.

use ringside_core::{Kind, NodeId, Note};
use ringside_sim::{Event, Judgement, Op, OpOutcome, Verdict, What};

use super::clients;
use super::reading::{Reading, replies, succeeded, value};
use super::statement::{Rule, Subject, items, lists, parts};

pub(crate) const RULES: &[Rule] = &[
    ("Fresh read: {} displaced {} {} timestamp{}.", |s, said| {
        let (get, winners) = (s.op?, s.writes(said[0]));
        // The loser's name may have several words.
        let rest = format!("{} {}", said[1], said[2]);
        let loser = rest.strip_suffix(" by its").or_else(|| rest.strip_suffix(" in a tie of"))?;
        let is_displaced =
            |loser: &&Op| winners.iter().any(|winner| displaces(s.reading, get, winner, loser));
        Some(s.reading.missed(get).is_empty() && s.writes(loser).iter().any(is_displaced))
    }),
    ("Fresh read: the {} timed out, but took effect.", |s, _| {
        let has_timed_out = |write: &&Op| outcome(write) == Some(OpOutcome::Unknown);
        Some(s.reading.missed(s.op?).is_empty() && s.reading.returned(s.op?).iter().any(has_timed_out))
    }),
    ("Fresh read: concurrent with the {}.", |s, _| {
        let get = s.op?;
        let is_pending = |write: &&Op| write.end_by(get.start_at).is_none();
        Some(s.reading.missed(get).is_empty() && s.reading.returned(get).iter().any(is_pending))
    }),
    ("Deleted data came back: the get returned {}.", |s, said| {
        Some(
            lists(said[0], &s.reading.returned(s.op?))
                && missed_since(s, None, "the tombstone was collected")?,
        )
    }),
    ("Deleted data came back: {}.", |s, said| missed_since(s, None, said[0])),
    ("It missed {}, since {}.", |s, said| missed_since(s, Some(said[0]), said[1])),
    ("The get missed it, since {}.", |s, said| missed_since(s, None, said[0])),
    ("Stale read: {} acked the write, but did not keep it.", |s, said| {
        let (get, node, reading) = (s.op?, s.node(said[0])?, s.reading);
        let has_no_better_cause = |write: &&Op| {
            reading.is_sent(write)
                && !reading.returned(get).iter().any(|found| reading.outranks(found, write))
                && !came_back(reading, get, write)
        };
        Some(replies(get).contains(&node) && reading.missed(get).iter().any(has_no_better_cause))
    }),
    ("The get missed the tombstone: its answer is the expected one.", |s, _| {
        Some(s.reading.missed(s.op?).iter().any(|write| value(write).is_none()))
    }),
    ("Older than the last read: it missed a write that the last get saw.", |s, _| {
        let (get, reading) = (s.op?, s.reading);
        let is_earlier =
            |op: &&Op| op.key == get.key && !op.kind.is_write() && succeeded(op, get.start_at - 1);
        let previous = reading.returned(reading.run.trace().ops().iter().rfind(is_earlier)?);
        Some(previous.iter().any(|write| !reading.returned(get).contains(write)))
    }),
    ("{}, get {} ✕ stale, misses {}.", |s, said| {
        let get = clients::latest(s, said[0])?;
        let (missed, about) = (s.reading.missed(get), Subject { op: Some(get), key: Some(&get.key), ..*s });
        Some(about.writes(said[2]).iter().any(|write| missed.contains(write)))
    }),
    ("The put of {} had timed out, but took effect.", |s, said| {
        let get = s.op?;
        let has_timed_out =
            |put: &Op| put.end_by(get.start_at).is_some_and(|end| end.outcome == OpOutcome::Unknown);
        Some(
            s.writes(said[0])
                .into_iter()
                .any(|put| has_timed_out(put) && s.reading.returned(get).contains(&put)),
        )
    }),
    ("It misses {}.", |s, said| {
        let missed = s.reading.missed(s.op?);
        Some(s.writes(said[0]).iter().any(|write| missed.contains(write)))
    }),
    ("It supersedes the {} siblings.", |s, said| {
        let (put, writes) = (s.op?, s.reading.writes(s.key?));
        let superseded = writes.iter().filter(|write| s.reading.supersedes(put, write)).count();
        Some(s.reading.returned(put) == [put] && superseded >= said[0].parse().ok()?)
    }),
    ("It supersedes the {} siblings, which {} saw in the ack of the last {}.", |s, said| {
        let put = s.op?;
        let is_own = |op: &&Op| op.client == put.client && op.key == put.key && succeeded(op, put.start_at);
        let last = s.reading.run.trace().requests().iter().rfind(|op| op.id != put.id && is_own(op))?;
        let seen = s.reading.returned(last);
        let is_resolved = seen.iter().all(|write| s.reading.supersedes(put, write));
        let is_told = last.kind.name() == said[2] && seen.len().to_string() == said[0];
        Some(s.reading.returned(put) == [put] && is_resolved && is_told)
    }),
    ("Their values are gone unless this put has them: merging is the application’s job.", |s, _| {
        Some(value(s.op?).is_some() && s.reading.returned(s.op?) == [s.op?])
    }),
    ("The {} succeeded", |s, _| Some(succeeded(s.op?, s.reading.now.position))),
    ("The delete succeeded.", |s, _| Some(succeeded(s.op?, s.reading.now.position))),
    ("The {} failed", |s, _| Some(outcome(s.op?)? == OpOutcome::Failed)),
    ("The {} timed out", |s, _| Some(outcome(s.op?)? == OpOutcome::Unknown)),
    ("The {} failed: {}.", |s, said| Some(outcome(s.op?)? == OpOutcome::Failed && fails(s, said[1])?)),
    ("The {} timed out: {}.", |s, said| Some(outcome(s.op?)? == OpOutcome::Unknown && fails(s, said[1])?)),
    ("The client got no answer.", |s, _| fails(s, "the client got no answer")),
    ("Read repair reached {}.", |s, said| fails(s, &format!("read repair reached {}", said[0]))),
    ("0 of {} required replicas are available.", |s, said| {
        fails(s, &format!("0 of {} required replicas are available", said[0]))
    }),
    ("Only {} required replicas {}.", |s, said| {
        fails(s, &format!("{} required replicas {}", said[0], said[1]))
    }),
    ("It may still take effect.", |s, _| Some(outcome(s.op?)? == OpOutcome::Unknown)),
    ("{} discarded {} has the same timestamp, {}, and wins the tie.", |s, said| {
        // Both values may contain the colon that separates them.
        let mut winners = said[1].match_indices(": ").map(|(at, colon)| &said[1][at + colon.len()..]);
        let put = s.op?;
        Some(winners.any(|winner| wins(s, &format!("{winner} won a tie of timestamps"), put)))
    }),
    ("{}: {} discarded {}: older timestamp.", |s, _| {
        let (put, reading) = (s.op?, s.reading);
        Some(reading.writes(&put.key).iter().any(|other| reading.timestamp(other) > reading.timestamp(put)))
    }),
    ("{}: {} discarded {}: lost the tie.", |s, _| {
        let (put, reading) = (s.op?, s.reading);
        let ties =
            |other: &&Op| reading.timestamp(other) == reading.timestamp(put) && reading.outranks(other, put);
        Some(reading.writes(&put.key).iter().any(ties))
    }),
    ("At {}: {}discarded: {}.", |s, said| {
        let (node, run) = (s.node(said[0])?, s.reading.run);
        let whole = Reading::at(run, run.len());
        let is_dropped = |write: &Op| write.dot.is_some() && prefers_another(&whole, node, write);
        let is_lost = !said[1].contains('✕') || s.reading.reported_lost().is_some();
        Some(is_lost && run.trace().ops().iter().any(is_dropped))
    }),
    ("At {}: {}, read repair.", |s, said| {
        let (node, run) = (s.node(said[0])?, s.reading.run);
        let stores_it = |(position, event): (u64, &Event)| {
            event.notes.iter().any(|note| {
                let Note::Repairs { key, to, .. } = note else { return false };
                let then = Reading::at(run, position);
                // Under a workload, a later write may have arrived since the node read its own copy.
                let has = |write: &Op| {
                    then.stored(node, key).iter().any(|it| *it == write || then.beats(it, write))
                };
                let is_stored = |chip: &String| {
                    s.writes(if chip == "deleted" { "the delete" } else { chip }).into_iter().any(has)
                };
                *to == node && items(said[1]).iter().all(is_stored)
            })
        };
        Some((1..).zip(run.trace().events()).any(stores_it))
    }),
    ("At {}: {}, stale copy.", |s, said| {
        let (node, reading) = (s.node(said[0])?, s.reading);
        let has_stale_copy = |get: &Op| {
            let own = reading.writers(get.own.as_ref());
            let writes = Reading::at(reading.run, reading.run.len()).writes(&get.key);
            get.coordinator.is_some_and(|(coordinator, _)| coordinator == node)
                && own.iter().any(|held| writes.iter().any(|later| reading.supersedes(later, held)))
        };
        Some(reading.run.trace().ops().iter().any(has_stale_copy))
    }),
];

/// The sentences of a comparison that name a verdict on its request. They come after the more specific ones of `rules`.
pub(crate) const COMPARISONS: &[Rule] = &[
    ("On both sides, the {} {}.", |s, said| {
        Some(Side::both(s)?.iter().all(|side| side.ends_as(said[1]) == Some(true)))
    }),
    ("With {}, the get began {} earlier, since the {} ended sooner.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(if left.is_stale() { left.op.start < right.op.start } else { right.op.start < left.op.start })
    }),
    ("The timing of the get differs.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(
            left.op.start != right.op.start
                && left.reading.preference(left.op) == right.reading.preference(right.op),
        )
    }),
    (
        "With {}, it begins {} earlier, before {} gives up on {}, so it asks no fallback and fails.",
        |s, said| {
            let mut sides = Side::both(s)?;
            sides.sort_by_key(|side| succeeded(side.op, u64::MAX));
            let [early, late] = sides;
            let asked = early.reading.fan_out(early.op);
            Some(
                early.op.start < late.op.start
                    && early.op.coordinator?.0 == s.node(said[2])?
                    && asked.iter().all(|node| early.reading.preference(early.op).contains(node))
                    && s.all(said[3], |node| asked.contains(&node) && !replies(early.op).contains(&node))?
                    && !late.reading.fallbacks(late.op).is_empty(),
            )
        },
    ),
    ("With {}, the {} {}; with {}, it {}.", |s, said| {
        let [left, right] = Side::both(s)?;
        Some(left.ends_as(said[2])? && right.ends_as(said[4])?)
    }),
    ("The answers differ.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(outcome(left.op) != outcome(right.op) || left.values() != right.values())
    }),
    ("The same answer gets different verdicts.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(left.values() == right.values() && (left.is_stale() || right.is_stale()))
    }),
    ("Only one side violates “{}”.", |s, said| {
        let is_violated = |reading: &Reading<'_>| {
            let is_named = |found: &&Judgement| ringside_scene::text::property(found.claim) == said[0];
            let verdicts = reading.run.judge(reading.now.position);
            verdicts.iter().find(is_named).map(|found| found.verdict == Verdict::Broken)
        };
        Some(is_violated(s.reading)? != is_violated(s.other?)?)
    }),
    ("This read is stale on one side only.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(left.is_stale() != right.is_stale())
    }),
    ("This read is stale on the side without quorum overlap.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(left.is_stale_without_the_overlap_of(&right) || right.is_stale_without_the_overlap_of(&left))
    }),
    ("This request succeeds on one side only.", |s, _| {
        let [left, right] = Side::both(s)?;
        Some(succeeded(left.op, u64::MAX) != succeeded(right.op, u64::MAX))
    }),
    ("Too many replicas are down for a strict quorum.", |s, _| {
        let failed = Side::both(s)?.into_iter().find(|side| !succeeded(side.op, u64::MAX))?;
        let (op, run) = (failed.op, failed.reading.run);
        let then = Reading::at(run, op.start_at);
        let running = then.replicas(&op.key).into_iter().filter(|node| then.now.nodes[node.index()].runs());
        Some(running.count() < run.trace().level(run.setup(), op).of(then.now.replicas()) as usize)
    }),
];

/// The request of a comparison on one of its sides.
struct Side<'a> {
    reading: &'a Reading<'a>,
    op: &'a Op,
}

impl<'a> Side<'a> {
    fn both(s: &Subject<'a>) -> Option<[Self; 2]> {
        let right = s.other?.run.trace().op_named(&s.op?.id)?;
        Some([Self { reading: s.reading, op: s.op? }, Self { reading: s.other?, op: right }])
    }

    fn is_stale(&self) -> bool {
        !self.reading.missed(self.op).is_empty()
    }

    /// The values that it returned, sorted.
    fn values(&self) -> Vec<&'a str> {
        let mut values: Vec<&str> = self.reading.returned(self.op).into_iter().filter_map(value).collect();
        values.sort_unstable();
        values
    }

    /// `succeeds`, `returns milk, which is stale`.
    fn ends_as(&self, words: &str) -> Option<bool> {
        let expected = match words {
            "succeeds" => OpOutcome::Ok,
            "fails" => OpOutcome::Failed,
            "times out" => OpOutcome::Unknown,
            _ => {
                let found = words.strip_prefix("returns ")?;
                let misses = found.ends_with("is stale") || found.ends_with("misses the tombstone");
                let values = found.split(", which is").next()?.split(", but misses").next()?;
                return Some(lists(values, &self.reading.returned(self.op)) && misses == self.is_stale());
            }
        };
        Some(outcome(self.op)? == expected)
    }

    /// Whether this side missed a write with which it had no node in common, and the other side had one.
    fn is_stale_without_the_overlap_of(&self, fresh: &Self) -> bool {
        let meets = |write: &Op, get: &Op| replies(write).iter().any(|node| replies(get).contains(node));
        let decides = |write: &&Op| {
            let there = fresh.reading.run.trace().op_named(&write.id);
            !meets(write, self.op)
                && there
                    .is_some_and(|there| meets(there, fresh.op) && fresh.reading.reflects(fresh.op, there))
        };
        self.reading.missed(self.op).iter().any(decides)
    }
}

fn outcome(op: &Op) -> Option<OpOutcome> {
    Some(op.end.as_ref()?.outcome)
}

pub(crate) fn are_concurrent(reading: &Reading<'_>, writes: &[&Op]) -> bool {
    writes.iter().all(|one| writes.iter().all(|other| !reading.supersedes(one, other)))
}

/// Whether a node did not store a write when it arrived, and a write that outranks it existed by then.
pub(crate) fn prefers_another(reading: &Reading<'_>, node: NodeId, write: &Op) -> bool {
    let own = write.coordinator.filter(|(coordinator, _)| *coordinator == node).map(|(_, since)| since);
    own.or_else(|| reading.delivery(write, Kind::Write, node)).is_some_and(|arrived| {
        let then = Reading::at(reading.run, arrived);
        !then.stored(node, &write.key).contains(&write)
            && then.writes(&write.key).iter().any(|other| then.outranks(other, write))
    })
}

/// Whether a get returned `winner` in place of an acknowledged write that it does not supersede.
pub(crate) fn displaces(reading: &Reading<'_>, get: &Op, winner: &Op, loser: &Op) -> bool {
    reading.returned(get).contains(&winner)
        && succeeded(loser, get.start_at)
        && reading.outranks(winner, loser)
        && !reading.supersedes(winner, loser)
}

/// Whether a clause such as `tea has a later timestamp` is true of the write that lost.
pub(crate) fn wins(s: &Subject<'_>, clause: &str, loser: &Op) -> bool {
    let later = clause.strip_suffix(" has a later timestamp");
    let tied = clause.strip_suffix(" won a tie of timestamps");
    let is_true = |winner: &&Op| {
        let is_tie = s.reading.timestamp(winner) == s.reading.timestamp(loser);
        winner.key == loser.key && s.reading.outranks(winner, loser) && is_tie == tied.is_some()
    };
    later.or(tied).is_some_and(|winner| s.writes(winner).iter().any(is_true))
}

/// Whether a get returned data that this write had deleted, and one of its replies came from a node that had collected the
/// tombstone.
fn came_back(reading: &Reading<'_>, get: &Op, delete: &Op) -> bool {
    let is_deleted = |found: &&Op| value(found).is_some() && reading.supersedes(delete, found);
    let collectors =
        Reading::at(reading.run, get.end.as_ref().map_or(0, |end| end.position)).collectors(delete);
    reading.returned(get).iter().any(is_deleted) && replies(get).iter().any(|node| collectors.contains(node))
}

/// Whether the get missed a write, with this name if one is given, for the cause in `clause`.
fn missed_since(s: &Subject<'_>, name: Option<&str>, clause: &str) -> Option<bool> {
    let get = s.op?;
    // A close-up's caption has the causes that are otherwise only in the verdict.
    let of_verdict = s.reading.followed.and_then(|_| super::verdict(&format!("Stale read: {clause}."), s));
    let is_true = |write: &&Op| {
        let is_cause = if clause == "the tombstone was collected" {
            came_back(s.reading, get, write)
        } else if let Some((_, is_true)) = of_verdict {
            is_true
        } else {
            wins(s, clause, write)
        };
        is_cause && name.is_none_or(|name| s.writes(name).contains(write))
    };
    Some(s.reading.missed(get).iter().any(is_true))
}

/// Whether the request did not succeed, for the cause in `clause`.
pub(crate) fn fails(s: &Subject<'_>, clause: &str) -> Option<bool> {
    let (op, reading) = (s.op?, s.reading);
    let end = op.end.as_ref().filter(|end| end.outcome != OpOutcome::Ok)?;
    let is_down = |node: NodeId| !Reading::at(reading.run, op.start_at).now.nodes[node.index()].runs();
    if let Some(said) = parts("node {} is down", clause) {
        return Some(op.via == s.node(said[0])? && is_down(op.via));
    }
    if clause == "the client got no answer" {
        return Some(reading.events().any(|(_, event)| event.what == What::GaveUp(op.request)));
    }
    let has_crashed = |(node, since): (NodeId, u64)| {
        let stops = |what: &What| matches!(what, What::Act { act, .. } if act.stops() == Some(node));
        let mut during = reading.events().filter(|(position, _)| (since..end.position).contains(position));
        Some(during.any(|(_, event)| stops(&event.what)) && fails(s, "the client got no answer")?)
    };
    if clause == "the coordinator crashed before it answered" {
        return has_crashed(op.coordinator?);
    }
    if let Some(said) = parts("node {} crashed before it could answer", clause) {
        let handler = op.coordinator.unwrap_or((op.via, op.start_at));
        return Some(handler.0 == s.node(said[0])? && has_crashed(handler)?);
    }
    if clause == "no replica replied in time" {
        return Some(super::coordinators::nobody_replied(reading, op));
    }
    let repairs = clause.strip_prefix("read repair reached ");
    let said = parts("{} of {} {}", repairs.unwrap_or(clause).trim_start_matches("only "))?;
    let (have, need): (usize, usize) = (said[0].parse().ok()?, said[1].parse().ok()?);
    let is_shown = if repairs.is_some() {
        reading.now.config.read_repair == ringside_core::ReadRepair::Blocking
    } else if said[2].starts_with("required") {
        end.is_unavailable() && reading.messages(op, Kind::Write).is_empty()
    } else {
        have == end.replies.len()
    };
    Some(is_shown && have < need)
}
