//! The figures of scenarios, which `ringside-scene` draws natively: for the page and for the documents.

use std::path::Path;
use std::process::Command;

use crate::browser_tests::quick_to_rebuild;
use crate::failure::Failure;
use crate::steps::run;
use crate::tools::Toolbox;

/// The native build that draws the figures. All draw the same.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Build {
    /// Unoptimised, and in a folder of its own: the quickest, if nothing else is compiled natively.
    Own,
    /// That of the tests, which saves a compilation of core, simulator and scene when they run too.
    OfTests,
    /// That of the browser tests under `--debug`.
    OfDebugTests,
}

/// Draws figures into `folder`. `what` is `page` or `docs`; see `scene/examples/figures.rs`.
pub(crate) fn draw(tools: &Toolbox, build: Build, what: &str, folder: &Path) -> Result<(), Failure> {
    let (options, output) = match build {
        Build::Own => (["--profile=figures", "--package=ringside-scene"], "figures"),
        // For one package, Cargo would choose other features than the tests have. So this cannot be `cargo run`.
        Build::OfTests | Build::OfDebugTests => (["--profile=test", "--workspace"], "debug"),
    };
    let mut cargo = tools.cargo(["build", "--quiet", "--locked", "--example=figures"]);
    if let Build::OfDebugTests = build {
        cargo.args(quick_to_rebuild());
    }
    run(cargo.args(options))?;
    run(Command::new(tools.target()?.join(output).join("examples/figures")).arg(what).arg(folder))
}
