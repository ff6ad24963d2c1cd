//! The tables of `docs/reference/scenario-format.md`, made from the keys of the format.
//!
//! `RINGSIDE_WRITE=1 cargo test -p ringside manual` regenerates them.

use ringside_sim::ScenarioFile;
use ringside_sim::scenario::format;
use ringside_sim::vocabulary::{FixedSetting, Key, Shape, aliases};

const MANUAL: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/scenario-format.md");

/// The table between `<!-- NAME -->` and `<!-- end -->`.
fn table(name: &str) -> String {
    match name {
        "settings" => settings(&format::set()),
        "fixed settings" => settings(&format::fixed()),
        "aliases" => other_spellings(&format::cluster()),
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
        let name =
            if key.see.is_empty() { code(key.name) } else { format!("[`{}`](#{})", key.name, key.see) };
        format!("| {name} | {default} | {} | {} |\n", values(&key.shape), key.about)
    };
    let rows: String = keys.iter().map(row).collect();
    format!("| key | default | values | meaning |\n|---|---|---|---|\n{rows}")
}

fn other_spellings(keys: &[Key]) -> String {
    let row = |key: &Key| format!("| `{}` | `{}` |\n", key.name, aliases(key.name).join("`, `"));
    let rows: String = keys.iter().filter(|key| !aliases(key.name).is_empty()).map(row).collect();
    format!("| key | also |\n|---|---|\n{rows}")
}

fn keys(keys: &[Key]) -> String {
    let default =
        |key: &Key| if key.default.starts_with('"') { code(key.default) } else { key.default.to_owned() };
    let row = |key: &Key| format!("| {} | {} | {} |\n", code(key.name), default(key), key.about);
    let rows: String = keys.iter().map(row).collect();
    format!("| key | default | meaning |\n|---|---|---|\n{rows}")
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

fn code(text: &str) -> String {
    format!("`{text}`")
}

/// The manual with every table regenerated.
fn regenerated(manual: &str) -> String {
    const END: &str = "<!-- end -->";
    let mut out = String::new();
    let mut rest = manual;
    while let Some(start) = rest.find("<!-- ") {
        let (before, marked) = rest.split_at(start);
        let (marker, after) = marked.split_once(" -->\n").expect("a marker ends its line");
        let end = after.find(END).expect("a table ends at its marker");
        out += &format!("{before}{marker} -->\n{}{END}", table(marker.trim_start_matches("<!-- ")));
        rest = &after[end + END.len()..];
    }
    out + rest
}

#[test]
fn the_manual_has_every_key_as_the_format_has_it() {
    let manual = std::fs::read_to_string(MANUAL).unwrap();
    let new = regenerated(&manual);
    if std::env::var_os("RINGSIDE_WRITE").is_some() {
        std::fs::write(MANUAL, &new).unwrap();
    } else {
        assert!(
            new == manual,
            "the tables are out of date; RINGSIDE_WRITE=1 cargo test -p ringside manual mends them"
        );
    }
}
