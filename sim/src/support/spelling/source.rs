//! Decodes scenario files as editors, Windows and chats save them: encodings, line endings, a Markdown code fence.
//!
//! Line and column numbers stay the same, so an error points to the place that the author sees.

use super::ScenarioError;
use super::read::grouped;
use super::text::place;
use std::borrow::Cow;

/// A byte order: turns two bytes into one unit of UTF-16.
type Order = fn([u8; 2]) -> u16;

/// The longest scenario file, in bytes: 1 MiB.
pub(crate) const MOST_BYTES: usize = 1_048_576;

pub(crate) fn check_size(bytes: &[u8]) -> Result<(), ScenarioError> {
    if bytes.len() <= MOST_BYTES {
        return Ok(());
    }
    let most = grouped(u64::try_from(MOST_BYTES).unwrap_or(u64::MAX));
    let message = format!("this file is too long: a scenario has at most {most} bytes (1 MiB)");
    Err(ScenarioError { place: None, message })
}

/// The text of a file within the size limit, decoded and made [`plain`].
pub(crate) fn text(bytes: &[u8]) -> Result<String, ScenarioError> {
    check_size(bytes)?;
    Ok(plain(&decoded(bytes)?).into_owned())
}

/// The text in these bytes: UTF-8, or UTF-16 in either order, with or without a byte order mark.
pub(crate) fn decoded(bytes: &[u8]) -> Result<Cow<'_, str>, ScenarioError> {
    if let Some((order, units)) = utf16(bytes) {
        return decoded_utf16(order, units).map(Cow::Owned);
    }
    std::str::from_utf8(bytes).map(Cow::Borrowed).map_err(|error| {
        let byte = error.valid_up_to();
        let message = format!(
            "this is not text: byte {byte} is not UTF-8; a scenario is a TOML file in UTF-8, so save it in that encoding"
        );
        ScenarioError { place: Some(place(bytes, byte)), message }
    })
}

/// The byte order of UTF-16, and the text after a byte order mark; `None` for another encoding. Without a mark, the first two
/// characters show the order, since they are ASCII in a scenario.
fn utf16(bytes: &[u8]) -> Option<(Order, &[u8])> {
    match bytes {
        [0xff, 0xfe, units @ ..] | units @ [1..=0x7f, 0, 1..=0x7f, 0, ..] => {
            Some((u16::from_le_bytes, units))
        }
        [0xfe, 0xff, units @ ..] | units @ [0, 1..=0x7f, 0, 1..=0x7f, ..] => {
            Some((u16::from_be_bytes, units))
        }
        _ => None,
    }
}

fn decoded_utf16(order: Order, bytes: &[u8]) -> Result<String, ScenarioError> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let mut text = String::with_capacity(bytes.len() / 2);
    let broken = |text: &str| {
        let message =
            "this is not text: it is UTF-16 up to here and then breaks off; save the file again, in UTF-8";
        ScenarioError { place: Some(place(text.as_bytes(), text.len())), message: message.to_owned() }
    };
    for letter in char::decode_utf16(pairs.iter().map(|pair| order(*pair))) {
        text.push(letter.map_err(|_| broken(&text))?);
    }
    if rest.is_empty() { Ok(text) } else { Err(broken(&text)) }
}

/// The text in the form that TOML needs: no byte order mark, line feeds as line endings, and no code fence around it.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let mut plain = Cow::Borrowed(text);
    if text.contains('\r') {
        plain = Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"));
    }
    match unfenced(&plain) {
        Some(unfenced) => Cow::Owned(unfenced),
        None => plain,
    }
}

/// Whether this line is a Markdown code fence.
pub(crate) fn is_fence(line: &str) -> bool {
    let line = line.trim_start();
    line.starts_with("```") || line.starts_with("~~~")
}

/// The content of a code fence, on its original lines. `None` where the text does not begin with a fence. The closing
/// fence may be missing: it is easily left behind when a block is copied.
fn unfenced(text: &str) -> Option<String> {
    let start = text.find(|letter: char| !letter.is_whitespace())?;
    if !is_fence(&text[start..]) {
        return None;
    }
    let begin = start + text[start..].find('\n')?;
    let end = text.trim_end().rfind('\n').map_or(text.len(), |at| at + 1);
    let inside = if end > begin && is_fence(&text[end..]) { &text[begin..end] } else { &text[begin..] };
    let above = text[..begin].matches('\n').count();
    Some("\n".repeat(above) + inside)
}
