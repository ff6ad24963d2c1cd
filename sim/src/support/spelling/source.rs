//! Decodes scenario files as editors, Windows and chats save them: encodings, line endings, a Markdown code fence.
//!
//! Line and column numbers stay the same, so an error points to the place that the author sees.

use super::ScenarioError;
use super::read::grouped;
use super::text::place;
use encoding_rs::{DecoderResult, UTF_8};
use std::borrow::Cow;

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
    Ok(plain(&file_text(bytes)?).into_owned())
}

/// The text of a scenario file, as its author wrote it.
///
/// # Errors
/// The file has more than 1 MiB, or cannot be [decoded](decode).
pub fn file_text(bytes: &[u8]) -> Result<String, ScenarioError> {
    check_size(bytes)?;
    decode(bytes)
}

/// The text in these bytes, without its byte order mark. That mark chooses UTF-16, and all else is UTF-8.
///
/// # Errors
/// The line and the column of the first invalid byte or NUL, and how to save the file.
pub fn decode(bytes: &[u8]) -> Result<String, ScenarioError> {
    let mut decoder = UTF_8.new_decoder();
    let room = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(room.expect("the bytes are in memory"));
    // The decoder stops at an invalid byte, so that byte's place is the end of the text.
    let (result, _) = decoder.decode_to_string_without_replacement(bytes, &mut text, true);
    let (before, fault) = match text.split_once('\0') {
        Some((before, _)) => {
            (before, "a NUL, as a binary file or UTF-16 without a byte order mark does".to_owned())
        }
        None if result == DecoderResult::InputEmpty => return Ok(text),
        None => (text.as_str(), format!("bytes that are not {}", decoder.encoding().name())),
    };
    let before = with_line_feeds(before);
    Err(ScenarioError {
        place: Some(place(before.as_bytes(), before.len())),
        message: format!("this line has {fault}; save the file as UTF-8"),
    })
}

/// The text in the form that TOML needs: no byte order mark, line feeds as line endings, and no code fence around it.
pub(crate) fn plain(text: &str) -> Cow<'_, str> {
    let plain = with_line_feeds(text.trim_prefix('\u{feff}'));
    match unfenced(&plain) {
        Some(unfenced) => Cow::Owned(unfenced),
        None => plain,
    }
}

fn with_line_feeds(text: &str) -> Cow<'_, str> {
    if text.contains('\r') {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        Cow::Borrowed(text)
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
