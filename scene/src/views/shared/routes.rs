//! Routing of the lines between nodes. Each line bends as little as it must to avoid the text in the ring's middle and the other
//! nodes.

use super::dial::Dial;
use crate::Size;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::Point;
use crate::views::shared::course::Course;
use ringside_core::NodeId;

/// The difference between successive bends that are tried for a line, as a share of the ring's radius.
const STEP: f64 = 0.045;
/// The number of bends that are tried to each side of the straight line.
const STEPS: i32 = 16;
/// The number of segments into which a curve is divided to check it for obstacles.
const SAMPLES: u32 = 16;
/// The least distance between the midpoints of two lines that join the same two nodes.
const LANES_APART: f64 = 26.0;
/// With more nodes than this, the discs are so small that lines need not avoid them.
const MOST_DISCS: u32 = 24;
/// The cost of a line that bends by the ring's radius. Smaller bends cost proportionally less.
const BEND_COST: f64 = 220.0;
/// The extra cost of a line that passes an obstacle too closely for a message's chip.
const TIGHT_COST: f64 = 45.0;
/// The cost of a line that no bend can keep clear of the obstacles.
const BLOCKED_COST: f64 = 400.0;
/// The cost of two lines that cross.
const CROSSING_COST: f64 = 70.0;

/// An unordered pair of nodes: the link between them, in both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Link([NodeId; 2]);

/// Which of two side-by-side lines between the same nodes a message uses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lane {
    First,
    /// The line for an unrelated message on a link that the scene's own messages also use.
    Second,
}

/// Finds curves between nodes that avoid the obstacles inside the ring.
#[derive(Clone, Copy)]
pub(crate) struct Routes<'a> {
    dial: &'a Dial,
    /// The bounding boxes of the text and the table in the ring's middle.
    middle: &'a [Rect],
    /// The lines between the sides of a network partition.
    walls: &'a [Segment],
}

struct Bend {
    /// The distance of the curve's middle from the straight line, away from the centre of the ring.
    pixels: f64,
    cost: f64,
}

impl Link {
    pub(crate) fn new(one: NodeId, other: NodeId) -> Self {
        Self([one.min(other), one.max(other)])
    }
}

impl<'a> Routes<'a> {
    pub(crate) const fn new(dial: &'a Dial, middle: &'a [Rect], walls: &'a [Segment]) -> Self {
        Self { dial, middle, walls }
    }

    /// The size of a message's chip with a short value, for which lines try to leave space.
    pub(crate) fn chip(self) -> Size {
        Size::new(self.dial.small * 3.4, self.dial.chip())
    }

    /// The curve of a link, directed from the node with the lower id to the other.
    pub(crate) fn of_link(self, Link([from, to]): Link, lane: Lane) -> Course {
        self.course(from, to, lane)
    }

    pub(crate) fn course(self, from: NodeId, to: NodeId, lane: Lane) -> Course {
        let link = Link::new(from, to);
        let first = self.bend(link, None).pixels;
        let pixels = if lane == Lane::First { first } else { self.bend(link, Some(first)).pixels };
        self.bent(from, to, pixels)
    }

    fn bent(self, from: NodeId, to: NodeId, pixels: f64) -> Course {
        let control = self.control(Link::new(from, to), pixels);
        let rim = |node: NodeId| Segment::new(self.dial.node(node), control).along(self.dial.disc + 5.0);
        Course { from: rim(from), control, to: rim(to) }
    }

    /// The total cost of these links' bends and crossings; `None` if it reaches `limit`.
    pub(crate) fn cost(self, links: &[Link], limit: f64) -> Option<f64> {
        let mut cost = 0.0;
        let mut earlier: Vec<Vec<Segment>> = Vec::new();
        for link in links {
            let bend = self.bend(*link, None);
            let pieces = self.bent(link.0[0], link.0[1], bend.pixels).pieces();
            let crosses =
                |other: &&Vec<Segment>| pieces.iter().any(|piece| other.iter().any(|it| it.meets(*piece)));
            cost += bend.cost + earlier.iter().filter(crosses).count() as f64 * CROSSING_COST;
            if cost >= limit {
                return None;
            }
            earlier.push(pieces);
        }
        (cost < limit).then_some(cost)
    }

