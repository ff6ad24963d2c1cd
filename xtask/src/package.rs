//! The files of a release, in `target/package/`: the npm package, the site as a zip, and the command line as an archive.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::failure::Failure;
use crate::folders::Scratch;
use crate::steps::run;
use crate::tools::{NPM, Toolbox, apt, copy, on_path};
use crate::{folders, licences, page};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Builds all three files.
///
/// # Errors
/// When a tool is missing or a build fails.
pub(crate) fn build(tools: &mut Toolbox) -> Result<(), Failure> {
    tools.for_scripts()?;
    for archiver in ["zip", "tar"] {
        require(archiver)?;
    }
    page::build(tools)?;
    let [dist, out] = ["dist", "target/package"].map(|path| tools.root().join(path));
    let staging = Scratch::PACKAGE_STAGING.path(tools.root());
    folders::empty(&staging)?;
    remove_archives(&out)?;

    let npm = staging.join("npm");
    run(Command::new("node").arg(tools.root().join("web/package/pack.js")).args([&dist, &npm]))?;
    run(Command::new(NPM).args(["pack", "--loglevel=warn"]).arg(&npm).current_dir(&out))?;
    let zip = out.join(format!("ringside-site-{VERSION}.zip"));
    run(Command::new("zip").args(["-q", "-r", "-X"]).arg(zip).arg(".").current_dir(&dist))?;
    command_line(tools, &staging, &out)?;
    println!("the packages are in {}", out.display());
    Ok(())
}

/// Removes the archives of an earlier build. Other files stay, since `cargo package` writes to the same folder.
fn remove_archives(folder: &Path) -> Result<(), Failure> {
    let failed = |error| Failure::at(folder, &error);
    fs::create_dir_all(folder).map_err(failed)?;
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        if path.extension().is_some_and(|end| end == "tgz" || end == "zip" || end == "gz") {
            fs::remove_file(&path).map_err(|error| Failure::at(&path, &error))?;
        }
    }
    Ok(())
}

/// Archives the command line for this platform, with the licences of what is compiled into it.
fn command_line(tools: &Toolbox, staging: &Path, out: &Path) -> Result<(), Failure> {
    let target = tools.root().join("target");
    run(tools.cargo(["build", "--locked", "--release", "-p", "ringside", "--target-dir"]).arg(&target))?;
    let (name, program) = (format!("ringside-{VERSION}-{ARCH}-{OS}"), format!("ringside{EXE_SUFFIX}"));
    let folder = staging.join(&name);
    copy(&target.join("release").join(&program), &folder.join(&program))?;
    licences::write(tools, &["ringside"], "host-tuple", &folder)?;
    let archive = out.join(format!("{name}.tar.gz"));
    run(Command::new("tar").arg("-czf").arg(archive).arg(&name).current_dir(staging))
}

fn require(program: &str) -> Result<(), Failure> {
    if on_path(program).is_none() {
        apt::install(&[program]);
    }
    let missing = || Failure::missing(program, "writes an archive", &format!("apt-get install {program}"));
    on_path(program).map(drop).ok_or_else(missing)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_npm_package_has_the_version_of_the_workspace() {
        let manifest = include_str!("../../web/package/package.json");
        assert!(manifest.contains(&format!("\"version\": \"{}\"", super::VERSION)), "{manifest}");
    }
}
