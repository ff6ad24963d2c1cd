//! The running replicas of a key that lack a write, and what could bring it to them.

use crate::View;
use ringside_core::{Key, NodeId, ReadRepair, Rules, Siblings};
use ringside_sim::warnings::IncompleteRepair;

pub(crate) struct StaleCopies {
    /// The stale replicas, in the order of the preference list. The cures are those of the first, and the others share them.
    pub(crate) nodes: Vec<NodeId>,
    pub(crate) cures: Vec<Cure>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cure {
    Get,
    Repair,
    /// This node is not running, and keeps a hint with the write.
    Return(NodeId),
    /// A node on another side of the partition keeps such a hint.
    Heal,
}

impl StaleCopies {
    /// `None` if no running replica is stale, or if no single action would mend one.
    pub(crate) fn of(view: &View<'_>, key: &Key) -> Option<Self> {
        let running = view.snapshot.owners(key).into_iter().filter(|node| view.runs(*node));
        let mut stale = running.map(|node| (node, cures(view, key, node))).filter(|(_, it)| !it.is_empty());
        let (first, cures) = stale.next()?;
        let others = stale.filter(|(_, own)| *own == cures).map(|(node, _)| node);
        Some(Self { nodes: [first].into_iter().chain(others).collect(), cures })
    }
}

fn cures(view: &View<'_>, key: &Key, replica: NodeId) -> Vec<Cure> {
    let snapshot = view.snapshot;
    let is_newer = |other: &Siblings| match snapshot.nodes[replica.index()].store.get(key) {
        Some(own) => !Rules::of(&snapshot.config).descends(own, other),
        None => other.values().next().is_some(),
    };
    let newer = || snapshot.copies(key).filter(|(.., copy)| is_newer(copy));
    let owners = snapshot.owners(key);
    let has_source = newer().any(|(node, hint_for, _)| {
        hint_for.is_none() && owners.contains(&node) && snapshot.reachable(node, replica)
    });
    // A get that asks only R replicas may never see the stale one.
    let gets_repair = snapshot.config.read_repair != ReadRepair::Off && !snapshot.config.reads_only_needed();
    let by_hint =
        newer().filter(|(_, hint_for, _)| *hint_for == Some(replica)).find_map(|(holder, ..)| {
            match (view.runs(holder), snapshot.side(holder) == snapshot.side(replica)) {
                (false, true) => Some(Cure::Return(holder)),
                (true, false) => Some(Cure::Heal),
                _ => None,
            }
        });
    let can_repair = has_source && IncompleteRepair::blocked(view.setup(), snapshot, replica).is_none();
    let cures =
        [(has_source && gets_repair).then_some(Cure::Get), can_repair.then_some(Cure::Repair), by_hint];
    cures.into_iter().flatten().collect()
}
