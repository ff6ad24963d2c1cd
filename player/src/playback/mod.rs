//! The clock: whether it runs, how fast, and where it is going. [`Playback`] moves the clock of a [`Run`], and reports on the status
//! line. It never replaces the run's recording, and knows nothing of the stage.

pub mod clock;
mod destination;
mod flights;
mod glide;
mod interruption;
mod lecture;
mod load;
pub(crate) mod outcome;
mod pace;
mod scripted;
mod state;
mod steps;
mod stops;
mod stretch;
pub(crate) mod transition;
mod transport;
pub mod units;
mod watched;

pub(crate) use destination::To;
pub use glide::Departure;
pub(crate) use pace::reading;
pub(crate) use steps::{Direction, Steps};
pub(crate) use stretch::Stretch;
pub(crate) use transport::Advance;
pub(crate) use watched::Watched;

use crate::run::Run;
use crate::run::verdicts::Moment;
use crate::status::{Status, StatusKind};
use clock::Speed;
use outcome::Aim;
use pace::{Hurry, Pace};
use ringside_core::Span;
use ringside_scene::Presentation;
use state::{LastStep, State};

/// How long a loop rests on its last picture, in milliseconds.
const LOOP_REST_MS: f64 = 2_000.0;

#[derive(Clone, Debug)]
pub(crate) struct Playback {
    state: State,
    options: Options,
    /// The outcome to pause at, which outlasts a pause. Without one, playback continues until something else stops it.
    aim: Option<Aim>,
    /// The plan of the automatic pace, which outlasts the halts between the actions of a task.
    pace: Pace,
    last_step: Option<LastStep>,
    /// Whether playback pauses at the next scenario step that has a text. The frame that halts the clock may have passed one.
    to_words: bool,
    /// Whether the run may play past its end.
    beyond: bool,
    /// Whether the clock has paused at a stop of a lesson since [`Playback::take_stop_reached`] was last called.
    stop_reached: bool,
    status: Status,
}

/// How the host or the visitor wants runs to be played. No change of state resets this.
#[derive(Clone, Copy, Debug, Default)]
struct Options {
    /// The manual speed; `None` for the automatic pace.
    speed: Option<Speed>,
    watched: Watched,
    /// During a [transition], one caption stays up to the next stop, and this is its reading time in milliseconds. The beats on the way then get
    /// no reading time of their own.
    one_caption: Option<f64>,
    /// Whether playback starts again after a rest, where it would otherwise stop by itself.
    loops: bool,
}

/// How the clock gets to where an intent leads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Motion {
    #[default]
    Plays,
    /// It goes there at once, as under reduced motion.
    Jumps,
}

impl Playback {
    pub(crate) fn new() -> Self {
        Self {
            state: State::Paused,
            options: Options::default(),
            aim: None,
            pace: Pace::default(),
            last_step: None,
            to_words: false,
            beyond: false,
            stop_reached: false,
            status: Status::default(),
        }
    }

    pub(crate) const fn playing(&self) -> bool {
        matches!(self.state, State::Playing(_) | State::Resting(_))
    }

    /// `motion`, or a jump if the clock is running: pressing a button again skips the way that it has begun.
    pub(crate) const fn jumping_if_playing(&self, motion: Motion) -> Motion {
        if self.playing() { Motion::Jumps } else { motion }
    }

    pub(crate) const fn watch(&mut self, watched: Watched) {
        self.options.watched = watched;
    }

    /// How the host presents the run.
    pub(crate) const fn presentation(&self) -> Presentation {
        self.options.watched.presentation
    }

    pub(crate) const fn speed(&self) -> Option<Speed> {
        self.options.speed
    }

    pub(crate) const fn set_speed(&mut self, speed: Option<Speed>) {
        self.options.speed = speed;
    }

    /// The simulated time that playback is skipping.
    pub(crate) fn skipping(&self) -> Option<Span> {
        self.state.playing()?.skips.filter(|_| self.options.one_caption.is_none())
    }

    /// The state of the run that the checkers are asked about.
    pub(crate) fn moment(&self, run: &Run) -> Moment {
        if self.playing() { Moment::while_playing(run) } else { Moment::at_rest(run) }
    }

    pub(crate) const fn status(&self) -> &Status {
        &self.status
    }

    pub(crate) fn set_status(&mut self, status: Status) {
        self.status = status;
    }

    /// Clears the status, and returns it.
    pub(crate) fn take_status(&mut self) -> Status {
        std::mem::take(&mut self.status)
    }

    /// Puts a sentence before the current status.
    pub(crate) fn prepend_status(&mut self, first: Status) {
        self.status = first.followed_by(self.take_status());
    }

    pub(crate) fn say(&mut self, text: impl Into<String>) {
        self.status = Status::plain(text);
    }

    /// Reports something that neither the picture nor its caption shows.
    pub(crate) fn notify(&mut self, text: impl Into<String>) {
        self.status = Status::new(StatusKind::Notice, text);
    }

    pub(crate) fn warn(&mut self, text: impl Into<String>) {
        self.status = Status::new(StatusKind::Warning, text);
    }

    /// Starts the clock at the usual pace, and keeps its aim.
    pub(crate) fn resume(&mut self) {
        self.state = State::STARTED;
    }

    /// Stops a running clock, and keeps its aim.
    pub(crate) fn halt(&mut self) {
        if self.playing() || self.holds_request() {
            self.state = State::Paused;
        }
    }

    /// Stops the clock in any state, and clears its aim and last step.
    pub(crate) fn stop(&mut self) {
        self.state = State::Paused;
        self.aim = None;
        self.last_step = None;
    }

    pub(crate) const fn begin_looping(&mut self) {
        self.options.loops = true;
    }

    pub(crate) fn end_looping(&mut self) {
        self.options.loops = false;
        if matches!(self.state, State::Resting(_)) {
            self.halt();
        }
    }

    /// Whether playback starts again where it would stop. It does not at the outcome of an action, and only a scripted run loops.
    pub(crate) const fn loops(&self, run: &Run) -> bool {
        self.options.loops && self.aim.is_none() && run.is_scripted()
    }

    /// Begins the rest before a loop starts again.
    pub(crate) fn begin_rest(&mut self) {
        self.state = State::Resting(LOOP_REST_MS);
    }

    /// Counts a frame of the pause before a loop starts again. Returns whether that pause is over, or `None` outside it.
    pub(crate) fn rest_for(&mut self, frame_ms: f64) -> Option<bool> {
        let State::Resting(left) = &mut self.state else { return None };
        *left -= frame_ms;
        Some(*left <= 0.0)
    }

    /// Drops all positions in a recording that has been replaced. A running clock keeps its aim, so that a workload plays on during a fault.
    pub(crate) fn forget_run(&mut self) {
        self.beyond = false;
        if self.playing() {
            self.last_step = None;
        } else {
            self.stop();
        }
    }

    /// Lets the pace rise, so that the next outcome or stop is reached soon.
    pub(crate) const fn hurry_up(&mut self) {
        self.state.set_hurry(None);
    }

    /// Plays at the usual pace, however far the next outcome or stop is.
    const fn use_normal_pace(&mut self) {
        self.state.set_hurry(Some(Hurry::NONE));
    }

    /// Whether single events are narrated instead of the story, as after a step by events.
    pub(crate) fn narrates_event(&self, run: &Run) -> bool {
        !self.playing() && self.last_step == Some(LastStep::Event(run.position()))
    }
}
