//! The places at which a ring can be touched, and the trace that a drag leaves in it.

use super::dial::Dial;
use super::layers;
use super::layout::{clockwise, direction};
use super::partition::Partition;
use super::places;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Segment};
use crate::draw::mark::{Ink, Mark, Point, Stroke};
use crate::story::{Gesture, Scene};
use crate::views::StageView;
use crate::views::rail::Rail;
use crate::{Size, View};
use ringside_core::ring::Placement;
use ringside_core::{Key, NodeId};
use std::f64::consts::{PI, TAU};

/// A line counts as drawn across the ring once both its ends are this far from the centre, as a share of the radius.
const ACROSS: f64 = 0.85;

/// What can be dragged and cut in a view, in the pixels of its drawing.
#[derive(Clone, Debug, PartialEq)]
pub struct Grips {
    track: Track,
    /// The number of whole positions, and how many of them count as 1; `None` on a ring without positions.
    scale: Option<(u64, u64)>,
    /// The whole positions of the placed tokens.
    taken: Vec<(NodeId, u64)>,
    grips: Vec<Grip>,
    nodes: Vec<(NodeId, Point)>,
    walls: Vec<[Point; 2]>,
}

/// What grips move along.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Track {
    Round(Circle),
    Straight(Rail),
}

/// Something that can be dragged along the ring.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Grip {
    /// What it is.
    pub of: Movable,
    /// The name of the key or the node.
    pub name: String,
    /// Its whole position.
    pub position: u64,
    /// Where it is drawn.
    pub at: Point,
    /// The radius that it is drawn with.
    pub radius: f64,
}

/// A key, or a node with its one token.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Movable {
    /// A key.
    Key(Key),
    /// A node.
    Node(NodeId),
}

impl Grips {
    /// The grips of the Ring view at this size.
    #[must_use]
    pub fn of(scene: &Scene<'_>, size: Size) -> Self {
        let view = &scene.view;
        let dial = Dial::of(scene, StageView::RING.inner(scene, size));
        let walls = Partition::of(view, &dial).walls(layers::room(&dial));
        Self {
            grips: if is_movable(view) { grips(view, &dial, view.key().into_iter()) } else { Vec::new() },
            nodes: dial.discs().into_iter().map(|(node, at, _)| (node, at)).collect(),
            walls: walls.into_iter().map(|wall| [wall.from, wall.to]).collect(),
            ..Self::none(view, Track::of(&dial))
        }
    }

    /// The grips of a figure at this size: the keys and nodes that it draws, among those that its reader may move. It cannot be cut.
    /// `None` if the view shows no positions.
    #[must_use]
    pub fn among(scene: &Scene<'_>, shown: StageView, size: Size, movable: &[Movable]) -> Option<Self> {
        let mut all = shown.grips(scene, size)?;
        all.grips.retain(|grip| movable.contains(&grip.of));
        Some(all)
    }

    /// The nodes of a dial, the placed keys, and a `further` key.
    pub(crate) fn on_dial(view: &View<'_>, dial: &Dial, further: Option<&Key>) -> Self {
        let mut keys: Vec<&Key> = places::placed(view).take(places::MOST).collect();
        keys.extend(further.filter(|key| !keys.contains(key)));
        keys.sort();
        Self { grips: grips(view, dial, keys.into_iter()), ..Self::none(view, Track::of(dial)) }
    }

    /// These keys on a straight track, each with its dot.
    pub(crate) fn on_rail<'k>(
        view: &View<'_>,
        rail: Rail,
        dots: impl Iterator<Item = (&'k Key, Circle)>,
    ) -> Self {
        let grips = dots.map(|(key, dot)| Grip::of_key(view, key, dot)).collect();
        Self { grips, ..Self::none(view, Track::Straight(rail)) }
    }

    fn none(view: &View<'_>, track: Track) -> Self {
        let options = view.snapshot.plan.ring().options();
        Self {
            track,
            scale: options.size().map(|size| (size, options.unit())),
            taken: options.tokens().filter_map(|(name, at)| Some((view.setup().node(name)?, at))).collect(),
            grips: Vec::new(),
            nodes: Vec::new(),
            walls: Vec::new(),
        }
    }

    /// The keys, then the nodes.
    #[must_use]
    pub fn all(&self) -> &[Grip] {
        &self.grips
    }

    /// The straight pieces of a partition's walls.
    #[must_use]
    pub fn walls(&self) -> &[[Point; 2]] {
        &self.walls
    }

    /// The grip whose rim is nearest to a point, if the point is on it or within `reach` of its middle.
    #[must_use]
    pub fn near(&self, at: Point, reach: f64) -> Option<&Grip> {
        let beyond = |grip: &Grip| grip.at.distance(at) - grip.radius;
        let near = self.grips.iter().filter(|grip| grip.at.distance(at) <= grip.radius.max(reach));
        near.min_by(|one, other| beyond(one).total_cmp(&beyond(other)))
    }

    /// Whether a point lies within `reach` of the ring, or of the straight track.
    #[must_use]
    pub fn is_on_track(&self, at: Point, reach: f64) -> bool {
        match self.track {
            Track::Round(Circle { centre, radius }) => (at.distance(centre) - radius).abs() <= reach,
            Track::Straight(rail) => rail.line.at(rail.turn(at)).distance(at) <= reach,
        }
    }

