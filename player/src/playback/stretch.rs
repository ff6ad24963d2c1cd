//! The pace of a comparison from one stop to the next: slow enough for the messages of either side.

use super::flights::{Flight, follow};
use super::pace::{Leg, reading};
use ringside_scene::compare::{Comparison, Progress};
use ringside_sim::Recording;
use std::collections::VecDeque;

/// The rest of the way to the next stop. Its legs end at simulated µs since the last stop.
#[derive(Clone, Debug)]
pub(crate) struct Stretch(VecDeque<Leg>);

impl Stretch {
    /// Plans playback from `from` to the next stop.
    pub(crate) fn of(comparison: &Comparison, left: &Recording, from: Progress) -> Self {
        let times = comparison.flights(left, from.stop);
        let flights: Vec<Flight> = times.iter().map(|(from, to)| Flight::between(*from, *to)).collect();
        let end = comparison.span(from.stop);
        // A workload has the time up to the first message of the next stop's request.
        let first = times.iter().map(|(departure, _)| *departure).fold(end, f64::min).max(from.elapsed);
        let [here, next] =
            [from, Progress::at(from.stop + 1)].map(|progress| comparison.spots(left, progress)[0].position);
        let loaded = left.load_period(next).map(|period| period.begins.max(here));
        let load = loaded.and_then(|position| Leg::scripted(left, position, from.elapsed, first));
        let start = load.map_or(from.elapsed, |leg| leg.until);
        Self(load.into_iter().chain(follow(&flights, start, end)).collect())
    }

    /// As [`Stretch::of`], but it first waits long enough to read the caption at `from`.
    pub(crate) fn after_caption(comparison: &Comparison, left: &Recording, from: Progress) -> Self {
        let lasts = reading(&comparison.caption(left, from).whole(), "");
        let mut stretch = Self::of(comparison, left, from);
        stretch.0.push_front(Leg { until: from.elapsed, lasts, skips: None });
        stretch
    }

    /// The time after a frame; `None` at the next stop.
    pub(crate) fn advance(&mut self, now: f64, frame_ms: f64) -> Option<f64> {
        let (now, _) = Leg::advance(&mut self.0, now, frame_ms);
        (!self.0.is_empty()).then_some(now)
    }
}
