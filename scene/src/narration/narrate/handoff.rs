//! Sentences about hints: which node keeps which write for which owner, and how the owner gets it.

use super::{Sentence, count, requests};
use crate::View;
use crate::narration::{text, wording};
use ringside_core::{Key, NodeId, Note, RequestId, Siblings};
use ringside_sim::{Event, MessageRecord};

/// Narrates the timer that fires halfway through a write's timeout, when the coordinator turns to fallbacks for silent replicas.
pub(super) fn half_timeout(view: &View<'_>, event: &Event, node: NodeId, request: RequestId) -> Sentence {
    let name = view.name(node);
    let of = view.trace().op(request).map_or("the request".to_owned(), requests::named);
    let handed = event.notes.iter().filter_map(|note| {
        let Note::StandsIn { fallback, owner, .. } = note else { return None };
        let fallback = if *fallback == node { "itself" } else { view.name(*fallback) };
        Some(format!("{fallback} for {}", view.name(*owner)))
    });
    let handed: Vec<String> = handed.collect();
    if handed.is_empty() {
        let lead = format!("Half the timeout of {of} has passed.");
        let rest = "Some replicas have not answered, and no fallback is left.".to_owned();
        return Sentence { lead, rest };
    }
    let lead = format!("{name} asks {} to keep {of}.", text::list(handed));
    let rest = "Half the timeout has passed without an answer, so a fallback keeps the write as a hint.";
    let result = view.trace().op(request).and_then(|op| requests::client_result(view, event, op));
    Sentence::new(lead, rest).and(&result.unwrap_or_default())
}

/// Sentences on the hints that the coordinator `node` stored or withheld in this event, for replicas without a fallback; empty if
/// there are none.
pub(super) fn kept_by_coordinator(view: &View<'_>, event: &Event, node: NodeId, of: RequestId) -> String {
    let has_fallback = |replica: NodeId| {
        event.notes.iter().any(|note| {
            matches!(note, Note::StandsIn { request, owner, .. } if (*request, *owner) == (of, replica))
        })
    };
    let owners = event.notes.iter().filter_map(|note| {
        let Note::HintStored { request, owner, .. } = note else { return None };
        (*request == Some(of) && !has_fallback(*owner)).then_some(*owner)
    });
    let owners: Vec<NodeId> = owners.collect();
    let stored = (!owners.is_empty()).then(|| {
        let owners = text::nodes(view, &owners);
        format!("{} itself stores a hint for {owners}, which does not count as an ack.", view.name(node))
    });
    let withholds = |note: &Note| matches!(note, Note::HintWithheld { request, .. } if *request == of);
    let write = view.trace().op(of).filter(|_| event.notes.iter().any(withholds));
    let withheld = write.map(|write| wording::withheld_hints(view, write));
    stored.into_iter().chain(withheld).collect::<Vec<String>>().join(" ")
}

/// Narrates how the fallback `to` stores a write as a hint for its owner; `None` if this event stored no hint for a request.
pub(super) fn kept(
    view: &View<'_>,
    event: &Event,
    to: &str,
    (key, versions): (&str, &Siblings),
) -> Option<Sentence> {
    let (owner, superseded) = event.notes.iter().find_map(|note| {
        let Note::HintStored { request: Some(_), owner, superseded, .. } = note else { return None };
        Some((*owner, *superseded))
    })?;
    let owner = view.name(owner);
    let lead = format!("{to} keeps {key} = {} for {owner}, as a hint.", text::values(view, versions));
    let merged = if superseded { " It is merged with the existing hint." } else { "" };
    let rest = format!("{to} is not a replica of {key}; it will send {owner} the hint.{merged}");
    Some(Sentence { lead, rest })
}

