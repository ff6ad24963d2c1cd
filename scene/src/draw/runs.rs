//! Styles within the text of one mark, for an author's Markdown.
//!
//! One mark per style would leave gaps, since widths are only estimated. So each *run*, a part of the text in one style, is preceded
//! by a Unicode noncharacter from U+FDD0 on, whose low bits are the style.

use crate::draw::mark::Lettering;
use ringside_sim::look::{RIGHT_TO_LEFT, is_right_to_left};
use std::ops::Range;

pub(crate) const CODE: u8 = 1;
pub(crate) const EMPHASIS: u8 = 2;
pub(crate) const STRONG: u8 = 4;
const SWITCHES: [char; 8] =
    ['\u{fdd0}', '\u{fdd1}', '\u{fdd2}', '\u{fdd3}', '\u{fdd4}', '\u{fdd5}', '\u{fdd6}', '\u{fdd7}'];

/// A part of a text in one style.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Run<'a> {
    /// Its letters.
    pub text: &'a str,
    /// The mark's lettering, made bold or monospaced by the style.
    pub lettering: Lettering,
    /// Whether it is emphasised.
    pub italic: bool,
}

/// Splits a mark's text into its parts of one style each; `None` if it has no styles.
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

/// Orders the styled runs of a line from left to right, for a painter that can reorder letters only within one run. A run paired
/// with `true` is to be painted from right to left.
///
/// This approximates Unicode's bidirectional algorithm, whose tables are too large to ship with the page. The painter applies the
/// real algorithm within each run.
#[must_use]
pub fn from_left<'a>(runs: &[Run<'a>]) -> Vec<(Run<'a>, bool)> {
    let line: String = runs.iter().map(|run| run.text).collect();
    if !line.starts_with(RIGHT_TO_LEFT) {
        return runs.iter().map(|run| (*run, false)).collect();
    }
    let stretches = left_to_right(&line);
    let mut ordered = Vec::new();
    let mut start = 0;
    let mut next = 0;
    for run in runs {
        let end = start + run.text.len();
        let continued = stretches.iter().find(|stretch| stretch.start < start && start < stretch.end);
        let begun =
            stretches.iter().find(|stretch| (start..end).contains(&stretch.start) && end < stretch.end);
        // A run of code stays in one piece, so that its closing brackets do not move to the other end.
        let is_code = run.lettering.mono && !run.text.contains(is_reversed);
        let from = continued.map_or(start, |stretch| if is_code { end } else { stretch.end.min(end) });
        let to = begun.map_or(end, |stretch| if is_code { from } else { stretch.start });
        let part =
            |range: Range<usize>| Run { text: &run.text[range.start - start..range.end - start], ..*run };
        if start < from {
            ordered.insert(next, (part(start..from), false));
            next += 1;
        }
        if from < to {
            ordered.insert(0, (part(from..to), true));
        }
        if to < end {
            ordered.insert(0, (part(to..end), false));
            next = 1;
        }
        start = end;
    }
    ordered
}

fn is_reversed(letter: char) -> bool {
    is_right_to_left(letter.encode_utf8(&mut [0; 4]))
}

/// The byte ranges of a line that run from left to right: each from a letter of such a script to the last letter or digit before
/// the direction changes.
fn left_to_right(line: &str) -> Vec<Range<usize>> {
    let mut stretches = Vec::new();
    let mut open = None::<Range<usize>>;
    for (at, letter) in line.char_indices() {
        if is_reversed(letter) {
            stretches.extend(open.take());
        } else if letter.is_alphabetic() || letter.is_ascii_digit() && open.is_some() {
            open.get_or_insert(at..at).end = at + letter.len_utf8();
        }
    }
    stretches.extend(open);
    stretches
}

/// Encodes letters, each with its style bits, as the text of a mark. [`of`] decodes it.
pub(crate) fn coded(letters: &[(char, u8)]) -> String {
    let mut text = String::new();
    let is_plain = letters.iter().all(|(_, style)| *style == 0);
    for run in letters.chunk_by(|one, other| one.1 == other.1) {
        text.extend((!is_plain).then(|| SWITCHES[usize::from(run[0].1)]));
        text.extend(run.iter().map(|(letter, _)| letter).filter(|letter| !SWITCHES.contains(letter)));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::narration::markdown::Styled;

    #[test]
    fn a_formula_keeps_its_order_in_a_line_from_right_to_left() {
        for (markdown, expected) in [
            ("כאשר `R` + `W` > `N` תמיד", "← תמיד|R| + |W| > |N|←כאשר "),
            ("כאשר R + **W** > 3, תמיד `f(x)` או", "← או|←f(x)|←, תמיד |R + |W| > 3|←כאשר "),
            ("`a` = `f(x)` תמיד נכון", "← תמיד נכון|a| = |f(x)"),
            ("*אחת* שתיים", "← שתיים|←אחת"),
            ("one *two*", "one |two"),
        ] {
            let lettering = Lettering::plain(10.0);
            let line = Styled::parse(markdown).wrapped(lettering, 1000.0).remove(0);
            let shown = |(run, is_reversed): (Run<'_>, bool)| {
                [if is_reversed { "←" } else { "" }, run.text.trim_start_matches(RIGHT_TO_LEFT)].concat()
            };
            let parts: Vec<String> =
                from_left(&of(&line, lettering).unwrap()).into_iter().map(shown).collect();
            assert_eq!(parts.join("|"), expected);
        }
    }
}
