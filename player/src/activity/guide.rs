//! The playground's *Next*. It leads through the opening and through the stops of an experiment, and elsewhere steps through the story.

use super::Activity;
use crate::actions::rings::REPEATED;
use crate::actions::turn::Turn;
use crate::playback::outcome::{Outcome, settled};
use crate::playback::reading;
use crate::run::Run;
use crate::stage::Stage;
use crate::{Session, StatusKind, Until};
use ringside_core::Key;
use ringside_scene::narrate::Sentence;
use ringside_scene::{Experiment, Opening, Performed, Selection, Timeline, Waypoint};
use ringside_sim::race::Race;
use ringside_sim::{Recording, plural};
use std::ops::RangeInclusive;

/// The tokens per node at the stops of [`Experiment::Balance`].
const TOKENS: [u32; 3] = [1, 8, 64];
/// The least time for which a step stays while the guide goes on by itself, in milliseconds.
const LEAST_REST: f64 = 2_600.0;
const TOKENS_ARE_BACK: &str = "First, the nodes got their earlier tokens back.";

/// What is being shown step by step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Guide {
    course: Option<Course>,
    /// While it goes on by itself: the step that it rests at, and the milliseconds that are left there.
    rest: Option<(Waypoint, f64)>,
    /// What an action did first, with the positions at which that is said.
    prelude: Option<(RangeInclusive<u64>, &'static str)>,
}

#[derive(Clone, Debug)]
enum Course {
    Put(Box<Opening>),
    Get(Vec<Waypoint>),
    /// The index in [`TOKENS`].
    Tokens(usize),
}

impl Session {
    /// Goes to the first step of the scenario's last put. Unless `still`, it then goes on by itself, through that put and a get.
    pub fn begin_opening(&mut self, still: bool) {
        self.run_to_end();
        let Some(opening) = Opening::of(self.recording()) else { return self.play_last_step(still) };
        // The opening takes the place of the file's lesson.
        if matches!(self.activity.base(), Activity::Lesson(_)) {
            *self.activity.base_mut() = Activity::Free(Guide::default());
        }
        self.go_to_waypoint(opening.put()[0]);
        self.follow(Course::Put(Box::new(opening)));
        if !still {
            self.rest();
        }
    }

    /// Runs an experiment, after ending what the previous one has left.
    pub(crate) fn start_experiment(
        &mut self,
        experiment: Experiment,
        key: &Key,
        until: Until,
        still: bool,
    ) -> Result<(), String> {
        // A node that joins shows what the tokens are good for, so they stay for that.
        let had_tokens = experiment != Experiment::AddNode && self.leave_balance();
        self.await_turn(&Turn::Next);
        if let Some(running) = self.running_experiment() {
            self.go_to(running.ends());
        }
        if experiment == Experiment::Balance {
            self.repeat_unbalanced()?;
            self.follow(Course::Tokens(0));
            return Ok(());
        }
        let remedy = self.remedy_before(experiment);
        let outcome = self.simulate(experiment, key, remedy)?;
        let first = self.stops().into_iter().find(|stop| *stop >= self.position()).unwrap_or(outcome);
        let prelude = match remedy {
            Some(Experiment::Heal) => Some("First, the network was healed."),
            Some(_) => Some("First, the crashed node was restarted."),
            None => had_tokens.then_some(TOKENS_ARE_BACK),
        };
        if let Some(words) = prelude {
            self.set_prelude(self.position()..=first, words);
        }
        self.play_or_jump(if until == Until::FirstStop { first } else { outcome }, still);
        Ok(())
    }

    /// Returns to the visitor's own run, if [`Experiment::Balance`] stands in for it. Returns whether it did.
    pub(crate) fn leave_balance(&mut self) -> bool {
        matches!(self.course(), Some(Course::Tokens(_))) && self.change_run(Run::undo).is_some()
    }

    /// Says that the last manual action has left [`Experiment::Balance`].
    pub(crate) fn say_tokens_are_back(&mut self) {
        let begins = self.recording().acts().last().map_or(0, |last| last.after + 1);
        self.set_prelude(begins..=u64::MAX, TOKENS_ARE_BACK);
    }

    fn set_prelude(&mut self, positions: RangeInclusive<u64>, words: &'static str) {
        if let Some(guide) = self.activity.guide_mut() {
            guide.prelude = Some((positions, words));
        }
    }

