//! Released methods that start another run, or switch between branches.

use crate::actions::rings::RingChange;
use crate::actions::{Action, branches, guide, restarts};
use crate::history::{History, NOTHING_TO_UNDO};
use crate::run::Run;
use crate::session::Session;
use ringside_scene::Movable;
use ringside_sim::preset::Store;
use ringside_sim::{ScenarioFile, Setup};

impl Session {
    /// Takes back the last manual action of the run, and says so. [`Intent::Undo`](crate::Intent::Undo) takes back any action.
    #[deprecated(note = "use `Session::handle` with `Intent::Undo`")]
    pub fn undo(&mut self) {
        self.with_parts(|deck, _| {
            deck.skip_to_outcome();
            deck.playback.halt();
            let said = deck.change_run(Run::undo);
            deck.playback.say(said.as_deref().unwrap_or(NOTHING_TO_UNDO));
        });
        self.history = History::default();
    }

    /// Goes back to the beginning of the scenario as it was opened. Runs with manual actions are kept.
    #[deprecated(note = "use `Session::handle` with `Action::StartOver`")]
    pub fn start_over(&mut self) {
        self.with_parts(|deck, _| branches::start_over(deck));
    }

    /// Switches to another branch, at the position where it was left.
    #[deprecated(note = "use `Session::handle` with `Action::ChooseBranch`")]
    pub fn choose_branch(&mut self, id: u32) {
        self.with_parts(|deck, _| branches::choose(deck, id));
    }

    /// Renames a branch. An empty name is refused.
    #[deprecated(note = "use `Session::handle` with `Action::RenameBranch`")]
    pub fn rename_branch(&mut self, id: u32, name: &str) {
        self.with_parts(|deck, _| branches::rename(deck, id, name));
    }

    /// Removes a branch, unless it is the only one. If it was the current branch, its parent becomes current, or else the first branch.
    #[deprecated(note = "use `Session::handle` with `Action::RemoveBranch`")]
    pub fn remove_branch(&mut self, id: u32) {
        self.with_parts(|deck, _| branches::remove(deck, id));
    }

    /// Copies the current branch and switches to the copy, at the same position. The original is unchanged.
    #[deprecated(note = "use `Session::handle` with `Action::CopyBranch`")]
    pub fn copy_branch(&mut self) {
        self.with_parts(|deck, _| branches::copy(deck));
    }

    /// Starts the run again on a ring of this many nodes, and keeps the old run.
    #[deprecated(note = "use `Session::handle` with `Restart::Nodes`")]
    pub fn set_nodes(&mut self, nodes: u32) {
        self.with_parts(|deck, _| restarts::set_nodes(deck, nodes));
    }

    /// Starts the run again with this many tokens per node, and keeps the old run. They replace fixed partitions and placed
    /// tokens.
    #[deprecated(note = "use `Session::handle` with `Restart::Tokens`")]
    pub fn set_vnodes(&mut self, vnodes: u32) {
        self.with_parts(|deck, _| restarts::set_vnodes(deck, vnodes));
    }

    /// Restarts the run with this many tokens per node, and goes to the same stop.
    #[deprecated(note = "use `Session::handle` with `Restart::TokensAtStop`")]
    pub fn set_vnodes_at(&mut self, number: usize, vnodes: u32) {
        self.with_parts(|deck, _| restarts::set_vnodes_at_stop(deck, number, vnodes));
    }

    /// Starts the run again with another seed, and keeps the old run.
    #[deprecated(note = "use `Session::handle` with `Restart::Seed`")]
    pub fn set_seed(&mut self, seed: u64) {
        self.with_parts(|deck, _| restarts::set_seed(deck, seed));
    }

    /// Starts the run again with another setting that is fixed for a whole run, and keeps the old run.
    #[deprecated(note = "use `Session::handle` with `Restart::Setup`")]
    pub fn begin_with(&mut self, name: &str, word: &str, change: impl FnOnce(&mut Setup)) {
        self.with_parts(|deck, _| restarts::change_setup(deck, name, word, change));
    }

    /// As [`Session::begin_with`], for the [preset](Store::applied_to) of a store that is called `word`.
    #[deprecated(note = "use `Session::handle` with `Restart::Preset`")]
    pub fn begin_like(&mut self, store: Store, word: &str) {
        self.with_parts(|deck, _| restarts::use_preset(deck, store, word));
    }

    /// Repeats the run with another number of hashed tokens per node. Consecutive calls leave one branch.
    #[deprecated(note = "use `Session::handle` with `Action::Ring`")]
    pub fn repeat_with_vnodes(&mut self, vnodes: u32) {
        // The stops of `Experiment::Balance` count as such calls, so their branch is reused.
        if self.activity.tokens_stop(&self.deck).is_some() && !self.branch().is_named() {
            return self.with_parts(|deck, activity| {
                guide::use_tokens(deck, activity, vnodes.clamp(1, Setup::MAX_VNODES));
            });
        }
        self.repeat_or_warn(RingChange::Tokens(vnodes));
    }

    /// Repeats the run with as many tokens per node, at other hashed positions.
    #[deprecated(note = "use `Session::handle` with `Action::Ring`")]
    pub fn hash_again(&mut self) {
        self.repeat_or_warn(RingChange::HashAgain);
    }

    /// Repeats the run with the tokens of another file.
    #[deprecated(note = "use `Session::handle` with `Action::Ring`")]
    pub fn repeat_on_ring_of(&mut self, other: &ScenarioFile) {
        self.history.end_move();
        self.repeat_or_warn(RingChange::TokensOf(other.clone()));
        self.history.end_move();
    }

    /// Repeats the run with a key or a node at a whole position. Consecutive moves of the same one leave one branch.
    #[deprecated(note = "use `Session::handle` with `Action::Ring`")]
    pub fn repeat_with_moved(&mut self, what: &Movable, position: u64) {
        self.end_sketch();
        self.repeat_or_warn(RingChange::Move(what.clone(), position));
    }

    fn repeat_or_warn(&mut self, change: RingChange) {
        if let Err(refusal) = self.handle(Action::Ring(change)) {
            self.warn(&refusal.to_string());
        }
    }
}
