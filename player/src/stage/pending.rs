//! A comparison whose runs are still being simulated. The stage keeps its picture meanwhile.

use ringside_scene::compare::Comparison;
use ringside_sim::share::link::Place;
use ringside_sim::slices::Sliced;
use ringside_sim::{Recording, Versus};
use std::cell::Cell;
use std::fmt;
use std::rc::Rc;

/// A copy of the session's run that has been simulated to its end, and its comparison. The error is a clause.
pub(crate) type Finished = (Recording, Result<Comparison, String>);

#[derive(Clone)]
pub(crate) struct Pending {
    /// Shared with the copy of the stage to which a refused intent returns. Empty once it has been finished.
    work: Rc<Cell<Option<Sliced<Finished>>>>,
    pub(crate) right_side: RightSide,
    /// The place and the phase that a link names, at which the comparison opens instead of at its point.
    pub(crate) place: Option<Place>,
    pub(crate) phase: Option<u32>,
}

/// The settings that a pending comparison is going to have on its right side.
#[derive(Clone, Debug)]
pub(crate) enum RightSide {
    /// The most instructive change.
    Suggested,
    Named(String),
    /// The visitor has changed those of the comparison on the stage.
    Changed(Box<Versus>),
}

impl Pending {
    pub(crate) fn new(right_side: RightSide, work: impl Future<Output = Finished> + 'static) -> Self {
        Self { work: Rc::new(Cell::new(Some(Sliced::new(work)))), right_side, place: None, phase: None }
    }

    /// Does at most this many slices of the work; `None` if some remains.
    pub(crate) fn advance(&self, slices: u64) -> Option<Finished> {
        self.work.take()?.advance(slices).map_err(|rest| self.work.set(Some(rest))).ok()
    }

    /// The settings of the right side as a link has them, if they are known.
    pub(crate) fn versus(&self) -> Option<String> {
        match &self.right_side {
            RightSide::Suggested => None,
            RightSide::Named(versus) => Some(versus.clone()),
            RightSide::Changed(versus) => Some(versus.to_string()),
        }
    }
}

impl fmt::Debug for Pending {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Pending").field("right_side", &self.right_side).finish_non_exhaustive()
    }
}
