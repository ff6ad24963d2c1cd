//! Shortens long values so that different values still look different. Widths are in cells, as `text::cells` counts them.

use super::text::cells;
use ringside_sim::trace::OpKind;
use ringside_sim::{Act, Event, Trace, Workload};
use std::ops::Range;

/// A shortened value must stay distinct from the values of this many of the run's latest requests.
const RIVALS: usize = 64;
/// A shorter beginning of a value, such as `a` or `42`, would say too little.
const LEAST_KEPT: usize = 3;
/// Directly before a word, these belong to it: `-250`, `+$9`, `.5`, `!paid`.
const SIGNS: [char; 5] = ['-', '+', '$', '.', '!'];
/// Directly before the differing word, these stay with it.
const NEGATIONS: [&str; 3] = ["not", "no", "never"];

/// Shortens a value to one line of at most `most` cells. It keeps the first word in which the value differs from the run's other
/// recent values, and then as many words as fit: `…not paid`.
pub(crate) fn value(trace: &Trace, value: &str, most: usize) -> String {
    if let Some(short) = of_workload(trace, value) {
        let last = most.saturating_sub(1);
        return if cells(&short) <= most { short } else { format!("…{}", tail(&short, last)) };
    }
    let is_cut = head(value, most) != value;
    let form = is_cut.then(|| Wording::new(rivals(trace, value), value)?.within(most)).flatten();
    form.unwrap_or_else(|| among(recent(trace), value, most)).replace(char::is_control, " ")
}

/// The short form of a value that a workload has written. In a run without a workload, such a value is a user's own text.
pub(crate) fn of_workload(trace: &Trace, value: &str) -> Option<String> {
    let starts_workload = |event: &Event| matches!(event.act(), Some(Act::Workload(_)));
    Workload::short_value(value).filter(|_| trace.events().iter().any(starts_workload))
}

/// The fewest cells, up to `most`, in which whole words tell a value from the run's other recent values. `None` if they need more.
pub(crate) fn fewest_cells(trace: &Trace, value: &str, most: usize) -> Option<usize> {
    let wording = Wording::new(rivals(trace, value), value)?;
    (1..=most).find(|cells| wording.whole_words(*cells).is_some())
}

fn rivals<'a>(trace: &'a Trace, value: &str) -> Vec<&'a str> {
    recent(trace).filter(|other| *other != value).collect()
}

fn recent(trace: &Trace) -> impl Iterator<Item = &str> + Clone {
    let latest = trace.ops().iter().rev().take(RIVALS);
    latest.filter_map(|op| if let OpKind::Put(value) = &op.kind { Some(value.as_str()) } else { None })
}

/// A value of several words, and the values from which its short forms must differ.
struct Wording<'a> {
    text: &'a str,
    rivals: Vec<&'a str>,
    words: Vec<Range<usize>>,
    /// The index of the first word that differs from the rival with the longest common beginning.
    differing: usize,
}

impl<'a> Wording<'a> {
    /// `None` for a text of one word.
    fn new(rivals: Vec<&'a str>, text: &'a str) -> Option<Self> {
        let own = Some(words(text)).filter(|own| own.len() > 1)?;
        let closest =
            rivals.iter().fold(
                "",
                |closest, other| {
                    if shared(text, other) > shared(text, closest) { other } else { closest }
                },
            );
        let pairs = own.iter().zip(words(closest));
        let equal = pairs.take_while(|(own, other)| text[..own.end] == closest[..other.end]).count();
        Some(Self { text, rivals, differing: equal.min(own.len() - 1), words: own })
    }

    /// The index of the last word with which a short form may begin: the differing one, or its negation.
    fn first_kept(&self) -> usize {
        let negates = |index: &usize| {
            let word = &self.text[self.words[*index].clone()];
            NEGATIONS.iter().any(|negation| word.eq_ignore_ascii_case(negation))
        };
        self.differing.checked_sub(1).filter(negates).unwrap_or(self.differing)
    }

    /// Whole words if they fit, or else the beginning of the differing word, which has its sign and its negation.
    fn within(&self, most: usize) -> Option<String> {
        self.whole_words(most).or_else(|| {
            let start = self.words[self.first_kept()].start;
            let part = start..start + head(&self.text[start..], most.saturating_sub(cells("……"))).len();
            (self.differing > 0 && self.is_distinct(part.clone())).then(|| self.form(part))
        })
    }

    /// The differing word and as many following words as fit. Earlier words are added if a rival could be meant without them, and
    /// in the room that is left.
    fn whole_words(&self, most: usize) -> Option<String> {
        let fits = |first: usize, last: usize| cells(&self.form(self.part(first, last))) <= most;
        let firsts = (0..=self.first_kept()).rev().take_while(|first| fits(*first, self.differing));
        for mut first in firsts {
            let last = (self.differing..self.words.len()).take_while(|last| fits(first, *last)).last()?;
            if self.is_distinct(self.part(first, last)) {
                while first > 0 && fits(first - 1, last) {
                    first -= 1;
                }
                return Some(self.form(self.part(first, last)));
            }
        }
        None
    }

