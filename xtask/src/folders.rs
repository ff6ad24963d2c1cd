//! Listing and emptying folders.

use std::fs;
use std::path::{Path, PathBuf};

use crate::failure::Failure;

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
