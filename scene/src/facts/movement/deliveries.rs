//! What the trace says about a membership change: which copies its transfers have delivered, and when it took effect.

use ringside_core::{Key, Message, NodeId, Note, Transfer};
use ringside_sim::{Trace, What};
use std::collections::BTreeMap;

/// Reads each event once, so that no frame has to look at the whole transfer.
#[derive(Debug, Default)]
pub(super) struct Deliveries {
    /// The epoch that the change leads to.
    epoch: u32,
    /// The position of the last event that has been read.
    read: u64,
    /// For each receiver, the position at which each key first arrived.
    arrivals: BTreeMap<NodeId, BTreeMap<Key, u64>>,
    pub(super) switched_at: Option<u64>,
}

impl Deliveries {
    pub(super) fn since(begun: u64, epoch: u32) -> Self {
        Self { epoch, read: begun.saturating_sub(1), ..Self::default() }
    }

    /// Reads on to a position, or to the switch if that comes first.
    pub(super) fn read_to(&mut self, trace: &Trace, position: u64) {
        while self.read < position
            && self.switched_at.is_none()
            && let Some(event) = trace.event(self.read + 1)
        {
            self.read += 1;
            let is_accepted =
                |note: &Note| matches!(note, Note::BatchReceived { .. } | Note::OwedReceived { .. });
            if let What::Delivered(id) = event.what
                && let envelope = &trace.message(id).envelope
                && let Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) =
                    &envelope.message
                && event.notes.iter().any(is_accepted)
            {
                let arrivals = self.arrivals.entry(envelope.to).or_default();
                for (key, _) in keys {
                    arrivals.entry(key.clone()).or_insert(self.read);
                }
            }
            let switches = |note: &Note| matches!(note, Note::Switched { epoch, .. } if *epoch == self.epoch);
            self.switched_at = event.notes.iter().any(switches).then_some(self.read);
        }
    }

    /// Whether a transfer has brought a key to a node by a position that has been read.
    pub(super) fn has(&self, key: &Key, node: NodeId, position: u64) -> bool {
        self.arrivals.get(&node).and_then(|keys| keys.get(key)).is_some_and(|arrival| *arrival <= position)
    }
}
