//! Pictures and narration of a Ringside run: pure functions from a run, a position and a moment to [`Mark`]s and sentences.
//! They use no browser API, clock or state, so a view gives the same picture on a canvas, in an SVG file and in a test.
//!
//! Floats are allowed in this crate, since no result feeds back into the run. Trigonometry uses `libm`, so that a figure is the
//! same on every machine.
//!
//! Terms that the whole crate uses: a *position* in a run is the number of events that have happened. A *story* is the part of a
//! run that is narrated, and a *beat* is an event at which its caption changes. A [`Board`] is one of the fixed sizes at which
//! the ring is laid out, and a *room* is the space that is available for a picture.

pub mod compare;
mod draw;
mod facts;
pub mod figure;
pub mod inspect;
mod narration;
mod story;
pub mod svg;
#[cfg(test)]
mod testing;
mod views;

pub use board::{Board, Fit};
pub use draw::breaks::quantities;
pub use draw::inks::Inks;
pub use draw::palette::{Hues, Palette, Rgb, Theme};
pub use draw::{board, hit, mark, runs};
pub use facts::balance::instructive_salt;
pub use facts::close_up::CloseUp;
pub use facts::faults::fault_spans;
pub use facts::latency::Latencies;
pub use facts::load::{counted_since, load_duration, planned_requests, scripted_playing_time};
pub use facts::progress as quorum;
pub use facts::timing::settling_time;
pub use facts::versions::Versions;
pub use mark::{Area, Ink, Mark, Point, Shape, Thing};
pub use narration::{absence, explain, markdown, narrate, next, sift, survival, text, traffic, why};
pub use story::{
    Answer, Beat, Chapter, Experiment, Gesture, Held, Holdings, Landmark, Opening, Outlook, Path, Performed,
    Presentation, Report, Requirement, Scene, Story, Timeline, Waypoint,
};
pub use views::StageView;
pub use views::charts::{latency as charts, quorum_table, staleness};
pub use views::common::grips::{Grip, Grips, Movable};
pub use views::common::{reach, values};
pub use views::datacenters::sites;
pub use views::gossip::rumour;
pub use views::ring::{layers as ring, legend, messages, overlap, stretch};

use ringside_core::{Key, NodeId, RequestId, Time};
use ringside_sim::lesson::Spot;
use ringside_sim::trace::Origin;
use ringside_sim::{Act, MessageId, NodeState, Op, Recording, Setup, Slice, Snapshot, Trace};
use std::sync::Arc;

/// A run at one position and one moment, with a selection.
#[derive(Clone, Copy, Debug)]
pub struct View<'a> {
    /// The run.
    pub recording: &'a Recording,
    /// The state of the cluster at `position`.
    pub snapshot: &'a Snapshot,
    /// How many events have happened.
    pub position: u64,
    /// The moment shown: between the event that led to `position` and the next one.
    pub now: Time,
    /// What is selected.
    pub selection: &'a Selection,
}

/// What is selected or under the pointer. One selection serves every view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selection {
    /// A request. `None` means the latest one that has begun.
    pub request: Option<RequestId>,
    /// A node.
    pub node: Option<NodeId>,
    /// A key. `None` means the key of the selected request.
    pub key: Option<Key>,
    /// A message.
    pub message: Option<MessageId>,
    /// A heartbeat whose spread by gossip is being followed.
    pub rumour: Option<rumour::Rumour>,
    /// The thing under the pointer, or with the keyboard focus.
    pub hover: Option<Thing>,
    /// The nodes that are highlighted in addition to the selected one.
    pub picked: Vec<NodeId>,
    /// Whether a question about the key's replicas is open. If so, the walk along the ring that finds them shows only its start.
    pub asked: bool,
    /// Whether a question about the run is open. If so, the picture shows the facts but no verdicts.
    pub quiz: bool,
    /// A close-up, which hides all requests but its own.
    pub close_up: Option<Arc<CloseUp>>,
}

/// Width and height of a drawing, in CSS pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    /// Width.
    pub width: f64,
    /// Height.
    pub height: f64,
}

