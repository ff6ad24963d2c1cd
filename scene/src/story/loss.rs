//! The beats that tell of lost writes: a fault that destroys a last copy, and the loss in an author's story that no stale read shows.

use super::path::Phase;
use super::violation::{Violation, end_of_search, searched_events};
use super::{Scene, Story, Subject};
use crate::View;
use crate::facts::harm::Effect;
use crate::facts::loss::Loss;
use crate::facts::{answer, filler, succeeded};
use crate::narration::first_change;
use ringside_core::order::inserted;
use ringside_core::{Key, RequestId};
use ringside_sim::{Act, Claim, Op, Recording, Snapshot};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The search of a story for a loss that no stale read shows, which can begin only when the story is simulated.
#[derive(Debug)]
pub(super) enum SilentLoss {
    NotSearched,
    None,
    /// The moment by which all the story's losses have happened, and those losses.
    Found(Violation, Loss),
}

impl SilentLoss {
    pub(super) fn of(recording: &Recording) -> Self {
        if recording.is_of_lesson() || !recording.own_acts().is_empty() {
            return Self::None;
        }
        let limit = end_of_search(recording);
        if recording.len() < limit && !recording.story_is_over() {
            return Self::NotSearched;
        }
        let end = recording.len().min(limit);
        let snapshot = recording.snapshot(end);
        let mut lost = recording.lost_writes(&snapshot);
        let counted = if lost.is_empty() { BTreeSet::new() } else { counted_with_traffic(recording, end) };
        lost.retain(|write| !counted.contains(&write.request));
        let is_read = |get: &&Op| !get.kind.is_write() && !get.is_of_workload() && succeeded(get, end);
        let gets = recording.trace().requests().iter().filter(is_read).take_while(|_| !lost.is_empty());
        let missed = gets.flat_map(|get| answer::missed(recording, get));
        let shown: Vec<&Key> = missed
            .filter(|write| lost.iter().any(|it| it.request == write.request))
            .map(|it| &it.key)
            .collect();
        let is_silent =
            |write: &&&Op| !shown.contains(&&write.key) && !filler::is_put(recording, write.request);
        let is_short = end <= searched_events(recording);
        let violation = if is_short && shown.is_empty() && counted.is_empty() && !lost.is_empty() {
            Violation::find(recording, &[Claim::NoLostWrites], end)
        } else {
            lost.iter().find(is_silent).and_then(|write| Violation::of_loss(recording, write, end))
        };
        violation.and_then(|first| Self::completed(first, recording, &snapshot)).unwrap_or(Self::None)
    }

    /// Moves the first loss on to the last one, so that the figure has the count of the report at the `end`.
    fn completed(first: Violation, recording: &Recording, end: &Snapshot) -> Option<Self> {
        let loss = Loss::of(&recording.reported_losses(end))?;
        let is_complete = |position| {
            let snapshot = recording.snapshot(position);
            let lost: BTreeSet<RequestId> =
                inserted(recording.lost_writes(&snapshot).iter().map(|it| it.request));
            loss.writes().iter().all(|write| lost.contains(write))
        };
        let position = if is_complete(first.position) {
            first.position
        } else {
            first_change(first.position, end.position, is_complete)
        };
        let evidence = loss.named(recording).map(|write| write.request).or(first.evidence);
        Some(Self::Found(Violation { position, evidence, ..first }, loss))
    }
}

/// The position from `from` to `to` by which a run has the numbers of lost and discarded writes that it has at `to`.
pub(crate) fn last_loss(recording: &Recording, from: u64, to: u64) -> u64 {
    let losses = |position| recording.losses(&recording.snapshot(position));
    let first = losses(from);
    let last = losses(to.max(from));
    if first == last { from } else { first_change(from, to, |position| losses(position) == last) }
}

/// The lost writes of workloads that the panel of their traffic counts at their last answer, or at `end` if that is earlier.
fn counted_with_traffic(recording: &Recording, end: u64) -> BTreeSet<RequestId> {
    let Some(period) = recording.load_period(end) else { return BTreeSet::new() };
    let snapshot = recording.snapshot(period.ends.map_or(end, |last| last.min(end)));
    inserted(recording.lost_writes(&snapshot).iter().filter(|it| it.is_of_workload()).map(|it| it.request))
}

