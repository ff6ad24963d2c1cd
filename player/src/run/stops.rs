//! The stops of a run's lesson. They follow from the run and its place alone, so stepping, scrubbing and branching need no
//! special case for lessons.

use super::Run;
use ringside_sim::lesson::{Lesson, Spot, Stop};

impl Run {
    pub(crate) fn lesson(&self) -> Option<&Lesson> {
        self.recording().scenario().lesson.as_ref().filter(|_| !self.scripted)
    }

    /// The places of the stops, as far as the run is simulated.
    pub(crate) fn spots(&self) -> Vec<Option<Spot>> {
        self.lesson().map(|lesson| lesson.spots(self.recording())).unwrap_or_default()
    }

    /// The number of stops that are reached.
    pub(crate) fn lesson_step(&self) -> usize {
        let last = self.spots().iter().rposition(|spot| spot.is_some_and(|spot| self.has_reached(spot)));
        last.map_or(0, |last| last + 1)
    }

    /// The last stop that is reached, with its index.
    pub(crate) fn stop(&self) -> Option<(usize, &Stop)> {
        let number = self.lesson_step().checked_sub(1)?;
        Some((number, self.lesson()?.stops.get(number)?))
    }

    /// The index of the stop at exactly this moment.
    pub(crate) fn stop_here(&self) -> Option<usize> {
        let number = self.lesson_step().checked_sub(1)?;
        (self.spots()[number] == Some(self.spot())).then_some(number)
    }

    /// The first stop on the way to `now`, in simulated µs.
    pub(crate) fn stop_on_the_way(&self, now: f64) -> Option<(usize, Spot)> {
        let ahead = |spot: &Spot| !self.has_reached(*spot) && spot.at.as_micros() as f64 <= now;
        let spots = self.spots();
        let mut known = spots.iter().enumerate().filter_map(|(number, spot)| Some((number, (*spot)?)));
        known.find(|(_, spot)| ahead(spot))
    }

    fn has_reached(&self, spot: Spot) -> bool {
        spot.position <= self.position() && spot.at <= self.time()
    }
}
