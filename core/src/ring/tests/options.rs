//! Placed tokens and keys, token counts per node, and the leaves of small Merkle trees.

use super::*;
use crate::merkle::{Shape, Tree};
use crate::{Cluster, Config};
use alloc::collections::BTreeMap;
use proptest::prelude::*;

const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

fn member(node: u32) -> Member<'static> {
    Member { node: NodeId(node), name: NAMES[node as usize], zone: 0 }
}

fn founded(options: &RingOptions, count: u32) -> Ring {
    options.ring(Layout::default(), &(0..count).map(member).collect::<Vec<_>>(), &[])
}

/// Steps round the whole positions one by one, and takes each member that it meets.
fn stepped(tokens: &BTreeMap<u64, u32>, size: u64, from: u64, members: &[NodeId]) -> Vec<NodeId> {
    let mut met = Vec::new();
    for position in (from..size).chain(0..from) {
        let node = tokens.get(&position).map(|node| NodeId(*node));
        met.extend(node.filter(|node| members.contains(node) && !met.contains(node)));
    }
    met
}

proptest! {
    #[test]
    fn a_placed_ring_is_walked_as_if_position_by_position(
        (size, order) in (6_u64..60).prop_flat_map(|size| (Just(size), Just(Vec::from_iter(0..size)).prop_shuffle())),
        owners in proptest::collection::vec(0_u32..6, 0..20),
        changes in proptest::collection::vec((any::<bool>(), 0_u32..6), 0..6),
        n in 1_u32..7,
    ) {
        let tokens: BTreeMap<u64, u32> = order.into_iter().zip((0..6).chain(owners)).collect();
        let mut options = RingOptions::default().with_size(size).unwrap();
        for (position, node) in &tokens {
            options = options.with_token(NAMES[*node as usize], *position).unwrap();
        }
        for position in 0..size {
            options = options.with_key(Key::new(&format!("at {position}")), position).unwrap();
        }
        let mut ring = founded(&options, 3);
        for (joins, node) in changes {
            ring = ring.after(&[if joins { Change::Join(member(node)) } else { Change::Leave(NodeId(node)) }]);
        }
        let placed = (0..size).map(|position| (Key::new(&format!("at {position}")), position));
        let hashed = Key::new("not placed");
        for (key, position) in placed.chain([(hashed.clone(), options.to_whole(hash::position(&hashed)))]) {
            let mut expected = stepped(&tokens, size, position, ring.members());
            expected.truncate(n as usize);
            prop_assert_eq!(ring.preference(&key, n), expected, "{}", key.as_str());
        }
    }

    #[test]
    fn whole_positions_and_leaves_keep_their_order_and_share(
        size in prop_oneof![2_u64..400, Just(RingOptions::MAX_SIZE)], at in any::<u64>(), width in 2_u32..=16, depth in 1_u32..=4,
    ) {
        let (shape, key, position) = (Shape::new(width, depth).unwrap(), Key::new("k"), at % size);
        let options = RingOptions::default().with_size(size).unwrap().with_key(key.clone(), position).unwrap();
        let ring = founded(&options.with_merkle(shape), 2);
        prop_assert_eq!(ring.options().to_whole(ring.position(&key)), position);
        prop_assert_eq!(u64::from(ring.leaf(&key)), position * u64::from(shape.leaves()) / size);

        // The hashes lead from the root to that leaf, and to nothing else.
        let mut tree = Tree::new();
        tree.change(shape.bucket(ring.leaf(&key)), None, Some(7));
        let mut index = 0;
        for level in 0..depth {
            let children = shape.children(&tree, level, index);
            let there: Vec<u32> = (0..16).filter(|child| children[*child as usize] != 0).collect();
            prop_assert!(there.len() == 1 && there[0] < width);
            index = index * width + there[0];
        }
        prop_assert_eq!(index, u32::from(ring.leaf(&key)));
    }
}

#[test]
fn a_node_has_its_own_number_of_tokens_also_when_it_joins() {
    let options = RingOptions::default().with_vnodes("A", 1).unwrap().with_vnodes("C", 32).unwrap();
    let ring = founded(&options, 2).after(&[Change::Join(member(2))]);
    assert_eq!([0, 1, 2].map(|node| ring.tokens_of(NodeId(node)).count()), [1, 8, 32]);
    assert_eq!(ring, founded(&options, 3));
}

#[test]
fn a_replaced_node_that_joins_again_leaves_its_token_with_its_replacement() {
    let options = RingOptions::default().with_token("A", 10).unwrap();
    let log = [Change::Replace { dead: NodeId(0), new: member(2) }, Change::Join(member(0))];
    let ring = founded(&options, 2).after(&log);
    assert_eq!(ring.owner(options.to_ring(10)), Some(NodeId(2)));
    assert_eq!(ring.tokens_of(NodeId(0)).count(), 1);
    assert_eq!(ring.ranges().count(), ring.tokens().len(), "no two tokens collide");
}

#[test]
fn a_key_on_an_evenly_spaced_token_belongs_to_it() {
    let options = RingOptions::default().with_size(12).unwrap().with_key(Key::new("k"), 4).unwrap();
    let layout = Layout { placement: Placement::Even, vnodes: 1, salt: 0 };
    assert_eq!(options.ring(layout, &[0, 1, 2].map(member), &[]).preference(&Key::new("k"), 1), [NodeId(1)]);
}

#[test]
fn options_that_cannot_hold_are_refused() {
    let placed = || RingOptions::default().with_token("A", 10).unwrap();
    assert_eq!(placed().with_token("B", 10), Err(OptionError::Taken(10, "A".into())));
    assert_eq!(placed().with_token("B", 100), Err(OptionError::Outside { position: 100, size: 100 }));
    assert_eq!(placed().with_size(10), Err(OptionError::Outside { position: 10, size: 10 }));
    assert_eq!(placed().with_vnodes("A", 2), Err(OptionError::PlacedAndCounted("A".into())));
    assert_eq!(placed().with_vnodes("B", 0), Err(OptionError::Vnodes(0)));

    let others = Cluster::new(Config::default(), &["B", "C"]).unwrap();
    assert_eq!(others.with_ring(&placed()), Err(OptionError::UnknownNode("A".into())));
    let even = Layout { placement: Placement::Even, ..Layout::default() };
    let even = Cluster::founded(Config::default(), even, &[member(0)], &[]).unwrap();
    assert_eq!(even.with_ring(&placed()), Err(OptionError::Placement));
}
