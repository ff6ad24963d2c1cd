//! The settings of a cluster as JSON, in the words of a scenario's `[cluster]`.

use ringside_core::Config;
use ringside_core::order::inserted;
use ringside_core::ring::Placement;
use ringside_sim::{Centre, ScenarioFile, Setup};
use serde_json::{Map, Value as Json, json};

/// As [`file_settings`], on a ring without options.
#[must_use]
pub fn settings(setup: &Setup, config: &Config) -> Map<String, Json> {
    file_settings(&ScenarioFile::default().cluster(setup.clone()), config)
}

/// Every key of a file's `[cluster]`, where `config` has come into force since the run began.
#[must_use]
pub fn file_settings(file: &ScenarioFile, config: &Config) -> Map<String, Json> {
    let file = file.cluster(Setup { config: config.clone(), ..file.setup().clone() });
    let (setup, options) = (file.setup(), file.ring_options());
    let zones = || setup.zones.iter().map(|(node, zone)| (setup.name(*node).to_owned(), json!(zone)));
    let nodes =
        |centre: &Centre| centre.nodes.iter().map(|node| setup.name(*node).to_owned()).collect::<Vec<_>>();
    let centres = |told: &dyn Fn(&Centre) -> Json| {
        inserted(setup.centres.iter().map(|centre| (centre.name.clone(), told(centre))))
    };
    let told = |(key, value): (String, String)| {
        // Tables are the only values that JSON writes otherwise.
        let value = match (key.as_str(), setup.placement) {
            ("zones", _) => Json::Object(inserted(zones())),
            ("centres", _) => Json::Object(centres(&|centre| json!(nodes(centre)))),
            ("n", _) if !setup.centres.is_empty() => Json::Object(centres(&|centre| json!(centre.copies))),
            ("vnodes", _) if options.vnodes().next().is_some() => {
                Json::Object(inserted(options.vnodes().map(|(node, count)| (node.to_owned(), json!(count)))))
            }
            ("merkle", _) => {
                json!(options.merkle().map(|shape| json!({ "width": shape.width(), "depth": shape.depth() })))
            }
            ("partitioning", Placement::Partitions(partitions)) => json!({ "partitions": partitions }),
            _ => serde_json::from_str(&value).unwrap_or(Json::String(value)),
        };
        (key, value)
    };
    inserted(file.settings().into_iter().map(told))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Scenario;

    #[test]
    fn settings_are_told_in_the_words_of_a_file() {
        let file = "ringside = 1\n[cluster]\nnodes = [\"a\", \"b\"]\nn = 2\nr = 1\nw = 1\nzones = { b = \"eu\" }\n\
                    partitioning = { partitions = 8 }";
        let setup = Scenario::parse(file).unwrap().setup;
        let told = settings(&setup, &Config { r: 2, ..setup.config.clone() });
        assert_eq!((&told["nodes"], &told["n"], &told["r"]), (&json!(["a", "b"]), &json!(2), &json!(2)));
        assert_eq!((&told["zones"], &told["partitioning"]), (&json!({"b": "eu"}), &json!({"partitions": 8})));
        assert_eq!((&told["quorum"], &told["hinted_handoff"]), (&json!("sloppy"), &json!(true)));
        assert_eq!((&told["gossip"], &told["timeout"]), (&json!("1s"), &json!("250ms")));
    }
}
