//! The path of a message between two nodes.

use crate::draw::geometry::Segment;
use crate::draw::mark::{Mark, Point, Shape};
use crate::views::common::dial::Dial;
use ringside_core::NodeId;

/// An unordered pair of nodes: the link between them, in both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Link(pub(crate) [NodeId; 2]);

impl Link {
    pub(crate) fn new(one: NodeId, other: NodeId) -> Self {
        Self([one.min(other), one.max(other)])
    }
}

/// The path of a message: a quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Course {
    /// The start of the curve, at the edge of the sender's disc.
    pub(crate) from: Point,
    /// The control point, towards which the curve bends.
    pub(crate) control: Point,
    /// The end of the curve, at the edge of the receiver's disc.
    pub(crate) to: Point,
}

impl Course {
    /// The curve from one node to another. The two directions take different curves, and both avoid the text in the middle of the ring.
    pub(crate) fn on(dial: &Dial, from: NodeId, to: NodeId, coordinator: Option<NodeId>) -> Self {
        let start = dial.node(from);
        let end = dial.node(to);
        let length = start.distance(end).max(1.0);
        let along_x = (end.x - start.x) / length;
        let along_y = (end.y - start.y) / length;
        // The signed distance of the straight line from the middle of the ring.
        let off_centre = (start.x - dial.centre.x) * along_y - (start.y - dial.centre.y) * along_x;
        // On a line straight through the middle, each direction keeps to its own side.
        let outwards = if off_centre.abs() < 1.0 { 1.0 } else { off_centre.signum() };
        let clear_radius = dial.orbit * 0.36;
        // The two directions bend by different amounts, so that their curves do not coincide.
        let small = dial.orbit * 0.12;
        let return_bend = if from < to { 0.0 } else { (length * 0.07).max(small.min(12.0)) };
        let base_bend = (length * 0.10).max(small.min(16.0));
        let least_bend = base_bend + return_bend;
        // A line that would cross the text in the ring's middle bends outwards around it. So does a mostly vertical line between
        // evenly spaced neighbours. Any other line bends inwards, away from the discs between its ends.
        let apart = from.0.abs_diff(to.0);
        let neighbours = dial.nodes > 3 && (apart == 1 || apart + 1 == dial.nodes);
        let upright = neighbours && (end.y - start.y).abs() > (end.x - start.x).abs();
        let bend = match off_centre.abs() - if dial.has_nodes_at_tokens() { 0.0 } else { least_bend }
            < clear_radius
        {
            true if dial.has_nodes_at_tokens() => {
                (clear_radius - off_centre.abs()).max(dial.orbit * 0.04) + return_bend
            }
            true => base_bend.max(clear_radius - off_centre.abs()) + return_bend,
            // Only lines near the ownership band bend much, so that the lines from one coordinator do not cross each other.
            false if dial.has_nodes_at_tokens() => {
                let bow = (off_centre.abs() - dial.orbit * 0.73).clamp(dial.orbit * 0.04, dial.orbit * 0.15);
                -bow.min(off_centre.abs() - clear_radius) - return_bend * 0.5
            }
            false if upright => least_bend * 0.6,
            false => -least_bend,
        };
        let middle = start.towards(end, 0.5);
        // A quadratic curve bulges half as far as its control point, hence the factor 2.
        let control = middle.moved(along_y * outwards * bend * 2.0, -along_x * outwards * bend * 2.0);
        let trim =
            |node: NodeId, at: Point| at.towards(control, dial.rim(node, coordinator) / at.distance(control));
        Self { from: trim(from, start), control, to: trim(to, end) }
    }

    /// The point at this fraction of the curve, from 0 to 1.
    #[must_use]
    pub(crate) fn at(&self, part: f64) -> Point {
        self.from.towards(self.control, part).towards(self.control.towards(self.to, part), part)
    }

    /// The section of the curve from its start to the fraction `part`.
    #[must_use]
    pub(crate) fn until(&self, part: f64) -> Self {
        Self { from: self.from, control: self.from.towards(self.control, part), to: self.at(part) }
    }

    /// The same curve in the other direction.
    pub(crate) const fn reversed(self) -> Self {
        Self { from: self.to, control: self.control, to: self.from }
    }

    /// The parallel curve whose midpoint is this much nearer to a point.
    pub(crate) fn moved_towards(self, point: Point, distance: f64) -> Self {
        let middle = self.at(0.5);
        let nearer = middle.towards(point, distance / middle.distance(point).max(1.0));
        let moved = |at: Point| at.moved(nearer.x - middle.x, nearer.y - middle.y);
        Self { from: moved(self.from), control: moved(self.control), to: moved(self.to) }
    }

    /// Line segments that approximate the curve.
    pub(crate) fn pieces(&self) -> Vec<Segment> {
        const PIECES: u32 = 8;
        let at = |piece: u32| self.at(f64::from(piece) / f64::from(PIECES));
        (0..PIECES).map(|piece| Segment::new(at(piece), at(piece + 1))).collect()
    }

    /// The direction of travel at this fraction of the curve, in radians clockwise from twelve o'clock.
    pub(crate) fn heading(&self, part: f64) -> f64 {
        let before = self.at((part - 0.02).max(0.0));
        let after = self.at((part + 0.02).min(1.0));
        libm::atan2(after.x - before.x, before.y - after.y)
    }

    /// The whole curve, to be stroked.
    #[must_use]
    pub(crate) const fn mark(&self) -> Mark {
        Mark::new(Shape::Curve { from: self.from, control: self.control, to: self.to })
    }
}
