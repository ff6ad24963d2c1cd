//! Prints `nodetool status` for random clusters, and imports it.

use crate::analysis::availability::Availability;
use crate::history::snapshot::NodeState;
use crate::import::Import;
use crate::model::assumed::assumed_replication;
use crate::model::scenario::Scenario;
use proptest::collection::vec;
use proptest::prelude::*;
use ringside_core::Ring;
use std::fmt::Write;

/// A replication factor, and the status code and rack of each node.
type Datacenter = (u32, Vec<(&'static str, u32)>);

/// A datacenter has at least one member, and one for each replica.
fn datacenter() -> impl Strategy<Value = Datacenter> {
    let node = |codes: &'static [&'static str]| (proptest::sample::select(codes), 0..3_u32);
    (0..=5_u32).prop_flat_map(move |factor| {
        let members = vec(node(&["UN", "UN", "DN", "UL", "DL", "UM"]), factor.max(1) as usize..9);
        let nodes = (members, vec(node(&["UJ", "DJ"]), 0..3))
            .prop_map(|(members, joining)| [members, joining].concat());
        (Just(factor), nodes.prop_shuffle())
    })
}

/// Each row's datacenter, address, status code and rack.
fn nodes(cluster: &[Datacenter]) -> impl Iterator<Item = (usize, String, &'static str, u32)> {
    cluster.iter().enumerate().flat_map(|(dc, (_, nodes))| {
        nodes.iter().enumerate().map(move |(at, (code, rack))| (dc, format!("10.0.{dc}.{at}"), *code, *rack))
    })
}

/// The output as Cassandra prints it. The shares are those of a ring with other tokens than the import's.
fn status(cluster: &[Datacenter], tokens: u32) -> String {
    let members = |dc| nodes(cluster).filter(move |node| node.0 == dc && !node.2.ends_with('J'));
    let mut out = String::new();
    for (dc, (factor, _)) in cluster.iter().enumerate() {
        let racks: Vec<String> =
            members(dc).map(|(_, name, _, rack)| format!("'real {name}' = 'r{rack}'")).collect();
        let names: Vec<String> = members(dc).map(|(_, name, ..)| format!("real {name}")).collect();
        let file =
            format!("ringside = 1\ncluster = {{ nodes = {names:?}, racks = {{ {} }} }}", racks.join(", "));
        let mut real = Scenario::parse(&file).unwrap().setup;
        real.vnodes = tokens;
        let owned = crate::analysis::availability::owned(&real, &real.ring(), (*factor).max(1));
        writeln!(
            out,
            "Datacenter: dc{dc}\n===============\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving"
        )
        .unwrap();
        writeln!(out, "--  Address  Load  Tokens  Owns (effective)  Host ID  Rack").unwrap();
        for (_, name, code, rack) in nodes(cluster).filter(|node| node.0 == dc) {
            let owns = real.node(&format!("real {name}")).map_or("?".to_owned(), |node| {
                let share = if *factor == 0 { 0.0 } else { owned[node.index()] as f64 / Ring::WHOLE as f64 };
                format!("{:.1}%", 100.0 * share)
            });
            writeln!(out, "{code}  {name}  7.5 GiB  {tokens}  {owns}  0a0a0a0a-01  r{rack}").unwrap();
        }
    }
    out
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_filter_merges_datacenters(cluster in vec(datacenter(), 2..=3), keeps_headers: bool, factor in 0..7_u32) {
        let is_kept = |line: &&str| line.contains("GiB") || keeps_headers && line.starts_with("--");
        let filtered = status(&cluster, 4).lines().filter(is_kept).collect::<Vec<_>>().join("\n");
        let stated = (factor > 0).then(|| factor.to_string().parse().unwrap());
        let error = Import::read(filtered.as_bytes(), stated).unwrap_err();
        prop_assert!(error.message.contains("write \"Datacenter: NAME\""), "{}", error);
    }

    #[test]
    fn a_printed_cluster_comes_back_with_its_factors_and_states(cluster in vec(datacenter(), 1..=3), tokens in 1..20_u32) {
        let (status, factors) = (status(&cluster, tokens), cluster.iter().map(|dc| dc.0).collect::<Vec<_>>());
        let import = Import::read(status.as_bytes(), None);
        if factors.iter().all(|factor| *factor == 0) {
            prop_assert!(import.unwrap_err().message.contains("add up to 0"));
            return Ok(());
        }
        let Import { file, warnings, .. } = import.unwrap();
        let scenario = file.scenario();
        prop_assert!(warnings.is_empty(), "{:?} for\n{}", warnings, status);
        let (setup, table) = (&scenario.setup, Availability::of(&file));
        prop_assert_eq!((super::factors(setup), assumed_replication(scenario)), (factors, None), "{}", status);
        let joining = scenario.about.lines().find(|line| line.starts_with("Joining")).unwrap_or_default();
        for (dc, name, code, rack) in nodes(&cluster) {
            let found = setup.node(&name).map(|node| (table.state(node), setup.centre(node), setup.zone(node)));
            let (dc, rack) = (format!("dc{dc}"), format!("r{rack}"));
            let state = if code.starts_with('U') { NodeState::Up } else { NodeState::Down };
            let expected = (!code.ends_with('J')).then_some((state, Some(&*dc), Some(&*rack)));
            prop_assert_eq!(found, expected, "{} in\n{}", name, status);
            prop_assert_eq!(joining.contains(&name), code.ends_with('J'), "{} in {}", name, joining);
        }
    }
}
