//! What a node has lost by restarting with an empty disk, and what it gets back.

use super::exchange::Exchange;
use crate::View;
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId};
use ringside_sim::{Act, NodeSnapshot, What};
use std::collections::BTreeSet;

/// A restart with an empty disk.
pub(crate) struct Wipe {
    pub(crate) position: u64,
    /// The node just before it.
    pub(crate) before: NodeSnapshot,
}

/// The keys that a wiped node still lacks, although it is their replica.
pub(crate) struct Lack {
    pub(crate) keys: usize,
    /// How many of them a replica holds that it can reach.
    pub(crate) repairable: usize,
}

/// What all exchanges of one repair have brought a wiped node.
pub(crate) struct Regained {
    pub(crate) keys: usize,
    /// The further peers that have brought it a key.
    pub(crate) peers: Vec<NodeId>,
}

impl Wipe {
    /// The latest one up to the view's position.
    pub(crate) fn latest(view: &View<'_>) -> Option<Self> {
        let (position, node) = wipes(view).last()?;
        Some(Self {
            position,
            before: view.recording.snapshot(position - 1).nodes.get(node.index())?.clone(),
        })
    }

    /// `None` if the node lacks nothing, or does not run.
    pub(crate) fn lack(&self, view: &View<'_>) -> Option<Lack> {
        let now = view.snapshot;
        let node = self.before.id;
        let holds = |holder: NodeId, key: &Key| now.nodes[holder.index()].store.get(key).is_some();
        let lost = self.before.store.iter().map(|(key, _)| key);
        let lacking: Vec<&Key> =
            lost.filter(|key| !holds(node, key) && now.owners(key).contains(&node)).collect();
        let has_source =
            |key: &&&Key| now.owners(key).iter().any(|peer| holds(*peer, key) && now.reachable(node, *peer));
        (view.runs(node) && !lacking.is_empty())
            .then(|| Lack { keys: lacking.len(), repairable: lacking.iter().filter(has_source).count() })
    }
}

impl Regained {
    /// `None` unless a wiped node has begun the exchange, that is over, and the repair's other exchanges have brought further keys.
    pub(crate) fn beside(view: &View<'_>, exchange: &Exchange) -> Option<Self> {
        let trace = view.trace();
        wipes(view).find(|(_, node)| *node == exchange.between[0] && exchange.in_flight.is_empty())?;
        let so_far = |other: Exchange| Exchange::of(trace, other.root, view.position);
        let mut others: Vec<Exchange> = exchange.companions(trace).into_iter().map(so_far).collect();
        others.retain(|other| other.repaired_on(0).next().is_some());
        let keys: BTreeSet<&Key> = inserted(others.iter().chain([exchange]).flat_map(|it| it.repaired_on(0)));
        (keys.len() > exchange.sent.len())
            .then(|| Self { keys: keys.len(), peers: others.iter().map(|other| other.between[1]).collect() })
    }
}

fn wipes<'a>(view: &View<'a>) -> impl Iterator<Item = (u64, NodeId)> + use<'a> {
    let position = view.position;
    view.trace().acts().take_while(move |(at, _)| *at <= position).filter_map(|(at, event)| {
        if let What::Act { act: Act::Wipe(node), .. } = event.what { Some((at, node)) } else { None }
    })
}
