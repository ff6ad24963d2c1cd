//! A comparison: the latest story beside the same steps under other settings. The session's run is the left side and is not changed. Its
//! clock follows the comparison, so links and seeks need no special case.

use crate::playback::Stretch;
use crate::run::Run;
use ringside_scene::Selection;
use ringside_scene::compare::{Comparison, Pair, Progress};
use ringside_sim::lesson::Spot;
use std::rc::Rc;

/// A comparison, and the moment of it that is shown.
#[derive(Clone, Debug)]
pub(crate) struct Compared {
    comparison: Rc<Comparison>,
    /// Where the run's clock goes when the comparison ends.
    return_spot: Spot,
    /// The moment of the comparison that is shown. It is valid only while the run's clock stays at `progress_spot`.
    progress: Progress,
    progress_spot: Spot,
    /// The pace of playback up to the next stop; `None` until it is planned.
    stretch: Option<Stretch>,
    /// Whether the comparison still shows the point at which it opened. Play then starts from the beginning.
    is_untouched: bool,
}

impl Compared {
    pub(crate) fn new(comparison: Comparison, return_spot: Spot) -> Self {
        Self {
            comparison: Rc::new(comparison),
            return_spot,
            progress: Progress::default(),
            progress_spot: return_spot,
            stretch: None,
            is_untouched: true,
        }
    }

    pub(crate) const fn comparison(&self) -> &Rc<Comparison> {
        &self.comparison
    }

    pub(crate) const fn return_spot(&self) -> Spot {
        self.return_spot
    }

    pub(crate) const fn set_return_spot(&mut self, spot: Spot) {
        self.return_spot = spot;
    }

    /// Whether the comparison still shows the point at which it opened.
    pub(crate) fn is_at_its_point(&self, run: &Run) -> bool {
        self.is_untouched && self.progress_spot == run.spot()
    }

    pub(super) fn progress(&self, run: &Run) -> Progress {
        if self.progress_spot == run.spot() { self.progress } else { self.comparison.progress(run.spot()) }
    }

    /// Calls `look` with both sides.
    pub(crate) fn show<T>(&self, run: &Run, look: impl FnOnce(&Pair<'_>) -> T) -> T {
        let progress = self.progress(run);
        let [left, _] = self.comparison.spots(run.recording(), progress);
        run.view(left, &Selection::default(), |view| self.comparison.show(&run.story(), view, progress, look))
    }

    /// Moves both sides to a moment, and keeps the planned pace.
    fn move_to(&mut self, run: &mut Run, progress: Progress) {
        let [left, _] = self.comparison.spots(run.recording(), progress);
        run.move_to_spot(left);
        self.progress = progress;
        self.progress_spot = left;
        self.is_untouched = false;
    }

    pub(crate) fn go_to(&mut self, run: &mut Run, progress: Progress) {
        self.move_to(run, progress);
        self.stretch = None;
    }

    pub(crate) fn go_to_point(&mut self, run: &mut Run) {
        self.go_to(run, Progress::at(self.comparison.point()));
        self.is_untouched = true;
    }

    /// Prepares playback: from the beginning if the comparison has just opened or is at its end.
    pub(crate) fn start(&mut self, run: &mut Run) {
        let progress = self.progress(run);
        let restarts = self.is_at_its_point(run) || progress.stop >= self.comparison.last();
        let progress = if restarts { Progress::default() } else { progress };
        self.move_to(run, progress);
        self.stretch = Some(Stretch::of(&self.comparison, run.recording(), progress));
    }

    /// Advances by one frame, resting at each stop. Returns whether to pause: at the comparison's point and at its last stop.
    pub(crate) fn advance(&mut self, run: &mut Run, frame_ms: f64) -> bool {
        let mut progress = self.progress(run);
        let comparison = &self.comparison;
        let stretch =
            self.stretch.get_or_insert_with(|| Stretch::after_caption(comparison, run.recording(), progress));
        let mut pauses = false;
        if let Some(elapsed) = stretch.advance(progress.elapsed, frame_ms) {
            progress.elapsed = elapsed;
        } else {
            progress = Progress::at((progress.stop + 1).min(comparison.last()));
            pauses = [comparison.point(), comparison.last()].contains(&progress.stop);
            self.stretch = None;
        }
        self.move_to(run, progress);
        pauses
    }
}
