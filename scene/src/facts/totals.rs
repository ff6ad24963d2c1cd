//! Everything that a run's requests have come to at a moment. The panel, its caption and a comparison all go by this.

use ringside_core::{Span, Time};
use ringside_sim::traffic::{Losses, Requests, SplitBrain, Traffic};
use ringside_sim::{Claim, Recording, Snapshot};
use std::sync::Arc;

/// The percentiles that a count gives, in thousandths.
pub(crate) const MEDIAN: u32 = 500;
pub(crate) const TAIL: u32 = 990;

pub(crate) struct Totals {
    pub(crate) traffic: Arc<Traffic>,
    pub(crate) losses: Losses,
    pub(crate) split: SplitBrain,
    /// Whether deleted data has come back.
    pub(crate) has_resurrection: bool,
    /// The number of requests that have been pending for much longer than is usual in this run.
    pub(crate) overdue: usize,
    /// Whether the run ends here, so that its pending requests get no answer.
    pub(crate) is_final: bool,
    /// The stale copies that the workload has left. A sample takes a replay, so this is 0 unless the caller takes one.
    pub(crate) stale_copies: usize,
}

/// The harm that a workload can meet, the gravest first. A scoreboard, a heading and the live caption all follow this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TrafficHarm {
    LostWrites,
    /// Deleted data has come back.
    Resurrection,
    SplitBrain,
    Failures,
    /// Requests are still pending when the run ends.
    Unanswered,
    StaleGets,
    StaleCopies,
}

impl TrafficHarm {
    pub(crate) const ALL: [Self; 7] = [
        Self::LostWrites,
        Self::Resurrection,
        Self::SplitBrain,
        Self::Failures,
        Self::Unanswered,
        Self::StaleGets,
        Self::StaleCopies,
    ];

    /// The property that this harm violates.
    pub(crate) const fn property(self) -> Option<Claim> {
        match self {
            Self::LostWrites => Some(Claim::NoLostWrites),
            Self::Resurrection => Some(Claim::NoResurrection),
            Self::StaleGets => Some(Claim::FreshReads),
            Self::SplitBrain | Self::Failures | Self::Unanswered | Self::StaleCopies => None,
        }
    }
}

/// The kind of request to which all failures belong. Among all requests, an outage of every put would look like a small share.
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

impl Totals {
    pub(crate) fn of(recording: &Recording, snapshot: &Snapshot) -> Self {
        Self::since(recording, 0, snapshot)
    }

    /// As [`Totals::of`], without the requests that had begun by the position `since`.
    pub(crate) fn since(recording: &Recording, since: u64, snapshot: &Snapshot) -> Self {
        let has_resurrection = recording.resurrection(snapshot.position).is_some();
        Self { has_resurrection, ..Self::of_frame(recording, since, snapshot) }
    }

    /// As [`Totals::since`], for a frame of playback, which must not search the run.
    pub(crate) fn of_frame(recording: &Recording, since: u64, snapshot: &Snapshot) -> Self {
        let traffic = recording.traffic_between(since, snapshot.position);
        let due = snapshot.at.as_micros().saturating_sub(patience(&traffic, snapshot.config.timeout));
        Self {
            losses: recording.losses(snapshot),
            split: recording.split_brain_between(since, snapshot.position),
            has_resurrection: recording.known_resurrection(snapshot.position).is_some(),
            overdue: traffic.begun_within(Time::ZERO..Time::ZERO + Span::from_micros(due)).pending,
            is_final: recording.ends_at(snapshot.position),
            stale_copies: 0,
            traffic,
        }
    }

    /// How much of a harm there is: writes, keys, requests or copies. Deleted data that has come back counts as 1.
    pub(crate) fn count(&self, harm: TrafficHarm) -> usize {
        let counts = self.traffic.counts();
        match harm {
            TrafficHarm::LostWrites => self.losses.lost,
            TrafficHarm::Resurrection => self.has_resurrection.into(),
            TrafficHarm::SplitBrain => self.split.keys,
            TrafficHarm::Failures => counts.failed,
            TrafficHarm::Unanswered if self.is_final => counts.pending,
            TrafficHarm::Unanswered => 0,
            TrafficHarm::StaleGets => counts.stale,
            TrafficHarm::StaleCopies => self.stale_copies,
        }
    }

    /// Each harm that has occurred. Pending requests count only if some are overdue, since the others may just have been sent.
    pub(crate) fn harms(&self) -> Vec<TrafficHarm> {
        let has_occurred = |harm: &TrafficHarm| {
            self.count(*harm) > 0 && (*harm != TrafficHarm::Unanswered || self.overdue > 0)
        };
        TrafficHarm::ALL.into_iter().filter(has_occurred).collect()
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
