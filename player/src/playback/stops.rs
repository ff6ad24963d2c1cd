//! Going to the stops of a lesson, and to the result of a task between two stops.

use super::Playback;
use super::outcome::{Outcome, settled};
use super::transport::answer_between;
use crate::run::Run;
use crate::status::{Status, StatusKind};
use ringside_scene::markdown;
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, Recording};
use std::ops::Range;

impl Playback {
    /// The first stop at which the clock pauses on its way to `now`, in simulated µs. A visitor's own traffic plays through stops.
    pub(super) fn stop_on_the_way(&self, run: &Run, now: f64) -> Option<(usize, Spot)> {
        let plays_traffic = matches!(self.aim(), Some(Outcome::Served { from }) if run.is_own_traffic(*from));
        if plays_traffic { None } else { run.stop_on_the_way(now) }
    }

    /// Goes to a stop and pauses there.
    pub(crate) fn go_to_stop(&mut self, run: &mut Run, number: usize) {
        run.run_to_stop(number);
        let Some(spot) = run.spots().get(number).copied().flatten() else { return };
        self.go_to(run, spot.position);
        self.pause_at(run, number, spot);
    }

    /// Goes back to the start of the current step or, if the clock is already there, to the previous step.
    pub(crate) fn go_to_previous_stop(&mut self, run: &mut Run) {
        let spots = run.spots();
        let is_past = |spot: &Spot| spot.position < run.position() || spot.at < run.time();
        let previous =
            (0..run.lesson_step()).rev().find(|number| spots[*number].as_ref().is_some_and(is_past));
        match previous {
            Some(number) => self.go_to_stop(run, number),
            None => self.go_to_start(run),
        }
    }

    /// Pauses at the stop with this index, which lies at `spot`, and announces it.
    pub(super) fn pause_at(&mut self, run: &mut Run, number: usize, spot: Spot) {
        self.halt();
        run.move_to_spot(spot);
        let Some(lesson) = run.lesson() else { return };
        let stop = &lesson.stops[number];
        let offer = match (&stop.question, &stop.task) {
            (Some(_), _) => " There is a question.",
            (None, Some(_)) => " There is a task.",
            (None, None) => "",
        };
        let name = markdown::plain(&stop.name);
        let full_stop = if name.ends_with(['?', '!', '.']) { "" } else { "." };
        let sentence = format!("Step {} of {}: {name}{full_stop}{offer}", number + 1, lesson.stops.len());
        // If the stop has interrupted playback to an action's outcome, the status of that action follows.
        let interrupted = self.aim.take().map(|aim| aim.said).unwrap_or_default();
        self.status = Status::new(StatusKind::Stop, sentence).followed_by(interrupted);
        self.stop_reached = true;
        if let Some(Err(why)) = run.stop_comparison().as_deref() {
            self.warn(format!("This step has no comparison: {why}."));
        }
    }

    /// Whether the clock has paused at a stop since the last call. The stage may then have a figure to offer.
    pub(crate) fn take_stop_reached(&mut self) -> bool {
        std::mem::take(&mut self.stop_reached)
    }

    /// Plays on to the next stop or, after the last one, to the end of the run. The clock hurries if that is far.
    pub(crate) fn play_to_next_stop(&mut self, run: &mut Run) {
        if run.next_spot().is_none() {
            run.run_to_end();
        }
        if run.at_end() {
            self.halt();
        } else {
            self.resume();
        }
        self.hurry_up();
    }

    /// Goes to where a task's effect shows. `asked` has the indices of the requests that the task has sent. The clock stays where it
    /// is if the next stop comes before their answers.
    pub(crate) fn go_to_result_of_task(&mut self, run: &mut Run, asked: &Range<usize>) {
        let step = run.lesson_step();
        if asked.is_empty() {
            // Without a request, the effect of the actions shows just before the next stop, or at the end.
            run.run_to_stop(step);
            let before_next = run.first_spot_from(step).map(|next| next.position.saturating_sub(1));
            if before_next.is_none() {
                run.run_to_end();
            }
            return self.go_to(run, before_next.unwrap_or(u64::MAX).max(run.position()));
        }
        let answered = |run: &Run| latest(run, asked, |_, op| Some(op.end.as_ref()?.position));
        run.run_until(|run| answered(run).is_some());
        let next = run.first_spot_from(step);
        let is_before_next = |position: &u64| next.is_none_or(|next| *position < next.position);
        let all_settled = latest(run, asked, settled).filter(is_before_next);
        if let Some(position) = all_settled.or_else(|| answered(run).filter(is_before_next)) {
            let said = answer_between(run, run.position(), position);
            self.go_to(run, position);
            self.say(said.unwrap_or_default());
        }
    }
}

/// The latest of the positions that `end` gives for the requests with these indices; `None` if it gives none for one of them.
fn latest(run: &Run, asked: &Range<usize>, end: fn(&Recording, &Op) -> Option<u64>) -> Option<u64> {
    let ops = run.recording().trace().ops();
    let ends: Option<Vec<u64>> = asked.clone().map(|index| end(run.recording(), ops.get(index)?)).collect();
    ends?.into_iter().max()
}
