//! Each part of the ring keeps to its space: lines are straight and clear of nodes and texts, and the panel stays put.

use ringside_scene::{Ink, Mark, Point, Scene, Shape, Size, StageView};

use super::Checked;
use super::lines::BOLD;

/// Sizes with the panel beside the ring, below it, and as one line.
const ROOMS: [Size; 3] = [
    Size { width: 608.0, height: 390.0 },
    Size { width: 380.0, height: 440.0 },
    Size { width: 320.0, height: 270.0 },
];

/// Checks the lines of a scene, and returns the room that the panel leaves the ring at each size.
pub(crate) fn check(scene: &Scene<'_>, checked: &mut Checked) -> [Size; 3] {
    ROOMS.map(|room| {
        let mut marks = StageView::RING.still(scene, room).marks;
        let ring = StageView::RING.inner(scene, room);
        let is_rule = |mark: &Mark| mark.stroke.is_some_and(|it| it.ink == Ink::Hair && it.width == 1.0);
        let panel = marks.split_off(marks.iter().position(is_rule).unwrap_or(marks.len()));
        for mark in marks.iter().filter(|mark| mark.stroke.is_some_and(|it| it.width == BOLD)) {
            check_line(mark, &marks, &StageView::RING.discs(scene, room), checked);
        }
        let is_in_ring = |at: Point| at.x < ring.width && at.y < ring.height;
        let are_apart =
            texts(&marks).all(|(at, ..)| is_in_ring(at)) && !texts(&panel).any(|(at, ..)| is_in_ring(at));
        checked.expect("the ring and its panel", are_apart, || format!("they mix in {room:?}"));
        ring
    })
}

fn check_line(
    line: &Mark,
    marks: &[Mark],
    discs: &[(ringside_core::NodeId, Point, f64)],
    checked: &mut Checked,
) {
    let parts = || (0..=60).map(|part| f64::from(part) / 60.0);
    let points: Vec<Point> = match &line.shape {
        Shape::Curve { from, control, to } => parts()
            .map(|part| from.towards(*control, part).towards(control.towards(*to, part), part))
            .collect(),
        Shape::Path { points, .. } => points.clone(),
        _ => return,
    };
    let under =
        discs.iter().find(|(_, centre, radius)| points.iter().any(|at| at.distance(*centre) < *radius));
    checked.expect("a line clear of nodes", under.is_none(), || format!("it passes under {under:?}"));
    let crossed = texts(marks).find(|(middle, half, _)| {
        points.iter().any(|at| (at.x - middle.x).abs() < half.width && (at.y - middle.y).abs() < half.height)
    });
    checked.expect("a line clear of texts", crossed.is_none(), || format!("it crosses {crossed:?}"));

    // Among a few large discs that are far apart, no line has a reason to bend.
    let is_far = |one: Point| {
        discs.iter().all(|(_, other, radius)| one == *other || one.distance(*other) > radius * 6.0)
    };
    let is_token = |mark: &Mark| matches!(mark.shape, Shape::Circle { centre, radius } if radius >= 9.0 && discs.iter().all(|disc| disc.1 != centre));
    if discs.iter().all(|(_, at, radius)| *radius >= 9.0 && is_far(*at)) && !marks.iter().any(is_token) {
        let length: f64 = points.windows(2).map(|ends| ends[0].distance(ends[1])).sum();
        let direct = points[0].distance(points[points.len() - 1]);
        checked.expect("a straight line", length < direct + 0.01, || format!("{line:?}"));
    }
}

/// The middle of each text, half the size of its letters, and its words.
fn texts(marks: &[Mark]) -> impl Iterator<Item = (Point, Size, &str)> {
    marks.iter().filter_map(|mark| {
        let Shape::Text { at, text, lettering } = &mark.shape else { return None };
        let half = Size { width: lettering.width(text) * 0.45, height: lettering.size * 0.4 };
        Some((lettering.middle(*at, text), half, text.as_str()))
    })
}
