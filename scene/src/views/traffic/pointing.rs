//! From a place on the timeline to the request that stands for the bar there, and back to the bar that is pointed at.

use super::bars::Axes;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Rect;
use crate::draw::mark::{Ink, Point, Thing};
use crate::facts::grid::Grid;
use crate::facts::sample;
use crate::facts::series::RequestKind;
use ringside_core::RequestId;

/// How far a pointer may miss a row, in pixels.
const SLACK: f64 = 3.0;

impl Axes {
    /// Lets the bars between two heights be selected, and frames the one whose request is pointed at. The row is that of one `kind`,
    /// or else that of all requests.
    pub(super) fn offer_bars(
        &self,
        view: &View<'_>,
        kind: Option<RequestKind>,
        [top, bottom]: [f64; 2],
        canvas: &mut Canvas,
    ) {
        canvas.pin(
            Pinned::Bars(kind),
            Rect::between(Point::new(self.left, top), Point::new(self.right, bottom)),
        );
        let Some(Thing::Request(request)) = view.selection.hover else { return };
        let Some(bar) = view.trace().op(request).map(|op| self.grid.ended_by(op.start)) else { return };
        if sample::of_bar(view, self.grid, bar, kind).is_some_and(|op| op.request == request) {
            canvas.draw(self.bar(bar, top, bottom).grown(1.0).polygon().line_of(Ink::Text, 1.5));
        }
    }
}

/// The request for the bar at a point of a canvas; `None` beside the bars.
pub(crate) fn request_at(view: &View<'_>, canvas: &Canvas, at: Point) -> Option<RequestId> {
    let (kind, row) = canvas.pins().iter().find_map(|pin| {
        let Pinned::Bars(kind) = pin.what else { return None };
        pin.rect.padded(0.0, SLACK).contains(at).then_some((kind, pin.rect))
    })?;
    let grid = Grid::of(view, None)?;
    let bar = ((at.x - row.left()) / row.size.width * grid.bars as f64) as u64;
    sample::of_bar(view, grid, bar.min(grid.bars - 1), kind).map(|op| op.request)
}
