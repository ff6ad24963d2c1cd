//! Inline Markdown in an author's texts: code, strong and emphasis. The result is text with styles, never markup, so HTML and
//! links stay as they are written.
//!
//! The rules are those of CommonMark, but only ASCII counts as punctuation. Otherwise `**` would not work beside the
//! punctuation of Chinese and Japanese, which have no spaces.

use crate::draw::breaks::{self, is_breaking_space};
use crate::draw::mark::Lettering;
use crate::draw::runs::{self, CODE, EMPHASIS, STRONG};
use ringside_sim::look::{RIGHT_TO_LEFT, is_right_to_left};
use std::ops::Range;

/// The HTML element for each bit of a style, lowest bit first. This is also their nesting order, innermost first.
const TAGS: [&str; 3] = ["code", "em", "strong"];
/// The style bit of a character that is Markdown syntax, such as a matched `*`. Parsing removes these characters at its end.
const MARKER: u8 = 8;
/// The longest run of `*`, `_` or backticks that counts as markup; a longer run is text. With [`MOST_OPEN`], this keeps parsing
/// linear.
const LONGEST_RUN: usize = 3;
/// The maximum number of opening markers that can await a closing one.
const MOST_OPEN: usize = 16;

/// A text without its Markdown markers: each character with its style bits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Styled(Vec<(char, u8)>);

/// The text without its markers, for accessible names, titles and terminals.
#[must_use]
pub fn plain(markdown: &str) -> String {
    Styled::parse(markdown).text()
}

impl Styled {
    /// Parses inline Markdown. A marker without a partner is plain text, and so is one after a backslash.
    #[must_use]
    pub fn parse(markdown: &str) -> Self {
        let mut letters = Self::literal(markdown).0;
        let (mut at, mut open) = (0, Vec::new());
        while let Some((letter, _)) = letters.get(at).copied() {
            let run = if matches!(letter, '`' | '*' | '_') { run_at(&letters, at) } else { at..at + 1 };
            at = match letter {
                '\\' if letters.get(run.end).is_some_and(|(next, _)| next.is_ascii_punctuation()) => {
                    style(&mut letters[run], MARKER);
                    at + 2
                }
                '`' if run.len() <= LONGEST_RUN => code(&mut letters, run),
                '*' | '_' if run.len() <= LONGEST_RUN => emphasis(&mut letters, run, &mut open),
                _ => run.end,
            };
        }
        letters.retain(|(_, style)| style & MARKER == 0);
        Self(letters)
    }

    fn literal(text: &str) -> Self {
        Self(text.chars().map(|letter| (letter, 0)).collect())
    }

    /// Styles the `lead` and `rest` of a caption. They are plain text, except that a quotation of the author's text `said` keeps
    /// its styles.
    pub(crate) fn caption(lead: &str, rest: &str, said: &Self) -> [Self; 2] {
        let whole = format!("{lead} {rest}");
        let mut letters = Self::literal(&whole).0;
        if let Some(start) = whole.find(&said.text()) {
            letters[whole[..start].chars().count()..][..said.0.len()].copy_from_slice(&said.0);
        }
        let length = lead.chars().count();
        [Self(letters[..length].to_vec()), Self(letters[length + 1..].to_vec())]
    }

    pub(crate) fn text(&self) -> String {
        self.0.iter().map(|(letter, _)| letter).collect()
    }

    /// Joins the two parts of a caption into one text, with the first part in bold.
    pub(crate) fn joined([mut lead, rest]: [Self; 2]) -> Self {
        style(&mut lead.0, STRONG);
        lead.0.push((' ', 0));
        lead.0.extend(rest.0);
        lead
    }

    /// Wraps the text into lines of about `width` pixels, each with its styles encoded by `runs::coded` for drawing. Lines break
    /// between words, and within a word only if it is wider than a line.
    pub(crate) fn wrapped(&self, lettering: Lettering, width: f64) -> Vec<String> {
        let (mut lines, mut used) = (Vec::<Vec<(char, u8)>>::new(), f64::INFINITY);
        for word in self.words() {
            let whole =
                advance(word.strip_suffix(&[(' ', word[word.len() - 1].1)]).unwrap_or(&word), lettering);
            if whole <= width && used + whole > width {
                used = f64::INFINITY;
            }
            for letter in word {
                let own = advance(&[letter], lettering);
                used += own;
                let is_attached = matches!(letter.0, ' ' | '\u{fe0f}') || own == 0.0;
                match lines.last_mut().filter(|_| used <= width || is_attached) {
                    Some(line) => line.push(letter),
                    None => {
                        lines.push(vec![letter]);
                        used = own;
                    }
                }
            }
        }
        let is_reversed = self.is_right_to_left();
        let coded = |mut line: Vec<(char, u8)>| {
            line.pop_if(|(letter, _)| *letter == ' ');
            line.splice(..0, line.first().filter(|_| is_reversed).map(|(_, style)| (RIGHT_TO_LEFT, *style)));
            runs::coded(&line)
        };
        lines.into_iter().map(coded).collect()
    }

