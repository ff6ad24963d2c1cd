//! A story as text: reading scenario files and writing them, with errors that give a line and a column.

mod action;
pub(crate) mod builtin;
mod challenge;
mod cluster;
mod design;
mod edition;
mod expect;
mod fault;
mod file;
mod lesson;
mod load;
mod look;
mod manual;
mod network;
mod nodes;
mod ops;
mod ring;
pub mod schema;
mod step;
#[cfg(test)]
mod tests;
mod topology;
mod typing;
mod versus;
mod write;

pub(crate) use manual::{Context, read_acts};
pub(crate) use versus::Exception;
pub use versus::Versus;
pub(crate) use {action::MAX_COUNT, expect::MAX_EXPECTATIONS, fault::MAX_FACTOR, step::MAX_STEPS};
