//! Released methods that move the clock. Unlike [`Intent::Seek`](crate::Intent::Seek), they leave the stage as it is.

use crate::actions::seek::{self, Seek};
use crate::actions::{clock, guide, lesson, turn};
use crate::playback::clock::Speed;
use crate::playback::units::Unit;
use crate::playback::{Direction, Motion};
use crate::session::Session;
use ringside_core::{Span, Time};
use ringside_scene::{StageView, Waypoint};

impl Session {
    fn move_clock(&mut self, seek: Seek, motion: Motion) {
        self.with_parts(|deck, activity| seek::move_clock(deck, activity, seek, motion));
    }

    /// Starts the clock. Past the end of the run, gossip and anti-entropy go on for as long as it runs. If nothing is
    /// left to happen, the status says so instead.
    #[deprecated(note = "use `Session::handle` with `Seek::Play`")]
    pub fn play(&mut self) {
        self.move_clock(Seek::Play, self.motion);
    }

    /// Stops the clock where it stands.
    #[deprecated(note = "use `Session::handle` with `Seek::Pause`")]
    pub fn pause(&mut self) {
        self.move_clock(Seek::Pause, self.motion);
    }

    /// Sets a manual speed, or returns to the automatic pace.
    #[deprecated(note = "use `Session::handle` with `Intent::Speed`")]
    pub fn set_speed(&mut self, speed: Option<Speed>) {
        self.with_parts(|deck, _| deck.playback.set_speed(speed));
    }

    /// Goes on: to the next step of the opening, to the next stop of an experiment, or else one step through the story from `origin` on.
    /// While the clock runs to a stop, or with `still`, it jumps there.
    #[deprecated(note = "use `Session::handle` with `Seek::Next`")]
    pub fn next(&mut self, origin: u64, still: bool) {
        self.with_parts(|deck, activity| guide::next(deck, activity, origin, still.into()));
    }

    /// One step forward.
    #[deprecated(note = "use `Session::handle` with `Seek::Forward`")]
    pub fn step_forward(&mut self, unit: Unit) {
        self.move_clock(Seek::Forward(Some(unit)), self.motion);
    }

    /// One step back.
    #[deprecated(note = "use `Session::handle` with `Seek::Back`")]
    pub fn step_back(&mut self, unit: Unit) {
        self.move_clock(Seek::Back(Some(unit)), self.motion);
    }

    /// One step through the story, forward or back. The story begins at position `origin`.
    #[deprecated(note = "use `Session::handle` with `Seek::Forward` or `Seek::Back`")]
    pub fn step_story(&mut self, forward: bool, origin: u64) {
        let direction = if forward { Direction::Forward } else { Direction::Back };
        self.with_parts(|deck, activity| clock::step_story(deck, activity, direction, origin));
    }

    /// Goes `count` steps forward, or to the end of the run if fewer follow.
    #[deprecated(note = "use `Session::handle` with `Seek::Steps`")]
    pub fn step_by(&mut self, count: u32, unit: Unit) {
        self.move_clock(Seek::Steps(count, unit), self.motion);
    }

    /// Goes to a position and narrates the event there instead of the story.
    #[deprecated(note = "use `Session::handle` with `Seek::Event`")]
    pub fn step_to(&mut self, position: u64) {
        self.move_clock(Seek::Event(position), self.motion);
    }

    /// Runs until the cluster is quiet or, with `span`, for that long. The span also elapses while the cluster is quiet.
    #[deprecated(note = "use `Session::handle` with `Seek::RunFor`")]
    pub fn run_for(&mut self, span: Option<Span>) {
        self.move_clock(Seek::RunFor(span), self.motion);
    }

    /// Simulates the run to its end, or to the event limit that keeps the page from blocking.
    #[deprecated(note = "use `Session::handle` with `Seek::End`")]
    pub fn run_to_end(&mut self) {
        self.with_parts(|deck, _| deck.run.run_to_end());
    }

    /// Stops the clock where `position` events have happened.
    #[deprecated(note = "use `Session::handle` with `Seek::Position`")]
    pub fn go_to(&mut self, position: u64) {
        self.with_parts(|deck, _| deck.playback.go_to(&mut deck.run, position));
    }

    /// Goes to event `position`. A position shortly past the end of the run is simulated; a farther one goes to the end.
    #[deprecated(note = "use `Session::handle` with `Seek::Position`")]
    pub fn go_to_event(&mut self, position: u64) {
        self.move_clock(Seek::Position(position), self.motion);
    }

    /// Goes to `time`. A time shortly past the end of the run is simulated; a farther one goes to the end.
    #[deprecated(note = "use `Session::handle` with `Seek::Time`")]
    pub fn go_to_time(&mut self, time: Time) {
        self.move_clock(Seek::Time(time), self.motion);
    }

