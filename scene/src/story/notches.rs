//! The scale of a player's scrubber. A long wait has thousands of events and nothing to see, so each beat gets only a few *notches*.
//! A workload's notches divide its time evenly, as the bars of its timeline do.

use super::load::Load;
use super::{Beat, Story};
use ringside_core::Span;
use ringside_sim::Recording;
use ringside_sim::lesson::Spot;

/// The most notches of a beat.
const OF_BEAT: u64 = 12;
/// The most notches of a workload, which is more than a scrubber has pixels.
const OF_WORKLOAD: u64 = 1_000;

/// A part of the scale: one beat, or all beats of a workload.
struct Stretch {
    start: Spot,
    end: Spot,
    /// Whether the notches divide its time, and not its events.
    is_timed: bool,
}

impl Story {
    /// The notch at or before a moment.
    #[must_use]
    pub fn notch(&self, recording: &Recording, spot: Spot) -> u64 {
        self.stretches(recording).map(|stretch| stretch.passed(spot)).sum()
    }

    /// The notch at the end of the run, which is the length of the scale.
    #[must_use]
    pub fn last_notch(&self, recording: &Recording) -> u64 {
        self.stretches(recording).map(|stretch| stretch.notches()).sum()
    }

    /// The first moment of a [notch](Self::notch).
    #[must_use]
    pub fn spot_of_notch(&self, recording: &Recording, mut notch: u64) -> Spot {
        for stretch in self.stretches(recording) {
            if notch < stretch.notches() {
                return stretch.spot(recording, notch);
            }
            notch -= stretch.notches();
        }
        spot_at(recording, self.read)
    }

    fn stretches(&self, recording: &Recording) -> impl Iterator<Item = Stretch> {
        let mut groups = self.beats.chunk_by(|beat, next| beat.is_timed() && next.is_timed()).peekable();
        let stretches = std::iter::from_fn(move || {
            let first = groups.next()?[0];
            let start = spot_at(recording, first.position);
            let end = spot_at(recording, groups.peek().map_or(self.read, |next| next[0].position));
            Some(Stretch { start, end, is_timed: first.is_timed() && start.at < end.at })
        });
        stretches.filter(|stretch| stretch.start.position < stretch.end.position)
    }
}

impl Beat {
    /// Whether a workload runs after this beat. That of a lesson has no [`Load`].
    fn is_timed(&self) -> bool {
        match self.load {
            Load::Scripted | Load::Live => true,
            Load::None => self.is_workload(),
            Load::Ended => false,
        }
    }
}

impl Stretch {
    /// The way from the start to a moment of this stretch, in µs or in events.
    fn way_to(&self, spot: Spot) -> u64 {
        if self.is_timed {
            spot.at.max(self.start.at).since(self.start.at).as_micros()
        } else {
            spot.position - self.start.position
        }
    }

    fn notches(&self) -> u64 {
        let events = self.end.position - self.start.position;
        events.min(self.way_to(self.end)).min(if self.is_timed { OF_WORKLOAD } else { OF_BEAT })
    }

    fn passed(&self, spot: Spot) -> u64 {
        if spot.position < self.start.position {
            0
        } else if spot.position < self.end.position {
            (self.way_to(spot) * self.notches() / self.way_to(self.end)).min(self.notches() - 1)
        } else {
            self.notches()
        }
    }

    fn spot(&self, recording: &Recording, notch: u64) -> Spot {
        let way = (notch * self.way_to(self.end)).div_ceil(self.notches());
        if self.is_timed && notch > 0 {
            let at = self.start.at + Span::from_micros(way);
            Spot { position: recording.position_at(at), at }
        } else {
            spot_at(recording, self.start.position + way)
        }
    }
}

fn spot_at(recording: &Recording, position: u64) -> Spot {
    Spot { position, at: recording.trace().time_of(position) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, builtin, ms};

    #[test]
    fn every_beat_outside_a_workload_has_a_notch_and_every_notch_its_own_moment() {
        let mut shortened = 0;
        for (name, Run { recording, .. }) in builtin() {
            let story = Story::of(&recording);
            let last = story.last_notch(&recording);
            let notch = |spot| story.notch(&recording, spot);
            assert!((0..=last).all(|it| notch(story.spot_of_notch(&recording, it)) == it), "{name}");
            let beats = story.beats.iter().filter(|beat| !beat.is_timed()).map(|beat| beat.position);
            let mut spots = beats.chain([recording.len()]).map(|position| spot_at(&recording, position));
            assert!(spots.all(|it| story.spot_of_notch(&recording, notch(it)) == it), "{name}");
            shortened += usize::from(last * 3 < recording.len());
        }
        assert!(shortened > 0);
    }

    #[test]
    fn each_second_of_a_workload_has_the_same_part_of_the_scale() {
        for (rate, fault) in [(100, "crash = 'D'"), (20, "pause = 'D'"), (300, "partition = [['A', 'B']]")] {
            let Run { recording, .. } = Run::of_file(&format!(
                "ringside = 2
                cluster.quorum = 'strict'
                step = [{{ workload = {{ rate = {rate}, for = '8s' }} }}, {{ at = '1s', crash = 'C' }}, {{ at = '3s', {fault} }},
                    {{ at = '4s', get = {{ key = 'k', via = 'A' }} }}, {{ at = '6s', restart = 'C' }}]"
            ));
            let story = Story::of(&recording);
            let notch = |second: u64| {
                let at = ms(second * 1_000);
                story.notch(&recording, Spot { position: recording.position_at(at), at })
            };
            for second in 1..7 {
                let part = (notch(second + 1) - notch(second)) as f64 / story.last_notch(&recording) as f64;
                assert!((0.09..0.13).contains(&part), "{fault}: second {second} has {part}");
            }
        }
    }
}
