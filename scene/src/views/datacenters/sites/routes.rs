//! The courses of lines. Within a row of nodes, a line is an arc above the discs. Any other bends around what lies in its way.

use super::floor::Floor;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point, arrowhead};
use crate::views::ring::messages::Course;
use ringside_core::NodeId;

/// The space between a disc and the end of a line.
const RIM: f64 = 3.0;
/// How far the control points that are tried lie beside the straight line, as shares of its length.
const BENDS: [f64; 11] = [0.0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4, 0.6, -0.6, 0.9, -0.9];
/// The number of points along a course at which obstacles are looked for.
const SAMPLES: u32 = 24;
/// The costs of such a point: outside the picture, on a disc, and on a text. They compare with the pixels of a detour.
const OUTSIDE: f64 = 400.0;
const ON_A_DISC: f64 = 150.0;
const ON_A_TEXT: f64 = 40.0;

/// The course of the messages from one node to another. `None` if either is not drawn.
pub(super) fn between(floor: &Floor<'_>, from: NodeId, to: NodeId) -> Option<Course> {
    // Both directions share one course, so that a reply returns along the line of its request.
    if to < from {
        return between(floor, to, from).map(Course::reversed);
    }
    let start = Circle::new(floor.node(from)?, floor.disc + RIM);
    let end = Circle::new(floor.node(to)?, floor.disc + RIM);
    let is_level = (start.centre.y - end.centre.y).abs() < 1.0;
    Some(if is_level { arc(floor, from, start, end) } else { detour(floor, start, end) })
}

/// A cheaper course, for a message that has no line.
pub(super) fn direct(floor: &Floor<'_>, from: NodeId, to: NodeId) -> Option<Course> {
    let start = Circle::new(floor.node(from)?, floor.disc + RIM);
    let end = Circle::new(floor.node(to)?, floor.disc + RIM);
    let is_level = (start.centre.y - end.centre.y).abs() < 1.0;
    Some(if is_level { arc(floor, from, start, end) } else { bent(start, end, BENDS[1]) })
}

/// The course from a client's card to the node that it asks.
pub(super) fn from_card(floor: &Floor<'_>, card: Rect, node: NodeId) -> Option<Course> {
    /// The distance that the line keeps from the card's corners.
    const INSET: f64 = 8.0;
    let end = Circle::new(floor.node(node)?, floor.disc + RIM);
    let near = card.grown(-INSET.min(card.size.height / 2.0)).nearest(end.centre);
    let start = if floor.is_wide() {
        Point::new(card.right() + RIM, near.y)
    } else {
        Point::new(near.x, card.bottom() + RIM)
    };
    Some(detour(floor, Circle::new(start, 0.0), end))
}

/// A line with its arrowhead.
pub(super) fn arrow(course: Course, ink: Ink, width: f64) -> [Mark; 2] {
    let head = 4.0 + width * 2.5;
    let shaft = course.until(1.0 - head * 0.7 / course.from.distance(course.to).max(head));
    [shaft.mark().line_of(ink, width), arrowhead(shaft.to, course.to, head, ink)]
}

/// An arc from the top of one disc to the top of another. A longer one is higher and ends more steeply, so that arcs nest.
fn arc(floor: &Floor<'_>, node: NodeId, start: Circle, end: Circle) -> Course {
    /// The length of an arc that ends half way between the top of its disc and its side, in pixels.
    const SHORT: f64 = 70.0;
    let length = end.centre.x - start.centre.x;
    let lean = (0.8 * SHORT / length.abs()).min(0.9).copysign(length);
    let from = start.centre.polar(start.radius, lean);
    let to = end.centre.polar(end.radius, -lean);
    let highest = floor.sky(node) + from.y - (start.centre.y - start.radius);
    let height = (4.0 + length.abs() * 0.11).min(highest);
    // The middle of a curve lies half as far out as its control point.
    Course { from, control: from.towards(to, 0.5).moved(0.0, -height * 2.0), to }
}

fn bent(start: Circle, end: Circle, bend: f64) -> Course {
    let (from, to) = (start.centre, end.centre);
    let control = from.towards(to, 0.5).moved((to.y - from.y) * bend, (from.x - to.x) * bend);
    let rim = |circle: Circle| Segment::new(circle.centre, control).along(circle.radius);
    Course { from: rim(start), control, to: rim(end) }
}

/// The course that passes the fewest discs and texts, and of those the straightest.
fn detour(floor: &Floor<'_>, start: Circle, end: Circle) -> Course {
    let length = start.centre.distance(end.centre);
    let picture = Rect::new(floor.size.centre(), floor.size);
    let cost_at = |at: Point| {
        let is_end = |disc: &&Circle| disc.centre == start.centre || disc.centre == end.centre;
        let mut discs = floor.obstacles.discs.iter().filter(|disc| !is_end(disc));
        if !picture.contains(at) {
            OUTSIDE
        } else if discs.any(|disc| disc.bounds().contains(at)) {
            ON_A_DISC
        } else if floor.obstacles.texts.iter().any(|text| text.contains(at)) {
            ON_A_TEXT
        } else {
            0.0
        }
    };
    let mut best = (f64::INFINITY, bent(start, end, 0.0));
    for bend in BENDS {
        let course = bent(start, end, bend);
        // A course that swings out beyond its ends would cross the other lines of its node.
        let middle = start.centre.x.midpoint(end.centre.x);
        let beyond = ((course.control.x - middle).abs() - (start.centre.x - middle).abs()).max(0.0);
        let for_bending = bend.abs() * length * 0.5 + beyond * 2.0;
        if for_bending < best.0 {
            let samples = (0..=SAMPLES).map(|step| course.at(f64::from(step) / f64::from(SAMPLES)));
            let cost = for_bending + samples.map(cost_at).sum::<f64>();
            best = if cost < best.0 { (cost, course) } else { best };
        }
    }
    best.1
}
