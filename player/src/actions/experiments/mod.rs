//! Experiments: short sequences of ordinary actions, chosen for the cluster's current state and timed by the simulated events.
//!
//! An experiment is simulated in full before it is played. It is then part of the run like any manual action: it can be scrubbed, shared
//! and undone. An `Act::Note` at each end marks it as one story. An impossible experiment changes nothing.

mod reads;
mod recipes;
mod trial;

use super::requests::checked_key;
use crate::{Refusal, Session};
use ringside_core::{Key, NodeId, Span, hash};
use ringside_scene::{Experiment, Performed, StageView};
use ringside_sim::{Act, ScenarioFile};
use trial::Trial;

/// How far an experiment plays by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Until {
    /// To its first stop, in the playground. Elsewhere there is no *Next*, so it plays to its outcome and ends no earlier fault.
    FirstStop,
    /// To its outcome.
    Outcome,
}

impl Session {
    pub(super) fn run_experiment(
        &mut self,
        experiment: Experiment,
        key: &str,
        until: Until,
    ) -> Result<(), Refusal> {
        let key = checked_key(key)?;
        self.adopt_right_side()?;
        if self.is_playground() || until == Until::Outcome {
            self.start_experiment(experiment, &key, until, self.jumps)
        } else {
            self.experiment(experiment, &key, self.jumps)
        }
        .map_err(Refusal::new)?;
        // Most experiments pass through several views, so the stage follows the story again.
        if experiment != Experiment::Put {
            self.pick_view((experiment == Experiment::Balance).then_some(StageView::REBALANCING));
        }
        Ok(())
    }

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
        if experiment == Experiment::Balance {
            return self.repeat_unbalanced();
        }
        let outcome = self.simulate(experiment, key, None)?;
        self.play_or_jump(outcome, still);
        Ok(())
    }

    /// The experiment that ends the fault of the latest one, if that lasts and would get in the way of `next`.
    pub(crate) fn remedy_before(&self, next: Experiment) -> Option<Experiment> {
        let latest = Performed::latest(self.recording(), self.position())?.kind();
        let snapshot = self.snapshot();
        if matches!(next, Experiment::Put | Experiment::Restart | Experiment::Heal) {
            None
        } else if latest == Experiment::Crash && !recipes::down(&snapshot).is_empty() {
            Some(Experiment::Restart)
        } else {
            (matches!(latest, Experiment::Split | Experiment::Fallback) && snapshot.is_split())
                .then_some(Experiment::Heal)
        }
    }

    /// Adds an experiment to the run, after its `remedy`, and moves the clock to its beginning. Returns the position of its outcome.
    pub(crate) fn simulate(
        &mut self,
        experiment: Experiment,
        key: &Key,
        remedy: Option<Experiment>,
    ) -> Result<u64, String> {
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
        let recording = match joiner.filter(|_| setup != *self.recording().setup()) {
            Some(joiner) => {
                let file = self.recording().file().edited(|scenario| scenario.setup = setup);
                self.run.with_file(with_placed_token(&file, joiner))
            }
            None => self.recording().clone(),
        };
        let mut trial =
            Trial::new(recording, self.run.spot(), self.run.at_once() * 20, self.client_of_group(1));
        if let Some(remedy) = remedy {
            perform(&mut trial, remedy, key, None)?;
            trial.postpone(Span::from_millis(1))?;
        }
        perform(&mut trial, experiment, key, joiner)?;
        // Read repair would hide the cause of a stale answer, so playback pauses before it.
        let stale = trial.stale_answer().filter(|_| experiment == Experiment::Race);
        let (recording, begun, end) = trial.finish();
        self.take(recording, experiment.label(), begun - position);
        Ok(stale.unwrap_or(end))
    }
}

/// On a ring of placed tokens, gives a new node a whole position too: the middle of the range into which its name hashes.
fn with_placed_token(file: &ScenarioFile, node: NodeId) -> ScenarioFile {
    let options = file.ring_options();
    let name = file.setup().name(node);
    let place = || {
        let size = options.size().filter(|_| file.setup().vnodes == 1)?;
        let hashed = options.to_whole(hash::token(name, 0, options.salt().unwrap_or(0)));
        let positions = || options.tokens().map(|(_, position)| position);
        let start = positions().filter(|at| *at < hashed).max().or_else(|| positions().max())?;
        let end = positions().find(|at| *at >= hashed).or_else(|| positions().next())?;
        let length = (end + size - start - 1) % size + 1;
        let middle = (start + length / 2) % size;
        options.clone().with_token(name, middle - middle % options.unit()).ok()
    };
    // Where the range has no free position, the token stays hashed.
    place().map_or_else(|| file.clone(), |placed| file.with_ring_options(placed))
}

/// Carries out an experiment between its two notes. `joiner` is the node that it adds.
fn perform(
    trial: &mut Trial,
    experiment: Experiment,
    key: &Key,
    joiner: Option<NodeId>,
) -> Result<(), String> {
    if experiment == Experiment::Put {
        return recipes::put(trial, key).map(drop);
    }
    trial.begin()?;
    match (experiment, joiner) {
        (Experiment::Race, _) => reads::race(trial, key),
        (Experiment::Fallback, _) => reads::fallback(trial, key),
        (Experiment::ReadRepair, _) => reads::read_repair(trial, key),
        (_, Some(node)) => recipes::add(trial, node),
        (Experiment::Crash, _) => recipes::crash(trial, key),
        (Experiment::Restart, _) => recipes::restart(trial),
        (Experiment::Split, _) => recipes::split(trial, key),
        (Experiment::Heal, _) => recipes::heal(trial, key),
        (Experiment::Repair, _) => recipes::repair(trial, key),
        _ => recipes::put(trial, key).map(drop),
    }?;
    trial.act(Act::Note)
}
