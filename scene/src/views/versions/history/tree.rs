//! A short history drawn as a tree, with a row for each generation. Each version is a chip (a small box with its value), with
//! its writer above and its version vector below.
//!
//! Versions that are not written yet have their places too, so the tree grows without anything moving. A client whose write
//! will create a sibling waits at that version's place, with the version vector that it holds.

use super::card::{Card, GAP, HOLDERS, LINE};
use super::graph::arrows;
use super::node_count;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::fork::Fork;
use crate::facts::versions::{Version, Versions};
use crate::facts::writes::{self, Fate, Write};
use crate::narration::label;
use crate::story::detail::{Detail, Hidden};
use crate::views::versions::waiting;
use crate::{Size, View};

/// A history with more versions is drawn as the compact graph.
const MOST_VERSIONS_IN_TREE: usize = 8;
const WRITER: Lettering = Lettering::plain(12.0);
const VALUE_FONT_SIZE: f64 = 14.0;
/// The height of the line with a version's value.
const VALUE_LINE: f64 = 26.0;
/// The height of the line with a version's vector.
const VECTOR_LINE: f64 = 21.0;
/// The minimum and maximum space between rows, which holds the arrows and the note below each version.
const SPACING: [f64; 2] = [32.0, 44.0];
/// The horizontal distance between the centres of siblings, unless their texts need more.
const PITCH: f64 = 180.0;
/// The scales that are tried, each with the least spacing at which it does not look crowded.
const SCALES: [(f64, f64); 4] = [(1.3, SPACING[1]), (1.15, 40.0), (1.0, SPACING[0]), (0.9, SPACING[0])];

pub(crate) struct Tree<'a> {
    view: &'a View<'a>,
    versions: Vec<Version>,
    writes: Vec<Write<'a>>,
    pub(crate) cards: Vec<Card>,
    /// The lines above each version: its writer and, if any clock was wrong, its coordinator's clock.
    heads: Vec<Vec<String>>,
    /// How many of the versions have been written.
    pub(crate) written: usize,
    /// The clients whose future write will create a sibling, each with the index of that future version.
    waiting: Vec<(usize, Fork<'a>)>,
}

/// How a tree fits into the rectangle `room`: its scale, and the space between its rows.
#[derive(Clone, Copy)]
pub(crate) struct Fit {
    room: Rect,
    scale: f64,
    spacing: f64,
}

impl<'a> Tree<'a> {
    /// The tree of a key's writes `so_far`, with places for its future writes. `None` if there are no writes so far, or too
    /// many.
    pub(crate) fn of(view: &'a View<'a>, so_far: &[Write<'a>], width: f64, hidden: Hidden) -> Option<Self> {
        let to_come =
            writes::to_come(view, &so_far.first()?.op.key, MOST_VERSIONS_IN_TREE.checked_sub(so_far.len())?);
        let writes = [so_far, &to_come].concat();
        let versions = Versions::by_descent(view, &writes, 0);
        let at_the_end = View { position: view.end().position, ..*view };
        let cards = Card::all(&at_the_end, &versions, &writes, width, hidden);
        let has_clocks = !hidden.has(Detail::Timestamps)
            && writes.iter().any(|write| write.clock_offset_label(view).is_some());
        let head = |write: &Write<'_>| {
            let clock =
                || write.clock_offset_label(view).unwrap_or_else(|| view.say("clock {offset}", &["±0"]));
            let lines = [write.writer(view)].into_iter().chain(has_clocks.then(clock));
            lines.filter(|line| !line.is_empty()).collect()
        };
        let heads = writes.iter().map(head).collect();
        let written = so_far.len();
        let ahead = (written..writes.len()).filter(|_| !hidden.has(Detail::Vectors));
        let waiting = ahead.filter_map(|at| Some((at, Fork::of(view, writes[at].op)?))).collect();
        Some(Self { view, versions: versions.shown, writes, cards, heads, written, waiting })
    }

