//! Running commands, and the browser tests that are no part of `cargo xtask test`.

use std::process::Command;

use crate::browser_tests::{BrowserTests, Need};
use crate::failure::Failure;
use crate::page;
use crate::tools::{Toolbox, python};

/// Builds the page and uses the player in documentation tools: those called `names`, or all.
///
/// # Errors
/// When a name is unknown, the page or a handbook does not build, or the player does not work in it.
pub(crate) fn hosts(tools: &mut Toolbox, names: &[String]) -> Result<(), Failure> {
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut tests = BrowserTests::list(tools, page::Profile::Release)?;
    tests.choose("hosts", &names)?;
    if tests.need(Need::Python) {
        python::ready()?;
    }
    page::build_for_tests(tools)?;
    tools.for_browser()?;
    tools.for_scripts()?;
    tests.run(tools, &tools.root().join("dist"))
}

/// Builds the page and takes pictures of every view in both themes and two sizes.
///
/// # Errors
/// When the page does not build, or the browser cannot show it.
pub(crate) fn gallery(tools: &mut Toolbox) -> Result<(), Failure> {
    page::build_for_tests(tools)?;
    tools.for_browser()?;
    let mut tests = BrowserTests::list(tools, page::Profile::Release)?;
    tests.choose("gallery", &[])?;
    tests.run(tools, &tools.root().join("dist"))?;
    println!("the pictures are in {}", tools.root().join("target").join("gallery").display());
    Ok(())
}

/// Shows a command, then runs it with its output visible.
///
/// # Errors
/// When it cannot be started, or ends with anything but success.
pub(crate) fn run(mut command: impl std::borrow::BorrowMut<Command>) -> Result<(), Failure> {
    let command = command.borrow_mut();
    let line = shown(command);
    println!("$ {line}");
    let status =
        command.status().map_err(|error| Failure::unusable(format!("cannot run {line}: {error}")))?;
    if status.success() { Ok(()) } else { Err(Failure::failed(format!("{status}: {line}"))) }
}

/// A command as one would type it.
pub(crate) fn shown(command: &Command) -> String {
    let mut line = std::path::Path::new(command.get_program())
        .file_name()
        .map_or_else(String::new, |name| name.to_string_lossy().into_owned());
    for argument in command.get_args() {
        line.push(' ');
        line.push_str(&argument.to_string_lossy());
    }
    line
}
