//! The JSON Schema of scenario files, in the validator that most JavaScript tools use.

use std::fs;
use std::path::Path;
use std::process::Command;

use ringside_sim::ScenarioFile;
use ringside_sim::import::Import;
use ringside_sim::scenario::builtins;
use ringside_tests::browser::root;
use serde_json::{Value, json};

use super::project::run;

/// The errors in each of some scenario files. `name` keeps the tests' temporary files apart.
fn errors(name: &str, files: &[String]) -> Vec<Vec<String>> {
    let documents: Vec<Value> = files.iter().map(|file| toml::from_str(file).expect("it is TOML")).collect();
    let input = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("schema-{name}.json"));
    let text = json!({"schema": ringside_report::schema(), "documents": documents}).to_string();
    fs::write(&input, text).expect("the folder is writable");
    let printed = run(Command::new("node").arg(root().join("tests/hosts/schema.mjs")).arg(input));
    let errors: Vec<Vec<String>> = serde_json::from_str(&printed).expect("lists of errors");
    assert_eq!(errors.len(), files.len());
    errors
}

fn scenarios(path: &Path) -> Vec<String> {
    if path.is_dir() {
        let entries = fs::read_dir(path).expect("a folder");
        return entries.flat_map(|entry| scenarios(&entry.expect("an entry").path())).collect();
    }
    let toml = path.extension().filter(|extension| *extension == "toml");
    toml.map(|_| fs::read_to_string(path).expect("a text")).into_iter().collect()
}

#[test]
#[ignore = "needs the packages of web/package/: cargo xtask test"]
fn every_scenario_of_the_project_is_valid() {
    let mut files =
        ["static/scenarios", "tests/scenarios"].map(|folder| scenarios(&root().join(folder))).concat();
    assert!(files.len() > builtins().count());
    files.push(Import::read(&fs::read(root().join("docs/nodetool-status.txt")).unwrap(), None).unwrap().toml);
    for (errors, file) in errors("project", &files).iter().zip(&files) {
        assert_eq!(errors[..], [""; 0], "{file}");
    }
}

#[test]
#[ignore = "needs the packages of web/package/: cargo xtask test"]
fn the_schema_agrees_with_the_reader() {
    let cases = [
        ("step = [{ at = '1s', workload = { rate = 9, keys = 9, for = '1s', zipf = 0.99 } }]", true),
        ("cluster = { rf = '3', r = 'LocalQuorum', w = 'TWO', gc_grace_seconds = 864000 }", true),
        ("cluster = { versions = 'lww', read_repair = 'NONE', racks = { x = ['A'], B = 'y' } }", true),
        ("data.k = 'a'\nring = { size = 8, tokens = { A = 1, B = [2, 3] }, keys.k = 7 }", true),
        ("cluster = { vnodes.A = 32, merkle = { width = 2, depth = 2 } }\nstep = [{ heal = true }]", true),
        ("cluster.ring_size = 128", true),
        ("cluster.ring_size = 'even'", false),
        ("cluster.merkle.depth = 5", false),
        ("ring.tokens.A = -1", false),
        ("cluster.nodse = 5", false),
        ("cluster.rf = 17", false),
        ("cluster.r = 'SERIAL'", false),
        ("cluster.tombstones = 10", false),
    ];
    let files = cases.map(|(keys, _)| format!("ringside = 1\n{keys}"));
    for ((errors, file), (_, valid)) in errors("reader", &files).iter().zip(&files).zip(cases) {
        assert_eq!((errors.is_empty(), ScenarioFile::parse(file).is_ok()), (valid, valid), "{file}");
    }
}
