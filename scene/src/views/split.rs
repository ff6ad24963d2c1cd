//! The layout of views that have a ring and a bar for each node: side by side, or stacked on a phone.
//!
//! A [`Dial`] is the geometry of a ring with the places of its nodes, and a *disc* is the circle that represents a node.

use super::common::dial::Dial;
use crate::draw::board::Fit;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::{is_narrow, left};
use crate::story::Scene;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::NodeId;

/// The most node circles that are drawn on a ring. In a larger cluster, only every second, third, … node is drawn.
const MOST_DISCS: u32 = 200;
/// The minimum width of the bar chart beside a ring.
const NARROWEST_BARS: f64 = 250.0;
/// The maximum width of the bar chart beside a ring.
const WIDEST_BARS: f64 = 370.0;
/// How many nodes' names are measured. No chart has space for more bars.
const MOST_BARS: usize = 24;
const BAR_NAME: Lettering = left(11.5).bold();
/// The margin on either side of the bar chart.
const GUTTER: f64 = 16.0;

/// The geometry of a ring, and the rectangle for the bar chart that goes with it.
pub(super) struct Split {
    pub(super) dial: Dial,
    pub(super) bars: Rect,
}

impl Split {
    /// Divides a drawing between the ring and the bars. The ring keeps `margin` pixels free around itself. On a phone, the bars
    /// get a height of `below` pixels under the ring.
    pub(super) fn new(scene: &Scene<'_>, size: Size, margin: f64, below: f64) -> Self {
        Self::in_place(scene, size, margin).unwrap_or_else(|| Self::divided(&scene.view, size, margin, below))
    }

    /// The layout that keeps the ring where the Ring view draws it, so that switching views moves no node. `None` if the bars
    /// do not fit beside that ring.
    fn in_place(scene: &Scene<'_>, size: Size, margin: f64) -> Option<Self> {
        let ring = ring_in_place(scene, size)?;
        let left = ring.centre.x + ring.radius + margin + GUTTER;
        let free = size.width - GUTTER - left;
        let bars = Size::new(free.min(WIDEST_BARS), size.height - 16.0);
        (free >= NARROWEST_BARS).then(|| Self {
            dial: Dial::around(&scene.view, Size::new(left - 10.0, size.height), ring.centre, ring.radius),
            bars: Rect::new(Point::new(left + free / 2.0, size.height / 2.0), bars),
        })
    }

    /// The layout that moves and shrinks the ring to make space for the bars.
    fn divided(view: &View<'_>, size: Size, margin: f64, below: f64) -> Self {
        let Size { width, height } = size;
        // Centres a ring in an area of size `room` at the drawing's top left, leaving out the first `inset` pixels of its
        // width.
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
        let bars_width = (width * 0.37).min(WIDEST_BARS);
        let inset = ((width - bars_width - height * 1.3) / 2.0).max(0.0);
        let left = width - inset - bars_width - GUTTER;
        Self {
            dial: ring(Size::new(left - 10.0, height), inset),
            bars: Rect::from_corner(Point::new(left, 8.0), Size::new(bars_width, height - 16.0)),
        }
    }
}

/// The circle that the Ring view would draw in a space of this size. `None` on a phone, where labels need more of the width.
fn ring_in_place(scene: &Scene<'_>, size: Size) -> Option<Circle> {
    let fit = Fit::new(scene.presentation.ring_room(size));
    let on_board = Dial::circle(&scene.view, fit.board.size);
    (!is_narrow(size)).then(|| Circle::new(fit.place(on_board.centre), on_board.radius * fit.scale))
}

/// The geometry of a ring without bars: where the Ring view draws it or, on a phone, centred with a radius of at most the
/// fraction `part` of the width.
pub(super) fn ring_alone(scene: &Scene<'_>, size: Size, part: f64) -> Dial {
    let in_the_middle = || Circle::new(size.centre(), (size.height * 0.36).min(size.width * part));
    let ring = ring_in_place(scene, size).unwrap_or_else(in_the_middle);
    Dial::around(&scene.view, size, ring.centre, ring.radius)
}

/// Draws the nodes on a ring. Without `has_tags`, only labels that fit into their circles are written.
pub(super) fn discs(view: &View<'_>, dial: &Dial, has_tags: bool, canvas: &mut Canvas) {
    for (node, at, radius) in dial.discs().into_iter().step_by(dial.nodes.div_ceil(MOST_DISCS) as usize) {
        let width = if has_tags { node::room_for_tag(dial, node) } else { 0.0 };
        node::labelled_disc(view, node, Circle::new(at, radius), width, canvas);
    }
}

/// The circle for the node to the left of a bar. Its left edge is at `at`, and `row` is the height of the bar's row.
pub(super) fn bar_disc(at: Point, row: f64) -> Circle {
    let radius = (row * 0.42).clamp(LETTERED.min(row * 0.48), 13.0);
    Circle::new(at.moved(radius, 0.0), radius)
}

