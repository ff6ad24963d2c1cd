//! The last stop of a lesson with a `tune`: a still of the lesson's story under the reader's choices. The run stays as it is, and
//! the choices end when the clock moves, unless the page keeps them.

use super::{Moment, Tuning};
use ringside_scene::{Landmark, Presentation, Scene, Selection, StageView, Story, View};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Choices, Tuner};
use ringside_sim::{ScenarioFile, Snapshot};
use std::rc::Rc;

/// One moment of a lesson's story under the reader's choices.
#[derive(Clone, Debug)]
pub(crate) struct LastStop {
    pub(super) tuning: Tuning,
    /// The view that the stop asks for.
    view: Option<StageView>,
    spot: Spot,
    snapshot: Rc<Snapshot>,
    story: Rc<Story>,
}

impl LastStop {
    /// The last stop of a file's lesson, before any choice. The error is a clause.
    pub(crate) fn of(file: &ScenarioFile) -> Result<Self, String> {
        let mut tuning = Tuning::new(Tuner::of_lesson(file)?, file.lesson_tune(), None);
        let recording = tuning.telling.run();
        let lesson = recording.scenario().lesson.as_ref().ok_or("the scenario has no lesson")?;
        let spot = lesson.last_shown(recording).ok_or("its moment comes only after a task")?;
        let view = file.view_at(lesson.stops.len() - 1).and_then(StageView::named);
        let landmark = Landmark::at(&tuning.telling, spot);
        tuning.moment = Some(Moment { landmark, first: (Choices::default(), spot), shown: spot });
        Ok(Self::new(tuning, spot, view))
    }

    fn new(tuning: Tuning, spot: Spot, view: Option<StageView>) -> Self {
        let recording = tuning.telling.run();
        let snapshot = Rc::new(recording.snapshot(spot.position));
        let story = Rc::new(Story::unscripted(recording));
        Self { tuning, view, spot, snapshot, story }
    }

    /// The same stop under other choices. The error is a clause.
    pub(crate) fn under(&self, choices: Choices) -> Result<Self, String> {
        let telling = self.tuning.tuner.tell(&choices)?;
        let spot = match &self.tuning.moment {
            Some(moment) => moment.find(&choices, &telling),
            None => Landmark::END.find(&telling),
        };
        Ok(Self::new(self.tuning.under(choices, telling), spot, self.view))
    }

    pub(crate) const fn spot(&self) -> Spot {
        self.spot
    }

    pub(crate) const fn view(&self) -> Option<StageView> {
        self.view
    }

    pub(crate) fn show<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Self { tuning, spot, snapshot, story, .. } = self;
        let recording = tuning.telling.run();
        let view = View {
            recording,
            snapshot,
            position: spot.position,
            now: spot.at,
            selection: &Selection::default(),
        };
        let presentation = tuning.presentation(Presentation::default());
        story.show(&view, false, |scene| look(&scene.presented(presentation)))
    }
}
