//! A partition on the ring: a wall between its sides, and a tint on all sides but the largest.

use super::dial::Dial;
use super::layout::clockwise;
use super::messages::Course;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use ringside_core::NodeId;
use std::f64::consts::{FRAC_PI_2, PI};

/// The most runs of neighbours that get walls. More would be unreadable, so they are only described in text.
const MOST: usize = 48;
/// The least distance between a straight wall and a disc.
const CLEARANCE: f64 = 10.0;
/// The distance of a straight wall from the discs of the smaller side, if there is room, as a share of the ring's radius.
const ROOM_FOR_LINES: f64 = 0.26;
/// How near to the centre the tip of a wedge is, as a share of the ring's radius.
const TIP: f64 = 0.62;

/// The parts of the picture that are walled off.
pub(super) struct Partition(Vec<Region>);

/// Neighbours on one side of the partition, and the part of the picture around them.
struct Region {
    /// Its wall, from beyond the picture's edge to beyond it again, with the region on its left.
    wall: Vec<Point>,
    /// A point far out in it.
    far: Point,
    /// Tells its side from the other tinted ones, from 0.
    shade: usize,
}

/// Neighbours on one side, between two directions.
struct Run {
    side: u32,
    nodes: Vec<NodeId>,
    start: f64,
    sweep: f64,
}

impl Partition {
    pub(super) fn of(view: &View<'_>, dial: &Dial) -> Self {
        let runs = if view.snapshot.is_split() { runs(view, dial) } else { Vec::new() };
        let members =
            |side: u32| runs.iter().filter(|run| run.side == side).map(|run| run.nodes.len()).sum::<usize>();
        let largest = runs.iter().map(|run| run.side).max_by_key(|side| members(*side));
        let mut sides: Vec<u32> = Vec::new();
        let mut regions = Vec::new();
        for run in runs.iter().filter(|run| runs.len() <= MOST && Some(run.side) != largest) {
            let shade = sides.iter().position(|side| *side == run.side).unwrap_or(sides.len());
            sides.extend((shade == sides.len()).then_some(run.side));
            let straight = if runs.len() == 2 { straight_wall(dial, run) } else { None };
            let wall = straight.unwrap_or_else(|| wedge(dial, run));
            regions.push(Region { wall, far: dial.centre.polar(beyond(dial) * 2.0, run.middle()), shade });
        }
        Self(regions)
    }

    /// The straight pieces of its walls, within a room.
    pub(super) fn walls(&self, room: Rect) -> Vec<Segment> {
        let pieces = self.0.iter().flat_map(|region| region.wall.windows(2));
        pieces.filter_map(|ends| Segment::new(ends[0], ends[1]).within(room)).collect()
    }

    /// Draws the tints. They belong below the band.
    pub(super) fn tint(&self, room: Rect, canvas: &mut Canvas) {
        for region in &self.0 {
            let outline = room.clip(&[&region.wall[..], &[region.far]].concat());
            canvas.draw(Mark::polygon(&outline).fill(Ink::Text).faded([0.07, 0.15, 0.23][region.shade % 3]));
        }
    }

    pub(super) fn draw_walls(&self, room: Rect, canvas: &mut Canvas) {
        canvas.underlay(
            self.walls(room).into_iter().map(|wall| wall.mark().stroke(Stroke::dashed(Ink::Text, 2.0))),
        );
    }

    /// Writes its name beside a wall, as near to the picture's edge as there is room.
    pub(super) fn name(&self, view: &View<'_>, dial: &Dial, room: Rect, canvas: &mut Canvas) {
        let walls = self.walls(room);
        let label = Label::new(view.word("partition"), Lettering::plain(dial.small).bold(), Ink::Text);
        canvas.place(&label, |placer, size| {
            let along = |part: f64| walls.iter().flat_map(move |wall| [wall.at(part), wall.at(1.0 - part)]);
            let points = [0.06, 0.12, 0.2, 0.3, 0.4].into_iter().flat_map(along);
            let around = |at| placer.around(Circle::new(at, 4.0), 0.0, size);
            placer.first_free(points.flat_map(around))
        });
    }

