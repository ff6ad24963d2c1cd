//! Actions: the intents that Undo takes back. This file routes them; the others carry them out.

mod branches;
mod client_groups;
pub(crate) mod experiments;
mod manual;
mod messages;
pub(crate) mod requests;
mod rescale;
pub(crate) mod restarts;
pub(crate) mod rings;
pub(crate) mod sender;
pub(crate) mod settings;
pub mod sites;
mod tuning;
pub(crate) mod turn;

use crate::{Refusal, Request, Restart, RingChange, Session, Setting, Until};
use ringside_core::NodeId;
use ringside_scene::{Experiment, StageView};
use ringside_sim::challenge::Tunable;
use ringside_sim::{Act, Deed, MessageId};
use turn::Turn;

/// Something that a visitor does, and that one [`Intent::Undo`](crate::Intent::Undo) takes back.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Action {
    /// Sends a request.
    Ask(Request),
    /// Performs a manual action, such as a fault.
    Act(Act),
    /// Performs several at one moment, with a label for them together.
    ActAll(Vec<Act>, String),
    /// Acts on one message.
    OnMessage(MessageId, Deed),
    /// Separates [`Session::chosen_side`] from the other nodes.
    Cut,
    /// Has the node of this name join, or replace a dead one.
    Join(String, Option<NodeId>),
    /// Changes a setting.
    Set(Setting),
    /// Runs an experiment with a key.
    Experiment(Experiment, String, Until),
    /// Repeats the run on another ring.
    Ring(RingChange),
    /// Starts a new run on another cluster.
    Restart(Restart),
    /// Compares the latest story under these settings, such as `r=2 w=2`, or else under the most instructive ones.
    Compare(Option<String>),
    /// Ends the comparison.
    EndComparison,
    /// Returns to the scenario as it was opened.
    StartOver,
    /// Switches to the branch with this number.
    ChooseBranch(u32),
    /// Switches to a copy of the current branch.
    CopyBranch,
    /// Renames a branch.
    RenameBranch(u32, String),
    /// Removes a branch.
    RemoveBranch(u32),
    /// Performs one of [`TaskState::actions`](crate::TaskState::actions).
    ForTask(Act),
    /// Does the task of the stop with this index for the reader.
    SolveTask(usize),
    /// Changes a setting of the challenge.
    Tune(Tunable, String),
    /// Changes the challenge's own settings as a link does: `r=2 w=2`.
    TuneAll(String),
    /// Takes the author's solution of the challenge.
    ShowSolution,
}

impl Session {
    /// `continues` says that the last action was a move of the same control.
    pub(crate) fn carry_out(&mut self, action: Action, continues: bool) -> Result<(), Refusal> {
        match action {
            Action::Ask(request) => {
                self.add_to_story(&Turn::of_request(&request), |session| session.send(&request))?;
            }
            Action::Act(act) => self.add_to_story(&Turn::of_act(&act), |session| session.try_act(act))?,
            Action::ActAll(acts, label) => {
                let turn = acts.first().map_or(Turn::Next, Turn::of_act);
                self.add_to_story(&turn, |session| session.try_acts(acts, &label))?;
            }
            Action::OnMessage(message, deed) => {
                // The message might arrive on the way to an earlier action's outcome.
                self.pause();
                self.playing_to_outcome(|session| session.try_act(Act::ToMessage { message, deed }))?;
            }
            Action::Cut => self.add_to_story(&Turn::Fault, Self::cut_chosen_side)?,
            Action::Join(name, dead) => {
                self.adopt_right_side()?;
                self.await_turn(&Turn::Next);
                self.welcome(&name, dead).map_err(Refusal::new)?;
            }
            Action::Set(setting) => self.change_setting(&setting, continues)?,
            Action::Experiment(experiment, key, until) => self.run_experiment(experiment, &key, until)?,
            Action::Ring(change) => self.following_key(|session| session.change_ring(&change, continues))?,
            Action::Restart(restart) => self.restart_with(restart),
            Action::Compare(versus) => {
                self.compare_story(versus.as_deref())?;
                // The Quorum view describes settings, not a story.
                self.inputs.view.take_if(|view| *view == StageView::QUORUM);
            }
            Action::EndComparison => self.end_comparison(),
            Action::StartOver => self.reset()?,
            Action::ChooseBranch(id) => {
                self.end_comparison();
                self.choose_branch(id);
            }
            Action::CopyBranch => {
                self.end_comparison();
                self.copy_branch();
            }
            Action::RenameBranch(id, name) => self.rename_branch(id, &name),
            Action::RemoveBranch(id) => self.remove_branch(id),
            Action::ForTask(act) => {
                self.add_to_story(&Turn::of_act(&act), |session| session.try_act(session.for_task(act)))?;
            }
            Action::SolveTask(number) => self.solve_task(number),
            Action::Tune(tunable, value) => self.tune(tunable, &value).map_err(Refusal::failed)?,
            Action::TuneAll(settings) => self.tune_all(&settings).map_err(Refusal::failed)?,
            Action::ShowSolution => self.show_solution().map_err(Refusal::failed)?,
        }
        Ok(())
    }

    /// Lets the last action play out, performs another one, and plays to its outcome.
    fn add_to_story(
        &mut self,
        turn: &Turn,
        act: impl FnOnce(&mut Self) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        if self.run.is_scripted() && self.comparison().is_some() {
            return self.on_both_sides(act);
        }
        self.adopt_right_side()?;
        let has_returned = self.leave_balance();
        self.await_turn(turn);
        self.playing_to_outcome(act)?;
        if has_returned {
            self.say_tokens_are_back();
        }
        if self.run.is_scripted() {
            // The reader of an embed needs the nodes to act again.
            self.inputs.view = Some(StageView::home(self.recording().setup()));
        }
        Ok(())
    }

    /// Performs an action, and compares the new story as the old one was. An embed's comparison is its author's, so it stays.
    pub(crate) fn on_both_sides(
        &mut self,
        act: impl FnOnce(&mut Self) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let versus = self.versus();
        self.end_comparison();
        act(self)?;
        versus.map_or(Ok(()), |versus| self.compare_story(Some(&versus)))
    }

    fn playing_to_outcome(
        &mut self,
        act: impl FnOnce(&mut Self) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        self.run.take_acted();
        act(self)?;
        if self.plays_out() {
            self.play_acted(self.jumps);
        } else {
            self.play_to_answer(self.jumps);
        }
        Ok(())
    }

    /// Whether an action plays to its end. The workbench and lessons pause at the answer.
    pub(crate) const fn plays_out(&self) -> bool {
        self.is_playground() || self.run.is_scripted()
    }
}
