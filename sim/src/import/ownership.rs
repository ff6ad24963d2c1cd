//! Compares a ring with the `Owns` column.
//!
//! Cassandra can choose a few tokens per node so that ownership is balanced. The same number of random tokens may give very
//! different shares.

use super::status::{Row, WHOLE};
use super::{Group, groups};
use crate::analysis::availability::owned;
use crate::model::setup::Setup;
use ringside_core::Ring;

/// How far what the nodes own on one ring is from what their rows say.
pub(super) struct Errors<'a> {
    setup: &'a Setup,
    owned: Vec<u128>,
}

impl<'a> Errors<'a> {
    pub(super) fn of(setup: &'a Setup, ring: &Ring) -> Self {
        Self { setup, owned: owned(setup, ring, setup.config.n) }
    }

    /// The largest difference among these rows, in hundredths of a percentage point; 0 if none says what it owns.
    pub(super) fn largest(&self, rows: &[&Row]) -> u32 {
        let error = |row: &&Row| {
            let share = self.owned[self.setup.node(&row.address)?.index()] * u128::from(WHOLE) / Ring::WHOLE;
            Some(u32::try_from(share).ok()?.abs_diff(row.owns?))
        };
        rows.iter().filter_map(error).max().unwrap_or(0)
    }
}

/// Orders the nodes so that racks and datacenters alternate. Evenly spaced tokens go to the nodes in turn, so this order balances
/// ownership.
///
/// Only neighbours in this order share keys, whereas with real vnodes almost any two nodes do. So the nodes that are down come
/// first, next to each other, where they take out the most replicas of the same keys.
pub(super) fn alternating<'r>(datacenters: &[Group<'r>]) -> Vec<&'r Row> {
    let by_rack = |datacenter: &Group<'r>| {
        let those = |up| datacenter.rows.iter().copied().filter(move |row| row.is_up() == up);
        // Larger racks come first, so that the nodes of smaller ones fall between theirs.
        let mut racks: Vec<Group<'r>> = Vec::new();
        for rack in groups(those(false).chain(those(true)), |row| &row.rack) {
            racks.insert(racks.partition_point(|other| other.rows.len() >= rack.rows.len()), rack);
        }
        Group { name: datacenter.name, rows: interleaved(&racks) }
    };
    interleaved(&datacenters.iter().map(by_rack).collect::<Vec<_>>())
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
