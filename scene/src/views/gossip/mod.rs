//! The Gossip view: how news about one member spreads, and what each node believes about it.

pub mod rumour;

mod bars;
mod picture;

use super::{Experiment, Row};
use crate::View;
use crate::facts::event;
use crate::facts::news::{Fanout, News};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::{Beat, Scene, Subject};
use crate::views::highlight::Highlight;
use picture::Picture;
use ringside_core::{Detector, NodeId, Note, Span};
use ringside_sim::{Act, NodeSnapshot, NodeState, What};

pub(super) const OFF: &str = "gossip is off, so nodes have no beliefs about each other";

pub(super) const ROW: Row = Row {
    name: "gossip",
    title: "Gossip",
    highlight: Highlight::Suspicion,
    shows_requests: false,
    empty: |scene| match scene.view.snapshot.config.gossip {
        None => Some(OFF),
        Some(_) => Suspicion::of(scene).is_none().then_some("no other node is running to gossip with"),
    },
    offer: |scene| {
        Suspicion::of(scene)
            .filter(|found| scene.view.runs(found.member) && found.suspects == 0)
            .map(|_| Experiment::Crash)
    },
    still: |scene, canvas| {
        if let Some(found) = Suspicion::of(scene) {
            Picture::new(scene, &found, canvas.size()).still(canvas);
        }
    },
    moving: Some(|scene, canvas| {
        if let Some(found) = Suspicion::of(scene) {
            Picture::new(scene, &found, canvas.size()).moving(canvas);
        }
    }),
    discs: |scene, size| {
        Suspicion::of(scene).map(|found| Picture::new(scene, &found, size).dial.discs()).unwrap_or_default()
    },
    caption,
    describe,
    ..Row::BLANK
};

/// What the running nodes believe about one member.
struct Suspicion {
    member: NodeId,
    observers: Vec<Observer>,
    /// How many observers consider the member down.
    suspects: usize,
    /// What is spreading about the member, unless the story is about its failure.
    news: Option<News>,
}

/// The state of one node's failure detector.
struct Observer {
    node: NodeId,
    /// Whether it has heard of the member at all. Otherwise it has no belief.
    is_aware: bool,
    up: bool,
    /// Whether it has the news.
    knows: bool,
    /// The time since the member's last heartbeat, and the silence at which it is suspected.
    silence: Option<(Span, Span)>,
    /// The suspicion level phi, in thousandths; `None` unless the detector is phi accrual.
    phi: Option<u64>,
}

/// The member that the story last spoke of, with its request to join or leave if that was the subject. With `only`, other members
/// are passed over.
fn latest_member(scene: &Scene<'_>, only: Option<NodeId>) -> Option<(NodeId, Option<News>)> {
    let view = &scene.view;
    let earlier = scene.story.around(scene.view.position).0;
    let member = |beat: &Beat| {
        let event = event(view.trace(), beat.position)?;
        let is_refused = event.notes.iter().any(|note| matches!(note, Note::Refused { .. }));
        match (beat.subject, &event.what) {
            (Subject::Suspicion(member), _) => Some((member, None)),
            _ if is_refused => None,
            (_, What::Act { act: Act::Join(node), .. }) => Some((*node, Some(News::Join(beat.position)))),
            (_, What::Act { act: Act::Leave(node), .. }) => Some((*node, Some(News::Leave(beat.position)))),
            (
                _,
                What::Act {
                    act:
                        Act::Crash(node)
                        | Act::Pause(node)
                        | Act::Resume(node)
                        | Act::Restart(node)
                        | Act::Abort(node),
                    ..
                },
            ) => Some((*node, None)),
            _ => None,
        }
    };
    let is_action = |beat: &Beat| view.trace().acts.binary_search(&beat.position).is_ok();
    // That a suspicion rises is no news until a node suspects.
    let is_news = |beat: &&Beat| {
        let notes = event(view.trace(), beat.position).map_or(&[][..], |event| &event.notes);
        let suspects = notes.iter().any(|note| matches!(note, Note::Suspects { .. }));
        suspects || !(beat.watches() && matches!(beat.subject, Subject::Suspicion(_))) || is_action(beat)
    };
    let members = earlier.iter().chain([&scene.beat]).rev().filter(is_news).filter_map(member);
    members.into_iter().find(|(member, _)| only.is_none_or(|only| only == *member))
}

