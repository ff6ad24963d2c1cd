//! The drawing list: a few kinds of shape, with colours named by meaning. It is all that a canvas or SVG painter needs.

use super::advances;
use super::geometry::Rect;
use crate::Size;
use ringside_core::{Key, NodeId, RequestId};
use ringside_sim::MessageId;

/// A place in a drawing, in CSS pixels from its top left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Downwards.
    pub y: f64,
}

/// The meaning of a colour. `Palette::rgb` knows the colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Ink {
    /// The page behind everything.
    Ground,
    /// A surface that stands out a little, such as the band of a node that is down.
    Shade,
    /// Text and the lines that matter.
    Text,
    /// Secondary text and lines; still readable.
    Muted,
    /// The rim of a node's disc: dark in the light theme. In the dark theme the fills stand out without a rim, so it has the
    /// background colour.
    Rim,
    /// Faint separator lines.
    Hair,
    /// The fill of a node: hue means which node.
    Node(NodeId),
    /// Letters, patterns and symbols on a node's fill.
    OnNode(NodeId),
    /// A node's fill where being filled carries information, such as that the node has answered. It stays visible in
    /// forced-colours mode.
    Answer(NodeId),
    /// Letters on an `Answer` fill.
    OnAnswer(NodeId),
    /// A failed request, a stale answer or a violated property, and nothing else.
    Alarm,
}

/// How a line is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    /// Its colour.
    pub ink: Ink,
    /// Its width in pixels.
    pub width: f64,
    /// Dashed: four pixels on, three off.
    pub dashed: bool,
}

/// Horizontal alignment: which point of a text is placed at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// Its left end.
    Start,
    /// Its middle.
    Middle,
    /// Its right end.
    End,
}

/// The style of a text. A text is centred vertically on its position.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lettering {
    /// Height of the font in pixels.
    pub size: f64,
    /// Bold or regular.
    pub bold: bool,
    /// Fixed width, for keys, values and versions.
    pub mono: bool,
    /// The horizontal alignment.
    pub anchor: Anchor,
    /// Whether the text has an outline in [`Ink::Ground`], which keeps it readable over lines.
    pub halo: bool,
}

/// A shape. Angles are in radians, clockwise, from twelve o'clock.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A piece of a band round `centre`. `sweep` is positive, up to a whole turn.
    Arc {
        /// The middle of its circles.
        centre: Point,
        /// Inner radius. If it equals `outer`, the arc is a bare line, to be stroked.
        inner: f64,
        /// Outer radius.
        outer: f64,
        /// Where it begins.
        start: f64,
        /// How far it goes, clockwise.
        sweep: f64,
    },
    /// A circle.
    Circle {
        /// Its middle.
        centre: Point,
        /// Its radius.
        radius: f64,
    },
    /// Straight lines from point to point; closed it is a polygon.
    Path {
        /// The points.
        points: Vec<Point>,
        /// Whether the last point joins the first.
        closed: bool,
    },
    /// A quadratic curve.
    Curve {
        /// The start point.
        from: Point,
        /// The control point.
        control: Point,
        /// The end point.
        to: Point,
    },
    /// A text.
    Text {
        /// Its place.
        at: Point,
        /// The words.
        text: String,
        /// The font and the alignment.
        lettering: Lettering,
    },
}

/// One thing to paint: the shape, filled first, then stroked.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// The shape.
    pub shape: Shape,
    /// The colour of its inside; a text is filled, never stroked.
    pub fill: Option<Ink>,
    /// Its outline.
    pub stroke: Option<Stroke>,
    /// 0 is invisible, 1 is solid.
    pub opacity: f64,
}

/// The thing that a place in a drawing stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Thing {
    /// A node.
    Node(NodeId),
    /// A message.
    Message(MessageId),
    /// A request.
    Request(RequestId),
    /// A key.
    Key(Key),
}

/// A hit-test area: all points within `reach` pixels of the line between `from` and `to`.
#[derive(Clone, Debug, PartialEq)]
pub struct Area {
    /// What it stands for.
    pub thing: Thing,
    /// One end.
    pub from: Point,
    /// The other end; the same point for something round.
    pub to: Point,
    /// The greatest distance from the line that still counts, in pixels.
    pub reach: f64,
}

