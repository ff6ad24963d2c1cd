//! Steps and chapters of the story. A step follows a request along its path and passes over unrelated gossip; in a comparison
//! it goes from outcome to outcome. [`Session::step_forward`] steps by exact events instead.

use crate::Session;
use ringside_scene::compare::Progress;
use ringside_scene::{Timeline, Waypoint};
use ringside_sim::lesson::Spot;

/// How many slices of events are simulated in search of the next step.
const SLICES: u32 = 10;

impl Session {
    /// One step through the story, forward or back. The story begins at position `origin`.
    pub fn step_story(&mut self, forward: bool, origin: u64) {
        if let Some((comparison, Progress { stop, elapsed, .. })) = self.compared_progress() {
            let back = if elapsed > 0.0 { stop } else { stop.saturating_sub(1) };
            return self.go_to_progress(Progress::at(if forward {
                (stop + 1).min(comparison.last())
            } else {
                back
            }));
        }
        if let Some(stop) = self.tokens_timeline().map(|timeline| timeline.current()) {
            return self.go_to_tokens(if forward { stop + 1 } else { stop.saturating_sub(1) });
        }
        self.playback.halt();
        let from = self.waypoint();
        let next = |session: &Self| {
            let stops: Vec<Spot> = session.spots().into_iter().flatten().collect();
            let to = session.run.story().step(session.recording(), from, forward, &stops);
            to.filter(|to| forward || to.spot().position + 1 >= origin)
        };
        for _ in 0..if forward { SLICES } else { 0 } {
            if next(self).is_some() || !self.run_on(self.run.at_once()) {
                break;
            }
        }
        match next(self) {
            Some(to) => self.go_to_waypoint(to),
            None if forward && self.is_complete() => self.say("This is the end of the story."),
            None if forward => self.go_to(self.recording().len()),
            None => self.say("This is the beginning of the story."),
        }
    }

    /// The chapters from position `origin` on, or those of the comparison.
    pub fn timeline(&self, origin: u64) -> Timeline {
        match self.compared_progress() {
            Some((comparison, progress)) => comparison.timeline(self.recording(), progress),
            None => self
                .tokens_timeline()
                .unwrap_or_else(|| self.run.story().timeline(self.recording(), origin, self.waypoint())),
        }
    }

    /// Pauses at the timeline position `reached`. See [`Timeline::reached`].
    pub fn scrub(&mut self, origin: u64, reached: f64) {
        if let Some((comparison, _)) = self.compared_progress() {
            let mut progress = Progress::at((reached as usize).min(comparison.last()));
            progress.elapsed = comparison.span(progress.stop) * reached.fract();
            return self.go_to_progress(progress);
        }
        if self.tokens_timeline().is_some() {
            return self.go_to_tokens((reached.ceil() as usize).saturating_sub(1));
        }
        let to = self.run.story().scrubbed(self.recording(), origin, reached);
        match to {
            Some(to) => self.go_to_waypoint(to),
            None => self.pause(),
        }
    }

    /// The waypoint of the last step if the clock is still there, or else one at the clock's position.
    pub fn waypoint(&self) -> Waypoint {
        self.playback.waypoint(&self.run).unwrap_or_else(|| Waypoint::at(self.run.spot()))
    }

    /// Pauses at a waypoint of the run.
    pub fn go_to_waypoint(&mut self, to: Waypoint) {
        self.go_to(to.spot().position);
        self.run.move_to_spot(to.spot());
        self.playback.narrate_step(to);
    }
}
