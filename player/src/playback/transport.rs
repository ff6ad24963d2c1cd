//! The transport controls: play, pause, a frame of playback, steps by events, and jumps.

use super::destination::To;
use super::outcome::{Outcome, how_it_ended};
use super::state::LastStep;
use super::units::Unit;
use super::{Motion, Playback, clock};
use crate::run::verdicts::Verdicts;
use crate::run::{BEYOND, Run};
use crate::status::Status;
use ringside_core::{RequestId, Time};
use ringside_sim::warnings::waits::Waits;
use ringside_sim::{Standstill, What};

pub(super) const NOTICED: &str = "The nodes have now noticed the change.";

/// The result of a frame of playback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub(crate) enum Advance {
    Moved,
    /// The frame reaches the awaited outcome. The clock has not moved: the caller must [arrive](Playback::arrive).
    ReachesOutcome,
}

impl Playback {
    /// Starts the clock. Past the end of the run, gossip and anti-entropy go on for as long as it runs. A scripted run starts over instead.
    pub(crate) fn play(&mut self, run: &mut Run) {
        let is_over =
            |run: &Run| run.at_end() || run.is_complete() && run.story().has_final_count(run.position());
        if run.is_scripted() && is_over(run) {
            self.go_to(run, 0);
        }
        let passes_end = run.at_end() && !run.is_scripted();
        if passes_end && !run.go_beyond(BEYOND) {
            return self.notify("This is the end of the run: there is nothing left to play.");
        }
        // An experiment that was paused goes on to its outcome.
        self.aim.take_if(|aim| !matches!(aim.outcome, Outcome::Reached(_)));
        self.resume();
        self.restart_pace_after_caption(run);
        self.beyond |= passes_end;
        // While the cluster has something to notice, the captions tell what goes on.
        if passes_end && !run.has_unnoticed_change() {
            self.notify(format!("Playing past the end of the run{}.", routine_work(run)));
        } else {
            self.say("Playing.");
        }
    }

    /// Plays to a position after which only routine work follows, and rests there.
    pub(crate) fn play_until_settled(&mut self, run: &Run, end: u64) {
        if end <= run.position() {
            return self.notify("Nothing more will happen by itself.");
        }
        self.say("");
        self.aim_at(Outcome::Noticed(end), Vec::new());
        self.use_normal_pace();
        self.restart_pace_after_caption(run);
    }

    /// Stops the clock where it stands.
    pub(crate) fn pause(&mut self, run: &Run) {
        if self.playing() || self.holds_request() {
            self.halt();
            self.say(format!("Paused at {}.", run.time()));
        }
    }

    /// Moves the clock on by a frame. It pauses at a stop of a lesson, and at the end of the run.
    pub(crate) fn advance(&mut self, run: &mut Run, verdicts: &Verdicts, frame_ms: f64) -> Advance {
        let before = run.position();
        let (reached, now) = self.place_after(run, frame_ms);
        let at_end = reached == run.last_position() && (self.options.speed.is_some() || self.pace.is_over());
        let stop = self.stop_on_the_way(run, now).filter(|(_, spot)| spot.position <= reached);
        // Events beyond a stop have not happened yet, even if the frame would pass them.
        let reached = stop.map_or(reached, |(_, spot)| reached.min(spot.position));
        let outcome = self.outcome_ahead(run);
        if outcome.is_some_and(|outcome| outcome.at.as_micros() as f64 <= now && outcome.position <= reached)
        {
            return Advance::ReachesOutcome;
        }
        let had_yet_to_notice = self.beyond && reached > before && run.has_unnoticed_change();
        run.move_to(reached.max(before), now);
        if had_yet_to_notice && run.has_noticed_everything() {
            self.notify(NOTICED);
        }
        let violation = verdicts.violation_between(run, before, run.position());
        let said = violation.or_else(|| answer_between(run, before, run.position()).map(Status::plain));
        if let Some(said) = &said {
            self.status = said.clone();
        }
        if let Some((number, spot)) = stop {
            // A property may have been violated since the last stop without having been reported yet.
            let last = number.checked_sub(1).and_then(|last| run.spots()[last]);
            let violation =
                verdicts.violation_between(run, last.map_or(0, |last| last.position), spot.position);
            self.pause_at(run, number, spot);
            if let Some(said) = violation.or(said) {
                self.prepend_status(said);
            }
        } else if at_end && run.is_complete() && !(self.beyond && run.go_beyond(BEYOND)) {
            self.halt();
            let over = format!("The run is over at {}: nothing is left to happen.", run.time());
            self.report_end(run, &over);
        }
        Advance::Moved
    }

    /// The position, and the time in simulated µs, after a frame.
    fn place_after(&mut self, run: &Run, frame_ms: f64) -> (u64, f64) {
        let Some(speed) = self.options.speed else { return self.paced(run, frame_ms) };
        let recording = run.recording();
        let position =
            |now: f64| recording.position_at(Time::from_micros(now as u64)).min(run.last_position());
        let time = |position| recording.trace().time_of(position);
        let advanced = clock::advance(run.now(), frame_ms, speed, |now| {
            let position = Some(position(now)).filter(|position| *position < run.last_position())?;
            Some((time(position).as_micros() as f64, time(position + 1).as_micros() as f64))
        });
        let reached = position(advanced.now);
        let is_skipping = advanced.shortened && !advanced.at_end;
        self.state.set_skips(is_skipping.then(|| time(reached + 1).since(time(reached))));
        (reached, advanced.now)
    }

