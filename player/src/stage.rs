//! What a host draws: the scene at the clock's position.

use super::Session;
use super::outcome::Outcome;
use ringside_scene::{Scene, Selection, View};
use ringside_sim::lesson::Spot;

impl Session {
    /// Looks at the scene where the clock stands.
    pub fn scene<T>(&self, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        self.show(self.run.spot(), selection, look)
    }

    /// Looks at the scene at any simulated moment, as for an animation towards the clock.
    pub fn show<T>(&self, spot: Spot, selection: &Selection, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        if let Some(sketch) = &self.sketch {
            return sketch.show(look);
        }
        self.run.view(spot, selection, |view| {
            let previewed = self.preview.filter(|_| self.comparison().is_none()).map(|_| {
                let mut snapshot = view.snapshot.clone();
                snapshot.config = self.shown_config();
                snapshot
            });
            let view = View { snapshot: previewed.as_ref().unwrap_or(view.snapshot), ..*view };
            match self.playback.waypoint(&self.run).filter(|step| step.spot().position == spot.position) {
                Some(step) => self.run.story().show_step(&view, step, look),
                None => self.run.story().show(&view, self.is_exact(), look),
            }
        })
    }

    /// Calls `look` with the view at the clock's position, independent of the story.
    pub fn view<T>(&self, selection: &Selection, look: impl FnOnce(&View<'_>) -> T) -> T {
        self.run.view(self.run.spot(), selection, look)
    }

    /// The position at which the caption last changed.
    pub fn beat(&self) -> u64 {
        self.run.story().at(self.position()).position()
    }

    /// Whether single events are narrated instead of the story, as after a step.
    pub(crate) fn is_exact(&self) -> bool {
        self.playback.is_exact(&self.run)
    }

    /// Goes to a position and narrates the event there instead of the story.
    pub fn step_to(&mut self, position: u64) {
        self.go_to(position);
        self.playback.narrate_event(&self.run, true);
    }

    /// The position of the scenario's last step. A playground begins there.
    pub fn last_step(&self) -> Option<u64> {
        let last = self.recording().scenario().steps.len().checked_sub(1)? as u32;
        let mut acts = self.recording().trace().acts();
        acts.find(
            |(_, event)| matches!(event.what, ringside_sim::What::Act { step, .. } if step == Some(last)),
        )
        .map(|(position, _)| position)
    }

    /// Plays all steps of the scenario, and pauses at the violation that it expects, or else at the outcome of the last
    /// one. With `still`, it jumps there.
    pub fn play_steps(&mut self, still: bool) {
        self.run_to_end();
        let (last, recording) = (self.last_step(), self.recording());
        let read =
            recording.trace().requests().last().filter(|op| Some(op.start_at) == last && !op.kind.is_write());
        let end = read.and_then(|op| op.end.as_ref()).map_or(recording.len(), |end| end.position);
        let end = self.run.story().violation().unwrap_or(end);
        self.go_to(recording.trace().acts.first().copied().unwrap_or(0));
        // `play_to` would jump over steps that all happen at one moment, as they can with R = W = 1.
        self.aim_at(Outcome::Reached(end), Vec::new());
        // Do not speed up: every step has a text to read.
        self.playback.hurry_up(false);
        if still || end <= self.position() {
            self.arrive();
        }
    }

    /// Goes to the scenario's last step and plays to its outcome. With `still`, it jumps there.
    pub fn play_last_step(&mut self, still: bool) {
        self.run_to_end();
        let Some(position) = self.last_step() else { return };
        self.go_to(position);
        self.play_out_from(position, still);
    }
}
