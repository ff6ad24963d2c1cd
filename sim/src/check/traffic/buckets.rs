//! The latencies of a run's requests, in *buckets* by the time at which each request began.

use super::ledger::Ledger;
use super::recent::{Count, Recent};
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use crate::support::sorted::{Sorted, percentile, rank};
use ringside_core::{Span, Time};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The latencies of the requests that have succeeded by a position. The buckets are numbered from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LatencyBuckets {
    start: Time,
    width: Span,
    position: u64,
    puts: BTreeMap<u64, Sorted>,
    gets: BTreeMap<u64, Sorted>,
}

/// The latencies of one kind of request in some buckets.
#[derive(Clone, Debug)]
pub struct Latencies<'a>(Vec<&'a [u64]>);

impl Recording {
    /// The latencies up to a position, in buckets of this `width` from `start` on. As with [`Recording::traffic`], a call goes on
    /// from an earlier one, and reads only the requests that have ended since.
    #[must_use]
    pub fn latency_buckets(&self, start: Time, width: Span, position: u64) -> Arc<LatencyBuckets> {
        let position = position.min(self.len());
        self.derived(|recent: &mut Recent<LatencyBuckets>| {
            let known = recent.take(|it| it.start == start && it.width == width && it.position <= position);
            let mut buckets = known
                .unwrap_or_else(|| Arc::new(LatencyBuckets { start, width, ..LatencyBuckets::default() }));
            if buckets.position < position {
                Ledger::of(self, position, |ledger| {
                    Arc::make_mut(&mut buckets).advance(self, ledger, position);
                });
            }
            recent.keep(Arc::clone(&buckets));
            buckets
        })
    }
}

impl Count for LatencyBuckets {
    fn position(&self) -> u64 {
        self.position
    }
}

impl LatencyBuckets {
    /// The latencies of the puts and deletes in these buckets.
    #[must_use]
    pub fn puts(&self, buckets: Range<u64>) -> Latencies<'_> {
        Latencies::within(&self.puts, &buckets)
    }

    /// The latencies of the gets in these buckets.
    #[must_use]
    pub fn gets(&self, buckets: Range<u64>) -> Latencies<'_> {
        Latencies::within(&self.gets, &buckets)
    }

    fn advance(&mut self, recording: &Recording, ledger: &Ledger, position: u64) {
        let ended = ledger.between(self.position, position).iter();
        for op in ended.filter_map(|it| recording.trace().op(it.request)).filter(|op| op.start >= self.start)
        {
            let Some(end) = op.end.as_ref().filter(|end| end.outcome == OpOutcome::Ok) else { continue };
            let bucket = op.start.since(self.start).as_micros() / self.width.as_micros().max(1);
            let buckets = if op.kind.is_write() { &mut self.puts } else { &mut self.gets };
            buckets.entry(bucket).or_default().add(end.at.since(op.start).as_micros());
        }
        self.puts.values_mut().chain(self.gets.values_mut()).for_each(Sorted::merge);
        self.position = position;
    }
}

impl<'a> Latencies<'a> {
    fn within(all: &'a BTreeMap<u64, Sorted>, buckets: &Range<u64>) -> Self {
        let within = all.range(buckets.start..).take_while(|(bucket, _)| **bucket < buckets.end);
        Self(within.map(|(_, latencies)| latencies.values()).collect())
    }

    /// The number of requests.
    #[must_use]
    pub fn count(&self) -> usize {
        self.0.iter().map(|bucket| bucket.len()).sum()
    }

    /// A percentile by nearest rank; `None` if there are no requests.
    #[must_use]
    pub fn percentile(&self, thousandths: u32) -> Option<Span> {
        if let [only] = self.0[..] {
            return percentile(only, thousandths);
        }
        // A search for the least time that covers the rank need not merge the buckets.
        let rank = rank(self.count(), thousandths);
        let covered = |limit: u64| -> usize {
            self.0.iter().map(|bucket| bucket.partition_point(|micros| *micros <= limit)).sum()
        };
        let mut low = 0;
        let mut high = *self.0.iter().filter_map(|bucket| bucket.last()).max()?;
        while low < high {
            let middle = u64::midpoint(low, high);
            if covered(middle) >= rank { high = middle } else { low = middle + 1 }
        }
        Some(Span::from_micros(low))
    }
}
