//! The section of the ring between a key and its last replica, drawn as a straight, magnified strip. On a ring with many tokens each
//! range is smaller than a pixel, so the ring itself cannot show which tokens select the replicas.

use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::walk;
use crate::{Size, View};
use ringside_core::Key;
use ringside_core::ring::Token;

/// The most tokens that are drawn. If a key's walk passes more, it skips nearly all of them, so they are of little interest.
const MOST: usize = 80;
/// The y coordinate of the strip's top edge. The replicas' numbers are above it.
const STRIP_TOP: f64 = 40.0;
/// The height of the strip.
const STRIP_HEIGHT: f64 = 20.0;

/// A magnified drawing of the ring from a key to its last replica, with the numbers for a caption.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The drawing.
    pub marks: Vec<Mark>,
    /// The size of the drawing, in pixels.
    pub size: Size,
    /// The number of tokens from the key's position up to and including the token of its last replica.
    pub met: usize,
    /// The magnification, compared with the whole ring drawn at this width.
    pub magnified: u64,
}

impl Stretch {
    /// Draws the ring from `key` to its last replica as a strip `width` pixels wide; `None` on a ring without nodes.
    #[must_use]
    pub fn of(view: &View<'_>, key: &Key, width: f64) -> Option<Self> {
        let ring = view.snapshot.plan.ring();
        let start = ring.position(key);
        let deciding = walk::deciding(view, key);
        let distance_from_key = |token: &Token| token.position.wrapping_sub(start);
        let reach = deciding.iter().map(distance_from_key).max()?;
        // A margin on both sides shows that the first and the last range continue.
        let margin = (reach / 8).max(1 << 40);
        let from = start.wrapping_sub(margin);
        let length = reach.saturating_add(margin.saturating_mul(2));
        let x = |position: u64| {
            let off = position.wrapping_sub(from).min(length);
            off as f64 / length as f64 * width
        };
        let tokens = ring.tokens();
        let first = tokens.partition_point(|token| token.position < from);
        let round = tokens[first..].iter().chain(&tokens[..first]);
        let met = round.clone().filter(|token| distance_from_key(token) <= reach).count();
        let mut marks = Vec::new();
        let mut left = 0.0;
        for token in round.take(MOST) {
            let beyond = token.position.wrapping_sub(from) >= length;
            let right = if beyond { width } else { x(token.position) };
            draw_range(view, token, (left, right), &mut marks);
            left = right;
            if beyond {
                break;
            }
        }
        let at = x(start);
        marks.push(
            Mark::line(Point::new(at, STRIP_TOP - 8.0), Point::new(at, STRIP_TOP + STRIP_HEIGHT + 4.0))
                .line_of(Ink::Text, 2.5),
        );
        let mut last = at;
        for (place, token) in deciding.iter().enumerate() {
            let tip = Point::new(x(token.position), STRIP_TOP);
            let badge = Point::new(tip.x.max(last + 19.0).min(width - 10.0), STRIP_TOP - 25.0);
            last = badge.x;
            marks.push(Mark::line(badge, tip).line_of(Ink::Text, 1.2));
            marks.push(Mark::circle(badge, 8.5).fill(Ink::Ground).line_of(Ink::Text, 1.4));
            marks.push(Mark::text(badge, (place + 1).to_string(), Lettering::plain(11.5).bold(), Ink::Text));
        }
        let magnified = u64::MAX / length.max(1);
        Some(Self { marks, size: Size { width, height: STRIP_TOP + STRIP_HEIGHT + 8.0 }, met, magnified })
    }
}

/// Draws the range that ends at a token, with its owner's name if that fits.
fn draw_range(view: &View<'_>, token: &Token, (left, right): (f64, f64), marks: &mut Vec<Mark>) {
    let corners = [
        (left, STRIP_TOP),
        (right, STRIP_TOP),
        (right, STRIP_TOP + STRIP_HEIGHT),
        (left, STRIP_TOP + STRIP_HEIGHT),
    ];
    let shape = Mark::polygon(&corners.map(|(x, y)| Point::new(x, y)));
    marks.push(shape.fill(Ink::Node(token.node)).line_of(Ink::Ground, 1.5));
    let name = view.label(token.node);
    let lettering = Lettering::plain(13.0).bold();
    if lettering.width(name) + 4.0 < right - left {
        let middle = Point::new(left.midpoint(right), STRIP_TOP + STRIP_HEIGHT / 2.0);
        marks.push(Mark::text(middle, name, lettering, Ink::OnNode(token.node)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::mark::Shape;
    use crate::testing::{Run, key, setup};
    use ringside_sim::Setup;

    #[test]
    fn the_walk_is_shown_with_all_that_it_passes() {
        for (nodes, vnodes) in [(5, 8), (5, 1), (200, 256)] {
            let names = (0..nodes).map(ringside_sim::names::node_name).collect();
            let run = Run::of(Setup { names, vnodes, ..setup() }, Vec::new());
            run.at(0, |view| {
                let stretch = Stretch::of(view, &key(), 320.0).expect("there are nodes");
                let badges = stretch.marks.iter().filter_map(|mark| match &mark.shape {
                    Shape::Text { text, .. } => text.parse::<u32>().ok(),
                    Shape::Arc { .. } | Shape::Circle { .. } | Shape::Path { .. } | Shape::Curve { .. } => {
                        None
                    }
                });
                assert_eq!(badges.collect::<Vec<_>>(), [1, 2, 3], "{nodes} nodes");
                assert!(stretch.met >= 3 && stretch.magnified >= 1, "{stretch:?}");
                let inside = |point: &Point| (0.0..=320.0).contains(&point.x);
                let points = stretch.marks.iter().filter_map(|mark| match &mark.shape {
                    Shape::Path { points, .. } => Some(points),
                    Shape::Arc { .. } | Shape::Circle { .. } | Shape::Text { .. } | Shape::Curve { .. } => {
                        None
                    }
                });
                assert!(points.flatten().all(inside), "{nodes} nodes");
            });
        }
    }

    #[test]
    fn on_a_large_ring_it_is_magnified_a_thousand_times() {
        let names = (0..1_000).map(ringside_sim::names::node_name).collect();
        let run = Run::of(Setup { names, vnodes: 256, ..setup() }, Vec::new());
        run.at(0, |view| {
            assert!(Stretch::of(view, &key(), 320.0).expect("there are nodes").magnified > 1_000);
        });
    }
}
