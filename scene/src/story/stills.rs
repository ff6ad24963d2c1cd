//! A cache of each view's *still layer*: the part of its picture that does not move between two events. Animation frames draw
//! over the cached layer.

use super::path::Phase;
use super::{Beat, Gesture, Presentation, Scene};
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Mark, Point};
use crate::facts::rows::Rows;
use crate::facts::timing::Period;
use crate::{Selection, Size, View};
use ringside_core::{Config, Key, RequestId};
use std::cell::RefCell;
use std::rc::Rc;

/// The part of a view's picture that does not move between two events, and the drawn callouts of the scenario's author.
#[derive(Clone, Debug)]
pub(crate) struct Still {
    pub(crate) canvas: Rc<Canvas>,
    pub(crate) callouts: Rc<[Mark]>,
    /// The centres of the things that the callouts point at.
    pub(crate) subjects: Vec<Point>,
}

/// The cache key of a still layer: everything that the layer depends on, besides its run.
#[derive(Debug, PartialEq)]
pub(crate) struct Stamp {
    view: &'static str,
    side: Option<usize>,
    size: Size,
    position: u64,
    /// The length of the run so far. It matters because a sequence diagram also shows events after `position`.
    events: u64,
    beat: Beat,
    exact: bool,
    gesture: Option<Gesture>,
    keys: Vec<Key>,
    phase: Option<(RequestId, Phase)>,
    has_earlier_answers: bool,
    is_introduction: bool,
    has_worst_case: bool,
    has_durations: bool,
    /// Whether a workload's count is in motion. In any other picture, motion changes only the moving layer and the caption.
    is_counting: bool,
    stop: Option<usize>,
    periods: Vec<Period>,
    /// The position and the settings of the other side of a comparison.
    opposite: Option<(u64, Config)>,
    rows: Option<Rows>,
    presentation: Presentation,
    selection: Selection,
    has_stand_in_key: bool,
    /// The settings. They can differ at one position, because a slider previews a change before it is part of the run.
    config: Config,
    /// The indices of the author's callouts that are to be shown at this moment.
    callouts: Vec<usize>,
}

/// The last still layer of each view, kept separately for each side of a comparison.
#[derive(Debug, Default)]
pub(crate) struct Stills(RefCell<Vec<(Stamp, Still)>>);

impl Stamp {
    pub(crate) fn new(view: &'static str, scene: &Scene<'_>, size: Size, callouts: Vec<usize>) -> Self {
        // Without `..`, a new field does not compile until it is either compared or explained here.
        let Scene {
            // Between two events, only the moving layer depends on the time.
            view: View { recording, snapshot, position, selection, now: _ },
            without_stand_in,
            beat,
            exact,
            phase,
            presentation,
            side,
            gesture,
            keys,
            has_earlier_answers,
            is_introduction,
            has_worst_case,
            has_durations,
            stop,
            periods,
            opposite,
            rows,
            // The cache belongs to this story.
            story: _,
            // This only adds messages in flight, which are on the moving layer.
            has_every_message: _,
            is_in_motion,
        } = *scene;
        Self {
            view,
            side,
            size,
            position,
            events: recording.len(),
            beat,
            exact,
            gesture,
            keys: keys.to_vec(),
            phase,
            has_earlier_answers,
            is_introduction,
            has_worst_case,
            has_durations,
            is_counting: is_in_motion && recording.load_period(position).is_some(),
            stop,
            periods: periods.to_vec(),
            opposite: opposite.map(|other| (other.position, other.snapshot.config.clone())),
            rows,
            presentation,
            selection: selection.clone(),
            has_stand_in_key: without_stand_in.is_some(),
            config: snapshot.config.clone(),
            callouts,
        }
    }
}

impl Stills {
    pub(crate) fn find(&self, stamp: &Stamp) -> Option<Still> {
        self.0.borrow().iter().find(|(known, _)| known == stamp).map(|(_, still)| still.clone())
    }

    /// The callouts of this view's cached layer, for reuse while the same workload runs and the things they point at have not
    /// moved. A workload changes the picture in every frame, and callouts that were placed again each time would jump too much to
    /// be read.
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
