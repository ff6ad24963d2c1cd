//! A sloppy get that times out without asking a fallback. Unlike a put, a get chooses its nodes once, as it begins.

use crate::check::guarantee::Settings;
use crate::check::words;
use crate::history::trace::Op;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use ringside_core::{NodeId, Note, Outcome};

/// The maximum number of gets to examine, since each needs a snapshot.
const EXAMINED: usize = 16;

/// If a sloppy get timed out, the silent replicas for which it asked no fallback, because its coordinator neither suspected nor
/// avoided them when it began. A replica that declined was not silent. `None` if there are none, or if overload explains the timeout.
#[must_use]
pub fn unsuspected(recording: &Recording, get: &Op) -> Option<Vec<NodeId>> {
    let end = get
        .end
        .as_ref()
        .filter(|_| !get.kind.is_write() && recording.trace().overload(recording.setup(), get).is_none())?;
    let (coordinator, began) = get.coordinator?;
    let timeout = recording.trace().events().get(usize::try_from(end.position.checked_sub(1)?).ok()?)?;
    timeout
        .answers
        .iter()
        .find(|(id, answer)| *id == get.request && matches!(answer.outcome, Outcome::TimedOut { .. }))?;
    let mut silent = timeout.notes.iter().find_map(|note| {
        let Note::Finished { request, silent } = note else { return None };
        (*request == get.request).then(|| silent.clone())
    })?;
    for decline in recording.trace().declines(get).filter(|decline| decline.position <= end.position) {
        silent.retain(|replica| *replica != decline.from);
    }
    let then = recording.snapshot(began);
    let detector = &then.nodes.get(coordinator.index())?.mind.as_ref()?.detector;
    silent.retain(|replica| detector.up(*replica) && !detector.avoids(*replica));
    (!silent.is_empty() && Settings::at(recording.setup(), &then, &then.config).has_fallbacks())
        .then_some(silent)
}

/// Warns of the first sloppy get that timed out without asking a fallback for a silent replica.
pub(super) fn warning(recording: &Recording, position: u64) -> Option<String> {
    let has_timed_out = |op: &&Op| {
        op.end_by(position).is_some_and(|end| end.outcome == OpOutcome::Failed && !end.is_unavailable())
    };
    recording.trace().requests().iter().filter(has_timed_out).take(EXAMINED).find_map(|get| {
        let silent = words::nodes(recording.setup(), &unsuspected(recording, get)?);
        let coordinator = recording.setup().name(get.coordinator?.0);
        Some(format!(
            "The get {} asked no fallback for {silent}, which {coordinator} did not suspect when the get began. Only a write turns \
             to fallbacks while it waits.",
            get.id
        ))
    })
}
