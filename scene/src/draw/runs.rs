//! Styles within the text of one mark, for an author's Markdown.
//!
//! [`Shape::Text`](crate::Shape::Text) cannot get a field for them, and a mark for each style would leave gaps, since widths
//! are only estimated. So the text has a noncharacter from U+FDD0 on before each run, whose low bits are the style.

use crate::draw::mark::Lettering;

pub(crate) const CODE: u8 = 1;
pub(crate) const EMPHASIS: u8 = 2;
pub(crate) const STRONG: u8 = 4;
const SWITCHES: [char; 8] =
    ['\u{fdd0}', '\u{fdd1}', '\u{fdd2}', '\u{fdd3}', '\u{fdd4}', '\u{fdd5}', '\u{fdd6}', '\u{fdd7}'];

/// A part of a text in one style.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Run<'a> {
    /// Its letters.
    pub text: &'a str,
    /// The mark's lettering, made bold or monospaced by the style.
    pub lettering: Lettering,
    /// Whether it is emphasised.
    pub italic: bool,
}

/// The runs of a mark's text; `None` if it has no styles.
#[must_use]
pub fn of(text: &str, lettering: Lettering) -> Option<Vec<Run<'_>>> {
    if !text.starts_with(SWITCHES) {
        return None;
    }
    let styles = text.matches(SWITCHES).flat_map(str::chars).map(|switch| switch as u32 as u8);
    let run = |(style, text): (u8, _)| {
        let bold = lettering.bold || style & STRONG != 0;
        let mono = lettering.mono || style & CODE != 0;
        Run { text, lettering: Lettering { bold, mono, ..lettering }, italic: style & EMPHASIS != 0 }
    };
    Some(styles.zip(text.split(SWITCHES).skip(1)).map(run).collect())
}

/// The text of a mark with these styled letters.
pub(crate) fn coded(letters: &[(char, u8)]) -> String {
    let mut text = String::new();
    let is_plain = letters.iter().all(|(_, style)| *style == 0);
    for run in letters.chunk_by(|one, other| one.1 == other.1) {
        text.extend((!is_plain).then(|| SWITCHES[usize::from(run[0].1)]));
        text.extend(run.iter().map(|(letter, _)| letter).filter(|letter| !SWITCHES.contains(letter)));
    }
    text
}