impl Suspicion {
    /// The beliefs about the member that the author names, is being suspected or is selected, else about the one that the story last spoke of,
    /// else about the first member.
    fn of(scene: &Scene<'_>) -> Option<Self> {
        let view = &scene.view;
        let snapshot = view.snapshot;
        snapshot.config.gossip?;
        let chosen = scene.presentation.member.filter(|node| node.index() < snapshot.nodes.len());
        let selected =
            chosen.or(view.selection.node.filter(|_| !matches!(scene.beat.subject, Subject::Suspicion(_))));
        let narrated =
            latest_member(scene, chosen).filter(|(member, _)| selected.is_none_or(|node| node == *member));
        let member =
            narrated.map(|(member, _)| member).or(selected).or(snapshot.plan.members().first().copied())?;
        let news = narrated
            .map_or_else(|| News::heartbeat(view, member).filter(|_| view.is_up(member)), |(_, news)| news);
        let accrues = matches!(snapshot.config.failure_detector, Detector::Phi { .. });
        let observe = |node: &NodeSnapshot| {
            let detector = &node.mind.as_ref().filter(|_| node.id != member && view.is_up(node.id))?.detector;
            Some(Observer {
                node: node.id,
                is_aware: node.members.get(member).is_some(),
                up: detector.believes_up(view.now, member),
                knows: news.is_some_and(|news| news.is_known(member, node)),
                silence: detector
                    .heard(member)
                    .map(|heard| view.now.since(heard))
                    .zip(detector.limit(member)),
                phi: detector.phi_thousandths(view.now, member).filter(|_| accrues),
            })
        };
        let observers: Vec<Observer> = snapshot.nodes.iter().filter_map(observe).collect();
        let suspects = observers.iter().filter(|observer| !observer.up).count();
        // A suspicion matters more than a routine heartbeat.
        let news = news.filter(|news| suspects == 0 || !matches!(news, News::Heartbeat(_)));
        (!observers.is_empty()).then_some(Self { member, observers, suspects, news })
    }

    /// How many observers have the news, and the news as the object of "know".
    fn spread(&self, view: &View<'_>, name: &str) -> Option<(usize, String)> {
        let is_member = view.snapshot.plan.has(self.member);
        let news = match self.news? {
            News::Join(_) if is_member => format!("of {name}’s join"),
            News::Join(_) => format!("that {name} wants to join"),
            News::Leave(_) if is_member => format!("that {name} wants to leave"),
            News::Leave(_) => format!("of {name}’s leave"),
            News::Heartbeat(pulse) => format!("{name}’s heartbeat {}", pulse.heartbeat),
        };
        Some((self.observers.iter().filter(|observer| observer.knows).count(), news))
    }

    /// Whether the view shows the failure detectors. A join or a leave is no matter of theirs.
    const fn has_bars(&self) -> bool {
        !matches!(self.news, Some(News::Join(_) | News::Leave(_)))
    }

    fn headline(&self, view: &View<'_>) -> [String; 2] {
        let name = view.label(self.member);
        if let Some((know, news)) = self.spread(view, name) {
            return [format!("{know} of {} know", self.observers.len()), news];
        }
        let truth = if view.state(self.member) == NodeState::Down {
            "has crashed".to_owned()
        } else {
            text::condition(view, self.member)
        };
        if view.state(self.member) == NodeState::Left {
            return [format!("{name} {truth}"), "It owns no part of the ring".to_owned()];
        }
        [format!("{} of {} suspect {name}", self.suspects, self.observers.len()), format!("{name} {truth}")]
    }
}

impl Observer {
    /// Phi with one decimal. It is rounded down, so that it never shows the threshold too early.
    fn phi(&self) -> Option<String> {
        self.phi.map(|phi| format!("{}.{}", phi / 1_000, phi % 1_000 / 100))
    }

