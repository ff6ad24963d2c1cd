//! Parts of error messages: places, quotes, lists and suggestions.

/// The line and column of a byte offset, both from 1, the column in characters.
pub(crate) fn place(text: &[u8], offset: usize) -> (u32, u32) {
    let before = &text[..offset.min(text.len())];
    let line_start = before.iter().rposition(|&byte| byte == b'\n').map_or(0, |newline| newline + 1);
    let lines = before.iter().filter(|&&byte| byte == b'\n').count();
    // Every byte of a character but the first has the form 10xxxxxx.
    let columns = before[line_start..].iter().filter(|&&byte| byte & 0xC0 != 0x80).count();
    let from_one = |count: usize| u32::try_from(count).unwrap_or(u32::MAX).saturating_add(1);
    (from_one(lines), from_one(columns))
}

/// The text in quotes on one line, cut after 40 characters.
pub(crate) fn quoted(text: &str) -> String {
    let mut shown: String = text.chars().take(40).flat_map(char::escape_debug).collect();
    if text.chars().nth(40).is_some() {
        shown.push('…');
    }
    format!("\"{shown}\"")
}

/// Whether `given` is this word of the format. Case, hyphens, underscores and spaces do not matter: `LocalQuorum` and
/// `LOCAL_QUORUM` are both `local-quorum`.
pub(crate) fn same_word(given: &str, word: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = u8> {
        text.bytes().filter(|byte| !matches!(byte, b'-' | b'_' | b' ')).map(|byte| byte.to_ascii_lowercase())
    }
    letters(given.trim()).eq(letters(word))
}

/// Joins words as in `A, B, C`. A long list is cut short, and ends with the total number of words.
pub(crate) fn listed<'a>(words: impl ExactSizeIterator<Item = &'a str>) -> String {
    const SHOWN: usize = 32;
    let all = words.len();
    let shown: Vec<&str> = words.take(SHOWN).collect();
    let more = if all > SHOWN { format!(", … ({all} in all)") } else { String::new() };
    shown.join(", ") + &more
}

/// The word of `known` that was most likely meant by `word`.
pub(crate) fn meant<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let length = word.chars().count();
    if length > 64 {
        return None;
    }
    let likely = |&(distance, candidate): &(usize, &str)| {
        let shorter = length.min(candidate.chars().count());
        distance == 0 || (distance < shorter && distance <= (length / 3).max(1))
    };
    let lower = word.to_ascii_lowercase();
    known
        .map(|candidate| (strsim::osa_distance(&lower, &candidate.to_ascii_lowercase()), candidate))
        .filter(likely)
        .min_by_key(|&(distance, _)| distance)
        .map(|(_, candidate)| candidate)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_count_characters_not_bytes() {
        let text = "ä = 1\nöö = 2";
        assert_eq!(place(text.as_bytes(), 0), (1, 1));
        assert_eq!(place(text.as_bytes(), text.find("= 2").unwrap()), (2, 4));
        assert_eq!(place(text.as_bytes(), usize::MAX), (2, 7));
    }

    #[test]
    fn guesses_what_was_meant() {
        let known = ["nodes", "n", "r", "w", "read_repair"];
        assert_eq!(meant("nodse", known.into_iter()), Some("nodes"));
        assert_eq!(meant("Nodes", known.into_iter()), Some("nodes"));
        assert_eq!(meant("read-repair", known.into_iter()), Some("read_repair"));
        assert_eq!(meant("W", known.into_iter()), Some("w"));
        assert_eq!(meant("x", known.into_iter()), None, "one letter is like every other");
        assert_eq!(meant("colour", known.into_iter()), None);
    }

    #[test]
    fn long_texts_are_cut_and_stay_on_one_line() {
        assert_eq!(quoted("a\nb"), r#""a\nb""#);
        assert_eq!(quoted(&"x".repeat(41)), format!("\"{}…\"", "x".repeat(40)));
        assert_eq!(listed(["A", "B"].into_iter()), "A, B");
    }
}
