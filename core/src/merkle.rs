//! A Merkle tree over the versions of keys (Merkle, 1987; Dynamo §4.7), which lets two replicas find their differences without
//! sending the data they agree on.
//!
//! The tree has 65,536 buckets as leaves, below four levels of inner nodes with 16 children each. A key's bucket comes from a
//! separate hash, because the keys that two nodes share are clustered by ring position. A smaller [`Shape`] uses a subtree.
//!
//! A bucket's hash is the sum of its [`entry`] hashes modulo 2^128, so an update takes one addition and the order of updates
//! does not matter. An inner node hashes its children's hashes. Empty buckets and nodes have the hash 0 and use no memory.
//! Invariant: an updated tree always equals one built from scratch from the same entries.
//!
//! Two different sets of versions collide with a probability of about 2^-128 per comparison, unless an adversary chooses the
//! keys: XXH3 is fast, but not cryptographic.

use crate::id::Key;
use crate::version::{Dot, Siblings};
use alloc::sync::Arc;
use alloc::vec;
use core::array;
use smallvec::SmallVec;
use xxhash_rust::xxh3::{xxh3_64_with_seed, xxh3_128, xxh3_128_with_seed};

/// Makes a key's bucket independent of its ring position, which uses the same hash with seed 0.
const BUCKET_SEED: u64 = 0x6275_636b_6574_7300;
/// The seed of the entry hashes, which buckets add up.
const ENTRY_SEED: u64 = 0x656e_7472_6965_7300;
/// With at least this many entries, `Tree::build` first sums the buckets in a flat table.
const MANY: usize = 2_048;

/// The hashes of the children of one inner node; 0 stands for an empty one.
pub type Children = [u128; Tree::WIDTH as usize];

/// A Merkle tree. Clones share unchanged subtrees, so cloning is cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tree {
    root: Option<Arc<Inner>>,
}

/// An inner node that is not empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Inner {
    hashes: Children,
    /// The children that are inner nodes; `None` on the lowest level, whose children are buckets.
    parts: [Option<Arc<Self>>; Tree::WIDTH as usize],
}

/// The width and depth of the Merkle trees that nodes compare. The default is the full [`Tree`].
///
/// A smaller tree is stored in the first children of a [`Tree`]'s lowest levels. In messages, the unused children have the hash 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Shape {
    width: u32,
    depth: u32,
}

impl Shape {
    /// `None` unless `width` is 2 to [`Tree::WIDTH`] and `depth` is 1 to [`Tree::DEPTH`].
    #[must_use]
    pub fn new(width: u32, depth: u32) -> Option<Self> {
        ((2..=Tree::WIDTH).contains(&width) && (1..=Tree::DEPTH).contains(&depth))
            .then_some(Self { width, depth })
    }

    /// The number of children of an inner node.
    #[must_use]
    pub const fn width(self) -> u32 {
        self.width
    }

    /// The number of levels below the root. The lowest one holds the leaves.
    #[must_use]
    pub const fn depth(self) -> u32 {
        self.depth
    }

    /// The number of leaves.
    #[must_use]
    pub const fn leaves(self) -> u32 {
        self.width.pow(self.depth)
    }

    /// The bucket of a [`Tree`] that stores this [leaf](crate::Ring::leaf).
    #[must_use]
    pub fn bucket(self, leaf: u16) -> u16 {
        u16::try_from(self.spread(leaf.into())).expect("four digits of four bits")
    }

    /// Like [`Tree::children`], with `level` and `index` counted in this shape.
    #[must_use]
    pub fn children(self, tree: &Tree, level: u32, index: u32) -> Children {
        tree.children(level.saturating_add(Tree::DEPTH - self.depth), self.spread(index))
    }

    /// Reinterprets the base-`width` digits of `index` as hexadecimal digits.
    fn spread(self, index: u32) -> u32 {
        (0..self.depth).map(|digit| (index / self.width.pow(digit) % self.width) << (4 * digit)).sum()
    }
}

impl Default for Shape {
    fn default() -> Self {
        Self { width: Tree::WIDTH, depth: Tree::DEPTH }
    }
}

/// The bucket of a key in the default tree: the top 16 bits of XXH3-64 of its bytes, with a dedicated seed.
#[must_use]
pub fn bucket(key: &Key) -> u16 {
    let hash = xxh3_64_with_seed(key.as_str().as_bytes(), BUCKET_SEED);
    u16::try_from(hash >> 48).expect("48 of 64 bits are gone")
}

