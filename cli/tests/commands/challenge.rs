//! `ringside run` checks that a challenge can be solved.

use crate::piped;
use serde_json::{Value, json};

#[test]
fn a_wrong_solution_fails_the_run_and_a_mistake_is_bad_input() {
    let file = ringside_sim::scenario::builtin("design-account").expect("it is built in");
    let run = |solution: &str, options: &[&str]| {
        let output = piped(
            &[&["run", "-"], options].concat(),
            file.replace("r=2 w=2 quorum=strict", solution).as_bytes(),
        );
        (
            output.status.code(),
            String::from_utf8([output.stdout, output.stderr].concat()).expect("it is text"),
        )
    };
    for (solution, status, expected) in [
        ("R=2, W=2, quorum=strict", 0, "n=3 r=2 w=2 quorum=strict solves it."),
        ("r=2 w=2", 1, "does not meet the need \"No get is stale"),
        ("none", 1, "The solution is \"none\", but n=3 r=2 w=2"),
        ("versions=lww", 2, ":31:12: solution: the reader cannot change \"versions\""),
    ] {
        let (found, text) = run(solution, &[]);
        assert!(found == Some(status) && text.contains(expected), "{solution}: {found:?} {text}");
    }
    let report: Value =
        serde_json::from_str(&run("r=2 w=2 quorum=strict", &["--json"]).1).expect("it is JSON");
    let [solution, solutions, mistake] =
        ["solution", "solutions", "mistake"].map(|key| &report["challenge"][key]);
    assert_eq!((solution, mistake), (&json!("n=3 r=2 w=2 quorum=strict"), &Value::Null));
    // Ten are strict. Six are sloppy with N = 5, which leaves no node to be a fallback.
    assert_eq!((&solutions[0], solutions.as_array().map(Vec::len)), (solution, Some(16)));
}
