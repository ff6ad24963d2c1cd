//! Requests whose coordinator was picked from the key's preference list rather than named by the user. A rerun on another ring
//! picks the coordinator again. A client also picks a coordinator if the user has crashed the node that it was to contact.

use super::Recording;
use crate::history::faults::Fault;
use crate::history::snapshot::Snapshot;
use crate::history::trace::{Op, What};
use crate::model::act::{Act, Operation};
use crate::model::lesson::operation;
use crate::model::setup::Setup;
use ringside_core::NodeId;

impl Recording {
    /// The indices in [`Recording::acts`] of the requests whose coordinator was picked for the user, in order. They do not affect
    /// this run. In a rerun on another ring, such a request goes to the node at the same index of the new preference list.
    #[must_use]
    pub fn picked(&self) -> &[usize] {
        &self.picked
    }

    /// Adds to [`Recording::picked`]. An index that is not that of a request is ignored.
    pub fn mark_picked(&mut self, indices: impl IntoIterator<Item = usize>) {
        for index in indices {
            let is_request =
                self.acts.get(index).is_some_and(|placed| matches!(placed.act, Act::Operation(_)));
            if is_request && let Err(place) = self.picked.binary_search(&index) {
                self.picked.insert(place, index);
            }
        }
    }

    /// The node that a request's client would have asked, if it had not crashed: by a reader's choice, or before a step without
    /// `via`.
    #[must_use]
    pub fn passed_over(&self, op: &Op) -> Option<NodeId> {
        let chosen = self.passed_over.iter().find(|(id, _)| *id == op.id).map(|(_, node)| *node);
        chosen.or_else(|| {
            let What::Act { step: Some(step), .. } = self.trace.event(op.start_at)?.what else { return None };
            let usual = operation(&self.scenario().steps.get(step as usize)?.act)?.via;
            let mut outages = self.faults().all().iter().filter(|period| period.fault == Fault::Down(usual));
            (usual != op.via && outages.any(|period| period.covers(op.start_at))).then_some(usual)
        })
    }

    /// Whether the action that leads to this position is among [`Recording::picked`].
    pub(super) fn is_picked(&self, position: u64) -> bool {
        self.picked.iter().any(|index| self.acts[*index].after + 1 == position)
    }
}

/// The node that has the same place among the candidates in `other` as the request's coordinator has in `original`.
pub(super) fn again(
    setup: &Setup,
    request: &Operation,
    original: &Snapshot,
    other: &Snapshot,
) -> Option<NodeId> {
    let place = candidates(setup, request, original).iter().position(|node| *node == request.via)?;
    candidates(setup, request, other).get(place).copied()
}

/// The node that a client asks in place of one that is down; `None` if it reaches none.
pub(super) fn instead(setup: &Setup, request: &Operation, now: &Snapshot) -> Option<NodeId> {
    candidates(setup, request, now).first().copied()
}

/// The running nodes that the request's client can contact, in the order of the key's preference list. A client stays in its
/// datacenter, and on its side of a partition.
fn candidates(setup: &Setup, request: &Operation, now: &Snapshot) -> Vec<NodeId> {
    let ring = now.plan.ring();
    let mut nodes = now.owners(&request.key);
    let mut others = ring.preference(&request.key, u32::try_from(ring.members().len()).unwrap_or(u32::MAX));
    others.retain(|node| !nodes.contains(node));
    nodes.append(&mut others);
    nodes.retain(|node| {
        now.nodes[node.index()].runs()
            && setup.centre(*node) == setup.centre(request.via)
            && now.side(*node) == now.side(request.via)
    });
    nodes
}
