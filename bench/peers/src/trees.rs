//! Merkle trees over a million keys: building one, changing a key, and finding the one key that differs.

use crate::table::{Row, Unit, each, seconds};
use merkle_search_tree::MerkleSearchTree;
use merkle_search_tree::diff::diff;
use ringside_core::merkle::{Tree, bucket, entry};
use ringside_core::{Actor, Content, Dot, Key, NodeId, Siblings, Value, VersionVector};

const KEYS: usize = 1_000_000;

/// The versions that a replica holds for a key after `counter` writes by one node.
fn versions(counter: u64) -> Siblings {
    let mut versions = Siblings::new();
    let dot = Dot { actor: Actor { node: NodeId(0), boot: 0 }, counter };
    versions.put(dot, &VersionVector::new(), Content::Value(Value::new("value")));
    versions
}

/// The buckets in which two trees differ.
fn different(one: &Tree, other: &Tree) -> Vec<u32> {
    let mut differing = if one.root() == other.root() { Vec::new() } else { vec![0] };
    for level in 0..Tree::DEPTH {
        let below = |index: &u32| {
            let (one, other) = (one.children(level, *index), other.children(level, *index));
            let index = *index;
            (0..Tree::WIDTH)
                .filter(move |at| one[*at as usize] != other[*at as usize])
                .map(move |at| index * Tree::WIDTH + at)
        };
        differing = differing.iter().flat_map(below).collect();
    }
    differing
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    let keys: Vec<Key> = (0..KEYS).map(|number| Key::new(&format!("key{number}"))).collect();
    let (first, second) = (versions(1), versions(2));
    let entries = || keys.iter().map(|key| (bucket(key), entry(key, &first)));
    let build = || {
        let mut tree = MerkleSearchTree::default();
        keys.iter().for_each(|key| tree.upsert(key.as_str(), &1_u64));
        tree.root_hash();
        tree
    };
    let sums = || {
        let mut sums = vec![0_u128; 1 << 16];
        for (bucket, entry) in entries() {
            let sum = &mut sums[usize::from(bucket)];
            *sum = sum.wrapping_add(entry);
        }
        sums
    };
    rows.push(Row {
        what: "Merkle tree of 1,000,000 keys".to_owned(),
        unit: Unit::Seconds,
        ours: seconds(|| (), |()| Tree::build(entries())),
        peer: Some(("merkle-search-tree", seconds(|| (), |()| build()))),
        baseline: Some(seconds(|| (), |()| sums())),
    });

    let (before, mut tree, mut other, mut flat) =
        (Tree::build(entries()), Tree::build(entries()), build(), sums());
    const CHANGES: usize = 2_000;
    // A key changes and changes back, so that every round begins with the same tree.
    let change = |at: usize| {
        (&keys[at / 2 * 7_919 % KEYS], if at % 2 == 0 { [&first, &second] } else { [&second, &first] })
    };
    rows.push(Row {
        what: "changing one of them".to_owned(),
        unit: Unit::Seconds,
        ours: each(CHANGES, |at| {
            let (key, [from, to]) = change(at);
            tree.change(bucket(key), Some(entry(key, from)), Some(entry(key, to)));
            tree.root()
        }),
        peer: Some((
            "merkle-search-tree",
            each(CHANGES, |at| {
                other.upsert(change(at).0.as_str(), &(2 - at as u64 % 2));
                other.root_hash().clone()
            }),
        )),
        baseline: Some(each(CHANGES, |at| {
            let (key, [from, to]) = change(at);
            let sum = &mut flat[usize::from(bucket(key))];
            *sum = sum.wrapping_add(entry(key, to)).wrapping_sub(entry(key, from));
        })),
    });

    let key = &keys[KEYS / 3];
    tree.change(bucket(key), Some(entry(key, &first)), Some(entry(key, &second)));
    assert_eq!(different(&before, &tree), [u32::from(bucket(key))], "one bucket differs");
    let mut changed = build();
    changed.upsert(key.as_str(), &2);
    changed.root_hash();
    let peer = seconds(
        || (),
        |()| {
            let (mine, theirs) = (changed.serialise_page_ranges(), other.serialise_page_ranges());
            diff(mine.expect("its hash is known"), theirs.expect("its hash is known")).len()
        },
    );
    rows.push(Row {
        what: "finding the only one that differs".to_owned(),
        unit: Unit::Seconds,
        ours: each(1_000, |_| different(&before, &tree)),
        peer: Some(("merkle-search-tree", peer)),
        baseline: None,
    });
}
