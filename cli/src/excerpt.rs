//! The line of a file that an error refers to, with a mark under the mistake.

use crate::text::escaped;
use annotate_snippets::{AnnotationKind, Group, Level, Renderer, Snippet};
use ringside_sim::scenario::decode;

/// Characters shown on each side of the mistake.
const CONTEXT: usize = 60;

/// The excerpt for a line and a column, both from 1. `None` if the file is not text or the line is blank.
pub(crate) fn at(file: &[u8], (line, column): (u32, u32)) -> Option<String> {
    let text = decode(file).ok()?.replace("\r\n", "\n").replace('\t', " ");
    let source =
        text.split(['\n', '\r']).nth(line.checked_sub(1)? as usize).filter(|line| !line.is_empty())?;
    let chars: Vec<char> = source.chars().collect();
    let (before, after) = chars.split_at(chars.len().min(column.checked_sub(1)? as usize));
    let ellipsis = |side: &[char]| if side.len() > CONTEXT { "…" } else { "" };
    let shown = |chars: &[char]| escaped(&String::from_iter(chars));
    let before = ellipsis(before).to_owned() + &shown(&before[before.len().saturating_sub(CONTEXT)..]);
    let after = shown(&after[..after.len().min(CONTEXT)]) + ellipsis(after);
    let mark = AnnotationKind::Primary.span(before.len()..before.len() + token_length(&after));
    let snippet = Snippet::source(before + &after).line_start(line as usize).annotation(mark);
    Some(Renderer::styled().render(&[Group::with_level(Level::ERROR).element(snippet)]))
}

/// The length in bytes of the string or word that `text` begins with.
fn token_length(text: &str) -> usize {
    let end = match text.chars().next() {
        Some(quote @ ('"' | '\'')) => text[1..].find(quote).map(|inside| inside + 2),
        _ => text.find([' ', '=', ',', '[', ']', '{', '}']),
    };
    end.unwrap_or(text.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(file: &str, place: (u32, u32)) -> String {
        anstream::adapter::strip_str(&at(file.as_bytes(), place).unwrap()).to_string()
    }

    #[test]
    fn the_mark_is_under_the_mistake_with_any_line_ending() {
        for ending in ["\n", "\r\n", "\r"] {
            let excerpt = plain(&format!("\u{feff}a = 1{ending}é\t= 'x y' # z{ending}"), (2, 5));
            assert!(excerpt.contains("2 | é = 'x y' # z\n  |     ^^^^^"), "{excerpt}");
        }
    }

    #[test]
    fn a_long_line_is_cut_and_escaped_at_every_column() {
        let line = "日本\u{1b}e\u{301}\u{202e}🦀 ".repeat(30);
        for column in 1..250 {
            let excerpt = plain(&line, (1, column));
            assert!(excerpt.contains('^') && excerpt.contains("\\u{1b}") && excerpt.len() < 600, "{excerpt}");
        }
    }
}
