//! The cost of an event as keys, length and nodes of a run grow: a table, and a chart for the manual.

use crate::table::{Table, log, worst};
use cpu_time::ThreadTime;
use ringside_scene::mark::{Anchor, Ink, Lettering, Mark, Point};
use ringside_scene::{Size, svg};
use ringside_sim::{Recording, Scenario};
use std::path::Path;

/// The size of the chart, in pixels.
const SIZE: Size = Size { width: 800.0, height: 240.0 };
/// The maximum of the chart's scale and the spacing of its grid lines, in µs.
const SCALE: (f64, f64) = (20.0, 5.0);
const LETTERS: f64 = 12.0;

/// A parameter, and the cost of an event in µs at each of its values.
struct Curve {
    name: &'static str,
    costs: Vec<(u32, f64)>,
}

/// Five nodes or more with every mechanism that the defaults switch on.
struct Run {
    nodes: u32,
    tokens: u32,
    rate: u32,
    keys: u32,
    /// Simulated seconds.
    long: u32,
}

const USUAL: Run = Run { nodes: 5, tokens: 8, rate: 1_000, keys: 100, long: 20 };

/// The seconds after which the usual workload reaches the limit of 1,000,000 requests.
const LONGEST: u32 = 1_000;
/// A second workload, which starts at that point.
const SECOND: &str = "[[step]]\nat = \"1000s\"\n\
    workload = { clients = 10, rate = 1000, keys = 100, reads = \"50%\", for = \"1000s\" }\n";

impl Run {
    fn recording(&self, more: &str) -> Recording {
        let Self { nodes, tokens, rate, keys, long } = self;
        let lasts = (*long).min(LONGEST);
        let text = format!(
            "ringside = 1\ntitle = \"Growth\"\nuntil = \"{long}s\"\n[cluster]\nnodes = {nodes}\nvnodes = {tokens}\n\
             [network]\ndelay = \"exponential 5ms\"\nloss = \"1/1000\"\n[[step]]\nat = \"1ms\"\n\
             workload = {{ clients = 10, rate = {rate}, keys = {keys}, reads = \"50%\", for = \"{lasts}s\" }}\n{more}"
        );
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("the scenario: {error}"));
        Recording::new(scenario).with_room(u64::MAX)
    }
}

/// The cost of an event in µs of CPU time, over the first `events` events, or the whole run if it is shorter.
/// The better of two runs counts.
fn cost(run: &Run, more: &str, events: u64) -> f64 {
    let once = |_| {
        let mut recording = run.recording(more);
        let began = ThreadTime::now();
        recording.run(events);
        began.elapsed().as_secs_f64() * 1e6 / recording.len() as f64
    };
    (0..2).map(once).fold(f64::INFINITY, f64::min)
}

/// The growth of resident memory per event, over a million events.
fn bytes_per_event() -> Option<f64> {
    let resident = || memory("/proc/self/status", "VmRSS:");
    let mut recording = Run { long: LONGEST, ..USUAL }.recording("");
    let before = resident()?;
    recording.run(1_000_000);
    Some((resident()? - before) / recording.len() as f64)
}

/// An amount of memory that Linux reports, in bytes.
fn memory(file: &str, name: &str) -> Option<f64> {
    let text = std::fs::read_to_string(file).ok()?;
    let kibibytes: f64 = text.split_once(name)?.1.split_whitespace().next()?.parse().ok()?;
    Some(kibibytes * 1_024.0)
}

