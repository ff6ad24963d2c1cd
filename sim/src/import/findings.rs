//! Says what was read from a paste, and what suggests that it was misread.

use super::factors::{self, Factor};
use super::status::Row;
use super::{Group, groups};
use crate::model::scenario::Scenario;
use crate::support::plural;
use crate::support::spelling::text::quoted;

/// The words before and after the replication factor in a datacenter's summary. Saved files contain them.
const AROUND_FACTOR: [&str; 2] = [", replication factor ", ". Nodes by rack: "];

pub(super) struct Findings {
    pub(super) summary: Vec<String>,
    pub(super) warnings: Vec<String>,
}

impl Findings {
    /// `rows` has all nodes of the input, including those that `datacenters` omits.
    pub(super) fn of(rows: &[Row], datacenters: &[Group<'_>], factors: &[Factor]) -> Self {
        let warnings = datacenters.iter().zip(factors).flat_map(|(it, factor)| {
            [ownership(rows, it, *factor), twin_racks(it), no_racks(it), mask_as_rack(it), further_column(it)]
        });
        Self {
            summary: datacenters.iter().zip(factors).map(|(it, factor)| summary(it, *factor)).collect(),
            warnings: warnings.flatten().collect(),
        }
    }
}

fn racks<'r>(datacenter: &Group<'r>) -> Vec<Group<'r>> {
    groups(datacenter.rows.iter().copied(), |row| &row.rack)
}

fn summary(datacenter: &Group<'_>, factor: Factor) -> String {
    let Group { name, rows } = datacenter;
    let nodes = plural::count(rows.len(), "node");
    let size = |rack: &Group<'_>| match rack.name {
        "" => format!("{} without a rack", rack.rows.len()),
        name => format!("{} in {name}", rack.rows.len()),
    };
    let sizes: Vec<String> = racks(datacenter).iter().map(size).collect();
    let racks = plural::count(sizes.len(), "rack");
    let down = rows.iter().filter(|row| !row.is_up()).count();
    let down = if down == 0 { String::new() } else { format!(" ({down} down)") };
    let assumed = if factor.assumed { " (assumed)" } else { "" };
    let [before, after] = AROUND_FACTOR;
    format!("{name}: {nodes}{down} in {racks}{before}{}{assumed}{after}{}.", factor.copies, sizes.join(", "))
}

/// A scenario's `about`. If that is an import's, it also gives each replication factor that has been changed since.
#[must_use]
pub fn current_about(Scenario { about, setup, .. }: &Scenario) -> String {
    let [before, after] = AROUND_FACTOR;
    let updated = |line: &str| {
        let (head, racks) = line.split_once(after)?;
        let imported: u32 = head.rsplit_once(before)?.1.split(' ').next()?.parse().ok()?;
        let datacenter = setup.centres.iter().find(|it| head.starts_with(&format!("{}: ", it.name)))?;
        let now = datacenter.copies;
        (now != imported).then(|| format!("{head}, changed to {now}{after}{racks}"))
    };
    about.split_inclusive('\n').map(|line| updated(line).unwrap_or_else(|| line.to_owned())).collect()
}

fn ownership(rows: &[Row], Group { name, rows: own }: &Group<'_>, factor: Factor) -> Option<String> {
    let used = factor.copies;
    // No node owns more than 100 %, so ownership cannot show a factor above the number of nodes.
    let contradicts = |owned: &u32| *owned > used || *owned < used && (*owned as usize) < own.len();
    if let Some(owned) = factors::owned(rows, name).filter(contradicts) {
        return Some(format!(
            "In {name}, effective ownership adds up to the replication factor {owned}, but {used} is used. Check the keyspace."
        ));
    }
    let percent = factors::odd_ownership(rows, name)?;
    Some(format!(
        "In {name}, effective ownership adds up to {percent} %, and not to 100 % for each replica. Check that no row is missing."
    ))
}

/// A mark on one row's rack makes a further rack, with which the cluster would seem to survive more than it does.
fn twin_racks(datacenter: &Group<'_>) -> Option<String> {
    let racks = racks(datacenter);
    let unmarked =
        |rack: &Group<'_>| rack.name.replace(|it: char| !it.is_alphanumeric(), "").to_ascii_lowercase();
    let names: Vec<String> = racks.iter().map(unmarked).collect();
    let twins =
        (0..names.len()).find_map(|at| Some([names[..at].iter().position(|it| *it == names[at])?, at]))?;
    let [one, other] = twins.map(|at| quoted(racks[at].name));
    Some(format!(
        "In {}, {one} and {other} count as two racks. If they are one, spell it in one way.",
        datacenter.name
    ))
}

/// A host ID is read as one word, so the rest of a mask such as `<host id>` takes the place of the rack.
fn mask_as_rack(Group { name, rows }: &Group<'_>) -> Option<String> {
    let has_unread_column = rows.iter().all(|row| row.ends_in_other_name);
    let closes_mask = |rack: &str| rack.contains(['>', ']', ')']) && !rack.contains(['<', '[', '(']);
    let row =
        rows.iter().find(|row| row.host_id.is_empty() && (has_unread_column || closes_mask(&row.rack)))?;
    Some(format!(
        "In {name}, {} counts as a rack. If it is part of a masked host ID, write that as one word.",
        quoted(&row.rack)
    ))
}

/// Only the gap before it tells a further column from the last word of a rack's name.
fn further_column(Group { name, rows }: &Group<'_>) -> Option<String> {
    let column = rows.iter().find_map(|row| row.further_column.as_ref())?;
    Some(format!(
        "In {name}, the table has {} after Rack, which nodetool status does not print. Check that it is no part of the racks' names.",
        quoted(column)
    ))
}

fn no_racks(Group { name, rows }: &Group<'_>) -> Option<String> {
    (!rows.iter().any(|row| row.rack.contains(char::is_alphanumeric))).then(|| {
        format!("In {name}, no rack names were found. If it has several racks, end each row with its rack.")
    })
}