    /// Whether no bend keeps a link's line clear of the obstacles.
    pub(crate) fn is_blocked(self, link: Link) -> bool {
        self.bend(link, None).cost >= BLOCKED_COST
    }

    /// The cheapest bend for a link's line. `taken` is the bend of a line that the link already has, from which this one keeps its
    /// distance.
    fn bend(self, link: Link, taken: Option<f64>) -> Bend {
        let steps = (0..=STEPS * 2).map(|nth| if nth % 2 == 0 { -nth / 2 } else { (nth + 1) / 2 });
        let bends = steps
            .map(|step| f64::from(step) * STEP * self.dial.orbit)
            .filter(|pixels| taken.is_none_or(|taken| (pixels - taken).abs() >= LANES_APART));
        let within = |margin: Size, extra: f64| {
            let pixels = bends.clone().find(|pixels| self.is_clear(link, *pixels, margin))?;
            Some(Bend { pixels, cost: pixels.abs() / self.dial.orbit * BEND_COST + extra })
        };
        let chip = self.chip();
        let roomy = within(Size::new(chip.width / 2.0 + 2.0, chip.height / 2.0 + 2.0), 0.0);
        let is_best = roomy.as_ref().is_some_and(|bend| bend.cost <= TIGHT_COST);
        let tight = if is_best { None } else { within(Size::new(5.0, 5.0), TIGHT_COST) };
        let best = roomy.into_iter().chain(tight).min_by(|one, other| one.cost.total_cmp(&other.cost));
        best.unwrap_or_else(|| Bend { pixels: bends.clone().next().unwrap_or(0.0), cost: BLOCKED_COST })
    }

    /// The control point of a link's curve whose midpoint lies `pixels` outwards of the straight line.
    fn control(self, Link(ends): Link, pixels: f64) -> Point {
        let [start, end] = ends.map(|node| self.dial.node(node));
        let length = Segment::new(start, end).length().max(1.0);
        let normal = Point::new((end.y - start.y) / length, (start.x - end.x) / length);
        let middle = start.towards(end, 0.5);
        let outwards =
            (middle.x - self.dial.centre.x) * normal.x + (middle.y - self.dial.centre.y) * normal.y;
        // A quadratic curve bulges half as far as its control point, hence the factor 2.
        let reach = pixels * 2.0 * if outwards < -1e-6 { -1.0 } else { 1.0 };
        middle.moved(normal.x * reach, normal.y * reach)
    }

    /// Whether a link's curve with this bend keeps `margin` away from the text in the ring's middle, the ownership band and the other
    /// nodes, and does not stray into another side of a partition.
    fn is_clear(self, link: Link, pixels: f64, margin: Size) -> bool {
        let dial = self.dial;
        let [from, to] = link.0.map(|node| dial.node(node));
        let course = Course { from, control: self.control(link, pixels), to };
        if Segment::new(course.at(0.5), dial.centre).length() > dial.band_inner - margin.height - 6.0 {
            return false;
        }
        let points: [Point; SAMPLES as usize - 1] =
            std::array::from_fn(|sample| course.at((sample + 1) as f64 / f64::from(SAMPLES)));
        let touches = |rect: &Rect| {
            let rect = rect.padded(margin.width, margin.height);
            points.windows(2).any(|ends| Segment::new(ends[0], ends[1]).crosses(rect))
        };
        let is_walled = |line: Segment| self.walls.iter().any(|wall| wall.meets(line));
        let strays = !is_walled(Segment::new(from, to))
            && points.windows(2).any(|ends| is_walled(Segment::new(ends[0], ends[1])));
        if strays || self.middle.iter().any(touches) {
            return false;
        }
        let others =
            (0..dial.nodes).map(NodeId).filter(|node| dial.nodes <= MOST_DISCS && !link.0.contains(node));
        let mut others = others.map(|node| dial.node(node));
        !others.any(|other| {
            points.iter().any(|at| Segment::new(*at, other).length() < dial.disc + margin.height)
        })
    }
}
