//! The compact graph, for a history that is too large for a tree: a row or more for each generation, and a box for each version.

use super::card::{BoxStyle, Card, GAP, HOLDERS, LINE};
use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Mark, Point, arrowhead};
use crate::draw::parts::left;
use crate::facts::versions::Version;
use ringside_core::order::by_number;

// The minimum, usual and maximum space between rows.
pub(crate) const LEAST_SPACING: f64 = 11.0;
pub(crate) const USUAL_SPACING: f64 = 28.0;
const MOST_SPACING: f64 = 72.0;
/// The space above the first row and below the last.
const MARGIN: f64 = 2.0;
/// The length of an arrow's last piece, which its head covers.
const NECK: f64 = 6.0;

/// The layout of the versions' boxes in rows, for a given width.
pub(crate) struct Graph<'a> {
    versions: &'a [Version],
    cards: &'a [Card],
    width: f64,
    rows: Vec<Row>,
}

struct Row {
    cells: Vec<Cell>,
    style: BoxStyle,
    box_height: f64,
    /// Whether the row has a line of captions below its boxes. If not, a single box has its caption beside it.
    captioned: bool,
}

/// The place of a version's box in its row.
#[derive(Clone, Copy)]
struct Cell {
    version: usize,
    left: f64,
    width: f64,
}

/// A version's box in the drawing.
#[derive(Clone, Copy)]
struct Place {
    row: usize,
    rect: Rect,
}

impl Row {
    fn height(&self) -> f64 {
        self.box_height + if self.captioned { LINE } else { 0.0 }
    }
}

impl<'a> Graph<'a> {
    pub(crate) fn new(versions: &'a [Version], cards: &'a [Card], width: f64) -> Self {
        let mut graph = Self { versions, cards, width, rows: Vec::new() };
        for generation in 0..=versions.iter().map(|version| version.generation).max().unwrap_or(0) {
            let members: Vec<usize> =
                (0..versions.len()).filter(|at| versions[*at].generation == generation).collect();
            let wrapped = |in_a_row: usize| {
                BoxStyle::wrapped(members.iter().map(|at| &cards[*at]), width / in_a_row as f64)
            };
            let is_one_row = |style: &BoxStyle| graph.span(&members, *style) <= width;
            let style = [BoxStyle::OneLine, BoxStyle::Stacked].into_iter().find(is_one_row);
            let style = style
                .or_else(|| wrapped(members.len()).filter(is_one_row))
                .or_else(|| wrapped(1))
                .unwrap_or(BoxStyle::Stacked);
            let fits = |rows: &usize| {
                members.chunks(members.len().div_ceil(*rows)).all(|row| graph.span(row, style) <= width)
            };
            let each = (1..=members.len()).find(fits).map_or(1, |rows| members.len().div_ceil(rows));
            for members in members.chunks(each) {
                graph.rows.push(graph.row(members, style));
            }
        }
        graph
    }

    /// The width of a version's box or of its caption, whichever is wider.
    fn slot_width(&self, version: usize, style: BoxStyle) -> f64 {
        self.cards[version].width(style).max(self.cards[version].holders_width)
    }

    fn span(&self, members: &[usize], style: BoxStyle) -> f64 {
        members.iter().map(|version| self.slot_width(*version, style) + GAP).sum()
    }

    fn row(&self, members: &[usize], style: BoxStyle) -> Row {
        let span = self.span(members, style).min(self.width);
        let mut x = (self.width - span + GAP) / 2.0;
        let mut cells = Vec::new();
        for version in members.iter().copied() {
            let slot_width = self.slot_width(version, style).min(self.width - GAP).max(30.0);
            let width = if members.len() == 1 {
                self.cards[version].width(style).min(slot_width)
            } else {
                slot_width
            };
            cells.push(Cell { version, left: x + (slot_width - width) / 2.0, width });
            x += slot_width + GAP;
        }
        // A row with a single version has the caption beside the box if it fits, and needs no line for captions.
        let captioned = match cells[..] {
            [only] => self.cards[only.version].holders_width > (only.left - GAP).max(0.0),
            _ => members.iter().any(|version| self.cards[*version].holders.is_some()),
        };
        let box_height = members.iter().map(|version| self.cards[*version].height(style)).fold(0.0, f64::max);
        Row { cells, style, box_height, captioned }
    }

    /// The graph's height with `spacing` pixels between rows.
    pub(crate) fn height(&self, spacing: f64) -> f64 {
        self.top(self.rows.len(), spacing) - spacing + MARGIN
    }

    /// The space between rows at which the graph fills `height`, clamped to the minimum and maximum spacing.
    pub(crate) fn spacing(&self, height: f64) -> f64 {
        let spare = height - self.height(0.0);
        let gaps = (self.rows.len().max(2) - 1) as f64;
        // The rows spread beyond the usual spacing only as far as one more gap remains, for a margin above and below the graph.
        (spare / gaps).clamp(LEAST_SPACING, (spare / (gaps + 1.0)).clamp(USUAL_SPACING, MOST_SPACING))
    }

    fn top(&self, row: usize, spacing: f64) -> f64 {
        MARGIN + self.rows[..row].iter().map(|row| row.height() + spacing).sum::<f64>()
    }

