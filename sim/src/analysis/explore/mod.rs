//! Randomised testing: generates scenarios from seeds, checks their guarantees, and shrinks those that fail.

pub mod draw;
mod examine;
mod exchange;
pub mod find;
mod needless;
mod read_back;
mod rest;
mod shrink;

pub use examine::{Break, Examined, Extent, audit, examine};
pub use shrink::shrink;
