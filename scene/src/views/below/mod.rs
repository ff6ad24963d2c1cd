//! The table below a picture, for what does not fit beside a node. The ring has these entries in its panel instead.
//!
//! A view offers *entries*, each of which belongs to a [`Part`] of its story. A part goes below if the picture lacks one of the
//! author's texts that its entries have. It then stays there for the whole story, so that the table does not come and go.

pub(in crate::views) mod entries;

use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Shape};
use crate::draw::needs::{Part, Parts};
use crate::draw::parts::transform;
use crate::views::common::row::Row;

/// The space to the left and to the right of the table.
pub(super) const MARGIN: f64 = 10.0;
/// The space between the pieces of an entry.
const GAP: f64 = 5.0;
/// The space between two entries on one line.
const APART: f64 = 16.0;
/// The indent of an entry's further lines.
pub(super) const INDENT: f64 = 22.0;
/// The least height of a line.
pub(super) const LINE: f64 = 22.0;
/// The space above each section.
const ABOVE: f64 = 7.0;

/// One item of the table, such as a node with its name.
#[derive(Clone)]
pub(super) struct Entry {
    pub(super) part: Part,
    /// What is drawn, from left to right. A line may break between two pieces.
    pub(super) pieces: Vec<Row>,
    /// The names and keys that a reader has to find in the picture, or else here.
    pub(super) texts: Vec<String>,
    /// The values that a reader has to find. A value can be any text, so it counts only on a chip of its own, or in a quote.
    pub(super) values: Vec<String>,
    pub(super) quotes: Vec<Quote>,
}

/// A request or an answer as a view words it if it has room, and the values that are whole in it.
#[derive(Clone)]
pub(super) struct Quote {
    pub(super) words: String,
    pub(super) values: Vec<String>,
}

/// The texts of a drawing.
pub(super) struct Written<'m>(Vec<(&'m str, Lettering)>);

/// The laid-out table.
pub(super) struct Table {
    pub(super) marks: Vec<Mark>,
    pub(super) height: f64,
}

impl Entry {
    pub(super) const fn new(part: Part, pieces: Vec<Row>) -> Self {
        Self { part, pieces, texts: Vec::new(), values: Vec::new(), quotes: Vec::new() }
    }

    fn width(&self) -> f64 {
        self.pieces.iter().map(|piece| piece.width + GAP).sum::<f64>() - GAP
    }

    fn written(&self) -> Written<'_> {
        Written::of(self.pieces.iter().flat_map(Row::marks))
    }
}

impl<'m> Written<'m> {
    pub(super) fn of(marks: impl IntoIterator<Item = &'m Mark>) -> Self {
        let text = |mark: &'m Mark| {
            if let Shape::Text { text, lettering, .. } = &mark.shape {
                Some((&**text, *lettering))
            } else {
                None
            }
        };
        Self(marks.into_iter().filter_map(text).collect())
    }

    /// Whether a text has nothing but these words.
    pub(super) fn has_alone(&self, words: &str) -> bool {
        self.0.iter().any(|(text, _)| *text == words)
    }

    /// Whether a value is on a chip of its own, with or without its timestamp.
    fn has_chip(&self, value: &str) -> bool {
        let chips = self.0.iter().filter(|(_, lettering)| lettering.mono && !lettering.bold);
        chips
            .filter_map(|(text, _)| text.strip_prefix(value))
            .any(|rest| rest.is_empty() || rest.starts_with(" @ "))
    }

    /// Whether a text is this quote, or successive texts are its lines.
    fn has_quote(&self, quote: &Quote) -> bool {
        (0..self.0.len()).any(|first| {
            let mut rest = quote.words.as_str();
            self.0[first..]
                .iter()
                .map_while(|(line, _)| {
                    rest = rest.strip_prefix(line)?.trim_start();
                    Some(rest)
                })
                .any(str::is_empty)
        })
    }

    /// Whether a text has these words, other than as a part of a longer word: `db-10` does not have `db-1`.
    pub(super) fn has(&self, words: &str) -> bool {
        let is_edge = |letter: Option<char>| letter.is_none_or(|it| !it.is_ascii_alphanumeric() && it != '-');
        self.0.iter().any(|(text, _)| {
            text.match_indices(words).any(|(at, _)| {
                is_edge(text[..at].chars().next_back()) && is_edge(text[at + words.len()..].chars().next())
            })
        })
    }
}

/// The parts that have to go below a picture with these texts. `below` has those that go there in any case.
pub(super) fn lacking<'m>(entries: &'m [Entry], mut written: Written<'m>, mut below: Parts) -> Parts {
    let quotes = entries.iter().flat_map(|entry| &entry.quotes).filter(|quote| written.has_quote(quote));
    let quoted: Vec<&String> = quotes.flat_map(|quote| &quote.values).collect();
    for part in Part::ALL {
        let own = || entries.iter().filter(|entry| entry.part == part);
        let is_lacking = |entry: &Entry| {
            let texts = entry.texts.iter().filter(|text| !written.has(text));
            let values =
                entry.values.iter().filter(|value| !written.has_chip(value) && !quoted.contains(value));
            // An author may have hidden a label, and with it the text that it would have had.
            texts.chain(values).any(|text| entry.written().has(text))
        };
        if own().any(is_lacking) {
            below = below.with(part);
        }
        if below.has(part) {
            written.0.extend(own().flat_map(|entry| entry.written().0));
        }
    }
    below
}

