//! Shortens long values so that different values still look different. Widths are in cells, as `text::cells` counts them.

use super::text::{LONGEST, cells};
use ringside_sim::Trace;
use ringside_sim::trace::OpKind;
use std::ops::Range;

/// A shortened value must stay distinct from the values of this many of the run's latest requests.
const RIVALS: usize = 64;
/// The width of a short form that fits beside a node, and the most that one may have if none of that width is distinct.
const USUAL_FORM: usize = 8;
const WIDEST_FORM: usize = 14;
/// A shorter beginning or end of a value, such as `a` or `42`, would say too little.
const LEAST_KEPT: usize = 3;
/// A value with more words is a text, which is cut between any two letters.
const MOST_WORDS: usize = 32;

/// Shortens a value to one line of at most `most` cells. Below the width of a sentence's value, that is its [`short_form`]
/// wherever it fits, since two spellings in a picture would look like two values.
pub(crate) fn value(trace: &Trace, value: &str, most: usize) -> String {
    let is_cut = most < LONGEST && head(value, most) != value;
    let form = is_cut.then(|| short_form(trace, value)).flatten().filter(|form| cells(form) <= most);
    form.unwrap_or_else(|| among(recent(trace), value, most)).replace(char::is_control, " ")
}

/// The fewest whole words that tell a value from the run's other recent values, such as `…admin`. `None` if no few words do.
pub(crate) fn short_form(trace: &Trace, value: &str) -> Option<String> {
    at_separators(&recent(trace).filter(|other| *other != value).collect::<Vec<_>>(), value)
}

fn recent(trace: &Trace) -> impl Iterator<Item = &str> + Clone {
    let latest = trace.ops.iter().rev().take(RIVALS);
    latest.filter_map(|op| if let OpKind::Put(value) = &op.kind { Some(value.as_str()) } else { None })
}

/// Prefers the beginning of `text` to its end. Its middle serves only where a rival begins with the same word.
fn at_separators(rivals: &[&str], text: &str) -> Option<String> {
    let words = Some(words(text)).filter(|words| (2..=MOST_WORDS).contains(&words.len()))?;
    let last = words.len() - 1;
    let heads = words[..last].iter().map(|word| 0..word.end);
    let tails = words[1..].iter().rev().map(|word| word.start..text.len());
    let has_common_start = rivals.iter().any(|other| other.starts_with(&text[..words[0].end]));
    let inner = if has_common_start { &words[1..last] } else { &[] };
    let middles =
        (1..=3).flat_map(|count| inner.windows(count)).map(|run| run[0].start..run[run.len() - 1].end);
    let parts = heads.chain(tails).chain(middles);
    let form = |part: Range<usize>, most: usize| {
        let before = if part.start > 0 { "…" } else { "" };
        let after = if part.end < text.len() { "…" } else { "" };
        let kept = &text[part];
        let could_be = |other: &&str| match (before, after) {
            ("", _) => other.starts_with(kept),
            (_, "") => other.ends_with(kept),
            _ => other.contains(kept),
        };
        let least = if before == after { 1 } else { LEAST_KEPT };
        let fits = (least..=most - cells(before) - cells(after)).contains(&cells(kept));
        (fits && !kept.contains('…') && !rivals.iter().any(could_be))
            .then(|| format!("{before}{kept}{after}"))
    };
    [USUAL_FORM, WIDEST_FORM].into_iter().find_map(|most| parts.clone().find_map(|part| form(part, most)))
}

/// The byte ranges of the words, between which stand spaces and ASCII punctuation. A number such as `1,200.50` or `18:30` is one word.
fn words(text: &str) -> Vec<Range<usize>> {
    let is_digit =
        |at: Option<usize>| at.and_then(|at| text.as_bytes().get(at)).is_some_and(u8::is_ascii_digit);
    let mut words: Vec<Range<usize>> = Vec::new();
    for (at, letter) in text.char_indices() {
        let is_in_number = ".,:".contains(letter) && is_digit(at.checked_sub(1)) && is_digit(Some(at + 1));
        let end = at + letter.len_utf8();
        match words.last_mut() {
            _ if letter.is_whitespace() || letter.is_ascii_punctuation() && !is_in_number => {}
            Some(word) if word.end == at => word.end = end,
            Some(_) | None => words.push(at..end),
        }
    }
    words
}

