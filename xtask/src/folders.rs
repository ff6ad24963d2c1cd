//! Listing and emptying folders.

use std::fs;
use std::path::{Path, PathBuf};

use crate::failure::Failure;

/// A folder of xtask's own in `target/`, which it may empty. Cargo names its folders there after the profiles, and none of these may
/// have such a name.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Scratch(&'static str);

impl Scratch {
    pub(crate) const SERVED_PAGE: Self = Self("serve-page");
    pub(crate) const SERVED_MANUAL: Self = Self("serve-manual");
    pub(crate) const DEBUG_PAGE: Self = Self("debug-page");
    pub(crate) const BOOKS: Self = Self("books");
    pub(crate) const STILLS: Self = Self("stills");
    pub(crate) const PACKAGE_STAGING: Self = Self("package-staging");

    pub(crate) fn path(self, root: &Path) -> PathBuf {
        root.join("target").join(self.0)
    }
}

/// All files below a folder, relative to it and in order.
pub(crate) fn files(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let (mut found, mut folders) = (Vec::new(), vec![folder.to_owned()]);
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(&next).map_err(|error| Failure::at(&next, &error))? {
            let path = entry.map_err(|error| Failure::at(&next, &error))?.path();
            if path.is_dir() {
                folders.push(path);
            } else if let Ok(name) = path.strip_prefix(folder) {
                found.push(name.to_owned());
            }
        }
    }
    found.sort();
    Ok(found)
}

/// Makes `folder` exist and be empty. The folder itself stays, since a server may be running in it.
pub(crate) fn empty(folder: &Path) -> Result<(), Failure> {
    let failed = |error| Failure::at(folder, &error);
    fs::create_dir_all(folder).map_err(failed)?;
    for entry in fs::read_dir(folder).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        let removed = if path.is_dir() { fs::remove_dir_all(&path) } else { fs::remove_file(&path) };
        removed.map_err(|error| Failure::at(&path, &error))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    /// The text after each `before`, up to the first of `ends`.
    fn names<'a>(text: &'a str, before: &str, ends: &[char]) -> Vec<&'a str> {
        text.split(before).skip(1).filter_map(|rest| rest.split(ends).next()).collect()
    }

    #[test]
    fn no_folder_that_is_emptied_is_one_of_cargo() {
        let mut of_cargo = names(include_str!("../../Cargo.toml"), "\n[profile.", &['.', ']']);
        of_cargo.extend(["debug", "doc", "package", "tmp", "cargo-timings", crate::tools::WASM]);
        // The constants are read from the source, so that a new one needs no entry in a list.
        let emptied = names(include_str!("folders.rs"), "Self = Self(\"", &['"']);
        assert!(of_cargo.contains(&"serve") && emptied.contains(&super::Scratch::SERVED_PAGE.0));
        for folder in emptied {
            assert!(!of_cargo.contains(&folder), "Cargo keeps its own files in target/{folder}");
        }
    }
}
