//! The rims and queues of nodes with a capacity, read back from a ring's marks, against a count from the events of the trace.

use std::f64::consts::TAU;
use std::ops::Range;

use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Message, NodeId, RequestId, Span, Time};
use ringside_scene::{Ink, Mark, Point, Shape, Size, StageView};
use ringside_sim::lesson::Spot;
use ringside_sim::{Act, Event, Loss, MessageId, Recording, What};

use super::demand::TOKENS;
use super::{at, compared, run, words};
use crate::pictures::dice::Dice;
use crate::pictures::layout::faults;
use crate::pictures::outcomes::drawn;

const ROOM: Size = Size { width: 900.0, height: 560.0 };
const SECOND: Span = Span::from_secs(1);
const CAPACITY: usize = 100;

#[derive(Clone, Copy, PartialEq)]
enum Unit {
    Message(MessageId),
    Request(RequestId),
}

/// What the events up to a position say of one node.
#[derive(Default)]
struct Count {
    queue: Vec<Unit>,
    queued_since: Option<Time>,
    /// Whether its queue had not emptied for a second when it last met work.
    is_backed_up: bool,
    worked: Vec<Time>,
    shed: Vec<Time>,
}

impl Count {
    fn of(run: &Recording, node: NodeId, position: u64) -> Self {
        let mut count = Self::default();
        for event in run.trace().events_between(0, position) {
            count.read(run, node, event);
        }
        count
    }

    fn read(&mut self, run: &Recording, node: NodeId, event: &Event) {
        let is_here = |id| run.trace().message(id).envelope.to == node;
        let is_replica =
            |id| run.ring().preference(&run.trace().op(id).expect("it was sent").key, 3).contains(&node);
        let is_handled = !event.notes.is_empty() || !event.sent.is_empty();
        match event.what {
            What::Queued(id) if is_here(id) => self.queue.push(Unit::Message(id)),
            What::RequestQueued(at, id) if at == node => self.queue.push(Unit::Request(id)),
            What::Lost(id, Loss::Shed) if is_here(id) => self.shed.push(event.at),
            What::RequestShed(at, _) if at == node => self.shed.push(event.at),
            What::Delivered(id) if is_here(id) && is_work(run, id) => self.work(Unit::Message(id), event.at),
            What::Asked(at, id) | What::Took(at, id) if at == node && is_handled && is_replica(id) => {
                self.work(Unit::Request(id), event.at);
            }
            What::Lost(id, Loss::Expired) if is_here(id) => self.queue.retain(|it| *it != Unit::Message(id)),
            What::Expired(at, id) if at == node => self.queue.retain(|it| *it != Unit::Request(id)),
            _ if event.act() == Some(&Act::Crash(node)) => self.queue.clear(),
            _ => return,
        }
        self.queued_since = self.queued_since.or(Some(event.at)).filter(|_| !self.queue.is_empty());
        self.is_backed_up = self.queued_since.is_some_and(|since| event.at.since(since) >= SECOND);
    }

    fn work(&mut self, unit: Unit, at: Time) {
        self.queue.retain(|it| *it != unit);
        self.worked.push(at);
    }
}

fn is_work(run: &Recording, id: MessageId) -> bool {
    match &run.trace().message(id).envelope.message {
        Message::Read { request, .. } => run.trace().op(*request).is_some_and(|op| !op.kind.is_write()),
        Message::Merkle { comparison: Comparison::Versions { versions, .. }, .. } => !versions.is_empty(),
        other => matches!(
            other,
            Message::Write { .. } | Message::Forward { .. } | Message::Repair { .. } | Message::Hint { .. }
        ),
    }
}

/// A workload of eight seconds that begins with the run, with faults.
fn story(seed: u64, layout: &str, nodes: u64) -> String {
    let mut dice = Dice::new(seed);
    let settings = dice.pick(&[
        "quorum = 'strict'",
        "quorum = 'sloppy'",
        "timeout = '3s'",
        "preset = 'cassandra', r = 2, w = 2",
    ]);
    let load = dice.pick(&["keys = 12, zipf = 2", "keys = 25", "keys = 400"]);
    let rate = dice.pick(&[60, 140, 170, 260]);
    let mut steps =
        format!("{{ at = '0s', workload = {{ rate = {rate}, for = '8s', {load}, clients = 3 }} }},\n");
    let mut millis = 0;
    for _ in 0..dice.below(5) {
        millis += 100 * dice.below(14) + 7;
        let step = dice.pick(&[
            "crash = '*'",
            "restart = '*'",
            "pause = '*'",
            "resume = '*'",
            "network.loss = '3%'",
        ]);
        steps += &format!("{{ at = '{millis}ms', {} }},\n", step.replace('*', dice.pick(&["B", "C"])));
    }
    format!(
        "ringside = 2\nseed = {seed}\n{layout}\ncluster = {{ nodes = {nodes}, capacity = {CAPACITY}, {settings} }}
         network.delay = 'uniform 1ms 4ms'\nstep = [{steps}]"
    )
}

