//! The states of the clock, each with what exists only in that state.

use super::destination::To;
use super::glide::Glide;
use super::pace::Hurry;
use ringside_core::Span;
use ringside_scene::Waypoint;

#[derive(Clone, Debug)]
pub(super) enum State {
    Paused,
    /// A request waits while the visitor chooses a fault. It goes on as it was playing.
    Held(Playing),
    /// The clock has taken a step forward, and the picture is still on its way there.
    Gliding(Box<Glide>),
    /// The clock follows the simulation to a place that is not simulated yet.
    Seeking(To),
    Playing(Playing),
    /// A loop rests on its last picture for this many more milliseconds. The clock counts as running meanwhile.
    Resting(f64),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Playing {
    /// The simulated time that the last frame was skipping through.
    pub(super) skips: Option<Span>,
    /// How the automatic pace is sped up, so that an outcome or a stop of a lesson is reached soon; `None` until it is computed.
    pub(super) hurry: Option<Hurry>,
}

/// The last step that the clock has taken. It decides the narration whenever the clock is paused at its place.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum LastStep {
    /// The event at this position is narrated instead of the story.
    Event(u64),
    Story(Waypoint),
}

impl State {
    /// A clock that has just been started at the usual pace.
    pub(super) const STARTED: Self = Self::Playing(Playing { skips: None, hurry: Some(Hurry::NONE) });

    pub(super) const fn set_skips(&mut self, skips: Option<Span>) {
        if let Self::Playing(playing) = self {
            playing.skips = skips;
        }
    }

    pub(super) const fn set_hurry(&mut self, hurry: Option<Hurry>) {
        if let Self::Playing(playing) = self {
            playing.hurry = hurry;
        }
    }

    pub(super) const fn playing(&self) -> Option<Playing> {
        if let Self::Playing(playing) = self { Some(*playing) } else { None }
    }

    pub(super) const fn destination(&self) -> Option<To> {
        if let Self::Seeking(to) = self { Some(*to) } else { None }
    }
}
