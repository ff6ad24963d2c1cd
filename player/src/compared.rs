//! Comparing: the latest story beside the same steps under other settings. The run on the page is the left side and stays as
//! it is. Its clock follows the comparison, so links and seeks need no special case.

use super::Session;
use super::clock::LONGEST_FRAME_MS;
use super::playback::Stretch;
use super::run::Run;
use ringside_scene::Selection;
use ringside_scene::compare::{Comparison, Pair, Progress};
use ringside_sim::ConfigChange;
use ringside_sim::lesson::Spot;

/// A comparison, and the moment of it that is shown.
#[derive(Debug)]
pub(crate) struct Compared {
    comparison: Comparison,
    /// The generation of the run. With another run the comparison is void.
    generation: u64,
    /// Counts the changes of the right side.
    revision: u64,
    /// Where the run's clock goes afterwards.
    before: Spot,
    /// The moment, while the run's clock is at this place.
    progress: (Spot, Progress),
    /// What is left of the way to the next stop.
    stretch: Option<Stretch>,
    /// Whether it still shows the point on which it opened. Playback then begins with the story.
    is_untouched: bool,
}

impl Compared {
    fn progress(&self, run: &Run) -> Progress {
        if self.progress.0 == run.spot() { self.progress.1 } else { self.comparison.progress(run.spot()) }
    }

    fn go_to(&mut self, run: &mut Run, progress: Progress) {
        let [left, _] = self.comparison.spots(run.recording(), progress);
        run.move_to_spot(left);
        (self.progress, self.is_untouched) = ((left, progress), false);
    }

    fn go_to_point(&mut self, run: &mut Run) {
        self.go_to(run, Progress::at(self.comparison.point()));
        (self.stretch, self.is_untouched) = (None, true);
    }
}

impl Session {
    /// Compares the latest story from position `origin` on, and goes to the point. `versus` is such as `r=2 w=2`; without it,
    /// the comparison takes the change that teaches most.
    ///
    /// # Errors
    /// A clause that says why there is no such comparison.
    pub fn compare(&mut self, origin: u64, versus: Option<&str>) -> Result<(), String> {
        self.end_comparison();
        self.skip_to_outcome();
        self.playback.stop();
        let remedy = self.remedy.clone().filter(|_| self.recording().acts().is_empty());
        let comparison = Comparison::new(self.run.simulation(), origin, versus.or(remedy.as_deref()))?;
        // Afterwards the visitor goes on from an outcome, not from the middle of the story.
        let left = |stop| comparison.spots(self.recording(), Progress::at(stop))[0];
        let has_seen = self.position() >= left(comparison.point()).position;
        let before = if has_seen { self.run.spot() } else { left(comparison.last()) };
        let mut compared = Compared {
            comparison,
            generation: self.generation(),
            revision: 0,
            before,
            progress: (before, Progress::default()),
            stretch: None,
            is_untouched: true,
        };
        compared.go_to_point(&mut self.run);
        self.compared = Some(compared);
        self.say("");
        Ok(())
    }

    /// Sets the change with which a comparison of this scenario opens, such as the remedy of a counterexample.
    pub fn suggest(&mut self, versus: Option<String>) {
        self.remedy = versus;
    }

    /// The comparison that is shown.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.compared().map(|compared| &compared.comparison)
    }

    /// A number that changes whenever the right side of the comparison is another one.
    pub fn comparison_revision(&self) -> Option<u64> {
        self.compared().map(|compared| compared.revision)
    }

    /// Ends the comparison, if there is one. The clock goes back to where it stood.
    pub fn end_comparison(&mut self) {
        if let Some(before) = self.compared().map(|compared| compared.before) {
            self.playback.stop();
            self.run.move_to_spot(before);
            self.compared = None;
        }
    }

    /// Looks at both sides of the comparison, or of that at a lesson's stop; `None` without either.
    pub fn pair<T>(&self, look: impl FnOnce(&Pair<'_>) -> T) -> Option<T> {
        let Some(compared) = self.compared() else {
            return Some(self.stop_comparison.at(&self.run)?.as_ref().as_ref().ok()?.show(look));
        };
        let (comparison, progress) = (&compared.comparison, compared.progress(&self.run));
        let [left, _] = comparison.spots(self.recording(), progress);
        Some(self.run.view(left, &Selection::default(), |view| {
            comparison.show(&self.run.story(), view, progress, look)
        }))
    }

    /// Changes settings of the right side, and goes to the new point. Returns false without a comparison.
    pub(super) fn change_right_side(&mut self, change: &ConfigChange) -> bool {
        let Some((compared, run)) = self.compared_mut() else { return false };
        match compared.comparison.with(run.recording(), change) {
            Ok(comparison) => {
                (compared.comparison, compared.revision) = (comparison, compared.revision + 1);
                compared.go_to_point(run);
                self.playback.halt();
                self.say("");
            }
            Err(why) => self.warn(&format!("There is no such comparison: {why}.")),
        }
        true
    }

    /// How far the comparison has come.
    pub(super) fn compared_progress(&self) -> Option<(&Comparison, Progress)> {
        self.compared().map(|compared| (&compared.comparison, compared.progress(&self.run)))
    }

    /// Pauses the comparison at a moment.
    pub(super) fn go_to_progress(&mut self, progress: Progress) {
        self.playback.halt();
        if let Some((compared, run)) = self.compared_mut() {
            compared.go_to(run, progress);
            compared.stretch = None;
        }
    }

    /// Starts the clock of the comparison. Returns false without one.
    pub(super) fn play_comparison(&mut self) -> bool {
        let Some((compared, run)) = self.compared_mut() else { return false };
        let progress = compared.progress(run);
        let restarts = compared.is_untouched && compared.progress.0 == run.spot()
            || progress.stop >= compared.comparison.last();
        let progress = if restarts { Progress::default() } else { progress };
        compared.go_to(run, progress);
        compared.stretch = Some(Stretch::of(&compared.comparison, run.recording(), progress, false));
        self.playback.play_on(true);
        self.say("Playing.");
        true
    }

    /// Moves the comparison on by a frame. It rests at each stop, and pauses at the point. Returns false without one.
    pub(super) fn frame_of_comparison(&mut self, frame_ms: f64) -> bool {
        let Some((compared, run)) = self.compared_mut() else { return false };
        let (comparison, mut progress) = (&compared.comparison, compared.progress(run));
        let stretch =
            compared.stretch.get_or_insert_with(|| Stretch::of(comparison, run.recording(), progress, true));
        let mut pauses = false;
        if let Some(elapsed) = stretch.advance(progress.elapsed, frame_ms.clamp(0.0, LONGEST_FRAME_MS)) {
            progress.elapsed = elapsed;
        } else {
            progress = Progress::at((progress.stop + 1).min(comparison.last()));
            pauses = [comparison.point(), comparison.last()].contains(&progress.stop);
            compared.stretch = None;
        }
        compared.go_to(run, progress);
        if pauses {
            self.playback.halt();
            self.say("");
        }
        true
    }

    fn compared(&self) -> Option<&Compared> {
        self.compared.as_ref().filter(|compared| compared.generation == self.generation())
    }

    fn compared_mut(&mut self) -> Option<(&mut Compared, &mut Run)> {
        let compared =
            self.compared.as_mut().filter(|compared| compared.generation == self.run.generation())?;
        Some((compared, &mut self.run))
    }
}
