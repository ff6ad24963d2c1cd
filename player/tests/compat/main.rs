//! The deprecated methods of `Session`. No other test calls them.

#![expect(deprecated, reason = "released programs call these")]

#[path = "../common/mod.rs"]
mod common;
mod differences;
mod proposals;
mod released;
mod successors;
