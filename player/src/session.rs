//! The session: its parts, how it opens, and what a host reads of its run and clock.

use crate::Quorum;
use crate::activity::Activity;
use crate::clock::Speed;
use crate::intents::undo::History;
use crate::playback::Playback;
use crate::run::Run;
use crate::run::verdicts::Verdicts;
use crate::stage::Stage;
use crate::stage::status::{Status, StatusKind};
use crate::stage::stop_comparison::StopComparison;
use ringside_core::{NodeId, RequestId, Time};
use ringside_scene::{Selection, StageView, Thing};
use ringside_sim::scenario::PLAYGROUND;
use ringside_sim::share::link::Place;
use ringside_sim::{Act, MessageId, Placed, Recording, Scenario, ScenarioFile, Snapshot};
use std::rc::Rc;

/// A run, what the visitor is doing with it, and what the stage shows. [`Session::handle`] changes it.
#[derive(Debug)]
pub struct Session {
    pub(crate) run: Run,
    pub(crate) activity: Activity,
    pub(crate) stage: Stage,
    pub(crate) playback: Playback,
    pub(crate) history: History,
    pub(crate) inputs: Inputs,
    pub(crate) status: Status,
    pub(crate) verdicts: Verdicts,
    pub(crate) stop_comparison: StopComparison,
    /// Counts the changes of `stage`, for the host's caches.
    pub(crate) stage_revision: u64,
    /// Whether intents jump to their outcome, as under reduced motion.
    pub(crate) jumps: bool,
}

/// The values of the controls that every activity has.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inputs {
    /// The key as typed; `None` for the scenario's first one.
    pub(crate) key: Option<String>,
    /// The view whose tab is picked; `None` while the stage follows the story.
    pub(crate) view: Option<StageView>,
    /// A slider that is being dragged, and its value.
    pub(crate) slider: Option<(Quorum, u32)>,
}

impl Session {
    /// Opens a scenario at its beginning.
    pub fn new(scenario: Scenario) -> Self {
        Self::with_acts(scenario, Vec::new())
    }

    /// Opens a scenario at its beginning, with these manual actions.
    pub fn with_acts(scenario: Scenario, acts: Vec<Placed>) -> Self {
        Self::open(scenario.into(), acts)
    }

    /// Opens a whole file at its beginning, with these manual actions.
    pub fn open(file: ScenarioFile, acts: Vec<Placed>) -> Self {
        Self::begin(Run::new(file, acts, false))
    }

    /// A visitor's session, with the challenge of its file.
    pub(crate) fn begin(run: Run) -> Self {
        let mut session = Self::of(run);
        if let Some(Err(why)) = session.opened_file().challenge().is_some().then(|| session.begin_challenge())
        {
            session.warn(&format!("The challenge cannot begin: {why}."));
        }
        session
    }

    pub(crate) fn of(run: Run) -> Self {
        Self {
            activity: Activity::of(&run),
            run,
            stage: Stage::Run,
            playback: Playback::new(),
            history: History::default(),
            inputs: Inputs::default(),
            status: Status::default(),
            verdicts: Verdicts::default(),
            stop_comparison: StopComparison::default(),
            stage_revision: 0,
            jumps: false,
        }
    }

    /// With the name of the built-in scenario that its file began as.
    #[must_use]
    pub fn named(mut self, name: Option<String>) -> Self {
        self.run.notes.name = name;
        self
    }

    /// The name of the built-in scenario that its file began as.
    pub fn name(&self) -> Option<&str> {
        self.run.notes.name.as_deref()
    }

    /// Whether the scenario is the playground's own, whose first steps only preload the store.
    pub fn is_preloaded(&self) -> bool {
        matches!(self.name(), Some(PLAYGROUND | "playground"))
    }

    /// The position at which the story and its timeline begin.
    pub fn origin(&self) -> u64 {
        self.is_preloaded().then(|| self.last_step()).flatten().unwrap_or(0)
    }

    /// Sets whether the visitor prefers reduced motion. Intents then jump to their outcome.
    pub const fn reduce_motion(&mut self, reduces: bool) {
        self.jumps = reduces;
    }

    /// Changes the run. If that replaces the recording, everything that was about the old one ends.
    pub(crate) fn change_run<T>(&mut self, change: impl FnOnce(&mut Run) -> T) -> T {
        let before = self.generation();
        let result = change(&mut self.run);
        if self.generation() != before {
            if !matches!(self.stage, Stage::Guarantees) {
                self.set_stage(Stage::Run);
            }
            self.playback.forget_run();
            self.activity.forget_run();
            self.history.end_move();
        }
        result
    }

    /// The client that sends a visitor's requests, unless another one is chosen.
    pub const CLIENT: &str = "client";

