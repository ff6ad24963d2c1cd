//! Hit testing: finds the thing under the pointer.

use super::geometry::Segment;
use crate::draw::mark::{Area, Point, Thing};

/// The thing at `at`: the nearest area within reach, or the upper one of two that are equally near. A finger is less
/// exact than a mouse, so it gets `slack` pixels more.
#[must_use]
pub fn thing(areas: &[Area], at: Point, slack: f64) -> Option<&Thing> {
    let mut best: Option<(f64, &Thing)> = None;
    for area in areas {
        let distance = distance(area, at);
        if distance <= area.reach + slack && best.is_none_or(|(least, _)| distance <= least) {
            best = Some((distance, &area.thing));
        }
    }
    best.map(|(_, thing)| thing)
}

/// The distance from `at` to the line at the centre of an area, in pixels.
#[must_use]
pub fn distance(area: &Area, at: Point) -> f64 {
    Segment::new(area.from, area.to).distance(at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::NodeId;

    #[test]
    fn the_nearest_thing_in_reach_is_meant() {
        let area = |node, x: f64, to: f64| Area {
            thing: Thing::Node(NodeId(node)),
            from: Point::new(x, 0.0),
            to: Point::new(to, 0.0),
            reach: 10.0,
        };
        let areas = [area(0, 0.0, 0.0), area(1, 15.0, 100.0)];
        let at = |x, y| thing(&areas, Point::new(x, y), 0.0).cloned();
        assert_eq!(at(3.0, 4.0), Some(Thing::Node(NodeId(0))));
        assert_eq!(at(8.0, 0.0), Some(Thing::Node(NodeId(1))));
        assert_eq!(at(60.0, 9.0), Some(Thing::Node(NodeId(1))));
        assert_eq!(at(60.0, 11.0), None);
        assert_eq!(thing(&areas, Point::new(60.0, 11.0), 4.0), Some(&Thing::Node(NodeId(1))));
    }
}
