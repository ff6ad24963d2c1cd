//! The Versions view: the writes of one key, with their version vectors.

mod comparison;
pub mod history;
#[cfg(test)]
mod tests;

use super::{Experiment, Row, layer};
use crate::Size;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{fitted, headline, is_narrow, transform};
use crate::facts::versions::{Conflict, Loss, Summary};
use crate::facts::writes::{self, Write};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::{Scene, Subject};
use crate::views::highlight::Highlight;
use comparison::Comparison;
use history::graph::{Card, Graph, SPACING};
use history::{MOST_VERSIONS, Versions};

pub(super) const ROW: Row = Row {
    name: "versions",
    title: "Versions",
    highlight: Highlight::LastWrite,
    has_low_layout: true,
    empty: |scene| (!is_written(&scene.view)).then_some("nothing has been written yet"),
    offer: |scene| match history(scene) {
        None => Some(Experiment::Put),
        Some((_, writes)) => {
            (current(&writes) < 2 && !scene.view.snapshot.needs_healing()).then_some(Experiment::Split)
        }
    },
    still: |scene, size| {
        layer(
            history(scene).map(|(versions, writes)| draw(scene, versions, &writes, size)).unwrap_or_default(),
        )
    },
    caption: |scene| {
        let (_, writes) = history(scene).filter(|_| !matches!(scene.beat.subject, Subject::Request(_)))?;
        let [heading, below] = summary(scene, &writes);
        Some(Sentence::new(format!("The key {heading}."), format!("{}.", text::capital(&below))))
    },
    describe: |scene| {
        let wording = |(versions, writes): (Versions, Vec<Write<'_>>)| {
            let cards = Card::all(&scene.view, &versions, &writes, ROW.size.width);
            let compared =
                Comparison::of(&scene.view, &versions, &cards).map(|compared| compared.conclusion());
            versions.sentences(&scene.view).chain(counter(scene, &versions)).chain(compared).collect()
        };
        history(scene).map(wording).unwrap_or_default()
    },
    ..Row::BLANK
};

/// The graph of the key's versions, and the write of each.
fn history<'a>(scene: &Scene<'a>) -> Option<(Versions, Vec<Write<'a>>)> {
    let (writes, earlier) = writes::of_key(&scene.view, scene.view.key()?, MOST_VERSIONS);
    (!writes.is_empty()).then(|| (Versions::of_writes(&scene.view, &writes, earlier), writes))
}

fn is_written(view: &crate::View<'_>) -> bool {
    let key = view.key();
    crate::facts::versions::writes(view).rev().any(|op| Some(&op.key) == key)
}

fn current(writes: &[Write<'_>]) -> usize {
    writes.iter().filter(|write| write.fate.is_current()).count()
}

fn summary(scene: &Scene<'_>, writes: &[Write<'_>]) -> [String; 2] {
    let key = &writes[0].op.key;
    let current = |versions| text::counted(versions, "current version");
    let (has, why) = match Summary::of(&scene.view, key, writes) {
        Summary::Lost(lost, loss) => {
            let how = match loss {
                Loss::Discarded(defeat) => format!("discarded: {}", defeat.words()),
                Loss::OnNoDisk => "then on no disk".to_owned(),
                Loss::Various => "not kept".to_owned(),
            };
            (text::counted(lost, "lost write"), format!("acknowledged, but {how}"))
        }
        Summary::Siblings(many, Conflict::Undetected) => {
            (format!("{many} siblings"), "the replicas cannot tell which write saw which".to_owned())
        }
        Summary::Siblings(many, Conflict::Concurrent) => {
            (format!("{many} concurrent versions"), "their writers did not see each other".to_owned())
        }
        Summary::Resurrected => (current(1), "it was deleted, but the tombstone was collected".to_owned()),
        Summary::Collected => (current(0), "its tombstone was collected".to_owned()),
        Summary::Settled(versions) if writes[0].timestamp.is_some() => {
            (current(versions), "the latest timestamp wins".to_owned())
        }
        Summary::Settled(versions) => {
            (current(versions), "a write supersedes the versions that it saw".to_owned())
        }
    };
    [format!("{} has {has}", text::brief(key.as_str())), why]
}

/// Explains a counter that is higher than the number of the key's writes.
fn counter(scene: &Scene<'_>, versions: &Versions) -> Option<String> {
    if scene.view.snapshot.config.versions == ringside_core::Versions::LastWriteWins {
        return None;
    }
    let writes = (versions.earlier + versions.shown.len()) as u64;
    let is_node = |dot: &ringside_core::Dot| dot.actor.node.index() < scene.view.setup().names.len();
    let dot = versions
        .shown
        .iter()
        .rev()
        .map(|version| version.dot)
        .filter(is_node)
        .find(|dot| dot.counter > writes)?;
    let (name, node) = (text::dot_label(&scene.view, dot), scene.view.label(dot.actor.node));
    let since = if dot.actor.boot > 0 { " since a restart" } else { "" };
    Some(format!("{name} is {node}’s write no. {}{since}, counting all keys.", dot.counter))
}

