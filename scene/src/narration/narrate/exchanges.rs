//! Sentences about anti-entropy: two nodes compare their Merkle trees and copy what differs.

use super::{Sentence, count};
use crate::View;
use crate::narration::text;
use ringside_core::node::anti_entropy::{Comparison, ExchangeId};
use ringside_core::{NodeId, Note};
use ringside_sim::Event;

/// Narrates a node's anti-entropy timer: the node begins an exchange, or has no peer to compare with.
pub(super) fn due(view: &View<'_>, event: &Event, node: NodeId) -> Sentence {
    let begins = event.notes.iter().find_map(|note| {
        let Note::ExchangeBegins { with, .. } = note else { return None };
        Some(*with)
    });
    let name = view.name(node);
    match begins {
        Some(with) => Sentence::new(
            format!("{name} starts comparing its data with {}.", view.name(with)),
            "It sends the root hash of its Merkle tree over the keys they share.",
        ),
        None => Sentence::new(format!("{name} has no peer to compare its data with."), ""),
    }
}

pub(super) fn second_pass(view: &View<'_>, node: NodeId) -> Sentence {
    Sentence::new(
        format!("{} begins the second pass of its repair.", view.name(node)),
        "Its data has changed during the first, so it compares with each peer again.",
    )
}

pub(super) fn delivered(
    view: &View<'_>,
    event: &Event,
    (from, to): (NodeId, NodeId),
    exchange: ExchangeId,
    comparison: &Comparison,
) -> Sentence {
    let from = view.name(from);
    let to = view.name(to);
    let sentence = match comparison {
        Comparison::Root(_) | Comparison::Children { .. } => {
            hashes(event, from, to, view.snapshot.plan.ring().merkle().depth())
        }
        Comparison::Keys { .. } => keys(event, from, to),
        Comparison::Versions { wanted, .. } => versions(event, from, to, wanted.len()),
    };
    if exchange.asked && matches!(comparison, Comparison::Root(_)) {
        return sentence.and("An operator requested it.");
    }
    sentence
}

fn hashes(event: &Event, from: &str, to: &str, depth: u32) -> Sentence {
    let found = event.notes.iter().find_map(|note| {
        let Note::HashesCompared { level, equal, different, .. } = note else { return None };
        Some((*level, *equal, *different))
    });
    let Some((level, equal, different)) = found else {
        return Sentence::new(format!("{to} skips the comparison with {from}."), "");
    };
    match (level, different) {
        (0, 0) => Sentence::new(
            format!("The root hashes of {from} and {to} match."),
            "All keys they share are in sync.",
        ),
        (0, _) => Sentence::new(
            format!("The root hashes of {from} and {to} differ."),
            format!("{to} answers with the hashes one level below."),
        ),
        (_, 0) => Sentence::new(
            format!("{to} finds that all {equal} hashes now match."),
            "The differences have been repaired in the meantime.",
        ),
        (level, _) => {
            let what = if level == depth { "bucket" } else { "branch" };
            let next = if level == depth {
                "It answers with their keys and version hashes."
            } else {
                "It answers with the hashes below."
            };
            let shown = format!("{} of {}", count(different, what), (equal + different));
            Sentence::new(
                format!("{to} finds {shown} different, at level {level}."),
                format!("The other subtrees match and are skipped. {next}"),
            )
        }
    }
}

fn keys(event: &Event, from: &str, to: &str) -> Sentence {
    let found = event.notes.iter().find_map(|note| {
        let Note::KeysCompared { equal, different, .. } = note else { return None };
        Some((*equal, *different))
    });
    let (equal, different) = found.unwrap_or_default();
    if different == 0 {
        return Sentence::new(format!("{to} finds that the keys now match."), "Nothing has to be copied.");
    }
    let verb = if different == 1 { " differs" } else { " differ" };
    let lead = format!("{}{verb} between {from} and {to}.", count(different, "key"));
    let rest = match sent(event) {
        Some(keys) => format!("It sends its versions of {keys}."),
        None => format!("It asks {from} for the versions."),
    };
    let matching = match equal {
        0 => String::new(),
        _ => format!("In the same buckets, {equal} more match."),
    };
    Sentence { lead, rest }.and(&matching)
}

/// The keys whose versions are sent in this event, as a list for a sentence; `None` if there are none.
fn sent(event: &Event) -> Option<String> {
    let mut keys = event.notes.iter().filter_map(|note| {
        let Note::KeysSent { keys, .. } = note else { return None };
        Some(keys)
    });
    let first = keys.next()?;
    let all = first.iter().chain(keys.flatten());
    Some(named(all.map(|key| text::typed(key.as_str())).collect()))
}

/// Lists the first few keys and counts the rest: `a, b, c and 2 more keys`.
fn named(mut keys: Vec<String>) -> String {
    /// The most keys that a sentence names, so that it stays short.
    const MOST: usize = 3;
    let more = keys.len().saturating_sub(MOST) as u32;
    if more > 0 {
        keys.truncate(MOST);
        keys.push(count(more, "more key"));
    }
    text::list(keys)
}

fn versions(event: &Event, from: &str, to: &str, wanted: usize) -> Sentence {
    let merged = event.notes.iter().filter_map(|note| {
        let Note::Synchronised { key, changed, .. } = note else { return None };
        Some((key, *changed))
    });
    let (changed, same): (Vec<_>, Vec<_>) = merged.partition(|(_, changed)| *changed);
    let names = |keys: Vec<(&ringside_core::Key, bool)>| {
        named(keys.into_iter().map(|(key, _)| text::typed(key.as_str())).collect())
    };
    let sentence = match (changed.is_empty(), same.is_empty()) {
        (false, _) => Sentence::new(format!("{to} merges {from}’s versions of {}.", names(changed)), ""),
        (true, false) => {
            Sentence::new(format!("{from} has sent {}, which {to} already holds.", names(same)), "")
        }
        (true, true) => Sentence::new(format!("{from} asks {to} for {}.", count(wanted, "key")), ""),
    };
    let back = sent(event).map(|keys| format!("It sends back its versions of {keys}."));
    let ended = event.notes.iter().any(|note| matches!(note, Note::ExchangeEnded { .. }));
    let end = if ended { "That ends the comparison." } else { "" };
    sentence.and(&back.unwrap_or_default()).and(end)
}
