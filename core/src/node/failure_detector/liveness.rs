//! The liveness of one member: its last heartbeat, and how long it may be silent.

use crate::config::Detector;
use crate::time::{Span, Time};

/// ln 10 in billionths: 2.302585093 (the next digit is a zero).
pub(super) const LN_10: u128 = 2_302_585_093;
pub(super) const BILLION: u128 = 1_000_000_000;
/// Gaps in one half of the window.
const HALF: u32 = 64;

/// The failure detector's state for one member.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Liveness {
    pub(super) up: bool,
    /// When its heartbeat last advanced here, or when monitoring began or resumed after a local pause.
    pub(super) heard: Time,
    /// The silence after which it is suspected.
    pub(super) limit: Span,
    pub(super) gaps: Gaps,
}

/// A sliding window of heartbeat gaps, stored as two sums so that its size is constant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Gaps {
    /// The sum of the 64 gaps before those in `sum`; `None` until there have been 64.
    before: Option<Span>,
    sum: Span,
    /// Below 64.
    count: u32,
}

impl Liveness {
    pub(super) fn new(now: Time, detector: Detector, interval: Span) -> Self {
        let gaps = Gaps::default();
        Self { up: true, heard: now, limit: gaps.limit(detector, interval), gaps }
    }
}

impl Gaps {
    pub(super) const fn is_empty(&self) -> bool {
        self.before.is_none() && self.count == 0
    }

    pub(super) fn add(&mut self, gap: Span) {
        self.sum = self.sum + gap;
        self.count += 1;
        if self.count == HALF {
            *self = Self { before: Some(self.sum), sum: Span::ZERO, count: 0 };
        }
    }

    /// The sum of the gaps, and their number; before the first one, a single gap of `interval`.
    pub(super) fn total(&self, interval: Span) -> (Span, u32) {
        match self.before {
            None if self.count == 0 => (interval, 1),
            None => (self.sum, self.count),
            Some(before) => (before + self.sum, HALF + self.count),
        }
    }

    /// The silence after which a member is suspected, rounded up to whole microseconds, so that phi has reached its
    /// limit then.
    pub(super) fn limit(&self, detector: Detector, interval: Span) -> Span {
        match detector {
            Detector::Off => Span::from_micros(u64::MAX),
            Detector::Timeout(limit) => limit,
            Detector::Phi { thousandths } => {
                let (sum, count) = self.total(interval);
                let means = u128::from(sum.as_micros()) * u128::from(thousandths) * LN_10;
                let limit = means.div_ceil(u128::from(count) * 1_000 * BILLION);
                Span::from_micros(u64::try_from(limit).unwrap_or(u64::MAX))
            }
        }
    }
}
