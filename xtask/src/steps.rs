//! What `cargo xtask test` runs, in order: everything CI runs.

use std::process::Command;

use crate::background::Background;
use crate::browser_tests::BrowserTests;
use crate::failure::Failure;
use crate::page;
use crate::report::Report;
use crate::tools::{Toolbox, WASM, python};

/// The packages with wasm tests, and those tests. One call of Cargo takes both, so their dependencies compile once.
const WASM_TESTS: [&str; 8] =
    ["-p", "ringside-web", "--test", "page", "-p", "ringside-tests", "--test", "parity"];
/// The fuzz targets, which are outside the workspace.
const FUZZ: &str = "--manifest-path=tests/fuzz/Cargo.toml";
/// Seconds a wasm test binary may take: the default of 20 is short for a cold browser on a busy machine.
const WASM_TEST_SECONDS: &str = "180";
/// How many steps need no browser, and how many do.
const STEPS: (usize, usize) = (6, 6);

/// Runs all checks, stopping at the first that fails.
///
/// # Errors
/// The step that failed, or the tool that is missing.
pub(crate) fn test(tools: &mut Toolbox, quick: bool) -> Result<(), Failure> {
    let mut report = Report::of(if quick { STEPS.0 } else { STEPS.0 + STEPS.1 });
    report.step("prerequisites", || {
        tools.for_rust()?;
        if quick { Ok(()) } else { tools.for_npm().and_then(|()| python::ready()) }
    })?;
    // The page takes minutes on one core, so it is built beside the steps that need no page.
    let target = tools.root().join("target");
    let page = if quick { None } else { Some(Background::start("build", &target)?) };
    if !quick {
        report.step("browsers", Toolbox::browsers)?;
    }
    report.step("format", || {
        run(tools.cargo(["fmt", "--all", "--check"]))?;
        run(tools.cargo(["fmt", FUZZ, "--check"]))
    })?;
    report.step("clippy, native", || {
        let all = ["clippy", "--locked", "--workspace", "--all-targets", "--", "-D", "warnings"];
        run(tools.cargo(all))?;
        // Without libFuzzer itself, which needs a C++ compiler.
        run(tools.cargo(["clippy", "--locked", FUZZ, "--no-default-features", "--", "-D", "warnings"]))
    })?;
    report.step("clippy, wasm32", || {
        // Clippy also lints the packages of the workspace that these depend on: all that is compiled into the page.
        let all = ["clippy", "--locked", "--target", WASM, "--lib", "--bins"];
        run(tools.cargo(all).args(WASM_TESTS).args(["--", "-D", "warnings"]))
    })?;
    report.step("tests, native", || run(tools.cargo(["test", "--locked", "--workspace"])))?;
    report.step("documentation", || {
        let all = ["doc", "--locked", "--workspace", "--no-deps"];
        run(tools.cargo(all).env("RUSTDOCFLAGS", "-D warnings"))
    })?;
    if let Some(page) = page {
        report.step("page", || page.finish())?;
        in_browser(tools, &mut report)?;
    }
    report.finish()
}

/// The checks that need a browser, or the page that only a browser shows.
fn in_browser(tools: &mut Toolbox, report: &mut Report) -> Result<(), Failure> {
    let engines = report.step("tools of the browsers", || tools.for_browser().map(|()| tools.engines()))?;
    report.step("JavaScript, types and lint", || {
        tools.for_scripts()?;
        run(tools.npm(["run", "check"]))
    })?;
    report.step("tests, wasm", || {
        let mut all = tools.cargo(["test", "--locked", "--target", WASM]);
        run(all.args(WASM_TESTS).env("WASM_BINDGEN_TEST_TIMEOUT", WASM_TEST_SECONDS))
    })?;
    for engine in ["firefox", "webkit"].into_iter().filter(|engine| !engines.contains(engine)) {
        report.skip(format!("{engine}: the browser or its driver is not installed; see docs/testing.md"));
    }
    report.step("tests in browsers", || {
        let mut tests = BrowserTests::list(tools)?;
        for suite in ["budget", "e2e", "embed"] {
            tests.choose(suite, &[])?;
        }
        if !engines.is_empty() {
            tests.choose("engines", &engines)?;
        }
        // Sphinx is the quickest tool to install. `cargo xtask hosts` runs the others.
        tests.choose("hosts", &["plain", "package", "sphinx"])?;
        tests.run(tools)
    })
}

/// Builds the page and uses the player in documentation tools: those called `names`, or all.
///
/// # Errors
/// When a name is unknown, the page or a handbook does not build, or the player does not work in it.
pub(crate) fn hosts(tools: &mut Toolbox, names: &[String]) -> Result<(), Failure> {
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let mut tests = BrowserTests::list(tools)?;
    tests.choose("hosts", &names)?;
    if names.is_empty() || names.iter().any(|name| ["mkdocs", "sphinx"].contains(name)) {
        python::ready()?;
    }
    page::build(tools)?;
    tools.for_browser()?;
    tools.for_scripts()?;
    tests.run(tools)
}

/// Builds the page and takes pictures of every view in both themes and two sizes.
///
/// # Errors
/// When the page does not build, or the browser cannot show it.
pub(crate) fn gallery(tools: &mut Toolbox) -> Result<(), Failure> {
    page::build(tools)?;
    tools.for_browser()?;
    let mut tests = BrowserTests::list(tools)?;
    tests.choose("gallery", &[])?;
    tests.run(tools)?;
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
fn shown(command: &Command) -> String {
    let mut line = std::path::Path::new(command.get_program())
        .file_name()
        .map_or_else(String::new, |name| name.to_string_lossy().into_owned());
    for argument in command.get_args() {
        line.push(' ');
        line.push_str(&argument.to_string_lossy());
    }
    line
}
