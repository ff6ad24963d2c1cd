//! The count of a workload. The picture's own text is compared with the report of `run --json` and with the checkers.

mod capacity;
mod charts;
mod comparisons;
mod demand;
mod flow;
mod harm;
mod lanes;
mod rows;
pub(super) mod rules;
mod samples;
mod scoreboard;
mod split;

use std::ops::Range;

use ringside_core::{Span, Time};
use ringside_report::Report;
use ringside_scene::compare::{Comparison, Pair, Progress};
use ringside_scene::text::{grouped, rounded_up};
use ringside_scene::{Mark, Selection, Size, StageView, Story, View, figure};
use ringside_sim::lesson::Spot;
use ringside_sim::{Recording, ScenarioFile};
use serde_json::Value as Json;

use super::dice::Dice;
use super::drawn::texts;
use super::layout::faults;
use super::outcomes::drawn;

const OUTAGE: &str = include_str!("../../docs/figures/outage.toml");

pub(super) fn run(file: &str) -> Recording {
    let file = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{error}\n{file}"));
    let mut run = Recording::open(file, Vec::new());
    run.run_story(u64::MAX);
    run
}

/// A workload with faults, whose `[cluster]` has these settings.
pub(super) fn story(seed: u64, settings: &str) -> String {
    let mut dice = Dice::new(seed);
    let nodes = dice.pick(&[
        "nodes = 5",
        "nodes = 7",
        "rf = { east = 2, west = 2 }, datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E'] }",
    ]);
    let versions = dice.pick(&["dotted", "lww"]);
    let rate = dice.pick(&[20, 100, 150]);
    let keys = dice.pick(&[1, 5, 40]);
    let mut steps = format!(
        "{{ at = '1ms', workload = {{ rate = {rate}, for = '3s', keys = {keys}, clients = 3 }} }},\n"
    );
    let mut at = 0;
    for _ in 0..dice.below(8) {
        at += 20 * dice.below(20) + 10;
        let fault = dice.pick(&[
            "crash = '*'",
            "crash = '*'",
            "restart = '*'",
            "wipe = '*'",
            "pause = '*'",
            "partition = [['*']]",
            "heal = true",
            "slow = { node = '*', factor = 20 }",
            "skew = { node = '*', by = '300ms' }",
            "set = { read_repair = 'off' }",
        ]);
        steps +=
            &format!("{{ at = '{at}ms', {} }},\n", fault.replace('*', dice.pick(&["A", "B", "C", "D", "E"])));
    }
    format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ {nodes}, versions = '{versions}', {settings} }}
         network.delay = 'exponential 8ms'\nstep = [{steps}]"
    )
}

