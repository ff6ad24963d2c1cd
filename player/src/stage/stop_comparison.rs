//! The comparison that a lesson's stop shows. Unlike a visitor's comparison, it is a still picture and does not move the clock.

use crate::run::Run;
use ringside_scene::StageView;
use ringside_scene::compare::StepsSoFar;
use std::cell::RefCell;
use std::rc::Rc;

/// A comparison, or why there is none.
type Made = Rc<Result<StepsSoFar, String>>;

/// Caches the last comparison, with the generation of its run and the index of its stop.
#[derive(Debug, Default)]
pub(crate) struct StopComparison(RefCell<Option<(u64, usize, Made)>>);

impl StopComparison {
    /// `None` unless the clock stands at a stop that has a `versus`.
    pub(crate) fn at(&self, run: &Run) -> Option<Made> {
        let number = run.stop_here()?;
        let versus = run.recording().file().versus_at(number)?;
        let mut cached = self.0.borrow_mut();
        cached.take_if(|(generation, stop, _)| (*generation, *stop) != (run.generation(), number));
        let view = run.recording().file().view_at(number).and_then(StageView::named);
        let make = || Rc::new(StepsSoFar::new(run.recording(), run.position(), versus, view));
        Some(Rc::clone(&cached.get_or_insert_with(|| (run.generation(), number, make())).2))
    }
}
