//! No figure looks safer than its run: it has each kind of harm, and says what it has not counted.

use ringside_core::Time;
use ringside_scene::StageView;
use ringside_sim::lesson::Spot;
use serde_json::Value as Json;

use super::{OUTAGE, Report, at, run};
use crate::pictures::dice::Dice;
use crate::pictures::outcomes::drawn;

#[track_caller]
fn shows(options: &str, file: &str, wanted: &[&str]) {
    for size in ["760", "358"] {
        let texts = drawn(options, &format!("ringside = 2\n{file}"), size);
        for words in wanted {
            let is_right =
                words.strip_prefix('!').map_or_else(|| texts.contains(words), |not| !texts.contains(not));
            assert!(is_right, "{words} with {options} at {size}: {texts}");
        }
    }
}

const SPLIT: &str = "step = [
    { workload = { rate = 100, for = '6s', keys = 5, clients = 4 } },
    { at = '1s', partition = [['A', 'B'], ['C', 'D', 'E']] },
    { at = '5s', heal = true },
]";

#[test]
fn a_split_brain_stands_beside_failures_and_stale_gets() {
    shows("", SPLIT, &["gets failed", "gets stale", "split brain on 5 keys", "became siblings", "!so far"]);
    shows("at=4s", SPLIT, &["5 keys written on both sides of the split", "so far"]);
    shows("", &format!("cluster.versions = 'lww'\n{SPLIT}"), &["5 kept only one side’s value"]);
    let later = format!("cluster.versions = 'lww'\n{}", SPLIT.replace("'5s'", "'8s'"));
    shows("", &later, &["5 kept only one side’s value"]);
    let small = drawn("", &format!("ringside = 2\n{SPLIT}"), "320x220");
    assert!(["failed", "stale", "split brain"].iter().all(|harm| small.contains(harm)), "{small}");
}

#[test]
fn an_outage_of_all_puts_is_not_diluted_by_the_gets() {
    let file = "cluster = { nodes = 3, quorum = 'strict', w = 3 }
        step = [{ crash = 'C' }, { workload = { rate = 50, for = '2s', reads = '90%' } }]";
    let puts = run(&format!("ringside = 2\n{file}")).traffic(u64::MAX).puts().counts().all();
    shows("", file, &[&format!("✕ {puts} of {puts} puts failed")]);
    shows(
        "",
        &format!("{file}\nwords.'{{n}} of {{all}} failed' = '{{n}}/{{all}}'"),
        &[&format!("✕ {puts}/100")],
    );
}

#[test]
fn an_author_keeps_the_texts_for_released_labels() {
    let words =
        "[words]\n'{n} of {all} failed' = '{n}/{all} Fehler'\n'{n} requests a second' = '{n} pro Sekunde'";
    shows("at=4s", &format!("{SPLIT}\n{words}"), &["Fehler", "100 pro Sekunde"]);
}

#[test]
fn requests_that_wait_for_their_timeout_are_not_called_ok() {
    let file = "cluster = { preset = 'cassandra', nodes = 3, w = 'all' }
        step = [{ workload = { rate = 100, for = '4s', keys = 50 } }, { at = '1s', link = { from = 'A', to = 'C', cut = true } }]";
    shows("at=900ms", file, &["90 of 90 ok", "!overdue"]);
    shows("at=4500ms", file, &["failed so far", "!the first"]);
    shows("at=1900ms", file, &[" overdue so far", "!ok so far"]);
}

#[test]
fn a_count_says_that_a_workload_has_more_to_send() {
    let file = "step = [{ workload = { rate = 20, for = '2s' } }, { at = '4s', workload = { rate = 20, for = '1s' } }]";
    shows("at=1020ms", file, &["21 of 21 ok so far", "the first 21 requests"]);
    shows("at=3s", file, &["40 of 40 ok so far"]);
    shows("", file, &["60 of 60 ok", "!so far", "!the first"]);
}

#[test]
fn requests_that_still_wait_when_the_run_ends_are_harm() {
    let file = "until = '4s'\ncluster = { preset = 'riak', nodes = 3, quorum = 'strict', w = 3 }
        step = [{ workload = { rate = 20, for = '4s', reads = '0%' } }, { at = '2s', pause = 'C' }]";
    shows("", file, &["✕ 40 without an answer", "!so far", "!the first", "!last "]);
}

