//! How values are spelt in scenario files: reading them from TOML, writing them, and errors with line and column.

pub(crate) mod aliases;
pub(crate) mod delay;
mod error;
pub(crate) mod player;
pub(crate) mod read;
pub(crate) mod text;
pub(crate) mod value;
pub(crate) mod write;

pub use error::ScenarioError;
