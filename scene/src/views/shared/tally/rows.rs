//! The full form of the tally. Each node has a row: its disc, a sign for each request, and then its reply with that reply's clock.
//! Above each column of signs stand the request and its consistency level.

use super::{Said, Series, Table, Wording, radius, sign, word};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::facts::tally::Response;
use crate::views::shared::labels::Row;
use crate::views::shared::node;
use crate::{Size, View};
use ringside_core::NodeId;

/// The space between two columns.
const GAP: f64 = 5.0;
/// The space between the edge of the table and its first and last column, which the shading of a row covers too.
const MARGIN: f64 = 2.0;
/// The space on each side of a heading.
const HEADING_MARGIN: f64 = 2.0;
/// The height of a line of the headings, as a multiple of its font size.
const LINE: f64 = 1.2;
/// The widest column of signs, as a multiple of the font size. A longer heading reaches over the columns beside it.
const WIDEST_SIGNS: f64 = 3.2;
/// The width of the chip `2 siblings`, as a multiple of the font size.
const WIDTH_OF_SIBLINGS: f64 = 7.0;
const SMALLEST_WORD: f64 = 10.0;

/// The choices that make the rows larger or smaller.
#[derive(Clone, Copy)]
pub(crate) struct Scale {
    pub(crate) wording: Wording,
    /// The distance between rows.
    pub(crate) pitch: f64,
    pub(crate) font_size: f64,
    /// Whether the columns of signs are as narrow as their signs, however wide their headings are.
    pub(crate) is_tight: bool,
    pub(crate) replies: Replies,
}

/// How much the rows show of a reply.
#[derive(Clone, Copy)]
pub(crate) struct Replies {
    /// The greatest width of its chips, as a multiple of the font size. Longer values are cut.
    pub(crate) widest: f64,
    pub(crate) has_clocks: bool,
}

/// The layout of a tally with rows. All distances are from its top left corner.
pub(crate) struct Rows {
    scale: Scale,
    /// The node of each row.
    nodes: Vec<NodeId>,
    columns: Columns,
    /// The left edge of the clocks.
    clocks_left: f64,
    /// The right edge of the rows, up to which they are shaded.
    right: f64,
    heading_height: f64,
    pub(crate) size: Size,
}

/// The column of the discs, and those of the signs.
struct Columns {
    discs: Column,
    /// A column of signs for each request.
    signs: Vec<Column>,
}

#[derive(Clone, Copy)]
struct Column {
    left: f64,
    width: f64,
}

impl Column {
    const fn centre(self) -> f64 {
        self.left + self.width / 2.0
    }

    const fn right(self) -> f64 {
        self.left + self.width
    }
}

impl Columns {
    fn of(view: &View<'_>, table: &Table, scale: Scale) -> Self {
        let names = node::column_width(view, table.nodes.iter().copied(), scale.radius());
        let discs = Column { left: MARGIN, width: names.max(scale.radius() * 2.0) };
        let mut columns = Self { discs, signs: Vec::new() };
        for series in &table.requests {
            let left = columns.last().right() + GAP;
            columns.signs.push(Column { left, width: scale.signs_width(view, series) });
        }
        let overhang = (-columns.heading(0, scale.heading_width(&table.requests[0])).left).max(0.0);
        columns.signs.iter_mut().chain([&mut columns.discs]).for_each(|column| column.left += overhang);
        columns
    }

    fn last(&self) -> Column {
        self.signs.last().copied().unwrap_or(self.discs)
    }

    /// The span of a line of this width above a request's column. A line that is wider than the column reaches away from the other
    /// request's heading, or else to both sides.
    fn heading(&self, request: usize, width: f64) -> Column {
        let signs = self.signs[request];
        let width = (width + HEADING_MARGIN * 2.0).max(signs.width);
        let share_to_the_left = match (self.signs.len(), request) {
            (1, _) => 0.5,
            (_, 0) => 1.0,
            _ => 0.0,
        };
        Column { left: signs.left - (width - signs.width) * share_to_the_left, width }
    }

    /// The left edge of what a node has said.
    fn start_of(&self, said: &Said) -> f64 {
        let own = self.last();
        match said {
            Said::Unasked(_) => own.left,
            // A remark may follow the word "late".
            Said::Remark(_) => own.right() + GAP * 1.5,
            Said::Value(..) | Said::Blank => own.right() + GAP / 2.0,
        }
    }
}

impl Rows {
    /// The layout for `table`, as it will be when its request is over.
    pub(crate) fn of(view: &View<'_>, table: &Table, scale: Scale) -> Self {
        let columns = Columns::of(view, table, scale);
        let end_of =
            |said: &Said| columns.start_of(said) + scale.reply(view, said).map_or(0.0, |it| it.width);
        let with_clocks = table.said.iter().filter_map(|said| Some((said, scale.clock(said)?)));
        let clocks_left = with_clocks.clone().map(|(said, _)| end_of(said)).fold(0.0, f64::max) + GAP;
        let clocks = with_clocks.map(|(_, clock)| clocks_left + clock.width);
        let ends = table.said.iter().chain([&Said::Blank]).map(end_of).chain(clocks);
        let right = ends.fold(0.0, f64::max) + MARGIN;

        let lines = 1 + usize::from(table.requests.iter().any(|series| !series.level.is_empty()));
        let heading_height = lines as f64 * scale.font_size * LINE + 1.0;
        let note = scale.note(table);
        let headings = table
            .requests
            .iter()
            .enumerate()
            .map(|(index, it)| columns.heading(index, scale.heading_width(it)).right());
        let size = Size::new(
            headings.chain(note.as_ref().map(Row::width)).fold(right, f64::max),
            heading_height + table.nodes.len() as f64 * scale.pitch + note.map_or(0.0, |note| note.height),
        );
        Self { scale, nodes: table.nodes.clone(), columns, clocks_left, right, heading_height, size }
    }

