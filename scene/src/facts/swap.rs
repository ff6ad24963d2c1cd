//! The gossip exchange that a story shows in full as an example: two nodes compare their tables of heartbeat counters.

use super::news::{arrival, counter_in, first_fault, is_digest};
use ringside_core::{Exchange, Kind, Message, NodeId, Time};
use ringside_sim::{MessageRecord, Recording, Trace};

/// The largest cluster whose heartbeat counters fit into the drawn table.
const MOST_NODES: usize = 7;
/// The number of gossip rounds that are searched for an example. A later exchange would keep the reader waiting.
const ROUNDS: u64 = 3;

/// A gossip exchange in which each of the two nodes learns a third node's heartbeat counter from the other. A *side* is 0 for the
/// node that began the exchange, and 1 for its peer.
#[derive(Debug)]
pub(crate) struct Swap<'a> {
    pub(crate) between: [NodeId; 2],
    /// The digest, the answer and the update.
    pub(crate) messages: [&'a MessageRecord; 3],
    /// Each member's heartbeat counter as known on side 0 and on side 1 when the exchange begins.
    pub(crate) counters: Vec<(NodeId, [u32; 2])>,
    /// For each side, the position at which it adopts the higher counters.
    pub(crate) merged_at: [u64; 2],
    /// The position at which the next exchange begins, or the first fault occurs.
    pub(crate) until: u64,
}

impl<'a> Swap<'a> {
    /// The first undisturbed exchange in which both nodes learn a third node's counter. `None` unless the scenario is only about
    /// gossip, and such an exchange ends before the first fault.
    pub(crate) fn opening(recording: &'a Recording) -> Option<Self> {
        let fault = first_fault(recording).filter(|_| recording.setup().names.len() <= MOST_NODES)?;
        let trace = recording.trace();
        let latest = Time::ZERO + recording.setup().config.gossip?.times(ROUNDS);
        let early =
            trace.messages().iter().take_while(|message| message.sent <= latest && message.sent_at < fault);
        let swaps = early.filter_map(|message| Self::begun_by(trace, message, fault));
        swaps.filter(Self::passes_on_counters).find(|swap| swap.is_undisturbed(trace))
    }

    /// The position at which the digest is sent.
    pub(crate) const fn begins(&self) -> u64 {
        self.messages[0].sent_at
    }

    pub(crate) fn has(&self, message: &MessageRecord) -> bool {
        self.messages.iter().any(|own| std::ptr::eq(*own, message))
    }

    /// The members for which one side adopts the other side's higher heartbeat counter.
    pub(crate) fn raised(&self, side: usize) -> impl Iterator<Item = NodeId> {
        let lower = self.counters.iter().filter(move |(_, both)| both[side] < both[1 - side]);
        lower.map(|(member, _)| *member)
    }

    /// The exchange that `digest` begins. `None` unless that message is a digest, and it, the answer and the update all arrive by
    /// the position `fault`.
    fn begun_by(trace: &'a Trace, digest: &'a MessageRecord, fault: u64) -> Option<Self> {
        let Message::Gossip(Exchange::Digest { lines, .. }) = &digest.envelope.message else { return None };
        let response = |message: &MessageRecord| {
            let mut sent = trace.event(arrival(message, fault)?)?.sent.iter().map(|id| trace.message(*id));
            sent.find(|response| response.envelope.to == message.envelope.from)
        };
        let answer = response(digest)?;
        let update = response(answer)?;
        let Message::Gossip(Exchange::Answer { lacks, .. }) = &answer.envelope.message else { return None };
        // The answer names only the counters in which the peer is ahead or behind.
        let at_peer = |member| {
            let behind = || lacks.iter().find(|line| line.node == member).map(|line| line.pulse);
            counter_in(answer, member).or_else(behind)
        };
        let counters = lines.iter().map(|line| {
            (line.node, [line.pulse, at_peer(line.node).unwrap_or(line.pulse)].map(|pulse| pulse.heartbeat))
        });
        let merged_at = [arrival(answer, fault)?, arrival(update, fault)?];
        let next =
            trace.messages().iter().find(|message| message.sent_at > merged_at[1] && is_digest(message));
        Some(Self {
            between: [digest.envelope.from, digest.envelope.to],
            messages: [digest, answer, update],
            counters: counters.collect(),
            merged_at,
            until: next.map_or(fault, |next| next.sent_at.min(fault)),
        })
    }

    fn passes_on_counters(&self) -> bool {
        (0..2).all(|side| self.raised(side).any(|member| !self.between.contains(&member)))
    }

    /// Whether neither node sends or receives other gossip during this exchange. Such gossip would change the node's counters
    /// too.
    fn is_undisturbed(&self, trace: &Trace) -> bool {
        let meanwhile = self.begins()..self.until;
        let disturbs = |message: &MessageRecord| {
            let sends = self.between.contains(&message.envelope.from) && meanwhile.contains(&message.sent_at);
            let receives = self.between.contains(&message.envelope.to)
                && message.fate.is_some_and(|fate| meanwhile.contains(&fate.position));
            message.envelope.message.kind() == Kind::Gossip && (sends || receives) && !self.has(message)
        };
        !trace.messages().iter().take_while(|message| message.sent_at < self.until).any(disturbs)
    }
}
