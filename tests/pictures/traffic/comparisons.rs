//! A comparison has the harm to data that only one side suffers, and blames no side for what both have.

use std::ops::Range;

use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::figure::Request;
use ringside_scene::{Scene, StageView};
use ringside_sim::Verdict;

use super::scoreboard::scores;
use super::{at, compared, run};
use crate::pictures::dice::Dice;
use crate::pictures::outcomes::drawn;

fn caption(file: &str, versus: &str) -> String {
    let caption = compared(&mut run(file), versus, |pair| pair.caption(StageView::RING).whole());
    assert!(caption.matches(". ").count() <= 1, "more than two sentences: {caption}");
    caption
}

#[test]
fn a_write_that_only_one_side_loses_is_named_in_every_picture() {
    const LOSS: &str = "the acknowledged eggs is lost only with W = 1.";
    let file = "ringside = 2\ndata.cart = 'milk'\ncluster = { quorum = 'strict', w = 1 }
        step = [{ partition = [['cart#1']] }, { put = { key = 'cart', value = 'eggs' } }, { wipe = 'cart#1' }, { heal = true }]";
    for (file, versus) in [(file, "w=2"), (&file.replace("w = 1", "w = 2"), "w=1")] {
        assert!(caption(file, versus).starts_with(&format!("In the end, {LOSS}")));
        for size in ["960", "358", "640x350"] {
            let texts = drawn(&format!("versus={versus}"), file, size);
            assert!(texts.contains(LOSS), "{size}: {texts}");
        }
    }
    assert!(!caption(file, "r=3").contains("only with"), "both sides lose it");
}

#[test]
fn a_scripted_request_does_not_hide_the_lost_writes_of_both_sides() {
    let file = "ringside = 2\ndata.cart = 'milk'\ncluster = { nodes = 3, quorum = 'strict' }
        step = [
          { workload = { rate = 50, for = '1s', keys = 20, reads = '0%' } },
          { wipe = 'A' }, { wipe = 'B' }, { wipe = 'C' }, { crash = 'B' }, { crash = 'C' }, { get = { key = 'tea', via = 'A' } },
        ]";
    let told = scores(file, "r=1");
    assert!(told.contains("Lost writes: "), "{told}");
}

#[test]
fn deleted_data_that_comes_back_on_one_side_is_named() {
    let file = "ringside = 2\ndata.cart = 'milk'
        cluster = { preset = 'cassandra', nodes = 3, gc_grace_seconds = 10, hinted_handoff = false }
        step = [{ crash = 'C' }, { delete = { key = 'cart', via = 'A' } }, { at = '30s', restart = 'C' }, { at = '40s', repair = 'C' }]";
    let texts = drawn("versus=w=all", file, "960");
    assert!(texts.contains("In the end, deleted data comes back only with W = local-quorum."), "{texts}");
}

#[test]
fn a_figure_warns_of_what_affects_either_side() {
    let sloppy =
        "ringside = 2\ndata.cart = 'milk'\ncluster = { nodes = 4, r = 'quorum', quorum = 'sloppy', read_repair = 'off' }
        step = [{ crash = 'cart#2' }, { crash = 'cart#3' }, { at = '60s', get = { key = 'cart', via = 'cart#1' } }]";
    for (file, versus) in
        [(sloppy, "quorum=strict"), (&sloppy.replace("'sloppy'", "'strict'"), "quorum=sloppy")]
    {
        let mut request = Request::default();
        request.set("versus", versus).expect("it is a setting");
        let warnings = request.warnings(&mut run(file)).expect("there is a figure");
        assert!(
            matches!(&warnings[..], [only] if only.starts_with("With a sloppy quorum: The get")),
            "{warnings:?}"
        );
    }
}

#[test]
fn a_warning_that_holds_for_both_sides_names_neither() {
    let file = "ringside = 2\ncluster = { preset = 'cassandra', rules = 'dynamo' }\nstep = [{ get = { key = 'cart' } }]";
    let mut request = Request::default();
    request.set("versus", "r=1").expect("it is a setting");
    let warnings = request.warnings(&mut run(file)).expect("there is a figure");
    assert!(
        matches!(&warnings[..], [only] if only.starts_with("This run has Cassandra's settings")),
        "{warnings:?}"
    );
}

