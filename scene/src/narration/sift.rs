//! The filter of the event log: selects the events about a node, a key or a mechanism.

use crate::facts::close_up::CloseUp;
use crate::facts::request_of;
use ringside_core::{Key, Kind, Message, NodeId, Note, RequestId, Transfer, Wake};
use ringside_sim::{Act, Event, Trace, What};

/// Which events to show. A field that is `None` matches every event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filter {
    /// Only events in which this node takes part.
    pub node: Option<NodeId>,
    /// Only events about this key.
    pub key: Option<Key>,
    /// Only events of this topic.
    pub topic: Option<Topic>,
}

/// A category of events that the event log can be filtered by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Requests of clients, and their answers.
    Requests,
    /// Writes to replicas, and their acknowledgements.
    Writes,
    /// Reads from replicas, and their replies.
    Reads,
    /// Hints: kept, sent, acknowledged, expired.
    Hints,
    /// Read repair, and comparisons of replicas.
    Repairs,
    /// Gossip, and who is believed down.
    Gossip,
    /// Changes of the members, and the keys that move with them.
    Members,
    /// Every other action on the cluster: faults and changes of settings.
    Faults,
}

impl Topic {
    /// All topics, in the order in which the page lists them.
    pub const ALL: [Self; 8] = [
        Self::Requests,
        Self::Writes,
        Self::Reads,
        Self::Hints,
        Self::Repairs,
        Self::Gossip,
        Self::Members,
        Self::Faults,
    ];

    /// The topic's name on the page.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Requests => "requests",
            Self::Writes => "writes",
            Self::Reads => "reads",
            Self::Hints => "hints",
            Self::Repairs => "repairs",
            Self::Gossip => "gossip",
            Self::Members => "members",
            Self::Faults => "faults, settings",
        }
    }

    /// Whether an event belongs to this topic. An event can belong to two: an ack that completes a put also answers its client.
    fn has(self, trace: &Trace, event: &Event) -> bool {
        self == Self::of(trace, event)
            || self == Self::Requests && !event.answers.is_empty()
            || self == Self::Hints
                && event
                    .notes
                    .iter()
                    .any(|note| matches!(note, Note::HintStored { .. } | Note::HintWithheld { .. }))
    }

    /// The primary topic of an event.
    fn of(trace: &Trace, event: &Event) -> Self {
        match &event.what {
            What::Asked(..)
            | What::RequestQueued(..)
            | What::RequestShed(..)
            | What::Took(..)
            | What::Expired(..)
            | What::GaveUp(_) => Self::Requests,
            What::Act { act, .. } if let Act::Operation(_) = &**act => Self::Requests,
            What::Act { act, .. }
                if let Act::Join(_)
                | Act::Leave(_)
                | Act::Abort(_)
                | Act::Replace { .. }
                | Act::Remove(_) = &**act =>
            {
                Self::Members
            }
            What::Act { act, .. } if let Act::Repair(_) = &**act => Self::Repairs,
            What::Act { .. } => Self::Faults,
            What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
                Self::of_messages(trace.message(*id).envelope.message.kind())
            }
            What::Woke(_, wake) => match wake {
                Wake::TimeLimit(_) => Self::Requests,
                Wake::SlowRead(_) => Self::Reads,
                Wake::HalfTime(request) if trace.op(*request).is_some_and(|op| !op.kind.is_write()) => {
                    Self::Reads
                }
                Wake::HalfTime(_) | Wake::Handoff(_) | Wake::HintExpiry => Self::Hints,
                Wake::Gossip | Wake::Silence | Wake::Unanswered(_) => Self::Gossip,
                Wake::AntiEntropy | Wake::SecondPass | Wake::Collection => Self::Repairs,
                Wake::Transfer => Self::Members,
            },
        }
    }

    const fn of_messages(kind: Kind) -> Self {
        match kind {
            Kind::Write | Kind::WriteAck => Self::Writes,
            Kind::Read | Kind::ReadReply => Self::Reads,
            Kind::Forward => Self::Requests,
            Kind::Hint | Kind::HintAck => Self::Hints,
            Kind::Repair | Kind::RepairAck | Kind::Merkle | Kind::Collect | Kind::CollectAck => Self::Repairs,
            Kind::Gossip => Self::Gossip,
            Kind::Transfer | Kind::TransferAck => Self::Members,
        }
    }
}

