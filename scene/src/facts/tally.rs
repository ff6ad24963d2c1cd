//! The tally of a request: for each replica and each fallback, what became of its response.

use super::delivery::{asks_only_needed, delivered_at, fan_out, is_lost_by};
use super::event;
use super::probe::is_probe;
use crate::View;
use ringside_core::{Kind, NodeId, Note};
use ringside_sim::{MessageRecord, Op, What};

/// The state of a node's response to a request, as the coordinator sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Response {
    /// The response can still arrive.
    Awaited,
    Counted,
    /// The response arrived, but the quorum did not need it.
    Late,
    /// The response cannot arrive, or did not arrive before the timeout.
    Missing,
    /// A fallback acked a hint, which does not count towards W.
    Hint,
}

/// A node that a request uses in place of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Fallback {
    pub(crate) node: NodeId,
    pub(crate) owner: NodeId,
    /// Whether its response can count towards the quorum.
    pub(crate) counts: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Tally {
    /// In the order of the preference list.
    pub(crate) replicas: Vec<NodeId>,
    /// In the order in which they were asked.
    pub(crate) fallbacks: Vec<Fallback>,
    responses: Vec<(NodeId, Response)>,
}

/// What the coordinator's notes in the trace say about a request.
#[derive(Default)]
struct Notes {
    fallbacks: Vec<Fallback>,
    counted: Vec<NodeId>,
    uncounted: Vec<NodeId>,
    /// Whether the coordinator has finished the request, or has crashed.
    is_over: bool,
}

impl Tally {
    /// The tally at the view's position. Until the coordinator has the request, every replica that it will ask is
    /// awaited. `None` for a request that asks no replica.
    pub(crate) fn of(view: &View<'_>, op: &Op) -> Option<Self> {
        let (coordinator, since) = op.coordinator?;
        let replicas = view.trace().preference(op, view.position)?.to_vec();
        // A refused get asks no node because too few replicas are available, so its unasked replicas are not spare ones.
        let is_refused = op.end.as_ref().is_some_and(|end| end.refused().is_some());
        let has_reserve = asks_only_needed(view, op) && !is_refused;
        if view.position < since {
            let asked = fan_out(view, op);
            let is_awaited = |node: &&NodeId| !has_reserve || **node == coordinator || asked.contains(node);
            let responses =
                replicas.iter().filter(is_awaited).map(|node| (*node, Response::Awaited)).collect();
            return Some(Self { replicas, fallbacks: Vec::new(), responses });
        }
        let notes = Notes::of(view, op, coordinator, since);
        let is_local = view.trace().level(view.setup(), op).is_local();
        let response = |node: NodeId| {
            let traffic = Traffic::of(view, op, node);
            let is_elsewhere = is_local && view.setup().centre(node) != view.setup().centre(coordinator);
            let response = if notes.counted.contains(&node) {
                Response::Counted
            } else if notes.uncounted.contains(&node) || traffic.has_answered() {
                let is_hint =
                    notes.fallbacks.iter().any(|fallback| fallback.node == node && !fallback.counts);
                if is_hint { Response::Hint } else { Response::Late }
            } else if (is_elsewhere || has_reserve) && traffic.asks.is_empty() {
                return None;
            } else if is_refused {
                // A refused request asked no node, so only the unreachable replicas are shown as missing.
                (!view.snapshot.reachable(coordinator, node)).then_some(Response::Missing)?
            } else if notes.is_over || node != coordinator && traffic.cannot_respond() {
                Response::Missing
            } else {
                Response::Awaited
            };
            Some((node, response))
        };
        let nodes = replicas.iter().copied().chain(notes.fallbacks.iter().map(|fallback| fallback.node));
        let responses = nodes.filter_map(response).collect();
        Some(Self { replicas, fallbacks: notes.fallbacks, responses })
    }

    /// `None` for a node that has no part in the request.
    pub(crate) fn response(&self, node: NodeId) -> Option<Response> {
        self.responses.iter().find(|(of, _)| *of == node).map(|(_, response)| *response)
    }
}

