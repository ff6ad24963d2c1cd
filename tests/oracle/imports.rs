//! Builds rings, prints them as `nodetool status`, imports that, and compares availability with the ring that was printed.
//! `--nocapture` prints the errors that `docs/guides/import.md` gives.

use std::collections::BTreeMap;
use std::ops::Range;

use ringside_core::NodeId;
use ringside_sim::availability::{Availability, Share};
use ringside_sim::import::Import;
use ringside_sim::{NodeState, ScenarioFile};

use crate::pictures::chosen_seeds;
use crate::pictures::dice::Dice;

const SEEDS: Range<u64> = 0..600;
/// The tokens of a node. `None` stands for counts that differ between datacenters or nodes.
const TOKENS: [Option<usize>; 6] = [Some(1), Some(4), Some(16), Some(16), Some(256), None];
/// The positions of a ring with balanced tokens.
const SIZE: usize = 3_000_000;

struct Node {
    name: String,
    rack: usize,
    tokens: usize,
}

/// One to three datacenters of 3 to 12 nodes in up to four racks, with up to three nodes down.
fn cluster(seed: u64, tokens: Option<usize>) -> ScenarioFile {
    let dice = &mut Dice::new(seed);
    let datacenters: Vec<Vec<Node>> =
        (0..=dice.below(3)).map(|number| datacenter(dice, number, tokens)).collect();
    let nodes: Vec<&Node> = datacenters.iter().flatten().collect();
    let is_balanced = dice.below(2) == 0 && nodes.iter().map(|node| node.tokens).sum::<usize>() <= 1_024;
    let mut lines = vec![format!(
        "ringside = 2\ncluster.preset = 'cassandra'\ncluster.salt = {}\nring.size = {SIZE}",
        1_000 + seed
    )];
    for (number, own) in datacenters.iter().enumerate() {
        let names: Vec<&str> = own.iter().map(|node| &*node.name).collect();
        lines.push(format!(
            "cluster.datacenters.dc{number} = {names:?}\ncluster.n.dc{number} = {}",
            dice.pick(&[1, 2, 3, 3, 3, 5]).min(own.len())
        ));
        lines.extend(own.iter().map(|node| format!("cluster.racks.{} = 'r{}'", node.name, node.rack)));
        if is_balanced {
            lines.extend(balanced(dice, own, number));
        } else {
            lines.extend(own.iter().map(|node| format!("cluster.vnodes.{} = {}", node.name, node.tokens)));
        }
    }
    lines.extend(
        (0..dice.below(4)).map(|_| format!("[[step]]\nat = '0ms'\ncrash = '{}'", dice.pick(&nodes).name)),
    );
    let text = lines.join("\n");
    ScenarioFile::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn datacenter(dice: &mut Dice, number: usize, tokens: Option<usize>) -> Vec<Node> {
    let racks = dice.pick(&[1, 1, 2, 3, 3, 4]);
    let counts = dice.pick(&[[1, 1], [4, 4], [16, 16], [256, 256], [8, 16], [16, 256]]);
    let nodes = 3 + dice.below(10);
    let node = |index| Node {
        name: format!("n{number}-{index}"),
        rack: index % racks,
        tokens: tokens.unwrap_or_else(|| dice.pick(&counts)),
    };
    (0..nodes).map(node).collect()
}

/// Evenly spaced tokens in a random order, which gives each node its fair share as first replica.
fn balanced(dice: &mut Dice, nodes: &[Node], offset: usize) -> Vec<String> {
    let all: usize = nodes.iter().map(|node| node.tokens).sum();
    let mut free: Vec<usize> = (0..all).map(|slot| slot * (SIZE / 3) / all * 3 + offset).collect();
    let place = |node: &Node| {
        let own: Vec<usize> = (0..node.tokens).map(|_| free.swap_remove(dice.below(free.len()))).collect();
        format!("ring.tokens.{} = {own:?}", node.name)
    };
    nodes.iter().map(place).collect()
}

fn status(file: &ScenarioFile, table: &Availability) -> String {
    let setup = file.setup();
    let ring = file.ring();
    let owns: BTreeMap<NodeId, Share> = table.ownership.iter().copied().collect();
    let mut lines = Vec::new();
    for centre in &setup.centres {
        lines.push(format!(
            "Datacenter: {}\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack",
            centre.name
        ));
        lines.extend(centre.nodes.iter().map(|node| {
            format!(
                "{}  {}  7.5 GiB  {}  {:.1}%  0a0a0a0a-01  {}",
                if table.state(*node) == NodeState::Up { "UN" } else { "DN" },
                setup.name(*node),
                ring.tokens_of(*node).count(),
                owns[node].fraction() * 100.0,
                setup.zone(*node).expect("every node has a rack")
            )
        }));
    }
    lines.join("\n")
}

/// Every share of the two tables, in an order that does not depend on the ring.
fn shares(file: &ScenarioFile, table: &Availability) -> Vec<Share> {
    let owns: BTreeMap<&str, Share> =
        table.ownership.iter().map(|(node, share)| (file.setup().name(*node), *share)).collect();
    let outages = table.rows.iter().flat_map(|row| row.now.iter().chain(&row.worst));
    owns.into_values().chain(outages.map(|outage| outage.available)).collect()
}

/// The largest error among the figures for *now*, in percentage points; `None` if no node is down.
fn error_of_import(real: &ScenarioFile) -> Option<f64> {
    let truth = Availability::of(real);
    let status = status(real, &truth);
    let import = Import::read(status.as_bytes(), None).unwrap_or_else(|error| panic!("{error}\n{status}"));
    let file = ScenarioFile::parse(&import.toml).expect("an import opens");
    let table = Availability::of(&file);
    let [stated, wanted] = [shares(&file, &table), shares(real, &truth)];
    assert_eq!(
        (stated.len(), file.ring().tokens().len()),
        (wanted.len(), real.ring().tokens().len()),
        "{status}"
    );
    for (stated, wanted) in stated.into_iter().zip(wanted) {
        assert!(
            stated.is_estimate() || stated == wanted,
            "an unmarked {stated} is really {wanted}:\n{status}"
        );
    }
    let now = table
        .rows
        .iter()
        .zip(&truth.rows)
        .filter_map(|(stated, wanted)| stated.now.as_ref().zip(wanted.now.as_ref()));
    now.map(|(stated, wanted)| (stated.available.fraction() - wanted.available.fraction()).abs() * 100.0)
        .reduce(f64::max)
}

#[test]
#[ignore = "slow: cargo xtask test --only native"]
fn an_imported_cluster_is_about_as_available_as_the_real_one() {
    let mut errors: BTreeMap<Option<usize>, Vec<f64>> = BTreeMap::new();
    for (seed, tokens) in chosen_seeds().unwrap_or(SEEDS).zip(TOKENS.into_iter().cycle()) {
        errors.entry(tokens).or_default().extend(error_of_import(&cluster(seed, tokens)));
    }
    let within_five =
        |errors: &[f64]| errors.iter().filter(|error| **error <= 5.0).count() * 100 / errors.len();
    for (tokens, errors) in &errors {
        let largest = errors.iter().copied().fold(0.0, f64::max);
        println!(
            "{tokens:?} tokens: {} % of {} pastes within 5 points, at worst {largest:.1}",
            within_five(errors),
            errors.len()
        );
    }
    assert!(within_five(&errors[&Some(256)]) >= 95);
    assert!(within_five(&errors[&Some(16)]) >= 75);
}
