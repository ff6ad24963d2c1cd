//! The loads and the keys of a ring under a workload, read back from its marks, against a count from the trace.

use std::collections::{BTreeMap, BTreeSet};
use std::f64::consts::TAU;
use std::ops::Range;

use ringside_core::{Key, Message, NodeId, Note, Span, Time};
use ringside_scene::text::grouped;
use ringside_scene::{Ink, Mark, Point, Presentation, Shape, Size, StageView};
use ringside_sim::lesson::Spot;
use ringside_sim::{Op, OpOutcome, Recording};

use super::rules::RULES;
use super::{at, run, words};
use crate::pictures::dice::Dice;
use crate::pictures::drawn::texts;
use crate::pictures::layout::faults;
use crate::pictures::outcomes::drawn;
use crate::pictures::reading::Reading;
use crate::pictures::statement::{Subject, parts};

pub(super) const TOKENS: &str = "ring.tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }";
const ROOM: Size = Size { width: 900.0, height: 560.0 };

/// The requests that a picture covers, if its workload begins with the run and has bars of a second.
pub(super) struct Covered<'a> {
    run: &'a Recording,
    since: Time,
    position: u64,
}

impl<'a> Covered<'a> {
    pub(super) fn at(run: &'a Recording, position: u64) -> Self {
        let ended_bars = run.trace().time_of(position).as_micros() / 1_000_000;
        let first_bar = if run.is_under_load(position) { ended_bars.saturating_sub(2) } else { 0 };
        Self { run, since: Time::ZERO + Span::from_secs(first_bar), position }
    }

    fn begun(&self) -> impl Iterator<Item = &'a Op> {
        self.run.trace().requests().iter().filter(|op| op.start_at <= self.position)
    }

    pub(super) fn requests(&self) -> impl Iterator<Item = &'a Op> {
        self.begun().filter(|op| op.start >= self.since)
    }

    /// The share of the requests that this holds for, as a picture writes it.
    pub(super) fn share(&self, holds: impl Fn(&Op) -> bool) -> String {
        let percent =
            100.0 * self.requests().filter(|op| holds(op)).count() as f64 / self.requests().count() as f64;
        if percent > 0.0 && percent < 0.5 {
            format!("0.{} %", (percent * 10.0).ceil())
        } else {
            format!("{} %", percent.round())
        }
    }

    pub(super) fn load(&self, node: NodeId) -> String {
        self.share(|op| self.has_received(op, node) || self.has_used_own_store(op, node))
    }

    /// Whether a node has processed the write of a put, or the read of a get, and has not declined it.
    fn has_received(&self, op: &Op, node: NodeId) -> bool {
        let trace = self.run.trace();
        op.sent.iter().map(|id| trace.message(*id)).filter(|it| it.envelope.to == node).any(|sent| {
            let is_asked = match op.kind.is_write() {
                true => matches!(sent.envelope.message, Message::Write { .. }),
                false => matches!(sent.envelope.message, Message::Read { .. }),
            };
            let arrival = sent.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.position);
            let answers = arrival.and_then(|fate| trace.event(fate.position)).map(|event| &event.sent);
            let declines = |id: &_| matches!(trace.message(*id).envelope.message, Message::NotServed { .. });
            is_asked && answers.is_some_and(|sent| !sent.is_empty() && !sent.iter().any(declines))
        })
    }

    fn has_used_own_store(&self, op: &Op, node: NodeId) -> bool {
        let Some((_, since)) = op.coordinator.filter(|(it, since)| *it == node && *since <= self.position)
        else {
            return false;
        };
        let is_replica = self.run.trace().preference(op, since).is_some_and(|list| list.contains(&node));
        let stands_in = |note: &Note| matches!(note, Note::StandsIn { fallback, .. } if *fallback == node);
        let is_fallback =
            self.run.trace().event(since).is_some_and(|event| event.notes.iter().any(stands_in));
        let is_refused = op.end.as_ref().is_some_and(|end| end.is_unavailable());
        !is_refused
            && if op.kind.is_write() {
                op.dot.is_some() && (is_replica || is_fallback)
            } else {
                op.own.is_some()
            }
    }

    /// The keys of which most requests in a bar have failed, at least one of them in the covered time.
    pub(super) fn failing(&self) -> BTreeSet<&'a Key> {
        let mut bars: BTreeMap<(&Key, u64), Vec<Option<Time>>> = BTreeMap::new();
        for op in self.begun() {
            let failure = op.end_by(self.position).filter(|end| end.outcome != OpOutcome::Ok);
            let bar = op.start.as_micros() / 1_000_000;
            bars.entry((&op.key, bar)).or_default().push(failure.map(|end| end.at));
        }
        let now = self.run.trace().time_of(self.position).as_micros() / 1_000_000;
        bars.retain(|(_, bar), all| {
            let failed = all.iter().flatten().count();
            let is_decided = *bar < now || failed >= 3 || !self.run.is_under_load(self.position);
            is_decided && failed * 2 > all.len() && all.iter().flatten().any(|at| *at >= self.since)
        });
        bars.into_keys().map(|(key, _)| key).collect()
    }

    /// The failed and all requests that were sent to some nodes, and have ended in the covered time.
    pub(super) fn sent_to(&self, nodes: &[NodeId]) -> [String; 2] {
        let ends =
            self.begun().filter(|op| nodes.contains(&op.via)).filter_map(|op| op.end_by(self.position));
        let ends: Vec<_> = ends.filter(|end| end.at >= self.since).collect();
        [ends.iter().filter(|end| end.outcome != OpOutcome::Ok).count(), ends.len()].map(grouped)
    }
}

