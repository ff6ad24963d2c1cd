//! The scale of a player's scrubber. A long wait has thousands of events and nothing to see, so each beat gets only a few *notches*.

use super::Story;
use std::ops::Range;

/// The most notches of a beat, other than one of a workload.
const MOST: u64 = 12;

impl Story {
    /// The notch at or before a position. That of the run's last position is the length of the scale.
    #[must_use]
    pub fn notch(&self, position: u64) -> u64 {
        let passed = |(events, notches): (Range<u64>, u64)| {
            (position.clamp(events.start, events.end) - events.start) * notches / (events.end - events.start)
        };
        self.spans().map(passed).sum()
    }

    /// The first position of a [notch](Self::notch).
    #[must_use]
    pub fn position_of_notch(&self, mut notch: u64) -> u64 {
        for (events, notches) in self.spans() {
            if notch < notches {
                return events.start + (notch * (events.end - events.start)).div_ceil(notches);
            }
            notch -= notches;
        }
        self.read
    }

    /// The positions from each beat to the next, with their number of notches.
    fn spans(&self) -> impl Iterator<Item = (Range<u64>, u64)> {
        let ends = self.beats.iter().skip(1).map(|next| next.position).chain([self.read]);
        self.beats.iter().zip(ends).filter(|(beat, end)| beat.position < *end).map(|(beat, end)| {
            let events = end - beat.position;
            (beat.position..end, if beat.is_workload() { events } else { events.min(MOST) })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::builtin;

    #[test]
    fn every_beat_has_a_notch_and_every_notch_its_own_position() {
        let mut shortened = 0;
        for (name, run) in builtin() {
            let story = Story::of(&run.recording);
            let last = story.notch(run.end());
            assert!((0..=last).all(|notch| story.notch(story.position_of_notch(notch)) == notch), "{name}");
            let mut positions = story.beats.iter().map(|beat| beat.position).chain([run.end()]);
            assert!(positions.all(|it| story.position_of_notch(story.notch(it)) == it), "{name}");
            shortened += usize::from(last * 3 < run.end());
        }
        assert!(shortened > 0);
    }
}
