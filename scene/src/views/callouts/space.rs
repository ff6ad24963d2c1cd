//! The free space of a finished picture, as a grid, and the best place in it for a callout.

use super::pinned;
use crate::Size;
use crate::draw::gaps::{self, Extent, Line};
use crate::draw::mark::{Ink, Mark, Point, Shape};
use ringside_core::order::by_number;
use std::cell::OnceCell;
use std::f64::consts::TAU;

/// The side of a cell, in pixels.
const CELL: f64 = 3.0;
/// The least distance between a box and anything else, in pixels.
const MARGIN: f64 = 2.5;
/// The length of a line to a box that has all the room it wants.
const REACH: f64 = 20.0;
/// The distance between a leader and a subject that is not a disc.
const OFF: f64 = 3.0;
/// The cost of each pixel between the middles of a box and of its subject.
const APART: f64 = 0.1;
/// What a cell holds. The number is the cost of a leader's passing through it, in pixels of length.
const TINT: u8 = 1;
const LINE: u8 = 6;
const SOLID: u8 = 60;

#[derive(Clone)]
pub(super) struct Space {
    pub(super) size: Size,
    columns: usize,
    cells: Vec<u8>,
    /// [`Space::sums`], until a cell changes.
    sums: OnceCell<Vec<u32>>,
}

impl Space {
    pub(super) fn of(picture: &[Mark], size: Size) -> Self {
        let [columns, rows] = [size.width, size.height].map(|side| cell(side) + 1);
        let mut space = Self { size, columns, cells: vec![0; columns * rows], sums: OnceCell::new() };
        for mark in picture {
            match pinned(mark) {
                Some((_, extent)) => space.fill(extent, LINE, |_| true),
                None => space.take_mark(mark),
            }
        }
        space
    }

    pub(super) fn take(&mut self, extent: Extent) {
        self.fill(extent, SOLID, |_| true);
    }

    /// Takes texts, discs and coloured shapes whole. Of a background it takes only the outline.
    pub(super) fn take_mark(&mut self, mark: &Mark) {
        match &mark.shape {
            Shape::Text { .. } => {
                // A leader that passed nearer to a text would be interrupted.
                let padded = |(at, half): Extent| (at, (half.0 + gaps::MARGIN, half.1 + gaps::MARGIN));
                gaps::extent(mark).into_iter().for_each(|text| self.take(padded(text)));
            }
            Shape::Circle { centre, radius } if mark.fill.is_some() => {
                self.fill((*centre, (*radius, *radius)), SOLID, |at| at.distance(*centre) <= radius + CELL);
            }
            Shape::Circle { centre, radius } => self.arc(*centre, (*radius, 1.0), (0.0, TAU)),
            Shape::Arc { centre, inner, outer, start, sweep } => {
                self.arc(*centre, (inner.midpoint(*outer), (outer - inner) / 2.0 + 0.5), (*start, *sweep));
            }
            Shape::Path { points, closed } => {
                let ends = points.iter().zip(points.iter().skip(1).chain(points.first().filter(|_| *closed)));
                ends.for_each(|(from, to)| self.line(&Mark::line(*from, *to)));
                if mark.fill.is_some_and(|ink| !matches!(ink, Ink::Ground | Ink::Shade)) {
                    self.fill(bounds(points), if mark.opacity > 0.5 { SOLID } else { TINT }, |_| true);
                }
            }
            Shape::Curve { .. } => self.line(mark),
        }
    }

    fn line(&mut self, mark: &Mark) {
        for (_, at) in Line::of(mark).into_iter().flat_map(|line| line.points(CELL)) {
            self.fill((at, (0.5, 0.5)), LINE, |_| true);
        }
    }

    fn arc(&mut self, centre: Point, (radius, half): (f64, f64), (start, sweep): (f64, f64)) {
        let steps = (radius * sweep / CELL).max(1.0) as u32;
        for step in 0..=steps {
            let at = centre.polar(radius, start + sweep * f64::from(step) / f64::from(steps));
            self.fill((at, (half, half)), LINE, |_| true);
        }
    }

    fn fill(&mut self, (at, half): Extent, with: u8, covers: impl Fn(Point) -> bool) {
        self.sums.take();
        for row in cell(at.y - half.1)..=cell((at.y + half.1).min(self.size.height)) {
            for column in cell(at.x - half.0)..=cell((at.x + half.0).min(self.size.width)) {
                if covers(Point::new((column as f64 + 0.5) * CELL, (row as f64 + 0.5) * CELL)) {
                    let held = &mut self.cells[row * self.columns + column];
                    *held = with.max(*held);
                }
            }
        }
    }

    /// For each corner between cells, the number of taken cells above and to the left of it: a summed-area table.
    fn sums(&self) -> Vec<u32> {
        let width = self.columns + 1;
        let mut sums = vec![0; width * (self.cells.len() / self.columns + 1)];
        let (corners, mut corner) = (&mut sums[..], width);
        for row in self.cells.chunks(self.columns) {
            let mut in_row = 0;
            for held in row {
                (in_row, corner) = (in_row + u32::from(*held > 0), corner + 1);
                corners[corner] = corners[corner - width] + in_row;
            }
            corner += 1;
        }
        sums
    }

