//! Recordings. A recording is a scenario plus manual actions. It determines a run completely, and is small enough for a link.
//!
//! Seeking to a position replays from the nearest checkpoint before it. An action in the past creates a new recording, a
//! branch, and leaves the original unchanged.

mod admit;
mod background;
mod branch;
mod checkpoints;
mod derived;
mod ends;
mod faults;
mod loads;
mod machines;
mod manual;
mod periodic;
mod picks;
mod placing;
mod room;
mod steps;
mod stops;
mod twin;

pub use crate::model::limits::{check_key, check_value};
pub use checkpoints::Cursor;
pub(crate) use derived::Derivation;
pub use ends::Effect;
pub use loads::LoadPeriod;
pub(crate) use twin::Recasting;
pub use twin::{Telling, Twin, TwinError};

use self::checkpoints::{CHECKPOINT_EVERY, Checkpoint, step};
use self::derived::Derived;
use self::faults::FaultLog;
use self::room::Room;
use crate::history::trace::{Trace, What};
use crate::model::act::{Act, Operation};
use crate::model::labels::Labels;
use crate::model::lesson::Lesson;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::world::{Standstill, World};
use ringside_core::{NodeId, Ring, Span, Time};
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

/// A run that does not become quiet ends this long after its last step or action.
const LONGEST_WAIT: Span = Span::from_secs(3_600);

/// A manual action, with its position and time in the run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Placed {
    /// The number of events before it.
    pub after: u64,
    /// The simulated time of the action.
    pub at: Time,
    /// The action.
    pub act: Act,
}

/// A run that can be played in both directions.
#[derive(Clone, Debug)]
pub struct Recording {
    file: ScenarioFile,
    /// The short forms of the node names. They are computed on first use, and shared with branches.
    labels: Arc<OnceLock<Labels>>,
    acts: Vec<Placed>,
    /// See [`Recording::picked`].
    picked: Vec<usize>,
    /// For each request whose client avoided a crashed node, the request's name and that node. See [`Recording::passed_over`].
    passed_over: Vec<(String, NodeId)>,
    /// How many of `acts`, counted from the first, repeat the steps of a scenario.
    scripted: usize,
    repeated: Repeated,
    /// How many of `acts` have been done, counted from the first.
    done: usize,
    trace: Trace,
    faults: FaultLog,
    checkpoints: Vec<Checkpoint>,
    /// The number of events between two checkpoints.
    every: u64,
    /// The run's memory estimate and limit.
    room: Room,
    /// The world after the last event of `trace`.
    head: World,
    finished: bool,
    derived: Derived,
}

/// What the scenario had that a run repeats under other settings. The run's own scenario has neither its steps nor its lesson.
#[derive(Clone, Copy, Debug, Default)]
struct Repeated {
    has_requests: bool,
    has_actions: bool,
    lesson: Option<Subject>,
}

/// What the pictures of a lesson's workloads are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Subject {
    /// Whatever its stops speak of, such as one key.
    Stops,
    /// All requests, as in a figure. A lesson with `tune` ends on a figure, and one with a capacity is about load.
    Traffic,
}

impl Recording {
    /// A run in which nothing has happened yet.
    #[must_use]
    pub fn new(scenario: Scenario) -> Self {
        Self::open(scenario.into(), Vec::new())
    }

    /// A run in which nothing has happened yet, with these manual actions scheduled: those of another recording of the
    /// scenario, or those that [`crate::share::acts_from_bytes`] has read.
    ///
    /// A link may have been made with another version of the core. If the run now has more or fewer events before an action,
    /// the action keeps its time and its position is corrected.
    #[must_use]
    pub fn open(file: ScenarioFile, acts: Vec<Placed>) -> Self {
        let (mut head, trace) = World::open(&file);
        if acts.iter().any(|placed| matches!(placed.act, Act::Replay { .. })) {
            head.remember_messages();
        }
        Self {
            file,
            labels: Arc::default(),
            acts,
            picked: Vec::new(),
            passed_over: Vec::new(),
            scripted: 0,
            repeated: Repeated::default(),
            done: 0,
            trace,
            faults: FaultLog::new(&head),
            checkpoints: vec![Checkpoint { world: Arc::new(head.clone()), size: 0, room: Room::default() }],
            every: CHECKPOINT_EVERY,
            room: Room::default(),
            head,
            finished: false,
            derived: Derived::default(),
        }
    }

    /// The manual actions, except those that only repeat a scenario's steps in a rerun under settings or faults that a user
    /// chose.
    #[must_use]
    pub fn own_acts(&self) -> &[Placed] {
        &self.acts[self.scripted..]
    }

