//! The data model of a scenario: its cluster, its actions, its expectations, and what an author adds to it. Nothing here reads a
//! file or runs one.

pub(crate) mod act;
pub(crate) mod assumed;
pub(crate) mod capacity;
pub(crate) mod challenge;
pub(crate) mod claim;
pub mod labels;
pub(crate) mod lesson;
pub(crate) mod limits;
pub mod look;
pub mod preset;
pub(crate) mod references;
mod rules;
pub(crate) mod scenario;
pub mod setup;
pub(crate) mod tune;
pub mod vocabulary;
pub(crate) mod workload;