    fn last_heartbeat(&self) -> Option<String> {
        let tenths = self.silence?.0.as_micros() / 100_000;
        Some(format!("last heartbeat {}.{} s ago", tenths / 10, tenths % 10))
    }
}

pub(super) fn headline(scene: &Scene<'_>) -> Option<[String; 2]> {
    Some(Suspicion::of(scene)?.headline(&scene.view))
}

pub(super) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    let view = &scene.view;
    let found = Suspicion::of(scene)?;
    let name = view.name(found.member);
    if let Some((know, news)) = found.spread(view, name) {
        let lead = format!("Gossip: {know} of {} know {news}.", text::counted(found.observers.len(), "node"));
        let peers = match Fanout::of(view) {
            Fanout::Exactly(1) => "a random peer".to_owned(),
            Fanout::Exactly(peers) => format!("{peers} random peers"),
            Fanout::UpTo(peers) => format!("up to {peers} random peers"),
        };
        let arrows = if found.observers.len() <= picture::FEW {
            "An arrow shows where a node got the news."
        } else {
            ""
        };
        return Some(
            Sentence::new(lead, format!("In each round, a node swaps news with {peers}.")).and(arrows),
        );
    }
    let is_cut_off =
        found.observers.iter().all(|observer| !view.snapshot.passes(found.member, observer.node));
    let (lead, rest) = match (found.suspects, view.runs(found.member)) {
        _ if view.snapshot.config.failure_detector == Detector::Off => {
            ("The failure detector is off.".to_owned(), "Every node counts as up.")
        }
        _ if view.state(found.member) == NodeState::Left => {
            (format!("{name} {}.", text::condition(view, found.member)), "")
        }
        (0, true) if is_cut_off => {
            (format!("No node suspects {name}."), "But its heartbeats cannot get through.")
        }
        (0, true) => (
            format!("No node suspects {name}."),
            "Gossip spreads its heartbeats, and each new one resets the suspicion.",
        ),
        (0, false) => (format!("{name}’s heartbeats have stopped."), "Suspicion rises with the silence."),
        (_, true) => (
            format!("{name} is suspected, although it is running."),
            "Its heartbeats have not arrived in time.",
        ),
        (all, false) if all == found.observers.len() => {
            (format!("All running nodes now consider {name} down."), "")
        }
        (_, false) => (format!("{name} is now suspected, but not by all."), "Each decides for itself."),
    };
    Some(Sentence::new(lead, rest))
}

fn describe(scene: &Scene<'_>) -> Vec<String> {
    let (view, Some(found)) = (&scene.view, Suspicion::of(scene)) else { return Vec::new() };
    let line = |observer: &Observer| {
        if !observer.is_aware {
            return format!("{} has not heard of {}.", view.name(observer.node), view.name(found.member));
        }
        let belief = format!(
            "{} considers {} {}",
            view.name(observer.node),
            view.name(found.member),
            if observer.up { "up" } else { "down" }
        );
        let facts: Vec<String> =
            [Some(belief), observer.phi().map(|phi| format!("phi {phi}")), observer.last_heartbeat()]
                .into_iter()
                .flatten()
                .collect();
        format!("{}.", facts.join(", "))
    };
    let mut lines =
        vec![format!("{}.", found.headline(view).join(if found.news.is_some() { " " } else { ". " }))];
    let told = found.news.iter().flat_map(|news| news.told(view, found.member)).take(picture::FEW);
    lines.extend(told.map(|(from, to)| format!("{} told {}.", view.name(from), view.name(to))));
    if !found.has_bars() {
        return lines;
    }
    lines.extend(found.observers.iter().take(picture::FEW).map(line));
    lines.extend(threshold(view).map(|threshold| format!("{}.", text::capital(&threshold))));
    lines
}

fn threshold(view: &View<'_>) -> Option<String> {
    match view.snapshot.config.failure_detector {
        Detector::Phi { thousandths } => {
            Some(view.say("threshold {phi}", &[&text::thousandths(thousandths)]))
        }
        Detector::Timeout(limit) => Some(view.say("timeout {time}", &[&limit.to_string()])),
        Detector::Off => None,
    }
}
