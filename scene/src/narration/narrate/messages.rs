//! Sentences about messages: their delivery, their effect and their loss.

use super::requests::{client_result, named, repairs, taken};
use super::{Sentence, count, handoff};
use crate::View;
use crate::facts::delivery::{asks_only_needed, discards};
use crate::facts::probe::is_probe;
use crate::facts::progress::{Progress, Slot};
use crate::narration::overload;
use crate::narration::text;
use ringside_core::{Ignored, Kind, Message, NodeId, Note, Siblings};
use ringside_sim::{Event, Loss, MessageRecord, Op};

pub(super) fn delivered(view: &View<'_>, event: &Event, record: &MessageRecord) -> Sentence {
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let op = envelope.message.request().and_then(|request| view.trace().op(request));
    if let Some(why) = ignored(view, event) {
        let kind = text::message(view.trace(), &envelope.message);
        return Sentence::new(format!("{to} ignores the {kind} from {from}."), &why);
    }
    match &envelope.message {
        Message::Write { key, versions, .. } if kept_as_hint(event) => {
            handoff::kept(view, event, to, (&text::typed(key.as_str()), versions)).unwrap_or_default()
        }
        Message::Write { key, versions, .. } if op.is_some_and(|op| is_discarded_now(view, op)) => {
            Sentence::new(
                format!("{to} discards {} = {}.", text::typed(key.as_str()), text::values(view, versions)),
                "Its own version wins under last-write-wins; it still sends an ack.",
            )
        }
        Message::Hint { .. } => handoff::delivered(view, event, record),
        Message::HintAck { .. } => handoff::acknowledged(view, event, record),
        Message::Write { key, versions, .. } => {
            write(view, event, (from, to), &text::typed(key.as_str()), versions)
        }
        Message::Read { key, .. } => read(view, event, (from, to), &text::typed(key.as_str())),
        Message::WriteAck { .. } | Message::ReadReply { .. } => answer(view, event, record, op),
        Message::NotServed { .. } => {
            let instead = op.map(|op| super::requests::asks_instead(view, event, envelope.to, op));
            answer(view, event, record, op).and(&instead.unwrap_or_default())
        }
        Message::Transfer(_) | Message::TransferAck { .. } => super::members::transfer(view, event, record),
        Message::Forward { .. } => {
            let sentence = Sentence::new(format!("The request that {from} forwarded reaches {to}."), "");
            let more = op.map(|op| taken(view, event, envelope.to, op)).unwrap_or_default();
            sentence.and(&more)
        }
        Message::Repair { key, .. } => {
            let rest = if changed(event) {
                format!(
                    "It had an older version of {}, or none, and now has what the get found.",
                    text::typed(key.as_str())
                )
            } else {
                "It was already up to date.".to_owned()
            };
            Sentence::new(format!("{to} is repaired."), &rest)
        }
        Message::Collect { tombstone } => super::tombstones::asked(view, event, (from, to), tombstone),
        Message::CollectAck { tombstone, confirmed } => {
            super::tombstones::answered(event, (from, to), tombstone, *confirmed)
        }
        Message::Merkle { exchange, comparison } => {
            super::exchanges::delivered(view, event, (envelope.from, envelope.to), *exchange, comparison)
        }
        Message::Gossip(exchange) => super::beliefs::gossip(view, event, (from, to), exchange)
            .and(&super::members::news(view, event, envelope.to)),
        Message::RepairAck { .. } => {
            let words = op.and_then(|op| client_result(view, event, op)).unwrap_or_default();
            Sentence::new(format!("{to} knows that {from} has merged the repair."), "").and(&words)
        }
    }
}

fn is_discarded_now(view: &View<'_>, write: &Op) -> bool {
    discards(view.recording, write).iter().any(|discard| discard.position == view.position)
}

fn kept_as_hint(event: &Event) -> bool {
    event.notes.iter().any(|note| matches!(note, Note::HintStored { request: Some(_), .. }))
}

fn changed(event: &Event) -> bool {
    event.notes.iter().any(|note| matches!(note, Note::Stored { changed: true, .. }))
}

fn write(
    view: &View<'_>,
    event: &Event,
    (from, to): (&str, &str),
    key: &str,
    versions: &Siblings,
) -> Sentence {
    let what = text::values(view, versions);
    if changed(event) {
        let lead = format!("{to} stores {key} = {what}.");
        Sentence { lead, rest: format!("It merges the write from {from} and sends an ack.") }
    } else {
        let rest = "The merge changes nothing; it still sends an ack.";
        Sentence::new(format!("{to} already has {key} = {what}."), rest)
    }
}

