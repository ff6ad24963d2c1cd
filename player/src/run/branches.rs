//! Creating, choosing and removing branches. A method that returns a text returns the status that reports it.

use super::branch::{Branch, Parent, label};
use super::{AT_ONCE, Run};
use ringside_scene::Performed;
use ringside_sim::{Act, Recording, ScenarioFile, Setup, WorkloadRole};

/// The name of a new run of the scenario as it was opened.
const STARTED_OVER: &str = "started over";
/// The longest name of a branch, in characters.
const LONGEST_NAME: usize = 60;

impl Run {
    pub(crate) fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The branches to list. An empty fork is left out if another branch was forked from it, unless it is the current branch.
    pub(crate) fn listed(&self) -> impl Iterator<Item = &Branch> {
        let left = |id| self.branches.iter().any(|other| other.fork().is_some_and(|fork| fork.from == id));
        let shown = self.branch().id;
        self.branches.iter().filter(move |branch| {
            branch.id == shown || branch.fork().is_none() || !branch.is_empty() || !left(branch.id)
        })
    }

    /// The run up to here with `setup`, whose differences have had no effect yet, such as a further machine.
    pub(crate) fn with_setup(&self, setup: Setup) -> Recording {
        self.with_file(self.recording().file().edited(|scenario| scenario.setup = setup))
    }

    /// As [`Run::with_setup`], for a file that may also place the new machine's token.
    pub(crate) fn with_file(&self, file: ScenarioFile) -> Recording {
        let position = self.position();
        let recording = self.recording().with_file(file, position);
        debug_assert_eq!(recording.digest_at(position), self.recording().digest_at(position));
        recording
    }

