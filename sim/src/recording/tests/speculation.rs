//! The latency of gets under Cassandra's rules, while a replica is down or slow.

use crate::history::trace::What;
use crate::model::references::OpOutcome;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::{Span, Wake};
use std::collections::BTreeSet;

/// 2,000 gets on six nodes, after a step.
fn gets_after(step: &str, delay: &str, seed: u64) -> Recording {
    let text = format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ preset = 'cassandra', nodes = 6 }}\nnetwork.delay = '{delay}'
        step = [{{ {step} }}, {{ workload = {{ rate = 100, for = '20s', keys = 300, reads = '100%' }} }}]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_story(u64::MAX);
    run
}

fn retries(run: &Recording) -> usize {
    run.trace().events().iter().filter(|event| matches!(event.what, What::Woke(_, Wake::SlowRead(_)))).count()
}

#[test]
fn every_get_at_another_node_takes_two_round_trips_at_most() {
    let faults = [
        "crash = 'C'",
        "pause = 'C'",
        "slow = { node = 'C', factor = 200 }",
        "slow = { node = 'C', factor = 5000 }",
    ];
    for (seed, fault) in (0..).zip(faults) {
        for (delay, round_trip) in [("1ms", 2), ("uniform 1ms 3ms", 6), ("uniform 10ms 20ms", 40)] {
            let run = gets_after(fault, delay, seed);
            for get in run.trace().requests().iter().filter(|get| run.setup().name(get.via) != "C") {
                let end = get.end.as_ref().unwrap();
                let took = end.at.since(get.start);
                let most = Span::from_millis(2 * round_trip) + Span::from_micros(1);
                assert!(
                    end.outcome == OpOutcome::Ok && took <= most,
                    "{fault}, {delay}: {} took {took}",
                    get.id
                );
            }
        }
    }
}

#[test]
fn a_slow_replica_is_soon_asked_only_in_a_retry() {
    let run = gets_after("slow = { node = 'C', factor = 20 }", "uniform 1ms 3ms", 0);
    let trace = run.trace();
    let late = trace.requests().iter().filter(|get| get.start.as_micros() > 3_000_000);
    let at_once = late
        .flat_map(|get| get.sent.iter().map(|id| trace.message(*id)).filter(|read| read.sent == get.start));
    let asked: BTreeSet<&str> = at_once.map(|read| run.setup().name(read.envelope.to)).collect();
    assert_eq!(asked, BTreeSet::from(["A", "B", "D", "E", "F"]));
}

#[test]
fn about_one_get_in_a_hundred_makes_a_retry_in_a_healthy_cluster() {
    assert_eq!(retries(&gets_after("note = true", "1ms", 0)), 0, "no read is slower than another");
    assert_eq!(retries(&gets_after("network.delay = '30ms'", "1ms", 0)), 0, "nodes know of the new delay");
    for delay in ["uniform 1ms 3ms", "exponential 2ms", "lnkd-ssd"] {
        let retries = retries(&gets_after("note = true", delay, 1));
        assert!((5..=60).contains(&retries), "{delay}: {retries} of 2,000");
    }
}
