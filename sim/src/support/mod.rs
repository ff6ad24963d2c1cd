//! Small types and helpers that know nothing of scenarios or runs: containers, English wording, the syntax of values, a wall
//! clock, and randomness.

pub(crate) mod clock;
pub mod delay;
pub(crate) mod growing;
pub(crate) mod lists;
pub mod names;
pub mod plural;
pub(crate) mod ratio;
pub mod rng;
pub mod slices;
pub(crate) mod sorted;
pub(crate) mod spelling;
pub(crate) mod zipf;
