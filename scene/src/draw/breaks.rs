//! Where a line of text may break.

use crate::narration::text::cells;
use std::ops::Range;

/// The parts of a text between which a line may break, each with the spaces after it.
///
/// The rules are Unicode's (UAX 14), with the exceptions of [`stay_together`] and [`quantities`].
pub(crate) fn words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    let whole: Vec<_> = quantities(text).collect();
    for (at, _) in unicode_linebreak::linebreaks(text) {
        let neighbours = text[..at].chars().next_back().zip(text[at..].chars().next());
        let is_inside = whole.iter().any(|quantity| quantity.start < at && at < quantity.end);
        if !is_inside && !neighbours.is_some_and(|(before, after)| stay_together(before, after)) {
            words.push(&text[start..at]);
            start = at;
        }
    }
    words
}

/// The byte ranges of the settings and percentages in a text, such as `R = 2` and `49 %`, inside which no line may break. They are in
/// order, and do not overlap.
pub fn quantities(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut last_end = 0;
    text.match_indices(['=', '%']).filter_map(move |(at, sign)| {
        let before = text[last_end..at].strip_suffix(' ')?;
        let word = &before[before.trim_end_matches(|letter: char| letter.is_ascii_alphanumeric()).len()..];
        let rest = if sign == "%" {
            word.parse::<u32>().is_ok().then_some(&text[at + 1..])?
        } else {
            let is_digit = |letter: char| letter.is_ascii_digit();
            let is_setting =
                matches!(word.len(), 1..=2) && word.bytes().all(|letter| letter.is_ascii_uppercase());
            let value =
                text[at + 1..].strip_prefix(' ').filter(|value| is_setting && value.starts_with(is_digit))?;
            value.trim_start_matches(is_digit)
        };
        last_end = text.len() - rest.len();
        Some(at - 1 - word.len()..last_end)
    })
}

/// Whether a character is white space other than a no-break space.
pub(crate) const fn is_breaking_space(letter: char) -> bool {
    letter.is_whitespace() && !matches!(letter, '\u{a0}' | '\u{2007}' | '\u{202f}')
}

/// Whether a break that Unicode allows between two characters is suppressed. Names such as `us-east-1` and Korean words stay
/// whole. A soft hyphen is no break, since no hyphen would be drawn.
fn stay_together(before: char, after: char) -> bool {
    let is_hangul = |letter: char| ('\u{ac00}'..='\u{d7a3}').contains(&letter);
    let in_name = before.is_ascii_graphic() && cells(after.encode_utf8(&mut [0; 4])) < 2;
    before != ' ' && (in_name || is_hangul(before) || is_hangul(after) || before == '\u{ad}')
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{mark::Lettering, parts};

    #[test]
    fn lines_may_break_only_at_the_bars() {
        for marked in [
            "renvoie |«\u{a0}lait\u{a0}» |après |10\u{202f}ms ! |R\u{a0}+\u{a0}W",
            "値|は|「ミ|ル|ク」|で、|（修|復）|ちょっ|と",
            "N = 3, |R = 2, |(PW = 10) |own |49 % |or |0.5 %.",
            "put |cart |= |2 |and |R |= |é |% |= |W |=",
            "A|和|B|的|值，|而",
            "( us-east-1 ) |and/or |Lese\u{ad}reparatur",
            "오래된 |값을 |R개",
            "อ่าน\u{200b}|ค่า",
        ] {
            assert_eq!(words(&marked.replace('|', "")).join("|"), marked);
        }
    }

    #[test]
    fn labels_wrap_by_the_same_rules() {
        let lettering = Lettering::plain(10.0);
        let lines = |text, widest| parts::wrapped(text, lettering, lettering.width(widest));
        assert_eq!(lines("读到（旧值）", "读到（旧"), ["读到（旧", "值）"]);
        assert_eq!(lines("a b c-d-e-f g", "a b"), ["a b", "c-d-e-f", "g"]);
        assert_eq!(lines("", "a"), [""]);
    }
}
