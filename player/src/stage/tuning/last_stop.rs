//! The last stop of a lesson with a `tune`: a still of the lesson's story under the reader's choices. The run stays as it is, and
//! the choices end when the clock moves, unless a topic keeps them.

use super::{Moment, Tuning};
use ringside_scene::{Landmark, Presentation, Scene, Selection, StageView, Story, View};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Choices, Tuner};
use ringside_sim::{Recording, ScenarioFile, Snapshot};
use std::rc::Rc;

/// One moment of a lesson's story under the choices.
#[derive(Clone, Debug)]
pub(super) struct LastStop {
    /// The view that the stop asks for.
    view: Option<StageView>,
    spot: Spot,
    snapshot: Rc<Snapshot>,
    story: Rc<Story>,
}

impl LastStop {
    fn new(recording: &Recording, spot: Spot, view: Option<StageView>) -> Self {
        let snapshot = Rc::new(recording.snapshot(spot.position));
        Self { view, spot, snapshot, story: Rc::new(Story::unscripted(recording)) }
    }
}

impl Tuning {
    /// The last stop of a file's lesson, before any choice. The error is a clause.
    pub(crate) fn of_last_stop(file: &ScenarioFile) -> Result<Self, String> {
        let tuning = Self::new(Tuner::of_lesson(file)?, file.lesson_tune(), None);
        let recording = tuning.telling.run();
        let lesson = recording.scenario().lesson.as_ref().ok_or("the scenario has no lesson")?;
        let spot = lesson.last_shown(recording).ok_or("its moment comes only after a task")?;
        let view = file.view_at(lesson.stops.len() - 1).and_then(StageView::named);
        let landmark = Landmark::at(&tuning.telling, spot);
        Ok(Self {
            moment: Some(Moment { landmark, first: (Choices::default(), spot), shown: spot }),
            last_stop: Some(LastStop::new(recording, spot, view)),
            ..tuning
        })
    }

    /// The same stop under other choices. The error is a clause.
    pub(crate) fn last_stop_under(&self, choices: Choices) -> Result<Self, String> {
        let telling = self.tuner.tell(&choices)?;
        let spot = match &self.moment {
            Some(moment) => moment.find(&choices, &telling),
            None => Landmark::END.find(&telling),
        };
        let last_stop = Some(LastStop::new(telling.run(), spot, self.view_of_last_stop()));
        Ok(Self { last_stop, ..self.under(choices, telling) })
    }

    pub(super) fn view_of_last_stop(&self) -> Option<StageView> {
        self.last_stop.as_ref()?.view
    }

    /// The picture of a lesson's last stop; `None` in an embed.
    pub(crate) fn last_stop(&self) -> Option<StopPicture<'_>> {
        self.last_stop.as_ref().map(|stop| StopPicture { tuning: self, stop })
    }
}

/// A lesson's last stop under the reader's choices, ready to be drawn.
pub(crate) struct StopPicture<'a> {
    tuning: &'a Tuning,
    stop: &'a LastStop,
}

impl StopPicture<'_> {
    pub(crate) const fn spot(&self) -> Spot {
        self.stop.spot
    }

    pub(crate) const fn view(&self) -> Option<StageView> {
        self.stop.view
    }

    pub(crate) fn show<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let LastStop { spot, snapshot, story, .. } = self.stop;
        let recording = self.tuning.telling.run();
        let view = View {
            recording,
            snapshot,
            position: spot.position,
            now: spot.at,
            selection: &Selection::default(),
        };
        let presentation = self.tuning.presentation(Presentation::default());
        story.show(&view, false, |scene| look(&scene.presented(presentation)))
    }
}
