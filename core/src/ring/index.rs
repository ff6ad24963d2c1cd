//! Lookup tables that avoid searching the ring: a bucket index over the tokens, and the first few nodes of the walk from each
//! token.
//!
//! Both are derived from the tokens. Per token, the buckets take 4 to 8 bytes and the lists 12. With 1,000 nodes of 256 tokens,
//! that adds 5 MB to 5 MB of tokens.

use super::{Ring, Token};
use crate::id::NodeId;
use alloc::vec;
use alloc::vec::Vec;

/// How many nodes of each walk are precomputed, if there are enough members: Dynamo's usual N.
const LISTED: usize = 3;

/// Tables that are computed once, when a ring is made.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Index {
    /// A position shifted right by this many bits is its bucket.
    shift: u32,
    /// For each bucket, the first token that does not lie before it. The number of buckets is that of the tokens,
    /// rounded up to a power of two, so a bucket has at most one token on average.
    buckets: Vec<u32>,
    /// How many nodes a list has.
    listed: usize,
    /// The lists of all tokens, concatenated.
    lists: Vec<NodeId>,
    /// The indices of all tokens, grouped by member.
    places: Vec<u32>,
    /// For each member, where its group in `places` ends.
    ends: Vec<u32>,
}

impl Index {
    /// Builds the buckets and groups the tokens by member. `ranks` holds the rank of each token's member. The lists are built
    /// later, once the ring can be walked.
    pub(super) fn new(tokens: &[Token], ranks: &[u32], members: usize) -> Self {
        let count = tokens.len().next_power_of_two().max(2);
        let shift = u64::BITS - count.trailing_zeros();
        let mut buckets = vec![0; count];
        let mut at = 0;
        for (bucket, start) in (0_u64..).zip(&mut buckets) {
            while tokens.get(at).is_some_and(|token| token.position >> shift < bucket) {
                at += 1;
            }
            *start = u32::try_from(at).expect("a ring has fewer tokens than 2³²");
        }
        let mut ends: Vec<u32> = vec![0; members];
        for rank in ranks {
            ends[*rank as usize] += 1;
        }
        let mut sum = 0;
        for end in &mut ends {
            sum += core::mem::replace(end, sum);
        }
        // `ends` starts as each group's start offset, and advances to its end as the group is filled.
        let mut places = vec![0; ranks.len()];
        for (place, rank) in (0..).zip(ranks) {
            let next = &mut ends[*rank as usize];
            places[*next as usize] = place;
            *next += 1;
        }
        Self { shift, buckets, places, ends, ..Self::default() }
    }

    /// The indices of the tokens of the member with this rank, in order.
    pub(super) fn places(&self, rank: usize) -> &[u32] {
        let begin = rank.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.places[begin as usize..self.ends[rank] as usize]
    }

    /// The index of the first token at or after `position`, wrapping around.
    pub(super) fn first_at(&self, tokens: &[Token], position: u64) -> usize {
        let bucket = usize::try_from(position >> self.shift).expect("there are fewer buckets than addresses");
        let mut at = self.buckets[bucket] as usize;
        while tokens.get(at).is_some_and(|token| token.position < position) {
            at += 1;
        }
        if at == tokens.len() { 0 } else { at }
    }

    /// The precomputed start of the walk from token `at`; empty on an empty ring.
    pub(super) fn list(&self, at: usize) -> &[NodeId] {
        self.lists.get(at * self.listed..(at + 1) * self.listed).unwrap_or_default()
    }
}

impl Ring {
    /// Builds the lists. The walk from a token is its node, followed by the walk from the next token without that node. So with
    /// a single zone each list derives from the next: the node moves to the front, or is prepended and displaces the last
    /// entry.
    pub(super) fn make_lists(&mut self) {
        let listed = LISTED.min(self.holders as usize);
        let mut lists = vec![NodeId(0); listed * self.tokens.len()];
        let mut next: Vec<NodeId> = Vec::new();
        for at in (0..self.tokens.len()).rev() {
            if next.is_empty() || self.zone_count > 1 || !self.centres().is_empty() {
                next = self.walk_from(at).take(listed).map(|token| token.node).collect();
            } else {
                let node = self.tokens[at].node;
                let had = next.iter().position(|other| *other == node).unwrap_or(listed - 1);
                next.copy_within(..had, 1);
                next[0] = node;
            }
            lists[at * listed..(at + 1) * listed].copy_from_slice(&next);
        }
        (self.index.listed, self.index.lists) = (listed, lists);
    }
}
