//! Lays out the Versions view, and decides which parts fit: the history of the key, the ring beside it, and below it the table
//! that compares two version vectors.

use super::comparison::Comparison;
use super::history::card::{BoxStyle, Card};
use super::history::graph::{Graph, LEAST_SPACING, USUAL_SPACING};
use super::history::tree::{Fit, Tree};
use super::replicas::Replicas;
use super::{history, notes, summary, waiting};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_TEXT, headline, is_narrow};
use crate::facts::versions::Versions;
use crate::facts::writes::Write;
use crate::narration::text;
use crate::story::Scene;
use crate::story::presentation::Height;

/// The height of one line of the notes below the history.
const NOTE_HEIGHT: f64 = 16.0;
/// A picture of less height has a small headline, and a single note on notation.
const LOW: f64 = 260.0;
/// The least space above and below the history.
const MARGIN: f64 = 6.0;
/// The least space between the rows of the compact graph at which its arrows are easy to follow.
const CLEAR_SPACING: f64 = USUAL_SPACING * 0.7;
/// The smallest scale of the compact graph before versions are left out.
const LEAST_SCALE: f64 = 0.9;
/// The scales that are tried for the compact graph, the largest first.
const SCALES: [f64; 6] = [1.5, 1.35, 1.2, 1.1, 1.0, LEAST_SCALE];
/// The minimum width of a picture that has the ring.
const WIDTH_FOR_RING: f64 = 700.0;
/// The fraction of the picture's width that the ring gets.
const RING_FRACTION: f64 = 0.5;
/// The minimum height of a picture that has the table of two version vectors.
const HEIGHT_FOR_TABLE: f64 = 330.0;
/// The largest scale of that table, where the tree leaves room for it.
const LARGEST_TABLE: f64 = 1.45;
/// The picture has the table of two version vectors if the history has a conflict, or at most this many writes. A longer history
/// without a conflict needs the whole height.
const FEW_WRITES: usize = 4;
/// The most that a figure grows for its tree, in lines of notes.
const MOST_GROWTH: u32 = 12;

struct Picture<'a> {
    scene: &'a Scene<'a>,
    versions: Versions,
    writes: Vec<Write<'a>>,
    compared: Option<Comparison>,
    /// The most notes on notation that the picture has room for.
    most_notes: usize,
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) {
    let Some((versions, writes)) = history(scene) else { return };
    let size = canvas.size();
    canvas.need_height(LOW);
    let compare = || {
        let cards = Card::all(&scene.view, &versions, &writes, size.width, scene.presentation.hidden);
        Comparison::of(&scene.view, &versions, &writes, &cards)
    };
    let compared = has_room_for_table(scene, size).then(compare).flatten();
    let most_notes = if size.height < LOW { 1 } else { usize::MAX };
    let picture = Picture { scene, versions, writes, compared, most_notes };
    if picture.draw_tree(canvas).is_none() {
        picture.draw_compact(canvas);
    }
}

fn has_room_for_table(scene: &Scene<'_>, size: Size) -> bool {
    scene.explains() && size.width >= Comparison::SIZE.width && size.height >= HEIGHT_FOR_TABLE
}

