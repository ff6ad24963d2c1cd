//! Datacenters, racks in them, and levels.

use crate::model::act::{Act, LinkChange, Operation};
use crate::model::references::OpOutcome;
use crate::model::scenario::Scenario;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use ringside_core::{Level, NodeId, Span};

/// Three nodes and three copies in each of two datacenters, 1 ms in them and 40 ms between.
const TWO_DATACENTERS: &str = "\
ringside = 1

[cluster]
nodes = [\"e1\", \"e2\", \"e3\", \"w1\", \"w2\", \"w3\"]
datacenters = { east = [\"e1\", \"e2\", \"e3\"], west = [\"w1\", \"w2\", \"w3\"] }
n = { east = 3, west = 3 }
r = \"local-quorum\"
w = \"local-quorum\"

[network]
between = { delay = \"40ms\" }
";

fn two_datacenters(steps: &str) -> Scenario {
    Scenario::parse(&format!("{TWO_DATACENTERS}\n{steps}")).unwrap_or_else(|error| panic!("{error}"))
}

/// How each operation ended, how long it took in ms, and the error that the client received.
fn ended(steps: &str) -> Vec<(OpOutcome, u64, String)> {
    let mut recording = Recording::new(two_datacenters(steps));
    recording.run_to_end();
    let ops = recording.trace().ops().iter();
    ops.map(|op| {
        let end = op.end.as_ref().expect("it is over");
        let error = op.error_by(end.position, recording.setup());
        (end.outcome, end.at.since(op.start).as_micros() / 1_000, error.unwrap_or_default())
    })
    .collect()
}

#[test]
fn a_level_costs_the_way_to_the_datacenters_that_it_asks() {
    let put = |at: u32, w: &str| {
        format!(
            "[[step]]\nat = \"{at}ms\"\nput = {{ key = \"cart\", value = \"v{at}\", via = \"e1\", w = {w} }}\n"
        )
    };
    let get = |at: u32, r: &str| {
        format!("[[step]]\nat = \"{at}ms\"\nget = {{ key = \"cart\", via = \"e1\", r = {r} }}\n")
    };
    let steps = [
        put(0, "\"local-quorum\""),
        get(200, "\"local-quorum\""),
        put(400, "\"each-quorum\""),
        put(600, "\"quorum\""),
        get(800, "\"quorum\""),
        put(1_000, "2"),
        put(1_200, "4"),
    ];
    let took: Vec<u64> = ended(&steps.concat())
        .into_iter()
        .map(|(outcome, took, _)| {
            assert_eq!(outcome, OpOutcome::Ok);
            took
        })
        .collect();
    assert!(took[..2].iter().all(|took| *took < 10), "{took:?}");
    assert_eq!(took[2..5], [80, 80, 80], "one way there and back");
    assert!(took[5] < 10 && took[6] == 80, "{took:?}");
}

#[test]
fn with_a_datacenter_down_local_levels_succeed_and_others_fail_by_name() {
    let steps = "
[[step]]
at = \"1ms\"
crash = \"west\"
[[step]]
at = \"30s\"
put = { key = \"cart\", value = \"milk\", via = \"e1\" }
[[step]]
at = \"30s\"
get = { key = \"cart\", via = \"e2\" }
[[step]]
at = \"31s\"
put = { key = \"cart\", value = \"eggs\", via = \"e1\", w = \"each-quorum\" }
[[step]]
at = \"31s\"
get = { key = \"cart\", via = \"e1\", r = \"quorum\" }
";
    let ended = ended(steps);
    assert!(ended[..2].iter().all(|(outcome, took, _)| *outcome == OpOutcome::Ok && *took < 10), "{ended:?}");
    assert_eq!(ended[2], (OpOutcome::Failed, 0, "unavailable: 0 of 2 acks from west".to_owned()));
    assert_eq!(ended[3], (OpOutcome::Failed, 0, "unavailable: 3 of 4 replicas".to_owned()));
}

#[test]
fn the_name_of_a_datacenter_or_zone_stands_for_its_nodes() {
    let zones = TWO_DATACENTERS.replace("\nn = {", "\nzones = { e1 = \"r1\", w1 = \"r1\" }\nn = {");
    let read = |act: &str| -> Vec<Act> {
        let text = format!("{zones}\n[[step]]\nat = \"1ms\"\n{act}\nsay = \"Now.\"");
        let steps = Scenario::parse(&text).unwrap().steps;
        assert!(
            steps.iter().rev().skip(1).all(|step| step.say.is_none()) && steps.last().unwrap().say.is_some()
        );
        steps.into_iter().map(|step| step.act).collect()
    };
    let nodes = |ids: &[u32]| ids.iter().copied().map(NodeId).collect::<Vec<_>>();
    assert_eq!(read("crash = \"west\""), [3, 4, 5].map(|node| Act::Crash(NodeId(node))));
    assert_eq!(read("pause = \"r1\""), [0, 3].map(|node| Act::Pause(NodeId(node))));
    assert_eq!(read("partition = [[\"east\"]]"), [Act::Partition(vec![nodes(&[0, 1, 2])])]);
    let cut = |(from, to)| {
        Act::Link(LinkChange { from: NodeId(from), to: NodeId(to), delay: None, loss: None, cut: Some(true) })
    };
    assert_eq!(read("link = { from = \"r1\", to = \"w1\", cut = true }"), [(0, 3)].map(cut));
    assert_eq!(
        read("link = { from = \"e1\", to = \"west\", cut = true }"),
        [(0, 3), (0, 4), (0, 5)].map(cut)
    );
}

#[test]
fn rack_names_are_scoped_to_their_datacenter() {
    let text =
        TWO_DATACENTERS.replace("\nn = {", "\nzones = { e1 = \"r1\", w1 = \"r1\", e2 = \"r2\" }\nn = {");
    let setup = Scenario::parse(&text).unwrap().setup;
    let zone = |node| setup.member(NodeId(node)).zone;
    assert_ne!(zone(0), zone(3));
    assert_ne!(zone(2), zone(4), "nor do nodes without a zone share one");
    assert_eq!(zone(4), zone(5));
}

#[test]
fn copies_are_those_of_each_datacenter_or_shared() {
    let copies = |n: &str| -> Vec<u32> {
        let text = TWO_DATACENTERS.replace("{ east = 3, west = 3 }", n).replace("\"local-quorum\"", "1");
        Scenario::parse(&text).unwrap().setup.centres.iter().map(|centre| centre.copies).collect()
    };
    assert_eq!(copies("{ west = 2, east = 3 }"), [3, 2]);
    assert_eq!(copies("{ west = 0, east = 3 }"), [3, 0]);
    assert_eq!(copies("5"), [3, 2]);
}

#[test]
fn a_node_joins_later_even_if_the_datacenters_have_the_default_names() {
    let joiners = |steps: &str| {
        let cluster = "cluster.datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E'] }";
        let scenario = Scenario::parse(&format!("ringside = 2\n{cluster}\nstep = [{steps}]")).unwrap();
        assert_eq!(Scenario::parse(&scenario.to_toml()).as_ref(), Ok(&scenario));
        scenario.setup.joiners
    };
    assert_eq!(joiners("{ join = 'E' }"), 1);
    assert_eq!(joiners("{ crash = 'D' }, { replace = { dead = 'D', new = 'E' } }"), 1);
    assert_eq!(joiners("{ leave = 'E' }, { join = 'E' }"), 0);
}

#[test]
fn a_file_with_datacenters_is_written_as_it_was_read() {
    let steps = "\n[[step]]\nat = \"1ms\"\nput = { key = \"cart\", value = \"milk\", via = \"w2\", w = \"any\" }\n\n\
                 [[step]]\nat = \"2ms\"\nget = { key = \"cart\", via = \"e1\", r = 5 }\n";
    let scenario = two_datacenters(steps);
    assert_eq!(scenario.to_toml(), format!("{TWO_DATACENTERS}{steps}"));
    assert_eq!(
        ScenarioFile::from_encoded(&ScenarioFile::from(scenario.clone()).to_bytes()),
        Ok(scenario.clone().into())
    );
    let Act::Operation(Operation { kind, .. }) = &scenario.steps[1].act else { panic!("it is a get") };
    assert_eq!(kind.level(), Some(Level::Count(5)));
    assert_eq!(scenario.setup.between, Some(crate::support::delay::Delay::Fixed(Span::from_millis(40))));
}

#[test]
fn mistakes_say_where_and_what_would_be_right() {
    let wrong = |from: &str, to: &str, must_say: &str| {
        let text = TWO_DATACENTERS.replacen(from, to, 1);
        assert_ne!(text, TWO_DATACENTERS);
        let said = Scenario::parse(&text).unwrap_err().to_string();
        assert!(said.contains(must_say), "{to}: {said}");
    };
    wrong("\"w3\"] }", "\"w9\"] }", "5:64: there is no node \"w9\"");
    wrong(", \"w3\"] }", "] }", "node w3 is in no datacenter");
    wrong("\"w3\"] }", "\"e3\"] }", "node e3 is in east already");
    wrong("datacenters = { east", "datacenters = { e1", "\"e1\" is a node; a datacenter needs another name");
    wrong(
        "west = 3",
        "wets = 3",
        "\"n\" names \"wets\", which is not a datacenter; the datacenters are east, west; did you mean \"west\"?",
    );
    wrong(", west = 3", "", "\"n\" does not say how many copies west has: add west = 3");
    wrong("west = 3", "west = 14", "1 to 16 copies in all datacenters together, not 17");
    wrong("r = \"local-quorum\"", "r = \"local\"", "\"r\" must be \"one\" or \"quorum\"");
    wrong("r = \"local-quorum\"", "r = \"any\"", "\"each-quorum\", not \"any\"");
    wrong("r = \"local-quorum\"", "r = 7", "r = 7 is more than n = 6");
    wrong("{ delay = \"40ms\" }", "\"40ms\"", "\"between\" must be a table such as { delay = \"40ms\" }");
    let live = format!("{TWO_DATACENTERS}\n[[step]]\nat = \"1ms\"\nset = {{ n = 3 }}");
    let said = Scenario::parse(&live).unwrap_err().message;
    assert!(said.contains("the copies in datacenters stay as they are"), "{said}");
    let without = "ringside = 1\n[network]\nbetween = { delay = \"40ms\" }";
    assert!(Scenario::parse(without).unwrap_err().message.contains("there are none"));
    let without = "ringside = 1\n[cluster]\nn = { east = 3 }";
    assert!(Scenario::parse(without).unwrap_err().message.contains("there are none"));
}
