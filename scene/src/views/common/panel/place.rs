//! The one rule that divides a picture between the ring and its panel. It depends on the picture's size and on the whole story, but
//! never on the moment of playback, so the panel keeps its place.

use super::line;
use crate::Size;
use crate::draw::board::Board;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::Point;
use crate::facts::rows::Rows;
use crate::story::Scene;
use crate::views::common::dial::has_long_labels;
use crate::views::traffic;

/// The space between the panel's rule and its content, and at the picture's edges.
pub(crate) const MARGIN: f64 = 10.0;
/// The space below a horizontal rule.
pub(crate) const BELOW_RULE: f64 = 6.0;
/// The height of a panel below the ring with room for five rows.
pub(crate) const USUAL_HEIGHT: f64 = 138.0;
/// The height of a panel below the ring with room for three rows.
const LEAST_HEIGHT: f64 = 100.0;
/// The share of the width that a panel beside the ring takes, within [`WIDTHS`].
const SHARE: f64 = 0.32;
/// That share in a story with long names or values.
const WIDE_SHARE: f64 = 0.38;
const WIDTHS: [f64; 2] = [205.0, 380.0];
/// The least room that the ring keeps beside or above a table.
const LEAST_RING: Size = Size::new(340.0, 238.0);
/// The ring's room on the `tall` board. A ring of this height grows no further until the panel below it has its usual height.
pub(crate) const TALL_RING: Size = Size::new(Board::TALL.size.width, Board::TALL.size.height - USUAL_HEIGHT);
/// The height at the top that a player's labels need.
pub(crate) const TOP: f64 = 24.0;
/// How far above the ring's centre a panel beside it begins, so that a usual table is level with the messages.
const ABOVE_CENTRE: f64 = 125.0;

/// The most that a story has for its panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Contents {
    Nothing,
    Verdict,
    Table,
    /// The timeline of a workload.
    Traffic(Rows),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    Beside,
    Below,
    /// One line below the ring.
    Line,
}

/// The rooms of a ring and its panel.
#[derive(Clone, Copy)]
pub(crate) struct Allotment {
    pub(crate) place: Place,
    /// The ring's room, at the top left of the picture.
    pub(crate) ring: Size,
    pub(crate) panel: Rect,
    /// The line between the two.
    pub(crate) rule: Segment,
}

impl Allotment {
    /// `None` if the story has nothing for a panel.
    pub(crate) fn of(scene: &Scene<'_>, contents: Contents, size: Size) -> Option<Self> {
        let Size { width, height } = size;
        let column = (width * if has_long_labels(&scene.view) { WIDE_SHARE } else { SHARE })
            .clamp(WIDTHS[0], WIDTHS[1]);
        match contents {
            Contents::Nothing => None,
            Contents::Traffic(rows) => Some(traffic::room::allotment(rows, size, scene.presentation)),
            Contents::Table if width - column >= LEAST_RING.width => {
                Some(Self::beside(size, column, (height / 2.0 - ABOVE_CENTRE).min(height * 0.22).max(TOP)))
            }
            Contents::Table if height - LEAST_HEIGHT >= LEAST_RING.height => {
                let share = (height * 0.29).max(height - TALL_RING.height);
                // A ring has no use for more height than width.
                let panel = share.clamp(LEAST_HEIGHT, USUAL_HEIGHT).max(height - width);
                Some(Self::below(size, panel))
            }
            Contents::Table | Contents::Verdict => {
                Some(Self { place: Place::Line, ..Self::below(size, line::HEIGHT + BELOW_RULE) })
            }
        }
    }

    pub(crate) fn beside(size: Size, width: f64, top: f64) -> Self {
        let left = size.width - width;
        Self {
            place: Place::Beside,
            ring: Size::new(left, size.height),
            panel: Rect::between(
                Point::new(left + MARGIN, top),
                Point::new(size.width - 4.0, size.height - 4.0),
            ),
            rule: Segment::new(Point::new(left, top), Point::new(left, size.height - top)),
        }
    }

    /// A panel of this height at the bottom of a picture.
    pub(crate) fn below(size: Size, height: f64) -> Self {
        let top = (size.height - height).max(0.0);
        let right = size.width - MARGIN;
        Self {
            place: Place::Below,
            ring: Size::new(size.width, top.max(1.0)),
            panel: Rect::between(Point::new(MARGIN, top + BELOW_RULE), Point::new(right, size.height)),
            rule: Segment::new(Point::new(MARGIN, top + 1.0), Point::new(right, top + 1.0)),
        }
    }
}
