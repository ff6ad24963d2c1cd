//! A network partition on the ring: dashed lines (*walls*) between its sides, and a tint on every side but the largest.

use super::dial::Dial;
use super::layout::clockwise;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::views::common::course::Course;
use ringside_core::NodeId;
use std::f64::consts::{FRAC_PI_2, PI};

/// The most groups of adjacent nodes that get walls. More walls would be unreadable, so such a partition is only described in text.
const MOST_GROUPS: usize = 48;
/// The least distance between a straight wall and a disc.
const CLEARANCE: f64 = 10.0;
/// The distance of a straight wall from the discs of the smaller side, if there is room, as a share of the ring's radius.
const ROOM_FOR_LINES: f64 = 0.26;
/// How near to the centre the tip of a wedge is, as a share of the ring's radius.
const TIP: f64 = 0.62;

/// The regions of the picture that a network partition separates from its largest side.
pub(crate) struct Partition(Vec<Region>);

/// The area of the picture around a group of adjacent nodes that are on the same side of the partition.
struct Region {
    /// The region's boundary as a polyline that begins and ends outside the picture, with the region on its left.
    wall: Vec<Point>,
    /// A point of the region far outside the picture, which closes the polygon that is tinted.
    far: Point,
    /// The index of the region's tint, from 0. Regions of the same side of the partition share a tint.
    shade: usize,
}

/// Adjacent nodes that are on the same side of the partition, and the sector of the ring that they occupy, in radians.
struct Group {
    side: u32,
    nodes: Vec<NodeId>,
    start: f64,
    sweep: f64,
}

impl Partition {
    pub(crate) fn of(view: &View<'_>, dial: &Dial) -> Self {
        let groups = if view.snapshot.is_split() { groups(view, dial) } else { Vec::new() };
        let members = |side: u32| {
            groups.iter().filter(|group| group.side == side).map(|group| group.nodes.len()).sum::<usize>()
        };
        let largest = groups.iter().map(|group| group.side).max_by_key(|side| members(*side));
        let mut sides: Vec<u32> = Vec::new();
        let mut regions = Vec::new();
        for group in groups.iter().filter(|group| groups.len() <= MOST_GROUPS && Some(group.side) != largest)
        {
            let shade = sides.iter().position(|side| *side == group.side).unwrap_or(sides.len());
            sides.extend((shade == sides.len()).then_some(group.side));
            let straight = if groups.len() == 2 { straight_wall(dial, group) } else { None };
            let wall = straight.unwrap_or_else(|| wedge(dial, group));
            regions.push(Region { wall, far: dial.centre.polar(beyond(dial) * 2.0, group.middle()), shade });
        }
        Self(regions)
    }

    /// The line segments between the partition's sides, clipped to `room`.
    pub(crate) fn walls(&self, room: Rect) -> Vec<Segment> {
        self.unclipped_walls().filter_map(|wall| wall.within(room)).collect()
    }

    fn unclipped_walls(&self) -> impl Iterator<Item = Segment> {
        self.0.iter().flat_map(|region| region.wall.windows(2)).map(|ends| Segment::new(ends[0], ends[1]))
    }

    /// Tints the region of every side but the largest. Call this before drawing the ownership band, which must lie on top.
    pub(crate) fn tint(&self, room: Rect, canvas: &mut Canvas) {
        for region in &self.0 {
            let outline = room.clip(&[&region.wall[..], &[region.far]].concat());
            canvas.draw(Mark::polygon(&outline).fill(Ink::Text).faded([0.07, 0.15, 0.23][region.shade % 3]));
        }
    }

    pub(crate) fn draw_walls(&self, room: Rect, canvas: &mut Canvas) {
        let walls = self.walls(room);
        canvas.underlay(walls.into_iter().map(|wall| wall.mark().stroke(Stroke::dashed(Ink::Text, 2.0))));
    }

    /// Writes "partition" beside a wall, as near to the picture's edge as the word fits.
    pub(crate) fn name(&self, view: &View<'_>, dial: &Dial, room: Rect, canvas: &mut Canvas) {
        let walls = self.walls(room);
        let label = Label::new(view.word("partition"), Lettering::plain(dial.small).bold(), Ink::Text);
        canvas.place(&label, |placer, size| {
            let along = |part: f64| walls.iter().flat_map(move |wall| [wall.at(part), wall.at(1.0 - part)]);
            let points = [0.06, 0.12, 0.2, 0.3, 0.4].into_iter().flat_map(along);
            let around = |at| placer.around(Circle::new(at, 4.0), 0.0, size);
            placer.first_free(points.flat_map(around))
        });
    }

