//! The sentences that count requests, and what makes each true.

use std::collections::BTreeSet;

use ringside_core::{Span, Time, Versions};
use ringside_scene::text::{grouped, rounded_up};
use ringside_sim::scenario::span;
use ringside_sim::{Act, Event, Op, OpEnd, OpOutcome};

use super::demand::Covered;
use super::samples::{copies, latencies, percentile};
use super::split::Split;
use crate::pictures::outcomes::has_resurrection;
use crate::pictures::reading::Reading;
use crate::pictures::statement::{Rule, Subject, items};

pub(crate) const RULES: &[Rule] = &[
    ("{} request{}: {} ok, {} stale and {} failed.", |s, said| {
        Some(counts(s) == [said[0], said[2], said[3], said[4], "0"].map(ungrouped))
    }),
    ("{} request{}: {} ok, {} stale, {} failed and {} pending.", |s, said| {
        Some(counts(s) == [said[0], said[2], said[3], said[4], said[5]].map(ungrouped))
    }),
    ("{} failed put{} may have taken effect.", |s, said| {
        Some(said[0].parse() == Ok(ended(s).filter(|(_, end)| end.outcome == OpOutcome::Unknown).count()))
    }),
    ("The cluster lost {} acknowledged write{}.", |s, said| {
        let [all, raced] = losses(s);
        Some((all - raced..=all).contains(&said[0].parse().ok()?))
    }),
    ("Last-write-wins discarded {} concurrent write{}.", |s, said| {
        Some((1..=losses(s)[1]).contains(&said[0].parse().ok()?))
    }),
    ("Deleted data came back.", |s, _| Some(has_resurrection(s.reading.run, s.reading.now.position))),
    ("Both sides of a split wrote {} key{}; after the heal, {} became siblings.", |s, said| {
        let Split { keys, healed, siblings } = split(s);
        Some(!healed.is_empty() && [said[0], said[2]].map(str::parse) == [Ok(keys.len()), Ok(siblings.len())])
    }),
    ("Both sides of a split wrote {} key{}; last-write-wins keeps only one side’s value.", |s, said| {
        Some(s.reading.last_write_wins() && said[0].parse() == Ok(split(s).keys.len()))
    }),
    ("Both sides of a split wrote {} key{}.", |s, said| {
        let Split { keys, healed, .. } = split(s);
        Some(said[0].parse() == Ok(keys.len()) && healed.is_empty())
    }),
    ("The slow {} are those that {} {} while slow: {} that took over {}.", |s, said| {
        let limit = span(said[4]).ok()?;
        let is_of_kind = |op: &Op| said[0] == "requests" || op.kind.is_write() == (said[0] == "puts");
        let slow = ended(s).filter(|(op, end)| is_of_kind(op) && end.at.since(op.start) > limit);
        let handlers: Vec<_> = slow.map(|(op, _)| [Some(op.via), op.coordinator.map(|it| it.0)]).collect();
        let named: Vec<_> = items(said[1]).iter().map(|name| s.node(name)).collect();
        let of_named = handlers.iter().filter(|nodes| nodes.iter().any(|node| named.contains(node))).count();
        let all = handlers.len();
        Some(
            [format!("all {of_named}"), format!("{of_named} of the {all}")].contains(&said[3].to_owned())
                && 10 * of_named >= 9 * all,
        )
    }),
    (
        "In bars of {}, the median of the {} ranges from {} to {}, and the highest bar reaches {}.",
        |s, said| {
            let Reading { run, now, .. } = s.reading;
            let step = span(said[0]).ok()?;
            let bars =
                edges(s, step).map(|at| latencies(run, said[1] == "puts", &(at..at + step), now.position));
            let bars: Vec<_> = bars.filter(|bar| !bar.is_empty()).collect();
            let all = |percent| bars.iter().map(move |bar| percentile(bar, percent));
            let tails = [all(99).max()?, all(100).max()?].map(rounded_up);
            Some(
                [all(50).min()?, all(50).max()?].map(rounded_up) == said[2..4]
                    && tails.contains(&said[4].to_owned()),
            )
        },
    ),
    ("Sampled every {}, stale copies peak at {} and end at {}; hints held peak at {}.", |s, said| {
        let Reading { run, now, .. } = s.reading;
        let step = span(said[0]).ok()?;
        let is_over = run.story_is_over() && now.position == run.len();
        let end = run
            .load_period(now.position)?
            .ends
            .filter(|end| *end <= now.position)
            .or(is_over.then_some(now.position))
            .map(|end| run.trace().time_of(end));
        let last_start = run.trace().requests().iter().rfind(|op| op.is_of_workload())?.start;
        let has_ended = |at: &Time| *at <= last_start + step && (end.is_some() || *at <= now.at);
        let times = edges(s, step).map(|at| at + step).take_while(has_ended);
        let times = edges(s, step).take(1).chain(times).map(|at| end.map_or(at, |end| at.min(end)));
        let samples: Vec<_> = times.map(|at| copies(run, at)).collect();
        let peak = |which: usize| samples.iter().map(|it| it[which]).max();
        let hints = grouped(peak(1)?) + if peak(1)? > 0 { ", and those for one key merge" } else { "" };
        Some([grouped(peak(0)?), grouped(samples.last()?[0]), hints] == said[1..])
    }),
    ("Served, of {}: {}.", |s, said| {
        let covered = covered(s);
        let loads = said[1].trim_start_matches("from ").replace(" to ", ", ");
        let is_right = |load: &str| {
            load.split_once(' ')
                .is_some_and(|(name, share)| s.node(name).is_some_and(|it| covered.load(it) == share))
        };
        Some(loads.split(", ").all(is_right))
    }),
    ("No capacity is set, so load slows no node.", |s, _| Some(s.reading.now.capacity.limit().is_none())),
    ("The hot key {} has {} of the requests.", |s, said| {
        let covered = covered(s);
        let count = |key: &str| covered.requests().filter(|op| op.key.as_str() == key).count();
        let most = count(said[0]);
        let keys: BTreeSet<&str> = covered.requests().map(|op| op.key.as_str()).collect();
        Some(
            covered.share(|op| op.key.as_str() == said[0]) == said[1]
                && keys.into_iter().all(|key| count(key) <= most),
        )
    }),
    ("For {} key{}, most requests in some bar have failed.", |s, said| {
        Some(grouped(covered(s).failing().len()) == said[0])
    }),
    ("Failed{}, of the requests sent to each datacenter: {}.", |s, said| {
        let covered = covered(s);
        let centres = s.reading.run.setup().centres.iter();
        let counts: Vec<_> =
            centres.map(|it| format!("{} {}", it.name, covered.sent_to(&it.nodes).join(" of "))).collect();
        Some(counts.join(", ") == said[1])
    }),
    ("More requests are to come.", |s, _| {
        let mut whole = s.reading.run.clone();
        whole.run_story(u64::MAX);
        Some(
            whole
                .trace()
                .requests()
                .iter()
                .any(|op| op.is_of_workload() && op.start_at > s.reading.now.position),
        )
    }),
    ("Of the {} that succeeded, half took at most {}, and 99 % at most {}.", |s, said| {
        let of_kind = ended(s)
            .filter(|(op, end)| end.outcome == OpOutcome::Ok && op.kind.is_write() == (said[0] == "puts"));
        let took: Vec<_> = of_kind.map(|(op, end)| end.at.since(op.start)).collect();
        let least = |percent: usize| {
            let covers = |limit| took.iter().filter(|it| **it <= limit).count() * 100 >= took.len() * percent;
            took.iter().copied().filter(|limit| covers(*limit)).min().map(rounded_up)
        };
        Some([least(50)?, least(99)?] == said[1..])
    }),
];