/// A key's contribution to its bucket: a seeded 128-bit hash of the key and its *logical version*, which is its clock and the
/// dots of its siblings. Values are omitted, because a dot identifies one write and therefore its value. The hash does not
/// depend on memory layout.
#[must_use]
pub fn entry(key: &Key, versions: &Siblings) -> u128 {
    let mut bytes: SmallVec<u8, 256> = SmallVec::new();
    // The two lengths mark where the clock ends and where the dots end.
    bytes.extend_from_slice_copy(&(versions.clock().len() as u64).to_le_bytes());
    bytes.extend_from_slice_copy(&(versions.versions().len() as u64).to_le_bytes());
    let mut dot = |dot: Dot| {
        bytes.extend_from_slice_copy(&dot.actor.node.0.to_le_bytes());
        bytes.extend_from_slice_copy(&dot.actor.boot.to_le_bytes());
        bytes.extend_from_slice_copy(&dot.counter.to_le_bytes());
    };
    versions.clock().iter().for_each(&mut dot);
    versions.versions().iter().map(|version| version.dot).for_each(&mut dot);
    bytes.extend_from_slice_copy(key.as_str().as_bytes());
    xxh3_128_with_seed(&bytes, ENTRY_SEED)
}

impl Tree {
    /// The number of children of an inner node.
    pub const WIDTH: u32 = 16;
    /// The number of levels below the root. The lowest one holds the buckets.
    pub const DEPTH: u32 = 4;
    /// The number of buckets.
    pub const BUCKETS: u32 = Self::WIDTH.pow(Self::DEPTH);

    /// An empty tree.
    #[must_use]
    pub const fn new() -> Self {
        Self { root: None }
    }

    /// Builds a tree from pairs of bucket and [`entry`] hash, in any order.
    #[must_use]
    pub fn build(entries: impl Iterator<Item = (u16, u128)>) -> Self {
        if entries.size_hint().0 < MANY {
            let mut tree = Self::new();
            entries.for_each(|(bucket, entry)| tree.change(bucket, None, Some(entry)));
            return tree;
        }
        let mut sums = vec![0_u128; Self::BUCKETS as usize];
        for (bucket, entry) in entries {
            let sum = &mut sums[usize::from(bucket)];
            *sum = sum.wrapping_add(entry);
        }
        Self { root: Inner::of(&sums).map(Arc::new) }
    }

    /// Replaces the entry `before` of a key in this bucket with `after`; `None` stands for an absent key. Touches only
    /// the path from the bucket to the root.
    pub fn change(&mut self, bucket: u16, before: Option<u128>, after: Option<u128>) {
        let delta = after.unwrap_or(0).wrapping_sub(before.unwrap_or(0));
        if delta != 0 {
            Inner::add(&mut self.root, bucket, Self::DEPTH - 1, delta);
        }
    }

    /// The hash of the root: equal for equal contents, 0 for an empty tree.
    #[must_use]
    pub fn root(&self) -> u128 {
        Inner::hash(self.root.as_ref())
    }

    /// Whether it is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.root.is_none()
    }

    /// The hashes of the children of one inner node: `level` goes from 0 (the root) to [`Tree::DEPTH`] − 1, and `index`
    /// counts from the left. All 0 if there is no such node.
    #[must_use]
    pub fn children(&self, level: u32, index: u32) -> Children {
        let mut part = self.root.as_ref();
        for above in (0..level.min(Self::DEPTH - 1)).rev() {
            part = part.and_then(|part| part.parts[nibble(index, above)].as_ref());
        }
        part.map_or([0; Self::WIDTH as usize], |part| part.hashes)
    }
}

impl Inner {
    /// 0 for an empty one.
    fn hash(part: Option<&Arc<Self>>) -> u128 {
        let Some(part) = part else { return 0 };
        let mut bytes = [0; 256];
        for (place, hash) in bytes.as_chunks_mut().0.iter_mut().zip(&part.hashes) {
            *place = hash.to_le_bytes();
        }
        xxh3_128(&bytes)
    }

    /// Builds the inner node above these buckets. Their number determines its level.
    fn of(sums: &[u128]) -> Option<Self> {
        let below = sums.len() / Tree::WIDTH as usize;
        let parts: [Option<Arc<Self>>; Tree::WIDTH as usize] = array::from_fn(|at| {
            if below == 1 { None } else { Self::of(&sums[at * below..][..below]).map(Arc::new) }
        });
        let hashes = array::from_fn(|at| if below == 1 { sums[at] } else { Self::hash(parts[at].as_ref()) });
        (hashes != [0; Tree::WIDTH as usize]).then_some(Self { hashes, parts })
    }

    /// Adds `delta` to a bucket that lies below this node, with `above` inner nodes in between. Returns the node's new
    /// hash.
    fn add(node: &mut Option<Arc<Self>>, bucket: u16, above: u32, delta: u128) -> u128 {
        let part = Arc::make_mut(node.get_or_insert_default());
        let at = nibble(u32::from(bucket), above);
        part.hashes[at] = if above == 0 {
            part.hashes[at].wrapping_add(delta)
        } else {
            Self::add(&mut part.parts[at], bucket, above - 1, delta)
        };
        if part.hashes == [0; Tree::WIDTH as usize] {
            *node = None;
        }
        Self::hash(node.as_ref())
    }
}

