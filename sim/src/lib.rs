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
//! A [`Scenario`] holds everything that a file says, in public fields. A [`ScenarioFile`] is a cheap handle to one whose parts fit together.
//! A [`Recording`] is a scenario plus manual actions, and determines a run completely: same recording, same trace, natively and in wasm.
//! A [`Trace`] is the history of the run. The checkers read only the trace and a [`Snapshot`].

#![deny(clippy::cast_possible_truncation, clippy::cast_sign_loss, clippy::cast_possible_wrap)]

// The layers, from the bottom up: support, model, format, history, world, recording, check, choices, analysis, share, import. None
// imports from a later one. The re-exports are for other crates; inside this one, import by the real path.
mod analysis;
pub mod check;
mod choices;
mod format;
mod history;
pub mod import;
mod model;
pub mod recording;
pub mod share;
mod support;
mod world;

pub use analysis::{availability, explore, predict};
pub use check::{Breach, Judged, Judgement};
pub use choices::{challenge, race, tuning};
pub use format::Versus;
pub use history::links::LinkState;
pub use history::snapshot::{NodeSnapshot, NodeState, Nodes, Snapshot};
pub use history::trace::Stamp;
pub use history::trace::{Event, Failure, Fate, Loss, MessageRecord, Op, OpEnd, Slice, Trace, What};
pub use history::{causality, faults, hints, snapshot, trace, wire};
pub use model::act::{Act, Carried, Deed, LinkChange, Matcher, NetworkChange, Operation, OperationKind};
pub use model::capacity::{Capacity, CapacityInForce};
pub use model::claim::{Claim, Verdict};
pub use model::references::{Hinted, MessageId, OpOutcome};
pub use model::scenario::{Expectation, Expected, Scenario, ScenarioFile, Step, When};
pub use model::setup::{Centre, Network, Setup};
pub use model::vocabulary::ConfigChange;
pub use model::workload::{ClientRouting, Workload, WorkloadRole};
pub use model::{labels, look, preset, setup, vocabulary};
pub use recording::{Cursor, Placed, Recording};
pub use support::clock::Timestamp;
pub use support::delay::{Delay, Delays, Preset};
pub use support::ratio::Ratio;
pub use support::spelling::ScenarioError;
pub use support::{delay, names, plural, rng, slices};
pub use world::{Standstill, World};

/// Scenario files: reading them, writing them, and errors with line and column.
pub mod scenario {
    pub use crate::format::builtin::{PLAYGROUND, builtin, builtins};
    pub use crate::format::schema as format;
    pub use crate::support::spelling::source::{decode, file_text};
    pub use crate::support::spelling::{player::PlayerOption, value::span};
}

/// Lessons: their stops, questions and tasks, and a walk that completes them.
pub mod lesson {
    pub use crate::choices::lesson::*;
    pub use crate::model::lesson::*;
}

/// What settings guarantee. One table lists what can break each property; reports, challenges, the search and the page all read it.
///
/// A property is *guaranteed* if nothing in its row can happen without a fault. The rest of the row are its *exceptions*.
///
/// ```
/// use ringside_sim::guarantee::Settings;
/// use ringside_sim::{Claim, Setup};
///
/// let mut setup = Setup::default();
/// let ring = setup.ring();
/// let of = |setup: &Setup| Settings::new(setup, &ring, &setup.config).guarantee(Claim::FreshReads).to_string();
/// assert_eq!(of(&setup), "not guaranteed: sloppy quorums need not have a replica in common");
/// setup.config.quorum = ringside_core::Quorum::Strict;
/// assert_eq!(of(&setup), "guaranteed unless a disk is lost or the ring changes");
/// ```
pub mod guarantee {
    pub use crate::check::guarantee::*;
}

/// The count of a run's requests up to a moment, which pictures and reports share.
pub mod traffic {
    pub use crate::check::traffic::{
        CopySample, Counts, Latencies, LatencyBuckets, Losses, Outcomes, Requests, SplitBrain, Traffic, Usage,
    };
    pub use crate::support::sorted::percentile;
}

/// Warnings about facts that are easy to miss: an assumed replication factor, a run that reached its memory limit, requests
/// that cannot succeed, changes that wait for a silent node, steps that never ran, and messages that were never released.
pub mod warnings {
    pub use crate::check::warnings::*;
}
