//! Adds manual actions to the run: one, several at the same moment, or a node with a new name.

use super::Deck;
use crate::refusal::Refusal;
use crate::run::label;
use ringside_core::NodeId;
use ringside_sim::{Act, Recording, Setup};

impl Deck {
    /// Performs a manual action at the clock's position. The future that it replaces is kept as another branch, unless the run is
    /// scripted.
    pub(crate) fn act(&mut self, act: Act) -> Result<(), Refusal> {
        let label = label(self.run.recording(), &act);
        self.act_all(vec![act], &label)
    }

    /// As [`Deck::act`], but an impossible action only leaves its reason on the status line.
    pub(crate) fn act_or_say(&mut self, act: Act) {
        if let Err(refusal) = self.act(act) {
            self.playback.notify(refusal.reason());
        }
    }

    /// Performs several actions at one moment. `label` describes them together.
    pub(crate) fn act_all(&mut self, acts: Vec<Act>, label: &str) -> Result<(), Refusal> {
        let (position, at) = self.run.place_of_action();
        let count = acts.len() as u64;
        let recording = self.run.recording().branch_all(position, at, acts).map_err(Refusal::new)?;
        self.take(recording, label, count);
        Ok(())
    }

    /// Performs a program's actions. `setup` is the run's own, or has one more machine. The error says why one of them is impossible.
    pub(crate) fn apply(&mut self, acts: Vec<Act>, setup: Option<Setup>) -> Result<(), String> {
        let (position, at) = self.run.place_of_action();
        let count = acts.len() as u64;
        let grown = setup
            .filter(|setup| setup != self.run.recording().setup())
            .map(|setup| self.run.with_setup(setup));
        let recording = grown.as_ref().unwrap_or(self.run.recording()).branch_all(position, at, acts)?;
        self.take(recording, "", count);
        Ok(())
    }

    /// Makes the node `name` join, or replace the node `dead`. A new name adds a machine to the run, in the rack of `dead`. The error
    /// says that the name is not valid, or that a member has it already.
    pub(crate) fn add_node(&mut self, name: &str, dead: Option<NodeId>) -> Result<(), String> {
        let act_of = |new: NodeId| dead.map_or(Act::Join(new), |dead| Act::Replace { dead, new });
        if let Some(known) = self.run.recording().setup().node(name).filter(|node| self.run.has_left(*node)) {
            self.act_or_say(act_of(known));
            return Ok(());
        }
        let mut setup = self.run.recording().setup().clone();
        let new = setup.welcome(name)?;
        if let Some(dead) = dead {
            setup.place_like(new, self.run.recording().setup(), dead);
        }
        let act = act_of(new);
        let (position, at) = self.run.place_of_action();
        let recording = self.run.with_setup(setup);
        let label = label(&recording, &act);
        self.take(recording.branch(position, at, act)?, &label, 1);
        Ok(())
    }

    /// Switches to `recording`, which is this run with more actions, and moves the clock past the first `done` of them.
    pub(crate) fn take(&mut self, recording: Recording, label: &str, done: u64) {
        let said = self.change_run(|run| run.take(recording, label, done));
        self.playback.say(said);
    }
}
