//! The last stop of a lesson with a `tune`: a still of the lesson's story under the reader's choices. The run stays as it is, and
//! the choices end when the clock moves, unless a topic keeps them.

use super::Stage;
use crate::{Refusal, Session, Tuning};
use ringside_scene::{Presentation, Scene, Selection, StageView, Story, View};
use ringside_sim::lesson::Spot;
use ringside_sim::tuning::{Choices, Tuner};
use ringside_sim::{ScenarioFile, Snapshot};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(crate) struct Tried {
    pub(crate) tuning: Tuning,
    /// The view that the stop asks for.
    pub(crate) view: Option<StageView>,
    still: Rc<Still>,
}

/// One moment of the story under the choices.
#[derive(Debug)]
struct Still {
    spot: Spot,
    snapshot: Snapshot,
    story: Story,
}

impl Still {
    fn of(tuning: &Tuning, spot: Spot) -> Rc<Self> {
        let run = tuning.run();
        Rc::new(Self { spot, snapshot: run.snapshot(spot.position), story: Story::unscripted(run) })
    }
}

impl Tried {
    /// The error is a clause.
    pub(crate) fn of(file: &ScenarioFile) -> Result<Self, String> {
        let tuner = Tuner::of_lesson(file)?;
        let run = tuner.original().run();
        let lesson = run.scenario().lesson.as_ref().ok_or("the scenario has no lesson")?;
        let spot = lesson.last_shown(run).ok_or("its moment comes only after a task")?;
        let view = file.view_at(lesson.stops.len() - 1).and_then(StageView::named);
        let tuning = Tuning::new(tuner, file.lesson_tune(), None).looking_at(spot);
        Ok(Self { still: Still::of(&tuning, spot), tuning, view })
    }

    /// The moment that it shows.
    pub(crate) fn spot(&self) -> Spot {
        self.still.spot
    }

    /// The same stop under other choices.
    pub(crate) fn with(&self, choices: Choices) -> Result<Self, Refusal> {
        let (tuning, spot) = self.tuning.at_same_moment(choices).map_err(Refusal::new)?;
        Ok(Self { still: Still::of(&tuning, spot), tuning, view: self.view })
    }

    pub(crate) fn show<T>(&self, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let Still { spot, snapshot, story } = &*self.still;
        let selection = &Selection::default();
        let view =
            View { recording: self.tuning.run(), snapshot, position: spot.position, now: spot.at, selection };
        let presentation = self.tuning.presentation(Presentation::default());
        story.show(&view, false, |scene| look(&scene.presented(presentation)))
    }
}

impl Session {
    pub(crate) fn tried(&self) -> Option<&Tried> {
        if let Stage::Tried(tried) = &self.stage { Some(tried) } else { None }
    }

    /// The error is a clause.
    fn tried_as_kept(&self) -> Result<Tried, String> {
        let tried = Tried::of(self.opened_file())?;
        let choices = self.kept_choices();
        if choices.is_empty() {
            Ok(tried)
        } else {
            tried.with(choices).map_err(|refusal| refusal.reason().to_owned())
        }
    }

    /// Shows the lesson's figure if the clock stands at its last stop, and the run again if it has left. The workbench has controls of its own.
    pub(crate) fn offer_tune(&mut self) {
        let last = self.lesson().map(|lesson| lesson.stops.len() - 1);
        let is_offered = !self.opened_file().lesson_tune().is_empty()
            && last.is_some()
            && self.run.stop_here() == last
            && !self.playing()
            && !self.is_workbench();
        match self.stage {
            Stage::Tried(_) if !is_offered => self.set_stage(Stage::Run),
            Stage::Run if is_offered => match self.tried_as_kept() {
                Ok(tried) => self.set_stage(Stage::Tried(Box::new(tried))),
                Err(why) => self.warn(&format!("This step has nothing to try: {why}.")),
            },
            Stage::Run
            | Stage::Tried(_)
            | Stage::Still(_)
            | Stage::Lookup
            | Stage::WorstCase
            | Stage::Dragging(_)
            | Stage::Compared(_)
            | Stage::Guarantees => {}
        }
    }
}
