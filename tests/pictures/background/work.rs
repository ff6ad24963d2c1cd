//! The ring's panel and its caption while the cluster's own work is the subject: a repair, a suspicion or a transfer.

use ringside_core::{Key, NodeId, Note, Pulse, Span};
use ringside_scene::{Scene, Size, StageView, Story};
use ringside_sim::scenario::span;
use ringside_sim::snapshot::Belief;
use ringside_sim::{Act, NodeSnapshot, NodeState, What};

use super::exchange::Exchange;
use super::hashes::shows;
use super::ring::is_skipped;
use super::{Examiner, Rule, Shown, count, gossip, merkle, number, transfers};
use crate::pictures::balance::rebalancing::is_done;
use crate::pictures::drawn::texts;
use crate::pictures::reading::Reading;
use crate::pictures::statement::Subject;

/// In a panel of this size no text wraps.
pub(super) const PANEL: Size = Size { width: 700.0, height: 600.0 };
const RING: Size = Size { width: 900.0, height: 560.0 };

const PLAIN: &[&str] = &[
    "Each parent is a hash of its children",
    "last heartbeat",
    "suspicion",
    "Anti-entropy",
    "root",
    "level {}",
    "Each decides for itself",
    "Gossip spreads the heartbeat counters",
    "=",
    "≠",
];

const REPAIRS: &[Rule] = &[
    ("range differ{}", |s, said| Some(differs_now(s, false)? == (said[0] == "s"))),
    ("range match{}", |s, said| Some(differs_now(s, true)? == (said[0] == "ed"))),
    ("Anti-entropy: {} and {}", |s, said| Some([s.node(said[0])?, s.node(said[1])?] == s.exchange?.between)),
    ("{} also compare{} with {}", |s, said| {
        let own = s.exchange?;
        let others = own
            .of_same_repair()
            .into_iter()
            .filter(|it| it.between != own.between && it.obstacle().is_none());
        let named = others.filter(|it| it.in_flight().next().is_some() == (said[1] == "s"));
        s.subject.are(said[2], &named.map(|it| it.between[1]).collect::<Vec<_>>())
    }),
    ("They share {}", |s, said| has_keys(s, count(said[0], "key")?, |_| true)),
    ("root hashes of {}", |s, said| has_keys(s, count(said[0], "key")?, |_| true)),
    ("{} of {} skipped{}", |s, said| {
        let exchange = s.exchange?;
        let sent = exchange.sent_by(&exchange.between).len();
        Some(
            has_keys(s, count(said[1], "key")?, |_| true)?
                && has_keys(s, number(said[0])?, |key| is_skipped(exchange, key))?
                && said[2] == if sent == 0 { String::new() } else { format!(", {sent} sent") },
        )
    }),
    ("{} compared: {} differed", |s, said| {
        let exchange = s.exchange?;
        let is_sent = || exchange.sent_by(&exchange.between).contains(&Key::new(said[1]));
        Some(
            has_keys(s, count(said[0], "key")?, |key| !is_skipped(exchange, key))?
                && number(said[1]).or_else(|| is_sent().then_some(1)) == Some(exchange.differing_keys()),
        )
    }),
    ("{} = ?", |s, _| Some(s.exchange?.hashes.is_empty())),
    ("{} = {}", |s, said| are_hashes(s, said, true)),
    ("{} ≠ {}", |s, said| are_hashes(s, said, false)),
    ("empty", |s, _| are_hashes(s, &["empty"; 2], true)),
    ("{} of {} differ{}", |s, said| {
        let counts = [number(said[0])?, number(said[1])?];
        let exchange = s.exchange?;
        Some((1..=exchange.shape.depth()).any(|depth| exchange.level(depth) == counts))
    }),
    // What lies below a hash, or below all equal hashes of a level. `ring.rs` checks that the words stand at the right one.
    ("{}", |s, said| {
        let exchange = s.exchange?;
        let words = said[0]
            .split_once(": ")
            .filter(|(range, _)| range.contains('–'))
            .map_or(said[0], |(_, rest)| rest);
        let skipped = words.strip_suffix(" skipped");
        let keys = match skipped.unwrap_or(words) {
            "no shared key" | "0 shared" => 0,
            keys => count(keys, "key").or_else(|| number(keys))?,
        };
        let mut places =
            exchange.hashes.keys().filter(|place| skipped.is_none() || exchange.matches(**place));
        let of_level =
            |depth| exchange.has_keys(keys, &[0, 1], |key| exchange.matches(exchange.above(key, depth)));
        Some(
            places
                .any(|place| exchange.has_keys(keys, &[0, 1], |key| exchange.above(key, place.0) == *place))
                || skipped.is_some() && (0..=exchange.shape.depth()).any(of_level),
        )
    }),
];

