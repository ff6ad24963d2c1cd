//! A close-up selects a request of the current branch, and has a clock of its own. The branch's clock stays where it was.

use super::Run;
use ringside_core::{RequestId, Time};
use ringside_scene::{CloseUp, Story, Waypoint};
use ringside_sim::Op;
use std::cell::RefCell;
use std::sync::Arc;

/// The most events that are simulated to see a request's last messages, as a multiple of [`Run::at_once`].
const MOST_SLICES: u64 = 10;

/// A close-up with its story, and its clock's place in the run.
#[derive(Debug)]
pub(crate) struct Focus {
    pub(super) close_up: Arc<CloseUp>,
    pub(super) story: RefCell<Story>,
    pub(super) position: u64,
    pub(super) now: f64,
}

impl Run {
    pub(crate) const fn is_close_up(&self) -> bool {
        self.focus.is_some()
    }

    /// The close-up that is shown.
    pub(crate) fn close_up(&self) -> Option<&CloseUp> {
        self.focus.as_ref().map(|focus| &*focus.close_up)
    }

    /// Whether a request is shown on its own, and not only counted.
    pub(crate) fn shows(&self, op: &Op) -> bool {
        CloseUp::shows(self.close_up(), op)
    }

    /// The close-up of a request; `None` unless that has ended where the clock stands.
    pub(crate) fn focus_on(&mut self, request: RequestId) -> Option<Focus> {
        let op = self.recording().trace().op(request).filter(|op| op.end_by(self.position()).is_some())?;
        let horizon = CloseUp::horizon(self.recording(), op);
        for _ in 0..MOST_SLICES {
            if self.recording().ended() > horizon || !self.run_on(self.at_once()) {
                break;
            }
        }
        let close_up = Arc::new(CloseUp::of(self.recording(), request)?);
        let story = RefCell::new(Story::of_close_up(self.recording(), &close_up));
        Some(Focus { close_up, story, position: 0, now: 0.0 })
    }

    /// Shows a close-up, or else the whole run again. Returns the close-up that was shown.
    pub(crate) const fn swap_focus(&mut self, focus: Option<Focus>) -> Option<Focus> {
        self.generation += 1;
        std::mem::replace(&mut self.focus, focus)
    }

    /// The position of a close-up's first request; `None` without a close-up.
    pub(crate) fn start_of_close_up(&self) -> Option<u64> {
        Some(self.recording().trace().op(self.close_up()?.first())?.start_at)
    }

    /// The first step of a close-up; `None` without a close-up.
    pub(crate) fn first_step_of_close_up(&self) -> Option<Waypoint> {
        Waypoint::start_of_close_up(self.recording(), self.close_up()?)
    }

    /// The last position that the clock can reach so far: the end of a close-up, or else of all that is simulated.
    pub(crate) fn last_position(&self) -> u64 {
        self.close_up().map_or(self.recording().len(), CloseUp::end)
    }

    /// The last time that the clock can reach so far.
    pub(crate) fn last_time(&self) -> Time {
        self.close_up().map_or(self.recording().ended(), |it| self.recording().trace().time_of(it.end()))
    }

    /// Whether nothing can follow the [last position](Run::last_position) without an action, not even routine work.
    pub(crate) fn is_finished(&self) -> bool {
        self.is_close_up() || self.recording().finished()
    }
}
