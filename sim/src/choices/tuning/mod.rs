//! Figures with something to try: a story is repeated under the choices of its reader.
//!
//! ```
//! use ringside_sim::tuning::{Pick, Tuner};
//! use ringside_sim::{OpOutcome, Recording, ScenarioFile};
//! let file = ScenarioFile::parse(
//!     r#"
//!     ringside = 2
//!     cluster = { nodes = 3, quorum = "strict" }
//!     step = [{ put = { key = "k", value = "v", via = "A" } }]
//!     "#,
//! )?;
//! let tuner = Tuner::new(Recording::open(file, Vec::new()))?;
//! let down = Pick::Down(vec![tuner.node("B")?, tuner.node("C")?]);
//! let telling = tuner.tell(&tuner.with(&Default::default(), [down])?)?;
//! let put = &telling.run().trace().requests()[0];
//! assert_ne!(put.end.as_ref().map(|end| end.outcome), Some(OpOutcome::Ok));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod cases;
mod choices;
mod nodes;
mod outage;
mod settings;
#[cfg(test)]
mod tests;
mod tuner;

pub use crate::model::tune::{Knob, Tune};
pub use cases::Cases;
pub use choices::{Choices, Pick};
pub use tuner::Tuner;
