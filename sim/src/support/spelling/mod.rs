//! The syntax of single values in scenario files: parsing them from TOML, formatting them, and errors with line and column.

pub(crate) mod aliases;
pub(crate) mod delay;
mod error;
pub(crate) mod player;
pub(crate) mod read;
pub(crate) mod source;
pub(crate) mod text;
pub(crate) mod value;
pub(crate) mod write;

pub use error::ScenarioError;
