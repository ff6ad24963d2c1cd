//! What the tests of Ringside share.
//!
//! `browser` drives Chromium; its documentation explains how to write end-to-end tests.

#[cfg(not(target_arch = "wasm32"))]
pub mod browser;

/// The Rust examples of the README and the manual compile and run.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
#[doc = include_str!("../../docs/library.md")]
#[derive(Debug)]
pub struct Pages;
