//! The beliefs behind a request: the nodes that it left out because its forwarder or its coordinator avoided or suspected them.

use super::client::is_outdated;
use super::delivery::{asks_only_needed, carried, fan_out, receivers, sent};
use super::tally::Tally;
use super::writes::has;
use crate::View;
use ringside_core::node::outbox::Refusal;
use ringside_core::{Kind, Level, NodeId, Quorum, Ring};
use ringside_sim::Failure;
use ringside_sim::{MessageRecord, Op};

/// The beliefs on which one node has acted in a request. At least one of the lists has a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Beliefs {
    pub(crate) holder: NodeId,
    /// The nodes that had left an earlier request unanswered, and had sent nothing since.
    pub(crate) avoided: Vec<NodeId>,
    /// The nodes whose heartbeats had stopped reaching the holder.
    pub(crate) suspected: Vec<NodeId>,
    /// Whether the holder refused the request for lack of these nodes.
    pub(crate) has_refused: bool,
    /// Whether the holder has since ceased to avoid one of the `avoided`.
    pub(crate) is_avoidance_over: bool,
    /// Whether it has since ceased to suspect one of the `suspected`.
    pub(crate) is_suspicion_over: bool,
}

/// The event in which a node chose the nodes for a request.
#[derive(Clone, Copy)]
struct Choice<'a> {
    op: &'a Op,
    node: NodeId,
    position: u64,
    part: Part,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    /// The node forwarded the request, or probed for a node to forward it to.
    Forwards,
    Coordinates,
    /// The node refused the request, since too few nodes seemed available.
    Refuses,
}

impl Beliefs {
    /// The beliefs that have made a request leave out a node, up to the view's position. The forwarder's come before the
    /// coordinator's.
    pub(crate) fn behind(view: &View<'_>, op: &Op) -> Vec<Self> {
        let choices = [Choice::of_forwarder(view, op), Choice::of_coordinator(op)];
        let mut made: Vec<Choice<'_>> =
            choices.into_iter().flatten().filter(|choice| choice.position <= view.position).collect();
        // A node whose probes go unanswered may coordinate the write itself. Only its later choice counts, even if that leaves out nobody.
        if matches!(&made[..], [first, second] if first.node == second.node) {
            made.remove(0);
        }
        made.into_iter().filter_map(|choice| choice.beliefs(view)).collect()
    }

    /// The beliefs on which one node has acted in a request; `None` if it has left out no node.
    pub(crate) fn of(view: &View<'_>, op: &Op, holder: NodeId) -> Option<Self> {
        Self::behind(view, op).into_iter().find(|beliefs| beliefs.holder == holder)
    }

    /// The beliefs for which the latest write skipped the replica that a message now replays its hint to. `None` if a fault has
    /// begun or ended since, which then explains the handoff.
    pub(crate) fn behind_handoff(view: &View<'_>, hint: &MessageRecord) -> Option<Self> {
        let write = view.op().filter(|op| view.shows(op) && !is_outdated(view, op))?;
        carried(&hint.envelope.message, &write.key).filter(|versions| has(versions, write))?;
        Self::of(view, write, write.coordinator?.0).filter(|it| it.leaves_out(hint.envelope.to))
    }

    pub(crate) fn leaves_out(&self, node: NodeId) -> bool {
        self.avoided.contains(&node) || self.suspected.contains(&node)
    }
}

impl<'a> Choice<'a> {
    /// The choice of the node that the client asked; `None` if that node coordinated the request at once.
    fn of_forwarder(view: &View<'_>, op: &'a Op) -> Option<Self> {
        let (position, part) = match op.sent.first() {
            Some(first) => (view.trace().message(*first).sent_at, Part::Forwards),
            None if lacks_nodes(op) => (op.end.as_ref()?.position, Part::Refuses),
            None => return None,
        };
        let is_before_coordination = op.coordinator.is_none_or(|(_, since)| position < since);
        is_before_coordination.then_some(Self { op, node: op.via, position, part })
    }

