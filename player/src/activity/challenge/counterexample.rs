//! Finds and plays another story, in which the reader's settings violate a requirement that they do not guarantee.

use super::Trying;
use crate::Session;
use ringside_scene::{Requirement, text};
use ringside_sim::explore::find::{Found, Refutation};
use ringside_sim::{Recording, ScenarioFile};
use std::collections::BTreeMap;

/// The searches under the reader's present settings.
#[derive(Debug, Default)]
pub(super) struct Counterexamples {
    running: Option<Box<Search>>,
    /// By the index of their requirement.
    found: BTreeMap<usize, ScenarioFile>,
    /// The requirements as they read while a counterexample is on the stage. Empty before the first search.
    pub(super) requirements: Vec<Requirement>,
}

#[derive(Debug)]
struct Search {
    refutation: Refutation,
    requirement: usize,
    /// Whether the counterexample is to open at its violation, instead of playing up to it.
    still: bool,
}

impl Trying {
    pub(crate) fn stop_searching(&mut self) {
        self.counterexamples.running = None;
    }
}

impl Session {
    /// Whether [`Session::watch`] has begun a search that is not over.
    pub fn is_searching(&self) -> bool {
        self.activity.challenge().is_some_and(|trying| trying.counterexamples.running.is_some())
    }

    /// Does a short part of that search. At its end, it plays the counterexample or says that there is none. Returns whether
    /// there is more to do.
    pub fn search_on(&mut self) -> bool {
        let Some(Trying { counterexamples, .. }) = self.activity.challenge_mut() else { return false };
        let Some(mut search) = counterexamples.running.take() else { return false };
        let Some(Found { runs, counterexample, .. }) = search.refutation.advance() else {
            counterexamples.running = Some(search);
            return true;
        };
        if let Some(found) = counterexample {
            let words = self.run.file().look().words.clone();
            counterexamples.found.insert(search.requirement, introduced(&found.file().with_words(words)));
            self.watch_counterexample(search.requirement, search.still);
        } else if runs == 0 {
            self.give_up(
                search.requirement,
                "The search does not try that fault, so it has no counterexample.",
            );
        } else {
            let runs = text::grouped(runs as usize);
            self.give_up(
                search.requirement,
                &format!("No counterexample was found in {runs} runs. That is not a proof."),
            );
        }
        false
    }

    pub(super) fn watch_counterexample(&mut self, requirement: usize, still: bool) {
        self.stop_searching();
        let Some(Trying { trial, attempt, counterexamples, .. }) = self.activity.challenge_mut() else {
            return;
        };
        if counterexamples.requirements.is_empty() {
            counterexamples.requirements = Requirement::beside_another_story(trial.challenge(), attempt);
        }
        if let Some(file) = counterexamples.found.get(&requirement).cloned() {
            return self.play_counterexample(file, still);
        }
        let Some(guarantee) = &attempt.guarantees[requirement] else { return };
        match Refutation::new(&attempt.run, guarantee) {
            Ok(refutation) => {
                counterexamples.running = Some(Box::new(Search { refutation, requirement, still }));
                self.say("Searching for a counterexample …");
            }
            Err(why) => self.give_up(requirement, &format!("There is no counterexample to watch: {why}.")),
        }
    }

    pub(super) fn stop_searching(&mut self) {
        self.activity.challenge_mut().into_iter().for_each(Trying::stop_searching);
    }

    pub(super) fn stages_counterexample(&self) -> bool {
        let staged = self.recording();
        let mut found =
            self.activity.challenge().into_iter().flat_map(|trying| trying.counterexamples.found.values());
        staged.acts().is_empty() && found.any(|file| file == staged.file())
    }

    fn play_counterexample(&mut self, file: ScenarioFile, still: bool) {
        self.end_comparison();
        let (name, run) = ("counterexample".to_owned(), Recording::open(file, Vec::new()));
        if self.stages_attempt() || self.stages_counterexample() || self.run.is_scripted() {
            self.change_run(|staged| staged.replace(name, run));
        } else {
            self.change_run(|staged| staged.restart(name, run));
        }
        self.play_steps(still);
    }

    /// Says beside a requirement why it has nothing to watch.
    fn give_up(&mut self, requirement: usize, sentences: &str) {
        if let Some(trying) = self.activity.challenge_mut() {
            for requirements in [&mut trying.requirements, &mut trying.counterexamples.requirements] {
                let requirement = &mut requirements[requirement];
                requirement.why = format!("{} {sentences}", requirement.why);
                requirement.can_be_watched = false;
            }
        }
        self.say(sentences);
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
