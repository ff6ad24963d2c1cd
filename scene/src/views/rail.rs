//! The ring cut open at position 0, and laid out as a straight line.

use crate::draw::geometry::Segment;
use crate::draw::mark::Point;

/// A line along which keys are dragged. It runs from left to right, and has equal parts, such as the leaves of a Merkle tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Rail {
    pub(crate) line: Segment,
    pub(crate) parts: u32,
}

impl Rail {
    /// The place of a position in this part. It keeps clear of the part's ends, so that it is never taken for the next one's.
    pub(crate) fn at(self, position: u64, part: u32) -> Point {
        const INSET: f64 = 7.0;
        let pitch = self.line.length() / f64::from(self.parts);
        let inset = INSET.min(pitch / 2.0);
        let within =
            (position as f64 / u64::MAX as f64 * f64::from(self.parts) - f64::from(part)).clamp(0.0, 1.0);
        self.line.from.moved(pitch * f64::from(part) + inset + (pitch - inset * 2.0) * within, 0.0)
    }

    /// The part of a whole turn, from 0 to 1, at which a point is level with it.
    pub(crate) fn turn(self, at: Point) -> f64 {
        ((at.x - self.line.from.x) / self.line.length()).clamp(0.0, 1.0)
    }
}
