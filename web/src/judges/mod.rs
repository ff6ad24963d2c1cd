//! What runs in the worker: the checkers, the predictions, and reading and writing scenario files.
//!
//! They may take longer than a frame, so `static/judges.js` runs the same wasm once more in a worker. The page calls
//! them through `client`. That uses `ringsideJudges(name, …)` of `static/boot.js`, which calls what [`api`] exports.
//!
//! The worker replays the scenario and the manual actions. The session keeps the latest verdicts, so the page never waits. Where workers
//! are unavailable, as in a sandboxed frame, the work runs on the main thread.

pub mod api;
mod client;
mod run_cache;
mod text;

pub(crate) use client::{check, figure, offer, predict, predict_grid, read};
