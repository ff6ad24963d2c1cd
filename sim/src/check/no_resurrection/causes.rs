//! Why deleted data could come back: a grace period, a lost disk, an old message, or a node outside the ring.

use crate::check::history::{Get, collections};
use crate::check::noted::{noted, notes_until};
use crate::check::reached::{DiskTracker, Gain, carried};
use crate::check::reason::Reason;
use crate::check::settings::{configs, loses_disk};
use crate::check::threats::lost_data;
use crate::check::{Evidence, remembered};
use crate::history::trace::{Event, MessageRecord, Op, What};
use crate::model::act::Act;
use crate::model::references::MessageId;
use ringside_core::{Change, Config, Key, Message, NodeId, Note, Tombstones};
use std::collections::BTreeMap;

pub(super) fn has_grace_period(Evidence { setup, trace, .. }: Evidence<'_>, position: u64) -> bool {
    configs(setup, trace, position)
        .last()
        .is_some_and(|config| matches!(config.tombstones, Tombstones::Grace(_)))
}

/// A clause that names a node whose reply counted for a get although it was no member. A collection does not wait for such a node.
pub(super) fn answered_by_outsider(evidence: Evidence<'_>, get: Get<'_>) -> Option<String> {
    let changes = changes(evidence);
    let node =
        get.end.replies.iter().find(|node| !was_member(evidence, &changes, **node, get.end.position))?;
    Some(format!("{}, which was not a member, answered {}", evidence.setup.name(*node), get.op.id))
}

/// Why a replica could gain a deleted write after the delete's tombstone had been collected at the position `collected`.
pub(super) fn reason(evidence: Evidence<'_>, gain: &Gain<'_>, collected: u64) -> Option<Reason> {
    let Evidence { setup, trace, .. } = evidence;
    let has_grace = has_grace_period(evidence, collected);
    if let Some(remembered) = has_grace.then(|| remembered::source_of(evidence, gain)).flatten() {
        return Some(remembered);
    }
    let mut from = gain.node;
    // A read repair passes on what another node has replied.
    let mut sources = Vec::new();
    if let What::Delivered(id) = trace.event(gain.position)?.what {
        let message = trace.message(id);
        if trace.original(message).sent_at < collected && !has_grace {
            return Some(Reason::OldMessage { message: id });
        }
        from = message.envelope.from;
        let request = message.envelope.message.request().and_then(|request| trace.op(request));
        sources
            .extend(request.and_then(|op| op.end.as_ref()).into_iter().flat_map(|end| end.replies.clone()));
        if !was_member(evidence, &changes(evidence), from, message.sent_at) {
            return Some(Reason::Outsider { node: from, position: gain.position });
        }
    }
    if has_grace {
        sources.push(from);
        return restored(evidence, gain.op, &sources, gain.position)
            .or(Some(Reason::Grace { position: collected }));
    }
    let acts = trace.acts().filter(|(position, _)| (gain.op.start_at..=gain.position).contains(position));
    let mut lost = acts.filter_map(|(position, event)| {
        let act = event.act()?;
        let node = loses_disk(setup, act).filter(|node| [gain.node, from].contains(node))?;
        Some(Reason::Disk { write: gain.op.request, node, position })
    });
    lost.next_back().or_else(|| relayed(evidence, gain, collected))
}

/// Finds one of `nodes` that had collected a tombstone of the put's key, and then got the put back from an old snapshot.
pub(super) fn restored(evidence: Evidence<'_>, put: &Op, nodes: &[NodeId], until: u64) -> Option<Reason> {
    let trace = evidence.trace;
    let mut disks = DiskTracker::new(evidence);
    trace.acts().take_while(|(position, _)| *position <= until).find_map(|(position, event)| {
        let Some(&Act::RestartOld(node)) = event.act() else { return None };
        let collects = |note: &Note| matches!(note, Note::Collected { key, .. } if *key == put.key);
        let had_collected =
            || noted(trace, put.start_at, position).any(|(_, by, note)| by == node && collects(note));
        disks.follow_until(position);
        (nodes.contains(&node) && disks.may_hold(node, put) && had_collected()).then_some(Reason::Disk {
            write: put.request,
            node,
            position,
        })
    })
}

/// Finds a message with the gained write that was in flight when the tombstone was collected, at the position `collected`. Its
/// receiver may have passed the write on, as a fallback does with a hint.
fn relayed(evidence: Evidence<'_>, gain: &Gain<'_>, collected: u64) -> Option<Reason> {
    let crosses = |id: &&MessageId| {
        let message = evidence.trace.message(**id);
        let arrived = message.fate.filter(|fate| fate.lost.is_none());
        matches!(message.envelope.message, Message::Write { .. })
            && message.sent_at < collected
            && arrived.is_some_and(|fate| (collected..=gain.position).contains(&fate.position))
    };
    gain.op.sent.iter().find(crosses).map(|id| Reason::OldMessage { message: *id })
}

