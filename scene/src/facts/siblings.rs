//! Why two versions of a key are siblings, and the messages that bring them together.

use super::answer::{missed, writers};
use super::delivery::{carried, delivered, delivered_at, sent};
use super::tally::Tally;
use super::writes::{has, includes, made, newest};
use super::{SEARCHED, before};
use crate::View;
use ringside_core::{Key, Kind, NodeId, Note, Siblings, Versions};
use ringside_sim::{MessageRecord, Op};

/// Why a write did not replace an earlier version of its key.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SiblingCause<'a> {
    pub(crate) write: &'a Op,
    /// The earlier write, whose version is kept beside that of `write`.
    pub(crate) kept: &'a Op,
    pub(crate) reason: Reason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    /// No answer to the client had included the earlier write.
    Unseen,
    /// The earlier write is the client's own, and had not been acknowledged.
    Unacknowledged,
    /// The client had received the earlier write, but sent no context.
    NoContext,
    /// The client had received the earlier write, but sent a context that lacks it.
    OlderContext,
    /// The context covers the earlier write, but the replicas' clocks cannot show that. The fields are the settings that make
    /// clocks imprecise.
    Undetected { has_plain_vectors: bool, has_clock_limit: bool },
}

impl<'a> SiblingCause<'a> {
    /// The cause for two writes whose versions are siblings, in either order.
    pub(crate) fn between(view: &View<'a>, one: &'a Op, other: &'a Op) -> Self {
        let (write, kept) = if made_at(one) > made_at(other) { (one, other) } else { (other, one) };
        let config = &view.snapshot.config;
        let has_received = || {
            let own = before(view.trace(), &write.key, write.start_at).filter(|op| op.client == write.client);
            let mut answers = own.filter_map(|op| op.end_by(write.start_at - 1)?.returned.as_ref());
            answers.any(|versions| includes(view.recording, versions, kept))
        };
        let reason = if has_seen(write, kept) {
            Reason::Undetected {
                has_plain_vectors: config.versions == Versions::Plain,
                has_clock_limit: config.clock_limit > 0,
            }
        } else if !has_received() {
            if kept.client == write.client { Reason::Unacknowledged } else { Reason::Unseen }
        } else if write.carried.as_ref().is_none_or(|context| context.vector().is_empty()) {
            Reason::NoContext
        } else {
            Reason::OlderContext
        };
        Self { write, kept, reason }
    }

    /// The cause for the siblings that a request has met so far; `None` if it has met none.
    pub(crate) fn of_request(view: &View<'a>, op: &'a Op) -> Option<Self> {
        let answer = op.end_by(view.position).and_then(|end| end.returned.as_ref());
        if !op.kind.is_write() {
            return Self::of_get(view, op, answer).or_else(|| Self::of_stale_get(view, op));
        }
        let coordinator = op.coordinator.filter(|(_, since)| *since <= view.position).map(|(node, _)| node);
        let arrived = sent(view, op, Kind::Write).filter(|write| has_arrived(view, write));
        let holders = coordinator.into_iter().chain(arrived.map(|write| write.envelope.to));
        let held = holders.flat_map(|node| copies(view, node, &op.key));
        answer.into_iter().chain(held).filter(|it| has(it, op)).find_map(|it| Self::of_write(view, op, it))
    }

    /// A get meets siblings in its answer or, if a late reply has the other version, in its read repair.
    fn of_get(view: &View<'a>, get: &'a Op, answer: Option<&Siblings>) -> Option<Self> {
        let repairs = sent(view, get, Kind::Repair).filter_map(|it| carried(&it.envelope.message, &get.key));
        let merged = repairs.chain(answer).max_by_key(|versions| versions.versions().len())?;
        merged.versions().get(1)?;
        // If no reply has all the siblings, the get itself has brought some of them together.
        let replies = Tally::of(view, get)?.replies;
        let shared = |reply: &&Siblings| made(view.trace(), merged).filter(|write| has(reply, write)).count();
        let fullest = replies.iter().map(|reply| &reply.versions).max_by_key(shared)?;
        Self::across(view, merged, fullest).or_else(|| {
            Self::of_write(view, made(view.trace(), merged).max_by_key(|write| made_at(write))?, merged)
        })
    }

    /// Why a get is stale although it returned a later write than the one that it missed: the two are siblings.
    pub(crate) fn of_stale_get(view: &View<'a>, get: &'a Op) -> Option<Self> {
        let end = get.end_by(view.position)?;
        let missed = *missed(view.recording, get).first()?;
        let current = newest(view.snapshot, &get.key);
        let is_later_sibling = |write: &&Op| made_at(write) > made_at(missed) && has(&current, write);
        let later = writers(view.trace(), end).find(is_later_sibling).filter(|_| has(&current, missed))?;
        Some(Self::between(view, later, missed))
    }

