//! Turns the output of `nodetool status`, with an optional `CREATE KEYSPACE` statement, into a scenario.
//!
//! ```
//! use ringside_sim::import::Import;
//! let status = "Datacenter: east\nUN  192.0.2.1  1.2 GiB  16  ?  7d1c0b52-01  rack1";
//! let import = Import::read(status.as_bytes(), None)?;
//! assert_eq!(import.file.setup().names, ["192.0.2.1"]);
//! # Ok::<(), ringside_sim::ScenarioError>(())
//! ```

mod factors;
mod findings;
mod fitting;
mod keyspace;
mod ownership;
mod placement;
mod status;
mod tables;
#[cfg(test)]
mod tests;

pub use crate::model::assumed::{assumed_replication, has_assumed_tokens, inherit_assumed_replication};
pub use findings::current_about;
pub use keyspace::Replication;
pub use placement::ownership_error;

use crate::model::labels::Labels;
use crate::model::scenario::ScenarioFile;
use crate::support::names::MAX_NAME;
use crate::support::spelling::read::Read;
use crate::support::spelling::text::{self, listed};
use crate::support::spelling::write::{quoted, text};
use crate::support::spelling::{ScenarioError, source};
use findings::Findings;
use placement::{Cluster, Placed};
use ringside_core::{Key, NodeId};
use status::{Row, at_line};
use tables::Tables;

/// The beginning of the settings in an imported file.
const CLUSTER: &str = "\n[cluster]\npreset = \"cassandra\"\n";
/// The name of the datacenter that stands for all of them.
const MERGED: &str = "cluster";

/// An imported cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Import {
    /// The scenario file, for [`ScenarioFile::parse`].
    pub toml: String,
    /// That file, parsed. Its last step is a put, unless all replicas of the key are down.
    pub file: ScenarioFile,
    /// A line per datacenter about what was read.
    pub summary: Vec<String>,
    /// The signs that a row is missing or was misread, each with its remedy. The scenario's `about` has them, too.
    pub warnings: Vec<String>,
    /// What the input does not say or Ringside does not model, as sentences. The scenario's `about` has them, too.
    pub assumptions: Vec<String>,
}

/// The nodes of one datacenter or one rack, with its name.
struct Group<'r> {
    name: &'r str,
    rows: Vec<&'r Row>,
}

impl Import {
    /// The title of an imported scenario.
    pub const TITLE: &str = "Imported cluster";

    /// Whether these bytes are meant as the output of `nodetool status`, readable or not, rather than as a scenario.
    #[must_use]
    pub fn recognises(bytes: &[u8]) -> bool {
        source::text(bytes).is_ok_and(|text| {
            let is_version = |line: &str| line.split('=').next().is_some_and(|key| key.trim() == "ringside");
            !text.lines().any(is_version) && !status::rows(&text).is_ok_and(|rows| rows.is_empty())
        })
    }

    /// Reads the text as it was pasted or saved. `replication` overrides a keyspace in it.
    ///
    /// The tokens are fitted to the ownership in the input, since random tokens can misstate availability.
    ///
    /// # Errors
    /// The line that cannot be read, and the cause.
    pub fn read(bytes: &[u8], replication: Option<Replication>) -> Result<Self, ScenarioError> {
        let input = source::text(bytes)?;
        let mut assumptions = Vec::new();
        let mut all = status::rows(&input)?;
        shorten_names(&mut all, &mut assumptions)?;
        factors::drop_token_shares(&mut all);
        let replication =
            replication.map_or_else(|| keyspace::find(&input, &mut assumptions), |given| Ok(Some(given)))?;
        factors::refuse_merged_datacenters(&all, replication.as_ref())?;
        let replication = replication.or_else(|| factors::across_datacenters(&all, &mut assumptions));
        let simple = replication.as_ref().is_some_and(|replication| replication.simple);
        if simple {
            merge_datacenters(&mut all, &mut assumptions);
        }
        let rows = members(&all, replication.as_ref(), &mut assumptions)?;
        let datacenters = groups(rows.iter().copied(), |row| &row.datacenter);
        let factors = factors::factors(replication.as_ref(), &all, &datacenters, &mut assumptions)?;
        let tables = Tables::new(&rows, &datacenters, &factors, simple, &mut assumptions);
        let findings = Findings::of(&all, &datacenters, &factors);
        let placed = Cluster { tables: &tables, rows: &rows, datacenters: &datacenters }.place()?;
        Self::of(&placed, &rows, &findings, &assumptions)
    }

