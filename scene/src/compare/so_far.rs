//! The comparison at a stop of a lesson.

use super::{Comparison, Pair, Progress};
use crate::story::{Presentation, Story};
use crate::views::StageView;
use crate::{Selection, View};
use ringside_sim::{Recording, Snapshot, What};

/// A scenario's steps up to a position, beside the same steps under other settings. It leaves out manual actions, so that
/// a lesson's text is true of it whatever the reader has done.
#[derive(Debug)]
pub struct StepsSoFar {
    left: Recording,
    story: Story,
    comparison: Comparison,
    /// The left side's snapshot at the stop that shows the difference.
    snapshot: Snapshot,
    view: Option<StageView>,
}

impl StepsSoFar {
    /// Runs the steps that have happened in `run` after `position` events, on both sides. `view` is the one to show them in.
    ///
    /// # Errors
    /// As [`Comparison::new`].
    pub fn new(
        run: &Recording,
        position: u64,
        versus: &str,
        view: Option<StageView>,
    ) -> Result<Self, String> {
        let mut happened = vec![false; run.scenario().steps.len()];
        for (_, event) in run.trace().acts().take_while(|(at, _)| *at <= position) {
            if let What::Act { step: Some(step), .. } = event.what {
                happened[step as usize] = true;
            }
        }
        let file = run.file().edited(|scenario| {
            let mut happened = happened.into_iter();
            scenario.steps.retain(|_| happened.next() == Some(true));
            scenario.expectations.clear();
            scenario.lesson = None;
        });
        let mut left = Recording::open(file, Vec::new());
        let comparison = Comparison::new(&mut left, 0, Some(versus))?;
        let [spot, _] = comparison.spots(&left, Progress::at(comparison.point()));
        Ok(Self { story: Story::of(&left), snapshot: left.snapshot(spot.position), comparison, left, view })
    }

    /// Calls `look` with both sides at the stop that shows their difference, or best shows that there is none.
    pub fn show<T>(&self, look: impl FnOnce(&Pair<'_>) -> T) -> T {
        let (recording, progress) = (&self.left, Progress::at(self.comparison.point()));
        let ([spot, _], selection) = (self.comparison.spots(recording, progress), &Selection::default());
        let view =
            View { recording, snapshot: &self.snapshot, position: spot.position, now: spot.at, selection };
        self.comparison.show(&self.story, &view, progress, |pair| {
            look(&Pair { view: self.view, ..pair.presented(Presentation::default()) })
        })
    }
}
