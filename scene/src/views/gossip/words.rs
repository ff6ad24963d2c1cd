//! The headline, the caption and the text alternative of the Gossip view.

use super::MOST_LISTED;
use super::curve::Curve;
use super::opening::Opening;
use crate::View;
use crate::facts::news::{Fanout, News, out_of_reach};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::Scene;
use crate::views::common::suspicion::{Observer, Suspicion};
use ringside_core::{Detector, NodeId, Pulse};
use ringside_sim::NodeState;

impl Suspicion {
    /// How many observers know of the member's join or leave, and the words that follow "know" in a sentence, such as `that C
    /// wants to join`. `None` if the view follows no such request, or the member has not made it yet.
    fn spread(&self, view: &View<'_>, name: &str) -> Option<(usize, String)> {
        let is_member = view.snapshot.plan.has(self.member);
        let news = match self.news.filter(|_| !view.has_not_joined(self.member))? {
            News::Join(_) if is_member => format!("of {name}’s join"),
            News::Join(_) => format!("that {name} wants to join"),
            News::Leave(_) if is_member => format!("that {name} wants to leave"),
            News::Leave(_) => format!("of {name}’s leave"),
        };
        Some((self.observers.iter().filter(|observer| observer.knows_request).count(), news))
    }

    /// A heading and a subheading that do not refer to the counters, for the other views and for the text alternative.
    fn summary(&self, view: &View<'_>) -> [String; 2] {
        let name = view.name(self.member);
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

    /// The heading and the subheading of the Gossip view itself. During a quiz question, the subheading that explains the
    /// counters is left out, since it could give away the answer.
    pub(super) fn headline(&self, view: &View<'_>) -> [String; 2] {
        /// A longer name would be cut, and the caption has it anyway.
        const LONGEST_NAME: usize = 32;
        let name =
            Some(view.name(self.member)).filter(|name| name.len() <= LONGEST_NAME).unwrap_or("One node");
        let [count, truth] = self.summary(view);
        if self.news.is_some() || view.state(self.member) == NodeState::Left {
            return [count, truth];
        }
        let has_restarted = self.has_restarted(view);
        let (heading, below) = match (self.suspects, view.runs(self.member)) {
            _ if self.observers.is_empty() => (truth, "no other node is running"),
            (0, true) if has_restarted => (format!("{name} has restarted"), "its counter began again"),
            (0, true) => (format!("{name}’s heartbeat counter"), "each rise is a sign of life"),
            (0, false) => (format!("{name}’s counter has stopped"), "no node suspects it yet"),
            (_, true) => (count, "although it is running"),
            (_, false) => (count, "each decides for itself"),
        };
        let is_off = view.snapshot.config.failure_detector == Detector::Off;
        [heading, if view.selection.quiz || is_off { String::new() } else { below.to_owned() }]
    }
}

/// A heartbeat counter, such as `C: 43`.
pub(super) fn counter(view: &View<'_>, member: NodeId, pulse: Pulse) -> String {
    format!("{}: {}", view.label(member), pulse.heartbeat)
}

pub(crate) fn headline(scene: &Scene<'_>) -> Option<[String; 2]> {
    Some(Suspicion::of_subject(scene)?.summary(&scene.view))
}

pub(crate) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    let beliefs = Suspicion::of(scene)?;
    let mut caption = caption_for(&scene.view, &beliefs);
    if let Some(rounds) = Curve::of(scene, &beliefs).and_then(|curve| curve.complete()) {
        caption.rest =
            format!("The news reached the last of them in round {rounds}. {}", self::rounds(&scene.view));
    }
    Some(caption)
}

/// The caption of any view while a suspicion is the story's subject.
pub(crate) fn caption_of_subject(scene: &Scene<'_>) -> Option<Sentence> {
    Some(caption_for(&scene.view, &Suspicion::of_subject(scene)?))
}

fn caption_for(view: &View<'_>, beliefs: &Suspicion) -> Sentence {
    let name = view.name(beliefs.member);
    if let Some((know, news)) = beliefs.spread(view, name) {
        let lead =
            format!("Gossip: {know} of {} know {news}.", text::counted(beliefs.observers.len(), "node"));
        let arrows = if beliefs.observers.len() <= MOST_LISTED && know > 0 {
            "An arrow shows where a node got the news."
        } else {
            ""
        };
        return Sentence::new(lead, rounds(view)).and(arrows);
    }
    if !beliefs.shows_suspicion {
        return Sentence::new("Gossip spreads the heartbeat counters.", rounds(view));
    }
    let (lead, rest) = match (beliefs.suspects, view.runs(beliefs.member)) {
        _ if view.snapshot.config.failure_detector == Detector::Off => {
            ("The failure detector is off.".to_owned(), "Every node counts as up.")
        }
        _ if view.state(beliefs.member) == NodeState::Left => {
            (format!("{name} {}.", text::condition(view, beliefs.member)), "")
        }
        _ if beliefs.observers.is_empty() => (format!("No node is left to watch {name}’s heartbeats."), ""),
        (0, true) => return unsuspected(view, beliefs),
        (0, false) => (format!("{name}’s heartbeats have stopped."), "Suspicion rises with the silence."),
        (_, true) => (
            format!("{name} is suspected, although it is running."),
            "Its heartbeats have not arrived in time.",
        ),
        (all, false) if all == beliefs.observers.len() => {
            let crashed: Vec<NodeId> =
                view.setup().nodes().filter(|node| view.state(*node) == NodeState::Down).collect();
            let several = (crashed.len() > 1).then(|| format!("{} have crashed.", text::few(view, &crashed)));
            let lead = format!("All running nodes now consider {name} down.");
            return Sentence::new(lead, several.unwrap_or_default());
        }
        (_, false) => (format!("{name} is now suspected, but not by all."), "Each decides for itself."),
    };
    Sentence::new(lead, rest)
}

