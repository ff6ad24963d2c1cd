//! The placer: it records the space that is taken in a drawing, and finds free places. All views place their labels and callouts
//! with it.

mod obstacles;

use super::bow::Bow;
use super::gaps::Line;
use super::geometry::{Circle, Rect, Segment};
use super::mark::{Ink, Mark, Point, Shape};
use crate::Size;
use obstacles::{Obstacle, Obstacles, Outline};
use std::f64::consts::TAU;

/// Curves and arcs are approximated by straight pieces of this length, in pixels.
const PIECE: f64 = 16.0;
/// The least half width of a line as an obstacle, in pixels.
const HALF_LINE: f64 = 1.0;
/// The number of directions in which a place is sought around a disc.
const DIRECTIONS: i32 = 24;

/// A cost limit so high that a label may cover any number of lines.
pub(crate) const ANY_LINES: u32 = u32::MAX;

/// How strongly an obstacle keeps labels away, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// A pale background. A label may lie on it, but a callout's opaque box would hide it.
    Tint,
    /// A line, which a label may cover at this cost.
    Line(u32),
    /// An obstacle that no label may cover, but that the leader line to a label may cross.
    Barrier,
    /// A node's disc, a chip with a value, or space that is reserved for a label.
    Solid,
    /// A text, which nothing may cover, not even for a moment.
    Text,
}

/// The least distances between a label and other things, in pixels.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clearance {
    /// The distance from solid obstacles and texts to the label's left and right.
    pub(crate) sides: f64,
    /// The distance from obstacles in all other cases.
    pub(crate) around: f64,
    /// The distance from the edges of the drawing.
    pub(crate) edge: f64,
}

#[derive(Clone, Debug)]
pub(crate) struct Placer {
    size: Size,
    clearance: Clearance,
    obstacles: Obstacles,
    /// The room of labels that are painted later.
    allotted: Vec<Rect>,
}

impl Placer {
    pub(crate) fn new(size: Size) -> Self {
        Self {
            size,
            clearance: Clearance { sides: 2.0, around: 2.0, edge: 2.0 },
            obstacles: Obstacles::new(size),
            allotted: Vec::new(),
        }
    }

    pub(crate) const fn size(&self) -> Size {
        self.size
    }

    /// Lets labels use a larger drawing with the same origin.
    pub(crate) const fn extend_to(&mut self, size: Size) {
        self.size = size;
    }

    pub(crate) const fn set_clearance(&mut self, clearance: Clearance) {
        self.clearance = clearance;
    }

    pub(crate) fn take(&mut self, rect: Rect) {
        self.add(Outline::Box(rect), Weight::Solid);
    }

    /// Keeps other labels out of a box until it is [released](Self::release) for its own.
    pub(crate) fn allot(&mut self, rect: Rect) {
        self.allotted.push(rect);
    }

    pub(crate) fn is_allotted(&self, rect: Rect) -> bool {
        self.allotted.iter().any(|it| it.grown(self.clearance.around).overlaps(rect))
    }

    pub(crate) fn release_one(&mut self, rect: Rect) {
        self.allotted.retain(|it| *it != rect);
    }

    pub(crate) fn release(&mut self) {
        self.allotted.clear();
    }

    pub(crate) fn take_disc(&mut self, disc: Circle) {
        self.add(Outline::Disc(disc), Weight::Solid);
    }

    /// Adds the band between two concentric circles as an obstacle. `inner` is the inner radius.
    pub(crate) fn take_band(&mut self, outer: Circle, inner: f64) {
        self.add(Outline::Band { outer, inner }, Weight::Barrier);
    }

    /// Adds a line as an obstacle that a label may cover at this cost.
    pub(crate) fn take_line(&mut self, line: Segment, cost: u32) {
        self.add(Outline::Line { line, half_width: 0.0 }, Weight::Line(cost));
    }

