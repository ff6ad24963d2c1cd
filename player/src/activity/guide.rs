//! The playground's *Next*. It leads through the opening and through the stops of an experiment, and elsewhere steps through the story.

use super::{Activity, Mode};
use crate::deck::Deck;
use crate::playback::{Direction, reading};
use crate::status::StatusKind;
use ringside_core::Time;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Experiment, Opening, Performed, Timeline, Waypoint};
use ringside_sim::race::Race;
use ringside_sim::{Act, Recording, plural};
use std::ops::RangeInclusive;

/// The tokens per node at the stops of the experiment on balance, `Experiment::Balance`.
const TOKENS: [u32; 3] = [1, 8, 64];
/// The least time for which a step stays during a tour, in milliseconds.
const LEAST_REST: f64 = 2_600.0;
/// The same for a stop of the experiment on balance, which also has bars and a curve to look at.
const LEAST_REST_AT_TOKENS: f64 = LEAST_REST * 3.0;
/// The notice after the run was repeated on another ring.
pub(crate) const REPEATED: &str = "Replayed on the changed ring.";

/// What is being shown step by step. During a *tour*, the guide takes the next step by itself, after a rest at each.
#[derive(Clone, Debug, Default)]
pub(crate) struct Guide {
    course: Option<Course>,
    /// The step at which a tour rests, and the milliseconds that are left of the rest.
    rest: Option<(Waypoint, f64)>,
    /// A sentence about what was done first to prepare an action, such as a heal, with the positions at which it is shown.
    prelude: Option<(RangeInclusive<u64>, &'static str)>,
}

/// A sequence of steps that the guide leads through.
#[derive(Clone, Debug)]
pub(crate) enum Course {
    /// The put of the opening.
    Put(Box<Opening>),
    /// The get that follows that put.
    Get(Vec<Waypoint>),
    /// The experiment on balance, at this index in [`TOKENS`].
    Tokens(usize),
}

/// The next step of a course.
pub(crate) enum Step {
    GoTo(Waypoint),
    /// Sends the opening's get at this time.
    SendGet(Time, Act),
    /// Repeats the run with this many tokens per node.
    UseTokens(u32),
}

impl Course {
    /// The experiment on balance, at the last stop that has no more than this many tokens per node.
    pub(crate) fn of_tokens(vnodes: u32) -> Self {
        Self::Tokens(TOKENS.iter().rposition(|tokens| *tokens <= vnodes).unwrap_or(0))
    }

    /// The part of the opening that a reloaded run is in; `None` if the run has any other action than the opening's get.
    pub(crate) fn of_opening(recording: &Recording) -> Option<Self> {
        match recording.acts() {
            [] => Opening::of(recording).map(Box::new).map(Self::Put),
            [_] => {
                let get = recording
                    .trace()
                    .ops()
                    .last()
                    .filter(|op| op.client == Race::READER && !op.kind.is_write())?;
                Some(Self::Get(Waypoint::of_path(recording, get)))
            }
            _ => None,
        }
    }
}

/// The tokens per node at the stop of the experiment on balance with this index, or at its last stop.
pub(crate) fn tokens_at(stop: usize) -> u32 {
    TOKENS[stop.min(TOKENS.len() - 1)]
}

/// The experiment that the clock stands in, or at the end of.
pub(crate) fn running_experiment(deck: &Deck) -> Option<Performed> {
    let latest = Performed::latest(deck.run.recording(), deck.run.position())?;
    let is_shown = deck.stage.comparison().is_none() && !deck.run.is_close_up();
    (deck.run.position() <= latest.ends() && is_shown).then_some(latest)
}

/// The positions of the stops of the running experiment.
pub(crate) fn experiment_stops(deck: &Deck) -> Vec<u64> {
    let stops = |running| deck.run.story().stops(deck.run.recording(), running);
    running_experiment(deck).map(stops).unwrap_or_default()
}

impl Activity {
    /// The guide of the visitor's run, which a close-up suspends.
    fn guide(&self, deck: &Deck) -> Option<&Guide> {
        let Mode::Free(guide) = &self.mode else { return None };
        guide.get(deck).filter(|_| !deck.run.is_close_up())
    }

