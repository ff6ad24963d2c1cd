//! What users have stored keeps its meaning: scenario files, links, and the `serde` forms of the core.
//!
//! Release 0.1.3 wrote the files in this folder, except the examples of what a format has gained since. No command regenerates
//! them; CONTRIBUTING.md says when a line may change.

mod core_types;
mod runs;
