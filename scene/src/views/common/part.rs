//! The nodes that took part in a request, and the label for each one's role.

use super::staging::Staging;
use crate::View;
use crate::facts::answer::counterpart;
use crate::facts::cause::acked_before;
use crate::facts::harm::Harm;
use crate::facts::progress::{Answered, Progress, Slot};
use crate::facts::recovery::Distrust;
use crate::facts::tally::{Fallback, Tally};
use ringside_core::NodeId;
use ringside_sim::Op;
use std::collections::BTreeMap;

/// A put, or a get and the put before it, with the nodes that answered each.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Part<'a> {
    /// The put or delete.
    pub(crate) put: Option<&'a Op>,
    /// The get.
    pub(crate) get: Option<&'a Op>,
    /// The nodes whose acks counted for the put. If a get began after the put had ended, all nodes that had acked by then.
    pub(crate) acked: Vec<NodeId>,
    /// The nodes whose answers counted for the get.
    pub(crate) answered: Vec<NodeId>,
    /// The nodes whose acks came too late to be in `acked`, and those whose answers came too late to be in `answered`.
    pub(crate) late: (Vec<NodeId>, Vec<NodeId>),
    /// The replicas that the view's request is sent to, without those that a get has not needed to ask. A fallback is listed instead
    /// of the replica that it replaces.
    pub(crate) asked: Vec<NodeId>,
}

impl<'a> Part<'a> {
    /// The nodes that took part in the view's request, and in the put before it where that is a get. `None` if the
    /// selected key is not that of the request.
    #[must_use]
    pub(crate) fn of(view: &View<'a>) -> Option<Self> {
        let op = view.op().filter(|op| view.key() == Some(&op.key))?;
        let progress = Progress::outline(view, op);
        let slots = progress.iter().flat_map(|progress| &progress.slots);
        let asked = slots.filter(|slot| !slot.is_in_reserve()).map(Slot::answerer).collect();
        let counted = progress.as_ref().map(Progress::counted).unwrap_or_default();
        let late = responders_except(progress.as_ref(), &counted);
        if op.kind.is_write() {
            return Some(Self {
                put: Some(op),
                acked: counted,
                late: (late, Vec::new()),
                asked,
                ..Self::default()
            });
        }
        let put = counterpart(view, op);
        let mut acked = put.map(|put| acked_before(view, put, op)).unwrap_or_default();
        let later = put.and_then(|put| Progress::outline(view, put));
        // A put that was still in flight when the get began had no quorum yet, so list the acks that have counted for it by now.
        if put.is_some_and(|put| put.end_by(op.start_at).is_none()) {
            acked = later.as_ref().map(Progress::counted).unwrap_or_default();
        }
        let late = (responders_except(later.as_ref(), &acked), late);
        Some(Self { put, get: Some(op), acked, answered: counted, late, asked })
    }
}

/// The nodes whose answers have come, except those in `known`.
fn responders_except(progress: Option<&Progress>, known: &[NodeId]) -> Vec<NodeId> {
    let slots = progress.into_iter().flat_map(|progress| &progress.slots);
    let came = slots.filter(|slot| matches!(slot.answer, Answered::Counted(..) | Answered::Late(_)));
    came.map(Slot::answerer).filter(|node| !known.contains(node)).collect()
}

/// A node's roles in a request that the table of responses does not show: coordinator, fallback, or target of a read repair.
#[derive(Clone, Default)]
pub(crate) struct Role {
    pub(crate) coordinates: bool,
    /// The label to show if a read repair of the request has reached the node.
    repair: Option<&'static str>,
    fallback: Option<Fallback>,
    /// The nodes that this one suspects or avoids, in a scene without a request.
    pub(crate) distrust: Distrust,
}

impl Role {
    pub(crate) fn without_coordinating(self) -> Self {
        Self { coordinates: false, ..self }
    }

    /// A phrase for each of the node's roles. `fallback for C` is omitted if the node `has_hint`, since the hint's note already names
    /// the owner.
    pub(crate) fn words(self, view: &View<'_>, has_hint: bool) -> Vec<String> {
        let mut words = Vec::new();
        if let Some(fallback) = self.fallback {
            words.extend((!has_hint).then(|| view.say("fallback for {node}", &[view.name(fallback.owner)])));
            words.extend((!fallback.counts).then(|| view.word("does not count")));
        }
        words.extend(self.coordinates.then(|| view.word("coordinator")));
        words.extend(self.repair.map(|label| view.word(label)));
        words.extend(Some(self.distrust.label(view)).filter(|label| !label.is_empty()));
        words
    }
}

/// The roles of the nodes in the scene's request. Those of an earlier write are only in the tally.
pub(crate) fn roles<'a>(view: &View<'a>, staging: &Staging<'a>) -> BTreeMap<NodeId, Role> {
    let mut roles = BTreeMap::<NodeId, Role>::new();
    let Some(request) = staging.request else { return roles };
    for fallback in Tally::of(view, request).into_iter().flat_map(|tally| tally.fallbacks) {
        roles.entry(fallback.node).or_default().fallback = Some(fallback);
    }
    // If the node that the client contacts is the coordinator, it is labelled from the start. Any other coordinator is labelled once
    // it has taken over the request.
    let is_known = |(node, since): &(NodeId, u64)| *node == request.via || *since <= view.position;
    if let Some((node, _)) = view
        .coordinator(request)
        .filter(is_known)
        .filter(|_| !view.selection.quiz || request.start_at <= view.position)
    {
        roles.entry(node).or_default().coordinates = true;
    }
    if !request.kind.is_write() {
        let harmed = Harm::of_read_repair(view, request).map(|harm| harm.nodes).unwrap_or_default();
        for node in crate::story::requests::repaired(view, request) {
            let label = if harmed.contains(&node) { "read repair" } else { "repaired" };
            roles.entry(node).or_default().repair = Some(label);
        }
    }
    roles
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Run, get, put, setup, stale_read, walk};

    #[test]
    fn a_get_that_missed_the_put_has_no_node_that_did_both() {
        let walk = walk();
        let run = stale_read(Vec::new());
        run.at(run.end(), |view| {
            let part = Part::of(view).expect("there is a get");
            assert_eq!((part.acked.as_slice(), part.answered[0]), (&walk[..1], walk[1]));
            assert!(part.put.is_some() && part.get.is_some());
        });
    }

    #[test]
    fn a_put_is_shown_by_itself_with_acks_that_came_late() {
        let walk = walk();
        let run = Run::of(setup(), vec![(1, put("w1", walk[0], "milk")), (500, get("r1", walk[2]))]);
        run.at(run.recording.position_at(crate::testing::ms(8)), |view| {
            let part = Part::of(view).expect("there is a put");
            assert_eq!((part.acked.len(), part.late.0.len(), part.get), (2, 1, None));
        });
        run.at(run.end(), |view| {
            let part = Part::of(view).expect("there is a get");
            assert!(part.acked.iter().any(|node| part.answered.contains(node)), "the quorums overlap");
        });
    }
}
