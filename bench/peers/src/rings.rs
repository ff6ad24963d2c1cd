//! Rings of virtual nodes: finding the owner of a key and its preference list, and laying the ring out.

use crate::table::{Row, Unit, each, number, seconds};
use consistent_hash_ring::RingBuilder;
use hashring::HashRing;
use ringside_core::ring::{Placement, Ring};
use ringside_core::{Key, NodeId, hash};

const TOKENS: u32 = 256;
const KEYS: usize = 100_000;

/// The baseline: sorted tokens, the first token of each of 2^16 equal parts of the ring, and three owners for each token.
struct Baseline {
    tokens: Vec<(u64, u32)>,
    first: Vec<u32>,
    owners: Vec<[u32; 3]>,
}

impl Baseline {
    fn sorted(nodes: u32) -> Vec<(u64, u32)> {
        let token = |node: u32| (0..TOKENS).map(move |at| (hash::token(name(node).as_str(), at, 0), node));
        let mut tokens: Vec<(u64, u32)> = (0..nodes).flat_map(token).collect();
        tokens.sort_unstable();
        tokens
    }

    fn new(nodes: u32) -> Self {
        let tokens = Self::sorted(nodes);
        let first = (0..1_u64 << 16)
            .map(|part| tokens.partition_point(|(position, _)| *position < part << 48) as u32)
            .collect();
        let owners = (0..tokens.len()).map(|at| {
            let mut found: Vec<u32> = Vec::new();
            for (_, node) in tokens[at..].iter().chain(&tokens[..at]) {
                if found.len() < 3 && !found.contains(node) {
                    found.push(*node);
                }
            }
            [found[0], found[1], found[2]]
        });
        Self { first, owners: owners.collect(), tokens }
    }

    fn place(&self, position: u64) -> usize {
        let from = self.first[(position >> 48) as usize] as usize;
        let beyond = self.tokens[from..].iter().position(|(token, _)| *token >= position);
        beyond.map_or(0, |beyond| from + beyond)
    }
}

fn name(node: u32) -> String {
    format!("node{node}")
}

fn ours(nodes: u32) -> Ring {
    let names: Vec<String> = (0..nodes).map(name).collect();
    let members: Vec<(NodeId, &str)> = (0..).map(NodeId).zip(names.iter().map(String::as_str)).collect();
    Ring::new(Placement::Random, TOKENS, 0, &members)
}

fn hashring(nodes: u32) -> HashRing<(u32, u32)> {
    let mut ring = HashRing::new();
    ring.batch_add((0..nodes).flat_map(|node| (0..TOKENS).map(move |token| (node, token))).collect());
    ring
}

/// Adds the rows for a ring of `nodes` nodes.
pub(crate) fn measure(rows: &mut Vec<Row>, nodes: u32) {
    let size = format!("{} × {TOKENS} tokens", number(f64::from(nodes)));
    let keys: Vec<Key> = (0..KEYS).map(|number| Key::new(&format!("key{number}"))).collect();
    let (ring, baseline, other) = (ours(nodes), Baseline::new(nodes), hashring(nodes));
    rows.push(Row {
        what: format!("owner of a key, {size}"),
        unit: Unit::Seconds,
        ours: each(KEYS, |at| ring.owner(hash::position(&keys[at]))),
        peer: Some(("hashring", each(KEYS, |at| other.get(&keys[at].as_str())))),
        baseline: Some(each(KEYS, |at| baseline.tokens[baseline.place(hash::position(&keys[at]))].1)),
    });
    let vnodes = usize::try_from(TOKENS).expect("it is small");
    let other = RingBuilder::default().vnodes(vnodes).nodes_iter(0..nodes).build();
    let three = |at: usize| other.replicas(keys[at].as_str()).take(3).copied().collect::<Vec<u32>>();
    rows.push(Row {
        what: format!("its three replicas, {size}"),
        unit: Unit::Seconds,
        ours: each(KEYS, |at| ring.first_three(hash::position(&keys[at]))),
        peer: Some(("consistent_hash_ring", each(KEYS, three))),
        baseline: Some(each(KEYS, |at| baseline.owners[baseline.place(hash::position(&keys[at]))])),
    });
    rows.push(Row {
        what: format!("laying out {size}"),
        unit: Unit::Seconds,
        ours: seconds(|| (), |()| ours(nodes)),
        peer: Some(("hashring", seconds(|| (), |()| hashring(nodes)))),
        baseline: Some(seconds(|| (), |()| Baseline::sorted(nodes))),
    });
}
