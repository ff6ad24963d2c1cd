//! The panel as one line, where there is no room for its table: the verdict, and a sign for each node.

use super::Panel;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::facts::tally::Response;
use crate::narration::label;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::views::common::tally::{Series, Table, shading, sign};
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

    /// Draws the line at the top of `room`. In a room that is only too low for the rows, each request gets a line of its own.
    pub(super) fn draw_line(&self, view: &View<'_>, room: Rect, canvas: &mut Canvas) {
        let Some(heading) = &self.heading else { return };
        let verdict = heading.label(VERDICT_SIZE);
        let cause = heading.cause(FONT_SIZE, room.size.width);
        let signs = |table: &Table, series: &Series| vec![by_node(view, table, series), by_kind(series)];
        let tally = self.tables.as_ref().and_then(|[now, _]| Some((now, now.requests.last()?)));
        let lines = match tally {
            Some((table, _)) if HEIGHT * (table.requests.len() + 1) as f64 <= room.size.height => {
                let request = |series: &Series| {
                    let words = label::joined([series.kind.clone(), series.level.clone()], ", ");
                    (
                        Label::new(words, Lettering::plain(FONT_SIZE).bold(), Ink::Text).or(&series.kind),
                        signs(table, series),
                    )
                };
                [(verdict, Vec::new())].into_iter().chain(table.requests.iter().map(request)).collect()
            }
            Some((table, own)) => vec![(verdict, signs(table, own))],
            None => vec![(verdict, vec![Row::text(&heading.cause, Lettering::plain(FONT_SIZE), Ink::Muted)])],
        };
        let mut top = room.corner();
        for (label, ends) in lines {
            write(&label, ends, top.moved(0.0, HEIGHT / 2.0), room.size.width, canvas);
            top.y += HEIGHT;
        }
        if tally.is_some()
            && top.y + cause.size().height <= room.bottom()
            && cause.size().width <= room.size.width
        {
            cause.draw(top, Anchor::Start, canvas);
        }
    }
}

/// Writes a label at the left of a line, and the first of the `ends` that fits at its right.
fn write(label: &Label, ends: Vec<Row>, start: Point, width: f64, canvas: &mut Canvas) {
    let fitting = |end: Row| Some((label.whole_within(width - end.width - APART)?, end));
    let (mut text, end) =
        ends.into_iter().find_map(fitting).unwrap_or_else(|| (canvas.fitted(label, width), Row::default()));
    text.lettering.anchor = Anchor::Start;
    canvas.draw(text.at(start));
    let left = width - end.width;
    canvas.draw_all(end.starting_at(start.moved(left, 0.0)));
}

fn by_node(view: &View<'_>, table: &Table, series: &Series) -> Row {
    let cells = table.nodes.iter().zip(&series.cells);
    let pair = |node: NodeId, response: Response| {
        let mut pair = Row::joined([node::head(view, node, LETTERED), symbol(response)], 2.0);
        if table.overlaps_at(node) {
            pair.marks.insert(0, shading(Rect::new(Point::default(), Size::new(pair.width + 6.0, HEIGHT))));
        }
        pair
    };
    Row::joined(cells.filter_map(|(node, cell)| Some(pair(*node, (*cell)?))), APART)
}

/// The number of responses of each kind, where the nodes are too many.
fn by_kind(series: &Series) -> Row {
    let number = |count: usize| Row::text(count.to_string(), Lettering::plain(FONT_SIZE).bold(), Ink::Text);
    let counts = series.counts();
    Row::joined(counts.map(|(response, count)| Row::joined([symbol(response), number(count)], 3.0)), APART)
}

fn symbol(response: Response) -> Row {
    Row::of_marks(sign(response, Circle::new(Point::default(), SIGN)), Size::new(SIGN * 2.0, SIGN * 2.0))
}
