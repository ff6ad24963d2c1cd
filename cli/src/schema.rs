//! `ringside schema`: the keys of scenario files as a JSON Schema, for editors.

#[cfg(test)]
mod manual;

use crate::failure::Failure;
use crate::print;
use ringside_sim::scenario::format;
use ringside_sim::vocabulary::{Key, Shape, aliases};
use serde_json::{Map, Value as Json, json};
use std::process::ExitCode;

pub(crate) const NOTES: &str = "\
Example:
  ringside schema > scenario.schema.json

An editor with Taplo, such as VS Code with Even Better TOML, finds it by the first line of a scenario file:
  #:schema ./scenario.schema.json";

pub(crate) fn run() -> Result<ExitCode, Failure> {
    print(&format!("{:#}\n", schema()))
}

fn schema() -> Json {
    let mut schema = table(&format::file());
    schema["$schema"] = json!("http://json-schema.org/draft-07/schema#");
    schema["title"] = json!("A scenario of Ringside");
    schema["required"] = json!(["ringside"]);
    schema
}

/// A table that has no other keys than these.
fn table(keys: &[Key]) -> Json {
    let mut properties = Map::new();
    for key in keys {
        for name in [key.name].iter().chain(aliases(key.name)) {
            properties.insert((*name).to_owned(), property(name, key));
        }
    }
    json!({ "type": "object", "properties": properties, "additionalProperties": false })
}

fn property(name: &str, key: &Key) -> Json {
    // `Shape` has no form for what these keys also take.
    let mut property = match name {
        "zipf" => json!({ "type": ["number", "string"], "minimum": 0.001, "maximum": 10 }),
        "gc_grace_seconds" => json!({ "type": ["integer", "string"], "minimum": 0 }),
        _ if matches!(key.name, "r" | "w") => {
            json!({ "anyOf": [shape(&key.shape), words(&["two", "three"])] })
        }
        _ => shape(&key.shape),
    };
    property["description"] = json!(key.about);
    // Tables are written otherwise in JSON than in a scenario file, so they are no examples here.
    if let Ok(example) = serde_json::from_str::<Json>(key.example) {
        property["examples"] = json!([example]);
    }
    property
}

fn shape(shape: &Shape) -> Json {
    match shape {
        Shape::Text | Shape::Form(_) => json!({ "type": "string" }),
        Shape::Number(least, most) => {
            json!({ "type": ["integer", "string"], "pattern": "^[0-9]+$", "minimum": least, "maximum": most })
        }
        Shape::Switch => json!({ "type": "boolean" }),
        Shape::True => json!({ "const": true }),
        Shape::Words(list) => words(&list()),
        Shape::List(element) => json!({ "type": "array", "items": self::shape(element) }),
        Shape::Table(keys) => table(&keys()),
        Shape::Map(value) => json!({ "type": "object", "additionalProperties": self::shape(value) }),
        Shape::Any(shapes) => json!({ "anyOf": shapes.iter().map(self::shape).collect::<Vec<_>>() }),
    }
}

/// Editors offer the words of the `enum`. The pattern admits their aliases, in any case and with any separator.
fn words(words: &[&str]) -> Json {
    let letter = |letter: char| match letter {
        '-' => "[-_ ]?".to_owned(),
        _ => format!("[{letter}{}]", letter.to_ascii_uppercase()),
    };
    let spellings = words.iter().chain(words.iter().flat_map(|word| aliases(word)));
    let patterns: Vec<String> = spellings.map(|word| word.chars().map(letter).collect()).collect();
    json!({ "anyOf": [{ "enum": words }, { "type": "string", "pattern": format!("^({})$", patterns.join("|")) }] })
}

#[cfg(test)]
mod tests {
    use super::*;
    use jsonschema::Validator;
    use ringside_sim::ScenarioFile;
    use ringside_sim::import::Import;
    use ringside_sim::scenario::BUILTIN;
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
