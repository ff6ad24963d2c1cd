//! Interrupts lines where they would cross a text. Labels avoid lines where they can; this covers the rest.

use super::geometry::{Rect, Segment};
use super::mark::{Mark, Point, Shape};

/// The distance that a line keeps from a text, and the precision of a cut, in pixels.
pub(crate) const MARGIN: f64 = 2.5;
/// The most pieces into which a line is divided.
const MOST_STEPS: f64 = 1_000.0;

/// A curve or a straight line, as its start, control point and end.
#[derive(Clone, Copy)]
pub(crate) struct Line([Point; 3]);

/// A point on a line or an arc, with its curve parameter or its angle.
#[derive(Clone, Copy)]
pub(crate) struct Sample {
    /// The curve parameter on a line, or the angle on an arc.
    part: f64,
    pub(crate) at: Point,
}

impl Line {
    pub(crate) fn of(mark: &Mark) -> Option<Self> {
        if let Shape::Curve { from, control, to } = mark.shape {
            return Some(Self([from, control, to]));
        }
        let Shape::Path { points, closed: false } = &mark.shape else { return None };
        let [from, to] = points[..] else { return None };
        Some(Self([from, from.towards(to, 0.5), to]))
    }

    /// Points along the line, about `apart` pixels from each other.
    pub(crate) fn samples(self, apart: f64) -> impl Iterator<Item = Sample> {
        let [from, control, to] = self.0;
        let steps = ((from.distance(control) + control.distance(to)) / apart).clamp(1.0, MOST_STEPS) as u32;
        let parts = (0..=steps).map(move |step| f64::from(step) / f64::from(steps));
        parts.map(move |part| Sample { part, at: self.blossom(part, part) })
    }

    /// Whether the line may touch a rectangle. A curve strays from its chord by at most half as much as its control point does.
    fn may_touch(self, rect: Rect) -> bool {
        let [from, control, to] = self.0;
        let chord = Segment::new(from, to);
        chord.crosses(rect.grown(Segment::new(chord.at(0.5), control).length() / 2.0))
    }

    /// The control point of the piece of the curve between two curve parameters. If the parameters are equal, the result is the
    /// point on the curve.
    fn blossom(self, one: f64, other: f64) -> Point {
        let [from, control, to] = self.0;
        from.towards(control, one).towards(control.towards(to, one), other)
    }

    fn piece(self, start: f64, end: f64) -> Shape {
        Shape::Curve {
            from: self.blossom(start, start),
            control: self.blossom(start, end),
            to: self.blossom(end, end),
        }
    }
}

/// The marks, with a gap in each line or thin arc wherever it passes one of the `texts`.
pub(crate) fn around(texts: &[Rect], marks: &[Mark]) -> Vec<Mark> {
    let texts: Vec<Rect> = texts.iter().map(|text| text.grown(MARGIN)).collect();
    let mut all = Vec::with_capacity(marks.len());
    for mark in marks {
        match arc_pieces(&texts, mark).or_else(|| line_pieces(&texts, mark)) {
            Some(pieces) => all.extend(pieces.into_iter().map(|shape| Mark { shape, ..*mark })),
            None => all.push(mark.clone()),
        }
    }
    all
}

/// The pieces of a thin arc that lie outside the boxes; `None` for any other mark, and for an arc that crosses no box.
fn arc_pieces(boxes: &[Rect], mark: &Mark) -> Option<Vec<Shape>> {
    let Shape::Arc { centre, inner, outer, start, sweep } = mark.shape else { return None };
    if mark.fill.is_some() {
        return None;
    }
    let steps = (outer * sweep / MARGIN).clamp(1.0, MOST_STEPS) as u32;
    let angles = (0..=steps).map(|step| start + sweep * f64::from(step) / f64::from(steps));
    let samples = angles.map(|angle| Sample { part: angle, at: centre.polar(outer, angle) });
    pieces(boxes, samples, |start, end| Shape::Arc { centre, inner, outer, start, sweep: end - start })
}

/// The pieces of a line or curve that lie outside the boxes; `None` for any other mark, and for a line that crosses no box.
fn line_pieces(boxes: &[Rect], mark: &Mark) -> Option<Vec<Shape>> {
    let line = Line::of(mark)?;
    let near: Vec<Rect> = boxes.iter().copied().filter(|rect| line.may_touch(*rect)).collect();
    if near.is_empty() {
        return None;
    }
    pieces(&near, line.samples(MARGIN), |start, end| line.piece(start, end))
}

fn pieces(
    boxes: &[Rect],
    samples: impl Iterator<Item = Sample>,
    piece: impl Fn(f64, f64) -> Shape,
) -> Option<Vec<Shape>> {
    let samples: Vec<Sample> = samples.collect();
    let runs: Vec<&[Sample]> =
        samples.split(|sample| boxes.iter().any(|rect| rect.contains(sample.at))).collect();
    let shape =
        |run: &&[Sample]| if let [first, .., last] = run { Some(piece(first.part, last.part)) } else { None };
    (runs.len() > 1).then(|| runs.iter().filter_map(shape).collect())
}
