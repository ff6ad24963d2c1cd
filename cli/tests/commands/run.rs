//! `ringside run` and `ringside digest` as a user runs them: output, exit status, errors.

use crate::builtin_file;
use crate::{piped, ringside};
use serde_json::{Value, json};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

/// A file of this test alone.
fn file(name: &str, content: impl AsRef<[u8]>) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).expect("the folder for tests can be written to");
    path
}

fn path(path: &Path) -> &str {
    path.to_str().expect("the path is text")
}

fn json_of(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("the output is JSON: {output:?}"))
}

fn claim<'a>(report: &'a Value, name: &str) -> &'a Value {
    let claims = report["claims"].as_array().expect("a list");
    claims.iter().find(|claim| claim["claim"] == name).expect("every claim is judged")
}

/// The first line of the error for bad input, with nothing on standard output, status 2.
fn refused(args: &[&str]) -> String {
    let Output { status, stdout, stderr } = ringside(args);
    let stderr = String::from_utf8(stderr).expect("errors are text");
    assert_eq!(status.code(), Some(2), "{args:?}: {stderr}");
    assert!(stdout.is_empty(), "{args:?}");
    assert!(stderr.starts_with("error: "), "{args:?}: {stderr}");
    stderr.lines().next().expect("it is not empty").to_owned()
}