/// The per cent of a disc's rim that are filled; `None` if it is red.
fn rim(marks: &[Mark], disc: Point) -> Option<usize> {
    let mut percent = 0;
    for mark in marks {
        match mark.shape {
            Shape::Circle { centre, .. }
                if centre == disc && mark.stroke.is_some_and(|it| it.ink == Ink::Alarm) =>
            {
                return None;
            }
            Shape::Arc { centre, sweep, .. } if centre == disc => {
                percent = (sweep / TAU * 100.0).round() as usize;
            }
            _ => {}
        }
    }
    Some(percent)
}

/// The dots of the queue between a disc and the ring's middle.
fn queue(marks: &[Mark], disc: Point, middle: Point) -> usize {
    let is_on_the_way = |dot: Point| {
        let along = disc.distance(dot) / disc.distance(middle);
        along < 1.0 && disc.towards(middle, along).distance(dot) < 5.0
    };
    let is_dot = |mark: &&Mark| {
        mark.fill == Some(Ink::Text)
            && matches!(mark.shape, Shape::Circle { centre, .. } if is_on_the_way(centre))
    };
    marks.iter().filter(is_dot).count()
}

/// The marks of a ring's still layer, and the centre of each node's disc.
fn still(run: &Recording, spot: Spot) -> (Vec<Mark>, Vec<(NodeId, Point)>) {
    at(run, spot, |story, view| {
        story.show(view, false, |scene| {
            let discs = StageView::RING.discs(scene, ROOM).into_iter().map(|(node, at, _)| (node, at));
            (StageView::RING.still(scene, ROOM).marks, discs.collect())
        })
    })
}

/// The middle of a ring whose five nodes are spaced evenly.
fn middle(discs: &[(NodeId, Point)]) -> Point {
    discs.iter().fold(Point::default(), |sum, (_, at)| sum.moved(at.x / 5.0, at.y / 5.0))
}

/// Returns the numbers of overloaded nodes and of dots.
fn check_ring(run: &Recording, position: u64, file: &str) -> [usize; 2] {
    let spot = Spot { position, at: run.trace().time_of(position) };
    let (marks, discs) = still(run, spot);
    let middle = middle(&discs);
    let second = |number: u64| Time::ZERO + Span::from_secs(number);
    let whole = spot.at.as_micros() / 1_000_000;
    let covered = second(whole - 1)..second(whole);
    let now = run.snapshot(position);
    let mut found = [0, 0];
    for (node, disc) in discs {
        let count = Count::of(run, node, position);
        let state = &now.nodes[node.index()];
        let has_shed = count.shed.iter().any(|at| spot.at.since(*at) <= SECOND);
        let worked = count.worked.iter().filter(|at| covered.contains(at)).count().min(CAPACITY);
        let busy = if state.ring.is_some() { worked * 100 / CAPACITY } else { 0 };
        let expected = (!state.runs() || !(has_shed || count.is_backed_up)).then_some(busy);
        let drawn = (rim(&marks, disc), queue(&marks, disc, middle));
        // A full queue has at most twenty dots.
        let full = (now.config.timeout.as_micros() as usize * 4 / 100_000).min(CAPACITY);
        let dots = count.queue.len().div_ceil(full.div_ceil(20));
        assert_eq!(drawn, (expected, dots), "{node:?} at {spot:?}\n{file}");
        let label = expected.map_or_else(|| "✕ overloaded".to_owned(), |busy| format!("{busy} % busy"));
        assert!(
            state.ring.is_none() || words(&marks).contains(&label.as_str()),
            "{label} at {spot:?}\n{file}"
        );
        found[0] += usize::from(expected.is_none());
        found[1] += drawn.1;
    }
    assert!(!words(&marks).iter().any(|text| text.starts_with("serve")), "{file}");
    found
}