/// Why the collection of a tombstone may bring deleted data back in this run, as a clause.
pub(in crate::check) fn unsafe_collection(evidence: Evidence<'_>, configs: &[Config]) -> Option<String> {
    if configs.iter().any(|config| matches!(config.tombstones, Tombstones::Grace(_))) {
        return Some("a grace period may end before every replica has the tombstone".to_owned());
    }
    let (first, ..) = collections(evidence).next()?;
    let when = |applies: bool, clause: &str| applies.then(|| clause.to_owned());
    lost_data(evidence)
        .or_else(|| {
            when(older_messages(evidence, first), "a message older than a collection arrived after it")
        })
        .or_else(|| when(outsiders(evidence, first), "a node that was not a member brought back its data"))
}

/// Whether a message that was sent before a tombstone was collected delivered versions of the tombstone's key afterwards. Any
/// replay of a message after `first`, the position of the first collection, counts too.
fn older_messages(evidence: Evidence<'_>, first: u64) -> bool {
    let mut acts = evidence.trace.acts().take_while(|(position, _)| *position <= evidence.position);
    let replays = |event: &Event| matches!(event.act(), Some(Act::Replay { .. }));
    if acts.any(|(position, event)| position > first && replays(event)) {
        return true;
    }
    let mut collected: BTreeMap<&Key, Vec<u64>> = BTreeMap::new();
    for (position, key, _) in collections(evidence) {
        collected.entry(key).or_default().push(position);
    }
    arrived(evidence).any(|(message, fate)| {
        let across =
            |position: &u64| evidence.trace.original(message).sent_at < *position && *position <= fate;
        let mut keys = brings(evidence, &message.envelope.message).into_iter();
        keys.any(|key| collected.get(key).is_some_and(|positions| positions.iter().any(across)))
    })
}

/// Whether a message from a non-member delivered versions after `first`, the position of the first tombstone collection. Such a
/// node may still have deleted data: only members and joining nodes must agree to a collection, since a node that has left may
/// never answer.
fn outsiders(evidence: Evidence<'_>, first: u64) -> bool {
    let changes = changes(evidence);
    arrived(evidence).any(|(message, fate)| {
        let outside = || !was_member(evidence, &changes, message.envelope.from, message.sent_at);
        first < fate && outside() && !brings(evidence, &message.envelope.message).is_empty()
    })
}

/// The messages that have been delivered, each with the position of its delivery.
fn arrived(evidence: Evidence<'_>) -> impl Iterator<Item = (&MessageRecord, u64)> {
    evidence.trace.messages().iter().filter_map(move |message| {
        let fate = message.fate.filter(|fate| fate.lost.is_none() && fate.position <= evidence.position)?;
        Some((message, fate.position))
    })
}

/// The membership changes that have taken effect, once for each node that applied them, with the position at which it did.
fn changes(evidence: Evidence<'_>) -> Vec<(u64, &Change)> {
    let taken = notes_until(evidence.trace, evidence.position).filter_map(|(position, note)| {
        let Note::Switched { change, .. } = note else { return None };
        Some((position, change))
    });
    taken.collect()
}

/// Whether a node was a member at a position.
fn was_member(evidence: Evidence<'_>, changes: &[(u64, &Change)], node: NodeId, at: u64) -> bool {
    let became = |change: &Change| match change {
        Change::Join(new) => (new.node == node).then_some(true),
        Change::Leave(gone) => (*gone == node).then_some(false),
        Change::Replace { dead, .. } if *dead == node => Some(false),
        Change::Replace { new, .. } => (new.node == node).then_some(true),
        Change::Remove(dead) => dead.contains(&node).then_some(false),
        Change::Replicas(_) => None,
    };
    let by_then = changes.iter().rev().skip_while(|(position, _)| *position > at);
    by_then
        .filter_map(|(_, change)| became(change))
        .next()
        .unwrap_or_else(|| evidence.setup.founding().any(|founder| founder == node))
}

/// The keys for which a message carries versions that its receiver may store.
fn brings<'m>(evidence: Evidence<'m>, message: &'m Message) -> Vec<&'m Key> {
    if let Message::ReadReply { request, .. } = message {
        // Only the replies to a get are merged. A read reply for a put or delete answers a probe, and is not stored.
        return evidence
            .trace
            .op(*request)
            .filter(|op| !op.kind.is_write())
            .map(|op| &op.key)
            .into_iter()
            .collect();
    }
    if let Message::Hint { hints, .. } = message {
        return hints.iter().map(|(key, _)| key).collect();
    }
    carried(message).into_iter().map(|(key, _)| key).collect()
}
