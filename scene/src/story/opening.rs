//! The introduction that a first-time visitor sees: the copies of a key, the scenario's last put, a get, and an invitation to
//! change R. The page plays it, and the page's build renders it in advance.

use super::path::Phase;
use super::{Scene, Waypoint, requests};
use crate::View;
use crate::facts::answer::Flaw;
use crate::facts::delivery;
use crate::facts::writes::newest;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use ringside_core::{Key, NodeId, Span, Time};
use ringside_sim::lesson::Spot;
use ringside_sim::race::Race;
use ringside_sim::{Act, Op, Operation, OperationKind, Recording, What, plural};

/// The time from the answer to the put until the get.
const PAUSE: Span = Span::from_millis(30);

/// The introduction for a first-time visitor, made from a run that ends with a put.
#[derive(Clone, Debug)]
pub struct Opening {
    put: Vec<Waypoint>,
    get_at: Time,
    get: Act,
}

impl Opening {
    /// The opening of a run; `None` unless the run's last request is a write that has ended. Preloaded data is no request.
    #[must_use]
    pub fn of(recording: &Recording) -> Option<Self> {
        let put = recording.trace().ops().last().filter(|op| op.kind.is_write() && !op.is_preloaded())?;
        let get = Operation {
            id: recording.next_op_id(),
            client: Race::READER.to_owned(),
            via: recording.snapshot(put.start_at).owners(&put.key).pop()?,
            chooses_node: false,
            key: put.key.clone(),
            kind: OperationKind::Get,
        };
        // The first step has shown the replicas, so the put leaves out the step that finds them.
        let mut steps = Waypoint::of_path(recording, put);
        steps.retain(|step| step.phase.is_none_or(|(_, phase)| phase != Phase::Preference));
        steps.splice(0..0, Self::start(recording).map(Waypoint::at));
        Some(Self { put: steps, get_at: put.end.as_ref()?.at + PAUSE, get: Act::Operation(get) })
    }

    /// The moment of the first step, which shows the copies of a key just before the scenario's last step writes it. `None` if that
    /// step is no write.
    #[must_use]
    pub fn start(recording: &Recording) -> Option<Spot> {
        let position = last_write(recording)?.start_at - 1;
        Some(Spot { position, at: recording.trace().time_of(position) })
    }

    /// The waypoints up to the put's answer: the first step, and then the phases of the put.
    #[must_use]
    pub fn put(&self) -> &[Waypoint] {
        &self.put
    }

    /// The time at which to send the get. It is a little after the put's answer, so that the put has also ended if the run is
    /// repeated on another ring.
    #[must_use]
    pub const fn get_at(&self) -> Time {
        self.get_at
    }

    /// The get, which is sent as a manual action.
    #[must_use]
    pub const fn get(&self) -> &Act {
        &self.get
    }

    /// The scene as the opening shows it. At the first step, its headline counts the copies of the key.
    #[must_use]
    pub fn present<'a>(scene: &Scene<'a>) -> Scene<'a> {
        Scene { is_introduction: Copies::at_start(scene).is_some(), ..*scene }
    }

    /// The opening's first caption, which says what the problem is. `None` unless the scene is at the first step, and several nodes
    /// hold the key's one value.
    #[must_use]
    pub fn introduction(scene: &Scene<'_>) -> Option<Sentence> {
        let view = &scene.view;
        let Copies { key, value, holders } = Copies::at_start(scene)?;
        let [nodes, copies] = [view.snapshot.plan.members().len(), holders.len()].map(spelled);
        Some(Sentence::new(
            format!("One server can fail, so each key is stored on {copies}."),
            format!(
                "These {nodes} servers are called nodes. {} hold {} = {value}.",
                text::capital(&copies),
                text::brief(key.as_str())
            ),
        ))
    }

    /// The caption of a later step, which explains each term where it first comes. `None` for a step that needs no other caption
    /// than usual, and for a request that does not take the simplest course.
    #[must_use]
    pub fn caption(scene: &Scene<'_>) -> Option<Sentence> {
        let view = &scene.view;
        let (request, phase) = scene.phase?;
        let op =
            view.trace().op(request).filter(|op| is_of_opening(view.recording, op) && is_simple(view, op))?;
        let node = view.name(op.via);
        let asked = format!("{}.", requests::asked(view, op));
        let need = op.end.as_ref()?.replies.len();
        let others = text::few(view, &delivery::fan_out(view, op));
        let (lead, rest) = match (op.kind.is_write(), phase) {
            (true, Phase::Asks) => (asked, format!("Node {node} takes the request: it is the coordinator.")),
            (true, Phase::FanOut) => (
                format!(
                    "Node {node} stores {}, and tells the other replicas.",
                    text::written(view.trace(), op)
                ),
                "Each confirms with an ack.".to_owned(),
            ),
            (true, Phase::Acks) => (
                format!("Node {node} waits for W = {}.", text::counted(need, "ack")),
                "Its own copy counts as one.".to_owned(),
            ),
            (false, Phase::Asks) => (asked, format!("Any node can coordinate a get: here, {node}.")),
            (false, Phase::FanOut) => (
                format!("Node {node} reads its copy, and asks {others}."),
                format!("It waits for R = {}, its quorum.", plural::count(need, "reply")),
            ),
            _ => return None,
        };
        Some(Sentence::new(lead, rest))
    }

    /// The opening's last caption, which invites the visitor to change a setting.
    #[must_use]
    pub fn invitation() -> Sentence {
        Sentence::new(
            "Your turn: move R to 1.",
            "Can a get then miss the latest put? Or press Run traffic, and break the cluster.",
        )
    }
}

