//! The requirements of a challenge in words: why each is met or not, and where it fails.

use super::violation::Violation;
use crate::facts::answer::{self, Flaw, Reply};
use crate::facts::writes::{Defeat, newest};
use crate::narration::{text, wording};
use crate::{Selection, View};
use ringside_core::Versions;
use ringside_sim::Failure;
use ringside_sim::challenge::{Attempt, Challenge, Need, Standing};
use ringside_sim::{Claim, Expected, Op, OpOutcome, Recording, Verdict};
use std::ops::RangeInclusive;

/// One requirement of a challenge, and whether the reader's settings meet it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The author's wording of the requirement, in inline Markdown.
    pub text: String,
    /// Whether the requirement is met.
    pub is_met: bool,
    /// Why the requirement is met or not, as plain text.
    pub why: String,
    /// The positions to replay to show how the requirement fails; `None` if the run shows no failure.
    pub failure: Option<RangeInclusive<u64>>,
    /// Whether a failure can be shown: one in this run, or else a counterexample that still has to be searched for.
    pub can_be_watched: bool,
}

impl Requirement {
    /// All requirements of a challenge, each with its result in `attempt`.
    #[must_use]
    pub fn all(challenge: &Challenge, attempt: &Attempt) -> Vec<Self> {
        Self::in_story("this story", challenge, attempt)
    }

    /// Like [`Requirement::all`], but worded for a reader who is watching a run other than the attempt's.
    #[must_use]
    pub fn beside_another_story(challenge: &Challenge, attempt: &Attempt) -> Vec<Self> {
        Self::in_story("the original story", challenge, attempt)
    }

    fn in_story(story: &str, challenge: &Challenge, attempt: &Attempt) -> Vec<Self> {
        let run = &attempt.run;
        let of = |(index, need): (usize, &Need)| {
            let standing = &attempt.needs[index];
            let guarantee = attempt.guarantees[index].as_ref();
            let (why, failure) = match standing {
                Standing::Guaranteed(_, why) if let Some(guarantee) = guarantee => {
                    (format!("{}: {why}.", text::capital(&guarantee.to_string())), None)
                }
                // The text does not add that the requirement held: the checker does not count an overwritten write as lost, but
                // a reader may.
                Standing::NotGuaranteed(why) if run.setup().config.versions == Versions::LastWriteWins => {
                    (format!("Not guaranteed: {why}."), None)
                }
                Standing::NotGuaranteed(why) => {
                    (format!("Not guaranteed, although it held in {story}: {why}."), None)
                }
                Standing::Failed { expected, position, why } => {
                    let (own, positions) = failure(run, expected, *position);
                    (own.unwrap_or_else(|| why.clone()), positions)
                }
                Standing::Held | Standing::Guaranteed(..) => (format!("Held in {story}."), None),
            };
            let can_be_watched = failure.is_some() || matches!(standing, Standing::NotGuaranteed(_));
            Self { text: need.text.clone(), is_met: standing.is_met(), why, failure, can_be_watched }
        };
        challenge.needs.iter().enumerate().map(of).collect()
    }
}

/// The positions to replay for a failure at `end`. They begin just before the request `first`, or else just before the last
/// action up to `end`.
fn lead_up(run: &Recording, first: Option<&Op>, end: u64) -> RangeInclusive<u64> {
    let action = || run.trace().act_positions().iter().copied().rfind(|position| *position <= end);
    first.map(|op| op.start_at).or_else(action).unwrap_or(0).min(end).saturating_sub(1)..=end
}

fn ending_at(run: &Recording, position: u64) -> Option<&Op> {
    run.trace().requests().iter().find(|op| op.end.as_ref().is_some_and(|end| end.position == position))
}

/// Describes an expectation that had failed when it was checked at position `checked`. Returns a sentence, if there is a plainer
/// one than the checker's, and the positions that show the failure.
fn failure(
    run: &Recording,
    expected: &Expected,
    checked: u64,
) -> (Option<String>, Option<RangeInclusive<u64>>) {
    match expected {
        Expected::Operation { id, .. } => {
            let Some(op) = run.trace().op_named(id) else { return (None, None) };
            let Some(end) = op.end_by(checked) else { return (None, Some(lead_up(run, Some(op), checked))) };
            (
                look(run, end.position, |view| of_request(view, op, expected)),
                Some(lead_up(run, Some(op), end.position)),
            )
        }
        Expected::Claim { claim, verdict: Verdict::Holds } => failed_property(run, *claim, checked),
        Expected::Claim { .. } => (None, None),
        Expected::Stored { .. } | Expected::Hints(_) => (None, Some(lead_up(run, None, checked))),
    }
}

