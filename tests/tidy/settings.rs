//! A setting cannot be half added: each keyword of `[cluster]` goes through a file, a link and the heading of a comparison.

use ringside_scene::compare::{Comparison, Progress};
use ringside_scene::{Selection, StageView, Story, View};
use ringside_sim::scenario::{builtin, format};
use ringside_sim::share::link::FileLink;
use ringside_sim::vocabulary::{FIXED_SETTINGS, Shape};
use ringside_sim::{Recording, ScenarioFile};

fn keywords(shape: Shape) -> Vec<&'static str> {
    match shape {
        Shape::Words(words) => words(),
        Shape::Any(shapes) => shapes.iter().copied().flat_map(keywords).collect(),
        Shape::Text
        | Shape::Form(_)
        | Shape::Number(..)
        | Shape::Switch
        | Shape::True
        | Shape::List(_)
        | Shape::Table(_)
        | Shape::Map(_) => Vec::new(),
    }
}

/// Each key of `[cluster]` that has several keywords, with them.
fn settings() -> Vec<(&'static str, Vec<&'static str>)> {
    let all = format::cluster().into_iter().map(|key| (key.name, keywords(key.shape)));
    let all: Vec<_> = all.filter(|(_, words)| words.len() > 1).collect();
    assert!(all.iter().any(|(key, _)| *key == "hint_holder") && all.len() > 10, "{all:?}");
    all
}

fn file(key: &str, word: &str) -> ScenarioFile {
    file_with(&format!("{key} = '{word}'"))
}

/// A file with this line in `[cluster]`. It has datacenters, since some consistency levels need them.
fn file_with(setting: &str) -> ScenarioFile {
    let text = format!(
        "ringside = 2\nstep = [{{ put = {{ key = 'k', value = 'v' }} }}]\n\
         [cluster]\ncentres = {{ east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }}\n{setting}\n"
    );
    ScenarioFile::parse(&text).unwrap_or_else(|error| panic!("{setting}: {error}"))
}

/// The headings of the two sides of a comparison.
fn headings(file: ScenarioFile, versus: &str) -> Result<Vec<String>, String> {
    let mut recording = Recording::open(file, Vec::new());
    let comparison = Comparison::new(&mut recording, 0, Some(versus))?;
    let progress = Progress::at(comparison.point());
    let [spot, _] = comparison.spots(&recording, progress);
    let (snapshot, selection) = (&recording.snapshot(spot.position), &Selection::default());
    let view = View { recording: &recording, snapshot, position: spot.position, now: spot.at, selection };
    let lines =
        comparison.show(&Story::of(&recording), &view, progress, |pair| pair.describe(StageView::RING));
    Ok(lines.iter().map(|line| line.split_once(':').expect("it has a heading").0.to_lowercase()).collect())
}

#[test]
fn each_keyword_is_read_written_and_kept_by_a_link() {
    for (key, words) in settings() {
        let files: Vec<ScenarioFile> = words.iter().map(|word| file(key, word)).collect();
        for (index, (word, file)) in words.iter().zip(&files).enumerate() {
            assert!(!files[..index].contains(file), "{key} = {word} is not read");
            assert_eq!(
                ScenarioFile::parse(&file.to_toml()).as_ref(),
                Ok(file),
                "{key} = {word} is not written"
            );
            let link = FileLink::parse(&FileLink::to(file.clone()).to_text()).unwrap();
            assert_eq!(link.file, file.with_named_vias(), "a link loses {key} = {word}");
        }
    }
}

#[test]
fn the_example_of_each_fixed_setting_is_kept_by_a_file_and_by_a_short_link() {
    let mut short = FileLink::to(ScenarioFile::parse(builtin("five-nodes").unwrap()).unwrap());
    for setting in FIXED_SETTINGS {
        let (key, example) = (setting.key.name, setting.key.example);
        let file = file_with(&format!("{key} = {example}"));
        assert_eq!(setting.written(file.setup()), example, "{key} is not read");
        assert_eq!(ScenarioFile::parse(&file.to_toml()).as_ref(), Ok(&file), "{key} is not written");

        short.file = short.file.edited(|scenario| scenario.setup = file.setup().clone());
        assert_eq!(FileLink::parse(&short.to_text()).as_ref(), Ok(&short), "a link loses {key}");
    }
}

#[test]
fn each_keyword_is_named_on_either_side_of_a_comparison() {
    // A preset only stands for other settings.
    for (key, words) in settings().into_iter().filter(|(key, _)| *key != "preset") {
        for (left, right) in words.iter().zip(words.iter().cycle().skip(1)) {
            let found = headings(file(key, left), &format!("{key}={right}"));
            let found = found.unwrap_or_else(|why| panic!("{key} cannot differ in a comparison: {why}"));
            assert!(
                found[0].contains(left) && found[1].contains(right),
                "{key}, {left} and {right}: {found:?}"
            );
        }
    }
}

#[test]
fn the_left_side_of_a_comparison_names_its_salt_and_its_merkle_trees() {
    for (cluster, versus, expected) in [
        ("", "salt=3", "salt = 0"),
        ("salt = 7", "salt=3", "salt = 7"),
        ("", "merkle={ width = 2, depth = 2 }", "default merkle trees"),
        (
            "merkle = { width = 4, depth = 3 }",
            "merkle={ width = 2, depth = 2 }",
            "merkle = { width = 4, depth = 3 }",
        ),
    ] {
        assert_eq!(headings(file_with(cluster), versus).unwrap()[0], expected);
    }
}

#[test]
fn no_fixed_setting_reads_as_before_in_a_comparison() {
    let mut refused = Vec::new();
    for key in format::fixed() {
        match headings(file_with(""), &format!("{}={}", key.name, key.example)) {
            Ok(found) => {
                assert!(!found[0].contains("as before"), "scene/src/compare/sides.rs lacks {}", key.name);
            }
            Err(why) => refused.push((key.name, why)),
        }
    }
    let names: Vec<&str> = refused.iter().map(|(name, _)| *name).collect();
    assert_eq!(names, ["nodes", "preset", "racks", "datacenters"], "{refused:?}");
}