    /// Goes on: to the next step of the opening, to the next stop of an experiment, or else one step through the story from `origin` on.
    /// While the clock runs to a stop, or with `still`, it jumps there.
    pub fn next(&mut self, origin: u64, still: bool) {
        self.end_tour();
        if self.advance_course() {
            return;
        }
        match self.stops().into_iter().find(|stop| *stop > self.position()) {
            Some(stop) => self.play_or_jump(stop, still || self.playing()),
            None => self.step_story(true, origin),
        }
    }

    /// Whether [`Session::next`] has somewhere to go.
    pub fn has_next(&self) -> bool {
        if let Some((comparison, progress)) = self.compared_progress() {
            return progress.stop < comparison.last();
        }
        self.course_goes_on()
            || self.stops().last().is_some_and(|last| *last > self.position())
            || !self.is_complete()
            || self.run.story().step(self.recording(), self.waypoint(), true, &[]).is_some()
    }

    /// The number of stops that the running experiment has reached, and the number of all its stops.
    pub fn experiment_progress(&self) -> Option<(usize, usize)> {
        if let Some(Course::Tokens(index)) = self.course() {
            return Some((index + 1, TOKENS.len()));
        }
        let stops = self.stops();
        (!stops.is_empty()).then(|| (stops.partition_point(|stop| *stop <= self.position()), stops.len()))
    }

    /// Whether the guide goes on by itself, while the clock stands at each step.
    pub fn is_touring(&self) -> bool {
        self.resting().is_some_and(|(step, _)| step == self.waypoint() && !self.playing())
            && self.course_goes_on()
    }

    /// The caption of the opening's last step, while the clock stands there.
    pub fn invitation(&self) -> Option<Sentence> {
        let Some(Course::Get(steps)) = self.course() else { return None };
        (steps.last() == Some(&self.waypoint()) && matches!(self.stage, Stage::Run)).then(Opening::invitation)
    }