    /// As [`Self::take_line`], for a line that may bend. A label names it as its own line by its chord.
    pub(crate) fn take_bow(&mut self, bow: Bow, cost: u32) {
        self.add(Outline::Bow(bow), Weight::Line(cost));
    }

    /// Adds a mark as an obstacle. Texts, discs and coloured shapes block their whole area; a background shape blocks only its
    /// outline.
    pub(crate) fn take_mark(&mut self, mark: &Mark) {
        let is_pale = mark.fill.is_some() && mark.opacity <= 0.5;
        let half_width = mark.stroke.map_or(0.0, |stroke| stroke.width / 2.0).max(HALF_LINE);
        match &mark.shape {
            Shape::Text { at, text, lettering } => {
                self.add(Outline::Box(lettering.rect(*at, text)), Weight::Text);
            }
            Shape::Circle { centre, radius } if mark.fill.is_some() => {
                self.take_disc(Circle::new(*centre, *radius));
            }
            Shape::Circle { centre, radius } => {
                let outer = Circle::new(*centre, radius + half_width);
                self.add(Outline::Band { outer, inner: radius - half_width }, Weight::Line(1));
            }
            Shape::Arc { centre, inner, outer, start, sweep } => {
                let steps = (outer * sweep / PIECE).max(1.0) as u32;
                let angles = (0..=steps).map(|step| start + sweep * f64::from(step) / f64::from(steps));
                let points = angles.map(|angle| centre.polar(inner.midpoint(*outer), angle));
                let weight = if is_pale { Weight::Tint } else { Weight::Line(1) };
                self.take_path(points, half_width.max((outer - inner) / 2.0), weight);
            }
            Shape::Path { points, .. }
                if mark.fill.is_some_and(|ink| !matches!(ink, Ink::Ground | Ink::Shade)) =>
            {
                self.add(
                    Outline::Box(Rect::around(points)),
                    if is_pale { Weight::Tint } else { Weight::Solid },
                );
            }
            Shape::Path { points, closed } => {
                let back = points.first().filter(|_| *closed);
                self.take_path(points.iter().chain(back).copied(), half_width, Weight::Line(1));
            }
            Shape::Curve { .. } => {
                let samples = Line::of(mark).into_iter().flat_map(|line| line.samples(PIECE));
                self.take_path(samples.map(|sample| sample.at), half_width, Weight::Line(1));
            }
        }
    }

    fn take_path(&mut self, mut points: impl Iterator<Item = Point>, half_width: f64, weight: Weight) {
        let Some(mut from) = points.next() else { return };
        for to in points {
            self.add(Outline::Line { line: Segment::new(from, to), half_width }, weight);
            from = to;
        }
    }

    fn add(&mut self, outline: Outline, weight: Weight) {
        self.obstacles.push(Obstacle::new(outline, weight));
    }

    /// Calls `attempt`, and then removes the obstacles that it has added.
    pub(crate) fn trying<T>(&mut self, attempt: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.obstacles.len();
        let result = attempt(self);
        self.obstacles.truncate(before);
        result
    }

    /// The part of the drawing in which labels may lie.
    fn room(&self) -> Rect {
        Rect::new(self.size.centre(), self.size).grown(-self.clearance.edge)
    }

    pub(crate) fn is_inside(&self, rect: Rect) -> bool {
        /// A box that was moved to the edge may lie beyond it by a rounding error.
        const ROUNDING: f64 = 1e-6;
        self.room()
            .padded(ROUNDING - rect.size.width / 2.0, ROUNDING - rect.size.height / 2.0)
            .contains(rect.centre)
    }

    /// The obstacles that are too near to a label in `rect`.
    fn in_the_way(&self, rect: Rect) -> impl Iterator<Item = &Obstacle> {
        let (reach, is_too_near) = self.surroundings(rect);
        self.obstacles.near(reach).filter(move |obstacle| is_too_near(obstacle))
    }

