//! Sentences about the collection of tombstones.

use super::Sentence;
use crate::View;
use crate::narration::text;
use ringside_core::node::tombstones::Tombstone;
use ringside_core::{Key, NodeId, Note, Tombstones};
use ringside_sim::Event;

/// Narrates a node's collection timer: the node purges the tombstones that are due, or asks the other members whether it may.
pub(super) fn due(view: &View<'_>, event: &Event, node: NodeId) -> Sentence {
    let name = view.name(node);
    let forgotten: Vec<String> = collected(event).map(|key| text::typed(key.as_str())).collect();
    if !forgotten.is_empty() {
        return forgets(name, &text::list(forgotten)).and("It is due, by the node’s own clock.");
    }
    let asks = event.notes.iter().find_map(|note| {
        let Note::CollectionBegins { key } = note else { return None };
        Some(key)
    });
    match asks {
        Some(key) => Sentence::new(
            format!(
                "{name} asks all members whether the tombstone of {} can be collected.",
                text::typed(key.as_str())
            ),
            "That requires every owner to have this exact tombstone, and no node to hold a hint for the key.",
        ),
        None if matches!(view.snapshot.config.tombstones, Tombstones::Grace(_)) => Sentence::new(
            format!("{name} keeps its tombstones."),
            "By its clock, their grace period has not ended.",
        ),
        None if event.sent.is_empty() => Sentence::new(
            format!("{name} cannot ask about its tombstones at the moment."),
            "It will try again later.",
        ),
        None => Sentence::new(
            format!("{name} announces again that a tombstone can be collected."),
            "A node has not answered yet.",
        ),
    }
}

pub(super) fn asked(
    view: &View<'_>,
    event: &Event,
    (from, to): (&str, &str),
    tombstone: &Tombstone,
) -> Sentence {
    let key = &text::typed(tombstone.key.as_str());
    if collected(event).next().is_some() {
        return forgets(to, key).and("All owners had confirmed that they have it.");
    }
    if tombstone.drop {
        return Sentence::new(format!("{to} no longer has this tombstone of {key}."), "");
    }
    let yes = event.sent.iter().any(|id| {
        let message = &view.trace().message(*id).envelope.message;
        matches!(message, ringside_core::Message::CollectAck { confirmed: true, .. })
    });
    if yes {
        Sentence::new(format!("{to} agrees to collect the tombstone of {key} and replies to {from}."), "")
    } else {
        Sentence::new(
            format!("{to} refuses to collect the tombstone of {key}."),
            "It has another version of the key, a hint, or a request in flight.",
        )
    }
}

pub(super) fn answered(
    event: &Event,
    (from, to): (&str, &str),
    tombstone: &Tombstone,
    confirmed: bool,
) -> Sentence {
    let key = &text::typed(tombstone.key.as_str());
    if collected(event).next().is_some() {
        let owners = if event.sent.is_empty() { "" } else { " It tells the other owners to do the same." };
        return forgets(to, key).and("All members have agreed.").and(owners.trim_start());
    }
    match (tombstone.drop, confirmed) {
        (true, _) => {
            Sentence::new(format!("{from} has learned that the tombstone of {key} can be collected."), "")
        }
        (false, true) => Sentence::new(
            format!("{from} agrees to collect the tombstone of {key}; {to} waits for the others."),
            "",
        ),
        (false, false) => Sentence::new(
            format!("{from} refuses to collect the tombstone of {key}."),
            format!("{to} keeps it, and will ask again later."),
        ),
    }
}

fn collected(event: &Event) -> impl Iterator<Item = &Key> {
    event.notes.iter().filter_map(|note| {
        let Note::Collected { key, .. } = note else { return None };
        Some(key)
    })
}

fn forgets(name: &str, key: &str) -> Sentence {
    Sentence::new(format!("{name} purges {key} and its tombstone."), "")
}
