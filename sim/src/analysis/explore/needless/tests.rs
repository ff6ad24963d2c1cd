//! Each check passes on seeded runs that are made to provoke its fault, and notices a trace that has it.

use super::*;
use crate::check::warnings::warnings;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use crate::support::rng::{Purpose, Rng};

const SEEDS: u64 = 150;
const FOUR_NODES: &str = "ring = { tokens = { A = 10, B = 20, C = 30, D = 40 }, keys = { k = 5 } }";
const TWO_DATACENTERS: &str = "datacenters = { east = ['e1', 'e2', 'e3', 'e4', 'e5'], west = ['w1', 'w2', 'w3'] }, \
    n = { east = 3, west = 3 }, w = 'local-quorum'";
const EAST: &str = "ring = { tokens = { e1 = 10, e2 = 20, e3 = 30, e4 = 40, e5 = 50 }, keys = { k = 5 } }";

fn run(text: &str) -> Recording {
    let mut run = Recording::open(ScenarioFile::parse(&format!("ringside = 2\n{text}")).unwrap(), Vec::new());
    run.run_to_end();
    run
}

fn checked(run: &Recording) -> Option<String> {
    needless_failure(run.setup(), run.trace())
}

fn outcome(run: &Recording) -> OpOutcome {
    run.trace().requests()[0].end.as_ref().unwrap().outcome
}

fn pick<T: Copy>(rng: &mut Rng, all: &[T]) -> T {
    all[usize::try_from(rng.below(all.len() as u64)).unwrap()]
}

/// Only one replica is up, and its probe is lost, so D stands in for the first.
fn stand_in(seed: u64, w: u32, live: &str) -> Recording {
    let down = ["A", "B", "C"].into_iter().filter(|node| *node != live);
    let crashes: Vec<String> = down.map(|node| format!("{{ crash = '{node}' }}")).collect();
    run(&format!(
        "seed = {seed}\ncluster = {{ w = {w} }}\n{FOUR_NODES}\nstep = [{}, {{ drop = {{ kind = 'read', to = '{live}' }} }},
        {{ put = {{ key = 'k', value = 'v', via = 'D' }} }}]",
        crashes.join(", ")
    ))
}

/// The west has long been down when two replicas of the east crash.
fn dead_datacenter(seed: u64, quorum: &str, via: &str) -> Recording {
    run(&format!(
        "seed = {seed}\ncluster = {{ {TWO_DATACENTERS}, quorum = '{quorum}' }}\n{EAST}\nstep = [{{ crash = 'west' }},
        {{ at = '60s', crash = 'e2' }}, {{ crash = 'e3' }}, {{ put = {{ key = 'k', value = 'v', via = '{via}' }} }}]"
    ))
}

#[test]
fn a_put_succeeds_if_its_coordinator_and_one_replica_store_it_whichever_that_is() {
    for (seed, live) in (0..12).zip(["A", "B", "C"].into_iter().cycle()) {
        let run = stand_in(seed, 2, live);
        assert_eq!((outcome(&run), checked(&run)), (OpOutcome::Ok, None), "seed {seed}");
        let put = &run.trace().requests()[0];
        let is_for_a_silent_owner =
            |(hint, _): &(crate::model::references::Hinted, u64)| run.setup().name(hint.owner) != live;
        assert!(
            put.hinted
                .iter()
                .any(|hint| is_for_a_silent_owner(hint) && hint.1 <= put.end.as_ref().unwrap().position)
        );
    }
}

#[test]
fn a_coordinator_and_one_replica_are_never_three_acks_and_a_shared_slot_is_noticed() {
    let run = stand_in(1, 3, "A");
    assert_eq!((outcome(&run), checked(&run)), (OpOutcome::Unknown, None));
    let mut trace = run.trace().clone();
    let is_kept = |note: &Note| !matches!(note, Note::StandsIn { owner, .. } if *owner != NodeId(0));
    trace.records().events.change_where(
        0,
        |_| true,
        |event| event.notes = event.notes.iter().filter(|note| is_kept(note)).cloned().collect(),
    );
    let why = needless_failure(run.setup(), &trace).unwrap();
    assert!(why.contains("D and A had both stored it"), "{why}");
}

