//! The parts of the Editor that are not in `static/`: the examples of the manual's tour, and CodeMirror.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::Profile;
use crate::failure::Failure;
use crate::steps::run;
use crate::tools::{Toolbox, works};

/// Adds them to the page in `folder`. A debug build does without CodeMirror if it cannot be had.
pub(super) fn write(tools: &Toolbox, profile: Profile, folder: &Path) -> Result<(), Failure> {
    let folder = folder.join("editor");
    // A site generator that hosts the page would turn a Markdown file into a page of its own.
    let examples = folder.join("examples.txt");
    fs::write(&examples, tour(&tools.root().join("docs"))?)
        .map_err(|error| Failure::at(&examples, &error))?;
    if profile == Profile::Debug && !(works(Path::new("node")) && tools.for_editor().is_ok()) {
        println!("the Editor is a plain text area: CodeMirror needs Node.js and the packages of web/editor");
        return Ok(());
    }
    tools.for_editor()?;
    let mut bundle = Command::new("node");
    bundle.arg(tools.root().join("web/editor/bundle.js")).arg(&folder);
    run(bundle)
}

/// The pages of the tour as one text, in the order of the manual's contents.
fn tour(docs: &Path) -> Result<String, Failure> {
    let read = |file: &Path| fs::read_to_string(file).map_err(|error| Failure::at(file, &error));
    let contents = read(&docs.join("SUMMARY.md"))?;
    let pages = contents.split(['(', ')']).filter(|link| link.starts_with("tour/"));
    pages.map(|page| read(&docs.join(page))).collect()
}
