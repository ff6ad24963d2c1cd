//! Cleans up links copied from chats and mails, which wrap lines, add quotes or brackets, and append full stops.

use percent_encoding::percent_decode_str;

/// The fragment of a copied URL, without its `#` and without the characters that chats and mails add. None of these can be part
/// of a link.
///
/// ```
/// use ringside_sim::share::copied::fragment;
/// assert_eq!(fragment("<https://example.org/%23s=stale-read>."), "s=stale-read");
/// ```
#[must_use]
pub fn fragment(text: &str) -> String {
    let mut text = unescaped(text);
    text.retain(|letter| !is_foreign(letter));
    let begins = |at: &usize| {
        let rest = &text[at + 1..];
        rest.starts_with("s=")
            || rest.strip_prefix('v').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let mut places = text.match_indices('#').map(|(at, _)| at);
    let start = places.find(begins).or_else(|| text.rfind('#')).map_or(0, |at| at + 1);
    let around = |letter: char| {
        matches!(letter, '(' | ')' | '[' | ']' | '{' | '}' | '*' | ',' | ';' | ':' | '!' | '?' | '…')
    };
    let inside =
        text[start..].trim_start_matches(around).trim_end_matches(|letter| letter == '.' || around(letter));
    // Services that count clicks add a query even after a fragment.
    inside.replace("&amp;", "&").replace('?', "&")
}

/// The value of the parameter `name` in a copied URL, as in `&versus=r=2%20w=2`. Spaces and quotes in the value are kept.
#[must_use]
pub fn value(text: &str, name: &str) -> Option<String> {
    let mut parts = text.split(['&', '?']).map(|part| part.trim_start_matches("amp;"));
    let value = parts.find_map(|part| part.strip_prefix(name)?.strip_prefix('='))?;
    Some(unescaped(value.trim_end_matches(['.', ')', ']', '>', '”'])))
}

/// Whether a character cannot be part of a link: white space, invisible characters, and quotes of all kinds.
fn is_foreign(letter: char) -> bool {
    letter.is_whitespace()
        || matches!(letter, '"' | '\'' | '`' | '<' | '>' | '«' | '»' | '\u{ad}' | '\u{feff}')
        || matches!(letter, '\u{200b}'..='\u{200f}' | '\u{2018}'..='\u{201f}' | '\u{2060}')
}

/// Decodes `%23` and other percent escapes.
fn unescaped(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_chats_and_mails_add_is_left_out() {
        for text in [
            "#v1.p.AB-_9",
            "v1.p.AB-_9",
            "https://x.org/a/#v1.p.AB-_9.",
            "<https://x.org/a/#v1.p.AB-_9>,",
            "(https://x.org/a/#v1.p.AB-_9).",
            "[https://x.org/a/#v1.p.AB-_9]",
            "\u{201c}https://x.org/#v1.p.AB-_9\u{201d}",
            "\"#v1.p.AB-_9\"!",
            "https://x.org/#v1.p\r\n> .AB\n> -_\u{a0}9\n",
            "https://x.org/#v1.p.AB\u{200b}-_\u{ad}9…",
            "https://x.org/%23v1.p.AB%0D%0A-_9%22",
            "https%3A%2F%2Fx.org%2F%23v1.p.AB-_9",
        ] {
            assert_eq!(fragment(text), "v1.p.AB-_9", "{text:?}");
        }
        assert_eq!(fragment("https://x.org/#s=siblings&at=5ms."), "s=siblings&at=5ms");
        assert_eq!(fragment("https://x.org/#v1.p.A?utm_source=a&amp;b=c#d"), "v1.p.A&utm_source=a&b=c#d");
    }

    #[test]
    fn any_percent_sign_is_read() {
        for (text, read) in
            [("%", "%"), ("%4", "%4"), ("%zz", "%zz"), ("%E2%82", "\u{fffd}"), ("%00", "\0"), ("%0d%0A", "")]
        {
            assert_eq!(fragment(text), read);
        }
    }
}