const SUSPICIONS: &[Rule] = &[
    ("last heartbeat of {}", |s, said| Some(s.node(said[0]) == s.member)),
    ("none yet", |s, _| Some(belief(s, s.beside?).is_none_or(|it| it.pulse == Pulse::default()))),
    ("no. {}, {}", |s, said| {
        let shown = said[1].strip_suffix(" ago").map_or(Some(Span::ZERO), |ago| span(ago).ok())?.as_micros();
        let age = heartbeat_age(s).map(Span::as_micros);
        let unit = if shown.is_multiple_of(1_000_000) { 1_000_000 } else { 10_000 };
        Some(is_heartbeat(s, said[0])? && age.is_some_and(|age| (shown..shown + unit).contains(&age)))
    }),
    ("no. {}", |s, said| is_heartbeat(s, said[0])),
    ("suspects", |s, _| Some(!belief(s, s.beside?)?.up)),
    ("{} crashes", |s, said| Some(!s.state(s.node(said[0])?).runs())),
    ("The others do not know yet", |s, _| Some(suspecting(s)[0] == 0)),
];

/// The texts that few stories have.
const RARE: &[Rule] = &[
    ("The ring stays as it was", |s, _| Some(**s.reading().now.plan.ring() == transfers::change(s)?.old)),
    ("The others already suspect it", |s, _| Some(matches!(suspecting(s), [some, all] if some == all))),
    ("It is already suspected by {} of the {} others", |s, said| {
        Some([number(said[0])?, number(said[1])?] == suspecting(s))
    }),
    ("Consistent hashing moves only the ranges that the new node is a replica of", |s, _| {
        let change = transfers::change(s)?;
        Some(change.planned.iter().all(|range| change.change.concerns(range.to)))
    }),
    ("The exchange broke off", |s, _| Some(s.exchange?.lost().is_some())),
    // The heading of a change.
    ("{} {}", |s, said| is_done(s.subject, &said.join(" ")).map(|_| true)),
];

impl Examiner {
    pub(super) fn of_work() -> Self {
        let borrowed = [&[transfers::SHORTFALLS, RARE][..], &merkle::RULES, &gossip::RULES].concat();
        Self { borrowed, ..Self::new(StageView::RING, &[transfers::COUNTS, SUSPICIONS, REPAIRS], PLAIN) }
    }

    /// Checks the caption, the panel and the words on the ring's ranges, if the scene is about the cluster's work or a crash.
    pub(super) fn work(&mut self, scene: &Scene<'_>, story: &Story, reading: &Reading<'_>) {
        let caption = StageView::RING.caption(scene).whole();
        let mut lines = StageView::RING.describe(scene);
        let subject = &Subject { reading, op: scene.view().op(), key: scene.view().key(), other: None };
        let exchange =
            lines[0].starts_with("Anti-entropy").then(|| Exchange::shown(story, reading)).flatten();
        let watched = lines
            .iter()
            .find_map(|line| subject.node(line.split_once("; last heartbeat")?.0.rsplit(' ').next()?));
        let crashed = match reading.run.trace().act_at(scene.beat().position()) {
            Some(Act::Crash(node)) => Some(*node),
            _ => None,
        };
        let has_counts = lines.iter().any(|line| line.contains(" stayed, ") || line.contains(" staying, "));
        let has_diagram = exchange.is_some() || watched.is_some() || has_counts;
        if !has_diagram
            && crashed.is_none()
            && !scene.beat().is_rebalancing()
            && !caption.starts_with("N is ")
        {
            return;
        }
        lines.push(caption.clone());
        let member = watched.or(crashed);
        let shown = Shown {
            subject,
            at: None,
            beside: None,
            texts: &[],
            lines: &lines,
            exchange: exchange.as_ref(),
            member,
        };
        for sentence in caption.split_inclusive(". ") {
            self.check(sentence.trim_end(), &shown, &[]);
        }
        if !has_diagram {
            return;
        }
        let marks = StageView::RING.panel(scene, PANEL);
        let panel: Vec<_> =
            texts(&marks).map(|(text, at)| (text.trim(), at)).filter(|(text, _)| !text.is_empty()).collect();
        for (text, at) in &panel {
            let row = panel
                .iter()
                .filter(|(_, other)| (other.y - at.y).abs() < 2.0)
                .find_map(|(name, _)| subject.node(name));
            self.check(text.trim_start_matches("✕ "), &shown, row.as_slice());
        }
        if has_counts {
            let is_short =
                transfers::change(&shown).is_some_and(|change| !change.missing(&reading.now).is_empty());
            let is_told = caption.contains(" short") && panel.iter().any(|(text, _)| text.contains(" short"));
            return self.expect(is_short == is_told, "a key that is short of a copy is not reported");
        }
        let marks = StageView::RING.marks(scene, RING);
        for (text, _) in texts(&marks).filter(|(text, _)| text.starts_with("range ")) {
            self.check(text, &shown, &[]);
        }
        if watched.is_some() {
            let labels = texts(&marks).filter(|(text, _)| text.starts_with("suspects ")).count();
            let rows = panel.iter().filter(|(text, _)| *text == "suspects").count();
            self.expect(
                [labels, rows] == [labelled(&shown), suspecting(&shown)[0]],
                "a suspicion is not shown",
            );
        }
    }

