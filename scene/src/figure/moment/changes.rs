//! The moment that shows a membership change: its end, or the wait that keeps it from ending.

use super::{MAX_CANDIDATES, Search};
use crate::facts::loss::Loss;
use crate::facts::movement::Phase;
use crate::facts::wait;
use crate::narration::first_change;
use crate::story::{Beat, Subject};
use crate::views::StageView;
use ringside_core::Change;
use ringside_sim::lesson::Spot;
use ringside_sim::warnings::waits::Wait;

/// One attempt at a change. A removal aborts a pending change, which may begin again afterwards.
struct Attempt {
    begun: u64,
    change: Option<Change>,
    outcome: Spot,
    has_taken_effect: bool,
}

impl Search<'_> {
    /// The moment of a membership change, unless that would hide a failed request. A lesson is about its change in any case.
    pub(super) fn change_or_failure(&self) -> Option<Spot> {
        let change = self.rebalancing()?;
        Some(self.failure().filter(|_| !self.recording.is_of_lesson()).unwrap_or(change))
    }

    /// The moment from which a change waits for good, or else the end of the first change. If that never takes effect, the first
    /// that does takes its place.
    pub(super) fn rebalancing(&self) -> Option<Spot> {
        self.endless_wait().or_else(|| {
            let mut subjects: Vec<Subject> = self.beats().map(|beat| beat.subject).collect();
            subjects.dedup();
            let attempts = subjects.iter().filter_map(|subject| self.attempt(*subject)).take(MAX_CANDIDATES);
            let first = attempts.clone().next()?;
            let mut done =
                attempts.filter(|it| it.has_taken_effect && self.wait_at(it.outcome.position).is_none());
            let ended = done.clone().find(|it| it.change == first.change).or_else(|| done.next());
            Some(ended.map_or(first.outcome, |attempt| self.after_cleanup(&attempt)))
        })
    }

    /// `None` also for a removal whose lost writes come back later, since its figure would contradict the report.
    fn attempt(&self, subject: Subject) -> Option<Attempt> {
        let Subject::Rebalance(begun) = subject else { return None };
        let outcome = self.outcome(subject)?;
        let lasts = |loss: &Loss| loss.lasts(self.recording, &self.recording.snapshot(self.end));
        self.look(outcome, |scene| {
            let movement = scene.movement(begun);
            let has_taken_effect = movement.phase(&scene.view) == Phase::Done;
            let attempt = Attempt { begun, change: movement.change.clone(), outcome, has_taken_effect };
            movement.loss.as_ref().is_none_or(lasts).then_some(attempt)
        })
    }

    /// The moment at which the previous owners have dropped what they gave, unless the story has moved on by then.
    fn after_cleanup(&self, &Attempt { begun, outcome, .. }: &Attempt) -> Spot {
        let is_clean = |position| {
            self.look(self.spot(position), |scene| !scene.movement(begun).awaits_cleanup(&scene.view))
        };
        let next = self.beats().map(Beat::position).find(|position| *position > outcome.position);
        let last = next.map_or(self.end, |next| next - 1);
        if is_clean(outcome.position) || !is_clean(last) {
            return outcome;
        }
        self.spot(first_change(outcome.position, last, is_clean))
    }

    fn wait_at(&self, position: u64) -> Option<Wait> {
        wait::at(self.recording, &self.recording.snapshot(position))
    }

    pub(super) fn endless_wait(&self) -> Option<Spot> {
        let last = self.wait_at(self.end).filter(|_| self.recording.scenario().lesson.is_none())?;
        let begun = first_change(0, self.end, |position| self.wait_at(position).as_ref() == Some(&last));
        // The copies that can move arrive first.
        let of_change = self.beats().filter(|beat| matches!(beat.subject, Subject::Rebalance(_)));
        let begun = of_change.map(Beat::position).fold(begun, u64::max);
        // The story may be about a request just then, in a view that does not show the wait.
        let later = self.beats().map(Beat::position).filter(|position| *position > begun);
        let mut spots =
            [begun].into_iter().chain(later).take(MAX_CANDIDATES).map(|position| self.spot(position));
        let shows_it =
            |spot: &Spot| [StageView::RING, StageView::REBALANCING].contains(&self.best_view(*spot));
        Some(spots.find(shows_it).unwrap_or(self.spot(begun)))
    }
}
