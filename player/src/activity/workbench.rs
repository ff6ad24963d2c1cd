//! The choices that only the workbench shows. They end with the workbench, so they cannot act unseen elsewhere.

use super::Activity;
use crate::refusal::Refusal;
use crate::run::Run;
use ringside_core::{Level, NodeId};
use ringside_sim::lesson::Spot;

#[derive(Debug)]
pub(super) struct Workbench {
    sender: Sender,
    /// The nodes chosen for one side of a new partition; `None` while none is being made.
    side: Option<Vec<NodeId>>,
    /// Where the clock stood when the workbench opened, if the stage showed the worst case then. Closing it there shows that again.
    worst_case: Option<GenerationSpot>,
}

/// The generation of a run, and the clock's spot in it.
pub(crate) type GenerationSpot = (u64, Spot);

/// The node that a client sends its requests to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Via {
    /// A replica of the key: the client knows the ring.
    #[default]
    Replica,
    /// Any node, in turn, as behind a load balancer.
    Any,
    /// A specific node.
    Node(NodeId),
}

/// How the next request is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sender {
    /// The choice of its coordinator.
    pub via: Via,
    /// Its level; `None` for that of the settings.
    pub level: Option<Level>,
    /// Its client; `None` for that of the coordinator's datacenter or side.
    pub client: Option<String>,
    /// Whether a write carries no context, which makes it concurrent with everything.
    pub is_blind: bool,
}

impl Activity {
    pub(crate) const fn is_workbench(&self) -> bool {
        self.workbench.is_some()
    }

    /// Opens the workbench. `worst_case` is the clock's place, if the stage was showing the worst case there.
    pub(crate) fn open_workbench(&mut self, worst_case: Option<GenerationSpot>) {
        self.workbench = Some(Workbench { sender: Sender::default(), side: None, worst_case });
    }

    /// Closes the workbench. Returns the `worst_case` with which it was opened.
    pub(crate) fn close_workbench(&mut self) -> Option<GenerationSpot> {
        self.workbench.take()?.worst_case
    }

    /// How the next request is sent. Outside the workbench, that is the default.
    pub(crate) fn sender(&self) -> Sender {
        self.workbench.as_ref().map(|workbench| workbench.sender.clone()).unwrap_or_default()
    }

    pub(crate) fn set_sender(&mut self, sender: Sender) -> Result<(), Refusal> {
        self.workbench_mut()?.sender = sender;
        Ok(())
    }

    /// The nodes chosen for one side of a new partition; `None` while none is being made.
    pub(crate) fn chosen_side(&self) -> Option<&[NodeId]> {
        self.workbench.as_ref()?.side.as_deref()
    }

    pub(crate) fn choose_side(&mut self, side: Option<Vec<NodeId>>) -> Result<(), Refusal> {
        self.workbench_mut()?.side = side;
        Ok(())
    }

    /// Adds a node to the side that is being chosen, or removes it. Returns false if no side is being chosen.
    pub(crate) fn toggle_in_side(&mut self, node: NodeId) -> bool {
        let Some(side) = self.workbench.as_mut().and_then(|workbench| workbench.side.as_mut()) else {
            return false;
        };
        if side.contains(&node) {
            side.retain(|other| *other != node);
        } else {
            side.push(node);
        }
        true
    }

    /// Drops the choices of nodes that this run does not have.
    pub(crate) fn forget_missing_nodes(&mut self, run: &Run) {
        let Some(workbench) = &mut self.workbench else { return };
        workbench.side.take_if(|side| side.iter().any(|node| !run.has_node(*node)));
        if matches!(workbench.sender.via, Via::Node(node) if !run.has_node(node)) {
            workbench.sender.via = Via::Replica;
        }
    }

    fn workbench_mut(&mut self) -> Result<&mut Workbench, Refusal> {
        self.workbench.as_mut().ok_or_else(|| Refusal::new("Only the workbench has that control."))
    }
}
