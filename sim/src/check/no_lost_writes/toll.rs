//! How many writes are lost, and which of them is named. The report, the figures and the captions all go by this.

use super::{Lost, lost};
use crate::check::Evidence;
use crate::check::copies::Copies;
use crate::check::history::History;
use crate::history::snapshot::Snapshot;
use crate::history::staleness::Misorder;
use crate::history::trace::Op;
use crate::model::setup::Setup;
use crate::recording::Recording;
use crate::support::plural::count;
use ringside_core::Siblings;
use ringside_core::order::by_number;

/// The lost writes at one moment.
pub(super) struct Toll<'a> {
    /// The writes that count as lost, or the discarded ones if there are no others. The first is the one to name.
    pub(super) writes: Vec<Lost<'a>>,
    /// The number of concurrent writes that last-write-wins has discarded beside a workload. They are routine, and counted apart.
    discarded: usize,
    all: usize,
}

impl Recording {
    /// The [lost writes](Self::lost_writes) as the report counts them, beginning with the one that it names. In a run with a workload,
    /// they include the [discarded](crate::traffic::Losses::discarded) ones only if there are no others.
    #[must_use]
    pub fn reported_losses<'a>(&'a self, snapshot: &'a Snapshot) -> Vec<&'a Op> {
        let evidence =
            Evidence { setup: self.setup(), trace: self.trace(), position: snapshot.position, snapshot };
        let history = History::new(evidence);
        let lost = lost(&history, snapshot);
        if lost.is_empty() {
            return Vec::new();
        }
        let copies = Copies::of(&history, evidence, &lost);
        Toll::of(&history, snapshot, &copies, lost).writes.iter().map(|lost| lost.op).collect()
    }
}

impl<'a> Toll<'a> {
    pub(super) fn of(
        history: &History<'a>,
        snapshot: &Snapshot,
        copies: &Copies<'a>,
        lost: Vec<Lost<'a>>,
    ) -> Self {
        let all = lost.len();
        let has_workload = history.ops.iter().any(|op| op.is_of_workload());
        let is_routine =
            |lost: &Lost<'_>| has_workload && has_lost_race(history, lost.op, &lost.remains(snapshot));
        let (routine, others): (Vec<_>, Vec<_>) = lost.into_iter().partition(is_routine);
        let discarded = routine.len();
        let mut writes = if others.is_empty() { routine } else { others };
        let gets: Vec<_> = history.gets().filter(|get| !get.op.is_of_workload()).collect();
        by_number(&mut writes, |Lost { op, end, .. }| {
            let mut later = gets.iter().filter(|get| get.op.key == op.key && get.op.start_at > end.position);
            let is_missed = later.any(|get| {
                !history
                    .returned(*get)
                    .any(|found| found.request == op.request || history.replaces(found, op))
            });
            // A loss that no fault explains would be a bug, so it comes first. One that a stale read shows is reported with that read.
            let defects = [copies.excuse(op).is_some(), is_filler(op), op.is_of_workload(), is_missed];
            defects.into_iter().fold(0, |rank, defect| 2 * rank + u64::from(defect))
        });
        Self { writes, discarded, all }
    }

    /// The count as a sentence; `None` for a single write.
    pub(super) fn sentence(&self) -> Option<String> {
        let lost = self.all - self.discarded;
        let verb = if lost == 1 { "is" } else { "are" };
        let of_lost = format!("{} {verb} lost", count(lost, "acknowledged write"));
        let of_discarded = format!("discarded {}", count(self.discarded, "concurrent write"));
        (self.all > 1).then(|| match (lost, self.discarded) {
            (_, 0) => format!("{of_lost}."),
            (0, _) => format!("Last-write-wins {of_discarded}."),
            _ => format!("{of_lost}, and last-write-wins {of_discarded}."),
        })
    }
}

/// Whether last-write-wins has discarded a write for a concurrent one. `remains` has the versions that are left of its key.
pub(in crate::check) fn has_lost_race(history: &History<'_>, write: &Op, remains: &Siblings) -> bool {
    let has_won = |winner: &Op| {
        winner.end_by(write.start_at.saturating_sub(1)).is_none()
            && Misorder::of(history, write, winner).is_some()
    };
    remains.versions().iter().filter_map(|version| history.writer(version)).any(has_won)
}

fn is_filler(write: &Op) -> bool {
    write.dot.is_some_and(|(dot, _)| dot.actor.node == Setup::FILLER)
}