fn check_layout(run: &Recording, position: u64, file: &str) {
    at(run, Spot { position, at: run.trace().time_of(position) }, |story, view| {
        story.show(view, false, |scene| {
            for (width, height) in [(900.0, 560.0), (608.0, 280.0), (380.0, 440.0), (360.0, 640.0)] {
                let room = Size { width, height };
                let marks = StageView::RING.marks(scene, room);
                assert_eq!(faults(&marks, (room, 8.5), &[]), [""; 0], "{room:?} at {position}\n{file}");
            }
        });
    });
}

fn check_stories(seeds: Range<u64>) {
    let mut found = [0, 0];
    for seed in seeds {
        let file = story(seed, TOKENS, 5);
        let placed = run(&file);
        for millis in [1_300, 3_950, 6_500] {
            let position = placed.position_at(Time::ZERO + Span::from_millis(millis));
            let [overloaded, dots] = check_ring(&placed, position, &file);
            found = [found[0] + overloaded, found[1] + dots];
            check_layout(&placed, position, &file);
        }
        let file = story(seed, "", [3, 6, 9, 14, 30][seed as usize % 5]);
        let hashed = run(&file);
        check_layout(&hashed, hashed.position_at(Time::from_micros(6_500_000)), &file);
    }
    assert!(found[0] > 0 && found[1] > 0, "{found:?}");
}

