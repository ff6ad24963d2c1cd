//! The Versions view: the writes of one key, with their version vectors.

pub mod history;
#[cfg(test)]
mod tests;

use super::{Experiment, Row, layer};
use crate::draw::parts::{fitted, headline, is_narrow, transform};
use crate::mark::{Ink, Lettering, Mark, Point};
use crate::narrate::Sentence;
use crate::story::Subject;
use crate::{Scene, Size, text};
use history::graph::{Card, Graph, SPACING};
use history::{Standing, Versions};

pub(super) const ROW: Row = Row {
    name: "versions",
    title: "Versions",
    empty: |scene| (!is_written(&scene.view)).then_some("nothing has been written yet"),
    offer: |scene| match versions(scene) {
        None => Some(Experiment::Put),
        Some(versions) => {
            (current(&versions) < 2 && !scene.view.snapshot.needs_healing()).then_some(Experiment::Split)
        }
    },
    still: |scene, size| {
        layer(versions(scene).map(|versions| draw(scene, versions, size)).unwrap_or_default())
    },
    caption: |scene| {
        let [heading, below] =
            summary(scene, &versions(scene).filter(|_| !matches!(scene.beat.subject, Subject::Request(_)))?);
        Some(Sentence::new(format!("The key {heading}."), format!("{}.", text::capital(&below))))
    },
    describe: |scene| {
        let wording =
            |versions: Versions| versions.sentences(&scene.view).chain(counter(scene, &versions)).collect();
        versions(scene).map(wording).unwrap_or_default()
    },
    ..Row::BLANK
};

fn versions(scene: &Scene<'_>) -> Option<Versions> {
    Some(Versions::of(&scene.view, scene.view.key()?)).filter(|versions| !versions.shown.is_empty())
}

fn is_written(view: &crate::View<'_>) -> bool {
    let key = view.key();
    crate::facts::versions::writes(view).rev().any(|op| Some(&op.key) == key)
}

fn current(versions: &Versions) -> usize {
    versions.shown.iter().filter(|version| version.is_current()).count()
}

fn summary(scene: &Scene<'_>, versions: &Versions) -> [String; 2] {
    let key = scene.view.key().map(|key| text::brief(key.as_str())).unwrap_or_default();
    let lost = versions.shown.iter().filter(|version| version.standing == Standing::Lost).count();
    let (has, why) = match current(versions) {
        _ if lost > 0 => (text::counted(lost, "lost write"), "no node holds it, and no later write saw it"),
        many @ 2.. if versions.err() => {
            (format!("{many} siblings"), "the replicas cannot tell which write saw which")
        }
        many @ 2.. => (format!("{many} concurrent versions"), "their writers did not see each other"),
        few => (text::counted(few, "current version"), "a write supersedes the versions that it saw"),
    };
    [format!("{key} has {has}"), why.to_owned()]
}

/// Explains a counter that is higher than the number of the key's writes.
fn counter(scene: &Scene<'_>, versions: &Versions) -> Option<String> {
    let writes = (versions.earlier + versions.shown.len()) as u64;
    let dot = versions.shown.iter().rev().map(|version| version.dot).find(|dot| dot.counter > writes)?;
    let (name, node) = (text::dot_label(&scene.view, dot), scene.view.label(dot.actor.node));
    Some(format!("{name} is {node}’s write no. {}, counting all keys.", dot.counter))
}

/// The lines below the graph.
fn notes(versions: &Versions, cards: &[Card], counter: Option<&String>) -> Vec<String> {
    let dot = cards.iter().rev().find_map(|card| card.vector.dot.as_ref());
    let notes = [
        dot.map(|dot| format!("+ {dot}: it did not see that node’s previous write.")),
        counter.cloned(),
        (cards.iter().any(|card| card.vector.has_forgotten()))
            .then(|| "Struck out: seen, but the replicas cannot tell.".to_owned()),
        (versions.earlier > 0)
            .then(|| format!("Not shown: {}.", text::counted(versions.earlier, "earlier version"))),
    ];
    notes.into_iter().flatten().collect()
}

fn draw(scene: &Scene<'_>, mut versions: Versions, size: Size) -> Vec<Mark> {
    /// The height of a note.
    const NOTE: f64 = 16.0;
    /// The smallest scale before versions are left out.
    const LEAST: f64 = 0.9;
    let (words, counter) = (summary(scene, &versions), counter(scene, &versions));
    let mut cards = Card::all(&scene.view, &versions, size.width);
    let widest = cards.iter().map(|card| card.width(true) + 12.0).fold(330.0, f64::max);
    let largest = (size.width / widest).max(1.0);
    let bare = scene.presentation.bare;
    let head = if bare {
        6.0
    } else if size.height < 420.0 {
        54.0
    } else {
        76.0
    };
    let (scale, room, notes) = loop {
        let notes = if bare { Vec::new() } else { notes(&versions, &cards, counter.as_ref()) };
        let room = (size.height - head - 6.0 - NOTE * notes.len() as f64).max(1.0);
        // It is enlarged only as far as that leaves room between its rows.
        let height = |versions: &Versions, cards: &[Card], scale: f64| {
            let spacing = if scale > 1.0 { SPACING.1 * 0.7 } else { SPACING.0 };
            Graph::new(&versions.shown, cards, size.width / scale).height(spacing) * scale
        };
        if height(&versions, &cards, LEAST) <= room || !drop_oldest(&mut versions, &mut cards) {
            let mut scales = [1.5, 1.35, 1.2, 1.1, 1.0, LEAST].into_iter().filter(|scale| *scale <= largest);
            let height = |scale| height(&versions, &cards, scale);
            break (
                scales.find(|scale| height(*scale) <= room).unwrap_or_else(|| room / height(1.0)),
                room,
                notes,
            );
        }
    };
    let graph = Graph::new(&versions.shown, &cards, size.width / scale);
    let spacing = graph.spacing(room / scale);
    let mut marks = graph.marks(spacing);
    transform(&mut marks, scale, Point::new(0.0, head + (room - graph.height(spacing) * scale) / 2.0));
    headline(Point::new(size.width / 2.0, head / 2.0), &words, size.width - 20.0, &mut marks);
    let lettering = Lettering::plain(if is_narrow(size) { 11.5 } else { 13.0 });
    for (row, note) in (0..).zip(notes) {
        let at = Point::new(size.width / 2.0, head + room + 10.0 + NOTE * f64::from(row));
        marks.push(Mark::text(at, fitted(&note, lettering, size.width - 8.0), lettering, Ink::Muted));
    }
    marks
}

/// Leaves out the oldest superseded version, if there is one.
fn drop_oldest(versions: &mut Versions, cards: &mut Vec<Card>) -> bool {
    let Some(oldest) =
        versions.shown.iter().position(|version| !version.is_current() && version.standing != Standing::Lost)
    else {
        return false;
    };
    versions.shown.remove(oldest);
    cards.remove(oldest);
    versions.earlier += 1;
    for version in &mut versions.shown {
        version.parents.retain(|parent| *parent != oldest);
        version.parents.iter_mut().for_each(|parent| *parent -= usize::from(*parent > oldest));
    }
    true
}