/// The lines below the graph.
fn notes(versions: &Versions, cards: &[Card], counter: Option<&String>) -> Vec<String> {
    let dot = cards.iter().rev().find_map(|card| card.vector.dot.as_ref());
    let notes = [
        dot.map(|dot| format!("+ {dot}: its context lacks that node’s previous write.")),
        counter.cloned(),
        (cards.iter().any(|card| card.vector.has_forgotten()))
            .then(|| "Struck out: seen, but the replicas cannot tell.".to_owned()),
        (versions.earlier > 0)
            .then(|| format!("Not shown: {}.", text::counted(versions.earlier, "earlier version"))),
    ];
    notes.into_iter().flatten().collect()
}

/// The graph, and beside or below it the comparison of two vectors, where there is room.
fn draw(scene: &Scene<'_>, versions: Versions, writes: &[Write<'_>], size: Size) -> Vec<Mark> {
    use comparison::{HEIGHT, WIDTH};
    let is_beside = size.width >= 780.0;
    let has_room =
        scene.explains() && size.width >= WIDTH && size.height >= if is_beside { 200.0 } else { 330.0 };
    let compared =
        || Comparison::of(&scene.view, &versions, &Card::all(&scene.view, &versions, writes, size.width));
    // Below the graph, the table takes the place of versions, which only a conflict is worth.
    let is_worth = |compared: &Comparison| is_beside || compared.are_concurrent || versions.shown.len() <= 4;
    let Some(compared) = has_room.then(compared).flatten().filter(is_worth) else {
        return graph(scene, versions, writes, size);
    };
    let (room, scale, corner) = if is_beside {
        let scale = (size.width / 860.0).clamp(1.0, 1.25);
        let width = size.width - WIDTH * scale - 16.0;
        (Size { width, ..size }, scale, Point::new(width, (size.height - HEIGHT * scale) / 2.0 + 20.0))
    } else {
        let height = size.height - HEIGHT;
        (Size { height, ..size }, 1.0, Point::new((size.width - WIDTH) / 2.0, height))
    };
    let mut table = compared.marks();
    transform(&mut table, scale, corner);
    [graph(scene, versions, writes, room), table].concat()
}

fn graph(scene: &Scene<'_>, mut versions: Versions, writes: &[Write<'_>], size: Size) -> Vec<Mark> {
    /// The height of a note.
    const NOTE: f64 = 16.0;
    /// The smallest scale before versions are left out.
    const LEAST: f64 = 0.9;
    let (words, counter) = (summary(scene, writes), counter(scene, &versions));
    let mut cards = Card::all(&scene.view, &versions, writes, size.width);
    let widest = cards.iter().map(|card| card.width(true) + 12.0).fold(330.0, f64::max);
    let largest = (size.width / widest).max(1.0);
    let bare = scene.presentation.bare;
    let head = if bare {
        6.0
    } else if size.height < 260.0 {
        34.0
    } else if size.height < 420.0 {
        54.0
    } else {
        76.0
    };
    let (scale, room, notes) = loop {
        let notes = if bare { Vec::new() } else { notes(&versions, &cards, counter.as_ref()) };
        let room = (size.height - head - 6.0 - NOTE * notes.len() as f64).max(1.0);
        // The graph is enlarged only as far as that leaves generous spacing between its rows.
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
    let mut marks = graph.marks(&scene.view, spacing);
    transform(&mut marks, scale, Point::new(0.0, head + (room - graph.height(spacing) * scale) / 2.0));
    headline(
        Point::new(size.width / 2.0, head / 2.0),
        &words,
        Size { width: size.width - 20.0, height: head },
        &mut marks,
    );
    let lettering = Lettering::plain(if is_narrow(size) { 11.5 } else { 13.0 });
    for (row, note) in (0..).zip(notes) {
        let at = Point::new(size.width / 2.0, head + room + 10.0 + NOTE * f64::from(row));
        marks.push(Mark::text(at, fitted(&note, lettering, size.width - 8.0), lettering, Ink::Muted));
    }
    marks
}

/// Leaves out the oldest superseded version, if there is one.
fn drop_oldest(versions: &mut Versions, cards: &mut Vec<Card>) -> bool {
    let Some(oldest) = cards.iter().position(Card::is_past) else { return false };
    versions.shown.remove(oldest);
    cards.remove(oldest);
    versions.earlier += 1;
    for version in &mut versions.shown {
        version.parents.retain(|parent| *parent != oldest);
        version.parents.iter_mut().for_each(|parent| *parent -= usize::from(*parent > oldest));
    }
    true
}
