//! The compact form of the tally, for a picture that has no room for its rows. It has a column for each node and a line for each
//! request, and shows no replies. In the least space, it only counts the responses of each kind.

use super::{Series, Table, Wording, radius, sign, word};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{left, right};
use crate::facts::tally::Response;
use crate::views::shared::node;
use crate::{Size, View};

/// The most node columns. With more nodes, the table shows only the number of responses of each kind.
const MOST_COLUMNS: usize = 7;
/// The space between a line's label and its first cell.
const GAP: f64 = 6.0;
/// The least space between the words in two cells.
const WORD_SPACE: f64 = 3.5;
/// The width of a response's symbol together with its count, as a multiple of the line height.
const COUNT_WIDTH: f64 = 1.9;

/// What stands for the nodes of a compact tally.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Heads {
    /// A column for each node, wide enough for a long name.
    Names,
    /// A column for each node. A replica with a long name shows its number in the preference list instead.
    Discs,
    /// No columns, only the number of responses of each kind.
    Counts,
}

/// The layout of a compact tally.
#[derive(Clone, Copy)]
pub(crate) struct Compact {
    wording: Wording,
    /// The distance between lines.
    pitch: f64,
    /// The distance between columns. It exceeds `pitch` if the column headings are long node names.
    column: f64,
    font_size: f64,
    counts: bool,
    /// The width of the lines' labels, with the space after them.
    labels_width: f64,
    pub(crate) size: Size,
}

impl Compact {
    /// The layout for `table`, as it will be when its request is over.
    pub(crate) fn of(
        view: &View<'_>,
        table: &Table,
        wording: Wording,
        heads: Heads,
        pitch: f64,
        font_size: f64,
    ) -> Self {
        let counts =
            heads == Heads::Counts || table.nodes.len() > MOST_COLUMNS || !view.setup().centres.is_empty();
        let names = node::column_width(view, table.nodes.iter().copied(), radius(pitch));
        let column = if heads == Heads::Names { pitch.max(names) } else { pitch };
        let widths = table.requests.iter().map(|series| lettering(font_size).width(&series.label(wording)));
        let labels_width = widths.fold(0.0, f64::max) + GAP;
        let across = if counts {
            table.requests.iter().map(most_counts).fold(2, usize::max) as f64 * COUNT_WIDTH * pitch
        } else {
            table.nodes.len() as f64 * column
        };
        let lines = table.requests.len() + usize::from(!counts);
        let size = Size::new(labels_width + across, lines as f64 * pitch);
        Self { wording, pitch, column, font_size, counts, labels_width, size }
    }

    pub(crate) fn draw(self, view: &View<'_>, table: &Table, room: Rect, canvas: &mut Canvas) {
        let pitch = self.pitch;
        let corner = room.corner().moved(self.labels_width, 0.0);
        let cell = |column: usize, line: usize| {
            let width = if self.counts { pitch } else { self.column };
            corner.moved((column as f64 + 0.5) * width, (line as f64 + 0.5) * pitch)
        };
        if !self.counts {
            let cell_size = Size::new(self.column, pitch);
            for run in table.overlap(&table.nodes) {
                let first = Rect::new(cell(run.start, 0), cell_size);
                let last = Rect::new(cell(run.end - 1, table.requests.len()), cell_size);
                let rect = Rect::between(first.corner(), Point::new(last.right(), last.bottom()));
                canvas.draw(super::shading(rect.padded(0.0, 1.5)));
            }
            for (column, node) in table.nodes.iter().enumerate() {
                node::small_disc(
                    view,
                    *node,
                    Circle::new(cell(column, 0), radius(pitch)),
                    self.column,
                    canvas,
                );
            }
        }
        for (line, series) in (usize::from(!self.counts)..).zip(&table.requests) {
            let at = Point::new(corner.x - GAP, cell(0, line).y);
            let label = canvas.text(at, series.label(self.wording), lettering(self.font_size), Ink::Text);
            series.pins.iter().for_each(|pin| canvas.pin(pin.clone(), label));
            if self.counts {
                self.draw_counts(view, series, cell(0, line), canvas);
                continue;
            }
            let room = self.column - if has_adjacent_words(series) { WORD_SPACE } else { 1.0 };
            for (column, response) in series.cells.iter().enumerate() {
                canvas
                    .draw_all(response.iter().flat_map(|it| self.cell(view, *it, cell(column, line), room)));
            }
        }
    }

    /// Draws a symbol and a count for each kind of response to a request, starting at `first`.
    fn draw_counts(self, view: &View<'_>, series: &Series, first: Point, canvas: &mut Canvas) {
        for (index, (response, count)) in (0..).zip(series.counts()) {
            let at = first.moved(f64::from(index) * COUNT_WIDTH * self.pitch, 0.0);
            canvas.draw_all(self.cell(view, response, at, self.pitch - 1.0));
            let after = at.moved(self.pitch * 0.58, 0.0);
            canvas.text(after, count.to_string(), left(self.font_size).bold(), Ink::Text);
        }
    }

    /// The marks in a cell: the response's word if it has one that is at most `room` wide, and otherwise its symbol.
    fn cell(self, view: &View<'_>, response: Response, at: Point, room: f64) -> Vec<Mark> {
        let label = word(view, response).and_then(|word| {
            Label::new(word, Lettering::plain(self.font_size - 1.0), Ink::Muted)
                .down_to(10.0)
                .whole_within(room)
        });
        label.map_or_else(|| sign(response, Circle::new(at, radius(self.pitch))), |word| vec![word.at(at)])
    }
}

const fn lettering(font_size: f64) -> Lettering {
    right(font_size).bold()
}

fn has_adjacent_words(series: &Series) -> bool {
    let is_word = |cell: &Option<Response>| matches!(cell, Some(Response::Late | Response::Hint));
    series.cells.windows(2).any(|pair| pair.iter().all(is_word))
}

/// The most kinds of response that a request may have shown at once. That includes "awaited", which was shown until the last
/// response arrived.
fn most_counts(series: &Series) -> usize {
    let settled = series.counts().filter(|(response, _)| *response != Response::Awaited).count();
    (settled + 1).min(series.cells.iter().flatten().count())
}
