//! Draws the oldest message in flight of an anti-entropy exchange, as a chip that moves between the trees at the
//! level of the hashes that it carries.

use super::grid::Grid;
use super::mirror::Mirror;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::arrow;
use crate::facts::exchange::Exchange;
use crate::facts::replicas::Hash;
use crate::facts::transit::Stand;
use crate::narration::text;
use crate::views::common::hashes;
use crate::{Size, View};
use ringside_core::Message;
use ringside_core::node::anti_entropy::Comparison;

/// A message in flight, drawn as a chip: a small box with a text such as `4 hashes`.
pub(super) struct Flight {
    words: String,
    /// The font size of the chip's text.
    font_size: f64,
    way: Way,
}

enum Way {
    /// The message moves along an arrow between the trees, and has covered the fraction `part` of its way.
    Between { arrow: Segment, part: f64 },
    /// The message stays at one point and names its receiver, because the picture is too narrow for an arrow.
    Standing(Point),
}

/// The contents and the progress of an exchange's oldest message in flight.
struct Oldest {
    words: String,
    /// The tree level of the hashes in the message; `None` if it carries keys or versions.
    depth: Option<u32>,
    /// The side that sent the message: 0 for the node that began the exchange, 1 for its peer.
    sender: usize,
    /// The fraction of its way that the message has covered, from 0 to 1.
    part: f64,
}

impl Oldest {
    fn of(view: &View<'_>, exchange: &Exchange) -> Option<Self> {
        let message = view.trace().message(*exchange.in_flight.first()?);
        let Message::Merkle { comparison, .. } = &message.envelope.message else { return None };
        let words = hashes::carried(view, comparison);
        let depth = match comparison {
            Comparison::Root(_) => Some(0),
            Comparison::Children { level, .. } => Some(level + 1),
            Comparison::Keys { .. } | Comparison::Versions { .. } => None,
        };
        let sender = usize::from(message.envelope.from != exchange.between[0]);
        let part = if let Stand::Moving(part) = Stand::of(view, message) { part } else { 0.0 };
        Some(Self { words, depth, sender, part })
    }

    /// Puts the message on `line`, which leads from side 0 to side 1. The line is reversed if side 1 is the sender.
    fn along(self, line: Segment, font_size: f64) -> Flight {
        let arrow = if self.sender == 0 { line } else { line.reversed() };
        Flight { words: self.words, font_size, way: Way::Between { arrow, part: self.part } }
    }
}

impl Flight {
    /// The exchange's oldest message in flight, positioned between two large trees.
    pub(super) fn on_grid(view: &View<'_>, exchange: &Exchange, grid: &Grid) -> Option<Self> {
        let oldest = Oldest::of(view, exchange)?;
        let at = oldest.depth.map_or_else(|| grid.foot(), |depth| grid.middle(depth as usize));
        Some(oldest.along(Rect::new(at, Size::new(grid.between, 0.0)).midline(), grid.small().size))
    }

    /// The exchange's oldest message in flight, positioned to the right of two small trees.
    pub(super) fn in_mirror(view: &View<'_>, exchange: &Exchange, mirror: &Mirror) -> Option<Self> {
        let oldest = Oldest::of(view, exchange)?;
        let font_size = mirror.font_size - 1.0;
        if let Some(lane) = mirror.lane(oldest.depth.unwrap_or(view.snapshot.plan.ring().merkle().depth())) {
            return Some(oldest.along(lane, font_size));
        }
        let receiver =
            Some(view.label(exchange.between[1 - oldest.sender])).filter(|label| text::cells(label) <= 3);
        let words = format!("{} → {}", oldest.words, receiver.unwrap_or_default()).trim_end().to_owned();
        let x = mirror.edges_without_messages()[1] - Chip::new(&words, font_size).size.width / 2.0;
        let at = Point::new(x, mirror.hash(Hash { side: 1, depth: 0, index: 0 }).centre.y);
        Some(Self { words, font_size, way: Way::Standing(at) })
    }

    fn chip(&self) -> Chip<'_> {
        Chip::new(&self.words, self.font_size)
    }

    /// The segment along which the centre of the message's chip moves.
    fn travel(&self) -> Segment {
        /// The minimum distance that the chip moves to each side of the arrow's centre, even if a wide chip then
        /// extends beyond the arrow.
        const LEAST: f64 = 18.0;
        match self.way {
            Way::Standing(at) => Segment::new(at, at),
            Way::Between { arrow, .. } => {
                let size = self.chip().size;
                let is_upright = (arrow.to.x - arrow.from.x).abs() < 1.0;
                // On a vertical arrow the chip stops earlier, so that it does not cover the arrowhead.
                let extent = if is_upright { size.height * 2.0 } else { size.width };
                let part = ((arrow.length() - extent) / 2.0).max(LEAST) / arrow.length();
                Segment::new(arrow.at(0.5 - part), arrow.at(0.5 + part))
            }
        }
    }

    /// Keeps labels off the arrow, and out of the rectangle that the message's chip sweeps during its flight.
    pub(super) fn reserve(&self, canvas: &mut Canvas) {
        let half = self.chip().size.centre();
        canvas.placer().take(Rect::between(self.travel().from, self.travel().to).padded(half.x, half.y));
        if let Way::Between { arrow, .. } = self.way {
            canvas.placer().take(Rect::between(arrow.from, arrow.to).grown(1.0));
        }
    }

    pub(super) fn draw(&self, canvas: &mut Canvas) {
        let mut at = self.travel().from;
        if let Way::Between { arrow: line, part } = self.way {
            canvas.draw_all(arrow(line.from, line.to, Ink::Text));
            at = self.travel().at(part);
        }
        canvas.draw_all(self.chip().marks(at, Finish::Filled));
    }
}
