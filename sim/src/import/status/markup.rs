//! Removes what a terminal, a mail program or a ticket system has added to a line: colour codes, tags and emphasis.

use super::cells::is_code;
use ringside_core::order::inserted;
use std::collections::BTreeSet;

/// The longest tag, with its attributes, in bytes. The bound keeps a line of brackets from taking quadratic time.
const LONGEST_TAG: usize = 400;
const EMPHASIS: [char; 3] = ['*', '_', '~'];

/// The names of the tags that a text closes. Any other word in brackets may be a mask, such as `<ip>` or `[redacted]`.
pub(super) struct Markup<'t>(BTreeSet<&'t str>);

impl<'t> Markup<'t> {
    pub(super) fn of(text: &'t str) -> Self {
        let closed = ["</", "[/"].into_iter().flat_map(|start| text.split(start).skip(1)).map(name);
        Self(inserted(
            closed
                .filter(|name| name.starts_with(char::is_alphabetic))
                .chain(["br", "color", "code", "noformat"]),
        ))
    }

    /// The line as its reader sees it. That may be several lines.
    pub(super) fn strip(&self, line: &str) -> String {
        without_emphasis(&self.without_tags(&without_colours(line).replace("&nbsp;", " ")))
    }

    fn without_tags(&self, line: &str) -> String {
        let mut plain = String::new();
        let mut rest = line;
        while let Some(start) = rest.find(['<', '[', '{']) {
            plain += &rest[..start];
            let inside = &rest[start + 1..];
            let tag = name(inside.trim_prefix('/'));
            let end = inside.bytes().take(LONGEST_TAG).position(|byte| b">]}".contains(&byte));
            let Some(end) = end.filter(|_| self.0.contains(tag)) else {
                plain += &rest[start..=start];
                rest = inside;
                continue;
            };
            rest = &inside[end + 1..];
            match tag {
                "br" | "tr" | "div" | "p" | "pre" | "li" => plain.push('\n'),
                "td" | "th" => plain.push('\t'),
                _ if rest.starts_with(' ') => end_span(&mut plain),
                _ => {}
            }
        }
        plain + rest
    }
}

fn name(tag: &str) -> &str {
    tag.split(|letter: char| !letter.is_ascii_alphanumeric()).next().unwrap_or_default()
}

/// Leaves a column's gap after a highlighted span, so that a note after it is no part of a rack's name. After a status, the gap
/// would make a row of a note.
fn end_span(plain: &mut String) {
    if !plain.rsplit(' ').next().is_some_and(is_code) {
        plain.push(' ');
    }
}

/// Removes the marks at the beginning of a word, and the same marks at the end of that or a later word. A mask such as `10.0.0.*`
/// has no such pair.
fn without_emphasis(line: &str) -> String {
    let mut plain = String::new();
    let mut open = "";
    for piece in line.split_inclusive(char::is_whitespace) {
        let (mut word, space) = piece.split_at(piece.trim_end().len());
        let inner = word.trim_start_matches(EMPHASIS);
        if inner.len() < word.len() && inner.starts_with(|it: char| it.is_alphanumeric() || it == '?') {
            (open, word) = word.split_at(word.len() - inner.len());
        }
        match word.strip_suffix(open).filter(|it| !open.is_empty() && !it.is_empty() && !it.ends_with('.')) {
            Some(last) => {
                plain += last;
                end_span(&mut plain);
                open = "";
            }
            None => plain += word,
        }
        plain += space;
    }
    plain
}

fn without_colours(line: &str) -> String {
    let mut in_escape = false;
    let visible = |letter: &char| {
        let hidden = in_escape || *letter == '\u{1b}';
        in_escape = hidden && !letter.is_ascii_alphabetic();
        !hidden && !matches!(letter, '\u{200b}' | '\u{feff}')
    };
    line.chars().filter(visible).collect()
}
