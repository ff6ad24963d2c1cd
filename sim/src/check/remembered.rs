//! Copies of a write that exist only in memory. A node keeps the versions of a key in memory if it coordinated a write of the key
//! as a fallback, or if the key has moved away since. The node's next dot for the key covers its earlier dots, so its next write
//! must carry those versions. Neither a delete nor the end of a grace period removes such a copy.

use super::Evidence;
use super::reached::{DiskTracker, Gain};
use super::reason::Reason;
use crate::history::trace::{HintFact, Trace, What};
use ringside_core::{Key, Message, NodeId};
use std::collections::BTreeSet;

/// If a replica gained a write from a copy that the sender had only in memory, the reason that says so.
pub(super) fn source_of(evidence: Evidence<'_>, gain: &Gain<'_>) -> Option<Reason> {
    let trace = evidence.trace;
    let event = trace.event(gain.position)?;
    let What::Delivered(id) = event.what else { return None };
    let envelope = &trace.message(id).envelope;
    let node = envelope.from;
    let carrier = if let Message::Write { request, .. } = &envelope.message {
        trace.op(*request)?
    } else if let Message::Hint { hints, .. } = &envelope.message {
        let (_, hint) = hints.iter().find(|(key, _)| key == gain.key)?;
        trace.op(hint.versions().iter().rfind(|version| version.dot.actor.node == node)?.request)?
    } else {
        return None;
    };
    let (_, minted) = carrier.dot.filter(|_| carrier.request != gain.op.request)?;
    let mut before = DiskTracker::new(evidence);
    before.follow_until(minted.checked_sub(1)?);
    let may_be_stored = before.disks.get(&node).is_some_and(|disk| {
        disk.unsure
            || disk.keys.get(gain.key).is_some_and(|key| key.unsure || key.writes.contains(gain.write))
    });
    (!may_be_stored && !holds_hint(trace, node, gain.key, minted)).then_some(Reason::Remembered {
        node,
        write: gain.op.request,
        with: carrier.request,
    })
}

/// Whether a node holds a hint for a key just before a position.
fn holds_hint(trace: &Trace, node: NodeId, key: &Key, position: u64) -> bool {
    let mut owners = BTreeSet::new();
    let earlier = trace.hints().iter().take_while(|hint| hint.position < position);
    for hint in earlier.filter(|hint| hint.holder == node && hint.key == *key) {
        match hint.fact {
            HintFact::Stored { .. } | HintFact::Returned => owners.insert(hint.owner),
            HintFact::Delivered | HintFact::PassedOn | HintFact::Expired | HintFact::Lost => {
                owners.remove(&hint.owner)
            }
            HintFact::Merged => continue,
        };
    }
    !owners.is_empty()
}
