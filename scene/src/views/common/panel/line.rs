//! The panel as one line, where there is no room for its table: the verdict, and a sign for each node.

use super::Panel;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::facts::tally::Response;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::views::common::tally::{Table, shading, sign};
use crate::{Size, View};
use ringside_core::NodeId;

pub(super) const HEIGHT: f64 = 22.0;
const VERDICT_SIZE: f64 = 15.0;
const FONT_SIZE: f64 = 11.5;
/// The radius of a sign.
const SIGN: f64 = 7.0;
/// The space before each node.
const APART: f64 = 9.0;

impl Panel {
    /// Whether the verdict and its cause fit on one line of this width.
    pub(in crate::views) fn fits_a_line(&self, width: f64) -> bool {
        self.heading.as_ref().is_none_or(|heading| {
            let cause = Lettering::plain(FONT_SIZE).width(&heading.cause);
            heading.label(VERDICT_SIZE).whole_within(width - cause - APART).is_some()
        })
    }

    /// Draws the line at the top of `room`. Where the nodes are too many, it counts the responses of each kind.
    pub(super) fn draw_line(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let Some(heading) = &self.heading else { return };
        let width = room.size.width;
        let label = heading.label(VERDICT_SIZE);
        let cause = Row::text(&heading.cause, Lettering::plain(FONT_SIZE), Ink::Muted);
        let tally = self.tables.as_ref().map(|[now, _]| now).filter(|table| !table.requests.is_empty());
        let ends = tally.map_or_else(|| vec![cause], |table| vec![by_node(view, table), by_kind(table)]);
        let fitting = |end: Row| Some((label.whole_within(width - end.width - APART)?, Some(end)));
        let (mut verdict, end) =
            ends.into_iter().find_map(fitting).unwrap_or_else(|| (canvas.fitted(&label, width), None));

        let start = room.corner().moved(0.0, HEIGHT / 2.0);
        verdict.lettering.anchor = Anchor::Start;
        canvas.draw(verdict.at(start));
        if let Some(end) = end {
            let left = width - end.width;
            canvas.draw_all(end.starting_at(start.moved(left, 0.0)));
        }
        let cause = heading.cause(FONT_SIZE, width);
        if tally.is_some() && HEIGHT + cause.size().height <= room.size.height && cause.size().width <= width
        {
            cause.draw(room.corner().moved(0.0, HEIGHT), Anchor::Start, canvas);
        }
    }
}

fn by_node(view: &View<'_>, table: &Table) -> Row {
    let cells = table.nodes.iter().zip(table.requests.last().into_iter().flat_map(|own| &own.cells));
    let pair = |node: NodeId, response: Response| {
        let mut pair = Row::joined([node::head(view, node, LETTERED), symbol(response)], 2.0);
        if table.overlaps_at(node) {
            pair.marks.insert(0, shading(Rect::new(Point::default(), Size::new(pair.width + 6.0, HEIGHT))));
        }
        pair
    };
    Row::joined(cells.filter_map(|(node, cell)| Some(pair(*node, (*cell)?))), APART)
}

fn by_kind(table: &Table) -> Row {
    let number = |count: usize| Row::text(count.to_string(), Lettering::plain(FONT_SIZE).bold(), Ink::Text);
    let counts = table.requests.last().into_iter().flat_map(|own| own.counts());
    Row::joined(counts.map(|(response, count)| Row::joined([symbol(response), number(count)], 3.0)), APART)
}

fn symbol(response: Response) -> Row {
    Row::of_marks(sign(response, Circle::new(Point::default(), SIGN)), Size::new(SIGN * 2.0, SIGN * 2.0))
}
