//! Nodes with a capacity: what waits, what is shed, and what a fault does to a queue.

use crate::check::guarantee::Threat;
use crate::check::warnings::warnings;
use crate::history::trace::{Failure, Loss, What, WorkFact};
use crate::model::act::Act;
use crate::model::capacity::Capacity;
use crate::model::claim::Claim;
use crate::model::scenario::ScenarioFile;
use crate::model::vocabulary::ConfigChange;
use crate::model::workload::{Workload, WorkloadRole};
use crate::recording::Recording;
use crate::share::link::FileLink;
use crate::support::ratio::Ratio;
use crate::support::rng::Rng;
use ringside_core::{Span, Time};

/// One node, whose queue holds four units of 25 ms each.
const ALONE: &str = "nodes = 1, n = 1, r = 1, w = 1, capacity = 40";

fn file(cluster: &str, steps: &str) -> Result<ScenarioFile, String> {
    let text = format!("ringside = 2\ncluster = {{ {cluster} }}\nnetwork.delay = '1ms'\nstep = [{steps}]");
    ScenarioFile::parse(&text).map_err(|error| error.message)
}

fn run(cluster: &str, steps: &str) -> Recording {
    let mut run = Recording::open(file(cluster, steps).expect("the scenario is valid"), Vec::new());
    run.run_to_end();
    run
}

/// This many gets at once, through A.
fn gets(count: usize, at: &str) -> String {
    format!("{{ at = '{at}', get = {{ key = 'k', via = 'A' }} }},").repeat(count)
}

/// When each request ended, in ms, or its failure.
fn ends(run: &Recording) -> Vec<Result<u64, Failure>> {
    let ends = run.trace().requests().iter().filter_map(|op| op.end.as_ref());
    ends.map(|end| end.failure.map_or(Ok(end.at.as_micros() / 1_000), Err)).collect()
}

fn units(run: &Recording) -> usize {
    let work = run.trace().work_between(0, run.len());
    work.iter().filter(|work| matches!(work.fact, WorkFact::Done { .. })).count()
}

#[test]
fn work_waits_in_order_and_what_exceeds_the_queue_is_shed() {
    let run = run(ALONE, &gets(6, "0ms"));
    assert_eq!(ends(&run), [Ok(0), Ok(25), Ok(50), Ok(75), Ok(100), Err(Failure::Overloaded)]);
    let count = |is: fn(&What) -> bool| run.trace().events().iter().filter(|it| is(&it.what)).count();
    assert_eq!(count(|what| matches!(what, What::RequestQueued(..))), 4);
    assert_eq!(count(|what| matches!(what, What::RequestShed(..))), 1);
    let shed = run.trace().requests().last().unwrap();
    assert_eq!(shed.error_by(run.len(), run.setup()).unwrap(), "node A is overloaded");
    let said = warnings(&run, &run.snapshot(run.len())).join(" ");
    assert!(said.contains("failed because of overload: A had a full queue and shed it."), "{said}");
}

#[test]
fn a_request_costs_one_unit_for_each_replica_whichever_node_is_asked() {
    for via in ["A", "B", "C", "D", "E"] {
        for request in ["get = { key = 'k'", "put = { key = 'k', value = 'v'"] {
            let run = run("capacity = 100", &format!("{{ {request}, via = '{via}' }} }}"));
            assert_eq!(units(&run), 3, "{request} through {via}");
        }
    }
}

#[test]
fn preloading_is_free() {
    let file =
        ScenarioFile::parse("ringside = 2\ndata = { a = '1', b = '2' }\ncluster.capacity = 20").unwrap();
    let mut run = Recording::open(file, Vec::new());
    run.run_to_end();
    assert_eq!(units(&run), 0);
    assert_eq!(run.snapshot(0).nodes.iter().map(|node| node.store.len()).sum::<usize>(), 6);
}

#[test]
fn a_high_capacity_is_not_rounded_to_whole_microseconds() {
    let run = run("nodes = 1, n = 1, r = 1, w = 1, capacity = 400000", &gets(401, "0ms"));
    assert_eq!(run.trace().requests().last().unwrap().end.as_ref().unwrap().at, Time::from_micros(1_000));
}

