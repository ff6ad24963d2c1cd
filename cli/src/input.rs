//! Reads the scenario file that an argument names. The first line of an error says where the mistake is.

use crate::excerpt;
use crate::failure::Failure;
use crate::text::path_name;
use ringside_sim::import::Import;
use ringside_sim::scenario::builtin;
use ringside_sim::{Scenario, ScenarioError, ScenarioFile};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

/// The help for an argument that [`scenario`] reads.
pub(crate) const HELP: &str = "A scenario: a TOML file, a name from 'ringside list', or - for standard input";

/// The scenario in a file or, if there is no such file, the built-in one of that name. `-` is standard input.
///
/// # Errors
/// If it cannot be read or is not a valid scenario: `FILE: …` or `FILE:LINE:COLUMN: …`.
pub(crate) fn scenario(file: &Path) -> Result<ScenarioFile, Failure> {
    parsed(file, &scenario_bytes(file)?)
}

/// The bytes that [`scenario`] parses.
pub(crate) fn scenario_bytes(file: &Path) -> Result<Vec<u8>, Failure> {
    let wanted = "scenario, a TOML file";
    Ok(match (read(file), file.to_str().and_then(builtin)) {
        (Ok(bytes), _) => bytes,
        (Err(_), Some(text)) if !file.is_file() => text.into(),
        (Err(error), _) if error.kind() == io::ErrorKind::NotFound && file.extension().is_none() => {
            let failure = unreadable(file, wanted, &error);
            return Err(Failure::usage(format!(
                "{failure}\n  tip: 'ringside list' names the built-in scenarios"
            )));
        }
        (Err(error), _) => return Err(unreadable(file, wanted, &error)),
    })
}

/// The scenario in the bytes of a file.
pub(crate) fn parsed(file: &Path, bytes: &[u8]) -> Result<ScenarioFile, Failure> {
    ScenarioFile::from_bytes(bytes).map_err(|mut error| {
        if Import::recognises(bytes) {
            error.message =
                "this is a cluster's status; 'ringside import' turns the output of nodetool into a scenario"
                    .to_owned();
        }
        invalid(file, bytes, &error)
    })
}

/// The content of a file; `wanted` says what the file should be.
pub(crate) fn bytes(file: &Path, wanted: &str) -> Result<Vec<u8>, Failure> {
    read(file).map_err(|error| unreadable(file, wanted, &error))
}

/// A mistake in the content of a file, with an excerpt.
pub(crate) fn invalid(file: &Path, content: &[u8], error: &ScenarioError) -> Failure {
    let space = if error.place.is_some() { "" } else { " " };
    let excerpt = error.place.and_then(|place| excerpt::at(content, place));
    let excerpt = excerpt.map(|excerpt| format!("\n{excerpt}")).unwrap_or_default();
    Failure::usage(format!("{}:{space}{error}{excerpt}", path_name(file)))
}

/// Reads at most one byte more than a scenario may have, so that an endless file is refused, too.
fn read(file: &Path) -> io::Result<Vec<u8>> {
    let most = u64::try_from(Scenario::MAX_BYTES).unwrap_or(u64::MAX) + 1;
    let mut bytes = Vec::new();
    if file == "-" {
        io::stdin().lock().take(most).read_to_end(&mut bytes)?;
    } else {
        if file.is_dir() {
            return Err(io::ErrorKind::IsADirectory.into());
        }
        File::open(file)?.take(most).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

fn unreadable(file: &Path, wanted: &str, error: &io::Error) -> Failure {
    let why = if error.kind() == io::ErrorKind::NotFound {
        format!("there is no such file; give the path of a {wanted}, or - for standard input")
    } else if error.kind() == io::ErrorKind::IsADirectory {
        format!("this is a directory; give the path of one {wanted}")
    } else {
        format!("this cannot be read: {error}")
    };
    Failure::usage(format!("{}: {why}", path_name(file)))
}
