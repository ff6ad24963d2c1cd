//! Lists that must exist twice, in Rust and in JavaScript, type declarations or the manual.

use std::collections::BTreeSet;

use ringside_scene::StageView;
use ringside_scene::figure::Request;
use ringside_sim::vocabulary::aliases;
use serde_json::Value;

use super::{files, read, root};

/// The text of a file from `start` up to `end`.
fn between(file: &str, start: &str, end: &str) -> String {
    let text = read(&root().join(file));
    let (_, rest) = text.split_once(start).unwrap_or_else(|| panic!("{file} has no {start:?}"));
    rest.split_once(end).unwrap_or_else(|| panic!("{file} has no {end:?}")).0.to_owned()
}

fn quoted(text: &str, quote: char) -> BTreeSet<&str> {
    text.split(quote).skip(1).step_by(2).collect()
}

/// The names and the schemas of all properties in a JSON Schema, at any depth.
fn properties(schema: &Value) -> Vec<(&str, &Value)> {
    let own = schema.get("properties").and_then(Value::as_object).into_iter().flatten();
    let objects = schema.as_object().into_iter().flat_map(|object| object.values());
    let below = objects.chain(schema.as_array().into_iter().flatten()).flat_map(properties);
    own.map(|(name, schema)| (name.as_str(), schema)).chain(below).collect()
}

#[test]
fn scenario_files_types_and_the_manual_know_every_view() {
    let views: BTreeSet<&str> = StageView::ALL.iter().map(|view| view.name()).collect();
    let schema = ringside_report::schema();
    let (_, view) =
        properties(&schema).into_iter().find(|(name, _)| *name == "view").expect("a stop has one");
    assert_eq!(
        quoted(&view["anyOf"][0]["enum"].to_string(), '"'),
        views,
        "VIEWS in sim/src/format/schema.rs"
    );
    let spellings = views.iter().flat_map(|view| aliases(view)).chain(&views).copied().collect();
    assert_eq!(quoted(&between("web/package/types/index.d.ts", "type View =", ";"), '"'), spellings);
    let table = between("docs/reference/views.md", "| `view` | shows |\n", "\n\n");
    let listed = table.lines().filter_map(|row| row.split('`').nth(1));
    assert_eq!(listed.collect::<BTreeSet<_>>(), views, "views.md");
}

#[test]
fn render_and_the_types_know_every_attribute_of_a_player() {
    let script = between("static/embed/attributes.js", "const RUN =", "/** These need no value");
    let attributes = quoted(&script, '"');
    let declared = between("web/package/types/element.d.ts", "interface RingsidePlayerAttributes", "\n}");
    let declared: BTreeSet<&str> =
        declared.lines().filter_map(|line| Some(line.trim().split_once("?:")?.0)).collect();
    assert_eq!(declared, attributes);
    let error = Request::of_file(b"#:player unknown").expect_err("there is no such option").message;
    let (_, options) = error.split_once("are: ").expect("it lists the options");
    assert_eq!(
        options.split(", ").chain(["src"]).collect::<BTreeSet<_>>(),
        attributes,
        "scene/src/figure/request.rs"
    );
}

#[test]
fn both_render_commands_have_the_same_options() {
    let native = between("cli/src/render.rs", "struct Options {", "\n}");
    let native: BTreeSet<&str> = native
        .lines()
        .filter_map(|line| {
            [": Option<", ": Vec<", ": bool"].iter().find_map(|kind| line.trim().split_once(kind))
        })
        .map(|(name, _)| name)
        .collect();
    assert_eq!(quoted(&between("web/package/cli/render.js", "readArguments(args,", ";"), '"'), native);
}

#[test]
fn the_types_declare_every_key_of_a_scenario_file() {
    let (mut schema, types) =
        (ringside_report::schema(), read(&root().join("web/package/types/scenario.d.ts")));
    // A program's cluster plays no lesson.
    schema["properties"]["lesson"].take();
    let words: BTreeSet<&str> =
        types.split(|letter: char| !letter.is_alphanumeric() && letter != '_').collect();
    let (declared, mut missing): (Vec<_>, Vec<_>) =
        properties(&schema).into_iter().partition(|(name, _)| words.contains(name));
    // An alias, such as `rf`, has the description of the key that it stands for.
    missing.retain(|(_, alias)| {
        !alias.is_null() && declared.iter().all(|(_, key)| key["description"] != alias["description"])
    });
    assert_eq!(missing, []);
}

#[test]
fn every_label_of_the_table_is_used() {
    let folders =
        ["sim/src", "scene/src", "player/src", "web/src", "static/embed"].map(|folder| root().join(folder));
    let sources =
        folders.iter().flat_map(|folder| files(folder)).filter(|file| !file.ends_with("look/labels.rs"));
    let sources: String = sources.map(|file| read(&file)).collect();
    let unused = ringside_sim::look::labels().filter(|label| !sources.contains(&format!("\"{label}\"")));
    assert_eq!(unused.collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[should_panic(expected = "missing from the table of labels")]
fn tests_notice_a_label_that_is_not_in_the_table() {
    let _ = ringside_sim::look::Words::default().word("no such label");
}
