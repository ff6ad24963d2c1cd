//! Seeking to a position that is not simulated yet. The run is simulated in slices, one per frame, so that no link can hang the page.

use super::Playback;
use super::state::State;
use super::units::Unit;
use crate::run::{AT_ONCE, FARTHEST, Run};
use crate::status::StatusKind;
use ringside_core::Time;
use ringside_sim::Recording;

/// The number of slices of [`AT_ONCE`] events that are simulated before the page is painted again.
const SLICES: u32 = 5;
/// The number of events ahead of the clock that are simulated in advance.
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

impl Playback {
    /// Goes to a destination. A place shortly past the end of the run is simulated; a farther one goes to the end. If the way is
    /// long, the clock follows the simulation in later frames: see [`Playback::head_on`].
    pub(crate) fn head_for(&mut self, run: &mut Run, to: To) {
        // A scripted run is simulated in slices by its caller.
        if !run.is_scripted() {
            for _ in 0..SLICES {
                if to.is_simulated(run) || !run_towards(run, Some(to), AT_ONCE) {
                    break;
                }
            }
            if run.is_finished() {
                to.simulate_past_end(run);
            }
        }
        self.go_towards(run, to);
    }

    /// Whether the clock is on its way to a place that is not simulated yet.
    pub(crate) const fn is_seeking(&self) -> bool {
        self.state.destination().is_some()
    }

    /// Simulates at most `events` more events. Returns whether there was anything to simulate.
    pub(crate) fn run_on(&self, run: &mut Run, events: u64) -> bool {
        run_towards(run, self.state.destination(), events)
    }

    /// Simulates as many more events as take no noticeable time. Returns whether there was anything to simulate.
    pub(crate) fn run_a_slice(&self, run: &mut Run) -> bool {
        self.run_on(run, run.at_once())
    }

    /// As [`Playback::run_on`], unless the run is far enough ahead of the clock: a run may be longer than a tab can hold. A lesson is
    /// simulated further ahead, so that its stops are known.
    pub(crate) fn look_ahead(&self, run: &mut Run, events: u64) -> bool {
        let has_lesson = run.recording().scenario().lesson.is_some();
        let enough = run.position() + if has_lesson { FARTHEST } else { AHEAD };
        (self.is_seeking() || run.last_position() < enough) && self.run_on(run, events)
    }

    /// Moves the clock towards its destination, as far as the run is simulated. Returns whether it had a destination.
    pub(crate) fn head_on(&mut self, run: &mut Run) -> bool {
        let Some(to) = self.state.destination() else { return false };
        // The notice of a replay is about the run that the clock is following, so it lasts beyond the way there.
        let notice = Some(self.status().clone()).filter(|status| status.kind() == StatusKind::Repeated);
        self.go_towards(run, to);
        if let Some(notice) = notice {
            self.set_status(notice);
        }
        true
    }

    fn go_towards(&mut self, run: &mut Run, mut to: To) {
        let is_there = to.is_simulated(run);
        match &mut to {
            To::Event(position) => self.go_to(run, *position),
            To::Next(unit, from) => match unit.forward(run.recording().trace(), *from) {
                Some(next) => self.step_to(run, next),
                None => {
                    // The next search begins where this one ended.
                    *from = run.last_position();
                    self.go_to(run, *from);
                    self.notify(format!("No {} follows: this is the end of the run.", unit.name()));
                }
            },
            To::End if is_there => self.stop_at_end(run),
            To::End => self.go_to(run, u64::MAX),
            To::Time(time) => {
                self.go_to(run, run.recording().position_at(*time));
                let end = run.last_time();
                run.move_to(run.position(), end.min(*time).as_micros() as f64);
                if is_there && end < *time {
                    self.notify(format!("Nothing happens after {end}: this is the end of the run."));
                }
            }
        }
        if !is_there {
            self.state = State::Seeking(to);
            self.notify(to.progress(run));
        }
    }
}

impl To {
    fn is_simulated(self, run: &Run) -> bool {
        let recording = run.recording();
        run.is_finished()
            || match self {
                // More events of the last simulated moment may follow.
                Self::Time(time) => {
                    recording.ended() > time || recording.ended() == time && run.is_complete()
                }
                Self::Event(position) => recording.len() >= position,
                Self::Next(unit, from) => {
                    run.is_complete() || unit.forward(recording.trace(), from).is_some()
                }
                Self::End => run.is_complete(),
            }
    }

    /// Simulates past the end of the run towards this destination, for at most [`Run::at_once`] events.
    fn simulate_past_end(self, run: &mut Run) {
        let limit = run.last_position() + run.at_once();
        let latest = |recording: &Recording| recording.trace().time_of(recording.len());
        let end = latest(run.recording());
        let falls_short = |recording: &Recording| match self {
            // Several events may share that moment.
            Self::Time(time) => end < time && latest(recording) <= time,
            Self::Event(position) => recording.len() < position && position <= limit,
            Self::Next(..) | Self::End => false,
        };
        while run.last_position() < limit && falls_short(run.recording()) && run.one_more() {}
    }

    /// The status while the run is simulated towards this destination.
    fn progress(self, run: &Run) -> String {
        match self {
            Self::Time(time) => format!("Busy: simulating up to {time}; now at {}.", run.time()),
            Self::Event(to) => format!("Busy: simulating up to event {to}; now at event {}.", run.position()),
            Self::Next(unit, _) => {
                format!("Busy: simulating up to the next {}; now at {}.", unit.name(), run.time())
            }
            Self::End => format!("Busy: simulating up to the end; now at {}.", run.time()),
        }
    }
}

/// Simulates at most `events` more events. It passes the end of the story only to reach a requested time or event.
fn run_towards(run: &mut Run, to: Option<To>, events: u64) -> bool {
    let is_ahead = to.is_some_and(|to| matches!(to, To::Time(_) | To::Event(_)) && !to.is_simulated(run));
    if !(is_ahead && run.is_complete()) {
        return run.run_on(events);
    }
    run.recording_mut().run(events);
    true
}