#[test]
fn each_rim_and_each_queue_agrees_with_the_trace() {
    check_stories(0..4);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn many_rims_and_queues_agree_with_the_trace() {
    check_stories(4..40);
}

fn file(cluster: &str, workload: &str, steps: &str) -> String {
    format!(
        "ringside = 2\ncluster = {{ capacity = 100, partitioning = 'even', {cluster} }}
         network.delay = 'uniform 1ms 4ms'\nstep = [{{ at = '0s', workload = {{ for = '4s', {workload} }} }}, {steps}]"
    )
}

/// The report's sentence on overload; empty if it has none.
fn verdict(file: &str) -> String {
    let run = run(file);
    let sentences = ringside_scene::traffic::sentences(&run, &run.snapshot(run.len()));
    sentences.into_iter().find(|sentence| sentence.contains("verload")).unwrap_or_default()
}

#[test]
fn a_hot_key_is_told_from_a_cluster_that_is_too_small() {
    assert_eq!(
        verdict(&file("nodes = 12", "rate = 220, keys = 50, zipf = 2", "")),
        "Overload caused the failures: the hot key key1 was too much for its replicas."
    );
    assert_eq!(
        verdict(&file("nodes = 5", "rate = 220, keys = 500, zipf = 1", "")),
        "Overload caused the failures: 5 nodes were too few for 220 requests a second."
    );
}

#[test]
fn overload_is_not_named_for_the_failures_of_an_outage_or_the_latency_of_a_slow_node() {
    let outage = "{ at = '0s', crash = 'B' }, { at = '0s', crash = 'C' }";
    for steps in [outage, "{ at = '1s', slow = { node = 'B', factor = 30 } }"] {
        assert_eq!(verdict(&file("quorum = 'strict'", "rate = 60, keys = 500", steps)), "");
    }
    let both = verdict(&file("quorum = 'strict'", "rate = 300, keys = 500", outage));
    assert!(both.contains(" of the failures: ") && !both.contains("too few"), "{both}");
}

#[test]
fn a_queue_that_never_fills_explains_slow_requests() {
    let cluster = "nodes = 1, n = 1, r = 1, w = 1, timeout = '3s'";
    assert_eq!(
        verdict(&file(cluster, "rate = 110, keys = 500", "")),
        "Overload made requests wait in queues: 1 node was too few for 110 requests a second."
    );
}

#[test]
fn overload_is_named_although_the_network_is_slower_than_the_queues() {
    let file = file("nodes = 3, timeout = '1s'", "rate = 1020, keys = 500", "")
        .replace("capacity = 100", "capacity = 1000")
        .replace("1ms 4ms", "40ms 100ms");
    assert!(verdict(&file).starts_with("Overload made requests wait in queues"), "{}", verdict(&file));
}

#[test]
fn joins_that_have_not_ended_an_overload_do_not_pass_for_its_cure() {
    let joined = |rate: u32| {
        let file = file("nodes = 3", &format!("rate = {rate}, keys = 500"), "{ at = '2s', join = 'D' }");
        verdict(&file.replace("'4s'", "'12s'"))
    };
    assert!(joined(200).ends_with("a second. Requests still failed with 4 nodes."), "{}", joined(200));
    assert!(joined(112).ends_with("3 nodes were too few for 112 requests a second."), "{}", joined(112));
}

#[test]
fn an_overload_that_ends_within_its_first_second_is_named() {
    let lifted = "{ at = '900ms', set = { capacity = 'off' } }";
    assert_eq!(
        verdict(&file("nodes = 3", "rate = 400, keys = 500", lifted)),
        "Overload caused the failures: 3 nodes were too few for 400 requests a second."
    );
}

#[test]
fn a_pause_between_two_workloads_does_not_make_the_nodes_less_busy() {
    let second = "{ at = '14s', workload = { rate = 90, for = '1s', keys = 500 } }";
    let file = file("nodes = 3", "rate = 90, keys = 500", second);
    let board = compared(&mut run(&file), "capacity=300", |pair| pair.marks(StageView::RING, ROOM));
    for texts in [words(&board).join("|"), drawn("view=ring", &file, "760")] {
        assert!((89..=91).any(|percent| texts.contains(&format!("{percent} % busy"))), "{texts}");
    }
}

#[test]
fn a_playing_workload_names_overload_once_it_begins() {
    let more = "{ at = '2s', workload = { rate = 150, for = '2s', keys = 500 } }";
    let run = run(&file("nodes = 5", "rate = 80, keys = 500", more));
    let leads = [1_900, 3_900].map(|millis| {
        let now = Time::ZERO + Span::from_millis(millis);
        at(&run, Spot { position: run.position_at(now), at: now }, |story, view| {
            story.show(view, false, |scene| scene.in_motion().caption().lead)
        })
    });
    assert_eq!(leads, ["A workload is running.", "The cluster is too small, so some requests fail."]);
}

#[test]
fn the_ring_of_a_workload_that_has_ended_keeps_its_last_queues_and_says_so() {
    let file = format!(
        "{TOKENS}\n{}",
        file("nodes = 5", "rate = 250, keys = 500", "").replace("partitioning = 'even', ", "")
    );
    let run = run(&file);
    let last =
        run.trace().events().partition_point(|event| event.at < Time::ZERO + Span::from_secs(4)) as u64;
    let end = Spot { position: run.len(), at: run.ended() };
    let (marks, discs) = still(&run, end);
    for (node, disc) in &discs {
        assert_eq!(queue(&marks, *disc, middle(&discs)), Count::of(&run, *node, last).queue.len());
    }
    let texts = words(&marks).join("|");
    assert!(texts.contains("at the workload’s end") && texts.contains(" succeed, last 3 s"), "{texts}");
}

#[test]
fn a_workload_has_ended_with_its_last_answer_even_before_its_planned_end() {
    let texts = drawn("view=ring", &file("nodes = 3", "rate = 20, keys = 500", ""), "760");
    assert!(texts.contains("20 a second, 20 succeed, last 3 s") && texts.contains("20 % busy"), "{texts}");
}

#[test]
fn a_large_ring_names_its_busiest_node_and_the_row_says_how_many_succeed() {
    let texts =
        drawn("view=ring at=3500ms", &file("nodes = 40", "rate = 300, keys = 1, reads = '100%'", ""), "760");
    assert!(texts.contains("busiest: ") && texts.contains("✕ overloaded"), "{texts}");
    assert!(texts.contains("300 a second, ") && texts.contains(" succeed"), "{texts}");
}

#[test]
fn a_scoreboard_has_the_busiest_node_of_each_side() {
    let mut left = run(&file("nodes = 3", "rate = 150, keys = 500", ""));
    for (versus, right) in [("capacity=300", "50 % busy"), ("capacity=none", "no limit")] {
        let marks = compared(&mut left, versus, |pair| pair.marks(StageView::RING, ROOM));
        let texts = words(&marks).join("|");
        assert!(texts.contains(&format!("Busiest node|overloaded|{right}")), "{texts}");
        assert!(texts.contains("Capacity = 100"), "{texts}");
    }
}
