//! The things that are in a label's way, sorted into square cells so that a search meets only those nearby.

use super::Weight;
use crate::Size;
use crate::draw::bow::Bow;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::Point;
use std::ops::RangeInclusive;

/// The side of a cell, in pixels.
const CELL: f64 = 48.0;
/// The most cells along a side of the drawing. Obstacles beyond the last cell are filed in that cell.
const MOST_CELLS: usize = 64;

#[derive(Clone, Copy, Debug)]
pub(super) enum Outline {
    Box(Rect),
    Disc(Circle),
    Band { outer: Circle, inner: f64 },
    Line { line: Segment, half_width: f64 },
    Bow(Bow),
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Obstacle {
    outline: Outline,
    bounds: Rect,
    pub(super) weight: Weight,
}

#[derive(Clone, Debug)]
pub(super) struct Obstacles {
    all: Vec<Obstacle>,
    columns: usize,
    rows: usize,
    /// Row by row, the indices of the obstacles that reach into each cell, in ascending order.
    cells: Vec<Vec<usize>>,
}

/// The cells that a rectangle reaches into.
struct Span {
    columns: RangeInclusive<usize>,
    rows: RangeInclusive<usize>,
}

impl Obstacle {
    pub(super) fn new(outline: Outline, weight: Weight) -> Self {
        let bounds = match outline {
            Outline::Box(rect) => rect,
            Outline::Disc(outer) | Outline::Band { outer, .. } => outer.bounds(),
            Outline::Line { line, half_width } => Rect::between(line.from, line.to).grown(half_width),
            Outline::Bow(bow) => bow.bounds(),
        };
        Self { outline, bounds, weight }
    }

    pub(super) fn touches(&self, rect: Rect) -> bool {
        self.bounds.overlaps(rect)
            && match self.outline {
                Outline::Box(_) => true,
                Outline::Disc(disc) => rect.distance(disc.centre) < disc.radius,
                Outline::Band { outer, inner } => {
                    let is_beyond = |corner: Point| Segment::new(outer.centre, corner).length() > inner;
                    rect.distance(outer.centre) < outer.radius && rect.corners().into_iter().any(is_beyond)
                }
                Outline::Line { line, half_width } => line.crosses(rect.grown(half_width)),
                Outline::Bow(bow) => bow.pieces().any(|piece| piece.crosses(rect)),
            }
    }

    pub(super) fn is_line(&self, wanted: Segment) -> bool {
        matches!(self.outline, Outline::Line { line, .. } if line == wanted)
            || matches!(self.outline, Outline::Bow(bow) if bow.chord() == wanted)
    }

    /// Roughly the area of this obstacle that a box hides, given that the box touches it.
    pub(super) fn hidden_by(&self, rect: Rect) -> f64 {
        match self.outline {
            _ if self.weight == Weight::Tint => 0.0,
            Outline::Box(_) | Outline::Disc(_) => self.bounds.shared_area(rect),
            Outline::Band { outer, inner } => (outer.radius - inner) * rect.size.height * 2.0,
            Outline::Line { half_width, .. } => half_width * 2.0 * rect.size.height,
            Outline::Bow(_) => rect.size.height,
        }
    }
}

impl Obstacles {
    pub(super) fn new(size: Size) -> Self {
        let count = |side: f64| ((side / CELL) as usize).min(MOST_CELLS - 1) + 1;
        let columns = count(size.width);
        let rows = count(size.height);
        Self { all: Vec::new(), columns, rows, cells: vec![Vec::new(); columns * rows] }
    }

    pub(super) const fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn push(&mut self, obstacle: Obstacle) {
        for (column, row) in self.span(obstacle.bounds).cells() {
            self.cells[row * self.columns + column].push(self.all.len());
        }
        self.all.push(obstacle);
    }

    /// Removes all obstacles but the first `len`.
    pub(super) fn truncate(&mut self, len: usize) {
        for obstacle in self.all.split_off(len) {
            for (column, row) in self.span(obstacle.bounds).cells() {
                self.cells[row * self.columns + column].pop();
            }
        }
    }

    /// The obstacles whose bounds overlap a rectangle, each once.
    pub(super) fn near(&self, rect: Rect) -> impl Iterator<Item = &Obstacle> {
        self.span(rect).cells().flat_map(move |(column, row)| {
            // An obstacle that reaches into several cells is returned only for the cell with the top left corner of its overlap
            // with `rect`.
            let begins_here = move |obstacle: &&Obstacle| {
                obstacle.bounds.overlaps(rect)
                    && self.column(obstacle.bounds.left().max(rect.left())) == column
                    && self.row(obstacle.bounds.top().max(rect.top())) == row
            };
            self.cells[row * self.columns + column].iter().map(|index| &self.all[*index]).filter(begins_here)
        })
    }

    /// Whether `test` holds for an obstacle in the cells of a rectangle. It may see one several times. A search for a callout's place
    /// asks this thousands of times, so it saves the work by which [`Obstacles::near`] leaves out repeats.
    pub(super) fn any(&self, rect: Rect, mut test: impl FnMut(&Obstacle) -> bool) -> bool {
        let (first, last) = (self.column(rect.left()), self.column(rect.right()));
        for row in self.row(rect.top())..self.row(rect.bottom()) + 1 {
            for column in first..last + 1 {
                for index in &self.cells[row * self.columns + column] {
                    if test(&self.all[*index]) {
                        return true;
                    }
                }
            }
        }
        false
    }

    fn column(&self, x: f64) -> usize {
        ((x / CELL) as usize).min(self.columns - 1)
    }

    fn row(&self, y: f64) -> usize {
        ((y / CELL) as usize).min(self.rows - 1)
    }

    fn span(&self, rect: Rect) -> Span {
        Span {
            columns: self.column(rect.left())..=self.column(rect.right()),
            rows: self.row(rect.top())..=self.row(rect.bottom()),
        }
    }
}

impl Span {
    /// The column and the row of each cell.
    fn cells(self) -> impl Iterator<Item = (usize, usize)> {
        self.rows.flat_map(move |row| self.columns.clone().map(move |column| (column, row)))
    }
}