impl Filter {
    /// Whether the filter matches every event.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.node.is_none() && self.key.is_none() && self.topic.is_none()
    }

    /// Whether an event of the run matches the filter.
    #[must_use]
    pub(crate) fn takes(&self, trace: &Trace, event: &Event) -> bool {
        self.topic.is_none_or(|topic| topic.has(trace, event))
            && self.node.is_none_or(|node| concerns(trace, event, node))
            && self.key.as_ref().is_none_or(|key| is_about(trace, event, key))
    }
}

/// Whether a node takes part in an event: it gets a request, sends or receives a message, has a timer fire, or is the target of
/// an action. An action that names no node concerns all nodes.
fn concerns(trace: &Trace, event: &Event, node: NodeId) -> bool {
    let via = |request: &RequestId| trace.op(*request).is_some_and(|op| op.via == node);
    match &event.what {
        // A partition concerns the nodes that it does not name, too.
        What::Act { act, .. } if let Act::Partition(_) = &**act => true,
        What::Act { act, .. } if let Act::ToMessage { message, .. } = &**act => {
            let envelope = trace.messages().get(message.0 as usize).map(|record| &record.envelope);
            envelope.is_some_and(|envelope| envelope.from == node || envelope.to == node)
        }
        What::Act { act, .. } => {
            let nodes = act.nodes();
            nodes.is_empty() || nodes.contains(&node)
        }
        What::Asked(via, _) => *via == node,
        What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
            let envelope = &trace.message(*id).envelope;
            envelope.from == node || envelope.to == node
        }
        What::RequestQueued(at, _)
        | What::RequestShed(at, _)
        | What::Took(at, _)
        | What::Expired(at, _)
        | What::Woke(at, _) => *at == node,
        What::GaveUp(request) => via(request),
    }
}

/// Whether an event is about a key: it belongs to a request for the key, its message carries the key, or one of its notes
/// mentions the key.
fn is_about(trace: &Trace, event: &Event, key: &Key) -> bool {
    let asks = |request: RequestId| trace.op(request).is_some_and(|op| op.key == *key);
    let itself = match &event.what {
        What::Act { act, .. } if let Act::Operation(operation) = &**act => operation.key == *key,
        What::Asked(_, request) => asks(*request),
        What::Act { .. } => false,
        What::Delivered(id) | What::Waits(id) | What::Queued(id) | What::Lost(id, _) => {
            let message = &trace.message(*id).envelope.message;
            message.request().is_some_and(asks) || carries(message, key)
        }
        What::Took(_, request)
        | What::RequestQueued(_, request)
        | What::RequestShed(_, request)
        | What::Expired(_, request)
        | What::GaveUp(request)
        | What::Woke(_, Wake::HalfTime(request) | Wake::SlowRead(request) | Wake::TimeLimit(request)) => {
            asks(*request)
        }
        What::Woke(..) => false,
    };
    itself || event.notes.iter().any(|note| names(note, key))
}

/// Whether a message that belongs to no request brings versions of the key, or asks about its tombstone.
fn carries(message: &Message, key: &Key) -> bool {
    if let Message::Hint { hints: keys, .. }
    | Message::Transfer(Transfer::Batch { keys, .. } | Transfer::Owed { keys, .. }) = message
    {
        return keys.iter().any(|(carried, _)| carried == key);
    }
    matches!(
        message,
        Message::Collect { tombstone } | Message::CollectAck { tombstone, .. } if tombstone.key == *key
    )
}

/// Whether a note mentions the key.
fn names(note: &Note, key: &Key) -> bool {
    if let Note::HintDelivered { key: of, .. }
    | Note::HintExpired { key: of, .. }
    | Note::HintPassedOn { key: of, .. }
    | Note::HintLost { key: of, .. }
    | Note::HintReturned { key: of, .. }
    | Note::Synchronised { key: of, .. }
    | Note::CollectionBegins { key: of }
    | Note::CollectionRefused { key: of, .. }
    | Note::Collected { key: of, .. } = note
    {
        return of == key;
    }
    matches!(note, Note::KeysSent { keys, .. } | Note::RangeDropped { keys, .. } if keys.contains(key))
}

/// The positions of the events that match a filter. The list is extended as the run grows, so that each event is checked once.
#[derive(Clone, Debug, Default)]
pub struct Sifted {
    filter: Filter,
    /// Identifies the run that `positions` belongs to. The caller chooses the number.
    run: u64,
    looked_at: usize,
    positions: Vec<u64>,
}