fn read(view: &View<'_>, event: &Event, (from, to): (&str, &str), key: &str) -> Sentence {
    let found = event.sent.iter().find_map(|id| {
        let Message::ReadReply { versions, .. } = &view.trace().message(*id).envelope.message else {
            return None;
        };
        Some(versions)
    });
    let rest = match found {
        Some(found) if found.versions().is_empty() => {
            format!("{to} has no value for it and reports that to {from}.")
        }
        Some(found) => format!("It answers {from} with {}.", text::values(view, found)),
        None => String::new(),
    };
    Sentence { lead: format!("{to} looks up {key}."), rest }
}

/// Narrates the arrival of an ack or a read reply at the coordinator.
fn answer(view: &View<'_>, event: &Event, record: &MessageRecord, op: Option<&Op>) -> Sentence {
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let (what, brings) = if let Message::ReadReply { versions, .. } = &envelope.message {
        ("answer", format!(": {}", text::values(view, versions)))
    } else {
        ("ack", String::new())
    };
    let counted = event.notes.iter().find_map(|note| {
        let Note::Counted { have, need, .. } = note else { return None };
        Some((*have, *need))
    });
    let arrives = format!("{from}’s {what} reaches {to}{brings}.");
    let words = op.and_then(|op| client_result(view, event, op));
    let sentence = match (counted, words) {
        (Some((have, need)), Some(words)) => {
            let number = format!("{have} of {need}");
            Sentence { lead: words, rest: format!("The {what} from {from} is number {number}{brings}.") }
        }
        (Some((have, need)), None) => {
            let more = need.saturating_sub(have);
            let rest = if more == 0 {
                "That is enough, but the answer waits for the repairs.".to_owned()
            } else {
                format!("That is {have} of {need}; {to} waits for {more} more.")
            };
            Sentence { lead: arrives, rest }
        }
        (None, words) => {
            Sentence { lead: arrives, rest: not_counted(event).unwrap_or_else(|| late(view, op)) }
                .and(&words.unwrap_or_default())
        }
    };
    sentence.and(&finished(view, event, op)).and(&repairs(view, event))
}

/// Why an ack or a read reply does not count towards the quorum; `None` if the event's notes give no reason.
fn not_counted(event: &Event) -> Option<String> {
    if event.notes.iter().any(|note| matches!(note, Note::ExtraAck { .. })) {
        let why =
            "It does not count: that node is still receiving the key, and W counts only current owners.";
        return Some(why.to_owned());
    }
    let fallback = event.notes.iter().find_map(|note| {
        if let Note::NotCounted { from, owner, .. } = note { Some(from != owner) } else { None }
    })?;
    let why = if fallback {
        "It does not count: it comes from a fallback, and only replicas count here, or this replica has already answered."
    } else {
        "It no longer counts: a fallback has answered in its place."
    };
    Some(why.to_owned())
}

fn late(view: &View<'_>, op: Option<&Op>) -> String {
    let before = |op: &&Op| op.end.as_ref().is_some_and(|end| end.position < view.position);
    match op {
        Some(op) if before(&op) => format!(
            "{} already has the answer; this late one only shows the replica’s state.",
            text::client_first(view.client(&op.client))
        ),
        _ => "The quorum was already met; this late answer only shows the replica’s state.".to_owned(),
    }
}

/// A sentence for the event in which the last node that was asked answers `op`; empty for any other event.
fn finished(view: &View<'_>, event: &Event, op: Option<&Op>) -> String {
    let all =
        event.notes.iter().any(|note| matches!(note, Note::Finished { silent, .. } if silent.is_empty()));
    match op.filter(|_| all) {
        Some(op) if op.kind.is_write() && discards(view.recording, op).is_empty() => {
            let slots = Progress::outline(view, op).map_or_else(Vec::new, |progress| progress.slots);
            if slots.iter().any(|slot| slot.fallback.is_some()) {
                return last_ack_with_hints(view, &slots);
            }
            format!(
                "All {} of {} have the write.",
                count(slots.len(), "replica"),
                text::typed(op.key.as_str())
            )
        }
        Some(op) if asks_only_needed(view, op) => "All replicas that were asked have answered.".to_owned(),
        Some(_) => "All replicas have answered.".to_owned(),
        None => String::new(),
    }
}

/// Narrates the last ack of a write for which fallbacks hold hints: which replicas have the write, and who holds each hint.
fn last_ack_with_hints(view: &View<'_>, slots: &[Slot]) -> String {
    let kept = slots.iter().filter_map(|slot| {
        Some(format!("{} keeps a hint for {}", view.name(slot.fallback?), view.name(slot.node)))
    });
    let kept = text::list(kept.collect());
    let hold: Vec<NodeId> =
        slots.iter().filter(|slot| slot.fallback.is_none()).map(|slot| slot.node).collect();
    let verb = if hold.len() == 1 { " holds it, and " } else { " hold it, and " };
    let hold = if hold.is_empty() { String::new() } else { format!("{}{verb}", text::nodes(view, &hold)) };
    format!("That was the last answer: {hold}{kept}.")
}

