//! The differences from Cassandra and Riak that show in a single request.

use super::{reads, writes};
use crate::history::trace::{Event, MessageRecord, Op, OpEnd};
use crate::model::references::OpOutcome;
use crate::model::vocabulary::level_name;
use crate::recording::Recording;
use ringside_core::node::outbox::{Answer, Outcome, Refusal};
use ringside_core::{
    Config, Kind, Level, Message, NodeId, Note, Quorum, ReadRepair, Ring, Span, Time, Versions,
};

/// A request that has ended by `position`, with the configuration that was in force when it began.
pub(super) struct Request<'r> {
    pub(super) recording: &'r Recording,
    pub(super) position: u64,
    pub(super) config: &'r Config,
    pub(super) op: &'r Op,
    pub(super) end: &'r OpEnd,
    pub(super) level: Level,
}

/// Returns a warning if the rule affected the request.
type Rule = fn(&Request<'_>) -> Option<String>;

pub(super) const CASSANDRA_RULES: &[Rule] = &[
    counted_fallback,
    blocking_repair,
    reads::needless_read,
    reads::late_repair,
    lost_forward,
    free_reply,
    early_hint,
    writes::hint_on_fallback,
    balanced_racks,
    writes::pending_owner,
    writes::kept_version,
];
pub(super) const RIAK_RULES: &[Rule] = &[distinct_nodes, tombstone_sibling];

/// The number of requests, from the first, for which replica placement is compared with Cassandra's. Each comparison walks the
/// ring, and placements that differ at all differ for a large share of the keys.
const PLACEMENTS_COMPARED: u64 = 256;

impl Request<'_> {
    pub(super) fn name(&self, node: NodeId) -> &str {
        self.recording.setup().name(node)
    }

    /// Names the request at the start of a sentence: `The get r1 at level local-quorum`.
    pub(super) fn subject(&self) -> String {
        format!("The {} {} at level {}", self.op.kind.name(), self.op.id, level_name(self.level))
    }

    pub(super) fn event(&self, position: u64) -> Option<&Event> {
        self.recording.trace().event(position)
    }

    fn answer(&self) -> Option<&Answer> {
        let answers = &self.event(self.end.position)?.answers;
        answers.iter().find(|(id, _)| *id == self.op.request).map(|(_, answer)| answer)
    }

    pub(super) fn messages(&self, kind: Kind) -> impl Iterator<Item = &MessageRecord> {
        let all = self.op.sent.iter().map(|id| self.recording.trace().message(*id));
        all.filter(move |sent| sent.sent_at <= self.position && sent.envelope.message.kind() == kind)
    }

    /// When a message arrived, if that was within the coordinator's timeout.
    pub(super) fn arrival(&self, sent: &MessageRecord) -> Option<Time> {
        let fate = sent.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.position)?;
        (fate.at <= self.op.start + self.config.timeout).then_some(fate.at)
    }

    /// Whether a message has arrived, and changed the receiver's copy.
    pub(super) fn has_changed_a_copy(&self, sent: &MessageRecord) -> bool {
        let fate = sent.fate.filter(|fate| fate.lost.is_none() && fate.position <= self.position);
        let event = fate.and_then(|fate| self.event(fate.position));
        event.is_some_and(|event| {
            event.notes.iter().any(|note| matches!(note, Note::Stored { changed: true, .. }))
        })
    }

    /// The preference list, as the coordinator knew it.
    pub(super) fn preference(&self) -> Option<&[NodeId]> {
        self.recording.trace().preference(self.op, self.position)
    }

    /// The settings under which this request would not have been forwarded, as text for a warning.
    fn without_forward(&self) -> &'static str {
        if !self.op.kind.is_write() || self.config.versions == Versions::LastWriteWins {
            "coordinator = \"any\""
        } else if self.recording.setup().config.any_node_coordinates() {
            "versions = \"last-write-wins\""
        } else {
            "coordinator = \"any\" and versions = \"last-write-wins\""
        }
    }

    pub(super) fn crosses_datacenters(&self, sent: &MessageRecord) -> bool {
        let setup = self.recording.setup();
        setup.centre(sent.envelope.from) != setup.centre(sent.envelope.to)
    }
}

fn counted_fallback(request: &Request<'_>) -> Option<String> {
    let Request { config, end, level, .. } = request;
    if config.quorum != Quorum::Sloppy
        || end.outcome != OpOutcome::Ok
        || matches!(level, Level::Count(_) | Level::Any)
    {
        return None;
    }
    let preference = request.preference()?;
    let fallback = end.replies.iter().find(|node| !preference.contains(node))?;
    Some(format!(
        "{} counted the fallback {}: the quorum is sloppy, so reads and writes need not overlap. Cassandra counts only \
         replicas, as quorum = \"strict\" does.",
        request.subject(),
        request.name(*fallback)
    ))
}

fn blocking_repair(request: &Request<'_>) -> Option<String> {
    let Request { config, op, end, .. } = request;
    if config.read_repair != ReadRepair::Blocking
        || op.kind.is_write()
        || request.recording.setup().config.reads_only_needed()
    {
        return None;
    }
    let answer = request.answer()?;
    let waited = if let Outcome::NotRepaired { have, .. } = answer.outcome {
        have as usize >= answer.replies.len()
    } else {
        // A get that needs one reply normally ends in the event in which that reply counts. If it ended later, it waited for
        // other replicas.
        let counts_then =
            request.event(end.position)?.notes.iter().any(|note| matches!(note, Note::Counted { .. }));
        end.outcome == OpOutcome::Ok && answer.replies.len() == 1 && !counts_then
    };
    waited.then(|| {
        format!(
            "{} waited for N − R + 1 replicas, because read repair is blocking. Cassandra repairs only the replicas that it \
             read, as read_fanout = \"needed\" does.",
            request.subject()
        )
    })
}