fn at<T>(run: &Recording, Spot { position, at }: Spot, look: impl FnOnce(&Story, &View<'_>) -> T) -> T {
    let snapshot = &run.snapshot(position);
    look(
        &Story::of(run),
        &View { recording: run, snapshot, position, now: at, selection: &Selection::default() },
    )
}

fn compared<T>(left: &mut Recording, versus: &str, look: impl FnOnce(&Pair<'_>) -> T) -> T {
    let comparison = Comparison::new(left, 0, Some(versus)).expect("it can be compared");
    let progress = Progress::at(comparison.point());
    at(left, comparison.spots(left, progress)[0], |story, view| comparison.show(story, view, progress, look))
}

/// What the report and the checker of fresh reads say of a whole run.
struct Reported {
    all: usize,
    gets: usize,
    /// The requests among which the failures are counted: `200`, or `90 puts`.
    among: String,
    failed: usize,
    unknown: usize,
    stale: usize,
    /// The kind of request, its median, its 99th percentile and its maximum.
    latencies: Vec<[String; 4]>,
}

impl Reported {
    fn of(run: &Recording) -> Self {
        let json: Json = serde_json::from_str(&Report::of(run).to_json()).expect("it is JSON");
        let ops = json["ops"].as_array().expect("it has operations");
        let latency = |kind: &str, rank: &str| {
            let ms = json["metrics"]["latency_ms"][kind][rank].as_f64()?;
            Some(rounded_up(Span::from_micros((ms * 1_000.0).round() as u64)))
        };
        let row = |(kind, title): (&str, &str)| {
            let all = samples::latencies(run, kind == "put", &(Time::ZERO..run.ended()), run.len());
            Some([title.to_owned(), latency(kind, "p50")?, latency(kind, "p99")?, rounded_up(*all.last()?)])
        };
        let of_kind = |kind: &'static str| ops.iter().filter(move |op| op["kind"] == kind);
        let is_spared = |kind| of_kind(kind).count() > 0 && of_kind(kind).all(|op| op["outcome"] == "ok");
        let among = match ["put", "get"].map(is_spared) {
            [false, true] => format!("{} puts", of_kind("put").count()),
            [true, false] => format!("{} gets", of_kind("get").count()),
            _ => ops.len().to_string(),
        };
        Self {
            among,
            all: ops.len(),
            gets: of_kind("get").count(),
            failed: ops.iter().filter(|op| op["outcome"] != "ok").count(),
            unknown: ops.iter().filter(|op| op["outcome"] == "unknown").count(),
            stale: run.trace().requests().iter().filter(|op| run.missed_write(op).is_some()).count(),
            latencies: [("put", "Puts"), ("get", "Gets")].into_iter().filter_map(row).collect(),
        }
    }

    fn assert_counts_in(&self, texts: &[&str], file: &str) {
        for (count, kind) in
            [(self.all - self.failed - self.stale, "ok"), (self.stale, "stale"), (self.failed, "failed")]
        {
            assert!(
                texts.contains(&&*format!("{} {kind}", grouped(count))),
                "{count} {kind}: {texts:?}\n{file}"
            );
        }
    }

    fn assert_all_in(&self, texts: &[&str], file: &str) {
        self.assert_counts_in(texts, file);
        assert_eq!(number_before(texts, " failed put"), self.unknown, "{texts:?}\n{file}");
        let all = texts.join(", ");
        for [title, median, p99, max] in &self.latencies {
            let tails = [format!("99 % within {p99}"), format!("99 %: {p99}"), format!("slowest {max}")];
            let has = |tail: &String| all.contains(&format!("{title}, median {median}, {tail}"));
            assert!(tails.iter().any(has), "{title}, {median}, {tails:?}: {all}\n{file}");
        }
    }
}

/// The number with which a text begins that goes on with `words`; 0 without such a text.
fn number_before(texts: &[&str], words: &str) -> usize {
    texts.iter().find_map(|text| text.trim_start_matches("✕ ").split_once(words)?.0.parse().ok()).unwrap_or(0)
}

fn words(marks: &[Mark]) -> Vec<&str> {
    texts(marks).map(|(text, _)| text).collect()
}

fn check_figure(run: &mut Recording, reported: &Reported, file: &str) {
    let spot = figure::moment(run);
    at(run, spot, |story, view| {
        story.show(view, false, |scene| {
            let draw = |width, height| {
                scene.best_view().draw(scene, Size { width, height }).expect("it has nodes").0
            };
            reported.assert_counts_in(&words(&draw(320.0, 220.0)), file);
            let marks = draw(760.0, 440.0);
            let texts = words(&marks);
            reported.assert_all_in(&texts, file);
            let lost = number_before(&texts, " write");
            assert_eq!(
                lost + number_before(&texts, " concurrent"),
                view.recording.lost_writes(view.snapshot).len(),
                "{file}"
            );
            let split = split::Split::at(view.recording, view.position).keys.len();
            let harms = [
                (lost, format!("{lost} write")),
                (split, format!("split brain on {split} key")),
                (reported.failed, format!("{} of {} failed", reported.failed, reported.among)),
                (reported.stale, format!("{} of {} gets stale", reported.stale, reported.gets)),
            ];
            let mut wanted: Vec<String> =
                harms.into_iter().filter(|(count, _)| *count > 0).map(|(_, words)| words).collect();
            match wanted.first_mut() {
                Some(first) => first.insert_str(0, "✕ "),
                None => wanted.push(format!("{0} of {0} ok", reported.all)),
            }
            for words in wanted {
                assert!(texts.iter().any(|text| text.contains(&words)), "{words}: {texts:?}\n{file}");
            }
        });
    });
}

fn check_pair(pair: &Pair<'_>, sides: [&Reported; 2], file: &str) {
    let (marks, size) = figure::pair_marks(pair, pair.best_view());
    for (side, reported) in sides.into_iter().enumerate() {
        let own = texts(&marks).filter(|(_, at)| usize::from(at.x > size.width / 2.0) == side);
        reported.assert_all_in(&own.map(|(text, _)| text).collect::<Vec<_>>(), file);
    }
    let scores = scoreboard::check(pair, file);
    for (width, height) in
        [(960.0, 440.0), (640.0, 350.0), (760.0, 240.0), (360.0, 595.0), (390.0, 490.0), (330.0, 210.0)]
    {
        for view in [pair.best_view(), StageView::CHARTS] {
            let room = Size { width, height };
            let marks = pair.marks(view, room);
            scoreboard::assert_drawn(&scores, &marks, file);
            if height > 400.0 {
                sides.iter().for_each(|side| side.assert_counts_in(&words(&marks), file));
            }
            assert_eq!(faults(&marks, (room, 8.5), &[]), [""; 0], "{} at {room:?}\n{file}", view.name());
        }
    }
}

fn check_stories(seeds: Range<u64>) {
    const SETTINGS: [&str; 4] = [
        "quorum='strict', r=2, w=2",
        "quorum='sloppy', r=2, w=2",
        "quorum='strict', r=1, w=1",
        "quorum='strict', r=1, w=3",
    ];
    let mut failed = 0;
    let mut stale = 0;
    for seed in seeds {
        let [own, other] = [seed, seed + 1 + seed / 4 % 3].map(|index| SETTINGS[index as usize % 4]);
        let file = story(seed, own);
        let mut left = run(&file);
        let sides = [&Reported::of(&left), &Reported::of(&run(&story(seed, other)))];
        check_figure(&mut left, sides[0], &file);
        compared(&mut left, &other.replace([',', '\''], ""), |pair| check_pair(pair, sides, &file));
        failed += sides[0].failed;
        stale += sides[0].stale;
    }
    assert!(failed > 0 && stale > 0, "{failed} failed, {stale} stale");
}

#[test]
fn a_figure_and_each_compared_side_agree_with_the_report_and_the_checkers() {
    check_stories(0..4);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn many_figures_and_compared_sides_agree_with_the_report_and_the_checkers() {
    check_stories(4..80);
}

#[test]
fn a_curve_says_how_many_requests_it_leaves_out() {
    let texts = drawn("view=charts", OUTAGE, "560x320");
    let numbers = texts.split("leaves out ").skip(1).map(|rest| number_before(&[rest], " failed"));
    assert_eq!(numbers.sum::<usize>(), Reported::of(&run(OUTAGE)).failed, "{texts}");
}

#[test]
fn a_scripted_request_keeps_its_panel_until_it_has_ended() {
    let get = "{ at = '3100ms', get = { key = 'cart', via = 'B' } },\n{ at = \"6s\"";
    let file = OUTAGE.replacen("{ at = \"6s\"", get, 1).replace("step = [", "ring.keys.cart = 25\nstep = [");
    let file = file.replace("cluster = {", "cluster = { timeout = '1s',");
    for (options, is_count) in [("at=3050ms", true), ("at=4s", false), ("", false), ("at=5500ms", true)] {
        let texts = drawn(options, &file, "760x400");
        assert_eq!(
            (texts.contains("0 stale"), texts.contains("get cart")),
            (is_count, !is_count),
            "{options}: {texts}"
        );
    }
}

#[test]
fn a_fault_meets_the_same_requests_on_both_sides_although_a_scripted_request_takes_longer() {
    let put = "{ at = '1001ms', put = { key = 'cart', value = 'tea', via = 'B' } },\n{ at = \"3s\"";
    let file = OUTAGE.replacen("{ at = \"3s\"", put, 1).replace("step = [", "ring.keys.cart = 25\nstep = [");
    for side in &compared(&mut run(&file), "w=3", |pair| pair.describe(StageView::RING))[1..] {
        assert!(side.contains("D down: from 3 s to 6 s."), "{side}");
    }
}

#[test]
fn a_join_under_load_is_counted_or_drawn_after_its_cleanup() {
    let file = "ringside = 2\ncluster.preset = 'cassandra'\nfiller = 50
        step = [{ at = '1ms', workload = { rate = 20, for = '10s', keys = 5 } }, { at = '2s', join = 'F' }]";
    let texts = drawn("", file, "760x400");
    assert!(texts.contains("200 of 200 ok") && texts.contains("F join"), "{texts}");
    for texts in
        [drawn("view=rebalancing", file, "760x400"), drawn("", &file.replace("'2s'", "'12s'"), "760x400")]
    {
        assert!(texts.contains("moved") && !texts.contains("before cleanup"), "{texts}");
    }
}

/// A healthy workload that ends after two seconds, and then these steps.
fn after_workload(rate: u32, steps: &str) -> String {
    let (setup, _) = OUTAGE.split_once("step = [").expect("it has steps");
    format!(
        "{setup}step = [{{ workload = {{ rate = {rate}, for = '2s', keys = 5, clients = 3 }} }}, {steps}]"
    )
}

#[test]
fn a_healthy_workload_of_any_length_does_not_hide_the_steps_after_it() {
    for rate in [50, 1_500] {
        for (steps, wanted) in [
            ("{ crash = 'C' }, { crash = 'D' }, { get = { key = 'key1', via = 'A' } }", "✕ The get failed"),
            ("{ put = { key = 'cart', value = 'tea' } }", "put tea"),
            ("{ leave = 'C' }", "C has left"),
        ] {
            let texts = drawn("", &after_workload(rate, steps), "760x400");
            assert!(texts.contains(wanted) && !texts.contains("0 failed"), "{rate}, {steps}: {texts}");
        }
    }
    let file = after_workload(50, "{ leave = 'C' }");
    assert_eq!(compared(&mut run(&file), "w=3", |pair| pair.best_view()), StageView::REBALANCING);
    let caption = compared(&mut run(&file), "w=3", |pair| pair.caption(pair.best_view()).whole());
    assert_eq!(caption, "No request fails or is stale on either side.");
}

#[test]
fn compared_counts_name_no_settings_that_came_later() {
    let texts = drawn("versus=r=3", &after_workload(50, "{ set = { w = 1 } }"), "960x440");
    assert!(texts.contains("100 ok") && !texts.contains("W 1"), "{texts}");
}

#[test]
fn the_axis_of_a_long_workload_grows_with_it() {
    let texts = drawn("at=20s", "ringside = 2\nstep = [{ workload = { rate = 5, for = '1h' } }]", "760x400");
    assert!(texts.contains("30 s") && !texts.contains("min"), "{texts}");
}
