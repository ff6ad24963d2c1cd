//! The sentence that states how the two sides of a comparison differ. It describes only these two runs, and does not
//! generalise. A phone stacks the sides and may show only one, so each sentence must be true beside either.

use super::hindsight::untried_fault;
use super::sides::Side;
use super::traffic::Counted;
use super::{Extent, Stop};
use crate::facts::answer::{self, Flaw, Reply};
use crate::facts::balance::percent;
use crate::facts::cause::{self, Reach};
use crate::facts::timing::{self, TooSoon};
use crate::narration::narrate::Sentence;
use crate::narration::{text, wording};
use crate::story::violation;
use crate::{Selection, View};
use ringside_core::{Quorum, Span};
use ringside_sim::check::Staleness;
use ringside_sim::check::{Claim, Verdict};
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::{Op, Recording, Versus, What};

type Runs<'a> = [&'a Recording; 2];

/// The conclusion of a comparison: how its sides differ, or that they do not.
#[derive(Debug)]
pub(super) struct Point {
    /// The index of the stop, a pair of corresponding moments in the two runs, that shows the difference.
    pub(super) stop: usize,
    pub(super) sentence: Sentence,
    pub(super) shows: Difference,
    /// The sentence of the last stop, if that shows the counts of a workload.
    pub(super) counts: Option<Sentence>,
    /// The name of each side, made of the settings that differ.
    pub(super) names: [Side; 2],
}

/// The most important way in which the sides differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difference {
    None,
    /// A request takes another time, or a workload has its own latencies on each side.
    Speed,
    /// An answer or a property differs.
    Outcome,
}

impl Point {
    pub(super) fn of(
        runs: Runs<'_>,
        stops: &[Stop],
        extent: &Extent,
        versus: &Versus,
        omitted: usize,
    ) -> Self {
        let names = Side::both(runs[0], extent, versus);
        let last = stops.len() - 1;
        let requests = || stops.iter().enumerate().filter_map(|(at, stop)| Some((at, stop.ops(runs)?)));
        let flaws = |ops: [&Op; 2]| [0, 1].map(|side| Flaw::of(runs[side], ops[side]));
        let answer = requests().find(|(_, ops)| matches!(flaws(*ops), [left, right] if left != right));
        let answer = answer.or_else(|| requests().find(|(_, ops)| differs(runs, *ops)));
        let checked = [0, 1].map(|side| {
            if extent.is_counterexample { runs[side].len() } else { stops[last].spots[side].position }
        });
        let alarm = || requests().find(|(_, ops)| flaws(*ops)[0].is_some());
        let untried = extent.is_manual.then(|| untried_fault(runs[0], extent.ends)).flatten();
        let counted = Counted::of(runs, stops[last].spots.map(|spot| spot.position), extent);
        let has_other_point = answer.is_some() || extent.is_counterexample;
        let (stop, mut sentence, differs) = if let Some(counted) = &counted
            && (counted.workloads_differ() || counted.is_partial() || !has_other_point)
        {
            let property = if counted.differs() { None } else { property(runs, checked, &names) };
            let differs = counted.differs() || property.is_some();
            let further = property.or_else(|| shares(runs, checked, &names)).unwrap_or_default();
            (last, counted.sentence(&names).and(&further.whole()), differs)
        } else if extent.is_counterexample {
            let (sentence, differs) = remedy(runs, checked, &names);
            (alarm().filter(|(at, _)| at + 1 >= last).map_or(last, |(at, _)| at), sentence, differs)
        } else if let Some((at, ops)) = answer
            && let Some(sentence) = too_soon(runs, ops, &stops[0], &names)
        {
            (at, sentence, true)
        } else if let Some((at, ops)) = answer {
            let sentence = Sentence::new(topic(runs, ops, flaws(ops)), contrast(runs, ops, &names));
            (at, sentence.and(&head_start(runs, ops, flaws(ops), &names).unwrap_or_default()), true)
        } else if let Some(sentence) = property(runs, checked, &names) {
            (last, sentence, true)
        } else if let Some(untried) = &untried {
            (last, Sentence::new(untried, "No answer differs so far."), false)
        } else if let Some((at, ops)) = alarm() {
            (at, Sentence::new("No difference for clients.", on_both_sides(runs[0], ops[0])), false)
        } else if let Some(sentence) = shares(runs, checked, &names) {
            (last, sentence, false)
        } else {
            let slowest = requests()
                .max_by_key(|(_, ops)| latency(ops[0]).as_micros().abs_diff(latency(ops[1]).as_micros()));
            (slowest.map_or(last, |(at, _)| at), same(slowest.map(|(_, ops)| ops), &names), false)
        };
        if let Some(untried) = untried.filter(|_| differs || counted.is_some()) {
            sentence = sentence.and(&untried);
        }
        if requests().any(|(_, ops)| keeps_its_level(ops[1], versus)) {
            sentence = sentence.and("Requests with a level of their own keep it.");
        }
        if omitted > 0 {
            sentence = sentence.and(&format!(
                "The side with {} omits {} on messages that it does not send.",
                names[1],
                text::counted(omitted, "action")
            ));
        }
        let counts = counted
            .filter(|counted| !counted.is_filler(runs[0], extent))
            .map(|counted| if stop == last { sentence.clone() } else { counted.sentence(&names) });
        let shows = if differs {
            Difference::Outcome
        } else if counts.is_some()
            || stops[stop].ops(runs).is_some_and(|ops| alarm().is_none() && speeds(ops, &names).is_some())
        {
            Difference::Speed
        } else {
            Difference::None
        };
        Self { stop, sentence, shows, counts, names }
    }
}