    /// The cause for a write and the latest of its `siblings`. One that its client had seen comes first, since it is the surprise.
    fn of_write(view: &View<'a>, write: &'a Op, siblings: &Siblings) -> Option<Self> {
        let others = made(view.trace(), siblings).filter(|other| other.request != write.request);
        Some(Self::between(view, write, others.max_by_key(|other| (has_seen(write, other), made_at(other)))?))
    }

    /// The cause for the siblings that one of these messages has made, by bringing a version of `key` to a node that has another.
    pub(crate) fn of_messages(
        view: &View<'a>,
        key: &Key,
        messages: impl Iterator<Item = &'a MessageRecord>,
    ) -> Option<Self> {
        messages.filter(|message| has_arrived(view, message)).find_map(|message| {
            let brought =
                carried(&message.envelope.message, key).filter(|_| !is_redundant(view, message, key))?;
            copies(view, message.envelope.to, key).find_map(|held| Self::across(view, held, brought))
        })
    }

    /// Like [`of_messages`](Self::of_messages), for the recent transfers to new owners since the position `begun`.
    pub(crate) fn of_transfers(view: &View<'a>, key: &Key, begun: u64) -> Option<Self> {
        let recent = (begun..=view.position).rev().take(SEARCHED);
        let messages = recent.filter_map(|position| delivered(view.trace(), position));
        Self::of_messages(view, key, messages.filter(|sent| sent.envelope.message.kind() == Kind::Transfer))
    }

    /// The cause for the latest of `siblings` that `part` has, and the latest that it lacks.
    fn across(view: &View<'a>, siblings: &Siblings, part: &Siblings) -> Option<Self> {
        let latest = |is_in_part: bool| {
            let writes = made(view.trace(), siblings).filter(|write| has(part, write) == is_in_part);
            writes.max_by_key(|write| made_at(write))
        };
        Some(Self::between(view, latest(true)?, latest(false)?))
    }
}

/// Siblings that a write has replaced with its one version.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Resolution<'a> {
    pub(crate) siblings: usize,
    /// The request whose answer had the siblings.
    pub(crate) seen_in: &'a Op,
}

impl<'a> Resolution<'a> {
    /// `None` unless a successful write has left one version, and its context covers all the siblings of an earlier answer: the
    /// last one to its own client, or else the last one to any client.
    pub(crate) fn of(view: &View<'a>, write: &'a Op) -> Option<Self> {
        let answer = |op: &'a Op| op.end_by(write.start_at.saturating_sub(1))?.returned.as_ref();
        let answered = || before(view.trace(), &write.key, write.start_at).filter(|op| answer(op).is_some());
        let resolved = |seen_in: &'a Op| {
            let versions = answer(seen_in)?.versions();
            let is_seen = |version| view.trace().write_of(version).is_some_and(|id| write.saw.contains(id));
            (versions.len() > 1 && versions.iter().all(|version| is_seen(version)))
                .then_some(Self { siblings: versions.len(), seen_in })
        };
        write.end_by(view.position)?.returned.as_ref().filter(|left| left.versions().len() == 1)?;
        let own = answered().find(|op| op.client == write.client);
        own.and_then(resolved).or_else(|| resolved(answered().next()?))
    }
}

/// Whether the context of `write` truly covers `other`.
fn has_seen(write: &Op, other: &Op) -> bool {
    other.write.is_some_and(|id| write.saw.contains(id))
}

/// The position at which a write got its version.
fn made_at(write: &Op) -> Option<u64> {
    write.dot.map(|(_, position)| position)
}

fn has_arrived(view: &View<'_>, message: &MessageRecord) -> bool {
    delivered_at(message).is_some_and(|position| position <= view.position)
}

/// Whether the receiver of a hint or of an anti-entropy repair has noted that it changed nothing about a key.
fn is_redundant(view: &View<'_>, message: &MessageRecord, key: &Key) -> bool {
    let arrival = delivered_at(message).and_then(|position| view.trace().event(position));
    arrival.into_iter().flat_map(|event| &event.notes).any(|note| {
        matches!(note, Note::HintMerged { key: of, changed: false, .. } | Note::Synchronised { key: of, changed: false, .. } if of == key)
    })
}

/// A node's own copy of a key, and its hints for the key.
fn copies<'a>(view: &View<'a>, node: NodeId, key: &Key) -> impl Iterator<Item = &'a Siblings> + use<'a> {
    let node = &view.snapshot.nodes[node.index()];
    let hints = node.hints.of_key(key).map(|(_, hint)| &hint.versions);
    node.store.get(key).into_iter().chain(hints).collect::<Vec<_>>().into_iter()
}
