//! The texts of the Gossip view that depend on the watched member or on their place, and what makes each true. `balance/gossip.rs` has
//! the sentences that name their nodes.

use ringside_core::{Detector, Exchange, Kind, Message, NodeId, Pulse, Span, Status};
use ringside_sim::scenario::span;
use ringside_sim::snapshot::Belief;
use ringside_sim::{Act, NodeState};

use super::{Rule, Shown, number};

pub(super) const RULES: [&[Rule]; 4] = [REACH, NEWS, CARDS, CONDITIONS];

pub(super) const PLAIN: &[&str] = &[
    "Each node has a table{}",
    "of heartbeat counters",
    "{}’s table",
    "heartbeat",
    "Gossip spreads the heartbeat counters",
    "An arrow shows where a node got the news",
];

const REACH: &[Rule] = &[
    ("Gossip spreads its heartbeats, and each new one resets the suspicion", |s, _| {
        Some(out_of_reach(s)?.is_empty())
    }),
    ("But its heartbeats cannot get through", |s, _| Some(out_of_reach(s)? == observers(s))),
    ("But its heartbeats cannot reach {}", |s, said| s.subject.are(said[0], &out_of_reach(s)?)),
    ("Its heartbeats have not arrived in time", |s, _| {
        Some(
            beliefs(s)
                .filter(|belief| !belief.up)
                .all(|belief| belief.silence.is_some_and(|(silent, limit)| silent >= limit)),
        )
    }),
    ("Suspicion rises with the silence", |s, _| {
        Some(!s.state(s.member?).runs() && detector(s) != Detector::Off)
    }),
    ("no node suspects it yet", |s, _| {
        Some(!s.state(s.member?).runs() && beliefs(s).all(|belief| belief.up))
    }),
    ("although it is running", |s, _| Some(s.state(s.member?).runs() && beliefs(s).any(|belief| !belief.up))),
    ("Every node counts as up", |s, _| Some(beliefs(s).all(|belief| belief.up))),
    ("Threshold {}", |s, said| is_limit(s, "threshold", said[0])),
    ("Timeout {}", |s, said| is_limit(s, "timeout", said[0])),
    ("Suspicion of {}, {} {}", |s, said| {
        Some(s.node(said[0].trim_end_matches(" (phi)")) == s.member && is_limit(s, said[1], said[2])?)
    }),
];

const NEWS: &[Rule] = &[
    ("{} of {} know", |s, said| {
        let informed = observers(s).into_iter().filter(|node| knows(s, *node) == Some(true));
        Some([number(said[0])?, number(said[1])?] == [informed.count(), observers(s).len()])
    }),
    ("that {} wants to {}", |s, said| {
        Some(s.node(said[0]) == s.member && wish(s)? == said[1] && !is_granted(s)?)
    }),
    ("of {}’s {}", |s, said| Some(s.node(said[0]) == s.member && wish(s)? == said[1] && is_granted(s)?)),
    ("knows", |s, _| knows(s, s.beside?)),
    ("not yet", |s, _| Some(!knows(s, s.beside?)?)),
    ("join", |s, _| Some(wish(s)? == "join")),
    ("leave", |s, _| Some(wish(s)? == "leave")),
];

