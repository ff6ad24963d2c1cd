//! The playback engine of Ringside, for the page and for embeds. A [`Session`] is a run with its branches, a position in it, and a clock.
//! It uses no browser API: the host reports each frame to the session, and draws the session's scene.

#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod actions;
mod animation;
mod answers;
mod branches;
mod challenge;
mod client_groups;
pub mod clock;
mod compared;
mod compound_actions;
mod destination;
mod experiments;
mod gestures;
mod guide;
mod lecture;
mod lesson;
mod lesson_step;
mod message_actions;
mod other_rings;
mod outcome;
mod play;
mod playback;
mod rescale;
mod run;
mod scripted;
mod sender;
mod settings;
pub mod sites;
mod stage;
mod status;
mod steps;
mod stop_comparison;
mod task;
pub mod units;
mod verdicts;

pub use animation::{Animation, Frame};
pub use answers::{Answer, Answers};
pub use challenge::{ChallengeState, Control};
pub use lesson_step::{LessonStep, TaskState};
pub use run::{Branch, Fork, label};
pub use sender::Via;
pub use settings::Quorum;
pub use status::StatusKind;
pub use verdicts::{Moment, Question};

use clock::Speed;
use compared::Mode;
use playback::Playback;
use ringside_core::{Key, NodeId, RequestId, Time};
use ringside_scene::{Selection, Thing};
use ringside_sim::share::link::Place;
use ringside_sim::{
    Act, Carried, MessageId, OperationKind, Placed, Recording, Scenario, ScenarioFile, Snapshot,
};
use run::Run;
use status::Status;
use std::rc::Rc;
use stop_comparison::StopComparison;
use verdicts::Verdicts;

/// The run on the page, and everything that can be done with it. Each part keeps its state to itself; the session only
/// coordinates them.
#[derive(Debug)]
pub struct Session {
    run: Run,
    playback: Playback,
    verdicts: Verdicts,
    status: Status,
    /// A slider that is being dragged, and its value.
    preview: Option<(Quorum, u32)>,
    mode: Mode,
    stop_comparison: StopComparison,
    /// The change with which a comparison opens.
    remedy: Option<String>,
    /// The way back from hashed rings: see [`Session::placed_ring`].
    placed: Option<ScenarioFile>,
    /// The generation that the last move of a slider or a grip made, and what it varied.
    repeated: Option<(u64, other_rings::Varied)>,
    guide: guide::Guide,
    /// The picture of a gesture, and the number of times that it has changed.
    sketch: Option<gestures::Sketch>,
    sketches: u64,
    challenge: Option<challenge::Trying>,
}

/// A visitor's request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Asked {
    /// The key.
    pub key: Key,
    /// The node to ask; `None` for the first node of the key's preference list.
    pub via: Option<NodeId>,
    /// The operation.
    pub kind: OperationKind,
}

impl Asked {
    /// A request for a key, through a node or the first replica.
    pub const fn new(key: Key, via: Option<NodeId>, kind: OperationKind) -> Self {
        Self { key, via, kind }
    }

    /// The context of a visitor's writes: all that this client has seen of the key.
    pub const CONTEXT: Carried = Carried::Session;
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
        let mut session = Self::of(Run::new(file, acts, false));
        if let Some(Err(why)) = session.opened_file().challenge().is_some().then(|| session.begin_challenge())
        {
            session.warn(&format!("The challenge cannot begin: {why}."));
        }
        session
    }

    fn of(run: Run) -> Self {
        Self {
            run,
            playback: Playback::new(),
            verdicts: Verdicts::default(),
            status: Status::default(),
            preview: None,
            mode: Mode::Run,
            stop_comparison: StopComparison::default(),
            remedy: None,
            placed: None,
            repeated: None,
            guide: guide::Guide::default(),
            sketch: None,
            sketches: 0,
            challenge: None,
        }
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

#[cfg(test)]
mod tests;
