//! Recognises the cells of a row by their content: status, address, load, tokens, ownership, host ID and rack.

use super::WHOLE;
use crate::support::spelling::text::{quoted, same_word};

/// The word without a prefix or emphasis that is attached to it, as in `>UN`, `stdout:UN` and `**DN**`.
pub(super) fn bare(word: &str) -> &str {
    let mut parts = word.rsplit(|letter: char| !letter.is_alphanumeric() && letter != '?');
    parts.find(|part| !part.is_empty()).unwrap_or_default()
}

pub(super) fn is_code(word: &str) -> bool {
    let code = bare(word).to_ascii_uppercase();
    matches!(code.as_bytes(), [b'U' | b'D' | b'X' | b'?', b'N' | b'L' | b'J' | b'M' | b'S'])
}

/// Whether a word is a status in capitals, as nodetool prints it.
pub(super) fn is_printed_code(word: &str) -> bool {
    is_code(word) && !bare(word).contains(char::is_lowercase)
}

fn is_number(word: &str) -> bool {
    word.starts_with(|letter: char| letter.is_ascii_digit())
}

pub(super) fn is_share(word: &str) -> bool {
    word == "?" || is_number(word) && word.contains(['%', '.', ','])
}

/// `33.3%` in hundredths of a percent; `None` for `?`, or above 100 %.
pub(super) fn share(word: &str) -> Option<u32> {
    let number = &word[..=word.rfind(|letter: char| letter.is_ascii_digit())?];
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    format!("{whole}{fraction:0<2.2}").parse().ok().filter(|share| *share <= WHOLE)
}

pub(super) fn is_ip(word: &str) -> bool {
    word.matches('.').count() >= 3 || word.matches(':').count() >= 2
}

/// Whether an address is like `10.x.x.x` or `[redacted]`, which several rows may have.
pub(super) fn is_masked(word: &str) -> bool {
    let is_placeholder =
        word.starts_with(['[', '<']) && !word.contains(|letter: char| letter.is_ascii_digit());
    let masks = ['x', 'X', '*'];
    is_placeholder || word.trim_matches(masks).is_empty() || is_ip(word) && word.ends_with(masks)
}

fn is_host_id(word: &str) -> bool {
    word.len() >= 8 && word.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}

/// The words after the Load column, if `words` begins with a load: `?`, `1.2 GiB`, `1.2GiB` or `1200`.
pub(super) fn after_load<'w, 't>(words: &'w [&'t str]) -> Option<&'w [&'t str]> {
    let is_unit = |word: &str| word.ends_with(['B', 'b']) || same_word(word, "bytes");
    // ScyllaDB can print a negative load.
    let is_size = |word: &str| is_number(word.trim_prefix('-'));
    match words {
        ["?", rest @ ..] => Some(rest),
        [size, rest @ ..] if is_size(size) && is_unit(size) => Some(rest),
        [size, unit, rest @ ..] if is_size(size) && is_unit(unit) => Some(rest),
        // Only the columns that follow tell a load without a unit from the number of tokens.
        [size, tokens, owns, ..] if is_size(size) && tokens.parse::<u32>().is_ok() && is_share(owns) => {
            Some(&words[1..])
        }
        _ => None,
    }
}

/// Whether a word begins like a UUID. A date has only the letters of one.
pub(super) fn is_uuid(word: &str) -> bool {
    word.split_once('-').is_some_and(|(first, _)| first.len() == 8 && is_host_id(first))
}

/// Whether a word is a UUID of which nothing is masked or cut off.
pub(super) fn is_full_uuid(word: &str) -> bool {
    const LENGTH: usize = 36;
    word.len() == LENGTH && is_uuid(word) && is_host_id(word)
}

/// Whether the last of a row's `words` comes after its `rack`, and could itself be a rack's name.
pub(super) fn ends_in_other_name(words: &[&str], rack: &str) -> bool {
    words.last().is_some_and(|last| can_be_in_name(last) && !is_share(last) && !rack.ends_with(trimmed(last)))
}

