//! Each cell of a scoreboard against the report of that side's run, and its rows against the rules for which measures get one.

use std::ops::Range;

use ringside_core::{Span, Versions};
use ringside_report::Report;
use ringside_scene::compare::Pair;
use ringside_scene::text::{grouped, rounded_up};
use ringside_scene::{Ink, Mark, Scene, Shape, StageView};
use ringside_sim::{Claim, Recording};
use serde_json::Value as Json;

use super::samples::copies;
use super::split::Split;
use super::{OUTAGE, compared, run, story};
use crate::pictures::dice::Dice;
use crate::pictures::outcomes::drawn;

/// A row of the text alternative.
#[derive(Debug)]
pub(super) struct Score {
    label: String,
    cells: [String; 2],
    is_pale: bool,
}

/// The scoreboard of a file, in sentences.
pub(super) fn scores(file: &str, versus: &str) -> String {
    compared(&mut run(file), versus, |pair| pair.describe(StageView::RING).remove(0))
}

fn rows(pair: &Pair<'_>) -> Vec<Score> {
    let text = pair.describe(StageView::RING).remove(0) + " ";
    let row = |sentence: &str| {
        let (label, values) = sentence.split_once(": ")?;
        let (values, is_pale) =
            values.strip_suffix(", which may be chance").map_or((values, false), |it| (it, true));
        let (left, right) = values.split_once(" against ")?;
        Some(Score { label: label.to_owned(), cells: [left, right].map(str::to_owned), is_pale })
    };
    text.split(". ").filter_map(row).collect()
}

/// One side's run, and its report.
struct Side<'a> {
    run: &'a Recording,
    json: Json,
}

impl<'a> Side<'a> {
    fn of(scene: &Scene<'a>) -> Self {
        let run = scene.view().recording;
        Self { run, json: serde_json::from_str(&Report::of(run).to_json()).expect("it is JSON") }
    }

    fn requests(&self, is_counted: impl Fn(&Json) -> bool) -> usize {
        self.json["ops"].as_array().expect("it has requests").iter().filter(|op| is_counted(op)).count()
    }

    fn is_lww(&self) -> bool {
        self.run.setup().config.versions == Versions::LastWriteWins
    }