impl Notes {
    fn of(view: &View<'_>, op: &Op, coordinator: NodeId, since: u64) -> Self {
        let mut notes = Self::default();
        for event in (since..=view.position).map_while(|position| event(view.trace(), position)) {
            event.notes.iter().for_each(|note| notes.record(op, note));
            notes.is_over |= matches!(&event.what, What::Act { act, .. } if act.stops() == Some(coordinator));
            if notes.is_over {
                break;
            }
        }
        notes
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "no other note is about a response")]
    fn record(&mut self, op: &Op, note: &Note) {
        match *note {
            Note::Counted { request, from, .. } if request == op.request => self.counted.push(from),
            Note::CountedLate { request, from } | Note::NotCounted { request, from, .. }
                if request == op.request =>
            {
                self.uncounted.push(from);
            }
            Note::StandsIn { request, fallback, owner, counts, .. } if request == op.request => {
                self.fallbacks.retain(|earlier| earlier.node != fallback);
                self.fallbacks.push(Fallback { node: fallback, owner, counts });
            }
            Note::Finished { request, .. } if request == op.request => self.is_over = true,
            _ => {}
        }
    }
}

/// The writes or reads that a request has sent to one node so far, and that node's responses.
struct Traffic<'a> {
    position: u64,
    asks: Vec<&'a MessageRecord>,
    responses: Vec<&'a MessageRecord>,
}

impl<'a> Traffic<'a> {
    fn of(view: &View<'a>, op: &Op, node: NodeId) -> Self {
        let mut traffic = Self { position: view.position, asks: Vec::new(), responses: Vec::new() };
        let sent = op.sent.iter().map(|id| view.trace().message(*id));
        for message in
            sent.filter(|message| message.sent_at <= view.position && !is_probe(view.trace(), message))
        {
            let envelope = &message.envelope;
            let kind = envelope.message.kind();
            if matches!(kind, Kind::Write | Kind::Read) && envelope.to == node {
                traffic.asks.push(message);
            } else if matches!(kind, Kind::WriteAck | Kind::ReadReply) && envelope.from == node {
                traffic.responses.push(message);
            }
        }
        traffic
    }

    fn has_answered(&self) -> bool {
        self.responses.iter().any(|message| delivered_at(message).is_some_and(|at| at <= self.position))
    }

    /// Whether no response can arrive: the node was not asked, or all messages to it or all its responses are lost.
    fn cannot_respond(&self) -> bool {
        let is_lost = |message: &&MessageRecord| is_lost_by(message, self.position);
        let unlost = self.asks.iter().filter(|ask| !is_lost(ask)).count();
        unlost <= self.responses.len() && self.responses.iter().all(is_lost)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::progress::{Progress, Slot};
    use crate::testing::needed_reads;
    use Response::{Awaited, Counted, Missing};

    #[test]
    fn a_replica_in_reserve_is_neither_awaited_nor_missing() {
        let run = needed_reads();
        let [first, second] = ["first", "second"].map(|id| run.recording.trace().op_named(id).unwrap());
        for (get, position, expected) in [
            (first, first.start_at - 1, [Some(Awaited), Some(Awaited), None]),
            (first, first.start_at, [Some(Counted), Some(Awaited), None]),
            (first, run.end(), [Some(Counted), Some(Counted), None]),
            (second, run.end(), [Some(Counted), Some(Missing), Some(Counted)]),
        ] {
            run.at(position, |view| {
                let tally = Tally::of(view, get).unwrap();
                assert_eq!([0, 1, 2].map(|node| tally.response(NodeId(node))), expected, "at {position}");
                if let Some(progress) = Progress::of(view, get) {
                    let in_reserve: Vec<bool> = progress.slots.iter().map(Slot::is_in_reserve).collect();
                    assert_eq!(in_reserve, expected.map(|response| response.is_none()), "at {position}");
                }
            });
        }
    }
}
