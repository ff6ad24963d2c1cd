//! What a node has lost by restarting with an empty disk, and what it gets back.

use super::exchange::Exchange;
use crate::View;
use ringside_core::order::inserted;
use ringside_core::{Key, NodeId};
use ringside_sim::{Act, NodeSnapshot};
use std::collections::BTreeSet;

/// A restart with an empty disk.
pub(crate) struct Wipe {
    /// The node just before it.
    pub(crate) before: NodeSnapshot,
}

/// What all exchanges of one repair have brought the node that began it.
pub(crate) struct Regained {
    pub(crate) keys: usize,
    /// How many of them more than one peer has sent.
    pub(crate) repeated: usize,
    pub(crate) was_wiped: bool,
    /// The further peers that have brought it a key.
    pub(crate) peers: Vec<NodeId>,
}

impl Wipe {
    /// The latest one up to the view's position.
    pub(crate) fn latest(view: &View<'_>) -> Option<Self> {
        let (position, node) = wipes(view).last()?;
        Some(Self { before: view.recording.snapshot(position - 1).nodes.get(node.index())?.clone() })
    }
}

impl Regained {
    /// `None` unless a wiped node or a visitor has begun the exchange, that is over, and the repair's other exchanges have brought further keys.
    pub(crate) fn beside(view: &View<'_>, exchange: &Exchange) -> Option<Self> {
        let trace = view.trace();
        let was_wiped = wipes(view).any(|(_, node)| node == exchange.between[0]);
        let begun = trace.message(exchange.root).sent_at;
        let is_manual = view.recording.own_acts().iter().any(|placed| placed.after + 1 == begun);
        if !exchange.in_flight.is_empty() || !was_wiped && !is_manual {
            return None;
        }
        let so_far = |other: Exchange| Exchange::of(trace, other.root, view.position);
        let mut others: Vec<Exchange> = exchange.companions(trace).into_iter().map(so_far).collect();
        others.retain(|other| other.repaired_on(0).next().is_some());
        let keys: BTreeSet<&Key> = inserted(others.iter().chain([exchange]).flat_map(|it| it.repaired_on(0)));
        let is_repeated = |key: &&&Key| {
            others.iter().chain([exchange]).filter(|it| it.sent.get(**key).is_some_and(|by| by[1])).count()
                > 1
        };
        let repeated = keys.iter().filter(is_repeated).count();
        (keys.len() > exchange.sent.len()).then(|| Self {
            keys: keys.len(),
            repeated,
            was_wiped,
            peers: others.iter().map(|other| other.between[1]).collect(),
        })
    }
}

fn wipes<'a>(view: &View<'a>) -> impl Iterator<Item = (u64, NodeId)> + use<'a> {
    let position = view.position;
    view.trace().acts().take_while(move |(at, _)| *at <= position).filter_map(|(at, event)| {
        if let Some(&Act::Wipe(node)) = event.act() { Some((at, node)) } else { None }
    })
}
