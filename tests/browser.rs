//! The tests of the built page. They need a browser, so they are ignored unless `cargo xtask test` asks for them. They are
//! one program, so that they share their browsers. See `ringside_tests::browser` for how to write one.

#![cfg(not(target_arch = "wasm32"))]

mod budget;
mod e2e;
mod embed;
mod engines;
mod gallery;
mod hosts;
mod manual;
mod preview;