/// A workload of eight bars of a second, with faults.
fn story(seed: u64, layout: &str, cluster: &str) -> String {
    let mut dice = Dice::new(seed);
    let settings = dice.pick(&[
        "quorum = 'strict'",
        "quorum = 'strict', w = 3, timeout = '4s'",
        "quorum = 'sloppy'",
        "preset = 'cassandra', r = 'quorum', w = 'quorum'",
    ]);
    let load = dice.pick(&["keys = 6", "keys = 12, zipf = 2", "keys = 25", "keys = 400"]);
    let rate = dice.pick(&[15, 60, 150]);
    let mut steps =
        format!("{{ at = '0s', workload = {{ rate = {rate}, for = '8s', {load}, clients = 3 }} }},\n");
    let mut millis = 0;
    for _ in 0..5 {
        millis += 100 * dice.below(14) + 7;
        let step = dice.pick(&[
            "crash = '*'",
            "crash = '*'",
            "crash = '*'",
            "restart = '*'",
            "pause = '*'",
            "partition = [['A', 'B']]",
            "heal = true",
            "slow = { node = '*', factor = 10 }",
            "network = { loss = '5%', duplicate = '20%' }",
        ]);
        steps += &format!("{{ at = '{millis}ms', {} }},\n", step.replace('*', dice.pick(&["B", "C", "D"])));
    }
    format!(
        "ringside = 2\nseed = {seed}\n{layout}\ncluster = {{ {settings}{cluster} }}
         network.delay = 'exponential 3ms'\nstep = [{steps}]"
    )
}

/// A moment during the workload and its end, each with the requests that its picture covers.
fn moments(run: &Recording) -> [(Spot, Covered<'_>); 2] {
    let end = run.load_period(run.len()).and_then(|it| it.ends).expect("the workload ends");
    [run.position_at(Time::from_micros(6_500_000)), end]
        .map(|position| (Spot { position, at: run.trace().time_of(position) }, Covered::at(run, position)))
}

/// The centres of the red crosses to the left of the panel and above the legend.
fn crosses(marks: &[Mark], ring: (Point, f64)) -> Vec<Point> {
    let middle = |mark: &Mark| match &mark.shape {
        Shape::Path { points, .. } if mark.stroke?.ink == Ink::Alarm && points[0].x < points[1].x => {
            (points[0].y < points[1].y).then(|| points[0].towards(points[1], 0.5))
        }
        _ => None,
    };
    marks.iter().filter_map(middle).filter(|at| at.distance(ring.0) < ring.1).collect()
}

/// The keys among `all` that lie in the direction of a point.
fn keys_towards<'k>(run: &Recording, all: &[&'k Key], centre: Point, at: Point) -> Vec<&'k Key> {
    let turn = (at.x - centre.x).atan2(centre.y - at.y).rem_euclid(TAU) / TAU;
    let is_there = |key: &&Key| {
        let apart = (run.ring().position(key) as f64 / u64::MAX as f64 - turn).abs();
        apart.min(1.0 - apart) < 1e-6
    };
    all.iter().copied().filter(is_there).collect()
}