/// As [`failure`], for a property that was expected to hold.
fn failed_property(
    run: &Recording,
    claim: Claim,
    checked: u64,
) -> (Option<String>, Option<RangeInclusive<u64>>) {
    let Some(found) = Violation::find(run, &[claim], checked) else {
        let unchecked = run.judge(checked).into_iter().find(|it| it.claim == claim);
        return (unchecked.map(|it| format!("This run cannot show it. {}", it.why)), None);
    };
    let own = look(run, found.position, |view| of_violation(view, &found));
    let first = found.judgement.ops.first().and_then(|id| run.trace().op_named(id));
    // The replay begins at the first request that the checker names only if no unrelated request follows it, since the reader
    // would have to wait through those.
    let is_direct = |first: &&Op| {
        let is_between = |op: &&Op| (first.start_at..found.position).contains(&op.start_at);
        run.trace().requests().iter().filter(is_between).all(|op| found.judgement.ops.contains(&op.id))
    };
    let first = first.filter(is_direct);
    (own.or(Some(found.judgement.why)), Some(lead_up(run, first, found.position)))
}

/// Calls `look` with the view of a run at a position, with nothing selected.
fn look<T>(recording: &Recording, position: u64, look: impl FnOnce(&View<'_>) -> T) -> T {
    let snapshot = &recording.snapshot(position);
    let selection = &Selection::default();
    look(&View { recording, snapshot, position, now: recording.trace().time_of(position), selection })
}

/// A request by its client and kind: `Bob's put`.
fn whose(op: &Op) -> String {
    format!("{}'s {}", text::client_first(&op.client), op.kind.name())
}

fn of_request(view: &View<'_>, op: &Op, expected: &Expected) -> Option<String> {
    let Expected::Operation { outcome, values, replies, .. } = expected else { return None };
    if let Some(failure) = op.failure() {
        let did = if Flaw::of(view.recording, op) == Some(Flaw::TimedOut) { "timed out" } else { "failed" };
        let is_unwanted = outcome.is_none_or(|outcome| outcome == OpOutcome::Ok);
        let spares_fallback = matches!(failure, Failure::TooFew { .. })
            && !op.kind.is_write()
            && view.recording.settings(view.snapshot).has_fallbacks();
        let rule = if spares_fallback {
            " Only a put turns to a fallback when a replica does not answer."
        } else {
            ""
        };
        return is_unwanted.then(|| {
            format!("{} {did}: {}.{rule}", whose(op), wording::failure_clause(failure, view, op, true))
        });
    }
    match (Reply::of(op)?, outcome.unwrap_or(OpOutcome::Ok), values, replies) {
        (Reply::Found(found), OpOutcome::Ok, Some(wanted), None) => {
            let wanted = text::list(wanted.iter().map(|value| text::value(view.trace(), value)).collect());
            Some(format!("{} returned {}, not {wanted}.", whose(op), wording::values(view.trace(), &found)))
        }
        (_, OpOutcome::Ok, None, Some(_)) => {
            Some(format!("{} waited for {}.", whose(op), text::nodes(view, &op.end.as_ref()?.replies)))
        }
        _ => None,
    }
}

fn of_violation(view: &View<'_>, Violation { judgement, position, .. }: &Violation) -> Option<String> {
    let run = view.recording;
    let trace = view.trace();
    if judgement.claim == Claim::NoLostWrites {
        let lost = trace.op_named(judgement.ops.first()?)?;
        let kept = newest(view.snapshot, &lost.key);
        let winner = kept.versions().first().and_then(|version| trace.op(version.request));
        let cause = winner.and_then(|winner| {
            Some(Defeat::undeserved(&run.write_order(), lost, winner)?.clause(&text::written(trace, winner)))
        });
        return Some(format!("{} was acknowledged, and then lost{}.", whose(lost), because(cause)));
    }
    let get = ending_at(run, *position).filter(|op| judgement.ops.contains(&op.id))?;
    let Reply::Found(found) = Reply::of(get)? else { return None };
    if Flaw::of(run, get) != Some(Flaw::Stale) {
        return None;
    }
    let cause = answer::missed(run, get)
        .first()
        .and_then(|write| wording::stale_cause(view, write, run.staleness(write, get)?));
    Some(format!(
        "{} returned {}, which is stale{}.",
        whose(get),
        wording::values(trace, &found),
        because(cause)
    ))
}

fn because(cause: Option<String>) -> String {
    cause.map(|cause| format!(": {cause}")).unwrap_or_default()
}
