//! Versioning and conflict detection (Dynamo §4.4), by default with dotted version vector sets (Preguiça, Baquero and others,
//! 2012).
//!
//! A [`Dot`] identifies a write, and a [`VersionVector`] summarises a set of writes. A replica stores [`Siblings`] for each
//! key, and a client sends a [`Context`] to say which of them its put supersedes. [`Rules`] applies the configured versioning
//! mode.
//!
//! Dots are unique, except under the unsafe `counters = "per-key"`: an actor is a node with a boot number, so each start creates a new
//! one. A node rejects versions that carry dots of its own that it never issued.

mod context;
mod dot;
mod last_write_wins;
mod per_key;
mod plain;
mod rules;
mod siblings;
mod truncated;
mod vector;
#[cfg(feature = "serde")]
mod wire;

pub use context::Context;
pub use dot::Dot;
pub use last_write_wins::Ties;
pub use rules::Rules;
pub use siblings::{Content, Siblings, Version, Write};
pub use vector::VersionVector;

#[cfg(test)]
mod tests;
