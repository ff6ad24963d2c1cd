//! Explains why a text is not TOML: word processors, chats and web pages replace some characters.

use crate::support::spelling::ScenarioError;
use crate::support::spelling::read::mistake;
use crate::support::spelling::source::is_fence;

/// The cause of the error that the TOML parser found at byte `error`: a replaced character, HTML, Markdown or a key that needs
/// quotes. `None` for any other cause.
pub(super) fn cause(text: &str, error: usize) -> Option<ScenarioError> {
    let first = text.len() - text.trim_start().len();
    if text[first..].starts_with('<') {
        return Some(mistake(
            text,
            first,
            "this is a web page (HTML), not a scenario: save the file that the page shows, as plain text",
        ));
    }
    let opens_scenario = |line: &str| is_fence(line) && line.contains("ringside");
    let has_version = text[..error].lines().any(|line| line.trim_start().starts_with("ringside"));
    if !has_version && text.lines().any(opens_scenario) {
        let advice =
            "this is a Markdown document, not a scenario: save the text of one fence as a file of its own";
        return Some(mistake(text, error, advice));
    }
    let line_end = text[error..].find('\n').map_or(text.len(), |length| error + length);
    let line_start = text[..error].rfind('\n').map_or(0, |at| at + 1);
    if let Some((at, letter)) = misplaced(text).filter(|(at, _)| *at < line_end) {
        return Some(mistake(text, at, meaning(letter)));
    }
    if let Some((at, key)) = unquoted_key(&text[line_start..line_end], error - line_start) {
        return Some(mistake(text, line_start + at, format_args!("this key needs quotes: write \"{key}\"")));
    }
    let fenced = is_fence(&text[line_start..line_end]);
    fenced.then(|| {
        mistake(
            text,
            line_start,
            "this line is a Markdown code fence: a file is what stands between two of them, and nothing else",
        )
    })
}

/// The key around byte `error` of a line, with its offset, if it has a character that TOML allows only in quotes.
fn unquoted_key(line: &str, error: usize) -> Option<(usize, &str)> {
    const LONGEST: usize = 80;
    let start = line[..error].rfind([' ', '\t', '{', ',', '.']).map_or(0, |at| at + 1);
    let key = line[start..error + line[error..].find('=')?].trim_end();
    let is_bare = |letter: char| letter.is_ascii_alphanumeric() || "_-.".contains(letter);
    let is_one_word =
        key.chars().all(|letter| is_bare(letter) || letter.is_alphanumeric() || ":/@".contains(letter));
    let is_value = line[..start].trim_end().ends_with('=');
    (is_one_word && !is_value && key.len() <= LONGEST && !key.chars().all(is_bare)).then_some((start, key))
}

/// The message about a replaced or invisible character, with what would be right.
fn meaning(letter: char) -> String {
    let code = u32::from(letter);
    match letter {
        _ if is_quote(letter) => {
            format!(
                "{letter} is a curly quote, which word processors and chats make of a straight one; write \""
            )
        }
        '\u{a0}' | '\u{202f}' => {
            "a no-break space stands here, as web pages have it; write an ordinary space".to_owned()
        }
        _ if letter.is_whitespace() => {
            format!("a space that TOML does not know stands here (U+{code:04X}); write an ordinary one")
        }
        _ => format!(
            "an invisible character stands here (U+{code:04X}); delete it, and what is around it if need be"
        ),
    }
}

const fn is_quote(letter: char) -> bool {
    matches!(letter, '\u{2018}'..='\u{201f}' | '«' | '»' | '\u{2032}' | '\u{2033}')
}

fn is_foreign(letter: char) -> bool {
    let invisible = matches!(letter, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}');
    is_quote(letter) || invisible || (letter.is_whitespace() && !letter.is_ascii())
}

/// The first curly quote, invisible character or non-ASCII space outside strings and comments, with its byte offset. In a string
/// that is not closed, it is the first curly quote on that line.
fn misplaced(text: &str) -> Option<(usize, char)> {
    let mut at = 0;
    while let Some(letter) = text[at..].chars().next() {
        let rest = &text[at..];
        at += match letter {
            '#' => rest.find('\n').unwrap_or(rest.len()),
            '"' | '\'' => match quoted(rest, letter) {
                Some(length) => length,
                None => {
                    let line = rest.lines().next().unwrap_or_default();
                    return line.char_indices().find(|(_, c)| is_quote(*c)).map(|(on, c)| (at + on, c));
                }
            },
            _ if is_foreign(letter) => return Some((at, letter)),
            _ => letter.len_utf8(),
        };
    }
    None
}

/// The length in bytes of the string that begins here, quotes included. `None` if it is not closed.
fn quoted(text: &str, quote: char) -> Option<usize> {
    let long = text.len() >= 3 && text.bytes().take(3).all(|byte| char::from(byte) == quote);
    let width = if long { 3 } else { 1 };
    let mut letters = text.char_indices().skip(width);
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' if quote == '"' => {
                letters.next();
            }
            '\n' if !long => return None,
            _ if letter == quote => {
                let run = text[at..].chars().take_while(|next| *next == quote).count();
                if run >= width {
                    return Some(at + if long { run } else { 1 });
                }
            }
            _ => {}
        }
    }
    None
}
