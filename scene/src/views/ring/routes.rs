//! The lines between nodes. A line is straight, unless it must avoid a node or another line of the same pair.

use crate::draw::geometry::{Circle, Segment};
use crate::draw::mark::Point;
use crate::views::common::course::{Course, Link};
use crate::views::common::dial::Dial;
use crate::views::common::layout::CROWD;
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::NodeId;

/// The difference between successive bends that are tried for a line, as a share of the ring's radius.
const STEP: f64 = 0.04;
/// The number of bends that are tried.
const STEPS: u32 = 20;
/// The distance between the midpoints of two lines that join the same two nodes.
const LANES_APART: f64 = 26.0;
/// The distance between a disc and the ends of its lines.
const RIM: f64 = 5.0;
/// The distance that a line keeps from the disc of another node.
const CLEARANCE: f64 = 8.0;
/// The least length of a line. Between two discs that nearly touch, a straight one would not even have room for its arrowhead.
const SHORTEST: f64 = 30.0;

/// Which of two side-by-side lines between the same nodes a message uses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lane {
    First,
    /// The line for an unrelated message on a link that the scene's own messages also use.
    Second,
}

pub(super) struct Routes<'a> {
    dial: &'a Dial,
    /// The discs that lines avoid. The dots of a crowd are not among them.
    discs: Vec<Circle>,
}

impl<'a> Routes<'a> {
    pub(super) fn new(view: &View<'_>, dial: &'a Dial) -> Self {
        let radius = node::largest_half_width(view, dial.disc);
        let nodes = if dial.nodes <= CROWD { dial.discs() } else { Vec::new() };
        let further = dial.further().map(|token| Circle::new(token.at, token.radius));
        Self {
            dial,
            discs: nodes.into_iter().map(|(_, at, _)| Circle::new(at, radius)).chain(further).collect(),
        }
    }

    /// The size of a message's chip with a short value.
    pub(super) fn chip(&self) -> Size {
        Size::new(self.dial.small * 3.4, self.dial.chip())
    }

    /// The curve of a link, directed from the node with the lower id to the other.
    pub(super) fn of_link(&self, Link([from, to]): Link, lane: Lane) -> Course {
        self.course(from, to, lane)
    }

    /// The curve that bends least towards the ring's centre and is clear of the other nodes.
    pub(super) fn course(&self, from: NodeId, to: NodeId, lane: Lane) -> Course {
        let ends = [from, to].map(|node| self.dial.node(node));
        let is_clear = |bend: &f64| {
            let pieces = self.bent(from, to, *bend).pieces();
            let is_apart =
                |disc: &Circle| pieces.iter().all(|it| it.distance(disc.centre) >= disc.radius + CLEARANCE);
            pieces.iter().map(|piece| piece.length()).sum::<f64>() >= SHORTEST
                && self.discs.iter().filter(|disc| !ends.contains(&disc.centre)).all(is_apart)
        };
        let bend = |step: u32| f64::from(step) * STEP * self.dial.orbit;
        let first = (0..STEPS).map(bend).find(is_clear).unwrap_or(self.dial.orbit / 2.0);
        self.bent(from, to, if lane == Lane::First { first } else { first + LANES_APART })
    }

    pub(super) fn straight(&self, from: NodeId, to: NodeId) -> Course {
        self.bent(from, to, 0.0)
    }

    /// The curve whose midpoint lies `bend` pixels from the straight line, towards the ring's centre.
    fn bent(&self, from: NodeId, to: NodeId, bend: f64) -> Course {
        let dial = self.dial;
        let [start, end] = Link::new(from, to).0.map(|node| dial.node(node));
        let length = start.distance(end).max(1.0);
        let normal = Point::new((end.y - start.y) / length, (start.x - end.x) / length);
        let middle = start.towards(end, 0.5);
        let outwards = (middle.x - dial.centre.x) * normal.x + (middle.y - dial.centre.y) * normal.y;
        // A quadratic curve bulges half as far as its control point, hence the factor 2.
        let reach = bend * if outwards < -1e-6 { 2.0 } else { -2.0 };
        let control = middle.moved(normal.x * reach, normal.y * reach);
        let rim = |node: NodeId| Segment::new(dial.node(node), control).along(dial.disc + RIM);
        Course { from: rim(from), control, to: rim(to) }
    }
}
