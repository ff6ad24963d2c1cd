//! A reader's work on a design challenge. The page and embeds only lay it out.

mod counterexample;

pub(crate) use counterexample::Finding;

use crate::run::Run;
use crate::stage::control::Control;
use counterexample::Counterexamples;
use ringside_scene::Requirement;
use ringside_sim::challenge::{Attempt, Design, Trial};
use ringside_sim::{Recording, ScenarioFile};

/// A challenge, and the reader's latest settings.
#[derive(Debug)]
pub(crate) struct Challenge {
    trial: Trial,
    /// The challenge's story under those settings.
    attempt: Attempt,
    requirements: Vec<Requirement>,
    reply: Option<Reply>,
    counterexamples: Counterexamples,
}

/// What a reader has said instead of choosing settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reply {
    Impossible,
    GaveUp,
}

/// What the panel of a challenge shows.
#[derive(Clone, Debug)]
pub struct ChallengeState<'a> {
    /// The requirements, under the reader's settings.
    pub requirements: &'a [Requirement],
    /// A control for each setting that the reader may change.
    pub controls: Vec<Control>,
    /// The response to a solution or an answer: a sentence, and the author's explanation if that is due.
    pub verdict: Option<[&'a str; 2]>,
    /// Whether the reader has solved it, or knows that nobody can.
    pub is_done: bool,
    /// Whether the reader has asked for the solution, and has changed nothing since.
    pub has_given_up: bool,
}

impl Challenge {
    /// The error is a clause: the file has no challenge, or its story is too long.
    pub(crate) fn new(file: &ScenarioFile) -> Result<Self, String> {
        let trial = Trial::new(file)?;
        let attempt = trial.attempt(&trial.start())?;
        let requirements = Requirement::all(trial.challenge(), &attempt);
        Ok(Self { trial, attempt, requirements, reply: None, counterexamples: Counterexamples::default() })
    }

    /// The reader's settings.
    pub(crate) const fn design(&self) -> &Design {
        &self.attempt.design
    }

    /// The reader's settings, unless they are the file's own.
    pub(crate) fn own_design(&self) -> Option<&Design> {
        Some(self.design()).filter(|design| **design != self.trial.start())
    }

    /// As [`Challenge::own_design`], if `run` is the story under them.
    pub(crate) fn changed_design(&self, run: &Run) -> Option<&Design> {
        self.own_design().filter(|_| self.is_attempt(run))
    }

    /// Reads changes to the file's own settings as a link has them: `r=2 w=2`. The error is a clause.
    pub(crate) fn parse_design(&self, settings: &str, file: &ScenarioFile) -> Result<Design, String> {
        Design::parse(settings, &self.trial.challenge().tune, file)
    }

    pub(crate) fn solution(&self) -> Option<&Design> {
        self.trial.challenge().solution.as_ref()
    }

    pub(crate) fn try_design(&mut self, design: &Design) -> Result<(), String> {
        self.attempt = self.trial.attempt(design)?;
        self.counterexamples = Counterexamples::default();
        self.requirements = Requirement::all(self.trial.challenge(), &self.attempt);
        // Without a solution the reply stays, since "it cannot be done" is right under any settings.
        if self.solution().is_some() {
            self.reply = None;
        }
        Ok(())
    }

    /// Goes back to the file's own settings, without a reply.
    pub(crate) fn start_over(&mut self) -> Result<(), String> {
        self.try_design(&self.trial.start())?;
        self.reply = None;
        Ok(())
    }

    pub(crate) const fn reply(&mut self, reply: Reply) {
        self.reply = Some(reply);
    }

    /// The story under the reader's settings.
    pub(crate) const fn attempt(&self) -> &Recording {
        &self.attempt.run
    }

    /// Whether `run` is the story under the reader's settings.
    pub(crate) fn is_attempt(&self, run: &Run) -> bool {
        self.attempt().acts() == run.recording().acts() && self.attempt().file() == run.recording().file()
    }

    /// Whether `run` is one of the challenge's own stories. The next attempt replaces such a run, and keeps any other as a branch.
    pub(crate) fn owns(&self, run: &Run) -> bool {
        self.is_attempt(run) || self.is_counterexample(run)
    }

    /// The position in the attempt at which the first requirement fails, or else that of its last answer.
    pub(crate) fn point(&self) -> u64 {
        let failure =
            self.requirements.iter().find_map(|requirement| Some(*requirement.failure.as_ref()?.end()));
        let answers =
            self.attempt().trace().requests().iter().filter_map(|op| Some(op.end.as_ref()?.position));
        failure.or_else(|| answers.max()).unwrap_or(self.attempt().len())
    }

    pub(crate) fn requirement(&self, index: usize) -> Option<&Requirement> {
        self.requirements.get(index)
    }

    pub(crate) fn state<'a>(&'a self, run: &'a Run) -> ChallengeState<'a> {
        let requirements = if self.is_counterexample(run) {
            self.counterexamples.requirements()
        } else {
            &self.requirements
        };
        let words = &run.file().look().words;
        let because = self.trial.challenge().because.as_str();
        let is_possible = self.solution().is_some();
        let verdict = match self.reply {
            // If the author says that it cannot be done, the author's explanation would contradict the solution.
            _ if self.attempt.is_solved() => {
                Some([words.word("All requirements are met."), if is_possible { because } else { "" }])
            }
            Some(Reply::Impossible) if is_possible => Some([words.word("Not quite: it can be done."), ""]),
            Some(Reply::Impossible) => Some([words.word("Right: it cannot be done."), because]),
            Some(Reply::GaveUp) if !is_possible => Some([words.word("There is no solution."), because]),
            Some(Reply::GaveUp) => Some([words.word("The author's solution does not work."), ""]),
            None => None,
        };
        let is_done = self.attempt.is_solved() || self.reply.is_some() && !is_possible;
        let controls = Control::all(self.design(), run.file());
        let has_given_up = self.reply == Some(Reply::GaveUp);
        ChallengeState { requirements, controls, verdict, is_done, has_given_up }
    }

    /// The status line after an attempt or a reply.
    pub(crate) fn announcement(&self, run: &Run) -> String {
        let ChallengeState { requirements, verdict, .. } = self.state(run);
        let met = requirements.iter().filter(|requirement| requirement.is_met).count();
        let count = || format!("Requirements met: {met} of {}.", requirements.len());
        verdict.map_or_else(count, |[lead, _]| lead.to_owned())
    }
}
