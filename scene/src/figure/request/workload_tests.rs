//! No figure of a workload looks safer than its run.

use super::Request;
use crate::story::Story;
use ringside_sim::{Recording, ScenarioFile};

fn open(story: &str) -> Recording {
    Recording::open(ScenarioFile::parse(&format!("ringside = 2\n{story}")).unwrap(), Vec::new())
}

fn request(options: &[(&str, &str)]) -> Request {
    let mut request = Request::default();
    for (name, value) in [("size", "760x440")].iter().chain(options) {
        request.set(name, value).unwrap();
    }
    request
}

/// The texts that a figure draws, without its text alternative.
fn drawn(story: &str, options: &[(&str, &str)]) -> String {
    let svg = request(options).svg(&mut open(story)).unwrap();
    let texts = svg.split("<text").skip(1).filter_map(|it| it.split_once('>')?.1.split("</text>").next());
    texts.collect::<Vec<_>>().join(" ")
}

#[track_caller]
fn assert_draws(story: &str, options: &[(&str, &str)], wanted: &str) {
    let texts = drawn(story, options);
    assert!(texts.contains(wanted), "{wanted}: {texts}\n{story}");
}

/// Under last-write-wins, the hints of a node with a fast clock overwrite newer writes after the workload's end.
fn late_handoff(versions: &str) -> String {
    format!(
        "cluster = {{ nodes = 3, versions = '{versions}', r = 1, w = 1 }}
        step = [{{ skew = {{ node = 'A', by = '10s' }} }}, {{ partition = [['A']] }},
            {{ at = '10ms', workload = {{ rate = 50, for = '2s', keys = 20, reads = '0%' }} }},
            {{ at = '1980ms', heal = true }}]"
    )
}

#[test]
fn the_count_has_the_writes_that_are_lost_after_the_last_answer() {
    for wanted in ["✕ 9 writes lost", "100 ok"] {
        assert_draws(&late_handoff("lww"), &[], wanted);
    }
}

#[test]
fn either_compared_side_has_the_writes_that_are_lost_after_the_last_answer() {
    assert_draws(&late_handoff("lww"), &[("versus", "versions=dotted")], "✕ 9 writes lost");
    assert_draws(&late_handoff("dotted"), &[("versus", "versions=lww")], "✕ 9 writes lost");
}

#[test]
fn an_expected_violation_is_drawn_unless_the_heading_counts_it() {
    let story = |claim: &str, level: u8| {
        format!(
            "cluster = {{ nodes = 3, quorum = 'strict', r = {level}, w = {level} }}
            network.delay = 'exponential 20ms'\nexpect = [{{ claim = '{claim}', verdict = 'broken' }}]
            step = [{{ workload = {{ rate = 200, for = '300ms', keys = 1 }} }}]"
        )
    };
    assert_draws(&story("linearizable", 2), &[], "✕ Violated");
    assert_draws(&story("fresh-reads", 1), &[], "gets stale");
}

#[test]
fn a_failed_request_does_not_hide_lost_writes() {
    let story = "cluster = { nodes = 3, n = 1, quorum = 'strict' }
        step = [{ crash = 'k#1' }, { get.key = 'k' }, { restart = 'k#1' },
            { at = '5s', workload = { rate = 50, for = '2s', keys = 50 } }, { at = '6s', wipe = 'B' }]";
    assert_draws(story, &[], "✕ 9 writes lost");
}