/// Returns the number of crosses.
fn check_ring(run: &Recording, spot: Spot, covered: &Covered<'_>, file: &str) -> usize {
    let (marks, discs) = at(run, spot, |story, view| {
        story.show(view, false, |scene| {
            (StageView::RING.still(scene, ROOM).marks, StageView::RING.discs(scene, ROOM))
        })
    });
    let mut loads = BTreeMap::new();
    for (text, at) in texts(&marks) {
        let nearest = discs.iter().min_by(|one, other| one.1.distance(at).total_cmp(&other.1.distance(at)));
        loads.extend(
            ["serves ", "served "]
                .into_iter()
                .find_map(|word| text.strip_prefix(word))
                .map(|share| (nearest.expect("it has nodes").0, share)),
        );
    }
    for (node, ..) in &discs {
        assert_eq!(
            loads.get(node).copied().unwrap_or("0 %"),
            covered.load(*node),
            "{node:?} at {spot:?}\n{file}"
        );
    }

    let sum = discs.iter().fold(Point::default(), |sum, (_, at, _)| sum.moved(at.x, at.y));
    let centre = Point::new(sum.x / 5.0, sum.y / 5.0);
    let orbit = centre.distance(discs[0].1);
    let failing = covered.failing();
    let names: Vec<Key> = (1..=400).map(|number| Key::new(&format!("key{number}"))).collect();
    let all: Vec<&Key> = names.iter().collect();
    let crosses = crosses(&marks, (centre, orbit));
    for cross in &crosses {
        let keys = keys_towards(run, &all, centre, *cross);
        assert!(keys.iter().any(|key| failing.contains(key)), "{keys:?} at {spot:?}\n{file}");
    }
    assert_eq!(crosses.is_empty(), failing.is_empty(), "{failing:?} at {spot:?}\n{file}");
    for mark in marks.iter().filter(|mark| mark.fill == Some(Ink::Muted)) {
        if let Shape::Circle { centre: dot, .. } = mark.shape
            && dot.distance(centre) < orbit
        {
            let keys = keys_towards(run, &all, centre, dot);
            assert!(keys.iter().any(|key| !failing.contains(key)), "{keys:?} at {spot:?}\n{file}");
        }
    }
    crosses.len()
}

/// Checks the layout of a view at several sizes, and the sentences about loads and keys in its text alternative.
fn check_view(shown: StageView, run: &Recording, spot: Spot, file: &str) {
    let subject = Subject { reading: &Reading::at(run, spot.position), op: None, key: None, other: None };
    at(run, spot, |story, view| {
        story.show(view, false, |scene| {
            for (width, height) in [(900.0, 560.0), (608.0, 280.0), (380.0, 440.0), (360.0, 640.0)] {
                let room = Size { width, height };
                let marks = shown.marks(scene, room);
                assert_eq!(faults(&marks, (room, 8.5), &[]), [""; 0], "{room:?} at {spot:?}\n{file}");
            }
            let told = shown.describe(scene);
            assert!(told.iter().any(|sentence| sentence.starts_with("Served")), "{told:?}");
            let begins = ["Served", "No capacity", "The hot key", "For ", "Failed"];
            for sentence in told.iter().filter(|it| begins.iter().any(|words| it.starts_with(words))) {
                let verdict =
                    RULES.iter().find_map(|(pattern, rule)| rule(&subject, &parts(pattern, sentence)?));
                assert_eq!(verdict, Some(true), "{sentence}\n{file}");
            }
        });
    });
}

fn check_datacenters(run: &Recording, spot: Spot, covered: &Covered<'_>, file: &str) {
    let marks = at(run, spot, |story, view| {
        story.show(view, false, |scene| StageView::DATACENTERS.marks(scene, ROOM))
    });
    let drawn: Vec<&str> =
        words(&marks).into_iter().filter(|it| it.contains("sent here") || *it == "no requests").collect();
    assert_eq!(drawn.len(), 2, "{file}");
    for (centre, drawn) in run.setup().centres.iter().zip(drawn) {
        let [failed, all] = covered.sent_to(&centre.nodes);
        let sign = if failed == "0" { "" } else { "✕ " };
        let wanted =
            if all == "0" { "no requests".to_owned() } else { format!("{sign}{failed} of {all} sent here") };
        assert!(drawn.starts_with(&wanted), "{drawn} for {wanted}\n{file}");
    }
}

