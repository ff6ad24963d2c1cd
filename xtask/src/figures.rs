//! The figures of scenarios, which `ringside-scene` draws natively: for the page and for the documents.

use std::path::Path;
use std::process::Command;

/// Makes a Cargo command draw figures. `what` is `page` or `docs`; see `scene/examples/figures.rs`.
pub(crate) fn draw(mut cargo: Command, what: &str, folder: &Path) -> Command {
    cargo.args([
        "run",
        "--quiet",
        "--locked",
        "--profile=figures",
        "--package",
        "ringside-scene",
        "--example",
        "figures",
        "--",
        what,
    ]);
    cargo.arg(folder);
    cargo
}
