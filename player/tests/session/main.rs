//! What each intent does to the run and its clock. Most tests use the workbench, where an action happens where the clock stands.

mod branches;
mod clock;
#[path = "../common/mod.rs"]
mod common;
mod destinations;
mod lectures;
mod lessons;
mod manual;
mod messages;
mod outcomes;
mod requests;
mod restarts;
mod senders;
mod standstill;
mod tasks;
mod verdicts;

use common::workbench;
use ringside_player::Session;
use ringside_sim::{ScenarioFile, Setup};

/// The events that a session simulates in one slice.
const AT_ONCE: u64 = 2_000;

/// The default cluster, in the workbench.
fn sandbox() -> Session {
    workbench(Session::open(ScenarioFile::default(), Vec::new()))
}

/// A cluster without background work, in the workbench: only requests cause events.
fn still() -> Session {
    workbench(Session::open(Setup::bare().into(), Vec::new()))
}
