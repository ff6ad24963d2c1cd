//! Checks the order of the layers: `facts` <- `story` <- `views`.

use std::fs;
use std::path::Path;

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_').filter(|word| !word.is_empty())
}

/// A module's name, and the names under which the crate's root imports or re-exports its items.
fn names_of(module: &'static str) -> Vec<&'static str> {
    let imports = include_str!("lib.rs").split("use ").skip(1).filter_map(|rest| rest.split(';').next());
    let own = imports.filter(|import| words(import).next() == Some(module));
    own.flat_map(|import| import.split(',')).filter_map(|item| words(item).last()).chain([module]).collect()
}

/// The names that a file takes from the crate's root, outside its tests and comments.
fn taken_from_root(source: &str, root: &str) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    let code: String = code.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let items = code.split(root).skip(1).flat_map(|path| match path.strip_prefix('{') {
        Some(group) => group.split(';').next().unwrap_or_default().split(',').collect(),
        None => vec![path],
    });
    items.filter_map(|item| words(item).next()).map(str::to_owned).collect()
}

fn assert_avoids(folder: &Path, depth: usize, forbidden: &[&str]) {
    for entry in fs::read_dir(folder).expect("the folder exists") {
        let path = entry.expect("the folder is readable").path();
        if path.is_dir() {
            assert_avoids(&path, depth + 1, forbidden);
        } else if !path.ends_with("tests.rs") {
            let source = fs::read_to_string(&path).expect("the file is text");
            let supers = "super::".repeat(depth + usize::from(!path.ends_with("mod.rs")));
            for name in ["crate::", &supers].into_iter().flat_map(|root| taken_from_root(&source, root)) {
                assert!(
                    !forbidden.contains(&&*name),
                    "{} imports `{name}` from a higher layer",
                    path.display()
                );
            }
        }
    }
}

#[test]
fn no_layer_imports_from_a_higher_one() {
    let (views, story) = (names_of("views"), names_of("story"));
    assert!(views.contains(&"StageView") && views.contains(&"ring") && story.contains(&"Scene"));
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    assert_avoids(&sources.join("story"), 1, &views);
    assert_avoids(&sources.join("facts"), 1, &[views, story].concat());
}