const CARDS: &[Rule] = &[
    ("{} considers {} {}", |s, said| {
        let belief = belief(s, s.node(said[0])?)?;
        let is_true = |fact: &str| match fact.split_once(' ') {
            None => Some(belief.up == (fact == "up")),
            Some(("phi", phi)) => is_phi(&belief, phi),
            Some(_) => {
                is_rounded_down(fact.strip_circumfix("last heartbeat ", " ago")?, belief.silence?.0, 100)
            }
        };
        Some(s.node(said[1]) == s.member && said[2].split(", ").all(|fact| is_true(fact) == Some(true)))
    }),
    ("phi {}", |s, said| is_phi(&on_card(s)?, said[0])),
    ("suspects{}", |s, said| {
        let all = || s.state(s.beside.expect("it is drawn")).beliefs(s.reading().now.at);
        Some(
            !on_card(s)?.up
                && s.subject.all(said[0].trim(), |node| all().any(|it| it.member == node && !it.up))?,
        )
    }),
    ("usual gap {}", |s, said| {
        let gap = s.state(s.beside?).mind.as_ref()?.detector.mean_gap(s.member?)?;
        Some(span(said[0]).ok()?.as_micros().abs_diff(gap.as_micros()) <= 50_000)
    }),
    ("new", |s, _| {
        Some(on_card(s)?.silence.is_none_or(|(silent, _)| Some(silent) < s.reading().now.config.gossip))
    }),
    ("heartbeat {}", |s, said| {
        Some(s.beside == s.member && on_card(s)?.pulse.heartbeat as usize == number(said[0])?)
    }),
    ("{}’s heartbeat", |s, said| Some(s.node(said[0]) == s.member)),
    ("no. {}", |s, said| is_counter(s, said[0], on_card(s)?.pulse)),
    // A counter on a message.
    ("{}: {}", |s, said| {
        number(said[1])?;
        Some(
            s.node(said[0]) == s.member
                && carried(s).into_iter().any(|it| is_counter(s, said[1], it) == Some(true)),
        )
    }),
    // A counter on a small card. In a table, it must be one that the text alternative has.
    ("{}", |s, said| {
        let counter = number(said[0])?;
        if s.texts.iter().any(|(text, _)| text.ends_with("’s table")) {
            return Some(s.lines.iter().any(|line| line.split([' ', '.']).any(|word| word == said[0])));
        }
        Some(on_card(s)?.pulse.heartbeat as usize == counter)
    }),
    ("{}s", |s, said| {
        let round = s.reading().now.config.gossip?.as_micros() / 1_000;
        is_rounded_down(&format!("{}s", said[0].trim_start_matches("for ")), on_card(s)?.silence?.0, round)
    }),
];

const CONDITIONS: &[Rule] = &[
    ("its counter began again", |s, _| is_in_condition(s, s.member?, "restarted")),
    ("It owns no part of the ring", |s, _| Some(!s.reading().now.plan.has(s.member?))),
    ("{} has {}", |s, said| is_in_condition(s, s.node(said[0])?, said[1].trim_start_matches("been "))),
    ("{} is {}", |s, said| is_in_condition(s, s.node(said[0])?, said[1])),
    ("{}", |s, said| is_in_condition(s, s.beside?, said[0])),
];

pub(super) fn is_in_condition(s: &Shown<'_>, node: NodeId, words: &str) -> Option<bool> {
    let state = match s.state(node).state {
        NodeState::Leaving if !s.reading().now.plan.has(node) => NodeState::Left,
        state => state,
    };
    let log = s.reading().now.plan.log();
    Some(match words {
        "restarted" => s.state(node).mind.as_ref()?.membership.pulse(node).boot > 0,
        "crashed" => state == NodeState::Down,
        "removed" => state == NodeState::Left && log.iter().any(|change| change.dead().contains(&node)),
        "not joined yet" => {
            !s.reading().now.plan.has(node)
                && s.reading().run.setup().founding().all(|founder| founder != node)
        }
        "up" | "down" | "paused" | "joining" | "leaving" | "left" => state.name() == words,
        _ => return None,
    })
}

/// A counter that has begun again needs a word for that.
fn is_counter(s: &Shown<'_>, shown: &str, pulse: Pulse) -> Option<bool> {
    let says_restarted = s.texts.iter().any(|(text, _)| text.ends_with("restarted"));
    let is_explained = pulse.boot == 0 || says_restarted || s.state(s.member?).state != NodeState::Up;
    Some(pulse.heartbeat as usize == number(shown)? && is_explained)
}

const fn detector(s: &Shown<'_>) -> Detector {
    s.reading().now.config.failure_detector
}

