//! The graph as a drawing: a row or more for each generation, a box for each version, and arrows down to the versions
//! that superseded it.

use super::vector::Vector;
use super::{Version, Versions};
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, arrowhead};
use crate::draw::parts::{fitted, left};
use crate::facts::writes::{Fate, Write};
use crate::narration::{label, shorten, text};
use crate::views::callouts::Subject;
use crate::{Size, View};
use ringside_core::order::by_number;
use ringside_core::{NodeId, RequestId};

const VALUE: Lettering = left(13.0).mono().bold();
const VECTOR: Lettering = left(12.5).mono();
const HOLDERS: Lettering = Lettering::plain(11.5);
/// The height of a box with one line, and of a further line in it or below it.
const BOX: f64 = 22.0;
const LINE: f64 = 15.0;
/// The room between boxes, and inside a box before and after its words.
const GAP: f64 = 12.0;
const PADDING: (f64, f64) = (20.0, 7.0);
/// The least, the usual and the most room between rows.
pub(crate) const SPACING: (f64, f64, f64) = (11.0, 28.0, 72.0);

/// The content of a version's box and its caption.
pub(crate) struct Card {
    value: String,
    pub(crate) vector: Vector,
    holders: Option<String>,
    pub(crate) fate: Fate,
    is_lost: bool,
    request: RequestId,
    /// The widths of the value, the vector and the holders. A graph is laid out many times to find what fits.
    widths: [f64; 3],
}

/// The boxes in rows, for one width.
pub(crate) struct Graph<'a> {
    versions: &'a [Version],
    cards: &'a [Card],
    width: f64,
    rows: Vec<Row>,
}

struct Row {
    /// Each version's index, and the left edge and width of its box.
    boxes: Vec<(usize, f64, f64)>,
    /// Whether vectors stand below the values.
    stacked: bool,
    /// Whether it needs a line below the boxes for the holders of its versions.
    captioned: bool,
}

/// The graph, `width` pixels wide and as high as it needs to be.
#[must_use]
pub fn graph(view: &View<'_>, versions: &Versions, width: f64) -> (Vec<Mark>, Size) {
    let cards = Card::all(view, versions, &versions.writes(view), width);
    let graph = Graph::new(&versions.shown, &cards, width);
    (graph.marks(view, SPACING.1), Size { width, height: graph.height(SPACING.1) })
}

impl Card {
    /// A card for each version. Nodes are shown by their short labels if full names would not leave room for two boxes in a row.
    pub(crate) fn all(view: &View<'_>, versions: &Versions, writes: &[Write<'_>], width: f64) -> Vec<Self> {
        let mut vectors = Vector::all(view, &versions.shown, text::dot);
        let shortened = vectors.iter().any(|vector| VECTOR.width(&vector.text()) > width * 0.45);
        if shortened {
            vectors = Vector::all(view, &versions.shown, text::dot_label);
        }
        let names = if shortened || view.recording.labels().longest_name() > 12 {
            label::nodes
        } else {
            label::names
        };
        let letters =
            (((width - GAP - PADDING.0 - PADDING.1) / VALUE.width("m")) as usize).clamp(2, text::LONGEST);
        let card = |((version, write), vector): ((&Version, &Write<'_>), Vector)| {
            let value = version
                .value
                .as_ref()
                .map(|value| text::visible(&shorten::value(view.trace(), value, letters)));
            let value = value.unwrap_or_else(|| view.word("deleted"));
            let holders = write.below(view, names).map(|words| {
                let counted = |view: &View<'_>, nodes: &[NodeId]| view.count(nodes.len(), label::NODES);
                write.below(view, counted).filter(|_| HOLDERS.width(&words) > width * 0.9).unwrap_or(words)
            });
            let caption = holders.as_ref().map_or(0.0, |holders| HOLDERS.width(holders));
            Self {
                widths: [VALUE.width(&value), VECTOR.width(&vector.text()), caption],
                value,
                vector,
                holders,
                fate: write.fate,
                is_lost: write.is_lost,
                request: write.op.request,
            }
        };
        versions.shown.iter().zip(writes).zip(vectors).map(card).collect()
    }

    pub(crate) fn width(&self, stacked: bool) -> f64 {
        let [value, vector, _] = self.widths;
        PADDING.0 + PADDING.1 + if stacked { value.max(vector) } else { value + 8.0 + vector }
    }

    /// Whether this version is neither current nor lost, so that a graph that is too tall may omit it.
    pub(crate) const fn is_past(&self) -> bool {
        !self.fate.is_current() && !self.is_lost
    }

    const fn caption_width(&self) -> f64 {
        self.widths[2]
    }
}

