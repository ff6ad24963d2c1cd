//! The moment at which a run shows that a property is violated.

use super::Scene;
use super::path::Phase;
use crate::facts::load::{begun_workloads, has_workload, workloads};
use crate::facts::{answer, filler};
use crate::narration::{first_change, text};
use ringside_core::{NodeId, RequestId, Time};
use ringside_sim::{Claim, Expected, Judgement, Op, Recording, Verdict};

/// The longest run, in events, that is searched for a violation. The search runs the checkers many times.
const MAX_EVENTS: u64 = 20_000;
/// The limit on events × nodes. An event costs more in a large cluster, so fewer are searched.
const MAX_WORK: u64 = 1_000_000;

/// How many of a run's first events are searched for what its figure shows.
pub(crate) fn searched_events(recording: &Recording) -> u64 {
    (MAX_WORK / recording.setup().names.len().max(1) as u64).min(MAX_EVENTS)
}

/// Whether a story is simulated to the end of its workloads. A lesson has its own stops.
pub(crate) fn counts_workloads(recording: &Recording) -> bool {
    has_workload(recording) && !recording.leaves_workloads_to_lesson()
}

/// The last position that is searched. Workloads do not use up the events in which the steps after them are searched.
/// The result is final once the run has been simulated that far.
pub(crate) fn end_of_search(recording: &Recording) -> u64 {
    let searched = searched_events(recording);
    if !counts_workloads(recording) {
        return searched;
    }
    end_of_workloads(recording).map_or(u64::MAX, |end| end + searched)
}

/// The position of the last answer to all workloads of a story; `None` if the run has not got that far.
pub(crate) fn end_of_workloads(recording: &Recording) -> Option<u64> {
    let begun = begun_workloads(recording.trace(), recording.len()).count();
    recording.load_period(recording.len())?.ends.filter(|_| begun >= workloads(recording).count())
}

/// An error if the run has reached its memory limit before the end of its workloads, as a clause.
pub(crate) fn check_room(recording: &Recording) -> Result<(), String> {
    let is_cut = recording.is_cut_short() && has_workload(recording) && end_of_workloads(recording).is_none();
    if is_cut { Err(out_of_room(recording.ended())) } else { Ok(()) }
}

/// The clause for a run with a workload that reaches its memory limit at this time.
pub(crate) fn out_of_room(at: Time) -> String {
    let simulated = text::roughly(at.since(Time::ZERO));
    format!(
        "the run is too long: it reaches its memory limit after {simulated}; lower the workload's rate, or shorten it"
    )
}

/// A violated property, and the position that shows it.
#[derive(Clone, Debug)]
pub(crate) struct Violation {
    pub(crate) position: u64,
    pub(crate) judgement: Judgement,
    /// An operation that it concerns: for `no-lost-writes`, a lost write.
    pub(super) evidence: Option<RequestId>,
}

/// The properties that a run's scenario expects to be violated.
pub(crate) fn expected(recording: &Recording) -> Vec<Claim> {
    let violated = |what: &Expected| {
        if let Expected::Claim { claim, verdict: Verdict::Broken } = what { Some(*claim) } else { None }
    };
    recording.scenario().expectations.iter().filter_map(|expectation| violated(&expectation.what)).collect()
}

impl Scene<'_> {
    /// Whether [`Scene::caption`] announces that a property is violated.
    #[must_use]
    pub fn announces_violation(&self) -> bool {
        let is_beat = !self.presentation.bare && !self.exact;
        let is_answered = self.phase.is_none_or(|(_, phase)| phase == Phase::Answer);
        is_beat && is_answered && self.story.violation() == Some(self.beat.position)
    }
}

impl Violation {
    /// The violation in a counterexample: a finished run whose scenario expects one. `None` for a lesson, which explains the
    /// violation itself.
    pub(crate) fn of_counterexample(recording: &Recording) -> Option<Self> {
        let is_searched =
            recording.finished() && recording.len() <= MAX_EVENTS && recording.scenario().lesson.is_none();
        let first = is_searched.then(|| Self::find(recording, &expected(recording), recording.len()))??;
        Some(first.with_all_losses(recording, recording.len()))
    }