impl Point {
    /// The point with these coordinates.
    #[must_use]
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The point at `radius` from this one, in the direction `angle` (radians, clockwise from twelve o'clock).
    #[must_use]
    pub fn polar(self, radius: f64, angle: f64) -> Self {
        Self::new(self.x + radius * libm::sin(angle), self.y - radius * libm::cos(angle))
    }

    /// The distance to `other`, in pixels.
    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        libm::hypot(self.x - other.x, self.y - other.y)
    }

    /// The point at the fraction `part` of the way to `other`: 0 gives this point, and 1 gives `other`.
    #[must_use]
    pub fn towards(self, other: Self, part: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * part, self.y + (other.y - self.y) * part)
    }

    /// The point moved by these offsets, in pixels.
    #[must_use]
    pub fn moved(self, right: f64, down: f64) -> Self {
        Self::new(self.x + right, self.y + down)
    }
}

impl Stroke {
    /// The lengths of a dash and of a gap, in pixels; `None` for a solid line. A wide line gets longer dashes, since with short
    /// ones it would look solid on a slide.
    #[must_use]
    pub fn dashes(&self) -> Option<[f64; 2]> {
        self.dashed.then_some(if self.width < 2.0 { [4.0, 3.0] } else { [8.0, 6.0] })
    }

    /// A solid line.
    #[must_use]
    pub const fn solid(ink: Ink, width: f64) -> Self {
        Self { ink, width, dashed: false }
    }

    /// A dashed line.
    #[must_use]
    pub(crate) const fn dashed(ink: Ink, width: f64) -> Self {
        Self { ink, width, dashed: true }
    }
}

impl Lettering {
    /// Regular, proportional, centred, without a halo.
    #[must_use]
    pub const fn plain(size: f64) -> Self {
        Self { size, bold: false, mono: false, anchor: Anchor::Middle, halo: false }
    }

    /// This lettering in bold.
    #[must_use]
    pub const fn bold(self) -> Self {
        Self { bold: true, ..self }
    }

    /// This lettering in a monospaced font.
    #[must_use]
    pub const fn mono(self) -> Self {
        Self { mono: true, ..self }
    }

    /// This lettering with a halo.
    #[must_use]
    pub(crate) const fn halo(self) -> Self {
        Self { halo: true, ..self }
    }

    /// This lettering with another anchor.
    #[must_use]
    pub const fn anchor(self, anchor: Anchor) -> Self {
        Self { anchor, ..self }
    }

    /// This lettering with another font size.
    pub(crate) const fn sized(self, size: f64) -> Self {
        Self { size, ..self }
    }

    /// The box of `text` when it is anchored at `at`.
    pub(crate) fn rect(&self, at: Point, text: &str) -> Rect {
        let width = self.width(text);
        let centre = match self.anchor {
            Anchor::Start => at.moved(width / 2.0, 0.0),
            Anchor::Middle => at,
            Anchor::End => at.moved(-width / 2.0, 0.0),
        };
        Rect::new(centre, Size::new(width, self.size))
    }

    /// The centre of `text` when it is anchored at `at`.
    #[must_use]
    pub fn middle(&self, at: Point, text: &str) -> Point {
        self.rect(at, text).centre
    }

    /// The estimated width of `text` in pixels. It needs no font, and is accurate enough to keep labels apart.
    #[must_use]
    pub fn width(&self, text: &str) -> f64 {
        if let Some(runs) = super::runs::of(text, *self) {
            return runs.iter().map(|run| run.lettering.width(run.text)).sum();
        }
        self.size
            * if self.mono {
                crate::narration::text::cells(text) as f64 * advances::MONO
            } else {
                advances::width(text, self.bold)
            }
    }
}

impl Mark {
    /// A shape with nothing painted yet.
    #[must_use]
    pub(crate) const fn new(shape: Shape) -> Self {
        Self { shape, fill: None, stroke: None, opacity: 1.0 }
    }

    /// A circle.
    #[must_use]
    pub const fn circle(centre: Point, radius: f64) -> Self {
        Self::new(Shape::Circle { centre, radius })
    }

    /// A bare arc, to be stroked.
    #[must_use]
    pub(crate) const fn arc(centre: Point, radius: f64, start: f64, sweep: f64) -> Self {
        Self::new(Shape::Arc { centre, inner: radius, outer: radius, start, sweep })
    }

