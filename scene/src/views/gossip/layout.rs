//! The places of the ring, of a card beside each node or the tables of two, and of the headline. None depends on the moment, so nothing jumps.

use super::card::Form;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::Point;
use crate::draw::parts::is_narrow;
use crate::draw::placer::Placer;
use crate::story::Scene;
use crate::views::ring::dial::Dial;
use crate::views::ring::node;
use crate::views::split;
use crate::{Size, View};
use ringside_core::NodeId;

/// The most nodes that may get cards.
const MOST_CARDS: usize = 24;
/// The least radius of a ring that has room for the headline and the arrows around it.
const ROOMY: f64 = 150.0;
/// The least radius of a ring with cards.
const SMALLEST: f64 = 70.0;
/// The size of a headline in the middle, in radii of the ring.
const MIDDLE: Size = Size::new(1.08, 0.36);
/// The height of a headline above the ring, and of the key below it.
const HEAD: f64 = 46.0;
const KEY: f64 = 20.0;
/// The room around a ring for its discs, and between a disc and its card.
const DISC: f64 = 22.0;
const GAP: f64 = 6.0;
/// The rings that are tried, as the room for a headline above them and the part of a card's width beside them. A card may
/// stand above or below its node, where the ring is narrower.
const SHRINKING: [(f64, f64); 4] = [(0.0, 1.0), (HEAD, 0.7), (HEAD, 1.0), (HEAD, 1.4)];
/// How many directions are tried for a card: up to a right angle on either side.
const TURNS: usize = 13;

pub(super) struct Layout {
    pub(super) dial: Dial,
    /// The form of the cards; `None` if there is no room for them.
    pub(super) form: Option<Form>,
    /// The room beside each node, or that of each table.
    slots: Vec<Rect>,
    pub(super) headline: Rect,
    /// The line that says what the bars mean.
    pub(super) key: Rect,
}

impl Layout {
    /// The layout with the fullest cards that fit, and with the ring where the Ring view has it if that leaves them room.
    pub(super) fn of(scene: &Scene<'_>, size: Size) -> Self {
        let view = &scene.view;
        let forms = if view.setup().names.len() <= MOST_CARDS { &Form::ALL[..] } else { &[] };
        let in_place = (!is_narrow(size)).then(|| split::ring_alone(scene, size, 0.3));
        let nodes: Vec<NodeId> = view.setup().nodes().collect();
        let with_cards = |form: &Form| {
            let card = form.size(view);
            let tried = SHRINKING.into_iter().skip(usize::from(is_narrow(size)));
            let fitted = tried.map(|(head, part)| Self::fitted(scene, size, head, card, part));
            let rings = in_place.clone().into_iter().chain(fitted);
            let mut layouts =
                rings.filter(|dial| dial.orbit >= SMALLEST).map(|dial| Self::around(scene, dial));
            let layout = layouts.find_map(|layout| layout.with_slots(view, &nodes, card))?;
            Some(Self { form: Some(*form), ..layout })
        };
        let without_cards =
            || Self::around(scene, Self::fitted(scene, size, HEAD, Size::new(DISC, DISC * 1.5), 1.5));
        forms.iter().find_map(with_cards).unwrap_or_else(without_cards)
    }

    /// The layout for a table of each of two nodes. They stand beside their nodes if there is room, preferably on the ring that the
    /// cards will have. Otherwise they share a row below the ring.
    pub(super) fn for_tables(scene: &Scene<'_>, size: Size, nodes: [NodeId; 2], table: Size) -> Self {
        let fitted = [0.0, HEAD].map(|head| Self::fitted(scene, size, head, table, 1.0));
        let rings =
            [Self::of(scene, size).dial].into_iter().chain(fitted).filter(|dial| dial.orbit >= SMALLEST);
        let mut layouts =
            rings.map(|dial| Self { key: Rect::point(Point::default()), ..Self::around(scene, dial) });
        layouts
            .find_map(|layout| layout.with_slots(&scene.view, &nodes, table))
            .unwrap_or_else(|| Self::stacked(scene, size, nodes, table))
    }

