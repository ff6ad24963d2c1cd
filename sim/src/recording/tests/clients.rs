//! Which nodes clients ask: those of a workload, and those of steps without `via`.

use crate::history::trace::Op;
use crate::model::act::Act;
use crate::model::claim::{Claim, Verdict};
use crate::model::references::OpOutcome;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::recording::Recording;
use std::collections::BTreeSet;

const TWO: &str = "preset = 'cassandra', centres = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }";

fn run(seed: u64, cluster: &str, steps: &str) -> Recording {
    let text = format!(
        "ringside = 2\nseed = {seed}\ncluster = {{ {cluster} }}\nnetwork.delay = 'exponential 5ms'\nstep = [{steps}]"
    );
    let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
    run.run_story(u64::MAX);
    run
}

fn workload(clients: u64) -> String {
    format!("{{ at = '10ms', workload = {{ rate = 100, for = '3s', clients = {clients} }} }}")
}

/// Whether this is half of a workload's 300 requests, within four standard deviations.
fn is_half(requests: usize) -> bool {
    (115..=185).contains(&requests)
}

fn has_failed(op: &Op) -> bool {
    op.end.as_ref().unwrap().outcome != OpOutcome::Ok
}

#[test]
fn clients_avoid_a_crashed_node_but_not_a_paused_one() {
    let asked = |fault: &str| -> Vec<_> {
        let run = run(0, "nodes = 3", &format!("{{ at = '0ms', {fault} }}, {}", workload(1)));
        run.trace().requests().iter().map(|op| (run.setup().name(op.via) == "C", has_failed(op))).collect()
    };
    let healthy = asked("heal = true");
    assert!(healthy.contains(&(true, false)));
    assert!(asked("crash = 'C'").iter().all(|(is_to_c, _)| !is_to_c));
    let failing_at_c: Vec<_> = healthy.iter().map(|(is_to_c, _)| (*is_to_c, *is_to_c)).collect();
    assert_eq!(asked("pause = 'C'"), failing_at_c);
}

#[test]
fn local_clients_stay_in_their_datacenters_and_read_their_writes() {
    for clients in 1..=5 {
        let run = run(clients, TWO, &workload(clients));
        let pairs: BTreeSet<_> = run
            .trace()
            .requests()
            .iter()
            .map(|op| (&op.client, run.setup().centre(op.via).unwrap()))
            .collect();
        let homes: Vec<&str> = pairs.iter().map(|(_, home)| *home).collect();
        assert_eq!(
            homes,
            ["east", "west", "east", "west", "east"][..usize::try_from(clients.max(2)).unwrap()]
        );
        let asked: Vec<_> = run.trace().requests().iter().map(|op| run.setup().centre(op.via)).collect();
        assert!(is_half(asked.iter().filter(|it| **it == Some("east")).count()), "{clients} clients");
        assert!(is_half(asked.windows(2).filter(|pair| pair[0] == pair[1]).count()), "they take no turns");
        let judged = run.judge(run.len()).into_iter().find(|it| it.claim == Claim::ReadYourWrites).unwrap();
        assert_eq!(judged.verdict, Verdict::Holds, "{}", judged.why);
    }
}

#[test]
fn local_clients_fail_only_while_their_whole_datacenter_is_down() {
    let failed = |routing: &str, fault: &str| {
        let cluster = format!("{TWO}, client_routing = '{routing}'");
        let run = run(0, &cluster, &format!("{{ at = '0ms', crash = '{fault}' }}, {}", workload(1)));
        run.trace().requests().iter().filter(|op| has_failed(op)).count()
    };
    assert!(is_half(failed("local", "west")));
    assert_eq!([failed("local", "D"), failed("any", "west")], [0, 0]);
}

#[test]
fn a_datacenter_has_clients_if_it_has_a_member_when_the_workload_begins() {
    let cluster = "centres = { east = ['A', 'B', 'C'], west = ['D'] }, n = { east = 3, west = 1 }, gossip = '50ms', client_routing = 'local'";
    let asks_west = |steps: &str| {
        let run = run(0, cluster, &format!("{}, {steps}", workload(1)));
        run.trace().requests().iter().filter(|op| run.setup().centre(op.via) == Some("west")).count()
    };
    assert_eq!(asks_west("{ at = '20ms', join = 'D' }"), 0);
    assert!(is_half(asks_west("{ at = '20ms', crash = 'D' }, { at = '30ms', remove = 'D' }")));
}