/// The copies of the key that the scenario's last step is about to write.
struct Copies<'a> {
    key: &'a Key,
    value: String,
    holders: Vec<NodeId>,
}

impl<'a> Copies<'a> {
    /// `None` unless the scene is at the opening's first step, and each of several replicas holds the key's one value.
    fn at_start(scene: &Scene<'a>) -> Option<Self> {
        let view = &scene.view;
        let write = last_write(view.recording).filter(|op| op.start_at == view.position + 1)?;
        let key = Some(&write.key)
            .filter(|key| scene.phase.is_none() && scene.gesture.is_none() && view.key() == Some(key))?;
        let versions = newest(view.snapshot, key);
        let [value] = versions.values().collect::<Vec<_>>()[..] else { return None };
        let holders = view.snapshot.owners(key);
        let holds = |node: &NodeId| view.snapshot.nodes[node.index()].store.get(key) == Some(&versions);
        let value = text::value(view.trace(), value.as_str());
        (holders.len() > 1 && holders.iter().all(holds)).then_some(Self { key, value, holders })
    }
}

/// The headline of the opening's first step.
pub(crate) fn headline(scene: &Scene<'_>) -> Option<[String; 2]> {
    let Copies { key, holders, .. } = Copies::at_start(scene)?;
    Some([
        format!("{} of {}", plural::count(holders.len(), "copy"), text::brief(key.as_str())),
        format!("on {}", text::few(&scene.view, &holders)),
    ])
}

/// The request of the scenario's last step, if that is a write and has been simulated.
fn last_write(recording: &Recording) -> Option<&Op> {
    let last = recording.scenario().steps.len().checked_sub(1)?;
    let is_last = |op: &&Op| {
        let what = recording.trace().event(op.start_at).map(|event| &event.what);
        matches!(what, Some(What::Act { step: Some(step), .. }) if *step as usize == last)
    };
    recording.trace().requests().iter().take(last + 1).find(is_last).filter(|op| op.kind.is_write())
}

/// Whether a request is the opening's put, or a get by its reader that is the first manual action.
fn is_of_opening(recording: &Recording, op: &Op) -> bool {
    let is_first = recording.acts().first().is_some_and(|placed| placed.after + 1 == op.start_at);
    last_write(recording) == Some(op) || is_first && !op.kind.is_write() && op.client == Race::READER
}

/// Whether a request goes to a replica, which coordinates it, asks the other replicas, and gives a correct answer.
fn is_simple(view: &View<'_>, op: &Op) -> bool {
    let Some(end) = &op.end else { return false };
    let mut others = view.snapshot.owners(&op.key);
    let is_replica = others.contains(&op.via);
    others.retain(|node| *node != op.via);
    is_replica
        && op.coordinator.is_some_and(|(node, _)| node == op.via)
        && end.replies.len() > 1
        && Flaw::of(view.recording, op).is_none()
        && delivery::fan_out(&View { position: end.position, ..*view }, op) == others
}

/// A small number as a word.
fn spelled(number: usize) -> String {
    const WORDS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];
    let word = number.checked_sub(2).and_then(|index| WORDS.get(index));
    word.map_or_else(|| number.to_string(), |word| (*word).to_owned())
}
