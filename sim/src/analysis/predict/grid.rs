//! Predictions for every R and W of one N, from one set of trials.

use super::{Model, Waits};
use crate::support::rng::{Purpose, Rng};

/// The predictions for every R and W, 1 to N. Each equals that of a [`super::Prediction`] with as many trials and the
/// same seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grid {
    /// The read latencies for each R, at index R − 1.
    reads: Vec<Waits>,
    /// The write latencies for each W, at index W − 1.
    writes: Vec<Waits>,
    /// By W, then by R: how many trials' reads missed the write.
    missed: Vec<Vec<u32>>,
}

impl Grid {
    /// The most trials: with 16 replicas they take 256 MB.
    pub const MAX_TRIALS: u32 = 1_000_000;

    /// Runs that many trials, at most [`Grid::MAX_TRIALS`]. The model's own R and W do not matter.
    #[must_use]
    pub fn of(model: Model, trials: u32, seed: u64) -> Self {
        let mut rng = Rng::new(seed, Purpose::Prediction);
        let (trials, n) = (trials.min(Self::MAX_TRIALS), model.n as usize);
        let mut reads = vec![Vec::with_capacity(trials as usize); n];
        let mut writes = reads.clone();
        let mut missed = vec![vec![0; n]; n];
        for _ in 0..trials {
            let drawn = model.draw(&mut rng);
            for (r, reads) in (1..).zip(&mut reads) {
                reads.push(drawn.read(r));
            }
            for ((w, writes), missed) in (1..).zip(&mut writes).zip(&mut missed) {
                let commit = drawn.commit(w);
                writes.push(commit);
                for missed in &mut missed[..drawn.stale_replies(commit)] {
                    *missed += 1;
                }
            }
        }
        let sorted = |all: Vec<Vec<u64>>| all.into_iter().map(Waits::new).collect();
        Self { reads: sorted(reads), writes: sorted(writes), missed }
    }

    /// How long reads take, in the order of R, from 1 to N.
    #[must_use]
    pub fn reads(&self) -> &[Waits] {
        &self.reads
    }

    /// How long writes take until they are acknowledged, in the order of W, from 1 to N.
    #[must_use]
    pub fn writes(&self) -> &[Waits] {
        &self.writes
    }

    /// The share of reads, 0 to 1, that miss a write if they begin when it is acknowledged. 0 without any trial, and
    /// where R or W is not 1 to N.
    #[must_use]
    pub fn missed(&self, r: u32, w: u32) -> f64 {
        let of = |number: u32| (number as usize).wrapping_sub(1);
        let missed = self.missed.get(of(w)).and_then(|row| row.get(of(r))).copied().unwrap_or(0);
        let trials = self.reads.first().map_or(0, Waits::trials).max(1);
        #[allow(clippy::cast_precision_loss, reason = "at most a million trials")]
        let share = f64::from(missed) / trials as f64;
        share
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::predict::{Coordinator, Latency, Prediction};
    use ringside_core::Span;

    fn model(n: u32, r: u32, w: u32, latency: &str, coordinator: Coordinator) -> Model {
        Model::new(n, r, w, Latency::parse(latency).unwrap(), coordinator).unwrap()
    }

    #[test]
    fn each_pair_is_what_a_prediction_for_it_alone_says() {
        for (n, latency, coordinator) in [
            (3, "lnkd-disk", Coordinator::Replica),
            (4, "wan", Coordinator::Outside),
            (3, "1ms,write=pareto 1m 0.1", Coordinator::Replica),
        ] {
            let grid = Grid::of(model(n, 1, 1, latency, coordinator), 2_000, 5);
            for (r, w) in (1..=n).flat_map(|r| (1..=n).map(move |w| (r, w))) {
                let alone = Prediction::of(model(n, r, w, latency, coordinator), 2_000, 5);
                let place = format!("{latency}, N = {n}, R = {r}, W = {w}");
                assert_eq!(&grid.reads()[r as usize - 1], alone.reads(), "{place}");
                assert_eq!(&grid.writes()[w as usize - 1], alone.writes(), "{place}");
                let missed = 1.0 - alone.waits().within(Span::ZERO);
                assert!((grid.missed(r, w) - missed).abs() < 1e-9, "{place}");
            }
        }
    }

    #[test]
    fn a_read_that_shares_a_replica_with_the_write_never_misses_it() {
        for (latency, coordinator) in [("lnkd-disk", Coordinator::Replica), ("wan", Coordinator::Outside)] {
            for n in [1, 3, 8, 16] {
                let grid = Grid::of(model(n, 1, 1, latency, coordinator), 500, 0);
                for (r, w) in (1..=n).flat_map(|r| (n + 1 - r..=n).map(move |w| (r, w))) {
                    assert_eq!(grid.missed(r, w).to_bits(), 0, "{latency}, N = {n}, R = {r}, W = {w}");
                }
                assert_eq!(grid.missed(1, 1) > 0.0, n > 1, "{latency}, N = {n}: one answer is too few");
            }
        }
    }

    #[test]
    fn outside_of_the_grid_and_without_trials_nothing_is_missed() {
        let few = model(2, 1, 1, "lnkd-disk", Coordinator::Replica);
        let none = Grid::of(few, 0, 0);
        assert_eq!((none.reads()[0].quantile(500), none.missed(1, 1).to_bits()), (None, 0));
        let grid = Grid::of(few, 100, 0);
        assert!([(0, 1), (1, 0), (3, 1), (1, 3)].iter().all(|(r, w)| grid.missed(*r, *w).to_bits() == 0));
    }
}
