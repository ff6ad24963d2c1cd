//! Text for a terminal: tables, wrapped sentences and colours.

use clap::builder::styling::{AnsiColor, Style};
use std::fmt::Write;
use std::path::Path;
use unicode_width::UnicodeWidthStr;

// Styled text is written through `anstream`, which removes the styles where they are not wanted.
pub(crate) const GOOD: Style = AnsiColor::Green.on_default().bold();
pub(crate) const NOTICE: Style = AnsiColor::Yellow.on_default().bold();
pub(crate) const BAD: Style = AnsiColor::Red.on_default().bold();
const HEADING: Style = Style::new().bold();

/// The longest value in a table, in characters.
const LONGEST: usize = 40;
/// Prose is wrapped before this column.
const WIDTH: usize = 100;

/// A path as error messages show it: as it was typed, so that the backslashes of Windows stay single.
pub(crate) fn path_name(path: &Path) -> String {
    escaped(&path.to_string_lossy())
}

pub(crate) fn section(out: &mut String, name: &str) {
    out.push('\n');
    line(out, &format!("{HEADING}{name}{HEADING:#}"));
}

pub(crate) fn line(out: &mut String, text: &str) {
    writeln!(out, "{}", text.trim_end()).expect("a text can be written into");
}

/// Escapes control characters, which the terminal would interpret, and bidirectional marks and line separators, which would
/// rearrange the text around them.
pub(crate) fn escaped(text: &str) -> String {
    let steers = |char: char| {
        char.is_control()
            || matches!(char, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{200e}' | '\u{200f}')
    };
    text.chars()
        .flat_map(|char| if steers(char) { char.escape_default().collect() } else { vec![char] })
        .collect()
}

pub(crate) fn cut(text: &str) -> String {
    match text.char_indices().nth(LONGEST) {
        None => escaped(text),
        Some((end, _)) => format!("{}…", escaped(&text[..end])),
    }
}

/// Prose, indented and wrapped between words.
pub(crate) fn sentences(out: &mut String, text: &str) {
    beside(out, "   ", text);
}

/// Prose that begins to the right of `left`, and is wrapped in that column.
pub(crate) fn beside(out: &mut String, left: &str, text: &str) {
    let indent = " ".repeat(left.chars().count());
    let mut row = left.to_owned();
    for word in escaped(text).split(' ') {
        if row.chars().count() + 1 + word.chars().count() > WIDTH && row.chars().count() > indent.len() {
            line(out, &row);
            row.clone_from(&indent);
        }
        row.push(' ');
        row.push_str(word);
    }
    line(out, &row);
}

/// Columns as wide as their content is in a terminal, two spaces apart.
pub(crate) fn table(rows: &[Vec<String>]) -> String {
    let mut widths: Vec<usize> = Vec::new();
    for row in rows {
        widths.resize(widths.len().max(row.len()), 0);
        for (width, cell) in widths.iter_mut().zip(row) {
            *width = (*width).max(cell.width());
        }
    }
    let mut out = String::new();
    for row in rows {
        let cells = row
            .iter()
            .zip(&widths)
            .map(|(cell, &wide)| format!("  {cell}{}", " ".repeat(wide - cell.width())));
        line(&mut out, &cells.collect::<String>());
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_line_up_and_long_prose_is_wrapped() {
        let cell = str::to_owned;
        let rows = [vec![cell("a"), cell("b")], vec![cell("long"), cell("c")]];
        assert_eq!(table(&rows), "  a     b\n  long  c\n");
        let rows = [vec![cell("花子"), cell("b")], vec![cell("e\u{301}"), cell("c")]];
        assert_eq!(table(&rows), "  花子  b\n  e\u{301}     c\n");
        let mut out = String::new();
        sentences(&mut out, &"word ".repeat(60));
        assert!(out.lines().count() > 2 && out.lines().all(|line| line.chars().count() <= WIDTH), "{out}");
        assert_eq!(out.split_whitespace().count(), 60);
    }

    #[test]
    fn a_value_cannot_steer_the_terminal() {
        assert_eq!(cut("a\u{1b}[2Jb\n"), "a\\u{1b}[2Jb\\n");
        assert_eq!(cut("a\u{202e}b"), "a\\u{202e}b");
        assert_eq!(cut(&"é".repeat(41)), format!("{}…", "é".repeat(40)));
    }
}
