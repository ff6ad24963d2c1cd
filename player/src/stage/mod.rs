//! What the stage shows, and the scenes and sentences that a host draws of it.

pub(crate) mod compared;
mod key;
pub(crate) mod press;
mod scenes;
pub(crate) mod sketch;
pub(crate) mod status;
pub(crate) mod stop_comparison;
pub(crate) mod tried;

use crate::Session;
use compared::Compared;
use ringside_scene::StageView;
use sketch::Sketch;
use std::rc::Rc;
use tried::Tried;

/// What the stage shows.
#[derive(Clone, Debug)]
pub(crate) enum Stage {
    /// The run, where the clock stands.
    Run,
    /// The same, as the first picture of an embed.
    Still(Still),
    /// Where the typed key lives.
    Lookup,
    /// The worst case for the settings.
    WorstCase,
    /// The ring as a gesture would leave it.
    Dragging(Rc<Sketch>),
    /// The latest story beside the same steps under other settings.
    Compared(Box<Compared>),
    /// A lesson's story under the choices of its last stop.
    Tried(Box<Tried>),
    /// What can go wrong with the settings. The host draws that.
    Guarantees,
}

/// The moment of an embed's first picture.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Still {
    /// The point of the story, so playback starts over.
    Point,
    /// The author's choice, from which playback goes on.
    Chosen,
}

impl Session {
    /// The view that the visitor has asked for, with a tab or a slider; `None` while the stage follows the story.
    pub fn picked_view(&self) -> Option<StageView> {
        if matches!(self.stage, Stage::WorstCase) {
            Some(StageView::worst_case(self.recording().setup()))
        } else {
            self.inputs.view.or_else(|| self.tuned_view()).or_else(|| self.view_between_stops())
        }
    }

    /// As [`Session::picked_view`], without the views that a lesson's stops bring: a link must not keep those.
    pub fn chosen_view(&self) -> Option<StageView> {
        if self.tried().is_some() || self.is_topic() { self.inputs.view } else { self.picked_view() }
    }

    /// Whether the stage shows the worst case for the settings, on the ring or in the Quorum view.
    pub fn shows_worst_case(&self) -> bool {
        self.comparison().is_none() && self.picked_view().map(StageView::shared) == Some(StageView::QUORUM)
    }

    /// Whether the Guarantees view covers the stage.
    pub const fn shows_guarantees(&self) -> bool {
        matches!(self.stage, Stage::Guarantees)
    }

    /// Whether an embed still shows its first picture.
    pub const fn shows_still(&self) -> bool {
        matches!(self.stage, Stage::Still(_))
    }

    /// A number that changes whenever the stage turns to something else, such as another sketch or comparison.
    pub const fn stage_revision(&self) -> u64 {
        self.stage_revision
    }

    pub(crate) fn set_stage(&mut self, stage: Stage) {
        self.stage_revision += u64::from(!matches!((&self.stage, &stage), (Stage::Run, Stage::Run)));
        self.stage = stage;
    }

    /// Ends a picture that stands in for the run until the clock moves.
    pub(crate) fn return_to_run(&mut self) {
        match self.stage {
            Stage::Still(_) | Stage::Lookup | Stage::WorstCase | Stage::Dragging(_) => {
                self.set_stage(Stage::Run);
            }
            Stage::Run | Stage::Compared(_) | Stage::Tried(_) | Stage::Guarantees => {}
        }
    }

    pub(crate) fn leave_worst_case(&mut self) {
        if matches!(self.stage, Stage::WorstCase) {
            self.set_stage(Stage::Run);
        }
    }

    /// Picks a view, or lets the stage follow the story.
    pub(crate) fn pick_view(&mut self, view: Option<StageView>) {
        if view == Some(StageView::WHAT_IF) && self.is_playground() {
            return self.show_worst_case();
        }
        if matches!(self.stage, Stage::WorstCase | Stage::Guarantees) {
            self.set_stage(Stage::Run);
        }
        self.inputs.view = view.map(StageView::shared);
    }

    pub(crate) fn show_worst_case(&mut self) {
        self.end_comparison();
        self.end_tour();
        if self.is_playground() && StageView::worst_case(self.recording().setup()) == StageView::QUORUM {
            return self.pick_view(Some(StageView::QUORUM));
        }
        // The worst case is drawn on the ring, so that is where a touch returns to.
        self.inputs.view.take_if(|view| *view != StageView::RING);
        self.set_stage(Stage::WorstCase);
    }

    pub(crate) fn show_guarantees(&mut self) {
        self.leave_counterexample();
        self.end_comparison();
        self.inputs.view = None;
        self.set_stage(Stage::Guarantees);
    }
}