    fn of_coordinator(op: &'a Op) -> Option<Self> {
        let (node, position) = op.coordinator?;
        let part = match op.failure() {
            _ if lacks_nodes(op) => Part::Refuses,
            Some(Failure::Refused(_)) => return None,
            Some(_) | None => Part::Coordinates,
        };
        Some(Self { op, node, position, part })
    }

    fn beliefs(self, view: &View<'_>) -> Option<Beliefs> {
        // The beliefs of that moment need a replay, which most requests can do without.
        self.left_out(view, view.snapshot.plan.ring()).first()?;
        let replayed = (self.position != view.position).then(|| view.recording.snapshot(self.position));
        let then = replayed.as_ref().unwrap_or(view.snapshot);
        let own = then.nodes.get(self.node.index())?;
        let detector = &own.mind.as_ref()?.detector;
        let left_out = self.left_out(&View { snapshot: then, ..*view }, own.ring.as_ref()?);
        let (up, suspected): (Vec<NodeId>, Vec<NodeId>) =
            left_out.into_iter().partition(|node| detector.up(*node));
        let avoided: Vec<NodeId> = up.into_iter().filter(|node| detector.avoids(*node)).collect();
        let is_empty = avoided.is_empty() && suspected.is_empty();
        let latest = if view.snapshot.position > self.position { view.snapshot } else { then };
        let now = latest.nodes.get(self.node.index())?.mind.as_ref().map(|mind| &mind.detector);
        (!is_empty).then_some(Beliefs {
            holder: self.node,
            is_avoidance_over: avoided
                .iter()
                .any(|node| now.is_none_or(|now| now.up(*node) && !now.avoids(*node))),
            is_suspicion_over: suspected.iter().any(|node| now.is_none_or(|now| now.up(*node))),
            avoided,
            suspected,
            has_refused: self.part == Part::Refuses,
        })
    }

    /// The nodes that this node did not turn to, although it would have if it had trusted them. `ring` is the one that it follows.
    fn left_out(self, view: &View<'_>, ring: &Ring) -> Vec<NodeId> {
        let replicas = match view.trace().preference(self.op, self.position) {
            Some(listed) if self.part != Part::Forwards => listed.to_vec(),
            Some(_) | None => ring.preference(&self.op.key, view.snapshot.replicas()),
        };
        let mut nodes = match self.part {
            Part::Forwards => self.not_forwarded_to(view, replicas),
            Part::Coordinates if asks_only_needed(view, self.op) => {
                self.passed_over_in_reserve(view, &replicas)
            }
            Part::Coordinates => self.not_asked(view, ring, &replicas),
            Part::Refuses => self.unavailable(view, ring, replicas),
        };
        nodes.retain(|node| *node != self.node);
        nodes
    }

    /// The replicas that a forwarder did not probe or, without probes, those that it prefers to the node that it chose.
    fn not_forwarded_to(self, view: &View<'_>, mut replicas: Vec<NodeId>) -> Vec<NodeId> {
        let messages = self.op.sent.iter().map(|id| view.trace().message(*id));
        let chosen = receivers(messages.filter(|message| message.sent_at == self.position));
        let listed = replicas.clone();
        let rank = |node: NodeId| (!self.is_near(view, node), place_in(&listed, node));
        let probes = view.setup().config.any_node_coordinates();
        let is_preferred = |node: NodeId| probes || chosen.iter().all(|other| rank(node) < rank(*other));
        replicas.retain(|node| !chosen.contains(node) && self.may_use(view, *node) && is_preferred(*node));
        replicas
    }

    /// The replicas that a coordinator's fan-out lacks, and the spare nodes that it passed on its way to a fallback.
    fn not_asked(self, view: &View<'_>, ring: &Ring, replicas: &[NodeId]) -> Vec<NodeId> {
        let mut asked = fan_out(view, self.op);
        let mut nodes: Vec<NodeId> = replicas.iter().copied().filter(|node| !asked.contains(node)).collect();
        if nodes.iter().all(|node| *node == self.node) {
            return Vec::new();
        }
        asked.push(self.node);
        let spare = self.spare_nodes(ring, replicas);
        let fallbacks = self.fallbacks(view);
        let centre = |node: &NodeId| view.setup().centre(*node);
        for (index, node) in spare.iter().enumerate().filter(|(_, node)| !asked.contains(node)) {
            let is_later = |fallback: &NodeId| spare[index..].contains(fallback);
            nodes.extend(
                fallbacks.iter().any(|it| is_later(it) && centre(it) == centre(node)).then_some(node),
            );
        }
        nodes
    }

