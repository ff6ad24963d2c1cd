//! `ringside find`, as a user calls it.

use serde_json::Value;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// A folder with the file `own.toml`.
fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("find").join(name);
    fs::create_dir_all(&folder).expect("a folder can be made");
    let text = "ringside = 1\ncluster = { quorum = 'strict' }\nstep = [{ at = '1ms', join = 'F' }]";
    fs::write(folder.join("own.toml"), text).expect("a file can be written");
    folder
}

/// The exit status, and all output.
fn ringside(folder: &PathBuf, arguments: &str) -> (Option<i32>, String) {
    let done = Command::new(env!("CARGO_BIN_EXE_ringside"))
        .current_dir(folder)
        .args(arguments.split(' '))
        .output()
        .expect("it starts");
    (done.status.code(), String::from_utf8_lossy_owned([done.stdout, done.stderr].concat()))
}

#[test]
fn a_counterexample_is_printed_or_written_as_a_scenario() {
    let folder = folder("one");
    let (status, printed) = ringside(&folder, "find own.toml --break monotonic-reads");
    assert!(status == Some(0) && printed.contains("# Remedy: read_repair = \"blocking\""), "{printed}");
    fs::write(folder.join("printed.toml"), printed).unwrap();
    assert_eq!(ringside(&folder, "find own.toml --break monotonic-reads --out written.toml").0, Some(0));
    assert_eq!(ringside(&folder, "digest written.toml"), ringside(&folder, "digest printed.toml"));
    let (status, printed) = ringside(&folder, "run --strict written.toml");
    assert_eq!(status, Some(0), "it expects its violation");
    let reproduced = "The violation of monotonic-reads was reproduced. The expectation holds.";
    assert_eq!(printed.lines().nth(1), Some(reproduced));
    let (status, printed) =
        ringside(&folder, "find own.toml --break fresh-reads --faults loss,timing --tries 60");
    assert!(status == Some(1) && printed.contains("none found in 120 runs. It is guaranteed"), "{printed}");
}

#[test]
fn the_table_has_every_property_and_fault_class() {
    let folder = folder("table");
    let table: Value =
        serde_json::from_str(&ringside(&folder, "find own.toml --tries 300 --json").1).unwrap();
    assert_eq!(table["properties"].as_array().unwrap().len(), 11);
    let fresh = &table["properties"][0]["cells"];
    assert!(fresh[4]["result"] == "guaranteed" && fresh[5]["result"] == "counterexample", "{fresh}");
    let (status, printed) = ringside(&folder, "find own.toml --tries 1 --faults timing");
    assert!(
        status == Some(0) && printed.contains("none found (1)") && printed.contains("not a proof"),
        "{printed}"
    );
}

#[test]
fn the_table_shows_assumptions_and_what_was_not_searched() {
    let folder = folder("assumptions");
    fs::write(folder.join("c.toml"), "ringside = 1\ncluster = { preset = 'cassandra', nodes = 3 }").unwrap();
    let (_, printed) = ringside(&folder, "find c.toml --tries 1 --faults timing");
    let words = printed.split_whitespace().collect::<Vec<_>>().join(" ");
    for said in [
        "fresh-reads guaranteed[1,2]",
        "no-resurrection not searched",
        "[2] Assumes that no tombstone has been collected, which happens 10 days after a delete.",
        "The grace period of 10 days is too long to simulate",
    ] {
        assert!(words.contains(said), "{printed}");
    }
}

#[test]
fn wrong_options_say_what_would_be_right() {
    let folder = folder("wrong");
    for (options, said) in [
        ("--break fresh", "fresh-reads"),
        ("--faults fire", "partition"),
        ("--out x.toml", "--break"),
        ("--break linearizable --out ./own.toml", "give another file"),
    ] {
        let (status, printed) = ringside(&folder, &format!("find own.toml {options}"));
        assert!(status == Some(2) && printed.contains(said), "{printed}");
    }
}

#[test]
fn a_counterexample_is_found_and_replayed_on_the_placed_ring() {
    let folder = folder("placed");
    let text = "ringside = 1\ncluster = { n = 2, r = 1, w = 1, quorum = 'strict' }\n\
                ring = { tokens = { A = 10, B = 30, C = 50, D = 70, E = 90 }, keys = { cart = 60 } }";
    fs::write(folder.join("own.toml"), text).expect("a file can be written");
    let (_, printed) = ringside(&folder, "find own.toml --break fresh-reads --json --out found.toml");
    let found = fs::read_to_string(folder.join("found.toml")).expect("it is written");
    assert!(found.contains("keys = { cart = 60 }"), "{found}");
    assert_eq!(ringside(&folder, "run found.toml").0, Some(0), "it expects the violation");

    let result: Value = serde_json::from_str(&printed).expect("it is JSON");
    let (_, remedied) = ringside(
        &folder,
        &format!("unlink {}", result["counterexample"]["remedy"]["link"].as_str().expect("a link")),
    );
    assert!(remedied.contains("keys = { cart = 60 }"), "{remedied}");
    let (_, walk) = ringside(&folder, "ring own.toml --key cart");
    assert!(walk.contains("preference  D E"), "{walk}");
}

#[test]
fn the_search_says_that_it_leaves_out_a_capacity() {
    let args = ["find", "-", "--break", "fresh-reads", "--json"];
    let output = crate::piped(&args, b"ringside = 2\ncluster = { r = 1, w = 1, capacity = 50 }");
    let finding: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert!(finding["warnings"][0].as_str().unwrap().contains("leaves out capacity = 50"), "{finding}");
    assert!(!finding["counterexample"]["scenario"].as_str().unwrap().contains("capacity"), "{finding}");
}
