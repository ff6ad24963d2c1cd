//! The parts of the Versions view, and which of them have room: the history, the ring beside it, and a table below it.

use super::comparison::Comparison;
use super::history::Versions;
use super::history::card::{Card, Form};
use super::history::graph::{Graph, LEAST_SPACING, USUAL_SPACING};
use super::history::tree::{Fit, Tree};
use super::replicas::Replicas;
use super::{counter, history, summary, waiting};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_TEXT, headline, is_narrow};
use crate::facts::writes::Write;
use crate::narration::text;
use crate::story::Scene;

/// The height of a note.
const NOTE: f64 = 16.0;
/// The least space above and below the history.
const MARGIN: f64 = 6.0;
/// The smallest scale of the compact graph before versions are left out.
const LEAST_SCALE: f64 = 0.9;
/// The scales that are tried.
const SCALES: [f64; 6] = [1.5, 1.35, 1.2, 1.1, 1.0, LEAST_SCALE];
/// The least width of a picture with a ring, and the ring's part of it.
const RING_FROM: f64 = 700.0;
const RING_PART: f64 = 0.5;
/// The least height of a picture with a table.
const TABLE_FROM: f64 = 330.0;

struct Picture<'a> {
    scene: &'a Scene<'a>,
    versions: Versions,
    writes: Vec<Write<'a>>,
    compared: Option<Comparison>,
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let Some((versions, writes)) = history(scene) else { return };
    let size = canvas.size();
    let compare = || {
        let cards = Card::all(&scene.view, &versions, &writes, size.width, scene.presentation.hidden);
        Comparison::of(&scene.view, &versions, &writes, &cards)
    };
    let compared = has_room_for_table(scene, size).then(compare).flatten();
    let picture = Picture { scene, versions, writes, compared };
    if picture.draw_tree(canvas).is_none() {
        picture.draw_compact(canvas);
    }
}

fn has_room_for_table(scene: &Scene<'_>, size: Size) -> bool {
    scene.explains() && size.width >= Comparison::SIZE.width && size.height >= TABLE_FROM
}