/// A story of deletes that a partition keeps from some replicas until their tombstones are gone, around up to two workloads.
fn with_deletes_and_workloads(seed: u64) -> String {
    let mut dice = Dice::new(seed);
    let mut steps = vec![format!("partition = [{}]", dice.pick(&["['A']", "['A', 'B']", "['C', 'E']"]))];
    steps.push(format!("skew = {{ node = 'D', by = '{}' }}", dice.pick(&["0s", "5s"])));
    for value in 0..=dice.below(6) {
        let request = format!("key = '{}', via = '{}'", dice.pick(&["a", "b"]), dice.pick(&["A", "B", "D"]));
        steps.push(match dice.below(3) {
            0 => format!("delete = {{ {request} }}"),
            1 => format!("get = {{ {request} }}"),
            _ => format!("put = {{ {request}, value = 'v{value}' }}"),
        });
    }
    steps.push("plus = '2s', heal = true".to_owned());
    for _ in 0..dice.pick(&[0, 0, 1, 2]) {
        let place = dice.pick(&[0, 1, steps.len()]);
        steps.insert(place, "workload = { rate = 20, for = '1s', keys = 10 }".to_owned());
    }
    format!(
        "ringside = 2\nseed = {seed}\ndata = {{ a = 'old', b = 'old' }}
        cluster = {{ r = 1, w = 1, quorum = 'strict', versions = '{}', tombstones = '500ms' }}\nstep = [{{ {} }}]",
        dice.pick(&["lww", "dotted"]),
        steps.join(" }, { ")
    )
}

/// The file as a counterexample: with the expectation of the first property that its run violates, if any.
fn expecting_its_violation(file: &str) -> String {
    let run = run(file);
    let violated = run.judge(run.len()).into_iter().find(|it| it.verdict == Verdict::Broken);
    let expectation =
        violated.map(|it| format!("\nexpect = [{{ claim = '{}', verdict = 'broken' }}]", it.claim.name()));
    file.to_owned() + &expectation.unwrap_or_default()
}

fn check_that_equal_runs_look_equal(seeds: Range<u64>) {
    for file in seeds.map(with_deletes_and_workloads).flat_map(|file| [expecting_its_violation(&file), file])
    {
        // No hint gets that old, so both sides have the same run.
        let (caption, sides) = compared(&mut run(&file), "hint_window=4h", |pair| {
            let seen = |scene: &Scene<'_>| {
                (scene.view().key().cloned(), scene.best_view().name(), StageView::CHARTS.describe(scene))
            };
            (pair.alternative(StageView::RING), pair.scenes().each_ref().map(seen))
        });
        assert!(
            !caption.contains("only with")
                && !caption.contains("chance")
                && !caption.contains(" against violated"),
            "{caption}\n{file}"
        );
        assert_eq!(sides[0], sides[1], "{file}");
    }
}

#[test]
fn both_sides_of_equal_runs_show_the_same_harm_requests_and_key() {
    check_that_equal_runs_look_equal(0..12);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn both_sides_of_many_equal_runs_show_the_same() {
    check_that_equal_runs_look_equal(12..400);
}

#[test]
fn the_right_side_counts_all_workloads_of_a_file() {
    let file = "ringside = 2\ncluster = { nodes = 3, quorum = 'strict' }
        step = [
          { workload = { rate = 100, for = '3s', keys = 10 } }, { at = '1s', crash = 'C' }, { at = '2s', restart = 'C' },
          { at = '5s', workload = { rate = 100, for = '2s', keys = 10 } },
        ]";
    let told = scores(file, "w=3");
    assert!(told.contains("Failed requests: 0 against 54."), "{told}");
}

#[test]
fn deleted_data_that_comes_back_on_both_sides_is_blamed_on_neither() {
    let file = "ringside = 2\ndata = { a = '1', b = '1', c = '1' }
        cluster = { r = 1, w = 1, quorum = 'strict', versions = 'lww', tombstones = '500ms' }
        step = [
          { partition = [['A', 'B']] }, { delete = { key = 'a', via = 'D' } }, { put = { key = 'b', value = 'v1', via = 'C', client = 'c1' } },
          { put = { key = 'c', value = 'v2', via = 'B', client = 'c2' } }, { delete = { key = 'c', via = 'A' } }, { plus = '2s', heal = true },
        ]";
    let told = caption(file, "r=2");
    assert!(!told.contains("only with"), "{told}");
}

#[test]
fn writes_that_only_one_side_discards_are_counted() {
    let file = "ringside = 2\nnetwork.delay = '10ms'
        cluster = { nodes = 3, versions = 'lww', quorum = 'strict', r = 3, w = 1 }
        step = [{ workload = { rate = 200, for = '1s', keys = 2, clients = 4 } }]";
    let told = scores(file, "w=3");
    assert!(told.contains("Concurrent writes discarded: 0 against "), "{told}");
}

#[test]
fn both_sides_end_on_the_key_that_both_lose() {
    let mut left = run("ringside = 2\ncluster = { nodes = 4, n = 1, r = 1, w = 1 }\nring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { cart = 5, user = 25 } }
        step = [{ put = { key = 'cart', value = 'tea' } }, { put = { key = 'user', value = 'ada' } }, { wipe = 'A' }]");
    let comparison = Comparison::new(&mut left, 0, Some("hint_window=4h")).expect("it can be compared");
    let end = Progress::at(comparison.last());
    let keys = at(&left, comparison.spots(&left, end)[0], |story, view| {
        comparison
            .show(story, view, end, |pair| pair.scenes().map(|it| it.view().key().map(ToString::to_string)))
    });
    assert_eq!(keys.each_ref().map(Option::as_deref), [Some("cart"); 2]);
}
