//! The story of a run: the few events that are worth a caption. Such an event is a *beat*, and has a *subject*, such as a request
//! or a hinted handoff. A *position* is a number of events since the start of the run.
//!
//! The story follows from the trace alone. The view, the headline, the caption and the pace all follow from the story, so they
//! agree with each other however a position was reached: by playing, scrubbing, a link or `ringside render`.

pub(crate) mod answers;
pub(crate) mod background;
mod branches;
pub(crate) mod chapters;
mod close_up;
pub(crate) mod conclusions;
mod cures;
pub(crate) mod detail;
mod experiment;
mod failures;
mod gesture;
pub(crate) mod handoffs;
mod holdings;
mod landmark;
mod load;
pub(crate) mod loss;
pub(crate) mod member;
mod notches;
pub(crate) mod opening;
pub(crate) mod path;
mod playground;
mod point;
pub(crate) mod presentation;
mod reader;
pub(crate) mod requests;
mod requirements;
pub(crate) mod rows;
mod scene;
mod situation;
mod skipped;
pub(crate) mod stills;
pub(crate) mod violation;
mod waypoints;

pub use answers::Answer;
pub use chapters::{Chapter, Timeline};
pub use experiment::{Experiment, Performed};
pub use gesture::Gesture;
pub use holdings::{Held, Holdings};
pub use landmark::Landmark;
pub use opening::Opening;
pub use path::Path;
pub use presentation::Presentation;
pub use requirements::Requirement;
pub use scene::Scene;
pub(crate) use scene::stop_at;
pub use situation::{Outlook, Report};
pub use waypoints::Waypoint;

use crate::facts::answer::Flaw;
use crate::facts::balance::Curve;
use crate::facts::close_up::CloseUp;
use crate::facts::demand::{Keys, Revision};
use crate::facts::exchange::exchange_of;
use crate::facts::harm::Harm;
use crate::facts::lack::Lack;
use crate::facts::loss::Loss;
use crate::facts::movement::growth::Growth;
use crate::facts::movement::{Movement, keys_in};
use crate::facts::overload::Overload;
use crate::facts::race::Case;
use crate::facts::recovery::Tiding;
use crate::facts::replicas::Replicas;
use crate::facts::rows::Rows;
use crate::facts::slow_requests::SlowRequests;
use branches::Milestones;
use load::{Load, Prominence};
use loss::SilentLoss;
use reader::Reader;
use ringside_core::{Config, Kind, Message, NodeId, Note, RequestId};
use ringside_sim::availability::Share;
use ringside_sim::{Act, Event, MessageId, Recording, Trace, What};
use situation::Findings;
use std::cell::RefCell;
use std::rc::Rc;
use stills::Stills;
use violation::Violation;

/// The beats of one run: the events at which the caption changes. The story grows with the run: see [`Story::extend`].
#[derive(Debug)]
pub struct Story {
    beats: Vec<Beat>,
    /// The number of the run's events that the story covers.
    read: u64,
    /// The reader's state at the last event whose beat is final, and the number of beats up to there. [`Story::extend`] finds the
    /// later beats again, since they may depend on events that were not simulated yet.
    resume: (Reader, usize),
    /// Earlier states of the reader, from which the story of a branch goes on.
    milestones: Milestones,
    /// Whether it is the story of a close-up, which does not grow with the run.
    is_close_up: bool,
    /// The violation that the scenario expects, if the run is a counterexample. It is known once the run is over.
    pub(crate) violation: Option<Violation>,
    /// The writes that are lost at that violation.
    expected_loss: Memo<Option<Loss>, ()>,
    loss: SilentLoss,
    /// Whether a story with a workload has been searched for deleted data that came back. The run keeps the result.
    has_sought_resurrection: bool,
    /// The writes that are lost after a fault, if it has lost any, keyed by its position.
    loss_by_fault: Memo<Option<Loss>, u64>,
    /// The writes that are lost at a position.
    lost: Memo<Option<Loss>, u64>,
    /// The nodes that lack keys at a position.
    lacks: Memo<Vec<Lack>, u64>,
    /// The Merkle view's two replicas, as an anti-entropy exchange compared them.
    pub(crate) replicas: Memo<Replicas>,
    /// The Merkle view's two replicas around a write that changes their hashes.
    pub(crate) rehashed: Memo<Replicas, [u64; 3]>,
    /// The data that a membership change is to move.
    movement: Memo<Movement>,
    /// The data that it has moved, once it has taken effect.
    moved: Memo<Movement>,
    /// What that change and the joins before it have moved together.
    pub(crate) growth: Memo<Option<Growth>, u64>,
    /// Each node's share of the keys, for the Datacenters view.
    pub(crate) ownership: Memo<Vec<(NodeId, Share)>>,
    /// The imbalance of hashed rings by tokens per node, keyed by the number of members.
    pub(crate) curve: Memo<Curve, usize>,
    /// The cluster at the start of a get, for the Quorum view.
    pub(crate) snapshot: Memo<ringside_sim::Snapshot>,
    harm: Memo<Option<Harm>, Beat>,
    /// The result of `Scene::point`, keyed by the position of the latest answer and by whether the view is at the end of the run.
    point: Memo<Vec<RequestId>, (Option<u64>, bool)>,
    /// The worst-case race of a put and a get, keyed by the settings and the replicas.
    pub(crate) race: Memo<Case, (Config, Vec<NodeId>)>,
    /// The rows of the workload's timeline.
    rows: Memo<Rows, ()>,
    /// The slow requests, keyed by the number of requests that have ended.
    slow_requests: Memo<Option<SlowRequests>, usize>,
    /// The overload so far, with the same key.
    overload: Memo<Option<Overload>, usize>,
    requested_keys: Memo<Keys, Revision>,
    findings: Findings,
    pub(crate) stills: Stills,
}

