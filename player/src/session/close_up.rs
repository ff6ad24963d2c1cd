//! What an intent means during a close-up. Only looking keeps to it; anything else returns to the traffic first.

use super::Session;
use crate::actions::seek::Seek;
use crate::actions::views;
use crate::deck::close_up::follows_requests;
use crate::history::bookmark::{Bookmark, go_to};
use crate::intent::Intent;
use crate::refusal::Refusal;
use ringside_core::RequestId;
use ringside_scene::{CloseUp, Selection, StageView, text};

impl Session {
    /// Whether the stage follows one request of the traffic. See [`Intent::CloseUp`].
    pub const fn is_close_up(&self) -> bool {
        self.deck.run.is_close_up()
    }

    /// The close-up that the stage follows.
    pub fn close_up(&self) -> Option<&CloseUp> {
        self.deck.run.close_up()
    }

    /// Whether the caption is about traffic, and offers to step through [one of its requests](ringside_scene::Scene::sample).
    pub fn offers_close_up(&self, selection: &Selection) -> bool {
        const COUNTING: [StageView; 4] =
            [StageView::RING, StageView::DATACENTERS, StageView::CHARTS, StageView::SEQUENCE];
        self.has_close_ups()
            && COUNTING.contains(&self.scenes().staged_view(selection))
            && self.scene(selection, |scene| scene.has_sample())
    }

    /// Whether the bars of a timeline lead to close-ups, as they do in the playground and the workbench.
    pub fn has_close_ups(&self) -> bool {
        (self.is_playground() || self.is_workbench()) && self.deck.stage.shows_run() && !self.is_close_up()
    }

    /// Carries out an intent during a close-up.
    pub(super) fn route_in_close_up(&mut self, intent: Intent) -> Result<(), Refusal> {
        if let Some(meant) = self.meant_in_close_up(&intent) {
            return self.route(meant);
        }
        let left = self.deck.leave_close_up();
        let result = self.route(intent);
        if let Some(left) = left.filter(|_| result.is_err()) {
            self.deck.show_close_up(left);
        }
        result
    }

    /// `None` if the intent is about the traffic.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the other intents change the run, or show something else"
    )]
    fn meant_in_close_up(&self, intent: &Intent) -> Option<Intent> {
        let keeps = match intent {
            Intent::Seek(seek) => return self.seek_in_close_up(*seek).map(Intent::Seek),
            Intent::View(view) => follows_requests(*view),
            // A lesson or a challenge lies beneath the workbench, and has no close-ups.
            Intent::Workbench(_) => self.activity.is_free(),
            Intent::Slide(None)
            | Intent::Drag(None)
            | Intent::Touch(_)
            | Intent::Sender(_)
            | Intent::Speed(_)
            | Intent::Say(_)
            | Intent::Warn(_) => true,
            _ => false,
        };
        keeps.then(|| intent.clone())
    }

    /// Steps go by the story, since most events are those of hidden requests. `None` for a place outside the close-up.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other seeks are about the whole run")]
    fn seek_in_close_up(&self, seek: Seek) -> Option<Seek> {
        let run = &self.deck.run;
        let start = run.start_of_close_up()?;
        match seek {
            Seek::Play | Seek::Pause | Seek::Waypoint(_) | Seek::Phase(_) | Seek::Timeline(_) => Some(seek),
            Seek::Next | Seek::Forward(_) => Some(Seek::Forward(None)),
            Seek::Back(_) => Some(Seek::Back(None)),
            Seek::Start => run.first_step_of_close_up().map(Seek::Waypoint),
            Seek::End | Seek::TowardsEnd => Some(Seek::Position(run.last_position())),
            Seek::Position(to) | Seek::Event(to) => {
                (start..=run.last_position()).contains(&to).then_some(seek)
            }
            // A click on the Sequence view may be a little beside its requests.
            Seek::Time(time) => {
                Some(Seek::Time(time.clamp(run.recording().trace().time_of(start), run.last_time())))
            }
            _ => None,
        }
    }

    pub(super) fn open_close_up(&mut self, request: RequestId) -> Result<(), Refusal> {
        if !self.is_playground() && !self.is_workbench() {
            return Err(Refusal::new(
                "only the playground and the workbench step through a workload's requests",
            ));
        }
        self.deck.open_close_up(request)
    }

    /// Opens the close-up of the bookmark that was resumed, once the clock has reached the traffic's place.
    pub(super) fn resume_close_up(&mut self) {
        let is_seeking = self.is_seeking();
        let Some(bookmark) = self.awaited.take_if(|_| !is_seeking) else { return };
        let Bookmark { request: Some(name), within, phase, view, .. } = *bookmark else { return };
        let request = self.recording().trace().op_named(&name).map(|op| op.request);
        let missing = || Refusal::new(format!("the run has no request “{}”", text::clipped(&name, 40)));
        if let Err(why) = request.ok_or_else(missing).and_then(|request| self.open_close_up(request)) {
            let warning =
                Refusal::because("The request of this link cannot be shown", why.reason().to_owned());
            return self.deck.playback.warn(warning.to_string());
        }
        let Self { deck, activity, .. } = self;
        views::pick(deck, activity, view.filter(|_| follows_requests(view)));
        if let Some(place) = within {
            go_to(deck, place);
            phase.into_iter().for_each(|phase| deck.go_to_phase(phase));
        }
        if deck.run.start_of_close_up().is_some_and(|start| deck.playback.waypoint(&deck.run).begun() < start)
        {
            deck.go_to_start_of_close_up();
        }
    }
}
