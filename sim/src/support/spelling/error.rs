//! Errors in scenario files: the place, the mistake and the correction.

use std::fmt;

/// One mistake.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// Line and column, both from 1, the column in characters. `None` where the mistake has no place.
    pub place: Option<(u32, u32)>,
    /// The mistake and the correction, in one line.
    pub message: String,
}

impl fmt::Display for ScenarioError {
    /// `LINE:COLUMN: message`, or the message alone.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((line, column)) = self.place {
            write!(f, "{line}:{column}: ")?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for ScenarioError {}
