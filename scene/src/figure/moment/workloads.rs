//! The moment that shows a workload: its end, at which the picture counts all its requests.

use super::Search;
use crate::facts::load::{Gravest, workloads};
use crate::story::Subject;
use ringside_sim::check::{Claim, Verdict};
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, Op, OpOutcome, Recording, What};

/// How many times as many events are simulated to count a workload as are searched for any other moment.
const FARTHER: u64 = 10;

/// Simulates a story to the end of its last workload, and returns that position. If that is too far, it returns the farthest
/// position under load. `None` for a lesson, which has its own stops, and if no workload begins within the `searched` events.
pub(super) fn run_to_end_of_load(recording: &mut Recording, searched: u64) -> Option<u64> {
    const SLICE: u64 = 1_000;
    recording.load_period(searched).filter(|_| !recording.is_of_lesson())?;
    let limit = searched * FARTHER;
    let has_more = |run: &Recording| {
        let begun =
            run.trace().acts().filter(|(_, it)| matches!(it.what, What::Act { act: Act::Workload(_), .. }));
        run.is_under_load(run.len()) || begun.count() < workloads(run).count()
    };
    while recording.len() < limit && has_more(recording) && !recording.run_story(SLICE) {}
    Some(recording.load_period(limit)?.ends.unwrap_or(recording.len()).min(limit))
}

impl Search<'_> {
    /// Whether the story has no request but a workload's, and no step after that. Nothing else need be searched then.
    pub(super) fn has_only_traffic(&self) -> bool {
        self.end_of_load.is_some_and(|end| {
            let mut actions = self.recording.trace().acts.iter();
            !actions.any(|action| (end + 1..=self.end).contains(action)) && !self.has_scripted_requests()
        })
    }

    /// A moment that says more than the count at position `end`, where the load ends.
    pub(super) fn point_beside_load(&self, end: u64) -> Option<Spot> {
        if self.has_only_traffic() {
            return None;
        }
        let recording = self.recording;
        let subject = |spot: &Spot| self.look(*spot, |scene| scene.beat.subject);
        let violation = self.violation.filter(|spot| subject(spot) != Subject::Workload);
        let flawed = || self.answer(|op, end| end.outcome != OpOutcome::Ok || recording.is_stale(op));
        if let Some(spot) = violation.or_else(flawed) {
            return Some(spot);
        }
        if Gravest::of(&recording.traffic(end), recording.losses(&recording.snapshot(end))).is_alarm() {
            return None;
        }
        // Nothing is wrong with the workload, which may only fill the store or be the background of a scripted request.
        let begins = recording.load_period(end)?.begins;
        let scripted = self.answer(|op, _| op.start_at > begins);
        let is_point = |spot: &Spot| match subject(spot) {
            Subject::Workload => false,
            Subject::Rebalance(_) | Subject::Exchange(_) => scripted.is_some() || spot.position > end,
            Subject::Request(_) => spot.position > begins,
            Subject::Cluster | Subject::Handoff(_) | Subject::Suspicion(_) | Subject::Recovery(_) => {
                scripted.is_some() && spot.position > end
            }
        };
        self.candidates().find(is_point).or(scripted)
    }

    /// The properties that a workload's own requests violate while it runs, up to position `end`. They would hide a later violation.
    pub(super) fn violated_by_load(&self, end: u64) -> Vec<Claim> {
        let is_of_workload =
            |id: &String| self.recording.trace().op_named(id).is_some_and(Op::is_of_workload);
        let results = self.end_of_load.into_iter().flat_map(|last| self.recording.judge(last.min(end)));
        let violated =
            results.filter(|it| it.verdict == Verdict::Broken && it.ops.iter().any(is_of_workload));
        violated.map(|it| it.claim).collect()
    }

    fn has_scripted_requests(&self) -> bool {
        !self.recording.trace().requests().iter().all(Op::is_of_workload)
    }
}
