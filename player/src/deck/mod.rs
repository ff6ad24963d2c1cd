//! The run, its clock and the stage. Replacing the run's recording, opening a comparison and playing each change all three, so this
//! layer holds them together. It knows nothing of what the visitor is doing, nor of Undo.
//!
//! `Deck::change_run` ends whatever referred to the recording that it replaces: it resets the stage and playback, and an `OfRecording`
//! value of a higher layer lapses. The generation changes then too, and hosts key their caches by it.

pub(crate) mod close_up;
mod comparison;
mod manual;
mod playing;

pub(crate) use comparison::no_comparison;

use crate::playback::Playback;
use crate::run::Run;
use crate::stage::Stage;
use ringside_sim::Recording;

#[derive(Debug)]
pub(crate) struct Deck {
    pub(crate) run: Run,
    pub(crate) playback: Playback,
    pub(crate) stage: Stage,
    /// How often [`Deck::change_run`] has replaced the recording.
    replacements: u64,
    /// The traffic, during a close-up.
    waiting: Option<close_up::Waiting>,
}

/// A value that is about one recording. It lapses when [`Deck::change_run`] replaces that recording, so higher layers need no notice.
#[derive(Clone, Debug, Default)]
pub(crate) struct OfRecording<T> {
    replacements: u64,
    value: T,
}

impl<T: Default> OfRecording<T> {
    pub(crate) const fn new(deck: &Deck, value: T) -> Self {
        Self { replacements: deck.replacements, value }
    }

    /// The value, unless it has lapsed.
    pub(crate) fn get(&self, deck: &Deck) -> Option<&T> {
        (self.replacements == deck.replacements).then_some(&self.value)
    }

    /// The value, which is the default again if it has lapsed.
    pub(crate) fn get_mut(&mut self, deck: &Deck) -> &mut T {
        if self.replacements != deck.replacements {
            *self = Self::new(deck, T::default());
        }
        &mut self.value
    }
}

impl Deck {
    pub(crate) fn new(run: Run) -> Self {
        Self { run, playback: Playback::new(), stage: Stage::default(), replacements: 0, waiting: None }
    }

    /// Changes the run. If that replaces its recording, everything that was about the old one ends.
    pub(crate) fn change_run<T>(&mut self, change: impl FnOnce(&mut Run) -> T) -> T {
        let before = self.run.generation();
        let result = change(&mut self.run);
        if self.run.generation() != before {
            self.stage.forget_run();
            self.playback.forget_run();
            self.replacements += 1;
        }
        result
    }

    /// Halts playback and switches to a new run. Returns the status suffix "; the old run is kept", or "" if the old run is empty.
    pub(crate) fn restart(&mut self, name: String, recording: Recording) -> &'static str {
        self.playback.halt();
        self.change_run(|run| run.restart(name, recording))
    }

    /// Replaces the recording of the current branch, which keeps its name.
    pub(crate) fn replace_recording(&mut self, recording: Recording) {
        let name = self.run.branch().name.clone();
        self.change_run(|run| run.replace(name, recording));
    }
}