    /// For each of the scenario's steps, whether it has happened by a position.
    #[must_use]
    pub fn steps_by(&self, position: u64) -> Vec<bool> {
        let mut happened = vec![false; self.scenario().steps.len()];
        for (_, event) in self.trace.acts().take_while(|(at, _)| *at <= position) {
            if let What::Act { step: Some(step), .. } = event.what {
                happened[step as usize] = true;
            }
        }
        happened
    }

    /// Whether the run's scenario, or the scenario that the run repeats, has a lesson.
    #[must_use]
    pub fn is_of_lesson(&self) -> bool {
        self.lesson_subject().is_some()
    }

    /// Whether the scenario's workloads only serve the texts of its lesson, so that the stops decide what is shown of them.
    #[must_use]
    pub fn leaves_workloads_to_lesson(&self) -> bool {
        self.lesson_subject() == Some(Subject::Stops)
    }

    fn lesson_subject(&self) -> Option<Subject> {
        let Scenario { lesson, setup, .. } = self.scenario();
        let own = lesson.as_ref().map(|lesson| {
            let is_about_traffic = !lesson.tune.is_empty() || setup.capacity.limit().is_some();
            if is_about_traffic { Subject::Traffic } else { Subject::Stops }
        });
        own.or(self.repeated.lesson)
    }

    /// Whether the run's scenario, or the scenario that the run repeats, has a step other than a note.
    #[must_use]
    pub fn has_scripted_actions(&self) -> bool {
        self.repeated.has_actions || self.scenario().steps.iter().any(|step| step.act != Act::Note)
    }

    /// Whether the run's scenario, or the scenario that the run repeats, has a request. Requests that a user adds do not count.
    #[must_use]
    pub fn has_scripted_requests(&self) -> bool {
        let mut steps = self.scenario().steps.iter();
        self.repeated.has_requests || steps.any(|step| matches!(step.act, Act::Operation(_)))
    }

    /// The whole scenario file of the run.
    #[must_use]
    pub const fn file(&self) -> &ScenarioFile {
        &self.file
    }

