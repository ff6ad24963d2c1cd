//! The generated tables of the manual's reference. Each stands between `<!-- NAME -->` and `<!-- end -->`.
//!
//! `RINGSIDE_WRITE=1 cargo test -p ringside manual` regenerates them.

mod commands;
mod format;

use std::fs;

/// Checks or rewrites the tables of a page of `docs/reference/`, and returns their names.
fn update(page: &str, table: fn(&str) -> String) -> Vec<String> {
    const END: &str = "<!-- end -->";
    let path = format!("{}/../docs/reference/{page}", env!("CARGO_MANIFEST_DIR"));
    let old = fs::read_to_string(&path).expect("the manual has this page");
    let mut new = String::new();
    let mut names = Vec::new();
    let mut rest = old.as_str();
    while let Some((before, marked)) = rest.split_once("<!-- ") {
        let (name, after) = marked.split_once(" -->\n").expect("a marker ends its line");
        new += &format!("{before}<!-- {name} -->\n{}{END}", table(name));
        names.push(name.to_owned());
        rest = after.split_once(END).expect("a table ends at its marker").1;
    }
    new += rest;
    if std::env::var_os("RINGSIDE_WRITE").is_some() {
        fs::write(&path, &new).expect("the manual can be written");
    } else {
        assert!(new == old, "{page} is outdated; run RINGSIDE_WRITE=1 cargo test -p ringside manual");
    }
    names
}

fn code(text: &str) -> String {
    format!("`{text}`")
}
