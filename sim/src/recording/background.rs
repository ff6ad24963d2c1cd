//! An index of the messages of the cluster's background work, which are few among those of a workload.

use super::{Derivation, Recording};
use crate::model::references::MessageId;
use ringside_core::{Kind, Time};
use std::collections::BTreeMap;
use std::ops::Range;

const KINDS: [Kind; 5] = [Kind::Repair, Kind::Hint, Kind::Merkle, Kind::Transfer, Kind::Gossip];

#[derive(Clone, Default)]
struct Index {
    /// The messages of each kind, in the order of sending.
    kinds: BTreeMap<Kind, Vec<MessageId>>,
    /// The number of messages that have been read.
    read: u32,
}

impl Derivation for Index {
    fn rewind(&mut self, branch: &Recording, position: u64) {
        let sent = branch.trace().messages().partition_point(|message| message.sent_at <= position);
        self.read = self.read.min(u32::try_from(sent).expect("messages are numbered by 32 bits"));
        for ids in self.kinds.values_mut() {
            ids.truncate(ids.partition_point(|id| id.0 < self.read));
        }
    }
}

impl Recording {
    /// The first `most` messages of a kind that were sent within these times, in that order. The kind is that of a repair, a hint,
    /// a Merkle tree's hashes, a transfer or gossip; any other has none.
    #[must_use]
    pub fn background_messages(&self, kind: Kind, times: Range<Time>, most: usize) -> Vec<MessageId> {
        let trace = self.trace();
        self.derived(|index: &mut Index| {
            for message in trace.messages().range(index.read as usize..) {
                let kind = message.envelope.message.kind();
                if KINDS.contains(&kind) {
                    index.kinds.entry(kind).or_default().push(MessageId(index.read));
                }
                index.read += 1;
            }
            let all = index.kinds.get(&kind).map_or(&[][..], Vec::as_slice);
            let later = &all[all.partition_point(|id| trace.message(*id).sent < times.start)..];
            later.iter().copied().take_while(|id| trace.message(*id).sent < times.end).take(most).collect()
        })
    }
}
