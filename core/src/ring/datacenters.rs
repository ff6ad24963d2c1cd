//! Datacenters: each holds its own replicas of every key, spread over its racks (Dynamo §4.6 "across multiple data centers").

use super::preference::{is_set, set};
use super::{Ring, number};
use crate::config::RuleSet;
use crate::id::NodeId;
use alloc::vec;
use alloc::vec::Vec;
use smallvec::SmallVec;

/// A datacenter, identified by its index in the list passed to [`Ring::in_centres`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Centre {
    /// Its replication factor. If it has fewer nodes than this, each node holds one replica.
    pub copies: u32,
    /// Its racks, as [`Member::zone`](super::Member::zone) numbers. A zone belongs to the first datacenter that lists it.
    pub zones: Vec<u32>,
}

/// The datacenters of a ring, with derived tables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Datacenters {
    pub(super) list: Vec<Centre>,
    /// The zones that have tokens, indexed by rank.
    racks: Vec<Rack>,
    /// How many nodes a preference list has.
    owners: u32,
}

/// A zone as part of a datacenter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Rack {
    /// The index of its datacenter, if it has one.
    centre: Option<u32>,
    /// How many of its members have a token.
    holders: u32,
}

/// Where a datacenter's replicas go once each of its racks has one.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FurtherReplicas {
    EvenlyOverRacks,
    NextNodes,
}

impl FurtherReplicas {
    const fn of(rules: RuleSet) -> Self {
        match rules {
            RuleSet::Dynamo => Self::EvenlyOverRacks,
            RuleSet::Cassandra => Self::NextNodes,
        }
    }
}

impl Centre {
    /// Creates datacenters that split `copies` replicas as evenly as possible; the first ones get the remainder. `zones` lists
    /// the racks of each.
    ///
    /// ```
    /// use ringside_core::ring::Centre;
    /// let centres = Centre::share(5, [vec![1], vec![2, 3]]);
    /// assert_eq!((centres[0].copies, centres[1].copies), (3, 2));
    /// ```
    #[must_use]
    pub fn share(copies: u32, zones: impl IntoIterator<Item = Vec<u32>>) -> Vec<Self> {
        let mut centres: Vec<Self> = zones.into_iter().map(|zones| Self { copies: 0, zones }).collect();
        let count = number(centres.len().max(1));
        for (at, centre) in (0..).zip(&mut centres) {
            centre.copies = copies / count + u32::from(at < copies % count);
        }
        centres
    }
}

impl Ring {
    /// The datacenters; empty unless the ring was [created with some](Ring::in_centres).
    #[must_use]
    pub fn centres(&self) -> &[Centre] {
        &self.centres.list
    }

    /// The datacenter of a member, as an index into [`Ring::centres`].
    #[must_use]
    pub fn centre(&self, node: NodeId) -> Option<u32> {
        self.zone(node).and_then(|zone| self.centre_of_zone(zone))
    }

    /// The datacenter of a zone, as an index into [`Ring::centres`].
    #[must_use]
    pub fn centre_of_zone(&self, zone: u32) -> Option<u32> {
        (0..).zip(&self.centres.list).find(|(_, centre)| centre.zones.contains(&zone)).map(|(at, _)| at)
    }

    /// The replication factor of a datacenter.
    pub(crate) fn copies(&self, centre: u32) -> u32 {
        self.centres().get(centre as usize).map_or(0, |centre| centre.copies)
    }

    /// Whether this datacenter holds replicas. Always true on a ring without datacenters.
    pub(crate) fn has_copies(&self, centre: Option<u32>) -> bool {
        self.centres().is_empty() || centre.is_some_and(|centre| self.copies(centre) > 0)
    }

    /// The actual number of replicas for replication factor `n`: at most the number of members with a token. With datacenters,
    /// each contributes at most its own replication factor and at most its number of nodes.
    #[must_use]
    pub fn replicas(&self, n: u32) -> u32 {
        let most = if self.centres.list.is_empty() { self.holders } else { self.centres.owners };
        n.min(most)
    }

    /// Sets the datacenters and computes the derived tables.
    pub(super) fn set_datacenters(&mut self, list: Vec<Centre>) {
        self.centres =
            Datacenters { list, racks: vec![Rack::default(); self.zone_count as usize], owners: 0 };
        if self.centres.list.is_empty() {
            return;
        }
        for rank in (0..self.members.len()).filter(|rank| !self.index.places(*rank).is_empty()) {
            let centre = self.centre_of_zone(self.zones[rank]);
            let rack = &mut self.centres.racks[self.zone_ranks[rank] as usize];
            *rack = Rack { centre, holders: rack.holders + 1 };
        }
        let holders = |at| self.centres.racks.iter().filter(move |rack| rack.centre == Some(at));
        let owners = (0..).zip(&self.centres.list).map(|(at, centre)| {
            let nodes: u32 = holders(at).map(|rack| rack.holders).sum();
            nodes.min(centre.copies)
        });
        self.centres.owners = owners.sum();
    }

    /// The preference list that begins at token `start`, as indices into `tokens`. Marks its nodes in `met`.
    ///
    /// Walks the ring in rounds, until every datacenter has its replicas. The first round takes one node per rack. So do the later
    /// ones, unless [further replicas](FurtherReplicas) go to the next nodes.
    pub(super) fn owners_from(&self, start: usize, met: &mut [u64]) -> SmallVec<u32, 4> {
        let Datacenters { list, racks, owners } = &self.centres;
        let further = FurtherReplicas::of(self.options().rules());
        let mut room: SmallVec<u32, 4> = list.iter().map(|centre| centre.copies).collect();
        let mut taken: SmallVec<u32, 8> = racks.iter().map(|_| 0).collect();
        let mut found = SmallVec::new();
        let mut round = 0;
        while found.len() < *owners as usize {
            round += 1;
            let heeds_racks = round == 1 || further == FurtherReplicas::EvenlyOverRacks;
            let mut wanted = self.in_round(&room, round);
            let mut left: u32 = wanted.iter().sum();
            let mut at = start;
            while left > 0 {
                let rank = self.ranks[at] as usize;
                let zone = self.zone_ranks[rank] as usize;
                if let Some(centre) = racks[zone].centre.map(|centre| centre as usize)
                    && wanted[centre] > 0
                    && (!heeds_racks || taken[zone] < round)
                    && !is_set(met, rank)
                {
                    set(met, rank);
                    found.push(number(at));
                    taken[zone] += 1;
                    wanted[centre] -= 1;
                    room[centre] -= 1;
                    left -= 1;
                }
                at = if at + 1 == self.tokens.len() { 0 } else { at + 1 };
            }
        }
        found
    }

    /// How many nodes this round takes in each datacenter: one per rack with at least `round` nodes, up to its remaining `room`.
    fn in_round(&self, room: &[u32], round: u32) -> SmallVec<u32, 4> {
        let Datacenters { racks, .. } = &self.centres;
        let open = |at| racks.iter().filter(|rack| rack.centre == Some(at) && rack.holders >= round).count();
        (0..).zip(room).map(|(at, room)| number(open(at)).min(*room)).collect()
    }
}
