//! Checks that each module imports only from the layers below it, by the real paths, and that only `session` and `compat` add methods to
//! `Session`.

use std::fs;
use std::path::{Path, PathBuf};

/// The modules, from the bottom up.
const LAYERS: [&str; 15] = [
    "refusal",
    "status",
    "run",
    "playback",
    "stage",
    "deck",
    "activity",
    "scenes",
    "actions",
    "history",
    "intent",
    "session",
    "compat",
    "press",
    "animation",
];

fn first_word(text: &str) -> Option<&str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').find(|word| !word.is_empty())
}

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|known| *known == module)
}

/// What is wrong with a file. Its path is relative to `src/`.
fn mistakes(path: &Path, source: &str) -> Vec<String> {
    let module = path.to_str().and_then(first_word).expect("the path is text");
    let own = layer(module).unwrap_or_else(|| panic!("add `{module}` to LAYERS"));
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let code: String = code.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let depth = path.components().count() - usize::from(path.ends_with("mod.rs"));
    let root_by_super = "super::".repeat(depth);
    let paths = code.split("crate::").skip(1).chain(code.split(&root_by_super).skip(1));
    let mistake = |rest: &str| {
        let name = first_word(rest).unwrap_or_default();
        match layer(name).filter(|_| !rest.starts_with('{')) {
            Some(other) if other <= own => None,
            Some(_) => Some(format!("{} imports `{name}`, a higher layer", path.display())),
            None => {
                Some(format!("{} imports `{name}` from the crate's root; use its real path", path.display()))
            }
        }
    };
    let mut found: Vec<String> = paths.filter_map(mistake).collect();
    if code.contains("impl Session") && !["session", "compat"].contains(&module) {
        found.push(format!("{} adds methods to `Session`", path.display()));
    }
    found
}

fn files(path: PathBuf) -> Vec<PathBuf> {
    if !path.is_dir() {
        return vec![path];
    }
    let entries = fs::read_dir(path).expect("the folder is readable");
    entries.flat_map(|entry| files(entry.expect("the folder is readable").path())).collect()
}

#[test]
fn every_file_keeps_to_its_layer() {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut found = Vec::new();
    for file in files(sources.clone()) {
        let path = file.strip_prefix(&sources).expect("it is a source");
        if !["lib.rs", "layers.rs"].iter().any(|exempt| path == Path::new(exempt)) {
            found.extend(mistakes(path, &fs::read_to_string(&file).expect("the file is text")));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_higher_layer_a_re_export_and_a_method_of_the_session_are_noticed() {
    let count = |path: &str, source| mistakes(Path::new(path), source).len();
    assert_eq!(count("playback/pace.rs", "use crate::run::Run; use super::Playback;"), 0);
    assert_eq!(count("playback/pace.rs", "use crate::stage::Stage;"), 1);
    assert_eq!(count("playback/mod.rs", "use super::deck::Deck;"), 1);
    assert_eq!(count("actions/seek.rs", "use crate::Session;"), 1);
    assert_eq!(count("actions/seek.rs", "use crate::{run, session};"), 1);
    assert_eq!(count("press.rs", "impl Session {}"), 1);
    assert_eq!(count("session/run.rs", "impl Session {}"), 0);
}