impl Picture<'_> {
    /// Draws the history as a tree, with the ring of nodes beside it if both fit. Returns `None` if the tree does not fit.
    fn draw_tree(&self, canvas: &mut Canvas) -> Option<()> {
        let scene = self.scene;
        let size = canvas.size();
        let tree = Tree::of(&scene.view, &self.writes, size.width, scene.presentation.hidden)?;
        let notes = self.notes(&self.versions, &tree.cards[..tree.written]);
        let whole = Rect::new(size.centre(), size);
        let ring = Size { width: size.width * RING_FRACTION, ..size };
        let beside = Rect::between(Point::new(ring.width, 0.0), Point::new(size.width, size.height));
        let with_ring = (scene.explains() && size.width >= WIDTH_FOR_RING)
            .then(|| Replicas::of(scene, &self.writes[0].op.key, &tree, ring))
            .flatten()
            .and_then(|replicas| Some((replicas, self.fit(&tree, beside, &notes)?)));
        let column = if with_ring.is_some() { beside } else { whole };
        let (replicas, fit) = with_ring.unzip();
        let Some(fit) = fit.or_else(|| self.fit(&tree, whole, &notes)) else {
            // A figure that plays grows for its tree. Otherwise it would turn into the compact graph at some moments only.
            if scene.presentation.height == Height::OfStory {
                let mut heights = (1..=MOST_GROWTH).map(|lines| size.height + NOTE_HEIGHT * f64::from(lines));
                let room = |height: f64| Rect::from_corner(Point::default(), Size { height, ..size });
                let needed = heights.find(|height| self.fit(&tree, room(*height), &notes).is_some());
                canvas.need_height(needed.unwrap_or(0.0));
            }
            return None;
        };

        let shows_holders = replicas.is_some_and(|replicas| replicas.draw(&self.writes, &tree.cards, canvas));
        tree.draw(fit, shows_holders, canvas);
        let missed = tree.forks().find_map(|fork| waiting::headline(&scene.view, fork, &self.writes));
        self.draw_headline(&missed.unwrap_or_else(|| summary(scene, &self.writes)), column, canvas);
        let end = column.bottom() - MARGIN - NOTE_HEIGHT * notes.len() as f64;
        draw_notes(&notes, column, end, canvas);
        let free = end + MARGIN - tree.bottom(fit) - Comparison::SIZE.height;
        // The table compares only two vectors, so it is left out after a merge, which has several parents. It is also left out
        // while a waiting client has missed a write, since it would distract from that client.
        let has_merged = tree.ends_in_merge() && tree.written == tree.cards.len();
        if free >= 0.0 && !has_merged && tree.forks().all(|fork| fork.unseen.is_none()) {
            let gap = free.min(NOTE_HEIGHT);
            let tallest = 1.0 + (free - gap) / Comparison::SIZE.height;
            let scale = tallest.min(column.size.width / Comparison::SIZE.width).clamp(1.0, LARGEST_TABLE);
            self.draw_table(column, tree.bottom(fit) + gap, scale, canvas);
        }
        Some(())
    }

    /// The scale and spacing of the tree in the rectangle `column`; `None` if the tree or a note does not fit.
    ///
    /// If possible, space is left below the tree for the table of two vectors. Otherwise the table can only use the space of
    /// versions that are not written yet. A finished history with a conflict needs its table, so it then gets `None`, and is
    /// drawn as the compact graph.
    fn fit(&self, tree: &Tree<'_>, column: Rect, notes: &[String]) -> Option<Fit> {
        if notes.iter().any(|note| note_label(note, column).whole_within(column.size.width - 8.0).is_none()) {
            return None;
        }
        let above = |table: f64| {
            let end = column.bottom() - MARGIN - NOTE_HEIGHT * notes.len() as f64 - table;
            let top = Point::new(column.left(), self.headline_height(column));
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

    /// Draws the history as the compact graph. If the graph is too tall, the oldest superseded versions are left out.
    fn draw_compact(&self, canvas: &mut Canvas) {
        let size = canvas.size();
        let whole = Rect::new(size.centre(), size);
        // The table of two vectors takes space away from versions, so a long history gets the table only to explain a conflict.
        let has_table =
            self.compared.as_ref().is_some_and(|it| it.are_concurrent || self.writes.len() <= FEW_WRITES);
        let end = size.height - if has_table { Comparison::SIZE.height } else { 0.0 };
        let head = self.headline_height(whole);
        let mut versions = self.versions.clone();
        let mut cards =
            Card::all(&self.scene.view, &versions, &self.writes, size.width, self.scene.presentation.hidden);
        let widest = cards
            .iter()
            .map(|card| card.width(BoxStyle::Stacked).max(card.holders_width) + 12.0)
            .fold(330.0, f64::max);
        let largest = (size.width / widest).max(1.0);
        let room = |versions: &Versions, cards: &[Card]| {
            (end - head - MARGIN - NOTE_HEIGHT * self.notes(versions, cards).len() as f64).max(1.0)
        };
        let needed = |versions: &Versions, cards: &[Card], scale: f64| {
            // The graph is enlarged only as far as that leaves generous spacing between its rows.
            let spacing = if scale > 1.0 { CLEAR_SPACING } else { LEAST_SPACING };
            Graph::new(&versions.shown, cards, size.width / scale).height(spacing) * scale
        };
        let unscaled = Graph::new(&versions.shown, &cards, size.width);
        if unscaled.height(CLEAR_SPACING) > room(&versions, &cards) {
            let roomy = unscaled.height(USUAL_SPACING);
            canvas.need_height(size.height + roomy - room(&versions, &cards));
        }
        while needed(&versions, &cards, LEAST_SCALE) > room(&versions, &cards) {
            if !drop_oldest(&mut versions, &mut cards) {
                // The graph has to shrink into a given height, and with the clients its values would become illegible.
                cards.iter_mut().for_each(Card::omit_client);
                // With shorter captions, more siblings share a row.
                if needed(&versions, &cards, LEAST_SCALE) > room(&versions, &cards) {
                    cards.iter_mut().for_each(Card::shorten_caption);
                }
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
            self.draw_table(whole, end, 1.0, canvas);
        }
    }

    fn headline_height(&self, column: Rect) -> f64 {
        match column.size.height {
            _ if self.scene.presentation.bare => MARGIN,
            ..LOW => 34.0,
            ..420.0 => 56.0,
            _ => 76.0,
        }
    }

    fn draw_headline(&self, words: &[String; 2], column: Rect, canvas: &mut Canvas) {
        let top =
            Rect::from_corner(column.corner(), Size::new(column.size.width, self.headline_height(column)));
        headline(canvas, top.padded(-10.0, 0.0), words);
    }

    fn draw_table(&self, column: Rect, top: f64, scale: f64, canvas: &mut Canvas) {
        let Some(compared) = &self.compared else { return };
        let mut part = canvas.part(Comparison::SIZE);
        compared.draw(&mut part);
        canvas.paste(part, scale, Point::new(column.centre.x - Comparison::SIZE.width * scale / 2.0, top));
    }

    /// The notes below the history, which explain unusual notation and count the versions that are left out.
    fn notes(&self, versions: &Versions, cards: &[Card]) -> Vec<String> {
        let earlier = (versions.earlier > 0)
            .then(|| format!("Not shown: {}.", text::counted(versions.earlier, "earlier version")));
        let all =
            notes::on_notation(self.scene, versions, cards).into_iter().take(self.most_notes).chain(earlier);
        all.filter(|_| !self.scene.presentation.bare).collect()
    }
}

fn note_label(note: &str, column: Rect) -> Label {
    let lettering = Lettering::plain(if is_narrow(column.size) { 11.5 } else { 13.0 });
    Label::new(note, lettering, Ink::Muted).down_to(SMALLEST_TEXT + 1.0)
}

fn draw_notes(notes: &[String], column: Rect, top: f64, canvas: &mut Canvas) {
    for (row, note) in (0..).zip(notes) {
        let at = Point::new(column.centre.x, top + 10.0 + NOTE_HEIGHT * f64::from(row));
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
