//! The binary encoding of scenarios, actions and verdicts, for links and for passing a run between programs.
//!
//! The format is compact and self-contained. Numbers are of variable length, texts and lists begin with their length, and no
//! byte may be left over. Scenarios and actions must then keep the limits of scenario files, so damaged or hostile bytes lead
//! to an error message, never to a panic or a run that hangs.

mod base64;
mod code;
pub mod copied;
mod extras;
mod limits;
pub mod link;
mod settings;
mod types;

use crate::check::Judged;
use crate::model::lesson::Lesson;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::recording::Placed;
use code::{Code, Reader};
use extras::Extras;
use std::fmt;

/// The reason why bytes cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Damaged(String);

impl fmt::Display for Damaged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Damaged {}

/// The longest input in bytes, the same as for a scenario file.
pub(crate) const MAX_BYTES: usize = Scenario::MAX_BYTES;

impl ScenarioFile {
    /// The file as bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.scenario().write(&mut out);
        self.scenario().lesson.write(&mut out);
        Extras::of(self.scenario()).write(&mut out);
        out
    }

    /// Reads a file from the bytes of [`ScenarioFile::to_bytes`].
    ///
    /// # Errors
    /// The bytes are cut short, longer than [`Scenario::MAX_BYTES`], not in this format, or past a limit of scenario files.
    pub fn from_encoded(bytes: &[u8]) -> Result<Self, Damaged> {
        let ((scenario, lesson), extras) = read::<((Scenario, Option<Lesson>), Extras)>(bytes)?;
        let scenario = extras.added_to(Scenario { lesson, ..scenario })?;
        limits::check(&scenario)?;
        Ok(scenario.into())
    }
}

impl Judged {
    /// The verdicts as bytes.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.write(&mut out);
        out
    }

    /// Reads verdicts from the bytes of [`Judged::to_bytes`].
    ///
    /// # Errors
    /// The bytes are cut short, longer than [`Scenario::MAX_BYTES`], or not in this format.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Damaged> {
        read(bytes)
    }
}

/// The manual actions as bytes.
#[must_use]
pub fn acts_to_bytes(acts: &[Placed]) -> Vec<u8> {
    let mut out = Vec::new();
    acts.to_vec().write(&mut out);
    out
}

/// Reads the manual actions of a run of `scenario`.
///
/// # Errors
/// As [`ScenarioFile::from_encoded`]; also actions out of order, and actions on nodes that the scenario does not have.
pub fn acts_from_bytes(bytes: &[u8], scenario: &Scenario) -> Result<Vec<Placed>, Damaged> {
    let acts = read::<Vec<Placed>>(bytes)?;
    limits::check_acts(&acts, scenario)?;
    Ok(acts)
}

fn read<T: Code>(bytes: &[u8]) -> Result<T, Damaged> {
    if bytes.len() > MAX_BYTES {
        return Err(Damaged(format!("{} bytes are too many; at most {MAX_BYTES} are read", bytes.len())));
    }
    let mut reader = Reader::new(bytes);
    let value = T::read(&mut reader)?;
    reader.end()?;
    Ok(value)
}

#[cfg(test)]
mod tests;