impl Table {
    /// Lays out the entries of the parts `below` in a drawing of this width. Each part begins a new line.
    pub(super) fn of(entries: Vec<Entry>, below: Parts, width: f64) -> Self {
        let mut sections = Part::ALL.map(|_| Vec::new());
        for entry in entries.into_iter().filter(|entry| below.has(entry.part) && !entry.pieces.is_empty()) {
            sections[entry.part as usize].push(entry);
        }
        let mut canvas = Canvas::new(Size::new(width, 0.0));
        let mut top = 0.0;
        for section in sections.into_iter().filter(|section| !section.is_empty()) {
            let rule = Mark::line(Point::new(MARGIN, top + 1.0), Point::new(width - MARGIN, top + 1.0));
            canvas.draw(rule.line_of(Ink::Hair, 1.0));
            top += ABOVE;
            let block = self::section(&section, width - MARGIN * 2.0);
            let centre = Point::new(width / 2.0, top + block.height / 2.0);
            top += block.height + ABOVE / 2.0;
            canvas.draw_all(block.at(centre));
        }
        Self { marks: canvas.into_layer().marks, height: top }
    }
}

/// Entries as one block, with lines of at most this width unless a single piece is wider. Each part begins a new line.
pub(super) fn section(entries: &[Entry], width: f64) -> Row {
    let mut marks = Vec::new();
    let mut size = Size::new(0.0, 0.0);
    for line in
        entries.chunk_by(|one, next| one.part == next.part).flat_map(|part| lines(part.to_vec(), width))
    {
        let height = line.iter().map(|(_, piece)| piece.height + 2.0).fold(LINE, f64::max);
        for (left, piece) in line {
            size.width = size.width.max(left + piece.width);
            marks.extend(piece.starting_at(Point::new(left, size.height + height / 2.0)));
        }
        size.height += height;
    }
    transform(&mut marks, 1.0, Point::new(-size.width / 2.0, -size.height / 2.0));
    Row::of_marks(marks, size)
}

/// Pieces as one block, like a [`section`] with a single entry.
pub(super) fn flowed(pieces: Vec<Row>, width: f64) -> Row {
    section(&[Entry::new(Part::Values, pieces)], width)
}

/// Breaks a section into lines of at most this width, and gives each piece its left edge. Entries that are short enough share
/// lines, in columns of equal width.
fn lines(section: Vec<Entry>, width: f64) -> Vec<Vec<(f64, Row)>> {
    let column = section.iter().map(Entry::width).fold(0.0, f64::max) + APART;
    let most = (((width + APART) / column) as usize).max(1);
    let columns = section.len().div_ceil(section.len().div_ceil(most));
    let mut lines: Vec<Vec<(f64, Row)>> = Vec::new();
    for (index, entry) in section.into_iter().enumerate() {
        let mut left = column * (index % columns) as f64;
        let mut breaks = index % columns == 0;
        for piece in entry.pieces {
            if left > 0.0 && left + piece.width > width {
                left = INDENT.min(width - piece.width).max(0.0);
                breaks = true;
            }
            if std::mem::take(&mut breaks) {
                lines.push(Vec::new());
            }
            let end = left + piece.width + GAP;
            lines.last_mut().expect("the first entry begins a line").push((left, piece));
            left = end;
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(part: Part, words: &[&str]) -> Entry {
        let piece = |words: &&str| Row::text(*words, Lettering::plain(10.0).mono(), Ink::Text);
        Entry { texts: vec![words[0].to_owned()], ..Entry::new(part, words.iter().map(piece).collect()) }
    }

    #[test]
    fn a_part_goes_below_unless_the_picture_or_an_earlier_part_has_its_texts() {
        let entries = [entry(Part::Values, &["milk", "db-1"]), entry(Part::Names, &["db-1"])];
        let below = |texts: &[&'static str]| {
            lacking(
                &entries,
                Written(texts.iter().map(|text| (*text, Lettering::plain(10.0))).collect()),
                Parts::NONE,
            )
        };
        assert_eq!(below(&["put milk", "hint for db-1"]), Parts::NONE);
        assert_eq!(below(&["put milk", "db-10"]), Parts::NONE.with(Part::Names));
        assert_eq!(below(&["buttermilk"]), Parts::NONE.with(Part::Values));
    }

    #[test]
    fn short_entries_share_a_line_and_a_long_one_wraps() {
        let count = |entries: Vec<Entry>| lines(entries, 100.0).iter().map(Vec::len).collect::<Vec<_>>();
        assert_eq!(count((0..5).map(|_| entry(Part::Names, &["db"])).collect()), [3, 2]);
        assert_eq!(count(vec![entry(Part::Requests, &["Alice", "put", "oat milk"])]), [2, 1]);
    }
}
