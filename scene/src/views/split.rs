//! The layout of views that have a ring and a bar for each node: side by side, or stacked on a phone.

use super::ring::dial::Dial;
use crate::draw::mark::{Ink, Mark, Point};
use crate::draw::parts::{fitted, is_narrow, left};
use crate::views::ring::node;
use crate::{Size, View};
use ringside_core::NodeId;

/// The room for the bars.
pub(super) struct Panel {
    pub(super) corner: Point,
    pub(super) size: Size,
}

/// Divides a drawing. The ring keeps `margin` pixels free around itself; on a phone, the bars get `below` pixels.
pub(super) fn split(view: &View<'_>, size: Size, margin: f64, below: f64) -> (Dial, Panel) {
    let Size { width, height } = size;
    let (room, inset, panel) = if is_narrow(size) {
        let panel = Panel {
            corner: Point::new(12.0, height - below),
            size: Size { width: width - 24.0, height: below },
        };
        (Size { width, height: height - below }, 0.0, panel)
    } else {
        let bars = (width * 0.37).min(370.0);
        let inset = ((width - bars - height * 1.3) / 2.0).max(0.0);
        let left = width - inset - bars - 16.0;
        let panel =
            Panel { corner: Point::new(left, 8.0), size: Size { width: bars, height: height - 16.0 } };
        (Size { width: left - 10.0, height }, inset, panel)
    };
    let centre = Point::new(f64::midpoint(inset, room.width), room.height / 2.0);
    let half = (room.width - inset).min(room.height) / 2.0;
    (Dial::around(view, room, centre, half - margin * (half / 240.0).clamp(0.45, 1.0)), panel)
}

/// Draws the node that a bar belongs to, from `at` on. Returns where the bar begins.
pub(super) fn bar_label(view: &View<'_>, node: NodeId, at: Point, step: f64, marks: &mut Vec<Mark>) -> Point {
    let radius = (step * 0.42).min(13.0);
    let nodes = || view.setup().nodes().take(24);
    if nodes().all(|node| node::name_inside(view, node, radius).is_some()) {
        node::disc(view, node, (at.moved(radius, 0.0), radius), marks);
        return at.moved(radius * 2.0 + 9.0, 0.0);
    }
    let lettering = left(11.5).bold();
    let width = nodes().map(|node| lettering.width(view.label(node))).fold(0.0, f64::max).min(76.0);
    marks.push(Mark::text(at, fitted(view.label(node), lettering, width), lettering, Ink::Text));
    at.moved(width + 6.0, 0.0)
}
