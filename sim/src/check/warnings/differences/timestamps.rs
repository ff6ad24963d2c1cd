//! Warns where last-write-wins breaks a tie otherwise than in Cassandra. Node ids break ours, and the content breaks Cassandra's.

use crate::history::trace::{Op, OpKind};
use crate::recording::Recording;
use crate::support::clock::Timestamp;
use ringside_core::Key;
use std::collections::BTreeMap;

/// A warning about the first write that wins a tie here, but would lose it in Cassandra.
pub(super) fn warning(recording: &Recording, position: u64) -> Option<String> {
    let ops = recording.trace().ops().iter().take_while(|op| op.start_at <= position);
    let writes = ops.filter(|op| op.stamp.is_some() && op.dot.is_some_and(|(_, minted)| minted <= position));
    // For each key, the write that wins here and the one that would win in Cassandra.
    let mut winners: BTreeMap<&Key, [&Op; 2]> = BTreeMap::new();
    for write in writes {
        let [ours, theirs] = winners.entry(&write.key).or_insert([write; 2]);
        if write.rank() > ours.rank() {
            *ours = write;
        }
        if cassandra_rank(write) > cassandra_rank(theirs) {
            *theirs = write;
        }
        if ours.kind != theirs.kind {
            let [ours, theirs] = [ours, theirs].map(|op| format!("{} {}", op.kind.name(), op.id));
            return Some(format!(
                "The {ours} wins over the {theirs}, which has the same timestamp, because ties go by coordinator. In Cassandra a \
                 delete wins a tie, then the larger value, so the {theirs} wins."
            ));
        }
    }
    None
}

/// The key by which Cassandra orders writes: the timestamp, then whether the write is a delete, then the bytes of the value.
fn cassandra_rank(write: &Op) -> (Option<Timestamp>, bool, &str) {
    let timestamp = write.stamp.as_ref().map(|stamp| stamp.timestamp);
    match &write.kind {
        OpKind::Put(value) => (timestamp, false, value.as_str()),
        OpKind::Delete | OpKind::Get => (timestamp, true, ""),
    }
}