#[test]
fn hints_for_a_dead_datacenter_leave_the_fallbacks_to_the_live_one() {
    for (seed, via) in (0..6).zip(["e1", "e4", "e5"].into_iter().cycle()) {
        let run = dead_datacenter(seed, "sloppy", via);
        assert_eq!((outcome(&run), checked(&run)), (OpOutcome::Ok, None), "seed {seed}");
    }
    // A strict quorum needs no fallback, and gives the hints to the spare nodes at once.
    let strict = dead_datacenter(1, "strict", "e1");
    assert_eq!(checked(&strict), None);
    let mut sloppy = strict.setup().clone();
    sloppy.config.quorum = Quorum::Sloppy;
    let why = needless_failure(&sloppy, strict.trace()).unwrap();
    assert!(why.contains("e4 could have stood in for e2"), "{why}");
}

/// D has not heard that A, the only replica, has left. It learns that from A's decline. `fault` happens just before the request.
fn outdated_ring(request: &str, fault: &str) -> Recording {
    run(&format!(
        "cluster = {{ n = 1, r = 1, w = 1, quorum = 'strict' }}\n{FOUR_NODES}
        step = [{{ at = '1ms', hold = {{ kind = 'gossip', to = 'D' }} }}, {{ at = '2ms', leave = 'A' }}, {{ at = '9999ms', {fault} }},
            {{ at = '10s', {request} }}, {{ at = '10001ms', release = {{}} }}]"
    ))
}

#[test]
fn a_declined_request_goes_to_the_new_owner_and_one_that_does_not_is_noticed() {
    for request in ["get = { key = 'k', via = 'D' }", "put = { key = 'k', value = 'v', via = 'D' }"] {
        let healthy = outdated_ring(request, "note = true");
        assert_eq!(outcome(&healthy), OpOutcome::Ok, "{request}");
        assert!(healthy.trace().repeated_writes().is_empty(), "no write is made twice");

        let run = outdated_ring(request, "crash = 'B'");
        assert_eq!((outcome(&run), checked(&run)), (OpOutcome::Failed, None), "{request}");
        let mut trace = run.trace().clone();
        let began = trace.ops()[0].start_at;
        trace
            .op_mut(ringside_core::RequestId(0))
            .sent
            .retain(|id| run.trace().message(*id).envelope.to != NodeId(1));
        for index in began..run.len() {
            let event = trace.records().events.get_mut(index).unwrap();
            let kept = event.notes.iter().filter(|note| !matches!(note, Note::Coordinates { .. }));
            event.notes = kept.cloned().collect();
        }
        let why = needless_failure(run.setup(), &trace).unwrap();
        assert!(why.contains("D knew the new ring after A had declined"), "{why}");
    }
}

