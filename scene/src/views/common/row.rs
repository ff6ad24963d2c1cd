//! A measured piece of a label or a table: a text, some chips, or several such pieces together.

use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::chip::{Chip, Finish};
use crate::draw::mark::{Anchor, Ink, Lettering, Mark, Point, Shape};
use crate::draw::parts::{transform, wrapped};

/// One row of a label, drawn around the origin.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Row {
    pub(crate) marks: Vec<Mark>,
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// Whether a value in the row is shortened.
    pub(crate) is_cut: bool,
}

impl Row {
    pub(crate) fn text(words: impl Into<String>, lettering: Lettering, ink: Ink) -> Self {
        let words = words.into();
        let width = lettering.width(&words);
        let height = lettering.size + 2.5;
        Self {
            marks: vec![Mark::text(Point::default(), words, lettering, ink)],
            width,
            height,
            is_cut: false,
        }
    }

    /// Marks that are drawn around the origin, and take up this size.
    pub(crate) const fn of_marks(marks: Vec<Mark>, Size { width, height }: Size) -> Self {
        Self { marks, width, height, is_cut: false }
    }

    /// What `draw` puts on a canvas of this size.
    pub(crate) fn drawn(size: Size, draw: impl FnOnce(&mut Canvas)) -> Self {
        let mut marks = Canvas::layer_of(size, draw).marks;
        transform(&mut marks, 1.0, Point::new(-size.width / 2.0, -size.height / 2.0));
        Self::of_marks(marks, size)
    }

    /// Rows below one another and flush left, with a gap between them.
    pub(crate) fn stacked(rows: Vec<Self>, gap: f64) -> Self {
        let width = rows.iter().map(Self::width).fold(0.0, f64::max);
        let height = (rows.iter().map(|row| row.height + gap).sum::<f64>() - gap).max(0.0);
        let mut all = Self::of_marks(Vec::new(), Size::new(width, height));
        let mut top = -height / 2.0;
        for row in rows {
            let start = Point::new(-width / 2.0, top + row.height / 2.0);
            top += row.height + gap;
            all.marks.extend(row.starting_at(start));
        }
        all
    }

    /// A text on as many lines of this width as it needs.
    pub(crate) fn paragraph(words: &str, lettering: Lettering, ink: Ink, width: f64) -> Self {
        let lines = wrapped(words, lettering, width).into_iter();
        Self::stacked(lines.map(|line| Self::text(line, lettering, ink)).collect(), 1.0)
    }

    pub(crate) fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// A word in an outlined box, as drawn for a message that carries no value.
    pub(crate) fn word(word: &str, size: f64) -> Self {
        let lettering = Lettering::plain(size).bold();
        let chip = Chip { text: word, lettering, size: Size::new(lettering.width(word) + 12.0, size + 6.0) };
        Self {
            marks: chip.marks(Point::default(), Finish::Outlined),
            width: chip.size.width,
            height: chip.size.height,
            is_cut: false,
        }
    }

    /// Rows side by side, with a gap between them.
    pub(crate) fn joined(rows: impl IntoIterator<Item = Self>, gap: f64) -> Self {
        let mut all = Self::default();
        for row in rows.into_iter().filter(|row| row.width > 0.0) {
            let left = if all.width > 0.0 { all.width + gap } else { 0.0 };
            all.width = left + row.width;
            all.is_cut |= row.is_cut;
            all.height = all.height.max(row.height);
            all.marks.extend(row.starting_at(Point::new(left, 0.0)));
        }
        transform(&mut all.marks, 1.0, Point::new(-all.width / 2.0, 0.0));
        all
    }

    /// The row, scaled down if it is wider than `width`.
    pub(crate) fn shrunk_to(mut self, width: f64) -> Self {
        let scale = (width / self.width).min(1.0);
        transform(&mut self.marks, scale, Point::default());
        Self { width: self.width * scale, height: self.height * scale, ..self }
    }

    /// This row, with another one below it.
    pub(crate) fn above(self, lower: Self) -> Self {
        let width = self.width.max(lower.width);
        let height = self.height + lower.height;
        let [up, down] = [-lower.height, self.height].map(|shift| Point::new(0.0, shift / 2.0));
        Self {
            is_cut: self.is_cut || lower.is_cut,
            marks: [self.at(up), lower.at(down)].concat(),
            width,
            height,
        }
    }

    pub(crate) const fn width(&self) -> f64 {
        self.width
    }

    /// The row's marks, centred on `at`.
    pub(crate) fn at(mut self, at: Point) -> Vec<Mark> {
        transform(&mut self.marks, 1.0, at);
        self.marks
    }

    /// The row's marks, with the middle of its left edge at `start`.
    pub(crate) fn starting_at(mut self, start: Point) -> Vec<Mark> {
        if self.anchor_text(Anchor::Start) {
            return self.at(start);
        }
        let centre = start.moved(self.width / 2.0, 0.0);
        self.at(centre)
    }

    /// Gives the row an anchor if it is only a centred text, and returns whether it is. A text is aligned by its anchor rather than by its
    /// estimated width, since the real width depends on the font.
    pub(super) fn anchor_text(&mut self, anchor: Anchor) -> bool {
        let [Mark { shape: Shape::Text { lettering, .. }, .. }] = &mut self.marks[..] else { return false };
        let is_centred = lettering.anchor == Anchor::Middle;
        if is_centred {
            lettering.anchor = anchor;
        }
        is_centred
    }
}
