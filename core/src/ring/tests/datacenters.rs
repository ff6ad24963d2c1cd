//! Preference lists across datacenters.

use super::*;
use crate::RuleSet;
use proptest::prelude::*;

/// Node `i` is in the zone `zones[i]`; zone `z` belongs to datacenter `z / 3`.
fn ring_of(placement: Placement, zones: &[u32], copies: &[u32]) -> Ring {
    let names = names(u32::try_from(zones.len()).unwrap());
    let members: Vec<Member<'_>> =
        names.iter().zip(zones).map(|((node, name), &zone)| Member { node: *node, name, zone }).collect();
    Ring::in_centres(placement, 3, 5, &members, &centres(copies))
}

fn centres(copies: &[u32]) -> Vec<Centre> {
    let centre =
        |(at, copies): (u32, &u32)| Centre { copies: *copies, zones: (at * 3..at * 3 + 3).collect() };
    (0..).zip(copies).map(centre).collect()
}

/// How many nodes of the list are in that datacenter or zone.
fn count(list: &[NodeId], is_in: impl Fn(NodeId) -> bool) -> usize {
    list.iter().filter(|node| is_in(**node)).count()
}

/// Every preference list has as many nodes of each datacenter as that has copies, its racks taking turns.
fn check_lists(ring: &Ring) {
    let sum: u32 = ring.centres().iter().map(|centre| centre.copies).sum();
    let holders: Vec<NodeId> =
        ring.members().iter().copied().filter(|m| ring.tokens_of(*m).next().is_some()).collect();
    for position in probes(ring).step_by(3) {
        let list = ring.preference_at(position, sum);
        for (at, centre) in (0..).zip(ring.centres()) {
            let of_centre = |node| ring.centre(node) == Some(at);
            let wanted = count(&holders, of_centre).min(centre.copies as usize);
            assert_eq!(count(&list, of_centre), wanted, "data centre {at} at {position}");
            let racks = centre.zones.iter().map(|zone| {
                let of_rack = |node| ring.zone(node) == Some(*zone);
                (count(&list, of_rack), count(&holders, of_rack))
            });
            let racks: Vec<(usize, usize)> = racks.collect();
            let most = racks.iter().map(|(copies, _)| *copies).max().unwrap_or(0);
            for (copies, nodes) in racks {
                assert!(copies + 1 >= most || copies == nodes, "a rack has {copies}, another one {most}");
            }
        }
        let walk: Vec<NodeId> = ring.walk(position).map(|token| token.node).collect();
        assert_eq!(walk[..list.len()], list, "the walk begins with the list");
        assert_eq!(walk.iter().collect::<BTreeSet<_>>().len(), holders.len(), "each node once");
        assert_eq!(walk.len(), holders.len());
        let plain = walk_by_definition(ring, position);
        let rest = plain.iter().map(|token| token.node).filter(|node| !list.contains(node));
        assert!(rest.eq(walk[list.len()..].iter().copied()), "then the others as they come");
    }
}

fn placements() -> impl Strategy<Value = Placement> {
    prop_oneof![Just(Placement::Random), Just(Placement::Even), Just(Placement::Partitions(40))]
}

/// The replicas in one datacenter by Cassandra's `NetworkTopologyStrategy`: clockwise, the first node of each rack, and as many
/// further nodes as there are more replicas than racks.
fn one_per_rack_then_the_next(ring: &Ring, centre: u32, position: u64) -> BTreeSet<NodeId> {
    let walk = walk_by_definition(ring, position);
    let nodes: Vec<NodeId> =
        walk.iter().map(|token| token.node).filter(|node| ring.centre(*node) == Some(centre)).collect();
    let copies = ring.centres()[centre as usize].copies as usize;
    let racks = nodes.iter().map(|node| ring.zone(*node)).collect::<BTreeSet<_>>().len();
    let (mut seen, mut repeats) = (BTreeSet::new(), 0..copies.saturating_sub(racks));
    nodes
        .into_iter()
        .filter(|node| seen.insert(ring.zone(*node)) || repeats.next().is_some())
        .take(copies)
        .collect()
}

