//! Snapshots and the story of a run, cached so that a frame replays only what is new.

use super::Run;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Selection, Story, View, compare};
use ringside_sim::lesson::Spot;
use ringside_sim::{Cursor, Snapshot};
use std::cell::{Ref, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

/// The number of cached snapshots: the one where the clock stands, and those that an animation on its way there shows.
const KEPT: usize = 4;

/// Each entry has the generation that it belongs to.
#[derive(Debug, Default)]
pub(super) struct Cache {
    story: RefCell<Option<(u64, Story)>>,
    /// The most recent snapshots, as (generation, position, snapshot).
    snapshots: RefCell<VecDeque<(u64, u64, Rc<Snapshot>)>>,
    /// Replays the world along with the clock.
    cursor: RefCell<(u64, Cursor)>,
    /// The last [`Run::hindsight`], as (generation, position, caption).
    hindsight: RefCell<Option<(u64, u64, Option<Sentence>)>>,
}

impl Run {
    /// The world where the clock stands.
    pub(crate) fn snapshot(&self) -> Rc<Snapshot> {
        self.snapshot_at(self.position())
    }

    pub(crate) fn snapshot_at(&self, position: u64) -> Rc<Snapshot> {
        let mut kept = self.cache.snapshots.borrow_mut();
        let wanted = (self.generation, position);
        if let Some((_, _, found)) = kept.iter().find(|(generation, at, _)| (*generation, *at) == wanted) {
            return Rc::clone(found);
        }
        let mut cursor = self.cache.cursor.borrow_mut();
        if cursor.0 != self.generation {
            *cursor = (self.generation, Cursor::default());
        }
        let snapshot = Rc::new(self.recording().snapshot_from(&mut cursor.1, position));
        if kept.len() == KEPT {
            kept.pop_front();
        }
        kept.push_back((self.generation, position, Rc::clone(&snapshot)));
        snapshot
    }

    /// The story of a close-up, or else of the simulated part of the run.
    pub(crate) fn story(&self) -> Ref<'_, Story> {
        if let Some(focus) = &self.focus {
            return focus.story.borrow();
        }
        let recording = self.recording();
        let cached = &self.cache.story;
        let is_current =
            |(generation, story): &(u64, Story)| *generation == self.generation && story.covers(recording);
        // Borrow mutably only if the story is out of date: an enclosing scene may hold a borrow, but then the story is current.
        if !cached.borrow().as_ref().is_some_and(is_current) {
            let mut known = cached.borrow_mut();
            let is_scripted = self.lesson().is_none();
            let story = match known.take() {
                Some((generation, mut story)) if generation == self.generation => {
                    story.extend(recording);
                    story
                }
                Some((_, earlier)) => earlier.continued_in(recording, is_scripted),
                None if is_scripted => Story::of(recording),
                None => Story::unscripted(recording),
            };
            *known = Some((self.generation, story));
        }
        Ref::map(cached.borrow(), |known| &known.as_ref().expect("it was just read").1)
    }

    /// A cached [`compare::hindsight`]. That function repeats a request, which is too slow for every frame.
    pub(crate) fn hindsight(&self, position: u64) -> Option<Sentence> {
        let mut known = self.cache.hindsight.borrow_mut();
        known.take_if(|(generation, at, _)| (*generation, *at) != (self.generation, position));
        let find = || (self.generation, position, compare::hindsight(self.recording(), position));
        known.get_or_insert_with(find).2.clone()
    }

    pub(crate) fn view<T>(&self, spot: Spot, selection: &Selection, look: impl FnOnce(&View<'_>) -> T) -> T {
        let recording = self.recording();
        let snapshot = self.snapshot_at(spot.position);
        let close_up = self.focus.as_ref().map(|focus| Arc::clone(&focus.close_up));
        let focused = close_up.is_some().then(|| Selection { close_up, ..selection.clone() });
        let selection = focused.as_ref().unwrap_or(selection);
        look(&View { recording, snapshot: &snapshot, position: spot.position, now: spot.at, selection })
    }
}