    /// A straight line, to be stroked.
    #[must_use]
    pub fn line(from: Point, to: Point) -> Self {
        Self::path(&[from, to])
    }

    /// An open path, to be stroked.
    #[must_use]
    pub fn path(points: &[Point]) -> Self {
        Self::new(Shape::Path { points: points.to_vec(), closed: false })
    }

    /// A polygon.
    #[must_use]
    pub(crate) fn polygon(points: &[Point]) -> Self {
        Self::new(Shape::Path { points: points.to_vec(), closed: true })
    }

    /// A rectangle with round corners, centred on `at`. `half` is half its width, and `tall` half its height.
    #[must_use]
    pub fn plaque(at: Point, half: f64, tall: f64) -> Self {
        /// The corners' radius.
        const ROUND: f64 = 3.5;
        let corners = [(1.0, -1.0, 0.0), (1.0, 1.0, 0.25), (-1.0, 1.0, 0.5), (-1.0, -1.0, 0.75)];
        let corner = |(right, down, turn): (f64, f64, f64)| {
            let hub = at.moved(right * (half - ROUND), down * (tall - ROUND));
            [0.0, 0.125, 0.25].map(|part| hub.polar(ROUND, std::f64::consts::TAU * (turn + part)))
        };
        Self::polygon(&corners.map(corner).concat())
    }

    /// A text.
    #[must_use]
    pub fn text(at: Point, text: impl Into<String>, lettering: Lettering, ink: Ink) -> Self {
        Self::new(Shape::Text { at, text: text.into(), lettering }).fill(ink)
    }

    /// Whether this mark is a small dot or a text that overlaps a box, given by its centre, half width and half height in pixels.
    #[must_use]
    pub fn reaches_into(&self, middle: Point, half: f64, tall: f64) -> bool {
        /// A circle with a smaller radius is a dot.
        const DOT: f64 = 9.0;
        let own = if let Shape::Circle { centre, radius } = self.shape {
            (radius < DOT).then(|| Rect::square(centre, radius * 2.0))
        } else {
            Rect::of_text(self)
        };
        own.is_some_and(|own| own.overlaps(Rect::new(middle, Size::new(half * 2.0, tall * 2.0))))
    }

    /// An opaque background that hides the lines behind a text; `None` for a text with a halo and for other shapes.
    #[must_use]
    pub(crate) fn plate(&self) -> Option<Self> {
        let Shape::Text { at, text, lettering } = &self.shape else { return None };
        let plate = lettering.rect(*at, text).padded(1.0, 2.0).polygon().fill(Ink::Ground);
        (!lettering.halo).then_some(plate)
    }

    /// This mark filled with `ink`.
    #[must_use]
    pub fn fill(self, ink: Ink) -> Self {
        Self { fill: Some(ink), ..self }
    }

    /// With this outline.
    #[must_use]
    pub(crate) fn stroke(self, stroke: Stroke) -> Self {
        Self { stroke: Some(stroke), ..self }
    }

    /// Outlined by a solid line.
    #[must_use]
    pub fn line_of(self, ink: Ink, width: f64) -> Self {
        self.stroke(Stroke::solid(ink, width))
    }

    /// At this opacity, 0 to 1.
    #[must_use]
    pub(crate) fn faded(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }
}

/// A diagonal cross at `at`, extending `reach` pixels each way: the symbol for a loss.
#[must_use]
pub(crate) fn cross(at: Point, reach: f64, ink: Ink, opacity: f64) -> [Mark; 2] {
    let line =
        |dx: f64, dy: f64| Mark::line(at.moved(-dx, -dy), at.moved(dx, dy)).line_of(ink, 2.0).faded(opacity);
    [line(reach, reach), line(reach, -reach)]
}

/// An arrowhead of `size` pixels at `tip`, for a line that comes from `from`.
#[must_use]
pub(crate) fn arrowhead(from: Point, tip: Point, size: f64, ink: Ink) -> Mark {
    let length = from.distance(tip).max(1e-6);
    let along = Point::new((tip.x - from.x) / length, (tip.y - from.y) / length);
    let back = tip.moved(-along.x * size, -along.y * size);
    let half = size * 0.45;
    let left = back.moved(-along.y * half, along.x * half);
    let right = back.moved(along.y * half, -along.x * half);
    Mark::polygon(&[tip, left, right]).fill(ink)
}
