//! The lines of the arrows. Straight lines can mislead: two writes that leave on one line look like a chain of nodes, and a ✕ on
//! another arrow looks like the loss of that message. So an arrow bends, or a ✕ moves, where that parts them.
//!
//! No arrow begins or arrives anywhere else for that, and none runs backwards, so the events keep their order.

use super::Picture;
use crate::draw::bow::Bow;
use crate::draw::geometry::Segment;
use crate::draw::mark::Point;
use crate::views::sequence::arrows::{Arrow, Role};
use crate::views::sequence::episodes::Tick;
use ringside_sim::MessageRecord;

/// The bends that are tried; see [`Bow::bend`]. With more, an arrow would run along a lane.
const BENDS: [f64; 11] = [0.0, 0.12, -0.12, 0.25, -0.25, 0.4, -0.4, 0.55, -0.55, 0.75, -0.75];
/// The distance that the middle of a ✕ wants from other arrows, in pixels.
const AROUND_CROSS: f64 = 10.0;
/// How far a ✕ on a wall may stand after its last place, in pixels. Its arms still cover that place.
const OVERSHOOT: f64 = 3.0;
/// The gap at which two arrows from one point can be told apart.
const BETWEEN_LINES: Gap = Gap { opening: 0.105, enough: 7.5 };
/// The gap at which an arrow that passes another one's tip does not seem to continue it.
const AROUND_TIP: Gap = Gap { opening: 0.24, enough: 26.0 };
/// The cost of any bend. It keeps arrows straight that lack only a little room.
const BEND_COST: f64 = 0.06;
/// The further cost of a bend, by its square.
const STRONG_BEND_COST: f64 = 0.35;
/// The cost of two arrows from one point that cross each other.
const TANGLE_COST: f64 = 0.3;
/// The cost of a ✕ in the middle of another arrow. It is the highest, since that picture is false and not only unclear.
const CROSS_COST: f64 = 5.0;
/// The cost of each pixel by which a ✕ moves.
const MOVE_COST: f64 = 0.003;
/// How often each arrow may give way. One arrow's bend can make room for another.
const ROUNDS: usize = 4;
/// An arrow with more rivals stays straight: no bend would part so many, and the search is quadratic in their number.
const MOST_RIVALS: usize = 16;

/// A gap between two arrows from one point.
#[derive(Clone, Copy)]
struct Gap {
    /// The pixels of gap for each pixel from that point: the sine of their angle.
    opening: f64,
    /// The pixels that suffice at any angle.
    enough: f64,
}

/// An arrow's line, and how it may change.
struct Route {
    line: Bow,
    /// The points at which the line may end, the best first. Only a ✕ has a choice.
    ends: Vec<Point>,
    has_cross: bool,
    is_request: bool,
}

impl Picture<'_, '_> {
    /// The line of each arrow.
    pub(super) fn routes(&self) -> Vec<Bow> {
        let mut routes: Vec<Route> = self.diagram.arrows.iter().map(|arrow| self.route(arrow)).collect();
        let mut messages: Vec<usize> = (0..routes.len())
            .filter(|index| matches!(self.diagram.arrows[*index].role, Role::Message(_)))
            .collect();
        // The longest arrow gives way first, since it needs the least bend to do so.
        ringside_core::order::by_number(&mut messages, |index| {
            u64::MAX - routes[*index].line.chord().length() as u64
        });
        for _ in 0..ROUNDS {
            let mut has_changed = false;
            for index in messages.iter().copied() {
                let best = best_line(&routes, index);
                has_changed |= best != routes[index].line;
                routes[index].line = best;
            }
            if !has_changed {
                break;
            }
        }
        routes.into_iter().map(|route| route.line).collect()
    }

    /// The straight route of an arrow. That of a lost message stops at the partition, or just before the receiver's lane.
    fn route(&self, arrow: &Arrow<'_>) -> Route {
        let Segment { from, to } = self.between_lanes(arrow);
        let has_cross = matches!(arrow.role, Role::Message(message) if self.is_lost(message));
        let short_by =
            |pixels: f64| to.moved(0.0, (self.half_band_height() + 3.0 + pixels).copysign(from.y - to.y));
        let wall = self.wall_before(arrow).filter(|wall| (from.y - wall.y) * (to.y - wall.y) < 0.0);
        let ends = if let Some(wall) = wall {
            // A message meets the wall at no particular time between its departure and its loss.
            let first = Point::new(wall.x.max(from.x).min(to.x), wall.y);
            let last = Point::new(to.x, wall.y);
            let straight = from.towards(to, (wall.y - from.y) / (to.y - from.y));
            let others = (1..=8).map(|eighths| first.towards(last, f64::from(eighths) / 8.0));
            [straight].into_iter().chain(others).chain([last.moved(OVERSHOOT, 0.0)]).collect()
        } else if has_cross {
            // A ✕ stays after the previous event, and between its receiver's lane and the next.
            let slack = ((to.x - self.diagram.axis.x(Tick(arrow.end.0 - 1))) / 2.0).min(AROUND_CROSS * 1.5);
            let places = [0.0, 0.12, 0.24, 0.36].map(|part| short_by(self.diagram.lanes.step * part));
            places.into_iter().flat_map(|at| [at, at.moved(-slack, 0.0)]).collect()
        } else if matches!(arrow.role, Role::Message(message) if message.travel.is_none()) {
            vec![short_by(0.0)]
        } else {
            vec![to]
        };
        // The crosses on a wall begin at their last places, so that the first to choose leaves room for the others.
        let end = wall.map_or(ends[0], |wall| Point::new(to.x, wall.y));
        Route {
            line: Bow::straight(from, end),
            ends,
            has_cross,
            is_request: matches!(arrow.role, Role::Request),
        }
    }

