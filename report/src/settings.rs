//! The settings of a cluster as JSON, with the keys and values of a scenario's `[cluster]`.

use ringside_core::Config;
use ringside_core::order::inserted;
use ringside_core::ring::Placement;
use ringside_sim::{Capacity, Centre, ScenarioFile, Setup};
use serde_json::{Map, Value as Json, json};

/// Every key of a file's `[cluster]`, with this `config` and `capacity`, which may have changed since the run began.
#[must_use]
pub fn settings(file: &ScenarioFile, config: &Config, capacity: Capacity) -> Map<String, Json> {
    let file = ScenarioFile::from(Setup { config: config.clone(), capacity, ..file.setup().clone() });
    let (setup, options) = (file.setup(), file.ring_options());
    let zones = || setup.zones.iter().map(|(node, zone)| (setup.name(*node).to_owned(), json!(zone)));
    let nodes = |datacenter: &Centre| {
        datacenter.nodes.iter().map(|node| setup.name(*node).to_owned()).collect::<Vec<_>>()
    };
    let by_datacenter = |value: &dyn Fn(&Centre) -> Json| {
        inserted(setup.centres.iter().map(|datacenter| (datacenter.name.clone(), value(datacenter))))
    };
    let entry = |(key, value): (String, String)| {
        // Only tables have a different syntax in JSON than in TOML.
        let value = match (key.as_str(), setup.placement) {
            ("racks", _) => Json::Object(inserted(zones())),
            ("datacenters", _) => Json::Object(by_datacenter(&|datacenter| json!(nodes(datacenter)))),
            ("n", _) if !setup.centres.is_empty() => {
                Json::Object(by_datacenter(&|datacenter| json!(datacenter.copies)))
            }
            ("vnodes", _) if options.vnodes().next().is_some() => {
                Json::Object(inserted(options.vnodes().map(|(node, count)| (node.to_owned(), json!(count)))))
            }
            ("salt", _) => json!(options.salt()),
            ("merkle", _) => {
                json!(options.merkle().map(|shape| json!({ "width": shape.width(), "depth": shape.depth() })))
            }
            ("partitioning", Placement::Partitions(partitions)) => json!({ "partitions": partitions }),
            _ => serde_json::from_str(&value).unwrap_or(Json::String(value)),
        };
        (name_in_json(&key).to_owned(), value)
    };
    inserted(file.settings().into_iter().map(entry))
}

/// Format 1 of the JSON has two keys of `[cluster]` under their aliases.
fn name_in_json(key: &str) -> &str {
    match key {
        "racks" => "zones",
        "datacenters" => "centres",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Scenario;

    #[test]
    fn settings_have_the_keys_and_values_of_a_file() {
        let file = "ringside = 1\n[cluster]\nnodes = [\"a\", \"b\"]\nn = 2\nr = 1\nw = 1\nzones = { b = \"eu\" }\n\
                    partitioning = { partitions = 8 }";
        let setup = Scenario::parse(file).unwrap().setup;
        let object =
            settings(&setup.clone().into(), &Config { r: 2, ..setup.config.clone() }, Capacity::of(200));
        assert_eq!(object["capacity"], 200);
        assert_eq!(
            (&object["nodes"], &object["n"], &object["r"]),
            (&json!(["a", "b"]), &json!(2), &json!(2))
        );
        assert_eq!(
            (&object["zones"], &object["partitioning"]),
            (&json!({"b": "eu"}), &json!({"partitions": 8}))
        );
        assert_eq!((&object["quorum"], &object["hinted_handoff"]), (&json!("sloppy"), &json!(true)));
        assert_eq!((&object["gossip"], &object["timeout"]), (&json!("1s"), &json!("250ms")));
    }
}
