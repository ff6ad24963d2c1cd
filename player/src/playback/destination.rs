//! Seeking to a position that is not simulated yet. The run is simulated in slices, one per frame, so that no link can hang the page.

use crate::Session;
use crate::run::{AT_ONCE, FARTHEST};
use crate::units::Unit;
use ringside_core::Time;
use ringside_sim::Recording;

/// Slices of [`AT_ONCE`] events that are simulated before the page is painted again.
const SLICES: u32 = 5;
/// Events ahead of the clock that are simulated in advance.
const AHEAD: u64 = 20_000;

/// The clock's destination.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum To {
    Time(Time),
    Event(u64),
    /// The end of the next step of this unit after a position.
    Next(Unit, u64),
    End,
}

impl Session {
    /// Goes to event `position`. A position shortly past the end of the run is simulated; a farther one goes to the end.
    pub fn go_to_event(&mut self, position: u64) {
        self.head_for(To::Event(position));
    }

    /// Goes to `time`. A time shortly past the end of the run is simulated; a farther one goes to the end.
    pub fn go_to_time(&mut self, time: Time) {
        self.head_for(To::Time(time));
    }

    pub(crate) fn head_for(&mut self, to: To) {
        // A scripted session is simulated in slices by its caller, not here.
        for _ in 0..if self.run.is_scripted() { 0 } else { SLICES } {
            if self.is_simulated(to) || !self.run_towards(Some(to), AT_ONCE) {
                break;
            }
        }
        if self.recording().finished() && !self.run.is_scripted() {
            self.reach(to);
        }
        self.go_towards(to);
    }

    /// Simulates at most `events` more events, unless the run is far enough ahead of the clock: a run may be longer
    /// than a tab can hold. A lesson is simulated further ahead, so that its stops are known. Returns whether there was
    /// anything to simulate.
    pub fn look_ahead(&mut self, events: u64) -> bool {
        let lesson = self.recording().scenario().lesson.is_some();
        let enough = self.position() + if lesson { FARTHEST } else { AHEAD };
        (self.is_seeking() || self.recording().len() < enough) && self.run_on(events)
    }

    /// Simulates at most `events` more events. It passes the end of the story only to reach a requested time or event.
    pub(crate) fn run_towards(&mut self, to: Option<To>, events: u64) -> bool {
        let passes = to.is_some_and(|to| matches!(to, To::Time(_) | To::Event(_)) && !self.is_simulated(to));
        if !(passes && self.is_complete()) {
            return self.run.run_on(events);
        }
        self.run.simulation().run(events);
        true
    }

    /// Moves the clock towards its destination, as far as the run is simulated. Returns whether it had one.
    pub fn head_on(&mut self) -> bool {
        let seeks = self.is_seeking();
        if let Some(to) = self.playback.take_destination() {
            self.go_towards(to);
        }
        seeks
    }

    /// Simulates past the end of the run towards the destination, for at most [`Run::at_once`](crate::run::Run::at_once) events.
    fn reach(&mut self, to: To) {
        let farthest = self.recording().len() + self.run.at_once();
        let short = |recording: &Recording| match to {
            To::Time(time) => recording.trace().time_of(recording.len()) < time,
            To::Event(position) => recording.len() < position && position <= farthest,
            To::Next(..) | To::End => false,
        };
        while self.recording().len() < farthest && short(self.recording()) && self.run.one_more() {}
    }

    fn say_end(&mut self, end: Time) {
        self.say(format!("Nothing happens after {end}: this is the end of the run."));
    }

    pub(crate) fn is_simulated(&self, to: To) -> bool {
        let recording = self.recording();
        recording.finished()
            || match to {
                // More events of the last simulated moment may follow.
                To::Time(time) => recording.ended() > time || recording.ended() == time && self.is_complete(),
                To::Event(position) => recording.len() >= position,
                To::Next(unit, from) => self.is_complete() || unit.forward(recording.trace(), from).is_some(),
                To::End => self.is_complete(),
            }
    }

    fn go_towards(&mut self, to: To) {
        let there = self.is_simulated(to);
        let mut to = to;
        match &mut to {
            To::Event(position) => self.go_to(*position),
            To::Next(unit, from) => match unit.forward(self.recording().trace(), *from) {
                Some(next) => self.step_to(next),
                None => {
                    // The next search begins where this one ended.
                    *from = self.recording().len();
                    self.go_to(*from);
                    self.say(format!("No {} follows: this is the end of the run.", unit.name()));
                }
            },
            To::End if there => self.stop_at_end(),
            To::End => self.go_to(self.recording().len()),
            To::Time(time) => {
                let time = *time;
                self.go_to(self.recording().position_at(time));
                let end = self.recording().ended();
                self.run.move_to(self.position(), time.min(end).as_micros() as f64);
                if there && end < time {
                    self.say_end(end);
                }
            }
        }
        if !there {
            self.playback.seek(to);
            self.say(match to {
                To::Time(time) => format!("Busy: simulating up to {time}; now at {}.", self.time()),
                To::Event(to) => {
                    format!("Busy: simulating up to event {to}; now at event {}.", self.position())
                }
                To::Next(unit, _) => {
                    format!("Busy: simulating up to the next {}; now at {}.", unit.name(), self.time())
                }
                To::End => format!("Busy: simulating up to the end; now at {}.", self.time()),
            });
        }
    }
}
