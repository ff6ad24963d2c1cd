//! Where results go: standard output, or a file other than the input.

use crate::failure::Failure;
use crate::text::path_name;
use same_file::Handle;
use std::fs;
use std::io::{self, Write};
use std::path::Path;
use std::process::ExitCode;

/// Writes to standard output, and returns the exit status for success.
pub(crate) fn print(text: &str) -> Result<ExitCode, Failure> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes())?;
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// The file that `option` names, or `None` if the option is absent or `-`.
///
/// # Errors
/// If that file is `input`: by any path, through a link, or redirected to standard input.
pub(crate) fn file<'a>(
    option: &str,
    out: Option<&'a Path>,
    input: &Path,
) -> Result<Option<&'a Path>, Failure> {
    let Some(out) = out.filter(|out| *out != "-") else { return Ok(None) };
    // Only regular files: opening a named pipe would block, and a terminal may be both input and output.
    let identity = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok()).flatten();
    let read = if input == "-" { Handle::stdin().ok() } else { identity(input) };
    if read.is_some() && read == identity(out) {
        return Err(Failure::usage(format!(
            "{option} {} is the scenario itself; give another file",
            path_name(out)
        )));
    }
    Ok(Some(out))
}

/// Writes a file atomically: an existing one is replaced only by a complete one.
pub(crate) fn replace(out: &Path, bytes: &[u8]) -> io::Result<()> {
    // A symbolic link, a pipe or a device must not be replaced by a regular file.
    let out = if out.exists() { out.canonicalize()? } else { out.to_owned() };
    if out.exists() && !out.is_file() {
        return fs::write(out, bytes);
    }
    let draft = out.with_file_name(format!(".ringside-{}.tmp", std::process::id()));
    let mut file = fs::File::create_new(&draft)?;
    let written = file.write_all(bytes);
    drop(file);
    written.and_then(|()| fs::rename(&draft, out)).or_else(|error| fs::remove_file(&draft).and(Err(error)))
}

/// Ignores a closed pipe, as with `| head`, so that the command still exits with its verdict.
pub(crate) fn allow_closed_pipe<T>(written: Result<T, impl Into<Failure>>) -> Result<(), Failure> {
    match written.map_err(Into::into) {
        Err(failure) if !failure.is_closed_pipe() => Err(failure),
        Ok(_) | Err(_) => Ok(()),
    }
}