/// A healthy cluster under load, in which a node leaves or joins while gossip is slow.
fn ring_change(seed: u64) -> String {
    let rng = &mut Rng::new(seed, Purpose::Scenario);
    let n = 1 + rng.below(3);
    let (r, w) = (1 + rng.below(n), 1 + rng.below(n));
    let quorum = pick(rng, &["strict", "sloppy"]);
    let versions = pick(rng, &["dotted", "lww"]);
    let reads = pick(rng, &["read_fanout = 'all'", "read_fanout = 'needed'", "read_repair = 'blocking'"]);
    let change = pick(rng, &["leave = 'A'", "leave = 'C'", "join = 'F'"]);
    format!(
        "seed = {seed}\ncluster = {{ nodes = 5, n = {n}, r = {r}, w = {w}, quorum = '{quorum}', versions = '{versions}', {reads} }}
        step = [{{ at = '1ms', workload = {{ rate = 60, for = '8s', keys = 30 }} }}, {{ at = '200ms', {change} }}]"
    )
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn in_a_healthy_cluster_a_ring_change_fails_a_request_only_if_its_forward_meets_a_moved_range() {
    let mut declined = 0;
    for seed in 0..SEEDS {
        let text = ring_change(seed);
        let run = run(&text);
        let trace = run.trace();
        assert_eq!(crate::analysis::explore::audit(&run), None, "{text}");
        declined += trace.requests().iter().filter(|op| trace.declines(op).next().is_some()).count();
        for op in trace.requests().iter().filter(|op| op.end.as_ref().unwrap().outcome != OpOutcome::Ok) {
            let is_forwarded =
                op.sent.iter().any(|id| trace.message(*id).envelope.message.kind() == Kind::Forward);
            assert!(is_forwarded && op.coordinator.is_none(), "{}: {:?}\n{text}", op.id, op.end);
            let told = warnings(&run, &run.snapshot(run.len())).concat();
            assert!(told.contains("its range had moved"), "{told}\n{text}");
        }
    }
    assert!(declined > 50, "{declined}");
}

#[test]
fn a_response_from_before_a_leave_fails_no_request() {
    let datacenters = "datacenters = { east = ['e1', 'e2', 'e3'], west = ['w1'] }, n = { east = 1, west = 1 }, w = 'local-quorum'";
    let counts_in_its_datacenter = format!(
        "cluster = {{ {datacenters}, preset = 'cassandra', timeout = '20s' }}
        ring = {{ tokens = {{ w1 = 10, e1 = 30, e2 = 40, e3 = 50 }}, keys = {{ k = 5 }} }}
        step = [{{ at = '1ms', hold = {{ kind = 'write-ack', to = 'e3' }} }}, {{ at = '2ms', put = {{ key = 'k', value = 'v', via = 'e3' }} }},
            {{ at = '10ms', leave = 'e1' }}, {{ at = '9s', release = {{}} }}]"
    );
    let attracts_no_forward = format!(
        "cluster = {{ n = 1, r = 1, w = 1, quorum = 'strict', timeout = '20s' }}\n{FOUR_NODES}
        step = [{{ at = '1ms', hold = {{ kind = 'read-reply', to = 'D' }} }}, {{ at = '2ms', put = {{ key = 'k', value = 'v', via = 'D' }} }},
            {{ at = '10ms', leave = 'A' }}, {{ at = '9s', release = {{}} }}]"
    );
    for text in [counts_in_its_datacenter, attracts_no_forward] {
        assert_eq!(outcome(&run(&text)), OpOutcome::Ok, "{text}");
    }
}

#[test]
fn a_declined_slot_stays_in_its_datacenter() {
    let run = run(
        "cluster = { preset = 'cassandra', datacenters = { east = ['e1', 'e2', 'e3'], west = ['w1', 'w2'] }, n = { east = 1, west = 1 } }
        ring = { tokens = { w1 = 10, w2 = 20, e1 = 30, e2 = 40, e3 = 50 }, keys = { k = 5 } }
        step = [{ at = '1ms', hold = { kind = 'gossip', to = 'e3' } }, { at = '2ms', leave = 'w1' }, { at = '5s', leave = 'e1' },
            { at = '12s', get = { key = 'k', via = 'e3' } }, { at = '12001ms', release = {} }]",
    );
    let get = &run.trace().requests()[0];
    assert_eq!((outcome(&run), run.trace().declines(get).count()), (OpOutcome::Ok, 1));
}

#[test]
fn a_duplicate_of_a_decline_needs_no_second_retry() {
    let run = run(&format!(
        "cluster = {{ n = 1, r = 1, w = 1, quorum = 'strict' }}\n{FOUR_NODES}
        step = [{{ at = '1ms', hold = {{ kind = 'gossip', to = 'D' }} }}, {{ at = '2ms', leave = 'A' }}, {{ at = '9999ms', crash = 'B' }},
            {{ at = '10s', get = {{ key = 'k', via = 'D' }} }}, {{ at = '10001ms', release = {{}} }},
            {{ at = '10200ms', replay = {{ kind = 'read-reply', from = 'A' }} }}]"
    ));
    assert_eq!(run.trace().declines(&run.trace().requests()[0]).count(), 2);
    assert_eq!((outcome(&run), checked(&run)), (OpOutcome::Failed, None));
}
