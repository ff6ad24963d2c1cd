//! Folds background traffic for a crowded diagram: an anti-entropy exchange, a handoff or a transfer keeps only
//! the arrows that carry data.

use super::arrows::{Arrow, Label, Labeller, Role, Tone};
use crate::View;
use crate::facts::delivery::carried;
use crate::facts::delivery::was_lost;
use crate::narration::label;
use ringside_core::node::anti_entropy::Comparison;
use ringside_core::{Kind, Message};
use ringside_sim::MessageRecord;

/// Reduces an episode to one arrow for each sender and receiver between which keys were sent. If no keys were sent, a single arrow
/// remains: the last lost message, or else the first message.
pub(super) fn fold<'a>(view: &View<'a>, labeller: &Labeller<'_, 'a>, all: &[Arrow<'a>]) -> Vec<Arrow<'a>> {
    let record =
        |arrow: &Arrow<'a>| if let Role::Message(message) = arrow.role { Some(message) } else { None };
    let count = |arrow: &&Arrow<'a>| record(arrow).map_or(0, keys);
    let carriers: Vec<&Arrow<'a>> = all.iter().filter(|arrow| count(arrow) > 0).collect();
    let mut folded: Vec<Arrow<'a>> = Vec::new();
    for first in &carriers {
        if folded.iter().any(|known| (known.from, known.to) == (first.from, first.to)) {
            continue;
        }
        let is_lost = |arrow: &Arrow<'a>| record(arrow).is_some_and(was_lost);
        let same_way =
            carriers.iter().copied().filter(|other| (other.from, other.to) == (first.from, first.to));
        let arrived: Vec<&Arrow<'a>> = same_way.filter(|arrow| !is_lost(arrow)).collect();
        let value = |arrow: &Arrow<'a>| carried(&record(arrow)?.envelope.message, view.key()?);
        let shown = arrived.iter().find(|arrow| value(arrow).is_some()).or(arrived.first()).unwrap_or(first);
        let mut label =
            value(shown).map_or_else(|| shown.label.clone(), |versions| labeller.written(versions));
        if arrived.len() > 1 || count(shown) > 1 {
            let all = arrived.iter().map(count).sum::<usize>().max(count(shown));
            label.words = label::joined([mechanism(view, record(shown)), view.count(all, label::KEYS)], ": ");
            label.tone = Tone::Mechanism;
        } else if shown.label.words.is_empty() {
            label = label.with(mechanism(view, record(shown)), Tone::Mechanism);
        } else {
            label = label.with(shown.label.words.clone(), shown.label.tone);
        }
        folded.push(Arrow { label, is_folded: true, ..(*shown).clone() });
    }
    if folded.is_empty() {
        let last = all.iter().rfind(|arrow| record(arrow).is_some_and(was_lost)).or(all.first());
        let label: Label = all.first().map(|first| first.label.clone()).unwrap_or_default();
        folded.extend(last.map(|arrow| Arrow { label, ..arrow.clone() }));
    }
    folded
}

/// The number of keys whose versions a message carries.
fn keys(message: &MessageRecord) -> usize {
    let content = &message.envelope.message;
    if let Message::Hint { hints: keys, .. }
    | Message::Merkle { comparison: Comparison::Versions { versions: keys, .. }, .. } = content
    {
        return keys.len();
    }
    crate::facts::movement::keys_in(content)
}

fn mechanism(view: &View<'_>, message: Option<&MessageRecord>) -> String {
    view.word(match message.map(|message| message.envelope.message.kind()) {
        Some(Kind::Hint) => "hinted handoff",
        Some(Kind::Merkle) => "anti-entropy",
        _ => "transfer",
    })
}