    /// Draws the table as it is now. Each node has the row that it will have in the end.
    pub(crate) fn draw(&self, view: &View<'_>, table: &Table, room: Rect, canvas: &mut Canvas) {
        let scale = self.scale;
        let Columns { discs, signs } = &self.columns;
        let at = |x: f64, row: f64| room.corner().moved(x, self.heading_height + row * scale.pitch);
        for run in table.overlap(&self.nodes) {
            let rect =
                Rect::between(at(discs.left - MARGIN, run.start as f64), at(self.right, run.end as f64));
            canvas.draw(super::shading(rect));
        }
        for (index, series) in table.requests.iter().enumerate().take(signs.len()) {
            self.draw_heading(index, series, room.corner(), canvas);
        }
        for (row, node) in (0..).zip(&self.nodes) {
            let Some(index) = table.index_of(*node) else { continue };
            let at = |x: f64| at(x, f64::from(row) + 0.5);
            node::small_disc(
                view,
                *node,
                Circle::new(at(discs.centre()), scale.radius()),
                discs.width,
                canvas,
            );
            for (series, signs) in table.requests.iter().zip(signs) {
                let cell =
                    series.cells[index].map(|it| scale.cell(view, it, at(signs.centre()), signs.width));
                canvas.draw_all(cell.into_iter().flatten());
            }
            let said = &table.said[index];
            let reply = (scale.reply(view, said), self.columns.start_of(said));
            for (row, left) in [reply, (scale.clock(said), self.clocks_left)] {
                // A replica that is asked later has no room of its own for the words "not asked".
                let fitting = row.filter(|row| left + row.width <= room.size.width + GAP);
                canvas.draw_all(fitting.into_iter().flat_map(|row| row.starting_at(at(left))));
            }
        }
        if let Some(note) = scale.note(table) {
            let centre = Point::new(room.centre.x, room.bottom() - note.height / 2.0);
            canvas.draw_all(note.at(centre));
        }
    }

    /// Draws a request and its level above the column with this index.
    fn draw_heading(&self, index: usize, series: &Series, corner: Point, canvas: &mut Canvas) {
        let scale = self.scale;
        let mut write = |line: f64, words: &str, lettering: Lettering, ink: Ink| {
            let centre = self.columns.heading(index, lettering.width(words)).centre();
            canvas.text(corner.moved(centre, scale.font_size * LINE * (line + 0.5)), words, lettering, ink)
        };
        let request = write(0.0, series.name(scale.wording), scale.request_lettering(), Ink::Text);
        write(1.0, &series.level, scale.small_lettering(), Ink::Muted);
        series.pins.iter().for_each(|pin| canvas.pin(pin.clone(), request));
    }
}

impl Scale {
    const fn radius(self) -> f64 {
        radius(self.pitch)
    }

    const fn request_lettering(self) -> Lettering {
        Lettering::plain(self.font_size).bold()
    }

    /// The lettering of levels, remarks, and the words in cells.
    const fn small_lettering(self) -> Lettering {
        Lettering::plain((self.font_size - 1.0).max(SMALLEST_WORD))
    }

    fn heading_width(self, series: &Series) -> f64 {
        let request = self.request_lettering().width(series.name(self.wording));
        request.max(self.small_lettering().width(&series.level))
    }

    /// The width of a request's column: that of its heading, within limits, and at least that of a sign or a word.
    fn signs_width(self, view: &View<'_>, series: &Series) -> f64 {
        let words = series.cells.iter().flatten().filter_map(|response| word(view, *response));
        let content =
            words.map(|word| self.small_lettering().width(&word)).fold(self.radius() * 2.0, f64::max);
        let widest = if self.is_tight { 0.0 } else { self.font_size * WIDEST_SIGNS };
        content.max(self.heading_width(series).min(widest))
    }

    /// The marks in a cell of this width: the response's word if it has one that fits, and otherwise its symbol.
    fn cell(self, view: &View<'_>, response: Response, at: Point, width: f64) -> Vec<Mark> {
        let lettering = self.small_lettering();
        match word(view, response).filter(|word| lettering.width(word) <= width) {
            Some(word) => vec![Mark::text(at, word, lettering, Ink::Muted)],
            None => sign(response, Circle::new(at, self.radius() - 1.0)),
        }
    }

    fn remark(self, words: &str) -> Row {
        Row::text(words, self.small_lettering(), Ink::Muted)
    }

    fn note(self, table: &Table) -> Option<Row> {
        table.note.as_ref().filter(|_| self.replies.has_clocks).map(|note| self.remark(note))
    }

    fn reply(self, view: &View<'_>, said: &Said) -> Option<Row> {
        match said {
            Said::Blank => None,
            Said::Unasked(words) | Said::Remark(words) => Some(self.remark(words)),
            Said::Value(chips, _) => {
                let least = if chips.versions.len() > 1 { WIDTH_OF_SIBLINGS } else { chips.least_width() };
                let widest = self.replies.widest.max(least) * self.font_size;
                Some(chips.row_of_height(view, self.font_size, self.font_size + 5.0, widest))
            }
        }
    }

    fn clock(self, said: &Said) -> Option<Row> {
        let Said::Value(chips, Some(clock)) = said else { return None };
        let ink = if chips.is_pale { Ink::Muted } else { Ink::Text };
        self.replies.has_clocks.then(|| Row::text(clock, self.small_lettering(), ink))
    }
}
