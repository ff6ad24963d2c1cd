//! The nodes that an action names.

use super::Act;
use ringside_core::NodeId;

impl Act {
    /// The nodes that it names, in order, possibly with repetitions; empty where it concerns all of them.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Operation(operation) => vec![operation.via],
            Self::Crash(node)
            | Self::Restart(node)
            | Self::Wipe(node)
            | Self::RestartOld(node)
            | Self::Repair(node)
            | Self::Join(node)
            | Self::Leave(node)
            | Self::Abort(node)
            | Self::Remove(node) => vec![*node],
            Self::Replace { dead, new } => vec![*dead, *new],
            Self::Partition(groups) => groups.concat(),
            Self::Link(change) => vec![change.from, change.to],
            Self::Pause(node) | Self::Resume(node) => vec![*node],
            Self::Slow { node, .. } | Self::Skew { node, .. } | Self::Drift { node, .. } => vec![*node],
            Self::Hold(matcher)
            | Self::Release(matcher)
            | Self::Drop { matcher, .. }
            | Self::Duplicate { matcher, .. }
            | Self::Replay { matcher, .. }
            | Self::Corrupt { matcher, .. } => matcher.from.into_iter().chain(matcher.to).collect(),
            Self::Workload(_)
            | Self::StopWorkloads
            | Self::Network(_)
            | Self::Heal
            | Self::Set(_)
            | Self::Note => Vec::new(),
            Self::ToMessage { .. } => Vec::new(),
        }
    }

    /// Replaces each of its [nodes](Act::nodes) by the one that `new` gives.
    pub(crate) fn renumber(&mut self, new: impl Fn(NodeId) -> NodeId) {
        let nodes: Vec<&mut NodeId> = match self {
            Self::Operation(operation) => vec![&mut operation.via],
            Self::Crash(node)
            | Self::Restart(node)
            | Self::Wipe(node)
            | Self::RestartOld(node)
            | Self::Repair(node)
            | Self::Join(node)
            | Self::Leave(node)
            | Self::Abort(node)
            | Self::Remove(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::Slow { node, .. }
            | Self::Skew { node, .. }
            | Self::Drift { node, .. } => vec![node],
            Self::Replace { dead, new } => vec![dead, new],
            Self::Partition(groups) => groups.iter_mut().flatten().collect(),
            Self::Link(change) => vec![&mut change.from, &mut change.to],
            Self::Hold(matcher)
            | Self::Release(matcher)
            | Self::Drop { matcher, .. }
            | Self::Duplicate { matcher, .. }
            | Self::Replay { matcher, .. }
            | Self::Corrupt { matcher, .. } => matcher.from.iter_mut().chain(&mut matcher.to).collect(),
            Self::Workload(_)
            | Self::StopWorkloads
            | Self::Network(_)
            | Self::Heal
            | Self::Set(_)
            | Self::Note
            | Self::ToMessage { .. } => Vec::new(),
        };
        for node in nodes {
            *node = new(*node);
        }
    }
}
