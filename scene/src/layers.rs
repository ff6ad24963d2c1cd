//! Checks that each module imports only from the layers below it, and by the real paths.

use std::fs;
use std::path::{Path, PathBuf};

/// The modules, from the bottom up. Those of one layer may import from each other.
const LAYERS: [&[&str]; 8] = [
    &["facts"],
    &["draw", "narration"],
    &["story"],
    &["inspect", "views"],
    &["compare", "svg"],
    &["figure"],
    &["layers", "lib", "testing"],
    &["compat"],
];
/// The types that the crate's root defines. Its other names are re-exports for other crates.
const OF_THE_ROOT: [&str; 3] = ["Selection", "Size", "View"];

fn layer(module: &str) -> Option<usize> {
    LAYERS.iter().position(|modules| modules.contains(&module))
}

fn first_word(text: &str) -> Option<&str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').find(|word| !word.is_empty())
}

/// The names that follow `root` in a file's paths, outside its tests, its comments and its re-exports of deprecated items.
fn taken_from(root: &str, source: &str) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let is_exempt =
        |line: &str| line.trim_start().starts_with("//") || line.starts_with("pub use crate::compat::");
    let code: String = code.lines().filter(|line| !is_exempt(line)).collect();
    let items = code.split(root).skip(1).flat_map(|path| match path.strip_prefix('{') {
        Some(group) => group.split(';').next().unwrap_or_default().split(',').collect(),
        None => vec![path],
    });
    items.filter_map(first_word).map(str::to_owned).collect()
}

/// What is wrong with the imports of a file. Its path is relative to `src/`.
fn mistakes(path: &Path, source: &str) -> Vec<String> {
    let module = path.to_str().and_then(first_word).expect("the path is text");
    let own = layer(module).unwrap_or_else(|| panic!("add `{module}` to LAYERS"));
    let depth = path.components().count() - usize::from(path.ends_with("mod.rs"));
    let mut names = taken_from("crate::", source);
    names.extend(taken_from(&"super::".repeat(depth), source));
    names.retain(|name| !OF_THE_ROOT.contains(&name.as_str()));
    let mistake = |name: &String| match layer(name) {
        Some(other) if other <= own => None,
        Some(_) => Some(format!("{} imports `{name}`, a higher layer", path.display())),
        None => Some(format!("{} imports the re-export `{name}`; use its real path", path.display())),
    };
    names.iter().filter_map(mistake).collect()
}

fn files(path: PathBuf) -> Vec<PathBuf> {
    if !path.is_dir() {
        return vec![path];
    }
    let entries = fs::read_dir(path).expect("the folder is readable");
    entries.flat_map(|entry| files(entry.expect("the folder is readable").path())).collect()
}

#[test]
fn every_file_imports_from_lower_layers_by_their_real_paths() {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut found = Vec::new();
    for file in files(sources.clone()) {
        if !file.ends_with("tests.rs") && file != sources.join("layers.rs") {
            let source = fs::read_to_string(&file).expect("the file is text");
            found.extend(mistakes(file.strip_prefix(&sources).expect("it is a source"), &source));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_higher_layer_and_a_re_export_are_noticed() {
    let count = |path: &str, source| mistakes(Path::new(path), source).len();
    assert_eq!(count("draw/parts.rs", "use crate::{Size, facts};"), 0);
    assert_eq!(count("draw/parts.rs", "use crate::views::ring;"), 1);
    assert_eq!(count("views/mod.rs", "use super::figure;"), 1);
    assert_eq!(count("views/ring/walk.rs", "use crate::{Mark, View, text};"), 2);
}

#[test]
fn current_code_may_only_re_export_deprecated_items() {
    let count = |path: &str, source| mistakes(Path::new(path), source).len();
    assert_eq!(count("svg.rs", "pub use crate::compat::documents::spacetime_svg;"), 0);
    assert_eq!(count("svg.rs", "use crate::compat::documents::spacetime_svg;"), 1);
    assert_eq!(count("figure.rs", "use crate::pictures::Picture;"), 1);
    assert_eq!(count("compat/documents.rs", "use crate::figure;"), 0);
}
