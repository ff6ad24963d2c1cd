//! The motion of a step forward. The clock is at the new step at once, and only the picture takes its time to get there.

use super::Playback;
use super::flights::{HOP, flights, hops};
use super::pace::Leg;
use super::state::State;
use crate::run::Run;
use ringside_core::Time;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Chapter, Path, Waypoint};
use ringside_sim::lesson::Spot;
use std::collections::VecDeque;

/// The longest glide, in milliseconds.
const LONGEST: f64 = 1_500.0;
/// The most events that a step through the story glides over. Most of them are gossip, which is not drawn.
const MOST_EVENTS: u64 = 600;
/// The same for a step by events, which shows every message.
const MOST_EXACT_EVENTS: u64 = 8;

/// The step that a glide has left. A host keeps its words until the picture has arrived, so that they state no result before it is seen.
#[derive(Clone, Debug)]
pub struct Departure {
    /// The step's moment.
    pub spot: Spot,
    /// Its caption.
    pub caption: Sentence,
    /// The path of its request, if it was about one.
    pub path: Option<Path>,
    /// The chapters of its timeline, whose labels tell of failed requests.
    pub chapters: Vec<Chapter>,
}

#[derive(Clone, Debug)]
pub(super) struct Glide {
    from: Departure,
    /// The glide lapses once the clock is anywhere else.
    to: Waypoint,
    legs: VecDeque<Leg>,
    /// The moment that is drawn, in simulated µs.
    now: f64,
}

impl Playback {
    /// Lets the picture glide from an earlier step to the clock's, if a message moves on the way.
    pub(crate) fn glide_from(&mut self, run: &Run, from: Departure) {
        if !matches!(self.state, State::Paused | State::Gliding(_)) {
            return;
        }
        let now = from.spot.at.as_micros() as f64;
        self.state = match self.legs_of_glide(run, from.spot) {
            Some(legs) => State::Gliding(Box::new(Glide { from, to: self.waypoint(run), legs, now })),
            None => State::Paused,
        };
    }

    fn legs_of_glide(&self, run: &Run, from: Spot) -> Option<VecDeque<Leg>> {
        let to = run.spot();
        let is_exact = self.narrates_event(run);
        let most = if is_exact { MOST_EXACT_EVENTS } else { MOST_EVENTS };
        if to.position.checked_sub(from.position)? > most {
            return None;
        }
        let beats = [from, to].map(|spot| run.story().at(spot.position));
        let is_followed = |id| is_exact || beats.iter().any(|beat| beat.follows(run.recording().trace(), id));
        let [start, end] = [from, to].map(|spot| spot.at.as_micros() as f64);
        let mut legs = hops(&flights(run, from, to, is_followed), start, end);
        legs.iter_mut().filter(|leg| leg.skips.is_some()).for_each(|leg| leg.lasts = 0.0);
        let played = Some(legs.iter().map(|leg| leg.lasts).sum::<f64>()).filter(|played| *played > 0.0)?;
        // A whole hop takes as long as in playback. A part of one is slower, so that it is seen, and several are faster.
        let lasts = (played * HOP).sqrt().min(LONGEST);
        legs.iter_mut().for_each(|leg| leg.lasts *= lasts / played);
        Some(legs.into())
    }

    /// Lets a frame pass for the glide.
    pub(crate) fn glide_for(&mut self, frame_ms: f64) {
        let State::Gliding(glide) = &mut self.state else { return };
        (glide.now, _) = Leg::advance(&mut glide.legs, glide.now, frame_ms);
        if glide.legs.is_empty() {
            self.state = State::Paused;
        }
    }

    /// The step that the picture has left, and the moment that it has reached; `None` if it shows the clock's.
    pub(crate) fn gliding(&self, run: &Run) -> Option<(&Departure, Spot)> {
        let State::Gliding(glide) = &self.state else { return None };
        let at = Time::from_micros(glide.now as u64);
        let position = run.recording().position_at(at).min(run.position());
        (glide.to == self.waypoint(run)).then_some((&glide.from, Spot { position, at }))
    }
}
