//! The tally of a request: for each replica and each fallback, what became of its response.

use super::delivery::{delivered_at, fan_out, has_own_copy, is_lost_by};
use super::probe::is_probe;
use crate::View;
use ringside_core::{Kind, Message, NodeId, Note, Siblings};
use ringside_sim::trace::Loss;
use ringside_sim::{MessageRecord, Op};

/// The state of a node's response to a request, as the coordinator sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Response {
    /// The response can still arrive, or a message to or from the node is still in flight after the coordinator has crashed.
    Awaited,
    Counted,
    /// The response arrived after the quorum was met, or after the timeout.
    Late,
    /// The response arrived in time, but the level does not count it, or it only declines the request.
    Uncounted,
    /// The node was asked, and its response cannot arrive or did not arrive before the timeout.
    Missing,
    /// A fallback acked a hint, which does not count towards W.
    Hint,
}

/// What became of the message whose loss leaves a response [missing](Response::Missing).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mishap {
    /// The write or read found the node down.
    Down,
    /// A partition or a cut link stopped the write or read.
    CutOff,
    /// The node shed the write or read, since it was overloaded.
    Shed,
    /// The write or read was lost in another way.
    Lost,
    /// The node did respond.
    ResponseLost,
}

/// A node that a request uses in place of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Fallback {
    pub(crate) node: NodeId,
    pub(crate) owner: NodeId,
    /// Whether its response can count towards the quorum.
    pub(crate) counts: bool,
}

/// The versions with which a node has replied to a get. The coordinator's own copy counts as a reply.
#[derive(Clone, Debug)]
pub(crate) struct ReadReply {
    pub(crate) node: NodeId,
    pub(crate) versions: Siblings,
    /// Whether the reply came too late to be part of the answer.
    pub(crate) is_late: bool,
    is_of_fallback: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    /// In the order of the preference list.
    pub(crate) replicas: Vec<NodeId>,
    /// In the order in which they were asked.
    pub(crate) fallbacks: Vec<Fallback>,
    /// The replies that have arrived; none for a write.
    pub(crate) replies: Vec<ReadReply>,
    responses: Vec<(NodeId, Response)>,
    /// Whether the coordinator has the request.
    has_begun: bool,
}

/// What the coordinator's notes in the trace say about a request.
#[derive(Default)]
struct Notes {
    fallbacks: Vec<Fallback>,
    counted: Vec<NodeId>,
    uncounted: Vec<NodeId>,
    /// The position at which the quorum was met, or the coordinator gave up on it.
    decided_at: Option<u64>,
    /// Whether the coordinator has finished the request, or has crashed.
    is_over: bool,
    /// Whether a timeout has ended it while a replica or its fallback was silent.
    has_timed_out: bool,
}

impl Tally {
    /// The tally at the view's position. Until the coordinator has the request, every replica that it will ask is
    /// awaited. `None` for a request that asks no replica.
    pub(crate) fn of(view: &View<'_>, op: &Op) -> Option<Self> {
        let (coordinator, since) = view.coordinator(op)?;
        let replicas = view.trace().preference(op, view.position)?.to_vec();
        if view.position < since {
            let asked = fan_out(view, op);
            let has_own_copy = has_own_copy(view.trace(), op);
            let is_awaited = |node: &&NodeId| **node == coordinator && has_own_copy || asked.contains(node);
            let responses =
                replicas.iter().filter(is_awaited).map(|node| (*node, Response::Awaited)).collect();
            return Some(Self { replicas, responses, ..Self::default() });
        }
        let notes = Notes::of(view, op, coordinator, since);
        let mut responses = Vec::new();
        let mut replies = Vec::new();
        let fallbacks = notes.fallbacks.iter().map(|fallback| fallback.node);
        for node in replicas.iter().copied().chain(fallbacks.filter(|node| !replicas.contains(node))) {
            let traffic = Traffic::of(view, op, node);
            let Some(response) = notes.response(node, &traffic) else { continue };
            responses.push((node, response));
            let own = op.own.as_ref().filter(|_| node == coordinator).map(|versions| (versions, since));
            let reply = own.or_else(|| traffic.reply()).filter(|_| !op.kind.is_write());
            replies.extend(reply.map(|(versions, arrival)| ReadReply {
                node,
                versions: versions.clone(),
                is_late: notes.is_late(arrival),
                is_of_fallback: !replicas.contains(&node),
            }));
        }
        Some(Self { replicas, fallbacks: notes.fallbacks, replies, responses, has_begun: true })
    }

    /// `None` for a node that has no part in the request.
    pub(crate) fn response(&self, node: NodeId) -> Option<Response> {
        self.responses.iter().find(|(of, _)| *of == node).map(|(_, response)| *response)
    }

    pub(crate) fn reply(&self, node: NodeId) -> Option<&ReadReply> {
        self.replies.iter().find(|reply| reply.node == node)
    }

    /// Why a node's response to `op` is missing; `None` if it is not, or if a message is merely slow or held.
    pub(crate) fn mishap(&self, view: &View<'_>, op: &Op, node: NodeId) -> Option<Mishap> {
        self.response(node).filter(|response| *response == Response::Missing)?;
        let traffic = Some(Traffic::of(view, op, node)).filter(Traffic::cannot_respond)?;
        if !traffic.responses.is_empty() {
            return Some(Mishap::ResponseLost);
        }
        Some(match traffic.asks.last()?.fate?.lost? {
            Loss::Down => Mishap::Down,
            Loss::Cut => Mishap::CutOff,
            Loss::Shed => Mishap::Shed,
            Loss::Chance | Loss::Dropped | Loss::Corrupted | Loss::Expired => Mishap::Lost,
        })
    }

