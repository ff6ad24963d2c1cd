//! Finds the first outage in a scenario's run, and rewrites it so that other nodes crash instead.

use crate::model::act::Act;
use crate::recording::{Recasting, Recording};
use ringside_core::NodeId;

/// The first crashes of a story that no other action separates, and the restarts that end them.
#[derive(Clone, Debug, Default)]
pub(super) struct Outage {
    /// The nodes that crash, each with the position of its crash in the trace.
    crashes: Vec<(u64, NodeId)>,
    restarts: Vec<(u64, NodeId)>,
}

impl Outage {
    pub(super) fn of(run: &Recording) -> Self {
        let acts = run.trace().acts().filter_map(|(position, event)| {
            let act = event.act()?;
            (*act != Act::Note).then_some((position, act))
        });
        let crashed = |(position, act): (u64, &Act)| {
            if let Act::Crash(node) = act { Some((position, *node)) } else { None }
        };
        let acts: Vec<(u64, &Act)> = acts.skip_while(|act| crashed(*act).is_none()).collect();
        let crashes: Vec<_> = acts.iter().copied().map_while(crashed).collect();
        let restart = |(_, node): &(u64, NodeId)| {
            let ends =
                |act: &Act| matches!(act, Act::Restart(other) | Act::RestartOld(other) if other == node);
            acts.iter().find(|(_, act)| ends(act)).map(|(position, _)| (*position, *node))
        };
        Self { restarts: crashes.iter().filter_map(restart).collect(), crashes }
    }

    /// The nodes that crash in this outage, in the order of the cluster's nodes.
    pub(super) fn nodes(&self, run: &Recording) -> Vec<NodeId> {
        run.setup().nodes().filter(|node| self.has(*node)).collect()
    }

    /// The changes to the run's actions that make exactly the nodes in `down` crash. A node that the original outage does not
    /// include crashes with its first crash, and restarts with its first restart.
    pub(super) fn recast(&self, down: &[NodeId]) -> Recasting {
        let further = || down.iter().copied().filter(|node| !self.has(*node));
        let first = |acts: &[(u64, NodeId)]| acts.iter().map(|(position, _)| *position).min();
        let crashes = further().map(|node| (first(&self.crashes).unwrap_or(0), Act::Crash(node)));
        let restarts = further().filter_map(|node| Some((first(&self.restarts)?, Act::Restart(node))));
        let spared = self.crashes.iter().chain(&self.restarts).filter(|(_, node)| !down.contains(node));
        Recasting {
            added: crashes.chain(restarts).collect(),
            dropped: spared.map(|(position, _)| *position).collect(),
            crashed: further().collect(),
        }
    }

    fn has(&self, node: NodeId) -> bool {
        self.crashes.iter().any(|(_, crashed)| *crashed == node)
    }
}
