//! The `serde` forms of the core. Each line in `serde/` has one value as JSON, a tab, and the same value in postcard, a positional
//! format, as base64. Together the lines have every field and variant that is written.

use base64::prelude::{BASE64_STANDARD, Engine};
use ringside_core::ring::Change;
use ringside_core::{
    Answer, Cluster, Config, Context, Disk, Envelope, Input, Node, NodeId, Now, Outbox, Request, Start,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Both forms must give the same value, and that value must be written as both again. So a renamed field fails in JSON, and a
/// reordered variant in postcard.
fn assert_forms<T: Serialize + DeserializeOwned + PartialEq>(lines: &str) {
    assert!(!lines.is_empty());
    for line in lines.lines() {
        let (json, base64) = line.split_once('\t').expect("a line has both forms");
        let bytes = BASE64_STANDARD.decode(base64).expect("the second form is base64");
        let by_name: T = serde_json::from_str(json).unwrap_or_else(|error| panic!("{error}: {json}"));
        let by_position: T = postcard::from_bytes(&bytes).unwrap_or_else(|error| panic!("{error}: {json}"));
        assert!(by_name == by_position, "postcard gives another value than {json}");
        assert_eq!(serde_json::to_string(&by_position).expect("it can be written"), json);
        assert_eq!(postcard::to_vec(&by_name).expect("it can be written"), bytes, "{json}");
    }
}

#[test]
fn a_disk_keeps_its_forms() {
    assert_forms::<Disk>(include_str!("serde/disk.txt"));
}

#[test]
fn a_config_keeps_its_forms() {
    assert_forms::<Config>(include_str!("serde/config.txt"));
}

#[test]
fn an_envelope_keeps_its_forms() {
    assert_forms::<Envelope>(include_str!("serde/envelope.txt"));
}

#[test]
fn a_request_keeps_its_forms() {
    assert_forms::<Request>(include_str!("serde/request.txt"));
}

#[test]
fn an_answer_keeps_its_forms() {
    assert_forms::<Answer>(include_str!("serde/answer.txt"));
}

#[test]
fn a_context_keeps_its_forms() {
    assert_forms::<Context>(include_str!("serde/context.txt"));
}

/// The values of the lines whose ring has a routing setting, as release 0.1 stored those, each with its JSON.
fn with_routing<T: DeserializeOwned>(lines: &str) -> impl Iterator<Item = (T, &str)> {
    let jsons = lines.lines().map(|line| line.split_once('\t').expect("a line has both forms").0);
    let routed = jsons.filter(|json| routing_in(json) != [false; 3]);
    routed.map(|json| (serde_json::from_str(json).expect("it is valid"), json))
}

fn routing_in(json: &str) -> [bool; 3] {
    [r#""ReadFanout":"Needed""#, r#""Coordinator":"Any""#, r#""HintHolder":"Coordinator""#]
        .map(|choice| json.contains(choice))
}

fn routing_of(node: &Node) -> [bool; 3] {
    let config = node.config();
    [config.reads_only_needed(), config.any_node_coordinates(), config.coordinator_holds_hints()]
}

/// Starts a node with the default `Config`, which is what a stored one of release 0.1 has for the routing.
fn started(id: NodeId, disk: Disk) -> Node {
    let names: Vec<String> = (0..=id.0).map(|number| number.to_string()).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let cluster = Cluster::new(Config::default(), &names).expect("it is valid");
    cluster.start(Start { id, boot: 1_000, ..Start::default() }, disk).expect("the disk is its own")
}

#[test]
fn the_routing_on_an_old_disk_wins_over_an_old_config_and_stays_on_the_disk() {
    let mut seen = [false; 3];
    for (disk, json) in with_routing::<Disk>(include_str!("serde/disk.txt")) {
        let routing = routing_in(json);
        let mut node = started(disk.started.map_or(NodeId(0), |actor| actor.node), disk);
        assert_eq!(routing_of(&node), routing);

        node.handle(Now::default(), Input::Configured(Config::default()), &mut Outbox::new());
        assert_eq!(routing_of(&node), routing, "a change of settings leaves it alone");
        assert_eq!(routing_in(&serde_json::to_string(node.disk()).unwrap()), routing);
        let smaller = node.ring().after(&[Change::Leave(node.ring().members()[0])]);
        assert_eq!(routing_in(&serde_json::to_string(&smaller).unwrap()), routing, "a later ring has it too");
        seen = [0, 1, 2].map(|at| seen[at] || routing[at]);
    }
    assert_eq!(seen, [true; 3]);
}

#[test]
fn a_node_with_an_empty_disk_takes_the_routing_of_an_old_plan() {
    let mut adopted = 0;
    for (envelope, json) in with_routing::<Envelope>(include_str!("serde/envelope.txt")) {
        let mut node = started(envelope.to, Disk::default());
        node.handle(Now::default(), Input::Delivered(envelope), &mut Outbox::new());
        if node.disk().members.plan().is_some_and(|plan| plan.rank().version > 0) {
            assert_eq!(routing_of(&node), routing_in(json));
            adopted += 1;
        }
    }
    assert!(adopted > 0);
}