fn check_stories(seeds: Range<u64>) {
    const SITES: &str =
        ", rf = { east = 2, west = 2 }, datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E'] }";
    let mut crosses = 0;
    for seed in seeds {
        let file = story(seed, TOKENS, "");
        let placed = run(&file);
        for (spot, covered) in moments(&placed) {
            crosses += check_ring(&placed, spot, &covered, &file);
            check_view(StageView::RING, &placed, spot, &file);
        }
        let file = story(seed, "", SITES);
        let hashed = run(&file);
        for (spot, covered) in moments(&hashed) {
            check_datacenters(&hashed, spot, &covered, &file);
            check_view(StageView::DATACENTERS, &hashed, spot, &file);
            check_view(StageView::RING, &hashed, spot, &file);
        }
    }
    assert!(crosses > 0);
}

#[test]
fn each_load_and_each_cross_agrees_with_the_trace() {
    check_stories(0..4);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn many_loads_and_crosses_agree_with_the_trace() {
    check_stories(4..60);
}

fn figure(options: &str, file: &str, size: &str) -> String {
    drawn(options, &format!("ringside = 2\n{file}"), size)
}

const TWO_SITES: &str = "cluster = { quorum = 'strict', r = 'local-quorum', w = 'local-quorum', rf = { eu-west = 2, us-east = 2 }, \
                         datacenters = { eu-west = ['A', 'B'], us-east = ['C', 'D'] } }";

#[test]
fn the_datacenters_count_the_requests_before_a_workload_as_the_total_does() {
    let steps = "step = [
        { put = { key = 'k', value = 'v', via = 'A' } },
        { at = '1s', get = { key = 'k', via = 'A' } },
        { at = '1000100us', workload = { rate = 50, for = '2s' } },
    ]";
    let texts = figure("view=cluster at=end", &format!("{TWO_SITES}\n{steps}"), "900");
    let sent = texts.split(" sent here").filter_map(|part| part.rsplit(' ').next()?.parse::<usize>().ok());
    assert_eq!(sent.take(2).sum::<usize>(), 102, "{texts}");
    assert!(texts.contains("102 ok"), "{texts}");
}

#[test]
fn a_datacenter_with_failures_has_its_count_wherever_another_has_one() {
    let run = run(&format!(
        "ringside = 2\n{TWO_SITES}\nstep = [{{ crash = 'A' }}, {{ workload = {{ rate = 700, for = '3s' }} }}]"
    ));
    let position = run.load_period(run.len()).and_then(|it| it.ends).expect("the workload ends");
    at(&run, Spot { position, at: run.trace().time_of(position) }, |story, view| {
        story.show(view, false, |scene| {
            let mut cramped = 0;
            for height in (240..480).step_by(10) {
                let marks = StageView::DATACENTERS.marks(scene, Size { width: 380.0, height: height.into() });
                let drawn = words(&marks);
                let has_healthy =
                    drawn.iter().any(|it| ["0/", "0 of", "✕ 0"].iter().any(|none| it.starts_with(none)));
                let failing = drawn.iter().filter(|it| it.starts_with('✕') && **it != "✕ 0").count();
                // The panel's heading has a cross too.
                assert!(!has_healthy || failing > 1, "{height}: {drawn:?}");
                cramped += usize::from(drawn.contains(&"✕ 0"));
            }
            assert!(cramped > 0);
        });
    });
}

#[test]
fn a_hot_key_is_named_at_any_size_and_no_other_key_is() {
    let steps = "step = [
        { workload = { rate = 80, for = '4s', keys = 200 } },
        { at = '1ms', workload = { rate = 120, for = '4s', keys = 1 } },
    ]";
    for nodes in [6, 20, 300] {
        for (options, size) in [("view=ring", "760"), ("view=ring at=3s", "360")] {
            let texts = figure(options, &format!("cluster.nodes = {nodes}\n{steps}"), size);
            let named: Vec<&str> =
                texts.split(' ').filter(|word| word.starts_with("key") && word.len() > 4).collect();
            assert_eq!(named, ["key1:"], "{texts}");
            assert_eq!(texts.contains("busiest") && texts.contains("idlest"), nodes > 6, "{texts}");
        }
    }
}