#[test]
fn overlapping_quorums_are_no_register_and_blocking_read_repair_makes_one() {
    let output = ringside(&["run", &builtin_file("not-linearizable"), "--json"]);
    assert_eq!(output.status.code(), Some(0), "its expectations hold");
    let report = json_of(&output);
    let linearizable = claim(&report, "linearizable");
    assert_eq!((&linearizable["verdict"], &linearizable["owed"]), (&json!("broken"), &json!(false)));
    let named: Vec<&str> =
        linearizable["witness"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    assert_eq!(named[..3], ["w2", "r1", "r2"], "the put, the get that saw it, the get that missed it");
    assert_eq!(named.len(), 5, "and the two replicas that answered the last: {named:?}");
    assert_eq!(claim(&report, "fresh-reads")["verdict"], "holds");
    let ops = report["ops"].as_array().unwrap();
    let wrote = |id: &str| &ops.iter().find(|op| op["id"] == id).expect("it was asked")["value"];
    assert_eq!((wrote("w2"), wrote("r1")), (&json!("oat milk"), &Value::Null), "only a put writes");

    let report = json_of(&ringside(&["run", &builtin_file("not-linearizable-blocking"), "--json"]));
    let linearizable = claim(&report, "linearizable");
    assert_eq!((&linearizable["verdict"], &linearizable["owed"]), (&json!("holds"), &json!(true)));
    assert_eq!(linearizable["witness"], json!([]));
}

const ONE_OF_EACH: &str = r#"
ringside = 1
title = "One of each"
seed = 3
[cluster]
nodes = ["B", "A", "C"]
vnodes = 1
partitioning = "even"
timeout = "20ms"
[network]
delay = "1ms"
[[step]]
at = "1ms"
put = { id = "w1", key = "cart", value = "milk", via = "A", client = "alice" }
[[step]]
at = "10ms"
get = { id = "r1", key = "cart", via = "C", client = "alice" }
[[step]]
at = "20ms"
crash = "A"
[[step]]
at = "21ms"
restart = "A"
[[step]]
at = "30ms"
delete = { id = "d1", key = "cart", via = "A", client = "alice" }
[[step]]
at = "40ms"
get = { id = "r2", key = "cart", via = "B", client = "bob" }
[[step]]
at = "50ms"
crash = "C"
[[step]]
at = "51ms"
crash = "B"
[[step]]
at = "60ms"
put = { id = "w2", key = "cart", value = "eggs", via = "A", client = "bob" }
"#;

#[test]
fn the_report_says_what_happened_and_what_is_stored() {
    let file = file("one-of-each.toml", ONE_OF_EACH);
    let output = ringside(&["run", path(&file), "--json"]);
    assert_eq!(output.status.code(), Some(0), "no owed claim is broken");
    let report = json_of(&output);
    assert_eq!((&report["format"], &report["seed"]), (&json!(1), &json!(3)));
    let ops = report["ops"].as_array().unwrap();
    let first = json!({
        "id": "w1", "client": "alice", "kind": "put", "key": "cart", "via": "A", "coordinator": "A",
        "start_ms": 1, "end_ms": 3, "outcome": "ok", "value": "milk", "values": [], "replies": ["A", "B"],
        "stale": null, "hinted": [], "error": null
    });
    assert_eq!(ops[0], first);
    assert_eq!((&ops[1]["values"], &ops[1]["end_ms"]), (&json!(["milk"]), &json!(12)));
    assert_eq!((&ops[2]["kind"], &ops[2]["values"]), (&json!("delete"), &json!([])));
    assert_eq!(
        (&ops[3]["outcome"], &ops[3]["values"]),
        (&json!("ok"), &json!([])),
        "a tombstone is no value"
    );
    assert_eq!((&ops[4]["outcome"], &ops[4]["end_ms"]), (&json!("unknown"), &json!(80)));
    assert_eq!(ops[4]["error"], "timed out: 1 of 2 acks");

    let stored = json!([{ "value": null, "dot": "A′:1", "context": { "A": 1 }, "deleted": true }]);
    assert_eq!(report["keys"]["cart"]["C"], stored);
    let here = report["keys"]["cart"]["A"].as_array().unwrap();
    assert_eq!(here.last().unwrap()["value"], "eggs");
    let node = |name: &str| {
        report["nodes"].as_array().unwrap().iter().find(|node| node["name"] == name).unwrap().clone()
    };
    assert_eq!(node("C"), json!({ "name": "C", "state": "down", "keys": 1, "hints": 0, "tombstones": 1 }));
    assert_eq!(node("A")["state"], "up");

    let metrics = &report["metrics"];
    assert_eq!(metrics["messages"]["write"], 6, "three writes to two others each");
    assert_eq!(metrics["messages"]["read"], 4);
    assert!(metrics["bytes"]["write"].as_u64() > metrics["bytes"]["write-ack"].as_u64());
    assert_eq!(metrics["read_repairs"], 0);
    assert_eq!(metrics["latency_ms"]["put"]["p50"], 2);
    assert_eq!(metrics["latency_ms"]["get"]["max"], 2);
    assert_eq!(metrics["hints"]["held"], 2, "A keeps the last put for B and C");
    assert_eq!(metrics["merkle"]["exchanges"], 0);
}

#[test]
fn every_mechanism_is_counted() {
    let metrics = |name: &str| json_of(&ringside(&["run", &builtin_file(name), "--json"]))["metrics"].clone();
    let suspected = metrics("who-says-it-is-down")["detector"].clone();
    assert_eq!(
        suspected,
        json!({ "suspected": 8, "trusted": 8, "restarted": 0 }),
        "the links into B are cut and mended"
    );
    let joined = metrics("a-node-joins")["membership"].clone();
    assert_eq!((&joined["begun"], &joined["aborted"]), (&json!(1), &json!(0)));
    assert!(joined["keys_moved"].as_u64() > Some(0) && joined["keys_dropped"].as_u64() > Some(0), "{joined}");
    assert!(metrics("stale-tombstone")["tombstones"]["collected"].as_u64() > Some(0));
}

#[test]
fn the_same_run_has_the_same_digest_and_another_seed_another() {
    let file = builtin_file("stale-read");
    let digest = String::from_utf8(ringside(&["digest", &file]).stdout).unwrap();
    assert!(digest.len() == 17 && digest.trim().bytes().all(|byte| byte.is_ascii_hexdigit()), "{digest}");
    let run = |args: &[&str]| json_of(&ringside(&[&["run", &file, "--json"], args].concat()));
    assert_eq!(run(&[])["digest"], digest.trim());
    let other = run(&["--seed", "99"]);
    assert_eq!(other["seed"], 99);
    assert_ne!(other["digest"], digest.trim());
    let short = run(&["--until", "20ms"]);
    assert_eq!(short["ended_ms"], 20);
    assert_eq!(short["ops"].as_array().unwrap().len(), 2, "the gets come later");
}

#[test]
fn an_operation_that_the_end_cut_off_has_no_outcome() {
    let file = file("cut-off.toml", format!("{ONE_OF_EACH}\n"));
    let report = json_of(&ringside(&["run", path(&file), "--until", "11ms", "--json"]));
    let last = &report["ops"][1];
    assert_eq!((&last["id"], &last["end_ms"], &last["outcome"]), (&json!("r1"), &Value::Null, &Value::Null));
    assert_eq!(report["metrics"]["latency_ms"]["get"]["p50"], Value::Null);
}

#[test]
fn an_expectation_that_fails_is_status_1_and_says_what_was_so() {
    let expect =
        "\n[[expect]]\nop = \"r1\"\nvalues = [\"eggs\"]\n[[expect]]\nop = \"w1\"\noutcome = \"ok\"\n";
    let file = file("fails.toml", format!("{ONE_OF_EACH}{expect}"));
    let output = ringside(&["run", path(&file), "--json"]);
    assert_eq!(output.status.code(), Some(1));
    let report = json_of(&output);
    assert_eq!(report["expect"][0]["what"], "r1 returns \"eggs\"");
    assert_eq!((&report["expect"][0]["holds"], &report["expect"][1]["holds"]), (&json!(false), &json!(true)));
    assert_eq!(report["expect"][0]["why"], "r1 ended ok and returned \"milk\" at 12 ms.");
    let text = String::from_utf8(ringside(&["run", path(&file)]).stdout).unwrap();
    assert!(
        text.contains("FAILED  r1 returns \"eggs\"")
            && text.starts_with("FAILED  One of each\n1 of 2 expectations failed.\n"),
        "{text}"
    );
}

#[test]
fn the_tables_show_operations_properties_and_nodes() {
    let output = ringside(&["run", &builtin_file("not-linearizable")]);
    let text = String::from_utf8(output.stdout).unwrap();
    for must_say in
        ["Operations\n", "linearizable       violated", "Expectations\n  holds", "Nodes at the end"]
    {
        assert!(text.contains(must_say), "{must_say}: {text}");
    }
    assert!(
        text.starts_with("PASSED  ")
            && text.contains("All 7 expectations hold.\nAll 5 stops of the lesson passed.\n\nOperations\n"),
        "{text}"
    );
}

#[test]
fn the_story_comes_first_and_a_preloaded_value_has_no_writer() {
    let text = String::from_utf8(ringside(&["run", "quorum-overlap"]).stdout).unwrap();
    let places = ["\nOperations\n", "\nViolated: ", "\nProperties\n", "\n  Nothing to check: "];
    assert!(places.map(|part| text.find(part).expect(part)).is_sorted(), "{text}");
    assert!(
        text.contains("the preloaded") && !text.contains("data's") && !text.contains("not-applicable"),
        "{text}"
    );
    let verbose = String::from_utf8(ringside(&["run", "-v", "quorum-overlap"]).stdout).unwrap();
    assert!(verbose.contains("no-resurrection    not-applicable"), "{verbose}");
}

#[test]
fn a_trace_is_one_json_object_a_line_for_every_event() {
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("trace.jsonl");
    let report = json_of(&ringside(&["run", &builtin_file("stale-read"), "--json", "--trace", path(&out)]));
    let lines = std::fs::read_to_string(&out).unwrap();
    let events: Vec<Value> = lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(json!(events.len()), report["events"]);
    assert_eq!((&events[0]["position"], &events[0]["event"]), (&json!(1), &json!("act")));
    assert_eq!((&events[0]["op"], &events[0]["act"]["value"]), (&json!("w1"), &json!("milk")));
    assert!(events.iter().any(|event| event["event"] == "delivered" && event["message"]["kind"] == "write"));
    let minted = events.iter().flat_map(|event| event["notes"].as_array().unwrap());
    assert_eq!(minted.filter(|note| note["note"] == "minted").count(), 2);
}

#[test]
fn a_trace_that_cannot_be_written_or_would_replace_the_scenario_is_refused() {
    let scenario = file("kept.toml", ONE_OF_EACH);
    assert!(
        refused(&["run", path(&scenario), "--trace", path(&scenario)]).contains("is the scenario itself")
    );
    assert_eq!(std::fs::read_to_string(&scenario).unwrap(), ONE_OF_EACH);
    assert!(
        refused(&["run", path(&scenario), "--trace", "/no/such/folder/t.jsonl"])
            .contains("cannot be written")
    );
}

#[test]
fn a_scenario_can_come_from_standard_input() {
    let run = |text: &str| piped(&["digest", "-"], text.as_bytes());
    let file = file("piped.toml", ONE_OF_EACH);
    assert_eq!(run(ONE_OF_EACH).stdout, ringside(&["digest", path(&file)]).stdout);
    let bad = run("ringside = 1\nseeed = 1\n");
    let stderr = String::from_utf8(bad.stderr).unwrap();
    assert!(bad.status.code() == Some(2) && stderr.starts_with("error: -:2:1: "), "{stderr}");
}

#[test]
fn what_is_wrong_with_a_file_is_said_with_its_place_and_a_hint() {
    let bad = |name: &str, content: &[u8]| {
        let file = file(name, content);
        let trace = file.with_extension("jsonl");
        let message = refused(&["run", path(&file), "--json", "--trace", path(&trace)]);
        assert!(!trace.exists(), "nothing is written");
        assert_eq!(message, refused(&["digest", path(&file)]), "every command says the same");
        message.replace(path(&file), "FILE")
    };
    let misspelt = bad("misspelt.toml", b"ringside = 1\n[cluster]\nnodse = 5\n");
    assert!(misspelt.starts_with("error: FILE:3:1: ") && misspelt.contains("\"nodes\""), "{misspelt}");
    let step = "ringside = 1\n[cluster]\nnodes = 3\n[[step]]\nat = \"1ms\"\n";
    let missing = bad("missing-node.toml", format!("{step}crash = \"Q\"\n").as_bytes());
    assert!(missing.starts_with("error: FILE:6:9: ") && missing.contains("\"Q\""), "{missing}");
    let quorum = bad("quorum.toml", b"ringside = 1\n[cluster]\nn = 3\nr = 4\n");
    assert!(quorum.starts_with("error: FILE:4:5: ") && quorum.contains('3'), "{quorum}");
    let loss = bad("loss.toml", b"ringside = 1\n[network]\nloss = \"140%\"\n");
    assert!(loss.starts_with("error: FILE:3:8: ") && loss.contains("100"), "{loss}");
    let empty = bad("empty.toml", b"");
    assert!(empty.starts_with("error: FILE:") && empty.contains("ringside = 2"), "{empty}");
    let binary = bad("binary.toml", b"\x7fELF\x02\x01\x00\xff\xfe\x00");
    assert!(binary.starts_with("error: FILE:1:7: ") && binary.contains("UTF-8"), "{binary}");
    let large = bad("large.toml", &vec![b'#'; 2 * 1_048_576]);
    assert!(large.starts_with("error: FILE: ") && large.contains("1 MiB"), "{large}");
}

#[test]
fn what_is_no_file_is_said_with_a_hint() {
    let missing = refused(&["run", "no-such-file.toml"]);
    assert!(missing.starts_with("error: no-such-file.toml: there is no such file"), "{missing}");
    let folder = refused(&["run", env!("CARGO_TARGET_TMPDIR")]);
    assert!(folder.contains("this is a directory"), "{folder}");
    for args in [&["run"][..], &["digest"], &["run", "a.toml", "--seed", "x"]] {
        assert!(refused(args).contains("ringside") || refused(args).contains("--seed"), "{args:?}");
    }
}

#[test]
fn a_closed_pipe_does_not_change_the_verdict() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_ringside"))
        .args(["run", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the binary was built for this test");
    drop(child.stdout.take());
    let wrong = "ringside = 1\n[[step]]\nat = \"1ms\"\nget = { key = \"cart\" }\n[[expect]]\nop = \"op1\"\nvalues = [\"milk\"]\n";
    child.stdin.take().expect("it is piped").write_all(wrong.as_bytes()).expect("it reads its scenario");
    let output = child.wait_with_output().expect("it ends");
    assert_eq!((output.status.code(), output.stderr.as_slice()), (Some(1), &[][..]));
}

#[test]
fn a_run_that_reaches_its_memory_limit_is_incomplete_and_fails() {
    let text = "ringside = 1\n[[step]]\nat = '1ms'\nworkload = { rate = 1000, for = '300s', keys = 100000 }\n\
                [[step]]\nat = '299s'\nwipe = 'A'\n[[expect]]\nhints = 0\n";
    let long = file("incomplete.toml", text);
    let limited = |command: &[&str]| ringside(&[command, &[path(&long), "--memory", "0.01"]].concat());
    for command in [&["run"][..], &["run", "--strict"], &["digest"]] {
        let Output { status, stdout, stderr } = limited(command);
        let stderr = String::from_utf8_lossy(&stderr);
        assert_eq!(status.code(), Some(1), "{command:?}");
        assert!(stderr.starts_with("incomplete: ") && stderr.lines().count() == 1, "{command:?}: {stderr}");
        assert!(String::from_utf8_lossy(&stdout).lines().count() < 100, "{command:?}");
    }
    assert_eq!(json_of(&limited(&["run", "--json"]))["incomplete"], true);
}

#[test]
fn strict_accepts_the_violation_of_a_property_that_is_not_guaranteed() {
    let ran = ringside(&["run", "--strict", "--json", &builtin_file("not-linearizable")]);
    assert!(ran.status.success() && ran.stderr.is_empty(), "{ran:?}");
    assert_eq!(claim(&json_of(&ran), "linearizable")["verdict"], "broken");
}

/// The text report of a scenario, with each run of white space as one space.
fn report_of(scenario: &str) -> String {
    let output = piped(&["run", "-"], scenario.as_bytes());
    String::from_utf8_lossy(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn the_result_of_a_put_has_the_siblings_that_its_client_now_knows() {
    let report = report_of(
        "ringside = 1
        step = [{ put = { key = 'cart', value = 'milk', client = 'Alice' } },
                { put = { key = 'cart', value = 'tea', client = 'Bob' } },
                { put = { id = 'merges', key = 'cart', value = 'coffee', client = 'Bob' } }]",
    );
    assert_eq!(report.matches("; returns").count(), 1, "{report}");
    assert!(report.contains("; returns \"milk\" merges"), "{report}");
}

#[test]
fn the_report_names_what_brought_deleted_data_back() {
    let report =
        report_of(include_str!("../../../tests/scenarios/tombstones/a-fallback-remembers-its-write.toml"));
    assert!(report.contains("D had kept a copy of w1 in memory"), "{report}");
    let report = report_of(include_str!(
        "../../../tests/scenarios/deletes/a-repeated-forward-brings-a-value-back.toml"
    ));
    assert_eq!(report.matches("repeats a forwarded write (occurred)").count(), 2, "{report}");
    assert!(!report.contains("GUARANTEE VIOLATED"), "{report}");
}

#[test]
fn a_run_says_that_it_leaves_the_cases_out() {
    let story = "ringside = 2\nstep = [{ get = { key = 'k' } }]";
    let plain = piped(&["run", "-"], story.as_bytes());
    let with_cases = piped(&["run", "-"], format!("#:player cases='One: r=1; All: r=3'\n{story}").as_bytes());
    assert!(
        String::from_utf8_lossy(&with_cases.stderr).contains("leaves out its cases")
            && plain.stderr.is_empty()
    );
    assert_eq!((with_cases.status, with_cases.stdout), (plain.status, plain.stdout));
}

#[test]
fn a_step_that_never_ran_is_named_below_the_verdict() {
    let story = "ringside = 2\nuntil = '1s'\nstep = [{ crash = 'A' }, { plus = '2s', crash = 'B' }, { get.key = 'k' }]";
    let story = file("unreached.toml", story);
    for args in [&["run", path(&story)][..], &["run", path(&story), "five-nodes"]] {
        let report = String::from_utf8(ringside(args).stdout).expect("it is text");
        assert_eq!(
            report.lines().nth(1),
            Some("The run never reached step 2 and 1 more of its 3 steps."),
            "{report}"
        );
    }
}

#[test]
fn a_step_after_that_of_a_rack_is_not_numbered_and_a_figure_names_until() {
    let story = "ringside = 2\nuntil = '1s'\ncluster.racks = { r1 = ['A', 'B'] }
        step = [{ crash = 'r1' }, { at = '5s', get.key = 'k' }]";
    let story = file("unreached-after-rack.toml", story);
    let report = String::from_utf8(ringside(&["run", path(&story)]).stdout).expect("it is text");
    assert_eq!(
        report.lines().nth(1),
        Some("The run never reached a later step (get op1, at 5 s)."),
        "{report}"
    );
    let warning = String::from_utf8(ringside(&["render", path(&story)]).stderr).expect("it is text");
    assert!(warning.contains("raise or remove \"until\"") && !warning.contains("gossip"), "{warning}");
}

#[test]
fn a_shortened_table_counts_the_outcomes_by_the_names_in_its_rows() {
    let report = report_of(
        "ringside = 2\ncluster = { nodes = 3, quorum = 'strict', w = 3, gossip = 'off' }
        step = [{ crash = 'C' }, { workload = { rate = 60, for = '1s', reads = '0%' } }]",
    );
    assert!(report.contains("60 in all: 60 unknown;"), "{report}");
}

#[test]
fn a_sentence_names_only_the_first_of_many_siblings() {
    let puts: Vec<String> = (0..20)
        .map(|client| format!("{{ put = {{ key = 'k', value = 'v', client = 'c{client}' }} }}"))
        .collect();
    let report = report_of(&format!(
        "ringside = 2\nstep = [{}, {{ get = {{ key = 'k' }} }}]\n[[expect]]\nproperty = 'linearizable'\nverdict = 'holds'",
        puts.join(", ")
    ));
    assert!(report.contains("and 15 more at"), "{report}");
}
