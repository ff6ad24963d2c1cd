//! `ringside ring` as a user runs it: output, exit status, errors.

use crate::{piped, ringside};
use serde_json::Value;
use std::process::Output;

fn json(args: &[&str]) -> Value {
    let output = ringside(args);
    assert!(output.status.success(), "{output:?}");
    serde_json::from_slice(&output.stdout).expect("the output is JSON")
}

#[test]
fn the_balance_has_every_documented_field() {
    let report = json(&["ring", "--nodes", "5", "--vnodes", "16", "--seeds", "200", "--json"]);
    assert_eq!((&report["nodes"], &report["vnodes"]), (&Value::from(5), &Value::from(16)));
    assert_eq!(report["partitioning"], "tokens");
    let number = |value: &Value| value.as_f64().unwrap();
    // E[max/mean] is 1.30, rounded, and its deviation from ring to ring 0.13: five standard errors are 0.05.
    assert!((number(&report["share"]["max_over_mean"]) - 1.30).abs() < 0.06, "{report}");
    assert!((number(&report["share"]["cv"]) - (4.0_f64 / 81.0).sqrt()).abs() < 0.03, "{report}");
    assert!((0.3..1.0).contains(&number(&report["share"]["min_over_mean"])), "{report}");
    assert!((number(&report["moved_on_join"]) - 1.0 / 6.0).abs() < 0.02, "{report}");
}

#[test]
fn fixed_partitions_are_reported_as_scenarios_write_them() {
    let report = json(&["ring", "--nodes", "5", "--partitions", "64", "--json"]);
    assert_eq!(report["partitioning"], serde_json::json!({ "partitions": 64 }));
    assert_eq!((&report["nodes"], &report["vnodes"]), (&Value::from(5), &Value::Null));
    let share = report["share"]["max_over_mean"].as_f64().unwrap();
    assert!((1.0 / share - 0.985).abs() < 0.001, "{report}");
    assert_eq!(report["moved_on_join"].as_f64(), Some(10.0 / 64.0));
    let place = json(&["ring", "--partitions", "16", "--key", "cart", "--json"]);
    // The key lies in partition 15: that and partition 0 are both A's, and the list has it once.
    assert_eq!(place["preference"], serde_json::json!(["A", "B", "C"]));
}

#[test]
fn a_key_has_a_position_a_preference_list_and_fallbacks() {
    let place = json(&["ring", "--key", "cart", "--json"]);
    let expected = serde_json::json!({
        "key": "cart", "position": "e0a5aa3bac58015d", "preference": ["D", "B", "C"], "fallbacks": ["E", "A"]
    });
    assert_eq!(place, expected, "the ring of salt 0 is the same for ever");
    let table = String::from_utf8(ringside(&["ring", "--key", "cart"]).stdout).unwrap();
    assert!(table.contains("preference  D B C\n"), "{table}");
}

#[test]
fn bad_usage_is_one_line_on_stderr_and_status_2() {
    for args in [
        &[][..],
        &["rign"],
        &["ring", "--nodes", "0"],
        &["ring", "--nodes"],
        &["ring", "--partitions", "4"],
        &["ring", "--no-such-option"],
        &["ring", "stray"],
    ] {
        let Output { status, stdout, stderr } = ringside(args);
        let stderr = String::from_utf8(stderr).unwrap();
        assert_eq!(status.code(), Some(2), "{args:?}");
        assert!(
            stdout.is_empty()
                && stderr.starts_with("error: ")
                && stderr.lines().filter(|line| !line.starts_with("  tip: ")).count() == 1,
            "{stderr}"
        );
    }
}

#[test]
fn help_is_no_error() {
    for args in [&["--help"][..], &["-h"], &["ring", "--help"], &["--version"]] {
        let output = ringside(args);
        assert!(output.status.success() && !output.stdout.is_empty(), "{output:?}");
    }
}

#[test]
fn a_file_gives_ownership_and_availability() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/uneven-racks.toml");
    let report = json(&["ring", file, "--json"]);
    let owns: Vec<f64> =
        report["ownership"].as_array().unwrap().iter().map(|node| node["owns"].as_f64().unwrap()).collect();
    assert!((owns[0] - 0.5).abs() < 0.1 && (owns[0] + owns[1] - 1.0).abs() < 1e-9, "{owns:?}");
    assert_eq!(owns[2..], [1.0; 5]);
    for (level, expected) in [("quorum", [1.0, 1.0, 0.0]), ("local-quorum", [1.0; 3]), ("all", [0.0; 3])] {
        let row =
            report["availability"].as_array().unwrap().iter().find(|row| row["level"] == level).unwrap();
        assert_eq!(
            ["node", "rack", "datacenter"].map(|scope| row[scope]["available"].as_f64().unwrap()),
            expected
        );
    }
    let text = String::from_utf8(ringside(&["ring", file]).stdout).unwrap();
    assert!(text.contains("\nlevel         node  ") && !text.contains("state"), "{text}");
    assert!(report["availability"][0].get("now").is_none() && report["ownership"][0]["state"] == "up");
    let walk = json(&["ring", file, "--key", "cart", "--json"]);
    assert_eq!(walk["preference"].as_array().unwrap().len(), 6);
    assert!(walk["fallbacks"][0] == "192.0.2.11" || walk["fallbacks"][0] == "192.0.2.12", "{walk}");
}

#[test]
fn a_placed_key_has_its_position_in_the_units_of_the_file() {
    let file = b"ringside = 2\ncluster = { n = 2 }\nring = { size = 12, tokens = { P = 2, Q = 6, S = 9 }, keys = { b = 3 } }";
    let output = piped(&["ring", "-", "--key", "b"], file);
    let text = String::from_utf8_lossy(&output.stdout);
    assert!(text.contains("position    3\npreference  Q S\n"), "{output:?}");
}

#[test]
fn a_run_is_overloaded_just_above_the_rate_of_saturation_and_not_below_it() {
    let cluster = "ringside = 2\ncluster = { capacity = 400, vnodes = 2, timeout = '2s' }\n";
    let output = |args: &[&str], file: &str| String::from_utf8(piped(args, file.as_bytes()).stdout).unwrap();
    let report: Value = serde_json::from_str(&output(&["ring", "-", "--json"], cluster)).unwrap();
    let puts = report["saturation"]["puts_per_second"].as_u64().unwrap();
    let node = report["saturation"]["node"].as_str().unwrap();
    let text = output(&["ring", "-"], cluster);
    assert!(text.contains(&format!("{node}, saturates when the cluster gets about {puts} puts")), "{text}");
    for (percent, is_overloaded) in [(85, false), (115, true)] {
        let rate = puts * percent / 100;
        let load =
            format!("step = [{{ workload = {{ rate = {rate}, for = '3s', keys = 100000, reads = '0%' }} }}]");
        let report = output(&["run", "-"], &format!("{cluster}{load}"));
        assert_eq!(report.contains("Overload "), is_overloaded, "{report}");
    }
    assert!(text.contains("Availability ignores capacity"), "{text}");
    assert!(!output(&["ring", "-"], "ringside = 2").contains("capacity"));
}