/// Measures memory and all curves, and draws the chart into `docs`.
pub(crate) fn measure(table: &mut Table) {
    // Memory comes first: reusing what an earlier run has freed would not show as growth.
    match bytes_per_event() {
        Some(bytes) => table.add_in("bytes", "memory of an event, in a run of 1 M", bytes, Some(647.0)),
        None => eprintln!("  memory is measured on Linux only"),
    }
    let mut lengths = vec![1_000, 10_000, 100_000, 1_000_000];
    if memory("/proc/meminfo", "MemAvailable:").is_some_and(|free| free > 16e9) {
        lengths.push(10_000_000);
    } else {
        eprintln!("  10 M events are left out: they need 16 GB of free memory");
    }
    let keys = |keys| (keys, cost(&Run { keys, ..USUAL }, "", u64::MAX));
    let length = |events| (events, cost(&Run { long: 2 * LONGEST, ..USUAL }, SECOND, u64::from(events)));
    let nodes = |nodes| (nodes, cost(&Run { nodes, tokens: 256, rate: 200, ..USUAL }, "", u64::MAX));
    let curves = [
        Curve { name: "keys", costs: [100, 1_000, 10_000, 100_000, 1_000_000].map(keys).into() },
        Curve { name: "length", costs: lengths.into_iter().map(length).collect() },
        Curve { name: "nodes", costs: [3, 10, 30, 100, 300, 1_000].map(nodes).into() },
    ];
    for Curve { name, costs } in &curves {
        for (value, cost) in costs {
            log("µs", &format!("an event, {name}: {}", short(*value)), *cost);
        }
        let range = format!("{} to {}", short(costs[0].0), short(costs[costs.len() - 1].0));
        let highest = worst(costs.iter().map(|(_, cost)| *cost));
        table.add_in("µs", format!("an event, {name} from {range}, at most"), highest, None);
    }
    let join = "[[step]]\nat = \"5s\"\njoin = \"newcomer\"\n";
    let joining = cost(&Run { nodes: 500, tokens: 256, rate: 200, ..USUAL }, join, u64::MAX);
    table.add_in("µs", "an event, while a node joins 500 × 256", joining, None);
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("docs");
    std::fs::write(docs.join("growth.svg"), chart(&curves)).expect("the documents can be written");
}

/// One panel for each curve, with the values on a logarithmic scale.
fn chart(curves: &[Curve]) -> String {
    let (top, bottom, left, gap) = (34.0, SIZE.height - 30.0, 40.0, 46.0);
    let wide = (SIZE.width - 24.0 - left + gap) / curves.len() as f64 - gap;
    let high = |cost: f64| bottom - (cost / SCALE.0).min(1.0) * (bottom - top);
    let small = Lettering::plain(LETTERS);
    let mut marks = Vec::new();
    for (Curve { name, costs }, panel) in curves.iter().zip(0_u32..) {
        let from = left + f64::from(panel) * (wide + gap);
        let title = Lettering::plain(LETTERS + 2.0).bold().anchor(Anchor::Start);
        marks.push(Mark::text(Point::new(from, 14.0), format!("µs an event, by {name}"), title, Ink::Text));
        for line in 0..=(SCALE.0 / SCALE.1) as u32 {
            let at = f64::from(line) * SCALE.1;
            let (begins, ends) = (Point::new(from, high(at)), Point::new(from + wide, high(at)));
            marks.push(Mark::line(begins, ends).line_of(Ink::Hair, 1.0));
            marks.push(Mark::text(
                begins.moved(-6.0, 0.0),
                at.to_string(),
                small.anchor(Anchor::End),
                Ink::Muted,
            ));
        }
        let (first, last) = (costs[0].0, costs[costs.len() - 1].0);
        let part = |value: u32| {
            (f64::from(value) / f64::from(first)).ln() / (f64::from(last) / f64::from(first)).ln()
        };
        let place = |(value, cost): &(u32, f64)| Point::new(from + part(*value) * wide, high(*cost));
        let points: Vec<Point> = costs.iter().map(place).collect();
        marks.push(Mark::path(&points).line_of(Ink::Text, 2.0));
        for ((value, _), at) in costs.iter().zip(points) {
            marks.push(Mark::circle(at, 3.0).fill(Ink::Text));
            marks.push(Mark::text(Point::new(at.x, bottom + 16.0), short(*value), small, Ink::Muted));
        }
    }
    let describe = |Curve { name, costs }: &Curve| {
        let (first, last) = (costs[0], costs[costs.len() - 1]);
        format!(
            "by {name}, {:.1} µs at {} and {:.1} µs at {}",
            first.1,
            short(first.0),
            last.1,
            short(last.0)
        )
    };
    let descriptions: Vec<String> = curves.iter().map(describe).collect();
    svg::for_both_themes(&marks, SIZE, &format!("What an event costs, {}.", descriptions.join("; ")))
}

/// Formats a number as an axis label.
fn short(value: u32) -> String {
    match value {
        1_000_000.. => format!("{} M", value / 1_000_000),
        10_000.. => format!("{} k", value / 1_000),
        1_000.. => format!("{},{:03}", value / 1_000, value % 1_000),
        _ => value.to_string(),
    }
}
