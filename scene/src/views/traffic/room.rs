//! The room that traffic gets: beside or below a ring, in a figure that may grow, and on one side of a comparison.

use super::{FULL_HEIGHT, LEAST_HEIGHT, Placement};
use crate::Size;
use crate::draw::parts::is_narrow;
use crate::story::Scene;
use crate::views::common::panel::place::{Allotment, BELOW_RULE, TOP};
use crate::views::{LEGIBLE_SCALE, StageView};

/// The share of the width that the panel takes beside the ring, within [`WIDTHS`].
const SHARE: f64 = 0.43;
const WIDTHS: [f64; 2] = [240.0, 420.0];
/// In a narrower picture, the panel stands below the ring.
const LEAST_WIDTH_BESIDE: f64 = 540.0;
/// The greatest share of the height that it then takes.
const SHARE_BELOW: f64 = 0.55;
const TALLEST_BELOW: f64 = 270.0;
const LEAST_RING_ABOVE: f64 = 190.0;
/// The height of a figure with the panel beside the ring, and with the panel below it.
const FIGURE: f64 = 350.0;
const STACKED_FIGURE: f64 = 540.0;
/// The share of its width from which a narrow comparison is tall enough to stack its sides. Bars need width more than height.
pub(crate) const SIDES_STACKED: f64 = 0.5;

/// Divides a picture. Traffic says more than the ring, so the ring gives way further than for a table.
pub(crate) fn allotment(size: Size) -> Allotment {
    let Size { width, height } = size;
    if width >= LEAST_WIDTH_BESIDE {
        let column = (width * SHARE).clamp(WIDTHS[0], WIDTHS[1]);
        let beside = Allotment::beside(size, column, ((height - FULL_HEIGHT) / 2.0).max(TOP));
        return Allotment { panel: beside.panel.padded(-2.0, 0.0), ..beside };
    }
    let panel = (height - LEAST_RING_ABOVE).min(height * SHARE_BELOW);
    Allotment::below(size, panel.clamp(LEAST_HEIGHT + BELOW_RULE, TALLEST_BELOW))
}

/// The height at which a figure of this width has the whole panel, in the view `asked` or else the best one.
pub(crate) fn figure_height(width: f64, asked: Option<StageView>) -> f64 {
    let is_stacked = width < LEAST_WIDTH_BESIDE && asked != Some(StageView::CHARTS);
    if is_stacked { STACKED_FIGURE } else { FIGURE }
}

/// The height at which each side of a comparison of this width has the whole panel. Narrow sides stand above each other.
pub(crate) fn pair_height(width: f64) -> f64 {
    /// The share of its usual height that a side keeps on a phone.
    const STACKED: f64 = 0.85;
    if is_narrow(Size::new(width, width)) { libm::round(FIGURE * 2.0 * STACKED) } else { FIGURE }
}

/// The scale of a compared side that is mostly traffic, which drops its parts rather than shrink. `None` for any other side.
pub(crate) fn scale_of_side(view: StageView, scene: &Scene<'_>, room: Size) -> Option<f64> {
    const LEAST: Size = Size::new(200.0, LEAST_HEIGHT);
    let legible = if view == StageView::CHARTS {
        view.scale_in_panel(room)?.max(LEGIBLE_SCALE)
    } else {
        (Placement::of(view, scene) == Placement::Alone).then_some(1.0)?
    };
    Some(legible.min(room.width / LEAST.width).min(room.height / LEAST.height))
}