    /// The future writes that will create siblings and whose clients are drawn waiting, the earliest first.
    pub(crate) fn forks(&self) -> impl Iterator<Item = &Fork<'a>> {
        self.waiting.iter().map(|(_, fork)| fork)
    }

    /// The largest scale at which the tree fits into the rectangle `room`, with its spacing; `None` if the tree does not fit.
    pub(crate) fn fit(&self, room: Rect) -> Option<Fit> {
        let rows = self.rows() as f64;
        SCALES.into_iter().find_map(|(scale, least)| {
            let spare = room.size.height / scale - self.row_height() * rows - LINE;
            let spacing = (spare / (rows - 1.0).max(1.0)).min(SPACING[1]);
            let fit = Fit { room, scale, spacing };
            let has_room = |at: usize| {
                let room = self.column(at, fit) - GAP;
                self.width(at) <= room
                    && self.note(at, false).is_none_or(|note| note.whole_within(room).is_some())
            };
            let is_tall_enough = spacing >= if rows > 1.0 { least } else { 0.0 };
            (is_tall_enough && (0..self.versions.len()).all(has_room)).then_some(fit)
        })
    }

    /// The y coordinate on the canvas below the lowest written version or waiting client.
    pub(crate) fn bottom(&self, fit: Fit) -> f64 {
        let drawn = (0..self.written).chain(self.waiting.iter().map(|(at, _)| *at));
        let lowest = drawn.map(|at| self.place(at, fit).bottom()).fold(0.0, f64::max);
        fit.room.top() + (lowest + LINE) * fit.scale
    }

    /// Draws the tree. `shows_holders` says that the ring beside the tree shows which nodes hold each version; ordinary current
    /// and superseded versions then get no note.
    pub(crate) fn draw(&self, fit: Fit, shows_holders: bool, canvas: &mut Canvas) {
        let mut part = canvas.part(fit.room.size.before_scaling(fit.scale));
        let draw_arrows = |at: usize, part: &mut Canvas| {
            let place = self.place(at, fit);
            let route = |parent: &usize| self.route(*parent, at, fit, shows_holders);
            let top =
                Rect::new(place.centre, Size { width: self.chip(at).size.width.min(60.0), ..place.size });
            arrows(self.versions[at].parents.iter().map(route).collect(), top.padded(0.0, 1.0), part);
        };
        for at in 0..self.written {
            let place = self.place(at, fit);
            draw_arrows(at, &mut part);
            self.draw_version(at, place, &mut part);
            let note =
                self.note(at, shows_holders).and_then(|note| note.whole_within(self.column(at, fit) - GAP));
            part.draw_all(note.map(|note| note.at(Point::new(place.centre.x, place.bottom() + LINE / 2.0))));
        }
        for (at, fork) in &self.waiting {
            let place = self.place(*at, fit);
            draw_arrows(*at, &mut part);
            let top = Point::new(place.centre.x, place.top() + 2.0);
            waiting::draw(self.view, fork, top, self.column(*at, fit) - GAP, &mut part);
        }
        canvas.paste(part, fit.scale, fit.room.corner());
    }

    pub(crate) fn ends_in_merge(&self) -> bool {
        self.versions.last().is_some_and(|last| last.parents.len() > 1)
    }

    fn rows(&self) -> usize {
        self.versions.iter().map(|version| version.generation + 1).max().unwrap_or(1)
    }

    fn head_height(&self) -> f64 {
        self.heads.iter().map(Vec::len).max().unwrap_or(0) as f64 * LINE
    }

    fn row_height(&self) -> f64 {
        let has_vectors = self.cards.iter().any(|card| card.vector.width() > 0.0);
        self.head_height() + VALUE_LINE + if has_vectors { VECTOR_LINE } else { 0.0 }
    }

    fn row(&self, generation: usize) -> impl Iterator<Item = usize> + Clone {
        (0..self.versions.len()).filter(move |at| self.versions[*at].generation == generation)
    }

    fn chip(&self, at: usize) -> Chip<'_> {
        let chip = Chip::new(&self.cards[at].value, VALUE_FONT_SIZE);
        let cross = if self.versions[at].value.is_none() { Chip::cross_width(VALUE_FONT_SIZE) } else { 0.0 };
        Chip { size: Size { width: chip.size.width + cross, ..chip.size }, ..chip }
    }

    fn width(&self, at: usize) -> f64 {
        let heads = self.heads[at].iter().map(|line| WRITER.width(line));
        heads.fold(self.chip(at).size.width.max(self.cards[at].vector.width()), f64::max)
    }

    /// The width of the column that version number `at` gets in its row.
    fn column(&self, at: usize, fit: Fit) -> f64 {
        let row = self.row(self.versions[at].generation);
        let share = fit.room.size.width / fit.scale / row.clone().count() as f64;
        match row.clone().count() {
            1 => share,
            _ => row.map(|other| self.width(other) + GAP * 2.0).fold(PITCH, f64::max).min(share),
        }
    }

    fn place(&self, at: usize, fit: Fit) -> Rect {
        let generation = self.versions[at].generation;
        let row = self.row(generation);
        let offset =
            row.clone().take_while(|other| *other < at).count() as f64 - (row.count() - 1) as f64 / 2.0;
        let size = fit.room.size.before_scaling(fit.scale);
        let pitch = self.row_height() + fit.spacing;
        let margin = (size.height - pitch * self.rows() as f64 + fit.spacing - LINE) / 2.0;
        // A tree of more than two rows is aligned to the top instead of centred. Until its last row is written, the table that
        // compares two vectors can then use the space at the bottom.
        let margin = if self.rows() > 2 { margin.min(GAP / 2.0) } else { margin };
        let y = margin + pitch * generation as f64 + self.row_height() / 2.0;
        let centre = Point::new(size.width / 2.0 + offset * self.column(at, fit), y);
        Rect::new(centre, Size::new(self.width(at), self.row_height()))
    }

    /// The points of an arrow from version number `from` down to the row of version number `to`, passing beside the versions in
    /// the rows between.
    fn route(&self, from: usize, to: usize, fit: Fit, shows_holders: bool) -> Vec<Point> {
        let start = self.place(from, fit);
        let goal = self.place(to, fit).centre.x;
        let note = if self.note(from, shows_holders).is_some() { LINE } else { 0.0 };
        let lean = ((goal - start.centre.x) * 0.12).clamp(-GAP, GAP);
        let mut points = vec![Point::new(start.centre.x + lean, start.bottom() + note + 3.0)];
        for generation in self.versions[from].generation + 1..self.versions[to].generation {
            let wanted = points[points.len() - 1].x.midpoint(goal);
            let sides = self.row(generation).flat_map(|at| {
                let room = self.column(at, fit) - GAP;
                let note = self.note(at, shows_holders).and_then(|note| note.whole_within(room));
                let place = self.place(at, fit);
                let half = place.size.width.max(note.map_or(0.0, |note| note.width())).midpoint(GAP);
                [-half, half].map(|side| (place.centre.x + side, place))
            });
            let nearest =
                sides.min_by(|one, other| (one.0 - wanted).abs().total_cmp(&(other.0 - wanted).abs()));
            points.extend(nearest.into_iter().flat_map(|(x, place)| {
                [Point::new(x, place.top() - 3.0), Point::new(x, place.bottom() + LINE)]
            }));
        }
        points
    }

    /// The note below version number `at`: its fate, and the nodes that hold it. `None` for a future version, and for an
    /// ordinary version if the ring already `shows_holders`.
    fn note(&self, at: usize, shows_holders: bool) -> Option<Label> {
        let write = &self.writes[at];
        if at >= self.written || shows_holders && matches!(write.fate, Fate::Current | Fate::Superseded) {
            return None;
        }
        let named = write.caption(self.view, label::nodes).filter(|words| !words.is_empty())?;
        // Hints come and go. A note that needed room for them would change the layout during playback.
        let stored = (!write.held_by.is_empty()).then(|| Write { hinted_by: Vec::new(), ..write.clone() });
        let counted = [write].into_iter().chain(&stored).filter_map(|it| it.caption(self.view, node_count));
        let forms = [named].into_iter().chain(counted);
        Some(Label::of_forms(forms, HOLDERS, Ink::Muted).down_to(SMALLEST_TEXT + 1.0))
    }

    fn draw_version(&self, at: usize, place: Rect, canvas: &mut Canvas) {
        let card = &self.cards[at];
        let line = |down: f64| Point::new(place.centre.x, place.top() + down);
        for (row, words) in (0..).zip(&self.heads[at]) {
            canvas.text(line(LINE * (f64::from(row) + 0.5)), words, WRITER, Ink::Muted);
        }
        let chip = self.chip(at);
        let rect = Rect::new(line(self.head_height() + VALUE_LINE / 2.0), chip.size);
        let finish = Finish::current(card.fate.is_current());
        canvas.draw_all(match self.versions[at].value {
            Some(_) => chip.marks(rect.centre, finish),
            None => chip.tombstone(rect.centre, finish),
        });
        if card.is_struck_out() {
            canvas.draw(rect.padded(-3.0, 0.0).midline().mark().line_of(Ink::Muted, 1.4));
        }
        let width = card.vector.width();
        let start = line(self.head_height() + VALUE_LINE + VECTOR_LINE * 0.45).moved(-width / 2.0, 0.0);
        card.vector.draw(start, Ink::Text, width, canvas);

        canvas.pin(Pinned::Request(card.request), rect);
        // The writer is above the value's box and the vector is below it, so a callout points at the left or right end of the
        // box.
        let ends = rect.midline();
        [ends.from, ends.to]
            .into_iter()
            .for_each(|end| canvas.pin(Pinned::Request(card.request), Rect::point(end)));
    }
}