impl Row {
    fn box_height(&self) -> f64 {
        if self.stacked { BOX + LINE } else { BOX }
    }

    fn height(&self) -> f64 {
        self.box_height() + if self.captioned { LINE } else { 0.0 }
    }
}

impl<'a> Graph<'a> {
    pub(crate) fn new(versions: &'a [Version], cards: &'a [Card], width: f64) -> Self {
        let mut graph = Self { versions, cards, width, rows: Vec::new() };
        for generation in 0..=versions.iter().map(|version| version.generation).max().unwrap_or(0) {
            let members: Vec<usize> =
                (0..versions.len()).filter(|at| versions[*at].generation == generation).collect();
            let stacked = graph.span(&members, false) > width;
            let fits = |rows: &usize| {
                members.chunks(members.len().div_ceil(*rows)).all(|row| graph.span(row, stacked) <= width)
            };
            let each = (1..=members.len()).find(fits).map_or(1, |rows| members.len().div_ceil(rows));
            for members in members.chunks(each) {
                graph.rows.push(graph.row(members, stacked));
            }
        }
        graph
    }

    /// The width that a box takes with the words below it.
    fn slot(&self, at: usize, stacked: bool) -> f64 {
        self.cards[at].width(stacked).max(self.cards[at].caption_width())
    }

    fn span(&self, members: &[usize], stacked: bool) -> f64 {
        members.iter().map(|at| self.slot(*at, stacked) + GAP).sum()
    }

    fn row(&self, members: &[usize], stacked: bool) -> Row {
        let span = self.span(members, stacked).min(self.width);
        let (mut x, mut boxes) = ((self.width - span + GAP) / 2.0, Vec::new());
        for at in members {
            let slot = self.slot(*at, stacked).min(self.width - GAP).max(30.0);
            let width = if members.len() == 1 { self.cards[*at].width(stacked).min(slot) } else { slot };
            boxes.push((*at, x + (slot - width) / 2.0, width));
            x += slot + GAP;
        }
        // The holders of a single version stand beside it if they can.
        let captioned = match boxes[..] {
            [(at, x, _)] => self.cards[at].caption_width() > (x - GAP).max(0.0),
            _ => members.iter().any(|at| self.cards[*at].holders.is_some()),
        };
        Row { boxes, stacked, captioned }
    }

    /// Its height with this much room between rows.
    pub(crate) fn height(&self, spacing: f64) -> f64 {
        self.top(self.rows.len(), spacing) - spacing + 2.0
    }

    /// The row spacing at which the graph fills `height`, within the limits of `SPACING`.
    pub(crate) fn spacing(&self, height: f64) -> f64 {
        let (spare, gaps) = (height - self.height(0.0), (self.rows.len().max(2) - 1) as f64);
        // Beyond the usual spacing, it leaves a margin above and below.
        (spare / gaps).clamp(SPACING.0, (spare / (gaps + 1.0)).clamp(SPACING.1, SPACING.2))
    }

    fn top(&self, row: usize, spacing: f64) -> f64 {
        2.0 + self.rows[..row].iter().map(|row| row.height() + spacing).sum::<f64>()
    }

    pub(crate) fn marks(&self, view: &View<'_>, spacing: f64) -> Vec<Mark> {
        let mut places = vec![(0, 0.0, 0.0); self.versions.len()];
        for (index, row) in self.rows.iter().enumerate() {
            row.boxes.iter().for_each(|(at, x, width)| places[*at] = (index, *x, *width));
        }
        let mut marks = Vec::new();
        for (version, (row, x, width)) in self.versions.iter().zip(&places) {
            let route =
                |parent: &usize| self.route(*parent, places[*parent], (*row, x + width / 2.0), spacing);
            let mut routes: Vec<Vec<Point>> = version.parents.iter().map(route).collect();
            // Several arrows arrive side by side, without crossing.
            by_number(&mut routes, |route| route[route.len() - 1].x as u64);
            let apart = width / (routes.len() + 1) as f64;
            for (nth, mut route) in (1..).zip(routes) {
                let to = Point::new(x + apart * f64::from(nth), self.top(*row, spacing) - 1.0);
                let last = route[route.len() - 1];
                // A nearly horizontal arrow turns down before its head, which would otherwise overlap the box.
                let flat = (to.x - last.x).abs() > (to.y - last.y) * 3.0;
                let neck = if flat { to.moved(0.0, -6.0) } else { to.towards(last, 6.0 / last.distance(to)) };
                route.push(neck);
                marks.extend([
                    Mark::path(&route).line_of(Ink::Muted, 1.3),
                    arrowhead(neck, to, 6.5, Ink::Muted),
                ]);
            }
        }
        for (at, (row, x, width)) in places.into_iter().enumerate() {
            let (corner, half) =
                (Point::new(x, self.top(row, spacing)), (width / 2.0, self.rows[row].box_height() / 2.0));
            self.draw(at, &self.rows[row], corner, width, &mut marks);
            if let Some(op) = view.trace().op(self.cards[at].request) {
                Subject::Op(op).pin(view, (corner.moved(half.0, half.1), half), &mut marks);
                // Arrows meet a box in its middle, so a callout points at one of its corners.
                for across in [2.0, width - 2.0] {
                    Subject::Op(op).pin_disc(view, (corner.moved(across, 1.0), 0.0), &mut marks);
                }
            }
        }
        marks
    }

