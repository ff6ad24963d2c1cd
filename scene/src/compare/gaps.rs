//! The numbers in which two counted runs differ, and whether one run can show that the settings made the difference.

use crate::facts::toll::{MEDIAN, TAIL, Toll};
use ringside_core::{Span, Versions};
use ringside_sim::traffic::Requests;

/// What is counted on both sides, the gravest first. Less is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Measure {
    LostWrites,
    /// 1 if deleted data came back.
    Resurrection,
    /// The keys that last-write-wins leaves with one side's value after a split.
    OverwrittenKeys,
    DiscardedWrites,
    SplitKeys,
    Failures,
    StaleGets,
    /// The price of keeping concurrent writes. Fewer of them are no gain, since the writes are then dropped.
    SiblingGets,
}

/// One measure on both sides.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    pub(super) measure: Measure,
    pub(super) counts: [usize; 2],
    /// The side that does better; `None` if chance can explain the difference.
    pub(super) better: Option<usize>,
}

/// A percentile of one kind of request on both sides.
#[derive(Clone, Copy, Debug)]
pub(super) struct LatencyGap {
    pub(super) rank: u32,
    pub(super) spans: [Span; 2],
}

/// What one side's settings bring about, whatever the timing.
#[derive(Clone, Copy, Debug)]
pub(super) struct Promises {
    pub(super) has_fresh_reads: bool,
    /// Whether the last of the settings guarantee fresh reads, whatever came before them.
    pub(super) ends_with_fresh_reads: bool,
    /// Whether any two writes of a key have a replica in common, which rules out a split brain.
    pub(super) has_overlapping_writes: bool,
    pub(super) versions: Versions,
}

impl Gap {
    /// The measures that are not zero on both sides. What follows from the kind of versions is compared only if that differs:
    /// otherwise it only measures how much requests overlap.
    pub(super) fn all(tolls: &[Toll; 2], promises: [Promises; 2]) -> Vec<Self> {
        let versions_differ = promises[0].versions != promises[1].versions;
        // A split brain that has not healed yet counts too, since its keys will lose a value.
        let overwritten = [0, 1].map(|side| {
            if versions_differ && promises[side].versions == Versions::LastWriteWins {
                tolls[side].split.keys
            } else {
                0
            }
        });
        let both = |count: fn(&Toll) -> usize| tolls.each_ref().map(count);
        let of_versions = |count| if versions_differ { both(count) } else { [0; 2] };
        let measures = [
            (Measure::LostWrites, both(|it| it.losses.lost)),
            (Measure::Resurrection, both(|it| it.has_resurrection.into())),
            (Measure::OverwrittenKeys, overwritten),
            (Measure::DiscardedWrites, of_versions(|it| it.losses.discarded)),
            (Measure::SplitKeys, both(|it| it.split.keys)),
            (Measure::Failures, both(|it| it.traffic.counts().failed)),
            (Measure::StaleGets, both(|it| it.traffic.counts().stale)),
            (Measure::SiblingGets, of_versions(|it| it.traffic.sibling_gets())),
        ];
        let gap = |(measure, counts): (Measure, [usize; 2])| {
            let less = usize::from(counts[1] < counts[0]);
            let is_explained = match measure {
                Measure::Failures => false,
                Measure::SplitKeys => {
                    promises[less].has_overlapping_writes && !promises[1 - less].has_overlapping_writes
                }
                Measure::StaleGets => promises[less].has_fresh_reads && !promises[1 - less].has_fresh_reads,
                Measure::LostWrites
                | Measure::Resurrection
                | Measure::OverwrittenKeys
                | Measure::DiscardedWrites
                | Measure::SiblingGets => true,
            };
            let is_decided = counts[less] == 0 && is_explained || exceeds_chance(counts);
            Self { measure, counts, better: is_decided.then_some(less) }
        };
        measures.into_iter().filter(|(_, counts)| *counts != [0; 2]).map(gap).collect()
    }
}

impl LatencyGap {
    /// The medians if they differ by half or more, or else the tails if those do.
    pub(super) fn of(requests: [&Requests; 2]) -> Option<Self> {
        [MEDIAN, TAIL].into_iter().find_map(|rank| {
            let spans = [requests[0].percentile(rank)?, requests[1].percentile(rank)?];
            let [low, high] = [spans[0].min(spans[1]), spans[0].max(spans[1])].map(Span::as_micros);
            // A tail rests on few requests. So the numbers of those that are slower than a time between the two must differ, too.
            let between = u64::try_from((u128::from(low) * u128::from(high)).isqrt()).ok()?;
            let [left, right] = requests.map(Requests::latencies);
            let slower = |all: &[u64]| {
                let count = (all.len() - all.partition_point(|took| *took <= between)) as u64;
                (count * left.len().min(right.len()) as u64 / all.len() as u64) as usize
            };
            (high > low && 2 * high >= 3 * low && exceeds_chance([left, right].map(slower)))
                .then_some(Self { rank, spans })
        })
    }
}

/// Whether two counts differ by more than two standard deviations of independent events: |a − b| > 2√(a + b).
pub(super) const fn exceeds_chance([one, other]: [usize; 2]) -> bool {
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