/// An event at which the caption changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Beat {
    pub(crate) position: u64,
    pub(crate) subject: Subject,
    /// The index of the scenario step whose `say` text is the caption, if there is one.
    pub(crate) say: Option<u32>,
    watches: bool,
    load: Load,
    /// Whether the beat is about background work that a workload outshines. Only the view of that work shows it.
    is_outshone: bool,
}

/// What a part of the story is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    /// A fault, a setting, or nothing in particular.
    Cluster,
    Request(RequestId),
    Workload,
    /// The hinted handoff that this message carries.
    Handoff(MessageId),
    /// The anti-entropy exchange that this message opens.
    Exchange(MessageId),
    /// The other nodes' detection that this node has failed, or is back.
    Suspicion(NodeId),
    /// The gossip that ends suspicions after the restart or heal at this position.
    Recovery(u64),
    /// The membership change that begins at this position.
    Rebalance(u64),
}

impl Story {
    /// The story of a run so far, with the `say` texts of its scenario as captions.
    #[must_use]
    pub fn of(recording: &Recording) -> Self {
        Self::read(recording, true)
    }

    /// The story without the scenario's `say` texts, for a lesson, which has its own explanations.
    #[must_use]
    pub fn unscripted(recording: &Recording) -> Self {
        Self::read(recording, false)
    }

    /// The story of a close-up.
    #[must_use]
    pub fn of_close_up(recording: &Recording, close_up: &CloseUp) -> Self {
        let mut story = Self { read: close_up.end(), is_close_up: true, ..Self::unread(recording, false) };
        story.beats.extend(Reader::new(recording.setup(), false).read_close_up(recording, close_up));
        story
    }

    fn read(recording: &Recording, scripted: bool) -> Self {
        let mut story = Self::unread(recording, scripted);
        story.extend(recording);
        story
    }

    fn unread(recording: &Recording, scripted: bool) -> Self {
        Self {
            beats: vec![Beat::START],
            read: 0,
            resume: (Reader::new(recording.setup(), scripted), 1),
            milestones: Milestones::default(),
            is_close_up: false,
            violation: None,
            expected_loss: Memo::default(),
            loss: SilentLoss::NotSearched,
            has_sought_resurrection: false,
            loss_by_fault: Memo::default(),
            lost: Memo::default(),
            lacks: Memo::default(),
            replicas: Memo::default(),
            rehashed: Memo::default(),
            ownership: Memo::default(),
            movement: Memo::default(),
            moved: Memo::default(),
            growth: Memo::default(),
            curve: Memo::default(),
            snapshot: Memo::default(),
            harm: Memo::default(),
            point: Memo::default(),
            race: Memo::default(),
            rows: Memo::default(),
            slow_requests: Memo::default(),
            overload: Memo::default(),
            requested_keys: Memo::default(),
            findings: Findings::default(),
            stills: Stills::default(),
        }
    }

    /// Whether the story has read every event that has been simulated.
    #[must_use]
    pub const fn covers(&self, recording: &Recording) -> bool {
        self.is_close_up || self.read == recording.len()
    }

