//! The moment that shows a workload: its end, at which the picture counts all its requests.

use super::Search;
use crate::facts::load::{Gravest, workloads};
use crate::story::Subject;
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, Op, Recording, What};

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
    /// The end of the load, if the story has no other request and no later step. Nothing else need be searched then.
    pub(super) fn only_traffic(&self) -> Option<Spot> {
        let end = self.end_of_load?;
        let has_later_step =
            self.recording.trace().acts.iter().any(|action| (end + 1..=self.end).contains(action));
        (!has_later_step && !self.has_scripted_requests()).then(|| self.spot(end))
    }

    /// The end of the load, if its count says more than the moment `usual`; otherwise that moment.
    pub(super) fn or_traffic(&self, usual: Spot) -> Spot {
        let Some(end) = self.end_of_load else { return usual };
        let traffic = self.recording.traffic(end);
        let has_trouble =
            Gravest::of(&traffic, self.recording.losses(&self.recording.snapshot(end))).is_alarm();
        let stays = self.look(usual, |scene| match scene.beat.subject {
            _ if scene.shows_traffic() => false,
            _ if self.violation == Some(usual) => true,
            Subject::Request(_) => !has_trouble || self.story.is_key_moment(self.recording, &scene.beat),
            // The workload has only filled the store for a later step.
            Subject::Rebalance(_) | Subject::Exchange(_) => !has_trouble,
            Subject::Cluster
            | Subject::Workload
            | Subject::Handoff(_)
            | Subject::Suspicion(_)
            | Subject::Recovery(_) => !has_trouble && self.has_scripted_requests(),
        });
        if stays { usual } else { self.spot(end) }
    }

    fn has_scripted_requests(&self) -> bool {
        !self.recording.trace().requests().iter().all(Op::is_of_workload)
    }
}
