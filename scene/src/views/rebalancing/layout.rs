//! The layout of the Rebalancing view: the ring, the headline, the bars, the comparison with `hash mod nodes`, and the balance
//! chart.

use super::{balance, has_keys, has_many_keys, is_about_shares, movement, table, tunes_tokens};
use crate::draw::geometry::Rect;
use crate::draw::mark::Point;
use crate::draw::parts::is_narrow;
use crate::facts::balance::Balance;
use crate::facts::movement::{Movement, Phase};
use crate::story::Scene;
use crate::views::common::dial::Dial;
use crate::views::common::lesson::AtStop;
use crate::views::common::node;
use crate::views::common::places;
use crate::views::split::{self, Split};
use crate::{Size, View};

/// The minimum height of a drawing that has the balance chart, or a comparison with `hash mod nodes`.
const HEIGHT_FOR_EXPLANATIONS: f64 = 320.0;
/// Below this height, the headline is beside the ring rather than inside it.
const HEADLINE_BESIDE_BELOW: f64 = 240.0;
/// The least width that two rings need if the bars are beside them.
const WIDTH_FOR_TWO_RINGS: f64 = 510.0;
/// The least width of the bars beside two rings, without the names of the nodes.
const BARS_WITHOUT_NAMES: f64 = 170.0;
/// The height of one of two stacked rings, with its title and its legend.
const RING_WITH_TEXTS: f64 = 330.0;
/// The height of two rings side by side, with their titles and legend, at which their ranges can be told apart.
const RINGS_ABOVE_BARS: f64 = 390.0;
/// The height that one ring needs above its bars on a phone, so that its nodes can have their names.
const RING_ABOVE_BARS: f64 = 220.0;
/// The greatest height of the bars below two such rings.
const TALLEST_BARS_BELOW: f64 = 130.0;
/// The height of the balance chart below the bars on a phone.
const CURVE_HEIGHT: f64 = 160.0;

pub(super) struct Layout {
    /// The geometry of the ring, with the places of its nodes.
    pub(super) dial: Dial,
    /// The rectangle for the bars; `None` if the view has the table, or only labels the few keys that the scenario places on
    /// the ring.
    pub(super) bars: Option<Rect>,
    /// The rectangle for the headline beside the ring; `None` if the headline is inside the ring.
    pub(super) headline: Option<Rect>,
    /// The centre of the second ring, which shows the same change under `hash mod nodes`.
    pub(super) modulo_centre: Option<Point>,
    /// The rectangle for the chart of the balance by the number of tokens.
    pub(super) curve: Option<Rect>,
    /// The rectangle for the table that compares each key's move on the ring and under `hash mod nodes`.
    pub(super) table: Option<Rect>,
    /// The height at which nothing would be squeezed; 0 if the layout does not ask for any.
    pub(super) needed_height: f64,
}

impl Layout {
    pub(super) fn new(scene: &Scene<'_>, size: Size) -> Self {
        let mut layout = Self::with_table(scene, size).unwrap_or_else(|| Self::without_table(scene, size));
        layout.dial.at_stop = AtStop::of(scene);
        layout
    }

    fn without_table(scene: &Scene<'_>, size: Size) -> Self {
        let view = &scene.view;
        let shows_tokens = tunes_tokens(scene) || is_about_shares(scene);
        // With several tokens for each node, its load cannot be seen on the ring.
        let has_several_tokens = view.recording.ring().tokens().len() > view.recording.ring().members().len();
        let has_bars = places::placed(view).next().is_none()
            || has_several_tokens
            || has_many_keys(view)
            || shows_tokens;
        let layout = match (size.height < HEADLINE_BESIDE_BELOW, has_bars) {
            (true, true) => Self::low_with_bars(view, size),
            (true, false) => Self::low(view, size),
            (false, true) => Self::with_bars(scene, size),
            (false, false) => Self::of(split::ring_alone(scene, size, 0.32)),
        };
        let dial = if shows_tokens { layout.dial.with_every_token(view) } else { layout.dial };
        let mut dial = dial.inset();
        // A long name would cover the neighbouring circles, or the dots of the keys. The bars then say which colour is which node.
        let is_narrow_tag = |node| node::tag_width(view, node) / 2.0 <= dial.band_inner - dial.orbit;
        let has_room_inside = view.setup().nodes().all(is_narrow_tag);
        let is_crowded = dial.further().next().is_some()
            || layout.bars.is_some() && has_many_keys(view) && !has_room_inside;
        dial.has_long_tags = !is_crowded;
        Self { dial, ..layout }
    }

    const fn of(dial: Dial) -> Self {
        Self {
            dial,
            bars: None,
            headline: None,
            modulo_centre: None,
            curve: None,
            table: None,
            needed_height: 0.0,
        }
    }

