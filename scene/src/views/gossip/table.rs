//! A node's table of heartbeat counters: a column for each member, with its counter before an exchange and after it.

use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, arrowhead};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::news::counter_at;
use crate::facts::swap::Swap;
use crate::views::common::node;
use crate::{Size, View};
use ringside_core::NodeId;

const TITLE: Lettering = Lettering::plain(12.5).bold();
/// The font size of a counter.
const COUNTER_FONT_SIZE: f64 = 13.5;
/// The minimum width that a table asks for each column.
const COLUMN: f64 = 25.0;
/// The space to the left and to the right of the columns.
const PADDING: f64 = 5.0;
/// The largest radius of the node's circle at the top of a column.
pub(super) const DISC_RADIUS: f64 = 10.0;
/// The distances from the table's top to its four lines: the title, the nodes' circles, the counters before the exchange, and
/// the counters after it.
const TITLE_LINE: f64 = 13.0;
const DISC_LINE: f64 = 35.0;
const FIRST_LINE: f64 = 57.0;
const SECOND_LINE: f64 = 88.0;
/// The distance from the last line to the bottom.
const FOOT: f64 = 15.0;
/// The length of the arrow from a counter to the higher one that replaces it.
const ARROW: f64 = 10.0;

pub(super) struct Table {
    pub(super) node: NodeId,
    pub(super) columns: Vec<Column>,
}

pub(super) struct Column {
    pub(super) member: NodeId,
    pub(super) counter: u32,
    /// The counter before the exchange; `None` until the table's node has merged its peer's counters.
    pub(super) before: Option<u32>,
}

impl Table {
    /// The table of one node of an exchange, at the view's position. `side` is 0 for the node that began the exchange, and 1
    /// for its peer.
    pub(super) fn of(view: &View<'_>, swap: &Swap<'_>, side: usize) -> Self {
        let node = swap.between[side];
        let has_merged = swap.merged_at[side] <= view.position;
        let column = |(member, both): &(NodeId, [u32; 2])| Column {
            member: *member,
            counter: counter_at(&view.snapshot.nodes[node.index()], *member)
                .map_or(0, |pulse| pulse.heartbeat),
            before: has_merged.then_some(both[side]),
        };
        Self { node, columns: swap.counters.iter().map(column).collect() }
    }

    /// The size that a table needs once it shows the counters both before and after the exchange.
    pub(super) fn size(view: &View<'_>, swap: &Swap<'_>) -> Size {
        let members = swap.counters.iter().map(|(member, _)| *member);
        let column = node::column_width(view, members, DISC_RADIUS).max(COLUMN);
        Size::new(column * swap.counters.len() as f64 + PADDING * 2.0, SECOND_LINE + FOOT)
    }

    /// Draws the table at the top of the rectangle `room`. The columns shrink to fit the rectangle's width.
    pub(super) fn draw(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let has_merged = self.columns.iter().any(|column| column.before.is_some());
        let height = if has_merged { SECOND_LINE } else { FIRST_LINE } + FOOT;
        let card = Rect::from_corner(room.corner(), Size { height, ..room.size });
        canvas.draw(card.plaque().fill(Ink::Ground).line_of(Ink::Hair, 1.3));

        let width = room.size.width - PADDING * 2.0;
        let names = [view.name(self.node), view.label(self.node)];
        let forms = names.map(|name| view.say("{node}’s table", &[name]));
        let title = Label::of_forms(forms, TITLE, Ink::Text).down_to(SMALLEST_TEXT + 1.0).whole_within(width);
        canvas.draw_all(title.map(|title| title.at(Point::new(room.centre.x, room.top() + TITLE_LINE))));

        let pitch = width / self.columns.len() as f64;
        for (index, column) in (0..).zip(&self.columns) {
            let top = room.corner().moved(PADDING + pitch * (f64::from(index) + 0.5), 0.0);
            let disc = Circle::new(top.moved(0.0, DISC_LINE), DISC_RADIUS.min(pitch / 2.0 - 0.5));
            node::small_disc(view, column.member, disc, pitch, canvas);
            column.draw(top, canvas);
        }
    }
}

impl Column {
    /// Draws the column's counters below `top`, the middle of its upper edge. A counter that the exchange has raised is drawn
    /// in a filled box.
    fn draw(&self, top: Point, canvas: &mut Canvas) {
        let lettering = Lettering::plain(COUNTER_FONT_SIZE).mono();
        let first = top.moved(0.0, FIRST_LINE);
        let second = top.moved(0.0, SECOND_LINE);
        let counter = self.counter.to_string();
        let Some(before) = self.before else {
            return canvas.draw(Mark::text(first, counter, lettering, Ink::Text));
        };
        canvas.text(first, before.to_string(), lettering, Ink::Muted);
        if before == self.counter {
            return canvas.draw(Mark::text(second, counter, lettering, Ink::Text));
        }
        let chip = Chip::new(&counter, COUNTER_FONT_SIZE);
        let tip = second.moved(0.0, -chip.size.height / 2.0 - 1.5);
        let tail = tip.moved(0.0, -ARROW);
        canvas.draw(Mark::line(tail, tail.towards(tip, 0.6)).line_of(Ink::Text, 1.3));
        canvas.draw(arrowhead(tail, tip, ARROW * 0.6, Ink::Text));
        canvas.draw_all(chip.marks(second, Finish::Filled));
    }
}
