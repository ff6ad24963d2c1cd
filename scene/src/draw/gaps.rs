//! Interrupts lines where they would cross a text. Labels avoid lines where they can; this covers the rest.

use crate::draw::mark::{Mark, Point, Shape};

/// The distance that a line keeps from a text, and the precision of a cut, in pixels.
pub(crate) const MARGIN: f64 = 2.5;

/// A box: its middle, and its half width and half height.
pub(crate) type Extent = (Point, (f64, f64));

/// The box of a text; `None` for other marks.
pub(crate) fn extent(mark: &Mark) -> Option<Extent> {
    let Shape::Text { at, text, lettering } = &mark.shape else { return None };
    Some((lettering.middle(*at, text), (lettering.width(text) / 2.0, lettering.size / 2.0)))
}

/// A curve or a straight line, as its start, control point and end.
#[derive(Clone, Copy)]
pub(crate) struct Line([Point; 3]);

impl Line {
    pub(crate) fn of(mark: &Mark) -> Option<Self> {
        if let Shape::Curve { from, control, to } = mark.shape {
            return Some(Self([from, control, to]));
        }
        let Shape::Path { points, closed: false } = &mark.shape else { return None };
        let [from, to] = points[..] else { return None };
        Some(Self([from, from.towards(to, 0.5), to]))
    }

    /// Sample points along the line, about `apart` pixels from each other, each with its curve parameter (0 to 1).
    pub(crate) fn points(self, apart: f64) -> impl Iterator<Item = (f64, Point)> {
        let [from, control, to] = self.0;
        let steps = ((from.distance(control) + control.distance(to)) / apart).clamp(1.0, 1_000.0) as u32;
        let parts = (0..=steps).map(move |step| f64::from(step) / f64::from(steps));
        parts.map(move |part| (part, self.blossom(part, part)))
    }

    /// The control point of the segment between two curve parameters. If they are equal, the result is a point on the line.
    fn blossom(self, one: f64, other: f64) -> Point {
        let [from, control, to] = self.0;
        from.towards(control, one).towards(control.towards(to, one), other)
    }

    fn piece(self, start: f64, end: f64) -> Shape {
        let (from, to) = (self.blossom(start, start), self.blossom(end, end));
        Shape::Curve { from, control: self.blossom(start, end), to }
    }
}

/// The marks, with a gap in each line or thin arc wherever it passes one of the `texts`.
pub(crate) fn around(texts: &[Extent], marks: Vec<Mark>) -> Vec<Mark> {
    let free = |point: &(f64, Point)| {
        texts.iter().all(|(at, half)| {
            (point.1.y - at.y).abs() > half.1 + MARGIN || (point.1.x - at.x).abs() > half.0 + MARGIN
        })
    };
    let mut pieces = Vec::with_capacity(marks.len());
    for mark in marks {
        if let (&Shape::Arc { centre, inner, outer, start, sweep }, None) = (&mark.shape, mark.fill) {
            let steps = (outer * sweep / MARGIN).clamp(1.0, 1_000.0) as u32;
            let angles = (0..=steps).map(|step| start + sweep * f64::from(step) / f64::from(steps));
            let points: Vec<_> = angles.map(|angle| (angle, centre.polar(outer, angle))).collect();
            for run in points.split(|point| !free(point)) {
                if let &[(start, _), .., (end, _)] = run {
                    pieces.push(Mark {
                        shape: Shape::Arc { centre, inner, outer, start, sweep: end - start },
                        ..mark
                    });
                }
            }
            continue;
        }
        let Some(line) = Line::of(&mark).filter(|line| !line.points(MARGIN).all(|point| free(&point))) else {
            pieces.push(mark);
            continue;
        };
        for run in line.points(MARGIN).collect::<Vec<_>>().split(|point| !free(point)) {
            if let [(start, _), .., (end, _)] = run {
                pieces.push(Mark { shape: line.piece(*start, *end), ..mark });
            }
        }
    }
    pieces
}
