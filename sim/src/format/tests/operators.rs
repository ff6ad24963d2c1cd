//! Operators' spellings and presets.

use super::meaning::good;
use super::mistakes::wrong;
use crate::model::references::OpOutcome;
use crate::model::scenario::Scenario;
use crate::model::scenario::ScenarioFile;
use crate::recording::Recording;

const TWO: &str = "datacenters = { east = ['A', 'B', 'C'], west = ['D', 'E', 'F'] }";

fn cluster(keys: &str) -> Scenario {
    good(&format!("[cluster]\n{keys}"))
}

#[test]
fn an_operators_spelling_means_the_same_as_ours() {
    for (theirs, ours) in [
        ("replication_factor = 4", "n = 4"),
        ("RF = '4'", "n = 4"),
        ("n_val = 4\nnodes = '7'", "n = 4\nnodes = 7"),
        ("preset = 'riak'\nring_size = 128", "preset = 'riak'\npartitioning = { partitions = 128 }"),
        ("versions = 'last_write_wins'", "versions = 'last-write-wins'"),
        ("num_tokens = 256", "vnodes = 256"),
        ("r = 'THREE'\nw = '1'", "r = 3\nw = 1"),
        ("r = 'LocalQuorum'\nw = 'TWO'", "r = 'local-quorum'"),
        ("versions = 'lww'", "versions = 'last-write-wins'"),
        ("read_repair = 'NONE'\ngossip = 'none'", "read_repair = 'off'\ngossip = 'off'"),
        ("gc_grace_seconds = 864000", "tombstones = '10d'"),
        ("gc_grace_seconds = '10 days'", "tombstones = '864000s'"),
        ("gc_grace_seconds = 0", "tombstones = '1ms'"),
        ("max_hint_window = '72h'", "hint_window = '3 days'"),
        ("racks = { A = 'x', C = 'x' }", "zones = { A = 'x', C = 'x' }"),
        ("racks = { x = ['C', 'A'] }", "zones = { A = 'x', C = 'x' }"),
        ("centers = { x = ['q'], y = ['p'] }", "nodes = ['q', 'p']\ncentres = { x = ['q'], y = ['p'] }"),
        (
            "[[expect]]\nproperty = 'fresh-reads'\nverdict = 'violated'",
            "[[expect]]\nclaim = 'fresh-reads'\nverdict = 'broken'",
        ),
        ("[[step]]\nat = '1s'\nset = { rf = 4, w = 'three' }", "[[step]]\nat = '1s'\nset = { n = 4, w = 3 }"),
        (
            "[[step]]\nat = '1s'\nget = { key = 'k', r = 'TWO' }",
            "[[step]]\nat = '1s'\nget = { key = 'k', r = 2 }",
        ),
    ] {
        assert_eq!(cluster(theirs), cluster(ours), "{theirs}");
    }
}

#[test]
fn datacenters_name_the_nodes_unless_those_are_the_default_ones() {
    let setup = cluster("centres = { x = ['E', 'A', 'F'], y = ['D', 'C', 'B'] }\n[[step]]\nleave = 'A'\n[[step]]\njoin = 'A'\n[[step]]\njoin = 'F'").setup;
    assert_eq!((setup.names.concat(), setup.joiners), ("ABCDEF".to_owned(), 1));
    let setup = cluster("centres = { x = ['r', 'q', 'p'] }\n[[step]]\nat = '1s'\njoin = 'q'").setup;
    assert_eq!((setup.names.concat(), setup.joiners), ("rpq".to_owned(), 1));
}

#[test]
fn errors_use_the_spelling_of_the_file() {
    for (marked, part) in [
        ("rf = 3\n‸n_val = 3", "\"n_val\" is \"rf\" in another spelling"),
        ("zones = {}\n‸racks = {}", "\"racks\" is \"zones\" in another spelling"),
        ("num_tokens = ‸0", "\"num_tokens\" must be a whole number"),
        ("‸datacenter = {}", "did you mean \"datacenters\"?"),
        ("racks = { x = ['A'], y = [‸'A'] }", "node A is in rack x already"),
        ("tombstones = ‸'366d'", "longer than 365d"),
        ("tombstones = ‸864000", "a grace period, such as"),
        ("r = ‸'LOCAL_SERIAL'", "\"LOCAL_SERIAL\" is not modelled"),
        ("‸speculative_retry = '99p'", "is not modelled"),
        ("‸pw = 2", "quorum = \"strict\""),
        ("[[step]]\nat = '1s'\nput = { key = 'k', value = 'v', ‸ttl = 5 }", "\"ttl\" is not modelled"),
        ("[[step]]\nat = ‸'2y'\nnote = true", "longer than 365d"),
        ("preset = ‸'casandra'", "did you mean \"cassandra\"?"),
        (&format!("preset = 'cassandra'\n{TWO}\nrf = ‸9"), "9 replicas in each of 2 datacenters"),
    ] {
        wrong(&format!("ringside = 1\n[cluster]\n{marked}"), part);
    }
}