/// Why a message had no effect, as a whole sentence; `None` if it had one.
fn ignored(view: &View<'_>, event: &Event) -> Option<String> {
    event.notes.iter().find_map(|note| {
        let Note::Ignored { why, request, .. } = note else { return None };
        let of = request.and_then(|request| view.trace().op(request)).map_or("the request".to_owned(), named);
        Some(match why {
            Ignored::NoSuchRequest => format!("It is not currently coordinating {of}."),
            Ignored::NotAwaited => {
                format!("It is not waiting for this answer to {of}, or has it already.")
            }
            Ignored::ForwardedTwice => "A request is forwarded only once.".to_owned(),
            Ignored::UnderWay => format!("It is already coordinating {of}."),
            Ignored::TakenBefore => {
                format!("It has already coordinated {of}, and doing so twice is not safe.")
            }
            Ignored::NoSuchBatch => "It has resent these hints, or already has the ack.".to_owned(),
            Ignored::NotReady => {
                "It is a pending owner that is still receiving the key: its answer does not count.".to_owned()
            }
            Ignored::Moved => "It does not own the key any more: its answer does not count.".to_owned(),
            Ignored::AnotherPlan => "It belongs to a different membership plan.".to_owned(),
            Ignored::ClaimsFutureWrites => {
                "It is invalid: it names versions that this node has not created yet.".to_owned()
            }
            Ignored::NotAnOwner => "Its key is not stored here.".to_owned(),
        })
    })
}

pub(super) fn waits(view: &View<'_>, record: &MessageRecord) -> Sentence {
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let kind = text::message(view.trace(), &envelope.message);
    Sentence::new(
        format!("The {kind} from {from} to {to} arrives and waits."),
        format!("{to} is paused, and processes nothing until it resumes."),
    )
}

pub(super) fn queued(view: &View<'_>, record: &MessageRecord) -> Sentence {
    let envelope = &record.envelope;
    let kind = text::message(view.trace(), &envelope.message);
    Sentence::new(
        format!(
            "The {kind} from {} to {} arrives and waits.",
            view.name(envelope.from),
            view.name(envelope.to)
        ),
        overload::of_queue(view, envelope.to),
    )
}

pub(super) fn lost(view: &View<'_>, record: &MessageRecord, loss: Loss) -> Sentence {
    let envelope = &record.envelope;
    let from = view.name(envelope.from);
    let to = view.name(envelope.to);
    let why = match loss {
        Loss::Chance => "The network drops some messages at random.".to_owned(),
        Loss::Cut => format!("{from} cannot reach {to} at the moment."),
        Loss::Dropped => "It was set to be dropped.".to_owned(),
        Loss::Down => format!("{to} is down."),
        Loss::Corrupted => format!("{to} discarded it: bad checksum."),
        Loss::Shed => format!("{to} is overloaded: its queue is full, so it sheds work."),
        Loss::Expired => {
            format!("{to} discarded it: it is older than the timeout of {}.", view.snapshot.config.timeout)
        }
    };
    let then = match envelope.message.kind() {
        // Two losses have no consequence to name. A sender that is down waits for nothing. A probe needs only one reply, which any
        // other replica can give.
        _ if !view.is_up(envelope.from) || is_probe(view.trace(), record) => String::new(),
        // The coordinator has stopped waiting by now.
        Kind::Write | Kind::Read if loss == Loss::Expired => String::new(),
        Kind::Write => format!(" {from} will wait for an ack that never comes."),
        Kind::WriteAck => format!(" {from} has the write, but {to} does not know that."),
        Kind::Read => format!(" {from} will wait for an answer that never comes."),
        Kind::ReadReply => format!(" {to} does not learn what {from} holds."),
        Kind::Forward => " The request now has no coordinator.".to_owned(),
        Kind::Repair => format!(" {to} stays stale until the next get."),
        Kind::Gossip => " Later rounds will carry the same updates.".to_owned(),
        Kind::Hint => format!(" {from} keeps its hints, and will send them again."),
        Kind::HintAck => format!(" {to} keeps its hints, and will send them again."),
        Kind::Transfer | Kind::TransferAck => " It will be sent again.".to_owned(),
        Kind::RepairAck => format!(" {from} has merged the repair, but {to} does not know that."),
        Kind::Collect | Kind::CollectAck => {
            " It will be sent again, and nothing is purged until then.".to_owned()
        }
        Kind::Merkle => " The comparison ends here; the next one starts over.".to_owned(),
    };
    // The loss of a duplicate need not have those consequences, since the other copy may still arrive.
    let then = if record.copy_of.is_some() { " It was a duplicate.".to_owned() } else { then };
    let kind = text::message(view.trace(), &envelope.message);
    if envelope.message.kind() == Kind::Hint {
        // "The hint is lost" would mislead: only the message is lost, and the sender keeps its hints.
        return Sentence::new(format!("{from}'s hint does not reach {to}."), format!("{why}{then}"));
    }
    Sentence::new(format!("The {} from {from} to {to} is lost.", kind), format!("{why}{then}"))
}
