//! Deprecated: the positions of the ring's labels, and of the gauges that showed each node's part in a request.

use crate::draw::mark::Point;
use crate::views::common::layout::{Layout, edge};
use ringside_core::NodeId;

/// The geometry of a gauge: a ring around a node that shows its part in a request.
#[deprecated(note = "words at the nodes have replaced the gauges")]
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct GaugePlace {
    /// The middle of the node.
    pub centre: Point,
    /// Inner radius.
    pub inner: f64,
    /// Outer radius.
    pub outer: f64,
}

#[deprecated(note = "the ring places its labels around what is drawn, and has no gauges")]
#[expect(deprecated, reason = "`gauge` returns a type that is deprecated with it")]
impl Layout {
    /// The geometry of the gauge, a ring around a node that shows the node's part in the request.
    #[must_use]
    pub fn gauge(&self, node: NodeId) -> GaugePlace {
        let outer = edge(self.disc);
        GaugePlace { centre: self.node(node), inner: outer - (self.disc * 0.16).clamp(2.0, 5.0), outer }
    }

    /// The distance from a node's centre to the centre of its chip, the small box with its value.
    #[must_use]
    pub fn chip_off(&self) -> f64 {
        self.edge() + self.chip() / 2.0
    }

    /// The left and right limits of a node's chip, the small box with its value. The chip stays inside the ring's band, clear of
    /// other nodes' discs, and goes at most half way to a neighbouring chip.
    #[must_use]
    pub fn span(&self, node: NodeId) -> (f64, f64) {
        let row = |of: NodeId| self.node(of).y + self.away(of) * self.chip_off();
        let at = self.node(node);
        let y = row(node);
        let tall = self.chip() / 2.0;
        // A chip has rounded corners, so only part of its height must clear the band.
        let room = self.room_in_band(y, tall * 0.6).max(0.0);
        let mut left = self.centre.x - room;
        let mut right = self.centre.x + room;
        for other in (0..self.nodes).map(NodeId).filter(|other| *other != node) {
            let disc = self.node(other);
            let chips = (row(other) - y).abs() < tall * 2.0 + 1.0;
            let discs = (disc.y - y).abs() < tall + self.edge();
            if disc.x < at.x {
                let chip = if chips { at.x.midpoint(disc.x) + 1.0 } else { left };
                left = left.max(chip).max(if discs { disc.x + self.edge() + 2.0 } else { left });
            } else {
                let chip = if chips { at.x.midpoint(disc.x) - 1.0 } else { right };
                right = right.min(chip).min(if discs { disc.x - self.edge() - 2.0 } else { right });
            }
        }
        (left, right)
    }

    /// The point nearest to `at`, at the same y, at which a box of half width `half` and half height `tall` lies inside the
    /// ring's band. `None` if the box does not fit at that y.
    #[must_use]
    pub fn within_band(&self, at: Point, half: f64, tall: f64) -> Option<Point> {
        let room = self.room_in_band(at.y, tall) - half;
        (room >= 0.0).then(|| Point::new(at.x.clamp(self.centre.x - room, self.centre.x + room), at.y))
    }

    /// How far a row of half height `tall` at `y` can reach to either side of the ring's centre while staying inside the band.
    /// Negative if the row lies beyond the band.
    fn room_in_band(&self, y: f64, tall: f64) -> f64 {
        let off = (y - self.centre.y).abs() + tall;
        let inner = self.band_inner - 2.0;
        if off >= inner { -1.0 } else { libm::sqrt(inner * inner - off * off) }
    }

    /// The horizontal distance at `y` between the edge of the drawing and the outside of the ring's band.
    #[must_use]
    pub fn beside(&self, y: f64) -> f64 {
        let off = (y - self.centre.y).abs();
        let outer = self.band_outer;
        self.size.width / 2.0 - libm::sqrt((outer * outer - off * off).max(0.0))
    }

    /// How far a text of half height `tall` at `y` may reach to either side of the ring's centre before it meets the band or a
    /// node's disc.
    #[must_use]
    pub fn room_at(&self, y: f64, tall: f64) -> f64 {
        let mut room = self.room_in_band(y, tall);
        for node in (0..self.nodes.min(64)).map(NodeId) {
            let at = self.node(node);
            let off = ((at.y - y).abs() - tall).max(0.0);
            if off < self.edge() {
                let reach = libm::sqrt(self.edge() * self.edge() - off * off);
                room = room.min((at.x - self.centre.x).abs() - reach - 4.0);
            }
        }
        room
    }

    /// The centre for a block of text of height `tall`: the centre of the ring, or a little above or below it if the nodes leave
    /// more width at that height.
    #[must_use]
    pub fn middle(&self, tall: f64) -> Point {
        let room = |off: f64| {
            let rows =
                [-0.5, -0.25, 0.0, 0.25, 0.5].map(|row| self.room_at(self.centre.y + off + row * tall, 4.0));
            rows.into_iter().fold(f64::INFINITY, f64::min)
        };
        let mut best = (0.0, room(0.0));
        for step in 1..=8 {
            for off in [f64::from(step), -f64::from(step)].map(|step| step * self.orbit * 0.05) {
                // Move away from the centre only for clearly more width.
                if room(off) > best.1 + 6.0 {
                    best = (off, room(off));
                }
            }
        }
        self.centre.moved(0.0, best.0)
    }
}