/// Compares the largest shares of two rings at these positions; `None` if their nodes have the same number of tokens.
fn shares(runs: Runs<'_>, positions: [u64; 2], names: &[Side; 2]) -> Option<Sentence> {
    if runs[0].setup().vnodes == runs[1].setup().vnodes {
        return None;
    }
    let [left, right] = [0, 1].map(|side| runs[side].snapshot(positions[side]).plan.ring().balance());
    let [one, other] = [&left, &right].map(|ring| ring.shares().iter().map(|(_, part)| percent(*part)).max());
    let members = left.shares().len();
    Some(Sentence::new(
        format!(
            "The largest share of the ring is {} % with {}, and {} % with {}.",
            one?, names[0], other?, names[1]
        ),
        format!("A fair share is {} %.", (100 + members / 2) / members),
    ))
}

/// Whether a request sets its own consistency level, although the comparison changes the default R or W that would apply to it.
fn keeps_its_level(op: &Op, versus: &Versus) -> bool {
    let key = if op.kind.is_write() { "w" } else { "r" };
    op.level.is_some() && versus.values().iter().any(|(changed, _)| *changed == key)
}

/// The caption that compares the two sides' answers to one request.
pub(super) fn of_request(runs: Runs<'_>, ops: [&Op; 2], names: &[Side; 2]) -> Sentence {
    if differs(runs, ops) {
        Sentence::new(kind_of_difference(ops), contrast(runs, ops, names))
    } else {
        Sentence::new(on_both_sides(runs[0], ops[0]), speeds(ops, names).unwrap_or_default())
    }
}

/// Whether the two sides give a request different answers, or the same answer is flawed on one side only.
pub(super) fn differs(runs: Runs<'_>, ops: [&Op; 2]) -> bool {
    Flaw::of(runs[0], ops[0]) != Flaw::of(runs[1], ops[1]) || answers_differ(ops) == Some(true)
}

/// `None` until both sides have answered.
fn answers_differ(ops: [&Op; 2]) -> Option<bool> {
    Some(Reply::of(ops[0])?.differs(&Reply::of(ops[1])?))
}

/// The lead for a request that [`differs`], without a cause.
fn kind_of_difference(ops: [&Op; 2]) -> &'static str {
    if answers_differ(ops) == Some(false) {
        "The same answer gets different verdicts."
    } else {
        "The answers differ."
    }
}

