//! What the visitor is doing. Each mode holds its own data, which goes when the mode ends. This layer only reads the deck: a mode
//! returns the step that it wants, and `actions` carries that out.
//!
//! The file chooses among free play, a lesson and a challenge. The workbench covers any mode.

pub(crate) mod answers;
mod caveat;
pub(crate) mod challenge;
mod choices;
pub(crate) mod guide;
pub(crate) mod lesson_step;
mod mistake;
pub(crate) mod next;
pub(crate) mod slides;
pub(crate) mod task_button;
pub(crate) mod workbench;

use crate::deck::{Deck, OfRecording};
use crate::playback::Steps;
use crate::playback::outcome::Extent;
use crate::refusal::Refusal;
use crate::run::Run;
use answers::{Answer, Answers};
use challenge::Challenge;
use guide::Guide;
use ringside_sim::challenge::Design;
use ringside_sim::tuning::Choices;
use slides::Interlude;
use workbench::Workbench;

#[derive(Debug)]
pub(crate) struct Activity {
    mode: Mode,
    /// The workbench has every control, and covers the controls of the mode while it is open.
    workbench: Option<Workbench>,
    /// What a lesson shows in place of the current stop's texts.
    interlude: Option<Interlude>,
}

#[derive(Debug)]
pub(crate) enum Mode {
    /// The playground, a counterexample, or an embed with plain controls.
    Free(OfRecording<Guide>),
    /// The reader's answers, and the choices of the last stop, which the page keeps while the clock is elsewhere. An embed keeps none.
    Lesson(Answers, Option<Choices>),
    Challenge(Box<Challenge>),
    /// An embed whose controls are those of the stage's [`Tuning`](crate::Tuning).
    Figure,
}

/// How far a mode has come, for Undo.
#[derive(Clone, Debug)]
pub(crate) enum Progress {
    Guide(Guide),
    Answers(Answers),
    Design(Design),
    /// The mode has only choices. They are not actions, so Undo leaves them.
    Nothing,
}

impl Mode {
    pub(crate) fn free() -> Self {
        Self::Free(OfRecording::default())
    }

    /// The mode with which a run opens. A challenge begins later, since that can fail.
    pub(crate) fn of(run: &Run) -> Self {
        if run.lesson().is_some() {
            Self::Lesson(Answers::default(), Some(Choices::default()))
        } else {
            Self::free()
        }
    }
}

impl Activity {
    pub(crate) const fn new(mode: Mode) -> Self {
        Self { mode, workbench: None, interlude: None }
    }

    /// Switches to another mode. The workbench stays open.
    pub(crate) fn begin(&mut self, mode: Mode) {
        self.mode = mode;
    }

    /// Whether the visitor has the playground's controls, and not those of a lesson, a challenge, the workbench or an embed.
    pub(crate) const fn is_playground(&self, run: &Run) -> bool {
        self.is_free() && !self.is_workbench() && !run.is_scripted()
    }

    /// Whether the mode has no course of its own, as a lesson, a challenge and a figure have.
    pub(crate) const fn is_free(&self) -> bool {
        matches!(self.mode, Mode::Free(_))
    }

    /// Whether the next action would happen under a visitor's [traffic](crate::actions::traffic). The workload of a lesson's task
    /// is played as the lesson says.
    pub(crate) fn has_traffic(&self, deck: &Deck) -> bool {
        let begins = deck.run.traffic_at(deck.stage.own_spot(&deck.run).position);
        begins.is_some_and(|begins| self.is_free() || self.is_workbench() && deck.run.is_own_traffic(begins))
    }

    /// Whether the stage keeps its tab instead of following the story. The ring's panel then shows what the cluster does. The
    /// Datacenters view has no panel, and a counterexample may need the Versions view to show its violation.
    pub(crate) fn keeps_tab(&self, run: &Run) -> bool {
        self.is_playground(run)
            && run.recording().setup().centres.is_empty()
            && run.story().violation().is_none()
    }

    /// Whether an action plays to its end. The workbench and lessons pause at the answer.
    pub(crate) const fn plays_out(&self, run: &Run) -> bool {
        self.is_playground(run) || run.is_scripted()
    }

    /// How far playback follows an action that is played out.
    pub(crate) const fn extent(&self, run: &Run) -> Extent {
        if self.plays_out(run) { Extent::End } else { Extent::LateReplies }
    }

    /// The steps that the visitor takes through the run's story.
    pub(crate) fn steps(&self, run: &Run) -> Steps {
        Steps { origin: run.origin(), has_rests: self.is_playground(run) }
    }

    pub(crate) const fn is_lesson(&self) -> bool {
        matches!(self.mode, Mode::Lesson(..))
    }

    /// The reader's answers; none outside a lesson.
    pub(crate) fn answers(&self) -> &Answers {
        static NONE: Answers = Answers::NONE;
        if let Mode::Lesson(answers, _) = &self.mode { answers } else { &NONE }
    }

    pub(crate) const fn answers_mut(&mut self) -> Option<&mut Answers> {
        if let Mode::Lesson(answers, _) = &mut self.mode { Some(answers) } else { None }
    }

    /// Records an answer in a lesson. Outside a lesson it has no effect.
    pub(crate) fn record(&mut self, answer: Answer) {
        if let Some(answers) = self.answers_mut() {
            answers.take(answer);
        }
        if answer == Answer::Reset {
            self.keep_choices(Choices::default());
        }
    }

    pub(crate) fn challenge(&self) -> Option<&Challenge> {
        if let Mode::Challenge(challenge) = &self.mode { Some(challenge) } else { None }
    }

    pub(crate) fn challenge_mut(&mut self) -> Option<&mut Challenge> {
        if let Mode::Challenge(challenge) = &mut self.mode { Some(challenge) } else { None }
    }

    pub(crate) fn progress(&self, deck: &Deck) -> Progress {
        match &self.mode {
            Mode::Free(guide) => Progress::Guide(guide.get(deck).cloned().unwrap_or_default()),
            Mode::Lesson(answers, _) => Progress::Answers(answers.clone()),
            Mode::Challenge(challenge) => Progress::Design(challenge.design().clone()),
            Mode::Figure => Progress::Nothing,
        }
    }

    /// Returns to an earlier progress, after the deck has returned to the run of that time.
    pub(crate) fn return_to(&mut self, deck: &Deck, progress: Progress) -> Result<(), Refusal> {
        match (&mut self.mode, progress) {
            (Mode::Free(guide), Progress::Guide(earlier)) => *guide = OfRecording::new(deck, earlier),
            // An answer is not an action, so the present answers stay. The earlier ones return only if there are none, as after a reset.
            (Mode::Lesson(answers, _), Progress::Answers(earlier)) if answers.all().next().is_none() => {
                *answers = earlier;
            }
            (Mode::Challenge(challenge), Progress::Design(earlier)) if *challenge.design() != earlier => {
                challenge.try_design(&earlier).map_err(Refusal::failed)?;
            }
            _ => {}
        }
        Ok(())
    }
}
