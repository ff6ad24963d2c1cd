//! Moving between the stops of a lesson.

use crate::Session;
use crate::run::AT_ONCE;
use crate::stage::status::{Status, StatusKind};
use ringside_core::Key;
use ringside_scene::markdown;
use ringside_sim::Act;
use ringside_sim::lesson::{Lesson, Spot, Stop, Way};

impl Session {
    /// The lesson that the run on the page belongs to.
    pub fn lesson(&self) -> Option<&Lesson> {
        self.run.lesson()
    }

    /// The places of the lesson's stops in this run, as far as it is simulated.
    pub fn spots(&self) -> Vec<Option<Spot>> {
        self.run.spots().to_vec()
    }

    /// The number of stops that the clock has reached. The last of them is the visitor's current step.
    pub fn lesson_step(&self) -> usize {
        self.run.lesson_step()
    }

    /// The last stop that the clock has reached, with its index.
    pub fn stop(&self) -> Option<(usize, &Stop)> {
        self.run.stop()
    }

    /// The stop at exactly this moment.
    pub fn stop_here(&self) -> Option<&Stop> {
        self.lesson()?.stops.get(self.run.stop_here()?)
    }

    /// Plays to the next stop. It jumps there if the clock is already running, or with `still` (reduced motion). During playback to the
    /// outcome of a manual action, it jumps to that outcome instead.
    pub fn next_stop(&mut self, still: bool) {
        if self.playing() && self.playback.aim().is_some() {
            return self.arrive();
        }
        let step = self.lesson_step();
        let jump = still || self.playing();
        let ahead = |spots: &[Option<Spot>]| spots.iter().skip(step).any(Option::is_some);
        if jump {
            self.run.run_until(|run| ahead(&run.spots()));
        }
        let next = self.spots().iter().skip(step).position(Option::is_some).map(|ahead| step + ahead);
        match next {
            Some(number) if jump || self.looks_back_next() => self.go_to_stop(number),
            None if self.at_end() => {
                self.playback.halt();
                self.say("This is the end of the lesson.");
            }
            None if jump => self.go_to_end(),
            Some(_) | None => {
                self.play();
                self.playback.hurry_up(true);
            }
        }
    }

    /// Whether the next stop is a last one that looks back, and stands just past the end of the run, where playback cannot reach it.
    pub(crate) fn looks_back_next(&self) -> bool {
        let next = self.spots().get(self.lesson_step()).copied().flatten();
        next.is_some_and(|spot| spot.at > self.recording().ended())
    }

    /// Goes back to the start of the current step or, if the clock is already there, to the previous step.
    pub fn previous_stop(&mut self) {
        let (step, spots) = (self.lesson_step(), self.spots());
        let is_past = |spot: &Spot| spot.position < self.position() || spot.at < self.time();
        let before = (0..step).rev().find(|number| spots[*number].as_ref().is_some_and(is_past));
        match before {
            Some(number) => self.go_to_stop(number),
            None => self.go_to_start(),
        }
    }

    /// Whether this stop, or the next one if none is given, is not simulated yet, so that going there may take long.
    pub fn is_far(&self, number: Option<usize>) -> bool {
        let spots = self.spots();
        let unknown = match number {
            Some(number) => spots.get(number).is_some_and(Option::is_none),
            None => spots.iter().skip(self.lesson_step()).all(Option::is_none),
        };
        unknown && !self.is_complete() && self.recording().len() > AT_ONCE
    }

    /// Simulates the run to its end, or to the event limit that keeps the page from blocking.
    pub fn run_to_end(&mut self) {
        self.run.run_until(|_| false);
    }

    /// Goes to a stop and pauses there.
    pub fn go_to_stop(&mut self, number: usize) {
        self.run.run_until(|run| run.spots().get(number).is_none_or(Option::is_some));
        let Some(Some(spot)) = self.spots().get(number).copied() else { return };
        self.go_to(spot.position);
        self.pause_at(number, spot);
    }

    /// Goes to a stop after performing all earlier tasks, since the stop's text may assume that they are done.
    pub fn resume_lesson(&mut self, number: usize) {
        let Some(last) = self.lesson().and_then(|lesson| lesson.stops.len().checked_sub(1)) else { return };
        (0..number.min(last)).for_each(|before| self.do_task(before, true));
        self.go_to_stop(number.min(last));
    }

    pub(crate) fn pause_at(&mut self, number: usize, spot: Spot) {
        self.playback.halt();
        self.run.move_to_spot(spot);
        let Some(lesson) = self.lesson() else { return };
        let stop = &lesson.stops[number];
        let what = match (&stop.question, &stop.task) {
            (Some(_), _) => " There is a question.",
            (None, Some(_)) => " There is a task.",
            (None, None) => "",
        };
        let name = markdown::plain(&stop.name);
        let stands = if name.ends_with(['?', '!', '.']) { "" } else { "." };
        let sentence = format!("Step {} of {}: {name}{stands}{what}", number + 1, lesson.stops.len());
        self.status = Status::new(StatusKind::Stop, sentence);
        // The stop interrupted playback to an action's outcome, so append that action's status.
        if let Some(aim) = self.playback.take_aim() {
            self.status = self.status.take().followed_by(aim.said);
        }
        self.offer_tune();
        if let Some(Err(why)) = self.stop_comparison.at(&self.run).as_deref() {
            self.warn(&format!("This step has no comparison: {why}."));
        }
    }

    /// The key of the scenario's next request, if the current task is to select nodes; otherwise `None`.
    pub fn key_ahead(&self) -> Option<Key> {
        let (_, stop) = self.stop()?;
        stop.task.as_ref().filter(|task| matches!(task.way, Way::Select(_)))?;
        let trace = self.recording().trace();
        self.opened().steps.iter().find_map(|step| {
            if let Act::Operation(operation) = &step.act
                && trace.op_named(&operation.id).is_none_or(|op| op.start_at > self.position())
            {
                Some(operation.key.clone())
            } else {
                None
            }
        })
    }
}
