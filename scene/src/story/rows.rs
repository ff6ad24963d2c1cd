//! Chooses the rows of a workload's timeline once for a story, so that its still and every moment of its player have the same.

use super::violation::{end_of_workloads, searched_events};
use super::{Presentation, Scene};
use crate::facts::load::{is_lesson_on_traffic, planned_requests};
use crate::facts::rows::Rows;
use crate::{Selection, View};
use ringside_sim::{Act, Recording};
use std::borrow::Cow;

impl Scene<'_> {
    pub(crate) fn rows(&self) -> Rows {
        let recording = self.view.recording;
        let chosen = || *self.story.rows.get((), || by_whole_story(recording));
        self.rows.or_else(|| without_survey(recording, self.presentation)).unwrap_or_else(chosen)
    }
}

/// The rows of a story, for a caller that keeps them. This may simulate a copy of the run to the end of its workloads.
pub(crate) fn of_story(recording: &Recording, presentation: Presentation) -> Rows {
    without_survey(recording, presentation).unwrap_or_else(|| by_whole_story(recording))
}

/// Whether all workloads of a run are those of a lesson, whose texts describe its pictures.
pub(crate) fn is_lesson(recording: &Recording) -> bool {
    recording.leaves_workloads_to_lesson()
        && !recording.own_acts().iter().any(|it| matches!(it.act, Act::Workload(_)))
}

/// The rows, if they do not depend on what happens in the run.
fn without_survey(recording: &Recording, presentation: Presentation) -> Option<Rows> {
    let can_change =
        presentation.is_live || !presentation.tune.is_empty() || !recording.own_acts().is_empty();
    of_lesson(recording).or_else(|| can_change.then_some(Rows::All))
}

/// The rows of a lesson's own workloads; `None` for any other run.
pub(crate) fn of_lesson(recording: &Recording) -> Option<Rows> {
    if is_lesson(recording) {
        return Some(Rows::Table);
    }
    is_lesson_on_traffic(recording).then_some(Rows::Latencies)
}

/// A long story keeps all rows, since a player would have to simulate it before it could draw anything.
fn by_whole_story(recording: &Recording) -> Rows {
    /// The events that are simulated between two checks for the end, and the fewest that a usual request takes.
    const SLICE: u64 = 1_000;
    const OF_REQUEST: u64 = 4;
    /// How many times as many events are surveyed as are searched for a figure's moment.
    const FARTHER: u64 = 10;
    let limit = searched_events(recording) * FARTHER;
    if planned_requests(recording) > limit / OF_REQUEST {
        return Rows::All;
    }
    let mut run = Cow::Borrowed(recording);
    while end_of_workloads(&run).is_none() && !run.story_is_over() && run.len() < limit {
        run.to_mut().run_story(SLICE);
    }
    let end_of_run = (run.story_is_over() && run.len() < limit).then(|| run.len());
    let Some(position) = end_of_workloads(&run).filter(|end| *end <= limit).or(end_of_run) else {
        return Rows::All;
    };
    let snapshot = &run.snapshot(position);
    let selection = &Selection::default();
    Rows::chosen(&View { recording: &run, snapshot, position, now: snapshot.at, selection }, None)
}