    /// The way from a version to just above a later row, through the gaps in the rows between.
    fn route(
        &self,
        at: usize,
        (first, x, width): (usize, f64, f64),
        (last, goal): (usize, f64),
        spacing: f64,
    ) -> Vec<Point> {
        let (row, mut x) = (&self.rows[first], x + width / 2.0);
        let start = if self.cards[at].holders.is_some() { row.height() } else { row.box_height() };
        let mut points =
            [start, row.height()].map(|down| Point::new(x, self.top(first, spacing) + down)).to_vec();
        for (index, row) in self.rows.iter().enumerate().take(last).skip(first + 1) {
            x = self.passage(row, x.midpoint(goal));
            points.extend(
                [-3.0, row.height() + 2.0].map(|down| Point::new(x, self.top(index, spacing) + down)),
            );
        }
        points
    }

    /// The x nearest to `x` at which an arrow can pass through a row. It avoids the boxes and their captions.
    fn passage(&self, row: &Row, x: f64) -> f64 {
        let sides = |(at, left, width): &(usize, f64, f64)| {
            let caption = self.cards[*at].caption_width();
            let overhang =
                if row.captioned && row.boxes.len() == 1 { (caption - width).max(0.0) / 2.0 } else { 0.0 };
            let beside = if row.captioned || caption == 0.0 { 0.0 } else { caption + GAP };
            [left - overhang - GAP / 2.0, left + width + overhang + beside + GAP / 2.0]
        };
        let free = row.boxes.iter().map(sides).all(|[left, right]| x < left || x > right);
        let nearest = row
            .boxes
            .iter()
            .flat_map(sides)
            .min_by(|one, other| (one - x).abs().total_cmp(&(other - x).abs()));
        if free { x } else { nearest.unwrap_or(x) }
    }

    fn draw(&self, at: usize, row: &Row, corner: Point, width: f64, marks: &mut Vec<Mark>) {
        let (version, card, height) = (&self.versions[at], &self.cards[at], row.box_height());
        let (stroke, ink) = match card.fate {
            Fate::Current | Fate::Won(_) | Fate::FalseSibling | Fate::Resurrected => {
                (Stroke::solid(Ink::Text, 1.8), Ink::Text)
            }
            Fate::Superseded | Fate::Overwritten => (Stroke::solid(Ink::Hair, 1.3), Ink::Muted),
            Fate::Discarded(_) | Fate::Collected | Fate::Gone => {
                (Stroke::dashed(Ink::Muted, 1.3), Ink::Muted)
            }
        };
        let middle = corner.moved(width / 2.0, height / 2.0);
        marks.push(Mark::plaque(middle, width / 2.0, height / 2.0).fill(Ink::Ground).stroke(stroke));
        let (start, node) = (corner.moved(PADDING.0, BOX / 2.0), version.dot.actor.node);
        marks.push(Mark::circle(start.moved(-9.5, 0.0), 4.5).fill(Ink::Node(node)).line_of(Ink::Rim, 1.0));
        let room = width - PADDING.0 - PADDING.1;
        let end = start.moved(card.widths[0], 0.0);
        marks.push(Mark::text(start, &card.value, VALUE, ink));
        if card.is_lost && !card.fate.is_current() {
            marks.push(Mark::line(start, end).line_of(Ink::Muted, 1.4));
        }
        let place = if row.stacked { start.moved(0.0, LINE) } else { end.moved(8.0, 0.0) };
        card.vector.draw(place, (VECTOR, ink), room, marks);
        let Some(holders) = &card.holders else { return };
        marks.push(if row.captioned {
            let room = if row.boxes.len() == 1 { self.width } else { width };
            Mark::text(
                middle.moved(0.0, height / 2.0 + 8.5),
                fitted(holders, HOLDERS, room),
                HOLDERS,
                Ink::Muted,
            )
        } else {
            Mark::text(middle.moved(width / 2.0 + 8.0, 0.0), holders, left(HOLDERS.size), Ink::Muted)
        });
    }
}
