//! The panel's table. Each node has a row: its disc and name, a sign for each request, and then its *end*, which is its reply or what
//! it stores. Above each column of signs stand the request and its consistency level.

use super::heading::Lines;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Circle, Rect};
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_TEXT, wrapped};
use crate::views::below;
use crate::views::common::chips::Chips;
use crate::views::common::layout::LETTERED;
use crate::views::common::node;
use crate::views::common::row::Row;
use crate::views::common::tally::{Said, Series, Table, shading, sign, word};
use ringside_core::NodeId;

/// The space between two columns.
const GAP: f64 = 5.0;
/// How far the shading of a row reaches beyond its content.
const MARGIN: f64 = 3.0;
/// The height of a line of the headings, as a multiple of its font size.
const LINE: f64 = 1.2;
/// The least width of a shortened value, as a multiple of the font size.
const NARROWEST_END: f64 = 5.0;
/// The radius of a sign, at any density.
const SIGN: f64 = 9.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Density {
    Roomy,
    Usual,
    /// Each row has one line, with the node's short label, and its value shortened to fit.
    Tight,
}

/// Whether the rows say whom a fallback stands in for, and why a response is missing.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Wording {
    Full,
    Terse,
}

/// The layout of a table. Distances are from its top left corner.
pub(super) struct Rows {
    density: Density,
    wording: Wording,
    width: f64,
    /// The heading and the centre of each column of signs.
    columns: Vec<(String, f64)>,
    /// The left edge of the rows' ends.
    ends_left: f64,
    /// Whether values go on lines of their own, since they do not fit after the signs.
    pub(super) wraps: bool,
    /// Each node with the box of its row.
    rows: Vec<(NodeId, Rect)>,
    pub(super) height: f64,
}

impl Density {
    pub(super) const fn font_size(self) -> f64 {
        match self {
            Self::Roomy => 13.5,
            Self::Usual => 11.5,
            Self::Tight => 11.0,
        }
    }

    /// The height of a row.
    const fn pitch(self) -> f64 {
        match self {
            Self::Roomy => 26.0,
            Self::Usual => below::LINE,
            Self::Tight => 19.5,
        }
    }

    /// The space above and below the table.
    pub(super) const fn gap(self) -> f64 {
        self.pitch() - 19.0
    }

    const fn radius(self) -> f64 {
        (self.pitch() * 0.41).max(LETTERED)
    }

    const fn bold(self) -> Lettering {
        Lettering::plain(self.font_size() - 0.5).bold()
    }

    /// The lettering of levels, clocks and remarks.
    const fn small(self) -> Lettering {
        Lettering::plain((self.font_size() - 1.5).max(SMALLEST_TEXT))
    }
}

impl Rows {
    /// The layout for `table` at this width; `None` if it does not fit. A heading loses its value before the rows wrap.
    pub(super) fn of(view: &View<'_>, table: &Table, width: f64, density: Density) -> Option<Self> {
        let with = |wording, heading| Self::with_headings(view, table, width, density, wording, heading);
        let full = with(Wording::Full, |series| &series.request)
            .filter(|rows| !rows.wraps && !table.has_stored() && density != Density::Tight);
        full.or_else(|| with(Wording::Full, |series| &series.kind))
            .or_else(|| with(Wording::Terse, |series| &series.kind))
    }

    pub(super) fn is_terse(&self) -> bool {
        self.wording == Wording::Terse
    }