#[test]
fn a_stalled_change_keeps_its_alarm() {
    let story = "step = [{ crash = 'B' }, { at = '10ms', workload = { rate = 20, for = '2s' } },
        { at = '1s', join = 'F' }]";
    assert_draws(story, &[], "waits for B");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_loss_after_a_long_workload_is_drawn() {
    let story = "cluster = { nodes = 3, anti_entropy = 'off' }
        step = [{ at = '1ms', workload = { rate = 200, for = '20s', keys = 5 } },
            { wipe = 'A' }, { wipe = 'B' }, { wipe = 'C' }]";
    assert_draws(story, &[], "✕ 5 writes lost");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_generated_story_that_ends_with_lost_writes_says_so() {
    let skewed = "{ skew = { node = 'A', by = '10s' } }, { partition = [['A']] },";
    let failed = "{ crash = 'k#1' }, { get.key = 'k' }, { restart = 'k#1' },";
    let faults = [
        ("versions = 'lww', r = 1, w = 1", skewed, "{ at = '*', heal = true }"),
        ("n = 1", "", "{ at = '*', crash = 'B' }, { at = '*', remove = 'B' }"),
        ("n = 1", "", "{ at = '*', wipe = 'B' }, { join = 'D' }"),
        ("n = 1, quorum = 'strict'", failed, "{ at = '*', wipe = 'B' }"),
    ];
    let mut with_loss = 0;
    for seed in 0..60 {
        let (settings, before, fault) = faults[seed % 4];
        let fault = fault.replace('*', ["5300ms", "5700ms", "5975ms", "6010ms", "8s"][seed % 5]);
        let delay = ["1ms", "exponential 5ms", "exponential 30ms"][seed % 3];
        let story = format!(
            "seed = {seed}\ncluster = {{ nodes = 3, {settings} }}\nnetwork.delay = '{delay}'
            step = [{before} {{ at = '5s', workload = {{ rate = 50, for = '1s', keys = 10 }} }}, {fault}]"
        );
        let mut run = open(&story);
        run.run_story(u64::MAX);
        let lost = run.losses(&run.snapshot(run.len())).lost;
        let forms = match lost {
            0 => continue,
            1 => ["✕ 1 write lost".to_owned(), " is lost".to_owned()],
            _ => [format!("✕ {lost} writes lost"), format!("and {} more are lost", lost - 1)],
        };
        let texts = drawn(&story, &[]);
        assert!(forms.iter().any(|form| texts.contains(form)), "{lost} lost: {texts}\n{story}");
        with_loss += 1;
    }
    assert!(with_loss > 30, "{with_loss}");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn a_long_workload_is_drawn_and_compared_to_its_end() {
    let story = "cluster = { nodes = 3, quorum = 'strict' }
        step = [{ workload = { rate = 500, for = '80s', keys = 5 } }, { at = '79s', crash = 'A' }, { at = '79s', crash = 'B' }]";
    assert_draws(story, &[], "of 40,000 failed");
    let options = [("versus", "w=1"), ("caption", "W is free")];
    assert_draws(story, &options, "Failed requests 501 254");
    assert_eq!(request(&[("versus", "w=1"), ("size", "760")]).warnings(&mut open(story)).unwrap(), [""; 0]);
}

#[test]
fn a_workload_beyond_the_memory_limit_has_no_figure_unless_its_moment_is_named() {
    let story =
        "cluster = { nodes = 9, n = 1, r = 1, w = 1 }\nstep = [{ workload = { rate = 100, for = '20s' } }]";
    let svg = |options: &[(&str, &str)], megabytes: u64| {
        request(options).svg(&mut open(story).with_room(megabytes << 20))
    };
    for options in [&[][..], &[("view", "charts")], &[("versus", "n=2")]] {
        let why = svg(options, 1).unwrap_err();
        assert!(why.starts_with("the run is too long: it reaches its memory limit after "), "{why}");
    }
    assert!(svg(&[("at", "1s")], 1).is_ok() && svg(&[("versus", "n=2")], 20).is_ok());
    let why = svg(&[("versus", "n=9 r=9 w=9")], 20).unwrap_err();
    assert!(why.starts_with("with these settings, the run is too long"), "{why}");
}

#[test]
fn a_harmless_request_during_a_workload_does_not_replace_its_count() {
    let story = |at: &str| {
        format!(
            "network.delay = 'exponential 5ms'\ncluster.quorum = 'strict'
            step = [{{ workload = {{ rate = 200, for = '1s', keys = 1 }} }}, {{ at = '{at}', get.key = 'key1' }}]"
        )
    };
    for at in ["300ms", "510ms", "720ms", "990ms"] {
        assert_draws(&story(at), &[], "201 of 201 ok");
        assert_draws(&story(at), &[("versus", "r=3")], "Median of successful gets");
    }
    assert!(!drawn(&story("2s"), &[]).contains("201 ok"), "a later request is the point");
}

#[test]
fn the_guarantee_of_fresh_reads_goes_by_the_settings_under_load() {
    let story = "cluster = { nodes = 3, quorum = 'strict' }
        step = [{ at = '1ms', workload = { rate = 20, for = '2s' } }, { at = '3s', set.w = 3 }, { get.key = 'k' }]";
    assert_draws(story, &[("versus", "r=1")], "Fresh reads guaranteed not guaranteed");
}

#[test]
fn a_later_join_does_not_hide_the_lost_writes_of_a_compared_side() {
    let story = "cluster = { nodes = 3, n = 1 }
        step = [{ at = '1ms', workload = { rate = 50, for = '2s', keys = 50, reads = '0%' } },
            { at = '1s', wipe = 'B' }, { at = '3s', join = 'D' }]";
    assert_draws(story, &[("versus", "n=2")], "writes lost");
}

#[test]
fn a_lost_datacenter_fails_the_requests_of_its_clients_unless_they_roam() {
    let story =
        "cluster = { preset = 'cassandra', centres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] } }
        step = [{ crash = 'west', at = '1s' }, { at = '0s', workload = { rate = 20, for = '2s' } }]";
    let roaming = story.replace("centres", "client_routing = 'any', centres");
    assert_eq!(request(&[]).warnings(&mut open(&roaming)).unwrap(), [""; 0]);
    for wanted in ["Client routing = any", "0 failed", "of 40 failed"] {
        assert_draws(story, &[("versus", "client_routing=any")], wanted);
    }
}

const OUTAGE: &str = "cluster.quorum = 'strict'
    step = [{ workload = { rate = 50, for = '4s', keys = 5 } }, { at = '1s', crash = 'C' }, { at = '2s', crash = 'D' }]";

#[test]
fn a_figure_that_has_no_room_for_the_timeline_gets_a_warning() {
    let mut warned = 0;
    for size in ["400x200", "400x300", "400x400", "400x600", "400", "600x150", "760x440"] {
        for (name, value) in [("view", "ring"), ("view", "charts"), ("tune", "r")] {
            let options = [("size", size), (name, value)];
            let warnings = request(&options).warnings(&mut open(OUTAGE)).unwrap().concat();
            let has_lane = drawn(OUTAGE, &options).contains("C down");
            assert_eq!(
                warnings.contains("leaves out the workload's timeline"),
                !has_lane,
                "{options:?}: {warnings}"
            );
            warned += usize::from(!has_lane);
        }
    }
    assert!(warned > 0);
    assert_eq!(request(&[("hide", "tally")]).warnings(&mut open(OUTAGE)).unwrap(), [""; 0]);
}

#[test]
fn a_scoreboard_that_displaces_the_timelines_gets_a_warning() {
    let warnings = |size| {
        request(&[("size", size), ("versus", "r=1 w=3")]).warnings(&mut open(OUTAGE)).unwrap().concat()
    };
    assert_eq!(
        warnings("760x200"),
        "the figure leaves out the timelines of both sides; --size 760 shows everything"
    );
    assert_eq!([warnings("760"), warnings("360")], [""; 2]);
}

#[test]
fn the_overlap_has_the_latest_request_of_a_workload_whatever_its_key() {
    for millis in (500..4_000).step_by(370) {
        let at = format!("{millis}ms");
        let svg = request(&[("view", "overlap"), ("at", &at)]).svg(&mut open(OUTAGE));
        assert!(svg.as_ref().is_ok_and(|svg| !svg.contains("no put or get yet")), "{at}: {svg:?}");
    }
}

#[test]
fn the_outcome_of_a_workload_is_its_end_although_other_steps_come_first() {
    let mut run = open(OUTAGE);
    run.run_to_end();
    let outcome = Story::of(&run).outcome_of(&run, 0).unwrap();
    assert_eq!(run.traffic(outcome).counts().ended(), 200);
}
