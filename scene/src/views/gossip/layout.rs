//! The layout of the Gossip view: the ring, the headline, the legend, and either a card beside each node or the tables of two
//! nodes. The layout does not depend on the moment of the run, so nothing jumps during playback.

use super::card::CardStyle;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::Point;
use crate::draw::parts::is_narrow;
use crate::draw::placer::Placer;
use crate::story::Scene;
use crate::views::common::dial::Dial;
use crate::views::common::node;
use crate::views::split;
use crate::{Size, View};
use ringside_core::NodeId;

/// In a cluster with more nodes than this, no node gets a card.
const MOST_CARDS: usize = 24;
/// The smallest radius at which the headline fits inside the ring, with the arrows passing around it.
const RADIUS_FOR_HEADLINE: f64 = 150.0;
/// The least radius of a ring with cards.
const SMALLEST_RADIUS: f64 = 70.0;
/// The size of a headline inside the ring, in multiples of the ring's radius.
const CENTRAL_HEADLINE: Size = Size::new(1.08, 0.36);
/// The height of a headline above the ring.
const HEADLINE_HEIGHT: f64 = 46.0;
/// The height of the legend below the ring.
const LEGEND_HEIGHT: f64 = 20.0;
/// The margin around the ring for the circles of its nodes.
const DISC_MARGIN: f64 = 22.0;
/// The margin around the ring for the circles of its nodes, their bars and one name.
const BARS_MARGIN: f64 = 38.0;
/// The space between a node's circle and its card, and at the edges of the drawing.
const GAP: f64 = 6.0;
/// The margins around the ring that are tried, in order: the height kept for a headline above the ring, and the space on either
/// side of the ring in card widths. Less than one card width can suffice, since a card may go above or below its node.
const RING_MARGINS: [(f64, f64); 5] = [
    (0.0, 1.0),
    (HEADLINE_HEIGHT, 0.7),
    (HEADLINE_HEIGHT, 1.0),
    (HEADLINE_HEIGHT, 1.15),
    (HEADLINE_HEIGHT, 1.4),
];
/// How many directions from a node are tried for its card: up to a right angle on either side of the preferred one.
const DIRECTIONS: usize = 13;

pub(super) struct Layout {
    /// The geometry of the ring, with the places of its nodes.
    pub(super) dial: Dial,
    /// The style of the cards; `None` if no cards fit.
    pub(super) style: Option<CardStyle>,
    /// The rectangle for each node's card or, in the opening, for each of the two tables.
    slots: Vec<Rect>,
    pub(super) headline: Rect,
    /// The rectangle for the legend, which says what the bars mean.
    pub(super) legend: Rect,
}

impl Layout {
    /// The layout with the most detailed cards that fit. The ring stays where the Ring view draws it, if the cards fit around
    /// that ring.
    pub(super) fn of(scene: &Scene<'_>, size: Size) -> Self {
        let styles =
            if scene.view.setup().names.len() <= MOST_CARDS { CardStyle::all(scene) } else { Vec::new() };
        let in_place = (!is_narrow(size)).then(|| split::ring_alone(scene, size, 0.3));
        let with_cards =
            styles.iter().find_map(|style| Self::with_cards(scene, size, *style, in_place.as_ref()));
        with_cards.unwrap_or_else(|| Self::without_cards(scene, size))
    }

    /// The layout with the first ring that has space for a card of this style beside each node; `None` if no ring has. The ring
    /// `in_place` is tried first, and then those of [`RING_MARGINS`].
    fn with_cards(scene: &Scene<'_>, size: Size, style: CardStyle, in_place: Option<&Dial>) -> Option<Self> {
        let view = &scene.view;
        let nodes: Vec<NodeId> = view.setup().nodes().collect();
        let card = style.size(view);
        let margins = RING_MARGINS.into_iter().skip(usize::from(is_narrow(size)));
        let fitted = margins.map(|(head, part)| Self::fitted(scene, size, head, card, part));
        let rings = in_place.cloned().into_iter().chain(fitted);
        let mut layouts =
            rings.filter(|dial| dial.orbit >= SMALLEST_RADIUS).map(|dial| Self::around(scene, dial));
        let layout = layouts.find_map(|layout| layout.with_slots(view, &nodes, card))?;
        Some(Self { style: Some(style), ..layout })
    }