    /// Moves a violation of `no-lost-writes` on to the last loss, so that its figure has the count of the report at position `end`.
    /// A lesson keeps its moment, and so does a get that shows the loss to a client: its picture has the cause, and no count.
    pub(crate) fn with_all_losses(self, recording: &Recording, end: u64) -> Self {
        let is_answer =
            |op: &Op| !op.kind.is_write() && op.end.as_ref().is_some_and(|it| it.position == self.position);
        let is_read = || recording.trace().requests().iter().any(is_answer);
        if self.judgement.claim != Claim::NoLostWrites || recording.is_of_lesson() || is_read() {
            return self;
        }
        let count = |position| recording.reported_losses(&recording.snapshot(position)).len();
        let all = count(end);
        if count(self.position) >= all {
            return self;
        }
        let position = first_change(self.position, end, |position| count(position) >= all);
        let judgement = recording.judge(position).into_iter().find(|it| it.claim == Claim::NoLostWrites);
        judgement.map_or(self, |it| Self {
            position,
            evidence: evidence(recording, &it, position),
            judgement: it,
        })
    }

    /// The loss of one write, which is lost at position `end`. Other writes may have been lost before it.
    pub(super) fn of_loss(recording: &Recording, write: &Op, end: u64) -> Option<Self> {
        let is_lost = |position| {
            recording.lost_writes(&recording.snapshot(position)).iter().any(|it| it.request == write.request)
        };
        let position = first_change(0, end, is_lost);
        let judgement = recording.judge(position).into_iter().find(|it| it.claim == Claim::NoLostWrites)?;
        Some(Self { position, judgement, evidence: Some(write.request) })
    }

    /// Finds the first event up to position `end` at which one of `claims` is violated. If that event is not a get's answer, the
    /// violation is placed at the next answer to a get of the same key, if there is one, since that shows it to a client.
    pub(crate) fn find(recording: &Recording, claims: &[Claim], end: u64) -> Option<Self> {
        let violation_at = |position| {
            let mut results = recording.judge(position).into_iter();
            results.find(|result| result.verdict == Verdict::Broken && claims.contains(&result.claim))
        };
        claims.first()?;
        let mut judgement = violation_at(end)?;
        let mut before = 0;
        let mut after = end;
        while after - before > 1 {
            let middle = u64::midpoint(before, after);
            match violation_at(middle) {
                Some(earlier) => {
                    judgement = earlier;
                    after = middle;
                }
                None => before = middle,
            }
        }
        let answers =
            || recording.trace().requests().iter().filter_map(|op: &Op| Some((op, op.end_by(end)?.position)));
        let key = answers().find(|(op, _)| judgement.ops.contains(&op.id)).map(|(op, _)| &op.key);
        let mut reads = answers().filter(|(op, _)| !op.kind.is_write());
        let is_read = reads.clone().any(|(_, position)| position == after);
        let read =
            reads.find(|(op, position)| !op.is_of_workload() && Some(&op.key) == key && *position > after);
        // A get that finds nothing would hide the data that has come back to another replica.
        let hides =
            |get: &Op| judgement.claim == Claim::NoResurrection && answer::missed(recording, get).is_empty();
        let position =
            read.filter(|(get, _)| !is_read && !hides(get)).map_or(after, |(_, position)| position);
        Some(Self { position, evidence: evidence(recording, &judgement, after), judgement })
    }
}

/// An operation that a judgement at a position concerns. Its names of operations are not enough, since preloaded writes share theirs.
fn evidence(recording: &Recording, judgement: &Judgement, position: u64) -> Option<RequestId> {
    let trace = recording.trace();
    if let Some(named) = judgement.ops.iter().find_map(|id| trace.op_named(id)) {
        return Some(named.request);
    }
    let snapshot = recording.snapshot(position);
    let preloaded = if judgement.claim == Claim::NoLostWrites {
        recording.reported_losses(&snapshot)
    } else {
        let is_missing = |write: &&Op| {
            let lacks = |node: &NodeId| snapshot.nodes[node.index()].store.get(&write.key).is_none();
            snapshot.owners(&write.key).iter().filter(|node| judgement.nodes.contains(node)).any(lacks)
        };
        trace.ops().iter().filter(|op| judgement.ops.contains(&op.id)).filter(is_missing).collect()
    };
    preloaded.iter().map(|write| write.request).min_by_key(|write| filler::is_put(recording, *write))
}