    /// Each count with its label. Stale copies are left to [`copies`], which needs right clocks.
    fn counts(&self) -> [(&'static str, usize); 8] {
        let run = self.run;
        let losses = run.losses(&run.snapshot(run.len()));
        assert_eq!(losses.lost + losses.discarded, run.lost_writes(&run.snapshot(run.len())).len());
        let split = Split::at(run, run.len()).keys.len();
        let has_siblings =
            |op: &Json| op["kind"] == "get" && op["values"].as_array().is_some_and(|it| it.len() > 1);
        [
            ("Lost writes", losses.lost),
            ("Keys with a split brain", split),
            ("Failed requests", self.requests(|op| op["outcome"] != "ok" && !op["outcome"].is_null())),
            ("Requests without an answer", self.requests(|op| op["outcome"].is_null())),
            ("Stale gets", self.requests(|op| op["stale"] == true)),
            ("Keys that keep only one side’s value", if self.is_lww() { split } else { 0 }),
            ("Concurrent writes discarded", losses.discarded),
            ("Gets that returned siblings", self.requests(has_siblings)),
        ]
    }

    fn stale_copies(&self) -> usize {
        let end = self.run.load_period(self.run.len()).and_then(|it| it.ends).unwrap_or(self.run.len());
        let last = self.run.trace().requests().iter().next_back().expect("it has requests");
        let planned_end =
            self.run.trace().requests().iter().next().expect("it has requests").start + Span::from_secs(3);
        assert!(last.start < planned_end);
        copies(self.run, self.run.trace().time_of(end).min(planned_end))[0]
    }

    fn latency(&self, kind: &str, rank: &str) -> String {
        let ms = self.json["metrics"]["latency_ms"][kind][rank].as_f64();
        ms.map_or_else(
            || "none".to_owned(),
            |ms| rounded_up(Span::from_micros((ms * 1_000.0).round() as u64)),
        )
    }

    fn verdict(&self, property: Claim) -> &Json {
        let mut all = self.json["claims"].as_array().expect("it has properties").iter();
        &all.find(|it| it["claim"] == property.name()).expect("it is checked")["verdict"]
    }

    fn guarantee(&self, property: Claim) -> ringside_sim::guarantee::Guarantee {
        self.run.guarantee(property, &self.run.snapshot(self.run.len()))
    }
}

fn is_within_chance([one, other]: [usize; 2]) -> bool {
    one != other && one.abs_diff(other) as f64 <= 2.0 * ((one + other) as f64).sqrt()
}

/// Checks that a scoreboard has exactly the rows that the two runs call for, and returns them.
pub(super) fn check(pair: &Pair<'_>, file: &str) -> Vec<Score> {
    let scores = rows(pair);
    let sides = pair.scenes().each_ref().map(Side::of);
    let place = format!("{scores:#?}\n{file}");
    let row = |label: &str| scores.iter().find(|it| it.label == label);
    let versions_differ = sides[0].is_lww() != sides[1].is_lww();
    let discards = sides.each_ref().map(|it| it.run.losses(&it.run.snapshot(it.run.len())).discarded > 0);
    let one_side_discards = discards[0] != discards[1];
    for (index, ((label, left), (_, right))) in
        sides[0].counts().into_iter().zip(sides[1].counts()).enumerate()
    {
        let applies = if label == "Stale gets" {
            !versions_differ
        } else {
            index < 5 || label == "Concurrent writes discarded" || versions_differ || one_side_discards
        };
        let wanted = (applies && left + right > 0).then(|| [left, right].map(grouped));
        assert_eq!(row(label).map(|it| it.cells.clone()), wanted, "{label}: {place}");
        let may_be_ruled_out = left.min(right) == 0 && !label.contains("equests");
        if let Some(row) = row(label).filter(|_| !may_be_ruled_out || label == "Lost writes") {
            assert_eq!(
                row.is_pale,
                label != "Lost writes" && is_within_chance([left, right]),
                "{label}: {place}"
            );
        }
    }
    if !file.contains("skew") {
        let counts = sides.each_ref().map(Side::stale_copies);
        let wanted =
            (!versions_differ && counts != [0; 2]).then(|| (counts.map(grouped), is_within_chance(counts)));
        assert_eq!(
            row("Stale copies after the workload").map(|it| (it.cells.clone(), it.is_pale)),
            wanted,
            "{place}"
        );
    }
    for kind in ["put", "get"] {
        let [medians, tails] = ["p50", "p99"].map(|rank| sides.each_ref().map(|it| it.latency(kind, rank)));
        let [median, tail] =
            [format!("Median of successful {kind}s"), format!("99 % of successful {kind}s within")]
                .map(|it| row(&it));
        assert_eq!(median.map(|it| &it.cells), (medians[0] != medians[1]).then_some(&medians), "{place}");
        assert!(tail.map_or(median.is_some() || tails[0] == tails[1], |it| it.cells == tails), "{place}");
    }
    for property in Claim::ALL {
        check_property(property, &sides, &scores, &place);
    }
    scores
}

fn check_property(property: Claim, sides: &[Side<'_>; 2], scores: &[Score], place: &str) {
    let row = |label: &str| scores.iter().find(|it| it.label.eq_ignore_ascii_case(label));
    let violated = sides.each_ref().map(|it| it.verdict(property) == "broken");
    let guarantees = sides.each_ref().map(|it| it.guarantee(property));
    let guaranteed = [0, 1].map(|side| guarantees[side].is_intact() && !violated[side]);
    let Some(own) = row(&property.name().replace('-', " ")) else {
        let counts: &[&str] = match property.name() {
            "fresh-reads" => &["Stale gets"],
            "no-lost-writes" => &["Lost writes", "Concurrent writes discarded"],
            "causal-siblings" => &["Keys that keep only one side’s value", "Concurrent writes discarded"],
            _ => &[],
        };
        let is_counted =
            counts.iter().filter_map(|label| row(label)).any(|it| it.cells.contains(&"0".to_owned()));
        let is_checked = sides.iter().all(|it| it.verdict(property) != "not-applicable");
        let differs = violated[0] != violated[1]
            || guaranteed[0] != guaranteed[1] && guarantees[0].is_given() != guarantees[1].is_given();
        assert!(!differs || is_counted || !is_checked, "{property:?} has no row: {place}");
        return;
    };
    assert_eq!(own.cells.each_ref().map(|it| it == "violated"), violated, "{property:?}: {place}");
    assert_eq!(own.cells.each_ref().map(|it| it == "guaranteed"), guaranteed, "{property:?}: {place}");
    assert_eq!(
        own.is_pale,
        guaranteed == [false; 2] && property != Claim::NoLostWrites,
        "{property:?}: {place}"
    );
}

/// Checks that the marks have each row of the text alternative on one line, in a pale ink if chance can explain it.
pub(super) fn assert_drawn(scores: &[Score], marks: &[Mark], file: &str) {
    let text = |mark: &'_ Mark| {
        if let Shape::Text { at, text, .. } = &mark.shape {
            Some((text.clone(), at.y, mark.fill))
        } else {
            None
        }
    };
    let texts: Vec<_> = marks.iter().filter_map(text).collect();
    let all = texts.iter().map(|it| it.0.as_str()).collect::<Vec<_>>().join(" ");
    for Score { label, cells: [left, right], is_pale } in scores {
        assert!(all.contains(&format!("{label} {left} {right}")), "{label}: {all}\n{file}");
        let is_row = |two: &[(String, f64, Option<Ink>)]| {
            [&two[0].0, &two[1].0] == [left, right]
                && (two[0].1 - two[1].1).abs() < 0.01
                && two.iter().all(|it| (it.2 == Some(Ink::Muted)) == *is_pale)
        };
        assert!(texts.windows(2).any(is_row), "{label}: {all}\n{file}");
    }
    assert_eq!(
        all.matches("by chance").count(),
        usize::from(scores.iter().any(|it| it.is_pale)),
        "{all}\n{file}"
    );
}

/// Returns the labels of the rows that it has met.
fn check_comparisons(seeds: Range<u64>) -> Vec<String> {
    let mut met = Vec::new();
    for seed in seeds {
        let mut dice = Dice::new(seed ^ 0x5c0e);
        let settings = dice.pick(&[
            "quorum = 'strict'",
            "quorum = 'sloppy'",
            "quorum = 'strict', w = 1",
            "timeout = '20s'",
        ]);
        let until = dice.pick(&["", "", "until = '3001ms'\n"]);
        let file = story(seed, settings).replace("seed =", &format!("{until}seed ="));
        let other_versions = if file.contains("lww") { "versions=dotted" } else { "versions=lww" };
        let versus = dice.pick(&[
            other_versions,
            other_versions,
            "r=1",
            "w=3",
            "timeout=1s",
            "vnodes=3",
            "read_repair=off",
        ]);
        let file = format!("{file}\n# versus {versus}");
        let scores = compared(&mut run(&file), versus, |pair| check(pair, &file));
        met.extend(scores.into_iter().map(|it| it.label));
    }
    met
}

#[test]
fn each_cell_agrees_with_the_report_and_no_row_is_missing() {
    assert!(check_comparisons(0..6).len() > 12);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn the_cells_of_many_scoreboards_agree_with_the_reports() {
    let met = check_comparisons(crate::pictures::chosen_seeds().unwrap_or(6..120));
    for label in [
        "Lost writes",
        "Keys with a split brain",
        "Requests without an answer",
        "Concurrent writes discarded",
        "Read your writes",
    ] {
        assert!(met.iter().any(|it| it == label), "{label}");
    }
}

#[test]
fn a_setting_without_effect_has_a_pale_row_for_its_failures() {
    let mut pale = 0;
    for seed in 0..4 {
        let file = format!(
            "ringside = 2\nseed = {seed}\ncluster.quorum = 'strict'\nnetwork.delay = 'exponential 3ms'
            step = [{{ workload = {{ rate = 100, for = '3s', keys = 20, clients = 4 }} }}, {{ at = '1s', network = {{ loss = '20%' }} }}]"
        );
        let scores = compared(&mut run(&file), "anti_entropy=700ms", |pair| check(pair, &file));
        assert!(scores.iter().filter(|it| it.label.contains("Median")).all(|it| it.is_pale), "{scores:?}");
        pale += scores.iter().filter(|it| it.label == "Failed requests" && it.is_pale).count();
    }
    assert!(pale > 0);
}

#[test]
fn a_difference_that_a_guarantee_explains_is_not_pale() {
    let told = scores(OUTAGE, "quorum=sloppy");
    assert!(told.starts_with("A strict quorum against a sloppy quorum. Failed requests: 181 against 0. Stale gets: 0 against 2. "), "{told}");
    assert!(!told.contains("Fresh reads"), "its stale gets are counted: {told}");
    let split = "ringside = 2\nnetwork.between.delay = '40ms'
        cluster = { preset = 'cassandra', datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] } }
        step = [
          { at = '0ms', workload = { rate = 60, for = '4s', clients = 3, keys = 2 } },
          { at = '1s', partition = [['east'], ['west']] },
          { at = '3s', heal = true },
        ]";
    let told = scores(split, "w=quorum");
    assert!(told.contains("Keys with a split brain: 2 against 0. Failed requests: 0 against "), "{told}");
    assert!(
        told.contains("one side’s value: 2 against 0. Concurrent writes discarded: 0 against "),
        "{told}"
    );
    assert!(
        !told.contains("No lost writes"),
        "slower puts overlap, which must not look worse than a split brain: {told}"
    );
}

