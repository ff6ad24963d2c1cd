//! Rectangles, circles and straight lines, in pixels.

use super::mark::{Mark, Point, Shape};
use crate::Size;

/// An upright rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Rect {
    pub(crate) centre: Point,
    pub(crate) size: Size,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Circle {
    pub(crate) centre: Point,
    pub(crate) radius: f64,
}

/// A straight line.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Segment {
    pub(crate) from: Point,
    pub(crate) to: Point,
}

impl Size {
    pub(crate) const fn new(width: f64, height: f64) -> Self {
        Self { width, height }
    }

    pub(crate) const fn centre(self) -> Point {
        Point::new(self.width / 2.0, self.height / 2.0)
    }

    /// The size at which to lay out a drawing so that it has this size after being scaled by `scale`.
    pub(crate) const fn before_scaling(self, scale: f64) -> Self {
        Self::new(self.width / scale, self.height / scale)
    }
}

impl Rect {
    pub(crate) const fn new(centre: Point, size: Size) -> Self {
        Self { centre, size }
    }

    /// A rectangle without an area.
    pub(crate) const fn point(at: Point) -> Self {
        Self::new(at, Size::new(0.0, 0.0))
    }

    pub(crate) const fn square(centre: Point, side: f64) -> Self {
        Self::new(centre, Size::new(side, side))
    }

    /// The rectangle with this top left corner.
    pub(crate) fn from_corner(corner: Point, size: Size) -> Self {
        Self::new(corner.moved(size.width / 2.0, size.height / 2.0), size)
    }

    /// The rectangle with these opposite corners.
    pub(crate) fn between(one: Point, other: Point) -> Self {
        Self::new(one.towards(other, 0.5), Size::new((one.x - other.x).abs(), (one.y - other.y).abs()))
    }

    /// The smallest rectangle around some points.
    pub(crate) fn around(points: &[Point]) -> Self {
        let first = points.first().copied().unwrap_or_default();
        let low = points.iter().fold(first, |low, at| Point::new(low.x.min(at.x), low.y.min(at.y)));
        let high = points.iter().fold(first, |high, at| Point::new(high.x.max(at.x), high.y.max(at.y)));
        Self::between(low, high)
    }

    /// The box of a text; `None` for other marks.
    pub(crate) fn of_text(mark: &Mark) -> Option<Self> {
        let Shape::Text { at, text, lettering } = &mark.shape else { return None };
        Some(lettering.rect(*at, text))
    }

    pub(crate) const fn left(self) -> f64 {
        self.centre.x - self.size.width / 2.0
    }

    pub(crate) const fn right(self) -> f64 {
        self.centre.x + self.size.width / 2.0
    }

    pub(crate) const fn top(self) -> f64 {
        self.centre.y - self.size.height / 2.0
    }

    pub(crate) const fn bottom(self) -> f64 {
        self.centre.y + self.size.height / 2.0
    }

    /// The top left corner.
    pub(crate) const fn corner(self) -> Point {
        Point::new(self.left(), self.top())
    }

    /// The corners, clockwise from the top left.
    pub(crate) const fn corners(self) -> [Point; 4] {
        [
            self.corner(),
            Point::new(self.right(), self.top()),
            Point::new(self.right(), self.bottom()),
            Point::new(self.left(), self.bottom()),
        ]
    }

    pub(crate) const fn area(self) -> f64 {
        self.size.width * self.size.height
    }

    /// Larger by `sides` on the left and on the right, and by `ends` above and below.
    pub(crate) const fn padded(self, sides: f64, ends: f64) -> Self {
        Self::new(self.centre, Size::new(self.size.width + sides * 2.0, self.size.height + ends * 2.0))
    }

    /// Larger by `margin` all round.
    pub(crate) const fn grown(self, margin: f64) -> Self {
        self.padded(margin, margin)
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        (self.centre.y - other.centre.y).abs() * 2.0 < self.size.height + other.size.height
            && (self.centre.x - other.centre.x).abs() * 2.0 < self.size.width + other.size.width
    }

    /// Whether a point lies inside it or on its edge.
    pub(crate) fn contains(self, point: Point) -> bool {
        (point.y - self.centre.y).abs() * 2.0 <= self.size.height
            && (point.x - self.centre.x).abs() * 2.0 <= self.size.width
    }