    /// The ring, with the table beside it or, on a phone, below it. `None` if there is no table.
    fn with_table(scene: &Scene<'_>, size: Size) -> Option<Self> {
        /// The margins around the ring for the names of keys: the width on either side, and the height above and below.
        const NAMES: Size = Size::new(68.0, 36.0);
        const GUTTER: f64 = 10.0;
        const LARGEST_RING: f64 = 215.0;
        let view = &scene.view;
        let movement =
            movement(scene).filter(|_| scene.explains() && size.height >= HEIGHT_FOR_EXPLANATIONS)?;
        let wanted = table::size(view, &movement, size)?;
        let (ring, table) = if is_narrow(size) {
            let ring =
                Rect::from_corner(Point::default(), Size::new(size.width, size.height - wanted.height));
            (ring, Rect::new(Point::new(ring.centre.x, size.height - wanted.height / 2.0), wanted))
        } else {
            let width = (size.width - wanted.width - GUTTER).min(size.height + NAMES.width * 1.5);
            let inset = (size.width - wanted.width - GUTTER - width) / 2.0;
            let ring = Rect::from_corner(Point::new(inset, 0.0), Size::new(width, size.height));
            (ring, Rect::new(Point::new(ring.right() + wanted.width / 2.0, ring.centre.y), wanted))
        };
        let radius = (ring.size.width / 2.0 - NAMES.width)
            .min(ring.size.height / 2.0 - NAMES.height)
            .min(LARGEST_RING);
        let dial = Dial::around(view, Size::new(ring.right(), ring.bottom()), ring.centre, radius);
        // Nodes that are drawn at their tokens get a fixed radius, so that they do not shrink as a reader drags one towards
        // another.
        let mut dial = if dial.has_nodes_at_tokens() {
            dial.with_discs_of((radius * 0.09).max(11.0))
        } else {
            dial.inset()
        };
        let has_one_token_each = dial.further().next().is_none();
        dial.has_long_tags = has_one_token_each;
        Some(Self {
            table: Some(table),
            needed_height: table::needed_height(&movement, size),
            ..Self::of(dial)
        })
    }

    /// Lays out a ring in the left fraction `part` of a low drawing, and also returns the rectangle to its right. `radius` is a
    /// fraction of the shorter side of the ring's area.
    fn ring_on_the_left(view: &View<'_>, size: Size, part: f64, radius: f64) -> (Self, Rect) {
        let room = Size::new(size.width * part, size.height);
        let dial = Dial::around(view, room, room.centre(), room.height.min(room.width) * radius);
        let beside = Size::new(size.width - room.width, size.height);
        (Self::of(dial), Rect::from_corner(Point::new(room.width, 0.0), beside))
    }

    fn headline_in(beside: Rect, y: f64) -> Rect {
        Rect::new(Point::new(beside.centre.x, y), Size::new(beside.size.width - 4.0, 30.0))
    }

    fn low(view: &View<'_>, size: Size) -> Self {
        let (ring, beside) = Self::ring_on_the_left(view, size, 0.72, 0.37);
        Self { headline: Some(Self::headline_in(beside, beside.centre.y)), ..ring }
    }

    fn low_with_bars(view: &View<'_>, size: Size) -> Self {
        const HEADLINE_HEIGHT: f64 = 34.0;
        let (ring, beside) =
            Self::ring_on_the_left(view, size, 0.48, if has_keys(view) { 0.33 } else { 0.4 });
        let bars = Size::new(beside.size.width - 4.0, size.height - HEADLINE_HEIGHT);
        Self {
            bars: Some(Rect::from_corner(beside.corner().moved(0.0, HEADLINE_HEIGHT), bars)),
            headline: Some(Self::headline_in(beside, 16.0)),
            ..ring
        }
    }

    fn with_bars(scene: &Scene<'_>, size: Size) -> Self {
        let view = &scene.view;
        let explains = scene.explains() && size.height >= HEIGHT_FOR_EXPLANATIONS;
        let moved = movement(scene);
        let compares = |moved: &Movement| moved.shares().is_some() && moved.phase(view) != Phase::Aborted;
        // After a membership change, the balance chart only accompanies the slider for hashed tokens. So it needs a ring of
        // hashed tokens, and a wide drawing.
        let suits = |balance: Balance| moved.is_none() || !is_narrow(size) && !balance.is_placed;
        let has_two_rings = explains && moved.as_deref().is_some_and(compares);
        let has_curve = explains
            && (!has_two_rings || bars_beside_two_rings(view, size).is_some())
            && has_many_keys(view)
            && scene.presentation.tune.is_empty()
            && balance(scene).is_some_and(suits);
        let layout = if has_two_rings {
            Self::two_rings(view, size)
        } else {
            // A ring with keys needs a wider margin for their dots or labels.
            let margin = if has_keys(view) { 72.0 } else { 42.0 };
            let usual: f64 = if has_curve || is_about_shares(scene) { 150.0 } else { 118.0 };
            let wanted =
                bars_height(view) + if has_curve && stacks_curve(view, size) { CURVE_HEIGHT } else { 0.0 };
            let spare = (size.height - size.width).min(wanted);
            let Split { dial, bars } = Split::new(scene, size, margin, usual.max(spare));
            let needed_height = if is_narrow(size) { usual + RING_ABOVE_BARS } else { 0.0 };
            Self { bars: Some(bars), needed_height, ..Self::of(dial) }
        };
        if has_curve { layout.with_curve(view, size) } else { layout }
    }