    /// The area in which an obstacle may be too near to a label in `rect`, and the test for that.
    fn surroundings(&self, rect: Rect) -> (Rect, impl Fn(&Obstacle) -> bool + use<>) {
        let among_solids = rect.padded(self.clearance.sides, self.clearance.around);
        let among_lines = rect.grown(self.clearance.around);
        (among_solids.grown(self.clearance.around), move |obstacle: &Obstacle| {
            obstacle.touches(if obstacle.weight >= Weight::Solid { among_solids } else { among_lines })
        })
    }

    /// The total cost of the lines that a label in `rect` would cover, not counting its `own` line. `None` if the label would
    /// leave the drawing or cover more than lines, or if the cost exceeds `limit`.
    fn cost(&self, rect: Rect, own: Option<Segment>, limit: u32) -> Option<u32> {
        if !self.is_inside(rect) || self.is_allotted(rect) {
            return None;
        }
        self.in_the_way(rect).try_fold(0, |sum: u32, obstacle| match obstacle.weight {
            Weight::Tint => Some(sum),
            Weight::Line(_) if own.is_some_and(|own| obstacle.is_line(own)) => Some(sum),
            Weight::Line(cost) => Some(sum + cost).filter(|sum| *sum <= limit),
            Weight::Barrier | Weight::Solid | Weight::Text => None,
        })
    }

    /// Whether a label can lie in `rect`, covering lines that cost at most `limit` in total.
    pub(crate) fn allows(&self, rect: Rect, limit: u32) -> bool {
        self.cost(rect, None, limit).is_some()
    }

    /// Whether a label can lie in `rect` without covering a line.
    pub(crate) fn is_free(&self, rect: Rect) -> bool {
        self.allows(rect, 0)
    }

    /// Whether a box lies inside the drawing and is clear of all obstacles, even pale backgrounds.
    pub(crate) fn is_empty(&self, rect: Rect) -> bool {
        let (reach, is_too_near) = self.surroundings(rect);
        self.is_inside(rect) && !self.obstacles.any(reach, is_too_near)
    }

    /// The highest [`Weight`] among the obstacles that a box touches.
    pub(crate) fn heaviest(&self, rect: Rect) -> Option<Weight> {
        let mut heaviest = None;
        self.obstacles.any(rect, |obstacle| {
            if obstacle.touches(rect) {
                heaviest = heaviest.max(Some(obstacle.weight));
            }
            heaviest == Some(Weight::Text)
        });
        heaviest
    }

    /// Whether a box touches a solid obstacle or a text.
    pub(crate) fn is_solid(&self, rect: Rect) -> bool {
        self.heaviest(rect) >= Some(Weight::Solid)
    }

    /// Whether a straight line stays clear of all solid obstacles and texts.
    pub(crate) fn is_open(&self, line: Segment) -> bool {
        /// The distance between the points that are tested, in pixels. No text or disc fits between two of them.
        const APART: f64 = 7.0;
        let steps = (line.length() / APART).max(1.0) as u32;
        let mut points = (0..=steps).map(|step| line.at(f64::from(step) / f64::from(steps)));
        !self.allotted.iter().any(|rect| line.crosses(rect.grown(self.clearance.around * 2.0)))
            && points
                .all(|at| self.heaviest(Rect::point(at).grown(self.clearance.around)) < Some(Weight::Solid))
    }

    pub(crate) fn first_free(&self, places: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        places.into_iter().find(|rect| self.is_free(*rect))
    }

    /// The place where a label covers lines of the least total cost, at most `limit`; the first of equally cheap places. Covering
    /// the label's `own` line costs nothing.
    pub(crate) fn cheapest(
        &self,
        places: impl IntoIterator<Item = Rect>,
        own: Option<Segment>,
        mut limit: u32,
    ) -> Option<Rect> {
        let mut best = None;
        for rect in places {
            let Some(cost) = self.cost(rect, own, limit) else { continue };
            best = Some(rect);
            let Some(less) = cost.checked_sub(1) else { break };
            limit = less;
        }
        best
    }