impl Story {
    /// The loss that no stale read shows, unless the scenario expects a violation and so has a point of its own.
    pub(crate) const fn silent_loss(&self) -> Option<&Violation> {
        match &self.loss {
            SilentLoss::Found(violation, _) if self.violation.is_none() => Some(violation),
            SilentLoss::Found(..) | SilentLoss::NotSearched | SilentLoss::None => None,
        }
    }

    /// Whether the write that names that loss is a workload's.
    pub(super) fn has_loss_of_workload(&self, recording: &Recording) -> bool {
        self.silent_loss()
            .and_then(|loss| recording.trace().op(loss.evidence?))
            .is_some_and(Op::is_of_workload)
    }

    /// The writes of that loss, if it is at this position.
    pub(super) fn silent_loss_at(&self, position: u64) -> Option<&Loss> {
        let SilentLoss::Found(_, loss) = &self.loss else { return None };
        self.silent_loss().filter(|violation| violation.position == position).and(Some(loss))
    }

    /// The writes that are lost at the view's moment.
    pub(super) fn loss_now(&self, view: &View<'_>) -> Rc<Option<Loss>> {
        self.lost.get(view.snapshot.position, || Loss::at(view.recording, view.snapshot))
    }
}

impl Scene<'_> {
    /// The loss at the scene's beat, unless the picture of the beat's subject has it already.
    pub(crate) fn untold_loss(&self) -> Option<Loss> {
        if self.presentation.bare || self.phase.is_some_and(|(_, phase)| phase != Phase::Answer) {
            return None;
        }
        let loss = self.story.silent_loss_at(self.beat.position).cloned().or_else(|| self.loss_by_fault())?;
        let is_told = match self.beat.subject {
            Subject::Rebalance(begun) => self.movement(begun).lasting_loss(&self.view).is_some(),
            Subject::Handoff(_) | Subject::Exchange(_) => {
                loss.writes().len() == 1
                    && self
                        .harm()
                        .is_some_and(|it| matches!(it.effect, Effect::Discarded { is_lost: true, .. }))
            }
            Subject::Workload => self.story.has_loss_of_workload(self.view.recording),
            Subject::Cluster | Subject::Request(_) | Subject::Suspicion(_) | Subject::Recovery(_) => false,
        };
        (!is_told).then_some(loss)
    }

    /// The writes that are lost at the beat of the violation that the scenario expects, if that is of `no-lost-writes`.
    pub(crate) fn loss_of(&self, violation: &Violation) -> Option<Loss> {
        let recording = self.view.recording;
        let find = || Loss::of(&recording.reported_losses(&recording.snapshot(violation.position)));
        let is_loss = violation.judgement.claim == Claim::NoLostWrites;
        is_loss.then(|| self.story.expected_loss.get((), find).as_ref().clone())?
    }

    /// All lost writes, if the beat's action has destroyed the last copy of one. A lesson and a workload's panel tell that themselves.
    fn loss_by_fault(&self) -> Option<Loss> {
        let recording = self.view.recording;
        let act = self.action()?;
        let loses_data = matches!(act, Act::Wipe(_) | Act::RestartOld(_))
            || matches!(act, Act::Crash(_)) && recording.setup().sync.is_some();
        if !loses_data || recording.is_of_lesson() || self.is_about_traffic() || self.has_worst_case {
            return None;
        }
        let position = self.beat.position;
        let find = || {
            let loss = Loss::at(recording, &recording.snapshot(position))?;
            let before = recording.snapshot(position - 1);
            let earlier: BTreeSet<RequestId> =
                inserted(recording.lost_writes(&before).iter().map(|it| it.request));
            loss.writes().iter().any(|write| !earlier.contains(write)).then_some(loss)
        };
        self.story.loss_by_fault.get(position, find).as_ref().clone()
    }

    /// The untold loss, if the headline has it. A successful get keeps its verdict, and the Versions view shows the loss.
    pub(crate) fn loss_in_headline(&self) -> Option<Loss> {
        let is_read = |op: &Op| {
            self.beat.subject == Subject::Request(op.request)
                && !op.kind.is_write()
                && succeeded(op, self.beat.position)
        };
        self.untold_loss().filter(|_| !self.view.op().is_some_and(is_read))
    }
}
