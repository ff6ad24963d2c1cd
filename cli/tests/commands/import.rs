//! `ringside import` as a user runs it.

use crate::{input, piped, stdout};
use serde_json::Value;

const STATUS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/nodetool-status.txt");

#[test]
fn the_printed_scenario_runs() {
    let imported = piped(&["import", "-", "--rf", "eu-west=3,us-east=1"], &std::fs::read(STATUS).unwrap());
    let toml = String::from_utf8(imported.stdout).unwrap();
    assert!(toml.contains("replication_factor = { eu-west = 3, us-east = 1 }"), "{toml}");
    let run = piped(&["run", "-", "--json"], toml.as_bytes());
    assert!(run.status.success(), "{run:?}");
    let report: Value = serde_json::from_slice(&run.stdout).unwrap();
    let down = report["nodes"].as_array().unwrap().iter().filter(|node| node["state"] == "down");
    assert_eq!(down.map(|node| &node["name"]).collect::<Vec<_>>(), ["192.0.2.13"]);
    assert_eq!(report["ops"][0]["outcome"], "ok");
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn results_name_an_assumed_factor_and_the_nodes_that_are_down() {
    let rows = ["UN a", "DN b", "DN c"].map(|node| format!("{node} 1 GiB 8 ? 0a0a0a0a-01 r1\n")).concat();
    let status = format!("Datacenter: datacenter1\n{rows}");
    let (assumed, stated) =
        (stdout(&["import", "-"], &status), stdout(&["import", "-", "--rf", "3"], &status));
    for command in [
        "ring -",
        "ring - --json",
        "ring - --key k",
        "ring - --key k --json",
        "run -",
        "run - --json",
        "run - siblings",
        "find - --tries 1 --faults timing",
        "find - --tries 1 --faults timing --json",
        "find - --tries 1 --faults timing --break fresh-reads",
    ] {
        let args: Vec<&str> = command.split(' ').collect();
        let says =
            |file| stdout(&args, file).contains("The replication factor was assumed (3 in datacenter1).");
        assert_eq!([says(&assumed), says(&stated)], [true, false], "{command}");
    }
    let counterexample = stdout(&["find", "-", "--break", "monotonic-reads"], &assumed);
    assert!(stdout(&["run", "-"], &counterexample).contains("The replication factor was assumed"));
    let report: Value = serde_json::from_str(&stdout(&["ring", "-", "--json"], &stated)).unwrap();
    assert_eq!([0, 1, 2].map(|node| &report["ownership"][node]["state"]), ["up", "down", "down"]);
    let [one, quorum] = [0, 1].map(|level| &report["availability"][level]);
    assert_eq!(
        [&one["now"], &one["node"], &quorum["now"]].map(|outage| &outage["available"]),
        [1.0, 0.0, 0.0]
    );
}

#[test]
fn the_manual_shows_the_availability_of_the_example() {
    let text = piped(&["ring", "-"], &piped(&["import", STATUS], b"").stdout).stdout;
    let text = String::from_utf8(text).unwrap();
    assert!(
        text.contains("down") && include_str!("../../../docs/guides/availability.md").contains(&text),
        "{text}"
    );
}

#[test]
fn bad_input_prints_nothing_but_its_cause() {
    for (args, input, cause) in [
        (
            &["import", "-"][..],
            "Datacenter: x\nUN 192.0.2.1",
            "error: -:2:1: the row of \"192.0.2.1\" has no load",
        ),
        (&["import", STATUS, "--rf", "many"], "", "--rf: \"many\" is not a replication factor"),
        (&["import", STATUS, "--rf", "asia=3"], "", "the datacenters are eu-west, us-east"),
        (&["import"], "", "needs a FILE"),
        (&["run", STATUS], "", "'ringside import'"),
    ] {
        let output = piped(args, input.as_bytes());
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{args:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(cause), "{output:?}");
    }
}

#[test]
fn shares_follow_the_owns_column_or_state_their_error() {
    let status = |tokens: u32| {
        let row =
            |(state, host, owns, rack)| format!("{state} {host} 1 GiB {tokens} {owns}% 0a0a0a0a-01 {rack}\n");
        let north =
            [("UN", "a", 66.2, "r1"), ("DN", "b", 67.1, "r2"), ("UN", "c", 66.7, "r3")].map(row).concat();
        let south = [("UN", "d", 48.9, "r1"), ("UN", "e", 51.1, "r1")].map(row).concat();
        format!("Datacenter: north\n{north}Datacenter: south\n{south}")
    };
    let import = |status: &str| stdout(&["import", "-", "--rf", "north=2,south=1"], status);
    for fitted in [status(16), status(16).replace("48.9", "20.0").replace("51.1", "80.0")] {
        let table = ring(&import(&fitted));
        assert!((percent_now(&table, "local-quorum") - 32.9).abs() <= 0.5, "{table}");
        assert!(!table["assumptions"].to_string().contains("Owns column"), "{table}");
    }
    // With two replicas in two racks, a node that is alone in its rack owns every key, whatever its row says.
    let unfit = stdout(&["ring", "-"], &import(&status(16).replace("r3", "r1")));
    assert!(unfit.contains("differs from the imported Owns column by up to 33 points"), "{unfit}");
}

fn ring(file: &str) -> Value {
    serde_json::from_str(&stdout(&["ring", "-", "--json"], file)).expect("it prints JSON")
}

fn percent_now(table: &Value, level: &str) -> f64 {
    let row = table["availability"].as_array().into_iter().flatten().find(|row| row["level"] == level);
    row.and_then(|row| row["now"]["available"].as_f64()).expect("a node is down") * 100.0
}

#[test]
fn datacenters_may_have_different_numbers_of_tokens() {
    let file = stdout(&["import", "-"], &input("mixed-token-counts.txt"));
    assert!(file.contains("replication_factor = { reports = 1, shop = 2 }"), "{file}");
    assert!(piped(&["run", "-"], file.as_bytes()).status.success());
    let figure = stdout(&["render", "-", "--view", "ring"], &file);
    assert!(
        figure.contains(">cart<") && !figure.contains(">cart at "),
        "made-up positions are not drawn: {figure}"
    );
}

#[test]
fn a_load_needs_no_unit() {
    let file = stdout(&["import", "-"], &input("load-without-unit.txt"));
    assert!(file.contains("main: 3 nodes in 1 rack") && file.contains("num_tokens = 256"), "{file}");
}

#[test]
fn any_two_nodes_with_many_tokens_share_keys() {
    let file = stdout(&["import", "-"], &input("random-tokens.txt"));
    for second in ["192.0.2.9", "192.0.2.3", "192.0.2.6"] {
        let table = ring(&file.replace("crash = \"192.0.2.9\"", &format!("crash = '{second}'")));
        assert!((percent_now(&table, "quorum") - 95.5).abs() <= 1.5, "{table}");
    }
}

#[test]
fn only_shares_that_hold_for_any_tokens_are_unmarked() {
    let rows = |racks: [u32; 6]| -> String {
        let row = |(node, rack)| {
            format!("{} n{node} 1 GiB 1 ? 0a0a0a0a-01 r{rack}\n", if node < 2 { "DN" } else { "UN" })
        };
        racks.into_iter().enumerate().map(row).fold("Datacenter: x\n".to_owned(), |all, row| all + &row)
    };
    let is_estimate =
        |file: &str| [0, 1].map(|level| ring(file)["availability"][level]["now"]["estimate"] == true);
    let one_rack = stdout(&["import", "-"], &rows([1; 6]));
    assert_eq!(is_estimate(&one_rack), [false, true], "two of three replicas can be down");
    assert_eq!(is_estimate(&stdout(&["import", "-"], &rows([1, 1, 2, 2, 3, 3]))), [false, false]);
    assert_eq!(is_estimate(&one_rack.replace("Token positions are random.", "")), [false, false]);
    assert!(stdout(&["ring", "-", "--key", "k"], &one_rack).contains("Token positions were assumed"));

    // `SimpleStrategy` may put both replicas on the two nodes that are down.
    let simple = format!(
        "{}create keyspace k with replication = {{'class': 'SimpleStrategy', 'replication_factor': 2}};",
        rows([1; 6]).replace("UN n3", "Datacenter: y\nUN n3")
    );
    assert_eq!(is_estimate(&stdout(&["import", "-"], &simple)), [true, true]);
    // Release 0.1 divided them among the datacenters.
    let divided = stdout(
        &["import", "-"],
        &simple.replace("SimpleStrategy", "NetworkTopologyStrategy").replace("': 2", "': 1"),
    );
    let sentence = "Replicas are divided among the datacenters; SimpleStrategy may put all into one.";
    assert_eq!(is_estimate(&divided), [false, true]);
    assert_eq!(
        is_estimate(&divided.replace("The cluster holds", &format!("{sentence}\nThe cluster holds"))),
        [true, true]
    );
}

#[test]
fn ring_counts_the_crashes_during_a_leave_that_the_first_request_waits_for() {
    let file = |at: &str| {
        format!(
            "ringside = 2\ncluster.quorum = 'strict'\nnetwork.delay = '20ms'
            step = [{{ leave = 'E' }}, {{ get = {{ key = 'k' }} }}, {{ at = '{at}', crash = 'A' }}, {{ at = '{at}', crash = 'B' }}]"
        )
    };
    assert!(percent_now(&ring(&file("50ms")), "quorum") < 100.0);
    assert!(stdout(&["ring", "-"], &file("10m")).contains("(crash A, at 10 min)"));
}

#[test]
fn ring_counts_the_faults_before_the_first_request_and_names_the_others() {
    let file = input("untimed-crashes.toml");
    let get = "[[step]]\nget = { key = 'k', via = 'F' }\n";
    for counted in [file.clone(), file.replace("[[step]]", "[[step]]\nat = '0ms'"), format!("{file}{get}")] {
        let table = ring(&counted);
        assert!(
            (percent_now(&table, "quorum") - 50.9).abs() < 0.1 && !table.to_string().contains("leave out")
        );
    }
    let text = stdout(&["ring", "-"], &format!("{file}[[step]]\nrestart = 'A'\n{get}[[step]]\ncrash = 'D'"));
    assert!(text.contains("leave out step 1 (crash A) and step 6 (crash D)."), "{text}");
}

#[test]
fn the_guide_has_what_the_sample_prints_and_a_step_that_counts() {
    let guide = include_str!("../../../docs/guides/import.md");
    let block = |language: &str| {
        guide.split_once(&format!("```{language}\n")).unwrap().1.split("```").next().unwrap()
    };
    let imported = crate::ringside(&["import", STATUS]);
    assert_eq!(String::from_utf8(imported.stderr).unwrap(), block("text"));
    let with =
        |step: &str| stdout(&["ring", "-"], &format!("{}{step}", String::from_utf8_lossy(&imported.stdout)));
    let counted = with(block("toml"));
    assert!(!counted.contains("leave out"), "{counted}");
    let later = with("[[step]]\ncrash = 'eu-west/1a'\n[[step]]\npause = 'us-east'");
    assert!(
        later.contains("leave out step 3 (crash eu-west/1a) and a later step (pause us-east)."),
        "{later}"
    );
}
