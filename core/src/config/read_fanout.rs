//! Which replicas a get asks.

/// Which replicas a get asks. It is chosen with [`RingOptions::with_read_fanout`](crate::ring::RingOptions::with_read_fanout).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub enum ReadFanout {
    /// All N, of which the first R replies count (Dynamo §4.5).
    #[default]
    All,
    /// As many as R or the level needs, as in Cassandra: the coordinator's own copy, then its datacenter, then in the order of
    /// the preference list. A further replica is asked for each that is silent for half of the time left, or declines.
    ///
    /// Only replicas that were read are repaired. [Blocking](crate::ReadRepair::Blocking) read repair waits for R of them, so
    /// it makes reads monotonic only if 2R > N.
    Needed,
}
