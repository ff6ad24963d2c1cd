//! A label: a line of text with shorter wordings and a smallest font size to fall back on when space is short.

use super::mark::{Ink, Lettering, Mark, Point};
use crate::narration::text;

/// Widths that differ by less than this many pixels count as equal, whatever their rounding.
const TOLERANCE: f64 = 1e-6;

#[derive(Clone, Debug)]
pub(crate) struct Label {
    /// The wordings, the preferred one first.
    forms: Vec<String>,
    lettering: Lettering,
    /// The smallest font size to which the label may shrink.
    smallest: f64,
    are_others_cut: bool,
    ink: Ink,
}

/// One wording of a label, at one size.
#[derive(Clone, Debug)]
pub(crate) struct Text {
    pub(crate) words: String,
    pub(crate) lettering: Lettering,
    /// Whether the wording has lost characters.
    pub(crate) is_cut: bool,
    ink: Ink,
}

impl Label {
    pub(crate) fn new(words: impl Into<String>, lettering: Lettering, ink: Ink) -> Self {
        Self::of_forms([words.into()], lettering, ink)
    }

    /// A label with several wordings, the preferred one first.
    pub(crate) fn of_forms(
        forms: impl IntoIterator<Item = impl Into<String>>,
        lettering: Lettering,
        ink: Ink,
    ) -> Self {
        Self {
            forms: forms.into_iter().map(Into::into).collect(),
            lettering,
            smallest: lettering.size,
            are_others_cut: false,
            ink,
        }
    }

    /// Adds a shorter wording.
    pub(crate) fn or(mut self, shorter: impl Into<String>) -> Self {
        self.forms.push(shorter.into());
        self
    }

    /// Marks every wording but the first as cut.
    pub(crate) fn cut_after_first(self) -> Self {
        Self { are_others_cut: true, ..self }
    }

    /// Lets each wording shrink to this font size before the next is tried.
    pub(crate) fn down_to(self, smallest: f64) -> Self {
        Self { smallest: smallest.min(self.lettering.size), ..self }
    }

    /// The label's wordings at their full font size.
    pub(crate) fn forms(&self) -> impl Iterator<Item = Text> {
        self.forms.iter().map(|words| self.text(words.clone(), self.lettering.size))
    }

    /// The first wording that fits a width, as large as it can be; `None` if none does.
    pub(crate) fn whole_within(&self, width: f64) -> Option<Text> {
        self.forms.iter().find_map(|words| {
            let needed = self.lettering.width(words);
            if needed <= width + TOLERANCE || words.is_empty() {
                return Some(self.text(words.clone(), self.lettering.size));
            }
            let size = self.lettering.size * width / needed;
            (size >= self.smallest).then(|| self.text(words.clone(), size))
        })
    }

    /// The first wording that fits a width, or else the last one, at the smallest size and cut to the width.
    pub(crate) fn within(&self, width: f64) -> Text {
        self.whole_within(width).unwrap_or_else(|| {
            let last = self.forms.last().map_or("", String::as_str);
            let words = cut(last, self.lettering.sized(self.smallest), width);
            Text { is_cut: words != last || self.are_others_cut, ..self.text(words, self.smallest) }
        })
    }

    fn text(&self, words: String, size: f64) -> Text {
        let is_cut = self.are_others_cut && self.forms.first() != Some(&words);
        Text { words, lettering: self.lettering.sized(size), is_cut, ink: self.ink }
    }
}

impl Text {
    pub(crate) fn width(&self) -> f64 {
        self.lettering.width(&self.words)
    }

    /// The text as a mark, anchored at a point.
    pub(crate) fn at(self, at: Point) -> Mark {
        Mark::text(at, self.words, self.lettering, self.ink)
    }
}

/// The beginning of a text, with an ellipsis, within a width. At least one letter stays.
fn cut(words: &str, lettering: Lettering, width: f64) -> String {
    let mut used = lettering.width("…");
    let fits = |letter: &char| {
        used += lettering.width(letter.encode_utf8(&mut [0; 4]));
        used <= width
    };
    text::clipped(words, words.chars().take_while(fits).count().max(1) + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_shrinks_then_takes_a_shorter_form_and_is_cut_last() {
        let mono = Lettering::plain(12.0).mono();
        let label = Label::new("hint for C", mono, Ink::Text).or("for C").down_to(9.0);
        let within = |letters: f64| {
            let text = label.within(mono.width("m") * letters);
            (text.words, libm::round(text.lettering.size * 10.0) as u32)
        };
        assert_eq!(within(10.0), ("hint for C".to_owned(), 120));
        assert_eq!(within(8.0), ("hint for C".to_owned(), 96));
        assert_eq!(within(7.0), ("for C".to_owned(), 120));
        assert_eq!(within(2.5), ("fo…".to_owned(), 90));
        assert!(label.whole_within(mono.width("m") * 2.5).is_none());
    }
}
