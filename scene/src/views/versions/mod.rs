//! The Versions view: the writes of one key, with their version vectors.

mod comparison;
pub mod history;
#[cfg(test)]
mod tests;

use super::{Experiment, Row};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{headline, is_narrow};
use crate::facts::versions::{Conflict, Loss, Summary};
use crate::facts::writes::{self, Write};
use crate::narration::narrate::Sentence;
use crate::narration::text;
use crate::story::detail::Detail;
use crate::story::{Scene, Subject};
use crate::views::highlight::Highlight;
use comparison::Comparison;
use history::card::{Card, Form};
use history::graph::{Graph, LEAST_SPACING, USUAL_SPACING};
use history::{MOST_VERSIONS, Versions};

/// The height of a note.
const NOTE: f64 = 16.0;
/// The least space above and below the graph.
const MARGIN: f64 = 6.0;
/// The smallest scale of the graph before versions are left out.
const LEAST_SCALE: f64 = 0.9;
/// The scales that are tried.
const SCALES: [f64; 6] = [1.5, 1.35, 1.2, 1.1, 1.0, LEAST_SCALE];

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
    still: draw,
    caption: |scene| {
        let (_, writes) = history(scene).filter(|_| !matches!(scene.beat.subject, Subject::Request(_)))?;
        let [heading, below] = summary(scene, &writes);
        Some(Sentence::new(format!("The key {heading}."), format!("{}.", text::capital(&below))))
    },
    describe: |scene| {
        let wording = |(versions, writes): (Versions, Vec<Write<'_>>)| {
            let cards = Card::all(&scene.view, &versions, &writes, ROW.size.width, scene.presentation.hidden);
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
    let is_hidden = scene.presentation.hidden.has(Detail::Vectors);
    if is_hidden || scene.view.snapshot.config.versions == ringside_core::Versions::LastWriteWins {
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
    let name = text::dot_label(&scene.view, dot);
    let node = scene.view.label(dot.actor.node);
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

/// Draws the graph, and beside or below it the comparison of two vectors, where there is room.
fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let Some((versions, writes)) = history(scene) else { return };
    let size = canvas.size();
    let table = Comparison::SIZE;
    let is_beside = size.width >= 780.0;
    let least_height = if is_beside { 200.0 } else { 330.0 };
    let has_room = scene.explains() && size.width >= table.width && size.height >= least_height;
    let compared = || {
        Comparison::of(
            &scene.view,
            &versions,
            &Card::all(&scene.view, &versions, &writes, size.width, scene.presentation.hidden),
        )
    };
    // Below the graph, the table takes the place of versions, which only a conflict is worth.
    let is_worth = |compared: &Comparison| is_beside || compared.are_concurrent || versions.shown.len() <= 4;
    let Some(compared) = has_room.then(compared).flatten().filter(is_worth) else {
        return graph(scene, versions, &writes, size, canvas);
    };
    let mut part = canvas.part(table);
    compared.draw(&mut part);
    if is_beside {
        let scale = (size.width / 860.0).clamp(1.0, 1.25);
        let width = size.width - table.width * scale - 16.0;
        graph(scene, versions, &writes, Size { width, ..size }, canvas);
        canvas.paste(part, scale, Point::new(width, (size.height - table.height * scale) / 2.0 + 20.0));
    } else {
        let height = size.height - table.height;
        graph(scene, versions, &writes, Size { height, ..size }, canvas);
        canvas.paste(part, 1.0, Point::new((size.width - table.width) / 2.0, height));
    }
}

/// Draws the headline, the graph and the notes in the top left part of the canvas.
fn graph(scene: &Scene<'_>, mut versions: Versions, writes: &[Write<'_>], size: Size, canvas: &mut Canvas) {
    let counter = counter(scene, &versions);
    let mut cards = Card::all(&scene.view, &versions, writes, size.width, scene.presentation.hidden);
    let widest = cards.iter().map(|card| card.width(Form::Stacked) + 12.0).fold(330.0, f64::max);
    let largest = (size.width / widest).max(1.0);
    let head = match size.height {
        _ if canvas.is_bare() => MARGIN,
        ..260.0 => 34.0,
        ..420.0 => 54.0,
        _ => 76.0,
    };
    let shown_notes = |versions: &Versions, cards: &[Card]| {
        if scene.presentation.bare { Vec::new() } else { notes(versions, cards, counter.as_ref()) }
    };
    let room = |versions: &Versions, cards: &[Card]| {
        (size.height - head - MARGIN - NOTE * shown_notes(versions, cards).len() as f64).max(1.0)
    };
    let needed = |versions: &Versions, cards: &[Card], scale: f64| {
        // The graph is enlarged only as far as that leaves generous spacing between its rows.
        let spacing = if scale > 1.0 { USUAL_SPACING * 0.7 } else { LEAST_SPACING };
        Graph::new(&versions.shown, cards, size.width / scale).height(spacing) * scale
    };
    while needed(&versions, &cards, LEAST_SCALE) > room(&versions, &cards) {
        if !drop_oldest(&mut versions, &mut cards) {
            break;
        }
    }
    let room = room(&versions, &cards);
    let fits = |scale: &f64| *scale <= largest && needed(&versions, &cards, *scale) <= room;
    let scale = SCALES.into_iter().find(fits).unwrap_or_else(|| room / needed(&versions, &cards, 1.0));

    let graph = Graph::new(&versions.shown, &cards, size.width / scale);
    let spacing = graph.spacing(room / scale);
    let mut part = canvas.part(Size::new(size.width / scale, graph.height(spacing)));
    graph.draw(spacing, &mut part);
    canvas.paste(part, scale, Point::new(0.0, head + (room - graph.height(spacing) * scale) / 2.0));
    let top = Rect::from_corner(Point::default(), Size::new(size.width, head));
    headline(canvas, top.padded(-10.0, 0.0), &summary(scene, writes));
    let lettering = Lettering::plain(if is_narrow(size) { 11.5 } else { 13.0 });
    for (row, note) in (0..).zip(shown_notes(&versions, &cards)) {
        let at = Point::new(size.width / 2.0, head + room + 10.0 + NOTE * f64::from(row));
        canvas.label(&Label::new(note, lettering, Ink::Muted), at, size.width - 8.0);
    }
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
