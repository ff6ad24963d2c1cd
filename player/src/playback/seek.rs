//! The intents that move the clock. Undo does not count them, even where the opening, an experiment or a lesson acts on the way.

use crate::Session;
use crate::stage::{Stage, Still};
use crate::units::Unit;
use ringside_core::{Span, Time};
use ringside_scene::{StageView, Waypoint};

/// The phases in a chapter of a comparison.
const PER_CHAPTER: f64 = 1_000.0;

/// A move of the clock.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Seek {
    /// Starts the clock.
    Play,
    /// Stops the clock where it stands.
    Pause,
    /// The playground's *Next*: see [`Session::next`].
    Next,
    /// One step forward: by a unit, or else through the story.
    Forward(Option<Unit>),
    /// One step back: by a unit, or else through the story.
    Back(Option<Unit>),
    /// This many steps forward, as a program asks for them.
    Steps(u32, Unit),
    /// Runs for this long, or else until the cluster is quiet.
    RunFor(Option<Span>),
    /// To the beginning of the timeline.
    Start,
    /// To the end of the run.
    End,
    /// As [`Seek::End`], but a long run is simulated frame by frame.
    TowardsEnd,
    /// To where this many events have happened.
    Position(u64),
    /// As [`Seek::Position`], and narrates that event instead of the story.
    Event(u64),
    /// To a moment.
    Time(Time),
    /// To a step of the story.
    Waypoint(Waypoint),
    /// To the picture with this [phase](crate::Bookmark::phase) where the clock stands, if there is one.
    Phase(u32),
    /// To a place on the timeline: see [`Session::scrub`].
    Timeline(f64),
    /// To the stop of a lesson with this index.
    Stop(usize),
    /// To the next stop of a lesson or, without one, to the next step that has a text.
    NextStop,
    /// The reverse of [`Seek::NextStop`].
    PreviousStop,
    /// To the scenario's last step.
    LastStep,
    /// Plays all steps of the scenario: see [`Session::play_steps`].
    AllSteps,
    /// To an embed's first picture: the moment that the figure of this view shows, or where a challenge fails.
    Figure(Option<StageView>),
    /// To an embed's first picture, at the moment that its author has chosen.
    FigureAt(Time),
}

impl Session {
    pub(crate) fn seek(&mut self, seek: Seek) {
        if seek == Seek::Play && self.run.is_scripted() {
            // An embed has no tabs, so only this lets it follow the story again.
            self.inputs.view = None;
        }
        if seek == Seek::Play && matches!(self.stage, Stage::Still(Still::Point)) {
            self.go_to(0);
        }
        // The worst case is a step of its own. Going further back at once would take back the setting that it shows.
        let only_returns = matches!((seek, &self.stage), (Seek::Back(None), Stage::WorstCase));
        if seek != Seek::Pause && self.comparison().is_none() {
            self.return_to_run();
            self.history.end_move();
        }
        if !only_returns {
            self.move_clock(seek);
        }
    }

    fn move_clock(&mut self, seek: Seek) {
        let origin = self.origin();
        match seek {
            Seek::Play => self.play(),
            Seek::Pause => self.pause(),
            Seek::Next => self.next(origin, self.jumps),
            Seek::Forward(Some(unit)) => self.step_forward(unit),
            Seek::Forward(None) => self.step_story(true, origin),
            Seek::Back(Some(unit)) => self.step_back(unit),
            Seek::Back(None) => self.step_story(false, origin),
            Seek::Steps(count, unit) => self.step_by(count, unit),
            Seek::RunFor(span) => self.run_for(span),
            Seek::Start if origin == 0 => self.go_to_start(),
            Seek::Start => self.go_to(origin),
            Seek::End => {
                self.run_to_end();
                self.go_to_end();
            }
            Seek::TowardsEnd => self.go_to_end(),
            Seek::Position(position) => self.go_to_event(position),
            Seek::Event(position) => self.step_to(position),
            Seek::Time(time) => self.go_to_time(time),
            Seek::Waypoint(step) => self.go_to_waypoint(step),
            Seek::Phase(phase) => self.go_to_phase(phase),
            Seek::Timeline(reached) => self.scrub(origin, reached),
            Seek::Stop(number) => self.go_to_stop(number),
            Seek::NextStop if self.is_topic() => self.begin_transition(),
            Seek::NextStop if self.lesson().is_some() => self.next_stop(self.jumps),
            Seek::NextStop => self.next_words(self.jumps),
            Seek::PreviousStop => self.previous_words(),
            Seek::LastStep => {
                self.run_to_end();
                self.go_to(self.last_step().unwrap_or(0));
            }
            Seek::AllSteps => self.play_steps(self.jumps),
            Seek::Figure(view) => {
                if self.activity.challenge().is_some() {
                    self.show_attempt();
                } else {
                    self.go_to_figure(view);
                }
                self.hold_still(Still::Point);
            }
            Seek::FigureAt(time) => {
                self.go_to_time(time);
                self.hold_still(Still::Chosen);
            }
        }
    }

    /// See [`Bookmark::phase`](crate::Bookmark::phase).
    pub(crate) fn phase(&self) -> Option<u32> {
        let Some((comparison, progress)) = self.compared_progress() else {
            let step = self.playback.waypoint(&self.run)?;
            return self.run.story().phase_number(self.recording(), step);
        };
        let by_clock = comparison.progress(self.run.spot());
        let part = (progress.elapsed / comparison.span(progress.stop).max(1.0) * PER_CHAPTER)
            .ceil()
            .min(PER_CHAPTER - 1.0);
        let differs = by_clock.stop != progress.stop || by_clock.elapsed != progress.elapsed.floor();
        differs.then_some((progress.stop as f64 * PER_CHAPTER + part) as u32)
    }

    pub(crate) fn go_to_phase(&mut self, phase: u32) {
        if self.comparison().is_some() {
            return self.scrub(0, f64::from(phase) / PER_CHAPTER);
        }
        // The first phases come before their request, which a scripted run has not simulated yet.
        self.run_on(self.run.at_once());
        let step = self.run.story().step_at(self.recording(), self.position(), phase);
        if let Some(step) = step.filter(|_| !self.is_seeking()) {
            self.go_to_waypoint(step);
        }
    }

    fn hold_still(&mut self, still: Still) {
        if self.comparison().is_none() {
            self.set_stage(Stage::Still(still));
        }
    }
}
