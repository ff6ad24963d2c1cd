//! Places the tokens of an imported cluster, as close to the `Owns` column as it can.

use super::fitting::Datacenter;
use super::ownership::{self, Ownership};
use super::status::Row;
use super::{CLUSTER, Group, Tables, parsed};
use crate::model::assumed::Positions;
use crate::model::scenario::{Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::support::plural;
use crate::support::spelling::read::Read;
use crate::support::spelling::write::{Fields, key, list};
use ringside_core::Ring;
use ringside_core::order::by_number;
use ringside_core::ring::RingOptions;
use std::collections::BTreeMap;

/// A ring whose ownership is within this many percentage points of the `Owns` column needs no caveat.
const CLOSE: u32 = 2;
/// nodetool prints shares in steps of this many hundredths of a point, so a smaller error is none.
const PRINTED: u32 = 10;
/// The positions of a `[ring]` of the default size, in thousandths.
const POSITIONS: usize = 100_000;
/// The size of a `[ring]` with fitted tokens. Keys are hashed to whole positions, so there must be far more of those than tokens.
const FITTED_SIZE: u64 = 1_000_000;
/// The most salts that are tried.
const SALTS: u64 = 32;
/// Limits the salts of a large cluster, so that an import stays within a second: the most steps of [`cost_of_salt`] in all.
const SALT_BUDGET: u64 = 2_000_000;
/// The words before the number in the sentence that states the ownership error. `ownership_error` searches for them in saved
/// files, so they must not change.
const ERROR: &str = "Ownership is within ";

/// One candidate placement of the tokens: the TOML tables that describe the cluster with it, and their parsed form.
#[derive(Clone)]
pub(super) struct Placed {
    pub(super) tables: String,
    pub(super) file: ScenarioFile,
    pub(super) ring: Ring,
    ownership: Ownership,
    /// A sentence about the tokens' positions.
    positions: String,
    /// The distance from the `Owns` column, in percentage points, rounded up; `None` without that column.
    error: Option<u32>,
}

impl Placed {
    fn new(tables: String, positions: String, rows: &[&Row]) -> Read<Self> {
        let file = parsed(&format!("ringside = 2\n{tables}"))?;
        let ring = file.ring();
        let ownership = Ownership::of(file.setup(), &ring);
        let has_owns = rows.iter().any(|row| row.owns.is_some());
        let error = has_owns.then(|| ownership.error(rows).div_ceil(100));
        Ok(Self { tables, file, ring, ownership, positions, error })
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

/// A pasted cluster whose tokens are to be placed.
pub(super) struct Cluster<'a> {
    pub(super) tables: &'a Tables<'a>,
    pub(super) rows: &'a [&'a Row],
    pub(super) datacenters: &'a [Group<'a>],
}

