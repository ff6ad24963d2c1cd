//! `ringside schema`: the keys of scenario files as a JSON Schema, for editors.

#[cfg(test)]
mod manual;

use crate::failure::Failure;
use crate::print;
use ringside_report::schema;
use std::process::ExitCode;

pub(crate) const NOTES: &str = "\
Example:
  ringside schema > scenario.schema.json

An editor with Taplo, such as VS Code with Even Better TOML, finds it by the first line of a scenario file:
  #:schema ./scenario.schema.json";

pub(crate) fn run() -> Result<ExitCode, Failure> {
    print(&format!("{:#}\n", schema()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use jsonschema::Validator;
    use ringside_sim::ScenarioFile;
    use ringside_sim::import::Import;
    use ringside_sim::scenario::BUILTIN;
    use serde_json::Value as Json;
    use std::fs;
    use std::path::Path;

    fn errors(validator: &Validator, file: &str) -> Vec<String> {
        let value: Json = toml::from_str(file).unwrap();
        validator.iter_errors(&value).map(|error| error.to_string()).collect()
    }

    fn scenarios(path: &Path) -> Vec<String> {
        if path.is_dir() {
            return fs::read_dir(path).unwrap().flat_map(|entry| scenarios(&entry.unwrap().path())).collect();
        }
        let toml = path.extension().filter(|extension| *extension == "toml");
        toml.map(|_| fs::read_to_string(path).unwrap()).into_iter().collect()
    }

    #[test]
    fn every_scenario_of_the_project_is_valid() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let mut files =
            ["static/scenarios", "tests/scenarios"].map(|folder| scenarios(&root.join(folder))).concat();
        assert!(files.len() > BUILTIN.len());
        files.push(
            Import::read(&fs::read(root.join("docs/nodetool-status.txt")).unwrap(), None).unwrap().toml,
        );
        let validator = jsonschema::validator_for(&schema()).unwrap();
        for file in files {
            assert_eq!(errors(&validator, &file), [""; 0], "{file}");
        }
    }

    #[test]
    fn the_schema_agrees_with_the_reader() {
        let validator = jsonschema::validator_for(&schema()).unwrap();
        for (keys, valid) in [
            ("step = [{ at = '1s', workload = { rate = 9, keys = 9, for = '1s', zipf = 0.99 } }]", true),
            ("cluster = { rf = '3', r = 'LocalQuorum', w = 'TWO', gc_grace_seconds = 864000 }", true),
            ("cluster = { versions = 'lww', read_repair = 'NONE', racks = { x = ['A'], B = 'y' } }", true),
            ("data.k = 'a'\nring = { size = 8, tokens = { A = 1, B = [2, 3] }, keys.k = 7 }", true),
            (
                "cluster = { vnodes.A = 32, merkle = { width = 2, depth = 2 } }\nstep = [{ heal = true }]",
                true,
            ),
            ("cluster.merkle.depth = 5", false),
            ("ring.tokens.A = -1", false),
            ("cluster.nodse = 5", false),
            ("cluster.rf = 17", false),
            ("cluster.r = 'SERIAL'", false),
            ("cluster.tombstones = 10", false),
        ] {
            let file = format!("ringside = 1\n{keys}");
            assert_eq!(
                (errors(&validator, &file).is_empty(), ScenarioFile::parse(&file).is_ok()),
                (valid, valid),
                "{keys}"
            );
        }
    }
}