/// Draws the circle and the name of the node that a bar belongs to, rightwards from `at`, in a row of height `row`. Returns the
/// point at which the rest of the row begins.
pub(super) fn bar_label(view: &View<'_>, node: NodeId, at: Point, row: f64, canvas: &mut Canvas) -> Point {
    let disc = bar_disc(at, row);
    let is_inside = |node| node::name_inside(view, node, disc.radius).is_some();
    let are_inside = view.setup().nodes().take(MOST_BARS).all(is_inside);
    if are_inside && view.setup().nodes().take(MOST_BARS).all(|node| bar_name(view, node) == view.label(node))
    {
        node::disc(view, node, disc, canvas);
        return at.moved(disc.radius * 2.0 + 9.0, 0.0);
    }
    // The circle is drawn even without a label: it shows the node's colour, and the reader of a figure clicks it to crash the node.
    if are_inside {
        node::disc(view, node, disc, canvas);
    } else {
        node::unnamed_disc(view, node, disc, canvas);
    }
    let at = at.moved(disc.radius * 2.0 + 4.0, 0.0);
    let width = bar_names_width(view);
    canvas.label(&Label::new(bar_name(view, node), BAR_NAME, Ink::Text), at, width);
    at.moved(width + 6.0, 0.0)
}

/// The width of the widest name beside a bar.
pub(super) fn bar_names_width(view: &View<'_>) -> f64 {
    const WIDEST: f64 = 108.0;
    view.setup()
        .nodes()
        .take(MOST_BARS)
        .map(|node| BAR_NAME.width(bar_name(view, node)))
        .fold(0.0, f64::max)
        .min(WIDEST)
}

fn bar_name<'a>(view: &View<'a>, node: NodeId) -> &'a str {
    view.name_within(node, node::FULL_NAME)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::story::{Presentation, Story};
    use crate::testing::{Run, builtin, extent, overlap};
    use crate::views::StageView;

    const OTHERS: [StageView; 2] = [StageView::GOSSIP, StageView::REBALANCING];
    /// The width of the playground's panel beside the Ring view.
    const PANEL: f64 = 296.0;

    fn playground() -> Run {
        builtin().find(|(name, _)| *name == ringside_sim::scenario::PLAYGROUND).expect("it is built in").1
    }

    fn at_the_end<T>(run: &Run, panel_share: f64, look: impl FnOnce(&Scene<'_>) -> T) -> T {
        let presentation = Presentation::default().with_ring_panel(panel_share).with_panel_apart(true);
        let story = Story::of(&run.recording);
        run.at(run.end(), |view| story.show(view, false, |scene| look(&scene.presented(presentation))))
    }

    /// Where the nodes are in a room.
    fn places(shown: StageView, scene: &Scene<'_>, room: Size) -> Vec<Point> {
        let (size, fit) = shown.fit(room);
        shown.discs(scene, size).into_iter().map(|(_, at, _)| fit.place(at)).collect()
    }

    #[test]
    fn nodes_stay_where_the_ring_view_has_them_if_the_bars_fit_beside_it() {
        let run = playground();
        for (room, panel) in [
            (Size::new(1_062.0, 540.0), PANEL),
            (Size::new(896.0, 570.0), PANEL),
            (Size::new(1_616.0, 850.0), PANEL),
            (Size::new(1_200.0, 480.0), 0.0),
        ] {
            at_the_end(&run, panel / room.width, |scene| {
                let on_the_ring = places(StageView::RING, scene, Size { width: room.width - panel, ..room });
                for shown in OTHERS {
                    let here = places(shown, scene, room);
                    let stay = here.iter().zip(&on_the_ring).filter(|(one, two)| one.distance(**two) < 1.0);
                    assert_eq!(stay.count(), 5, "{} in {room:?}: {here:?}, {on_the_ring:?}", shown.name());
                }
            });
        }
    }

    #[test]
    fn no_room_has_texts_that_overlap_or_leave_it() {
        let run = playground();
        for width in (700..1_400).step_by(50).map(f64::from) {
            for shown in OTHERS {
                let room = Size::new(width, 540.0);
                let marks = at_the_end(&run, PANEL / width, |scene| shown.draw(scene, room).unwrap().0);
                let texts: Vec<_> = marks.iter().filter_map(extent).collect();
                for (index, (text, bounds)) in texts.iter().enumerate() {
                    let covered = texts[..index].iter().find(|(_, other)| overlap(bounds, other));
                    assert_eq!(covered, None, "{} at {width}: {text}", shown.name());
                    assert!(bounds[0] >= 0.0 && bounds[2] <= width, "{} at {width}: {text}", shown.name());
                }
            }
        }
    }
}