    /// Reads the events that have been simulated since the story was last extended.
    pub fn extend(&mut self, recording: &Recording) {
        if self.is_close_up {
            return;
        }
        self.read = recording.len();
        let known = self.shown_violation().map(|violation| violation.position);
        self.violation = self.violation.take().or_else(|| Violation::of_counterexample(recording));
        if self.violation.is_none() && matches!(self.loss, SilentLoss::NotSearched) {
            self.loss = SilentLoss::of(recording);
        }
        self.seek_resurrection(recording);
        let found =
            self.shown_violation().map(|violation| violation.position).filter(|it| Some(*it) != known);
        let prominence = if self.violation.is_some() {
            Prominence::Expected
        } else if self.has_loss_of_workload(recording) {
            Prominence::Counted
        } else {
            Prominence::Named
        };
        let (reader, certain) = &mut self.resume;
        if let Some(position) = found {
            *reader = reader.restarted(recording.setup(), position, prominence);
            *certain = 1;
            self.milestones = Milestones::default();
        }
        self.beats.truncate(*certain);
        while reader.is_certain(recording) {
            self.beats.extend(reader.next(recording));
            self.milestones.pass(recording, reader, self.beats.len());
        }
        *certain = self.beats.len();
        if reader.position < recording.len() {
            let mut reader = reader.clone();
            while reader.position < recording.len() {
                self.beats.extend(reader.next(recording));
            }
        }
    }

    /// The violation that has a beat of its own: the one that the scenario expects, or else a silent loss.
    fn shown_violation(&self) -> Option<&Violation> {
        self.violation.as_ref().or(self.silent_loss())
    }

    pub(crate) fn beats(&self) -> &[Beat] {
        &self.beats
    }

    /// Splits the beats into those up to and including `position`, of which there is at least one, and those after it.
    #[must_use]
    pub fn around(&self, position: u64) -> (&[Beat], &[Beat]) {
        self.beats.split_at(self.beats.partition_point(|beat| beat.position <= position))
    }

    /// The position at which a counterexample shows the violation that its scenario expects.
    #[must_use]
    pub fn violation(&self) -> Option<u64> {
        self.violation.as_ref().map(|violation| violation.position)
    }

    /// Whether a beat's event is a flawed answer (stale, failed or timed out) or the violation that the scenario expects.
    #[must_use]
    pub fn is_key_moment(&self, recording: &Recording, beat: &Beat) -> bool {
        let op =
            if let Subject::Request(request) = beat.subject { recording.trace().op(request) } else { None };
        let ends = op.filter(|op| op.end.as_ref().is_some_and(|end| end.position == beat.position));
        self.violation() == Some(beat.position) || ends.is_some_and(|op| Flaw::of(recording, op).is_some())
    }

    /// The position that shows what a step of the scenario has led to: the last beat before the next action, or the end of the
    /// step's request if that is later. For a workload, it is the end of its last request. `None` if the step has not happened.
    #[must_use]
    pub fn outcome_of(&self, recording: &Recording, step: usize) -> Option<u64> {
        let trace = recording.trace();
        let mut acts = trace.acts();
        let (begin, request) = acts.find_map(|(position, event)| {
            let What::Act { step: Some(its), request, .. } = event.what else { return None };
            (its as usize == step).then_some((position, request))
        })?;
        if matches!(recording.scenario().steps[step].act, Act::Workload(_)) {
            return Some(
                recording.load_period(begin).and_then(|period| period.ends).unwrap_or(recording.len()),
            );
        }
        let (beats, _) = self.around(acts.next().map_or(recording.len(), |(next, _)| next - 1));
        let is_own = |beat: &&Beat| request.is_none() || !beat.is_workload() && !beat.is_outshone;
        let last = beats.iter().rfind(is_own)?.position;
        let end =
            request.and_then(|request| trace.op(request)?.end.as_ref()).map_or(begin, |end| end.position);
        Some(last.max(end))
    }

    /// The latest beat at or before a position. Its caption is the one shown there.
    #[must_use]
    pub fn at(&self, position: u64) -> Beat {
        self.around(position).0.last().copied().unwrap_or(Beat::START)
    }
}

impl Beat {
    const START: Self = Self {
        position: 0,
        subject: Subject::Cluster,
        say: None,
        watches: false,
        load: Load::None,
        is_outshone: false,
    };

    /// A beat that is not part of the story's list, for a scene whose subject is chosen in another way.
    const fn about(subject: Subject, position: u64) -> Self {
        Self { position, subject, ..Self::START }
    }

