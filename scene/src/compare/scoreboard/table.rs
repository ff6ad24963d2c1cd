//! Draws a scoreboard: a column of labels, a column for each side, and notes beneath them.

use super::properties::Standing;
use super::{Cell, Load, Measure, Row, Scoreboard};
use crate::Size;
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::{left, right, transform, wrapped};
use ringside_sim::look::Words;

const FONT: f64 = 13.0;
const SMALL_FONT: f64 = 11.5;
/// Below this width, the table has the small font throughout.
const NARROW: f64 = 420.0;
/// The distance between two lines of a cell, and the usual padding of a row, as multiples of the font size.
const LEADING: f64 = 1.2;
const ROW_PADDING: f64 = 0.25;
/// The least space between two columns.
const GUTTER: f64 = 12.0;
/// The width that a table has if there is room. In a wider one, a number would stand too far from its label.
const USUAL_WIDTH: f64 = 480.0;
/// The largest share of the width that the column of one side may take.
const MOST_FOR_SIDE: f64 = 0.28;
/// The least and the greatest width of such a column, if there is room.
const SIDE_WIDTHS: [f64; 2] = [64.0, 180.0];
/// The most lines of a column's heading.
const HEADING_LINES: usize = 8;

/// A scoreboard, laid out for a width.
pub(in crate::compare) struct Table {
    marks: Vec<Mark>,
    size: Size,
    /// The space that a row has besides its lines, as a multiple of the font size.
    padding: f64,
}

/// The columns of a table, from x = 0 on.
struct Columns {
    font: f64,
    width: f64,
    /// The width of each side's column, without the gutter before it.
    side: f64,
}

impl Table {
    /// `titles` are the headings of the two sides. In a room that is too low, the rows close up.
    pub(in crate::compare) fn new(
        board: &Scoreboard,
        words: &Words,
        titles: &[String; 2],
        room: Size,
    ) -> Self {
        let with_padding = |padding| Self::with_padding(board, words, titles, room.width, padding);
        Some(with_padding(ROW_PADDING))
            .filter(|it| it.height() <= room.height)
            .unwrap_or_else(|| with_padding(0.0))
    }

    fn with_padding(
        board: &Scoreboard,
        words: &Words,
        titles: &[String; 2],
        room: f64,
        padding: f64,
    ) -> Self {
        let columns = Columns::of(board, words, titles, room);
        let mut table = Self { marks: Vec::new(), size: Size::new(columns.width, 0.0), padding };
        if !board.rows.is_empty() {
            table.add_headings(titles, &columns);
            board.rows.iter().for_each(|row| table.add_row(row, words, &columns));
            table.add_rule();
        }
        if let Some(legend) = board.legend(words) {
            table.add_note(&legend, left(SMALL_FONT), Ink::Muted);
        }
        // Without rows, the remarks are all that the picture concludes.
        let lettering = if board.rows.is_empty() { Lettering::plain(FONT) } else { left(SMALL_FONT) };
        board.remarks(words).for_each(|remark| table.add_note(&remark, lettering, Ink::Text));
        table
    }

    pub(in crate::compare) const fn height(&self) -> f64 {
        self.size.height
    }

    /// The table's marks, centred in a room of this size. They shrink if it is too low.
    pub(in crate::compare) fn centred(mut self, corner: Point, room: Size) -> Vec<Mark> {
        let scale = (room.height / self.size.height).min(1.0);
        let spare = [room.width - self.size.width * scale, room.height - self.size.height * scale];
        transform(&mut self.marks, scale, corner.moved(spare[0] / 2.0, spare[1] / 2.0));
        self.marks
    }

    fn height_of(&self, lines: usize, font: f64) -> f64 {
        font * (self.padding + LEADING * lines as f64)
    }

    fn add_headings(&mut self, titles: &[String; 2], columns: &Columns) {
        let lettering = right(columns.font).bold();
        let headings = titles.each_ref().map(|title| lines_of_heading(title, lettering, columns.side));
        let lines = headings[0].len().max(headings[1].len());
        for (heading, x) in headings.into_iter().zip(columns.right_edges()) {
            let top = (lines - heading.len()) as f64 * columns.font * LEADING;
            self.add_lines(heading, Point::new(x, top), columns.side, (lettering, Ink::Text));
        }
        self.size.height += self.height_of(lines, columns.font);
        self.add_rule();
    }

