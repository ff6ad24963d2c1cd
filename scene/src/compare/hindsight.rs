//! How a request that met a fault, failed or was stale would have ended with settings that the user changed afterwards.

use super::difference::{at_the_end, differs, remark};
use super::extent::most_events;
use super::governed::Governed;
use crate::facts::answer::{Flaw, Reply};
use crate::facts::faults::is_of_links;
use crate::facts::lag::Lag;
use crate::facts::{cause, sites};
use crate::narration::narrate::Sentence;
use crate::narration::{text, wording};
use crate::story::Performed;
use ringside_core::NodeId;
use ringside_sim::faults::Fault;
use ringside_sim::recording::Twin;
use ringside_sim::slices::at_once;
use ringside_sim::vocabulary::SETTINGS;
use ringside_sim::{Act, ConfigChange, Op, OpOutcome, Recording, Versus};

/// Whether a fault is in force at a position, or the last request before it fails or is stale. The run then says more about a
/// change of settings than the worst case does.
///
/// A fault is a member that is down, paused or slow, a partition or a changed link. Links that an experiment slows down to time a race do
/// not count.
#[must_use]
pub fn has_trouble(run: &Recording, position: u64) -> bool {
    has_fault(run, position) || flawed_request(run, position).is_some()
}

fn has_fault(run: &Recording, position: u64) -> bool {
    let is_trouble = |fault: &Fault| {
        matches!(fault, Fault::Down(_) | Fault::Paused(_) | Fault::Slow(..))
            || is_of_links(fault) && Performed::race_until(run, position).is_none()
    };
    run.faults().of_cluster().iter().any(|period| period.covers(position) && is_trouble(&period.fault))
}

/// The last request up to a position, if it fails or is stale.
fn flawed_request(run: &Recording, position: u64) -> Option<&Op> {
    last_request(run, position, Governed::All).filter(|op| Flaw::of(run, op).is_some_and(Flaw::is_alarm))
}

/// The caption for a change of settings at `position`. It says how the last request under the fault, or the one that failed or was
/// stale, would have ended with the new settings; or that no request has been made since the fault.
///
/// `None` if the event is no change of settings, or the run has no [trouble](has_trouble) there.
#[must_use]
pub fn hindsight(run: &Recording, position: u64) -> Option<Sentence> {
    let Some(Act::Set(change)) = run.trace().act_at(position) else { return None };
    let news = SETTINGS.iter().filter_map(|setting| setting.said(change)).collect();
    let lead = format!("The settings change: {}.", text::list(news));
    let noun = Governed::by(change).noun();
    let rest = if let Some(op) = reconsidered(run, position) {
        Repetition::of(run, op, position)?.sentence(run, op)?
    } else if !has_fault(run, position) {
        flawed_request(run, position).map(|_| format!("That applies from the next {noun} on."))?
    } else {
        let (_, fault) = latest_fault(run, position)?;
        if waits_for_copies(run, change, position) {
            "The new replicas fetch their copies first.".to_owned()
        } else {
            format!("No {noun} has been made since {fault}.")
        }
    };
    Some(Sentence::new(lead, rest))
}

/// The request whose two durations the [`hindsight`] at `position` compares, and the settings under which it has the second one.
/// `None` if that caption compares no durations.
#[must_use]
pub fn compared_durations(run: &Recording, position: u64) -> Option<(&Op, Versus)> {
    let op = reconsidered(run, position)?;
    let repetition = Repetition::of(run, op, position)?;
    let twin = repetition.twin.run();
    durations([run, twin], [op, twin.trace().op_named(&op.id)?])?;
    Some((op, repetition.versus))
}

/// The request that a change of settings at `position` is tried on: the last one under the fault, or the one that failed or was stale.
fn reconsidered(run: &Recording, position: u64) -> Option<&Op> {
    let Some(Act::Set(change)) = run.trace().act_at(position) else { return None };
    let governed = Governed::by(change);
    if has_fault(run, position) {
        let (begun, _) = latest_fault(run, position)?;
        last_request(run, position, governed).filter(|op| op.end_by(begun).is_none())
    } else {
        flawed_request(run, position).filter(|op| governed.includes(op))
    }
}

/// Whether the change at `position` raises N, and requests do not use the new N yet.
fn waits_for_copies(run: &Recording, change: &ConfigChange, position: u64) -> bool {
    change.n.is_some_and(|n| {
        let then = run.snapshot(position);
        then.config.gossip.is_some() && !then.config.changes_n_at_once() && n > then.replicas()
    })
}

/// The sentence that says that no request has been made between the latest fault and `position`; `None` if one has, or if there
/// is no fault.
pub(super) fn untried_fault(run: &Recording, position: u64) -> Option<String> {
    let (begun, fault) = latest_fault(run, position)?;
    let is_untried = last_request(run, position, Governed::All).is_none_or(|op| op.end_by(begun).is_some());
    is_untried.then(|| format!("No request has been made since {fault}."))
}

