//! Randomised testing: generates scenarios from seeds, checks their guarantees, and shrinks those that fail.

pub mod draw;
pub mod examine;
mod exchange;
pub mod find;
mod needless;
mod read_back;
pub mod rest;
pub mod shrink;

pub use examine::{Break, Examined, Extent, audit, examine, examine_file, examine_with_extent};
pub use shrink::{shrink, shrink_file, shrink_while};
