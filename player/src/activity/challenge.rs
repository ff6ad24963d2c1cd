//! A reader's work on a design challenge. The page and embeds only lay it out.

mod counterexample;

use super::Activity;
use crate::Session;
use crate::playback::outcome::Outcome;
use counterexample::Counterexamples;
use ringside_core::{Level, ReadRepair, Versions};
use ringside_scene::{Requirement, text};
use ringside_sim::ScenarioFile;
use ringside_sim::challenge::{Attempt, Choice, Design, Trial, Tunable};
use ringside_sim::look::Words;
use ringside_sim::vocabulary::LEVELS;

const NO_CHALLENGE: &str = "there is no challenge";

/// A challenge, and the reader's latest settings.
#[derive(Debug)]
pub(crate) struct Trying {
    trial: Trial,
    attempt: Attempt,
    requirements: Vec<Requirement>,
    answer: Option<Answer>,
    counterexamples: Counterexamples,
}

/// What a reader has said instead of choosing settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Answer {
    Impossible,
    GaveUp,
}

/// What the panel of a challenge shows.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ChallengeState<'a> {
    /// The requirements, under the reader's settings.
    pub requirements: &'a [Requirement],
    /// A control for each setting that the reader may change.
    pub controls: Vec<Control>,
    /// The response to a solution or an answer: a sentence, and the author's explanation if that is due.
    pub verdict: Option<[&'a str; 2]>,
    /// Whether the reader has solved it, or knows that nobody can.
    pub is_done: bool,
}

/// The control for one setting.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Control {
    /// The setting.
    pub tunable: Tunable,
    /// Its name.
    pub label: String,
    /// Its values, each with its label. Those of a slider are the numbers from 1.
    pub choices: Vec<(String, String)>,
    /// The index of its present value.
    pub chosen: usize,
    /// Whether it is a slider.
    pub is_slider: bool,
}

impl Control {
    /// The control of each setting of a design.
    pub(crate) fn all(design: &Design, file: &ScenarioFile) -> Vec<Self> {
        let words = &file.look().words;
        let control = |(tunable, value): (Tunable, Choice)| {
            let mut options = design.options(tunable, file.setup());
            options.retain(|choice| *choice == value || is_offered(tunable, *choice, file));
            Self {
                tunable,
                label: name(tunable, words).to_owned(),
                chosen: options.iter().position(|choice| *choice == value).unwrap_or(0),
                choices: options
                    .into_iter()
                    .map(|choice| (choice.to_string(), label(choice, words)))
                    .collect(),
                is_slider: tunable.is_number(file.setup()),
            }
        };
        design.settings().map(control).collect()
    }

    /// Labels each number of a slider by the level that it stands for, if `level` has one.
    pub(crate) fn name_levels(&mut self, words: &Words, level: impl Fn(u32) -> Option<Level>) {
        for (number, (_, text)) in (1..).zip(&mut self.choices) {
            if let Some(word) = level(number).and_then(|level| level_word(level, words)) {
                word.clone_into(text);
            }
        }
    }
}

impl Trying {
    pub(crate) fn new(file: &ScenarioFile) -> Result<Self, String> {
        let trial = Trial::new(file)?;
        let attempt = trial.attempt(&trial.start())?;
        let requirements = Requirement::all(trial.challenge(), &attempt);
        Ok(Self { trial, attempt, requirements, answer: None, counterexamples: Counterexamples::default() })
    }

    pub(crate) const fn design(&self) -> &Design {
        &self.attempt.design
    }

    pub(crate) fn try_design(&mut self, design: &Design) -> Result<(), String> {
        self.attempt = self.trial.attempt(design)?;
        self.counterexamples = Counterexamples::default();
        self.requirements = Requirement::all(self.trial.challenge(), &self.attempt);
        // That it cannot be done stays right under other settings.
        self.answer.take_if(|_| self.trial.challenge().solution.is_some());
        Ok(())
    }

    /// Goes back to the file's own settings, without an answer.
    pub(crate) fn start_over(&mut self) -> Result<(), String> {
        self.try_design(&self.trial.start())?;
        self.answer = None;
        Ok(())
    }
}

impl Session {
    /// Begins the file's challenge, unless that is done. Only a scripted session needs this.
    ///
    /// # Errors
    /// A clause that says why: the file has no challenge, or its story is too long.
    pub fn begin_challenge(&mut self) -> Result<(), String> {
        if self.activity.challenge().is_none() {
            *self.activity.base_mut() = Activity::Challenge(Box::new(Trying::new(self.opened_file())?));
        }
        Ok(())
    }