    /// The position right after the beat's event.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.position
    }

    /// Whether the viewer should see time pass after this beat, as while nodes come to suspect a silent peer or learn of a join.
    #[must_use]
    pub const fn watches(&self) -> bool {
        self.watches
    }

    /// Whether the beat only begins the wait for the first suspicion of a silent node.
    #[must_use]
    pub fn awaits_suspicion(&self, trace: &Trace) -> bool {
        let suspects = |note: &Note| matches!(note, Note::Suspects { .. });
        let is_routine =
            |event: &Event| !matches!(event.what, What::Act { .. }) && !event.notes.iter().any(suspects);
        self.watches && trace.event(self.position).is_some_and(is_routine)
    }

    /// Whether the beat's subject is a workload as a whole, rather than one of its requests.
    #[must_use]
    pub fn is_workload(&self) -> bool {
        self.subject == Subject::Workload
    }

    /// Whether the beat's subject is a change of the members, and the keys that it moves.
    #[must_use]
    pub const fn is_rebalancing(&self) -> bool {
        matches!(self.subject, Subject::Rebalance(_))
    }

    /// Whether the beat's event is gossip that ends a suspicion, after a manual restart or heal.
    #[must_use]
    pub const fn is_recovery(&self) -> bool {
        matches!(self.subject, Subject::Recovery(_))
    }

    /// Whether the beat's event is the sending of the request that it is about. In a close-up, that may be a workload's.
    fn sends_request(&self, trace: &Trace) -> bool {
        matches!(self.subject, Subject::Request(request) if trace.op(request).is_some_and(|op| op.start_at == self.position))
    }

    /// Whether the beat's event compares one level of two Merkle trees.
    #[must_use]
    pub(crate) fn compares_hashes(&self, trace: &Trace) -> bool {
        let compares = |note: &Note| matches!(note, Note::HashesCompared { .. });
        matches!(self.subject, Subject::Exchange(_))
            && trace.event(self.position).is_some_and(|event| event.notes.iter().any(compares))
    }

    /// Whether this beat is an action without a `say` text that is followed at the same instant by the action `next`. Its caption
    /// can then be skipped.
    #[must_use]
    pub fn prepares(&self, trace: &Trace, next: &Self) -> bool {
        let acts = |beat: &Self| {
            beat.sends_request(trace) || trace.event(beat.position).is_none_or(|event| event.act().is_some())
        };
        self.say.is_none()
            && acts(self)
            && acts(next)
            && trace.time_of(self.position) == trace.time_of(next.position)
    }

    /// Whether a message belongs to the beat's subject, such as its request or its anti-entropy exchange. Between those, a
    /// beat also follows gossip that ends a suspicion.
    #[must_use]
    pub fn follows(&self, trace: &Trace, id: MessageId) -> bool {
        self.subject.follows(trace, id) || self.subject.has_tidings() && Tiding::of(trace, id).is_some()
    }
}

impl Subject {
    /// Whether the picture of this subject also has the gossip that ends a suspicion.
    const fn has_tidings(self) -> bool {
        matches!(self, Self::Cluster | Self::Handoff(_) | Self::Suspicion(_) | Self::Recovery(_))
    }

    pub(crate) fn follows(self, trace: &Trace, id: MessageId) -> bool {
        let envelope = &trace.message(id).envelope;
        match self {
            Self::Request(request) => envelope.message.request() == Some(request),
            Self::Handoff(hint) => {
                let sent = &trace.message(hint).envelope;
                id == hint
                    || matches!(envelope.message, Message::HintAck { .. })
                        && (envelope.from, envelope.to) == (sent.to, sent.from)
            }
            Self::Exchange(root) => exchange_of(trace, id) == exchange_of(trace, root),
            // A higher N moves keys too, and its subject is the cluster.
            Self::Rebalance(_) | Self::Cluster => {
                envelope.message.kind() == Kind::Transfer && keys_in(&envelope.message) > 0
            }
            Self::Workload | Self::Suspicion(_) | Self::Recovery(_) => false,
        }
    }
}

/// The message that an event delivers, delays or loses.
fn message_of(event: &Event) -> Option<MessageId> {
    if let What::Delivered(id) | What::Lost(id, _) | What::Waits(id) | What::Queued(id) = event.what {
        Some(id)
    } else {
        None
    }
}

/// A cache of the last result of a costly computation, under the key `K`. It keeps each frame of an animation from repeating the
/// work.
#[derive(Debug)]
pub(crate) struct Memo<T, K = [u64; 2]>(RefCell<Option<(K, Rc<T>)>>);

impl<T, K> Default for Memo<T, K> {
    fn default() -> Self {
        Self(RefCell::new(None))
    }
}

impl<T, K: PartialEq> Memo<T, K> {
    pub(crate) fn get(&self, key: K, compute: impl FnOnce() -> T) -> Rc<T> {
        let mut last = self.0.borrow_mut();
        last.take_if(|(known, _)| *known != key);
        Rc::clone(&last.get_or_insert_with(|| (key, Rc::new(compute()))).1)
    }
}