    /// The run on the page.
    pub fn recording(&self) -> &Recording {
        self.run.recording()
    }

    /// How many events have happened where the clock stands.
    pub fn position(&self) -> u64 {
        self.run.position()
    }

    /// The clock's time in simulated µs. While playing it has a fraction, since it moves between events.
    pub fn now(&self) -> f64 {
        self.run.now()
    }

    /// The clock's time in whole µs.
    pub fn time(&self) -> Time {
        self.run.time()
    }

    /// The clock's position as a link encodes it: the time or, if only some events of that time have happened, the event count.
    pub fn place(&self) -> Place {
        let moment = self.recording().position_at(self.time()) == self.position();
        if moment { Place::Moment(self.time()) } else { Place::Event(self.position()) }
    }

    /// Whether the clock runs.
    pub const fn playing(&self) -> bool {
        self.playback.playing()
    }

    /// The manual speed; `None` for the automatic pace.
    pub const fn speed(&self) -> Option<Speed> {
        self.playback.speed()
    }

    /// Sets a manual speed, or returns to the automatic pace.
    pub fn set_speed(&mut self, speed: Option<Speed>) {
        self.playback.set_speed(speed);
    }

    /// The status line.
    pub fn status(&self) -> &str {
        &self.status.text
    }

    /// What the status line begins with.
    pub const fn status_kind(&self) -> StatusKind {
        self.status.kind
    }

    /// Warns that something could not be opened.
    pub fn warn(&mut self, notice: &str) {
        self.status = Status::new(StatusKind::Warning, notice);
    }

    /// Whether the status line still shows the warning.
    pub fn warns(&self) -> bool {
        self.status.kind == StatusKind::Warning
    }

    /// Sets the status line.
    pub fn say(&mut self, status: impl Into<String>) {
        self.status.say(status);
    }

    /// The key that the scenario's first request is about; without one, the first key that it places or preloads.
    pub fn first_key(&self) -> &str {
        let keys = self.opened().steps.iter().filter_map(|step| {
            if let Act::Operation(operation) = &step.act { Some(operation.key.as_str()) } else { None }
        });
        let file = self.opened_file();
        let given =
            file.ring_options().keys().map(|(key, _)| key).chain(file.data().iter().map(|(key, _)| key));
        keys.chain(given.map(|key| key.as_str())).next().unwrap_or("cart")
    }

    /// A number that changes whenever the current run is changed or replaced. Caches use it as a key.
    pub const fn generation(&self) -> u64 {
        self.run.generation()
    }

    /// The scenario as it was opened.
    pub const fn opened(&self) -> &Scenario {
        self.run.opened()
    }

    /// The whole file as it was opened.
    pub const fn opened_file(&self) -> &ScenarioFile {
        self.run.file()
    }

    /// Prepares this session to replace `other`: it gets a newer generation, so that nothing cached for `other` is reused.
    pub fn succeed(&mut self, other: &Self) {
        self.run.succeed(&other.run);
    }

    /// Becomes `next`, and returns what it was.
    pub(crate) fn become_session(&mut self, mut next: Self) -> Self {
        next.succeed(self);
        next.jumps = self.jumps;
        std::mem::replace(self, next)
    }

    /// The world where the clock stands.
    pub fn snapshot(&self) -> Rc<Snapshot> {
        self.run.snapshot_at(self.position())
    }

    /// The part of a selection that exists in this run: another run may have fewer nodes, requests and messages.
    pub fn existing(&self, selection: &Selection) -> Selection {
        let (setup, trace) = (self.recording().setup(), self.recording().trace());
        let node = |node: &NodeId| node.index() < setup.names.len();
        let message = |id: &MessageId| (id.0 as usize) < trace.messages.len();
        let request = |request: &RequestId| trace.op(*request).is_some();
        let mut selection = selection.clone();
        selection.node = selection.node.filter(node);
        selection.message = selection.message.filter(message);
        selection.request = selection.request.filter(request);
        selection.rumour = selection.rumour.filter(|rumour| node(&rumour.of));
        selection.hover = selection.hover.filter(|thing| match thing {
            Thing::Node(id) => node(id),
            Thing::Message(id) => message(id),
            Thing::Request(id) => request(id),
            Thing::Key(_) => true,
        });
        selection
    }

    /// Whether the run has any manual action.
    pub fn is_touched(&self) -> bool {
        self.branches().len() > 1 || !self.recording().acts().is_empty()
    }

    /// Whether the run is over and the clock stands at its end.
    pub fn at_end(&self) -> bool {
        self.run.at_end()
    }

    /// Simulates at most `events` more events. Returns whether there was anything to simulate.
    pub fn run_on(&mut self, events: u64) -> bool {
        self.run_towards(self.playback.destination(), events)
    }
}
