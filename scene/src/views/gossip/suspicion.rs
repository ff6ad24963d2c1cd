//! What the running nodes know and believe about one member.

use crate::View;
use crate::facts::news::{News, Report, counter_at, first_fault};
use crate::story::member::Member;
use crate::story::{Scene, Subject};
use ringside_core::{Detector, NodeId, Pulse, Span};
use ringside_sim::NodeSnapshot;

pub(super) struct Suspicion {
    pub(super) member: NodeId,
    pub(super) observers: Vec<Observer>,
    /// How many observers consider the member down.
    pub(super) suspects: usize,
    /// Its request to join or leave, if the story is about that rather than about its heartbeats.
    pub(super) news: Option<News>,
    /// Whether the story has come to failure detection. A story of nothing but gossip shows only counters until its first fault.
    pub(super) is_topical: bool,
}

/// The state of one node's failure detector.
pub(super) struct Observer {
    pub(super) node: NodeId,
    /// Whether it has heard of the member at all. Otherwise it has no belief.
    pub(super) is_aware: bool,
    pub(super) up: bool,
    /// Whether it has the news.
    pub(super) knows: bool,
    /// The highest heartbeat counter of the member that has reached it.
    pub(super) counter: Pulse,
    /// The time since that counter rose, and the silence at which the member is suspected.
    pub(super) silence: Option<(Span, Span)>,
    /// The suspicion level phi, in thousandths; `None` unless the detector is phi accrual.
    phi: Option<u64>,
}

impl Suspicion {
    /// The beliefs about the member that the author names, is being suspected or is selected, else about the one that the
    /// story last spoke of or will speak of, else about the first member.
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
        let accrues = matches!(snapshot.config.failure_detector, Detector::Phi { .. });
        let observe = |node: &NodeSnapshot| {
            let detector = &node.mind.as_ref().filter(|_| node.id != member && view.is_up(node.id))?.detector;
            Some(Observer {
                node: node.id,
                is_aware: node.members.get(member).is_some(),
                up: detector.believes_up(view.now, member),
                knows: news.is_some_and(|news| news.is_known(member, node)),
                counter: counter_at(node, member)?,
                silence: detector
                    .heard(member)
                    .map(|heard| view.now.since(heard))
                    .zip(detector.limit(member)),
                phi: detector.phi_thousandths(view.now, member).filter(|_| accrues),
            })
        };
        let observers: Vec<Observer> = snapshot.nodes.iter().filter_map(observe).collect();
        let suspects = observers.iter().filter(|observer| !observer.up).count();
        let is_topical =
            suspects > 0 || first_fault(view.recording).is_none_or(|fault| fault <= view.position);
        Some(Self { member, observers, suspects, news, is_topical })
    }

    /// The messages about the member that are worth an arrow, the latest last.
    pub(super) fn reports<'a>(&self, view: &View<'a>) -> Vec<Report<'a>> {
        match self.news {
            Some(news) => Report::of_news(view, self.member, news),
            None => Report::of_last_round(view, self.member),
        }
    }
}

impl Observer {
    /// Phi with one decimal. It is rounded down, so that it never shows the threshold too early.
    pub(super) fn phi(&self) -> Option<String> {
        self.phi.map(|phi| format!("{}.{}", phi / 1_000, phi % 1_000 / 100))
    }

    /// How far its suspicion has risen: 1 at the threshold, and beyond it.
    pub(super) fn share(&self) -> Option<f64> {
        let (silent, limit) = self.silence?;
        Some(if self.up {
            (silent.as_micros() as f64 / limit.as_micros().max(1) as f64).min(1.0)
        } else {
            1.0
        })
    }

    /// All members that it considers down.
    pub(super) fn suspected(&self, view: &View<'_>) -> Vec<NodeId> {
        let minds = view.snapshot.nodes[self.node.index()].mind.iter();
        let suspected = minds.flat_map(|mind| mind.detector.suspected(view.now));
        suspected.filter(|node| *node != self.node && view.snapshot.plan.has(*node)).collect()
    }
}
