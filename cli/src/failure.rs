//! The errors of commands, with their messages and exit statuses.

use crate::text::BAD;
use std::fmt;
use std::io;
use std::process::ExitCode;

/// A command that could not do its work. One line on standard error, which an excerpt or a tip may follow.
#[derive(Debug)]
pub(crate) enum Failure {
    /// Bad input or usage: exit status 2.
    Usage(String),
    /// A valid scenario has reached its memory limit: exit status 1.
    Incomplete(String),
    /// Standard output cannot be written to.
    Output(io::Error),
}

impl Failure {
    /// Bad input or usage; the message says what is wrong, and what would be right.
    pub(crate) fn usage(message: impl Into<String>) -> Self {
        Self::Usage(message.into())
    }

    /// Whether standard output is a closed pipe.
    pub(crate) fn is_closed_pipe(&self) -> bool {
        matches!(self, Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe)
    }

    /// Prints the error, and returns the exit status. A closed pipe (`| head`) is not a failure.
    pub(crate) fn report(&self) -> ExitCode {
        if self.is_closed_pipe() {
            return ExitCode::SUCCESS;
        }
        anstream::eprintln!("{BAD}error:{BAD:#} {self}");
        ExitCode::from(if matches!(self, Self::Incomplete(_)) { 1 } else { 2 })
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(message) | Self::Incomplete(message) => f.write_str(message),
            Self::Output(error) => write!(f, "cannot write the result: {error}"),
        }
    }
}

impl std::error::Error for Failure {}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}