    /// For a get that asks only the replicas that it needs: those whose turn came and went. A replica whose turn never came was
    /// merely not needed.
    fn passed_over_in_reserve(self, view: &View<'_>, replicas: &[NodeId]) -> Vec<NodeId> {
        let own = self.fallbacks(view).into_iter().filter(|node| *node == self.node);
        let reads = sent(view, self.op, Kind::Read).map(|read| (read.envelope.to, read.sent_at));
        let asked: Vec<(NodeId, u64)> = own.map(|node| (node, self.position)).chain(reads).collect();
        let rank =
            |node: NodeId| (!replicas.contains(&node), !self.is_near(view, node), place_in(replicas, node));
        let counts_apart = view.trace().level(view.setup(), self.op) == Level::EachQuorum;
        let are_rivals = |one: NodeId, other: NodeId| {
            !counts_apart || view.setup().centre(one) == view.setup().centre(other)
        };
        let has_run_out = self.op.end_by(view.position).is_some()
            && matches!(self.op.failure(), Some(Failure::TooFew { .. }));
        let is_passed_over = |node: &NodeId| {
            let own_turn = asked.iter().find(|(other, _)| other == node).map(|(_, position)| *position);
            let mut earlier = asked.iter().filter(|(_, position)| own_turn.is_none_or(|own| *position < own));
            earlier.any(|(other, _)| are_rivals(*node, *other) && rank(*node) < rank(*other))
                || has_run_out && own_turn.is_none()
        };
        replicas.iter().copied().filter(|node| self.may_use(view, *node)).filter(is_passed_over).collect()
    }

    /// The nodes that could have counted for a refused request.
    fn unavailable(self, view: &View<'_>, ring: &Ring, mut nodes: Vec<NodeId>) -> Vec<NodeId> {
        if view.snapshot.config.quorum == Quorum::Sloppy {
            nodes.extend(self.spare_nodes(ring, &nodes));
        }
        let short = match self.op.failure() {
            Some(Failure::Refused(Refusal::TooFewThere { centre, .. })) => {
                view.setup().centres.get(centre as usize)
            }
            Some(_) | None => None,
        };
        nodes
            .retain(|node| self.may_use(view, *node) && short.is_none_or(|short| short.nodes.contains(node)));
        nodes
    }

    /// The members that are not replicas, in the order in which they become fallbacks.
    fn spare_nodes(self, ring: &Ring, replicas: &[NodeId]) -> Vec<NodeId> {
        let walk = ring.walk(ring.position(&self.op.key)).map(|token| token.node);
        walk.filter(|node| !replicas.contains(node)).collect()
    }

    /// The fallbacks that the coordinator chose when the request began.
    fn fallbacks(self, view: &View<'_>) -> Vec<NodeId> {
        let tally = Tally::of(&View { position: self.position, ..*view }, self.op);
        tally.iter().flat_map(|tally| &tally.fallbacks).map(|fallback| fallback.node).collect()
    }

    fn is_near(self, view: &View<'_>, node: NodeId) -> bool {
        view.setup().centre(node) == view.setup().centre(self.node)
    }

    /// Whether the request's level lets a node coordinate or count. A local level needs one in the same datacenter.
    fn may_use(self, view: &View<'_>, node: NodeId) -> bool {
        self.is_near(view, node) || !view.trace().level(view.setup(), self.op).is_local()
    }
}

/// Whether a request is refused because too few nodes seem available.
fn lacks_nodes(op: &Op) -> bool {
    matches!(op.failure(), Some(Failure::Refused(Refusal::TooFewNodes { .. } | Refusal::TooFewThere { .. })))
}

/// A node's index in a preference list. A fallback comes after all replicas.
fn place_in(replicas: &[NodeId], node: NodeId) -> usize {
    replicas.iter().position(|replica| *replica == node).unwrap_or(replicas.len())
}