#[test]
fn a_crash_loses_the_queue() {
    let steps =
        gets(3, "0ms") + "{ at = '10ms', crash = 'A' }, { at = '11ms', restart = 'A' }," + &gets(1, "12ms");
    let unanswered = Err(Failure::Unanswered(Span::from_millis(500)));
    assert_eq!(ends(&run(ALONE, &steps)), [Ok(0), unanswered, unanswered, Ok(12)]);
}

#[test]
fn a_resumed_node_works_through_its_queue_and_then_its_backlog() {
    let steps = gets(2, "0ms")
        + "{ at = '10ms', pause = 'A' },"
        + &gets(5, "20ms")
        + "{ at = '100ms', resume = 'A' }";
    let expected = [Ok(0), Ok(100), Ok(125), Ok(150), Ok(175), Ok(200), Err(Failure::Overloaded)];
    assert_eq!(ends(&run(ALONE, &steps)), expected);
}

#[test]
fn lifting_the_limit_drains_the_queue() {
    let steps = gets(4, "0ms") + "{ at = '10ms', set = { capacity = 'none' } }," + &gets(2, "30ms");
    assert_eq!(ends(&run(ALONE, &steps)), [0, 25, 25, 25, 30, 30].map(Ok));
}

#[test]
fn overload_is_the_cause_only_of_requests_that_would_have_succeeded_without_it() {
    let cluster = "nodes = 3, capacity = 20, quorum = 'strict', r = 1, w = 3, failure_detector = 'off'";
    let steps = |fault: &str| {
        let crowd = "{ at = '1ms', get = { key = 'k', via = 'B' } },".repeat(3);
        format!("{fault} {crowd} {{ at = '1ms', put = {{ id = 'w', key = 'k', value = 'v', via = 'A' }} }}")
    };
    let is_blamed = |run: Recording| {
        let put = run.trace().op_named("w").unwrap();
        let was_shed = |id| run.trace().message(id).fate.is_some_and(|fate| fate.lost == Some(Loss::Shed));
        assert!(put.failure().is_some() && put.sent.iter().copied().any(was_shed));
        run.trace().overload(run.setup(), put).is_some()
    };
    assert!(is_blamed(run(cluster, &steps(""))));
    assert!(!is_blamed(run(cluster, &steps("{ at = '0ms', crash = 'C' },"))));
}

#[test]
fn a_shed_write_that_would_not_have_counted_is_no_cause() {
    // The key's replicas are B, C and D, and A is their only fallback.
    let ring = "\nring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys = { k = 20, j = 5 } }";
    let crowd = "{ at = '126ms', get = { key = 'j', via = 'A' } },".repeat(4);
    let text = format!(
        "ringside = 2\ncluster = {{ capacity = 20, quorum = 'strict', w = 3 }}{ring}\nnetwork.delay = '1ms'\nstep = [
         {{ at = '0ms', crash = 'C' }}, {{ at = '1ms', put = {{ id = 'w', key = 'k', value = 'v', via = 'B' }} }}, {crowd}]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_to_end();
    let put = run.trace().op_named("w").unwrap();
    let was_shed = |id| run.trace().message(id).fate.is_some_and(|fate| fate.lost == Some(Loss::Shed));
    assert!(put.failure().is_some() && put.sent.iter().copied().any(was_shed));
    assert_eq!(run.trace().overload(run.setup(), put), None);
}

#[test]
fn overload_is_an_exception_to_a_guarantee_that_needs_messages_in_time() {
    let cluster =
        |capacity| format!("{ALONE}, quorum = 'strict', read_repair = 'blocking'").replace("40", capacity);
    let overload = |capacity, count, property| {
        let run = run(&cluster(capacity), &gets(count, "0ms"));
        let guarantee = run.guarantee(property, &run.snapshot(run.len()));
        guarantee.risks.iter().find(|risk| risk.threat == Threat::Overload).map(|risk| risk.has_occurred)
    };
    assert_eq!(overload("40", 2, Claim::Linearizable), Some(false));
    assert_eq!(overload("40", 6, Claim::Linearizable), Some(true));
    assert_eq!(overload("'none'", 6, Claim::Linearizable), None);
    assert_eq!(overload("40", 6, Claim::FreshReads), None);
}