fn lost_forward(request: &Request<'_>) -> Option<String> {
    if request.op.coordinator.is_some() {
        return None;
    }
    let to = request.name(request.messages(Kind::Forward).next()?.envelope.to);
    let instead = if request.level == Level::Any && request.config.hinted_handoff {
        "at ANY it stores a hint and succeeds"
    } else {
        "it does not depend on one replica"
    };
    Some(format!(
        "{} timed out after being forwarded to {to}. In Cassandra the node that was asked coordinates, as with {}, so {instead}.",
        request.subject(),
        request.without_forward()
    ))
}

fn free_reply(request: &Request<'_>) -> Option<String> {
    if request.end.outcome != OpOutcome::Ok || request.op.coordinator?.0 == request.op.via {
        return None;
    }
    let forward = request.messages(Kind::Forward).find(|sent| request.crosses_datacenters(sent))?;
    let one_way = request.arrival(forward)?.since(forward.sent);
    (one_way > Span::ZERO).then(|| {
        format!(
            "{} was forwarded to another datacenter, and its reply took no time. In Cassandra the way back takes about \
             {one_way}, too, as with {}.",
            request.subject(), request.without_forward()
        )
    })
}

fn early_hint(request: &Request<'_>) -> Option<String> {
    // Under a strict quorum, a coordinator that holds the hints itself waits for the whole timeout, as Cassandra does.
    if request.config.quorum == Quorum::Strict && request.recording.setup().config.coordinator_holds_hints() {
        return None;
    }
    let acknowledged = |owner| {
        request
            .messages(Kind::WriteAck)
            .filter(|ack| matches!(ack.envelope.message, Message::WriteAck { .. }))
            .any(|ack| ack.envelope.from == owner && request.arrival(ack).is_some())
    };
    let (hint, _) = request
        .op
        .hinted
        .iter()
        .find(|(hint, since)| *since <= request.position && acknowledged(hint.owner))?;
    Some(format!(
        "{} stored a hint for {} after half the timeout, although that replica acknowledged in time. Cassandra waits for \
         the whole timeout, as hint_holder = \"coordinator\" does under a strict quorum.",
        request.subject(),
        request.name(hint.owner)
    ))
}

fn balanced_racks(request: &Request<'_>) -> Option<String> {
    if request.op.request.0 >= PLACEMENTS_COMPARED {
        return None;
    }
    let (ring, setup, key) = (request.recording.ring(), request.recording.setup(), &request.op.key);
    let (_, datacenter) = (0..).zip(&setup.centres).find(|(number, datacenter)| {
        let racks = ring.centres()[*number as usize].zones.len();
        let repeats = (datacenter.copies as usize).saturating_sub(racks);
        // With one rack, or only one more replica than racks, our placement and Cassandra's pick the same nodes.
        racks > 1
            && repeats > 1
            && first_repeats(ring, *number, ring.position(key))
                .take(repeats)
                .any(|node| !ring.owns(node, key, setup.config.n))
    })?;
    Some(format!(
        "The {} replicas in {} are spread evenly over its racks. Cassandra only guarantees one per rack, so losing a rack can \
         take more replicas of a key than here.",
        datacenter.copies, datacenter.name
    ))
}

/// The nodes of a datacenter, clockwise from `position`, that share a rack with an earlier node of that walk. Cassandra picks
/// these nodes for the replicas beyond one per rack.
fn first_repeats(ring: &Ring, datacenter: u32, position: u64) -> impl Iterator<Item = NodeId> {
    let (before, after) =
        ring.tokens().split_at(ring.tokens().partition_point(|token| token.position < position));
    let mut met: Vec<NodeId> = Vec::new();
    after.iter().chain(before).map(|token| token.node).filter(move |node| {
        if ring.centre(*node) != Some(datacenter) || met.contains(node) {
            return false;
        }
        let repeats = met.iter().any(|other| ring.zone(*other) == ring.zone(*node));
        met.push(*node);
        repeats
    })
}

fn distinct_nodes(request: &Request<'_>) -> Option<String> {
    let Outcome::Refused(Refusal::TooFewNodes { have: have @ 1.., need }) = request.answer()?.outcome else {
        return None;
    };
    // A strict quorum corresponds to Riak's `pr` and `pw`. With those, a node that is down fails the request in Riak too.
    let is_everyone = have as usize >= request.recording.ring().members().len();
    // Riak refuses an R or W above N too.
    let is_valid = need <= request.config.n;
    (is_valid && (request.config.quorum == Quorum::Sloppy || is_everyone)).then(|| {
        format!(
            "The {} {} failed because it needs {need} distinct nodes and had {have}. Riak counts vnodes, and one node can run \
             all vnodes of a key, so it succeeds there.",
            request.op.kind.name(),
            request.op.id
        )
    })
}

fn tombstone_sibling(request: &Request<'_>) -> Option<String> {
    let found = request.end.returned.as_ref().filter(|_| !request.op.kind.is_write())?;
    (1..found.versions().len()).contains(&found.values().count()).then(|| {
        format!(
            "The get {} found a tombstone concurrent with a value, and returned only values. Riak also returns the \
             tombstone, as a sibling that is marked as deleted.",
            request.op.id
        )
    })
}
