//! Locates the built-in scenario files: in `static/` in a clone of the repository, and inside the crate in a published package.

use std::env;
use std::path::Path;

fn main() {
    let here = env::var_os("CARGO_MANIFEST_DIR").expect("cargo says where this package is");
    let (clone, package) = (Path::new(&here).join("../static/scenarios"), Path::new(&here).join("scenarios"));
    let folder = if clone.is_dir() { clone } else { package };
    println!("cargo::rustc-env=RINGSIDE_SCENARIOS={}", folder.display());
    println!("cargo::rerun-if-changed=build.rs");
}
