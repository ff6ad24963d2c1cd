//! Warnings about steps that a run never reached.

use super::step_names::{NAMED, first_group, named_steps};
use crate::history::snapshot::Snapshot;
use crate::history::trace::What;
use crate::model::act::Act;
use crate::model::scenario::{Step, When};
use crate::recording::Recording;
use crate::support::lists::list;
use ringside_core::order::inserted;
use std::collections::BTreeSet;

/// The reason given for an untimed step that never ran.
const UNFINISHED: &str = "the step before it had not played out in time";

/// The steps that have not run when the run is over at `position`, each with its index. Empty while the run still goes on.
#[must_use]
pub fn unreached_steps(recording: &Recording, position: u64) -> Vec<(u32, &Step)> {
    if !is_over(recording, position) {
        return Vec::new();
    }
    let of_step = |what: &What| if let What::Act { step, .. } = what { *step } else { None };
    let done: BTreeSet<u32> =
        inserted(recording.trace().acts().filter_map(|(_, event)| of_step(&event.what)));
    (0..).zip(&recording.scenario().steps).filter(|(number, _)| !done.contains(number)).collect()
}

/// A sentence on the steps that never ran; `None` if all have, or the run still goes on.
#[must_use]
pub fn unreached_summary(recording: &Recording) -> Option<String> {
    let scenario = recording.scenario();
    let all = scenario.steps.len();
    let left = unreached_steps(recording, recording.len());
    let steps = match left[..] {
        [] => return None,
        // A step about a rack has become one for each of its nodes, so a count would not be that of the file.
        _ if first_group(scenario).is_some() => list(&named_steps(scenario, &left)),
        [(only, _)] => format!("step {} of {all}", only + 1),
        [(first, _), ref more @ ..] => {
            format!("step {} and {} more of its {all} steps", first + 1, more.len())
        }
    };
    Some(format!("The run never reached {steps}."))
}

pub(super) fn warnings(recording: &Recording, snapshot: &Snapshot) -> Vec<String> {
    let left = unreached_steps(recording, snapshot.position);
    let (late, waiting): (Vec<_>, Vec<_>) =
        left.into_iter().partition(|(_, step)| matches!(step.when, When::At(_)));
    let mut told = Vec::new();
    if !late.is_empty() {
        let (end, late) = (recording.ended(), list(&named_steps(recording.scenario(), &late)));
        told.push(format!("The run ended at {end}, before {late}."));
    }
    let (waiting, more) = waiting.split_at(waiting.len().min(NAMED));
    for (number, step) in waiting {
        let name = list(&named_steps(recording.scenario(), &[(*number, *step)]));
        told.push(match step.when.awaited() {
            Some(op) => {
                format!("The run never reached {name}, which waits for {op}: {op} {}.", fate(recording, op))
            }
            None => format!("The run never reached {name}: {UNFINISHED}."),
        });
    }
    match more.len() {
        0 => {}
        1 => told.push("The run never reached 1 more step that waits.".to_owned()),
        more => told.push(format!("The run never reached {more} more steps that wait.")),
    }
    told
}

/// Why an operation of the scenario never began, as a clause; `None` while the run still goes on.
#[must_use]
pub(crate) fn not_begun(recording: &Recording, position: u64, id: &str) -> Option<String> {
    if !is_over(recording, position) {
        return None;
    }
    let is_it = |step: &&Step| matches!(&step.act, Act::Operation(operation) if operation.id == id);
    match &recording.scenario().steps.iter().find(is_it)?.when {
        When::At(at) => {
            Some(format!("the run ended first, at {}, and its step is at {at}", recording.ended()))
        }
        When::AfterPrevious(_) => Some(UNFINISHED.to_owned()),
        When::After { op, .. } => Some(format!("it waits for {op}, which {}", fate(recording, op))),
    }
}

fn is_over(recording: &Recording, position: u64) -> bool {
    recording.finished() && position == recording.len()
}

/// What became of the operation `op`, for which a step that never ran was waiting, as the end of a sentence.
fn fate(recording: &Recording, op: &str) -> String {
    match recording.trace().op_named(op) {
        None => "never began".to_owned(),
        Some(op) => match &op.end {
            None => "never ended".to_owned(),
            Some(end) => format!("ended at {}, too close to the end of the run", end.at),
        },
    }
}
