//! What several joins in a row have moved together. That can be less than the sum of their shares, since a copy may move twice.

use super::{Movement, percent, ring_before, stores};
use ringside_core::order::inserted;
use ringside_core::{Change, Key, Note};
use ringside_sim::Recording;
use std::collections::BTreeSet;

/// A cluster after several joins in a row, beside the cluster before the first of them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Growth {
    pub(crate) joins: usize,
    /// The number of members before the first join, and after the last.
    pub(crate) members: [usize; 2],
    /// Of the replicas' copies after the last join, the percentage on nodes that were no replicas of their keys before the first. Keys
    /// that were created in between are not counted.
    pub(crate) moved: usize,
}

impl Growth {
    /// The growth up to a change that has taken effect. `None` unless that and the change before it are joins, and there is data.
    pub(crate) fn until(recording: &Recording, last: &Movement) -> Option<Self> {
        let after = recording.snapshot(last.end?);
        let log = (after.plan.epoch() == last.epoch).then(|| after.plan.log())?;
        let joins = log.iter().rev().take_while(|change| matches!(change, Change::Join(_))).count();
        let first = last.epoch + 1 - u32::try_from(joins).ok().filter(|joins| *joins > 1)?;
        let begins = |note: &Note| matches!(note, Note::ChangeBegun { epoch, .. } if *epoch == first);
        let begun = (1..=last.begun)
            .rfind(|at| recording.trace().event(*at).is_some_and(|event| event.notes.iter().any(begins)))?;
        let before = recording.snapshot(begun);
        let old = ring_before(recording, begun, &before.plan, first);
        let n = Some(after.plan.replicas()).filter(|n| *n == before.plan.replicas())?;
        let members = before.nodes.iter().filter(|node| old.members().contains(&node.id));
        let keys: BTreeSet<&Key> = inserted(members.flat_map(|node| node.store.iter().map(|(key, _)| key)));
        let (mut copies, mut moved) = (0, 0);
        for key in keys {
            let previous = old.preference(key, n);
            for node in after.owners(key).into_iter().filter(|node| stores(&after, *node, key)) {
                copies += 1;
                moved += usize::from(!previous.contains(&node));
            }
        }
        (copies > 0).then(|| Self {
            joins,
            members: [old.members().len(), after.plan.members().len()],
            moved: percent(moved, copies),
        })
    }
}