    /// Switches to `recording`, which is this run with more actions, and moves the clock past the first `done` of them.
    pub(crate) fn take(&mut self, mut recording: Recording, label: &str, done: u64) -> &'static str {
        let (position, at) = self.place_of_action();
        while recording.len() < position + done && !recording.run(1) {}
        let after = (position + done).min(recording.len());
        // Several actions, or a new node, become a branch of their own, so that `Run::undo` takes them back together. `at_once` is true
        // for a single action at the clock's position that adds no machine.
        let is_single_action = done == 1
            && recording.acts().last().is_some_and(|last| last.after == position)
            && recording.setup() == self.recording().setup();
        let forks = !self.is_scripted() && (position < self.recording().len() || !is_single_action);
        if forks {
            self.fork(format!("{at}: {label}"), recording);
            self.prune();
        } else {
            self.change(recording);
        }
        self.move_to(after, self.recording().trace().time_of(after).max(at).as_micros() as f64);
        self.acted = Some(after);
        // The frames simulate traffic as it plays, so a short lead will do. Only a request is drawn with its end in mind.
        if self.traffic_at(after).is_some() && !self.is_request_at(after) {
            self.generation += 1;
            self.run_on(self.at_once() / 10);
        } else {
            self.next_generation();
        }
        if forks { "The earlier run is kept." } else { "" }
    }

    /// Switches to a new run on a new branch. Returns the status suffix "; the old run is kept", or "" if the old run is empty.
    pub(crate) fn restart(&mut self, name: String, recording: Recording) -> &'static str {
        let kept = if self.branch().is_empty() { "" } else { "; the old run is kept" };
        self.fork(name, recording);
        self.next_generation();
        kept
    }

    /// Replaces the current branch by another run, at its beginning.
    pub(crate) fn replace(&mut self, name: String, recording: Recording) {
        self.change(recording);
        self.branch_mut().name = name;
        self.branch_mut().started_over = false;
        self.move_to(0, 0.0);
        self.next_generation();
    }

    /// Whether [`Run::undo`] has something to take back.
    pub(crate) fn can_undo(&self) -> bool {
        self.fork_to_undo().is_some() || !self.recording().acts().is_empty()
    }

    /// The parent of the current branch with its index, if neither has changed since the fork.
    fn fork_to_undo(&self) -> Option<(Parent, usize)> {
        let parent = self.branch().parent.filter(|parent| parent.acts == self.recording().acts().len())?;
        let at = self.index(parent.id).filter(|at| self.branches[*at].changes == parent.changes)?;
        Some((parent, at))
    }

    /// Takes back the last manual action or the last fork; `None` if there is neither.
    pub(crate) fn undo(&mut self) -> Option<String> {
        if let Some((parent, at)) = self.fork_to_undo() {
            let gone = self.branches.remove(self.current);
            self.current = at - usize::from(at > self.current);
            self.generation += 1;
            self.move_to(parent.position, parent.now);
            return Some(format!("Undone: {}.", gone.name));
        }
        let branch = self.branch();
        let acts = branch.recording.acts();
        let ends = acts.last().map_or(0, |last| last.after + 1);
        // An experiment that was opened from a link has no branch of its own, so undo all its actions together.
        let experiment =
            Performed::latest(&branch.recording, ends).filter(|experiment| experiment.ends() == ends);
        // So do a join and the extension of the traffic before it.
        let extension = acts.iter().nth_back(1).filter(
            |placed| matches!(placed.act, Act::Workload(load) if load.role == WorkloadRole::Extension),
        );
        let begins = match experiment {
            Some(experiment) => experiment.begins(),
            None => extension.map_or(ends, |placed| placed.after + 1),
        };
        let undone = &acts[acts.partition_point(|placed| placed.after + 1 < begins)..];
        let recording = undone.iter().try_fold(branch.recording.clone(), |recording, _| recording.undo())?;
        let last = undone.first().cloned()?;
        let name = match experiment {
            Some(experiment) => experiment.kind().label().to_owned(),
            None => label(&recording, &undone.last()?.act),
        };
        let said = format!("Undone: {name}.");
        self.change(recording);
        self.move_to(last.after, last.at.as_micros() as f64);
        self.next_generation();
        self.move_to(last.after.min(self.recording().len()), self.now());
        Some(said)
    }

    /// Goes to the beginning of the scenario as it was opened. Branches with manual actions are kept.
    pub(crate) fn start_over(&mut self) {
        let untouched =
            |branch: &Branch| branch.recording.acts().is_empty() && *branch.recording.file() == self.file;
        if let Some(at) = self.branches.iter().position(untouched) {
            self.current = at;
        } else {
            let before = self.branches.iter().filter(|branch| branch.started_over && !branch.named).count();
            let name =
                if before == 0 { STARTED_OVER.to_owned() } else { format!("{STARTED_OVER}, {}", before + 1) };
            self.add(name, Recording::open(self.file.clone(), Vec::new()));
            self.branch_mut().started_over = true;
        }
        self.next_generation();
        self.move_to(0, 0.0);
    }

    /// Switches to a branch. `None` if there is no such branch.
    pub(crate) fn choose(&mut self, id: u32) -> Option<String> {
        self.current = self.index(id)?;
        self.next_generation();
        Some(format!("On branch “{}”.", self.branch().name))
    }

    /// Renames a branch. `None` if there is no such branch, or it has that name already.
    pub(crate) fn rename(&mut self, id: u32, name: &str) -> Option<String> {
        let name: String =
            name.trim().chars().filter(|letter| !letter.is_control()).take(LONGEST_NAME).collect();
        let branch = self.branches.iter_mut().find(|branch| branch.id == id && branch.name != name)?;
        if name.is_empty() {
            return Some(format!("A branch needs a name: this one stays “{}”.", branch.name));
        }
        let said = format!("“{}” is now called “{name}”.", branch.name);
        branch.name = name;
        branch.named = true;
        Some(said)
    }

    /// Removes a branch, unless it is the only one. `None` if there is no such branch.
    pub(crate) fn remove(&mut self, id: u32) -> Option<String> {
        let at = self.index(id)?;
        if self.branches.len() == 1 {
            return Some("This is the only branch.".to_owned());
        }
        let shown = self.branch().id;
        let gone = self.branches.remove(at);
        let wanted = if shown == id { gone.fork().map(|fork| fork.from) } else { Some(shown) };
        self.current = wanted.and_then(|id| self.index(id)).unwrap_or(0);
        if shown == id {
            self.generation += 1;
            self.run_on(AT_ONCE);
        }
        Some(format!("Removed: {}.", gone.name))
    }

    /// Switches to a copy of the current branch, at the same position.
    pub(crate) fn copy(&mut self) -> String {
        let Branch { name, named, recording, position, now, .. } = self.branch().clone();
        self.fork(format!("copy from {}", self.time()), recording);
        self.branch_mut().named = named;
        self.move_to(position, now);
        self.generation += 1;
        format!("This is a copy of “{name}”, which is kept as it is.")
    }

    pub(super) fn index(&self, id: u32) -> Option<usize> {
        self.branches.iter().position(|branch| branch.id == id)
    }

    fn add(&mut self, name: String, recording: Recording) {
        self.branches.push(Branch::new(self.next_id, name, recording));
        self.current = self.branches.len() - 1;
        self.next_id += 1;
    }

    /// Switches to a new branch whose parent is the current one, so that Undo can return.
    fn fork(&mut self, name: String, recording: Recording) {
        let Branch { id, position, now, changes, .. } = *self.branch();
        let parent = Parent { id, position, now, acts: recording.acts().len(), changes };
        self.add(name, recording);
        self.branch_mut().parent = Some(parent);
    }

    fn change(&mut self, recording: Recording) {
        let branch = self.branch_mut();
        branch.recording = recording;
        branch.changes += 1;
    }

    /// Removes the oldest branches that are only earlier states of the current one, while all together exceed `ROOM`. Each action forks
    /// a branch, with counts and checkpoints of its own, and the timeline still reaches everything that these branches had.
    fn prune(&mut self) {
        /// The event budget for all branches together.
        const ROOM: u64 = 120_000;
        while self.branches.iter().map(|branch| branch.recording.len()).sum::<u64>() > ROOM {
            let current = self.branch();
            let parent = current.fork().map(|fork| fork.from);
            let continued = |branch: &Branch| {
                let old = &branch.recording;
                let new = &current.recording;
                let spare = branch.id != current.id && Some(branch.id) != parent && !branch.named;
                spare
                    && new.acts().starts_with(old.acts())
                    && !old.acts().is_empty()
                    && old.scenario().grows_into(new.scenario())
            };
            let Some(at) = self.branches.iter().position(continued) else { return };
            self.branches.remove(at);
            self.current -= usize::from(at < self.current);
        }
    }
}
