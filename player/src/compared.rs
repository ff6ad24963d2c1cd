//! Comparison mode: the latest story beside the same steps under other settings. The session's run is the left side and is not changed. Its
//! clock follows the comparison, so links and seeks need no special case.

mod proposal;

use super::Session;
use super::playback::Stretch;
use super::run::Run;
use proposal::Proposal;
use ringside_scene::Selection;
use ringside_scene::compare::{Comparison, Pair, Progress};
use ringside_sim::ConfigChange;
use ringside_sim::lesson::Spot;

/// What the playback controls move.
#[derive(Debug)]
pub(crate) enum Mode {
    /// The run alone.
    Run,
    /// Both sides of a comparison, from stop to stop.
    Compared(Box<Compared>),
}

/// A comparison, and the moment of it that is shown.
#[derive(Debug)]
pub(crate) struct Compared {
    comparison: Comparison,
    /// The generation of the run that is compared. The comparison ends when another run replaces it.
    generation: u64,
    /// Counts the changes of the right side.
    revision: u64,
    /// Where the run's clock goes when the comparison ends.
    before: Spot,
    /// The moment of the comparison that is shown. It is valid only while the run's clock stays at the given spot.
    progress: (Spot, Progress),
    /// The pace of playback up to the next stop; `None` until it is planned.
    stretch: Option<Stretch>,
    /// Whether the comparison still shows the point at which it opened. Play then starts from the beginning.
    is_untouched: bool,
    /// The changes of settings that opened it, if any did.
    proposal: Option<Proposal>,
}

impl Compared {
    fn new(comparison: Comparison, generation: u64, before: Spot) -> Self {
        Self {
            comparison,
            generation,
            revision: 0,
            before,
            progress: (before, Progress::default()),
            stretch: None,
            is_untouched: true,
            proposal: None,
        }
    }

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

    /// Changes settings of the right side, and goes to the new point.
    pub(crate) fn change(&mut self, run: &mut Run, change: &ConfigChange) -> Result<(), String> {
        self.comparison = self.comparison.with(run.recording(), change)?;
        if let Some(proposal) = &mut self.proposal {
            proposal.add(change);
        }
        self.revision += 1;
        self.go_to_point(run);
        Ok(())
    }

    /// Prepares playback: from the beginning if the comparison has just opened or is at its end.
    pub(crate) fn start(&mut self, run: &mut Run) {
        let progress = self.progress(run);
        let restarts =
            self.is_untouched && self.progress.0 == run.spot() || progress.stop >= self.comparison.last();
        let progress = if restarts { Progress::default() } else { progress };
        self.go_to(run, progress);
        self.stretch = Some(Stretch::of(&self.comparison, run.recording(), progress, false));
    }

    /// Advances by one frame, resting at each stop. Returns whether to pause: at the comparison's point and at its last stop.
    pub(crate) fn advance(&mut self, run: &mut Run, frame_ms: f64) -> bool {
        let (mut progress, comparison) = (self.progress(run), &self.comparison);
        let stretch =
            self.stretch.get_or_insert_with(|| Stretch::of(comparison, run.recording(), progress, true));
        let mut pauses = false;
        if let Some(elapsed) = stretch.advance(progress.elapsed, frame_ms) {
            progress.elapsed = elapsed;
        } else {
            progress = Progress::at((progress.stop + 1).min(comparison.last()));
            pauses = [comparison.point(), comparison.last()].contains(&progress.stop);
            self.stretch = None;
        }
        self.go_to(run, progress);
        pauses
    }
}

impl Session {
    /// Compares the latest story from position `origin` on, and goes to the comparison's point. `versus` lists the changed settings, such
    /// as `r=2 w=2`; without it, the suggested change is used, or else the most instructive one.
    ///
    /// # Errors
    /// A clause that says why there is no such comparison.
    pub fn compare(&mut self, origin: u64, versus: Option<&str>) -> Result<(), String> {
        self.end_comparison();
        self.skip_to_outcome();
        self.playback.stop();
        let remedy = self.remedy.clone().filter(|_| self.recording().acts().is_empty());
        let comparison = Comparison::new(self.run.simulation(), origin, versus.or(remedy.as_deref()))?;
        // When the comparison ends, the clock should return to an outcome, not to the middle of the story.
        let left = |stop| comparison.spots(self.recording(), Progress::at(stop))[0];
        let has_seen = self.position() >= left(comparison.point()).position;
        let before = if has_seen { self.run.spot() } else { left(comparison.last()) };
        self.open_comparison(Compared::new(comparison, self.generation(), before));
        Ok(())
    }

    fn open_comparison(&mut self, mut compared: Compared) {
        self.playback.stop();
        compared.go_to_point(&mut self.run);
        self.mode = Mode::Compared(Box::new(compared));
        self.say("");
    }

    /// Sets the change with which a comparison of this scenario opens, such as the remedy of a counterexample.
    pub fn suggest(&mut self, versus: Option<String>) {
        self.remedy = versus;
    }

    /// The comparison that is shown.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.compared().map(|compared| &compared.comparison)
    }

    /// A number that changes whenever the settings of the comparison's right side change.
    pub fn comparison_revision(&self) -> Option<u64> {
        self.compared().map(|compared| compared.revision)
    }

    /// Ends the comparison, if there is one. The clock goes back to where it stood.
    pub fn end_comparison(&mut self) {
        if let Some(before) = self.compared().map(|compared| compared.before) {
            self.playback.stop();
            self.run.move_to_spot(before);
            self.mode = Mode::Run;
        }
    }

    /// Calls `look` with both sides of the comparison, or of the comparison at a lesson's stop; `None` if there is neither.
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

    /// The comparison and its playback position.
    pub(super) fn compared_progress(&self) -> Option<(&Comparison, Progress)> {
        self.compared().map(|compared| (&compared.comparison, compared.progress(&self.run)))
    }

    /// Pauses the comparison at a moment.
    pub(super) fn go_to_progress(&mut self, progress: Progress) {
        self.playback.halt();
        if let (Mode::Compared(compared), run) = self.mode_mut() {
            compared.go_to(run, progress);
            compared.stretch = None;
        }
    }

    fn compared(&self) -> Option<&Compared> {
        match &self.mode {
            Mode::Compared(compared) if compared.generation == self.generation() => Some(compared),
            Mode::Compared(_) | Mode::Run => None,
        }
    }

    /// The mode and its run. Drops the comparison of a run that has been replaced.
    pub(super) fn mode_mut(&mut self) -> (&mut Mode, &mut Run) {
        if self.compared().is_none() {
            self.mode = Mode::Run;
        }
        (&mut self.mode, &mut self.run)
    }
}