    fn of(placed: &Placed, rows: &[&Row], findings: &Findings, assumptions: &[String]) -> Read<Self> {
        let mut assumptions = [&[placed.assumption()], assumptions].concat();
        if placed.file.setup().has_local_clients() {
            assumptions.push(
                "Each client stays in one datacenter that has replicas, as with most drivers.".to_owned(),
            );
        }
        let steps = steps(rows, placed, &mut assumptions);
        let found = [&findings.summary[..], &findings.warnings].concat().join("\n");
        let about = text(&format!("{found}\n\n**Assumed:**\n{}\n", assumptions.join("\n")));
        let toml =
            format!("ringside = 2\ntitle = \"{}\"\nabout = {about}\n{}{steps}", Self::TITLE, placed.tables);
        let file = parsed(&toml)?;
        Ok(Self {
            file,
            toml,
            summary: findings.summary.clone(),
            warnings: findings.warnings.clone(),
            assumptions,
        })
    }
}

/// Parses the generated file. An error loses its line and column, which would mean nothing to the user.
fn parsed(toml: &str) -> Read<ScenarioFile> {
    ScenarioFile::parse(toml).map_err(|error| ScenarioError { place: None, ..error })
}

/// If a host name is too long for a node, cuts all of them: to their first label, or else to the parts that differ.
fn shorten_names(rows: &mut [Row], assumptions: &mut Vec<String>) -> Read<()> {
    let is_long = |name: &String| name.len() > MAX_NAME;
    let Some(first_long) = rows.iter().position(|row| is_long(&row.address)) else { return Ok(()) };
    let full: Vec<String> = rows.iter().map(|row| row.address.clone()).collect();
    let host = |name: &String| match name.split_once('.') {
        Some((host, _)) if host.contains(char::is_alphabetic) => host.to_owned(),
        Some(_) | None => name.clone(),
    };
    let mut names: Vec<String> = full.iter().map(host).collect();
    if (0..names.len()).any(|at| is_long(&names[at]) || names[..at].contains(&names[at])) {
        let labels = Labels::of(&full);
        names = (0..).zip(&full).map(|(node, _)| labels.get(NodeId(node)).to_owned()).collect();
    }
    assumptions.push(format!("Host names are shortened: {} is {}.", full[first_long], names[first_long]));
    for (row, name) in rows.iter_mut().zip(names) {
        if is_long(&name) {
            return Err(at_line(
                row.line,
                format!("this host name has more than {MAX_NAME} bytes; shorten it"),
            ));
        }
        row.address = name;
    }
    Ok(())
}

/// Puts all nodes into one datacenter, for a keyspace that ignores datacenters. Otherwise each would be sure of some replicas.
fn merge_datacenters(rows: &mut [Row], assumptions: &mut Vec<String>) {
    if rows.iter().any(|row| row.datacenter != rows[0].datacenter) {
        assumptions.push(format!(
            "SimpleStrategy ignores datacenters, so all nodes are in one, {MERGED}, without the delay between them."
        ));
        rows.iter_mut().for_each(|row| MERGED.clone_into(&mut row.datacenter));
    }
}

