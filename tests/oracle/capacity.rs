//! Known answers about nodes with a capacity: throughput in proportion to the nodes, the waits of an M/D/1 queue, a hot key, and
//! recovery. The figures are those of a separate prototype of the same rules, and each is held within a tenth.

use ringside_core::{Span, Time};
use ringside_sim::trace::WorkFact;
use ringside_sim::{Recording, ScenarioFile};

fn run(cluster: &str, steps: &str) -> Recording {
    let text = format!(
        "ringside = 2\ncluster = {{ capacity = 100, anti_entropy = 'off', partitioning = 'even', {cluster} }}\n\
         network.delay = 'uniform 1ms 4ms'\nstep = [{steps}]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).expect("the scenario is valid"), Vec::new());
    run.run_to_end();
    run
}

const fn second(number: u64) -> Time {
    Time::from_micros(number * 1_000_000)
}

/// The successes a second of a workload of ten seconds, without its first two.
fn throughput(nodes: u32, rate: u32, keys: &str) -> f64 {
    let run = run(
        &format!("nodes = {nodes}"),
        &format!("{{ workload = {{ rate = {rate}, for = '10s', {keys} }} }}"),
    );
    let counts = run.traffic(run.len()).begun_within(second(2)..second(10));
    (counts.ok + counts.stale) as f64 / 8.0
}

#[track_caller]
fn assert_near(found: f64, expected: f64) {
    assert!((found - expected).abs() <= expected / 10.0, "{found} is not within a tenth of {expected}");
}

#[test]
fn throughput_grows_in_proportion_to_the_nodes() {
    for (nodes, expected) in [(3, 106.0), (6, 202.0), (12, 398.0), (24, 804.0)] {
        assert_near(throughput(nodes, 130 * nodes / 3, "keys = 5000"), expected);
    }
}

#[test]
fn more_nodes_do_not_help_a_hot_key() {
    for (nodes, expected) in [(8, 157.0), (16, 163.0)] {
        assert_near(throughput(nodes, 200, "keys = 1000, zipf = 2"), expected);
    }
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn work_waits_as_long_as_in_an_m_d_1_queue() {
    for (rate, expected_ms) in [(1_600, 5.0), (2_560, 20.0)] {
        let workload =
            format!("{{ workload = {{ rate = {rate}, for = '30s', keys = 1000000, reads = '100%' }} }}");
        let run = run("nodes = 32, n = 1, r = 1, w = 1, timeout = '2s', gossip = 'off'", &workload);
        let work = run.trace().work_between(0, run.len());
        let waits: Vec<Span> = work
            .iter()
            .filter_map(
                |work| if let WorkFact::Done { waited, .. } = work.fact { Some(waited) } else { None },
            )
            .collect();
        assert_eq!(waits.len(), rate * 30, "each get is one unit");
        assert_near(
            waits.iter().map(|wait| wait.as_micros()).sum::<u64>() as f64 / waits.len() as f64 / 1e3,
            expected_ms,
        );
    }
}

#[test]
fn a_cluster_recovers_within_two_seconds_of_a_burst() {
    let steps = "{ workload = { rate = 130, for = '14s', keys = 1000 } }, \
                 { at = '4s', workload = { rate = 130, for = '4s', keys = 1000 } }";
    let run = run("nodes = 5", steps);
    let failed = |from, to| run.traffic(run.len()).begun_within(second(from)..second(to)).failed;
    assert!(failed(4, 8) > 200, "{}", failed(4, 8));
    assert_eq!([failed(0, 3), failed(10, 14)], [0, 0]);
}

#[test]
fn a_replica_that_a_higher_n_adds_without_gossip_works_like_any_other() {
    let gets = ["{ at = '1s', get = { key = 'k', via = 'k#2' } }"; 3].join(", ");
    let ends = |n: u32| {
        let cluster = format!("nodes = 3, n = {n}, r = 1, w = 1, gossip = 'off'");
        let run = run(&cluster, &format!("{{ set = {{ n = 3 }} }}, {gets}"));
        run.trace()
            .requests()
            .iter()
            .map(|op| op.coordinator.map(|(_, at)| run.trace().time_of(at)))
            .collect::<Vec<_>>()
    };
    assert_eq!(ends(1), ends(3));
}