    /// Divides the bars' rectangle between the bars and the balance chart. The chart goes below the bars, or on a phone beside them
    /// if the nodes' names leave room.
    fn with_curve(self, view: &View<'_>, size: Size) -> Self {
        let Some(room) = self.bars else { return self };
        let Size { width, height } = room.size;
        let part = |right: f64, down: f64, size: Size| {
            Some(Rect::from_corner(room.corner().moved(right, down), size))
        };
        if stacks_curve(view, size) {
            let bars = bars_height(view);
            if height < bars + CURVE_HEIGHT {
                return Self { needed_height: size.width + bars + CURVE_HEIGHT, ..self };
            }
            Self {
                bars: part(0.0, 0.0, Size::new(width, bars)),
                curve: part(0.0, bars, Size::new(width, height - bars)),
                ..self
            }
        } else if is_narrow(size) {
            Self {
                bars: part(0.0, 0.0, Size::new(width * 0.36, height)),
                curve: part(width * 0.41, 0.0, Size::new(width * 0.59, height)),
                ..self
            }
        } else {
            Self {
                bars: part(0.0, 0.0, Size::new(width, height * 0.42)),
                curve: part(0.0, height * 0.46, Size::new(width, height * 0.54)),
                ..self
            }
        }
    }

    /// The layout with the ring, a second ring of the same size for `hash mod nodes`, and the bars.
    fn two_rings(view: &View<'_>, size: Size) -> Self {
        let Size { width, height } = size;
        let stacked = RING_WITH_TEXTS * 2.0 + bars_height(view);
        if is_narrow(size) && height >= stacked {
            return Self::stacked_rings(view, size);
        }
        let (rings, bars) = if let Some(beside) = bars_beside_two_rings(view, size) {
            let bars = Size::new(beside, height - 16.0);
            let corner = Point::new(width - bars.width - 14.0, 8.0);
            (Size::new(corner.x - 14.0, height), Rect::from_corner(corner, bars))
        } else {
            let bars = Size::new(width.min(460.0) - 24.0, (height * 0.3).min(TALLEST_BARS_BELOW));
            let corner = Point::new((width - bars.width) / 2.0, height - bars.height);
            (Size::new(width, corner.y), Rect::from_corner(corner, bars))
        };
        let room = Size::new(rings.width / 2.0, rings.height);
        // The radius leaves space for the titles above the rings and for the legend below them.
        let outer = (room.width / 2.0 - 3.0).min(room.height / 2.0 - 42.0);
        let centre = room.centre().moved(0.0, 4.0);
        let needed_height = match bars_beside_two_rings(view, size) {
            _ if is_narrow(size) => stacked,
            Some(_) => 0.0,
            None => RINGS_ABOVE_BARS + TALLEST_BARS_BELOW,
        };
        Self {
            bars: Some(bars),
            modulo_centre: Some(centre.moved(room.width, 0.0)),
            needed_height,
            ..Self::of(Dial::around(view, room, centre, ring_within(outer)))
        }
    }

    /// The layout for a tall picture on a phone: the ring, the second ring below it, and the bars at the bottom.
    fn stacked_rings(view: &View<'_>, size: Size) -> Self {
        let bars = Size::new(size.width - 24.0, bars_height(view));
        let room = Size::new(size.width, (size.height - bars.height) / 2.0);
        let outer = (room.width / 2.0 - 3.0).min(room.height / 2.0 - 42.0);
        let centre = room.centre().moved(0.0, 8.0);
        Self {
            bars: Some(Rect::from_corner(Point::new(12.0, size.height - bars.height), bars)),
            // The first ring has no legend below it, so the second one moves up.
            modulo_centre: Some(centre.moved(0.0, room.height - 24.0)),
            ..Self::of(Dial::around(view, room, centre, ring_within(outer)))
        }
    }
}

/// Whether a phone is too narrow for the balance chart beside the bars and the names of their nodes.
fn stacks_curve(view: &View<'_>, size: Size) -> bool {
    /// A name this short is written in its disc.
    const SHORT_NAME: f64 = 20.0;
    is_narrow(size) && split::bar_names_width(view) > SHORT_NAME
}

/// The width of the bars beside two rings; `None` if they have to go below the rings.
fn bars_beside_two_rings(view: &View<'_>, size: Size) -> Option<f64> {
    let width = (size.width * 0.25).min(300.0).max(BARS_WITHOUT_NAMES + split::bar_names_width(view));
    (size.width - width >= WIDTH_FOR_TWO_RINGS).then_some(width)
}

/// The radius of a ring whose belt of dots ends at the radius `outer`.
fn ring_within(outer: f64) -> f64 {
    (outer - 5.0) / 1.36
}

/// The height at which every node has a bar with a labelled circle.
fn bars_height(view: &View<'_>) -> f64 {
    const TITLE: f64 = 50.0;
    const ROW: f64 = 22.0;
    TITLE + ROW * view.setup().names.len() as f64
}
