//! The geometry of the ring's drawing. Nodes are spaced evenly round the circle, whatever their tokens; the outer band shows
//! ownership.

use crate::Size;
use crate::draw::mark::Point;
use ringside_core::NodeId;
use std::f64::consts::TAU;

/// The ring's geometry for a size and a number of nodes. Pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Layout {
    /// The size of the drawing.
    pub(crate) size: Size,
    /// The centre of the ring.
    pub(crate) centre: Point,
    /// Outer radius of the ownership band.
    pub(crate) band_outer: f64,
    /// Inner radius of the ownership band.
    pub(crate) band_inner: f64,
    /// Radius of the circle through the centres of the nodes.
    pub(crate) orbit: f64,
    /// Radius of a node's disc.
    pub(crate) disc: f64,
    /// Whether each node has space beside its disc for its number in the preference list and for its stored value.
    pub(crate) around: bool,
    /// How many nodes there are, at least 1.
    pub(crate) nodes: u32,
    /// The font size of labels and other small text.
    pub(crate) small: f64,
}

/// With more nodes than this, nodes are drawn as dots, and only the currently relevant ones get discs.
pub const CROWD: u32 = 200;

/// The smallest disc radius at which a node's letter fits inside.
pub(crate) const LETTERED: f64 = 9.0;

impl Layout {
    /// The largest number of nodes for which a stored value fits beside each node.
    pub(crate) const WITH_VALUES: u32 = 24;

    /// The smallest outer radius of the band, in pixels, that leaves space for a note beside a node's value and for a value on a
    /// message's line.
    pub(crate) const ROOMY: f64 = 200.0;

    /// The geometry for this size and number of nodes (0 counts as 1). It needs at least 180 × 180 pixels.
    #[must_use]
    pub(crate) fn new(size: Size, nodes: u32) -> Self {
        let nodes = nodes.max(1);
        let room = size.width.min(size.height).max(180.0) / 2.0;
        let margin = (room * 0.1).clamp(10.0, 34.0);
        let band_outer = room - margin;
        let band_inner = band_outer - (band_outer * 0.045).clamp(6.0, 14.0);
        let small = (band_outer * 0.02 + 9.8).clamp(11.0, 14.0);
        let wanted = (band_outer * 0.105).clamp(LETTERED, 34.0);
        // A node needs space between its disc and the band for a chip, the box that shows its stored value. If that would push the
        // nodes too close together, they get no chips and lie on a wider circle.
        let word = if band_outer >= Self::ROOMY { small } else { 0.0 };
        let with = band_inner - edge(wanted) - chip(small) - word - 4.0;
        let without = band_inner - wanted.min(16.0) - 14.0;
        // Shrink the discs so that the margins around adjacent discs do not touch.
        let disc = wanted.min((chord(with, nodes) - 5.0) * 0.36);
        let around = disc >= LETTERED && edge(disc) * 2.0 + 4.0 <= chord(with, nodes);
        let (orbit, disc) =
            if around { (with, disc) } else { (without, wanted.min(chord(without, nodes) * 0.38).min(16.0)) };
        let centre = Point::new(size.width / 2.0, size.height / 2.0);
        Self { size, centre, band_outer, band_inner, orbit, disc, around, nodes, small }
    }

    /// The direction of a node: the first is at the top, the others follow clockwise.
    #[must_use]
    pub(crate) fn direction(&self, node: NodeId) -> f64 {
        TAU * f64::from(node.0) / f64::from(self.nodes)
    }

    /// The centre of a node's disc.
    #[must_use]
    pub(crate) fn node(&self, node: NodeId) -> Point {
        self.centre.polar(self.orbit, self.direction(node))
    }

    /// Whether the discs have room for letters.
    #[must_use]
    pub(crate) fn lettered(&self) -> bool {
        self.disc >= LETTERED
    }

    /// The radius of a node's disc, plus its margin if the layout has space around the nodes.
    #[must_use]
    pub(crate) fn edge(&self) -> f64 {
        if self.around { edge(self.disc) } else { self.disc }
    }

    /// The distance from a node's centre at which message lines begin and end. It is the same for every node and coordinator.
    #[must_use]
    pub(crate) fn rim(&self, _node: NodeId, _coordinator: Option<NodeId>) -> f64 {
        self.edge() + 2.0
    }

    /// The height of a chip, the small box that shows a value.
    #[must_use]
    pub(crate) fn chip(&self) -> f64 {
        chip(self.small)
    }
}

/// The radius of a node's disc plus the margin around it. Message lines end at that margin.
pub(crate) fn edge(disc: f64) -> f64 {
    disc + (disc * 0.32).clamp(4.0, 10.0)
}

/// The height of a chip with text of this size.
fn chip(small: f64) -> f64 {
    small + 6.0
}

/// The direction of a position on the ring: position 0 is at the top.
#[must_use]
pub(crate) fn direction(position: u64) -> f64 {
    position as f64 / 18_446_744_073_709_551_616.0 * TAU
}

/// The angle from `from` clockwise to `to`, 0 to a whole turn.
#[must_use]
pub(crate) fn clockwise(from: f64, to: f64) -> f64 {
    let turn = libm::fmod(to - from, TAU);
    if turn < 0.0 { turn + TAU } else { turn }
}

/// The distance between neighbours among `count` points on a circle; infinite for one point.
fn chord(radius: f64, count: u32) -> f64 {
    if count < 2 { f64::INFINITY } else { 2.0 * radius * libm::sin(TAU / 2.0 / f64::from(count)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layouts() -> impl Iterator<Item = Layout> {
        let sizes = [(350.0, 350.0), (760.0, 560.0), (760.0, 760.0), (240.0, 240.0)];
        sizes.into_iter().flat_map(|(width, height)| {
            (1..=64).chain([1_024]).map(move |nodes| Layout::new(Size { width, height }, nodes))
        })
    }

    #[test]
    fn discs_never_overlap_each_other_or_the_band_and_all_fits() {
        for layout in layouts() {
            let room = layout.size.width.min(layout.size.height) / 2.0;
            assert!(layout.band_outer + 9.0 <= room, "the way of a key's walk fits: {layout:?}");
            assert!(layout.disc > 0.0 && layout.orbit > 0.0, "{layout:?}");
            let chip = if layout.around { layout.chip() + 1.0 } else { 9.0 };
            assert!(
                layout.orbit + layout.edge() + chip <= layout.band_inner,
                "a chip fits beyond: {layout:?}"
            );
            for node in 1..layout.nodes {
                let (one, two) = (layout.node(NodeId(node - 1)), layout.node(NodeId(node)));
                assert!(one.distance(two) >= 2.0 * layout.edge().max(layout.disc * 1.2), "{layout:?}");
            }
        }
    }

    #[test]
    fn positions_go_clockwise_from_the_top() {
        let close = |one: f64, two: f64| (one - two).abs() < 1e-9;
        assert!(close(direction(0), 0.0) && close(direction(1 << 63), TAU / 2.0));
        assert!(close(clockwise(TAU * 0.9, TAU * 0.1), TAU * 0.2));
        let right = Point::new(0.0, 0.0).polar(10.0, direction(1 << 62));
        assert!(close(right.x, 10.0) && close(right.y, 0.0));
    }
}
