//! The moment that shows a workload: its end, at which the picture counts all its requests.

use super::Search;
use crate::facts::totals::{Totals, TrafficHarm};
use crate::story::loss::last_loss;
use crate::story::violation::{counts_workloads, end_of_search, expected};
use crate::story::{Beat, Subject};
use crate::views::StageView;
use ringside_sim::lesson::Spot;
use ringside_sim::slices::EVENTS_PER_SLICE;
use ringside_sim::{Claim, Op, OpOutcome, Recording, Verdict};

/// Simulates one more slice of a story, unless the run has all that [`moment`](super::moment) searches. Returns whether it has.
pub fn simulate_for_moment(recording: &mut Recording) -> bool {
    let missing = end_of_search(recording).saturating_sub(recording.len());
    recording.run_story(missing.min(EVENTS_PER_SLICE)) || missing == 0
}

/// Simulates a story as far as it is searched, and returns that position.
pub(super) fn run_to_end_of_search(recording: &mut Recording) -> u64 {
    while !simulate_for_moment(recording) {}
    recording.len().min(end_of_search(recording))
}

impl Search<'_> {
    /// The position of the last workload's last answer, or the end of a run that has none. While the picture goes on
    /// counting, the position advances to the heal of a split brain, to the last lost write, to deleted data that comes back, and
    /// to the moment from which a change waits for good.
    pub(super) fn final_count(&self) -> Option<u64> {
        let period = self.recording.load_period(self.end).filter(|_| counts_workloads(self.recording))?;
        let mut end = period.ends.unwrap_or(self.end).min(self.end);
        let stalled = self.endless_wait().map_or(end, |spot| spot.position);
        let resurrection = self.recording.resurrection(self.end).unwrap_or(end);
        let healed = self.beats().filter(|beat| beat.is_workload()).last().map_or(end, Beat::position);
        for later in [healed, last_loss(self.recording, end, self.end), resurrection, stalled] {
            if later > end && self.subject(self.spot(later)) == Subject::Workload {
                end = later;
            }
        }
        Some(end)
    }

    /// The expected violation, unless the count's heading has its kind, or else a loss after the count.
    pub(super) fn uncounted_violation(&self) -> Option<Spot> {
        let end = self.end_of_load?;
        let expected = expected(self.recording);
        let mut properties = self.harms(end).into_iter().filter_map(TrafficHarm::property);
        let is_counted = properties.any(|property| expected.contains(&property));
        let violation = self.story.violation().filter(|_| !is_counted);
        violation.map(|position| self.spot(position)).or(self.loss_after(end))
    }

    /// Whether the story has no request but a workload's, and no step after that. Nothing else need be searched then.
    pub(super) fn is_only_workload(&self) -> bool {
        self.end_of_load.is_some_and(|end| {
            let mut actions = self.recording.trace().act_positions().iter();
            !actions.any(|action| (end + 1..=self.end).contains(action)) && !self.has_scripted_requests()
        })
    }

    /// A moment that says more than the count at position `end`, where the load ends.
    pub(super) fn point_beside_load(&self, end: u64) -> Option<Spot> {
        let recording = self.recording;
        let harms = self.harms(end);
        let violation = self.violation.filter(|spot| self.subject(*spot) != Subject::Workload);
        let is_expected = |spot: &Spot| self.story.violation() == Some(spot.position);
        if let Some(spot) = violation.filter(is_expected).or(self.loss_after(end)) {
            return Some(spot);
        }
        if harms.contains(&TrafficHarm::LostWrites)
            && recording.lost_writes(&recording.snapshot(end)).iter().any(|write| write.is_of_workload())
        {
            return None;
        }
        let is_unshown = |position: &u64| violation.is_none_or(|spot| spot.position < *position);
        if let Some(position) = recording.resurrection(self.end).filter(is_unshown) {
            return (position > end).then(|| self.resurrection_at(position));
        }
        let flawed = || self.answer(|op, end| end.outcome != OpOutcome::Ok || recording.is_stale(op));
        if let Some(spot) = violation.or_else(flawed) {
            return Some(spot);
        }
        if !harms.is_empty() {
            return None;
        }
        // Beside the count, only the ring says that a change waits.
        let has_ring = self.best_view(self.spot(end)) == StageView::RING;
        let stalled = self.endless_wait().map(|spot| {
            let is_uncounted = spot.position > end || !has_ring && self.subject(spot) != Subject::Workload;
            if is_uncounted { spot } else { self.spot(end) }
        });
        if stalled.is_some() || self.is_only_workload() {
            return stalled;
        }
        // Nothing is wrong with the workload, which may only fill the store for what follows it.
        let last_answer = recording.load_period(end)?.ends?;
        let scripted = self.answer(|op, _| op.start_at > last_answer);
        let is_point = |spot: &Spot| match self.subject(*spot) {
            Subject::Workload => false,
            Subject::Rebalance(_) | Subject::Exchange(_) => scripted.is_some() || spot.position > end,
            Subject::Request(request) => {
                recording.trace().op(request).is_some_and(|op| op.start_at > last_answer)
            }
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

    /// The loss that no stale read shows, if it is complete only after position `end`.
    fn loss_after(&self, end: u64) -> Option<Spot> {
        self.story.silent_loss().filter(|loss| loss.position > end).map(|loss| self.spot(loss.position))
    }

    /// The moment that shows deleted data that has come back at a position: the end of the repair or change that brought it.
    fn resurrection_at(&self, position: u64) -> Spot {
        let tells_it =
            |spot: &Spot| spot.position > position && self.look(*spot, |scene| scene.harm().is_some());
        self.outcome(self.story.at(position).subject).filter(tells_it).unwrap_or(self.spot(position))
    }

    fn harms(&self, position: u64) -> Vec<TrafficHarm> {
        Totals::of(self.recording, &self.recording.snapshot(position)).harms()
    }

    fn subject(&self, spot: Spot) -> Subject {
        self.look(spot, |scene| scene.beat.subject)
    }

    fn has_scripted_requests(&self) -> bool {
        !self.recording.trace().requests().iter().all(Op::is_of_workload)
    }
}