    /// The state of the challenge; `None` without one.
    pub fn challenge(&self) -> Option<ChallengeState<'_>> {
        let Trying { trial, attempt, requirements, answer, counterexamples } = self.activity.challenge()?;
        let requirements =
            if self.stages_counterexample() { &counterexamples.requirements } else { requirements };
        let (file, challenge) = (self.opened_file(), trial.challenge());
        let (words, because, is_possible) =
            (&file.look().words, challenge.because.as_str(), challenge.solution.is_some());
        let verdict = match answer {
            // The explanation of an author who says that it cannot be done would be wrong here.
            _ if attempt.is_solved() => {
                Some([words.word("All requirements are met."), if is_possible { because } else { "" }])
            }
            Some(Answer::Impossible) if is_possible => Some([words.word("Not quite: it can be done."), ""]),
            Some(Answer::Impossible) => Some([words.word("Right: it cannot be done."), because]),
            Some(Answer::GaveUp) if !is_possible => Some([words.word("There is no solution."), because]),
            Some(Answer::GaveUp) => Some([words.word("The author's solution does not work."), ""]),
            None => None,
        };
        let is_done = attempt.is_solved() || answer.is_some() && !is_possible;
        Some(ChallengeState { requirements, controls: Control::all(&attempt.design, file), verdict, is_done })
    }

    /// Changes one setting of the challenge, repeats its steps, and shows the result.
    ///
    /// # Errors
    /// A clause that says why the reader cannot choose that value, or why the steps cannot be repeated.
    pub fn tune(&mut self, tunable: Tunable, value: &str) -> Result<(), String> {
        let design = self.trying()?.attempt.design.with(tunable, value, self.opened_file().setup())?;
        self.try_design(&design)
    }

    /// As [`Session::tune`], for changes to the file's own settings as a link has them: `r=2 w=2`.
    ///
    /// # Errors
    /// As [`Session::tune`]; also if there is no challenge.
    pub fn tune_all(&mut self, settings: &str) -> Result<(), String> {
        self.begin_challenge()?;
        self.try_design(&Design::parse(settings, &self.trying()?.trial.challenge().tune, self.opened_file())?)
    }

    /// The reader's settings, if the run on the stage is theirs and they are not the file's own.
    pub fn design(&self) -> Option<&Design> {
        let Trying { trial, attempt, .. } = self.activity.challenge().filter(|_| self.stages_attempt())?;
        Some(&attempt.design).filter(|design| **design != trial.start())
    }

    /// Takes the author's solution, or says that there is none.
    ///
    /// # Errors
    /// As [`Session::tune`].
    pub fn show_solution(&mut self) -> Result<(), String> {
        if let Some(solution) = self.trying()?.trial.challenge().solution.clone() {
            self.try_design(&solution)?;
        }
        self.answer_challenge(Answer::GaveUp)
    }

    /// Answers that no settings meet the requirements.
    ///
    /// # Errors
    /// There is no challenge.
    pub fn say_impossible(&mut self) -> Result<(), String> {
        self.answer_challenge(Answer::Impossible)
    }

    /// Shows the run under the reader's settings, where the first requirement fails or else at its last answer.
    pub fn show_attempt(&mut self) {
        let Some(Trying { attempt, requirements, .. }) = self.activity.challenge() else { return };
        let failure = requirements.iter().find_map(|requirement| Some(*requirement.failure.as_ref()?.end()));
        let answers = attempt.run.trace().requests().iter().filter_map(|op| Some(op.end.as_ref()?.position));
        let position = failure.or_else(|| answers.max()).unwrap_or(attempt.run.len());
        self.stage_attempt(false);
        self.go_to(position);
    }

    /// Plays up to the failure of the requirement with this index. With `still`, it jumps there.
    ///
    /// If the requirement holds but is not guaranteed, this begins the search for a counterexample, which plays once
    /// [`Session::search_on`] has found it.
    pub fn watch(&mut self, index: usize, still: bool) {
        let requirement = self.activity.challenge().and_then(|trying| trying.requirements.get(index));
        let Some(requirement) = requirement.filter(|requirement| requirement.can_be_watched) else { return };
        let Some(failure) = requirement.failure.clone() else {
            return self.watch_counterexample(index, still);
        };
        self.stop_searching();
        self.stage_attempt(false);
        self.go_to(if still { *failure.end() } else { *failure.start() });
        if !still {
            self.play_to(Outcome::Reached(*failure.end()), Vec::new());
        }
    }

    fn trying(&self) -> Result<&Trying, String> {
        self.activity.challenge().ok_or_else(|| NO_CHALLENGE.to_owned())
    }

    fn answer_challenge(&mut self, answer: Answer) -> Result<(), String> {
        self.activity.challenge_mut().ok_or(NO_CHALLENGE)?.answer = Some(answer);
        self.announce_challenge();
        Ok(())
    }

    fn try_design(&mut self, design: &Design) -> Result<(), String> {
        let replaces = self.stages_attempt() || self.stages_counterexample();
        self.activity.challenge_mut().ok_or(NO_CHALLENGE)?.try_design(design)?;
        self.stage_attempt(replaces);
        self.show_attempt();
        self.announce_challenge();
        Ok(())
    }

    fn announce_challenge(&mut self) {
        let Some(ChallengeState { requirements, verdict, .. }) = self.challenge() else { return };
        let met = requirements.iter().filter(|requirement| requirement.is_met).count();
        let count = || format!("Requirements met: {met} of {}.", requirements.len());
        self.say(verdict.map_or_else(count, |[lead, _]| lead.to_owned()));
    }

    pub(crate) fn stages_attempt(&self) -> bool {
        let (staged, attempt) =
            (self.recording(), self.activity.challenge().map(|trying| &trying.attempt.run));
        attempt.is_some_and(|run| run.acts() == staged.acts() && run.file() == staged.file())
    }

    /// Puts the attempt's run on the stage. The run that is there is kept as a branch, unless this `replaces` it.
    fn stage_attempt(&mut self, replaces: bool) {
        self.end_comparison();
        let (Some(Trying { attempt, .. }), is_staged) = (self.activity.challenge(), self.stages_attempt())
        else {
            return;
        };
        if is_staged && self.recording().len() >= attempt.run.len() {
            return;
        }
        let (name, run) = (attempt.design.to_string(), attempt.run.clone());
        if is_staged || replaces || self.stages_counterexample() || self.run.is_scripted() {
            self.change_run(|staged| staged.replace(name, run));
        } else {
            self.change_run(|staged| staged.restart(name, run));
        }
    }
}

