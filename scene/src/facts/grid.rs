//! The *grid* of a workload's timeline: the equal stretches of time, called *bars*, that all its rows share.

use super::load::{Schedule, final_count};
use crate::View;
use ringside_core::{Span, Time};
use std::ops::Range;

const MOST_BARS: u64 = 30;
const SECOND: u64 = 1_000_000;
/// The axis of a longer workload begins with this length, and doubles when it is full. Its first bars would be slivers otherwise.
const FIRST_AXIS: u64 = 30 * SECOND;
/// From this length on, a bar has whole seconds.
const BY_SECONDS: u64 = 8 * SECOND;
/// While a workload runs, a picture's numbers cover up to this much time, or else two bars. The last bar may have just begun.
const RECENT: Span = Span::from_secs(3);

#[derive(Clone, Copy)]
pub(crate) struct Grid {
    /// The beginning of the first workload that is counted.
    pub(crate) start: Time,
    /// The length of one bar.
    pub(crate) step: Span,
    pub(crate) bars: u64,
    /// The number of requests in a bar at the highest rate.
    pub(crate) full: usize,
    /// The numbers of puts and of gets that are planned for a bar at their lowest rate; 0 if there are none.
    pub(crate) planned: [u64; 2],
}

impl Grid {
    /// The grid at a view's moment. The `opposite` side of a comparison gets the same bars. `None` if no workload has begun.
    pub(crate) fn of(view: &View<'_>, opposite: Option<&View<'_>>) -> Option<Self> {
        let own = Schedule::shown(view)?;
        let other = opposite.and_then(Schedule::shown);
        let both = || [&own].into_iter().chain(&other);
        let length =
            both().map(Schedule::times).map(|times| times.end.since(times.start).as_micros()).max()?;
        let elapsed =
            |view: &View<'_>| Some(view.snapshot.at.since(Schedule::shown(view)?.times().start).as_micros());
        let elapsed = elapsed(view).max(opposite.and_then(elapsed))?;
        let length = length.min(FIRST_AXIS * elapsed.div_ceil(FIRST_AXIS).next_power_of_two());
        let rate = both().map(|it| it.rates()[1]).max()?;
        // A bar that is shorter than the time between two requests would be empty, as if the clients had paused.
        let shortest = if length >= BY_SECONDS { SECOND } else { SECOND.div_ceil(rate) };
        let step = round_time(length.div_ceil(MOST_BARS).max(shortest));
        let sending = both().map(Schedule::sending_time).max()?.as_micros();
        Some(Self {
            start: own.times().start,
            step: Span::from_micros(step),
            bars: length.div_ceil(step).max(1),
            full: rate.saturating_mul(step.min(sending)).div_ceil(SECOND) as usize,
            planned: own.fewest_within(Span::from_micros(step)),
        })
    }

    /// The time at which a bar begins, and the one before it ends.
    pub(crate) fn edge(&self, bar: u64) -> Time {
        self.start + self.length_of(bar)
    }

    pub(crate) const fn length_of(&self, bars: u64) -> Span {
        Span::from_micros(self.step.as_micros() * bars)
    }

    /// The number of bars that have ended by a time.
    pub(crate) fn ended_by(&self, time: Time) -> u64 {
        (time.max(self.start).since(self.start).as_micros() / self.step.as_micros()).min(self.bars)
    }

    /// The current bar and those just before it; `None` once the workload has ended.
    pub(crate) fn recent(&self, view: &View<'_>) -> Option<Range<u64>> {
        let bars = (RECENT.as_micros() / self.step.as_micros()).max(2);
        let begun = (self.ended_by(view.snapshot.at) + 1).min(self.bars);
        (view.is_under_load() && final_count(view).is_none()).then(|| begun.saturating_sub(bars)..begun)
    }

    /// The times at which a shorter axis was full, before it doubled.
    pub(crate) fn doublings(&self) -> impl Iterator<Item = Time> {
        let lengths = std::iter::successors(Some(FIRST_AXIS), |length| length.checked_mul(2));
        let lengths = lengths.map(Span::from_micros).take_while(|length| *length < self.length_of(self.bars));
        lengths.map(|length| self.start + length)
    }
}

/// The shortest round time of at least this many µs: 1, 2 or 5 of a decimal unit, or a part of a minute, an hour or a day.
pub(crate) fn round_time(least: u64) -> u64 {
    const SECONDS: [u64; 12] = [10, 20, 30, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600, 43_200];
    const DAY: u64 = 86_400 * SECOND;
    let decimal = (0..=SECOND.ilog10()).flat_map(|power| [1, 2, 5].map(|factor| factor * 10_u64.pow(power)));
    let mut round = decimal.chain(SECONDS.map(|seconds| seconds * SECOND));
    round.find(|time| *time >= least).unwrap_or_else(|| least.next_multiple_of(DAY))
}
