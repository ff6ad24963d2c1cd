//! The run on the page with its branches, and the clock's place in it. This layer knows nothing of playback.

mod branch;
mod branches;
mod close_up;
mod consequences;
mod facts;
mod mark;
mod opening;
mod scenes;
mod stop_comparison;
mod stops;
pub(crate) mod verdicts;

pub(crate) use branch::label;
pub use branch::{Branch, Fork};
pub(crate) use close_up::Focus;
pub(crate) use facts::can_join;
pub(crate) use mark::Mark;

use ringside_core::Time;
use ringside_sim::lesson::Spot;
use ringside_sim::recording::Effect;
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::{Act, Placed, Recording, Scenario, ScenarioFile};
use scenes::Cache;
use stop_comparison::StopComparison;
use stops::SpotCache;

/// The client that sends a visitor's requests, unless another one is chosen.
pub(crate) const CLIENT: &str = "client";
/// The number of events that are simulated at once when a run begins, so that a short run is complete when it is first drawn.
pub(crate) const AT_ONCE: u64 = 2_000;
/// How many events are simulated ahead of the clock when playback continues past the end of the story.
pub(crate) const BEYOND: u64 = 64;
/// The most events that are simulated in one blocking call.
pub(crate) const FARTHEST: u64 = 200_000;

#[derive(Debug)]
pub(crate) struct Run {
    /// The file as it was opened; `Start over` goes back to it.
    file: ScenarioFile,
    /// The scenario of `file`. [`Session::opened`](crate::Session::opened) is a `const fn`, so it cannot read it from the file.
    opened: Scenario,
    /// There is always at least one branch.
    branches: Vec<Branch>,
    /// The index of the branch on the page.
    current: usize,
    /// The close-up of one of that branch's requests.
    focus: Option<Focus>,
    /// The number of the next branch.
    next_id: u32,
    /// Incremented whenever the current recording is replaced, which invalidates the caches.
    generation: u64,
    driver: Driver,
    first_steps: FirstSteps,
    /// The position that the last manual action leads to, until playback to its outcome starts.
    acted: Option<u64>,
    cache: Cache,
    spots: SpotCache,
    stop_comparison: StopComparison,
    /// The name of the built-in scenario that the file began as.
    name: Option<String>,
    /// The change of settings with which a comparison opens, such as the one that prevents a counterexample's violation.
    remedy: Option<String>,
    /// The file of the last run with placed tokens, so that a visitor can return to them from a hashed ring.
    placed_ring: Option<ScenarioFile>,
}

/// Who drives a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Driver {
    /// The run forks branches, follows its lesson, and is simulated ahead of the clock.
    Visitor,
    /// The run is scripted, as in an embed. It has one branch and no lesson, and is simulated only on request.
    Program,
}

/// What the steps of a run's scenario are for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FirstSteps {
    /// They are the story.
    Tell,
    /// They fill the playground's store. The story begins at the last of them.
    Preload,
}

impl Run {
    pub(crate) fn new(file: ScenarioFile, acts: Vec<Placed>, driver: Driver) -> Self {
        let recording = Recording::open(file.clone(), acts);
        let mut run = Self {
            opened: file.scenario().clone(),
            file,
            branches: vec![Branch::new(0, "first run".to_owned(), recording)],
            current: 0,
            focus: None,
            next_id: 1,
            generation: 0,
            driver,
            first_steps: FirstSteps::Tell,
            acted: None,
            cache: Cache::default(),
            spots: SpotCache::default(),
            stop_comparison: StopComparison::default(),
            name: None,
            remedy: None,
            placed_ring: None,
        };
        run.begin();
        run
    }

    pub(crate) fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// Sets the name of the built-in scenario that the file began as.
    pub(crate) fn set_name(&mut self, name: Option<String>) {
        let is_playground = matches!(name.as_deref(), Some(PLAYGROUND | "playground"));
        self.first_steps = if is_playground { FirstSteps::Preload } else { FirstSteps::Tell };
        self.name = name;
    }

