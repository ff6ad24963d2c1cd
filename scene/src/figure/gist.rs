//! What a picture shows, without the times and counters in which two runs of one story differ.

use crate::View;
use crate::facts::exchange::Exchange;
use crate::story::{Scene, Subject};
use crate::views::StageView;
use crate::views::common::staging::Staging;
use ringside_core::{Key, Kind, NodeId, Siblings, Value};
use ringside_sim::{Act, MessageId, MessageRecord, NodeSnapshot, NodeState, Op, OpOutcome};

/// The facts of a picture: the answers so far, the tally, and what each node holds and suspects. A run with another seed, or without
/// its first requests, can have the same gist.
#[derive(Clone, Debug)]
pub struct Gist {
    /// The answers to the requests that have begun, the latest first. A pending request has `None`.
    answers: Vec<Option<Answer>>,
    tallies: Vec<Tally>,
    /// The messages of the request that is shown.
    messages: Vec<Leg>,
    /// `None` if the picture does not depend on it.
    theme: Option<Theme>,
    nodes: Vec<NodeGist>,
    /// The replicas of the key that is shown.
    replicas: Vec<NodeId>,
    /// The text alternative of a view that shows no moment of the run, such as the worst case.
    statement: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Answer {
    outcome: OpOutcome,
    values: Vec<Value>,
    is_stale: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Tally {
    /// The number of requests that have begun since this one.
    age: usize,
    coordinator: Option<NodeId>,
    /// The nodes that have been sent the write or the read.
    asked: Vec<NodeId>,
    /// The nodes whose responses have made the answer.
    counted: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Leg {
    ends: [NodeId; 2],
    kind: Kind,
    /// `None` while the message is in flight.
    is_lost: Option<bool>,
}

/// A [`Subject`] without its identifiers, which belong to one run.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Theme {
    Cluster,
    Request,
    Workload,
    Handoff([NodeId; 2]),
    Exchange { between: [NodeId; 2], levels: usize, has_ended: bool },
    Suspicion(NodeId),
    Rebalance,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct NodeGist {
    standing: NodeState,
    copies: Vec<HeldCopy>,
    suspected: Vec<NodeId>,
    avoided: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct HeldCopy {
    key: Key,
    hint_for: Option<NodeId>,
    values: Vec<Value>,
}

impl Gist {
    /// The gist of a scene in a view.
    #[must_use]
    pub fn of(scene: &Scene<'_>, shown: StageView) -> Self {
        let view = &scene.view;
        let is_timeless = [StageView::QUORUM, StageView::CHARTS].contains(&shown.shared());
        let requests: Vec<&Op> = if is_timeless {
            Vec::new()
        } else if shown == StageView::SEQUENCE {
            view.op().into_iter().collect()
        } else {
            Staging::of(scene).requests(view).collect()
        };
        Self {
            answers: view.begun().iter().rev().map(|op| Answer::of(view, op)).collect(),
            tallies: requests.iter().map(|op| Tally::of(view, op)).collect(),
            messages: requests.last().map(|op| legs(view, op)).unwrap_or_default(),
            theme: Theme::of(scene).filter(|_| !is_timeless),
            nodes: view.snapshot.nodes.iter().filter_map(|node| NodeGist::of(view, node)).collect(),
            replicas: view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default(),
            statement: if is_timeless { shown.describe(scene) } else { Vec::new() },
        }
    }

    /// The gist of the same picture in a run that lacks the first `requests` requests, and these keys. `None` if the picture is about
    /// one of those requests.
    #[must_use]
    pub fn without(mut self, requests: usize, keys: &[Key]) -> Option<Self> {
        let kept = self.answers.len().saturating_sub(requests);
        self.answers.truncate(kept);
        for node in &mut self.nodes {
            node.copies.retain(|copy| !keys.contains(&copy.key));
        }
        self.tallies.iter().all(|tally| tally.age < kept || tally.coordinator.is_none()).then_some(self)
    }

    /// Whether a run may reach this gist: by the view's moment, its requests have had the same answers and quorums, as far as they
    /// have ended in this picture. This is quicker than a look at each moment of that run.
    #[must_use]
    pub fn may_precede(&self, end: &View<'_>) -> bool {
        if end.begun().len() < self.answers.len() {
            return false;
        }
        let ops = end.begun().range(..self.answers.len());
        let has_answer = |(op, own): (&Op, &Option<Answer>)| own.is_none() || *own == Answer::of(end, op);
        let has_quorum = |own: &Tally| {
            let op = ops.iter().rev().nth(own.age);
            own.counted.is_empty() || op.is_some_and(|op| Tally::of(end, op).counted == own.counted)
        };
        ops.iter().rev().zip(&self.answers).all(has_answer) && self.tallies.iter().all(has_quorum)
    }

    /// Whether the picture of `other` can stand in for this one.
    #[must_use]
    pub fn is_kept_by(&self, other: &Self) -> bool {
        let Self { answers, tallies, messages, theme, nodes, replicas, statement } = self;
        *answers == other.answers
            && *tallies == other.tallies
            && are_same(messages, &other.messages)
            && (theme.is_none() || *theme == other.theme)
            && *nodes == other.nodes
            && *replicas == other.replicas
            && *statement == other.statement
    }
}

impl Answer {
    fn of(view: &View<'_>, op: &Op) -> Option<Self> {
        let end = op.end_by(view.position)?;
        Some(Self {
            outcome: end.outcome,
            values: end.returned.as_ref().map(values).unwrap_or_default(),
            is_stale: view.recording.is_stale(op),
        })
    }
}

impl Tally {
    fn of(view: &View<'_>, op: &Op) -> Self {
        let mut counted = op.end_by(view.position).map(|end| end.replies.to_vec()).unwrap_or_default();
        counted.sort_unstable();
        let requests = legs(view, op).into_iter().filter(|leg| matches!(leg.kind, Kind::Write | Kind::Read));
        let mut asked: Vec<NodeId> = requests.map(|leg| leg.ends[1]).collect();
        asked.sort_unstable();
        Self {
            asked,
            age: view.begun().iter().rev().take_while(|later| later.start_at > op.start_at).count(),
            coordinator: op.coordinator.filter(|(_, since)| *since <= view.position).map(|(node, _)| node),
            counted,
        }
    }
}

impl Theme {
    /// `None` for a beat that only the story of manual actions has: the gossip after a recovery, or the end of an experiment.
    fn of(scene: &Scene<'_>) -> Option<Self> {
        let trace = scene.view.trace();
        Some(match scene.beat.subject {
            _ if scene.action() == Some(&Act::Note) => return None,
            Subject::Cluster => Self::Cluster,
            Subject::Request(_) => Self::Request,
            Subject::Workload => Self::Workload,
            Subject::Handoff(id) => Self::Handoff(ends(trace.message(id))),
            Subject::Exchange(root) => {
                let Exchange { between, levels, in_flight, .. } =
                    Exchange::of(trace, root, scene.view.position);
                Self::Exchange { between, levels: levels.len(), has_ended: in_flight.is_empty() }
            }
            Subject::Suspicion(node) => Self::Suspicion(node),
            Subject::Rebalance(_) => Self::Rebalance,
            Subject::Recovery(_) => return None,
        })
    }
}

impl NodeGist {
    /// `None` for a node that only a later action brings.
    fn of(view: &View<'_>, node: &NodeSnapshot) -> Option<Self> {
        let copy = |key: &Key, hint_for, held| HeldCopy { key: key.clone(), hint_for, values: values(held) };
        let stored = node.store.iter().map(|(key, held)| copy(key, None, held));
        let hinted = node.hints.iter().map(|(owner, key, hint)| copy(key, Some(owner), &hint.versions));
        let detector = || node.mind.iter().map(|mind| &mind.detector);
        (!view.has_not_joined(node.id)).then(|| Self {
            standing: view.standing(node.id),
            copies: stored.chain(hinted).collect(),
            suspected: detector().flat_map(|detector| detector.suspected(view.now)).collect(),
            avoided: detector().flat_map(|detector| detector.avoided()).collect(),
        })
    }
}

/// The messages that a request has sent so far. The acks of its read repair are left out, as in the picture.
fn legs(view: &View<'_>, op: &Op) -> Vec<Leg> {
    let leg = |id: &MessageId| {
        let message = view.trace().message(*id);
        let kind = message.envelope.message.kind();
        let fate = message.fate.filter(|fate| fate.position <= view.position);
        (message.sent_at <= view.position && kind != Kind::RepairAck).then(|| Leg {
            ends: ends(message),
            kind,
            is_lost: fate.map(|fate| fate.lost.is_some()),
        })
    };
    op.sent.iter().filter_map(leg).collect()
}

/// Whether two lists have the same messages, in any order.
fn are_same(one: &[Leg], other: &[Leg]) -> bool {
    one.iter().all(|leg| other.contains(leg)) && other.iter().all(|leg| one.contains(leg))
}

const fn ends(message: &MessageRecord) -> [NodeId; 2] {
    [message.envelope.from, message.envelope.to]
}

fn values(held: &Siblings) -> Vec<Value> {
    let mut values: Vec<Value> = held.values().cloned().collect();
    ringside_core::order::sort_by(&mut values, |one, other| one.as_str().cmp(other.as_str()));
    values
}
