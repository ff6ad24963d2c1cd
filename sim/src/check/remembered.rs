//! Copies that are on no disk. A node that has coordinated a write as a fallback, or whose key has moved since, keeps the
//! versions in memory: its next dot for the key covers its earlier ones, so that write must carry them. A delete does not
//! reach such a copy, and a grace period does not end it.

use super::Evidence;
use super::reached::{Gain, Record};
use super::reason::Reason;
use crate::trace::{HintFact, Trace, What};
use ringside_core::{Key, Message, NodeId};
use std::collections::BTreeSet;

/// The copy in memory from which a replica gained a write, if it did so from one.
pub(super) fn source_of(evidence: Evidence<'_>, gain: &Gain<'_>) -> Option<Reason> {
    let trace = evidence.trace;
    let event = trace.events.get(usize::try_from(gain.position.checked_sub(1)?).ok()?)?;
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
    let mut before = Record::new(evidence);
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
    let earlier = trace.hints.iter().take_while(|hint| hint.position < position);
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