    /// Splits the text at its line breaks.
    pub(crate) fn paragraphs(&self) -> Vec<Self> {
        self.0.split(|(letter, _)| *letter == '\n').map(|letters| Self(letters.to_vec())).collect()
    }

    /// Like `wrapped`, with lines of about equal length.
    pub(crate) fn balanced(&self, lettering: Lettering, width: f64) -> Vec<String> {
        let mut lines = self.wrapped(lettering, width);
        for narrower in [0.9, 0.8, 0.7, 0.6].map(|share| width * share) {
            if lines.len() > 1 && self.breaks_well(lettering, narrower) {
                lines = Some(self.wrapped(lettering, narrower))
                    .filter(|other| other.len() == lines.len())
                    .unwrap_or(lines);
            }
        }
        lines
    }

    /// Whether no word is wider than `width`.
    pub(crate) fn breaks_well(&self, lettering: Lettering, width: f64) -> bool {
        self.words().iter().all(|word| advance(word, lettering) <= width)
    }

    /// Splits the text into the words between which a line may break. White space after a word becomes a single space.
    fn words(&self) -> Vec<Vec<(char, u8)>> {
        let mut spaced = Self::default();
        for (letter, style) in self.0.iter().copied() {
            if !is_breaking_space(letter) {
                spaced.0.push((letter, style));
            } else if spaced.0.last().is_some_and(|(last, _)| *last != ' ') {
                spaced.0.push((' ', style));
            }
        }
        let text = spaced.text();
        let mut letters = spaced.0.into_iter();
        let styled = |word: &str| letters.by_ref().take(word.chars().count()).collect();
        breaks::words(&text).into_iter().map(styled).collect()
    }

    /// Whether the text is written from right to left.
    #[must_use]
    pub(crate) fn is_right_to_left(&self) -> bool {
        is_right_to_left(&self.text())
    }

    pub(crate) fn has_strong(&self) -> bool {
        self.0.iter().any(|(_, style)| style & STRONG != 0)
    }

    /// Each stretch of text in one style, with the names of the HTML elements around it, innermost first.
    #[must_use]
    pub fn spans(&self) -> Vec<(String, Vec<&'static str>)> {
        let span = |letters: &[(char, u8)]| {
            let tags = (0..).zip(TAGS).filter(|(bit, _)| letters[0].1 >> bit & 1 == 1).map(|(_, tag)| tag);
            (letters.iter().map(|(letter, _)| letter).collect(), tags.collect())
        };
        self.0.chunk_by(|one, other| one.1 == other.1).map(span).collect()
    }
}

/// The width of styled letters, in pixels.
fn advance(letters: &[(char, u8)], lettering: Lettering) -> f64 {
    let own = |(letter, style): &(char, u8)| {
        let (bold, mono) = (lettering.bold || style & STRONG != 0, style & CODE != 0);
        Lettering { bold, mono, ..lettering }.width(letter.encode_utf8(&mut [0; 4]))
    };
    letters.iter().map(own).sum()
}

fn run_at(letters: &[(char, u8)], at: usize) -> Range<usize> {
    at..at + letters[at..].iter().take_while(|(letter, _)| *letter == letters[at].0).count()
}

fn style(letters: &mut [(char, u8)], added: u8) {
    for (_, style) in letters {
        *style |= added;
    }
}

/// Adds the style `added` to `span`, and flags its first and last `width` characters as markers.
fn enclose(letters: &mut [(char, u8)], span: Range<usize>, width: usize, added: u8) {
    style(&mut letters[span.start..span.start + width], MARKER);
    style(&mut letters[span.end - width..span.end], MARKER);
    style(&mut letters[span], added);
}

/// Styles the code span that the backticks at `opens` begin, if an equally long run closes it. Returns the index at which parsing
/// continues.
fn code(letters: &mut [(char, u8)], opens: Range<usize>) -> usize {
    let mut at = opens.end;
    while at < letters.len() {
        let run = run_at(letters, at);
        if letters[at].0 == '`' && run.len() == opens.len() {
            let is_padded = matches!(letters[opens.end..at], [(' ', _), _, .., (' ', _)]);
            enclose(letters, opens.start..run.end, opens.len() + usize::from(is_padded), CODE);
            return run.end;
        }
        at = run.end;
    }
    opens.end
}

/// An opening run of `*` or `_` that has not been closed yet.
struct Open {
    unused: Range<usize>,
    could_close: bool,
}

