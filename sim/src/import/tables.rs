//! Writes the tables `[cluster]` and `[network]` of an imported cluster.

use super::factors::Factor;
use super::status::Row;
use super::{Group, groups};
use crate::model::setup::Setup;
use crate::support::spelling::write::{Fields, key, list, quoted};

/// The settings of a cluster, apart from the positions of its tokens.
pub(super) struct Tables<'r> {
    rows: &'r [&'r Row],
    /// The most common number of tokens, which a row without a usable number gets.
    common: u32,
    /// The TOML that follows `num_tokens`.
    topology: String,
}

impl<'r> Tables<'r> {
    pub(super) fn new(
        rows: &'r [&'r Row],
        datacenters: &[Group<'_>],
        factors: &[Factor],
        simple: bool,
        assumptions: &mut Vec<String>,
    ) -> Self {
        let nodes_with = |tokens: &u32| rows.iter().filter(|row| given_tokens(row) == Some(*tokens)).count();
        let common = rows.iter().filter_map(|row| given_tokens(row)).max_by_key(nodes_with).unwrap_or(16);
        assumptions.extend(altered_tokens(rows, common));
        Self { rows, common, topology: topology(rows, datacenters, factors, simple, assumptions) }
    }

    /// Whether some node has several tokens.
    pub(super) fn has_vnodes(&self) -> bool {
        self.rows.iter().any(|row| self.tokens(row) > 1)
    }

    /// The TOML from `num_tokens` on. That key lists only the `hashed` nodes, since a node with placed tokens must not have a count.
    pub(super) fn toml(&self, hashed: &[&Row]) -> String {
        if self.rows.iter().all(|row| self.tokens(row) == self.common) {
            return format!("num_tokens = {}\n{}", self.common, self.topology);
        }
        let mut counts = Fields::default();
        hashed.iter().for_each(|row| counts.add(&key(&row.address), self.tokens(row).to_string()));
        let counts = if counts.is_empty() { self.common.to_string() } else { counts.inline() };
        format!(
            "# If you let a node join, give its number of tokens here.\nnum_tokens = {counts}\n{}",
            self.topology
        )
    }

    fn tokens(&self, row: &Row) -> u32 {
        given_tokens(row).unwrap_or(self.common)
    }
}

fn given_tokens(row: &Row) -> Option<u32> {
    row.tokens.filter(|tokens| *tokens > 0).map(|tokens| tokens.min(Setup::MAX_VNODES))
}

/// A sentence about the nodes that get another number of tokens than their row has, if there are any.
fn altered_tokens(rows: &[&Row], common: u32) -> Option<String> {
    let tokens = |row: &Row| given_tokens(row).unwrap_or(common);
    let matching = rows.iter().filter(|row| row.tokens == Some(tokens(row))).count();
    (matching < rows.len()).then(|| {
        if rows.iter().all(|row| tokens(row) == common) {
            format!("Every node has {common} tokens; in the input, {matching} of {} do.", rows.len())
        } else {
            format!("A node without a token count has {common} tokens, and none has more than 1,024.")
        }
    })
}

/// The TOML for the replication and topology settings of `[cluster]`, and for the table `[network]`.
fn topology(
    rows: &[&Row],
    datacenters: &[Group<'_>],
    factors: &[Factor],
    simple: bool,
    assumptions: &mut Vec<String>,
) -> String {
    let table = |header: &str, groups: &[Group<'_>]| {
        let mut fields = Fields::default();
        for group in groups.iter().filter(|group| !group.name.is_empty()) {
            fields.add(&key(group.name), list(group.rows.iter().map(|row| quoted(&row.address))));
        }
        format!("\n[cluster.{header}]\n{}", fields.lines())
    };
    let mut replicas = Fields::default();
    for (datacenter, factor) in datacenters.iter().zip(factors) {
        replicas.add(&key(datacenter.name), factor.copies.to_string());
    }
    let replicas = replicas.inline();
    let level = if simple { "QUORUM" } else { "LOCAL_QUORUM" };
    let advice = if factors.iter().any(|factor| factor.assumed) {
        "# Assumed. Correct it here, or confirm it by deleting \"The replication factor of ...\" above.\n"
    } else {
        ""
    };
    let mut out = format!(
        "{advice}replication_factor = {replicas}\n\
         r = \"{level}\"\nw = \"{level}\"\n"
    );
    out += &table("datacenters", datacenters);
    if !simple {
        out += &table("racks", &groups(rows.iter().copied(), |row| &row.rack));
    }
    out += "\n[network]\ndelay = \"1ms\"\n";
    let mut between = "";
    if datacenters.len() > 1 {
        out += "between = { delay = \"40ms\" }\n";
        between = ", and 40 ms between datacenters";
    }
    assumptions.push(format!("The one-way delay is 1 ms{between}."));
    assumptions.push(format!("Requests use {level}. Other settings come from the cassandra preset."));
    out
}