#[test]
fn without_datacenters_the_routing_changes_nothing() {
    let digest = |cluster| run(0, cluster, &workload(3)).digest();
    assert_eq!(digest("client_routing = 'local'"), digest(""));
}

#[test]
fn no_client_lives_in_a_datacenter_without_replicas() {
    let run = run(0, &format!("{TWO}, n = {{ east = 0, west = 3 }}"), &workload(4));
    assert!(
        run.trace().requests().iter().all(|op| run.setup().centre(op.via) == Some("west") && !has_failed(op))
    );
}

#[test]
fn the_routing_changes_neither_the_keys_nor_the_kinds_of_the_requests() {
    let requests = |more: &str| -> Vec<_> {
        let run = run(0, &format!("{TWO}{more}"), "{ workload = { rate = 100, for = '1s', keys = 9 } }");
        run.trace().requests().iter().map(|op| (op.key.clone(), op.kind.clone())).collect()
    };
    assert_eq!(requests(""), requests(", client_routing = 'any', rules = 'dynamo'"));
}

#[test]
fn under_cassandras_rules_clients_ask_the_live_replicas_or_else_other_members() {
    let asked = |crashed: &[u32]| -> BTreeSet<usize> {
        let crashes: String =
            crashed.iter().map(|rank| format!("{{ at = '0ms', crash = 'key1#{rank}' }}, ")).collect();
        let run = run(0, "preset = 'cassandra', nodes = 5", &format!("{crashes}{}", workload(1)));
        let rank =
            |op: &Op| run.ring().preference(&op.key, 5).iter().position(|node| *node == op.via).unwrap() + 1;
        run.trace().requests().iter().map(rank).collect()
    };
    assert_eq!(asked(&[]), [1, 2, 3].into());
    assert_eq!(asked(&[2]), [1, 3].into());
    assert_eq!(asked(&[1, 2, 3]), [4, 5].into());
}

#[test]
fn a_step_without_via_asks_a_live_member_of_its_datacenter() {
    let asked = |steps: &str, via: &str| {
        let text = format!(
            "ringside = 2
            cluster = {{ datacenters = {{ east = ['A', 'C', 'D', 'F'], west = ['B', 'E'] }}, n = {{ east = 2, west = 2 }} }}
            ring = {{ tokens = {{ A = 10, B = 20, C = 30, D = 40, E = 50, F = 60 }}, keys.k = 5 }}
            step = [{steps}, {{ get = {{ key = 'k'{via} }} }}]"
        );
        let mut run = Recording::open(ScenarioFile::parse(&text).unwrap(), Vec::new());
        run.run_story(u64::MAX);
        let get = &run.trace().requests()[0];
        let passed_over = run.passed_over(get).map(|node| format!(" for {}", run.setup().name(node)));
        let outcome = if has_failed(get) { " fails" } else { "" };
        format!("{}{}{outcome}", run.setup().name(get.via), passed_over.unwrap_or_default())
    };
    for (steps, wanted) in [
        ("{ crash = 'C' }", "A"),
        ("{ pause = 'A' }", "A fails"),
        ("{ crash = 'A' }", "C for A"),
        ("{ crash = 'A' }, { restart = 'A' }", "A"),
        ("{ crash = 'A' }, { crash = 'C' }", "D for A"),
        ("{ crash = 'east' }", "A fails"),
        ("{ leave = 'A' }", "C"),
    ] {
        assert_eq!(asked(steps, ""), wanted, "{steps}");
    }
    assert_eq!(asked("{ crash = 'A' }", ", via = 'A'"), "A fails");
}

#[test]
fn a_manual_request_without_via_keeps_the_node_that_it_chose() {
    let before = run(0, "nodes = 3", "{ crash = 'k#1' }");
    let (acts, _) = Scenario::parse_acts("get.key = 'k'", &before, &before.setup().config).unwrap();
    let after = before.branch_all(before.len(), before.ended(), acts).unwrap();
    let Act::Operation(get) = &after.acts()[0].act else { panic!("it is a get") };
    assert_eq!((get.via, get.chooses_node), (after.ring().preference(&get.key, 2)[1], false));
}
