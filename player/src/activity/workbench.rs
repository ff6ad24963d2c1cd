//! The choices that only the workbench shows. They end with it, so they cannot act unseen elsewhere.

use super::Activity;
use crate::stage::Stage;
use crate::{Refusal, Session, Via};
use ringside_core::{Level, NodeId};
use ringside_sim::lesson::Spot;

#[derive(Debug)]
pub(crate) struct Workbench {
    /// The activity that it covers; never another workbench.
    pub(super) over: Activity,
    pub(crate) sender: Sender,
    /// The nodes chosen for one side of a new partition; `None` while none is being made.
    pub(crate) side: Option<Vec<NodeId>>,
    /// The generation of the run and the clock's place in it, if the worst case was on the stage.
    worst_case: Option<(u64, Spot)>,
}

/// How the next request is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sender {
    /// Its coordinator.
    pub via: Via,
    /// Its level; `None` for that of the settings.
    pub level: Option<Level>,
    /// Its client; `None` for that of the coordinator's datacenter or side.
    pub client: Option<String>,
    /// Whether a write carries no context, which makes it concurrent with everything.
    pub is_blind: bool,
}

impl Session {
    /// Whether the visitor is in the workbench.
    pub const fn is_workbench(&self) -> bool {
        matches!(self.activity, Activity::Workbench(_))
    }

    /// How the next request is sent. Outside the workbench, that is the default.
    pub fn sender(&self) -> Sender {
        if let Activity::Workbench(workbench) = &self.activity {
            workbench.sender.clone()
        } else {
            Sender::default()
        }
    }

    /// The nodes chosen for one side of a new partition; `None` while none is being made.
    pub fn chosen_side(&self) -> Option<&[NodeId]> {
        if let Activity::Workbench(workbench) = &self.activity { workbench.side.as_deref() } else { None }
    }

    pub(crate) fn set_workbench(&mut self, is_open: bool) {
        if is_open == self.is_workbench() {
            return;
        }
        self.history.end_move();
        let here = (self.generation(), self.run.spot());
        if let Activity::Workbench(workbench) = &mut self.activity {
            let has_worst_case = workbench.worst_case == Some(here);
            self.activity = workbench.over.take();
            if has_worst_case && matches!(self.stage, Stage::Run) {
                self.show_worst_case();
            }
        } else {
            let worst_case = matches!(self.stage, Stage::WorstCase).then_some(here);
            self.leave_worst_case();
            let over = self.activity.take();
            self.activity = Activity::Workbench(Box::new(Workbench {
                over,
                sender: Sender::default(),
                side: None,
                worst_case,
            }));
        }
    }

    pub(crate) fn workbench_mut(&mut self) -> Result<&mut Workbench, Refusal> {
        let Activity::Workbench(workbench) = &mut self.activity else {
            return Err(Refusal::new("Only the workbench has that control."));
        };
        Ok(workbench)
    }

    /// Drops the choices of nodes that this run does not have.
    pub(crate) fn forget_missing_nodes(&mut self) {
        let nodes = self.recording().setup().names.len();
        let Activity::Workbench(workbench) = &mut self.activity else { return };
        workbench.side.take_if(|side| side.iter().any(|node| node.index() >= nodes));
        if matches!(workbench.sender.via, Via::Node(node) if node.index() >= nodes) {
            workbench.sender.via = Via::Replica;
        }
    }
}
