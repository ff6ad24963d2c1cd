//! Whether one pair of runs can show that the settings made a difference, and not the timing.

use super::Measure;
use crate::facts::totals::TrafficHarm;
use ringside_core::{Config, Span, Versions};
use ringside_sim::guarantee::Settings;
use ringside_sim::traffic::Requests;
use ringside_sim::{Act, Claim, Recording, Snapshot};

/// What one side's settings guarantee throughout its workloads.
#[derive(Clone, Copy, Debug)]
pub(super) struct Guarantees {
    has_fresh_reads: bool,
    /// Whether the last of the settings guarantee fresh reads, whatever came before them.
    pub(super) ends_with_fresh_reads: bool,
    /// Whether any two writes of a key have a replica in common, which rules out a split brain.
    has_overlapping_writes: bool,
    versions: Versions,
}

impl Guarantees {
    /// The guarantees between two positions.
    pub(super) fn of(run: &Recording, from: u64, to: u64) -> Self {
        let mut all = Self {
            has_fresh_reads: true,
            ends_with_fresh_reads: true,
            has_overlapping_writes: true,
            versions: run.setup().config.versions,
        };
        for then in under_each_setting(run, from, to) {
            let is_fresh = |config: &Config| {
                Settings::at(run.setup(), &then, config).guarantee(Claim::FreshReads).is_given()
            };
            let config = &then.config;
            all.ends_with_fresh_reads = is_fresh(config);
            all.has_fresh_reads &= all.ends_with_fresh_reads;
            // Two writes overlap if a get at their level would be sure to overlap one.
            all.has_overlapping_writes &=
                is_fresh(&Config { r: config.w, read_level: config.write_level, ..config.clone() });
        }
        all
    }
}

/// A snapshot with each of the settings that the workloads between two positions have met.
pub(super) fn under_each_setting(run: &Recording, from: u64, to: u64) -> impl Iterator<Item = Snapshot> {
    let changes = run.trace().acts().filter(move |(position, event)| {
        let brings_settings = matches!(event.act(), Some(Act::Workload(_) | Act::Set(_)));
        brings_settings && (from..=to).contains(position) && run.is_under_load(*position)
    });
    changes.map(|(position, _)| run.snapshot(position))
}

/// Whether chance can explain that two counts differ. It never excuses lost or returning data, or what one side's settings rule out.
pub(super) fn explains_counts(measure: Measure, counts: [usize; 2], guarantees: [Guarantees; 2]) -> bool {
    let less = usize::from(counts[1] < counts[0]);
    let has_alone = |has: fn(Guarantees) -> bool| has(guarantees[less]) && !has(guarantees[1 - less]);
    let versions_differ = guarantees[0].versions != guarantees[1].versions;
    let is_ruled_out = match measure {
        Measure::Harm(TrafficHarm::LostWrites | TrafficHarm::Resurrection) => return false,
        Measure::Harm(TrafficHarm::SplitBrain) => has_alone(|it| it.has_overlapping_writes),
        Measure::Harm(TrafficHarm::StaleGets) => has_alone(|it| it.has_fresh_reads),
        Measure::OverwrittenKeys => versions_differ || has_alone(|it| it.has_overlapping_writes),
        Measure::DiscardedWrites | Measure::SiblingGets => versions_differ,
        Measure::Harm(TrafficHarm::Failures | TrafficHarm::Unanswered | TrafficHarm::StaleCopies)
        | Measure::BusiestNode
        | Measure::Latency(..)
        | Measure::Property(_) => false,
    };
    counts[0] != counts[1] && !(is_ruled_out && counts[less] == 0) && !exceeds_chance(counts)
}

/// Whether two percentiles of these requests differ by half or more, and by more than chance.
pub(super) fn latencies_differ(requests: [&Requests; 2], spans: [Span; 2]) -> bool {
    let [low, high] = [spans[0].min(spans[1]), spans[0].max(spans[1])].map(Span::as_micros);
    // A tail rests on few requests. So the numbers of those that are slower than a time between the two must differ, too.
    let between = (u128::from(low) * u128::from(high)).isqrt();
    let [left, right] = requests.map(Requests::latencies);
    let slower = |all: &[u64]| {
        let count = (all.len() - all.partition_point(|took| u128::from(*took) <= between)) as u64;
        (count * left.len().min(right.len()) as u64 / all.len() as u64) as usize
    };
    high > low && 2 * high >= 3 * low && exceeds_chance([left, right].map(slower))
}

/// Whether two counts differ by more than two standard deviations of independent events: |a − b| > 2√(a + b).
pub(in crate::compare) const fn exceeds_chance([one, other]: [usize; 2]) -> bool {
    (one.abs_diff(other) as u64).pow(2) > 4 * (one + other) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_standard_deviations_are_still_chance() {
        for counts in [[0, 0], [4, 0], [31, 39], [40, 60], [100_000, 100_890]] {
            assert!(!exceeds_chance(counts), "{counts:?}");
        }
        for counts in [[5, 0], [39, 61], [100_000, 200_000]] {
            assert!(exceeds_chance(counts), "{counts:?}");
        }
    }
}
