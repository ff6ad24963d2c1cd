//! The clockwise walk that yields preference lists and fallbacks (Dynamo §4.3, §4.6 "across multiple data centers").

use super::{Ring, Token};
use crate::id::{Key, NodeId};
use alloc::vec::Vec;
use core::iter::repeat_n;
use smallvec::SmallVec;

impl Ring {
    /// Walks clockwise from the first token at or after `position`, wrapping around, and yields each member once, at its first
    /// token. The first N nodes are the preference list, and the rest are fallbacks in order.
    ///
    /// With zones, the walk first yields one node per zone, then restarts from the same token for the remaining nodes. So
    /// for every N the first N nodes span as many zones as possible, and a shorter list is always a prefix of a longer one.
    ///
    /// With datacenters, the walk first yields the whole preference list: from each datacenter as many nodes as its replication
    /// factor, [spread over its racks](super::RingOptions::with_rules). The remaining nodes are fallbacks: see [`Ring::replicas`].
    #[must_use]
    pub fn walk(&self, position: u64) -> Walk<'_> {
        self.walk_from(self.first_at(position))
    }

    pub(super) fn walk_from(&self, start: usize) -> Walk<'_> {
        let words = self.members.len().div_ceil(WORD);
        let zone_words = (self.zone_count as usize).div_ceil(WORD);
        if !self.centres().is_empty() {
            return self.walk_datacenters(start, repeat_n(0, words).collect());
        }
        Walk {
            owners: SmallVec::new(),
            ring: self,
            start,
            next: start,
            left: self.holders as usize,
            met: repeat_n(0, words).collect(),
            zones_left: if self.zone_count > 1 { self.zone_count } else { 0 },
            zones_met: repeat_n(0, zone_words).collect(),
        }
    }

    fn walk_datacenters(&self, start: usize, mut met: SmallVec<u64, 2>) -> Walk<'_> {
        let mut owners = self.owners_from(start, &mut met);
        owners.reverse();
        let left = self.holders as usize;
        Walk { ring: self, owners, start, next: start, left, met, zones_left: 0, zones_met: SmallVec::new() }
    }

    /// The preference list of `key` for replication factor `n`: the first [`Ring::replicas`] nodes of the walk from its
    /// position.
    ///
    /// ```
    /// use ringside_core::ring::{Placement, Ring};
    /// use ringside_core::{Key, NodeId};
    /// let ring = Ring::new(Placement::Random, 8, 0, &[(NodeId(0), "A"), (NodeId(1), "B")]);
    /// let mut list = ring.preference(&Key::new("cart"), 3);
    /// list.sort();
    /// assert_eq!(list, [NodeId(0), NodeId(1)]);
    /// ```
    #[must_use]
    pub fn preference(&self, key: &Key, n: u32) -> Vec<NodeId> {
        self.preference_at(self.position(key), n)
    }

    /// Like [`Ring::preference`], for a position instead of a key.
    #[must_use]
    pub fn preference_at(&self, position: u64, n: u32) -> Vec<NodeId> {
        let (start, n) = (self.first_at(position), self.replicas(n) as usize);
        let kept = self.index.list(start);
        if n <= kept.len() {
            return kept[..n].to_vec();
        }
        self.walk_from(start).take(n).map(|token| token.node).collect()
    }

    /// Whether `node` is on the preference list of `key`.
    #[must_use]
    pub fn owns(&self, node: NodeId, key: &Key, n: u32) -> bool {
        self.owns_at(node, self.position(key), n)
    }

    pub(super) fn owns_at(&self, node: NodeId, position: u64, n: u32) -> bool {
        let (start, n) = (self.first_at(position), self.replicas(n) as usize);
        match self.index.list(start).get(..n) {
            Some(kept) => kept.contains(&node),
            None => self.walk_from(start).take(n).any(|token| token.node == node),
        }
    }

    /// The first three nodes of the walk from `position`, or all if there are fewer. They are precomputed, so this does not
    /// walk.
    #[must_use]
    pub fn first_three(&self, position: u64) -> &[NodeId] {
        self.index.list(self.first_at(position))
    }
}

/// Bits in one word of [`Walk::met`].
const WORD: usize = 64;

/// An iterator over members in preference order, yielding one token for each; see [`Ring::walk`].
#[derive(Clone, Debug)]
pub struct Walk<'ring> {
    ring: &'ring Ring,
    /// With datacenters, the remaining tokens of the preference list, in reverse order.
    owners: SmallVec<u32, 4>,
    start: usize,
    next: usize,
    left: usize,
    /// The members already yielded, one bit per rank.
    met: SmallVec<u64, 2>,
    /// How many zones must still yield a node before zones may repeat.
    zones_left: u32,
    /// The zones already visited, one bit each.
    zones_met: SmallVec<u64, 1>,
}

impl Iterator for Walk<'_> {
    type Item = Token;

    fn next(&mut self) -> Option<Token> {
        if let Some(at) = self.owners.pop() {
            self.left -= 1;
            return Some(self.ring.tokens[at as usize]);
        }
        while self.left > 0 {
            let at = self.next;
            self.next = if at + 1 == self.ring.tokens.len() { 0 } else { at + 1 };
            let rank = self.ring.ranks[at] as usize;
            if is_set(&self.met, rank) {
                continue;
            }
            if self.zones_left > 0 {
                let zone = self.ring.zone_ranks[rank] as usize;
                if is_set(&self.zones_met, zone) {
                    continue;
                }
                set(&mut self.zones_met, zone);
                self.zones_left -= 1;
                if self.zones_left == 0 {
                    self.next = self.start;
                }
            }
            set(&mut self.met, rank);
            self.left -= 1;
            return Some(self.ring.tokens[at]);
        }
        None
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl ExactSizeIterator for Walk<'_> {}
impl core::iter::FusedIterator for Walk<'_> {}

pub(super) fn is_set(bits: &[u64], at: usize) -> bool {
    bits[at / WORD] >> (at % WORD) & 1 == 1
}

pub(super) fn set(bits: &mut [u64], at: usize) {
    bits[at / WORD] |= 1 << (at % WORD);
}
