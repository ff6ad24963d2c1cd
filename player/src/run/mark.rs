//! What a branch was like, without its events: enough to return to it, and small enough to keep for each action.

use super::Run;
use super::branch::{Branch, Parent};
use ringside_sim::{Placed, Recording, ScenarioFile};

/// The fields of a [`Branch`], with the inputs of its recording.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    id: u32,
    name: String,
    named: bool,
    started_over: bool,
    position: u64,
    now: f64,
    parent: Option<Parent>,
    changes: u32,
    file: ScenarioFile,
    acts: Vec<Placed>,
    picked: Vec<usize>,
    /// The branches from this number on were made later.
    next_id: u32,
}

impl Run {
    pub(crate) fn mark(&self, branch: &Branch) -> Mark {
        let Branch { id, named, started_over, position, now, parent, changes, ref name, ref recording } =
            *branch;
        Mark {
            id,
            named,
            started_over,
            position,
            now,
            parent,
            changes,
            name: name.clone(),
            file: recording.file().clone(),
            acts: recording.acts().to_vec(),
            picked: recording.picked().to_vec(),
            next_id: self.next_id,
        }
    }

    /// Switches to the marked branch as it was, even if it has been removed, and removes the branches that were made since.
    pub(crate) fn restore(&mut self, mark: &Mark) {
        let Mark { id, named, started_over, position, now, parent, changes, .. } = *mark;
        let is_shown = self.branch().id == id && mark.is_of(self.recording());
        let nearest = match self.index(id) {
            Some(at) => self.branches.remove(at).recording,
            None => self.recording().clone(),
        };
        let branch = Branch {
            id,
            named,
            started_over,
            position,
            now,
            parent,
            changes,
            name: mark.name.clone(),
            recording: mark.recording(nearest),
        };
        self.branches.retain(|branch| branch.id < mark.next_id);
        self.current = self.branches.partition_point(|branch| branch.id < id);
        self.branches.insert(self.current, branch);
        if !is_shown {
            self.next_generation();
        }
    }
}

impl Mark {
    fn is_of(&self, recording: &Recording) -> bool {
        *recording.file() == self.file && recording.acts() == self.acts
    }

    /// The recording of the marked branch. If `nearest` only has more actions, their common events are not simulated again.
    fn recording(&self, mut nearest: Recording) -> Recording {
        if *nearest.file() != self.file || !nearest.acts().starts_with(&self.acts) {
            nearest = Recording::open(self.file.clone(), self.acts.clone());
            nearest.mark_picked(self.picked.iter().copied());
        }
        while nearest.acts().len() > self.acts.len()
            && let Some(earlier) = nearest.undo()
        {
            nearest = earlier;
        }
        nearest.run_on(self.position.saturating_sub(nearest.len()));
        nearest
    }
}
