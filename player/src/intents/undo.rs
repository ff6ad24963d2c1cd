//! Undo, and the rule that a refusal changes nothing. Both return to what was noted before an action.

use crate::activity::Progress;
use crate::run::{Mark, Run};
use crate::stage::Stage;
use crate::stage::status::{Status, StatusKind};
use crate::{Action, Bookmark, Quorum, Refusal, Restart, RingChange, Session, Setting, label};
use ringside_scene::{Movable, StageView, Waypoint};
use ringside_sim::Recording;
use ringside_sim::challenge::Tunable;
use ringside_sim::lesson::Spot;
use std::mem::{Discriminant, discriminant};

pub(crate) const NOTHING_TO_UNDO: &str = "Nothing to undo: there was no manual action.";
/// The most actions that are remembered. Beyond them, Undo takes back the run's manual actions one by one.
const MOST: usize = 200;

/// The actions that Undo can take back, oldest first.
#[derive(Debug, Default)]
pub(crate) struct History {
    pub(super) entries: Vec<Entry>,
    /// The control that the last action moved, while a further move of it counts as the same action.
    moving: Option<Moved>,
}

/// What was there before an action.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    /// The action, in a few words.
    pub(super) label: String,
    pub(super) bookmark: Bookmark,
    /// `None` for an action from before a reload.
    pub(super) checkpoint: Option<Checkpoint>,
}

/// What a bookmark does not hold.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    /// The branch that the action renames or removes, if any, and then the current one.
    branches: Vec<Mark>,
    /// See [`Session::own_spot`].
    spot: Spot,
    step: Option<Waypoint>,
    progress: Progress,
}

/// A control with several values.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Moved {
    Quorum(Quorum),
    Named(String),
    Position(Movable),
    Tokens,
    Restart(Discriminant<Restart>),
    Tunable(Tunable),
}

impl Moved {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are buttons")]
    fn by(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Set(Setting::Quorum(which, _)) => Self::Quorum(*which),
            Action::Set(Setting::Named(name, ..)) => Self::Named(name.clone()),
            Action::Ring(RingChange::Move(what, _)) => Self::Position(what.clone()),
            Action::Ring(RingChange::Tokens(_) | RingChange::TokensOf(_)) => Self::Tokens,
            Action::Restart(Restart::Seed(_)) => return None,
            Action::Restart(Restart::Setup(name, ..)) => Self::Named((*name).to_owned()),
            Action::Restart(restart) => Self::Restart(discriminant(restart)),
            Action::Tune(tunable, _) => Self::Tunable(*tunable),
            _ => return None,
        })
    }
}

impl History {
    /// Makes the next move of a control an action of its own.
    pub(crate) fn end_move(&mut self) {
        self.moving = None;
    }
}

impl Session {
    /// Makes a change or, if that is refused halfway, none.
    pub(super) fn all_or_nothing(
        &mut self,
        change: impl FnOnce(&mut Self) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let branch = self.run.mark(self.branch());
        let progress = self.activity.progress();
        let stage = self.stage.clone();
        let playback = self.playback.clone();
        let inputs = self.inputs.clone();
        let status = self.status.clone();
        let moving = self.history.moving.clone();
        let Err(refusal) = change(self) else { return Ok(()) };
        // `change_run` would end the modes that are restored here.
        self.run.restore(&branch);
        self.activity.return_to(progress)?;
        self.set_stage(stage);
        self.playback = playback;
        self.inputs = inputs;
        self.status = status;
        self.history.moving = moving;
        Err(refusal)
    }

    /// Carries out an action, and notes what was there before if it has changed anything.
    pub(super) fn undoably(&mut self, action: Action) -> Result<(), Refusal> {
        self.inputs.slider = None;
        let moved = Moved::by(&action);
        let continues = moved.is_some() && moved == self.history.moving && !self.branch().named;
        let other =
            if let Action::RenameBranch(id, _) | Action::RemoveBranch(id) = action { Some(id) } else { None };
        // Undo should not return to the middle of the action before.
        if other.is_none() && !matches!(action, Action::OnMessage(..) | Action::CopyBranch) {
            let is_watching = self.playing() && self.is_playground() && self.comparison().is_none();
            self.skip_to_outcome();
            if is_watching {
                self.go_to_end_of_action();
            }
        }
        let bookmark = self.bookmark();
        let checkpoint = self.checkpoint(other);
        let fixed_label = fixed_label(self.recording(), &action);
        let branch = self.branch().id;
        let before = self.standing(other);
        self.carry_out(action, continues)?;
        if self.standing(other) == before {
            return Ok(());
        }
        let label = fixed_label.unwrap_or_else(|| match self.recording().acts().last() {
            Some(last) if self.branch().id == branch && self.design().is_none() => {
                label(self.recording(), &last.act)
            }
            Some(_) | None => self.branch().name.clone(),
        });
        let entries = &mut self.history.entries;
        match entries.last_mut().filter(|_| continues) {
            Some(last) => last.label = label,
            None => entries.push(Entry { label, bookmark, checkpoint: Some(checkpoint) }),
        }
        entries.drain(..entries.len().saturating_sub(MOST));
        self.history.moving = moved;
        Ok(())
    }

