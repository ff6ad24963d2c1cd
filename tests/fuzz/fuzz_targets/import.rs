//! The output of `nodetool status` is rejected, or the imported cluster runs.
#![no_main]

use ringside_fuzz::{run, seed};
use ringside_sim::import::Import;

const STATUS: &str = include_str!("../../../docs/nodetool-status.txt");
const ONE_NODE: &str =
    "Datacenter: dc1\nUN 10.0.0.1 1.5 GiB 4 100.0% 8d5ed9f4-7764-4dbd-bad8-43fddce94b7c r1\n";
const KEYSPACES: [&str; 3] = [
    "",
    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
    "CREATE KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '1'};",
];

libfuzzer_sys::fuzz_target!(init: seed("import", seeds()), |bytes: &[u8]| check(bytes));

fn check(bytes: &[u8]) {
    std::hint::black_box(Import::recognises(bytes));
    if let Ok(import) = Import::read(bytes, None) {
        run(import.file, Vec::new());
    }
}

fn seeds() -> impl Iterator<Item = String> {
    [STATUS, ONE_NODE].into_iter().flat_map(|status| KEYSPACES.map(|keyspace| format!("{status}{keyspace}")))
}