    pub(crate) fn step_forward(&mut self, run: &mut Run, unit: Unit) {
        self.halt();
        let position = run.position();
        let next = |run: &Run| unit.forward(run.recording().trace(), position);
        let limit = run.last_position() + run.at_once();
        // No request follows past the end of the run: nodes send none by themselves.
        while unit != Unit::Request && next(run).is_none() && run.last_position() < limit {
            if !run.one_more() {
                break;
            }
        }
        match next(run) {
            Some(to) => self.step_to(run, to),
            None if run.at_end() => self.notify("This is the end of the run."),
            None => self.head_for(run, To::Next(unit, position)),
        }
    }

    pub(crate) fn step_back(&mut self, run: &mut Run, unit: Unit) {
        self.halt();
        let position = run.position();
        match unit.back(run.recording().trace(), position) {
            Some(to) => self.step_to(run, to),
            None if position == 0 && run.now() <= 0.0 => {
                self.notify("This is the beginning: nothing has happened yet.");
            }
            None => self.go_to_start(run),
        }
    }

    pub(crate) fn go_to_start(&mut self, run: &mut Run) {
        self.go_to(run, 0);
        self.say("At the beginning: nothing has happened yet.");
    }

    /// Stops at the end of the run, or where the run waits for a visitor's action.
    pub(super) fn stop_at_end(&mut self, run: &mut Run) {
        self.go_to(run, u64::MAX);
        let over = if run.position() == 0 {
            "Nothing is planned yet: put or get something."
        } else {
            "The run is over."
        };
        self.report_end(run, over);
    }

    /// Says what the run waits for at the end of its story, or else `over`.
    fn report_end(&mut self, run: &Run, over: &str) {
        let recording = run.recording();
        match recording.standstill().filter(|_| !run.is_finished()) {
            Some(Standstill::Held) => self.notify("Only held messages are left: release them, or play on."),
            // This is no notice, since the picture has it too.
            Some(Standstill::Down) => {
                let waits = Waits { setup: recording.setup(), snapshot: &run.snapshot() }.blocked().join(" ");
                self.say(if waits.is_empty() {
                    "A node that is cut off has missed a membership change."
                } else {
                    &waits
                });
            }
            None => self.say(over),
        }
    }

    /// Stops the clock where `position` events have happened, or at the last simulated event if there are fewer.
    pub(crate) fn go_to(&mut self, run: &mut Run, position: u64) {
        self.stop();
        let position = position.min(run.last_position());
        run.move_to(position, run.recording().trace().time_of(position).as_micros() as f64);
        self.say("");
    }

    /// Goes to a position and narrates the event there instead of the story.
    pub(crate) fn step_to(&mut self, run: &mut Run, position: u64) {
        self.go_to(run, position);
        self.last_step = Some(LastStep::Event(run.position()));
    }

    /// Plays all steps of the scenario, and pauses at the violation that it expects, or else at the outcome of the last step.
    pub(crate) fn play_steps(&mut self, run: &mut Run, motion: Motion) {
        run.run_to_end();
        let last_step = run.last_step();
        let trace = run.recording().trace();
        let last_get =
            trace.requests().last().filter(|op| Some(op.start_at) == last_step && !op.kind.is_write());
        let answer = last_get.and_then(|op| op.end.as_ref()).map(|end| end.position);
        let end = run.story().violation().or(answer).unwrap_or(run.last_position());
        let first_step = trace.act_positions().first().copied().unwrap_or(0);
        self.go_to(run, first_step);
        // `play_to` would jump over steps that all happen at one moment, as they can with R = W = 1.
        self.aim_at(Outcome::Reached(end), Vec::new());
        // Do not speed up: every step has a text to read.
        self.use_normal_pace();
        if motion == Motion::Jumps || end <= run.position() {
            self.jump_to_aim(run);
        }
    }
}

/// What nodes do when nothing is left to show, as a colon and a clause; empty if those mechanisms are off.
fn routine_work(run: &Run) -> &'static str {
    let config = &run.snapshot().config;
    match (config.gossip, config.anti_entropy) {
        (Some(_), Some(_)) => ": nodes still gossip and compare their data",
        (Some(_), None) => ": nodes still gossip",
        (None, Some(_)) => ": nodes still compare their data",
        (None, None) => "",
    }
}

/// The last answer that a client got after position `before` and up to `after`, as a sentence.
pub(super) fn answer_between(run: &Run, before: u64, after: u64) -> Option<String> {
    if before == after {
        return None;
    }
    let trace = run.recording().trace();
    let events = trace.events_between(before, after).iter().rev();
    let ended = |request: &RequestId| {
        let op = trace.op(*request)?;
        op.end.as_ref().filter(|end| before < end.position && end.position <= after)?;
        // A workload sends hundreds of requests a second, which the picture counts.
        run.shows(op).then(|| how_it_ended(op))?
    };
    let mut requests = events.flat_map(|event| {
        let at_once = match &event.what {
            What::GaveUp(request) | What::Asked(_, request) | What::RequestShed(_, request) => Some(request),
            What::Act { request, .. } => request.as_ref(),
            What::Delivered(_)
            | What::Waits(_)
            | What::Queued(_)
            | What::RequestQueued(..)
            | What::Took(..)
            | What::Expired(..)
            | What::Lost(..)
            | What::Woke(..) => None,
        };
        event.answers.iter().map(|(request, _)| request).chain(at_once)
    });
    requests.find_map(ended)
}