impl Picture<'_> {
    /// Draws the history as a tree, beside the ring if there is room. `None` if the tree does not fit.
    fn draw_tree(&self, canvas: &mut Canvas) -> Option<()> {
        let scene = self.scene;
        let size = canvas.size();
        let tree = Tree::of(&scene.view, &self.writes, size.width, scene.presentation.hidden)?;
        let notes = self.notes(&self.versions, &tree.cards[..tree.written]);
        let whole = Rect::new(size.centre(), size);
        let ring = Size { width: size.width * RING_PART, ..size };
        let beside = Rect::between(Point::new(ring.width, 0.0), Point::new(size.width, size.height));
        let with_ring = (scene.explains() && size.width >= RING_FROM)
            .then(|| Replicas::of(scene, &self.writes[0].op.key, &tree, ring))
            .flatten()
            .and_then(|replicas| Some((Some(replicas), beside, self.fit(&tree, beside, &notes)?)));
        let (replicas, column, fit) =
            with_ring.or_else(|| Some((None, whole, self.fit(&tree, whole, &notes)?)))?;

        let shows_holders = replicas.is_some_and(|replicas| replicas.draw(&self.writes, &tree.cards, canvas));
        tree.draw(fit, shows_holders, canvas);
        let missed = tree.forks().find_map(|fork| waiting::headline(&scene.view, fork, &self.writes));
        self.draw_headline(&missed.unwrap_or_else(|| summary(scene, &self.writes)), column, canvas);
        let end = column.bottom() - MARGIN - NOTE * notes.len() as f64;
        draw_notes(&notes, column, end, canvas);
        let free = end + MARGIN - tree.bottom(fit) - Comparison::SIZE.height;
        // A table of two vectors would tell only half of a merge, and would distract from a client that has missed a write.
        let has_merged = tree.ends_in_merge() && tree.written == tree.cards.len();
        if free >= 0.0 && !has_merged && tree.forks().all(|fork| fork.unseen.is_none()) {
            self.draw_table(column, tree.bottom(fit) + free.min(NOTE * 2.0), canvas);
        }
        Some(())
    }

    /// The measures of a tree in a column. It leaves room for the table if it can. Otherwise the table appears only where
    /// versions are still to come, and a conflict without room for its table needs the compact graph.
    fn fit(&self, tree: &Tree<'_>, column: Rect, notes: &[String]) -> Option<Fit> {
        if notes.iter().any(|note| note_label(note, column).whole_within(column.size.width - 8.0).is_none()) {
            return None;
        }
        let above = |table: f64| {
            let end = column.bottom() - MARGIN - NOTE * notes.len() as f64 - table;
            let top = Point::new(column.left(), self.head(column));
            tree.fit(Rect::from_corner(top, Size::new(column.size.width, (end - top.y).max(1.0))))
        };
        let may_compare = has_room_for_table(self.scene, column.size)
            && !tree.ends_in_merge()
            && tree.cards.iter().filter(|card| card.vector.textbook().is_some()).count() > 1;
        let needs_table =
            tree.written == tree.cards.len() && self.compared.as_ref().is_some_and(|it| it.are_concurrent);
        let with_table = may_compare.then(|| above(Comparison::SIZE.height)).flatten();
        with_table.or_else(|| above(0.0).filter(|_| !needs_table))
    }

    /// Draws the history as the compact graph, without the oldest versions if it must.
    fn draw_compact(&self, canvas: &mut Canvas) {
        let size = canvas.size();
        let whole = Rect::new(size.centre(), size);
        // The table takes the place of versions, which only a conflict is worth.
        let has_table = self.compared.as_ref().is_some_and(|it| it.are_concurrent || self.writes.len() <= 4);
        let end = size.height - if has_table { Comparison::SIZE.height } else { 0.0 };
        let head = self.head(whole);
        let mut versions = self.versions.clone();
        let mut cards =
            Card::all(&self.scene.view, &versions, &self.writes, size.width, self.scene.presentation.hidden);
        let widest = cards
            .iter()
            .map(|card| card.width(Form::Stacked).max(card.holders_width) + 12.0)
            .fold(330.0, f64::max);
        let largest = (size.width / widest).max(1.0);
        let room = |versions: &Versions, cards: &[Card]| {
            (end - head - MARGIN - NOTE * self.notes(versions, cards).len() as f64).max(1.0)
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
        self.draw_headline(&summary(self.scene, &self.writes), whole, canvas);
        draw_notes(&self.notes(&versions, &cards), whole, head + room, canvas);
        if has_table {
            self.draw_table(whole, end, canvas);
        }
    }

    /// The height of the headline.
    fn head(&self, column: Rect) -> f64 {
        match column.size.height {
            _ if self.scene.presentation.bare => MARGIN,
            ..260.0 => 34.0,
            ..420.0 => 56.0,
            _ => 76.0,
        }
    }

    fn draw_headline(&self, words: &[String; 2], column: Rect, canvas: &mut Canvas) {
        let top = Rect::from_corner(column.corner(), Size::new(column.size.width, self.head(column)));
        headline(canvas, top.padded(-10.0, 0.0), words);
    }

    fn draw_table(&self, column: Rect, top: f64, canvas: &mut Canvas) {
        let Some(compared) = &self.compared else { return };
        let mut part = canvas.part(Comparison::SIZE);
        compared.draw(&mut part);
        canvas.paste(part, 1.0, Point::new(column.centre.x - Comparison::SIZE.width / 2.0, top));
    }

    /// The lines below the history.
    fn notes(&self, versions: &Versions, cards: &[Card]) -> Vec<String> {
        let dot = cards.iter().rev().find_map(|card| card.vector.dot.as_ref());
        let notes = [
            dot.map(|dot| format!("+ {dot}: its context lacks that node’s previous write.")),
            counter(self.scene, &self.versions),
            (cards.iter().any(|card| card.vector.has_forgotten()))
                .then(|| "Struck out: seen, but the replicas cannot tell.".to_owned()),
            (versions.earlier > 0)
                .then(|| format!("Not shown: {}.", text::counted(versions.earlier, "earlier version"))),
        ];
        notes.into_iter().flatten().filter(|_| !self.scene.presentation.bare).collect()
    }
}

fn note_label(note: &str, column: Rect) -> Label {
    let lettering = Lettering::plain(if is_narrow(column.size) { 11.5 } else { 13.0 });
    Label::new(note, lettering, Ink::Muted).down_to(SMALLEST_TEXT + 1.0)
}

fn draw_notes(notes: &[String], column: Rect, top: f64, canvas: &mut Canvas) {
    for (row, note) in (0..).zip(notes) {
        let at = Point::new(column.centre.x, top + 10.0 + NOTE * f64::from(row));
        canvas.label(&note_label(note, column), at, column.size.width - 8.0);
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