fn name(tunable: Tunable, words: &Words) -> &str {
    match tunable {
        Tunable::N => words.word("N"),
        Tunable::R => words.word("R"),
        Tunable::W => words.word("W"),
        Tunable::Quorum => words.word("Sloppy quorum"),
        Tunable::Versions => words.word("Conflicts"),
        Tunable::ReadRepair | _ => words.word("Read repair"),
    }
}

/// The author's word for a level; `None` if the author hides it.
fn level_word(level: Level, words: &Words) -> Option<&str> {
    let (label, _) = LEVELS.iter().find(|(_, known)| *known == level)?;
    Some(words.word(label)).filter(|word| !word.is_empty())
}

/// Whether a value gets a button. A level has none if the author hides its word, or if it repeats another one: with a single
/// datacenter, `local-quorum` is `quorum`. Of two such levels, the kind that the file uses stays.
fn is_offered(tunable: Tunable, choice: Choice, file: &ScenarioFile) -> bool {
    let Choice::Level(level) = choice else { return true };
    let config = &file.setup().config;
    let own = if tunable == Tunable::R { config.reads() } else { config.writes() };
    let is_distinct = match level {
        _ if file.setup().centres.len() > 1 => true,
        Level::One | Level::LocalOne | Level::Quorum | Level::LocalQuorum => {
            level.is_local() == own.is_local()
        }
        Level::EachQuorum => false,
        Level::All | Level::Any | Level::Count(_) => true,
    };
    level == own || is_distinct && level_word(level, &file.look().words).is_some()
}

fn label(choice: Choice, words: &Words) -> String {
    let label = match choice {
        Choice::Versions(Versions::Dotted) => words.word("Keep siblings"),
        Choice::Versions(Versions::LastWriteWins) => words.word("Last write wins"),
        Choice::ReadRepair(ReadRepair::Off) => words.word("Off"),
        Choice::ReadRepair(ReadRepair::Async) => words.word("After the answer"),
        Choice::ReadRepair(ReadRepair::Blocking) => words.word("Before the answer"),
        Choice::Level(level)
            if let Some(word) = level_word(level, words).filter(|word| *word != choice.to_string()) =>
        {
            word
        }
        Choice::Number(_) | Choice::Level(_) | Choice::Quorum(_) | Choice::Versions(_) | _ => {
            return text::capital(&choice.to_string());
        }
    };
    label.to_owned()
}