fn is_limit(s: &Shown<'_>, kind: &str, limit: &str) -> Option<bool> {
    Some(match detector(s) {
        Detector::Phi { thousandths } => {
            kind == "threshold" && number(limit)? * 1_000 == thousandths as usize
        }
        Detector::Timeout(timeout) => kind == "timeout" && span(limit).ok()? == timeout,
        Detector::Off => false,
    })
}

/// The running nodes other than the member, without those that have left.
fn observers(s: &Shown<'_>) -> Vec<NodeId> {
    let running = s.reading().now.nodes.iter().filter(|node| node.runs() && node.state != NodeState::Left);
    running.map(|node| node.id).filter(|node| Some(*node) != s.member).collect()
}

/// The observers that no chain of nodes connects with the member. The stories hold gossip only by its receiver.
fn out_of_reach(s: &Shown<'_>) -> Option<Vec<NodeId>> {
    let now = &s.reading().now;
    let member = s.member?;
    let is_deaf =
        |node| now.holds().iter().any(|hold| hold.kind == Some(Kind::Gossip) && hold.to == Some(node));
    Some(
        observers(s)
            .into_iter()
            .filter(|node| is_deaf(member) || is_deaf(*node) || !now.hears(member, *node))
            .collect(),
    )
}

fn belief(s: &Shown<'_>, observer: NodeId) -> Option<Belief> {
    s.state(observer).beliefs(s.reading().now.at).find(|belief| Some(belief.member) == s.member)
}

fn beliefs(s: &Shown<'_>) -> impl Iterator<Item = Belief> {
    observers(s).into_iter().filter_map(|observer| belief(s, observer))
}

fn on_card(s: &Shown<'_>) -> Option<Belief> {
    belief(s, s.beside?)
}

fn is_phi(belief: &Belief, shown: &str) -> Option<bool> {
    Some(number(&shown.replace('.', ""))? as u64 == belief.phi_thousandths? / 100)
}

fn is_rounded_down(shown: &str, time: Span, to_ms: u64) -> Option<bool> {
    let shown = span(shown).ok()?.as_micros();
    Some((shown..shown + to_ms * 1_000).contains(&time.as_micros()))
}

/// The member's counters in the messages of the last round.
fn carried(s: &Shown<'_>) -> Vec<Pulse> {
    let now = &s.reading().now;
    let sent = s.reading().run.trace().messages().iter().rev().skip_while(|it| it.sent_at > now.position);
    let recent = sent.take_while(|it| Some(now.at.since(it.sent)) < now.config.gossip);
    let counters = recent.filter_map(|message| match &message.envelope.message {
        Message::Gossip(Exchange::Digest { lines, .. }) => {
            Some(lines.iter().find(|it| Some(it.node) == s.member)?.pulse)
        }
        Message::Gossip(Exchange::Answer { facts, .. } | Exchange::Update { facts, .. }) => {
            Some(facts.iter().find(|it| Some(it.node) == s.member)?.pulse)
        }
        _ => None,
    });
    counters.collect()
}

/// What the member has last asked for.
fn wish(s: &Shown<'_>) -> Option<&'static str> {
    let wishes = s.reading().events().filter_map(|(_, event)| match event.act() {
        Some(Act::Join(node) | Act::Replace { new: node, .. }) if Some(*node) == s.member => Some("join"),
        Some(Act::Leave(node)) if Some(*node) == s.member => Some("leave"),
        _ => None,
    });
    wishes.last()
}

fn is_granted(s: &Shown<'_>) -> Option<bool> {
    Some(s.reading().now.plan.has(s.member?) == (wish(s)? == "join"))
}

fn knows(s: &Shown<'_>, node: NodeId) -> Option<bool> {
    let statuses =
        if wish(s)? == "join" { [Status::Joining, Status::Up] } else { [Status::Leaving, Status::Left] };
    Some(statuses.contains(&s.state(node).members.status(s.member?)))
}