    fn without_cards(scene: &Scene<'_>, size: Size) -> Self {
        let bar = Size::new(DISC_MARGIN, DISC_MARGIN * 1.5);
        Self::around(scene, Self::fitted(scene, size, HEADLINE_HEIGHT, bar, 1.5))
    }

    /// The layout of a narrow picture whose lower part has a curve. The ring has no legend then, and needs only the room of its bars.
    pub(super) fn above_curve(scene: &Scene<'_>, size: Size) -> Self {
        let head = if scene.presentation.bare { 0.0 } else { HEADLINE_HEIGHT };
        let height = size.height - head;
        let radius = (height.min(size.width) / 2.0 - BARS_MARGIN).clamp(GAP, RADIUS_FOR_HEADLINE - 1.0);
        let centre = Point::new(size.width / 2.0, head + height / 2.0);
        Self::around(scene, Dial::around(&scene.view, size, centre, radius))
    }

    /// The layout for the tables of two nodes. Each table is beside its node if it fits, preferably around the ring that the
    /// view will use for its cards later. Otherwise the tables share a row below the ring.
    pub(super) fn for_tables(scene: &Scene<'_>, size: Size, nodes: [NodeId; 2], table: Size) -> Self {
        let fitted = [0.0, HEADLINE_HEIGHT].map(|head| Self::fitted(scene, size, head, table, 1.0));
        let rings = [Self::of(scene, size).dial].into_iter().chain(fitted);
        // The headline explains the two arrows, so a ring that has it beside them comes first.
        let (large, small): (Vec<Dial>, Vec<Dial>) =
            rings.partition(|dial| dial.orbit >= RADIUS_FOR_HEADLINE);
        let rings = large.into_iter().chain(small).filter(|dial| dial.orbit >= SMALLEST_RADIUS);
        let mut layouts =
            rings.map(|dial| Self { legend: Rect::point(Point::default()), ..Self::around(scene, dial) });
        layouts
            .find_map(|layout| layout.with_slots(&scene.view, &nodes, table))
            .unwrap_or_else(|| Self::stacked(scene, size, nodes, table))
    }

    /// The layout with the headline at the top, the ring below it, and the two tables side by side at the bottom.
    fn stacked(scene: &Scene<'_>, size: Size, nodes: [NodeId; 2], table: Size) -> Self {
        let head = if scene.presentation.bare { 0.0 } else { HEADLINE_HEIGHT };
        let height = size.height - head - table.height - GAP * 2.0;
        // The radius stays below the one at which `around` would move the headline inside the ring.
        let radius = (height.min(size.width) / 2.0 - DISC_MARGIN).clamp(GAP, RADIUS_FOR_HEADLINE - 1.0);
        let dial = Dial::around(&scene.view, size, Point::new(size.width / 2.0, head + height / 2.0), radius);
        let layout = Self::around(scene, dial);
        let table = Size { width: table.width.min((size.width - GAP * 3.0) / 2.0), ..table };
        let [first, second] = nodes.map(|node| layout.dial.node(node).x);
        let sides = if first <= second { [-1.0, 1.0] } else { [1.0, -1.0] };
        let middle = Point::new(size.width / 2.0, size.height - GAP - table.height / 2.0);
        let slots = sides.map(|side| Rect::new(middle.moved(side * size.width / 4.0, 0.0), table));
        Self { slots: slots.into(), ..layout }
    }

    /// The largest ring that fits below a headline of height `head`, and leaves `part` times the width of a `card` free on
    /// either side.
    fn fitted(scene: &Scene<'_>, size: Size, head: f64, card: Size, part: f64) -> Dial {
        let head = if scene.presentation.bare { 0.0 } else { head };
        let height = size.height - head - LEGEND_HEIGHT;
        let across = size.width / 2.0 - card.width * part - DISC_MARGIN * 0.6;
        let radius = across.min(height / 2.0 - card.height * 0.6 * part - DISC_MARGIN).max(GAP);
        Dial::around(&scene.view, size, Point::new(size.width / 2.0, head + height / 2.0), radius)
    }

