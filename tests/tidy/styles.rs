//! The page's style sheets: each is linked, and styles only classes that some source names.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::{files, read, root};
use ringside_core::NodeId;
use ringside_scene::{Ink, Mark, Palette, Point, Size, svg};

/// The folders and files whose code gives classes to the page's elements.
const FOLDERS: [&str; 2] = ["web/src/components", "static/editor"];
const FILES: [&str; 4] =
    ["static/boot.js", "static/first.js", "scene/examples/figures.rs", "scene/src/figure.rs"];

#[test]
fn every_class_of_a_sheet_is_in_a_source() {
    let folders = FOLDERS.map(|folder| root().join(folder));
    let paths = folders.iter().flat_map(|folder| files(folder)).chain(FILES.map(|file| root().join(file)));
    let sources: Vec<String> = paths.map(|file| read(&file)).chain([drawing()]).collect();
    let used: BTreeSet<&str> = sources.iter().flat_map(|source| named_classes(source)).collect();
    // The first screen copies the live page's markup, so it would keep alive a class that the components have dropped.
    let first_screen = read(&root().join("index.html"));
    let mut unused = Vec::new();
    for sheet in sheets() {
        let own = if sheet.ends_with("first.css") { named_classes(&first_screen) } else { BTreeSet::new() };
        for class in styled_classes(&read(&sheet)) {
            if !used.contains(class.as_str()) && !own.contains(class.as_str()) {
                unused.push(format!("{}: .{class}", sheet.display()));
            }
        }
    }
    assert_eq!(unused, Vec::<String>::new(), "delete these rules, or write the class as a string of its own");
}

#[test]
fn the_page_links_every_sheet_once_and_ends_with_the_one_that_must_win() {
    let page = read(&root().join("index.html"));
    let links = page.split("<link rel=\"stylesheet\" href=\"").skip(1);
    let mut linked: Vec<PathBuf> =
        links.filter_map(|link| Some(root().join(link.split_once('"')?.0))).collect();
    assert_eq!(linked.last(), Some(&root().join("static/styles/accessibility.css")));
    linked.sort();
    let is_of_page = |file: &PathBuf| is_sheet(file) && !file.ends_with("static/embed.css");
    assert_eq!(linked, files(&root().join("static")).filter(is_of_page).collect::<Vec<_>>());
}

#[test]
fn only_selectors_style_a_class_and_only_lists_of_classes_use_one() {
    let sheet = "/* .note { */ @media (width < 2.5em) { .a > p.b:not(.c), [src$=\"x.toml\"] { top: 0.5em; } .d-e { } }";
    assert_eq!(Vec::from_iter(styled_classes(sheet)), ["a", "b", "c", "d-e"]);
    let source = r#"<p class="a b" role="status">{ "The next step." }</p> format!("<i class=\"c {d}\">")
        // A "note".
        #[cfg(test)] "test""#;
    assert_eq!(Vec::from_iter(named_classes(source)), ["a", "b", "c"]);
}

/// An SVG with an ink of each kind. Its writer assembles the classes of its shapes from letters.
fn drawing() -> String {
    let inks = [Ink::Ground, Ink::Hair, Ink::Text, Ink::Node(NodeId(0))];
    let marks = inks.map(|ink| Mark::circle(Point::default(), 1.0).fill(ink).line_of(ink, 1.0));
    svg::document(&marks, Size { width: 1.0, height: 1.0 }, Palette::default(), "")
}

fn is_sheet(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "css")
}

fn sheets() -> Vec<PathBuf> {
    files(&root().join("static/styles")).filter(|file| is_sheet(file)).collect()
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

/// The words of every string that could be the value of `class`: in code other than a unit test, not the value of another attribute, and
/// without capitals or punctuation. Such a string may still have another use, so a dead class with a common name can be missed.
fn named_classes(source: &str) -> BTreeSet<&str> {
    let is_name = |word: &str| word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    let is_placeholder = |word: &str| word.starts_with('{') && word.ends_with('}');
    let code = source.split_once("#[cfg(test)]").map_or(source, |(code, _)| code);
    let mut classes = BTreeSet::new();
    for line in code.lines().filter(|line| !line.trim_start().starts_with("//")) {
        let parts: Vec<&str> = line.split('"').map(|part| part.trim_end_matches('\\')).collect();
        for (before, string) in parts.iter().zip(&parts[1..]) {
            let is_other_attribute = before.ends_with('=') && !before.ends_with("class=");
            if !is_other_attribute && string.split(' ').all(|word| is_name(word) || is_placeholder(word)) {
                classes.extend(string.split_whitespace().filter(|word| is_name(word)));
            }
        }
    }
    classes
}