    fn with_headings(
        view: &View<'_>,
        table: &Table,
        width: f64,
        density: Density,
        wording: Wording,
        heading: fn(&Series) -> &String,
    ) -> Option<Self> {
        let mut left = table
            .nodes
            .iter()
            .map(|node| head(view, table, *node, density, wording).width)
            .fold(0.0, f64::max)
            + GAP
            + density.gap();
        // Without more space, `for C` and `late` would read as one phrase.
        if wording == Wording::Full && !table.owners.is_empty() {
            left += GAP;
        }
        let mut headings_right = 0.0_f64;
        let mut columns = Vec::new();
        for series in &table.requests {
            let words = series.cells.iter().flatten().filter_map(|response| word(view, *response));
            let cell = words.map(|word| density.small().width(&word)).fold(density.pitch(), f64::max);
            let above = density.bold().width(heading(series)).max(density.small().width(&series.level));
            // A heading may reach over the names and the replies, which have none.
            let centre = (left + cell / 2.0).max(headings_right + above / 2.0);
            columns.push((heading(series).clone(), centre));
            left = centre + cell / 2.0 + GAP;
            headings_right = centre + above / 2.0 + GAP * 1.5;
        }
        let mishaps = table.mishaps.values().filter(|_| wording == Wording::Full);
        let mishap_left = columns.last().map_or(0.0, |(_, centre)| centre + SIGN);
        let mishaps_right =
            mishaps.map(|word| mishap_left + density.small().width(word) + GAP).fold(left, f64::max);
        // A node with a mishap has no reply, but may store something.
        let ends_left = if table.has_stored() { mishaps_right.max(headings_right) } else { left };
        let mut layout =
            Self { density, wording, width, columns, ends_left, wraps: false, rows: Vec::new(), height: 0.0 };
        let ends = table.said.iter().map(|said| Row::joined(layout.end(view, said), GAP).width);
        let mut right = ends_left + ends.fold(0.0, f64::max);
        if right > width {
            layout.wraps = true;
            right = width;
        }
        if mishaps_right.max(headings_right - GAP / 2.0) - GAP > width
            || layout.wraps && density == Density::Tight
        {
            return None;
        }
        let lines = 1 + usize::from(table.requests.iter().any(|series| !series.level.is_empty()));
        let mut top = lines as f64 * density.font_size() * LINE;
        for (node, said) in table.nodes.iter().zip(&table.said) {
            let (_, under) = layout.placed_end(view, said);
            if under.width > width {
                return None;
            }
            let bottom = top + density.pitch() + under.height;
            layout.rows.push((*node, Rect::between(Point::new(0.0, top), Point::new(right, bottom))));
            top = bottom;
        }
        layout.height = top + layout.note(table).size().height;
        Some(layout)
    }

    /// Draws the table as it is now. Each node has the row that it will have in the end.
    pub(super) fn draw(&self, view: &View<'_>, table: &Table, corner: Point, canvas: &mut Canvas) {
        let density = self.density;
        let boxes = self
            .rows
            .iter()
            .map(|(node, it)| (*node, Rect::new(corner.moved(it.centre.x, it.centre.y), it.size)));
        for (_, rect) in boxes.clone().filter(|(node, _)| table.overlaps_at(*node)) {
            canvas.draw(shading(rect.padded(MARGIN, -0.5)));
        }
        let line = |x: f64, line: f64| corner.moved(x, density.font_size() * LINE * (line + 0.5) - 1.0);
        let stored = Row::text(view.word("stored"), density.bold(), Ink::Text);
        if table.has_stored() && !self.wraps && self.ends_left + stored.width <= self.width {
            canvas.draw_all(stored.starting_at(line(self.ends_left, 0.0)));
        }
        for (series, (heading, centre)) in table.requests.iter().zip(&self.columns) {
            let request = canvas.text(line(*centre, 0.0), heading, density.bold(), Ink::Text);
            canvas.text(line(*centre, 1.0), &series.level, density.small(), Ink::Muted);
            series.pins.iter().for_each(|pin| canvas.pin(pin.clone(), request));
        }
        for (node, rect) in boxes {
            if let Some(index) = table.index_of(node) {
                self.draw_row(view, table, index, rect, canvas);
            }
        }
        let top = self.rows.last().map_or(0.0, |(_, rect)| rect.bottom());
        self.note(table).draw(corner.moved(0.0, top), Anchor::Start, canvas);
    }

