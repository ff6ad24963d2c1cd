//! Design challenges: requirements that a reader meets by choosing settings.
//!
//! ```
//! use ringside_sim::ScenarioFile;
//! use ringside_sim::challenge::{Trial, Tunable};
//! let file = ScenarioFile::parse(
//!     r#"
//!     ringside = 1
//!     cluster = { r = 1, w = 2, quorum = "strict" }
//!     step = [{ put = { key = "k", value = "v" } }, { get = { key = "k" } }]
//!     [challenge]
//!     tune = ["r"]
//!     solution = "r=2"
//!     because = "The quorums overlap."
//!     need = [{ text = "No stale read", claim = "fresh-reads" }]
//!     "#,
//! )?;
//! let trial = Trial::new(&file)?;
//! assert!(!trial.attempt(&trial.start())?.is_solved());
//! assert!(trial.attempt(&trial.start().with(Tunable::R, "3", file.setup())?)?.is_solved());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

#[cfg(test)]
mod tests;
mod trial;

pub use crate::model::challenge::{Challenge, Choice, Design, Need, Tunable};
pub use trial::{Attempt, Standing, Trial};
