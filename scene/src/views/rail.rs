//! The ring cut open at position 0, and laid out as a straight line.

use crate::draw::geometry::Segment;
use crate::draw::mark::Point;

/// A horizontal line along which keys are dragged. The line is divided into `parts` equal parts, such as the leaves of a Merkle
/// tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Rail {
    pub(crate) line: Segment,
    pub(crate) parts: u32,
}

impl Rail {
    /// The point for a ring position that lies in part number `part`. The point keeps clear of both ends of the part, so that
    /// it never seems to belong to a neighbouring part.
    pub(crate) fn at(self, position: u64, part: u32) -> Point {
        const INSET: f64 = 7.0;
        let pitch = self.line.length() / f64::from(self.parts);
        let inset = INSET.min(pitch / 2.0);
        let within =
            (position as f64 / u64::MAX as f64 * f64::from(self.parts) - f64::from(part)).clamp(0.0, 1.0);
        self.line.from.moved(pitch * f64::from(part) + inset + (pitch - inset * 2.0) * within, 0.0)
    }

    /// The ring position for a point's x coordinate, as a fraction of the whole ring from 0 to 1.
    pub(crate) fn turn(self, at: Point) -> f64 {
        ((at.x - self.line.from.x) / self.line.length()).clamp(0.0, 1.0)
    }
}
