//! Where the replication factors come from, and whether results call them assumed.

use super::{EFFECTIVE, KEYSPACE, STATUS, east, factors, keyspace, read, read_rows};
use crate::analysis::availability::Availability;
use crate::import::Import;
use crate::model::assumed::assumed_replication;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;
use crate::share::link::FileLink;
use ringside_core::Key;

/// The factors, such as `3 1`, and then in parentheses those that were assumed.
fn factors_of(file: &ScenarioFile) -> String {
    let scenario = file.scenario();
    let factors: Vec<String> = factors(&scenario.setup).iter().map(u32::to_string).collect();
    let sentence = assumed_replication(scenario).unwrap_or_default();
    let assumed = sentence.split(['(', ')']).nth(1).map(|assumed| format!(" ({assumed})"));
    factors.join(" ") + &assumed.unwrap_or_default()
}

#[test]
fn replication_comes_from_the_option_the_keyspace_or_the_default() {
    let (a, b) = (keyspace("a", "'north': 2"), keyspace("b", "'north': 3"));
    for (statements, option, expected) in [
        (String::new(), None, "3 2 (2 in south)"),
        (KEYSPACE.to_owned(), Some("2"), "2 2"),
        (KEYSPACE.to_owned(), Some("south=2"), "0 2"),
        (keyspace("a", "'replication_factor': 2, 'south': 1"), None, "2 1"),
        (keyspace("a", "'class':'SimpleStrategy','replication_factor':3"), None, "3"),
        (keyspace("system_auth", "'north': 1") + &a, None, "2 0"),
        (a.clone() + &keyspace("b", "'north': 2"), None, "2 0"),
        (a + &b, None, "2 0 (2 in north, 0 in south)"),
        (format!("{KEYSPACE}ALTER KEYSPACE shop WITH replication = {{'south': 2}}"), None, "0 2"),
        (b.replace(" b with", " b_replication with tablets = {'enabled': true} and"), None, "3 0"),
        (keyspace("a", "'class': 'NetworkTopologyStrategy'"), None, "3 1 (1 in south)"),
    ] {
        let text = STATUS.replace(" shop", "") + &statements;
        let import = Import::read(text.as_bytes(), option.map(|text| text.parse().unwrap()));
        assert_eq!(factors_of(&import.unwrap().file), expected, "{statements} {option:?}");
    }
}

#[test]
fn simple_strategy_may_put_all_replicas_into_one_datacenter() {
    let simple = keyspace("shop", "'class': 'SimpleStrategy', 'replication_factor': 2");
    let file = read(&format!("{STATUS}{simple}")).file;
    let (setup, ring) = (file.setup(), file.ring());
    let is_only_in_north = |key: usize| {
        let replicas = ring.preference(&Key::new(&format!("key{key}")), 2);
        replicas.iter().all(|node| setup.name(*node).starts_with("192."))
    };
    assert!((0..50).any(is_only_in_north));
}

#[test]
fn only_the_keyspace_that_the_command_names_is_used() {
    let rest =
        east("Owns", &["UN 8 ? r1"; 4]) + &keyspace("logs", "'east': 4") + &keyspace("Shop", "'east': 1");
    for (command, expected) in [
        ("$ nodetool status shop logs", "1"),
        ("nodetool -h db1 status -r -p 7199 -- \"Shop\" | tee nodetool.log", "1"),
        ("kubectl exec db-0 -- nodetool status shop.carts", "1"),
        ("$ nodetool status users logs", "3 (3 in east)"),
        ("Our nodetool status output:", "4 (4 in east)"),
        ("I ran nodetool status twice this morning", "4 (4 in east)"),
    ] {
        assert_eq!(factors_of(&read(&format!("{command}\n{rest}")).file), expected, "{command}");
    }
}

