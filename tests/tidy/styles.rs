//! The page's style sheets: each is linked, and styles only classes that the page has.

use std::collections::BTreeSet;
use std::path::PathBuf;

use super::{files, read, root};

/// The folders and files whose code gives classes to the page's elements.
const FOLDERS: [&str; 2] = ["web/src/components", "static/editor"];
const FILES: [&str; 5] =
    ["index.html", "static/boot.js", "static/first.js", "scene/examples/figures.rs", "scene/src/figure.rs"];

#[test]
fn every_class_of_a_sheet_is_in_a_source() {
    let in_folders = FOLDERS.iter().flat_map(|folder| files(&root().join(folder)));
    let sources: Vec<String> =
        in_folders.chain(FILES.map(|file| root().join(file))).map(|file| read(&file)).collect();
    let used: BTreeSet<&str> = sources.iter().flat_map(|source| named_classes(source)).collect();
    let mut unused = Vec::new();
    for sheet in sheets() {
        for class in styled_classes(&read(&sheet)) {
            if !used.contains(class.as_str()) {
                unused.push(format!("{}: .{class}", sheet.display()));
            }
        }
    }
    assert_eq!(unused, Vec::<String>::new(), "delete these rules, or write the class as a string of its own");
}

#[test]
fn the_page_links_every_sheet_once() {
    let page = read(&root().join("index.html"));
    let links = page.split("<link rel=\"stylesheet\" href=\"static/styles/").skip(1);
    let names = links.filter_map(|link| link.split('"').next());
    let mut linked: Vec<PathBuf> = names.map(|name| root().join("static/styles").join(name)).collect();
    linked.sort();
    assert_eq!(linked, sheets());
}

#[test]
fn only_selectors_style_a_class_and_only_lists_of_classes_use_one() {
    let sheet = "/* .note { */ @media (width < 2.5em) { .a > p.b:not(.c), [src$=\"x.toml\"] { top: 0.5em; } .d-e { } }";
    assert_eq!(Vec::from_iter(styled_classes(sheet)), ["a", "b", "c", "d-e"]);
    let source = r#"// The note. <p class="a b">{ "The next step." }</p> format!("<i class=\"c {d}\">")"#;
    assert_eq!(Vec::from_iter(named_classes(source)), ["a", "b", "c"]);
}

fn sheets() -> Vec<PathBuf> {
    let is_sheet = |file: &PathBuf| file.extension().is_some_and(|extension| extension == "css");
    files(&root().join("static/styles")).filter(is_sheet).collect()
}

/// The classes in the selectors of a style sheet.
fn styled_classes(sheet: &str) -> BTreeSet<String> {
    let code = without(&without(sheet, "/*", "*/"), "[", "]");
    let selectors = code.split_inclusive(['{', '}', ';']).filter(|part| part.ends_with('{'));
    let after_dots = selectors.flat_map(|selector| selector.split('.').skip(1));
    let names = after_dots
        .filter_map(|rest| rest.split(|c: char| !c.is_alphanumeric() && c != '-' && c != '_').next());
    // A digit after a dot belongs to the number of a breakpoint.
    names.filter(|name| name.starts_with(char::is_alphabetic)).map(str::to_owned).collect()
}

/// The text without its parts from `open` to `close`.
fn without(text: &str, open: &str, close: &str) -> String {
    let mut parts = text.split(open);
    let first = parts.next();
    first.into_iter().chain(parts.filter_map(|part| Some(part.split_once(close)?.1))).collect()
}

/// The words of every string that could be the value of `class`. A string with a capital or with punctuation is a text for users.
fn named_classes(source: &str) -> impl Iterator<Item = &str> {
    let is_name =
        |word: &&str| word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    let is_placeholder = |word: &str| word.starts_with('{') && word.ends_with('}');
    let strings = source.split('"').map(|string| string.trim_end_matches('\\'));
    let lists =
        strings.filter(move |string| string.split(' ').all(|word| is_name(&word) || is_placeholder(word)));
    lists.flat_map(str::split_whitespace).filter(is_name)
}