impl Sifted {
    /// Updates the positions for this run and filter, and returns them in order.
    pub fn follow(&mut self, run: u64, trace: &Trace, filter: &Filter) -> &[u64] {
        self.follow_among(run, trace, filter, |_| true)
    }

    /// As [`Sifted::follow`], for a close-up: without the events of the requests that it hides.
    pub fn follow_close_up(
        &mut self,
        run: u64,
        trace: &Trace,
        close_up: &CloseUp,
        filter: &Filter,
    ) -> &[u64] {
        let is_shown = |event: &Event| request_of(trace, event).is_none_or(|request| close_up.has(request));
        let all = self.follow_among(run, trace, filter, is_shown);
        &all[..all.partition_point(|position| *position <= close_up.end())]
    }

    fn follow_among(
        &mut self,
        run: u64,
        trace: &Trace,
        filter: &Filter,
        is_shown: impl Fn(&Event) -> bool,
    ) -> &[u64] {
        if self.run != run || self.filter != *filter || self.looked_at > trace.events().len() {
            *self = Self { filter: filter.clone(), run, ..Self::default() };
        }
        let new = trace.events().range(self.looked_at..).iter().zip(self.looked_at as u64 + 1..);
        self.positions
            .extend(new.filter(|(event, _)| is_shown(event) && filter.takes(trace, event)).map(|(_, at)| at));
        self.looked_at = trace.events().len();
        &self.positions
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::narration::narrate;
    use crate::testing::{Run, get, key, put, setup, walk};

    fn run() -> Run {
        let walk = walk();
        Run::of(
            setup(),
            vec![
                (1, put("w1", walk[0], "milk")),
                (600, Act::Crash(walk[3])),
                (700, get("r1", walk[1])),
                (900, Act::Partition(vec![vec![walk[4]]])),
            ],
        )
    }

    /// The lines that the log shows with this filter.
    fn lines(run: &Run, filter: &Filter) -> Vec<String> {
        let mut sifted = Sifted::default();
        let positions = sifted.follow(0, run.recording.trace(), filter).to_vec();
        run.at(run.end(), |view| positions.iter().map(|at| narrate::line(view, *at)).collect())
    }

    #[test]
    fn an_empty_filter_leaves_nothing_out() {
        let run = run();
        assert_eq!(lines(&run, &Filter::default()).len() as u64, run.end());
    }

    #[test]
    fn events_are_found_by_node_by_key_and_by_kind() {
        let (run, walk) = (run(), walk());
        let all = Filter::default();
        let names = |node: usize| setup().name(walk[node]).to_owned();
        let of_a_stranger = lines(&run, &Filter { node: Some(walk[3]), ..all.clone() });
        assert_eq!(of_a_stranger.len(), 2, "its crash and the partition: {of_a_stranger:?}");
        assert!(of_a_stranger[0].contains(&names(3)), "{of_a_stranger:?}");

        let faults = lines(&run, &Filter { topic: Some(Topic::Faults), ..all.clone() });
        assert_eq!(faults, of_a_stranger);
        let cart = lines(&run, &Filter { key: Some(key()), ..all.clone() });
        assert_eq!(cart.len() as u64 + 2, run.end(), "all but the faults: {cart:?}");
        assert_eq!(lines(&run, &Filter { key: Some(Key::new("tea")), ..all.clone() }), Vec::<String>::new());

        let reads = lines(&run, &Filter { topic: Some(Topic::Reads), ..all.clone() });
        assert_eq!(reads.len(), 4, "two reads and two replies: {reads:?}");
        let here = Filter { topic: Some(Topic::Reads), node: Some(walk[0]), ..all };
        assert_eq!(lines(&run, &here).len(), 2);
    }

    #[test]
    fn what_has_been_sifted_grows_with_the_run() {
        let run = run();
        let trace = run.recording.trace();
        let filter = Filter { topic: Some(Topic::Requests), ..Filter::default() };
        let mut sifted = Sifted::default();
        let mut early = ringside_sim::Recording::open(run.recording.file().clone(), Vec::new());
        early.run(3);
        let early = early.trace();
        assert_eq!(sifted.follow(0, early, &filter), [1]);
        let all = sifted.follow(0, trace, &filter).to_vec();
        assert_eq!(all, Sifted::default().follow(0, trace, &filter));
        assert!(all.len() >= 4, "two questions and two answers: {all:?}");
        assert_eq!(sifted.follow(1, early, &filter), [1], "another run is looked at anew");
    }
}