    pub(super) fn expect(&mut self, holds: bool, fault: &str) {
        if !holds {
            self.faults.entry(fault.to_owned()).or_insert_with(|| self.place.clone());
        }
    }
}

fn has_keys(s: &Shown<'_>, keys: usize, counts: impl Fn(&Key) -> bool) -> Option<bool> {
    Some(s.exchange?.has_keys(keys, &[0, 1], counts))
}

fn are_hashes(s: &Shown<'_>, said: &[&str], are_equal: bool) -> Option<bool> {
    let is = |side: usize, both: &[u128; 2]| shows(&said[side].replace("empty", "–"), both[side]);
    Some(
        s.exchange?
            .hashes
            .values()
            .any(|both| is(0, both) && is(1, both) && (both[0] == both[1]) == are_equal),
    )
}

/// Whether the two nodes now differ in a shared key that the exchange has skipped, or in one that it has not.
pub(super) fn differs_now(s: &Shown<'_>, among_skipped: bool) -> Option<bool> {
    let exchange = s.exchange?;
    let keys = (0..2).flat_map(|side| exchange.keys(&s.reading().now, side));
    let differs = |key: &Key| matches!(exchange.between.map(|node| s.reading().stored(node, key)), [one, other] if one != other);
    Some(keys.filter(|key| is_skipped(exchange, key) == among_skipped).any(differs))
}

fn belief(s: &Shown<'_>, observer: NodeId) -> Option<Belief> {
    s.state(observer).beliefs(s.reading().now.at).find(|belief| Some(belief.member) == s.member)
}

/// How many of the other running members suspect the member, and how many there are.
fn suspecting(s: &Shown<'_>) -> [usize; 2] {
    let others = s
        .reading()
        .now
        .nodes
        .iter()
        .filter(|it| it.runs() && it.state != NodeState::Left && Some(it.id) != s.member);
    [others.clone().filter(|node| belief(s, node.id).is_some_and(|it| !it.up)).count(), others.count()]
}

/// How many nodes suspect the member, or another one that they can reach.
fn labelled(s: &Shown<'_>) -> usize {
    let now = &s.reading().now;
    let is_labelled = |node: &&NodeSnapshot| {
        let is_named = |peer| Some(peer) == s.member || now.plan.has(peer) && now.reachable(node.id, peer);
        node.beliefs(now.at).any(|it| !it.up && it.member != node.id && is_named(it.member))
    };
    let running = now.nodes.iter().filter(|it| it.runs() && it.state != NodeState::Left);
    running.filter(is_labelled).count()
}

fn is_heartbeat(s: &Shown<'_>, shown: &str) -> Option<bool> {
    let pulse = belief(s, s.beside?)?.pulse;
    Some(pulse != Pulse::default() && number(shown)? == pulse.heartbeat as usize)
}

/// The time since a message last raised the member's counter at the node of this row.
fn heartbeat_age(s: &Shown<'_>) -> Option<Span> {
    let reading = s.reading();
    let raises = |note: &Note| matches!(note, Note::Learned { advanced, .. } if advanced.iter().any(|it| Some(*it) == s.member));
    let arrivals = reading.events().filter(|(_, event)| {
        matches!(event.what, What::Delivered(id) if Some(reading.run.trace().message(id).envelope.to) == s.beside)
    });
    let (_, last) = arrivals.filter(|(_, event)| event.notes.iter().any(raises)).last()?;
    Some(reading.now.at.since(last.at))
}