    /// A place beside a disc for a label that must be drawn: the first free place [around](Self::around) the disc, or else the
    /// one that hides least. `wanted` is the preferred direction, as an angle.
    pub(crate) fn beside(&self, disc: Circle, wanted: f64, size: Size) -> Rect {
        let hidden = |rect: &Rect| {
            let padded = rect.grown(self.clearance.around);
            self.in_the_way(*rect).map(|obstacle| obstacle.hidden_by(padded)).sum::<f64>() as u64
        };
        let free = self.first_free(self.around(disc, wanted, size));
        let least = || self.around(disc, wanted, size).min_by_key(hidden);
        free.or_else(least).unwrap_or(Rect::new(disc.centre, size))
    }

    /// Places for a box outside a circle and within the drawing, in order of their angle from the direction `wanted`.
    pub(crate) fn around(
        &self,
        circle: Circle,
        wanted: f64,
        size: Size,
    ) -> impl Iterator<Item = Rect> + use<> {
        let room = self.room();
        (0..DIRECTIONS).map(move |place| {
            let step = if place % 2 == 0 { -place / 2 } else { (place + 1) / 2 };
            let out = Point::default().polar(1.0, wanted + TAU * f64::from(step) / f64::from(DIRECTIONS));
            // Unless a direction is nearly along an axis, the box touches the circle with its corner.
            let push =
                |share: f64, side: f64| share * circle.radius + side / 2.0 * (share * 2.2).clamp(-1.0, 1.0);
            Rect::new(circle.centre.moved(push(out.x, size.width), push(out.y, size.height)), size)
                .kept_within(room)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Size = Size::new(400.0, 300.0);

    fn label(x: f64, y: f64) -> Rect {
        Rect::new(Point::new(x, y), Size::new(120.0, 12.0))
    }

    #[test]
    fn a_long_line_costs_once_and_nothing_to_its_own_label() {
        let mut placer = Placer::new(SIZE);
        let lane = Segment::new(Point::new(0.0, 96.0), Point::new(400.0, 96.0));
        placer.take_line(lane, 2);
        assert_eq!(placer.cost(label(200.0, 96.0), None, ANY_LINES), Some(2));
        assert_eq!(placer.cost(label(200.0, 96.0), Some(lane), ANY_LINES), Some(0));
        let places = [label(200.0, 96.0), label(200.0, 150.0), label(200.0, 200.0)];
        assert_eq!(placer.cheapest(places, None, ANY_LINES), Some(places[1]));
        assert_eq!(placer.cheapest([places[0]], None, 1), None);
    }

    #[test]
    fn a_band_keeps_labels_off_itself_but_not_out_of_its_middle() {
        let mut placer = Placer::new(SIZE);
        placer.take_band(Circle::new(SIZE.centre(), 100.0), 95.0);
        assert!(placer.is_free(label(200.0, 150.0)) && placer.is_free(label(200.0, 20.0)));
        assert!(!placer.allows(label(200.0, 52.0), ANY_LINES));
        assert!(placer.is_open(Segment::new(SIZE.centre(), Point::new(200.0, 20.0))));
    }

    #[test]
    fn an_attempt_leaves_nothing_taken_and_no_label_leaves_the_drawing() {
        let mut placer = Placer::new(SIZE);
        placer.trying(|placer| {
            placer.take(label(100.0, 100.0));
            assert!(!placer.allows(label(150.0, 105.0), ANY_LINES));
        });
        assert!(placer.is_empty(label(150.0, 105.0)));
        assert!(!placer.is_free(label(50.0, 100.0)));
        let mut places = placer.around(Circle::new(Point::default(), 10.0), 0.0, Size::new(50.0, 12.0));
        assert!(places.all(|rect| placer.is_free(rect)));
    }
}
