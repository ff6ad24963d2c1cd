//! The oldest message of an exchange that is in flight, at the tree level of its content.

use super::grid::Grid;
use super::picture::short;
use super::small_trees::{MOST_LEAVES, Places};
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Rect, Segment};
use crate::draw::mark::{Ink, Point};
use crate::draw::parts::arrow;
use crate::facts::exchange::Exchange;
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

impl Flight {
    pub(super) fn of(view: &View<'_>, exchange: &Exchange, room: Size) -> Option<Self> {
        let shape = view.snapshot.plan.ring().merkle();
        let grid = Grid::new(room, shape);
        let message = view.trace().message(*exchange.in_flight.first()?);
        let Message::Merkle { comparison, .. } = &message.envelope.message else { return None };
        let (at, words) = match comparison {
            Comparison::Root(hash) => (grid.middle(0), short(*hash)),
            Comparison::Children { level, nodes } => (
                grid.middle(*level as usize + 1),
                view.say_number("{n} hashes", nodes.len() * shape.width() as usize),
            ),
            Comparison::Keys { .. } => (grid.foot(), view.word("key list")),
            Comparison::Versions { versions, .. } if versions.is_empty() => {
                (grid.foot(), view.word("request"))
            }
            Comparison::Versions { versions, .. } => (grid.foot(), view.count(versions.len(), label::KEYS)),
        };
        let letters = grid.small().size;
        let sender = usize::from(message.envelope.from != exchange.between[0]);
        let standing =
            (shape.leaves() <= MOST_LEAVES).then(|| Places::new(grid, shape).message(sender)).flatten();
        if let Some(at) = standing {
            let receiver = text::clipped(view.label(exchange.between[1 - sender]), 3);
            return Some(Self { words: format!("{words} → {receiver}"), letters, way: Way::Standing(at) });
        }
        let rightwards = Rect::new(at, Size::new(grid.between, 0.0)).midline();
        let arrow = if sender == 0 { rightwards } else { rightwards.reversed() };
        let part = if let Stand::Moving(part) = Stand::of(view, message) { part } else { 0.0 };
        Some(Self { words, letters, way: Way::Between { arrow, part } })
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
                let reach = ((arrow.length() - self.chip().size.width) / 2.0).max(LEAST);
                let right = reach.copysign(arrow.to.x - arrow.from.x);
                Segment::new(arrow.at(0.5).moved(-right, 0.0), arrow.at(0.5).moved(right, 0.0))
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
