//! The notes below a key's history, which explain the unusual notation of its clocks.

use super::history::card::Card;
use crate::View;
use crate::facts::siblings::SiblingCause;
use crate::facts::versions::writes;
use crate::facts::versions::{MOST_VERSIONS, Versions};
use crate::narration::{label, text};
use crate::story::Scene;
use crate::story::detail::Detail;

/// The most characters of a value that a note names. A longer value is named by its dot.
const LONGEST_VALUE: usize = 12;

/// The notes for these versions and their cards, each a sentence. The most needed comes first.
pub(super) fn on_notation(scene: &Scene<'_>, versions: &Versions, cards: &[Card]) -> Vec<String> {
    let view = &scene.view;
    let is_hidden = scene.presentation.hidden.has(Detail::Vectors);
    if is_hidden || view.snapshot.config.versions == ringside_core::Versions::LastWriteWins {
        return Vec::new();
    }
    let forgotten = cards.iter().any(|card| card.vector.has_forgotten());
    let notes = [
        separate_dot(view, cards),
        high_counter(view, versions),
        forgotten.then(|| "Struck out: seen, but the replicas cannot tell.".to_owned()),
        restart(view, versions),
    ];
    notes.into_iter().flatten().collect()
}

/// Why the latest dot that is written apart from its vector, as in `[A:2] + A:4`, does not follow from that vector.
fn separate_dot(view: &View<'_>, cards: &[Card]) -> Option<String> {
    let (card, name) = cards.iter().rev().find_map(|card| Some((card, card.vector.dot.as_ref()?)))?;
    let write = view.trace().op(card.request)?;
    let (dot, _) = write.dot?;
    let dotted = writes(view).rev().filter(|op| op.key == write.key).filter_map(|op| Some((op, op.dot?.0)));
    let earlier = dotted.filter(|(_, other)| other.actor == dot.actor && other.counter < dot.counter);
    let is_covered = |other| write.carried.as_ref().is_some_and(|context| context.vector().covers(other));
    let why = match earlier.take(MOST_VERSIONS).find(|(_, other)| !is_covered(*other)) {
        Some((missed, dot)) => {
            let cause = SiblingCause::between(view, write, missed);
            if text::cells(&text::written(view.trace(), missed)) > LONGEST_VALUE {
                cause.clause_about(view, &text::dot(view, dot))
            } else {
                cause.clause(view)
            }
        }
        None => "its context already had this dot".to_owned(),
    };
    Some(format!("+ {name}: {why}."))
}

/// Explains a version's counter if it is higher than the number of the key's writes: a node counts its writes of all keys.
fn high_counter(view: &View<'_>, versions: &Versions) -> Option<String> {
    let writes = (versions.earlier + versions.shown.len()) as u64;
    let dot = dots(view, versions).find(|dot| dot.counter > writes)?;
    let name = text::dot_label(view, dot);
    let node = view.name(dot.actor.node);
    let since = if dot.actor.boot > 0 { " since a restart" } else { "" };
    Some(format!("{name} is {node}’s write no. {}{since}, counting all keys.", dot.counter))
}

/// Explains a primed name such as `B′`.
fn restart(view: &View<'_>, versions: &Versions) -> Option<String> {
    let dot = dots(view, versions).find(|dot| dot.actor.boot > 0)?;
    Some(label::restarted(view, dot.actor)).filter(|note| !note.is_empty()).map(|note| note + ".")
}

/// The dots of the versions that are shown, the latest first.
fn dots(view: &View<'_>, versions: &Versions) -> impl Iterator<Item = ringside_core::Dot> {
    let nodes = view.setup().names.len();
    versions.shown.iter().rev().map(|version| version.dot).filter(move |dot| dot.actor.node.index() < nodes)
}