/// The caption for a running member that no node suspects.
fn unsuspected(view: &View<'_>, beliefs: &Suspicion) -> Sentence {
    let lead = format!("No node suspects {}.", view.name(beliefs.member));
    let mut cut_off = out_of_reach(view.snapshot, beliefs.member);
    cut_off.retain(|node| beliefs.observers.iter().any(|observer| observer.node == *node));
    if cut_off.len() == beliefs.observers.len() {
        return Sentence::new(lead, "But its heartbeats cannot get through.");
    }
    if !cut_off.is_empty() {
        return Sentence::new(
            lead,
            format!("But its heartbeats cannot reach {}.", text::few(view, &cut_off)),
        );
    }
    let all_run = view.setup().nodes().all(|node| view.runs(node));
    Sentence::new(
        format!("{}{lead}", if all_run { "Every node is running. " } else { "" }),
        "Gossip spreads its heartbeats, and each new one resets the suspicion.",
    )
}

/// The sentence that says with how many peers a node gossips in each round.
fn rounds(view: &View<'_>) -> String {
    let peers = match Fanout::of(view) {
        Fanout::Exactly(1) => "a random peer".to_owned(),
        Fanout::Exactly(peers) => format!("{peers} random peers"),
        Fanout::UpTo(peers) => format!("up to {peers} random peers"),
    };
    format!("In each round, a node swaps news with {peers}.")
}

pub(super) fn describe(scene: &Scene<'_>) -> Vec<String> {
    if let Some(opening) = Opening::of(scene) {
        return opening.describe();
    }
    let view = &scene.view;
    let Some(beliefs) = Suspicion::of(scene) else { return Vec::new() };
    let member = view.name(beliefs.member);
    let separator = if beliefs.spread(view, member).is_some() { " " } else { ". " };
    let mut lines = vec![format!("{}.", beliefs.summary(view).join(separator))];
    if let Some(counts) = Curve::of(scene, &beliefs).map(|curve| curve.counts()).filter(|all| !all.is_empty())
    {
        let counts: Vec<String> = counts.iter().take(MOST_LISTED).map(usize::to_string).collect();
        lines.push(format!("Nodes that knew after each round: {}.", counts.join(", ")));
    }
    if let Some(news) = beliefs.news {
        let told = news.told(view.trace(), beliefs.member, view.position).into_iter().take(MOST_LISTED);
        let ends = told.map(|message| [message.envelope.from, message.envelope.to].map(|end| view.name(end)));
        lines.extend(ends.map(|[from, to]| format!("{from} told {to}.")));
        return lines;
    }
    let observers = || beliefs.observers.iter().take(MOST_LISTED);
    lines.extend(
        observers()
            .filter(|_| beliefs.shows_suspicion)
            .map(|observer| belief(view, observer, beliefs.member)),
    );
    let counter = |observer: &Observer| {
        format!("At {}, the counter of {member} is {}.", view.name(observer.node), observer.counter.heartbeat)
    };
    lines.extend(observers().filter(|observer| observer.is_aware).map(counter));
    let threshold = threshold(view).filter(|_| beliefs.shows_suspicion);
    lines.extend(threshold.map(|threshold| format!("{}.", text::capital(&threshold))));
    lines
}

fn belief(view: &View<'_>, observer: &Observer, member: NodeId) -> String {
    let name = view.name(observer.node);
    let age = observer.heartbeat_age(view, member);
    let member = view.name(member);
    if !observer.is_aware {
        return format!("{name} has not heard of {member}.");
    }
    let belief = format!("{name} considers {member} {}", if observer.up { "up" } else { "down" });
    let tenths = age.map(|age| age.as_micros() / 100_000);
    let heard = tenths.map(|tenths| format!("last heartbeat {}.{} s ago", tenths / 10, tenths % 10));
    let facts = [Some(belief), observer.phi().map(|phi| format!("phi {phi}")), heard];
    format!("{}.", facts.into_iter().flatten().collect::<Vec<_>>().join(", "))
}

/// The phi threshold or the timeout at which a node suspects another, in words; `None` without a failure detector.
pub(super) fn threshold(view: &View<'_>) -> Option<String> {
    match view.snapshot.config.failure_detector {
        Detector::Phi { thousandths } => {
            Some(view.say("threshold {phi}", &[&text::thousandths(thousandths)]))
        }
        Detector::Timeout(limit) => Some(view.say("timeout {time}", &[&limit.to_string()])),
        Detector::Off => None,
    }
}