    /// A course as far as the first wall that it meets.
    pub(super) fn until_wall(&self, course: Course) -> Course {
        const STEPS: u32 = 48;
        let part = |step: u32| f64::from(step) / f64::from(STEPS);
        let meets = |step: &u32| {
            let piece = Segment::new(course.at(part(step - 1)), course.at(part(*step)));
            let mut walls = self.0.iter().flat_map(|region| region.wall.windows(2));
            walls.any(|ends| piece.meets(Segment::new(ends[0], ends[1])))
        };
        (1..=STEPS).find(meets).map_or(course, |step| course.until(part(step) - part(1) / 2.0))
    }
}

impl Run {
    fn middle(&self) -> f64 {
        self.start + self.sweep / 2.0
    }
}

/// A distance from the centre of the ring that lies outside the picture in every direction.
fn beyond(dial: &Dial) -> f64 {
    dial.size.width + dial.size.height
}

fn runs(view: &View<'_>, dial: &Dial) -> Vec<Run> {
    let side = |node: &NodeId| view.snapshot.side(*node);
    let mut order = dial.order();
    // Begin at a wall, so that no run wraps around the end of the list.
    let first = (1..order.len()).find(|at| side(&order[at - 1]) != side(&order[*at])).unwrap_or(0);
    order.rotate_left(first);
    let groups: Vec<&[NodeId]> = order.chunk_by(|one, next| side(one) == side(next)).collect();
    let wall_after = |index: usize| {
        let last = groups[index % groups.len()].last().map_or(0.0, |node| dial.direction(*node));
        last + clockwise(last, dial.direction(groups[(index + 1) % groups.len()][0])) / 2.0
    };
    let run = |(index, nodes): (usize, &&[NodeId])| {
        let start = wall_after(index + groups.len() - 1);
        Run {
            side: side(&nodes[0]),
            nodes: nodes.to_vec(),
            start,
            sweep: clockwise(start, wall_after(index)),
        }
    };
    groups.iter().enumerate().map(run).collect()
}

/// The straight wall between a run and all other nodes, if one passes between their discs.
fn straight_wall(dial: &Dial, run: &Run) -> Option<Vec<Point>> {
    let ends = [run.nodes[0], *run.nodes.last()?].map(|node| dial.direction(node));
    let across = ends[0] + clockwise(ends[0], ends[1]) / 2.0;
    let depth = |node: NodeId| dial.orbit * libm::cos(dial.direction(node) - across);
    let nearest = run.nodes.iter().copied().map(depth).fold(f64::INFINITY, f64::min) - dial.disc;
    let others = dial.order().into_iter().filter(|node| !run.nodes.contains(node));
    let farthest = others.map(depth).fold(f64::NEG_INFINITY, f64::max) + dial.disc;
    let gap = nearest - farthest;
    let foot = dial.centre.polar(nearest - (gap / 2.0).min(dial.orbit * ROOM_FOR_LINES), across);
    let end = |turn: f64| foot.polar(beyond(dial), across + turn);
    (gap >= CLEARANCE * 2.0).then(|| vec![end(-FRAC_PI_2), end(FRAC_PI_2)])
}

/// A wall that comes in between two nodes, follows the ring on its inner side, and goes out between two others.
fn wedge(dial: &Dial, run: &Run) -> Vec<Point> {
    let pieces = (run.sweep / (PI / 4.0)).ceil().max(1.0) as u32;
    let inner = (0..=pieces).map(|piece| {
        dial.centre.polar(dial.orbit * TIP, run.start + run.sweep * f64::from(piece) / f64::from(pieces))
    });
    let outer = |angle: f64| dial.centre.polar(beyond(dial), angle);
    [outer(run.start)].into_iter().chain(inner).chain([outer(run.start + run.sweep)]).collect()
}