/// The child that leads to node `index`, which lies `above` levels below that child.
const fn nibble(index: u32, above: u32) -> usize {
    ((index >> (4 * above)) % Tree::WIDTH) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::id::{Actor, NodeId, Value};
    use crate::random::Random;
    use crate::version::{Content, VersionVector};
    use alloc::collections::BTreeMap;
    use alloc::format;
    use alloc::vec::Vec;
    use proptest::prelude::*;

    fn tree(entries: &BTreeMap<u16, u128>) -> Tree {
        Tree::build(entries.iter().map(|(bucket, entry)| (*bucket, *entry)))
    }

    proptest! {
        #[test]
        fn a_changed_tree_equals_a_rebuild_always(
            changes in proptest::collection::vec((0_u16..40, any::<u16>(), proptest::option::of(1_u128..4)), 0..80)
        ) {
            let (mut kept, mut changed) = (BTreeMap::new(), Tree::new());
            for (key, spread, entry) in changes {
                let bucket = if spread % 3 == 0 { key } else { key.wrapping_mul(2_654) };
                let before = match entry {
                    Some(entry) => kept.insert(bucket, entry),
                    None => kept.remove(&bucket),
                };
                changed.change(bucket, before, entry);
                prop_assert_eq!(&changed, &tree(&kept));
                prop_assert_eq!(changed.is_empty(), kept.is_empty());
            }
        }
    }

    #[test]
    fn many_entries_at_once_make_the_tree_that_one_by_one_make() {
        let mut random = Random::new(1);
        let mut draw = || (u16::try_from(random.below(65_536)).unwrap(), u128::from(random.bits()));
        let entries: Vec<(u16, u128)> = (0..MANY + 1_000).map(|_| draw()).collect();
        let mut slowly = Tree::new();
        for (bucket, entry) in entries.iter().rev() {
            slowly.change(*bucket, None, Some(*entry));
        }
        assert_eq!(Tree::build(entries.into_iter()), slowly);
    }

    #[test]
    fn hashes_of_children_lead_down_to_the_bucket() {
        let mut tree = Tree::new();
        tree.change(0xa3f7, None, Some(9));
        let found = [(0, 0, 0xa), (1, 0xa, 0x3), (2, 0xa3, 0xf), (3, 0xa3f, 0x7)];
        for (level, index, child) in found {
            let children = tree.children(level, index);
            let there: Vec<usize> = (0..16).filter(|at| children[*at] != 0).collect();
            assert_eq!(there, [child], "level {level}");
        }
        assert_eq!(tree.children(3, 0xa3f)[7], 9);
        assert_eq!(tree.children(2, 0xb3), [0; 16], "nothing is there");
        let above = tree.children(0, 0);
        tree.change(0xa3f7, Some(9), Some(8));
        assert_ne!(tree.children(0, 0), above);
        tree.change(0xa3f7, Some(8), None);
        assert_eq!((tree.root(), tree.is_empty()), (0, true));
    }

    #[test]
    fn an_entry_is_of_the_key_and_the_logical_version_alone() {
        let dot = |node, counter| Dot { actor: Actor { node: NodeId(node), boot: 0 }, counter };
        let none = VersionVector::new();
        let put = |dots: &[Dot], value: &str| {
            let mut siblings = Siblings::new();
            for dot in dots {
                siblings.put(*dot, &none, Content::Value(Value::new(value)));
            }
            siblings
        };
        let (cart, list) = (Key::new("cart"), Key::new("list"));
        let one = entry(&cart, &put(&[dot(0, 1), dot(1, 1)], "milk"));
        assert_eq!(one, entry(&cart, &put(&[dot(1, 1), dot(0, 1)], "milk")), "the order of writes is none");
        assert_ne!(one, entry(&list, &put(&[dot(0, 1), dot(1, 1)], "milk")));
        assert_ne!(one, entry(&cart, &put(&[dot(0, 1), dot(1, 2)], "milk")));
        let mut seen = put(&[dot(0, 1)], "milk");
        seen.put(dot(1, 1), &seen.clock().clone(), Content::Tombstone);
        assert_ne!(one, entry(&cart, &seen), "the same clock, and one dot fewer");
    }

    #[test]
    fn buckets_of_neighbours_on_the_ring_are_far_apart() {
        // Keys within a 1/64th of the ring, which one range could be, still reach buckets all over the tree.
        let near = |key: &Key| crate::hash::position(key) >> 58 == 5;
        let keys = (0..40_000).map(|number| Key::new(&format!("key {number}"))).filter(near);
        let mut met = [0_u32; 16];
        keys.for_each(|key| met[usize::from(bucket(&key) >> 12)] += 1);
        // About 625 keys, so 39 each with a standard deviation of 6.1. The bounds allow five standard deviations.
        assert!(met.iter().all(|count| (9..=70).contains(count)), "{met:?}");
    }
}
