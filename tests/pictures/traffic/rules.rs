//! The sentences that count requests, and what makes each true.

use ringside_core::Versions;
use ringside_scene::text::rounded;
use ringside_sim::{Op, OpEnd, OpOutcome};

use crate::pictures::statement::{Rule, Subject};

pub(crate) const RULES: &[Rule] = &[
    ("{} request{}: {} ok, {} stale and {} failed.", |s, said| {
        Some(counts(s) == [said[0], said[2], said[3], said[4], "0"])
    }),
    ("{} request{}: {} ok, {} stale, {} failed and {} pending.", |s, said| {
        Some(counts(s) == [said[0], said[2], said[3], said[4], said[5]])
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
    ("Of the {} that succeeded, half took at most {}, and 99 % at most {}.", |s, said| {
        let of_kind = ended(s)
            .filter(|(op, end)| end.outcome == OpOutcome::Ok && op.kind.is_write() == (said[0] == "puts"));
        let took: Vec<_> = of_kind.map(|(op, end)| end.at.since(op.start)).collect();
        let least = |percent: usize| {
            let covers = |limit| took.iter().filter(|it| **it <= limit).count() * 100 >= took.len() * percent;
            took.iter().copied().filter(|limit| covers(*limit)).min().map(rounded)
        };
        Some([least(50)?, least(99)?] == said[1..])
    }),
];

fn ended<'a>(subject: &Subject<'a>) -> impl Iterator<Item = (&'a Op, &'a OpEnd)> {
    let position = subject.reading.now.position;
    subject.reading.run.trace().requests().iter().filter_map(move |op| Some((op, op.end_by(position)?)))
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
