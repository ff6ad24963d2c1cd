//! Where a line of text may break.

use crate::narration::text::cells;

/// The parts of a text between which a line may break, each with the spaces after it.
///
/// The rules are Unicode's (UAX 14), with the exceptions of [`stay_together`].
pub(crate) fn words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    for (at, _) in unicode_linebreak::linebreaks(text) {
        let neighbours = text[..at].chars().next_back().zip(text[at..].chars().next());
        if !neighbours.is_some_and(|(before, after)| stay_together(before, after)) {
            words.push(&text[start..at]);
            start = at;
        }
    }
    words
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