    /// What the last action did before it began. An experiment says so up to its first stop.
    pub fn prelude(&self) -> Option<&'static str> {
        if self.status_kind() == StatusKind::Repeated {
            return matches!(self.stage, Stage::Run).then_some(REPEATED);
        }
        let (positions, words) = self.activity.guide()?.prelude.as_ref()?;
        (matches!(self.stage, Stage::Run) && positions.contains(&self.position())).then_some(words)
    }

    /// Lets the guide go on by itself. Returns whether it had a further step.
    pub(crate) fn resume_tour(&mut self) -> bool {
        let goes_on = self.advance_course();
        if goes_on {
            self.rest();
        }
        goes_on
    }

    /// Lets the clock run through all stops of a running experiment, and halt at its end.
    pub(crate) fn pass_stops(&mut self) {
        let running = self.running_experiment().filter(|running| running.ends() > self.position());
        if let Some(running) = running.filter(|_| !self.run.is_scripted()) {
            self.play_to(Outcome::Reached(running.ends()), Vec::new());
        }
    }

    /// Counts a frame of the rest at a step, and goes on after it. Returns whether it did.
    pub(crate) fn tour(&mut self, frame_ms: f64) -> bool {
        let rest = self.resting().filter(|_| self.is_touring()).map(|(step, left)| (step, left - frame_ms));
        self.set_rest(rest);
        rest.is_some_and(|(_, left)| left <= 0.0) && self.resume_tour()
    }

    pub(crate) fn end_tour(&mut self) {
        self.set_rest(None);
    }

    fn resting(&self) -> Option<(Waypoint, f64)> {
        self.activity.guide()?.rest
    }

    fn set_rest(&mut self, rest: Option<(Waypoint, f64)>) {
        if let Some(guide) = self.activity.guide_mut() {
            guide.rest = rest;
        }
    }

    /// Whether the run has nothing but the opening, whose get is not the visitor's.
    pub(crate) fn is_opening(&self) -> bool {
        matches!(self.course(), Some(Course::Put(_) | Course::Get(_)))
    }

    /// Takes the opening up again at a step of it, so that *Next* goes on as it did before a reload.
    pub(crate) fn resume_opening(&mut self) {
        let recording = self.recording();
        let course = match recording.acts() {
            [] => Opening::of(recording).map(Box::new).map(Course::Put),
            [_] => {
                let get = recording
                    .trace()
                    .ops
                    .last()
                    .filter(|op| op.client == Race::READER && !op.kind.is_write());
                get.map(|get| Course::Get(Waypoint::of_path(recording, get)))
            }
            _ => None,
        };
        if let Some(course) = course {
            self.follow(course);
        }
    }

    /// Ends the opening where its current request has played out, so that the next request does not overlap that.
    pub(crate) fn end_opening(&mut self) {
        self.end_tour();
        if self.is_opening() {
            self.activity.forget_run();
            let last = self.recording().trace().ops.last().and_then(|op| settled(self.recording(), op));
            self.go_to(last.unwrap_or(0).max(self.position()));
        }
    }

    /// The stops of [`Experiment::Balance`], while it runs.
    pub(crate) fn tokens_timeline(&self) -> Option<Timeline> {
        let Some(Course::Tokens(index)) = self.course() else { return None };
        Some(Timeline::of_stops(&TOKENS.map(|tokens| plural::count(tokens, "token")), *index))
    }

    /// Goes to the stop of [`Experiment::Balance`] with this index, or to its last.
    pub(crate) fn go_to_tokens(&mut self, index: usize) {
        self.go_to_tokens_of(TOKENS[index.min(TOKENS.len() - 1)]);
    }

    /// Replaces the run by one with this many tokens per node, which counts as the last stop that has no more.
    pub(crate) fn go_to_tokens_of(&mut self, vnodes: u32) {
        let recording = Recording::open(self.recording().file().with_vnodes(vnodes), Vec::new());
        self.change_run(|run| run.replace(plural::count(vnodes, "virtual node"), recording));
        self.go_to_end();
        self.follow(Course::Tokens(TOKENS.iter().rposition(|tokens| *tokens <= vnodes).unwrap_or(0)));
    }

    fn course(&self) -> Option<&Course> {
        self.activity.guide()?.course.as_ref().filter(|_| self.comparison().is_none())
    }

    fn follow(&mut self, course: Course) {
        if let Some(guide) = self.activity.guide_mut() {
            guide.course = Some(course);
        }
    }

    fn course_goes_on(&self) -> bool {
        match self.course() {
            Some(Course::Put(_)) => true,
            Some(Course::Get(steps)) => self.waypoint().next_among(steps).is_some(),
            Some(Course::Tokens(index)) => index + 1 < TOKENS.len(),
            None => false,
        }
    }

    /// Takes the next step of the course. Returns whether it had one.
    fn advance_course(&mut self) -> bool {
        let Some(course) = self.course().filter(|_| self.course_goes_on()).cloned() else { return false };
        let next = match course {
            Course::Put(opening) => {
                self.waypoint().next_among(opening.put()).or_else(|| self.send_get(&opening))
            }
            Course::Get(steps) => self.waypoint().next_among(&steps),
            Course::Tokens(index) => {
                self.go_to_tokens(index + 1);
                None
            }
        };
        if let Some(next) = next {
            self.go_to_waypoint(next);
        }
        true
    }

    /// Sends the opening's get, and returns its first step.
    fn send_get(&mut self, opening: &Opening) -> Option<Waypoint> {
        self.go_to_time(opening.get_at());
        self.act(opening.get().clone());
        self.mark_last_picked();
        let steps = Waypoint::of_path(self.recording(), self.recording().trace().ops.last()?);
        let first = steps.first().copied();
        self.follow(Course::Get(steps));
        first
    }

    /// Rests at this step until its caption can have been read.
    fn rest(&mut self) {
        let caption = self.scene(&Selection::default(), |scene| scene.caption().whole());
        // The balance of a ring has bars and a curve to look at as well.
        let least =
            if matches!(self.course(), Some(Course::Tokens(_))) { LEAST_REST * 3.0 } else { LEAST_REST };
        self.set_rest(Some((self.waypoint(), reading(&caption, "").max(least))));
    }

    /// The experiment that the clock stands in, or at the end of.
    pub(crate) fn running_experiment(&self) -> Option<Performed> {
        let latest = Performed::latest(self.recording(), self.position())?;
        (self.position() <= latest.ends() && self.comparison().is_none()).then_some(latest)
    }

    fn stops(&self) -> Vec<u64> {
        self.running_experiment()
            .map(|running| self.run.story().stops(self.recording(), running))
            .unwrap_or_default()
    }

    pub(crate) fn play_or_jump(&mut self, position: u64, jumps: bool) {
        self.say("");
        self.play_to(Outcome::Reached(position), Vec::new());
        if jumps {
            self.arrive();
        }
    }
}
