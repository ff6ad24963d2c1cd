//! A key's walk: clockwise through the tokens, from its position until it has met all its replicas.

use crate::View;
use ringside_core::Key;
use ringside_core::ring::{Placement, Ring, Token};

/// The rule by which a ring chooses the replicas of a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Strategy {
    /// The next nodes clockwise, each of which has one token.
    #[default]
    NextNodes,
    /// The next distinct nodes clockwise: a node has several tokens, and the walk skips those of a node that it has already
    /// taken.
    DistinctNodes,
    /// The owners of the next fixed partitions.
    NextPartitions,
    /// The walk takes one node from each rack before it takes a second node from any rack.
    Racks,
    /// Each datacenter has its own number of replicas.
    Datacenters,
}

impl Strategy {
    pub(crate) fn of(ring: &Ring) -> Self {
        let members = ring.members();
        if ring.centres().len() > 1 {
            Self::Datacenters
        } else if members.windows(2).any(|pair| ring.zone(pair[0]) != ring.zone(pair[1])) {
            Self::Racks
        } else if matches!(ring.placement(), Placement::Partitions(_)) {
            Self::NextPartitions
        } else if ring.tokens().len() > members.len() {
            Self::DistinctNodes
        } else {
            Self::NextNodes
        }
    }
}

/// What the walk does at a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Visit {
    /// The walk takes the token's node as a replica.
    Replica,
    /// The walk skips the token, since its node is already a replica.
    Again,
    /// The walk skips the token, since another node of the same rack is already a replica.
    RackAgain,
    /// The walk skips the token for another reason, such as a datacenter that has all its replicas.
    Passed,
}

/// The tokens that decide which nodes hold a key, in the order of its preference list.
#[must_use]
pub(crate) fn deciding(view: &View<'_>, key: &Key) -> Vec<Token> {
    let n = view.snapshot.replicas() as usize;
    view.snapshot.plan.ring().walk(view.position_of(key)).take(n).collect()
}

/// Every token clockwise from the key's position to the token of its last replica, each with whether it is taken or why it is
/// skipped.
pub(crate) fn visits(view: &View<'_>, key: &Key) -> Vec<(Token, Visit)> {
    let tokens = view.snapshot.plan.ring().tokens();
    let mut wanted = deciding(view, key);
    let (before, after) =
        tokens.split_at(tokens.partition_point(|token| token.position < view.position_of(key)));
    let setup = view.setup();
    let mut visits: Vec<(Token, Visit)> = Vec::new();
    for token in after.iter().chain(before) {
        if wanted.is_empty() {
            break;
        }
        let taken =
            || visits.iter().filter(|(_, visit)| *visit == Visit::Replica).map(|(taken, _)| taken.node);
        let rack = |node| Some((setup.centre(node), setup.zone(node)?));
        // Once a datacenter has all its replicas, a token there is skipped for that reason, not because of its rack.
        let is_open = wanted.iter().any(|later| setup.centre(later.node) == setup.centre(token.node));
        let skipped = if taken().any(|node| node == token.node) {
            Visit::Again
        } else if is_open && rack(token.node).is_some() && taken().any(|node| rack(node) == rack(token.node))
        {
            Visit::RackAgain
        } else {
            Visit::Passed
        };
        visits.push((*token, if wanted.contains(token) { Visit::Replica } else { skipped }));
        wanted.retain(|other| other != token);
    }
    visits
}
