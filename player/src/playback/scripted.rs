//! A session that a program drives, as in an embed. It has one branch, does not pause at a lesson's stops, and simulates only
//! what it is asked to.

use crate::Session;
use crate::activity::Activity;
use crate::run::Run;
use crate::units::Unit;
use ringside_core::Span;
use ringside_scene::{StageView, figure};
use ringside_sim::{Act, Placed, Scenario, ScenarioFile, Setup};

impl Session {
    /// Opens a scenario at its beginning, for a program to drive.
    pub fn scripted(scenario: Scenario, acts: Vec<Placed>) -> Self {
        Self::open_scripted(scenario.into(), acts)
    }

    /// Opens a whole file at its beginning, for a program to drive.
    pub fn open_scripted(file: ScenarioFile, acts: Vec<Placed>) -> Self {
        Self::of(Run::new(file, acts, true))
    }

    /// Performs actions where the clock stands, and discards the future that they replace. `setup` is the run's own, or has
    /// one more machine.
    ///
    /// # Errors
    /// Why one of them is impossible.
    pub fn apply(&mut self, acts: Vec<Act>, setup: Option<Setup>) -> Result<(), String> {
        let ((position, at), done) = (self.run.here(), acts.len() as u64);
        let grown =
            setup.filter(|setup| setup != self.recording().setup()).map(|setup| self.run.with_setup(setup));
        let recording = grown.as_ref().unwrap_or(self.recording()).branch_all(position, at, acts)?;
        self.take(recording, "", done);
        Ok(())
    }

    /// Runs until the cluster is quiet or, with `span`, for that long. The span also elapses while the cluster is quiet.
    pub fn run_for(&mut self, span: Option<Span>) {
        let Some(until) = span.map(|span| self.time() + span) else {
            self.run.simulation().run_to_end();
            return self.go_to(u64::MAX);
        };
        while self.recording().trace().time_of(self.recording().len()) <= until && self.run.go_beyond(1) {}
        self.go_to(self.recording().position_at(until));
        self.run.move_to(self.position(), until.as_micros() as f64);
    }

    /// Goes `count` steps forward, or to the end of the run if fewer follow.
    pub fn step_by(&mut self, count: u32, unit: Unit) {
        /// Nodes gossip for ever, so at most this many events past the end of the run are searched.
        const SEARCHED: u32 = 1_000;
        self.pause();
        // No request follows past the end of the run: nodes send none by themselves.
        let mut beyond = if unit == Unit::Request { 0 } else { SEARCHED };
        let (mut position, mut left) = (self.position(), count);
        while left > 0 {
            if let Some(next) = unit.forward(self.recording().trace(), position) {
                (position, left) = (next, left - 1);
                continue;
            }
            position = self.recording().len();
            let finished = self.run.simulation().run(1);
            beyond = beyond.saturating_sub(finished.into());
            if finished && (beyond == 0 || !self.run.go_beyond(1)) {
                break;
            }
        }
        if position > self.position() {
            self.step_to(position);
        }
    }

    /// Goes to the moment that the scenario's figure shows, or that of one of its views.
    pub fn go_to_figure(&mut self, view: Option<StageView>) {
        let is_tuned = self.tuned_view().is_some();
        let spot = match view.or_else(|| self.tuned_view()) {
            Some(view) if is_tuned => figure::moment_to_tune(self.run.simulation(), view),
            Some(view) => figure::moment_for(self.run.simulation(), view),
            None => figure::moment(self.run.simulation()),
        };
        self.run.move_to_spot(spot);
    }

    /// Ends scripted mode so that a reader can take the lesson: the session now behaves as on the page.
    pub fn teach(&mut self) {
        self.change_run(Run::unscript);
        if self.lesson().is_some() && !matches!(self.activity.base(), Activity::Lesson(_)) {
            *self.activity.base_mut() = Activity::of(&self.run);
        }
    }

    /// Plays to the outcome of the action that was just performed. Only a scripted run is not simulated ahead already.
    pub(crate) fn play_acted(&mut self, still: bool) {
        if self.run.is_scripted() {
            self.run_on(self.run.at_once());
        }
        self.playback.halt();
        if let Some(position) = self.run.take_acted() {
            self.play_out_from(position, still);
        }
    }

    /// Whether all of the run is simulated. A run that waits for an action counts as complete: only gossip would follow.
    pub fn is_complete(&self) -> bool {
        self.recording().story_is_over()
    }

    /// Whether the clock is on its way to a place that is not simulated yet.
    pub const fn is_seeking(&self) -> bool {
        self.playback.is_seeking()
    }
}