    /// Differs after any action that had an effect. `other` is the branch that the action is about.
    fn standing(&self, other: Option<u32>) -> (u64, Option<String>, Option<String>) {
        let other = self.branches().iter().find(|branch| Some(branch.id) == other);
        (self.generation(), self.versus(), other.map(|branch| branch.name.clone()))
    }

    fn checkpoint(&self, other: Option<u32>) -> Checkpoint {
        let other = self.branches().iter().filter(|branch| Some(branch.id) == other);
        Checkpoint {
            branches: other.chain([self.branch()]).map(|branch| self.run.mark(branch)).collect(),
            spot: self.own_spot(),
            step: self.playback.waypoint(&self.run),
            progress: self.activity.progress(),
        }
    }

    pub(super) fn take_back(&mut self) -> Result<(), Refusal> {
        self.inputs.slider = None;
        self.history.end_move();
        let Some(Entry { label, bookmark, checkpoint }) = self.history.entries.last().cloned() else {
            return self.take_back_unnoted();
        };
        if checkpoint.is_some() {
            self.rewind()?;
            self.restage(&bookmark)?;
        } else {
            self.reopen(&bookmark)?;
        }
        self.history.entries.pop();
        self.status = Status::new(StatusKind::Undone, format!("Undone: {label}."));
        Ok(())
    }

    /// Takes back what came with a link.
    fn take_back_unnoted(&mut self) -> Result<(), Refusal> {
        if self.comparison().is_some() {
            self.end_comparison();
            self.status = Status::new(StatusKind::Undone, "Undone: Compare.");
            return Ok(());
        }
        self.playback.halt();
        // The manual actions of the opening and of a challenge are not the visitor's.
        let said =
            (!self.is_opening() && !self.stages_attempt()).then(|| self.change_run(Run::undo)).flatten();
        self.status = Status::new(StatusKind::Undone, said.ok_or_else(|| Refusal::new(NOTHING_TO_UNDO))?);
        Ok(())
    }

    /// Returns the run and the activity to where they were before the last action, which stays in the history.
    pub(crate) fn rewind(&mut self) -> Result<(), Refusal> {
        let Some(checkpoint) = self.history.entries.last().and_then(|entry| entry.checkpoint.clone()) else {
            return Ok(());
        };
        self.end_comparison();
        self.return_to_run();
        self.playback.stop();
        self.change_run(|run| checkpoint.branches.iter().for_each(|branch| run.restore(branch)));
        self.run.move_to_spot(checkpoint.spot);
        if let Some(step) = checkpoint.step {
            self.playback.narrate_step(step);
        }
        self.activity.return_to(checkpoint.progress)?;
        self.end_tour();
        Ok(())
    }

    /// Shows what the stage showed before the action. A tab that was picked since stays. So does a typed key, except in the
    /// playground, whose field names the key of the picture.
    fn restage(&mut self, before: &Bookmark) -> Result<(), Refusal> {
        self.inputs.key =
            self.inputs.key.take().filter(|_| !self.is_playground()).or_else(|| before.typed_key());
        if let Some(versus) = &before.versus {
            let spot = self.run.spot();
            self.compare_story(Some(versus))?;
            if let Stage::Compared(compared) = &mut self.stage {
                compared.before = spot;
            }
        } else if before.looks_up {
            self.look_up();
        }
        // The worst case appears while a slider is dragged, so it is part of that action.
        if self.inputs.view.is_none() && !self.shows_guarantees() {
            self.inputs.view = before.view.filter(|view| *view != StageView::WHAT_IF);
        }
        Ok(())
    }
}

/// The label of an action in the visitor's words; `None` if it is named after its branch, or after the manual action that it adds.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other actions are named after their result")]
fn fixed_label(recording: &Recording, action: &Action) -> Option<String> {
    Some(match action {
        Action::Ask(request) => request.label(),
        Action::Act(act) => label(recording, act),
        Action::Experiment(experiment, ..) => experiment.label().to_owned(),
        Action::Set(Setting::Quorum(which, to)) => format!("{} = {to}", which.name()),
        Action::Set(Setting::ReadAndWrite(r, w)) => format!("R = {r}, W = {w}"),
        Action::Set(Setting::Named(name, word, _)) => format!("{name} = {word}"),
        Action::Compare(_) => "Compare".to_owned(),
        Action::EndComparison => "the end of the comparison".to_owned(),
        Action::StartOver => "Start over".to_owned(),
        Action::ChooseBranch(_) => "the switch to another branch".to_owned(),
        Action::RenameBranch(..) => "the new name of a branch".to_owned(),
        Action::RemoveBranch(_) => "the removal of a branch".to_owned(),
        _ => return None,
    })
}