    /// The area of the intersection with another rectangle.
    pub(crate) fn shared_area(self, other: Self) -> f64 {
        let width = self.right().min(other.right()) - self.left().max(other.left());
        let height = self.bottom().min(other.bottom()) - self.top().max(other.top());
        width.max(0.0) * height.max(0.0)
    }

    /// The point of this rectangle that is nearest to `point`.
    pub(crate) fn nearest(self, point: Point) -> Point {
        Point::new(point.x.max(self.left()).min(self.right()), point.y.max(self.top()).min(self.bottom()))
    }

    /// The distance from this rectangle to `point`; 0 for a point inside.
    pub(crate) fn distance(self, point: Point) -> f64 {
        Segment::new(self.nearest(point), point).length()
    }

    /// The same rectangle, moved as little as possible to lie within `room`.
    pub(crate) fn kept_within(self, room: Self) -> Self {
        let centres = room.padded(-self.size.width / 2.0, -self.size.height / 2.0);
        let x = self.centre.x.min(centres.right()).max(centres.left());
        let y = self.centre.y.min(centres.bottom()).max(centres.top());
        Self::new(Point::new(x, y), self.size)
    }

    /// The part of a polygon that lies within this rectangle.
    pub(crate) fn clip(self, polygon: &[Point]) -> Vec<Point> {
        Self::DEPTHS.into_iter().fold(polygon.to_vec(), |points, depth| {
            let mut kept = Vec::new();
            for (from, to) in points.iter().zip(points.iter().cycle().skip(1)) {
                let here = depth(self, *from);
                let there = depth(self, *to);
                kept.extend((here >= 0.0).then_some(*from));
                kept.extend((here * there < 0.0).then(|| from.towards(*to, here / (here - there))));
            }
            kept
        })
    }

    /// For each edge of a rectangle, the signed distance of a point from that edge, positive towards the inside.
    const DEPTHS: [fn(Self, Point) -> f64; 4] = [
        |rect, at| at.x - rect.left(),
        |rect, at| rect.right() - at.x,
        |rect, at| at.y - rect.top(),
        |rect, at| rect.bottom() - at.y,
    ];

    /// The line from the middle of its left edge to the middle of its right edge.
    pub(crate) const fn midline(self) -> Segment {
        Segment::new(Point::new(self.left(), self.centre.y), Point::new(self.right(), self.centre.y))
    }

    /// The rectangle as a mark with round corners.
    pub(crate) fn plaque(self) -> Mark {
        Mark::plaque(self.centre, self.size.width / 2.0, self.size.height / 2.0)
    }

    /// The rectangle as a mark with sharp corners.
    pub(crate) fn polygon(self) -> Mark {
        Mark::polygon(&self.corners())
    }
}

impl Circle {
    pub(crate) const fn new(centre: Point, radius: f64) -> Self {
        Self { centre, radius }
    }

    pub(crate) const fn grown(self, margin: f64) -> Self {
        Self::new(self.centre, self.radius + margin)
    }

    /// The circle's bounding square.
    pub(crate) const fn bounds(self) -> Rect {
        Rect::square(self.centre, self.radius * 2.0)
    }

    pub(crate) const fn mark(self) -> Mark {
        Mark::circle(self.centre, self.radius)
    }
}

impl Segment {
    pub(crate) const fn new(from: Point, to: Point) -> Self {
        Self { from, to }
    }

    /// The distance from a point to the nearest point of the segment.
    pub(crate) fn distance(self, at: Point) -> f64 {
        let x = self.to.x - self.from.x;
        let y = self.to.y - self.from.y;
        let part = ((at.x - self.from.x) * x + (at.y - self.from.y) * y) / (x * x + y * y).max(1e-9);
        Self::new(at, self.at(part.clamp(0.0, 1.0))).length()
    }

    pub(crate) const fn reversed(self) -> Self {
        Self::new(self.to, self.from)
    }

    /// The length in pixels. Unlike [`Point::distance`], it does not guard against overflow, and so is fast enough for the search
    /// for label places.
    pub(crate) fn length(self) -> f64 {
        let right = self.to.x - self.from.x;
        let down = self.to.y - self.from.y;
        (right * right + down * down).sqrt()
    }

