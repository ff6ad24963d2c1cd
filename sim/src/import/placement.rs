//! Places the tokens of an imported cluster, as close to the `Owns` column as it can.

use super::status::Row;
use super::{CLUSTER, Group, ownership, parsed};
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::support::plural;
use crate::support::spelling::read::Read;
use crate::support::spelling::write::{Fields, key, list, quoted};

/// A ring whose ownership is within this many percentage points of the `Owns` column is good enough.
const CLOSE: u32 = 2;
/// The most tokens that are written out in `[ring]`.
const MOST_TOKENS: usize = 1_024;
/// The positions of a `[ring]` of the default size, in thousandths.
const POSITIONS: usize = 100_000;
/// The words before the number in the sentence that states the ownership error. `ownership_error` searches for them in saved
/// files, so they must not change.
const ERROR: &str = "Ownership is within ";

/// One candidate placement of the tokens: the TOML tables that describe the cluster with it, and their parsed form.
pub(super) struct Placed {
    pub(super) tables: String,
    pub(super) file: ScenarioFile,
    /// A sentence about the tokens' positions.
    positions: &'static str,
    /// The distance from the `Owns` column, in percentage points; `None` without that column.
    error: Option<u32>,
}

impl Placed {
    fn new(tables: String, positions: &'static str, rows: &[&Row]) -> Read<Self> {
        let file = parsed(&format!("ringside = 1\n{tables}"))?;
        Ok(Self { error: ownership::error(&file, rows), tables, file, positions })
    }

    pub(super) fn assumption(&self) -> String {
        let fit = match self.error {
            None => " Ownership differs from the real one.".to_owned(),
            Some(0) => String::new(),
            Some(points) => {
                format!(" {ERROR}{} of the Owns column.", plural::count(points as usize, "point"))
            }
        };
        format!("{}{fit}", self.positions)
    }
}

/// Completes the tables with random tokens, or with even ones if those fit the ownership in the input much better.
pub(super) fn random_or_even(tables: &str, rows: &[&Row], datacenters: &[Group<'_>]) -> Read<Placed> {
    let random = Placed::new(format!("{CLUSTER}{tables}"), "Token positions are random.", rows)?;
    // Even spacing gives every node the same number of tokens.
    let is_uniform = random.file.ring_options().vnodes().next().is_none();
    let Some(error) = random.error.filter(|error| *error > CLOSE && is_uniform) else { return Ok(random) };
    let nodes = list(ownership::alternating(datacenters).into_iter().map(|row| quoted(&row.address)));
    let even = Placed::new(
        format!("{CLUSTER}nodes = {nodes}\npartitioning = \"even\"\n{tables}"),
        "Token positions are evenly spaced, so only neighbours share keys, and a join or leave moves more data than in Cassandra.",
        rows,
    )?;
    Ok(if even.error <= Some(CLOSE.max(error / 2)) { even } else { random })
}

/// Completes the tables with tokens that are evenly spaced within each datacenter. `None` if `best`, the placement so far, is
/// already close to the `Owns` column or has too many tokens to write out, or if this placement fits no better.
pub(super) fn spaced(
    tables: &str,
    rows: &[&Row],
    datacenters: &[Group<'_>],
    best: &Placed,
) -> Read<Option<Placed>> {
    let ring = best.file.ring();
    if best.error.is_none_or(|error| error <= CLOSE) || ring.tokens().len() > MOST_TOKENS {
        return Ok(None);
    }
    let count =
        |row: &Row| best.file.setup().node(&row.address).map_or(0, |node| ring.tokens_of(node).count());
    let mut tokens = Fields::default();
    for (offset, datacenter) in datacenters.iter().enumerate() {
        let nodes = ownership::alternating(std::slice::from_ref(datacenter));
        let repeated: Vec<_> =
            nodes.iter().map(|row| Group { name: &row.address, rows: vec![*row; count(row)] }).collect();
        let turns = ownership::interleaved(&repeated);
        // Each datacenter's positions have a different remainder modulo the number of datacenters, so no two tokens collide.
        let position =
            |turn: usize| turn * (POSITIONS / datacenters.len()) / turns.len() * datacenters.len() + offset;
        for row in nodes {
            let own = (0..turns.len()).filter(|turn| turns[*turn].address == row.address).map(position);
            tokens.add(&key(&row.address), list(own.map(|at| format!("{}.{:03}", at / 1_000, at % 1_000))));
        }
    }
    let spaced = Placed::new(
        format!("{CLUSTER}{tables}\n[ring.tokens]\n{}", tokens.lines()),
        "Token positions are evenly spaced in each datacenter, so only neighbours share keys.",
        rows,
    )?;
    Ok(Some(spaced).filter(|spaced| spaced.error < best.error))
}

/// A sentence to show with the shares of an imported scenario whose ring is more than two percentage points off the `Owns` column.
///
/// `None` once the user has removed the sentence about that error from the scenario's `about`.
#[must_use]
pub fn ownership_error(scenario: &Scenario) -> Option<String> {
    let (_, stated) = scenario.about.split_once(ERROR)?;
    let points: u32 = stated.split_once(" points of the Owns column.")?.0.parse().ok()?;
    (points > CLOSE).then(|| {
        format!("What a node owns here differs from the imported Owns column by up to {points} points, so the shares are approximate.")
    })
}