    /// Pauses at a waypoint of the run.
    #[deprecated(note = "use `Session::handle` with `Seek::Waypoint`")]
    pub fn go_to_waypoint(&mut self, to: Waypoint) {
        self.move_clock(Seek::Waypoint(to), self.motion);
    }

    /// Goes to the beginning.
    #[deprecated(note = "use `Session::handle` with `Seek::Start`")]
    pub fn go_to_start(&mut self) {
        self.with_parts(|deck, _| deck.playback.go_to_start(&mut deck.run));
    }

    /// Goes to the end of the run. While that is not simulated yet, the clock follows the simulation.
    #[deprecated(note = "use `Session::handle` with `Seek::TowardsEnd`")]
    pub fn go_to_end(&mut self) {
        self.move_clock(Seek::TowardsEnd, self.motion);
    }

    /// Goes to the moment that the scenario's figure shows, or that of one of its views.
    #[deprecated(note = "use `Session::handle` with `Seek::Figure`")]
    pub fn go_to_figure(&mut self, view: Option<StageView>) {
        self.with_parts(|deck, _| clock::go_to_figure(deck, view));
    }

    /// Pauses at the timeline position `reached`. See [`Timeline::reached`](ringside_scene::Timeline::reached).
    #[deprecated(note = "use `Session::handle` with `Seek::Timeline`")]
    pub fn scrub(&mut self, origin: u64, reached: f64) {
        self.with_parts(|deck, activity| clock::scrub(deck, activity, origin, reached));
    }

    /// Plays to the next scenario step that has a text, or to the end. It jumps there if the clock is already running, or with `still`
    /// (reduced motion). In a lesson, use [`Session::next_stop`] instead.
    #[deprecated(note = "use `Session::handle` with `Seek::NextStop`")]
    pub fn next_words(&mut self, still: bool) {
        self.with_parts(|deck, activity| clock::next_words(deck, activity, still.into()));
    }

    /// Goes back to the previous step of the scenario that has a text, or to the beginning. In a lesson it goes to the
    /// previous stop.
    #[deprecated(note = "use `Session::handle` with `Seek::PreviousStop`")]
    pub fn previous_words(&mut self) {
        self.move_clock(Seek::PreviousStop, self.motion);
    }

    /// Plays to the next stop. It jumps there if the clock is already running, or with `still` (reduced motion). During playback to the
    /// outcome of a manual action, it jumps to that outcome instead.
    #[deprecated(note = "use `Session::handle` with `Seek::NextStop`")]
    pub fn next_stop(&mut self, still: bool) {
        self.with_parts(|deck, activity| lesson::next_stop(deck, activity, still.into()));
    }

    /// Goes back to the start of the current step or, if the clock is already there, to the previous step.
    #[deprecated(note = "use `Session::handle` with `Seek::PreviousStop`")]
    pub fn previous_stop(&mut self) {
        self.with_parts(|deck, _| deck.playback.go_to_previous_stop(&mut deck.run));
    }

    /// Goes to a stop and pauses there.
    #[deprecated(note = "use `Session::handle` with `Seek::Stop`")]
    pub fn go_to_stop(&mut self, number: usize) {
        self.move_clock(Seek::Stop(number), self.motion);
    }

    /// Plays all steps of the scenario, and pauses at the violation that it expects, or else at the outcome of the last
    /// one. With `still`, it jumps there.
    #[deprecated(note = "use `Session::handle` with `Seek::AllSteps`")]
    pub fn play_steps(&mut self, still: bool) {
        self.move_clock(Seek::AllSteps, still.into());
    }

    /// Goes to the scenario's last step and plays to its outcome. With `still`, it jumps there.
    #[deprecated(note = "use `Session::handle` with `Seek::LastStep`")]
    pub fn play_last_step(&mut self, still: bool) {
        self.with_parts(|deck, activity| deck.play_last_step(activity.extent(&deck.run), still.into()));
    }

    /// Goes to the first step of the scenario's last put. Unless `still`, it then goes on by itself, through that put and a get.
    #[deprecated(note = "use `Session::handle` with `Intent::Resume`")]
    pub fn begin_opening(&mut self, still: bool) {
        self.with_parts(|deck, activity| guide::begin_opening(deck, activity, still.into()));
    }

    /// Goes to a stop after performing all earlier tasks, since the stop's text may assume that they are done.
    #[deprecated(note = "use `Session::handle` with `Intent::Resume`")]
    pub fn resume_lesson(&mut self, number: usize) {
        self.with_parts(|deck, _| lesson::resume(deck, number));
    }

    /// Jumps to the awaited outcome, before another control takes effect. A workload keeps playing, so that the next action happens during
    /// it. While nodes catch up, the clock pauses where it is, so that a get can still find them stale.
    ///
    /// It also ends a comparison, and completes a race, whose slow links would otherwise stay.
    #[deprecated(note = "an intent lets the last action play out before the next")]
    pub fn finish(&mut self) {
        self.with_parts(turn::finish_last_action);
    }
}
