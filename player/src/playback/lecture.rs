//! The steps of a lecture: the steps of the scenario that have a text.

use crate::Session;
use ringside_sim::What;

impl Session {
    /// Plays to the next scenario step that has a text, or to the end. It jumps there if the clock is already running, or with `still`
    /// (reduced motion). In a lesson, use [`Session::next_stop`] instead.
    pub fn next_words(&mut self, still: bool) {
        if !still && !self.playing() && !self.at_end() {
            self.play();
            self.playback.stop_at_words(true);
            return;
        }
        self.playback.stop_at_words(false);
        let next = self.words_between(self.position(), u64::MAX).next();
        match next {
            Some(position) => self.go_to(position),
            None => self.go_to_end(),
        }
    }

    /// Goes back to the previous step of the scenario that has a text, or to the beginning. In a lesson it goes to the
    /// previous stop.
    pub fn previous_words(&mut self) {
        if self.lesson().is_some() {
            return self.previous_stop();
        }
        let before = self.words_between(0, self.position().saturating_sub(1)).last();
        match before {
            Some(position) => self.go_to(position),
            None => self.go_to_start(),
        }
    }

    /// During [`Session::next_words`], pauses at the first step with a text that the clock has passed since position `before`.
    pub fn stop_at_words(&mut self, before: u64) {
        if !self.playback.stops_at_words() {
            return;
        }
        let passed = self.words_between(before, self.position()).next();
        if let Some(position) = passed {
            self.go_to(position);
        }
        self.playback.stop_at_words(self.playing());
    }

    /// The positions after `before` and up to `after` at which a step with a text has just happened.
    fn words_between(&self, before: u64, after: u64) -> impl Iterator<Item = u64> {
        let recording = self.recording();
        let steps = &recording.scenario().steps;
        let speaks = |what: &What| {
            let What::Act { step: Some(step), .. } = what else { return false };
            steps.get(*step as usize).is_some_and(|step| step.say.is_some())
        };
        let events = recording.trace().events.iter().skip(usize::try_from(before).unwrap_or(usize::MAX));
        let numbered = (before + 1..=after).zip(events);
        numbered.filter(move |(_, event)| speaks(&event.what)).map(|(position, _)| position)
    }
}