    /// The line from an arrow's start on its sender's lane to its end on its receiver's.
    fn between_lanes(&self, arrow: &Arrow<'_>) -> Segment {
        let lanes = &self.diagram.lanes;
        let axis = &self.diagram.axis;
        let at = |tick, party| Point::new(axis.x(tick), lanes.y(party).unwrap_or(lanes.top));
        let mut to = at(arrow.end, arrow.to);
        // In a comparison, the second run may end while a message is in flight. No event then marks the arrival, so use the time at
        // which the message is due.
        if let Role::Message(MessageRecord { fate: None, travel: Some(way), .. }) = arrow.role {
            to.x = axis.scaled_x(way.from, way.due).map_or(to.x, |due| due.max(to.x));
        }
        Segment::new(at(arrow.start, arrow.from), to)
    }
}

impl Route {
    /// The line as it leaves a node. A client's request ends where its messages begin, so they must part from it too.
    const fn outgoing(&self) -> Bow {
        if self.is_request { self.line.reversed() } else { self.line }
    }

    /// Whether the two arrows could be confused, in any of this one's shapes.
    fn is_rival_of(&self, other: &Self) -> bool {
        let reach = |end: &Point| Bow { to: *end, ..self.line }.bounds().grown(AROUND_CROSS);
        let is_near = |end: &Point| {
            other.has_cross && reach(end).contains(other.line.to)
                || self.has_cross && other.line.bounds().grown(AROUND_CROSS).contains(*end)
        };
        other.line.from != other.line.to
            && (leave_together(self.line, other.outgoing()) || self.ends.iter().any(is_near))
    }

    /// How much this arrow would be confused with another if it took `line`; 0 if not at all.
    fn confusion(&self, line: Bow, other: &Self) -> f64 {
        // Two crosses need room for the arms of both.
        let between = if self.has_cross && other.has_cross {
            lack(Segment::new(line.to, other.line.to).length(), AROUND_CROSS * 1.4)
        } else {
            0.0
        };
        let own = if self.has_cross { nearness(line.to, other.line) } else { 0.0 };
        let theirs = if other.has_cross { nearness(other.line.to, line) } else { 0.0 };
        let outgoing = other.outgoing();
        let fan = if leave_together(line, outgoing) { overlap(line, outgoing) } else { 0.0 };
        (between + own + theirs) * CROSS_COST + fan
    }
}

/// The line for one arrow that is least confused with the others as they are now.
fn best_line(routes: &[Route], index: usize) -> Bow {
    let own = &routes[index];
    let others = routes[..index].iter().chain(&routes[index + 1..]);
    let rivals: Vec<&Route> = others.filter(|other| own.is_rival_of(other)).collect();
    if rivals.len() > MOST_RIVALS {
        return own.line;
    }
    let mut best = own.line;
    let mut least = f64::INFINITY;
    for line in own.ends.iter().flat_map(|to| BENDS.map(|bend| Bow { to: *to, bend, ..own.line })) {
        let bending =
            if line.is_straight() { 0.0 } else { BEND_COST + line.bend * line.bend * STRONG_BEND_COST };
        let change = bending + Segment::new(own.ends[0], line.to).length() * MOVE_COST;
        let add = |cost: f64, other: &&Route| (cost < least).then(|| cost + own.confusion(line, other));
        if let Some(cost) = rivals.iter().try_fold(change, add).filter(|cost| *cost < least) {
            best = line;
            least = cost;
        }
    }
    best
}

/// Whether two lines leave one point, both upwards or both downwards.
fn leave_together(one: Bow, other: Bow) -> bool {
    one.from == other.from && (one.to.y - one.from.y) * (other.to.y - other.from.y) > 0.0
}

/// How closely the shorter of two lines from one point follows the longer; 0 if they part plainly.
fn overlap(one: Bow, other: Bow) -> f64 {
    let [short, long] =
        if one.chord().length() <= other.chord().length() { [one, other] } else { [other, one] };
    let lack_at = |at: Point, gap: Gap| {
        lack(long.distance(at), (Segment::new(short.from, at).length() * gap.opening).min(gap.enough))
    };
    let midway = lack_at(short.at(0.25), BETWEEN_LINES) * 0.5 + lack_at(short.at(0.5), BETWEEN_LINES) * 2.0;
    // A duplicate has the receiver of its original, so their tips may meet.
    if (short.to.y - long.to.y).abs() < 1.0 {
        return midway;
    }
    let height = short.bounds().size.height.min(long.bounds().size.height);
    let is_left = |part: f64| {
        let [own, other] =
            [short, long].map(|line| line.at_height(part * height / line.bounds().size.height).x);
        own < other
    };
    let crossing = if is_left(0.1) == is_left(1.0) { 0.0 } else { TANGLE_COST };
    let passing = lack_at(short.to, AROUND_TIP);
    midway + lack_at(short.to, BETWEEN_LINES) * 2.0 + passing * passing * 0.5 + crossing
}

/// How near a line comes to a ✕; 0 if it keeps its distance. One touch counts for more than several near misses.
fn nearness(cross: Point, line: Bow) -> f64 {
    /// The distance from the middle of a ✕ within which a line may touch its arms, in pixels.
    const TOUCHING: f64 = 7.5;
    let gap = line.distance(cross);
    lack(gap, AROUND_CROSS) + if gap < TOUCHING { 1.0 } else { 0.0 }
}

/// The fraction of the wanted width that a gap lacks.
fn lack(gap: f64, wanted: f64) -> f64 {
    (1.0 - gap / wanted).max(0.0)
}
