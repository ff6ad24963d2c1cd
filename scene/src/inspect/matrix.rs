//! The matrix of each node's beliefs about the others, beside their true states.

use crate::View;
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_sim::{NodeSnapshot, NodeState};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of nodes in the table. In a larger cluster, it prefers the nodes that hold a wrong belief or are the
/// subject of one.
pub(crate) const MOST_IN_MATRIX: usize = 24;

/// A table of which nodes each node considers up or down.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matrix {
    /// The columns: the observed nodes, with their true states.
    pub truth: Vec<(NodeId, NodeState)>,
    /// The rows: the observers, each with a cell for every column. Nodes that are down have no beliefs and no row.
    pub rows: Vec<(NodeId, Vec<Cell>)>,
    /// How many nodes have no column, for lack of space.
    pub left_out: usize,
    /// How many of these cells are wrong.
    pub differ: usize,
}

/// One node's belief about another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The belief.
    pub belief: Word,
    /// Whether it is wrong.
    pub wrong: bool,
}

/// A belief in a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Word {
    /// The observed node is the observer itself.
    Itself,
    /// The observer considers the node up.
    Up,
    /// The observer considers the node down.
    Suspected,
    /// The observer has no information about the node.
    Unknown,
}

impl Word {
    /// The word.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Itself => "itself",
            Self::Up => "up",
            Self::Suspected => "suspected",
            Self::Unknown => "unknown",
        }
    }

    /// A symbol that stands for the belief in a narrow cell.
    #[must_use]
    pub const fn sign(self) -> &'static str {
        match self {
            Self::Itself => "–",
            Self::Up => "●",
            Self::Suspected => "?",
            Self::Unknown => "",
        }
    }
}

/// The matrix at the view's moment; `None` without gossip, since nodes then have no beliefs.
#[must_use]
pub fn matrix(view: &View<'_>) -> Option<Matrix> {
    view.snapshot.config.gossip?;
    let nodes = &view.snapshot.nodes;
    let beliefs: Vec<(NodeId, BTreeMap<NodeId, Cell>)> =
        nodes.iter().filter(|node| node.mind.is_some()).map(|node| (node.id, beliefs(view, node))).collect();
    let mut shown: BTreeSet<NodeId> = nodes.iter().map(|node| node.id).collect();
    if shown.len() > MOST_IN_MATRIX {
        shown = nodes_to_show(view, &beliefs);
    }
    let truth: Vec<_> =
        nodes.iter().filter(|node| shown.contains(&node.id)).map(|node| (node.id, node.state)).collect();
    // A node without information about another has no belief about it, so it cannot be wrong.
    let unknown = Cell { belief: Word::Unknown, wrong: false };
    let row = |(believer, cells): &(NodeId, BTreeMap<NodeId, Cell>)| {
        (*believer, truth.iter().map(|(of, _)| cells.get(of).copied().unwrap_or(unknown)).collect())
    };
    let rows: Vec<(NodeId, Vec<Cell>)> =
        beliefs.iter().filter(|(believer, _)| shown.contains(believer)).map(row).collect();
    let differ = rows.iter().flat_map(|(_, cells)| cells).filter(|cell| cell.wrong).count();
    Some(Matrix { rows, left_out: nodes.len() - truth.len(), truth, differ })
}

fn beliefs(view: &View<'_>, node: &NodeSnapshot) -> BTreeMap<NodeId, Cell> {
    let cell = |of: NodeId, up: bool| {
        let belief = match up {
            _ if of == node.id => Word::Itself,
            true => Word::Up,
            false => Word::Suspected,
        };
        Cell { belief, wrong: of != node.id && up != view.runs(of) }
    };
    inserted(node.beliefs(view.now).map(|belief| (belief.member, cell(belief.member, belief.up))))
}

/// The nodes to show of a large cluster: the selected one, then the subjects and holders of wrong beliefs, then any others, up to
/// [`MOST_IN_MATRIX`].
fn nodes_to_show(view: &View<'_>, beliefs: &[(NodeId, BTreeMap<NodeId, Cell>)]) -> BTreeSet<NodeId> {
    let mut shown: BTreeSet<NodeId> = view.selection.node.into_iter().collect();
    let wrong = beliefs.iter().flat_map(|(believer, cells)| {
        cells.iter().filter(|(_, cell)| cell.wrong).flat_map(move |(of, _)| [*of, *believer])
    });
    for node in wrong.chain(view.snapshot.nodes.iter().map(|node| node.id)) {
        if shown.len() >= MOST_IN_MATRIX {
            break;
        }
        shown.insert(node);
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, ms, setup};
    use ringside_core::Span;
    use ringside_sim::Act;

    /// The number of beliefs that are outlined at a moment, which must equal the number counted.
    fn wrong(at: u64, act: Act) -> usize {
        let mut gossiping = setup();
        gossiping.config.gossip = Some(Span::from_millis(100));
        gossiping.welcome("F").unwrap();
        let run = Run::of(gossiping, vec![(1_000, act), (9_000, Act::Note)]);
        run.at(run.recording.position_at(ms(at)), |view| {
            let matrix = matrix(view).unwrap();
            let outlined = matrix.rows.iter().flat_map(|(_, cells)| cells).filter(|cell| cell.wrong).count();
            assert_eq!(matrix.differ, outlined);
            outlined
        })
    }

    #[test]
    #[ignore = "slow: cargo xtask test --only native"]
    fn who_joins_or_leaves_or_has_left_but_runs_is_rightly_believed_up() {
        for at in (900..9_000).step_by(50) {
            assert_eq!(wrong(at, Act::Leave(NodeId(4))), 0, "E leaves: {at} ms");
            assert_eq!(wrong(at, Act::Join(NodeId(5))), 0, "F joins: {at} ms");
        }
        assert_eq!(wrong(1_050, Act::Crash(NodeId(0))), 4, "nobody has missed A yet");
    }
}
