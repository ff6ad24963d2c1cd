//! The nodes that took part in a request, and the label for each one's role.

use crate::View;
use crate::facts::answer::counterpart;
use crate::facts::cause::acked_before;
use crate::facts::harm::Harm;
use crate::facts::progress::{Answered, Progress, Slot};
use ringside_core::NodeId;
use ringside_sim::{Op, OpOutcome};

/// A put, or a get and the put before it, with the nodes that answered each.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Part<'a> {
    /// The put or delete.
    pub put: Option<&'a Op>,
    /// The get.
    pub get: Option<&'a Op>,
    /// The nodes whose acks counted for the put. If a get began after the put had ended, all nodes that had acked by then.
    pub acked: Vec<NodeId>,
    /// The nodes whose answers counted for the get.
    pub answered: Vec<NodeId>,
    /// The nodes whose acks came too late to be in `acked`, and those whose answers came too late to be in `answered`.
    pub late: (Vec<NodeId>, Vec<NodeId>),
    /// The replicas of the view's request. A fallback takes the place of the replica that it replaces.
    pub asked: Vec<NodeId>,
}

impl<'a> Part<'a> {
    /// The nodes that took part in the view's request, and in the put before it where that is a get. `None` if the
    /// selected key is not that of the request.
    #[must_use]
    pub fn of(view: &View<'a>) -> Option<Self> {
        let op = view.op().filter(|op| view.key() == Some(&op.key))?;
        let progress = Progress::outline(view, op);
        let asked = progress.iter().flat_map(|progress| &progress.slots).map(Slot::answerer).collect();
        let counted = progress.as_ref().map(Progress::counted).unwrap_or_default();
        let late = came_but(progress.as_ref(), &counted);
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
        // A put that was still in flight had not yet collected its quorum.
        if put.is_some_and(|put| put.end_by(op.start_at).is_none()) {
            acked = later.as_ref().map(Progress::counted).unwrap_or_default();
        }
        let late = (came_but(later.as_ref(), &acked), late);
        Some(Self { put, get: Some(op), acked, answered: counted, late, asked })
    }
}

/// The nodes whose answers have come, except those in `known`.
fn came_but(progress: Option<&Progress>, known: &[NodeId]) -> Vec<NodeId> {
    let slots = progress.into_iter().flat_map(|progress| &progress.slots);
    let came = slots.filter(|slot| matches!(slot.answer, Answered::Counted(..) | Answered::Late(_)));
    came.map(Slot::answerer).filter(|node| !known.contains(node)).collect()
}

/// The part of one node in a request, and in the put before it.
#[derive(Default)]
pub(super) struct Role {
    coordinates: bool,
    /// The label for a read repair of the request that has reached it.
    repair: Option<&'static str>,
    pub(super) fallback_for: Option<NodeId>,
    /// For each request: what the node did, the kind of request, and whether the response counted.
    did: Vec<(Verb, &'static str, bool)>,
}

/// The labels for a response: in one word, with its request, and if it came too late.
type Verb = [&'static str; 3];
const ACKED: Verb = ["acked", "acked the {request}", "acked late"];
const STORED: Verb = ["stored", "stored the {request}", "stored late"];
const ANSWERED: Verb = ["answered", "answered the {request}", "answered late"];

impl Role {
    /// A phrase for each role: `coordinator`, `fallback for C`, `acked the put`. If `full` is false, each is one word.
    pub(super) fn words(&self, view: &View<'_>, full: bool) -> Vec<String> {
        let coordinator = self.coordinates.then(|| view.word("coordinator"));
        let fallback = self.fallback_for.map(|owner| {
            if full { view.say("fallback for {node}", &[view.label(owner)]) } else { view.word("fallback") }
        });
        let did = self.did.iter().filter_map(|([short, long, late], kind, counted)| match (full, counted) {
            (true, true) => Some(view.say(long, &[&view.word(kind)])),
            (true, false) => Some(view.word(late)),
            (false, counted) => counted.then(|| view.word(short)),
        });
        coordinator
            .into_iter()
            .chain(fallback)
            .chain(did)
            .chain(self.repair.map(|label| view.word(label)))
            .collect()
    }
}

/// The nodes with a part in the view's request, in the order of their numbers.
pub(super) fn roles(view: &View<'_>) -> Vec<(NodeId, Role)> {
    let Some(part) = Part::of(view) else { return Vec::new() };
    let mut roles = std::collections::BTreeMap::<NodeId, Role>::new();
    let requests = [
        (part.put, if view.has_single_copies() { STORED } else { ACKED }, &part.acked, &part.late.0),
        (part.get, ANSWERED, &part.answered, &part.late.1),
    ];
    for (op, verb, counted, late) in requests {
        let Some((op, progress)) =
            op.filter(|op| !op.is_preloaded()).and_then(|op| Some((op, Progress::outline(view, op)?)))
        else {
            continue;
        };
        let is_current = part.get.is_none_or(|get| get.request == op.request);
        if is_current {
            roles.entry(progress.coordinator).or_default().coordinates = true;
        }
        for slot in &progress.slots {
            if let Some(fallback) = slot.fallback.filter(|fallback| is_current || counted.contains(fallback))
            {
                roles.entry(fallback).or_default().fallback_for = Some(slot.node);
            }
        }
        // When a get is shown, late acks of the put are omitted: "acked late" would not say which request it refers to.
        // At the coordinator of a failed get, "answered" would contradict the verdict.
        let is_refused =
            !op.kind.is_write() && op.end_by(view.position).is_some_and(|end| end.outcome != OpOutcome::Ok);
        let responded = counted.iter().chain(late.iter().filter(|_| is_current));
        for node in responded.filter(|node| !is_refused || **node != progress.coordinator) {
            roles.entry(*node).or_default().did.push((verb, op.kind.name(), counted.contains(node)));
        }
    }
    if let Some(get) = part.get {
        let harmed = Harm::of_read_repair(view, get).map(|harm| harm.nodes).unwrap_or_default();
        for node in crate::story::requests::repaired(view, get) {
            let label = if harmed.contains(&node) { "read repair" } else { "repaired" };
            roles.entry(node).or_default().repair = Some(label);
        }
    }
    roles.into_iter().collect()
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
