//! Warnings about facts that are easy to miss: an assumed replication factor, a run that reached its memory limit, requests
//! that cannot succeed, changes that wait for a silent node, steps that never ran, and messages that were never released.
//!
//! Each kind is a function in `KINDS`.

mod differences;
mod failures;
mod held;
mod levels;
mod members;
pub mod refusal;
mod repairs;
mod step_names;
mod unhinted;
mod unreached;
mod unsuspected;
pub mod waits;

pub use differences::{compared_store, differences};
pub use repairs::IncompleteRepair;
pub(crate) use step_names::named_steps;
pub(crate) use unreached::not_begun;
pub use unreached::{unreached_steps, unreached_summary};
pub use unsuspected::unsuspected;

use crate::history::snapshot::Snapshot;
use crate::model::assumed::assumed_replication;
use crate::recording::Recording;
use waits::Waits;

/// Finds the warnings of one kind, as sentences.
type Kind = fn(&Recording, &Snapshot) -> Vec<String>;

/// Every kind, in the order in which the warnings are reported.
const KINDS: [Kind; 6] =
    [assumed_factor, cut_short, members::warnings, blocked, unreached::warnings, held::warnings];

/// All warnings at the position of the snapshot, as sentences. Those about a lack of memory, steps never reached
/// and held messages come only at the end of the run.
#[must_use]
pub fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let failed_get = Vec::from_iter(unsuspected::warning(recording, snapshot.position));
    let failures = failures::warnings(recording, snapshot);
    let repairs = repairs::warnings(recording, snapshot);
    let unhinted = Vec::from_iter(unhinted::warning(recording, snapshot));
    [
        obstacles(recording, snapshot),
        unhinted,
        repairs,
        failures,
        failed_get,
        differences(recording, snapshot),
    ]
    .concat()
}

/// The warnings about what keeps the run from going as written, or makes its results unreliable: all but the [`differences`]
/// from other stores, writes without a hint, incomplete repairs, and the causes of failed requests, such as why a get [asked no fallback](unsuspected()).
#[must_use]
pub fn obstacles(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    KINDS.iter().flat_map(|kind| kind(recording, snapshot)).collect()
}

fn assumed_factor(recording: &Recording, _: &Snapshot) -> Vec<String> {
    assumed_replication(recording.scenario()).into_iter().collect()
}

fn cut_short(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    if !recording.is_cut_short() || snapshot.position < recording.len() {
        return Vec::new();
    }
    let usual = || "Use fewer requests, nodes or messages to run longer.".to_owned();
    let advice = recording.periodic_advice().unwrap_or_else(usual);
    vec![format!(
        "The run stopped at {}, after {} events, because it reached its memory limit. It is incomplete: later \
         steps did not run, and verdicts cover only the events so far. {advice}",
        recording.ended(),
        recording.len()
    )]
}

fn blocked(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let waits = Waits { setup: recording.setup(), snapshot };
    [waits.blocked(), waits.unannounced()].concat()
}

#[cfg(test)]
mod tests;