    /// The scenario of the run. To run, save or share it again, take the whole [`Recording::file`].
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        self.file.scenario()
    }

    /// The setup that the run started from.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        self.file.setup()
    }

    /// Short forms of the nodes' names, for pictures.
    #[must_use]
    pub fn labels(&self) -> &Labels {
        self.labels.get_or_init(|| Labels::of(&self.setup().names))
    }

    /// The manual actions, in order. The positions of those that the run has not reached yet may still change; see
    /// [`Recording::open`].
    #[must_use]
    pub fn acts(&self) -> &[Placed] {
        &self.acts
    }

    /// The trace of everything simulated so far. It includes the events after a viewer's current position.
    #[must_use]
    pub const fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The ring that all nodes began with.
    #[must_use]
    pub fn ring(&self) -> &Ring {
        self.head.ring()
    }

    /// The number of events simulated so far, which is the highest position.
    #[must_use]
    pub const fn len(&self) -> u64 {
        self.head.position()
    }

    /// Whether nothing has happened yet.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Whether the run is over.
    #[must_use]
    pub const fn finished(&self) -> bool {
        self.finished
    }

    /// Why the run cannot progress without an action; `None` if it progresses. If no action comes, a run at a standstill
    /// continues until its latest possible end.
    #[must_use]
    pub fn standstill(&self) -> Option<Standstill> {
        self.head.standstill()
    }

    /// The world after the last event so far.
    pub(crate) const fn head(&self) -> &World {
        &self.head
    }

    /// The digest of all events so far, the same on every machine.
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.head.digest()
    }

    /// The time of the run's end or, if it is not over, of its last event.
    #[must_use]
    pub fn ended(&self) -> Time {
        match self.scenario().until {
            Some(until) if self.has_reached_its_end() && self.acts.is_empty() => Time::ZERO + until,
            Some(_) | None => self.head.now(),
        }
    }

    /// Whether the run is over, and has not only been cut off for its size.
    fn has_reached_its_end(&self) -> bool {
        self.finished && !self.is_cut_short()
    }

    /// Simulates at most `max_events` more events. Returns whether the run is over.
    pub fn run(&mut self, max_events: u64) -> bool {
        self.run_while(max_events, |_| true);
        self.finished
    }

    fn run_while(&mut self, max_events: u64, goes_on: fn(&Self) -> bool) {
        for _ in 0..max_events {
            if !goes_on(self) {
                break;
            }
            if self.finished || self.over() || !self.advance() {
                self.finished = true;
                break;
            }
        }
        self.keep_order(self.len());
    }

    /// Like [`Recording::run`], but also stops once nothing is left to show. Returns [`Recording::story_is_over`].
    pub fn run_story(&mut self, max_events: u64) -> bool {
        self.run_while(max_events, |recording| !recording.waits_for_ever());
        self.story_is_over()
    }

    /// Whether nothing is left to show: the run is over, or it would be but for held messages or a membership change that
    /// waits for a node that is down. Such a run goes on to its latest possible end, with routine work only.
    #[must_use]
    pub fn story_is_over(&self) -> bool {
        self.finished || self.waits_for_ever()
    }

    /// Whether nothing follows this position, and not only because of the memory limit.
    #[must_use]
    pub fn ends_at(&self, position: u64) -> bool {
        position == self.len() && self.story_is_over() && !self.is_cut_short()
    }

    fn waits_for_ever(&self) -> bool {
        let stops_are_known = |lesson: &Lesson| lesson.last_moment(self).is_none_or(|at| at <= self.ended());
        self.scenario().until.is_none()
            && self.done == self.acts.len()
            && self.head.waits_for_ever()
            && self.scenario().lesson.as_ref().is_none_or(stops_are_known)
    }

    /// Like [`Recording::run`], but continues even if the run is quiet, so that nodes gossip for as long as someone watches.
    /// Afterwards the run is over only if it is quiet again.
    pub fn run_on(&mut self, max_events: u64) {
        let went_on = (0..max_events).all(|_| self.advance());
        self.keep_order(self.len());
        self.finished = !went_on || self.over() || self.is_past();
    }

    /// Whether nothing is left to happen before the latest end of the run.
    fn is_past(&self) -> bool {
        self.done == self.acts.len() && self.head.next_at().is_none_or(|at| at > self.end_at())
    }

    /// Whether the run is quiet and no manual action is pending. A scenario with `until` ends only at that time.
    fn over(&self) -> bool {
        self.scenario().until.is_none() && self.done == self.acts.len() && self.head.quiet()
    }

    /// Simulates until the run is over. A scenario ends by itself, at the latest an hour after its last step.
    pub fn run_to_end(&mut self) {
        while !self.run(u64::MAX) {}
    }

    fn advance(&mut self) -> bool {
        let end_at = self.end_at();
        self.place_next();
        let sent = self.trace.messages().len();
        if self.room.is_full()
            || !step(&mut self.head, &self.acts[..self.done], end_at, Some(&mut self.trace))
        {
            return false;
        }
        self.faults.observe(&self.head, &self.trace);
        self.room.count(&self.trace, sent);
        if self.head.position().is_multiple_of(CHECKPOINT_EVERY) {
            self.room.count_stored(self.head.stored());
        }
        if self.head.position().is_multiple_of(self.every) {
            self.keep();
        }
        true
    }

    /// The latest end of the run: no event happens after it. Manual actions extend a run beyond the scenario's own end.
    pub(crate) fn end_at(&self) -> Time {
        let last_act = self.acts.last().map_or(Time::ZERO, |placed| placed.at);
        match self.scenario().until {
            Some(until) if self.acts.is_empty() => Time::ZERO + until,
            Some(_) | None => self.head.last_step().max(last_act) + LONGEST_WAIT,
        }
    }

    /// The number of events up to and including a time.
    #[must_use]
    pub fn position_at(&self, time: Time) -> u64 {
        let before = self.trace.events().partition_point(|event| event.at <= time);
        u64::try_from(before).expect("a run has fewer than 2^64 events")
    }

    /// The first name of the form `op1`, `op2`, … that no operation of the run has.
    #[must_use]
    pub fn next_op_id(&self) -> String {
        let mut taken = BTreeSet::new();
        taken.extend(self.operations(u64::MAX).map(|operation| operation.id.as_str()));
        let mut numbered = (1_u64..).map(|number| format!("op{number}"));
        numbered.find(|id| !taken.contains(id.as_str())).expect("there are more numbers than operations")
    }

    /// Whether an operation of the run has this name. Operations still to come count, too.
    #[must_use]
    pub(crate) fn is_taken(&self, id: &str) -> bool {
        self.operations(u64::MAX).any(|taken| taken.id == id)
    }

    /// The operations of the scenario, and the manual ones before `position`.
    pub(crate) fn operations(&self, position: u64) -> impl Iterator<Item = &Operation> {
        let manual = self.acts.iter().filter(move |placed| placed.after < position);
        let acts = self.scenario().steps.iter().map(|step| &step.act).chain(manual.map(|placed| &placed.act));
        acts.filter_map(|act| if let Act::Operation(operation) = act { Some(operation) } else { None })
    }
}

#[cfg(test)]
mod tests;
