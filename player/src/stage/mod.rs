//! What the stage shows in place of the run, and the values of the controls beside it. This layer never replaces the run's
//! recording; only a comparison moves its clock.
//!
//! ```text
//! Run --- a slider --------> WorstCase  --+
//!     --- a typed key -----> Lookup     --+-- an action, or a move of the clock --> Run
//!     --- a gesture -------> Dragging   --+
//!     --- an embed opens --> Still      --+
//!     --- Compare ---------> Compared   ----- an action, or Compare again -------> Run
//!     --- its tab ---------> Guarantees ----- a request, or another tab ---------> Run
//! ```

pub(crate) mod compared;
pub(crate) mod control;
mod key;
pub(crate) mod pending;
pub(crate) mod sketch;
pub(crate) mod sliders;
pub(crate) mod tuning;

use crate::run::Run;
use compared::Compared;
use pending::{Pending, RightSide};
use ringside_core::Config;
use ringside_scene::StageView;
use ringside_scene::compare::{Comparison, Progress};
use ringside_sim::Capacity;
use ringside_sim::Versus;
use ringside_sim::lesson::Spot;
use sketch::Sketch;
use sliders::Quorum;
use std::rc::Rc;
use tuning::Tuned;

#[derive(Clone, Debug, Default)]
pub(crate) struct Stage {
    picture: Picture,
    /// The comparison that is going to replace the picture. Any other change of the picture cancels it.
    pub(crate) pending: Option<Pending>,
    /// The reader's choices: those of an embed, or those of a lesson's last stop, whose picture then replaces [`Picture::Run`].
    tuned: Option<Tuned>,
    /// The key as typed; `None` for the scenario's first one.
    key: Option<String>,
    /// The view whose tab is picked; `None` while the stage follows the story.
    view: Option<StageView>,
    /// A slider that is being dragged, and its value.
    slider: Option<(Quorum, u32)>,
    /// Counts the changes of the picture, for the host's caches.
    revision: u64,
}

/// What the stage shows.
#[derive(Clone, Debug, Default)]
pub(crate) enum Picture {
    /// The run, where the clock stands.
    #[default]
    Run,
    /// The run, as the first picture of an embed.
    Still(Still),
    /// The replicas of the typed key.
    Lookup,
    /// The worst case for the settings.
    WorstCase,
    /// The ring as a gesture would leave it.
    Dragging(Rc<Sketch>),
    /// The latest story beside the same steps under other settings.
    Compared(Box<Compared>),
    /// What can go wrong with the settings. The host draws this picture.
    Guarantees,
}

/// The moment of an embed's first picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Still {
    /// The point of the story. Playback starts over from there.
    Point,
    /// A moment that the author has chosen. Playback goes on from there.
    Chosen,
}

impl Stage {
    pub(crate) const fn picture(&self) -> &Picture {
        &self.picture
    }

    pub(crate) const fn revision(&self) -> u64 {
        self.revision
    }

    /// Turns to another picture. That ends the choices of a lesson's last stop.
    pub(crate) fn show(&mut self, picture: Picture) {
        let is_unchanged = self.shows_run() && matches!(picture, Picture::Run);
        self.revision += u64::from(!is_unchanged);
        self.tuned.take_if(|tuned| matches!(tuned, Tuned::LastStop(_)));
        self.picture = picture;
        self.pending = None;
    }

    /// Returns to an earlier state of this stage, after a refusal. The choices of an embed are no part of that state.
    pub(crate) fn restore(&mut self, earlier: Self) {
        match earlier.tuned {
            Some(Tuned::LastStop(stop)) => self.show_last_stop(stop),
            Some(Tuned::Figure(_)) | None => self.show(earlier.picture),
        }
        self.pending = earlier.pending;
        self.key = earlier.key;
        self.view = earlier.view;
        self.slider = earlier.slider;
    }

    /// Drops the picture of a recording that has been replaced. Guarantees stays, since it is about the settings.
    pub(crate) fn forget_run(&mut self) {
        self.pending = None;
        if !self.shows_guarantees() {
            self.show(Picture::Run);
        }
    }

    /// Whether the picture stands in for the run only until the clock moves.
    pub(crate) const fn stands_in_for_run(&self) -> bool {
        match self.picture {
            Picture::Still(_) | Picture::Lookup | Picture::WorstCase | Picture::Dragging(_) => true,
            Picture::Run | Picture::Compared(_) | Picture::Guarantees => false,
        }
    }