    /// The best free place for a box that points at `pin`, and its cost, if that is below `limit`. The cost is mostly the length
    /// of its leader.
    pub(super) fn nearest(&self, pin: Extent, half: (f64, f64), mut limit: f64) -> Option<(Point, f64)> {
        let sums = &self.sums.get_or_init(|| self.sums())[..];
        let columns = Stretch::all(self.size.width, half.0, (pin.0.x, pin.1.0));
        let (middle, mut best) = (Point::new(self.size.width / 2.0, self.size.height / 2.0), None);
        for row in Stretch::all(self.size.height, half.1, (pin.0.y, pin.1.1)) {
            let [top, bottom] = row.edges.map(|edge| edge * (self.columns + 1));
            for &Stretch { middle: x, edges: [left, right], least } in &columns {
                if least >= limit || row.least >= limit {
                    break;
                }
                if sums[bottom + right] + sums[top + left] != sums[top + right] + sums[bottom + left] {
                    continue;
                }
                let at = Point::new(x, row.middle);
                let [from, to] = leader(pin, (at, half));
                // The middle of a picture is where its messages fly.
                let inwards = (distance(pin.0, middle) - distance(at, middle)).max(0.0);
                let length = distance(from, to);
                let direct = (length - REACH).max((REACH - length) * 3.0)
                    + inwards * 0.6
                    + distance(pin.0, at) * APART;
                if length > 7.0
                    && direct < limit
                    && let Some(crossed) = self.crossed(from, to, limit - direct)
                {
                    limit = direct + crossed;
                    best = Some((at, limit));
                }
            }
        }
        best
    }

    /// The cost of what a leader crosses beyond the rim of its subject, if that is below `limit`.
    fn crossed(&self, from: Point, to: Point, limit: f64) -> Option<f64> {
        let steps = (distance(from, to) / CELL) as u32;
        let held = |step: u32| {
            let at = from.towards(to, f64::from(step) / f64::from(steps));
            self.cells.get(cell(at.y) * self.columns + cell(at.x)).map_or(0.0, |held| f64::from(*held))
        };
        (1..steps).try_fold(0.0, |sum, step| Some(sum + held(step)).filter(|sum| *sum < limit))
    }
}

/// A place for a box along one axis.
struct Stretch {
    middle: f64,
    /// The first cell that the box and its margin touch, and the one after the last.
    edges: [usize; 2],
    /// No place here costs less.
    least: f64,
}

impl Stretch {
    /// The places along a side, from the nearest to a pin on, so that a search can end early.
    fn all(side: f64, half: f64, (pin, reach): (f64, f64)) -> Vec<Self> {
        let clear = half + MARGIN;
        let middles =
            (0_u32..).map(|step| clear + f64::from(step) * CELL * 2.0).take_while(|at| at + clear <= side);
        let stretch = |middle: f64| {
            let apart = (middle - pin).abs();
            let least = (apart - half - reach - OFF - REACH).max(0.0) + apart * APART;
            Self { middle, edges: [cell(middle - clear), cell(middle + clear) + 1], least }
        };
        let mut all: Vec<Self> = middles.map(stretch).collect();
        // The bits of non-negative floats sort like the numbers.
        by_number(&mut all, |stretch| stretch.least.to_bits());
        all
    }
}

/// The ends of the line from a pin to a box. A square pin stands for a disc.
pub(super) fn leader((pin, reach): Extent, (at, half): Extent) -> [Point; 2] {
    let nearest = |to: Point, at: Point, half: (f64, f64)| {
        Point::new(to.x.clamp(at.x - half.0, at.x + half.0), to.y.clamp(at.y - half.1, at.y + half.1))
    };
    // The line keeps off the round corners of the box.
    let end = nearest(nearest(pin, at, half).towards(at, 0.04), at, half);
    if (reach.0 - reach.1).abs() > 0.01 {
        return [nearest(end, pin, (reach.0 + OFF, reach.1 + OFF)), end];
    }
    [pin.towards(end, (reach.0 / distance(pin, end).max(0.01)).min(1.0)), end]
}

/// Unlike `Point::distance`, which avoids overflow, this is fast enough for every place of the grid.
fn distance(one: Point, other: Point) -> f64 {
    ((one.x - other.x) * (one.x - other.x) + (one.y - other.y) * (one.y - other.y)).sqrt()
}

/// The row or column of a coordinate; 0 for a negative one.
fn cell(pixels: f64) -> usize {
    (pixels / CELL) as usize
}

fn bounds(points: &[Point]) -> Extent {
    let range = |of: fn(&Point) -> f64| {
        points.iter().map(of).fold((f64::MAX, f64::MIN), |(low, high), it| (low.min(it), high.max(it)))
    };
    let ((left, right), (top, bottom)) = (range(|at| at.x), range(|at| at.y));
    (Point::new(left.midpoint(right), top.midpoint(bottom)), ((right - left) / 2.0, (bottom - top) / 2.0))
}
