//! The oldest message of an exchange that is in flight, at the tree level of its content.

use super::grid::Grid;
use super::mirror::Mirror;
use super::picture::short;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::arrow;
use crate::facts::exchange::{Exchange, Hash};
use crate::narration::{label, text};
use crate::views::ring::messages::Stand;
use crate::{Size, View};
use ringside_core::Message;
use ringside_core::node::anti_entropy::Comparison;

pub(super) struct Flight {
    words: String,
    /// The font size of its chip.
    letters: f64,
    way: Way,
}

enum Way {
    /// Along an arrow between the trees, of which it has passed a part.
    Between { arrow: Segment, part: f64 },
    /// Where there is no room between the trees, it stands still and names its receiver.
    Standing(Point),
}

/// The oldest message in flight.
struct Oldest {
    words: String,
    /// The level of its hashes; `None` if it has keys.
    depth: Option<u32>,
    /// The side that has sent it.
    sender: usize,
    /// How much of its way it has come, from 0 to 1.
    part: f64,
}

impl Oldest {
    fn of(view: &View<'_>, exchange: &Exchange) -> Option<Self> {
        let width = view.snapshot.plan.ring().merkle().width() as usize;
        let message = view.trace().message(*exchange.in_flight.first()?);
        let Message::Merkle { comparison, .. } = &message.envelope.message else { return None };
        let (depth, words) = match comparison {
            Comparison::Root(hash) => (Some(0), short(*hash)),
            Comparison::Children { level, nodes } => {
                (Some(level + 1), view.say_number("{n} hashes", nodes.len() * width))
            }
            Comparison::Keys { .. } => (None, view.word("key list")),
            Comparison::Versions { versions, .. } if versions.is_empty() => (None, view.word("request")),
            Comparison::Versions { versions, .. } => (None, view.count(versions.len(), label::KEYS)),
        };
        let sender = usize::from(message.envelope.from != exchange.between[0]);
        let part = if let Stand::Moving(part) = Stand::of(view, message) { part } else { 0.0 };
        Some(Self { words, depth, sender, part })
    }

    /// Its flight along a line that leads from the first side to the second.
    fn along(self, line: Segment, letters: f64) -> Flight {
        let arrow = if self.sender == 0 { line } else { line.reversed() };
        Flight { words: self.words, letters, way: Way::Between { arrow, part: self.part } }
    }
}

impl Flight {
    /// Between two large trees.
    pub(super) fn on_grid(view: &View<'_>, exchange: &Exchange, grid: &Grid) -> Option<Self> {
        let oldest = Oldest::of(view, exchange)?;
        let at = oldest.depth.map_or_else(|| grid.foot(), |depth| grid.middle(depth as usize));
        Some(oldest.along(Rect::new(at, Size::new(grid.between, 0.0)).midline(), grid.small().size))
    }

    /// Beside two small trees.
    pub(super) fn in_mirror(view: &View<'_>, exchange: &Exchange, mirror: &Mirror) -> Option<Self> {
        let oldest = Oldest::of(view, exchange)?;
        let letters = mirror.letters - 1.0;
        if let Some(lane) = mirror.lane(oldest.depth.unwrap_or(view.snapshot.plan.ring().merkle().depth())) {
            return Some(oldest.along(lane, letters));
        }
        let receiver = text::clipped(view.label(exchange.between[1 - oldest.sender]), 3);
        let words = format!("{} → {receiver}", oldest.words);
        let x = mirror.ends()[1] - Chip::new(&words, letters).size.width / 2.0;
        let at = Point::new(x, mirror.hash(Hash { side: 1, depth: 0, index: 0 }).centre.y);
        Some(Self { words, letters, way: Way::Standing(at) })
    }

    fn chip(&self) -> Chip<'_> {
        Chip::new(&self.words, self.letters)
    }

    /// The way of its chip's middle.
    fn travel(&self) -> Segment {
        /// A wide chip moves this far to each side, even if it then reaches beyond its arrow.
        const LEAST: f64 = 18.0;
        match self.way {
            Way::Standing(at) => Segment::new(at, at),
            Way::Between { arrow, .. } => {
                let size = self.chip().size;
                let is_upright = (arrow.to.x - arrow.from.x).abs() < 1.0;
                // On its way up or down, it leaves the arrow's head free.
                let extent = if is_upright { size.height * 2.0 } else { size.width };
                let part = ((arrow.length() - extent) / 2.0).max(LEAST) / arrow.length();
                Segment::new(arrow.at(0.5 - part), arrow.at(0.5 + part))
            }
        }
    }

    /// All that its chip passes over.
    pub(super) fn track(&self) -> Rect {
        let half = self.chip().size.centre();
        Rect::between(self.travel().from, self.travel().to).padded(half.x, half.y)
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