#[test]
fn a_capacity_that_is_too_low_for_the_timeout_is_refused_wherever_it_is_set() {
    let advice = "make timeout at least 264 ms, or capacity at least 20";
    assert!(file("capacity = 19", "").unwrap_err().contains(advice));
    assert!(file("", "{ set = { capacity = 19 } }").unwrap_err().contains(advice));
    assert!(file("capacity = 20", "{ set = { timeout = '100ms' } }").unwrap_err().contains("at least 50"));
    assert!(file("capacity = 0", "").unwrap_err().contains("or \"none\""));
    let run = run("capacity = 20", "");
    let shorter = ConfigChange { timeout: Some(Span::from_millis(100)), ..ConfigChange::default() };
    assert!(run.admit(0, &Act::Set(shorter)).unwrap_err().contains("at least 50"));
}

#[test]
fn a_capacity_is_kept_in_a_file_and_in_a_link() {
    let file = file("capacity = 200", "{ set = { capacity = 'none' } }").unwrap();
    assert_eq!(file.setup().capacity, Capacity::of(200));
    assert_eq!(ScenarioFile::parse(&file.to_toml()).unwrap(), file);
    assert_eq!(FileLink::parse(&FileLink::to(file.clone()).to_text()).unwrap().file, file);
}

/// A put through A that needs B, whose queue keeps its write for about 100 ms. Each way between the two takes this `delay`.
fn late_put(delay: u64) -> Recording {
    let link = |from, to| {
        format!("{{ at = '0ms', link = {{ from = '{from}', to = '{to}', delay = '{delay}ms' }} }},")
    };
    let crowd = format!("{{ at = '{delay}ms', get = {{ key = 'j', via = 'B' }} }},").repeat(4);
    let put = "{ at = '1ms', put = { id = 'w', key = 'k', value = 'v', via = 'A' } },";
    run(
        "nodes = 2, n = 2, r = 1, w = 2, capacity = 40",
        &[&link("A", "B"), &link("B", "A"), put, &crowd].concat(),
    )
}

#[test]
fn a_wait_is_the_cause_only_if_the_response_would_otherwise_have_been_in_time() {
    let late_nodes = |delay| {
        let run = late_put(delay);
        let put = run.trace().op_named("w").unwrap();
        assert!(matches!(put.failure(), Some(Failure::TooFew { .. })), "{:?}", put.end);
        run.trace().overload(run.setup(), put).map(|it| (it.shed.len(), it.late.len()))
    };
    assert_eq!(late_nodes(100), Some((0, 1)));
    // The round trips of these alone exceed the timeout. In the second, the write is still queued at the timeout.
    assert_eq!([140, 200].map(late_nodes), [None, None]);
}

#[test]
fn a_write_that_another_datacenter_sheds_is_a_cause_only_at_a_level_that_counts_it() {
    let is_blamed = |level: &str| {
        let cluster = format!(
            "capacity = 20, quorum = 'strict', failure_detector = 'off', r = 1, w = '{level}', \
             rf = {{ east = 2, west = 1 }}, datacenters = {{ east = ['A', 'B'], west = ['C'] }}"
        );
        let crowd = "{ at = '1ms', get = { key = 'k', via = 'C' } },".repeat(3);
        let put = "{ at = '1ms', put = { id = 'w', key = 'k', value = 'v', via = 'A' } }";
        let run = run(&cluster, &format!("{{ at = '0ms', crash = 'B' }}, {crowd} {put}"));
        let put = run.trace().op_named("w").unwrap();
        assert!(put.failure().is_some(), "{level}");
        run.trace().overload(run.setup(), put).is_some()
    };
    assert_eq!(["quorum", "local-quorum", "each-quorum"].map(is_blamed), [true, false, false]);
}

#[test]
fn shed_writes_in_one_datacenter_do_not_make_up_for_a_crash_in_another() {
    let cluster = "capacity = 20, quorum = 'strict', failure_detector = 'off', r = 1, w = 'each-quorum', \
                   rf = { east = 2, west = 3 }, datacenters = { east = ['A', 'B'], west = ['C', 'D', 'E'] }";
    let crowd = |via| format!("{{ at = '1ms', get = {{ key = 'k', via = '{via}' }} }},").repeat(3);
    let crowds = ["C", "D", "E"].map(crowd).concat();
    let put = "{ at = '1ms', put = { id = 'w', key = 'k', value = 'v', via = 'A' } }";
    let run = run(cluster, &format!("{{ at = '0ms', crash = 'B' }}, {crowds} {put}"));
    let put = run.trace().op_named("w").unwrap();
    assert_eq!(put.failure(), Some(Failure::TooFew { have: 1, need: 4 }));
    assert_eq!(run.trace().overload(run.setup(), put), None);
}