    fn draw_row(&self, view: &View<'_>, table: &Table, index: usize, rect: Rect, canvas: &mut Canvas) {
        let density = self.density;
        let at = |x: f64| rect.corner().moved(x, density.pitch() / 2.0);
        let node = table.nodes[index];
        canvas.draw_all(head(view, table, node, density, self.wording).starting_at(at(0.0)));
        for (series, (_, centre)) in table.requests.iter().zip(&self.columns) {
            let Some(response) = series.cells[index] else { continue };
            canvas.draw_all(match word(view, response) {
                Some(word) => Row::text(word, density.small(), Ink::Muted).at(at(*centre)),
                None => sign(response, Circle::new(at(*centre), SIGN)),
            });
        }
        if let Some((word, (_, centre))) =
            table.mishaps.get(&node).zip(self.columns.last()).filter(|_| !self.is_terse())
        {
            canvas.draw_all(Row::text(word, density.small(), Ink::Muted).starting_at(at(centre + SIGN)));
        }
        if let (Said::Unasked(words), Some((_, centre))) = (&table.said[index], self.columns.last()) {
            let words = Row::text(words, density.small(), Ink::Muted);
            let left = (centre - density.pitch() / 2.0).min(self.width - words.width);
            canvas.draw_all(words.starting_at(at(left)));
        }
        let (after, under) = self.placed_end(view, &table.said[index]);
        canvas.draw_all(after.starting_at(at(self.ends_left)));
        // A row has only the lines that it needs in the end.
        if density.pitch() + under.height <= rect.size.height + 0.5 {
            let indent = below::INDENT.min(self.width - under.width);
            let start = at(indent).moved(0.0, density.pitch().midpoint(under.height) - 1.5);
            canvas.draw_all(under.starting_at(start));
        }
    }

    /// The end of a row: what follows its signs, and what stands under them. One of the two is empty.
    fn placed_end(&self, view: &View<'_>, said: &Said) -> (Row, Row) {
        let mut pieces = self.end(view, said);
        let line = Row::joined(pieces.clone(), GAP);
        let is_under = self.wraps && said.chips().is_some() || self.ends_left + line.width > self.width;
        // Under its signs, a value has no column whose heading could say what it is.
        if is_under && said.chips().is_some() {
            let word = view.word(if matches!(said, Said::Stored(..)) { "stored" } else { "reply" });
            pieces.insert(0, Row::text(word, self.density.small(), Ink::Muted));
        }
        if is_under { (Row::default(), below::flowed(pieces, self.width)) } else { (line, Row::default()) }
    }

    /// The pieces of a row's end. A line may break between them.
    fn end(&self, view: &View<'_>, said: &Said) -> Vec<Row> {
        let small = self.density.small();
        let words = |words: &str, ink: Ink| -> Vec<Row> {
            wrapped(words, small, self.width).into_iter().map(|line| Row::text(line, small, ink)).collect()
        };
        match said {
            Said::Blank | Said::Unasked(_) => Vec::new(),
            Said::Remark(remark) => words(remark, Ink::Muted),
            Said::Value(chips, note) | Said::Stored(chips, note) => {
                let ink =
                    if chips.is_pale || matches!(said, Said::Stored(..)) { Ink::Muted } else { Ink::Text };
                self.value(view, chips, note.iter().flat_map(|note| words(note, ink)).collect())
            }
        }
    }

    fn value(&self, view: &View<'_>, chips: &Chips, note: Vec<Row>) -> Vec<Row> {
        let size = self.density.font_size() - 0.5;
        if self.density != Density::Tight {
            return [chips.pieces(view, size), note].concat();
        }
        let least = NARROWEST_END.max(chips.least_width()) * size;
        let room = self.width - self.ends_left;
        let note =
            Some(Row::joined(note, GAP)).filter(|note| note.width > 0.0 && room - note.width - GAP >= least);
        let widest = room - note.as_ref().map_or(0.0, |note| note.width + GAP);
        [chips.row(view, size, widest.max(least))].into_iter().chain(note).collect()
    }

    fn note(&self, table: &Table) -> Lines {
        Lines::of(table.note.as_deref().unwrap_or_default(), self.density.small(), Ink::Muted, self.width)
    }
}

/// A node's disc, its whole name if the disc has only a short label, and the replica that it stands in for.
fn head(view: &View<'_>, table: &Table, node: NodeId, density: Density, wording: Wording) -> Row {
    let has_name = view.label(node) != view.name(node)
        && below::entries::fits_a_row(view, node)
        && density != Density::Tight;
    let name =
        has_name.then(|| Row::text(view.name(node), Lettering::plain(density.font_size() - 0.5), Ink::Text));
    let owner = table.owners.get(&node).filter(|_| wording == Wording::Full);
    let owner = owner
        .map(|owner| Row::text(view.say("for {node}", &[view.label(*owner)]), density.small(), Ink::Muted));
    let disc = if has_name { node::head_before_name } else { node::head };
    Row::joined([disc(view, node, density.radius())].into_iter().chain(name).chain(owner), GAP - 1.0)
}