    fn add_row(&mut self, row: &Row, words: &Words, columns: &Columns) {
        let ink = if row.is_within_chance { Ink::Muted } else { Ink::Text };
        let top = self.size.height;
        let values = row.values(words);
        // A label may reach into the left side's column, which is mostly as wide as its heading.
        let room = columns.right_edges()[0]
            - GUTTER
            - right(columns.font).bold().width(&values[0]).min(columns.side);
        let label = lines_within(&row.label(words), left(columns.font), room, 2);
        self.size.height += self.height_of(label.len(), columns.font);
        self.add_lines(label, Point::new(0.0, top), room, (left(columns.font), ink));
        for ((value, cell), x) in values.into_iter().zip(row.cells).zip(columns.right_edges()) {
            let style = match (row.is_within_chance, is_harm(row.measure, cell)) {
                (true, _) => (right(columns.font), ink),
                (false, true) => (right(columns.font).bold(), Ink::Alarm),
                (false, false) => (right(columns.font).bold(), ink),
            };
            self.add_lines(vec![value], Point::new(x, top), columns.side, style);
        }
    }

    /// Adds the lines of one cell, whose upper edge is at `top`.
    fn add_lines(&mut self, lines: Vec<String>, top: Point, width: f64, (lettering, ink): (Lettering, Ink)) {
        for (index, line) in (0..).zip(lines).filter(|(_, line)| !line.is_empty()) {
            let y = lettering.size * (self.padding / 2.0 + LEADING * (f64::from(index) + 0.5));
            self.marks
                .push(Label::new(line, lettering, ink).down_to(9.0).within(width).at(top.moved(0.0, y)));
        }
    }

    fn add_note(&mut self, note: &str, lettering: Lettering, ink: Ink) {
        let x = if lettering.anchor == Anchor::Start { 0.0 } else { self.size.width / 2.0 };
        let height = self.height_of(1, lettering.size);
        for line in wrapped(note, lettering, self.size.width).into_iter().filter(|line| !line.is_empty()) {
            self.marks.push(Mark::text(Point::new(x, self.size.height + height / 2.0), line, lettering, ink));
            self.size.height += height;
        }
    }

    fn add_rule(&mut self) {
        const SPACE: f64 = 2.0;
        let y = self.size.height + SPACE;
        let ends = [Point::new(0.0, y), Point::new(self.size.width, y)];
        self.marks.push(Mark::path(&ends).stroke(Stroke::solid(Ink::Hair, 1.2)));
        self.size.height += 2.0 * SPACE;
    }
}

impl Columns {
    /// The columns are wide enough for their headings, if the labels leave that much.
    fn of(board: &Scoreboard, words: &Words, titles: &[String; 2], room: f64) -> Self {
        let font = if room < NARROW { SMALL_FONT } else { FONT };
        let bold = Lettering::plain(font).bold();
        let widest =
            |texts: &mut dyn Iterator<Item = String>| texts.map(|it| bold.width(&it)).fold(0.0, f64::max);
        let values = widest(&mut board.rows.iter().flat_map(|row| row.values(words)));
        let longest_word = widest(&mut titles.iter().flat_map(|title| title.split(' ').map(str::to_owned)));
        let labels = board.rows.iter().map(|row| left(font).width(&row.label(words))).fold(0.0, f64::max);
        let left_over = (room - labels) / 2.0 - GUTTER;
        let offered = left_over.max(room * MOST_FOR_SIDE - GUTTER);
        let side = widest(&mut titles.iter().cloned())
            .clamp(SIDE_WIDTHS[0], SIDE_WIDTHS[1])
            .min(offered)
            .max(values)
            .max(longest_word)
            .min(room / 3.0);
        Self { font, side, width: (labels + 2.0 * (side + GUTTER)).max(USUAL_WIDTH).min(room) }
    }

    fn right_edges(&self) -> [f64; 2] {
        [self.width - self.side - GUTTER, self.width]
    }
}

/// The lines of a column's heading. A setting stays with its value if the two fit on one line.
fn lines_of_heading(title: &str, lettering: Lettering, width: f64) -> Vec<String> {
    const UNBROKEN: &str = "\u{a0}=\u{a0}";
    let lines = lines_within(&title.replace(" = ", UNBROKEN), lettering, width, HEADING_LINES);
    let lines: Vec<String> = lines.iter().map(|line| line.replace(UNBROKEN, " = ")).collect();
    let fits = lines.iter().all(|line| lettering.width(line) <= width);
    if fits { lines } else { lines_within(title, lettering, width, HEADING_LINES) }
}

/// A text on at most `most` lines of a width. The last line takes all that remains.
fn lines_within(text: &str, lettering: Lettering, width: f64, most: usize) -> Vec<String> {
    // A column that was measured for this text must not break it because of rounding.
    let mut lines = wrapped(text, lettering, width + 0.01);
    if lines.len() > most {
        let rest = lines.split_off(most - 1);
        lines.push(rest.join(" "));
    }
    lines
}

/// Whether a cell shows that something has gone wrong. Siblings are by design.
fn is_harm(measure: Measure, cell: Cell) -> bool {
    match cell {
        Cell::Count(count) => count > 0 && measure != Measure::SiblingGets,
        Cell::Property(standing) => standing == Standing::Violated,
        Cell::Load(load) => load == Load::Overloaded,
        Cell::Latency(_) => false,
    }
}
