//! The scenarios in `kept/`, each of which has shown a fault. They are files, since a change of its generator would void a seed.

use std::fs;
use std::path::{Path, PathBuf};

fn path_of(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("pictures/kept").join(name)
}

/// The scenario `kept/NAME.toml`.
pub(super) fn one(name: &str) -> String {
    fs::read_to_string(path_of(&format!("{name}.toml"))).expect("the scenario exists")
}

/// The scenarios of a folder, in the order of their names.
pub(super) fn all(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(path_of(folder)).expect("the folder exists");
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("it can be listed").path()).collect();
    paths.sort();
    paths.iter().map(|path| fs::read_to_string(path).expect("it is text")).collect()
}
