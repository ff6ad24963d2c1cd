//! Why an intent is not possible.

use ringside_scene::text;
use std::fmt;

/// Why an intent is not possible, and what would make it so. It displays as a sentence for the visitor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The start of the sentence, such as "There is no comparison". `None` if the reason is a whole sentence.
    lead: Option<&'static str>,
    reason: String,
}

impl Refusal {
    pub(crate) fn new(reason: impl Into<String>) -> Self {
        Self { lead: None, reason: reason.into() }
    }

    pub(crate) const fn because(lead: &'static str, reason: String) -> Self {
        Self { lead: Some(lead), reason }
    }

    pub(crate) const fn failed(reason: String) -> Self {
        Self::because("That did not work", reason)
    }

    /// The reason alone, as the command line words it.
    pub fn reason(&self) -> &str {
        &self.reason
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = self.reason.trim_suffix('.');
        match self.lead {
            Some(lead) => write!(f, "{lead}: {reason}."),
            None => write!(f, "{}.", text::capital(reason)),
        }
    }
}

impl std::error::Error for Refusal {}