    /// Changes the guide, if the mode has one.
    fn change_guide(&mut self, deck: &Deck, change: impl FnOnce(&mut Guide)) {
        if let Mode::Free(guide) = &mut self.mode {
            change(guide.get_mut(deck));
        }
    }

    /// The course that the guide follows; `None` during a comparison, which suspends it.
    fn course(&self, deck: &Deck) -> Option<&Course> {
        self.guide(deck)?.course.as_ref().filter(|_| deck.stage.comparison().is_none())
    }

    pub(crate) fn follow(&mut self, deck: &Deck, course: Course) {
        self.change_guide(deck, |guide| guide.course = Some(course));
    }

    pub(crate) fn end_course(&mut self, deck: &Deck) {
        self.change_guide(deck, |guide| *guide = Guide::default());
    }

    /// The next step of the course; `None` without a course, or at its end.
    pub(crate) fn next_step(&self, deck: &Deck) -> Option<Step> {
        let here = deck.playback.waypoint(&deck.run);
        match self.course(deck)? {
            Course::Put(opening) => Some(match here.next_among(opening.put()) {
                Some(next) => Step::GoTo(next),
                None => Step::SendGet(opening.get_at(), opening.get().clone()),
            }),
            Course::Get(steps) => here.next_among(steps).map(Step::GoTo),
            Course::Tokens(index) => TOKENS.get(index + 1).copied().map(Step::UseTokens),
        }
    }

    /// Whether *Next* has somewhere to go.
    pub(crate) fn has_next(&self, deck: &Deck) -> bool {
        let run = &deck.run;
        if let Some((comparison, progress)) = deck.stage.compared_progress(run) {
            return progress.stop < comparison.last();
        }
        self.next_step(deck).is_some()
            || experiment_stops(deck).last().is_some_and(|last| *last > run.position())
            || !run.is_complete()
            || run.has_unnoticed_change()
            || self.step_ahead(deck).is_some()
    }

    /// The next step through the story, as far as the run is simulated.
    pub(crate) fn step_ahead(&self, deck: &Deck) -> Option<Waypoint> {
        self.steps(&deck.run).beside(&deck.run, deck.playback.waypoint(&deck.run), Direction::Forward)
    }

    /// The first step of the visitor's own request, repair or join, while the playground shows that action at rest.
    pub(crate) fn first_step_of_action(&self, deck: &Deck) -> Option<Waypoint> {
        let Deck { run, playback, stage, .. } = deck;
        if !self.is_playground(run) || !stage.shows_run() || playback.playing() || self.is_opening(deck) {
            return None;
        }
        run.story().first_step_of_action(run.recording(), playback.waypoint(run), self.step_ahead(deck))
    }

    /// The stops of the running experiment that *Next* plays to. It has none if *Next* takes the steps of the story instead: in
    /// *Miss a write*, and in a join. Only a join from an opened file's list of experiments has stops, until the visitor steps into it.
    pub(crate) fn stops_of_next(&self, deck: &Deck) -> Vec<u64> {
        let Deck { run, playback, .. } = deck;
        let takes_steps = |running: Performed| {
            running.kind() == Experiment::MissWrite
                || running.is_one_action() && (run.is_preloaded() || playback.narrated_step(run).is_some())
        };
        if self.is_playground(run) && running_experiment(deck).is_some_and(takes_steps) {
            Vec::new()
        } else {
            experiment_stops(deck)
        }
    }

    /// Whether the guide is leading through the opening. The run's only manual action is then the guide's get, if that has been sent.
    pub(crate) fn is_opening(&self, deck: &Deck) -> bool {
        matches!(self.course(deck), Some(Course::Put(_) | Course::Get(_)))
    }

