//! What the running nodes know and believe about one member.

use crate::View;
use crate::facts::news::{News, Report, counter_at, first_fault};
use crate::story::member::Member;
use crate::story::{Scene, Subject};
use ringside_core::{Detector, NodeId, Pulse, Span};
use ringside_sim::NodeSnapshot;

/// The member that the Gossip view watches, and what each other running node (an observer) believes about it.
pub(super) struct Suspicion {
    pub(super) member: NodeId,
    pub(super) observers: Vec<Observer>,
    /// How many observers consider the member down.
    pub(super) suspects: usize,
    /// The member's request to join or leave, if the view follows that request instead of the member's heartbeats.
    pub(super) news: Option<News>,
    /// Whether the view shows failure detection. A scenario that is only about gossip shows just the counters until its first
    /// fault.
    pub(super) shows_suspicion: bool,
}

/// What one node knows and believes about the watched member.
pub(super) struct Observer {
    pub(super) node: NodeId,
    /// Whether the node has heard of the member at all. If not, the node has no belief about the member.
    pub(super) is_aware: bool,
    /// Whether the node considers the member up.
    pub(super) up: bool,
    /// Whether the node knows of the member's request to join or leave.
    pub(super) knows_request: bool,
    /// The member's highest heartbeat counter that has reached the node.
    pub(super) counter: Pulse,
    /// The time since the node last saw the member's counter rise, and the time after which the node suspects the member.
    pub(super) silence: Option<(Span, Span)>,
    /// The suspicion level phi, in thousandths; `None` unless the detector is phi accrual.
    phi: Option<u64>,
    /// The mean time between two rises of the counter at this node, by which phi measures a silence; `None` like `phi`.
    pub(super) usual_gap: Option<Span>,
}

impl Suspicion {
    /// Chooses the member to watch, and collects the beliefs about it; `None` if gossip is off.
    ///
    /// The member is the first of these that exists: the node that the author names, the node whose suspicion is the current
    /// subject, the selected node, the node that the story last mentioned or will mention first, and the cluster's first
    /// member.
    pub(super) fn of(scene: &Scene<'_>) -> Option<Self> {
        let view = &scene.view;
        let snapshot = view.snapshot;
        snapshot.config.gossip?;
        let chosen = scene.presentation.member.filter(|node| node.index() < snapshot.nodes.len());
        let selected =
            chosen.or(view.selection.node.filter(|_| !matches!(scene.beat.subject, Subject::Suspicion(_))));
        let beats = scene.story.around(view.position).0.iter().chain([&scene.beat]);
        let narrated = Member::latest(view.trace(), beats, chosen)
            .or_else(|| Member::first(view.recording))
            .filter(|member| selected.is_none_or(|node| node == member.node));
        let member =
            narrated.map(|member| member.node).or(selected).or(snapshot.plan.members().first().copied())?;
        let news = narrated.and_then(|member| member.news);
        let observers: Vec<Observer> =
            snapshot.nodes.iter().filter_map(|node| Observer::of(view, node, member, news)).collect();
        let suspects = observers.iter().filter(|observer| !observer.up).count();
        let shows_suspicion =
            suspects > 0 || first_fault(view.recording).is_none_or(|fault| fault <= view.position);
        Some(Self { member, observers, suspects, news, shows_suspicion })
    }

    /// The messages about the member that may be drawn as arrows, in order: those that spread its request to join or leave, or
    /// else those that carried its counter in the last round.
    pub(super) fn reports<'a>(&self, view: &View<'a>) -> Vec<Report<'a>> {
        match self.news {
            Some(news) => Report::of_news(view, self.member, news),
            None => Report::of_last_round(view, self.member),
        }
    }
}

impl Observer {
    /// What `node` believes about `member`; `None` if the node is the member itself, is not up, or has no counter for the member.
    fn of(view: &View<'_>, node: &NodeSnapshot, member: NodeId, news: Option<News>) -> Option<Self> {
        let detector = &node.mind.as_ref().filter(|_| node.id != member && view.is_up(node.id))?.detector;
        let is_phi_accrual = matches!(view.snapshot.config.failure_detector, Detector::Phi { .. });
        Some(Self {
            node: node.id,
            is_aware: node.members.get(member).is_some(),
            up: detector.believes_up(view.now, member),
            knows_request: news.is_some_and(|news| news.is_known(member, node)),
            counter: counter_at(node, member)?,
            silence: detector.heard(member).map(|heard| view.now.since(heard)).zip(detector.limit(member)),
            phi: detector.phi_thousandths(view.now, member).filter(|_| is_phi_accrual),
            usual_gap: detector.mean_gap(member).filter(|_| is_phi_accrual),
        })
    }

    /// Phi with one decimal. It is rounded down, so that it never shows the threshold too early.
    pub(super) fn phi(&self) -> Option<String> {
        self.phi.map(|phi| format!("{}.{}", phi / 1_000, phi % 1_000 / 100))
    }

    /// The node's suspicion as a fraction of the threshold: 0 just after a heartbeat, and 1 once the node considers the member
    /// down.
    pub(super) fn share(&self) -> Option<f64> {
        let (silent, limit) = self.silence?;
        Some(if self.up {
            (silent.as_micros() as f64 / limit.as_micros().max(1) as f64).min(1.0)
        } else {
            1.0
        })
    }

    /// All members that the node considers down.
    pub(super) fn suspected(&self, view: &View<'_>) -> Vec<NodeId> {
        let minds = view.snapshot.nodes[self.node.index()].mind.iter();
        let suspected = minds.flat_map(|mind| mind.detector.suspected(view.now));
        suspected.filter(|node| *node != self.node && view.snapshot.plan.has(*node)).collect()
    }
}
