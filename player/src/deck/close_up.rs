//! A *close-up* follows one request of the traffic, with a clock of its own. The traffic waits meanwhile, and returns as it was.

use super::Deck;
use crate::playback::Playback;
use crate::refusal::Refusal;
use crate::run::Focus;
use crate::stage::Picture;
use ringside_core::RequestId;
use ringside_scene::{StageView, Waypoint};
use ringside_sim::Snapshot;
use std::rc::Rc;

/// How the traffic was being shown when a close-up took its place.
#[derive(Debug)]
pub(super) struct Waiting {
    playback: Playback,
    view: Option<StageView>,
    snapshot: Rc<Snapshot>,
}

/// A close-up that is not on the stage.
#[derive(Debug)]
pub(crate) struct CloseUp {
    focus: Focus,
    playback: Playback,
    view: Option<StageView>,
}

/// Whether a request can be followed in a view, or in the one that the story chooses.
pub(crate) fn follows_requests(view: Option<StageView>) -> bool {
    view.is_none_or(|view| {
        [StageView::RING, StageView::DATACENTERS, StageView::SEQUENCE, StageView::VERSIONS].contains(&view)
    })
}

impl Deck {
    /// Pauses at the first step of a request, in its close-up. The write that a stale get has missed lies before that.
    pub(crate) fn open_close_up(&mut self, request: RequestId) -> Result<(), Refusal> {
        if self.stage.comparison().is_some() || self.stage.tuning().is_some() || self.run.is_scripted() {
            return Err(Refusal::new("only a request of your own run can be stepped through"));
        }
        let focus = self
            .run
            .focus_on(request)
            .ok_or_else(|| Refusal::new("only a request that has ended can be stepped through"))?;
        let mut playback = Playback::new();
        playback.set_speed(self.playback.speed());
        let view = self.stage.view().filter(|view| [StageView::RING, StageView::DATACENTERS].contains(view));
        self.show_close_up(CloseUp { focus, playback, view });
        let recording = self.run.recording();
        let steps = recording.trace().op(request).map(|op| Waypoint::of_path(recording, op));
        if let Some(first) = steps.iter().flatten().next() {
            self.playback.go_to_waypoint(&mut self.run, *first);
        }
        Ok(())
    }

    pub(crate) fn show_close_up(&mut self, CloseUp { focus, playback, view }: CloseUp) {
        self.waiting = Some(Waiting {
            playback: std::mem::replace(&mut self.playback, playback),
            view: self.stage.view(),
            snapshot: self.run.snapshot(),
        });
        self.run.swap_focus(Some(focus));
        self.stage.show(Picture::Run);
        self.stage.set_view(view);
    }

    /// Returns to the traffic, which plays on if it was playing. Returns the close-up, if there was one.
    pub(crate) fn leave_close_up(&mut self) -> Option<CloseUp> {
        let Waiting { mut playback, view, .. } = self.waiting.take()?;
        playback.set_speed(self.playback.speed());
        let left = CloseUp {
            focus: self.run.swap_focus(None)?,
            playback: std::mem::replace(&mut self.playback, playback),
            view: self.stage.view(),
        };
        self.stage.set_view(view);
        Some(left)
    }

    pub(crate) fn go_to_start_of_close_up(&mut self) {
        if let Some(start) = self.run.first_step_of_close_up() {
            self.playback.go_to_waypoint(&mut self.run, start);
        }
    }

    /// The world that the next action meets: where the clock stands, or where it returns to from a comparison or a close-up.
    pub(crate) fn own_snapshot(&self) -> Rc<Snapshot> {
        match &self.waiting {
            Some(waiting) => Rc::clone(&waiting.snapshot),
            None => self.run.snapshot_at(self.stage.own_spot(&self.run).position),
        }
    }
}
