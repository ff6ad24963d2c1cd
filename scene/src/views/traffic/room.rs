//! The room that traffic gets: beside or below a ring, in a figure that may grow, and on one side of a comparison.

use super::form::full_height;
use super::{INSET, LEAST_HEIGHT, LINE, Placement, summary_height};
use crate::Size;
use crate::draw::parts::is_narrow;
use crate::facts::load::has_workload;
use crate::facts::rows::Rows;
use crate::story::rows::is_lesson;
use crate::story::{Presentation, Scene};
use crate::views::common::panel::place::{Allotment, BELOW_RULE, TOP};
use crate::views::{LEGIBLE_SCALE, StageView};

/// The share of the width that the panel takes beside the ring, within [`WIDTHS`].
const SHARE: f64 = 0.43;
const WIDTHS: [f64; 2] = [240.0, 420.0];
/// In a narrower picture, the panel stands below the ring.
const LEAST_WIDTH_BESIDE: f64 = 540.0;
/// The share of a given height that it then takes, as long as the ring keeps its least height.
const SHARE_BELOW: f64 = 0.55;
/// On the page the visitor acts on the ring, so that gives way only to this height: the row of the requests, with two lanes.
const REQUESTS_ROW: f64 = 150.0;
const LEAST_RING_ABOVE: f64 = 190.0;
const USUAL_RING_ABOVE: f64 = 270.0;
/// The least height that the panel is given beside the ring, and below it, if there is room.
const USUAL_BESIDE: f64 = 320.0;
const USUAL_BELOW: f64 = 270.0;
/// The height that a figure needs above and below a panel beside the ring.
const MARGINS: f64 = 30.0;
/// From this width on, the Charts view has the timeline beside its curves. A narrower one has it above them, and keeps
/// this height for them.
pub(crate) const WIDE_CHARTS: f64 = 600.0;
const CURVES_BELOW: f64 = 240.0;
/// The share of its width from which a narrow comparison is tall enough to stack its sides. Bars need width more than height.
pub(crate) const SIDES_STACKED: f64 = 0.5;

/// Divides a picture. Traffic says more than the ring, so the ring gives way further than for a table.
pub(crate) fn allotment(rows: Rows, size: Size, presentation: Presentation) -> Allotment {
    let Size { width, height } = size;
    if width >= LEAST_WIDTH_BESIDE {
        let column = (width * SHARE).clamp(WIDTHS[0], WIDTHS[1]);
        let beside = Allotment::beside(size, column, ((height - beside(rows)) / 2.0).max(TOP));
        return Allotment { panel: beside.panel.padded(-2.0, 0.0), ..beside };
    }
    let wanted = if presentation.is_live { REQUESTS_ROW } else { height * SHARE_BELOW };
    let panel = (height - LEAST_RING_ABOVE).min(wanted.max(height - USUAL_RING_ABOVE));
    Allotment::below(size, panel.clamp(LEAST_HEIGHT + BELOW_RULE, below(rows)))
}

/// The height at the bottom of a ring's picture that is kept for the legend of its traffic. It is kept throughout a story, so that
/// the ring stays in place.
pub(crate) fn ring_legend(scene: &Scene<'_>) -> f64 {
    if Placement::of(StageView::RING, scene) == Placement::Absent || is_lesson(scene.view.recording) {
        return 0.0;
    }
    LINE + INSET
}

/// Whether a ring without a panel or a legend still has to keep room for the keys of a workload.
pub(crate) fn is_bare_ring_of_workload(scene: &Scene<'_>) -> bool {
    let recording = scene.view.recording;
    scene.presentation.bare && has_workload(recording) && !is_lesson(recording)
}

/// Whether a picture lacks the height for the smallest ring above the counts.
pub(super) fn is_too_low_for_ring(size: Size) -> bool {
    const SMALLEST_RING: f64 = 160.0;
    size.width < LEAST_WIDTH_BESIDE && size.height < SMALLEST_RING + BELOW_RULE + LEAST_HEIGHT
}

/// The height at which a figure of this width has the whole panel, in the view `asked` or else the best one.
pub(crate) fn figure_height(rows: Rows, width: f64, asked: Option<StageView>) -> f64 {
    if asked == Some(StageView::CHARTS) && width < WIDE_CHARTS {
        full_height(rows) + CURVES_BELOW + 2.0 * INSET
    } else if width < LEAST_WIDTH_BESIDE {
        USUAL_RING_ABOVE + below(rows)
    } else {
        beside(rows) + MARGINS
    }
}

/// The height at which each side of a comparison of this width has the whole panel. Narrow sides stand above each other.
pub(crate) fn pair_height(rows: Rows, width: f64, asked: Option<StageView>) -> f64 {
    /// The height of a side's frame and heading.
    const FRAME: f64 = 44.0;
    let has_curves_below = asked == Some(StageView::CHARTS) && width / 2.0 < WIDE_CHARTS + FRAME;
    let side = FRAME + full_height(rows) + if has_curves_below { CURVES_BELOW } else { 0.0 };
    if is_narrow(Size::new(width, width)) { 2.0 * side } else { side.max(USUAL_BESIDE + MARGINS) }
}

/// The height of the panel above the curves of a narrow Charts view of this size. It has at least the counts, and no more than those
/// in a lesson or without a workload.
pub(crate) fn above_curves(scene: &Scene<'_>, size: Size) -> f64 {
    let counts = summary_height(scene, size.width);
    let has_begun = scene.view.load_period().is_some();
    let rows = has_begun.then(|| scene.rows()).filter(|rows| *rows != Rows::Table);
    rows.map_or(counts, |rows| full_height(rows).min(size.height - CURVES_BELOW).max(counts))
}

/// The height that the panel can use beside a ring.
pub(crate) fn beside(rows: Rows) -> f64 {
    full_height(rows).max(USUAL_BESIDE)
}

fn below(rows: Rows) -> f64 {
    (full_height(rows) + BELOW_RULE).max(USUAL_BELOW)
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
