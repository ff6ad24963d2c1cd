//! Consistency levels: how many responses a request waits for, and from which datacenters.

use crate::id::NodeId;
use crate::ring::Ring;
use smallvec::SmallVec;

/// A consistency level, as in Cassandra: how many replicas must respond to a request.
///
/// A quorum is more than half of the replicas. *Local* means the coordinator's datacenter; a request at a local level is never
/// forwarded to another one. A cluster without datacenters counts as a single datacenter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Level {
    /// This many replicas, in any datacenter.
    Count(u32),
    /// One replica, in any datacenter.
    One,
    /// A quorum of all replicas, across datacenters.
    Quorum,
    /// All replicas.
    All,
    /// One replica in the local datacenter.
    LocalOne,
    /// A quorum of the replicas in the local datacenter.
    LocalQuorum,
    /// A quorum in each datacenter that has replicas.
    EachQuorum,
    /// For a put or delete, any one node, including a fallback that stores a hint, even under a strict quorum. For a get, the
    /// same as [`Level::One`].
    Any,
}

/// A number of responses that a request needs, optionally from one datacenter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Quota {
    /// The datacenter they must come from; `None` for any.
    pub(crate) datacenter: Option<u32>,
    /// How many.
    pub(crate) count: u32,
}

impl Level {
    /// Whether only answers from the coordinator's datacenter count.
    #[must_use]
    pub const fn is_local(self) -> bool {
        matches!(self, Self::LocalOne | Self::LocalQuorum)
    }

    /// The number of responses required from `n` replicas in a single datacenter.
    #[must_use]
    pub const fn of(self, n: u32) -> u32 {
        match self {
            Self::Count(count) => count,
            Self::One | Self::LocalOne | Self::Any => 1,
            Self::Quorum | Self::LocalQuorum | Self::EachQuorum => n / 2 + 1,
            Self::All => n,
        }
    }

    /// The responses required on this ring, for replication factor `n` and a coordinator in datacenter `home`.
    pub(crate) fn quotas(self, ring: &Ring, n: u32, home: Option<u32>) -> SmallVec<Quota, 2> {
        let centres = (0..).zip(ring.centres());
        let quota = |(at, copies)| Quota { datacenter: Some(at), count: self.of(copies) };
        if ring.centres().is_empty() {
            return SmallVec::inline([Quota { datacenter: None, count: self.of(n) }]);
        }
        match self {
            Self::LocalOne | Self::LocalQuorum => {
                let home = home.unwrap_or(u32::MAX);
                SmallVec::inline([quota((home, ring.copies(home)))])
            }
            Self::EachQuorum => {
                let with_copies = centres.filter(|(_, centre)| centre.copies > 0);
                with_copies.map(|(at, centre)| quota((at, centre.copies))).collect()
            }
            Self::Count(_) | Self::One | Self::Quorum | Self::All | Self::Any => {
                SmallVec::inline([Quota { datacenter: None, count: self.of(n) }])
            }
        }
    }
}

impl Quota {
    /// Whether a response from `node` can count towards this quota.
    pub(crate) fn accepts(self, ring: &Ring, node: NodeId) -> bool {
        self.datacenter.is_none() || self.datacenter == ring.centre(node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ring::{Centre, Member, Placement};
    use alloc::vec;
    use alloc::vec::Vec;

    /// The responses that a level requires, as pairs of datacenter and count.
    fn takes(level: Level, copies: &[u32], home: u32) -> Vec<(Option<u32>, u32)> {
        let members: Vec<Member<'_>> =
            (0..12).map(|at| Member { node: NodeId(at), name: "A", zone: at % 3 }).collect();
        let centre = |(zone, copies): (u32, &u32)| Centre { copies: *copies, zones: vec![zone] };
        let centres: Vec<Centre> = (0..).zip(copies).map(centre).collect();
        let ring = Ring::in_centres(Placement::Even, 1, 0, &members, &centres);
        let n = if copies.is_empty() { 5 } else { copies.iter().sum() };
        let quotas = level.quotas(&ring, n, Some(home));
        quotas.into_iter().map(|quota| (quota.datacenter, quota.count)).collect()
    }

    #[test]
    fn a_level_says_how_many_and_where() {
        let copies = [3, 2, 0];
        assert_eq!(takes(Level::Count(4), &copies, 0), [(None, 4)]);
        assert_eq!(takes(Level::One, &copies, 0), [(None, 1)]);
        assert_eq!(takes(Level::Any, &copies, 0), [(None, 1)]);
        assert_eq!(takes(Level::Quorum, &copies, 0), [(None, 3)]);
        assert_eq!(takes(Level::All, &copies, 0), [(None, 5)]);
        assert_eq!(takes(Level::LocalOne, &copies, 1), [(Some(1), 1)]);
        assert_eq!(takes(Level::LocalQuorum, &copies, 1), [(Some(1), 2)]);
        assert_eq!(takes(Level::LocalQuorum, &copies, 2), [(Some(2), 1)], "more than there are");
        assert_eq!(takes(Level::EachQuorum, &copies, 0), [(Some(0), 2), (Some(1), 2)]);
    }

    #[test]
    fn without_datacenters_the_cluster_is_one() {
        for (level, count) in [
            (Level::LocalOne, 1),
            (Level::LocalQuorum, 3),
            (Level::EachQuorum, 3),
            (Level::Quorum, 3),
            (Level::All, 5),
        ] {
            assert_eq!(takes(level, &[], 0), [(None, count)], "{level:?}");
        }
    }
}
