//! The life cycle of hints in a trace.

use ringside_core::{Key, NodeId};

/// One step in the life of a hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HintRecord {
    /// The position in the run just after the event in which this happened to the hint.
    pub position: u64,
    /// The node that keeps the hint.
    pub holder: NodeId,
    /// The replica that it is for.
    pub owner: NodeId,
    /// The key.
    pub key: Key,
    /// What became of it.
    pub fact: HintFact,
}

/// What may become of a hint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum HintFact {
    /// It was stored.
    Stored {
        /// Whether it merged with an earlier one for the same owner and key, and superseded that.
        superseding: bool,
    },
    /// The owner received the hint and merged it into its store.
    Merged,
    /// The owner's acknowledgement came, and it was deleted.
    Delivered,
    /// Hints for the key's current owners superseded it.
    PassedOn,
    /// Its lifetime ended before the hint was delivered.
    Expired,
    /// It was lost with the holder's disk, or in a crash before it was synced.
    Lost,
    /// It is on an old disk that was restored, and counts as stored again.
    Returned,
}
