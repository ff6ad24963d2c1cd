//! Playback controls: play, pause, step both ways, jump, scrub.

use crate::Session;
use crate::clock;
use crate::playback::destination::To;
use crate::playback::outcome::{Outcome, how_it_ended};
use crate::run::BEYOND;
use crate::stage::Stage;
use crate::stage::status::Status;
use crate::units::Unit;
use ringside_core::{RequestId, Span};
use ringside_sim::{OpOutcome, Standstill, What};

/// How long a loop rests on its last picture.
const LOOP_REST_MS: f64 = 2_000.0;

impl Session {
    /// Starts the clock. Past the end of the run, gossip and anti-entropy go on for as long as it runs. If nothing is
    /// left to happen, the status says so instead.
    pub fn play(&mut self) {
        let Stage::Compared(compared) = &mut self.stage else { return self.play_run() };
        compared.start(&mut self.run);
        self.playback.play_on(true);
        self.say("Playing.");
    }

    fn play_run(&mut self) {
        let scripted = self.run.is_scripted();
        if self.resume_tour() {
            return;
        }
        self.pass_stops();
        if scripted && self.is_complete() && self.position() == self.recording().len() {
            self.go_to(0);
        }
        let end = self.at_end() && !scripted;
        if end && !self.run.go_beyond(BEYOND) {
            return self.say("This is the end of the run: there is nothing left to play.");
        }
        self.playback.start(&self.run, end);
        self.say(if end {
            "Playing past the end of the run: nodes still gossip and compare their data."
        } else {
            "Playing."
        });
    }

    /// Stops the clock where it stands.
    pub fn pause(&mut self) {
        self.end_tour();
        if self.playing() {
            self.playback.halt();
            self.say(format!("Paused at {}.", self.time()));
        }
    }

    /// The span of simulated time that playback is currently skipping.
    pub fn skipping(&self) -> Option<Span> {
        self.playback.skipping()
    }

    /// Moves the clock on by a frame, if it runs. Returns whether anything changed.
    pub fn frame(&mut self, frame_ms: f64) -> bool {
        let frame_ms = frame_ms.clamp(0.0, clock::LONGEST_FRAME_MS);
        if !self.playing() {
            return self.tour(frame_ms);
        }
        if let Some(is_over) = self.playback.rest_for(frame_ms) {
            if is_over {
                self.play();
            }
            return is_over;
        }
        let loops = self.playback.loops() && self.run.is_scripted();
        if let Stage::Compared(compared) = &mut self.stage {
            if compared.advance(&mut self.run, frame_ms) {
                self.playback.halt();
                self.say("");
            }
        } else {
            self.advance_run(frame_ms);
        }
        if loops && !self.playing() {
            self.playback.begin_rest(LOOP_REST_MS);
        }
        true
    }

    fn advance_run(&mut self, frame_ms: f64) {
        let before = self.position();
        let (reached, now) = self.playback.advance(&self.run, frame_ms);
        let at_end = reached == self.recording().len() && self.playback.has_arrived();
        let stop = self.run.stop_on_the_way(now).filter(|(_, spot)| spot.position <= reached);
        // Events beyond a stop have not happened yet, even if the frame would pass them.
        let reached = stop.map_or(reached, |(_, spot)| reached.min(spot.position));
        let outcome = self.playback.outcome_ahead(&self.run);
        if outcome.is_some_and(|outcome| outcome.at.as_micros() as f64 <= now && outcome.position <= reached)
        {
            return self.stop_at_outcome();
        }
        self.run.move_to(reached.max(before), now);
        let breach = self.breach_between(before, self.position());
        let said = breach.or_else(|| self.outcome_between(before, self.position()).map(Status::plain));
        if let Some(said) = &said {
            self.status = said.clone();
        }
        if let Some((number, spot)) = stop {
            // A property may have been violated on the way without having been reported yet.
            let last = number.checked_sub(1).and_then(|last| self.spots()[last]);
            let broken = self.breach_between(last.map_or(0, |last| last.position), spot.position);
            self.pause_at(number, spot);
            if let Some(said) = broken.or(said) {
                self.status = said.followed_by(self.status.take());
            }
            return;
        }
        if at_end && self.is_complete() && !(self.playback.goes_beyond() && self.run.go_beyond(BEYOND)) {
            self.playback.halt();
            let over = format!("The run is over at {}: nothing is left to happen.", self.time());
            self.say(self.waiting().map_or(over, str::to_owned));
        }
    }

    /// Stops where the outcome of a manual action shows, and reports a property that was violated on the way.
    fn stop_at_outcome(&mut self) {
        let before = self.position();
        self.arrive();
        if let Some(breach) = self.breach_between(before, self.position()) {
            self.status = breach.followed_by(self.status.take());
        }
    }

