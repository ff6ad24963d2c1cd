//! Pointer interaction with a ring: the keys and nodes that can be dragged (*grips*), the line that a user draws to partition the
//! nodes, and the marks that show where a drag began.
//!
//! A *whole position* is an integer position on a ring whose size the scenario sets, as opposed to a position on the 64-bit ring.

use super::dial::Dial;
use super::layout::{clockwise, direction};
use super::partition::Partition;
use super::places;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Segment};
use crate::draw::mark::{Ink, Mark, Point, Shape, Stroke};
use crate::story::{Gesture, Scene};
use crate::views::StageView;
use crate::views::rail::Rail;
use crate::{Size, View};
use ringside_core::ring::Placement;
use ringside_core::{Key, NodeId};
use ringside_sim::NodeState;
use std::f64::consts::{PI, TAU};

/// A line that the user draws counts as crossing the ring if both its ends are at least this far from the centre, as a share of the
/// radius.
const ACROSS: f64 = 0.85;
/// The number of steps in which [`Grips::stepped`] moves a key or node around a large ring.
const STEPS_PER_TURN: u64 = 100;

/// The keys and nodes that can be dragged in a view, and the geometry for partitioning its nodes by drawing a line. Coordinates are
/// pixels of the drawing.
#[derive(Clone, Debug, PartialEq)]
pub struct Grips {
    track: Track,
    /// The number of integer positions on the ring, and how many of them make up one displayed unit; `None` on a ring without
    /// numbered positions.
    scale: Option<(u64, u64)>,
    /// The tokens that the scenario places explicitly, each with its node and its integer position.
    taken: Vec<(NodeId, u64)>,
    grips: Vec<Grip>,
    nodes: Vec<(NodeId, Point)>,
    walls: Vec<[Point; 2]>,
}

/// The path along which keys and nodes are dragged.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Track {
    Round(Circle),
    Straight(Rail),
}

/// Something that can be dragged along the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Grip {
    /// The key or node that is dragged.
    pub of: Movable,
    /// The name of the key or the node.
    pub name: String,
    /// The integer position of the key or the node's token, on a ring with numbered positions.
    pub position: u64,
    /// The centre of the key's dot or the node's disc.
    pub at: Point,
    /// The radius of that dot or disc.
    pub radius: f64,
    /// Further places at which it can be taken: each time that a straight track's picture names the key, the top left and the
    /// bottom right corner of that word.
    pub words: Vec<[Point; 2]>,
}

/// A key, or a node with its one token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Movable {
    /// A key.
    Key(Key),
    /// A node.
    Node(NodeId),
}

impl Grips {
    /// What can be dragged or partitioned in the Ring view at this size.
    #[must_use]
    pub fn of(scene: &Scene<'_>, size: Size) -> Self {
        let view = &scene.view;
        let dial = Dial::of(scene, StageView::RING.inner(scene, size));
        let walls = Partition::of(view, &dial).walls(dial.picture());
        Self {
            grips: if is_movable(view) { grips(view, &dial, view.key().into_iter()) } else { Vec::new() },
            nodes: dial.discs().into_iter().map(|(node, at, _)| (node, at)).collect(),
            walls: walls.into_iter().map(|wall| [wall.from, wall.to]).collect(),
            ..Self::empty(view, Track::of(&dial))
        }
    }

    /// What can be dragged in a figure of this size: the keys and nodes that it draws and that `movable` lists. A figure cannot be
    /// partitioned by drawing a line. `None` if the view shows no ring positions.
    #[must_use]
    pub fn among(scene: &Scene<'_>, shown: StageView, size: Size, movable: &[Movable]) -> Option<Self> {
        let mut all = shown.grips(scene, size)?;
        all.grips.retain(|grip| movable.contains(&grip.of));
        if matches!(all.track, Track::Straight(_)) {
            let marks = shown.still(scene, size).marks;
            for grip in &mut all.grips {
                grip.words = marks.iter().filter_map(|mark| word_of(mark, &grip.name)).collect();
            }
        }
        Some(all)
    }

    /// What can be dragged on a round ring: its nodes, the keys with explicit positions, and the key `further`.
    pub(crate) fn on_dial(view: &View<'_>, dial: &Dial, further: Option<&Key>) -> Self {
        let mut keys: Vec<&Key> = places::placed(view).take(places::MOST).collect();
        keys.extend(further.filter(|key| !keys.contains(key)));
        ringside_core::order::sort(&mut keys);
        Self { grips: grips(view, dial, keys.into_iter()), ..Self::empty(view, Track::of(dial)) }
    }

    /// The keys that can be dragged along a ring that is drawn as a straight line. `dots` has each key with the dot that shows it.
    pub(crate) fn on_rail<'k>(
        view: &View<'_>,
        rail: Rail,
        dots: impl Iterator<Item = (&'k Key, Circle)>,
    ) -> Self {
        let grips = dots.map(|(key, dot)| Grip::of_key(view, key, dot)).collect();
        Self { grips, ..Self::empty(view, Track::Straight(rail)) }
    }

