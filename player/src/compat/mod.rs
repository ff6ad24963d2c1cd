//! Released methods that an intent has superseded, and that nothing here needs.

mod proposal;

pub(crate) use proposal::Proposal;

use crate::{Action, RingChange, Session, Setting, Until};
use ringside_core::Key;
use ringside_scene::{Experiment, Movable};
use ringside_sim::{Act, ConfigChange, ScenarioFile, Setup};

// A session was released with this trait. It would lose it only for the caches that it shares through `Rc`.
impl std::panic::UnwindSafe for Session {}

impl Session {
    /// Does several actions at one moment; one Undo takes them all back. `label` describes them together.
    #[deprecated(note = "use `Session::handle` with `Action::ActAll`")]
    pub fn act_all(&mut self, acts: Vec<Act>, label: &str) {
        if let Err(refusal) = self.try_acts(acts, label) {
            self.say(refusal.reason());
        }
    }

    /// Performs one of [`TaskState::actions`](crate::TaskState::actions) where the clock stands.
    #[deprecated(note = "use `Session::handle` with `Action::ForTask`")]
    pub fn act_for_task(&mut self, act: &Act) {
        self.act(self.for_task(act.clone()));
    }

    /// Plays to the outcome of the action that was just performed, as [`Session::play_out`] does.
    #[deprecated(note = "`Session::handle` plays an action to its outcome")]
    pub fn play_last_action(&mut self, still: bool) {
        if !self.run.is_scripted() {
            self.run_on(self.run.at_once());
        }
        self.play_acted(still);
    }

    /// Sets R and W where the clock stands, in one action. Neither exceeds N.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn set_r_and_w(&mut self, r: u32, w: u32) {
        self.set(&Setting::ReadAndWrite(r, w));
    }

    /// Sets a mechanism where the clock stands, and reports it. Settings that depend on it change with it.
    #[deprecated(note = "use `Session::handle` with `Action::Set`")]
    pub fn set_mechanism(&mut self, name: &str, word: &str, change: ConfigChange) {
        self.set(&Setting::Named(name.to_owned(), word.to_owned(), change));
    }

    /// Runs an experiment, and plays to its first stop. With `still`, it jumps there. It first ends what the previous experiment has left.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    #[deprecated(note = "use `Session::handle` with `Action::Experiment`")]
    pub fn begin_experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.start_experiment(experiment, key, Until::FirstStop, still)
    }

    /// As [`Session::begin_experiment`], but it plays through to the experiment's outcome.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    #[deprecated(note = "use `Session::handle` with `Action::Experiment`")]
    pub fn watch_experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.start_experiment(experiment, key, Until::Outcome, still)
    }

    /// Repeats the run with another number of hashed tokens per node. Consecutive calls leave one branch.
    #[deprecated(note = "use `Session::handle` with `Action::Ring`")]
    pub fn repeat_with_vnodes(&mut self, vnodes: u32) {
        // The stops of `Experiment::Balance` count as such calls, so their branch is reused.
        if self.tokens_timeline().is_some() && !self.branch().named {
            let vnodes = vnodes.clamp(1, Setup::MAX_VNODES);
            return self.go_to_tokens_of(vnodes);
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

    /// A number that changes whenever a sketch appears, changes or goes.
    #[deprecated(note = "use `Session::stage_revision`")]
    pub const fn sketch_revision(&self) -> u64 {
        self.stage_revision()
    }

    fn repeat_or_warn(&mut self, change: RingChange) {
        if let Err(refusal) = self.handle(Action::Ring(change)) {
            self.warn(&refusal.to_string());
        }
    }
}
