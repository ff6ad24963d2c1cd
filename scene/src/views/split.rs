//! The layout of views that have a ring and a bar for each node: side by side, or stacked on a phone.

use super::ring::dial::Dial;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::{is_narrow, left};
use crate::views::ring::node;
use crate::{Size, View};
use ringside_core::NodeId;

/// The most discs that are drawn on a ring. Of more nodes, every second or third gets one.
const MOST_DISCS: u32 = 200;

/// A ring, and the room for its bars.
pub(super) struct Split {
    pub(super) dial: Dial,
    pub(super) bars: Rect,
}

impl Split {
    /// Divides a drawing. The ring keeps `margin` pixels free around itself; on a phone, the bars get `below` pixels.
    pub(super) fn new(view: &View<'_>, size: Size, margin: f64, below: f64) -> Self {
        let Size { width, height } = size;
        // The ring lies in `room`, to the right of `inset`.
        let ring = |room: Size, inset: f64| {
            let centre = Point::new(inset.midpoint(room.width), room.height / 2.0);
            let half = (room.width - inset).min(room.height) / 2.0;
            Dial::around(view, room, centre, half - margin * (half / 240.0).clamp(0.45, 1.0))
        };
        if is_narrow(size) {
            return Self {
                dial: ring(Size::new(width, height - below), 0.0),
                bars: Rect::from_corner(Point::new(12.0, height - below), Size::new(width - 24.0, below)),
            };
        }
        let bars_width = (width * 0.37).min(370.0);
        let inset = ((width - bars_width - height * 1.3) / 2.0).max(0.0);
        let left = width - inset - bars_width - 16.0;
        Self {
            dial: ring(Size::new(left - 10.0, height), inset),
            bars: Rect::from_corner(Point::new(left, 8.0), Size::new(bars_width, height - 16.0)),
        }
    }
}

/// Draws the nodes on a ring.
pub(super) fn discs(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    for (node, at, radius) in dial.discs().into_iter().step_by(dial.nodes.div_ceil(MOST_DISCS) as usize) {
        node::labelled_disc(view, node, Circle::new(at, radius), canvas);
    }
}

/// Draws the node that a bar belongs to, from `at` on, in a row of this height. Returns where the bar begins.
pub(super) fn bar_label(view: &View<'_>, node: NodeId, at: Point, row: f64, canvas: &mut Canvas) -> Point {
    /// No panel has room for more bars.
    const MOST_BARS: usize = 24;
    const WIDEST_NAME: f64 = 76.0;
    let radius = (row * 0.42).min(13.0);
    let nodes = || view.setup().nodes().take(MOST_BARS);
    if nodes().all(|node| node::name_inside(view, node, radius).is_some()) {
        node::disc(view, node, Circle::new(at.moved(radius, 0.0), radius), canvas);
        return at.moved(radius * 2.0 + 9.0, 0.0);
    }
    let lettering = left(11.5).bold();
    let width = nodes().map(|node| lettering.width(view.label(node))).fold(0.0, f64::max).min(WIDEST_NAME);
    canvas.label(&Label::new(view.label(node), lettering, Ink::Text), at, width);
    at.moved(width + 6.0, 0.0)
}
