//! Routes the lines of messages and requests as curves. Between nodes of one row, a line is an arc above the discs. Any other line
//! bends around the nodes and texts in its way.

use super::floor::Floor;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::mark::{Ink, Mark, Point, arrowhead};
use crate::views::common::course::Course;
use ringside_core::NodeId;

/// The space between a node's disc and the end of a line, in pixels.
const RIM: f64 = 3.0;
/// The bends that are tried for a line. Each is the sideways offset of the curve's control point, as a fraction of
/// the line's length.
const BENDS: [f64; 11] = [0.0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4, 0.6, -0.6, 0.9, -0.9];
/// The number of intervals at which a candidate curve is sampled for obstacles.
const SAMPLES: u32 = 24;
/// The cost of each sample of a curve that lies outside the picture. Routing costs are in pixels of detour.
const OUTSIDE: f64 = 400.0;
/// The cost of each sample of a curve that lies on a node's disc.
const ON_A_DISC: f64 = 150.0;
/// The cost of each sample of a curve that lies on a text.
const ON_A_TEXT: f64 = 40.0;

/// The curve for messages from one node to another, routed around obstacles. `None` if either node is not drawn.
pub(super) fn between(floor: &Floor<'_>, from: NodeId, to: NodeId) -> Option<Course> {
    // Both directions share one curve, so that a reply returns along the line of its request.
    if to < from {
        return between(floor, to, from).map(Course::reversed);
    }
    arc_or(floor, from, to, |start, end| detour(floor, start, end))
}

/// The curve for a message that is drawn as a moving dot without a line. It ignores obstacles, which makes it faster to compute.
pub(super) fn direct(floor: &Floor<'_>, from: NodeId, to: NodeId) -> Option<Course> {
    arc_or(floor, from, to, |start, end| bent(start, end, BENDS[1]))
}

/// The arc between two nodes of the same row, or else the curve that `across_rows` makes between their discs.
fn arc_or(
    floor: &Floor<'_>,
    from: NodeId,
    to: NodeId,
    across_rows: impl FnOnce(Circle, Circle) -> Course,
) -> Option<Course> {
    let start = Circle::new(floor.node(from)?, floor.disc + RIM);
    let end = Circle::new(floor.node(to)?, floor.disc + RIM);
    let is_level = (start.centre.y - end.centre.y).abs() < 1.0;
    Some(if is_level { arc(floor, from, start, end) } else { across_rows(start, end) })
}

/// The curve from a client's request card to the node that receives the request.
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

/// The marks of an arrow along a curve: its shaft and its head.
pub(super) fn arrow(course: Course, ink: Ink, width: f64) -> [Mark; 2] {
    let head = 4.0 + width * 2.5;
    let shaft = course.until(1.0 - head * 0.7 / course.from.distance(course.to).max(head));
    [shaft.mark().line_of(ink, width), arrowhead(shaft.to, course.to, head, ink)]
}

/// An arc from the top of one node's disc to the top of another. A longer arc is higher and ends more steeply, so that arcs nest.
fn arc(floor: &Floor<'_>, node: NodeId, start: Circle, end: Circle) -> Course {
    /// The distance between two nodes, in pixels, at which their arc meets each disc about 45° from the top.
    const SHORT: f64 = 70.0;
    let length = end.centre.x - start.centre.x;
    let lean = (0.8 * SHORT / length.abs()).min(0.9).copysign(length);
    let from = start.centre.polar(start.radius, lean);
    let to = end.centre.polar(end.radius, -lean);
    let highest = floor.headroom(node) + from.y - (start.centre.y - start.radius);
    let height = (4.0 + length.abs() * 0.11).min(highest);
    // A quadratic curve rises half as high as its control point, so the control point is at twice the arc's height.
    Course { from, control: from.towards(to, 0.5).moved(0.0, -height * 2.0), to }
}

/// A curve between the rims of two circles. `bend` is the sideways offset of its control point, as a fraction of
/// the distance between the centres.
fn bent(start: Circle, end: Circle, bend: f64) -> Course {
    let from = start.centre;
    let to = end.centre;
    let control = from.towards(to, 0.5).moved((to.y - from.y) * bend, (from.x - to.x) * bend);
    let rim = |circle: Circle| Segment::new(circle.centre, control).along(circle.radius);
    Course { from: rim(start), control, to: rim(end) }
}

/// The curve with the lowest cost, which adds up the discs and texts that the curve crosses and how far it bends.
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
        // A curve that swings sideways beyond its ends costs extra, since it would cross the other lines of the same node.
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
