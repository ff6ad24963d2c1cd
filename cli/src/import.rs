//! `ringside import`: the scenario for the output of `nodetool status`.

use crate::failure::Failure;
use crate::text::escaped;
use crate::{input, options, print};
use ringside_sim::import::{Import, Replication};
use std::path::PathBuf;
use std::process::ExitCode;

const NOTES: &str = "\
Example:
  nodetool status | ringside import - > cluster.toml

The scenario has the cluster's datacenters, racks, tokens per node and down nodes. Its \"about\" lists what was
assumed, such as token positions and delays. Standard error says which nodes and racks were read.";

/// Print the scenario for a Cassandra or ScyllaDB cluster
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    /// The output of nodetool status, with an optional CREATE KEYSPACE statement; - is standard input
    #[arg(value_parser = options::path())]
    file: PathBuf,
    /// Replication factor per datacenter: 3, or dc1=3,dc2=2 [default: from the keyspace or Owns, else assumed]
    #[arg(long)]
    rf: Vec<String>,
}

pub(crate) fn run(Options { file, rf }: Options) -> Result<ExitCode, Failure> {
    let rf = options::joined_by_name(&rf).as_deref().map(replication).transpose()?;
    let bytes = input::bytes(&file, "file with the output of nodetool status")?;
    let import = Import::read(&bytes, rf).map_err(|error| input::invalid(&file, &bytes, &error))?;
    for line in &import.summary {
        eprintln!("{}", escaped(line));
    }
    for warning in &import.warnings {
        eprintln!("warning: {}", escaped(warning));
    }
    print(&import.toml)
}

fn replication(given: &str) -> Result<Replication, Failure> {
    given.parse().map_err(|why| Failure::usage(format!("--rf: {why}; write --rf 3 or --rf dc1=3,dc2=2")))
}