/// Whether a word can be part of a rack's name, unlike an arrow or a field of a log.
pub(super) fn can_be_in_name(word: &str) -> bool {
    word.starts_with(char::is_alphanumeric) && !word.contains(['=', ':'])
}

/// The number of tokens and the rack, from `Tokens Owns Host-ID Rack` or, without vnodes, `Owns Host-ID Token Rack`.
/// `words` are the last words of `line`.
pub(super) fn columns(line: &str, words: &[&str]) -> Result<(Option<u32>, String), String> {
    let (tokens, rest) = match words {
        [] => return Err("is cut off after its load".to_owned()),
        ["?", owns, rest @ ..] if is_share(owns) => (None, rest),
        [owns, _, token, ..]
            if is_share(owns) && token.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-') =>
        {
            (Some(1), &words[2..])
        }
        [owns, rest @ ..] if is_share(owns) => (None, rest),
        [tokens, rest @ ..] => {
            let count =
                tokens.parse().map_err(|_| format!("has {} as its number of tokens", quoted(tokens)))?;
            (Some(count), &rest[usize::from(rest.first().is_some_and(|owns| is_share(owns)))..])
        }
    };
    let rack = match rest {
        [] => String::new(),
        [only] if is_host_id(only) => String::new(),
        // In the next three cases, the host ID was removed before sharing.
        [rack] if rack.contains(char::is_alphanumeric) => trimmed(rack).to_owned(),
        [mask] => (*mask).to_owned(),
        [first, second, ..] if begins_a_name(line, first, second) => rack_name(line, rest),
        [_, rack @ ..] => rack_name(line, rack),
    };
    Ok((tokens, rack))
}

/// Whether a rack's name begins with the first of two words, so that this is no masked host ID. It does if the second begins an
/// annotation, or if the first has only letters and is closer to the second than to the column before it, as in `East 1`.
fn begins_a_name(line: &str, first: &str, second: &str) -> bool {
    let is_mask = is_host_id(first) || first.chars().all(|letter| matches!(letter, 'x' | 'X'));
    let is_apart = ["  ", "\t", "| "].iter().any(|gap| line.contains(&format!("{gap}{first} {second}")));
    let is_annotated = first.starts_with(char::is_alphanumeric) && !second.contains(char::is_alphanumeric);
    !is_mask && (is_annotated || is_apart && first.chars().all(char::is_alphabetic))
}

/// The name with which `words`, the last words of `line`, begin. It goes on over single spaces, up to an annotation such as
/// `<-- this one` or `(down)`.
fn rack_name(line: &str, words: &[&str]) -> String {
    let mut before = line;
    let mut gaps = Vec::new();
    for word in words.iter().rev() {
        let (earlier, gap) = before.rsplit_once(word).unwrap_or_default();
        gaps.push(gap);
        before = earlier;
    }
    let goes_on = |(pair, gap): &(&[&str], &str)| {
        // A mail program may have turned the space into a no-break space. The word "rack" alone is no name, whatever follows it.
        let is_close = matches!(*gap, " " | "\u{a0}") && !pair[0].ends_with(['*', '.', ':'])
            || same_word(pair[0], "rack");
        is_close && can_be_in_name(pair[1])
    };
    let further = words.windows(2).zip(gaps.into_iter().rev()).take_while(goes_on).count();
    trimmed(&words[..=further].join(" ")).to_owned()
}

/// A rack's name without a further column's number from 0 to 1, such as a health of `0.90`. That follows a name that fills its column
/// after only one space.
pub(super) fn without_fraction(rack: &str) -> &str {
    let is_fraction = |word: &str| is_share(word) && share(word).is_none_or(|hundredths| hundredths <= 100);
    rack.rsplit_once(' ').filter(|(_, last)| is_fraction(last)).map_or(rack, |(name, _)| name)
}

/// A rack's name without an arrow, a full stop or unpaired emphasis at its end, which would make a rack of its own. A mask of
/// asterisks is a name.
fn trimmed(rack: &str) -> &str {
    let name = rack.split("<-").next().unwrap_or(rack);
    if name.bytes().all(|byte| byte == b'*') { name } else { name.trim_end_matches(['*', '.', '_', '~']) }
}
