//! Benchmarks that need no browser: seeking in a long run.

use crate::runs;
use crate::table::{Table, log, quantile};
use ringside_sim::Recording;
use std::time::Instant;

/// The number of seeks.
const SEEKS: u64 = 400;

/// Seeks positions all over a run of 100,000 events.
pub(crate) fn seeks(table: &mut Table) {
    let mut recording = Recording::new(runs::small());
    let began = Instant::now();
    recording.run(100_000);
    let per_event = began.elapsed().as_secs_f64() * 1e6 / recording.len() as f64;
    eprintln!("  {} events, {per_event:.1} µs each", recording.len());
    let mut took = Vec::new();
    for seek in 0..SEEKS {
        // A large stride scatters the positions over the run, and repeats none for a long time.
        let position = seek * 61_803 % recording.len();
        let began = Instant::now();
        let snapshot = recording.snapshot(position);
        assert_eq!(snapshot.position, position);
        took.push(began.elapsed().as_secs_f64() * 1e3);
    }
    table.add("seek in 100,000 events, native, p95", quantile(&took, 0.95), Some(50.0));
    large(table);
}

/// Measures a cluster of 1,000 nodes. Only the page has budgets for this size.
fn large(table: &mut Table) {
    let began = Instant::now();
    let mut recording = Recording::new(runs::large());
    table.add("start of 1,000 × 256, native", began.elapsed().as_secs_f64() * 1e3, None);
    let began = Instant::now();
    recording.run(2_000);
    log("ms", "its first 2,000 events, native", began.elapsed().as_secs_f64() * 1e3);
    let began = Instant::now();
    recording.run(20_000);
    log("ms", "the next 20,000, native", began.elapsed().as_secs_f64() * 1e3);
    let mut took = Vec::new();
    for seek in 0..50 {
        let position = seek * 61_803 % recording.len();
        let began = Instant::now();
        assert_eq!(recording.snapshot(position).position, position);
        took.push(began.elapsed().as_secs_f64() * 1e3);
    }
    log("ms", "seek in it, native, median", quantile(&took, 0.5));
    table.add("seek in its first 22,000 events, native, p95", quantile(&took, 0.95), None);
}