/// Shortens `text` to `most` cells, keeping it distinct from the other texts in `all`. It tries the beginning, both ends and the
/// end, and otherwise shows the part where `text` starts to differ.
pub(crate) fn among<'a>(all: impl Iterator<Item = &'a str> + Clone, text: &str, most: usize) -> String {
    if head(text, most) == text {
        return text.to_owned();
    }
    let rivals = all.filter(|other| *other != text);
    let kept = most.saturating_sub(1);
    let is_distinct = |first: &usize| {
        let differs = |other| {
            head(other, *first) != head(text, *first) || tail(other, kept - first) != tail(text, kept - first)
        };
        rivals.clone().all(differs)
    };
    if let Some(first) = [kept, kept / 2, 0].into_iter().find(is_distinct) {
        let (head, tail) = (head(text, first), tail(text, kept - first));
        // With spaces around it, an ellipsis in the middle would read as a word of the value.
        let is_word = head.ends_with(' ') && tail.starts_with(' ');
        return if is_word {
            format!("{}…{}", head.trim_end(), tail.trim_start())
        } else {
            format!("{head}…{tail}")
        };
    }
    let shared =
        |other: &str| text.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let skipped = rivals.map(shared).max().unwrap_or(0).saturating_sub(kept / 3);
    let rest = text.char_indices().nth(skipped).map_or("", |(at, _)| &text[at..]);
    if skipped == 0 {
        format!("{}…", head(text, kept))
    } else {
        format!("…{}…", head(rest, kept.saturating_sub(1)))
    }
}

fn head(text: &str, most: usize) -> &str {
    &text[..bytes(text.chars(), most)]
}

fn tail(text: &str, most: usize) -> &str {
    &text[text.len() - bytes(text.chars().rev(), most)..]
}

/// The length in bytes of the longest prefix of `letters` that is at most `most` cells wide.
fn bytes(letters: impl Iterator<Item = char>, most: usize) -> usize {
    let mut used = 0;
    let fits = |letter: &char| {
        used += cells(letter.encode_utf8(&mut [0; 4]));
        used <= most
    };
    letters.take_while(fits).map(char::len_utf8).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut<const N: usize>(all: [&str; N], most: usize) -> [String; N] {
        all.map(|text| among(all.into_iter(), text, most))
    }

    #[test]
    fn a_short_form_is_cut_at_a_separator_and_has_what_differs() {
        for (value, rival, form) in [
            ("user=alice;role=admin", "user=alice;role=viewer", Some("…admin")),
            ("ada@example.org", "bob@example.org", Some("ada…")),
            ("status = away since noon", "status = busy since noon", Some("…away…")),
            ("milk, bread", "milk", Some("…bread")),
            ("milk, eggs, bread", "milk, bread", Some("…eggs…")),
            ("total 1,200.50", "total 1,300.50", Some("…1,200.50")),
            ("größe: übergroß", "größe: klein", Some("…übergroß")),
            ("Hauptstrasse 12, Berlin", "Hauptstrasse 98, Berlin", Some("…12…")),
            ("550e8400-e29b-41d4-a716-446655440000", "tea", Some("550e8400…")),
            ("withdrawn", "assigned", None),
        ] {
            assert_eq!(at_separators(&[rival], value).as_deref(), form);
        }
    }

    #[test]
    fn a_value_keeps_the_part_in_which_it_differs() {
        assert_eq!(cut(["milk", "oat milk", "牛乳とパン"], 5), ["milk", "oat …", "牛乳…"]);
        assert_eq!(cut(["cart of 42: milk", "cart of 42: eggs"], 9), ["cart…milk", "cart…eggs"]);
        assert_eq!(cut(["cart of 42: tea", "cart of 42: jam"], 11)[0], "cart …: tea");
        assert_eq!(cut(["cart of 42: milk", "cart of 42: eggs"], 11), ["cart…milk", "cart…eggs"]);
        assert_eq!(cut(["user 1 has a cart", "user 2 has a cart"], 5), ["… 1 …", "… 2 …"]);
    }
}