impl<'a> View<'a> {
    /// The cluster and the settings with which the run started.
    #[must_use]
    pub fn setup(&self) -> &'a Setup {
        self.recording.setup()
    }

    /// The trace of all events that have been simulated, including those after the view's position.
    #[must_use]
    pub fn trace(&self) -> &'a Trace {
        self.recording.trace()
    }

    /// The name of a node.
    #[must_use]
    pub fn name(&self, node: NodeId) -> &'a str {
        self.setup().name(node)
    }

    /// The part of a node's name that distinguishes it from the others.
    pub(crate) fn label(&self, node: NodeId) -> &'a str {
        self.recording.labels().get(node)
    }

    /// The node's full name if every node's name has at most `letters` characters, else its short [label](Self::label).
    pub(crate) fn name_within(&self, node: NodeId, letters: usize) -> &'a str {
        if self.recording.labels().longest_name() <= letters { self.name(node) } else { self.label(node) }
    }

    /// Whether an experiment has slowed links down so that a get races a put. Such links are not a fault, and are not drawn.
    pub(crate) fn is_racing(&self) -> bool {
        Performed::race_until(self.recording, self.position).is_some()
    }

    /// Whether the node is up at the view's moment.
    #[must_use]
    pub fn is_up(&self, node: NodeId) -> bool {
        matches!(self.state(node), NodeState::Up | NodeState::Joining | NodeState::Leaving)
    }

    /// Whether the node's process is running at the view's moment, whether or not the node is a member of the cluster.
    #[must_use]
    pub(crate) fn runs(&self, node: NodeId) -> bool {
        self.snapshot.nodes.get(node.index()).is_some_and(ringside_sim::NodeSnapshot::runs)
    }

    /// The condition of the node at the view's moment. A node that does not exist counts as down.
    #[must_use]
    pub fn state(&self, node: NodeId) -> NodeState {
        self.snapshot.nodes.get(node.index()).map_or(NodeState::Down, |node| node.state)
    }

    /// The word for the condition of the node: as in JSON, except that `left` is only for a node that left by
    /// itself, not for one that was removed or has not joined yet. A node has left or joined once the ring says so.
    #[must_use]
    pub fn condition(&self, node: NodeId) -> &'static str {
        let state = self.state(node);
        if self.has_not_joined(node) {
            return "not joined yet";
        }
        if state == NodeState::Left && self.snapshot.is_removed(node) {
            return "removed";
        }
        self.standing(node).name()
    }

    /// The node's state by the ring. The node itself may be the last to learn that it has joined or left.
    pub(crate) fn standing(&self, node: NodeId) -> NodeState {
        match (self.state(node), self.snapshot.plan.has(node)) {
            (NodeState::Joining, true) => NodeState::Up,
            (NodeState::Leaving, false) => NodeState::Left,
            (state, _) => state,
        }
    }

    /// Whether the node is outside the cluster.
    pub(crate) fn has_left(&self, node: NodeId) -> bool {
        self.standing(node) == NodeState::Left
    }

    /// Whether the node is not an initial member of the cluster, and has not asked to join yet.
    pub(crate) fn has_not_joined(&self, node: NodeId) -> bool {
        let brings = |act: &Act| matches!(act, Act::Join(new) | Act::Replace { new, .. } if *new == node);
        let mut acts = self.trace().acts().take_while(|(position, _)| *position <= self.position);
        self.state(node) == NodeState::Left
            && !self.setup().founding().any(|founder| founder == node)
            && !acts.any(|(_, event)| matches!(event.act(), Some(act) if brings(act)))
    }

    /// Whether each key has only one replica, so that quorums play no part.
    pub(crate) fn has_single_copies(&self) -> bool {
        self.snapshot.config.n == 1 && self.snapshot.replicas() == 1
    }

    /// The request that the views show: the selected one, if it has begun.
    ///
    /// Otherwise it is the request of the last manual action, until its client has the answer, and after that the latest request
    /// that has begun. If that one belongs to a workload, a pending request that belongs to none is shown instead.
    /// A close-up shows only its own requests.
    #[must_use]
    pub fn op(&self) -> Option<&'a Op> {
        let selected = self.selection.request.and_then(|request| self.trace().op(request));
        let waits = |op: &&Op| op.end_by(self.position).is_none() && self.shows(op);
        let has_begun = |op: &&Op| op.start_at <= self.position;
        if let Some(close_up) = self.close_up() {
            let own = close_up.requests().rev().filter_map(|it| self.trace().op(it));
            return selected.into_iter().chain(own).find(has_begun);
        }
        selected.filter(has_begun).or_else(|| self.latest_manual()).or_else(|| {
            let last = self.begun().last()?;
            let waiting = || self.begun().iter().rev().take(Self::RECENT).find(waits);
            if self.shows(last) { Some(last) } else { waiting().or(Some(last)) }
        })
    }

    /// The request of the last manual action, until its client has the answer.
    fn latest_manual(&self) -> Option<&'a Op> {
        let Act::Operation(made) = &self.recording.acts().last()?.act else { return None };
        let made = self.begun().iter().rev().take(Self::RECENT).find(|op| op.id == made.id)?;
        made.end.as_ref().is_none_or(|end| end.position >= self.position).then_some(made)
    }

    /// How many of the latest requests are searched for a pending one. A run rarely has more requests in flight at once.
    const RECENT: usize = 256;

    /// The operations that have begun, in the order of invocation.
    #[must_use]
    pub fn begun(&self) -> Slice<'a, Op> {
        let ops = self.trace().requests();
        ops.range(..ops.partition_point(|op| op.start_at <= self.position))
    }

    /// The key that the views show: the selected one, else the one that a lesson mentions, else the key of the request shown,
    /// else the only key that the scenario file places on the ring or preloads. A workload over several keys has none.
    #[must_use]
    pub fn key(&self) -> Option<&'a Key>
    where
        Self: 'a,
    {
        match &self.selection.key {
            Some(key) => Some(key),
            None if let Some(it) = self.close_up() => Some(&self.trace().op(it.subject())?.key),
            None if self.is_amid_many_keys() => None,
            None => self.lesson_key().or_else(|| self.key_of_request()).or_else(|| self.only_key()),
        }
    }

    /// The request shown, unless it is merely the latest of a workload, which is another in every frame.
    pub(crate) fn steady_op(&self) -> Option<&'a Op> {
        self.op().filter(|op| self.is_steady(op))
    }

    /// The key that stands for a workload over several keys, in the views that are always about a single one.
    pub(crate) fn stand_in_key(&self) -> Option<&'a Key> {
        self.is_amid_many_keys().then(|| self.visitors_key().or_else(|| self.key_of_request()))?
    }

    /// The key that a visitor was looking at before starting the latest workload, or has asked for since.
    fn visitors_key(&self) -> Option<&'a Key> {
        let run = self.recording;
        run.load_period(self.position).filter(|period| facts::is_manual(run, period.begins))?;
        let mut done = run.own_acts().iter().rev().filter(|placed| placed.after < self.position);
        let asked =
            done.find_map(|it| if let Act::Operation(request) = &it.act { Some(&request.key) } else { None });
        asked.or_else(|| self.only_key())
    }

    /// Whether the request shown is merely the latest of a workload over several keys.
    fn is_amid_many_keys(&self) -> bool {
        let latest = self.op().filter(|op| !self.is_steady(op));
        latest.is_some_and(|op| facts::load::has_many_keys(self.recording, op.start_at))
    }

    fn is_steady(&self, op: &Op) -> bool {
        self.shows(op) || self.selection.request == Some(op.request)
    }

    /// The key of the request shown. A workload keeps to one key.
    fn key_of_request(&self) -> Option<&'a Key> {
        self.steady_op()
            .map(|op| &op.key)
            .or_else(|| facts::load::watched_key(self.recording, self.op()?.start_at))
    }

    /// The key to which the scenario file gives a ring position, or else a value, if there is exactly one such key.
    fn only_key(&self) -> Option<&'a Key> {
        let mut placed = views::common::places::placed(self);
        match (placed.next(), self.recording.file().data()) {
            (None, [(preloaded, _)]) if self.recording.scenario().lesson.is_none() => Some(preloaded),
            (first, _) => first.filter(|_| placed.next().is_none()),
        }
    }

    /// Where a key lies on the ring.
    pub(crate) fn position_of(&self, key: &Key) -> u64 {
        self.snapshot.plan.ring().position(key)
    }

    /// A key's position for display: its number on a ring with a size, otherwise 16 hexadecimal digits.
    #[must_use]
    pub fn position_name(&self, key: &Key) -> String {
        let position = self.position_of(key);
        text::position(self.snapshot.plan.ring(), position).unwrap_or_else(|| format!("{position:016x}"))
    }

    /// The key that the text of the lesson's current stop mentions. It replaces the key of the request shown, which may be any
    /// key of a workload. `None` once the user has selected or made a request.
    fn lesson_key(&self) -> Option<&'a Key> {
        let scenario = self.recording.scenario();
        let lesson = scenario.lesson.as_ref().filter(|_| self.selection.request.is_none())?;
        let shown = self.op();
        if shown.is_some_and(|op| op.origin == Origin::Manual) {
            return None;
        }
        let reached = |spot: &Option<Spot>| {
            spot.is_some_and(|spot| spot.position <= self.position && spot.at <= self.now)
        };
        let stop = lesson.spots(self.recording).iter().rposition(reached)?;
        let stop = &lesson.stops[stop];
        let quoted = || {
            let is_first = shown.is_none_or(Op::is_preloaded);
            let mut keys = views::common::places::placed(self).filter(|key| is_first && stop.quotes(key));
            // A text about several keys singles none of them out.
            keys.next().filter(|_| keys.next().is_none())
        };
        lesson.key_named(stop, &scenario.steps, shown.map(|op| &op.key)).or_else(quoted)
    }
}