proptest! {
    #[test]
    fn cassandras_rules_take_one_node_per_rack_and_then_the_next_nodes(
        zones in proptest::collection::vec(0..6_u32, 1..20), copies in proptest::collection::vec(0..8_u32, 2), zone in 0..6_u32,
    ) {
        let names = names(u32::try_from(zones.len()).unwrap());
        let members: Vec<Member<'_>> =
            names.iter().zip(&zones).map(|((node, name), &zone)| Member { node: *node, name, zone }).collect();
        let options = RingOptions::default().with_rules(RuleSet::Cassandra);
        let ring = options.ring(Layout::default(), &members, &centres(&copies));
        let wider = ring.after(&[Change::Join(Member { node: NodeId(99), name: "new", zone })]);
        for ring in [ring, wider] {
            for position in probes(&ring).step_by(7) {
                let list = ring.preference_at(position, 16);
                let expected = (0..2).flat_map(|centre| one_per_rack_then_the_next(&ring, centre, position));
                prop_assert_eq!(list.into_iter().collect::<BTreeSet<_>>(), expected.collect());
            }
        }
    }

    #[test]
    fn each_datacenter_has_its_copies_whoever_joins_and_leaves(
        placement in placements(), zones in proptest::collection::vec(0..9_u32, 1..14),
        copies in proptest::collection::vec(0..5_u32, 1..4), gone in 0..14_u32, zone in 0..9_u32,
    ) {
        let ring = ring_of(placement, &zones, &copies);
        check_lists(&ring);
        let new = Member { node: NodeId(99), name: "new", zone };
        let gone = NodeId(gone);
        check_lists(&ring.after(&[Change::Join(new)]));
        check_lists(&ring.after(&[Change::Leave(gone)]));
        check_lists(&ring.after(&[Change::Replace { dead: gone, new }]));
    }

    #[test]
    fn a_node_that_joins_takes_from_its_own_datacenter_only(
        zones in proptest::collection::vec(0..9_u32, 1..14), copies in proptest::collection::vec(0..5_u32, 3), zone in 0..9_u32,
    ) {
        let ring = ring_of(Placement::Random, &zones, &copies);
        let new = Member { node: NodeId(99), name: "new", zone };
        let wider = ring.after(&[Change::Join(new)]);
        for position in probes(&wider).step_by(3) {
            let (had, has) = (ring.preference_at(position, 16), wider.preference_at(position, 16));
            prop_assert!(has.iter().all(|node| had.contains(node) || *node == new.node));
            let gone: Vec<&NodeId> = had.iter().filter(|node| !has.contains(node)).collect();
            prop_assert!(gone.len() <= 1 && gone.iter().all(|node| ring.centre(**node) == wider.centre(new.node)));
        }
    }
}

#[test]
fn one_datacenter_without_racks_is_as_good_as_none() {
    let ring = ring_of(Placement::Random, &[0; 6], &[3]);
    let names = names(6);
    let members: Vec<(NodeId, &str)> = names.iter().map(|(node, name)| (*node, name.as_str())).collect();
    let plain = Ring::new(Placement::Random, 3, 5, &members);
    for position in probes(&ring) {
        assert!(ring.walk(position).eq(plain.walk(position)));
        assert_eq!(ring.preference_at(position, 9).len(), 3, "no more than its copies");
    }
}

#[test]
fn peers_are_those_of_every_list() {
    let ring = ring_of(Placement::Random, &[0, 0, 1, 3, 3, 4, 6], &[2, 1, 0]);
    assert!(ring.peers(NodeId(6), 3).is_empty(), "its data centre has no copies");
    let all: BTreeSet<NodeId> = ring.ranges().flat_map(|range| ring.preference_at(range.end, 3)).collect();
    assert!(!all.contains(&NodeId(6)) && all.len() == 6);
    for node in all {
        let mut peers = BTreeSet::new();
        for list in
            ring.ranges().map(|range| ring.preference_at(range.end, 3)).filter(|list| list.contains(&node))
        {
            peers.extend(list.into_iter().filter(|other| *other != node));
        }
        assert!(peers.into_iter().eq(ring.peers(node, 3)));
    }
}