#[test]
fn each_partition_has_its_lane_and_only_a_heal_is_called_one() {
    let file = format!(
        "cluster.versions = 'lww'\n{}",
        SPLIT.replace("heal = true", "partition = [['A', 'B', 'C']]")
    );
    shows("", &file, &["partition A and B | C, D and E", "partition A, B and C | D and E", "!kept only"]);
    for file in [file.clone(), file.replace("lww", "dotted")] {
        let run = run(&format!("ringside = 2\n{file}"));
        let told = ringside_scene::traffic::sentences(&run, &run.snapshot(run.len())).join(" ");
        assert!(told.contains("split wrote 5 keys") && !told.contains("heal"), "{told}");
    }
}

/// A workload in datacenters of three nodes each, whose links get these faults after a second.
fn between_datacenters(datacenters: &str, faults: &[&str]) -> String {
    let steps: String =
        faults.iter().map(|fault| format!("{{ at = '1s', link = {{ {fault} }} }}, ")).collect();
    format!(
        "network = {{ delay = 'uniform 1ms 3ms', between.delay = '40ms' }}
        cluster = {{ preset = 'cassandra', datacenters = {{ east = ['e1', 'e2', 'e3'], west = ['w1', 'w2', 'w3'], {datacenters} }} }}
        step = [{{ workload = {{ rate = 100, for = '4s', keys = 5, clients = 6 }} }}, {steps}]"
    )
}

#[test]
fn a_split_brain_needs_each_coordinator_cut_off_from_all_acks_of_the_other() {
    let both_ways = |fault| {
        ["from = 'east', to = 'west'", "from = 'west', to = 'east'"].map(|link| format!("{link}, {fault}"))
    };
    let third = "mid = ['m1', 'm2', 'm3']";
    for (datacenters, fault) in [("", "cut = true"), ("", "loss = '100%'"), (third, "cut = true")] {
        let faults = both_ways(fault);
        shows("", &between_datacenters(datacenters, &[&faults[0], &faults[1]]), &["split brain on 5 keys"]);
    }
    for fault in ["from = 'e1', to = 'w1', cut = true", "from = 'east', to = 'west', cut = true"] {
        shows("", &between_datacenters("", &[fault]), &["!split brain"]);
    }
}

#[test]
fn stale_copies_show_whatever_the_timeout_and_on_a_hot_key() {
    let peak = |file: &str| {
        let run = run(&format!("ringside = 2\n{file}"));
        let times: Vec<Time> = (1..40).map(|tenths| Time::from_micros(tenths * 100_000)).collect();
        run.copy_samples(&times).iter().map(|sample| sample.stale).max()
    };
    // Under last-write-wins, the puts of a hot key in the west would replace all that is late from the east.
    for (preset, keys) in [("dynamo", 1), ("riak", 1), ("cassandra", 50)] {
        for (fault, stale) in [
            ("crash = 'C'", 1),
            ("partition = [['C']]", 1),
            ("link = { from = 'east', to = 'west', delay = '1s' }", 1),
            ("link = { from = 'east', to = 'west', delay = '200ms' }", 0),
        ] {
            let file = format!(
                "cluster = {{ preset = '{preset}', w = 1, datacenters = {{ east = ['A', 'B'], west = ['C'] }}, rf = {{ east = 2, west = 1 }} }}
                step = [{{ workload = {{ rate = 200, for = '4s', keys = {keys}, reads = '0%' }} }}, {{ at = '1s', {fault} }}]"
            );
            assert!(peak(&file).is_some_and(|peak| peak.min(1) == stale), "{:?}\n{file}", peak(&file));
        }
    }
}

#[test]
fn the_row_of_hints_says_that_they_merge() {
    let file = "cluster.nodes = 4\nstep = [{ workload = { rate = 50, for = '4s', keys = 5 } }, { at = '1s', crash = 'C' }]";
    shows("", file, &["hints, merged by key"]);
    shows("at=3500ms", file, &["hints, merged by key"]);
    shows("", &format!("{file}\nwords.'hints held' = 'Hinweise'"), &["Hinweise", "!merged"]);
}

#[test]
fn one_crash_does_not_slow_the_gets_of_the_cassandra_preset() {
    let file = "cluster = { preset = 'cassandra', nodes = 3 }
        step = [{ workload = { rate = 50, for = '3s', keys = 10, reads = '100%' } }, { at = '1s', crash = 'C' }]";
    shows("", file, &["150 of 150 ok", "99 % within 4.1 ms"]);
}

