//! Released methods that change the stage or the status line.

use crate::actions::views;
use crate::session::Session;
use crate::stage::sketch::Drag;
use crate::stage::sliders::Quorum;
use ringside_core::NodeId;
use ringside_scene::{Movable, Selection};

impl Session {
    /// Sets the status line.
    #[deprecated(note = "use `Session::handle` with `Intent::Say`")]
    pub fn say(&mut self, status: impl Into<String>) {
        self.with_parts(|deck, _| deck.playback.say(status));
    }

    /// Warns that something could not be opened.
    #[deprecated(note = "use `Session::handle` with `Intent::Warn`")]
    pub fn warn(&mut self, notice: &str) {
        self.with_parts(|deck, _| deck.playback.warn(notice));
    }

    /// Compares the latest story from position `origin` on, and goes to the comparison's point. `versus` lists the changed settings, such
    /// as `r=2 w=2`; without it, the suggested change is used, or else the most instructive one.
    ///
    /// # Errors
    /// A clause that says why there is no such comparison.
    #[deprecated(note = "use `Session::handle` with `Action::Compare`")]
    pub fn compare(&mut self, origin: u64, versus: Option<&str>) -> Result<(), String> {
        self.with_parts(|deck, _| deck.compare(origin, versus))
    }

    /// Ends the comparison, if there is one. The clock goes back to where it stood.
    #[deprecated(note = "use `Session::handle` with `Action::EndComparison`")]
    pub fn end_comparison(&mut self) {
        self.with_parts(|deck, _| deck.end_comparison());
    }

    /// Sets the change with which a comparison of this scenario opens, such as the remedy of a counterexample.
    #[deprecated(note = "use `Session::handle` with `Intent::Counterexample`")]
    pub fn suggest(&mut self, versus: Option<String>) {
        self.with_parts(|deck, _| deck.run.set_remedy(versus));
    }

    /// Shows scenes as if a slider had this value, while it is dragged. The run does not change. [`Session::set_quorum`]
    /// ends the preview, as `None` does.
    #[deprecated(note = "use `Session::handle` with `Intent::Slide`")]
    pub fn preview_quorum(&mut self, dragged: Option<(Quorum, u32)>) {
        self.with_parts(|deck, _| deck.stage.preview_slider(&deck.run, dragged));
    }

    /// Shows the ring with a key or a node at a whole position, in place of the run. A position that is taken changes nothing.
    /// `selection` is that of the run.
    #[deprecated(note = "use `Session::handle` with `Intent::Drag`")]
    pub fn sketch_move(&mut self, what: &Movable, position: u64, selection: &Selection) {
        self.with_parts(|deck, activity| {
            views::sketch(deck, activity, Drag::Move(what.clone(), position), selection);
        });
    }

    /// Shows the ring with these nodes cut off, in place of the run.
    #[deprecated(note = "use `Session::handle` with `Intent::Drag`")]
    pub fn sketch_cut(&mut self, side: Vec<NodeId>, selection: &Selection) {
        self.with_parts(|deck, activity| views::sketch(deck, activity, Drag::Cut(side), selection));
    }

    /// Shows the run again.
    #[deprecated(note = "use `Session::handle` with `Intent::Drag`")]
    pub fn end_sketch(&mut self) {
        self.with_parts(|deck, _| deck.stage.end_sketch());
    }

    /// A number that changes whenever a sketch appears, changes or goes.
    #[deprecated(note = "use `Session::stage_revision`")]
    pub const fn sketch_revision(&self) -> u64 {
        self.stage_revision()
    }
}
