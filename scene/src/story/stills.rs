//! The still layer that each view drew last. The frames until the next event draw over it, and do not draw it again.

use super::path::Phase;
use super::{Beat, Gesture, Presentation, Scene};
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Mark, Point};
use crate::{Selection, Size};
use ringside_core::{Config, Key, RequestId};
use std::cell::RefCell;
use std::rc::Rc;

/// A still layer, and the marks of its callouts.
#[derive(Clone, Debug)]
pub(crate) struct Still {
    pub(crate) canvas: Rc<Canvas>,
    pub(crate) callouts: Rc<[Mark]>,
    /// The middles of what the callouts point at.
    pub(crate) subjects: Vec<Point>,
}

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
    gesture: Option<Gesture>,
    keys: Vec<Key>,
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
            gesture: scene.gesture,
            keys: scene.keys.to_vec(),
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

    /// The callouts of the last still of the same workload, if their subjects have not moved. A workload changes the picture in every
    /// frame, and callouts that jumped along could not be read.
    pub(crate) fn callouts_of_workload(&self, stamp: &Stamp, subjects: &[Point]) -> Option<Rc<[Mark]>> {
        let all = self.0.borrow();
        let (known, still) =
            all.iter().find(|(known, _)| known.view == stamp.view && known.side == stamp.side)?;
        let is_same_story =
            stamp.beat.is_workload() && known.beat == stamp.beat && known.callouts == stamp.callouts;
        let is_same_layout = known.size == stamp.size && known.presentation == stamp.presentation;
        (is_same_story && is_same_layout && still.subjects == subjects).then(|| Rc::clone(&still.callouts))
    }

    pub(crate) fn keep(&self, stamp: Stamp, still: Still) {
        let mut all = self.0.borrow_mut();
        all.retain(|(known, _)| known.view != stamp.view || known.side != stamp.side);
        all.push((stamp, still));
    }
}
