//! Headlines and captions for what the user is doing to the ring with the pointer. The scene's run is a preview, in which the
//! change is already made.

use super::{Beat, Scene, Subject};
use crate::View;
use crate::facts::balance::percent;
use crate::facts::walk::Strategy;
use crate::narration::narrate::Sentence;
use crate::narration::text;
use ringside_core::{Key, NodeId, Ring};

/// A drag on the ring that is still in progress, or the lookup of a key on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gesture {
    /// The selected key is dragged away from this position on the 64-bit ring.
    Key(u64),
    /// A node is dragged away from its token.
    Node {
        /// The node that is dragged.
        node: NodeId,
        /// The node's token before the drag.
        from: u64,
        /// The share of the ring for which the node was the first replica before the drag, out of [`Ring::WHOLE`].
        share: u128,
    },
    /// A line is drawn across the ring, to partition the network.
    Cut,
    /// The selected key was typed, and no request was sent for it since.
    Lookup,
}

impl Gesture {
    /// The gesture of dragging a node from its first token on `ring`; `None` if the node has no token.
    #[must_use]
    pub fn of_node(ring: &Ring, node: NodeId) -> Option<Self> {
        Some(Self::Node { node, from: ring.tokens_of(node).next()?.position, share: share_of(ring, node) })
    }

    pub(crate) fn headline(self, view: &View<'_>) -> [String; 2] {
        match self {
            Self::Key(_) | Self::Lookup => view.key().map(|key| key_headline(view, key)).unwrap_or_default(),
            Self::Node { node, share, .. } => {
                let now = percent(share_of(view.snapshot.plan.ring(), node));
                [format!("{} owns {now} %", view.name(node)), format!("{} % before", percent(share))]
            }
            Self::Cut => [sides(view).join(" | "), String::new()],
        }
    }

    pub(crate) fn caption(self, view: &View<'_>) -> Sentence {
        const REPEATS: &str = "Release to repeat the run on this ring.";
        match self {
            Self::Key(_) => Sentence::new("A key’s replicas are the next nodes clockwise.", REPEATS),
            Self::Node { node, .. } => Sentence::new(
                format!("{} is the first replica for the range that ends at its token.", view.name(node)),
                REPEATS,
            ),
            Self::Cut => {
                Sentence::new("No message will cross the line.", "Release to partition the network.")
            }
            Self::Lookup => view.key().map(|key| lookup(view, key)).unwrap_or_default(),
        }
    }
}

impl Scene<'_> {
    /// The same scene, with the headline and caption of a gesture in progress.
    #[must_use]
    pub const fn during(&self, gesture: Gesture) -> Self {
        Self { gesture: Some(gesture), ..*self }
    }

    /// The same moment, shown as a lookup of the selected key.
    #[must_use]
    pub const fn about_key(&self) -> Self {
        let beat = Beat::about(Subject::Cluster, self.view.position);
        Self { beat, exact: false, phase: None, ..self.during(Gesture::Lookup) }
    }

    /// Whether the scene's subject determines which key is shown, as a request does and a crash does not.
    #[must_use]
    pub const fn has_own_key(&self) -> bool {
        self.phase.is_some()
            || self.beat.is_under_load()
            || !matches!(
                self.beat.subject,
                Subject::Cluster | Subject::Suspicion(_) | Subject::Recovery(_) | Subject::Rebalance(_)
            )
    }
}

/// The caption of a key lookup, which names the key's replicas.
fn lookup(view: &View<'_>, key: &Key) -> Sentence {
    let replicas = view.snapshot.owners(key);
    let name = text::brief(key.as_str());
    if replicas.is_empty() {
        return Sentence::new(format!("The key {name} has no replicas."), "");
    }
    let is_stored = view
        .snapshot
        .nodes
        .iter()
        .any(|node| node.store.get(key).is_some() || node.hints.of_key(key).next().is_some());
    let rest = if is_stored { "" } else { "No node holds a value for it." };
    Sentence::new(format!("The key {name} lives on {}.", text::few(view, &replicas)), rest)
}

fn share_of(ring: &Ring, node: NodeId) -> u128 {
    ring.balance().shares().iter().find(|(owner, _)| *owner == node).map_or(0, |(_, share)| *share)
}

fn listed(view: &View<'_>, nodes: &[NodeId]) -> String {
    /// More names than this do not fit the middle of the ring.
    const MOST: usize = 6;
    if nodes.len() > MOST {
        return text::counted(nodes.len(), "node");
    }
    nodes.iter().map(|node| view.name(*node).to_string()).collect::<Vec<_>>().join(", ")
}

/// The two headline lines for a key: its hash, and the replicas that follow from it. The second line is empty while the user is
/// being asked where the key lives.
fn key_headline(view: &View<'_>, key: &Key) -> [String; 2] {
    /// The most letters of a key that fit the middle of the ring.
    const LETTERS: usize = 12;
    let ring = view.snapshot.plan.ring();
    let hash = format!("hash({})", text::clipped(key.as_str(), LETTERS));
    let hash =
        if ring.options().size().is_some() { format!("{hash} = {}", view.position_name(key)) } else { hash };
    let replicas = listed(view, &view.snapshot.owners(key));
    let found = match Strategy::of(ring) {
        _ if view.selection.asked || replicas.is_empty() => String::new(),
        Strategy::NextNodes | Strategy::DistinctNodes | Strategy::NextPartitions => {
            format!("then clockwise: {replicas}")
        }
        Strategy::Racks | Strategy::Datacenters => format!("replicas: {replicas}"),
    };
    [hash, found]
}

/// The two sides of a partition as lists of nodes: the side of node 0, and then all other nodes.
fn sides(view: &View<'_>) -> [String; 2] {
    let is_first = |node: &NodeId| view.snapshot.side(*node) == view.snapshot.side(NodeId(0));
    let (first, other): (Vec<NodeId>, Vec<NodeId>) = view.setup().nodes().partition(is_first);
    [listed(view, &first), listed(view, &other)]
}