#[test]
fn a_side_without_stale_gets_does_not_look_as_safe_as_one_that_guarantees_fresh_reads() {
    let calm = "ringside = 2\ncluster.quorum = 'strict'\nstep = [{ workload = { rate = 20, for = '2s' } }]";
    for versus in ["quorum=sloppy", "r=1"] {
        assert!(scores(calm, versus).contains("Fresh reads: guaranteed against not guaranteed."), "{versus}");
    }
    assert!(!scores(calm, "r=3").contains("Fresh reads"), "both sides have the guarantee");
    assert_eq!(
        scores(calm, "hint_window=4h"),
        "No request fails or is stale on either side, and no measure differs."
    );
}

#[test]
fn other_versions_replace_staleness_and_other_tokens_get_a_note() {
    let split = "ringside = 2\ncluster = { versions = 'lww', nodes = 2, n = 2, r = 1, w = 1 }
        step = [{ workload = { rate = 10, for = '20s', keys = 10, clients = 4 } }, { at = '2s', partition = [['A'], ['B']] }]";
    let told = scores(split, "versions=dotted");
    assert!(
        told.contains("Keys that keep only one side’s value: 9 against 0.") && !told.contains("Stale "),
        "{told}"
    );
    assert!(scores(split, "versions=dotted").ends_with("last-write-wins defines it by timestamps."));
    for (versus, has_note) in [("vnodes=16", true), ("salt=3", true), ("r=2", false)] {
        assert_eq!(scores(split, versus).contains("where the tokens fell"), has_note, "{versus}");
    }
}