    fn empty(view: &View<'_>, track: Track) -> Self {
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

    /// Everything that can be dragged: first the keys, then the nodes.
    #[must_use]
    pub fn all(&self) -> &[Grip] {
        &self.grips
    }

    /// The line segments that are drawn between the sides of a network partition.
    #[must_use]
    pub fn walls(&self) -> &[[Point; 2]] {
        &self.walls
    }

    /// The draggable key or node whose edge is nearest to a point, among those that contain the point or have their centre within
    /// `reach` of it, or else the key whose word is at that point.
    #[must_use]
    pub fn near(&self, at: Point, reach: f64) -> Option<&Grip> {
        let beyond = |grip: &Grip| grip.at.distance(at) - grip.radius;
        let near = self.grips.iter().filter(|grip| grip.at.distance(at) <= grip.radius.max(reach));
        let is_on =
            |[from, to]: &[Point; 2]| (from.x..=to.x).contains(&at.x) && (from.y..=to.y).contains(&at.y);
        near.min_by(|one, other| beyond(one).total_cmp(&beyond(other)))
            .or_else(|| self.grips.iter().find(|grip| grip.words.iter().any(is_on)))
    }

    /// Whether a point lies within `reach` of the ring, or of the straight track.
    #[must_use]
    pub fn is_on_track(&self, at: Point, reach: f64) -> bool {
        match self.track {
            Track::Round(Circle { centre, radius }) => (at.distance(centre) - radius).abs() <= reach,
            Track::Straight(rail) => rail.line.at(rail.turn(at)).distance(at) <= reach,
        }
    }

    /// The highest integer position on the ring; 0 on a ring without numbered positions.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.scale.map_or(0, |(size, _)| size - 1)
    }

    /// The integer ring position that a pointer at `at` selects: by its direction from the ring's centre, or by the nearest point of
    /// a straight track.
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

    /// The position that a key or node reaches after `steps` steps. A step is a hundredth of the ring, but at least one displayed
    /// unit. A node skips positions that other nodes occupy.
    #[must_use]
    pub fn stepped(&self, grip: &Grip, steps: i64) -> u64 {
        let Some((size, unit)) = self.scale else { return 0 };
        let stride = (size / unit / STEPS_PER_TURN).max(1) * unit;
        let after =
            |steps: i64| (grip.position as i64 + steps * stride as i64).rem_euclid(size as i64) as u64;
        let further = (0..=(self.grips.len() + self.taken.len()) as i64)
            .map(|more| after(steps + more * steps.signum()));
        further.into_iter().find(|at| self.is_free(&grip.of, *at)).unwrap_or(grip.position)
    }

    /// Whether a key or a node can move to an integer position. A key always can, but two nodes cannot share a position.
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
        // The ring's centre lies between the line's ends if, seen from each end, it is less than 90° away from the other end.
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
            words: Vec::new(),
        }
    }
}

/// The corners of a mark with a margin for a pointer, if the mark is the name of this key.
fn word_of(mark: &Mark, key: &str) -> Option<[Point; 2]> {
    const MARGIN: f64 = 4.0;
    let Shape::Text { at, text, lettering } = &mark.shape else { return None };
    let rect = (**text == *key).then(|| lettering.rect(*at, text).grown(MARGIN))?;
    Some([rect.corner(), Point::new(rect.right(), rect.bottom())])
}

/// Whether keys and nodes may be dragged: the ring must have numbered positions, and no node may be about to get a place on it.
fn is_movable(view: &View<'_>) -> bool {
    let is_to_come = |node| view.has_not_joined(node) || view.standing(node) == NodeState::Joining;
    view.snapshot.plan.ring().options().size().is_some() && !view.setup().nodes().any(is_to_come)
}

fn grips<'k>(view: &View<'_>, dial: &Dial, keys: impl Iterator<Item = &'k Key>) -> Vec<Grip> {
    let ring = view.snapshot.plan.ring();
    let keys =
        keys.map(|key| Grip::of_key(view, key, Circle::new(dial.key_dot(view, key), dial.small * 0.45)));
    let has_one_token = |node| {
        ring.placement() == Placement::Random && dial.tokens().filter(|token| token.node == node).count() == 1
    };
    let mut nodes: Vec<_> = dial.tokens().filter(|token| has_one_token(token.node)).collect();
    // Sort by node, not by token, so that the page's drag controls keep their order when one node passes another.
    ringside_core::order::by_number(&mut nodes, |token| token.node.0.into());
    let nodes = nodes.into_iter().map(|token| Grip {
        of: Movable::Node(token.node),
        name: view.name(token.node).to_owned(),
        position: ring.options().to_whole(token.position),
        at: token.at,
        radius: token.radius,
        words: Vec::new(),
    });
    keys.chain(nodes).collect()
}

/// Marks where a dragged key or node started. For a node, it also tints the range between the old and the new token, since that range
/// changes its owner.
pub(crate) fn draw_trace(view: &View<'_>, dial: &Dial, gesture: Gesture, canvas: &mut Canvas) {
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
