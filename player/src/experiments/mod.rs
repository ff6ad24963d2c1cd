//! Experiments: short sequences of ordinary actions, chosen for the cluster's current state and timed by the simulated events.
//!
//! An experiment is simulated in full before it is played. It is then part of the run like any manual action: it can be scrubbed, shared
//! and undone. An `Act::Note` at each end marks it as one story. An impossible experiment changes nothing.

mod reads;
mod recipes;
mod trial;

use super::Session;
use super::outcome::Outcome;
use ringside_core::Key;
use ringside_scene::{Experiment, Performed};
use ringside_sim::Act;
use trial::Trial;

impl Session {
    /// The fault and membership experiments on offer. While a fault is active, the experiment that ends it replaces the one that causes it.
    pub fn experiments(&self) -> [Experiment; 4] {
        let snapshot = self.snapshot();
        let crash = if recipes::down(&snapshot).is_empty() { Experiment::Crash } else { Experiment::Restart };
        let is_racing = Performed::race_until(self.recording(), self.position()).is_some();
        let split = if snapshot.needs_healing() && !is_racing { Experiment::Heal } else { Experiment::Split };
        [crash, split, Experiment::Repair, Experiment::AddNode]
    }

    /// Runs an experiment with a key, and plays to its outcome. With `still`, it jumps there.
    ///
    /// # Errors
    /// Why it cannot run on this cluster, and what would make it possible.
    pub fn experiment(&mut self, experiment: Experiment, key: &Key, still: bool) -> Result<(), String> {
        self.finish();
        let position = self.position();
        let mut setup = self.recording().setup().clone();
        let joiner = if experiment == Experiment::AddNode {
            let name = self.next_name();
            Some(
                setup
                    .node(&name)
                    .map_or_else(|| setup.welcome(&name), Ok)
                    .map_err(|why| format!("No node can be added: {why}."))?,
            )
        } else {
            None
        };
        let recording = if setup == *self.recording().setup() {
            self.recording().clone()
        } else {
            self.run.with_setup(setup)
        };
        let mut trial = Trial::new(recording, self.run.spot(), self.run.at_once() * 20);
        let is_marked = experiment != Experiment::Put;
        if is_marked {
            trial.begin()?;
        }
        match (experiment, joiner) {
            (Experiment::Race, _) => reads::race(&mut trial, key),
            (Experiment::Fallback, _) => reads::fallback(&mut trial, key),
            (Experiment::ReadRepair, _) => reads::read_repair(&mut trial, key),
            (_, Some(node)) => recipes::add(&mut trial, node),
            (Experiment::Crash, _) => recipes::crash(&mut trial, key),
            (Experiment::Restart, _) => recipes::restart(&mut trial),
            (Experiment::Split, _) => recipes::split(&mut trial, key),
            (Experiment::Heal, _) => recipes::heal(&mut trial, key),
            (Experiment::Repair, _) => recipes::repair(&mut trial, key),
            _ => recipes::put(&mut trial, key).map(drop),
        }?;
        if is_marked {
            trial.act(Act::Note)?;
        }
        // Read repair would hide the cause of a stale answer, so playback pauses before it.
        let stale = trial.stale_answer().filter(|_| experiment == Experiment::Race);
        let (recording, begun, end) = trial.finish();
        self.run.take(recording, experiment.label(), begun - position);
        self.say("");
        self.play_to(Outcome::Reached(stale.unwrap_or(end)), Vec::new());
        if still {
            self.arrive();
        }
        Ok(())
    }
}