#[cfg(test)]
mod tests {
    use crate::Selection;
    use crate::testing::{Run, ms};
    use ringside_core::Config;
    use ringside_sim::{Recording, Scenario, ScenarioFile, scenario};

    #[test]
    fn the_key_that_a_lesson_speaks_of_is_the_one_that_is_marked() {
        let mut named = 0;
        for (name, file) in scenario::builtins() {
            let mut recording = Recording::open(ScenarioFile::parse(file).expect(name), Vec::new());
            recording.run_to_end();
            let Some(lesson) = recording.scenario().lesson.clone() else { continue };
            let spots = lesson.spots(&recording);
            let run = Run { recording, selection: Selection::default() };
            for (stop, spot) in lesson.stops.iter().zip(spots) {
                let Some(spot) = spot else { continue };
                let marked = run.between(spot.position, spot.at, |view| view.key().cloned());
                let steps = &run.recording.scenario().steps;
                assert_eq!(
                    lesson.key_named(stop, steps, marked.as_ref()),
                    None,
                    "{name}, {}: {marked:?}",
                    stop.name
                );
                named += usize::from(lesson.key_named(stop, steps, None).is_some());
            }
        }
        assert!(named > 20, "{named} stops name a key");
    }

    #[test]
    fn a_manual_request_is_shown_until_its_client_has_the_answer() {
        let file = scenario::builtin("one-put-three-copies").expect("it is built in");
        let recording = Recording::new(Scenario::parse(file).expect("it is right"));
        let (put, _) =
            Scenario::parse_acts("put = { key = \"basket\", value = \"b\" }", &recording, &Config::default())
                .expect("it is an act");
        let mut recording = recording.branch_all(0, ms(3), put).expect("it can be done");
        recording.run_to_end();
        let answered_at = recording.trace().ops()[0].end.as_ref().expect("it is answered").position;
        let run = Run { recording, selection: Selection::default() };
        let shown = |position| run.at(position, |view| view.op().map(|op| op.key.as_str().to_owned()));
        assert!(run.recording.trace().ops()[1].start_at < answered_at, "another one begins meanwhile");
        assert_eq!(shown(answered_at).as_deref(), Some("basket"));
        assert_eq!(shown(answered_at + 1).as_deref(), Some("cart"));
    }

    #[test]
    fn what_waits_for_its_answer_is_shown_among_the_requests_of_a_workload() {
        let file = scenario::builtin("a-node-joins").expect("it is built in");
        let mut recording = Recording::new(Scenario::parse(file).expect("it is right"));
        recording.run_to_end();
        let run = Run { recording, selection: Selection::default() };
        let shown = |millis| {
            let position = run.recording.position_at(ms(millis));
            run.at(position, |view| view.op().map(|op| (op.id.clone(), op.is_of_workload())))
        };
        assert_eq!(shown(920), Some(("w1".to_owned(), false)), "Alice waits for the slow copies");
        assert!(shown(450).expect("there is a load").1);
        assert!(shown(2_900).expect("there is a load").1, "she has had her answer for long");
    }
}
