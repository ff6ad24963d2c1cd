//! The clock: whether it runs, how fast, and where it is going. [`Playback`] moves the clock of a [`Run`], and reports on the status
//! line. It never replaces the run's recording, and knows nothing of the stage.

pub mod clock;
mod destination;
mod glide;
mod lecture;
pub(crate) mod outcome;
mod pace;
mod scripted;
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
use glide::Glide;
use outcome::Aim;
use pace::{Hurry, Pace};
use ringside_core::Span;
use ringside_scene::Waypoint;

/// How long a loop rests on its last picture, in milliseconds.
const LOOP_REST_MS: f64 = 2_000.0;

#[derive(Clone, Debug)]
pub(crate) struct Playback {
    playing: bool,
    /// The manual speed; `None` for the automatic pace.
    speed: Option<Speed>,
    pace: Pace,
    watched: Watched,
    /// The simulated time that the last frame was skipping through.
    skips: Option<Span>,
    /// How the automatic pace is sped up, so that an outcome or a stop of a lesson is reached soon; `None` until it is computed.
    hurry: Option<Hurry>,
    /// In a topic, one caption stays up to the next stop, and this is its reading time in milliseconds. The beats on the way then get
    /// no reading time of their own.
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
    glide: Option<Glide>,
    /// Whether playback starts again after a rest, where it would otherwise stop by itself.
    loops: bool,
    /// The milliseconds that are left of that rest. The clock counts as running meanwhile.
    rest: Option<f64>,
    /// Whether the clock has paused at a stop of a lesson since [`Playback::take_stop_reached`] was last called.
    stop_reached: bool,
    status: Status,
}

/// How the clock gets to where an intent leads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Motion {
    #[default]
    Plays,
    /// It goes there at once, as under reduced motion.
    Jumps,
}

/// Converts the `still` that released methods take.
impl From<bool> for Motion {
    fn from(still: bool) -> Self {
        if still { Self::Jumps } else { Self::Plays }
    }
}

impl Playback {
    pub(crate) fn new() -> Self {
        Self {
            playing: false,
            speed: None,
            pace: Pace::default(),
            watched: Watched::default(),
            skips: None,
            hurry: Some(Hurry::NONE),
            one_caption: None,
            aim: None,
            destination: None,
            to_words: false,
            beyond: false,
            stepped: None,
            waypoint: None,
            glide: None,
            loops: false,
            rest: None,
            stop_reached: false,
            status: Status::default(),
        }
    }

    pub(crate) const fn playing(&self) -> bool {
        self.playing
    }

    /// `motion`, or a jump if the clock is running: pressing a button again skips the way that it has begun.
    pub(crate) const fn jumping_if_playing(&self, motion: Motion) -> Motion {
        if self.playing { Motion::Jumps } else { motion }
    }

    pub(crate) const fn watch(&mut self, watched: Watched) {
        self.watched = watched;
    }

    pub(crate) const fn speed(&self) -> Option<Speed> {
        self.speed
    }

    pub(crate) const fn set_speed(&mut self, speed: Option<Speed>) {
        self.speed = speed;
    }

    /// The simulated time that playback is skipping.
    pub(crate) fn skipping(&self) -> Option<Span> {
        self.skips.filter(|_| self.playing && self.one_caption.is_none())
    }

    /// The state of the run that the checkers are asked about.
    pub(crate) fn moment(&self, run: &Run) -> Moment {
        if self.playing { Moment::while_playing(run) } else { Moment::at_rest(run) }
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

    /// Starts the clock, and keeps its aim and destination.
    pub(crate) const fn resume(&mut self) {
        self.playing = true;
        self.rest = None;
    }

    /// Stops the clock, and keeps its aim and destination.
    pub(crate) const fn halt(&mut self) {
        self.playing = false;
        self.rest = None;
    }

    /// Stops the clock, and clears its aim, destination and last step.
    pub(crate) fn stop(&mut self) {
        self.halt();
        self.aim = None;
        self.stepped = None;
        self.destination = None;
        self.waypoint = None;
        self.glide = None;
    }

    pub(crate) const fn begin_looping(&mut self) {
        self.loops = true;
    }

    pub(crate) const fn end_looping(&mut self) {
        self.loops = false;
        if self.rest.is_some() {
            self.halt();
        }
    }

    /// Whether playback starts again where it would stop. It does not at the outcome of an action, and only a scripted run loops.
    pub(crate) const fn loops(&self, run: &Run) -> bool {
        self.loops && self.aim.is_none() && run.is_scripted()
    }

    /// Begins the rest before a loop starts again.
    pub(crate) const fn begin_rest(&mut self) {
        self.playing = true;
        self.skips = None;
        self.rest = Some(LOOP_REST_MS);
    }

    /// Counts a frame of the pause before a loop starts again. Returns whether that pause is over, or `None` outside it.
    pub(crate) fn rest_for(&mut self, frame_ms: f64) -> Option<bool> {
        let left = self.rest.as_mut()?;
        *left -= frame_ms;
        Some(*left <= 0.0)
    }

    /// Drops all positions in a recording that has been replaced. A running clock keeps its aim, so that a workload plays on during a fault.
    pub(crate) fn forget_run(&mut self) {
        self.aim.take_if(|_| !self.playing);
        self.destination = None;
        self.beyond = false;
        self.stepped = None;
        self.waypoint = None;
        self.glide = None;
    }

    /// Lets the pace rise, so that the next outcome or stop is reached soon.
    pub(crate) const fn hurry_up(&mut self) {
        self.hurry = None;
    }

    /// Plays at the usual pace, however far the next outcome or stop is.
    const fn use_normal_pace(&mut self) {
        self.hurry = Some(Hurry::NONE);
    }

    /// Whether single events are narrated instead of the story, as after a step by events.
    pub(crate) fn narrates_event(&self, run: &Run) -> bool {
        !self.playing && self.stepped == Some(run.position())
    }
}