#[test]
fn a_setting_of_riak_is_refused_with_the_nearest_one() {
    for (marked, part) in [
        ("‸notfound_ok = false", "\"notfound_ok\" is not modelled: a reply without the key always counts"),
        ("‸basic_quorum = true", "raise \"r\""),
        ("‸allow_mult = false", "\"allow_mult\" is a setting of Riak: siblings are kept"),
        ("‸last_write_wins = true", "versions = \"last-write-wins\""),
        ("‸dvv_enabled = false", "\"plain\""),
        ("‸delete_mode = 'keep'", "tombstones = \"keep\""),
        ("‸small_vclock = 50", "clock_limit"),
        ("‸buckets.default.n_val = 3", "write n_val = 3"),
        ("[[step]]\nget = { key = 'k', ‸sloppy_quorum = false }", "\"strict\""),
        ("ring_size = ‸4", "write ring_size = 5 or more"),
        ("ring_size = ‸'even'", "\"ring_size\" must be a whole number"),
        ("ring_size = 64\n‸partitioning = 'even'", "in another spelling"),
        ("[[step]]\nset = { ring_size = ‸64 }", "\"ring_size\" cannot change"),
        ("preset = ‸'last-write-wins'", "\"preset\" must be"),
    ] {
        wrong(&format!("ringside = 1\n[cluster]\n{marked}"), part);
    }
}

#[test]
fn settings_of_a_year_are_written_linked_and_run() {
    let keys = ["tombstones", "hint_window", "anti_entropy", "gossip", "timeout", "sync"];
    let year = keys.map(|key| format!("{key} = '1 year'\n")).concat();
    for detector in ["phi 1000", "timeout 365d"] {
        let scenario = cluster(&format!(
            "{year}failure_detector = '{detector}'\n[[step]]\nat = '1s'\ndelete = {{ key = 'k' }}"
        ));
        assert_eq!(Scenario::parse(&scenario.to_toml()).as_ref(), Ok(&scenario));
        assert_eq!(
            ScenarioFile::from_encoded(&ScenarioFile::from(scenario.clone()).to_bytes()),
            Ok(scenario.clone().into())
        );
        assert_eq!(outcomes(scenario), [OpOutcome::Ok]);
    }
}

#[test]
fn a_preset_expands_into_settings_and_explicit_keys_win() {
    let cassandra = "vnodes = 16\nquorum = 'strict'\nversions = 'lww'\nanti_entropy = 'off'\ntombstones = '10d'\n\
                     timeout = '2s'\nw = 'local-quorum'";
    let riak = "r = 'quorum'\nw = 'quorum'\nclock_limit = 50\nhint_window = '365d'\nanti_entropy = '15s'\n\
                tombstones = 'all-replicas'\ntimeout = '60s'";
    for (preset, keys, expanded) in [
        ("dynamo", "clock_limit = 4", "versions = 'plain'\nhint_window = '365d'".to_owned()),
        ("riak", "n = 1", format!("{riak}\npartitioning = {{ partitions = 64 }}")),
        ("riak", "nodes = 70", format!("{riak}\npartitioning = {{ partitions = 128 }}")),
        ("riak", "vnodes = 4", riak.to_owned()),
        ("cassandra", "r = 1\nhinted_handoff = false", cassandra.to_owned()),
        ("cassandra", &format!("{TWO}\nr = 5"), format!("{cassandra}\nn = {{ east = 3, west = 3 }}")),
    ] {
        assert_eq!(cluster(&format!("{keys}\npreset = '{preset}'")), cluster(&format!("{keys}\n{expanded}")));
    }
    let with = |factor: &str| cluster(&format!("preset = 'cassandra'\n{TWO}\nrf = {factor}"));
    assert_eq!(with("2"), with("{ east = 2, west = 2 }"));
}

#[test]
fn under_cassandra_local_one_survives_a_node_that_is_down() {
    let steps = "[[step]]\nat = '1s'\nput = { key = 'k', value = 'v' }\n[[step]]\nat = '2s'\ncrash = 'C'\n\
                 [[step]]\nat = '3s'\nget = { key = 'k', via = 'A' }";
    let scenario = cluster(&format!("preset = 'cassandra'\n{TWO}\nr = 'LOCAL_ONE'\n{steps}"));
    assert_eq!(outcomes(scenario), [OpOutcome::Ok; 2]);
}

fn outcomes(scenario: Scenario) -> Vec<OpOutcome> {
    let mut run = Recording::new(scenario);
    run.run_to_end();
    run.trace().ops().iter().map(|op| op.end.as_ref().unwrap().outcome).collect()
}