#[test]
fn the_end_of_the_file_ends_either_side() {
    let file = "ringside = 2\nuntil = '4s'\ncluster = { nodes = 3, quorum = 'strict', w = 3, timeout = '1s' }
        step = [{ workload = { rate = 10, for = '2s', reads = '0%' } }, { at = '1s', pause = 'C' }]";
    let told = scores(file, "timeout=1m");
    assert!(
        told.contains("Failed requests: 10 against 0. Requests without an answer: 0 against 10."),
        "{told}"
    );
    let told = scores(&file.replace("timeout = '1s'", "timeout = '1m'"), "timeout=1s");
    assert!(
        told.contains("Failed requests: 0 against 10. Requests without an answer: 10 against 0."),
        "{told}"
    );
}

#[test]
fn medians_of_zero_do_not_hide_the_tails() {
    let file = "ringside = 2\ncluster = { nodes = 3, r = 1, w = 1 }\nstep = [{ workload = { rate = 100, for = '2s', keys = 20 } }]";
    let told = scores(file, "n=2");
    assert!(
        told.contains("99 % of successful puts within: 0 ms against 3 ms.") && !told.contains("Median"),
        "{told}"
    );
}

#[test]
fn plots_give_way_to_the_table_and_a_bare_figure_has_none() {
    for size in ["760", "360", "760x330", "360x200", "900x170"] {
        let texts = drawn("versus=quorum=sloppy", OUTAGE, size);
        assert!(texts.contains("Failed requests 181 0 Stale gets 0 2"), "{size}: {texts}");
        assert_eq!(
            texts.contains("D down") && texts.contains("hints"),
            !size.contains('x'),
            "{size}: {texts}"
        );
    }
    for options in ["bare", "hide=tally", "at=2s"] {
        let texts = drawn(&format!("versus=quorum=sloppy {options}"), OUTAGE, "760");
        assert!(!texts.contains("Failed requests"), "{options}: {texts}");
    }
}