    fn stacked(scene: &Scene<'_>, size: Size, nodes: [NodeId; 2], table: Size) -> Self {
        let head = if scene.presentation.bare { 0.0 } else { HEAD };
        let height = size.height - head - table.height - GAP * 2.0;
        // A larger ring would take the headline into its middle.
        let radius = (height.min(size.width) / 2.0 - DISC).clamp(GAP, ROOMY - 1.0);
        let dial = Dial::around(&scene.view, size, Point::new(size.width / 2.0, head + height / 2.0), radius);
        let layout = Self::around(scene, dial);
        let table = Size { width: table.width.min((size.width - GAP * 3.0) / 2.0), ..table };
        let [first, second] = nodes.map(|node| layout.dial.node(node).x);
        let sides = if first <= second { [-1.0, 1.0] } else { [1.0, -1.0] };
        let middle = Point::new(size.width / 2.0, size.height - GAP - table.height / 2.0);
        let slots = sides.map(|side| Rect::new(middle.moved(side * size.width / 4.0, 0.0), table));
        Self { slots: slots.into(), ..layout }
    }

    /// The largest ring below a headline of this height that leaves a `part` of a card's width free on either side.
    fn fitted(scene: &Scene<'_>, size: Size, head: f64, card: Size, part: f64) -> Dial {
        let head = if scene.presentation.bare { 0.0 } else { head };
        let height = size.height - head - KEY;
        let across = size.width / 2.0 - card.width * part - DISC * 0.6;
        let radius = across.min(height / 2.0 - card.height * 0.6 * part - DISC).max(GAP);
        Dial::around(&scene.view, size, Point::new(size.width / 2.0, head + height / 2.0), radius)
    }

    fn around(scene: &Scene<'_>, dial: Dial) -> Self {
        let size = dial.size;
        let headline = if scene.presentation.bare {
            Rect::point(Point::default())
        } else if dial.orbit >= ROOMY {
            Rect::new(dial.centre, Size::new(dial.orbit * MIDDLE.width, dial.orbit * MIDDLE.height))
        } else {
            Rect::from_corner(Point::new(GAP, 0.0), Size::new(size.width - GAP * 2.0, HEAD))
        };
        // In a wide picture the key has the corner, and leaves the room below the ring to a card.
        let width = if is_narrow(size) { size.width } else { dial.centre.x - dial.orbit * 0.45 } - GAP * 2.0;
        let key = Rect::from_corner(Point::new(GAP, size.height - KEY), Size::new(width, KEY - 2.0));
        Self { dial: dial.without_further_tokens(), form: None, slots: Vec::new(), headline, key }
    }

    /// `None` unless each of these nodes has room for a card of this size.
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
        [self.headline, self.key].into_iter().for_each(|rect| placer.take(rect));
        let place = |node: &NodeId| {
            let (_, at, radius) = discs.get(node.index())?;
            let around = |reach: f64| {
                placer.around(Circle::new(*at, reach + GAP), dial.label_direction(*node), card).take(TURNS)
            };
            let beyond_tag = around(radius.max(node::labelled_width(view, dial, *node) / 2.0));
            placer.first_free(around(*radius).chain(beyond_tag)).inspect(|slot| placer.take(*slot))
        };
        let slots = nodes.iter().map(place).collect::<Option<Vec<Rect>>>()?;
        Some(Self { slots, ..self })
    }

    pub(super) fn slots(&self) -> &[Rect] {
        &self.slots
    }

    /// The place for something smaller than a card: in the node's slot, as near to the node as it can be.
    pub(super) fn beside(&self, node: NodeId, size: Size) -> Option<Rect> {
        Some(Rect::new(self.dial.node(node), size).kept_within(*self.slots.get(node.index())?))
    }

    /// What arrows keep clear of in the middle of the ring.
    pub(super) fn middle(&self) -> Size {
        if self.headline.contains(self.dial.centre) { self.headline.size } else { Size::new(0.0, 0.0) }
    }
}
