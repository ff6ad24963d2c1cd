//! Which node coordinates a request, and which keeps its hints.

/// Which node coordinates a request. It is chosen with
/// [`RingOptions::with_coordinator`](crate::ring::RingOptions::with_coordinator).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum Coordination {
    /// A replica of the key, or a fallback. Any other node forwards the request to the first that it believes up, and the request
    /// times out if that one is down.
    #[default]
    Replica,
    /// The node that was asked (Dynamo §6.4). Unless it is a replica, a fallback or a pending owner, it stores nothing and does
    /// not count. Under last-write-wins, every replica gets the write itself, and the answer has only that version.
    ///
    /// With vector clocks, a write needs a node that holds the key. Any other sends the replicas a read, and forwards the write
    /// to the first that replies.
    Any,
}

/// Which node keeps the hint for a replica that misses a write. It is chosen with
/// [`RingOptions::with_hint_holder`](crate::ring::RingOptions::with_hint_holder).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum HintHolder {
    /// The next node beyond the preference list (Dynamo §4.6), or the coordinator if there is none.
    #[default]
    Fallback,
    /// The coordinator, as in Cassandra: at once for a replica that it suspects, and at the timeout for a silent one.
    /// Its hint counts at [`Level::Any`](crate::Level::Any). A sloppy quorum still asks fallbacks.
    Coordinator,
}