#[test]
fn the_keys_outside_a_hashed_ring_stay_in_the_picture() {
    for (nodes, bare) in (3..15).zip(["true", "false"].into_iter().cycle()) {
        let run = run(&format!(
            "ringside = 2\ncluster.nodes = {nodes}\nstep = [{{ workload = {{ rate = 100, for = '1s', keys = 20, zipf = 3 }} }}]"
        ));
        let mut presentation = Presentation::default();
        presentation.set("bare", bare).expect("it is an option");
        let position = run.load_period(run.len()).and_then(|it| it.ends).expect("the workload ends");
        at(&run, Spot { position, at: run.trace().time_of(position) }, |story, view| {
            story.show(view, false, |scene| {
                for (width, height) in [(200.0, 200.0), (360.0, 420.0), (608.0, 280.0)] {
                    for mark in StageView::RING.marks(&scene.presented(presentation), Size { width, height })
                    {
                        let Shape::Circle { centre: Point { x, y }, radius } = mark.shape else { continue };
                        let margin = x.min(width - x).min(y).min(height - y);
                        assert!(margin >= radius - 0.01, "{mark:?} in {width} x {height}, bare: {bare}");
                    }
                }
            });
        });
    }
}

#[test]
fn a_key_with_all_requests_is_hot() {
    let texts = figure("", "step = [{ workload = { rate = 50, for = '1s', keys = 20, zipf = 10 } }]", "760");
    assert!(texts.contains("key1: 100 %"), "{texts}");
}

#[test]
fn a_coordinator_does_not_serve_by_keeping_a_hint() {
    let file = format!(
        "{TOKENS}\ncluster.preset = 'cassandra'
        step = [{{ crash = 'B' }}, {{ at = '30s', workload = {{ rate = 20, for = '2s', keys = 1, reads = '0%' }} }}]"
    );
    let texts = figure("view=ring", &file, "760");
    assert_eq!([" 100 %", " 0 %"].map(|share| texts.matches(share).count()), [2, 2], "{texts}");
}

#[test]
fn a_callout_finds_any_key_of_a_workload() {
    for key in ["key3", "key16", "key700"] {
        let file = format!(
            "step = [{{ workload = {{ rate = 50, for = '2s', keys = 900 }} }}]\ncallout = [{{ key = '{key}', text = 'Look here' }}]"
        );
        for options in ["at=1s", ""] {
            assert!(figure(options, &file, "760").contains("Look here"), "{key} {options}");
        }
    }
}

#[test]
fn even_traffic_has_no_hot_key() {
    for (seed, keys) in (0..6).zip([2, 3, 100].into_iter().cycle()) {
        let file = format!(
            "seed = {seed}\ncluster.n = 5\nstep = [{{ workload = {{ rate = 40, for = '2s', keys = {keys} }} }}]"
        );
        let texts = figure("", &file, "760");
        assert!(!texts.contains("key1"), "{texts}");
        assert_eq!(texts.matches("100 %").count(), 5, "{texts}");
    }
}

#[test]
fn a_workload_of_one_key_keeps_its_values_beside_the_loads() {
    let file = format!(
        "{TOKENS}\nstep = [{{ workload = {{ rate = 20, for = '1s', keys = 1, reads = '0%', clients = 1 }} }}]"
    );
    let texts = figure("", &file, "760");
    assert!(texts.contains("key1 at") && texts.contains(" v20 "), "{texts}");
    assert_eq!([" 100 %", " 0 %"].map(|share| texts.matches(share).count()), [3, 2], "{texts}");
}

#[test]
fn a_view_of_one_key_still_has_one_under_a_workload_of_many() {
    let texts = figure("view=versions", "step = [{ workload = { rate = 20, for = '1s', keys = 3 } }]", "760");
    assert!(texts.contains("v20 ["), "{texts}");
}