    /// The place of each version.
    fn places(&self, spacing: f64) -> Vec<Place> {
        let mut places = vec![Place { row: 0, rect: Rect::point(Point::default()) }; self.versions.len()];
        for (index, row) in self.rows.iter().enumerate() {
            for cell in &row.cells {
                let corner = Point::new(cell.left, self.top(index, spacing));
                let rect = Rect::from_corner(corner, Size::new(cell.width, row.box_height));
                places[cell.version] = Place { row: index, rect };
            }
        }
        places
    }

    pub(crate) fn draw(&self, spacing: f64, canvas: &mut Canvas) {
        self.shade_generations(spacing, canvas);
        let places = self.places(spacing);
        for (version, place) in self.versions.iter().zip(&places) {
            let route = |parent: &usize| self.route(&self.cards[*parent], places[*parent], *place, spacing);
            arrows(version.parents.iter().map(route).collect(), place.rect, canvas);
        }
        for (card, place) in self.cards.iter().zip(places) {
            let row = &self.rows[place.row];
            card.draw(place.rect, row.style, canvas);
            if let Some(holders) = &card.holders {
                self.caption(holders, row, place.rect, canvas);
            }
        }
    }

    /// Shades each generation that needs several rows. Its versions are concurrent, but would otherwise look like a chain.
    fn shade_generations(&self, spacing: f64, canvas: &mut Canvas) {
        let generation = |row: &Row| self.versions[row.cells[0].version].generation;
        let mut first = 0;
        for rows in self.rows.chunk_by(|one, next| generation(one) == generation(next)) {
            let top = Point::new(0.0, self.top(first, spacing));
            first += rows.len();
            let rect = Rect::between(top, Point::new(self.width, self.top(first, spacing) - spacing));
            canvas.draw_all((rows.len() > 1).then(|| rect.padded(-2.0, 4.0).plaque().fill(Ink::Shade)));
        }
    }

    /// The points of an arrow from a parent's box down to the row of its child, through the gaps in the rows between.
    /// [`arrows`] adds the last segment.
    fn route(&self, card: &Card, from: Place, to: Place, spacing: f64) -> Vec<Point> {
        let mut x = from.rect.centre.x;
        let below_row = from.rect.top() + self.rows[from.row].height();
        let start = if card.holders.is_some() { below_row } else { from.rect.bottom() };
        let mut points = vec![Point::new(x, start), Point::new(x, below_row)];
        for (index, row) in self.rows.iter().enumerate().take(to.row).skip(from.row + 1) {
            x = self.passage(row, x.midpoint(to.rect.centre.x));
            let top = self.top(index, spacing);
            points.extend([Point::new(x, top - 3.0), Point::new(x, top + row.height() + 2.0)]);
        }
        points
    }

    /// The x coordinate nearest to `x` at which an arrow can pass through a row without crossing a box or a caption.
    fn passage(&self, row: &Row, x: f64) -> f64 {
        let sides = |Cell { version, left, width }: &Cell| {
            let caption = self.cards[*version].holders_width;
            let overhang =
                if row.captioned && row.cells.len() == 1 { (caption - width).max(0.0) / 2.0 } else { 0.0 };
            let beside = if row.captioned || caption == 0.0 { 0.0 } else { caption + GAP };
            [left - overhang - GAP / 2.0, left + width + overhang + beside + GAP / 2.0]
        };
        if row.cells.iter().map(sides).all(|[left, right]| x < left || x > right) {
            return x;
        }
        let edges = row.cells.iter().flat_map(sides);
        edges.min_by(|one, other| (one - x).abs().total_cmp(&(other - x).abs())).unwrap_or(x)
    }

    /// Writes the holders of a version below or beside its box.
    fn caption(&self, holders: &str, row: &Row, rect: Rect, canvas: &mut Canvas) {
        if row.captioned {
            let room = if row.cells.len() == 1 { self.width } else { rect.size.width };
            let at = Point::new(rect.centre.x, rect.bottom() + 8.5);
            canvas.label(&Label::new(holders, HOLDERS, Ink::Muted), at, room);
        } else {
            canvas.text(
                Point::new(rect.right() + 8.0, rect.centre.y),
                holders,
                left(HOLDERS.size),
                Ink::Muted,
            );
        }
    }
}

/// Draws each route as an arrow that ends at the top of the box `rect`. The arrowheads are side by side, ordered so that the
/// arrows do not cross.
pub(super) fn arrows(mut routes: Vec<Vec<Point>>, rect: Rect, canvas: &mut Canvas) {
    by_number(&mut routes, |route| route[route.len() - 1].x as u64);
    let apart = rect.size.width / (routes.len() + 1) as f64;
    for (nth, mut route) in (1..).zip(routes) {
        let tip = rect.corner().moved(apart * f64::from(nth), -1.0);
        let last = route[route.len() - 1];
        // A nearly horizontal arrow turns down before its head, which would otherwise overlap the box.
        let is_flat = (tip.x - last.x).abs() > (tip.y - last.y) * 3.0;
        let neck = if is_flat { tip.moved(0.0, -NECK) } else { tip.towards(last, NECK / last.distance(tip)) };
        route.push(neck);
        canvas.draw_all([Mark::path(&route).line_of(Ink::Muted, 1.3), arrowhead(neck, tip, 6.5, Ink::Muted)]);
    }
}
