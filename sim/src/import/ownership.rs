//! Compares a ring with the `Owns` column.
//!
//! Cassandra can choose a few tokens per node so that ownership is balanced. The same number of random tokens may give very
//! different shares.

use super::status::{Row, WHOLE};
use super::{Group, groups};
use crate::analysis::availability::owned;
use crate::model::setup::Setup;
use ringside_core::Ring;
use ringside_core::order::inserted;
use std::collections::BTreeMap;

/// What each node owns on one ring, by name, in the unit of [`Row::owns`].
#[derive(Clone)]
pub(super) struct Ownership(BTreeMap<String, u32>);

impl Ownership {
    pub(super) fn of(setup: &Setup, ring: &Ring) -> Self {
        let share =
            |positions| u32::try_from(positions * u128::from(WHOLE) / Ring::WHOLE).expect("at most `WHOLE`");
        let shares = owned(setup, ring, setup.config.n).into_iter().map(share);
        Self(inserted(setup.names.iter().cloned().zip(shares)))
    }

    /// The largest difference from these rows, in hundredths of a percentage point; 0 if none says what it owns.
    pub(super) fn error(&self, rows: &[&Row]) -> u32 {
        rows.iter().filter_map(|row| Some(self.0.get(&row.address)?.abs_diff(row.owns?))).max().unwrap_or(0)
    }
}

/// Orders a datacenter's nodes so that racks alternate. Evenly spaced tokens go to the nodes in turn, so this order balances
/// ownership.
///
/// Only neighbours in this order share keys, whereas with real vnodes almost any two nodes do. So the nodes that are down come
/// first, next to each other, where they take out the most replicas of the same keys.
pub(super) fn alternating<'r>(datacenter: &Group<'r>) -> Vec<&'r Row> {
    let those = |up| datacenter.rows.iter().copied().filter(move |row| row.is_up() == up);
    // Larger racks come first, so that the nodes of smaller ones fall between theirs.
    let mut racks: Vec<Group<'r>> = Vec::new();
    for rack in groups(those(false).chain(those(true)), |row| &row.rack) {
        racks.insert(racks.partition_point(|other| other.rows.len() >= rack.rows.len()), rack);
    }
    interleaved(&racks)
}

/// Spreads the rows of each group evenly over one list.
fn interleaved<'r>(groups: &[Group<'r>]) -> Vec<&'r Row> {
    let mut placed: Vec<(u64, &Row)> = Vec::new();
    for (offset, group) in (0..).zip(groups) {
        for (turn, row) in (0..).zip(&group.rows) {
            let place = ((turn * groups.len() as u64 + offset) << 20) / group.rows.len() as u64;
            placed.insert(placed.partition_point(|(other, _)| *other <= place), (place, row));
        }
    }
    placed.into_iter().map(|(_, row)| row).collect()
}