impl Cluster<'_> {
    /// The placement that comes closest to the `Owns` column.
    pub(super) fn place(&self) -> Read<Placed> {
        let tables = format!("{CLUSTER}{}", self.tables.toml(self.rows));
        let random = Placed::new(tables, Positions::Random.sentence(""), self.rows)?;
        if random.error.is_none_or(|error| error == 0) {
            Ok(random)
        } else if self.tables.has_vnodes() {
            self.fitted(&random)
        } else {
            self.spaced(random)
        }
    }

    /// One token for each node, evenly spaced within each datacenter. The `random` tokens stay if they are already close to the
    /// `Owns` column, or if these fit no better.
    fn spaced(&self, random: Placed) -> Read<Placed> {
        if random.error <= Some(CLOSE) {
            return Ok(random);
        }
        let stride = self.datacenters.len();
        let mut tokens = Fields::default();
        for (offset, datacenter) in self.datacenters.iter().enumerate() {
            let nodes = ownership::alternating(datacenter);
            for (turn, row) in nodes.iter().enumerate() {
                // Each datacenter's positions have a different remainder modulo `stride`, so no two tokens collide.
                let at = turn * (POSITIONS / stride) / nodes.len() * stride + offset;
                tokens.add(&key(&row.address), format!("[{}.{:03}]", at / 1_000, at % 1_000));
            }
        }
        let spaced = Placed::new(
            format!("{CLUSTER}{}\n[ring.tokens]\n{}", self.tables.toml(self.rows), tokens.lines()),
            Positions::Even.sentence(" in each datacenter, so only neighbours share keys"),
            self.rows,
        )?;
        Ok(if spaced.error < random.error { spaced } else { random })
    }

    /// Fitted tokens for as many datacenters as `[ring]` has room for, and the best salt for the others.
    fn fitted(&self, random: &Placed) -> Read<Placed> {
        let positions = self.fitted_positions(random);
        let mut tokens = Fields::default();
        let mut hashed = Vec::new();
        for row in self.rows {
            let mut own = positions.iter().filter(|(node, _)| *node == row.address).peekable();
            if own.peek().is_some() {
                tokens.add(&key(&row.address), list(own.map(|(_, at)| at.to_string())));
            } else {
                hashed.push(*row);
            }
        }
        let salt = match best_salt(random, &hashed) {
            0 if tokens.is_empty() => return Ok(random.clone()),
            0 => String::new(),
            salt => format!("salt = {salt}\n"),
        };
        let tables = format!("{CLUSTER}{salt}{}", self.tables.toml(&hashed));
        if tokens.is_empty() {
            return Placed::new(tables, Positions::Random.sentence(""), self.rows);
        }
        Placed::new(
            format!("{tables}\n[ring]\nsize = {FITTED_SIZE}\n\n[ring.tokens]\n{}", tokens.lines()),
            Positions::Fitted.sentence(""),
            self.rows,
        )
    }

    /// The node and the position of each token in the datacenters that `random` tokens do not fit.
    fn fitted_positions<'a>(&'a self, random: &'a Placed) -> Vec<(&'a str, u64)> {
        let unfit = self.datacenters.iter().filter(|group| random.ownership.error(&group.rows) > PRINTED);
        let mut unfit: Vec<_> =
            unfit.filter_map(|group| Datacenter::new(group, random.file.setup(), &random.ring)).collect();
        by_number(&mut unfit, Datacenter::tokens);
        let mut written = 0;
        unfit.retain(|datacenter| {
            written += datacenter.tokens();
            written <= RingOptions::MAX_PLACED as u64
        });
        // Each datacenter's positions have a different remainder modulo `stride`, so no two tokens collide.
        let stride = unfit.len() as u64;
        let mut all = Vec::new();
        for (offset, datacenter) in (0..).zip(&unfit) {
            let own = datacenter.positions(FITTED_SIZE / stride);
            all.extend(own.into_iter().map(|(node, at)| (node, at * stride + offset)));
        }
        all
    }
}

/// The salt with which the hashed tokens of these nodes come closest to the `Owns` column.
fn best_salt(random: &Placed, rows: &[&Row]) -> u64 {
    let setup = random.file.setup();
    let mut best = 0;
    let mut least_error = random.ownership.error(rows);
    for salt in 1..(SALT_BUDGET / cost_of_salt(random)).min(SALTS) {
        if least_error <= PRINTED {
            break;
        }
        let ring = Setup { ring_options: setup.ring_options.clone().with_salt(salt), ..setup.clone() }.ring();
        let error = Ownership::of(setup, &ring).error(rows);
        if error < least_error {
            best = salt;
            least_error = error;
        }
    }
    best
}

/// About how many steps it takes to find the replicas of all ranges. A walk may have to pass tokens until it meets the rack that has
/// the fewest.
fn cost_of_salt(Placed { file, ring, .. }: &Placed) -> u64 {
    let mut by_rack = BTreeMap::new();
    for node in ring.members() {
        *by_rack.entry(ring.zone(*node)).or_default() += ring.tokens_of(*node).count() as u64;
    }
    let tokens = ring.tokens().len() as u64;
    let fewest: u64 = by_rack.into_values().min().unwrap_or(1);
    tokens * (u64::from(file.setup().config.n) + tokens / fewest)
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