/// The beginnings of the bars of a timeline, up to the subject's moment.
fn edges(subject: &Subject<'_>, step: Span) -> impl Iterator<Item = Time> {
    let Reading { run, now, .. } = subject.reading;
    let is_workload = |event: &Event| matches!(event.act(), Some(Act::Workload(_)));
    let start = run.trace().acts().find(|(_, event)| is_workload(event)).map(|(_, event)| event.at);
    let end = now.at;
    std::iter::successors(start, move |at| Some(*at + step)).take_while(move |at| *at <= end)
}

fn covered<'a>(subject: &Subject<'a>) -> Covered<'a> {
    Covered::at(subject.reading.run, subject.reading.now.position)
}

fn split<'a>(subject: &Subject<'a>) -> Split<'a> {
    Split::at(subject.reading.run, subject.reading.now.position)
}

fn ended<'a>(subject: &Subject<'a>) -> impl Iterator<Item = (&'a Op, &'a OpEnd)> {
    let position = subject.reading.now.position;
    subject.reading.run.trace().requests().iter().filter_map(move |op| Some((op, op.end_by(position)?)))
}

fn ungrouped(number: &str) -> String {
    number.replace(',', "")
}

/// The numbers of all requests, and of those that are ok, stale, failed and pending.
fn counts(subject: &Subject<'_>) -> [String; 5] {
    let run = subject.reading.run;
    let all = run.trace().requests().iter().filter(|op| op.start_at <= subject.reading.now.position).count();
    let failed = ended(subject).filter(|(_, end)| end.outcome != OpOutcome::Ok).count();
    let stale = ended(subject).filter(|(op, _)| run.missed_write(op).is_some()).count();
    let pending = all - ended(subject).count();
    [all, all - failed - stale - pending, stale, failed, pending].map(|count| count.to_string())
}

/// The number of lost writes, and of those among them that overlapped another write under last-write-wins.
fn losses(subject: &Subject<'_>) -> [usize; 2] {
    let run = subject.reading.run;
    let now = run.snapshot(subject.reading.now.position);
    let lost = run.lost_writes(&now);
    let precedes = |one: &Op, other: &Op| one.end_by(other.start_at.saturating_sub(1)).is_some();
    let has_raced = |write: &&&Op| {
        let mut others =
            subject.reading.writes(&write.key).into_iter().filter(|it| it.request != write.request);
        now.config.versions == Versions::LastWriteWins
            && others.any(|other| !precedes(other, write) && !precedes(write, other))
    };
    [lost.len(), lost.iter().filter(has_raced).count()]
}
