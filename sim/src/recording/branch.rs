//! Branches: runs of the same scenario with a manual action added or removed.

use super::derived::Derived;
use super::room::Room;
use super::{Placed, Recording};
use crate::model::act::Act;
use crate::world::World;
use ringside_core::Time;
use std::sync::Arc;

impl Recording {
    /// A branch that equals this run up to `position` and then has `act` at time `at`. Later manual actions are dropped. If
    /// necessary, `at` is moved to lie between the neighbouring events.
    ///
    /// # Errors
    /// The action is impossible: a node does not exist, an operation's name is taken, a key or value is too long, or a message
    /// was already delivered or lost.
    pub fn branch(&self, position: u64, at: Time, act: Act) -> Result<Self, String> {
        let position = position.min(self.len());
        self.admit(position, &act)?;
        let message = if let Act::ToMessage { message, deed } = act { Some((message, deed)) } else { None };
        let mut acts: Vec<Placed> =
            self.acts.iter().filter(|placed| placed.after < position).cloned().collect();
        acts.push(Placed { after: position, at: at.max(self.trace.time_of(position)), act });
        let mut branch = self.with_other_acts(acts, position);
        if let Some((message, deed)) = message {
            branch.head.admits(message, deed)?;
        }
        if let Some(placed) = branch.acts.last_mut() {
            placed.at = branch.head.next_at().map_or(placed.at, |next| placed.at.min(next));
            branch.head.choose_node(&mut placed.act);
        }
        branch.run_on(1);
        Ok(branch)
    }

    /// The run with several manual actions at one moment, each as in [`Recording::branch`].
    ///
    /// # Errors
    /// A sentence that says why one of the actions is refused, or that `acts` is empty.
    pub fn branch_all(&self, position: u64, at: Time, acts: Vec<Act>) -> Result<Self, String> {
        let mut run = None;
        for (act, position) in acts.into_iter().zip(position.min(self.len())..) {
            run = Some(run.as_ref().unwrap_or(self).branch(position, at, act)?);
        }
        run.ok_or_else(|| "there is nothing to do".to_owned())
    }

    /// The run without its last manual action; `None` if it has none.
    #[must_use]
    pub fn undo(&self) -> Option<Self> {
        let (last, before) = self.acts.split_last()?;
        Some(self.with_other_acts(before.to_vec(), last.after))
    }

    /// The run with other manual actions, simulated up to the position `same`. The actions before that are unchanged, so the new run
    /// continues from the last checkpoint up to there.
    pub(super) fn with_other_acts(&self, acts: Vec<Placed>, same: u64) -> Self {
        let resumed = self.resume_from_checkpoint(&acts, same);
        // A run that begins again inherits nothing: the worlds among the derived values may lack the messages for a replay.
        let inherits = resumed.is_some();
        let mut recording = resumed.unwrap_or_else(|| Self::open(self.file.clone(), acts));
        recording.mark_picked(self.picked.iter().copied().filter(|index| self.acts[*index].after < same));
        recording.passed_over = self
            .passed_over
            .iter()
            .filter(|(id, _)| self.trace.op_named(id).is_some_and(|op| op.start_at <= same))
            .cloned()
            .collect();
        recording.scripted = self.acts[..self.scripted].partition_point(|placed| placed.after < same);
        recording.repeated = self.repeated;
        recording.run_on(same.saturating_sub(recording.len()));
        recording.keep_fork();
        if inherits {
            recording.derived = self.derived.until(same.min(recording.len()));
        }
        recording
    }

    /// The run up to the last checkpoint that is not after `same`, with these actions. `None` where it has to restart from the
    /// beginning, for example because a replay needs the messages sent before it, or because the run with fewer actions ends
    /// earlier.
    fn resume_from_checkpoint(&self, acts: &[Placed], same: u64) -> Option<Self> {
        let checkpoints = &self.checkpoints[..self.checkpoints_until(same)];
        let mut head = World::clone(&checkpoints.last()?.world);
        head.add_machines_of(&self.head);
        let replays = acts.iter().any(|placed| matches!(placed.act, Act::Replay { .. }));
        if replays && !head.remembers_messages() {
            return None;
        }
        let recording = Self {
            labels: Arc::clone(&self.labels),
            file: self.file.clone(),
            acts: acts.to_vec(),
            picked: Vec::new(),
            passed_over: Vec::new(),
            scripted: 0,
            repeated: super::Repeated::default(),
            done: acts.partition_point(|placed| placed.after < head.position()),
            trace: self.trace.until(head.position()),
            faults: self.faults.until(&head),
            checkpoints: checkpoints.to_vec(),
            every: self.every,
            room: Room { most: self.room.most, ..checkpoints.last()?.room },
            head,
            finished: false,
            derived: Derived::default(),
        };
        (recording.head.now() <= recording.end_at()).then_some(recording)
    }
}
