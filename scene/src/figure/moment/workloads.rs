//! The moment that shows a workload: its end, at which the picture counts all its requests.

use super::Search;
use crate::facts::load::Gravest;
use crate::story::Subject;
use crate::story::loss::last_loss;
use crate::story::violation::{counted_events, end_of_search, expected};
use crate::views::StageView;
use ringside_sim::check::{Claim, Verdict};
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, OpOutcome, Recording};

/// Simulates a story as far as it is searched, and returns that position.
pub(super) fn run_to_end_of_search(recording: &mut Recording) -> u64 {
    const SLICE: u64 = 1_000;
    loop {
        let missing = end_of_search(recording).saturating_sub(recording.len());
        if recording.run_story(missing.min(SLICE)) || missing == 0 {
            return recording.len().min(end_of_search(recording));
        }
    }
}

impl Search<'_> {
    /// The position of the last workload's last answer, or the farthest under load if that is too far. While the picture goes on
    /// counting, the position advances to the last lost write, and to the moment from which a change waits for good.
    pub(super) fn final_count(&self) -> Option<u64> {
        let limit = counted_events(self.recording)?.min(self.end);
        let mut end = self.recording.load_period(limit)?.ends.unwrap_or(limit).min(limit);
        let stalled = self.endless_wait().map_or(end, |spot| spot.position);
        for later in [last_loss(self.recording, end, self.end), stalled] {
            if later > end && self.subject(self.spot(later)) == Subject::Workload {
                end = later;
            }
        }
        Some(end)
    }

    /// The expected violation, unless the count's heading has its kind, or else a loss after the count.
    pub(super) fn uncounted_violation(&self) -> Option<Spot> {
        let end = self.end_of_load?;
        let is_counted = match self.gravest(end) {
            Gravest::LostWrites(_) => expected(self.recording).contains(&Claim::NoLostWrites),
            Gravest::StaleGets { .. } => expected(self.recording).contains(&Claim::FreshReads),
            Gravest::Failures { .. } | Gravest::Nothing { .. } => false,
        };
        let violation = self.story.violation().filter(|_| !is_counted);
        violation.map(|position| self.spot(position)).or(self.loss_after(end))
    }

    /// Whether the story has no request but a workload's, and no step after that. Nothing else need be searched then.
    pub(super) fn has_only_traffic(&self) -> bool {
        self.end_of_load.is_some_and(|end| {
            let mut actions = self.recording.trace().acts.iter();
            !actions.any(|action| (end + 1..=self.end).contains(action)) && !self.has_scripted_requests()
        })
    }

    /// A moment that says more than the count at position `end`, where the load ends.
    pub(super) fn point_beside_load(&self, end: u64) -> Option<Spot> {
        let recording = self.recording;
        let gravest = self.gravest(end);
        let violation = self.violation.filter(|spot| self.subject(*spot) != Subject::Workload);
        let is_expected = |spot: &Spot| self.story.violation() == Some(spot.position);
        if let Some(spot) = violation.filter(is_expected).or(self.loss_after(end)) {
            return Some(spot);
        }
        if matches!(gravest, Gravest::LostWrites(_))
            && recording.lost_writes(&recording.snapshot(end)).iter().any(|write| write.is_of_workload())
        {
            return None;
        }
        let flawed = || self.answer(|op, end| end.outcome != OpOutcome::Ok || recording.is_stale(op));
        if let Some(spot) = violation.or_else(flawed) {
            return Some(spot);
        }
        if gravest.is_alarm() {
            return None;
        }
        // Beside the count, only the ring says that a change waits.
        let has_ring = self.best_view(self.spot(end)) == StageView::RING;
        let stalled = self.endless_wait().map(|spot| {
            let is_uncounted = spot.position > end || !has_ring && self.subject(spot) != Subject::Workload;
            if is_uncounted { spot } else { self.spot(end) }
        });
        if stalled.is_some() || self.has_only_traffic() {
            return stalled;
        }
        // Nothing is wrong with the workload, which may only fill the store or be the background of a scripted request.
        let begins = recording.load_period(end)?.begins;
        let scripted = self.answer(|op, _| op.start_at > begins);
        let is_point = |spot: &Spot| match self.subject(*spot) {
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

    /// The loss that no stale read shows, if it is complete only after position `end`.
    fn loss_after(&self, end: u64) -> Option<Spot> {
        self.story.silent_loss().filter(|loss| loss.position > end).map(|loss| self.spot(loss.position))
    }

    fn gravest(&self, position: u64) -> Gravest {
        let recording = self.recording;
        Gravest::of(&recording.traffic(position), recording.losses(&recording.snapshot(position)))
    }

    fn subject(&self, spot: Spot) -> Subject {
        self.look(spot, |scene| scene.beat.subject)
    }

    fn has_scripted_requests(&self) -> bool {
        !self.recording.trace().requests().iter().all(Op::is_of_workload)
    }
}
