//! Finds free places for labels around nodes at arbitrary positions.

use super::gaps::{self, Extent, Line};
use crate::Size;
use crate::draw::mark::{Mark, Point, Shape};
use std::f64::consts::TAU;

/// The distance between the points that stand for a line, in pixels. No label fits between two of them.
const STEP: f64 = 12.0;
/// The least distance between a label and anything else, in pixels.
const MARGIN: f64 = 2.0;

/// The occupied regions of a drawing, which new labels must avoid.
#[derive(Clone)]
pub(crate) struct Placer {
    size: Size,
    /// The centre of the ring, and the inner and outer radius of its band.
    band: (Point, f64, f64),
    /// Discs and labels.
    solid: Vec<Extent>,
    /// Pieces of lines. Another line may cross them, but a label may not.
    lines: Vec<Extent>,
}

impl Placer {
    pub(crate) const fn new(size: Size, band: (Point, f64, f64)) -> Self {
        Self { size, band, solid: Vec::new(), lines: Vec::new() }
    }

    /// A copy of this placer that ignores lines, so that a label may cover them.
    pub(crate) fn solid(&self) -> Self {
        Self { solid: self.solid.clone(), lines: Vec::new(), ..*self }
    }

    pub(crate) fn take(&mut self, at: Point, half: (f64, f64)) {
        self.solid.push((at, half));
    }

    /// Reserves a disc, approximated by two crossed boxes so that the corners of its bounding box stay free.
    pub(crate) fn take_disc(&mut self, at: Point, radius: f64) {
        self.solid.extend([(at, (radius, radius * 0.6)), (at, (radius * 0.6, radius))]);
    }

    /// Keeps labels off an arc whose line has this half width.
    pub(crate) fn take_arc(&mut self, centre: Point, (radius, half): (f64, f64), start: f64, sweep: f64) {
        let steps = (radius * sweep / STEP).max(1.0) as u32;
        let on = |step| centre.polar(radius, start + sweep * f64::from(step) / f64::from(steps));
        self.lines.extend((0..=steps).map(|step| (on(step), (half, half))));
    }

    /// Keeps labels off the texts, circles, lines and arcs among these marks.
    pub(crate) fn take_marks(&mut self, marks: &[Mark]) {
        for mark in marks {
            self.solid.extend(gaps::extent(mark));
            if let Some(line) = Line::of(mark) {
                self.lines.extend(line.points(STEP).map(|(_, at)| (at, (1.5, 1.5))));
            } else if let Shape::Circle { centre, radius } = mark.shape {
                self.take_disc(centre, radius);
            } else if let Shape::Arc { centre, outer, start, sweep, .. } = mark.shape {
                self.take_arc(centre, (outer, 1.5), start, sweep);
            }
        }
    }

    /// Whether a box lies within the drawing, and touches nothing.
    pub(crate) fn is_free(&self, at: Point, half: (f64, f64)) -> bool {
        self.held(at, half) == at
            && !self.on_band(at, half)
            && !touches(&self.solid, (at, half))
            && !touches(&self.lines, (at, half))
    }

    fn on_band(&self, at: Point, half: (f64, f64)) -> bool {
        let (centre, inner, outer) = self.band;
        let (x, y) = ((at.x - centre.x).abs(), (at.y - centre.y).abs());
        let within = |x: f64, y: f64, radius: f64| x * x + y * y < radius * radius;
        !within(x + half.0, y + half.1, inner - 1.0)
            && within((x - half.0).max(0.0), (y - half.1).max(0.0), outer + MARGIN)
    }

    /// Whether a straight line avoids all discs and labels.
    pub(crate) fn is_open(&self, from: Point, to: Point) -> bool {
        let steps = (from.distance(to) / 7.0).max(1.0) as u32;
        let on = |step| from.towards(to, f64::from(step) / f64::from(steps));
        (0..=steps).all(|step| !touches(&self.solid, (on(step), (0.0, 0.0))))
    }

    /// Candidate positions for a box at `radius` from `hub`, clamped to the drawing, in order of their angle from the direction `wanted`.
    pub(crate) fn around(
        &self,
        (hub, radius): (Point, f64),
        wanted: f64,
        half: (f64, f64),
    ) -> impl Iterator<Item = Point> {
        (0..24).map(move |place: i32| {
            let step = if place % 2 == 0 { -place / 2 } else { (place + 1) / 2 };
            let out = Point::default().polar(1.0, wanted + TAU * f64::from(step) / 24.0);
            let push = |share: f64, half: f64| share * radius + half * (share * 2.2).clamp(-1.0, 1.0);
            self.held(hub.moved(push(out.x, half.0), push(out.y, half.1)), half)
        })
    }

    /// Takes the first free place [`around`](Self::around) a disc, or else the one that covers least.
    pub(crate) fn place(&mut self, disc: (Point, f64), wanted: f64, half: (f64, f64)) -> Point {
        let covered = |at: &Point| {
            let all = self.solid.iter().chain(&self.lines);
            all.map(|other| shared(other, (*at, half))).sum::<f64>() as u64
                + if self.on_band(*at, half) { 200 } else { 0 }
        };
        let free = self.around(disc, wanted, half).find(|at| self.is_free(*at, half));
        let at = free.or_else(|| self.around(disc, wanted, half).min_by_key(covered)).unwrap_or(disc.0);
        self.take(at, half);
        at
    }

    /// The nearest place at which a box lies within the drawing.
    fn held(&self, at: Point, half: (f64, f64)) -> Point {
        let inside = |at: f64, half: f64, room: f64| at.min(room - half - MARGIN).max(half + MARGIN);
        Point::new(inside(at.x, half.0, self.size.width), inside(at.y, half.1, self.size.height))
    }
}

fn touches(taken: &[Extent], (at, half): Extent) -> bool {
    taken.iter().any(|(other, size)| {
        (at.y - other.y).abs() < half.1 + size.1 + MARGIN && (at.x - other.x).abs() < half.0 + size.0 + MARGIN
    })
}

/// The area that two boxes have in common, with a margin.
fn shared((other, size): &Extent, (at, half): Extent) -> f64 {
    let along = |apart: f64, one: f64, other: f64| {
        (one + other + MARGIN - apart.abs()).clamp(0.0, 2.0 * one.min(other) + MARGIN)
    };
    along(at.x - other.x, half.0, size.0) * along(at.y - other.y, half.1, size.1)
}