    /// The layout of the headline and the legend for a given ring, still without cards.
    fn around(scene: &Scene<'_>, dial: Dial) -> Self {
        let size = dial.size;
        let headline = if scene.presentation.bare {
            Rect::point(Point::default())
        } else if dial.orbit >= RADIUS_FOR_HEADLINE {
            Rect::new(
                dial.centre,
                Size::new(dial.orbit * CENTRAL_HEADLINE.width, dial.orbit * CENTRAL_HEADLINE.height),
            )
        } else {
            Rect::from_corner(Point::new(GAP, 0.0), Size::new(size.width - GAP * 2.0, HEADLINE_HEIGHT))
        };
        // In a wide picture the legend keeps to the bottom left corner, and leaves the space below the ring free for a card.
        let width = if is_narrow(size) { size.width } else { dial.centre.x - dial.orbit * 0.45 } - GAP * 2.0;
        let legend = Rect::from_corner(
            Point::new(GAP, size.height - LEGEND_HEIGHT),
            Size::new(width, LEGEND_HEIGHT - 2.0),
        );
        Self { dial: dial.without_further_tokens(), style: None, slots: Vec::new(), headline, legend }
    }

    /// Finds a rectangle of size `card` beside each of `nodes`. `None` if one does not fit, or if the ring overlaps a headline
    /// above it.
    fn with_slots(self, view: &View<'_>, nodes: &[NodeId], card: Size) -> Option<Self> {
        let dial = &self.dial;
        let discs = dial.discs();
        let is_above = self.headline.area() > 0.0 && self.middle().width == 0.0;
        if is_above && dial.centre.y - dial.orbit - dial.disc < self.headline.bottom() {
            return None;
        }
        let mut placer = Placer::new(dial.size);
        placer.take_disc(Circle::new(dial.centre, dial.orbit - dial.disc * 0.8));
        for (node, at, radius) in &discs {
            placer.take_disc(Circle::new(*at, *radius));
            placer.take(Rect::new(*at, Size::new(node::labelled_width(view, dial, *node), node::TAG_HEIGHT)));
        }
        [self.headline, self.legend].into_iter().for_each(|rect| placer.take(rect));
        let place = |node: &NodeId| {
            let (_, at, radius) = discs.get(node.index())?;
            let around = |reach: f64| {
                placer
                    .around(Circle::new(*at, reach + GAP), dial.label_direction(*node), card)
                    .take(DIRECTIONS)
            };
            let beyond_tag = around(radius.max(node::labelled_width(view, dial, *node) / 2.0));
            placer.first_free(around(*radius).chain(beyond_tag)).inspect(|slot| placer.take(*slot))
        };
        let slots = nodes.iter().map(place).collect::<Option<Vec<Rect>>>()?;
        Some(Self { slots, ..self })
    }

    /// The circle on which the nodes lie.
    pub(super) fn ring(&self) -> Circle {
        Circle::new(self.dial.centre, self.dial.orbit)
    }

    pub(super) fn draw_ring(&self, canvas: &mut Canvas) {
        canvas.underlay([self.dial.plain_ring()]);
    }

    /// Keeps labels and callouts away from the cards or tables, and from the headline.
    pub(super) fn reserve_slots_and_headline(&self, placer: &mut Placer) {
        self.slots.iter().chain([&self.headline]).for_each(|rect| placer.take(*rect));
    }

    pub(super) fn slots(&self) -> &[Rect] {
        &self.slots
    }

    /// The rectangle for something smaller than a card: within the space for the node's card, and as near to the node as
    /// possible.
    pub(super) fn beside(&self, node: NodeId, size: Size) -> Option<Rect> {
        Some(Rect::new(self.dial.node(node), size).kept_within(*self.slots.get(node.index())?))
    }

    /// The size of the headline inside the ring, which arrows must avoid; zero if the headline is not inside the ring.
    pub(super) fn middle(&self) -> Size {
        if self.headline.contains(self.dial.centre) { self.headline.size } else { Size::new(0.0, 0.0) }
    }
}
