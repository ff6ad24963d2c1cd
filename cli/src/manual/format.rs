//! The tables of `docs/reference/scenario-format.md`, made from the keys of the format.

use super::{code, update};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::format;
use ringside_sim::vocabulary::{ALIASES, FixedSetting, Key, Shape};

fn table(name: &str) -> String {
    match name {
        "settings" => settings(&format::set()),
        "fixed settings" => settings(&format::fixed()),
        "aliases" => other_spellings(),
        "file" => keys(&format::file()),
        "merkle" => keys(&format::merkle()),
        "step" => keys(&format::of_every_step()),
        "other actions" => actions(&format::others()),
        "expect" => keys(&format::expectation()),
        "lesson" => keys(&format::lesson()),
        "stop" => keys(&format::stop()),
        "colours" => keys(&format::colours()),
        "ring" => keys(&format::ring()),
        "callout" => keys(&format::callout()),
        "challenge" => keys(&format::challenge()),
        "network" => keys(&format::network()),
        "requests" => actions(&format::requests()),
        "keys of requests" => keys(&format::of_requests()),
        "faults of nodes" => actions(&format::node_faults()),
        "changes of the members" => actions(&format::members()),
        "faults of the network" => actions(&format::network_faults()),
        "messages" => actions(&format::messages()),
        "keys of messages" => keys(&format::counted()),
        "workload" => keys(&format::workload()),
        other => panic!("the manual asks for a table of {other:?}"),
    }
}

/// Settings of `[cluster]`, with their defaults.
fn settings(keys: &[Key]) -> String {
    let defaults = ScenarioFile::parse("ringside = 2").unwrap();
    // `client_routing` matters only with several datacenters.
    let in_datacenters =
        ScenarioFile::parse("ringside = 2\ncluster.datacenters = { x = ['A'], y = ['B'] }").unwrap();
    let listed = defaults.settings();
    let row = |key: &Key| {
        let default = match FixedSetting::named(key.name) {
            Some(setting) => Some(setting.written(in_datacenters.setup())),
            None => listed.iter().find(|(name, _)| name == key.name).map(|(_, value)| value.clone()),
        };
        let default = default.as_deref().map(code).unwrap_or_default();
        let name = linked(key, key.name);
        format!("| {name} | {default} | {}<br>Values: {}. |\n", key.about, values(&key.shape))
    };
    let rows: String = keys.iter().map(row).collect();
    format!("| key | default | meaning |\n|---|---|---|\n{rows}")
}

fn other_spellings() -> String {
    let row = |(name, aliases): (&str, &[&str])| {
        let aliases: Vec<String> = aliases.iter().copied().map(code).collect();
        format!("| `{name}` | {} |\n", aliases.join(", "))
    };
    format!("| name | aliases |\n|---|---|\n{}", ALIASES.map(row).concat())
}

/// A text as code, with a link to the key's section if it has one.
fn linked(key: &Key, text: &str) -> String {
    if key.see.is_empty() { code(text) } else { format!("[`{text}`]({})", key.see) }
}

/// A key with its example. Some keys that hold tables have none.
fn written(key: &Key) -> String {
    let holds_tables = matches!(key.shape, Shape::List(Shape::Table(_)) | Shape::Table(_));
    if holds_tables && ["", "[]"].contains(&key.example) {
        key.name.to_owned()
    } else {
        format!("{} = {}", key.name, key.example)
    }
}

fn keys(keys: &[Key]) -> String {
    let default =
        |key: &Key| if key.default.starts_with('"') { code(key.default) } else { key.default.to_owned() };
    let row = |key: &Key| format!("| {} | {} | {} |\n", linked(key, &written(key)), default(key), key.about);
    let rows: String = keys.iter().map(row).collect();
    format!("| key, with an example | default | meaning |\n|---|---|---|\n{rows}")
}

fn actions(actions: &[Key]) -> String {
    let row = |action: &Key| format!("| `{} = {}` | {} |\n", action.name, action.example, action.about);
    let rows: String = actions.iter().map(row).collect();
    format!("| action | effect |\n|---|---|\n{rows}")
}

/// The values that a key takes, in a few words.
fn values(shape: &Shape) -> String {
    match shape {
        Shape::Text => "a text".to_owned(),
        Shape::Form(words) => {
            let quoted = words.split('"').enumerate();
            let coded = |(at, part): (usize, &str)| {
                if at % 2 == 1 { format!("`\"{part}\"`") } else { part.to_owned() }
            };
            quoted.map(coded).collect()
        }
        Shape::Number(0, most) if *most == u64::from(u32::MAX) => "a number".to_owned(),
        Shape::Number(least, most) => format!("{least} to {most}"),
        Shape::Switch => "`true`, `false`".to_owned(),
        Shape::True => "`true`".to_owned(),
        Shape::Words(words) => {
            words().iter().map(|word| format!("`\"{word}\"`")).collect::<Vec<_>>().join(", ")
        }
        Shape::List(_) => "a list".to_owned(),
        Shape::Table(keys) => {
            let fields =
                keys().iter().map(|key| format!("{} = {}", key.name, key.example)).collect::<Vec<_>>();
            format!("`{{ {} }}`", fields.join(", "))
        }
        Shape::Map(_) => "a table".to_owned(),
        Shape::Any(shapes) => shapes.iter().map(values).collect::<Vec<_>>().join(", "),
    }
}

#[test]
fn the_manual_has_every_key_as_the_format_has_it() {
    assert!(!update("scenario-format.md", table).is_empty());
}