#[test]
fn a_figure_counts_as_many_lost_writes_as_the_report() {
    for seed in 0..16 {
        let mut dice = Dice::new(seed);
        let mut nodes = ["A", "B", "C", "D", "E"];
        nodes.rotate_left(dice.below(5));
        let mut steps: Vec<String> = nodes.iter().map(|node| format!("{{ wipe = '{node}' }}")).collect();
        if seed % 4 != 0 {
            steps.insert(3 + dice.below(3), "{ get = { key = 'cart' } }".to_owned());
        }
        let expectation = dice.pick(&["", "expect = [{ claim = 'no-lost-writes', verdict = 'broken' }]"]);
        let file = format!(
            "ringside = 2\nseed = {seed}\nfiller = 60\ndata.cart = 'milk'\ncluster.preset = 'cassandra'\nstep = [{}]\n{expectation}",
            steps.join(", ")
        );
        let run = run(&file);
        let lost = run.reported_losses(&run.snapshot(run.len())).len();
        let texts = drawn("", &file, "760");
        let has_count = texts.contains(&format!("{lost} writes lost"))
            || texts.contains(&format!("and {} more", lost - 1));
        assert!(has_count, "{lost}: {texts}\n{file}");
    }
}

/// C misses a delete, and returns after the tombstone has been collected.
fn resurrection(workload: &str) -> String {
    format!(
        "data.cart = 'milk'
        cluster = {{ preset = 'cassandra', nodes = 3, gc_grace_seconds = 10, hinted_handoff = false }}
        step = [
          {{ crash = 'C' }}, {{ delete = {{ key = 'cart', via = 'A' }} }}, {{ workload = {{ {workload} }} }},
          {{ at = '30s', restart = 'C' }}, {{ at = '40s', repair = 'C' }},
        ]"
    )
}

#[test]
fn no_workload_hides_deleted_data_that_comes_back() {
    shows("", &resurrection("rate = 20, for = '20s'"), &["The deleted milk came back"]);
    shows("", &resurrection("rate = 10, for = '45s'"), &["came back"]);
    shows("at=44s", &resurrection("rate = 10, for = '45s'"), &["Deleted data came back", "!back so far"]);
    shows("at=39s", &resurrection("rate = 10, for = '45s'"), &["!came back"]);
    let stale_get = "{ at = '31s', get = { key = 'cart', via = 'C', r = 'one' } }, { at = '40s'";
    shows("", &resurrection("rate = 20, for = '20s'").replace("{ at = '40s'", stale_get), &["came back"]);
    let without = "versus=gc_grace_seconds=1000";
    shows(without, &resurrection("rate = 5, for = '20s'"), &["Deleted data came back"]);
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn no_long_workload_hides_deleted_data_that_comes_back() {
    shows("", &resurrection("rate = 300, for = '20s', keys = 20"), &["The deleted milk came back"]);
    shows("", &resurrection("rate = 150, for = '45s', keys = 20"), &["came back"]);
}

#[test]
fn a_membership_change_does_not_hide_a_failed_request() {
    let put = "{ put = { key = 'cart', value = 'eggs', via = 'C' } }";
    let file =
        |steps: &str| format!("data.cart = 'milk'\ncluster.nodes = 3\nstep = [{{ leave = 'A' }}, {steps}]");
    shows("", &file(&format!("{{ leave = 'B' }}, {put}")), &["The put failed"]);
    shows("", &file(put), &["A has left"]);
}

#[test]
fn the_report_says_which_gets_are_stale() {
    let run = run(&format!("ringside = 2\n{SPLIT}"));
    let json: Json = serde_json::from_str(&Report::of(&run).to_json()).expect("it is JSON");
    let ops = json["ops"].as_array().expect("it has requests");
    for (told, op) in ops.iter().zip(run.trace().requests()) {
        let has_read = told["kind"] == "get" && told["outcome"] == "ok";
        assert_eq!(told["stale"].as_bool(), has_read.then(|| run.missed_write(op).is_some()), "{told}");
    }
    assert!(ops.iter().any(|op| op["stale"] == true));
}

#[test]
fn a_percentile_is_never_rounded_down() {
    let file = "cluster = { nodes = 3, timeout = '5s' }\nnetwork.delay = '524ms'
        step = [{ workload = { rate = 10, for = '1s', reads = '100%' } }]";
    shows("", file, &["median 1.05 s, slowest 1.05 s"]);
    let run = run(&format!("ringside = 2\n{file}"));
    let told = ringside_scene::traffic::sentences(&run, &run.snapshot(run.len())).join(" ");
    assert!(told.contains("half took at most 1.05 s"), "{told}");
}

#[test]
fn a_text_alternative_has_the_count_once() {
    let run = run(OUTAGE);
    let end = run.load_period(run.len()).and_then(|load| load.ends).expect("it has ended");
    let text = at(&run, Spot { position: end, at: run.trace().time_of(end) }, |story, view| {
        story.show(view, false, |scene| StageView::RING.alternative(scene))
    });
    assert_eq!(text.matches("800 requests: ").count(), 1, "{text}");
}
