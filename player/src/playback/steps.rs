//! Steps through the story. Such a step follows a request along its path and passes over unrelated gossip.
//! [`Playback::step_forward`] steps by exact events instead.

use super::Playback;
use super::state::LastStep;
use crate::run::Run;
use ringside_scene::{Opening, Waypoint};
use ringside_sim::lesson::Spot;

/// How many slices of events are simulated in search of the next step.
const SLICES: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    Forward,
    Back,
}

/// The steps that a story has for the visitor.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Steps {
    /// The position at which the story begins.
    pub(crate) origin: u64,
    /// Whether the picture on which an action rests is a step, as in the playground.
    pub(crate) has_rests: bool,
}

impl Playback {
    /// Takes one step through the story.
    pub(crate) fn step_story(&mut self, run: &mut Run, direction: Direction, steps: Steps) {
        self.halt();
        let is_forward = direction == Direction::Forward;
        let from = self.waypoint(run);
        let next = |run: &Run| steps.beside(run, from, direction);
        for _ in 0..SLICES {
            if !is_forward || next(run).is_some() || !self.run_a_slice(run) {
                break;
            }
        }
        match next(run) {
            Some(to) => self.go_to_waypoint(run, to),
            None if !is_forward => self.notify("This is the beginning of the story."),
            None if run.is_complete() => self.notify("This is the end of the story."),
            None => self.go_to(run, u64::MAX),
        }
    }

    /// Whether [`Playback::step_story`] would move the clock.
    pub(crate) fn has_step(&self, run: &Run, direction: Direction, steps: Steps) -> bool {
        direction == Direction::Forward && !run.is_complete()
            || steps.beside(run, self.waypoint(run), direction).is_some()
    }

    /// Pauses at a waypoint of the run.
    pub(crate) fn go_to_waypoint(&mut self, run: &mut Run, to: Waypoint) {
        self.go_to(run, to.spot().position);
        run.move_to_spot(to.spot());
        self.narrate_step(to);
    }

    /// Moves the clock past the first event of a request whose early steps it shows. Before that event, the story is still about an
    /// earlier request, and an action would replace this one.
    pub(crate) fn enter_request(&mut self, run: &mut Run) {
        let begun = self.waypoint(run).begun();
        if begun > run.position() {
            self.go_to(run, begun);
        }
    }

    /// Goes to the step with this [phase](crate::Bookmark::phase) at the clock's position, if there is one.
    pub(crate) fn go_to_phase(&mut self, run: &mut Run, phase: u32) {
        // The first phases come before their request, which a scripted run has not simulated yet.
        self.run_a_slice(run);
        let step = run.story().step_at(run.recording(), run.position(), phase);
        if let Some(step) = step.filter(|_| !self.is_seeking()) {
            self.go_to_waypoint(run, step);
        }
    }

    /// Narrates this step for as long as the clock stands at it.
    pub(crate) const fn narrate_step(&mut self, step: Waypoint) {
        self.last_step = Some(LastStep::Story(step));
    }

    /// The waypoint of the last step through the story, if the clock is still paused there.
    pub(crate) fn narrated_step(&self, run: &Run) -> Option<Waypoint> {
        let LastStep::Story(step) = self.last_step? else { return None };
        (!self.playing() && step.spot() == run.spot()).then_some(step)
    }

    /// [`Playback::narrated_step`], or else a waypoint at the clock's position.
    pub(crate) fn waypoint(&self, run: &Run) -> Waypoint {
        self.narrated_step(run).unwrap_or_else(|| Waypoint::at(run.spot()))
    }
}

impl Steps {
    /// The step after or before `from`, as far as the run is simulated.
    pub(crate) fn beside(self, run: &Run, from: Waypoint, direction: Direction) -> Option<Waypoint> {
        let recording = run.recording();
        let story = run.story();
        let start = run.is_preloaded().then(|| Opening::start(recording)).flatten();
        let mut stops: Vec<Spot> = run.spots().iter().copied().flatten().chain(start).collect();
        if self.has_rests {
            // The opening's put ends with its answer.
            stops.extend(story.rests_near(recording, from.spot().position, run.start_of_opening()));
        }
        if direction == Direction::Forward {
            return story.step(recording, from, true, &stops);
        }
        let before = |from| story.step(recording, from, false, &stops);
        let previous = before(from)?;
        // Playback may rest a little after a request's last step. Going back to that step would change nothing.
        let is_same = self.has_rests && story.repeats(recording, previous, from);
        let to = if is_same { before(previous)? } else { previous };
        (to.spot().position + 1 >= self.origin).then_some(to)
    }
}
