//! The keys of scenario files as a JSON Schema, for editors.

use ringside_core::ring::Placement;
use ringside_sim::scenario::format;
use ringside_sim::vocabulary::{Key, Shape, aliases};
use serde_json::{Map, Value as Json, json};

/// The schema that `ringside schema` prints.
#[must_use]
pub fn schema() -> Json {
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
    // These keys accept further forms, which `Shape` cannot express.
    let mut property = match name {
        "zipf" => json!({ "type": ["number", "string"], "minimum": 0.001, "maximum": 10 }),
        "gc_grace_seconds" => json!({ "type": ["integer", "string"], "minimum": 0 }),
        "ring_size" => shape(&Shape::Number(1, Placement::MAX_PARTITIONS.into())),
        _ if matches!(key.name, "r" | "w") => {
            json!({ "anyOf": [shape(&key.shape), words(&["two", "three"])] })
        }
        _ => shape(&key.shape),
    };
    property["description"] = json!(key.about);
    // TOML tables are not valid JSON, so such examples are left out.
    if let Ok(example) = serde_json::from_str::<Json>(key.example) {
        property["examples"] = json!([example]);
    }
    property
}

fn shape(shape: &Shape) -> Json {
    match shape {
        Shape::Form(format::DECIMAL) => json!({ "type": "number" }),
        Shape::Form(format::UNSIGNED) => json!({ "type": "number", "minimum": 0 }),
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
