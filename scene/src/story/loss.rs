//! An acknowledged write that an author's story loses. Unless a stale read shows that, nothing else in the picture would.

use super::path::Phase;
use super::violation::{Violation, searched_events};
use super::{Scene, Story, Subject};
use crate::facts::harm::Effect;
use crate::facts::{answer, filler, succeeded};
use ringside_core::order::inserted;
use ringside_core::{Key, RequestId};
use ringside_sim::check::Claim;
use ringside_sim::{Op, Recording};
use std::collections::BTreeSet;

/// The search of a story for such a loss, which can begin only when the story is simulated.
#[derive(Debug)]
pub(super) enum SilentLoss {
    NotSearched,
    None,
    Found(Violation),
}

impl SilentLoss {
    pub(super) fn of(recording: &Recording) -> Self {
        if recording.is_of_lesson() || !recording.own_acts().is_empty() {
            return Self::None;
        }
        let limit = searched_events(recording);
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
        let violation = if shown.is_empty() && counted.is_empty() && !lost.is_empty() {
            Violation::find(recording, &[Claim::NoLostWrites], end)
        } else {
            lost.iter().find(is_silent).and_then(|write| Violation::of_loss(recording, write, end))
        };
        violation.map_or(Self::None, Self::Found)
    }
}

/// The lost writes of workloads that the panel of their traffic counts: those up to the first action after the load, or to `end`.
fn counted_with_traffic(recording: &Recording, end: u64) -> BTreeSet<RequestId> {
    let Some(period) = recording.load_period(end) else { return BTreeSet::new() };
    let next = recording.trace().acts.iter().find(|action| period.ends.is_some_and(|last| **action > last));
    let snapshot = recording.snapshot(next.map_or(end, |next| end.min(next - 1)));
    inserted(recording.lost_writes(&snapshot).iter().filter(|it| it.is_of_workload()).map(|it| it.request))
}

impl Story {
    /// The loss that no stale read shows, unless the scenario expects a violation and so has a point of its own.
    pub(crate) const fn silent_loss(&self) -> Option<&Violation> {
        match &self.loss {
            SilentLoss::Found(violation) if self.violation.is_none() => Some(violation),
            SilentLoss::Found(_) | SilentLoss::NotSearched | SilentLoss::None => None,
        }
    }
}

impl<'a> Scene<'a> {
    /// The write whose silent loss is at the scene's beat, unless the picture of the beat's subject names it already.
    pub(crate) fn untold_loss(&self) -> Option<&'a Op> {
        let is_shown = !self.presentation.bare && self.phase.is_none_or(|(_, phase)| phase == Phase::Answer);
        let loss = self.story.silent_loss().filter(|loss| is_shown && loss.position == self.beat.position)?;
        let write = loss.lost_write(self.view.trace())?;
        let is_told = match self.beat.subject {
            Subject::Rebalance(begun) => self.movement(begun).lost.contains(&write.request),
            Subject::Handoff(_) | Subject::Exchange(_) => {
                self.harm().is_some_and(|it| matches!(it.effect, Effect::Discarded { is_lost: true, .. }))
            }
            Subject::Cluster
            | Subject::Request(_)
            | Subject::Workload
            | Subject::Suspicion(_)
            | Subject::Recovery(_) => false,
        };
        (!is_told).then_some(write)
    }

    /// That write, if the headline names it. A successful get keeps its verdict, and the Versions view shows the loss.
    pub(crate) fn loss_in_headline(&self) -> Option<&'a Op> {
        let is_read = |op: &Op| {
            self.beat.subject == Subject::Request(op.request)
                && !op.kind.is_write()
                && succeeded(op, self.beat.position)
        };
        self.untold_loss().filter(|_| !self.view.op().is_some_and(is_read))
    }
}
