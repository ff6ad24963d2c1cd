//! The tools that come from the npm registry: wasm-opt and axe-core.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use super::{Toolbox, is_version, on_path, output, works};
use crate::failure::Failure;
use crate::steps::run;

/// Version of Binaryen, as its programs report it.
const BINARYEN: &str = "132";
/// The same on the npm registry.
const BINARYEN_PACKAGE: &str = "132.0.0";
/// Version of the accessibility checker.
const AXE: &str = "4.14.2";
/// The oldest major version of Node.js that these tools and the npm package support.
const NODE: u32 = 26;
/// The npm program. On Windows it is a script, which is found only by its full name.
pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The path of wasm-opt.
///
/// # Errors
/// When it is not there and npm cannot get it.
pub(super) fn wasm_opt(tools: &Toolbox) -> Result<PathBuf, Failure> {
    if let Some(file) = on_path("wasm-opt").filter(|file| is_version(file, BINARYEN)) {
        println!("wasm-opt {BINARYEN}: on the search path");
        return Ok(file);
    }
    let why = "makes the wasm of the page small";
    let program = if cfg!(windows) { "wasm-opt.cmd" } else { "wasm-opt" };
    let inside = Path::new("node_modules").join(".bin").join(program);
    let file = package(tools, "binaryen", BINARYEN_PACKAGE, &inside, why, |file| is_version(file, BINARYEN))?;
    println!("wasm-opt {BINARYEN}: {}", file.display());
    Ok(file)
}

/// The path of the accessibility checker's one script.
///
/// # Errors
/// When it is not there and npm cannot get it.
pub(super) fn axe(tools: &Toolbox) -> Result<PathBuf, Failure> {
    let inside = Path::new("node_modules").join("axe-core").join("axe.min.js");
    let why = "checks that the page is accessible";
    let file = package(tools, "axe-core", AXE, &inside, why, Path::is_file)?;
    println!("axe-core {AXE}: {}", file.display());
    Ok(file)
}

/// The file `inside` an npm package, which is installed into the cache if `good` does not find it there.
fn package(
    tools: &Toolbox,
    name: &str,
    version: &str,
    inside: &Path,
    why: &str,
    good: impl Fn(&Path) -> bool,
) -> Result<PathBuf, Failure> {
    let place = tools.place(name, version);
    let file = place.join(inside);
    let good = |folder: &Path| good(&folder.join(inside));
    if good(&place) {
        return Ok(file);
    }
    node(&format!("gets {name}, which {why}"))?;
    let wanted = format!("{name}@{version}");
    let filled = tools.fill(&place, good, |draft| {
        let mut npm = Command::new(NPM);
        // Scripts of packages do not run. Neither of the two packages has any now, and a later version might.
        npm.args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--fetch-retries=1", "--prefix"]);
        npm.arg(draft).arg(&wanted).current_dir(draft).stdin(Stdio::null());
        run(npm).is_ok()
    });
    if filled {
        return Ok(file);
    }
    let command = format!("npm install --prefix {} {wanted}", place.display());
    Err(Failure::missing(&wanted, why, &command))
}

/// Makes sure that npm and a recent enough Node.js are there. They are not installed with apt-get, whose version is too old.
pub(super) fn node(why: &str) -> Result<(), Failure> {
    let problem = match output("node", &["--version"]) {
        None => "Node.js is missing".to_owned(),
        Some(version) if is_too_old(&version) => {
            format!("Node.js {} is too old", version.trim().trim_prefix('v'))
        }
        Some(_) if !works(Path::new(NPM)) => "npm is missing".to_owned(),
        Some(_) => return Ok(()),
    };
    Err(Failure::unusable(format!(
        "{problem}; it {why}; get Node.js {NODE} or later, with npm, from https://nodejs.org"
    )))
}

/// Whether a version such as `v12.22.9` is before [`NODE`]. One that cannot be read is given a try.
fn is_too_old(version: &str) -> bool {
    let major = version.trim_prefix('v').split('.').next().and_then(|major| major.parse::<u32>().ok());
    major.is_some_and(|major| major < NODE)
}

#[cfg(test)]
mod tests {
    use super::{NODE, is_too_old};

    #[test]
    fn versions_of_node_are_compared_as_numbers() {
        assert!(["v8.17.0\n", "v18.17.0", "v25.9.1"].into_iter().all(is_too_old));
        assert!(!["v26.0.0\n", "v100.0.0", "unknown"].into_iter().any(is_too_old));
    }

    #[test]
    fn the_package_requires_the_same_node() {
        let manifest = include_str!("../../../web/package/package.json");
        assert!(manifest.contains(&format!(r#""node": ">={NODE}""#)));
    }
}
