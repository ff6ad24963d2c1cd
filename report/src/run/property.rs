//! A checked property, with what the settings guarantee of it.

use super::Claimed;
use ringside_sim::Recording;
use ringside_sim::guarantee::{Fault, Guarantee, Risk};
use serde::{Serialize, Serializer};

/// An entry of `claims` in `ringside run --json`.
#[derive(Debug, Serialize)]
pub struct Property {
    /// Its verdict in this run.
    #[serde(flatten)]
    pub checked: Claimed,
    /// In JSON, its exceptions, or null if it is not guaranteed.
    #[serde(rename = "unless", serialize_with = "exceptions")]
    pub guarantee: Guarantee,
}

#[derive(Serialize)]
struct Exception {
    fault: Option<&'static str>,
    text: String,
}

/// Every property, checked after `position` events.
#[must_use]
pub fn properties(recording: &Recording, position: u64) -> Vec<Property> {
    let snapshot = recording.snapshot(position);
    let property = |judgement: ringside_sim::Judgement| Property {
        guarantee: recording.guarantee(judgement.claim, &snapshot),
        checked: Claimed::of(recording.setup(), judgement),
    };
    recording.judge(position).into_iter().map(property).collect()
}

fn exceptions<S: Serializer>(guarantee: &Guarantee, serializer: S) -> Result<S::Ok, S::Error> {
    let exception =
        |risk: &Risk| Exception { fault: risk.fault.map(Fault::name), text: risk.threat.condition() };
    let exceptions = guarantee.is_given().then(|| guarantee.exceptions().map(exception).collect::<Vec<_>>());
    exceptions.serialize(serializer)
}
