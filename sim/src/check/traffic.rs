//! Counts the requests of a run up to a position: how many were ok, stale, failed or pending, when, and how long they took.
//!
//! Each request is classified once, when it has ended. A count goes on from an earlier one, so a frame of playback reads only the
//! requests that have begun or ended since the last frame.

mod buckets;
mod cuts;
mod ledger;
mod losses;
mod recent;
mod resurrection;
mod split;
mod stale_copies;
#[cfg(test)]
mod tests;
mod usage;

pub use buckets::{Latencies, LatencyBuckets};
pub use losses::Losses;
pub use split::SplitBrain;
pub use stale_copies::CopySample;
pub use usage::{Outcomes, Usage};

use crate::history::trace::Op;
use crate::model::references::OpOutcome;
use crate::recording::Recording;
use crate::support::sorted::{Sorted, percentile};
use ledger::{Ended, Ledger};
use recent::{Count, Recent};
use ringside_core::{Span, Time};
use std::ops::Range;
use std::sync::Arc;

/// The requests of a run up to a position. Preloaded data does not count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Only the requests that began after this position are counted.
    since: u64,
    position: u64,
    puts: Requests,
    gets: Requests,
    unknown_puts: usize,
    sibling_gets: usize,
    /// For each fresh get that followed an acknowledged write of its key, the time from the last such ack to its start.
    fresh_gaps: Sorted,
    stale_gaps: Sorted,
}

/// The gets, or the puts and deletes, of a [`Traffic`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    /// The times at which the requests began. The next three lists have those of the requests that have ended.
    begun: Sorted,
    ok: Sorted,
    stale: Sorted,
    failed: Sorted,
    latencies: Sorted,
}

/// Numbers of requests. Each request counts in exactly one field.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The requests that succeeded, other than stale gets.
    pub ok: usize,
    /// The gets that violate `fresh-reads`.
    pub stale: usize,
    /// The requests that failed or timed out, including [puts that may have taken effect](Traffic::unknown_puts).
    pub failed: usize,
    /// The requests that have not ended.
    pub pending: usize,
}

impl Recording {
    /// The count of the requests that have begun by a position.
    #[must_use]
    pub fn traffic(&self, position: u64) -> Arc<Traffic> {
        self.traffic_between(0, position)
    }

    /// As [`Recording::traffic`], without the requests that had begun by the position `since`.
    #[must_use]
    pub fn traffic_between(&self, since: u64, position: u64) -> Arc<Traffic> {
        let position = position.min(self.len()).max(since);
        self.derived(|recent: &mut Recent<Traffic>| {
            let known = recent.take(|it| it.since == since && it.position <= position);
            let mut traffic =
                known.unwrap_or_else(|| Arc::new(Traffic { since, position: since, ..Traffic::default() }));
            if traffic.position < position {
                Ledger::of(self, position, |ledger| {
                    Arc::make_mut(&mut traffic).advance(self, ledger, position);
                });
            }
            recent.keep(Arc::clone(&traffic));
            traffic
        })
    }

    /// Whether a request of this run is a get that violates `fresh-reads`. Unlike [`Recording::missed_write`], this is quick
    /// enough for every get of a workload.
    #[must_use]
    pub fn is_stale(&self, get: &Op) -> bool {
        get.end.as_ref().filter(|_| !get.kind.is_write()).is_some_and(|end| {
            Ledger::of(self, end.position, |ledger| {
                let ended = ledger.between(end.position.saturating_sub(1), end.position);
                ended.iter().any(|it| it.request == get.request && it.is_stale)
            })
        })
    }
}

impl Traffic {
    /// The puts and deletes.
    #[must_use]
    pub const fn puts(&self) -> &Requests {
        &self.puts
    }

    /// The gets.
    #[must_use]
    pub const fn gets(&self) -> &Requests {
        &self.gets
    }

    /// The numbers of all requests.
    #[must_use]
    pub fn counts(&self) -> Counts {
        self.puts.counts().plus(self.gets.counts())
    }

    /// The numbers of the requests that began within a range of time.
    #[must_use]
    pub fn begun_within(&self, times: Range<Time>) -> Counts {
        let micros = times.start.as_micros()..times.end.as_micros();
        self.puts.begun_within(&micros).plus(self.gets.begun_within(&micros))
    }