/// The lead of the caption for a request whose answers differ: the cause of the difference, as far as the runs show one.
fn topic(runs: Runs<'_>, ops: [&Op; 2], flaws: [Option<Flaw>; 2]) -> &'static str {
    let is_failure = flaws.map(|flaw| flaw.is_some_and(Flaw::is_failure));
    match flaws {
        [Some(Flaw::Stale), None] | [None, Some(Flaw::Stale)]
            if overlap_decides(runs, ops, usize::from(flaws[1].is_some())) =>
        {
            "This read is stale on the side without quorum overlap."
        }
        [Some(Flaw::Stale), None] | [None, Some(Flaw::Stale)] => "This read is stale on one side only.",
        _ if is_failure[0] == is_failure[1] => kind_of_difference(ops),
        _ => match lack_of_replicas(runs, ops, usize::from(is_failure[1])) {
            Some(Reach::CutOff) => "CAP: the same partition, two choices.",
            Some(Reach::Down) => "Too many replicas are down for a strict quorum.",
            Some(Reach::Enough) | None => "This request succeeds on one side only.",
        },
    }
}

/// Calls `look` with the view of the run at the end of `op`. `None` if the request has not ended.
pub(super) fn at_the_end<T>(
    run: &Recording,
    op: &Op,
    look: impl FnOnce(&View<'_>) -> Option<T>,
) -> Option<T> {
    let end = op.end.as_ref()?;
    let selection = &Selection::default();
    look(&View {
        recording: run,
        snapshot: &run.snapshot(end.position),
        position: end.position,
        now: end.at,
        selection,
    })
}

/// Whether quorum overlap explains the difference: in the run with index `stale`, the get's quorum missed the write's, while in
/// the other run the two quorums had to overlap, and did.
fn overlap_decides(runs: Runs<'_>, gets: [&Op; 2], stale: usize) -> bool {
    let run = runs[stale];
    let get = gets[stale];
    let fresh = 1 - stale;
    let Some(write) = answer::missed(run, get).first().copied() else { return false };
    let is_disjoint = matches!(run.staleness(write, get), Some(Staleness::NoOverlap { .. }));
    let overlaps = at_the_end(runs[fresh], gets[fresh], |view| {
        let write = view.trace().op_named(&write.id)?;
        let get = gets[fresh];
        let r = cause::counted(get).len() as u32;
        let w = cause::counted(write).len() as u32;
        Some(
            quorums_overlap(view.snapshot.replicas(), r, w)
                && !cause::intact_overlap(view, write, get).is_empty(),
        )
    });
    is_disjoint && overlaps == Some(true)
}

/// Whether the replicas were down or cut off for a request that failed with a strict quorum in the run with index `failed`.
/// `None` unless a fallback counted for the same request in the other run.
fn lack_of_replicas(runs: Runs<'_>, ops: [&Op; 2], failed: usize) -> Option<Reach> {
    let run = runs[failed];
    let op = ops[failed];
    let other = 1 - failed;
    at_the_end(runs[other], ops[other], |view| cause::fallbacks(view, ops[other]).pop())?;
    let then = run.snapshot(op.start_at);
    Reach::of(&then, op, run.trace().level(run.setup(), op)).filter(|_| then.config.quorum == Quorum::Strict)
}

/// A caveat for a get that may be stale only because it began earlier. The second run keeps each step's delay after the previous
/// request, so a faster write makes the get begin sooner. The scenario file run with the same settings would keep the get's time.
fn head_start(runs: Runs<'_>, gets: [&Op; 2], flaws: [Option<Flaw>; 2], names: &[Side; 2]) -> Option<String> {
    let What::Act { step, .. } = runs[0].trace().event(gets[0].start_at)?.what else { return None };
    if runs[0].scenario().steps.get(step? as usize)?.when.awaited().is_some() {
        return None;
    }
    let stale = flaws.iter().position(|flaw| *flaw == Some(Flaw::Stale))?;
    let write = *answer::missed(runs[stale], gets[stale]).first()?;
    let other = runs[1 - stale].trace().op_named(&write.id)?;
    let sooner = other.end.as_ref()?.at.since(write.end.as_ref()?.at);
    let lead = |op: &Op, get: &Op| Some(get.start.since(op.end.as_ref()?.at));
    (sooner > Span::ZERO
        && other.start == write.start
        && lead(write, gets[stale]) == lead(other, gets[1 - stale])
        && [(runs[stale], write), (runs[1 - stale], other)]
            .into_iter()
            .any(|(run, write)| timing::arrives_just_after(run.trace(), write, gets[stale], sooner)))
    .then(|| {
        let earlier = text::rounded(sooner);
        let kind = write.kind.name();
        format!("With {}, the get began {earlier} earlier, since the {kind} ended sooner.", names[stale])
    })
}

/// The sentence for a get that fails in one run only because it began sooner; see [`TooSoon`]. `first` is the stop at which both
/// runs begin.
fn too_soon(runs: Runs<'_>, gets: [&Op; 2], first: &Stop, names: &[Side; 2]) -> Option<Sentence> {
    let TooSoon { side, earlier, silent } = TooSoon::of(runs, gets, first.spots.map(|spot| spot.at))?;
    at_the_end(runs[side], gets[side], |view| {
        let rest = format!(
            "With {}, it begins {} earlier, before {} gives up on {}, so it asks no fallback and fails.",
            names[side],
            text::rounded(earlier),
            view.name(gets[side].coordinator?.0),
            text::few(view, &silent)
        );
        Some(Sentence::new("The timing of the get differs.", rest))
    })
}

/// What is wrong with the answer to a get, as a clause with its comma; empty if nothing is.
pub(super) fn remark(run: &Recording, op: &Op) -> &'static str {
    match Flaw::of(run, op) {
        Some(Flaw::Stale) => ", which is stale",
        Some(Flaw::Older) => ", which is older than the last read",
        Some(Flaw::MissedTombstone) => ", but misses the tombstone",
        Some(Flaw::Failed | Flaw::TimedOut) | None => "",
    }
}

/// How a request ends, in the present tense: `succeeds`, `returns milk, which is stale`.
fn outcome(run: &Recording, op: &Op) -> String {
    let remark = remark(run, op);
    match Reply::of(op) {
        Some(Reply::Found(values)) => format!("returns {}{remark}", wording::values(run.trace(), &values)),
        Some(Reply::Written(_)) => "succeeds".to_owned(),
        Some(Reply::Failed) => "fails".to_owned(),
        Some(Reply::TimedOut) | None => "times out".to_owned(),
    }
}

fn on_both_sides(run: &Recording, op: &Op) -> String {
    format!("On both sides, the {} {}.", op.kind.name(), outcome(run, op))
}

fn contrast(runs: Runs<'_>, ops: [&Op; 2], [left, right]: &[Side; 2]) -> String {
    let [first, second] = [0, 1].map(|side| outcome(runs[side], ops[side]));
    format!("With {left}, the {} {first}; with {right}, it {second}.", ops[0].kind.name())
}

fn latency(op: &Op) -> Span {
    timing::duration(op).unwrap_or(Span::ZERO)
}

fn speeds(ops: [&Op; 2], [left, right]: &[Side; 2]) -> Option<String> {
    let [one, other] = ops.map(|op| text::rounded(latency(op)));
    (one != other)
        .then(|| format!("The {} takes {one} with {left}, and {other} with {right}.", ops[0].kind.name()))
}

fn same(slowest: Option<[&Op; 2]>, names: &[Side; 2]) -> Sentence {
    match slowest.and_then(|ops| speeds(ops, names)) {
        Some(speeds) => Sentence::new("The same answers to these steps, at another speed.", speeds),
        None => Sentence::new(
            "No difference for clients in these steps.",
            "Other timing or faults may still show one.",
        ),
    }
}

fn violated(run: &Recording, position: u64) -> Vec<Claim> {
    let results = run.judge(position).into_iter();
    results.filter(|result| result.verdict == Verdict::Broken).map(|result| result.claim).collect()
}

/// The caption for a comparison whose scenario expects a violated property, and whether the right side's settings remove that
/// violation.
fn remedy(runs: Runs<'_>, checked: [u64; 2], [left, right]: &[Side; 2]) -> (Sentence, bool) {
    let mut expected = violation::expected(runs[0]);
    let [before, after] = [0, 1].map(|side| violated(runs[side], checked[side]));
    expected.retain(|claim| before.contains(claim));
    let remains: Vec<Claim> = expected.iter().copied().filter(|claim| after.contains(claim)).collect();
    let listed = |claims: &[Claim]| {
        text::list(claims.iter().map(|claim| format!("“{}”", text::property(*claim))).collect())
    };
    if !remains.is_empty() {
        return (
            Sentence::new("The violation remains.", format!("Both sides violate {}.", listed(&remains))),
            false,
        );
    }
    let [ok_before, ok_after] =
        runs.map(|run| run.traffic(run.len()).counts()).map(|counts| counts.all() - counts.failed);
    let cost = if ok_after < ok_before { "Instead, a request fails or times out." } else { "" };
    let rest = format!("These steps violate {} with {left}, but not with {right}.", listed(&expected));
    (Sentence::new("Only one side has the violation.", rest).and(cost), true)
}

fn property(runs: Runs<'_>, checked: [u64; 2], names: &[Side; 2]) -> Option<Sentence> {
    let violated = [0, 1].map(|side| violated(runs[side], checked[side]));
    // Convergence and ring agreement are checked only at the end of a run, and the right side may not have ended.
    let comparable = |claim: &&Claim| !matches!(claim, Claim::Convergence | Claim::RingAgreement);
    [(0, 1), (1, 0)].into_iter().find_map(|(side, other)| {
        let claim =
            violated[side].iter().filter(comparable).find(|claim| !violated[other].contains(claim))?;
        let lead = format!("Only one side violates “{}”.", text::property(*claim));
        Some(Sentence::new(
            lead,
            format!("It is violated with {}, but not with {}.", names[side], names[other]),
        ))
    })
}