/// The nodes that can be replicas of the keyspace now.
fn members<'r>(
    rows: &'r [Row],
    replication: Option<&Replication>,
    assumptions: &mut Vec<String>,
) -> Read<Vec<&'r Row>> {
    let excluded = |row: &Row| replication.is_some_and(|given| given.excludes(&row.datacenter, &row.rack));
    let mut note = |what: &str, applies: &dyn Fn(&Row) -> bool| {
        let names: Vec<&str> = rows.iter().filter(|row| applies(row)).map(|row| &*row.address).collect();
        if !names.is_empty() {
            assumptions.push(format!("{what}: {}.", listed(names.into_iter())));
        }
    };
    note("Nodes without tokens are left out", &Row::is_tokenless);
    note("Joining nodes are no replicas yet, and are left out", &Row::is_joining);
    note("Nodes in racks that the keyspace does not list are left out", &excluded);
    note("Leaving and moving nodes are normal members", &|row| row.code.ends_with(['L', 'M']));
    note("Stopped nodes and those of unknown status are down", &|row| {
        row.code.starts_with('?') || row.code == "US"
    });
    note("Nodes without a datacenter are in datacenter1", &|row| row.unplaced);
    note("Words that follow the rack of another node are taken for a note", &|row| row.is_annotated);
    note("Nodes without a rack share one", &|row| row.rack.is_empty());
    let Some(first) = rows.first() else {
        let example = status::EXAMPLE;
        return Err(at_line(
            1,
            format!("no nodes found; the output of nodetool status has rows such as {example}"),
        ));
    };
    let members: Vec<&Row> = rows.iter().filter(|row| row.is_on_ring() && !excluded(row)).collect();
    let is_empty = |(datacenter, rack): &&(String, String)| {
        !members.iter().any(|row| row.datacenter == *datacenter && row.rack == *rack)
    };
    if let Some(given) = replication
        && let Some((datacenter, rack)) = given.racks.iter().find(is_empty)
    {
        let (rack, datacenter) = (text::quoted(rack), text::quoted(datacenter));
        let message =
            format!("rack {rack} of {datacenter} has a replica but no nodes; list racks of the Rack column");
        return Err(ScenarioError { place: given.place, message });
    }
    if members.is_empty() {
        let message = "every node is joining or has no tokens; paste the rows of the members, too";
        return Err(at_line(first.line, message.to_owned()));
    }
    Ok(members)
}

/// Groups the rows by a name, in the order of the input.
fn groups<'r>(rows: impl IntoIterator<Item = &'r Row>, name: fn(&Row) -> &String) -> Vec<Group<'r>> {
    let mut groups: Vec<Group<'r>> = Vec::new();
    for row in rows {
        match groups.iter_mut().find(|group| group.name == name(row)) {
            Some(group) => group.rows.push(row),
            None => groups.push(Group { name: name(row), rows: vec![row] }),
        }
    }
    groups
}

/// Crashes the nodes that are down, and sends a first put to the first listed replica that is up.
fn steps(rows: &[&Row], placed: &Placed, assumptions: &mut Vec<String>) -> String {
    let setup = placed.file.setup();
    let step = |at: &str, action: String| format!("\n[[step]]\nat = \"{at}\"\n{action}\n");
    let down: Vec<&str> = rows.iter().filter(|row| !row.is_up()).map(|row| &*row.address).collect();
    let mut out: String = down.iter().map(|name| step("0ms", format!("crash = {}", quoted(name)))).collect();
    let crashes = if down.is_empty() { "" } else { ", and down nodes crash at the start" };
    assumptions.push(format!("The cluster holds no data{crashes}."));
    let replicas = placed.ring.preference(&Key::new("cart"), setup.config.n);
    let is_replica = |row: &Row| replicas.iter().any(|node| setup.name(*node) == row.address);
    if let Some(via) = rows.iter().find(|row| row.is_up() && is_replica(row)) {
        // The failure detectors need about 20 s to mark a node down.
        let (at, via) = (if down.is_empty() { "10ms" } else { "30s" }, quoted(&via.address));
        out += &step(at, format!("put = {{ key = \"cart\", value = \"milk\", via = {via} }}"));
    }
    out
}