    /// Whether a node is a replica that the coordinator has not asked so far.
    pub(crate) fn is_unasked(&self, node: NodeId) -> bool {
        self.has_begun && self.replicas.contains(&node) && self.response(node).is_none()
    }

    /// Whether the coordinator has to compare a reply with a different one: for its answer or, `with_late` replies, for read repair.
    /// A late reply that only repeats an earlier one adds nothing to compare.
    pub(crate) fn is_compared(&self, reply: &ReadReply, with_late: bool) -> bool {
        let copies = || self.replies.iter().filter(|reply| !reply.is_without_copy());
        let in_time = || copies().filter(|reply| !reply.is_late);
        let differs =
            |one: &ReadReply, other: &ReadReply| one.versions.versions() != other.versions.versions();
        let is_news = |late: &ReadReply| {
            with_late && in_time().next().is_some() && in_time().all(|earlier| differs(late, earlier))
        };
        if reply.is_late {
            return is_news(reply);
        }
        in_time().any(|other| differs(reply, other)) || copies().any(|other| other.is_late && is_news(other))
    }
}

impl ReadReply {
    /// Whether the reply is empty because its node is only a fallback. Unlike a replica's empty reply, it is not stale.
    pub(crate) fn is_without_copy(&self) -> bool {
        self.is_of_fallback && self.versions.versions().is_empty()
    }
}

impl Notes {
    fn of(view: &View<'_>, op: &Op, coordinator: NodeId, since: u64) -> Self {
        let mut notes = Self::default();
        for position in since..=view.position {
            let Some(event) = view.trace().event(position) else { break };
            event.notes.iter().for_each(|note| notes.record(op, note, position));
            notes.is_over |= matches!(event.act(), Some(act) if act.stops() == Some(coordinator));
            if notes.is_over {
                break;
            }
        }
        notes
    }

    fn is_late(&self, arrival: u64) -> bool {
        self.decided_at.is_some_and(|decided| decided < arrival)
    }

    /// `None` for a node that has not been asked.
    fn response(&self, node: NodeId, traffic: &Traffic<'_>) -> Option<Response> {
        if self.counted.contains(&node) {
            return Some(Response::Counted);
        }
        let arrival = traffic.arrival();
        if arrival.is_none() && !self.uncounted.contains(&node) {
            traffic.asks.first()?;
            let is_given_up = self.has_timed_out || self.is_over && !traffic.is_in_flight();
            return Some(if is_given_up || traffic.cannot_respond() {
                Response::Missing
            } else {
                Response::Awaited
            });
        }
        Some(if self.fallbacks.iter().any(|fallback| fallback.node == node && !fallback.counts) {
            Response::Hint
        } else if arrival.is_some_and(|arrival| self.is_late(arrival)) {
            Response::Late
        } else {
            Response::Uncounted
        })
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "no other note is about a response")]
    fn record(&mut self, op: &Op, note: &Note, position: u64) {
        match *note {
            Note::Counted { request, from, have, need } if request == op.request => {
                self.counted.push(from);
                self.decided_at = self.decided_at.or((have >= need).then_some(position));
            }
            Note::Answered { request, .. } if request == op.request => {
                self.decided_at.get_or_insert(position);
            }
            Note::CountedLate { request, from } | Note::NotCounted { request, from, .. }
                if request == op.request =>
            {
                self.uncounted.push(from);
            }
            Note::StandsIn { request, fallback, owner, counts, .. } if request == op.request => {
                self.fallbacks.retain(|earlier| earlier.node != fallback);
                self.fallbacks.push(Fallback { node: fallback, owner, counts });
            }
            Note::Finished { request, ref silent } if request == op.request => {
                self.is_over = true;
                self.has_timed_out = !silent.is_empty();
            }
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

    /// The responses that have arrived, each with the position of its arrival.
    fn arrived(&self) -> impl Iterator<Item = (&'a MessageRecord, u64)> {
        let delivered = self.responses.iter().filter_map(|message| Some((*message, delivered_at(message)?)));
        delivered.filter(|(_, arrival)| *arrival <= self.position)
    }

    /// The position at which the node's reply arrived, or else its latest ack or decline.
    fn arrival(&self) -> Option<u64> {
        self.reply().map(|(_, arrival)| arrival).or_else(|| self.arrived().map(|(_, arrival)| arrival).max())
    }

    /// The versions in the first reply that has arrived, and the position of its arrival.
    fn reply(&self) -> Option<(&'a Siblings, u64)> {
        let replies = self.arrived().filter_map(|(message, arrival)| {
            let Message::ReadReply { versions, .. } = &message.envelope.message else { return None };
            Some((versions, arrival))
        });
        replies.min_by_key(|(_, arrival)| *arrival)
    }

    fn is_in_flight(&self) -> bool {
        self.asks
            .iter()
            .chain(&self.responses)
            .any(|sent| sent.fate.is_none_or(|fate| fate.position > self.position))
    }

    /// Whether no response can arrive: all messages to the node or all its responses are lost.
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
    use crate::testing::{Run, needed_reads};
    use Response::{Awaited, Counted, Missing};

    #[test]
    fn a_slow_replica_is_still_awaited_once_its_fallback_has_answered() {
        let run = Run::of_file(
            "ringside = 2\nring = { tokens = { A = 10, B = 30, C = 50, D = 70 }, keys.cart = 2 }
            step = [{ slow = { node = 'C', factor = 200 } }, { put = { key = 'cart', value = 'eggs', via = 'A', w = 3 } }]",
        );
        let put = &run.recording.trace().requests()[0];
        for (position, expected) in
            [(put.end.as_ref().unwrap().position, Awaited), (run.end(), Response::Late)]
        {
            run.at(position, |view| {
                assert_eq!(Tally::of(view, put).unwrap().response(NodeId(2)), Some(expected));
            });
        }
    }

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