    /// Ends a picture that [stands in for the run](Stage::stands_in_for_run).
    pub(crate) fn return_to_run(&mut self) {
        if self.stands_in_for_run() {
            self.show(Picture::Run);
        }
    }

    /// Whether the stage shows the run itself, and nothing in its place.
    pub(crate) fn shows_run(&self) -> bool {
        matches!(self.picture, Picture::Run) && self.last_stop().is_none()
    }

    pub(crate) const fn shows_guarantees(&self) -> bool {
        matches!(self.picture, Picture::Guarantees)
    }

    pub(crate) const fn shows_worst_case(&self) -> bool {
        matches!(self.picture, Picture::WorstCase)
    }

    pub(crate) fn leave_worst_case(&mut self) {
        if self.shows_worst_case() {
            self.show(Picture::Run);
        }
    }

    /// The moment of an embed's first picture, while that is shown.
    pub(crate) const fn still(&self) -> Option<Still> {
        if let Picture::Still(still) = self.picture { Some(still) } else { None }
    }

    /// Marks the moment as an embed's first picture, unless a comparison is that picture.
    pub(crate) fn hold_still(&mut self, still: Still) {
        if self.compared().is_none() && self.pending.is_none() {
            self.show(Picture::Still(still));
        }
    }

    pub(crate) const fn is_sketching(&self) -> bool {
        matches!(self.picture, Picture::Dragging(_))
    }

    pub(crate) fn end_sketch(&mut self) {
        if self.is_sketching() {
            self.show(Picture::Run);
        }
    }

    /// The view whose tab is picked.
    pub(crate) const fn view(&self) -> Option<StageView> {
        self.view
    }

    /// Sets the picked tab, and leaves the picture as it is.
    pub(crate) const fn set_view(&mut self, view: Option<StageView>) {
        self.view = view;
    }

    /// Picks a tab, or lets the stage follow the story. The worst case and Guarantees give way to the run.
    pub(crate) fn pick_tab(&mut self, view: Option<StageView>) {
        if self.shows_worst_case() || self.shows_guarantees() {
            self.show(Picture::Run);
        }
        self.view = view.map(StageView::shared);
    }

    pub(crate) fn compared(&self) -> Option<&Compared> {
        if let Picture::Compared(compared) = &self.picture { Some(compared) } else { None }
    }

    pub(crate) fn compared_mut(&mut self) -> Option<&mut Compared> {
        if let Picture::Compared(compared) = &mut self.picture { Some(compared) } else { None }
    }

    pub(crate) fn comparison(&self) -> Option<&Comparison> {
        self.compared().map(|compared| &**compared.comparison())
    }

    /// The comparison, and the moment of it that is shown.
    pub(crate) fn compared_progress(&self, run: &Run) -> Option<(&Comparison, Progress)> {
        self.comparison().zip(self.compared().map(|compared| compared.progress(run)))
    }

    /// The settings of the comparison's right side, with the changes that are still being simulated.
    pub(crate) fn right_config(&self) -> Option<Config> {
        let comparison = self.comparison()?;
        Some(self.changed_versus().map_or_else(|| comparison.config(), Versus::config))
    }

    /// The capacity of the comparison's right side, if the sides differ in that.
    pub(crate) fn right_capacity(&self) -> Option<Capacity> {
        self.changed_versus().or(self.comparison().map(Comparison::versus))?.capacity()
    }

    /// The right side that the visitor has changed, while its comparison is pending.
    pub(crate) fn changed_versus(&self) -> Option<&Versus> {
        if let RightSide::Changed(versus) = &self.pending.as_ref()?.right_side { Some(versus) } else { None }
    }

    /// The settings of the comparison's right side, as a link has them.
    pub(crate) fn versus(&self) -> Option<String> {
        let shown = || self.comparison().map(|comparison| comparison.versus().to_string());
        self.pending.as_ref().map_or_else(shown, Pending::versus)
    }

    /// Where the clock stands or, in a comparison, where it returns to.
    pub(crate) fn own_spot(&self, run: &Run) -> Spot {
        self.compared().map_or_else(|| run.spot(), Compared::return_spot)
    }
}
