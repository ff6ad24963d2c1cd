//! The comparison that a lesson's stop shows. Unlike a visitor's comparison, it is a still picture and does not move the clock.

use super::Run;
use ringside_scene::StageView;
use ringside_scene::compare::StepsSoFar;
use std::cell::RefCell;
use std::rc::Rc;

/// A comparison, or why there is none.
type ComparisonResult = Rc<Result<StepsSoFar, String>>;

/// Caches the last comparison, with the generation of its run and the index of its stop.
#[derive(Debug, Default)]
pub(super) struct StopComparison(RefCell<Option<(u64, usize, ComparisonResult)>>);

impl Run {
    /// The comparison of the stop at which the clock stands; `None` unless that stop has a `versus`.
    pub(crate) fn stop_comparison(&self) -> Option<ComparisonResult> {
        let number = self.stop_here()?;
        let versus = self.recording().file().versus_at(number)?;
        let mut cached = self.stop_comparison.0.borrow_mut();
        cached.take_if(|(generation, stop, _)| (*generation, *stop) != (self.generation(), number));
        let view = self.recording().file().view_at(number).and_then(StageView::named);
        let make = || Rc::new(StepsSoFar::new(self.recording(), self.position(), versus, view));
        Some(Rc::clone(&cached.get_or_insert_with(|| (self.generation(), number, make())).2))
    }
}