    /// The caption of the opening's last step, while the clock stands there.
    pub(crate) fn invitation(&self, deck: &Deck) -> Option<Sentence> {
        let Some(Course::Get(steps)) = self.course(deck) else { return None };
        let is_at_last = steps.last() == Some(&deck.playback.waypoint(&deck.run));
        (is_at_last && deck.stage.shows_run()).then(Opening::invitation)
    }

    /// The index of the stop of the experiment on balance, while that experiment stands in for the visitor's run.
    pub(crate) fn tokens_stop(&self, deck: &Deck) -> Option<usize> {
        if let Some(Course::Tokens(index)) = self.course(deck) { Some(*index) } else { None }
    }

    /// The chapters from position `origin` on, or those of a comparison or of the experiment on balance.
    pub(crate) fn timeline(&self, deck: &Deck, origin: u64) -> Timeline {
        let run = &deck.run;
        if let Some((comparison, progress)) = deck.stage.compared_progress(run) {
            comparison.timeline(run.recording(), progress)
        } else if let Some(stop) = self.tokens_stop(deck) {
            Timeline::of_stops(&TOKENS.map(|tokens| plural::count(tokens, "token")), stop)
        } else {
            run.story().timeline(run.recording(), origin, deck.playback.waypoint(run))
        }
    }

    /// The number of stops that the running experiment has reached, and the number of all its stops.
    pub(crate) fn experiment_progress(&self, deck: &Deck) -> Option<(usize, usize)> {
        if let Some(index) = self.tokens_stop(deck) {
            return Some((index + 1, TOKENS.len()));
        }
        let stops = self.stops_of_next(deck);
        (!stops.is_empty()).then(|| (stops.partition_point(|stop| *stop <= deck.run.position()), stops.len()))
    }

    /// A sentence about what was done first to prepare the last action. For an experiment, it is shown up to the first stop.
    pub(crate) fn prelude(&self, deck: &Deck) -> Option<&'static str> {
        if !deck.stage.shows_run() {
            return None;
        }
        if deck.playback.status().kind() == StatusKind::Repeated {
            return Some(REPEATED);
        }
        let (positions, words) = self.guide(deck)?.prelude.as_ref()?;
        positions.contains(&deck.run.position()).then_some(words)
    }

    pub(crate) fn set_prelude(&mut self, deck: &Deck, positions: RangeInclusive<u64>, words: &'static str) {
        self.change_guide(deck, |guide| guide.prelude = Some((positions, words)));
    }

    /// Whether a tour rests at the step where the clock stands, and has a further step.
    pub(crate) fn is_touring(&self, deck: &Deck) -> bool {
        let rest = self.guide(deck).and_then(|guide| guide.rest);
        rest.is_some_and(|(step, _)| step == deck.playback.waypoint(&deck.run))
            && !deck.playback.playing()
            && self.next_step(deck).is_some()
    }

    /// Lets a tour rest at the current step until this caption can have been read.
    pub(crate) fn begin_rest(&mut self, deck: &Deck, caption: &str) {
        let least = if self.tokens_stop(deck).is_some() { LEAST_REST_AT_TOKENS } else { LEAST_REST };
        let rest = (deck.playback.waypoint(&deck.run), reading(caption, "").max(least));
        self.change_guide(deck, |guide| guide.rest = Some(rest));
    }

    /// Counts a frame of a tour's rest. Returns whether the next step is due. A tour ends once the clock has left its step.
    pub(crate) fn rest_for(&mut self, deck: &Deck, frame_ms: f64) -> bool {
        let rest = self.guide(deck).and_then(|guide| guide.rest).filter(|_| self.is_touring(deck));
        let rest = rest.map(|(step, left)| (step, left - frame_ms));
        self.change_guide(deck, |guide| guide.rest = rest);
        rest.is_some_and(|(_, left)| left <= 0.0)
    }

    pub(crate) fn end_tour(&mut self, deck: &Deck) {
        self.change_guide(deck, |guide| guide.rest = None);
    }
}
