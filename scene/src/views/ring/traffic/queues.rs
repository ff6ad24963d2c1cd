//! The nodes of a ring that have a capacity. A node's *rim* shows how busy it is, and its queue stands before it, towards the
//! ring's middle.

use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Segment};
use crate::draw::mark::{Ink, Mark, Point};
use crate::facts::busy::{Busy, Utilization};
use crate::views::common::dial::Dial;
use crate::views::common::layout::Layout;
use crate::views::common::node;
use ringside_core::NodeId;

/// How far a rim reaches beyond its disc, and the width of its line.
pub(in crate::views::ring) const RIM: f64 = 4.6;
const RIM_WIDTH: f64 = 3.0;
/// The least radius of a disc that has a rim.
const SMALLEST_DISC: f64 = 6.0;
/// A queue has two columns of up to this many dots. In a longer one, a dot stands for several units.
const ROWS: usize = 10;
/// The greatest and the least distance between two dots.
const PITCHES: [f64; 2] = [7.0, 3.6];
/// The share of the ring's radius that the queues leave free in its middle.
const MIDDLE: f64 = 0.2;

/// The rims and queues of a ring.
pub(super) struct Queues {
    lanes: Vec<Lane>,
    /// The distance between two dots, and the number of rows in a full queue.
    pitch: f64,
    rows: usize,
}

/// One node, with the place of its queue.
struct Lane {
    busy: Busy,
    disc: Circle,
    /// The number of dots in its queue.
    dots: usize,
}

impl Queues {
    /// `None` if the nodes are too many or too small.
    pub(super) fn of(view: &View<'_>, dial: &Dial, utilization: &Utilization) -> Option<Self> {
        if dial.nodes > Layout::WITH_VALUES || dial.disc < SMALLEST_DISC {
            return None;
        }
        let (pitch, rows) = spacing(dial, &utilization.nodes);
        let units_per_dot = utilization.queue_length.div_ceil(2 * rows).max(1);
        let lane = |busy: &Busy| Lane {
            busy: *busy,
            disc: Circle::new(dial.node(busy.node), node::radius(view, dial, busy.node)),
            dots: busy.queued.div_ceil(units_per_dot).min(2 * rows),
        };
        Some(Self { lanes: utilization.nodes.iter().map(lane).collect(), pitch, rows })
    }

    pub(super) fn has(&self, node: NodeId) -> bool {
        self.lanes.iter().any(|lane| lane.busy.node == node)
    }

    /// The circles that cover the rims and the full queues. Other parts keep clear of them, so that none moves as a queue grows.
    pub(super) fn room(&self, dial: &Dial) -> Vec<Circle> {
        let of_lane = |lane: &Lane| {
            let rows = (0..self.rows).map(|row| Circle::new(self.row(dial, lane, row), self.pitch));
            rows.chain([lane.disc.grown(RIM)]).collect::<Vec<_>>()
        };
        self.lanes.iter().flat_map(of_lane).collect()
    }

    pub(super) fn has_dots(&self) -> bool {
        self.lanes.iter().any(|lane| lane.dots > 0)
    }

    /// Whether a circle touches the dots of a queue.
    pub(super) fn touch(&self, dial: &Dial, circle: Circle) -> bool {
        let is_near = |row: Point| row.distance(circle.centre) < circle.radius + self.pitch;
        self.lanes.iter().any(|lane| (0..lane.dots.div_ceil(2)).any(|row| is_near(self.row(dial, lane, row))))
    }

    pub(super) fn draw(&self, dial: &Dial, canvas: &mut Canvas) {
        for lane in &self.lanes {
            canvas.draw_all(node::rim(lane.disc.grown(RIM - RIM_WIDTH / 2.0), RIM_WIDTH, lane.busy));
            let inwards = Segment::new(lane.disc.centre, dial.centre);
            let ahead = inwards.along(self.pitch / 2.0);
            let across = Point::new(lane.disc.centre.y - ahead.y, ahead.x - lane.disc.centre.x);
            for index in 0..lane.dots {
                let side = if index % 2 == 0 { 1.0 } else { -1.0 };
                let at = self.row(dial, lane, index / 2).moved(side * across.x, side * across.y);
                canvas.draw(dot(at, self.pitch * 0.4));
            }
        }
        self.room(dial).into_iter().for_each(|circle| canvas.placer().take_disc(circle));
    }

    fn row(&self, dial: &Dial, lane: &Lane, row: usize) -> Point {
        Segment::new(lane.disc.centre, dial.centre).along(dial.disc + RIM + self.pitch * (row as f64 + 1.0))
    }
}

/// The distance between two dots and the number of rows with which no two full queues meet.
fn spacing(dial: &Dial, nodes: &[Busy]) -> (f64, usize) {
    let places: Vec<Point> = nodes.iter().map(|busy| dial.node(busy.node)).collect();
    let pairs =
        places.iter().enumerate().flat_map(|(index, one)| places[..index].iter().map(|it| it.distance(*one)));
    let nearest = pairs.fold(dial.orbit * 2.0, f64::min);
    // Queues converge, and two that are this near the middle are just a little more than their width apart.
    let length = |pitch: f64| {
        let innermost = (dial.orbit * pitch * 2.4 / nearest).max(dial.orbit * MIDDLE);
        dial.orbit - dial.disc - RIM - innermost
    };
    let [widest, narrowest] = PITCHES;
    let pitch = (length(widest) / ROWS as f64).clamp(narrowest, widest);
    (pitch, ((length(pitch) / pitch + 0.01) as usize).clamp(1, ROWS))
}

/// A unit of work in a queue.
pub(in crate::views::ring) fn dot(at: Point, radius: f64) -> Mark {
    Mark::circle(at, radius).fill(Ink::Text)
}
