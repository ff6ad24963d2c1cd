//! The stills of the manual's fences. The npm package draws them, as it does for any other documentation.

use std::path::Path;
use std::process::Command;

use crate::failure::Failure;
use crate::folders::{self, Scratch};
use crate::steps::run;
use crate::tools::{Toolbox, copy};

/// Adds them to the built page in `site`.
pub(super) fn write(tools: &Toolbox, site: &Path) -> Result<(), Failure> {
    tools.for_scripts()?;
    let [staging, drawn] = ["staging", "site"].map(|name| Scratch::STILLS.path(tools.root()).join(name));
    let package = staging.join("package");
    folders::empty(&staging)?;
    run(Command::new("node").arg(tools.root().join("web/package/pack.js")).args([site, &package]))?;
    // Not into `site` itself, whose page would lose its links to the manual.
    let mut draw = Command::new("node");
    draw.arg(package.join("cli/main.js")).arg("copy").arg(&drawn);
    run(draw.args(["--stills", "docs"]).current_dir(tools.root()))?;

    folders::empty(&site.join("stills"))?;
    let files = folders::files(&drawn)?;
    let mut changed =
        files.iter().filter(|file| file.starts_with("stills") || *file == Path::new("ringside.js"));
    changed.try_for_each(|file| copy(&drawn.join(file), &site.join(file)))
}
