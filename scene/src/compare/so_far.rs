//! The comparison at a stop of a lesson.

use super::{Comparison, Pair, Progress};
use crate::facts::load::is_lesson_on_traffic;
use crate::facts::rows::Rows;
use crate::story::{Presentation, Story};
use crate::views::StageView;
use crate::{Selection, View};
use ringside_sim::{Recording, Snapshot};

/// A scenario's steps up to a position, beside the same steps under other settings. Manual actions are left out, so that a
/// lesson's text matches the comparison whatever the reader has done.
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
    /// Repeats the steps that have happened in `run` up to `position`, with the original settings and with `versus`. `view` is
    /// the view in which to show the two runs.
    ///
    /// # Errors
    /// As [`Comparison::new`].
    pub fn new(
        run: &Recording,
        position: u64,
        versus: &str,
        view: Option<StageView>,
    ) -> Result<Self, String> {
        let happened = run.steps_by(position);
        let file = run.file().edited(|scenario| {
            let mut happened = happened.into_iter();
            scenario.steps.retain(|_| happened.next() == Some(true));
            scenario.expectations.clear();
            scenario.lesson = None;
        });
        let mut left = Recording::open(file, Vec::new());
        let mut comparison = Comparison::new(&mut left, 0, Some(versus))?;
        if is_lesson_on_traffic(run) {
            comparison.rows = Rows::Latencies.into();
        }
        let [spot, _] = comparison.spots(&left, shown(&comparison, view));
        Ok(Self { story: Story::of(&left), snapshot: left.snapshot(spot.position), comparison, left, view })
    }

    /// Calls `look` with both sides at the stop that shows their difference, or best shows that there is none.
    pub fn show<T>(&self, look: impl FnOnce(&Pair<'_>) -> T) -> T {
        let recording = &self.left;
        let progress = shown(&self.comparison, self.view);
        let [spot, _] = self.comparison.spots(recording, progress);
        let selection = &Selection::default();
        let view =
            View { recording, snapshot: &self.snapshot, position: spot.position, now: spot.at, selection };
        self.comparison.show(&self.story, &view, progress, |pair| {
            look(&Pair {
                view: self.view,
                has_authors_titles: true,
                // The lesson's own text draws the conclusion.
                scoreboard: None,
                ..pair.presented(Presentation::default())
            })
        })
    }
}

/// The moment at which both sides are drawn. Charts sum up all requests, so they wait for the last one.
fn shown(comparison: &Comparison, view: Option<StageView>) -> Progress {
    Progress::at(if view == Some(StageView::CHARTS) { comparison.last() } else { comparison.point() })
}