/// Narrates the arrival of hints at their owner.
pub(super) fn delivered(view: &View<'_>, event: &Event, record: &MessageRecord) -> Sentence {
    let from = view.name(record.envelope.from);
    let to = view.name(record.envelope.to);
    let merged = event.notes.iter().filter_map(|note| {
        if let Note::HintMerged { key, changed, .. } = note { Some((key, *changed)) } else { None }
    });
    let merged: Vec<(&Key, bool)> = merged.collect();
    let keys = merged.iter().map(|(key, _)| text::typed(key.as_str())).collect();
    let lead = format!("{from} replays its hints to {to}: {}.", text::list(keys));
    let new = merged.iter().filter(|(_, changed)| *changed).count();
    let rest = if new == 0 {
        "The owner was already up to date; it still sends an ack.".to_owned()
    } else {
        format!("The owner had missed {}, and sends an ack.", count(new, "write"))
    };
    Sentence { lead, rest }
}

/// Narrates the arrival of the owner's ack at the node that holds the hints.
pub(super) fn acknowledged(view: &View<'_>, event: &Event, record: &MessageRecord) -> Sentence {
    let from = view.name(record.envelope.from);
    let to = view.name(record.envelope.to);
    let delivered =
        event.notes.iter().filter(|note| matches!(note, Note::HintDelivered { .. })).count() as u32;
    let they = if delivered == 1 {
        "the hinted write. Only now may the hint be deleted."
    } else {
        "the hinted writes. Only now may the hints be deleted."
    };
    let rest = format!("{from} has confirmed that it received {they}");
    if delivered == 0 {
        let lead = format!("{to} keeps its hints for {from}.");
        return Sentence { lead, rest: "They have changed since they were sent.".to_owned() };
    }
    Sentence { lead: format!("{to} deletes {} for {from}.", count(delivered, "hint")), rest }
}

/// Narrates a node's handoff timer: the node sends its hints to `owner`, or keeps them because `owner` is suspected.
pub(super) fn sends(view: &View<'_>, event: &Event, node: NodeId, owner: NodeId) -> Sentence {
    let words = changes(view, event, node);
    if words.is_empty() {
        let lead = format!("{} checks its hints for {}.", view.name(node), view.name(owner));
        let rest = format!("{} is suspected, so they stay.", view.name(owner));
        return Sentence { lead, rest };
    }
    Sentence { lead: words, rest: String::new() }
}

/// Narrates the timer that fires when a hint has reached the end of its lifetime.
pub(super) fn expires(view: &View<'_>, event: &Event, node: NodeId) -> Sentence {
    let words = changes(view, event, node);
    if words.is_empty() {
        return Sentence::new(format!("{} finds no expired hints.", view.name(node)), "");
    }
    let expired = event.notes.iter().filter(|note| matches!(note, Note::HintExpired { .. })).count();
    let rest = if expired == 1 {
        "Its owner must learn of the write in another way."
    } else {
        "The owners must learn of these writes in another way."
    };
    Sentence { lead: words, rest: rest.to_owned() }
}

/// Sentences on the hints that `node` sends, loses, restores, redirects or lets expire in this event; empty if there are none.
pub(super) fn changes(view: &View<'_>, event: &Event, node: NodeId) -> String {
    let me = view.name(node);
    let words = event.notes.iter().filter_map(|note| {
        if let Note::HintsSent { owner, hints, failures } = note {
            let again = if *failures > 0 { " again" } else { "" };
            return Some(format!("{me} sends {} {}{again}.", view.name(*owner), count(*hints, "hint")));
        }
        let (owner, key, what) = if let Note::HintExpired { owner, key } = note {
            (owner, key, "expires")
        } else if let Note::HintLost { owner, key } = note {
            (owner, key, "is lost with its disk")
        } else if let Note::HintReturned { owner, key } = note {
            (owner, key, "is restored")
        } else if let Note::HintPassedOn { owner, key } = note {
            (owner, key, "is redirected to the current owners of the key")
        } else {
            return None;
        };
        Some(hint(view, me, *owner, key, what))
    });
    words.collect::<Vec<String>>().join(" ")
}

fn hint(view: &View<'_>, me: &str, owner: NodeId, key: &Key, what: &str) -> String {
    format!("The hint for {} that {me} kept for {} {what}.", text::typed(key.as_str()), view.name(owner))
}
