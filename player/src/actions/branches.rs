//! The controls of branches: undo, start over, choose, rename, copy and remove.

use crate::intents::undo::{History, NOTHING_TO_UNDO};
use crate::run::Run;
use crate::session::Inputs;
use crate::stage::Stage;
use crate::{Answer, Branch, Refusal, Session};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtin;

impl Session {
    /// The branch on the page.
    pub fn branch(&self) -> &Branch {
        self.run.branch()
    }

    /// All branches, oldest first.
    pub fn branches(&self) -> &[Branch] {
        self.run.branches()
    }

    /// The branches to list. An empty fork is left out if another branch was forked from it, unless it is the current branch.
    pub fn listed(&self) -> impl Iterator<Item = &Branch> {
        self.run.listed()
    }

    /// The heading of the list of branches. Status messages refer to the list by it.
    pub fn runs_kept(&self) -> String {
        format!("{} branches", self.listed().count())
    }

    /// Takes back the last manual action of the run, and says so. [`Intent::Undo`](crate::Intent::Undo) takes back any action.
    pub fn undo(&mut self) {
        self.skip_to_outcome();
        self.playback.halt();
        self.history = History::default();
        let said = self.change_run(Run::undo);
        self.say(said.as_deref().unwrap_or(NOTHING_TO_UNDO));
    }

    /// Goes back to the beginning of the scenario as it was opened. Runs with manual actions are kept.
    pub fn start_over(&mut self) {
        self.playback.halt();
        self.change_run(Run::start_over);
        self.say("Started over: nothing has happened yet.");
    }

    /// As [`Session::start_over`], and also resets the activity, the stage and the controls. The playground returns to its opening.
    pub(super) fn reset(&mut self) -> Result<(), Refusal> {
        self.end_comparison();
        // A link to the playground has its sender's ring and added nodes in its file.
        if let Some(original) = self.name().filter(|_| self.is_preloaded()).and_then(builtin) {
            self.run.set_file(ScenarioFile::parse(original).expect("built-in files are valid"));
        }
        self.start_over();
        self.set_stage(Stage::Run);
        // The workbench keeps its whole form for the next request.
        self.inputs =
            Inputs { key: self.inputs.key.take().filter(|_| self.is_workbench()), ..Inputs::default() };
        self.record(Answer::Reset);
        if let Some(trying) = self.activity.challenge_mut() {
            trying.start_over().map_err(Refusal::failed)?;
        }
        if self.is_preloaded() && self.is_playground() {
            self.begin_opening(true);
        } else if self.is_preloaded() {
            self.play_last_step(true);
        } else if !self.is_workbench() {
            self.show_attempt();
        }
        Ok(())
    }

    /// Switches to another branch, at the position where it was left.
    pub fn choose_branch(&mut self, id: u32) {
        if let Some(said) = self.change_run(|run| run.choose(id)) {
            self.playback.stop();
            self.say(said);
        }
    }

    /// Renames a branch. An empty name is refused.
    pub fn rename_branch(&mut self, id: u32, name: &str) {
        if let Some(said) = self.run.rename(id, name) {
            self.say(said);
        }
    }

    /// Removes a branch, unless it is the only one. If it was the current branch, its parent becomes current, or else the first branch.
    pub fn remove_branch(&mut self, id: u32) {
        let shown = self.generation();
        if let Some(said) = self.change_run(|run| run.remove(id)) {
            self.say(said);
        }
        if self.generation() != shown {
            self.playback.stop();
        }
    }

    /// Copies the current branch and switches to the copy, at the same position. The original is unchanged.
    pub fn copy_branch(&mut self) {
        let said = self.change_run(Run::copy);
        self.say(said);
    }
}
