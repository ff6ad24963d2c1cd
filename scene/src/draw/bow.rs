//! A line that may bend to one side.

use super::geometry::{Rect, Segment};
use super::mark::{Mark, Point, Shape};

/// The number of straight pieces that stand for a bent line.
const PIECES: u32 = 8;

/// A straight line or a quadratic curve. It stays within the box of its two ends, and never turns back along either axis.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Bow {
    pub(crate) from: Point,
    pub(crate) to: Point,
    /// 0 for a straight line. At 1 the line begins vertically and ends horizontally, and at -1 the reverse.
    pub(crate) bend: f64,
}

impl Bow {
    pub(crate) const fn straight(from: Point, to: Point) -> Self {
        Self { from, to, bend: 0.0 }
    }

    pub(crate) fn is_straight(self) -> bool {
        self.bend == 0.0
    }

    /// The straight line between its ends.
    pub(crate) const fn chord(self) -> Segment {
        Segment::new(self.from, self.to)
    }

    pub(crate) fn bounds(self) -> Rect {
        Rect::between(self.from, self.to)
    }

    fn control(self) -> Point {
        self.chord().at(0.5).towards(Point::new(self.from.x, self.to.y), self.bend)
    }

    /// The point at this value of the curve's parameter, from 0 to 1.
    pub(crate) fn at(self, part: f64) -> Point {
        let control = self.control();
        self.from.towards(control, part).towards(control.towards(self.to, part), part)
    }

    /// The parameter at which the line has covered this fraction of its width.
    pub(crate) fn part_at_width(self, fraction: f64) -> f64 {
        parameter(fraction, self.bend)
    }

    /// The point at which the line has covered this fraction of its height.
    pub(crate) fn at_height(self, fraction: f64) -> Point {
        self.at(parameter(fraction, -self.bend))
    }

    /// The point about `pixels` from the start, or the end of a shorter line.
    pub(crate) fn along(self, pixels: f64) -> Point {
        let mut left = pixels;
        for piece in self.pieces() {
            if left <= piece.length() {
                return piece.along(left);
            }
            left -= piece.length();
        }
        self.to
    }

    pub(crate) const fn reversed(self) -> Self {
        Self { from: self.to, to: self.from, bend: -self.bend }
    }

    pub(crate) fn pieces(self) -> impl Iterator<Item = Segment> {
        let count = if self.is_straight() { 1 } else { PIECES };
        let at = move |piece: u32| self.at(f64::from(piece) / f64::from(count));
        (0..count)
            .map(move |piece| if count == 1 { self.chord() } else { Segment::new(at(piece), at(piece + 1)) })
    }

    pub(crate) fn distance(self, point: Point) -> f64 {
        self.pieces().map(|piece| piece.distance(point)).fold(f64::INFINITY, f64::min)
    }

    /// The line from its start to the parameter `part`, to be stroked.
    pub(crate) fn mark_until(self, part: f64) -> Mark {
        if self.is_straight() {
            return Mark::line(self.from, self.at(part));
        }
        Mark::new(Shape::Curve {
            from: self.from,
            control: self.from.towards(self.control(), part),
            to: self.at(part),
        })
    }

    /// The line without about its last `pixels`, to be stroked.
    pub(crate) fn mark_short_by(self, pixels: f64) -> Mark {
        let speed_at_end = Segment::new(self.control(), self.to).length() * 2.0;
        self.mark_until(1.0 - pixels / speed_at_end.max(pixels))
    }
}

/// Solves `bend · t² + (1 − bend) · t = fraction` for `t`, in a form that also holds without a bend.
fn parameter(fraction: f64, bend: f64) -> f64 {
    let linear = 1.0 - bend;
    2.0 * fraction / (linear + (linear * linear + 4.0 * bend * fraction).max(0.0).sqrt()).max(f64::EPSILON)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_point_is_found_by_either_coordinate_whatever_the_bend() {
        for bend in [-1.0, -0.4, 0.0, 0.7, 1.0] {
            let bow = Bow { from: Point::default(), to: Point::new(100.0, -50.0), bend };
            for fraction in [0.0, 0.3, 1.0] {
                assert!((bow.at(bow.part_at_width(fraction)).x - 100.0 * fraction).abs() < 1e-6);
                assert!((bow.at_height(fraction).y + 50.0 * fraction).abs() < 1e-6);
                assert!(bow.reversed().at(1.0 - fraction).distance(bow.at(fraction)) < 1e-6);
            }
        }
    }
}