    /// One step forward.
    pub fn step_forward(&mut self, unit: Unit) {
        self.skip_to_outcome();
        self.playback.halt();
        let position = self.position();
        let there = |session: &Self| unit.forward(session.recording().trace(), position);
        let ahead = self.recording().len() + self.run.at_once();
        // No request follows past the end of the run: nodes send none by themselves.
        while unit != Unit::Request && there(self).is_none() && self.recording().len() < ahead {
            if !self.run.one_more() {
                break;
            }
        }
        match there(self) {
            Some(to) => self.step_to(to),
            None if self.at_end() => self.say("This is the end of the run."),
            None => self.head_for(To::Next(unit, position)),
        }
    }

    /// One step back.
    pub fn step_back(&mut self, unit: Unit) {
        self.skip_to_outcome();
        self.playback.halt();
        let position = self.position();
        match unit.back(self.recording().trace(), position) {
            Some(to) => self.step_to(to),
            None if position == 0 && self.now() <= 0.0 => {
                self.say("This is the beginning: nothing has happened yet.");
            }
            None => self.go_to_start(),
        }
    }

    /// Goes to the beginning.
    pub fn go_to_start(&mut self) {
        self.go_to(0);
        self.say("At the beginning: nothing has happened yet.");
    }

    /// Goes to the end of the run. While that is not simulated yet, the clock follows the simulation.
    pub fn go_to_end(&mut self) {
        self.head_for(To::End);
    }

    /// Stops at the end of the run, or where the run waits for a visitor's action.
    pub(crate) fn stop_at_end(&mut self) {
        self.go_to(self.recording().len());
        let over = if self.position() == 0 {
            "Nothing is planned yet: put or get something."
        } else {
            "The run is over."
        };
        self.say(self.waiting().unwrap_or(over));
    }

    /// What the run waits for at the end of its story.
    fn waiting(&self) -> Option<&'static str> {
        Some(match self.recording().standstill().filter(|_| !self.recording().finished())? {
            Standstill::Held => "Only held messages are left: release them, or play on.",
            Standstill::Down => {
                "The membership cannot change while a node is down or cut off: bring it back, or play on."
            }
        })
    }

    /// Stops the clock where `position` events have happened.
    pub fn go_to(&mut self, position: u64) {
        self.playback.stop();
        let position = position.min(self.recording().len());
        self.run.move_to(position, self.recording().trace().time_of(position).as_micros() as f64);
        self.say("");
    }

    /// Goes to a position and narrates the event there instead of the story.
    pub fn step_to(&mut self, position: u64) {
        self.go_to(position);
        self.playback.narrate_event(&self.run, true);
    }

    /// The position of the scenario's last step. A playground begins there.
    pub fn last_step(&self) -> Option<u64> {
        let last = self.recording().scenario().steps.len().checked_sub(1)? as u32;
        let mut acts = self.recording().trace().acts();
        acts.find(|(_, event)| matches!(event.what, What::Act { step, .. } if step == Some(last)))
            .map(|(position, _)| position)
    }

    /// Plays all steps of the scenario, and pauses at the violation that it expects, or else at the outcome of the last
    /// one. With `still`, it jumps there.
    pub fn play_steps(&mut self, still: bool) {
        self.run_to_end();
        let (last, recording) = (self.last_step(), self.recording());
        let read =
            recording.trace().requests().last().filter(|op| Some(op.start_at) == last && !op.kind.is_write());
        let end = read.and_then(|op| op.end.as_ref()).map_or(recording.len(), |end| end.position);
        let end = self.run.story().violation().unwrap_or(end);
        self.go_to(recording.trace().acts.first().copied().unwrap_or(0));
        // `play_to` would jump over steps that all happen at one moment, as they can with R = W = 1.
        self.aim_at(Outcome::Reached(end), Vec::new());
        // Do not speed up: every step has a text to read.
        self.playback.hurry_up(false);
        if still || end <= self.position() {
            self.arrive();
        }
    }

    /// Goes to the scenario's last step and plays to its outcome. With `still`, it jumps there.
    pub fn play_last_step(&mut self, still: bool) {
        self.run_to_end();
        let Some(position) = self.last_step() else { return };
        self.go_to(position);
        self.play_out_from(position, still);
    }

    /// The last outcome that a client got after position `before` and up to `after`, as a sentence.
    pub(crate) fn outcome_between(&self, before: u64, after: u64) -> Option<String> {
        if before == after {
            return None;
        }
        let trace = self.recording().trace();
        let between = usize::try_from(before).ok()?..usize::try_from(after).ok()?;
        let events = trace.events.get(between)?.iter().rev();
        let ended = |request: &RequestId| {
            let op = trace.op(*request)?;
            let end = op.end.as_ref().filter(|end| before < end.position && end.position <= after)?;
            // A workload sends hundreds of requests a second: report only those that did not succeed.
            if end.outcome == OpOutcome::Ok && op.is_of_workload() { None } else { how_it_ended(op) }
        };
        let mut requests = events.flat_map(|event| {
            let at_once = match &event.what {
                What::GaveUp(request) | What::Asked(_, request) => Some(request),
                What::Act { request, .. } => request.as_ref(),
                What::Delivered(_) | What::Waits(_) | What::Took(..) | What::Lost(..) | What::Woke(..) => {
                    None
                }
            };
            event.answers.iter().map(|(request, _)| request).chain(at_once)
        });
        requests.find_map(ended)
    }
}