    /// The bytes from one word to another. The outermost words include the punctuation around the text.
    fn part(&self, first: usize, last: usize) -> Range<usize> {
        let start = if first == 0 { 0 } else { self.words[first].start };
        let end = if last + 1 == self.words.len() { self.text.len() } else { self.words[last].end };
        start..end
    }

    /// A part of the text, with an ellipsis for each end that it lacks.
    fn form(&self, part: Range<usize>) -> String {
        let before = if part.start > 0 { "…" } else { "" };
        let after = if part.end < self.text.len() { "…" } else { "" };
        format!("{before}{}{after}", &self.text[part])
    }

    /// Whether the [form](Self::form) of a part says something, and could be that of no rival.
    fn is_distinct(&self, part: Range<usize>) -> bool {
        let is_beginning = part.start == 0;
        let is_end = part.end == self.text.len();
        let kept = &self.text[part];
        let could_be = |other: &&str| match (is_beginning, is_end) {
            (true, _) => other.starts_with(kept),
            (false, true) => other.ends_with(kept),
            (false, false) => other.contains(kept),
        };
        let least = if is_beginning { LEAST_KEPT } else { 1 };
        cells(kept) >= least && !kept.contains('…') && !self.rivals.iter().any(could_be)
    }
}

/// The byte ranges of the words, between which stand spaces and ASCII punctuation. A number such as `1,200.50` or `18:30` is one word.
/// A word includes its [sign](SIGNS), but the hyphen of `db-1` is none.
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
            previous => {
                let signed = text[..at].trim_end_matches(SIGNS).len();
                let is_joined = previous.is_some_and(|word| word.end == signed);
                words.push(if is_joined { at..end } else { signed..end });
            }
        }
    }
    words
}

/// The number of characters with which two texts both begin.
fn shared(one: &str, other: &str) -> usize {
    one.chars().zip(other.chars()).take_while(|(one, other)| one == other).count()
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
    let skipped = rivals.map(|other| shared(text, other)).max().unwrap_or(0).saturating_sub(kept / 3);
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

    fn short(value: &str, rivals: &[&str], most: usize) -> Option<String> {
        Wording::new(rivals.to_vec(), value)?.within(most)
    }

    #[test]
    fn a_short_form_is_cut_at_a_separator_and_has_what_differs() {
        for (value, rival, most, form) in [
            ("user=alice;role=admin", "user=alice;role=viewer", 8, Some("…admin")),
            ("ada@example.org", "bob@example.org", 8, Some("ada…")),
            ("status = away since noon", "status = busy since noon", 8, Some("…away…")),
            ("milk, bread", "milk", 8, Some("…bread")),
            ("milk, eggs, bread", "milk, bread", 8, Some("…eggs…")),
            ("total 1,200.50", "total 1,300.50", 12, Some("…1,200.50")),
            ("größe: übergroß", "größe: klein", 12, Some("…übergroß")),
            ("Hauptstrasse 12, Berlin", "Hauptstrasse 98, Berlin", 8, Some("…12…")),
            ("550e8400-e29b-41d4-a716-446655440000", "tea", 12, Some("550e8400…")),
            ("withdrawn", "assigned", 8, None),
        ] {
            assert_eq!(short(value, &[rival], most).as_deref(), form);
        }
    }

    #[test]
    fn a_short_form_keeps_the_sign_of_its_word() {
        for (value, rival, most, form) in [
            ("account balance: -250", "account balance: 500", 8, "…-250"),
            ("account balance: -250", "account balance: 250", 8, "…-250"),
            ("account balance: -250", "account balance: 500", 4, "…-2…"),
            ("account balance=-$.50", "account balance=$.50", 8, "…-$.50"),
            ("served by cassandra-12", "served by cassandra-7", 8, "…12"),
        ] {
            assert_eq!(short(value, &[rival], most).as_deref(), Some(form));
        }
    }

    #[test]
    fn a_short_form_keeps_a_negation_that_its_rival_shares() {
        for (value, rival, most, form) in [
            ("order 17 is not shipped", "order 17 is not paid", 8, "…not sh…"),
            ("order 17 is not paid", "order 17 is not shipped", 9, "…not paid"),
            ("order 17: No refund yet", "order 17: No reply yet", 11, "…No refund…"),
        ] {
            assert_eq!(short(value, &[rival], most).as_deref(), Some(form));
        }
    }

    #[test]
    fn a_short_form_grows_by_the_following_words_and_then_by_the_earlier_ones() {
        let forms = [5, 8, 9, 12].map(|most| short("order 17 is not paid", &["order 17 is shipped"], most));
        assert_eq!(forms.map(Option::unwrap), ["…not…", "…is not…", "…not paid", "…is not paid"]);
    }

    #[test]
    fn a_short_form_has_an_earlier_word_if_a_rival_could_be_meant_without_it() {
        let rivals = ["order 17 is not paid", "order 17 is shipped"];
        assert_eq!(short("order 17 is paid", &rivals, 8).as_deref(), Some("…is paid"));
        assert_eq!(short("order 17 is paid", &rivals, 5), None);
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
