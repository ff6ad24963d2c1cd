//! What the running nodes know and believe about one member.

use crate::Size;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::bar;
use crate::facts::is_uneventful;
use crate::facts::news::{News, Report, counter_at, first_fault, raises};
use crate::story::member::Member;
use crate::story::{Scene, Subject};
use ringside_core::{Detector, NodeId, Pulse, Span};
use ringside_sim::{NodeSnapshot, What};

/// Why the Gossip and Members views are empty in a cluster without gossip.
pub(in crate::views) const GOSSIP_IS_OFF: &str = "gossip is off, so nodes have no beliefs about each other";

/// The member that the Gossip view watches, and what each other running node (an observer) believes about it.
pub(in crate::views) struct Suspicion {
    pub(in crate::views) member: NodeId,
    pub(in crate::views) observers: Vec<Observer>,
    /// How many observers consider the member down.
    pub(in crate::views) suspects: usize,
    /// The member's request to join or leave, if the view follows that request instead of the member's heartbeats.
    pub(in crate::views) news: Option<News>,
    /// Whether the view shows failure detection. A scenario that is only about gossip shows just the counters until its first
    /// fault.
    pub(in crate::views) shows_suspicion: bool,
}

/// What one node knows and believes about the watched member.
pub(in crate::views) struct Observer {
    pub(in crate::views) node: NodeId,
    /// Whether the node has heard of the member at all. If not, the node has no belief about the member.
    pub(in crate::views) is_aware: bool,
    /// Whether the node considers the member up.
    pub(in crate::views) up: bool,
    /// Whether the node knows of the member's request to join or leave.
    pub(in crate::views) knows_request: bool,
    /// The member's highest heartbeat counter that has reached the node.
    pub(in crate::views) counter: Pulse,
    /// The time on the detector's timer, and the time after which the node suspects the member. A heartbeat restarts that timer, but
    /// so does the node's own start or the end of its pause.
    pub(in crate::views) silence: Option<(Span, Span)>,
    /// The suspicion level phi, in thousandths; `None` unless the detector is phi accrual.
    phi: Option<u64>,
    /// The mean time between two rises of the counter at this node, by which phi measures a silence; `None` like `phi`.
    pub(in crate::views) usual_gap: Option<Span>,
}

impl Suspicion {
    /// Chooses the member to watch, and collects the beliefs about it; `None` if gossip is off.
    ///
    /// The member is the first of these that exists: the node that the author names, the node whose suspicion is the current
    /// subject, the selected node, the node that the story last mentioned or will mention first, and the cluster's first
    /// member.
    pub(in crate::views) fn of(scene: &Scene<'_>) -> Option<Self> {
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
        Some(Self::about(view, member, narrated.and_then(|member| member.news)))
    }

    /// The beliefs about the node whose silence is the scene's subject, or about the one that the author names. The Gossip view may
    /// still be following a join or a leave, which no other view draws.
    pub(in crate::views) fn of_subject(scene: &Scene<'_>) -> Option<Self> {
        let Subject::Suspicion(silent) = scene.beat.subject else { return None };
        let view = &scene.view;
        let chosen = scene.presentation.member.filter(|node| node.index() < view.snapshot.nodes.len());
        view.snapshot.config.gossip.map(|_| Self::about(view, chosen.unwrap_or(silent), None))
    }

    fn about(view: &View<'_>, member: NodeId, news: Option<News>) -> Self {
        let observers: Vec<Observer> =
            view.snapshot.nodes.iter().filter_map(|node| Observer::of(view, node, member, news)).collect();
        let suspects = observers.iter().filter(|observer| !observer.up).count();
        let shows_suspicion = suspects > 0
            || !is_uneventful(view.recording)
                && first_fault(view.recording).is_none_or(|fault| fault <= view.position);
        Self { member, observers, suspects, news, shows_suspicion }
    }

    /// Whether the member runs after a restart, with which its heartbeat counter began again.
    pub(in crate::views) fn has_restarted(&self, view: &View<'_>) -> bool {
        counter_at(&view.snapshot.nodes[self.member.index()], self.member).is_some_and(|own| own.boot > 0)
    }

    /// The messages about the member that may be drawn as arrows, in order: those that spread its request to join or leave, or
    /// else those that carried its counter in the last round.
    pub(in crate::views) fn reports<'a>(&self, view: &View<'a>) -> Vec<Report<'a>> {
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

    /// Whether any heartbeat of the member has reached the node.
    pub(in crate::views) fn has_heartbeat(&self) -> bool {
        self.is_aware && self.counter != Pulse::default()
    }

    /// The time since the member's last heartbeat arrived; `None` unless that is what the detector's timer measures.
    pub(in crate::views) fn heartbeat_age(&self, view: &View<'_>, member: NodeId) -> Option<Span> {
        let heard = view.snapshot.nodes[self.node.index()].mind.as_ref()?.detector.heard(member)?;
        let trace = view.trace();
        let events =
            (1..=view.recording.position_at(heard)).rev().map_while(|position| trace.event(position));
        let mut arrivals = events.take_while(|event| event.at == heard).filter_map(|event| {
            if let What::Delivered(id) = event.what { Some(trace.message(id)) } else { None }
        });
        let is_heartbeat = self.has_heartbeat()
            && arrivals.any(|message| message.envelope.to == self.node && raises(trace, message, member));
        is_heartbeat.then(|| view.now.since(heard))
    }

    /// Phi with one decimal. It is rounded down, so that it never shows the threshold too early.
    pub(in crate::views) fn phi(&self) -> Option<String> {
        self.phi.map(|phi| format!("{}.{}", phi / 1_000, phi % 1_000 / 100))
    }

    /// The node's suspicion as a fraction of the threshold: 0 just after a heartbeat, and 1 once the node considers the member
    /// down.
    pub(in crate::views) fn share(&self) -> Option<f64> {
        let (silent, limit) = self.silence?;
        Some(if self.up {
            (silent.as_micros() as f64 / limit.as_micros().max(1) as f64).min(1.0)
        } else {
            1.0
        })
    }

    /// All members that the node considers down.
    pub(in crate::views) fn suspected(&self, view: &View<'_>) -> Vec<NodeId> {
        let minds = view.snapshot.nodes[self.node.index()].mind.iter();
        let suspected = minds.flat_map(|mind| mind.detector.suspected(view.now));
        suspected.filter(|node| *node != self.node && view.snapshot.plan.has(*node)).collect()
    }
}

/// Draws a progress bar of which the fraction `share` is filled. `from` is the middle of the bar's left end.
pub(in crate::views) fn draw_bar(from: Point, size: Size, share: f64, canvas: &mut Canvas) {
    canvas.draw(bar(from, size.width, size.height).fill(Ink::Hair));
    let ink = if share < 1.0 { Ink::Muted } else { Ink::Text };
    canvas.draw(bar(from, size.width * share, size.height).fill(ink));
}
