//! What the tests of Ringside share.
//!
//! `browser` drives Chromium; its documentation explains how to write end-to-end tests.

#[cfg(not(target_arch = "wasm32"))]
pub mod browser;
#[cfg(not(target_arch = "wasm32"))]
pub mod handbook;

/// The fragment of a visitor's own file, which has the experiments: the playground's cluster with 1,000 keys, after its put.
#[cfg(all(feature = "own-cluster", not(target_arch = "wasm32")))]
#[must_use]
pub fn own_cluster() -> String {
    use ringside_sim::scenario::{PLAYGROUND, builtin};
    let text = builtin(PLAYGROUND).expect("it is built in");
    let file = ringside_sim::ScenarioFile::parse(text).expect("it is valid").with_filler(1_000);
    format!("{}&at=20100ms&stage=story", ringside_sim::share::link::FileLink::to(file).to_text())
}

/// The Rust examples of the README and the manual compile and run.
#[cfg(doctest)]
#[doc = include_str!("../../README.md")]
#[doc = include_str!("../../docs/guides/library.md")]
#[derive(Debug)]
pub struct Pages;
