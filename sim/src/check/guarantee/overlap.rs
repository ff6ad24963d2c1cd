//! Whether quorums overlap.
//!
//! A level guarantees a number of responses from each datacenter and in total. A get overlaps a put if their two numbers add up
//! to more than the replicas of a datacenter, or to more than all replicas. A local level applies to the datacenter of the node
//! that received the request, which the request never leaves.

use ringside_core::Level;

/// Whether every read quorum of `r` replicas shares a replica with every write quorum of `w`, out of `replicas` in all.
#[must_use]
pub const fn quorums_overlap(replicas: u32, r: u32, w: u32) -> bool {
    in_both(replicas, r, w) > 0
}

const fn in_both(replicas: u32, r: u32, w: u32) -> u32 {
    r.saturating_add(w).saturating_sub(replicas)
}

/// The level of a request and, if that is local, the index of its datacenter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Asked {
    level: Level,
    home: Option<usize>,
}

impl Asked {
    pub(crate) fn new(level: Level, home: Option<usize>) -> Self {
        Self { level, home: home.filter(|_| level.is_local()) }
    }

    /// Whether a client that stays in one datacenter can send both requests.
    pub(super) fn may_share_client(self, other: Self) -> bool {
        self.home.zip(other.home).is_none_or(|(one, other)| one == other)
    }
}

/// The replicas of a key, by datacenter. A cluster without datacenters is a single one.
#[derive(Clone, Debug)]
pub(crate) struct Replicas(pub(super) Vec<Datacenter>);

#[derive(Clone, Copy, Debug)]
pub(super) struct Datacenter {
    /// The datacenter's replication factor.
    pub(super) copies: u32,
    pub(super) members: u32,
}

/// The minimum number of responses that a request needs, from each datacenter and in total.
struct Responses {
    by_datacenter: Vec<u32>,
    total: u32,
}

impl Datacenter {
    fn replicas(self) -> u32 {
        self.copies.min(self.members)
    }
}

impl Replicas {
    pub(super) fn count(&self) -> u32 {
        self.0.iter().map(|datacenter| datacenter.replicas()).sum()
    }

    /// Whether some member is no replica, and so forwards requests.
    pub(super) fn has_other_members(&self) -> bool {
        self.0.iter().any(|datacenter| datacenter.members > datacenter.copies)
    }

    /// Whether a member can count in place of a replica. It must be in the replica's datacenter.
    pub(super) fn has_fallbacks(&self) -> bool {
        self.0.iter().any(|datacenter| (1..datacenter.members).contains(&datacenter.copies))
    }

    /// One request at this consistency level for each datacenter that has replicas, since a local level can succeed only there.
    pub(super) fn everywhere(&self, level: Level) -> impl Iterator<Item = Asked> {
        let homes = (0..self.0.len()).filter(|home| self.0[*home].replicas() > 0);
        homes.map(move |home| Asked::new(level, Some(home)))
    }

    /// The fewest nodes whose responses a request counts.
    pub(super) fn counted(&self, request: Asked) -> u32 {
        self.responses(request).total
    }

    /// The minimum number of replicas that are in the quorums of both a get and a write, if no fallback counts. Each quorum is
    /// capped at the number of replicas, since preloaded data is on all replicas even if they are fewer than W.
    pub(crate) fn shared(&self, get: Asked, write: Asked) -> u32 {
        let in_both = |replicas: u32, r: u32, w: u32| in_both(replicas, r.min(replicas), w.min(replicas));
        let (read, written) = (self.responses(get), self.responses(write));
        let within = |(at, datacenter): (usize, &Datacenter)| {
            in_both(datacenter.replicas(), read.by_datacenter[at], written.by_datacenter[at])
        };
        let by_datacenter: u32 = self.0.iter().enumerate().map(within).sum();
        by_datacenter.max(in_both(self.count(), read.total, written.total))
    }

    fn responses(&self, Asked { level, home }: Asked) -> Responses {
        if level.is_local() || level == Level::EachQuorum {
            let required = |(at, datacenter): (usize, &Datacenter)| {
                let applies = if level.is_local() { at == home.unwrap_or(0) } else { datacenter.copies > 0 };
                if applies { level.of(datacenter.copies) } else { 0 }
            };
            let by_datacenter: Vec<u32> = self.0.iter().enumerate().map(required).collect();
            return Responses { total: by_datacenter.iter().sum(), by_datacenter };
        }
        let total = level.of(self.0.iter().map(|datacenter| datacenter.copies).sum());
        // A datacenter is only certain to supply the responses that all other datacenters together cannot.
        let unavoidable = |datacenter: &Datacenter| in_both(self.count(), total, datacenter.replicas());
        Responses { by_datacenter: self.0.iter().map(unavoidable).collect(), total }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Level::{All, Count, EachQuorum, LocalOne, LocalQuorum, One, Quorum};

    /// Each set of replicas that meets a request's level, as bits.
    fn quorums(replicas: &Replicas, Asked { level, home }: Asked) -> Vec<u32> {
        let [east, west] = replicas.0[..] else { panic!("there are two datacenters") };
        let meets = |set: &u32| {
            let counts = [(set % (1 << east.replicas())).count_ones(), (set >> east.replicas()).count_ones()];
            let each = [counts[0] >= level.of(east.copies), counts[1] >= level.of(west.copies)];
            match home {
                Some(home) => each[home],
                None if level == EachQuorum => each == [true; 2],
                None => set.count_ones() >= level.of(east.copies + west.copies),
            }
        };
        (0..1 << replicas.count()).filter(meets).collect()
    }

    #[test]
    fn the_shared_replicas_are_at_most_those_of_any_two_quorums_and_none_only_if_two_are_disjoint() {
        let levels = [One, Count(2), Count(4), Quorum, All, LocalOne, LocalQuorum, EachQuorum];
        let datacenter = |copies, members| Datacenter { copies, members };
        for west in [datacenter(3, 4), datacenter(1, 1), datacenter(2, 2), datacenter(3, 2)] {
            let replicas = Replicas(vec![datacenter(3, 3), west]);
            let requests: Vec<Asked> = levels.iter().flat_map(|level| replicas.everywhere(*level)).collect();
            for (get, write) in requests.iter().flat_map(|get| requests.iter().map(|write| (*get, *write))) {
                let written = quorums(&replicas, write);
                let fewest = |read: u32| written.iter().map(|written| (read & written).count_ones()).min();
                let Some(least) = quorums(&replicas, get).into_iter().filter_map(fewest).min() else {
                    continue;
                };
                let shared = replicas.shared(get, write);
                assert!(shared <= least && (shared == 0) == (least == 0), "{west:?}: {get:?}, {write:?}");
            }
        }
    }
}
