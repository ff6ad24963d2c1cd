//! What the visitor is doing. Each activity holds its own data, which goes when it ends.

pub(crate) mod answers;
pub(crate) mod challenge;
mod counterexample;
pub(crate) mod guide;
mod lesson;
pub(crate) mod lesson_step;
mod task;
pub(crate) mod topic;
mod transition;
pub(crate) mod tuned;
pub(crate) mod workbench;

use crate::run::Run;
use crate::{Refusal, Session};
use answers::Answers;
use challenge::Trying;
use guide::Guide;
use ringside_sim::challenge::Design;
use ringside_sim::tuning::Choices;
use tuned::Tuning;
use workbench::Workbench;

/// What the visitor is doing.
#[derive(Debug)]
pub(crate) enum Activity {
    /// The playground, or an embed without a lesson or a challenge.
    Free(Guide),
    Lesson(Answers),
    Challenge(Box<Trying>),
    /// An embed whose reader, or whose host's script, changes the story.
    Tuned(Box<Tuning>),
    /// A run that Guarantees has found, in place of the visitor's `own` session.
    Counterexample {
        guide: Guide,
        own: Box<Session>,
    },
    /// A lesson without its questions and tasks, in place of the visitor's `own` session.
    Topic {
        own: Box<Session>,
        /// Those of its last stop. They are kept while the visitor is at another one.
        choices: Choices,
    },
    /// Every control, over one of the others but a topic.
    Workbench(Box<Workbench>),
}

/// How far an activity has come, for Undo.
#[derive(Clone, Debug)]
pub(crate) enum Progress {
    Guide(Guide),
    Answers(Answers),
    Design(Design),
    /// Choices are no actions, so Undo leaves them.
    Tuned,
}

impl Activity {
    /// The activity with which a run opens. A challenge begins later, since that can fail.
    pub(crate) fn of(run: &Run) -> Self {
        if run.lesson().is_some() { Self::Lesson(Answers::default()) } else { Self::Free(Guide::default()) }
    }

    /// Itself, or the one that the workbench covers.
    pub(crate) fn base(&self) -> &Self {
        if let Self::Workbench(workbench) = self { &workbench.over } else { self }
    }

    pub(crate) fn base_mut(&mut self) -> &mut Self {
        if let Self::Workbench(workbench) = self { &mut workbench.over } else { self }
    }

    pub(crate) fn guide(&self) -> Option<&Guide> {
        if let Self::Free(guide) | Self::Counterexample { guide, .. } = self.base() {
            Some(guide)
        } else {
            None
        }
    }

    pub(crate) fn guide_mut(&mut self) -> Option<&mut Guide> {
        if let Self::Free(guide) | Self::Counterexample { guide, .. } = self.base_mut() {
            Some(guide)
        } else {
            None
        }
    }

    pub(crate) fn answers_mut(&mut self) -> Option<&mut Answers> {
        if let Self::Lesson(answers) = self.base_mut() { Some(answers) } else { None }
    }

    pub(crate) fn challenge(&self) -> Option<&Trying> {
        if let Self::Challenge(trying) = self.base() { Some(trying) } else { None }
    }

    pub(crate) fn challenge_mut(&mut self) -> Option<&mut Trying> {
        if let Self::Challenge(trying) = self.base_mut() { Some(trying) } else { None }
    }

    /// Moves it out, and leaves a new playground.
    fn take(&mut self) -> Self {
        std::mem::replace(self, Self::Free(Guide::default()))
    }

    /// Drops what was about a run that has been replaced.
    pub(crate) fn forget_run(&mut self) {
        match self {
            Self::Free(guide) | Self::Counterexample { guide, .. } => *guide = Guide::default(),
            Self::Lesson(_) | Self::Tuned(_) | Self::Topic { .. } => {}
            Self::Challenge(trying) => trying.stop_searching(),
            Self::Workbench(workbench) => workbench.over.forget_run(),
        }
    }

    pub(crate) fn progress(&self) -> Progress {
        match self {
            Self::Free(guide) | Self::Counterexample { guide, .. } => Progress::Guide(guide.clone()),
            Self::Lesson(answers) => Progress::Answers(answers.clone()),
            Self::Challenge(trying) => Progress::Design(trying.design().clone()),
            Self::Tuned(_) | Self::Topic { .. } => Progress::Tuned,
            Self::Workbench(workbench) => workbench.over.progress(),
        }
    }

    pub(crate) fn return_to(&mut self, progress: Progress) -> Result<(), Refusal> {
        match (self.base_mut(), progress) {
            (Self::Free(guide) | Self::Counterexample { guide, .. }, Progress::Guide(earlier)) => {
                *guide = earlier;
            }
            // An answer is no action, so those given since stay.
            (Self::Lesson(answers), Progress::Answers(earlier)) if answers.all().next().is_none() => {
                *answers = earlier;
            }
            (Self::Challenge(trying), Progress::Design(earlier)) if *trying.design() != earlier => {
                trying.try_design(&earlier).map_err(Refusal::failed)?;
            }
            _ => {}
        }
        Ok(())
    }
}

impl Session {
    /// Whether the visitor has the playground's controls, and not those of a lesson, a challenge, the workbench or an embed.
    pub const fn is_playground(&self) -> bool {
        matches!(self.activity, Activity::Free(_) | Activity::Counterexample { .. })
            && !self.run.is_scripted()
    }

    /// The reader's answers; none outside a lesson.
    pub fn answers(&self) -> &Answers {
        static NONE: Answers = Answers::NONE;
        if let Activity::Lesson(answers) = self.activity.base() { answers } else { &NONE }
    }
}