    /// How many of the failed puts and deletes have an unknown outcome: they may have taken effect.
    #[must_use]
    pub const fn unknown_puts(&self) -> usize {
        self.unknown_puts
    }

    /// How many gets have returned more than one value.
    #[must_use]
    pub const fn sibling_gets(&self) -> usize {
        self.sibling_gets
    }

    /// How long after the last acknowledged write of its key each fresh get began, in µs, ascending. Gets without such a write
    /// are left out.
    #[must_use]
    pub fn fresh_gaps(&self) -> &[u64] {
        self.fresh_gaps.values()
    }

    /// As [`Traffic::fresh_gaps`], for the stale gets.
    #[must_use]
    pub fn stale_gaps(&self) -> &[u64] {
        self.stale_gaps.values()
    }

    fn advance(&mut self, recording: &Recording, ledger: &Ledger, position: u64) {
        let trace = recording.trace();
        let begun = |position| trace.ops().partition_point(|op| op.start_at <= position);
        for op in trace.ops().range(begun(self.position)..begun(position)) {
            self.of_kind(op).begun.add(op.start.as_micros());
        }
        for ended in ledger.between(self.position, position) {
            if let Some(op) = trace.op(ended.request).filter(|op| op.start_at > self.since) {
                self.count(op, ended);
            }
        }
        self.puts.merge();
        self.gets.merge();
        self.fresh_gaps.merge();
        self.stale_gaps.merge();
        self.position = position;
    }

    fn count(&mut self, op: &Op, ended: &Ended) {
        let Some(end) = &op.end else { return };
        self.unknown_puts += usize::from(op.kind.is_write() && end.outcome == OpOutcome::Unknown);
        let found = end.returned.as_ref().filter(|_| !op.kind.is_write() && end.outcome == OpOutcome::Ok);
        self.sibling_gets += usize::from(found.is_some_and(|found| found.values().count() > 1));
        if let Some(gap) = ended.gap {
            let gaps = if ended.is_stale { &mut self.stale_gaps } else { &mut self.fresh_gaps };
            gaps.add(gap.as_micros());
        }
        let requests = self.of_kind(op);
        let starts = match end.outcome {
            OpOutcome::Ok if ended.is_stale => &mut requests.stale,
            OpOutcome::Ok => &mut requests.ok,
            OpOutcome::Failed | OpOutcome::Unknown => &mut requests.failed,
        };
        starts.add(op.start.as_micros());
        if end.outcome == OpOutcome::Ok {
            requests.latencies.add(end.at.since(op.start).as_micros());
        }
    }

    const fn of_kind(&mut self, op: &Op) -> &mut Requests {
        if op.kind.is_write() { &mut self.puts } else { &mut self.gets }
    }
}

impl Requests {
    /// Their numbers.
    #[must_use]
    pub fn counts(&self) -> Counts {
        self.begun_within(&(0..u64::MAX))
    }

    /// How long each request that succeeded took, in µs, ascending. A stale get has succeeded.
    #[must_use]
    pub fn latencies(&self) -> &[u64] {
        self.latencies.values()
    }

    /// A percentile of the [latencies](Requests::latencies), by nearest rank; `None` if no request has succeeded.
    #[must_use]
    pub fn percentile(&self, thousandths: u32) -> Option<Span> {
        percentile(self.latencies(), thousandths)
    }

    fn begun_within(&self, micros: &Range<u64>) -> Counts {
        let [ok, stale, failed] = [&self.ok, &self.stale, &self.failed].map(|it| it.count_within(micros));
        Counts { ok, stale, failed, pending: self.begun.count_within(micros) - ok - stale - failed }
    }

    fn merge(&mut self) {
        let Self { begun, ok, stale, failed, latencies } = self;
        [begun, ok, stale, failed, latencies].into_iter().for_each(Sorted::merge);
    }
}

impl Counts {
    /// The number of requests that have begun.
    #[must_use]
    pub const fn all(&self) -> usize {
        self.ended() + self.pending
    }

    /// The number of requests that have ended.
    #[must_use]
    pub const fn ended(&self) -> usize {
        self.ok + self.stale + self.failed
    }

    const fn plus(self, other: Self) -> Self {
        Self {
            ok: self.ok + other.ok,
            stale: self.stale + other.stale,
            failed: self.failed + other.failed,
            pending: self.pending + other.pending,
        }
    }
}

impl Count for Traffic {
    fn position(&self) -> u64 {
        self.position
    }
}