    /// Cuts a message's curve off at the first wall of the partition that it crosses.
    pub(crate) fn until_wall(&self, course: Course) -> Course {
        const STEPS: u32 = 48;
        let part = |step: u32| f64::from(step) / f64::from(STEPS);
        let meets = |step: &u32| {
            // The pieces overlap, since a wall may pass exactly between two of them.
            let piece = Segment::new(course.at(part(step - 1) - part(1) / 4.0), course.at(part(*step)));
            self.unclipped_walls().any(|wall| piece.meets(wall))
        };
        (1..=STEPS).find(meets).map_or(course, |step| course.until(part(step) - part(1) / 2.0))
    }
}

impl Group {
    fn middle(&self) -> f64 {
        self.start + self.sweep / 2.0
    }
}

/// A distance from the centre of the ring that lies outside the picture in every direction.
fn beyond(dial: &Dial) -> f64 {
    dial.size.width + dial.size.height
}

/// Splits the nodes, in clockwise order, into groups of adjacent nodes that are on the same side of the partition.
fn groups(view: &View<'_>, dial: &Dial) -> Vec<Group> {
    let side = |node: &NodeId| view.snapshot.side(*node);
    let mut order = dial.order();
    // Start the list where the side changes, so that no group wraps around the end of the list.
    let first = (1..order.len()).find(|at| side(&order[at - 1]) != side(&order[*at])).unwrap_or(0);
    order.rotate_left(first);
    let chunks: Vec<&[NodeId]> = order.chunk_by(|one, next| side(one) == side(next)).collect();
    let wall_after = |index: usize| {
        let last = chunks[index % chunks.len()].last().map_or(0.0, |node| dial.direction(*node));
        last + clockwise(last, dial.direction(chunks[(index + 1) % chunks.len()][0])) / 2.0
    };
    let group = |(index, nodes): (usize, &&[NodeId])| {
        let start = wall_after(index + chunks.len() - 1);
        Group {
            side: side(&nodes[0]),
            nodes: nodes.to_vec(),
            start,
            sweep: clockwise(start, wall_after(index)),
        }
    };
    chunks.iter().enumerate().map(group).collect()
}

/// A straight line that separates a group of adjacent nodes from all other nodes; `None` if no line fits between their discs.
fn straight_wall(dial: &Dial, group: &Group) -> Option<Vec<Point>> {
    let ends = [group.nodes[0], *group.nodes.last()?].map(|node| dial.direction(node));
    let across = ends[0] + clockwise(ends[0], ends[1]) / 2.0;
    let depth = |node: NodeId| dial.orbit * libm::cos(dial.direction(node) - across);
    let nearest = group.nodes.iter().copied().map(depth).fold(f64::INFINITY, f64::min) - dial.disc;
    let others = dial.order().into_iter().filter(|node| !group.nodes.contains(node));
    let farthest = others.map(depth).fold(f64::NEG_INFINITY, f64::max) + dial.disc;
    let gap = nearest - farthest;
    let foot = dial.centre.polar(nearest - (gap / 2.0).min(dial.orbit * ROOM_FOR_LINES), across);
    let end = |turn: f64| foot.polar(beyond(dial), across + turn);
    (gap >= CLEARANCE * 2.0).then(|| vec![end(-FRAC_PI_2), end(FRAC_PI_2)])
}

/// A wedge-shaped boundary around a group of adjacent nodes. It enters the ring before the first node, follows an arc inside the
/// ring, and leaves after the last node.
fn wedge(dial: &Dial, group: &Group) -> Vec<Point> {
    let pieces = (group.sweep / (PI / 4.0)).ceil().max(1.0) as u32;
    let inner = (0..=pieces).map(|piece| {
        dial.centre.polar(dial.orbit * TIP, group.start + group.sweep * f64::from(piece) / f64::from(pieces))
    });
    let outer = |angle: f64| dial.centre.polar(beyond(dial), angle);
    [outer(group.start)].into_iter().chain(inner).chain([outer(group.start + group.sweep)]).collect()
}
