//! Which nodes the clients of a workload ask.

use crate::history::trace::Op;
use crate::model::claim::{Claim, Verdict};
use crate::model::references::OpOutcome;
use crate::model::scenario::ScenarioFile;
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
        let run = run(clients, &format!("{TWO}, client_routing = 'local'"), &workload(clients));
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
        let in_east = run.trace().requests().iter().filter(|op| run.setup().centre(op.via) == Some("east"));
        assert_eq!(in_east.count(), 150, "half of the requests of {clients} clients");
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
    assert_eq!([failed("local", "west"), failed("local", "D"), failed("any", "west")], [150, 0, 0]);
}

#[test]
fn a_datacenter_has_clients_if_it_has_a_member_when_the_workload_begins() {
    let cluster = "centres = { east = ['A', 'B', 'C'], west = ['D'] }, n = { east = 3, west = 1 }, gossip = '50ms', client_routing = 'local'";
    let asks_west = |steps: &str| {
        let run = run(0, cluster, &format!("{}, {steps}", workload(1)));
        run.trace().requests().iter().filter(|op| run.setup().centre(op.via) == Some("west")).count()
    };
    assert_eq!(asks_west("{ at = '20ms', join = 'D' }"), 0);
    assert_eq!(asks_west("{ at = '20ms', crash = 'D' }, { at = '30ms', remove = 'D' }"), 150);
}

#[test]
fn without_datacenters_the_routing_changes_nothing() {
    let digest = |cluster| run(0, cluster, &workload(3)).digest();
    assert_eq!(digest("client_routing = 'local'"), digest(""));
}
