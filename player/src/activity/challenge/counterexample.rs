//! Finds another story, in which the reader's settings violate a requirement that they do not guarantee.

use super::Challenge;
use crate::deck::{Deck, OfRecording};
use crate::playback::Motion;
use crate::run::Run;
use ringside_scene::{Requirement, text};
use ringside_sim::ScenarioFile;
use ringside_sim::explore::find::{Found, Refutation};
use std::collections::BTreeMap;

/// The searches under the reader's present settings.
#[derive(Debug, Default)]
pub(super) struct Counterexamples {
    /// Any change of the run ends the search, since its result would replace that run.
    search: OfRecording<Option<Box<Search>>>,
    /// The stories that were found, by the index of their requirement.
    found: BTreeMap<usize, ScenarioFile>,
    /// The requirements as they read while a counterexample is on the stage. Empty before the first search.
    requirements: Vec<Requirement>,
}

#[derive(Debug)]
struct Search {
    refutation: Refutation,
    requirement: usize,
    /// How the counterexample is to get to its violation.
    motion: Motion,
}

/// The state of the search for a counterexample, and what the deck is to do about it.
pub(crate) enum Finding {
    /// There is more to search.
    Pending,
    /// This story is to be played.
    Story(ScenarioFile, Motion),
    /// There is no counterexample. The sentences say why.
    Nothing(String),
}

impl Counterexamples {
    pub(super) fn requirements(&self) -> &[Requirement] {
        &self.requirements
    }
}

impl Challenge {
    pub(crate) fn is_searching(&self, deck: &Deck) -> bool {
        self.counterexamples.search.get(deck).is_some_and(Option::is_some)
    }

    pub(crate) fn stop_searching(&mut self) {
        self.counterexamples.search = OfRecording::default();
    }

    /// Whether `run` is a counterexample that was found for the present settings.
    pub(super) fn is_counterexample(&self, run: &Run) -> bool {
        let recording = run.recording();
        recording.acts().is_empty()
            && self.counterexamples.found.values().any(|file| file == recording.file())
    }

    /// Looks up the counterexample to a requirement, or begins to search for one. `None` if the requirement names no guarantee.
    pub(crate) fn refute(&mut self, deck: &Deck, requirement: usize, motion: Motion) -> Option<Finding> {
        self.stop_searching();
        if self.counterexamples.requirements.is_empty() {
            self.counterexamples.requirements =
                Requirement::beside_another_story(self.trial.challenge(), &self.attempt);
        }
        if let Some(file) = self.counterexamples.found.get(&requirement) {
            return Some(Finding::Story(file.clone(), motion));
        }
        let guarantee = self.attempt.guarantees[requirement].as_ref()?;
        Some(match Refutation::new(&self.attempt.run, guarantee) {
            Ok(refutation) => {
                *self.counterexamples.search.get_mut(deck) =
                    Some(Box::new(Search { refutation, requirement, motion }));
                Finding::Pending
            }
            Err(why) => self.give_up(requirement, format!("There is no counterexample to watch: {why}.")),
        })
    }

    /// Does a short part of the search; `None` if there is no search.
    pub(crate) fn search_on(&mut self, deck: &Deck) -> Option<Finding> {
        let search = self.counterexamples.search.get_mut(deck).as_mut()?;
        let Some(Found { runs, counterexample, .. }) = search.refutation.advance() else {
            return Some(Finding::Pending);
        };
        let Search { requirement, motion, .. } = **search;
        self.stop_searching();
        if let Some(found) = counterexample {
            let file = introduced(&found.file().with_words(deck.run.file().look().words.clone()));
            self.counterexamples.found.insert(requirement, file.clone());
            return Some(Finding::Story(file, motion));
        }
        let why = if runs == 0 {
            "The search does not try that fault, so it has no counterexample.".to_owned()
        } else {
            format!(
                "No counterexample was found in {} runs. That is not a proof.",
                text::grouped(runs as usize)
            )
        };
        Some(self.give_up(requirement, why))
    }

    /// Says beside a requirement why it has nothing to watch.
    fn give_up(&mut self, requirement: usize, sentences: String) -> Finding {
        for requirements in [&mut self.requirements, &mut self.counterexamples.requirements] {
            let requirement = &mut requirements[requirement];
            requirement.why = format!("{} {sentences}", requirement.why);
            requirement.can_be_watched = false;
        }
        Finding::Nothing(sentences)
    }
}

/// The counterexample, with a first caption that says that it is not the challenge's own story.
fn introduced(file: &ScenarioFile) -> ScenarioFile {
    file.edited(|scenario| {
        if let Some(say) = scenario.steps.first_mut().and_then(|step| step.say.as_mut()) {
            *say = format!("**Another story, with your settings.** {say}");
        }
    })
}
