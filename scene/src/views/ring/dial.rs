//! A ring as one scene lays it out: its geometry, where its nodes sit, and the headline in its middle.

use crate::draw::placer::Placer;
use crate::layout::{Layout, clockwise, direction};
use crate::mark::{Ink, Mark, Point, Shape};
use crate::story::Subject;
use crate::{Scene, Size, View, band, ring};
use ringside_core::{NodeId, hash};
use ringside_sim::MessageId;
use std::f64::consts::TAU;
use std::ops::Deref;

/// The most nodes that sit on the ring. More leave no room for their labels.
const MOST_SEATED: usize = 12;

/// A [`Layout`] whose nodes may sit on the ring, at their tokens.
#[derive(Clone, Debug)]
pub(crate) struct Dial {
    layout: Layout,
    /// In ring order. Empty if the nodes are spaced evenly.
    seats: Vec<Seat>,
    /// Takes the place of a request's quorum and clients, when the scene is about something else.
    pub(crate) headline: Option<[String; 2]>,
    /// The message that the scene is about, if it is a handoff or an exchange.
    pub(crate) message: Option<MessageId>,
    /// Whether the middle and the roles of nodes are left out. Labels and lines then take their room.
    pub(super) bare: bool,
}

#[derive(Clone, Copy, Debug)]
struct Seat {
    node: NodeId,
    token: u64,
    /// The direction of its token, moved just enough to keep discs apart.
    angle: f64,
}

impl Dial {
    /// Nodes spaced evenly, whatever their tokens.
    pub(crate) const fn even(layout: Layout) -> Self {
        Self { layout, seats: Vec::new(), headline: None, message: None, bare: false }
    }

    /// The dial of the Ring view.
    pub(crate) fn of(scene: &Scene<'_>, size: Size) -> Self {
        let radius = (size.height * 0.385).min(size.width * 0.335);
        let seated = Self::around(&scene.view, size, Point::new(size.width / 2.0, size.height / 2.0), radius);
        let dial = if seated.is_seated() { seated } else { Self::even(ring::layout(&scene.view, size)) };
        let message = if let Subject::Handoff(id) | Subject::Exchange(id) = scene.beat.subject {
            Some(id)
        } else {
            None
        };
        Self { headline: scene.headline(), message, bare: scene.presentation.bare, ..dial }
    }

    /// Nodes on a circle: at their tokens if each has one, else spaced evenly.
    pub(crate) fn around(view: &View<'_>, size: Size, centre: Point, radius: f64) -> Self {
        let nodes = view.setup().names.len() as u32;
        let half = (radius * 0.026).max(3.0);
        let disc = (radius * 0.125).clamp(11.0, 32.0).min(radius * 2.0 / f64::from(nodes)).max(1.0);
        let small = (radius * 0.02 + 9.8).clamp(11.0, 15.0);
        let layout = Layout {
            size,
            centre,
            band_outer: radius + half,
            band_inner: radius - half,
            orbit: radius,
            disc,
            around: true,
            nodes,
            small,
        };
        Self {
            layout,
            seats: seats(view, (layout.edge() * 2.0 + 3.0) / radius),
            headline: None,
            message: None,
            bare: false,
        }
    }

    /// Moves nodes that do not sit at tokens inside the band.
    pub(crate) fn inset(mut self) -> Self {
        if !self.is_seated() {
            self.layout.disc *= 0.85;
            self.layout.orbit -= self.disc + 14.0;
        }
        self
    }

    pub(crate) const fn is_seated(&self) -> bool {
        !self.seats.is_empty()
    }

    pub(crate) fn direction(&self, node: NodeId) -> f64 {
        self.seats
            .iter()
            .find(|seat| seat.node == node)
            .map_or_else(|| self.layout.direction(node), |seat| seat.angle)
    }

    pub(crate) fn node(&self, node: NodeId) -> Point {
        self.centre.polar(self.orbit, self.direction(node))
    }