fn traffic(rate: u32, millis: u64, role: WorkloadRole) -> Act {
    let lasts = Span::from_millis(millis);
    Act::Workload(Workload { clients: 2, rate, keys: 20, zipf: None, reads: Ratio::new(1, 2), lasts, role })
}

/// Five nodes after these manual actions, each at its time in µs.
fn acted(seed: u64, acts: impl IntoIterator<Item = (u64, Act)>) -> Recording {
    let file =
        ScenarioFile::parse(&format!("ringside = 2\nseed = {seed}\nuntil = '8s'")).expect("it is valid");
    let mut run = Recording::open(file, Vec::new());
    for (micros, act) in acts {
        run.run_to_end();
        let at = Time::from_micros(micros);
        run = run.branch(run.position_at(at), at, act).expect("it is possible");
    }
    run.run_to_end();
    run
}

#[test]
fn a_limited_workload_has_its_capacity_until_the_last_request_of_its_continuation() {
    let limit = Capacity::of(50);
    let run = acted(
        1,
        [
            (1_001, traffic(20, 1_000, WorkloadRole::Limited(limit))),
            (501_007, traffic(200, 1_000, WorkloadRole::NewRate)),
        ],
    );
    let requests = run.trace().requests();
    assert_eq!(requests.len(), 11 + 200);
    assert!(requests.iter().all(|op| run.snapshot(op.start_at).capacity == limit));
    assert!(requests.iter().any(|op| op.failure() == Some(Failure::Overloaded)));
    assert_eq!(run.load_period(run.len()).map(|period| period.begins), Some(run.acts()[0].after + 1));
    assert_eq!(run.snapshot(run.len()).capacity, Capacity::Unlimited);
    assert_eq!(
        run.trace().capacities(run.setup(), 0, run.len()),
        [Capacity::Unlimited, limit, Capacity::Unlimited]
    );
}

#[test]
fn the_steps_of_workloads_with_roles_give_the_same_requests() {
    for seed in 0..30 {
        let mut dice = Rng::named(seed, "roles");
        let mut at = 0;
        let acts = (0..6).map(|_| {
            at += 1 + dice.below(700_000);
            let rate = 20 + u32::try_from(dice.below(200)).unwrap();
            let set = ConfigChange { capacity: Some(Capacity::of(80)), ..ConfigChange::default() };
            let act = match dice.below(8) {
                0..3 => traffic(rate, 600, WorkloadRole::Limited(Capacity::of(40))),
                3 | 4 => traffic(rate, 600, WorkloadRole::NewRate),
                5 => traffic(rate, 600, WorkloadRole::Extension),
                6 => Act::StopWorkloads,
                _ => Act::Set(set),
            };
            (at, act)
        });
        let manual = acted(seed, acts);
        let text = manual.file().with_acts(manual.acts()).to_toml();
        let mut written =
            Recording::open(ScenarioFile::parse(&text).expect("it was just written"), Vec::new());
        written.run_to_end();
        let requests = |run: &Recording| -> Vec<_> {
            let of = |op: &crate::history::trace::Op| {
                (
                    op.start,
                    op.end.as_ref().map(|end| (end.at, end.outcome)),
                    run.trace().capacity_at(run.setup(), op.start_at),
                )
            };
            run.trace().requests().iter().map(of).collect()
        };
        assert_eq!(requests(&written), requests(&manual), "{text}");

        let link =
            FileLink::parse(&FileLink::to_run(None, &manual, None).to_text()).expect("it was just written");
        assert_eq!(link.acts, manual.acts());
    }
}

#[test]
fn a_link_cannot_give_a_role_to_a_step() {
    let file = file("", "{ workload = { rate = 1, for = '1s' } }").unwrap();
    let file = file.edited(|scenario| scenario.steps[0].act = traffic(1, 1_000, WorkloadRole::NewRate));
    let error = FileLink::parse(&FileLink::to(file).to_text()).unwrap_err().to_string();
    assert!(error.contains("only a manual workload can have a role"), "{error}");
}
