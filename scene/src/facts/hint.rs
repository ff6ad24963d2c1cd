//! What has become of the hint that a write left on a node.

use crate::View;
use ringside_sim::Op;
use ringside_sim::trace::{HintFact, Hinted};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HintState {
    Held,
    /// Its owner has acknowledged it.
    Delivered,
    /// It has expired, was lost with a disk, or went to other nodes than its owner.
    Gone,
}

impl HintState {
    /// The state, in the view's snapshot, of a hint that was stored at the position `since`.
    pub(crate) fn of(view: &View<'_>, write: &Op, hint: Hinted, since: u64) -> Self {
        let mut held = view.snapshot.nodes[hint.holder.index()].hints.of_key(&write.key);
        if view.snapshot.position <= since || held.any(|(owner, _)| owner == hint.owner) {
            return Self::Held;
        }
        let records = &view.trace().hints;
        let later = records[records.partition_point(|record| record.position <= since)..].iter();
        let mut own = later.take_while(|record| record.position <= view.snapshot.position).filter(|record| {
            record.holder == hint.holder && record.owner == hint.owner && record.key == write.key
        });
        if own.any(|record| record.fact == HintFact::Delivered) { Self::Delivered } else { Self::Gone }
    }
}
