//! The sentences that state how the two sides of a comparison differ. They describe only these two runs, and do not
//! generalise. A phone stacks the sides and may show only one, so each sentence must be true beside either.

use super::Stop;
use super::sides::Side;
use crate::facts::answer::{self, Flaw, Reply};
use crate::facts::balance::percent;
use crate::facts::cause::{self, Reach};
use crate::facts::timing::{self, TooSoon};
use crate::narration::narrate::Sentence;
use crate::narration::{text, wording};
use crate::story::{Performed, violation};
use crate::{Selection, View};
use ringside_core::{Quorum, Span};
use ringside_sim::check::Staleness;
use ringside_sim::guarantee::quorums_overlap;
use ringside_sim::{Claim, Op, Recording, Verdict, Versus, What};

pub(super) type Runs<'a> = [&'a Recording; 2];

/// Compares the largest shares of two rings at these positions; `None` if their nodes have the same number of tokens.
pub(super) fn shares(runs: Runs<'_>, positions: [u64; 2], names: &[Side; 2]) -> Option<Sentence> {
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
pub(super) fn keeps_its_level(op: &Op, versus: &Versus) -> bool {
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
pub(super) fn topic(runs: Runs<'_>, ops: [&Op; 2], flaws: [Option<Flaw>; 2]) -> &'static str {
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
pub(super) fn head_start(
    runs: Runs<'_>,
    gets: [&Op; 2],
    flaws: [Option<Flaw>; 2],
    names: &[Side; 2],
) -> Option<String> {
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
pub(super) fn too_soon(runs: Runs<'_>, gets: [&Op; 2], first: &Stop, names: &[Side; 2]) -> Option<Sentence> {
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

pub(super) fn on_both_sides(run: &Recording, op: &Op) -> String {
    format!("On both sides, the {} {}.", op.kind.name(), outcome(run, op))
}

pub(super) fn contrast(runs: Runs<'_>, ops: [&Op; 2], [left, right]: &[Side; 2]) -> String {
    let [first, second] = [0, 1].map(|side| outcome(runs[side], ops[side]));
    let contrast = format!("With {left}, the {} {first}; with {right}, it {second}.", ops[0].kind.name());
    // The headings leave out borrowed settings, but a sloppy quorum would seem to have failed.
    let has_failed = (0..2).any(|side| Flaw::of(runs[side], ops[side]).is_some_and(Flaw::is_failure));
    let is_borrower = Performed::missed_writes(runs[0]).iter().any(|it| it.contains(&ops[0].start_at));
    if has_failed && is_borrower {
        format!("{contrast} A missed write has a strict quorum.")
    } else {
        contrast
    }
}

pub(super) fn latency(op: &Op) -> Span {
    timing::duration(op).unwrap_or(Span::ZERO)
}

pub(super) fn speeds(ops: [&Op; 2], names: &[Side; 2]) -> Option<String> {
    let [one, other] = ops.map(|op| text::rounded(latency(op)));
    let [left, right] = names;
    (one != other)
        .then(|| format!("The {} takes {one} with {left}, and {other} with {right}.", ops[0].kind.name()))
}

pub(super) fn same(slowest: Option<[&Op; 2]>, names: &[Side; 2]) -> Sentence {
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
pub(super) fn remedy(runs: Runs<'_>, checked: [u64; 2], [left, right]: &[Side; 2]) -> (Sentence, bool) {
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

/// The first property that only one side violates, with that side.
pub(super) fn one_sided_property(runs: Runs<'_>, checked: [u64; 2]) -> Option<(Claim, usize)> {
    let violated = [0, 1].map(|side| violated(runs[side], checked[side]));
    // Convergence and ring agreement are checked only at the end of a run, and the right side may not have ended.
    let comparable = |claim: &Claim| !matches!(claim, Claim::Convergence | Claim::RingAgreement);
    (0..2).find_map(|side| {
        let mut own = violated[side].iter().copied().filter(comparable);
        Some((own.find(|claim| !violated[1 - side].contains(claim))?, side))
    })
}
