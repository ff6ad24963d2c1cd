//! A comparison: the latest story beside the same steps under other settings. The session's run is the left side and is not changed. Its
//! clock follows the comparison, so links and seeks need no special case.

use super::Stage;
use crate::Refusal;
use crate::Session;
use crate::compat::Proposal;
use crate::playback::Stretch;
use crate::run::Run;
use ringside_scene::Selection;
use ringside_scene::compare::{Comparison, Pair, Progress};
use ringside_sim::lesson::Spot;
use ringside_sim::{ConfigChange, Snapshot};
use std::rc::Rc;

/// A comparison, and the moment of it that is shown.
#[derive(Clone, Debug)]
pub(crate) struct Compared {
    comparison: Rc<Comparison>,
    /// Where the run's clock goes when the comparison ends.
    pub(crate) before: Spot,
    /// The moment of the comparison that is shown. It is valid only while the run's clock stays at the given spot.
    progress: (Spot, Progress),
    /// The pace of playback up to the next stop; `None` until it is planned.
    stretch: Option<Stretch>,
    /// Whether the comparison still shows the point at which it opened. Play then starts from the beginning.
    is_untouched: bool,
    /// Only released programs propose settings.
    pub(crate) proposal: Option<Proposal>,
}

impl Compared {
    pub(crate) fn new(comparison: Comparison, before: Spot) -> Self {
        Self {
            comparison: Rc::new(comparison),
            before,
            progress: (before, Progress::default()),
            stretch: None,
            is_untouched: true,
            proposal: None,
        }
    }

    /// Whether it still shows the point at which it opened.
    pub(crate) fn is_at_its_point(&self, run: &Run) -> bool {
        self.is_untouched && self.progress.0 == run.spot()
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

    /// Prepares playback: from the beginning if the comparison has just opened or is at its end.
    pub(crate) fn start(&mut self, run: &mut Run) {
        let progress = self.progress(run);
        let restarts = self.is_at_its_point(run) || progress.stop >= self.comparison.last();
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
        let remedy = self.run.notes.remedy.clone().filter(|_| self.recording().acts().is_empty());
        let comparison = Comparison::new(self.run.simulation(), origin, versus.or(remedy.as_deref()))?;
        // When the comparison ends, the clock should return to an outcome, not to the middle of the story.
        let left = |stop| comparison.spots(self.recording(), Progress::at(stop))[0];
        let has_seen = self.position() >= left(comparison.point()).position;
        let before = if has_seen { self.run.spot() } else { left(comparison.last()) };
        self.open_comparison(Compared::new(comparison, before));
        Ok(())
    }

    pub(crate) fn open_comparison(&mut self, mut compared: Compared) {
        self.playback.stop();
        compared.go_to_point(&mut self.run);
        self.set_stage(Stage::Compared(Box::new(compared)));
        self.say("");
    }

    /// Sets the change with which a comparison of this scenario opens, such as the remedy of a counterexample.
    pub fn suggest(&mut self, versus: Option<String>) {
        self.run.notes.remedy = versus;
    }

    /// The comparison that is shown.
    pub fn comparison(&self) -> Option<&Comparison> {
        self.compared().map(|compared| &*compared.comparison)
    }

    /// A number that changes whenever the settings of the comparison's right side change.
    pub fn comparison_revision(&self) -> Option<u64> {
        self.compared().map(|_| self.stage_revision)
    }

    /// Ends the comparison, if there is one. The clock goes back to where it stood.
    pub fn end_comparison(&mut self) {
        if let Some(before) = self.compared().map(|compared| compared.before) {
            self.playback.stop();
            self.run.move_to_spot(before);
            self.set_stage(Stage::Run);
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
    pub(crate) fn compared_progress(&self) -> Option<(&Comparison, Progress)> {
        self.compared().map(|compared| (&*compared.comparison, compared.progress(&self.run)))
    }

    /// Pauses the comparison at a moment.
    pub(crate) fn go_to_progress(&mut self, progress: Progress) {
        self.playback.halt();
        if let Stage::Compared(compared) = &mut self.stage {
            compared.go_to(&mut self.run, progress);
            compared.stretch = None;
        }
    }

    pub(crate) fn compared(&self) -> Option<&Compared> {
        if let Stage::Compared(compared) = &self.stage { Some(compared) } else { None }
    }

    /// Where the clock stands or, in a comparison, where it returns to.
    pub(crate) fn own_spot(&self) -> Spot {
        self.compared().map_or_else(|| self.run.spot(), |compared| compared.before)
    }

    /// The world that the next action meets: where the clock stands or, in a comparison, where it returns to.
    pub fn own_snapshot(&self) -> Rc<Snapshot> {
        self.run.snapshot_at(self.own_spot().position)
    }

    /// Changes settings of the right side, and goes to the new point.
    pub(crate) fn change_right_side(&mut self, change: &ConfigChange) -> Result<(), Refusal> {
        let Some(mut compared) = self.compared().cloned() else { return Ok(()) };
        let changed = compared.comparison.with(self.recording(), change);
        compared.comparison =
            Rc::new(changed.map_err(|why| Refusal::because("There is no such comparison", why))?);
        if let Some(proposal) = &mut compared.proposal {
            proposal.add(change);
        }
        self.open_comparison(compared);
        Ok(())
    }

    /// The settings of the right side, as a link has them.
    pub(crate) fn versus(&self) -> Option<String> {
        self.comparison().map(|comparison| comparison.versus().to_string())
    }

    /// As [`Session::compare`], for the whole story.
    pub(crate) fn compare_story(&mut self, versus: Option<&str>) -> Result<(), Refusal> {
        if self.is_preloaded() {
            while self.last_step().is_none() && self.run_on(self.run.at_once()) {}
        }
        self.compare(self.origin(), versus).map_err(|why| Refusal::because("There is no comparison", why))
    }
}
