//! The verdict of a picture and its cause, as lines of text.

use crate::Size;
use crate::draw::canvas::Canvas;
use crate::draw::label::Label;
use crate::draw::mark::{Anchor, Ink, Lettering, Point};
use crate::draw::parts::{SMALLEST_HEADING, wrapped};

/// The font size of a verdict, as a multiple of that of its cause.
pub(super) const SCALE: f64 = 1.42;
/// The share of its font size to which a verdict shrinks in order to fit on one line.
const SHRUNK: f64 = 0.75;
/// The height of a line, as a multiple of its font size.
const LINE: f64 = 1.3;

#[derive(Clone)]
pub(crate) struct Heading {
    /// The wordings of the verdict, the longest first.
    pub(crate) wordings: Vec<String>,
    pub(crate) is_alarm: bool,
    pub(crate) cause: String,
}

/// Lines of text, one below the other.
#[derive(Default)]
pub(crate) struct Lines {
    lines: Vec<(String, Lettering, Ink)>,
    pitch: f64,
}

impl Heading {
    const fn ink(&self) -> Ink {
        if self.is_alarm { Ink::Alarm } else { Ink::Text }
    }

    /// The verdict in each of its wordings, which may shrink a little.
    pub(super) fn label(&self, size: f64) -> Label {
        Label::of_forms(&self.wordings, Lettering::plain(size).bold(), self.ink())
            .down_to((size * SHRUNK).max(SMALLEST_HEADING.size))
    }

    /// The longest wording that fits on one line. Only if none does is the verdict wrapped.
    pub(crate) fn in_one_line(&self, size: f64, width: f64) -> Lines {
        match self.label(size).whole_within(width) {
            Some(text) => Lines { lines: vec![(text.words, text.lettering, self.ink())], pitch: size * LINE },
            None => self.wrapped(size, width),
        }
    }

    /// The longest wording, on as many lines as it needs. A long name makes it smaller.
    pub(super) fn wrapped(&self, size: f64, width: f64) -> Lines {
        let words = self.wordings.first().map_or("", String::as_str);
        let lines = |size: f64| Lines::of(words, Lettering::plain(size).bold(), self.ink(), width);
        let filling = width / Lettering::plain(1.0).bold().width(words) - 0.01;
        Some(lines(if filling >= size * SHRUNK { filling.min(size) } else { size }))
            .filter(|it| it.lines.len() <= 2 && it.size().width <= width)
            .unwrap_or_else(|| lines(SMALLEST_HEADING.size))
    }

    pub(crate) fn cause(&self, size: f64, width: f64) -> Lines {
        let within = |share: f64| Lines::of(&self.cause, Lettering::plain(size), Ink::Muted, width * share);
        let full = within(1.0);
        // Lines of about equal length look better than a full one above a single word.
        [0.65, 0.85].into_iter().map(within).find(|it| it.lines.len() == full.lines.len()).unwrap_or(full)
    }
}

impl Lines {
    pub(super) fn of(words: &str, lettering: Lettering, ink: Ink, width: f64) -> Self {
        let lines = wrapped(words, lettering, width).into_iter().filter(|line| !line.is_empty());
        Self { lines: lines.map(|line| (line, lettering, ink)).collect(), pitch: lettering.size * LINE }
    }

    pub(crate) fn size(&self) -> Size {
        let width = self.lines.iter().map(|(words, lettering, _)| lettering.width(words)).fold(0.0, f64::max);
        Size::new(width, self.lines.len() as f64 * self.pitch)
    }

    /// Writes the lines downwards from a point.
    pub(crate) fn draw(&self, top: Point, anchor: Anchor, canvas: &mut Canvas) {
        for (row, (words, lettering, ink)) in (0..).zip(&self.lines) {
            let at = top.moved(0.0, self.pitch * (f64::from(row) + 0.5));
            canvas.text(at, words, lettering.anchor(anchor), *ink);
        }
    }
}
