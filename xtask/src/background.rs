//! Runs an xtask command in the background, such as the build of the page during the tests that do not need it.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};

use crate::failure::Failure;

/// A background command. It is killed when this is dropped.
#[derive(Debug)]
pub(crate) struct Background {
    name: &'static str,
    child: Child,
    /// The file that holds its output.
    log: PathBuf,
}

impl Background {
    /// Starts `cargo xtask NAME`. What it prints goes to a file in `folder` until [`Background::finish`] shows it.
    ///
    /// # Errors
    /// When the file cannot be written, or the command does not start.
    pub(crate) fn start(name: &'static str, folder: &Path) -> Result<Self, Failure> {
        let log = folder.join(format!("{name}.log"));
        let failed = |error: std::io::Error| Failure::unusable(format!("cannot run {name}: {error}"));
        fs::create_dir_all(folder).map_err(failed)?;
        let out = File::create(&log).map_err(failed)?;
        let mut command = Command::new(std::env::current_exe().map_err(failed)?);
        command.arg(name).stdout(out.try_clone().map_err(failed)?).stderr(out);
        Ok(Self { name, child: command.spawn().map_err(failed)?, log })
    }

    /// Waits for its end, and shows what it printed.
    ///
    /// # Errors
    /// When it failed.
    pub(crate) fn finish(mut self) -> Result<(), Failure> {
        let status = self.child.wait().map_err(|error| Failure::failed(error.to_string()))?;
        let said = fs::read(&self.log).map_err(|error| Failure::failed(error.to_string()))?;
        print!("{}", String::from_utf8_lossy(&said));
        if status.success() {
            Ok(())
        } else {
            Err(Failure::failed(format!("{status}: cargo xtask {}", self.name)))
        }
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // Normally it has already exited. Its own child processes are left to finish.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
