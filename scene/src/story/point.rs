//! The *point* of a scenario: the request that shows its first violation, and the write that the violation concerns.

use super::Scene;
use crate::View;
use crate::facts::answer::{Flaw, last_write, missed, missed_since_last_get};
use crate::facts::is_manual;
use ringside_core::RequestId;
use ringside_sim::{Op, What};

/// Only this many of the run's first actions are searched, so that the cost does not grow with the run.
const SEARCHED: usize = 256;

impl Scene<'_> {
    /// The requests that the scenario is about: the one that shows the first violation so far, and then the write that was missed
    /// or lost, or the get that had returned a newer value. Empty if there is no violation.
    pub(crate) fn point(&self) -> Vec<RequestId> {
        let view = &self.view;
        let latest = answered_steps(view).filter_map(|op| Some(op.end.as_ref()?.position)).max();
        let find = || {
            let ops = wrong_read(view).or_else(|| self.expected_violation()).or_else(|| lost_write(view));
            let is_shown =
                |op: &&Op| !op.is_preloaded() && view.close_up().is_none_or(|it| it.has(op.request));
            ops.into_iter().flatten().filter(is_shown).map(|op| op.request).collect()
        };
        let is_over = view.position == view.end().position;
        self.story.point.get((latest, is_over), find).as_ref().clone()
    }

    fn expected_violation(&self) -> Option<Vec<&Op>> {
        /// As many requests as the other kinds of point have: a read and a write.
        const MOST: usize = 2;
        let violation = self.story.violation.as_ref().filter(|it| it.position <= self.view.position)?;
        let ops = violation.judgement.ops.iter().filter_map(|id| self.view.trace().op_named(id));
        Some(ops.take(MOST).collect())
    }
}

/// The requests of a close-up, or else of the scenario's steps, that have ended by the view's position.
fn answered_steps<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Op> + use<'a> {
    let View { recording, position, .. } = *view;
    let trace = recording.trace();
    let steps = || {
        let scripted = trace.acts().take(SEARCHED).filter(|(at, _)| !is_manual(recording, *at));
        scripted
            .filter_map(|(_, event)| if let What::Act { request, .. } = event.what { request } else { None })
    };
    let requests: Vec<RequestId> =
        view.close_up().map_or_else(|| steps().collect(), |it| it.requests().collect());
    requests
        .into_iter()
        .filter_map(|request| trace.op(request))
        .filter(move |op| op.end_by(position).is_some())
}

/// The first get that misses a write, and that write.
fn wrong_read<'a>(view: &View<'a>) -> Option<Vec<&'a Op>> {
    let is_wrong = |op: &&Op| Flaw::of(view.recording, op).is_some_and(|flaw| !flaw.is_failure());
    let get =
        answered_steps(view).filter(is_wrong).min_by_key(|get| get.end.as_ref().map(|end| end.position))?;
    // A get that goes back in time is wrong only beside the get before it.
    let previous = || Some(missed_since_last_get(view.recording, get)?.0);
    let other = missed(view.recording, get).first().copied().or_else(previous);
    Some([get].into_iter().chain(other.or_else(|| last_write(view.trace(), get))).collect())
}

/// The first acknowledged write of the view's key that is lost.
fn lost_write<'a>(view: &View<'a>) -> Option<Vec<&'a Op>> {
    let lineage = view.recording.lineage(view.key()?, view.position);
    let first = lineage.lost(view.snapshot).iter().map(|lost| lost.request).min()?;
    Some(vec![view.trace().op(first)?])
}