    /// The last whole position.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.scale.map_or(0, |(size, _)| size - 1)
    }

    /// The whole position in the direction of a point or, on a straight track, level with it.
    #[must_use]
    pub fn position_towards(&self, at: Point) -> u64 {
        let Some((size, unit)) = self.scale else { return 0 };
        let count = (size / unit) as f64;
        match self.track {
            Track::Round(Circle { centre, .. }) => {
                let turn = clockwise(0.0, libm::atan2(at.x - centre.x, centre.y - at.y)) / TAU;
                libm::round(turn * count) as u64 * unit % size
            }
            Track::Straight(rail) => (rail.turn(at) * count).min(count - 1.0) as u64 * unit,
        }
    }

    /// The position that lies `steps` hundredths of a turn from a grip, or that many positions on a smaller ring. A node passes over
    /// the other nodes.
    #[must_use]
    pub fn stepped(&self, grip: &Grip, steps: i64) -> u64 {
        let Some((size, unit)) = self.scale else { return 0 };
        let stride = (size / unit / 100).max(1) * unit;
        let after =
            |steps: i64| (grip.position as i64 + steps * stride as i64).rem_euclid(size as i64) as u64;
        let further = (0..=(self.grips.len() + self.taken.len()) as i64)
            .map(|more| after(steps + more * steps.signum()));
        further.into_iter().find(|at| self.is_free(&grip.of, *at)).unwrap_or(grip.position)
    }

    /// Whether a key or a node can go to a whole position. No two nodes share one.
    #[must_use]
    pub fn is_free(&self, what: &Movable, position: u64) -> bool {
        let is_other_node = |grip: &&Grip| matches!(grip.of, Movable::Node(_)) && grip.of != *what;
        let is_others = |(node, at): &(NodeId, u64)| *at == position && Movable::Node(*node) != *what;
        matches!(what, Movable::Key(_))
            || self.grips.iter().filter(is_other_node).all(|grip| grip.position != position)
                && !self.taken.iter().any(is_others)
    }

    /// The nodes on the smaller side of a line; `None` unless the line runs right across the ring, with nodes on both sides.
    #[must_use]
    pub fn side_of(&self, [from, to]: [Point; 2]) -> Option<Vec<NodeId>> {
        let Track::Round(Circle { centre, radius }) = self.track else { return None };
        let is_outside = |end: Point| end.distance(centre) >= radius * ACROSS;
        // The centre lies between the ends if neither of them points away from it.
        let faces = |end: Point, other: Point| {
            (other.x - end.x) * (centre.x - end.x) + (other.y - end.y) * (centre.y - end.y) > 0.0
        };
        let is_across = is_outside(from) && is_outside(to) && faces(from, to) && faces(to, from);
        let is_left = |at: Point| (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x);
        let side = |left: bool| -> Vec<NodeId> {
            self.nodes.iter().filter(|(_, at)| is_left(*at) == left).map(|(node, _)| *node).collect()
        };
        let smaller = [side(true), side(false)].into_iter().min_by_key(Vec::len)?;
        (is_across && !smaller.is_empty()).then_some(smaller)
    }
}

impl Track {
    fn of(dial: &Dial) -> Self {
        Self::Round(Circle::new(dial.centre, dial.orbit))
    }
}

impl Grip {
    fn of_key(view: &View<'_>, key: &Key, dot: Circle) -> Self {
        Self {
            of: Movable::Key(key.clone()),
            name: key.as_str().to_owned(),
            position: view.snapshot.plan.ring().options().to_whole(view.position_of(key)),
            at: dot.centre,
            radius: dot.radius,
        }
    }
}

/// Whether the ring has positions, and is the one that a cluster of all its nodes would begin with.
fn is_movable(view: &View<'_>) -> bool {
    let ring = view.snapshot.plan.ring();
    ring.options().size().is_some() && ring.members().len() == view.setup().names.len()
}

fn grips<'k>(view: &View<'_>, dial: &Dial, keys: impl Iterator<Item = &'k Key>) -> Vec<Grip> {
    let ring = view.snapshot.plan.ring();
    let keys =
        keys.map(|key| Grip::of_key(view, key, Circle::new(dial.key_dot(view, key), dial.small * 0.45)));
    let has_one_token = |node| {
        ring.placement() == Placement::Random && dial.tokens().filter(|token| token.node == node).count() == 1
    };
    let mut nodes: Vec<_> = dial.tokens().filter(|token| has_one_token(token.node)).collect();
    // The order of their controls must not change when one node passes another.
    ringside_core::order::by_number(&mut nodes, |token| token.node.0.into());
    let nodes = nodes.into_iter().map(|token| Grip {
        of: Movable::Node(token.node),
        name: view.name(token.node).to_owned(),
        position: ring.options().to_whole(token.position),
        at: token.at,
        radius: token.radius,
    });
    keys.chain(nodes).collect()
}

/// Draws where a dragged key or node was. For a node, it also marks the range between there and its token, which changes its owner.
pub(super) fn draw_trace(view: &View<'_>, dial: &Dial, gesture: Gesture, canvas: &mut Canvas) {
    let (from, radius) = match gesture {
        Gesture::Key(from) => (from, dial.small * 0.5),
        Gesture::Node { node, from, .. } => {
            let to = view.snapshot.plan.ring().tokens_of(node).next().map_or(from, |token| token.position);
            let passed =
                if clockwise(direction(from), direction(to)) <= PI { (from, to) } else { (to, from) };
            let range = dial.range(passed, dial.band_inner - 7.0, dial.band_outer + 7.0);
            canvas.underlay((from != to).then(|| range.fill(Ink::Node(node)).faded(0.3)));
            (from, dial.disc * 0.66)
        }
        Gesture::Cut | Gesture::Lookup => return,
    };
    let at = dial.on_band(from);
    if dial.discs().iter().all(|(_, disc, _)| Segment::new(*disc, at).length() > dial.disc) {
        canvas.underlay([Mark::circle(at, radius).stroke(Stroke::dashed(Ink::Muted, 1.2))]);
    }
}
