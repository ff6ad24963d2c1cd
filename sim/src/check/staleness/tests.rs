//! The diagnosis that pictures use is that of the report, and a report names nothing that had no part.

use super::*;
use crate::analysis::explore::draw;
use crate::check::reason::Reason;
use crate::check::{Evidence, fresh_reads};
use crate::model::claim::{Claim, Verdict};
use crate::model::scenario::ScenarioFile;
use std::collections::BTreeMap;

const RING: &str = "ring = { tokens = { A = 10, B = 20, C = 30, D = 40, E = 50 }, keys = { k = 5 } }";

fn run(file: impl Into<ScenarioFile>) -> Recording {
    let mut recording = Recording::open(file.into(), Vec::new());
    recording.run_to_end();
    recording
}

/// The explanations of the violated properties, by the name of each.
fn violations(cluster: &str, steps: &str) -> BTreeMap<&'static str, String> {
    let text = format!("ringside = 2\ncluster = {{ {cluster} }}\n{RING}\nstep = [{steps}]");
    let recording = run(ScenarioFile::parse(&text).unwrap());
    let violated =
        recording.judge(recording.len()).into_iter().filter(|checked| checked.verdict == Verdict::Broken);
    violated.map(|checked| (checked.claim.name(), checked.why)).collect()
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn on_generated_runs_pictures_get_the_cause_of_the_report_and_no_cause_names_another_key() {
    let mut compared = 0;
    for seed in 0..400 {
        let recording = run(draw::scenario(seed));
        let (trace, snapshot) = (recording.trace(), recording.snapshot(recording.len()));
        let evidence =
            Evidence { setup: recording.setup(), trace, position: recording.len(), snapshot: &snapshot };
        if let Some((_, Some(Reason::Stale { write, get, cause }))) =
            fresh_reads::check(&History::new(evidence)).occurrence
        {
            let [write, get] = [write, get].map(|request| trace.op(request).unwrap());
            assert_eq!(recording.staleness(write, get), Some(cause), "seed {seed}");
            compared += 1;
        }
        for checked in recording.judge(recording.len()) {
            let Some(first) = checked.ops.first().and_then(|id| trace.op_named(id)) else { continue };
            let is_about_one_key = checked.claim.is_about_reads() || checked.claim == Claim::NoLostWrites;
            let words = checked.why.split([' ', ',', '\'']).map(|word| word.trim_end_matches(['.', ':']));
            let mut named = words.filter_map(|word| trace.op_named(word));
            assert!(!is_about_one_key || named.all(|op| op.key == first.key), "seed {seed}: {}", checked.why);
        }
    }
    assert!(compared > 20, "{compared}");
}

#[test]
fn a_wrong_clock_is_blamed_and_not_a_fallback_that_did_no_harm() {
    let steps = "{ at = '1s', put = { id = 'w1', key = 'k', value = 'old', via = 'A' } }, { skew = { node = 'A', by = '-1h' } },
        { crash = 'B' }, { crash = 'C' }, { put = { id = 'w2', key = 'k', value = 'new', via = 'A' } },
        { restart = 'B' }, { restart = 'C' }, { plus = '60s', get = { key = 'k', via = 'A', r = 'all' } }";
    let why = &violations("versions = 'lww'", steps)["fresh-reads"];
    assert!(why.ends_with("w2 got its timestamp from the wrong clock of A."), "{why}");
}

#[test]
fn of_several_wrong_clocks_the_one_that_decided_is_blamed() {
    for key in ["other", "k"] {
        let steps = format!(
            "{{ skew = {{ node = 'E', by = '1ms' }} }}, {{ put = {{ id = 'w0', key = '{key}', value = 'x', via = 'E' }} }},
            {{ plus = '1s', put = {{ id = 'w1', key = 'k', value = 'old', via = 'A' }} }},
            {{ plus = '1s', skew = {{ node = 'B', by = '-1h' }} }}, {{ put = {{ id = 'w2', key = 'k', value = 'new', via = 'B' }} }},
            {{ get = {{ key = 'k', via = 'A' }} }}"
        );
        let violations = violations("versions = 'lww', quorum = 'strict'", &steps);
        for property in ["fresh-reads", "read-your-writes", "linearizable", "no-lost-writes"] {
            let why = &violations[property];
            assert!(why.ends_with("w2 got its timestamp from the wrong clock of B."), "{property}: {why}");
        }
    }
}

#[test]
fn a_hint_at_any_is_no_sloppy_quorum() {
    let steps = "{ partition = [['D']] }, { put = { id = 'w1', key = 'k', value = 'v', via = 'D' } },
        { after = 'w1', get = { key = 'k', via = 'A' } }";
    let why = &violations("preset = 'cassandra', w = 'any', r = 'all'", steps)["fresh-reads"];
    assert!(why.ends_with("at W = any, the coordinator's hint acknowledged w1: D kept it for A."), "{why}");
}
