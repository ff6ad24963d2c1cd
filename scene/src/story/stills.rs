//! The still layer that each view drew last. The frames until the next event draw over it, and do not draw it again.

use super::path::Phase;
use super::{Beat, Presentation, Scene};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::mark::Mark;
use crate::{Selection, Size};
use ringside_core::{Config, RequestId};
use std::cell::RefCell;
use std::rc::Rc;

/// A still layer, and the marks of its callouts.
#[derive(Clone, Debug)]
pub(crate) struct Still {
    pub(crate) canvas: Rc<Canvas>,
    pub(crate) callouts: Rc<[Mark]>,
    pub(crate) boxes: Boxes,
}

/// The box of each callout that is drawn, with the callout's index.
pub(crate) type Boxes = Vec<(usize, Rect)>;

/// All that a still layer depends on, besides its run.
#[derive(Debug, PartialEq)]
pub(crate) struct Stamp {
    view: &'static str,
    side: Option<usize>,
    size: Size,
    position: u64,
    /// The length of the run so far: a sequence diagram shows what is to come.
    events: u64,
    beat: Beat,
    exact: bool,
    phase: Option<(RequestId, Phase)>,
    presentation: Presentation,
    selection: Selection,
    /// The settings, which a slider previews before they are part of the run.
    config: Config,
    /// The indices of the callouts that are due.
    callouts: Vec<usize>,
}

/// One still layer for each view and side.
#[derive(Debug, Default)]
pub(crate) struct Stills(RefCell<Vec<(Stamp, Still)>>);

impl Stamp {
    pub(crate) fn new(view: &'static str, scene: &Scene<'_>, size: Size, callouts: Vec<usize>) -> Self {
        Self {
            view,
            side: scene.side,
            size,
            position: scene.view.position,
            events: scene.view.recording.len(),
            beat: scene.beat,
            exact: scene.exact,
            phase: scene.phase,
            presentation: scene.presentation,
            selection: scene.view.selection.clone(),
            config: scene.view.snapshot.config.clone(),
            callouts,
        }
    }
}

impl Stills {
    pub(crate) fn find(&self, stamp: &Stamp) -> Option<Still> {
        self.0.borrow().iter().find(|(known, _)| known == stamp).map(|(_, still)| still.clone())
    }

    /// The boxes of the last still of the same workload. Its picture changes with every frame, and callouts that jumped along could
    /// not be read.
    pub(crate) fn boxes_of_workload(&self, stamp: &Stamp) -> Boxes {
        let continues = |known: &Stamp| {
            stamp.beat.is_workload()
                && (known.view, known.side, known.size) == (stamp.view, stamp.side, stamp.size)
                && (known.beat, known.presentation) == (stamp.beat, stamp.presentation)
        };
        let all = self.0.borrow();
        all.iter()
            .find(|(known, _)| continues(known))
            .map(|(_, still)| still.boxes.clone())
            .unwrap_or_default()
    }

    pub(crate) fn keep(&self, stamp: Stamp, still: Still) {
        let mut all = self.0.borrow_mut();
        all.retain(|(known, _)| known.view != stamp.view || known.side != stamp.side);
        all.push((stamp, still));
    }
}
