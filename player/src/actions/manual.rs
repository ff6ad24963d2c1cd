//! Adds manual actions to the run: one, several at the same moment, or a node with a new name.

use crate::{Refusal, Session, label};
use ringside_core::NodeId;
use ringside_sim::names::node_name;
use ringside_sim::{Act, NodeState, Recording};

/// Simulating more events than this takes noticeably long.
const NOTICED: u64 = 2_000;
/// Copying the records of more events than this takes noticeably long.
const NOTICED_COPIES: u64 = 40_000;

impl Session {
    /// Whether a manual action at the clock's position would take noticeably long.
    pub fn acts_slowly(&self) -> bool {
        let position = self.position();
        position > NOTICED_COPIES || self.recording().run_again(position) > NOTICED
    }

    /// Whether restarting the run and replaying it up to here takes noticeably long.
    pub fn returns_slowly(&self) -> bool {
        self.position() > NOTICED
    }

    /// Performs a manual action at the clock's position. The future that it replaces is kept as another branch.
    pub fn act(&mut self, act: Act) {
        if let Err(refusal) = self.try_act(act) {
            self.say(refusal.reason());
        }
    }

    pub(crate) fn try_act(&mut self, act: Act) -> Result<(), Refusal> {
        let label = label(self.recording(), &act);
        self.try_acts(vec![act], &label)
    }

    /// Performs several actions at one moment. `label` describes them together.
    pub(crate) fn try_acts(&mut self, acts: Vec<Act>, label: &str) -> Result<(), Refusal> {
        let (position, at) = self.run.here();
        let done = acts.len() as u64;
        let recording = self.recording().branch_all(position, at, acts).map_err(Refusal::new)?;
        self.take(recording, label, done);
        Ok(())
    }

    /// Switches to `recording`, which is this run with more actions, and moves the clock past the first `done` of them.
    pub(crate) fn take(&mut self, recording: Recording, label: &str, done: u64) {
        let said = self.change_run(|run| run.take(recording, label, done));
        self.say(said);
    }

    /// Separates the nodes that were chosen in the workbench from the others.
    pub(super) fn cut_chosen_side(&mut self) -> Result<(), Refusal> {
        let mut side = self.chosen_side().unwrap_or_default().to_vec();
        if side.is_empty() || side.len() >= self.recording().setup().names.len() {
            return Err(Refusal::new("A partition has nodes on both sides: choose some, but not all."));
        }
        side.sort_unstable();
        self.try_act(Act::Partition(vec![side]))?;
        self.workbench_mut()?.side = None;
        Ok(())
    }

    /// The suggested name of the next node to join: a joiner of the scenario that is not a member now, or else the first unused default
    /// name.
    pub fn next_name(&self) -> String {
        let setup = self.recording().setup();
        let snapshot = self.snapshot();
        let waits = |node: &NodeId| {
            snapshot.nodes.get(node.index()).is_some_and(|node| node.state == NodeState::Left)
        };
        if let Some(joiner) = setup.nodes().skip(setup.founding().count()).find(waits) {
            return setup.name(joiner).to_owned();
        }
        let names = &setup.names;
        (0..).map(node_name).find(|name| !names.contains(name)).unwrap_or_default()
    }

    /// Makes the node `name` join at the clock's position, or replace the node `dead`. A new name adds a machine to the run.
    ///
    /// # Errors
    /// The name is not valid, or a member has it already.
    pub fn welcome(&mut self, name: &str, dead: Option<NodeId>) -> Result<(), String> {
        let act = |new: NodeId| dead.map_or(Act::Join(new), |dead| Act::Replace { dead, new });
        let known = self.recording().setup().node(name);
        let state = known.and_then(|node| self.snapshot().nodes.get(node.index()).map(|node| node.state));
        if let (Some(node), Some(NodeState::Left)) = (known, state) {
            self.act(act(node));
            return Ok(());
        }
        let mut setup = self.recording().setup().clone();
        let new = setup.welcome(name)?;
        let ((position, at), recording) = (self.run.here(), self.run.with_setup(setup));
        let act = act(new);
        let label = label(&recording, &act);
        let recording = recording.branch(position, at, act)?;
        self.take(recording, &label, 1);
        Ok(())
    }
}
