//! Moving between the steps of a scenario that have a `say` text. The names in this file call such a text *words*.

use super::{Playback, To};
use crate::run::Run;
use ringside_sim::What;

impl Playback {
    /// Makes the running clock pause at the next step that has a text: see [`Playback::stop_at_words`].
    pub(crate) const fn await_words(&mut self) {
        self.to_words = true;
    }

    /// Goes to the next step that has a text, or to the end.
    pub(crate) fn go_to_next_words(&mut self, run: &mut Run) {
        self.to_words = false;
        let next = words_between(run, run.position(), u64::MAX).next();
        match next {
            Some(position) => self.go_to(run, position),
            None => self.head_for(run, To::End),
        }
    }

    /// Goes back to the previous step that has a text, or to the beginning. In a lesson it goes to the previous stop.
    pub(crate) fn go_to_previous_words(&mut self, run: &mut Run) {
        if run.lesson().is_some() {
            return self.go_to_previous_stop(run);
        }
        let previous = words_between(run, 0, run.position().saturating_sub(1)).last();
        match previous {
            Some(position) => self.go_to(run, position),
            None => self.go_to_start(run),
        }
    }

    /// After [`Playback::await_words`], pauses at the first step with a text that the clock has passed since position `before`.
    pub(crate) fn stop_at_words(&mut self, run: &mut Run, before: u64) {
        if !self.to_words {
            return;
        }
        let passed = words_between(run, before, run.position()).next();
        if let Some(position) = passed {
            self.go_to(run, position);
        }
        self.to_words = self.playing();
    }
}

/// The positions after `before` and up to `after` at which a step with a text has just happened.
fn words_between(run: &Run, before: u64, after: u64) -> impl Iterator<Item = u64> {
    let recording = run.recording();
    let steps = &recording.scenario().steps;
    let has_text = |what: &What| {
        let What::Act { step: Some(step), .. } = what else { return false };
        steps.get(*step as usize).is_some_and(|step| step.say.is_some())
    };
    let events = recording.trace().events().iter().skip(usize::try_from(before).unwrap_or(usize::MAX));
    let numbered = (before + 1..=after).zip(events);
    numbered.filter(move |(_, event)| has_text(&event.what)).map(|(position, _)| position)
}
