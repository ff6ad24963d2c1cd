//! The clock: whether it runs, how fast, and where it is going. [`Playback`] reads a [`Run`]; the other files here move it.

pub(crate) mod animation;
pub mod clock;
pub(crate) mod destination;
mod lecture;
pub(crate) mod outcome;
mod pace;
mod scripted;
pub(crate) mod seek;
mod steps;
mod stretch;
mod transport;
pub mod units;

pub(crate) use pace::reading;
pub(crate) use stretch::Stretch;

use crate::run::Run;
use crate::stage::status::Status;
use clock::Speed;
use destination::To;
use outcome::Outcome;
use pace::Pace;
use ringside_core::{Span, Time};
use ringside_scene::Waypoint;
use ringside_sim::lesson::{Deed, Spot};

#[derive(Clone, Debug)]
pub(crate) struct Playback {
    playing: bool,
    /// The manual speed; `None` for the automatic pace.
    speed: Option<Speed>,
    pace: Pace,
    /// The simulated time that the last frame was skipping through.
    skips: Option<Span>,
    /// Factor on the automatic pace, so that an outcome or a stop of a lesson is reached soon; `None` until it is computed.
    hurry: Option<f64>,
    /// If one caption stays up to the next stop: the milliseconds that it takes to read. The beats on the way then do not wait.
    one_caption: Option<f64>,
    /// The outcome to pause at. Without one, playback continues until something else stops it.
    aim: Option<Aim>,
    /// The position to seek to once the run is simulated that far.
    destination: Option<To>,
    /// Whether playback pauses at the next scenario step that has a text.
    to_words: bool,
    /// Whether the run may play past its end.
    beyond: bool,
    /// The position at which the event itself is narrated instead of the story, as after a step by events.
    stepped: Option<u64>,
    /// The waypoint that the last step through the story went to.
    waypoint: Option<Waypoint>,
    /// Whether playback goes on where it would stop by itself: at the end, from the beginning.
    loops: bool,
    /// The milliseconds that are left of its rest there. It counts as playing meanwhile.
    rest: Option<f64>,
}

/// The outcome that the clock plays to.
#[derive(Clone, Debug)]
pub(crate) struct Aim {
    pub(crate) outcome: Outcome,
    /// The status that the action left, which is shown again at the outcome.
    pub(crate) said: Status,
    /// The actions of a task that are performed there.
    pub(crate) then: Vec<Deed>,
}

impl Playback {
    pub(crate) fn new() -> Self {
        Self {
            playing: false,
            speed: None,
            pace: Pace::default(),
            skips: None,
            hurry: Some(1.0),
            one_caption: None,
            aim: None,
            destination: None,
            to_words: false,
            beyond: false,
            stepped: None,
            waypoint: None,
            loops: false,
            rest: None,
        }
    }

    pub(crate) const fn playing(&self) -> bool {
        self.playing
    }

    pub(crate) const fn speed(&self) -> Option<Speed> {
        self.speed
    }

    pub(crate) const fn set_speed(&mut self, speed: Option<Speed>) {
        self.speed = speed;
    }

    pub(crate) fn skipping(&self) -> Option<Span> {
        self.skips.filter(|_| self.playing && self.one_caption.is_none())
    }

    /// Plays from here, and with `beyond` past the end of the run. An experiment that was paused goes on to its outcome.
    pub(crate) fn start(&mut self, run: &Run, beyond: bool) {
        self.aim.take_if(|aim| !matches!(aim.outcome, Outcome::Reached(_)));
        self.play_on(true);
        self.destination = None;
        self.hurry_up(false);
        self.reset_pace(run, true);
        self.beyond |= beyond;
    }

    /// Plays to an outcome.
    pub(crate) fn play_to(&mut self, run: &Run, aim: Aim) {
        self.play_on(true);
        (self.destination, self.aim) = (None, Some(aim));
        self.hurry_up(true);
        self.reset_pace(run, false);
    }

    /// Starts or stops the clock, and keeps its aim and destination.
    pub(crate) const fn play_on(&mut self, playing: bool) {
        self.playing = playing;
        self.rest = None;
    }

    pub(crate) const fn halt(&mut self) {
        self.play_on(false);
    }

    /// Stops the clock, and clears its aim, destination and last step.
    pub(crate) fn stop(&mut self) {
        self.halt();
        (self.aim, self.stepped, self.destination) = (None, None, None);
        self.waypoint = None;
    }