    /// The nodes, clockwise.
    pub(crate) fn order(&self) -> Vec<NodeId> {
        if self.is_seated() {
            self.seats.iter().map(|seat| seat.node).collect()
        } else {
            (0..self.nodes).map(NodeId).collect()
        }
    }

    pub(crate) fn discs(&self) -> Vec<(NodeId, Point, f64)> {
        (0..self.nodes).map(NodeId).map(|node| (node, self.node(node), self.disc)).collect()
    }

    /// The direction of a position on the ring. Ranges stretch with the seats, so a key stays between the right nodes.
    pub(crate) fn angle(&self, position: u64) -> f64 {
        let count = self.seats.len();
        if count < 2 {
            return direction(position);
        }
        let next = self.seats.partition_point(|seat| seat.token < position);
        let (from, to) = (self.seats[(next + count - 1) % count], self.seats[next % count]);
        let part = position.wrapping_sub(from.token) as f64 / to.token.wrapping_sub(from.token).max(1) as f64;
        from.angle + clockwise(from.angle, to.angle) * part
    }

    /// The range after `start` up to `end`, as a band between two radii.
    pub(crate) fn range(&self, (start, end): (u64, u64), inner: f64, outer: f64) -> Mark {
        let sweep = if start == end { TAU } else { clockwise(self.angle(start), self.angle(end)) };
        Mark::new(Shape::Arc { centre: self.centre, inner, outer, start: self.angle(start), sweep })
    }

    /// The ownership band.
    pub(crate) fn band(&self, view: &View<'_>) -> Vec<Mark> {
        if !self.is_seated() {
            return band::marks(&view.snapshot.plan, view.setup(), self);
        }
        let ranges = view.snapshot.plan.ring().ranges();
        ranges
            .map(|range| {
                self.range((range.start, range.end), self.band_inner, self.band_outer)
                    .fill(Ink::Node(range.node))
            })
            .collect()
    }

    /// The places that the band and the nodes take.
    pub(crate) fn placer(&self) -> Placer {
        let mut placer = Placer::new(self.size, (self.centre, self.band_inner, self.band_outer));
        if self.nodes > ring::CROWD {
            placer.take_arc(self.centre, (self.orbit, 3.0), 0.0, TAU);
        } else {
            self.discs().into_iter().for_each(|(_, at, radius)| placer.take_disc(at, radius));
        }
        placer
    }

    pub(crate) fn hides_a_node(&self, at: Point, half: (f64, f64)) -> bool {
        (0..self.nodes).any(|node| self.covers_disc(self.node(NodeId(node)), at, half))
    }
}

impl Deref for Dial {
    type Target = Layout;

    fn deref(&self) -> &Layout {
        &self.layout
    }
}

/// The seats of all nodes, at least `apart` radians from each other; none unless each member has one token.
fn seats(view: &View<'_>, apart: f64) -> Vec<Seat> {
    let (plan, count) = (&view.snapshot.plan, view.setup().names.len());
    if count > MOST_SEATED || plan.ring().tokens().len() != plan.ring().members().len() {
        return Vec::new();
    }
    let seat = |node: NodeId| {
        let own = [Some(plan.ring()), plan.next_ring()]
            .into_iter()
            .flatten()
            .find_map(|ring| ring.tokens_of(node).next());
        // A node that is no member waits where a random token would put it.
        let token = own.map_or_else(|| hash::token(view.name(node), 0, 0), |token| token.position);
        Seat { node, token, angle: direction(token) }
    };
    let mut seats: Vec<Seat> = Vec::new();
    for seat in view.setup().nodes().map(seat) {
        seats.insert(seats.partition_point(|other| other.token < seat.token), seat);
    }
    let apart = apart.min(TAU / count as f64);
    for at in (0..count).cycle().take(count * count * 2) {
        let next = (at + 1) % count;
        let gap = seats[next].angle - seats[at].angle + if next == 0 { TAU } else { 0.0 };
        let push = (apart - gap).max(0.0) / 2.0;
        seats[at].angle -= push;
        seats[next].angle += push;
    }
    seats
}
