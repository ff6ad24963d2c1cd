//! The writes that came after a replica's hint window, and that only a repair can bring it.

use crate::check::words::nodes;
use crate::history::snapshot::Snapshot;
use crate::recording::Recording;
use crate::support::plural::count;
use ringside_core::NodeId;
use std::collections::BTreeSet;

pub(super) fn warning(recording: &Recording, snapshot: &Snapshot) -> Option<String> {
    let (mut writes, mut owners) = (0_usize, BTreeSet::<NodeId>::new());
    for op in recording.trace().requests().iter().take_while(|op| op.start_at <= snapshot.position) {
        let unhinted = op.unhinted_by(snapshot.position);
        writes += usize::from(!unhinted.is_empty());
        owners.extend(unhinted);
    }
    (writes > 0).then(|| {
        let owners = nodes(recording.setup(), &Vec::from_iter(owners));
        format!(
            "{} left no hint for {owners}, since the outage had lasted longer than the hint window.",
            count(writes, "write")
        )
    })
}
