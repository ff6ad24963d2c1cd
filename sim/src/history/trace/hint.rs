//! The life cycle of hints in a trace.

use ringside_core::{Key, NodeId};

/// One step in the life of a hint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HintRecord {
    /// The position from which this holds.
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
    /// The owner merged it.
    Merged,
    /// The owner's acknowledgement came, and it was deleted.
    Delivered,
    /// Hints for the key's current owners superseded it.
    PassedOn,
    /// Its window ended.
    Expired,
    /// It was lost with the holder's disk, or in a crash before it was synced.
    Lost,
    /// It is on an old disk that was restored, and counts as stored again.
    Returned,
}
