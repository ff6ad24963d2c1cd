//! The parts of the Editor that are not in `static/`: the manual's examples, and CodeMirror.

use std::path::Path;
use std::process::Command;

use super::Profile;
use crate::failure::Failure;
use crate::steps::run;
use crate::tools::{Toolbox, copy, works};

/// Adds them to the page in `folder`. A debug build does without CodeMirror if it cannot be had.
pub(super) fn write(tools: &Toolbox, profile: Profile, folder: &Path) -> Result<(), Failure> {
    let folder = folder.join("editor");
    // A site generator that hosts the page would turn a Markdown file into a page of its own.
    copy(&tools.root().join("docs/guides/examples.md"), &folder.join("examples.txt"))?;
    if profile == Profile::Debug && !(works(Path::new("node")) && tools.for_editor().is_ok()) {
        println!("the Editor is a plain text area: CodeMirror needs Node.js and the packages of web/editor");
        return Ok(());
    }
    tools.for_editor()?;
    let mut bundle = Command::new("node");
    bundle.arg(tools.root().join("web/editor/bundle.js")).arg(&folder);
    run(bundle)
}
