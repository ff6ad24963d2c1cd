//! Everything that a run's requests have come to at a moment. The panel, its caption and a comparison all go by this.

use ringside_core::{Span, Time};
use ringside_sim::traffic::{Losses, Requests, SplitBrain, Traffic};
use ringside_sim::{Recording, Snapshot};
use std::sync::Arc;

/// The percentiles that a count gives, in thousandths.
pub(crate) const MEDIAN: u32 = 500;
pub(crate) const TAIL: u32 = 990;

pub(crate) struct Toll {
    pub(crate) traffic: Arc<Traffic>,
    pub(crate) losses: Losses,
    pub(crate) split: SplitBrain,
    /// Whether deleted data has come back.
    pub(crate) has_resurrection: bool,
    /// The number of requests that have been pending for much longer than is usual in this run.
    pub(crate) overdue: usize,
}

/// A kind of harm with its count. Each `of` counts only requests that have ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Damage {
    LostWrites(usize),
    Resurrection,
    /// `among` is the kind to which all failures belong, and of which `of` then is. Among all requests, an outage of every put would
    /// look like a small share.
    Failures {
        failed: usize,
        of: usize,
        among: Among,
    },
    StaleGets {
        stale: usize,
        of: usize,
    },
    SplitKeys(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Among {
    Requests,
    Puts,
    Gets,
}

impl Among {
    pub(crate) fn of(traffic: &Traffic) -> Self {
        match [traffic.puts(), traffic.gets()]
            .map(Requests::counts)
            .map(|kind| kind.ended() > 0 && kind.failed == 0)
        {
            [false, true] => Self::Puts,
            [true, false] => Self::Gets,
            _ => Self::Requests,
        }
    }
}

impl Toll {
    pub(crate) fn of(recording: &Recording, snapshot: &Snapshot) -> Self {
        Self::since(recording, 0, snapshot)
    }

    /// As [`Toll::of`], without the requests that had begun by the position `since`.
    pub(crate) fn since(recording: &Recording, since: u64, snapshot: &Snapshot) -> Self {
        let has_resurrection = recording.resurrection(snapshot.position).is_some();
        Self { has_resurrection, ..Self::of_frame(recording, since, snapshot) }
    }

    /// As [`Toll::since`], for a frame of playback, which must not search the run.
    pub(crate) fn of_frame(recording: &Recording, since: u64, snapshot: &Snapshot) -> Self {
        let traffic = recording.traffic_between(since, snapshot.position);
        let due = snapshot.at.as_micros().saturating_sub(patience(&traffic, snapshot.config.timeout));
        Self {
            losses: recording.losses(snapshot),
            split: recording.split_brain_between(since, snapshot.position),
            has_resurrection: recording.known_resurrection(snapshot.position).is_some(),
            overdue: traffic.begun_within(Time::ZERO..Time::ZERO + Span::from_micros(due)).pending,
            traffic,
        }
    }

    /// Each kind of harm that has occurred, in the order of the heading.
    pub(crate) fn damage(&self) -> Vec<Damage> {
        let counts = self.traffic.counts();
        let [puts, gets] = [self.traffic.puts(), self.traffic.gets()].map(Requests::counts);
        let among = Among::of(&self.traffic);
        let of = match among {
            Among::Puts => puts.ended(),
            Among::Gets => gets.ended(),
            Among::Requests => counts.ended(),
        };
        [
            (self.losses.lost > 0).then_some(Damage::LostWrites(self.losses.lost)),
            self.has_resurrection.then_some(Damage::Resurrection),
            (counts.failed > 0).then_some(Damage::Failures { failed: counts.failed, of, among }),
            (counts.stale > 0).then_some(Damage::StaleGets { stale: counts.stale, of: gets.ended() }),
            (self.split.keys > 0).then_some(Damage::SplitKeys(self.split.keys)),
        ]
        .into_iter()
        .flatten()
        .collect()
    }
}

/// The µs after which a pending request is overdue: ten medians and at least 100 ms, but at most half the timeout. A request that
/// takes under two medians is never overdue.
fn patience(traffic: &Traffic, timeout: Span) -> u64 {
    const LEAST: Span = Span::from_millis(100);
    let half = timeout.as_micros() / 2;
    let median = traffic.puts().percentile(MEDIAN).max(traffic.gets().percentile(MEDIAN));
    median
        .map(Span::as_micros)
        .map_or(half, |median| (10 * median).max(LEAST.as_micros()).min(half).max(2 * median))
}