    /// The point at this fraction of the segment, 0 to 1.
    pub(crate) fn at(self, part: f64) -> Point {
        self.from.towards(self.to, part)
    }

    /// The point `pixels` from the start of the segment, or the end if the segment is shorter.
    pub(crate) fn along(self, pixels: f64) -> Point {
        self.at(pixels / self.length().max(pixels))
    }

    /// Whether the segment touches a rectangle, by the separating axis test: neither axis nor the segment's normal separates
    /// them.
    pub(crate) fn crosses(self, rect: Rect) -> bool {
        let middle = self.at(0.5);
        let along = Point::new(self.to.x - middle.x, self.to.y - middle.y);
        let apart = Point::new(rect.centre.x - middle.x, rect.centre.y - middle.y);
        let half = rect.size.centre();
        apart.x.abs() <= half.x + along.x.abs()
            && apart.y.abs() <= half.y + along.y.abs()
            && (along.x * apart.y - along.y * apart.x).abs()
                <= half.x * along.y.abs() + half.y * along.x.abs()
    }

    /// Whether it crosses another line.
    pub(crate) fn meets(self, other: Self) -> bool {
        let side = |line: Self, at: Point| {
            (line.to.x - line.from.x) * (at.y - line.from.y)
                - (line.to.y - line.from.y) * (at.x - line.from.x)
        };
        side(self, other.from) * side(self, other.to) <= 0.0
            && side(other, self.from) * side(other, self.to) < 0.0
    }

    /// The part of the segment within a rectangle; `None` if it lies outside.
    pub(crate) fn within(self, room: Rect) -> Option<Self> {
        Rect::DEPTHS.into_iter().try_fold(self, |line, depth| {
            let start = depth(room, line.from);
            let end = depth(room, line.to);
            let edge = || line.at(start / (start - end));
            match (start >= 0.0, end >= 0.0) {
                (true, true) => Some(line),
                (true, false) => Some(Self::new(line.from, edge())),
                (false, true) => Some(Self::new(edge(), line.to)),
                (false, false) => None,
            }
        })
    }

    pub(crate) fn mark(self) -> Mark {
        Mark::line(self.from, self.to)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RECT: Rect = Rect::new(Point::new(20.0, 10.0), Size::new(20.0, 10.0));

    #[test]
    fn rectangles_that_only_touch_do_not_overlap() {
        let beside = Rect::from_corner(Point::new(RECT.right(), RECT.top()), RECT.size);
        assert!(!RECT.overlaps(beside));
        assert!(RECT.grown(1.0).overlaps(beside));
        assert!((RECT.grown(1.0).shared_area(beside) - 10.0).abs() < 1e-9);
    }

    #[test]
    fn a_diagonal_that_passes_a_corner_does_not_cross() {
        let diagonal = |right: f64| Segment::new(Point::new(right, 12.0), Point::new(right + 12.0, 0.0));
        assert!(Rect::between(diagonal(0.0).from, diagonal(0.0).to).overlaps(RECT));
        assert!(!diagonal(0.0).crosses(RECT));
        assert!(diagonal(4.0).crosses(RECT));
    }

    #[test]
    fn lines_and_polygons_are_cut_at_the_edges_of_a_room() {
        let across = Segment::new(Point::new(0.0, 10.0), Point::new(40.0, 10.0));
        assert_eq!(across.within(RECT), Some(RECT.midline()));
        assert_eq!(Segment::new(Point::default(), Point::new(40.0, 0.0)).within(RECT), None);
        assert!(across.meets(Segment::new(RECT.corner(), RECT.corners()[2])));
        let upper_half = RECT.clip(&[across.from, across.to, Point::new(40.0, 0.0), Point::default()]);
        assert_eq!(Rect::around(&upper_half), Rect::between(RECT.corner(), RECT.midline().to));
    }

    #[test]
    fn a_rectangle_moves_no_further_than_into_its_room() {
        let room = Rect::from_corner(Point::new(15.0, 0.0), Size::new(100.0, 100.0));
        assert_eq!(RECT.kept_within(room).corner(), Point::new(15.0, 5.0));
    }
}