#[test]
fn effective_ownership_gives_the_replication_factor() {
    for (heading, shares, expected) in [
        (EFFECTIVE, "35.1% 31.6% 33.2%", "1"),
        (EFFECTIVE, "67% 67% 67%", "2"),
        ("Owns", "66.67% 66.67% 66.67%", "2"),
        // Shares of tokens.
        ("Owns", "35.1% 31.6% 33.2%", "3 (3 in east)"),
        // Rows or shares are missing.
        (EFFECTIVE, "50.0% 50.0% 50.0%", "2 (2 in east)"),
        (EFFECTIVE, "50.0% 50.0% ?", "1 (1 in east)"),
    ] {
        let nodes: Vec<String> = shares.split(' ').map(|share| format!("UN ? {share} r1")).collect();
        let status = east(heading, &nodes.iter().map(String::as_str).collect::<Vec<_>>());
        assert_eq!(factors_of(&read(&status).file), expected, "{status}");
    }
    let without_header = "UN a 1 GiB 8 50.0% 0a0a0a0a-01 r1\nUN b 1 GiB 8 50.0% 0a0a0a0a-02 r1";
    assert_eq!(factors_of(&read_rows(without_header).file), "1 (1 in datacenter1)");
    let simple = STATUS.replace("100.0%", "20.0%").replace("32      ? ", "32 20.0% ");
    assert_eq!(factors_of(&read(&simple).file), "1 (1 in cluster)");
}

#[test]
fn a_datacenter_that_owns_nothing_saves_no_key() {
    let table = Availability::of(&read(&STATUS.replace("32      ? ", "32 0.0% ")).file);
    assert!(table.rows.iter().all(|row| row.worst[2].available.fraction() == 0.0), "{table:?}");
}

#[test]
fn a_list_of_racks_keeps_replicas_out_of_the_others() {
    let status = east("Owns", &["UN 8 ? a", "UN 8 ? b", "UN 8 ? c", "UN 8 ? c"]);
    let file = read(&(status + &keyspace("k", "'east': ['a', 'c']"))).file;
    assert_eq!((factors_of(&file), file.setup().names.join(" ")), ("2".to_owned(), "n0 n2 n3".to_owned()));
}

#[test]
fn an_assumed_factor_stays_marked_until_the_user_states_it() {
    let Import { file, toml, .. } = read(&STATUS.replace("100.0%", "?"));
    let assumed = "3 2 (3 in north, 2 in south)";
    let shared = FileLink::parse(&FileLink::to(file.clone()).to_text()).unwrap().file;
    assert_eq!(
        [factors_of(&shared), factors_of(&ScenarioFile::parse(&shared.to_toml()).unwrap())],
        [assumed; 2]
    );
    for (from, to, expected) in [
        ("north = 3", "north = 1", "1 2 (2 in south)"),
        ("north = 3, south = 2", "north = 2, south = 1", "2 1"),
        ("The replication factor of south is assumed to be 2.", "", "3 2 (3 in north)"),
        ("south =", "west =", "3 2 (3 in north, 2 in west)"),
    ] {
        assert_eq!(factors_of(&ScenarioFile::parse(&toml.replace(from, to)).unwrap()), expected, "{to}");
    }
    let run = Recording::open(file, Vec::new());
    assert_eq!(
        crate::check::warnings::obstacles(&run, &run.snapshot(0)),
        [assumed_replication(run.scenario()).unwrap()]
    );
}

#[test]
fn an_import_has_all_of_the_preset() {
    let import = read(STATUS);
    let config = &import.file.setup().config;
    assert!(config.any_node_coordinates() && config.coordinator_holds_hints() && config.reads_only_needed());
    assert_eq!(import.file.setup().config.read_repair, ringside_core::ReadRepair::Blocking);
    assert_eq!(import.file.setup().client_routing, crate::model::workload::ClientRouting::Local);
}

#[test]
fn the_placeholder_for_an_unknown_datacenter_gets_no_replica() {
    let ghost = "Datacenter: UNKNOWN_DC\nDN 192.0.2.9 ? 16 ? null UNKNOWN_RACK\n";
    let import = read(&format!("{ghost}Datacenter: north\nUN 192.0.2.1 1 GiB 16 ? 7d1c0b52-01 a"));
    assert!(import.file.setup().centres.iter().map(|centre| centre.copies).eq([0, 1]));
    assert!(import.assumptions.iter().any(|sentence| sentence.starts_with("UNKNOWN_DC is a placeholder")));
    assert_eq!(read(ghost).file.setup().config.n, 1, "alone, it holds the data");
}