fn last_request(run: &Recording, position: u64, governed: Governed) -> Option<&Op> {
    let requests = run.trace().requests();
    let begun = requests.range(..requests.partition_point(|op| op.start_at <= position));
    begun.iter().rfind(|op| governed.includes(op))
}

/// The position at which the latest fault up to `position` began, and its beginning as a clause.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other faults are no trouble")]
fn latest_fault(run: &Recording, position: u64) -> Option<(u64, String)> {
    let mut begun = run.faults().all().iter().rev().filter(|period| period.from.position <= position);
    begun.find_map(|period| {
        let at = period.from.position;
        let name = |node: NodeId| match &sites::of_action(run, at)[..] {
            [] => text::brief(run.setup().name(node)),
            sites => text::sites(sites),
        };
        let clause = match period.fault {
            Fault::Down(node) => format!("{} crashed", name(node)),
            Fault::Paused(node) => format!("{} was paused", name(node)),
            Fault::Slow(node, _) => format!("{} slowed down", name(node)),
            Fault::Partition(_) => "the network split".to_owned(),
            Fault::Link(..) if Performed::race_until(run, at).is_none() => "a link changed".to_owned(),
            _ => return None,
        };
        Some((at, clause))
    })
}

/// A request, repeated under later settings.
struct Repetition {
    versus: Versus,
    twin: Twin,
}

impl Repetition {
    /// Repeats `op` under the settings in force at `position`. `None` if it is still pending there, or cannot be repeated.
    fn of(run: &Recording, op: &Op, position: u64) -> Option<Self> {
        let end = op.end_by(position).filter(|_| !op.is_of_workload())?;
        let [then, now] = [op.start_at, position].map(|at| run.snapshot(at));
        let [earlier, later] =
            [op.start_at, position].map(|at| run.trace().capacity_in_force(run.setup(), at).own);
        let change =
            ConfigChange { capacity: Some(later), ..ConfigChange::between(&then.config, &now.config) };
        let versus = Versus::of(&change, run.setup(), &then.config).against(vec![earlier]);
        Some(Self {
            twin: at_once(run.twin(op.start_at..=end.position, &versus, most_events(run))).ok()?,
            versus,
        })
    }

    /// The sentence that says how `op` would have ended.
    fn sentence(&self, run: &Recording, op: &Op) -> Option<String> {
        let twin = self.twin.run();
        let again = twin.trace().op_named(&op.id)?;
        let kind = op.kind.name();
        let is_other = differs([run, twin], [op, again]);
        let still = if is_other { "instead" } else { "still" };
        let counting = counted_fallbacks(twin, again).unwrap_or_default();
        let ending = format!("The last {kind} would {still} have {}{counting}.", outcome(twin, again));
        // A stale answer must not be told as merely a quicker one.
        let is_only_time = !is_other && counting.is_empty() && Flaw::of(twin, again).is_none();
        Some(match durations([run, twin], [op, again]) {
            Some(taken) if is_only_time => format!("The last {kind} would have {taken}."),
            Some(taken) => format!("{ending} It would have {taken}."),
            None => ending,
        })
    }
}

/// The duration of a repeated request beside that of the actual one. `None` unless both have succeeded, and one duration is notable.
fn durations([run, twin]: [&Recording; 2], [op, again]: [&Op; 2]) -> Option<String> {
    let actual = at_the_end(run, op, |view| Lag::of(view, op))
        .filter(|_| Performed::race_until(run, op.start_at).is_none())?;
    at_the_end(twin, again, |view| {
        let lag = Lag::of(view, again).filter(|lag| lag.is_notable() || actual.is_notable())?;
        Some(lag.instead_of(view, &actual))
    })
}

/// A clause such as `, counting the fallback D` for a request that succeeded with fallbacks. Without the clause, the success
/// would suggest that the replicas alone were enough.
fn counted_fallbacks(run: &Recording, op: &Op) -> Option<String> {
    op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok)?;
    at_the_end(run, op, |view| match &cause::fallbacks(view, op)[..] {
        [] => None,
        [only] => Some(format!(", counting the fallback {}", view.name(*only))),
        several => Some(format!(", counting the fallbacks {}", text::few(view, several))),
    })
}

/// How a request ended, in the past tense: `succeeded`, `returned milk, which is stale`.
fn outcome(run: &Recording, op: &Op) -> String {
    match Reply::of(op) {
        Some(Reply::Found(values)) => {
            format!("returned {}{}", wording::values(run.trace(), &values), remark(run, op))
        }
        Some(Reply::Written(_)) => "succeeded".to_owned(),
        Some(Reply::Failed) => "failed".to_owned(),
        Some(Reply::TimedOut) | None => "timed out".to_owned(),
    }
}
