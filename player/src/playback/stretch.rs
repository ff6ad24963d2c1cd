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
        let flights: Vec<Flight> = comparison
            .flights(left, from.stop)
            .into_iter()
            .map(|(from, to)| Flight::between(from, to))
            .collect();
        Self(follow(&flights, from.elapsed, comparison.span(from.stop)).into())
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
