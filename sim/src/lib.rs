//! A deterministic simulator for [`ringside_core`], with simulated time, network, disks, faults and clients, and checkers for
//! the resulting history.
//!
//! ```
//! use ringside_sim::check::expect::expect;
//! use ringside_sim::{Recording, Scenario, Verdict};
//!
//! let scenario = Scenario::parse(
//!     r#"
//!     ringside = 1
//!     [[step]]
//!     at = "10ms"
//!     put = { id = "w", key = "cart", value = "milk" }
//!     [[step]]
//!     after = "w"
//!     get = { id = "r", key = "cart" }
//!     [[expect]]
//!     op = "r"
//!     values = ["milk"]
//!     "#,
//! )?;
//! let mut recording = Recording::new(scenario);
//! recording.run_to_end();
//!
//! // What the file expects, what a user could notice, and every single event:
//! assert!(expect(&recording).iter().all(|result| result.holds));
//! for claim in recording.judge(recording.len()) {
//!     assert!(claim.verdict != Verdict::Broken || !claim.owed, "{}", claim.why);
//! }
//! let get = recording.trace().op_named("r").and_then(|op| op.end.as_ref()).expect("the get has ended");
//! assert_eq!(get.replies.len(), 2);
//! # Ok::<(), ringside_sim::ScenarioError>(())
//! ```
//!
//! A [`ScenarioFile`] is a parsed scenario file; its [`Scenario`] exposes most of it in public fields. A [`Recording`] is a
//! scenario plus manual actions, and determines a run completely: same recording, same trace, natively and in wasm. A [`Trace`]
//! is the history of the run. The checkers read only the trace and a [`Snapshot`].

#![cfg_attr(not(test), warn(clippy::disallowed_methods))]
#![deny(clippy::cast_possible_truncation, clippy::cast_sign_loss, clippy::cast_possible_wrap)]

pub mod act;
pub mod availability;
pub mod causality;
pub mod challenge;
pub mod check;
mod claim;
mod compat;
pub mod explore;
mod growing;
pub mod guarantee;
pub mod hints;
pub mod import;
pub mod labels;
pub mod lesson;
pub mod look;
pub mod names;
pub mod plural;
pub mod predict;
pub mod preset;
pub mod race;
mod ratio;
pub mod recording;
pub mod scenario;
pub mod setup;
pub mod share;
pub mod snapshot;
mod spelling;
pub mod trace;
pub mod tuning;
pub mod vocabulary;
pub mod warnings;
pub mod wire;
pub mod world;

pub use act::{
    Act, Carried, ConfigChange, Deed, LinkChange, Matcher, NetworkChange, Operation, OperationKind,
};
pub use check::{Breach, Judged, Judgement};
pub use claim::{Claim, Verdict};
pub use delay::{Delay, Delays, Preset};
pub use recording::{Cursor, Placed, Recording};
pub use scenario::{Expectation, Expected, Scenario, ScenarioError, ScenarioFile, Step, Versus, When};
pub use setup::{Centre, Network, Ratio, Setup};
pub use snapshot::{NodeSnapshot, NodeState, Nodes, Snapshot};
pub use trace::{Event, Fate, Hinted, Loss, MessageId, MessageRecord, Op, OpEnd, OpOutcome, Trace, What};
pub use warnings::refusal;
pub use workload::Workload;
pub use world::{LinkState, Standstill, World, clock, delay, rng, workload};