    pub(crate) const fn set_loop(&mut self, loops: bool) {
        self.loops = loops;
        if !loops && self.rest.is_some() {
            self.halt();
        }
    }

    /// Whether it goes on after a rest where it would stop. It does not at the outcome of an action.
    pub(crate) const fn loops(&self) -> bool {
        self.loops && self.aim.is_none()
    }

    pub(crate) const fn begin_rest(&mut self, ms: f64) {
        self.playing = true;
        self.skips = None;
        self.rest = Some(ms);
    }

    /// Counts a frame of the rest. Returns whether the rest is over, or `None` if there is none.
    pub(crate) fn rest_for(&mut self, frame_ms: f64) -> Option<bool> {
        let left = self.rest.as_mut()?;
        *left -= frame_ms;
        Some(*left <= 0.0)
    }

    /// Drops the places of a run that has been replaced. A running clock keeps its aim, so that a workload plays on during a fault.
    pub(crate) fn forget_run(&mut self) {
        self.aim.take_if(|_| !self.playing);
        self.destination = None;
        self.beyond = false;
        self.stepped = None;
        self.waypoint = None;
    }

    /// Plays every way between two stops under one caption. The next one takes this many milliseconds to read.
    pub(crate) const fn keep_one_caption(&mut self, reading_ms: f64) {
        self.one_caption = Some(reading_ms);
    }

    /// Sets whether the pace may rise, so that the goal is reached soon.
    pub(crate) fn hurry_up(&mut self, hurries: bool) {
        self.hurry = (!hurries).then_some(1.0);
    }

    /// The position, and the time in simulated µs, after a frame.
    pub(crate) fn advance(&mut self, run: &Run, frame_ms: f64) -> (u64, f64) {
        let Some(speed) = self.speed else { return self.paced(run, frame_ms) };
        let recording = run.recording();
        let position = |now: f64| recording.position_at(Time::from_micros(now as u64));
        let time = |position| recording.trace().time_of(position);
        let advanced = clock::advance(run.now(), frame_ms, speed, |now| {
            let position = Some(position(now)).filter(|position| *position < recording.len())?;
            Some((time(position).as_micros() as f64, time(position + 1).as_micros() as f64))
        });
        let reached = position(advanced.now);
        self.skips = (advanced.shortened && !advanced.at_end).then(|| time(reached + 1).since(time(reached)));
        (reached, advanced.now)
    }

    /// Whether playback has finished showing the position that the last frame reached.
    pub(crate) fn has_arrived(&self) -> bool {
        self.speed.is_some() || self.pace.is_over()
    }

    pub(crate) const fn goes_beyond(&self) -> bool {
        self.beyond
    }

    pub(crate) fn aim(&self) -> Option<&Outcome> {
        self.aim.as_ref().map(|aim| &aim.outcome)
    }

    pub(crate) fn take_aim(&mut self) -> Option<Aim> {
        self.aim.take()
    }

    /// The spot of the awaited outcome; `None` if there is none, or it is not simulated yet.
    pub(crate) fn outcome_ahead(&self, run: &Run) -> Option<Spot> {
        let (recording, outcome) = (run.recording(), self.aim()?);
        let position = outcome.position(recording)?;
        Some(Spot { position, at: outcome.time(recording, position) })
    }

    pub(crate) const fn seek(&mut self, to: To) {
        self.destination = Some(to);
    }

    pub(crate) const fn is_seeking(&self) -> bool {
        self.destination.is_some()
    }

    pub(crate) fn destination(&self) -> Option<To> {
        self.destination
    }

    pub(crate) fn take_destination(&mut self) -> Option<To> {
        self.destination.take()
    }

    pub(crate) const fn stops_at_words(&self) -> bool {
        self.to_words
    }

    pub(crate) const fn stop_at_words(&mut self, stops: bool) {
        self.to_words = stops;
    }

    /// Sets whether the last event is narrated here instead of the story.
    pub(crate) fn narrate_event(&mut self, run: &Run, exact: bool) {
        self.stepped = exact.then(|| run.position());
    }

    pub(crate) const fn narrate_step(&mut self, step: Waypoint) {
        self.waypoint = Some(step);
    }

    /// The waypoint of the last step through the story, if the clock is still paused there.
    pub(crate) fn waypoint(&self, run: &Run) -> Option<Waypoint> {
        self.waypoint.filter(|step| !self.playing && step.spot() == run.spot())
    }

    pub(crate) fn is_exact(&self, run: &Run) -> bool {
        !self.playing && self.stepped == Some(run.position())
    }
}
