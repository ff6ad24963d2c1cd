//! What has become of the hint that a write left on a node.

use crate::View;
use ringside_core::{Message, NodeId};
use ringside_sim::trace::HintFact;
use ringside_sim::{Hinted, MessageRecord, Op};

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
        let records = view.trace().hints();
        let later = records.range(records.partition_point(|record| record.position <= since)..).iter();
        let mut own = later.take_while(|record| record.position <= view.snapshot.position).filter(|record| {
            record.holder == hint.holder && record.owner == hint.owner && record.key == write.key
        });
        if own.any(|record| record.fact == HintFact::Delivered) { Self::Delivered } else { Self::Gone }
    }
}

/// The former member for which the sender of a handoff had kept its hints, before it readdressed them to the key's replicas.
pub(crate) fn former_owner(view: &View<'_>, handoff: &MessageRecord) -> Option<NodeId> {
    let Message::Hint { hints, .. } = &handoff.envelope.message else { return None };
    let records = view.trace().hints();
    let earlier = records.iter().take(records.partition_point(|record| record.position <= handoff.sent_at));
    let own = earlier.rev().take(super::SEARCHED).filter(|record| {
        record.holder == handoff.envelope.from && hints.iter().any(|hint| hint.0 == record.key)
    });
    let own: Vec<_> = own.collect();
    let stored = own
        .iter()
        .find(|it| it.owner == handoff.envelope.to && matches!(it.fact, HintFact::Stored { .. }))?;
    let passed = own.iter().find(|it| it.position == stored.position && it.fact == HintFact::PassedOn)?;
    Some(passed.owner).filter(|owner| !view.snapshot.plan.has(*owner))
}