    pub(crate) fn is_preloaded(&self) -> bool {
        self.first_steps == FirstSteps::Preload
    }

    /// The suggested change for a comparison. It is about the scenario's own steps, so a manual action ends it.
    pub(crate) fn remedy(&self) -> Option<&str> {
        self.remedy.as_deref().filter(|_| self.recording().acts().is_empty())
    }

    pub(crate) fn set_remedy(&mut self, remedy: Option<String>) {
        self.remedy = remedy;
    }

    pub(crate) const fn placed_ring(&self) -> Option<&ScenarioFile> {
        self.placed_ring.as_ref()
    }

    /// Remembers the current file if it places tokens. Call this before the run moves to another ring.
    pub(crate) fn remember_placed_ring(&mut self) {
        let file = self.recording().file();
        if file.ring_options().tokens().next().is_some() {
            self.placed_ring = Some(file.clone());
        }
    }

    pub(crate) const fn opened(&self) -> &Scenario {
        &self.opened
    }

    pub(crate) const fn file(&self) -> &ScenarioFile {
        &self.file
    }

    /// Sets the file that was opened, for a run that has changed it before a reload.
    pub(crate) fn set_file(&mut self, file: ScenarioFile) {
        self.opened = file.scenario().clone();
        self.file = file;
    }

    pub(crate) const fn generation(&self) -> u64 {
        self.generation
    }

    /// Prepares this run to replace `other`. It gets a generation that neither run has had, so that no cache of either one matches.
    pub(crate) fn succeed(&mut self, other: &Self) {
        self.generation = self.generation.max(other.generation) + 1;
    }

    pub(crate) const fn is_scripted(&self) -> bool {
        matches!(self.driver, Driver::Program)
    }

    /// Ends scripted mode.
    pub(crate) fn hand_to_visitor(&mut self) {
        self.driver = Driver::Visitor;
        self.next_generation();
    }

    pub(crate) fn branch(&self) -> &Branch {
        &self.branches[self.current]
    }

    fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.current]
    }

    pub(crate) fn recording(&self) -> &Recording {
        &self.branch().recording
    }

    /// The current recording, for a caller that simulates more of it.
    pub(crate) fn recording_mut(&mut self) -> &mut Recording {
        &mut self.branch_mut().recording
    }

    pub(crate) fn position(&self) -> u64 {
        self.focus.as_ref().map_or(self.branch().position, |focus| focus.position)
    }

    /// The clock's time in simulated µs, with a fraction between events.
    pub(crate) fn now(&self) -> f64 {
        self.focus.as_ref().map_or(self.branch().now, |focus| focus.now)
    }

    pub(crate) fn time(&self) -> Time {
        Time::from_micros(self.now() as u64)
    }

    pub(crate) fn spot(&self) -> Spot {
        Spot { position: self.position(), at: self.time() }
    }

    /// The position, and the time of an action performed there.
    pub(crate) fn place_of_action(&self) -> (u64, Time) {
        let position = self.position();
        (position, self.time().max(self.recording().trace().time_of(position)))
    }

    pub(crate) fn move_to(&mut self, position: u64, now: f64) {
        if let Some(focus) = &mut self.focus {
            (focus.position, focus.now) = (position, now);
        } else {
            let branch = self.branch_mut();
            (branch.position, branch.now) = (position, now);
        }
    }

    pub(crate) fn move_to_spot(&mut self, spot: Spot) {
        self.move_to(spot.position, spot.at.as_micros() as f64);
    }

    pub(crate) fn at_end(&self) -> bool {
        self.position() == self.last_position() && self.is_complete()
    }

    /// Whether all of the story is simulated. A run that waits for an action counts as complete: only gossip would follow.
    pub(crate) fn is_complete(&self) -> bool {
        self.is_close_up() || self.recording().story_is_over()
    }

    /// Notes that the session has picked the coordinator of the last action, so that it is picked again on another ring.
    pub(crate) fn mark_last_picked(&mut self) {
        let last = self.recording().acts().len().checked_sub(1);
        self.recording_mut().mark_picked(last);
    }

    /// The action that leads to a position.
    pub(crate) fn action_at(&self, position: u64) -> Option<&Act> {
        self.recording().trace().act_at(position)
    }

    /// Returns and clears the position that the last manual action leads to.
    pub(crate) const fn take_acted(&mut self) -> Option<u64> {
        self.acted.take()
    }

    /// The number of requests that have begun.
    pub(crate) fn requests_begun(&self) -> usize {
        self.recording().trace().ops().partition_point(|op| op.start_at <= self.position())
    }

    /// The number of requests that have ended. Only the latest are checked; all earlier ones count as ended.
    pub(crate) fn ended_requests(&self) -> usize {
        /// More requests than this are hardly ever in flight at a time.
        const LAST: usize = 256;
        let ops = self.recording().trace().ops();
        let begun = self.requests_begun();
        let old = begun.saturating_sub(LAST);
        old + ops.range(old..begun).iter().filter(|op| op.end_by(self.position()).is_some()).count()
    }

    /// The number of events that can be simulated in no noticeable time.
    pub(crate) fn at_once(&self) -> u64 {
        /// The largest cluster that gets all of [`AT_ONCE`]. In a larger one each event takes longer.
        const SMALL: u64 = 32;
        AT_ONCE * SMALL / (self.recording().setup().names.len() as u64).max(SMALL)
    }

    /// Simulates the first events of a recording, unless the run is scripted.
    fn begin(&mut self) {
        /// A lesson of the course opens on its first stop, and has time for the rest while that is read.
        const OF_COURSE: u64 = 500;
        let is_of_course = !self.recording().file().lesson_tune().is_empty();
        if !self.is_scripted() {
            self.run_on(if is_of_course { OF_COURSE } else { self.at_once() });
        }
    }

    /// Starts a new generation, since the recording has been replaced.
    fn next_generation(&mut self) {
        self.generation += 1;
        self.begin();
    }

    /// Simulates at most `events` more events of the story. Returns whether there was anything to simulate.
    pub(crate) fn run_on(&mut self, events: u64) -> bool {
        let goes_on = events > 0 && !self.is_complete();
        if goes_on {
            self.recording_mut().run_story(events);
        }
        goes_on
    }

    /// Simulates until `known` is true, the story is over, or the run has [`FARTHEST`] events.
    pub(crate) fn run_until(&mut self, known: impl Fn(&Self) -> bool) {
        while !known(self) && self.recording().len() < FARTHEST && self.run_on(AT_ONCE) {}
    }

    /// Simulates the story to its end, or to the limit of [`FARTHEST`] events.
    pub(crate) fn run_to_end(&mut self) {
        self.run_until(|_| false);
    }

    /// The first position from `from` on at which an effect is over; `None` if that is not within [`Run::at_once`] further events.
    pub(crate) fn end_of(&mut self, effect: Effect, from: u64) -> Option<u64> {
        self.recording().end_of(effect, from).or_else(|| {
            let known = self.recording().len();
            self.run_on(self.at_once());
            self.recording().end_of(effect, known)
        })
    }

    /// Simulates past the end of the run, where nodes do only their routine work. Returns whether anything happened.
    pub(crate) fn go_beyond(&mut self, events: u64) -> bool {
        let before = self.recording().len();
        if !self.is_close_up() {
            self.recording_mut().run_on(events);
        }
        self.recording().len() > before
    }

    /// Simulates one more event, even past the end of the run. Returns false if nothing is left to happen.
    pub(crate) fn one_more(&mut self) -> bool {
        self.run_on(1) || self.go_beyond(1)
    }
}