/// Handles a `run` of `*` or `_`: it first closes matching runs in `open`, and its remaining markers then open a new one. Returns
/// the index at which parsing continues.
fn emphasis(letters: &mut [(char, u8)], mut run: Range<usize>, open: &mut Vec<Open>) -> usize {
    let letter = |at: usize| letters.get(at).map_or(' ', |(letter, _)| *letter);
    let (marker, before, after) = (letter(run.start), letter(run.start.wrapping_sub(1)), letter(run.end));
    let flanks = |inside: char, outside: char| {
        let in_word = outside.is_ascii_alphanumeric() && inside.is_ascii_punctuation()
            || outside.is_alphanumeric() && marker == '_';
        !inside.is_whitespace() && !in_word
    };
    let (opens, closes) = (flanks(after, before), flanks(before, after));
    // CommonMark's rule of three: if either run could both open and close, they do not pair when their lengths add up to 3. So
    // in `*a**b**c*`, the second run does not close the first.
    let fits = |one: &Open, length: usize| !(opens || one.could_close) || one.unused.len() + length != 3;
    while closes
        && !run.is_empty()
        && let Some(at) =
            open.iter().rposition(|one| letters[one.unused.start].0 == marker && fits(one, run.len()))
    {
        let unused = &mut open[at].unused;
        let width = unused.len().min(run.len()).min(2);
        (unused.end, run.start) = (unused.end - width, run.start + width);
        enclose(letters, unused.end..run.start, width, if width == 2 { STRONG } else { EMPHASIS });
        let left = usize::from(unused.start < unused.end);
        open.truncate(at + left);
    }
    if opens && !run.is_empty() && open.len() < MOST_OPEN {
        open.push(Open { unused: run.clone(), could_close: closes });
    }
    run.end
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(styled: &Styled) -> String {
        let span = |(text, tags): (String, Vec<&str>)| {
            tags.iter().fold(text, |inner, tag| format!("{tag}({inner})"))
        };
        styled.spans().into_iter().map(span).collect()
    }

    #[test]
    fn markers_become_styles() {
        for (markdown, expected) in [
            (
                "`R + W > N`, **both** and *one* or _two_",
                "code(R + W > N), strong(both) and em(one) or em(two)",
            ),
            ("***all*** **a *b* `c`**", "strong(em(all)) strong(a )strong(em(b))strong( )strong(code(c))"),
            ("*a**b**c* **(*d*)**", "em(a)strong(em(b))em(c) strong(()strong(em(d))strong())"),
            ("`a*b*` `` ` `` \\*c\\* `\\`", "code(a*b*) code(`) *c* code(\\)"),
            (
                "会**成功**吗？**「两个」**副本，是**`W`**。",
                "会strong(成功)吗？strong(「两个」)副本，是strong(code(W))。",
            ),
        ] {
            assert_eq!(shown(&Styled::parse(markdown)), expected);
        }
    }

    #[test]
    fn all_else_stays_as_it_is_written() {
        for text in
            ["2 * 3 * 4", "read_repair and anti_entropy", "**open `", "****", "C:\\dir\\", "<b>&amp; [a](b)"]
        {
            assert_eq!(Styled::parse(text), Styled::literal(text));
        }
    }

    #[test]
    fn no_text_loses_a_letter_other_than_a_marker() {
        let letters = ['*', '_', '`', '\\', ' ', 'é'];
        for number in 0..6_usize.pow(7) {
            let text: String = (0..7).map(|place| letters[number / 6_usize.pow(place) % 6]).collect();
            assert_eq!(plain(&text).matches('é').count(), text.matches('é').count(), "{text}");
        }
    }

    #[test]
    fn a_caption_gets_styles_only_where_it_quotes_the_author() {
        let parts = Styled::caption("Put *é*. Run x.", "y now. `k`", &Styled::parse("Run `x. y` now."));
        assert_eq!(parts.each_ref().map(shown), ["Put *é*. Run code(x.)", "code(y) now. `k`"]);
    }

    #[test]
    fn lines_break_at_spaces_and_within_a_word_that_fills_one() {
        let lettering = Lettering::plain(10.0);
        let lines =
            Styled::parse(" ab *cd*\n ef ghijklmnop").wrapped(lettering, lettering.width("123456") + 1.0);
        let first = runs::of(&lines[0], lettering).unwrap();
        assert_eq!(
            first.iter().map(|run| (run.text, run.italic)).collect::<Vec<_>>(),
            [("ab ", false), ("cd", true)]
        );
        assert_eq!(lines[1..], ["ef ghijk", "lmnop"]);
    }

    #[test]
    fn lines_of_other_scripts_keep_their_punctuation_marks_and_direction() {
        let lettering = Lettering::plain(10.0);
        let lines =
            |text: &str, width: &str| Styled::parse(text).wrapped(lettering, lettering.width(width) + 1.0);
        assert_eq!(lines("旧的值，而", "旧的值"), ["旧的", "值，而"]);
        assert_eq!(lines("旧的「值」", "旧的「"), ["旧的", "「值」"]);
        assert_eq!(lines("in 10\u{a0}ms", "in 10 m"), ["in", "10\u{a0}ms"]);
        assert_eq!(lines("⏱\u{fe0f} ⏱\u{fe0f}", "⏰ 0"), ["⏱\u{fe0f}", "⏱\u{fe0f}"]);
        assert_eq!(lines(" \n", "a"), [""; 0]);
        assert_eq!(lines("A כותבת B", "A כותבת"), ["\u{202b}A כותבת", "\u{202b}B"]);
    }
}
